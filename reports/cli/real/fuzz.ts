import { readProfile } from '../../../scenarios/fuzz/campaign/settings.ts';
import { isInLockstep, type RealServers } from '../../../scenarios/apps/real/servers.ts';
import type { CommandLineDeps } from '../deps.ts';
import type { ExitStatus } from '../exit-status.ts';
import { flagOf } from '../option-values.ts';
import { fillKeptRound } from './kept-round.ts';
import { hostOf, type RealOptions, realRuns, withServers } from './servers.ts';
import { checkFlags, type FuzzFlags, fuzzOn } from '../fuzz/fuzz.ts';
import type { CampaignOptions } from '../../../scenarios/fuzz/campaign/options.ts';
import { REAL_JUDGE, type RealSettings } from '../../../scenarios/apps/real/judge.ts';
import { UsageError } from '../../../scenarios/io/errors.ts';
import { lockstepWorkers } from '../../../scenarios/apps/real/lockstep-worker.ts';
import { realTimeWorkers } from '../../../scenarios/apps/real/real-time-worker.ts';
import type { RecordedRound } from '../../../scenarios/apps/real/rounds.ts';
import type { LockstepHost } from '../../../sim/real/lockstep-host.ts';
import { aroundOptions } from '../fuzz/around.ts';

type RealFuzzFlags = FuzzFlags & RealOptions & { readonly baseline?: string };

const DEFAULTS = { runs: 20, rounds: 2, profile: 'default' } as const;

/** These need runs that repeat. */
const ONLY_IN_LOCKSTEP = [
  'bail',
  'strict',
  'strategy',
  'shard',
  'junit',
  'journal',
  'resume',
  'baseline',
  'allowKnown',
] as const;

/** `zabsim fuzz --real` is a campaign like any other, with other workers and another judge. */
export async function fuzzOnRealServers(
  deps: CommandLineDeps,
  scenario: string | undefined,
  flags: RealFuzzFlags,
): Promise<ExitStatus> {
  checkFlags(scenario, flags);
  // A mistake in the profile is reported before Java starts.
  await readProfile(flags.profile ?? DEFAULTS.profile);
  const hasLength = flags.time !== undefined || flags.resume === true;
  const fuzz = (campaign: Partial<CampaignOptions>): Promise<ExitStatus> =>
    fuzzOn(campaign, deps, hasLength ? flags : { runs: DEFAULTS.runs, ...flags });
  return withServers(deps, flags, async (servers) => {
    if (scenario !== undefined) return fuzz(await aroundScenario(deps, scenario, servers, flags));
    const needed = ONLY_IN_LOCKSTEP.find((name) => flags[name] !== undefined);
    if (needed === undefined && !isInLockstep(servers)) return fuzz(inRealTime(deps, servers, flags));
    const host = hostOf(servers, flagOf(needed ?? 'real'));
    if (flags.baseline === undefined) return fuzz(inLockstep(servers, flags, host));
    // The releases of restarts are the same for both builds.
    const paths = [flags.baseline, ...(flags.zookeeper ?? []).slice(1)];
    return withServers(deps, { zookeeper: paths, property: flags.property }, (other) => {
      const baseline = hostOf(other, '--baseline');
      if (baseline.recorded.jars === host.recorded.jars)
        throw new UsageError(
          `--baseline: ${flags.baseline} has the same classes as the patched build; in a class path, the patched classes must come first`,
        );
      const builds = { servers: host.recorded, baseline: { paths, servers: baseline.recorded } };
      return fuzz({ ...judgedOn(servers, flags, builds), ...lockstepWorkers(host, baseline) });
    });
  });
}

export const inLockstep = (
  servers: RealServers,
  options: RealOptions & Pick<RealFuzzFlags, 'allowKnown'>,
  host: LockstepHost,
): Partial<CampaignOptions> => ({
  ...judgedOn(servers, options, { servers: host.recorded, allowsKnown: options.allowKnown }),
  ...lockstepWorkers(host),
});

async function aroundScenario(
  deps: CommandLineDeps,
  scenario: string,
  servers: RealServers,
  flags: RealFuzzFlags,
): Promise<Partial<CampaignOptions>> {
  const host = hostOf(servers, 'a scenario');
  const [run] = realRuns(deps, [scenario], flags, servers);
  return { ...inLockstep(servers, flags, host), ...(await aroundOptions(deps, run, flags, host)) };
}

function inRealTime(
  deps: CommandLineDeps,
  servers: RealServers,
  flags: RealFuzzFlags,
): Partial<CampaignOptions> {
  const fill = (recorded: RecordedRound, folder: string) => fillKeptRound(deps, recorded, folder, flags);
  return {
    ...judgedOn(servers, flags, { realTime: { release: servers.release, properties: flags.property } }),
    ...realTimeWorkers({ servers, signal: deps.interruptSignal(), fill }, flags.jobs),
  };
}

function judgedOn(
  servers: RealServers,
  options: RealOptions,
  more: Partial<RealSettings>,
): Partial<CampaignOptions> {
  const { zookeeper: paths = [], rounds = DEFAULTS.rounds } = options;
  const real: RealSettings = { paths, releases: servers.simulatedReleases, rounds, ...more };
  return { real, judge: REAL_JUDGE, release: servers.simulatedRelease };
}
