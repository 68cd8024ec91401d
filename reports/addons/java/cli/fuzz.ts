import { shownProperties } from '../../../../scenarios/addons/java/servers/properties.ts';
import { readProfile } from '../../../../scenarios/fuzz/campaign/settings.ts';
import { isInLockstep, type RealServers } from '../../../../scenarios/addons/java/servers/servers.ts';
import { UsageError } from '../../../../scenarios/io/errors.ts';
import type { CommandLineDeps } from '../../../cli/deps.ts';
import type { ExitStatus } from '../../../cli/exit-status.ts';
import { DEFAULT_FAILURES } from '../../../../scenarios/io/files.ts';
import { DEFAULT_LIMITS, flagOf } from '../../../cli/option-values.ts';
import { fillFailureFolders, fillKeptRound } from './kept-round.ts';
import { realRuns, settingNotes, withServers } from './servers.ts';
import { checkFlags, type FuzzFlags, fuzzOn } from '../../../cli/fuzz/fuzz.ts';
import type { CampaignOptions } from '../../../../scenarios/fuzz/campaign/options.ts';
import { realTimeWorkers } from '../../../../scenarios/addons/java/servers/real-time-worker.ts';
import type { RecordedRound } from '../../../../scenarios/addons/java/servers/rounds.ts';
import { withFuzzedScenario } from '../../../cli/fuzz/fuzzed-scenario.ts';
import { checkMergeFlags, mergeReports } from '../../../cli/fuzz/merge.ts';
import type { PublishOptions } from '../../../cli/fuzz/publish.ts';
import { work, type WorkerFlags } from '../../../cli/fuzz/worker.ts';
import { type BuildFlags, type Builds, settingsOn, withBuilds } from './builds.ts';

type RealFuzzFlags = FuzzFlags & BuildFlags;

/** The scenarios of repaired defects take about the first 30 runs of a patch. */
const DEFAULTS = { runs: 20, runsOfPatch: 300, profile: 'default' } as const;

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
  'queue',
  'report',
] as const;

/** Names a flag that rounds in real time would ignore: they aren't shrunk, use no workers, and save elsewhere. */
function unusedInRealTime(flags: RealFuzzFlags): string | undefined {
  const limit = (['shrinkTime', 'runTimeout'] as const).find((name) => flags[name] !== undefined);
  if (limit !== undefined) return limit;
  if (flags.failures !== DEFAULT_FAILURES) return 'failures';
  return flags.runMemory === DEFAULT_LIMITS.runMemory ? undefined : 'runMemory';
}

/** `zabsim fuzz --real` is a campaign like any other, with other workers. */
export async function fuzzOnRealServers(
  deps: CommandLineDeps,
  scenario: string | undefined,
  flags: RealFuzzFlags,
): Promise<ExitStatus> {
  checkFlags(scenario, flags);
  // A mistake in the profile is reported before Java starts.
  await readProfile(flags.profile ?? DEFAULTS.profile);
  const runs = flags.baseline === undefined ? DEFAULTS.runs : DEFAULTS.runsOfPatch;
  const hasLength = flags.time !== undefined || flags.resume === true;
  const fuzz = (
    campaign: Partial<CampaignOptions>,
    builds?: Builds,
    hasWarnings?: boolean,
  ): Promise<ExitStatus> =>
    fuzzOn(campaign, deps, { ...(!hasLength && { runs }), ...flags, builds, hasWarnings }, async (report) => {
      if (builds?.baseline !== undefined) await fillFailureFolders(deps, report, builds.host, flags);
    });
  const needed = ONLY_IN_LOCKSTEP.find((name) => flags[name] !== undefined) ?? unusedInRealTime(flags);
  const hasTour = (flags.profile ?? DEFAULTS.profile) === DEFAULTS.profile;
  if (flags.realTime === true && needed !== undefined)
    throw new UsageError(`${flagOf(needed)} can't be used with --real-time; use --real instead`);
  // Load the scenario now, so that its warnings and errors appear before the JVM starts.
  if (scenario !== undefined) await realRuns(deps, [scenario], flags);
  return withServers(deps, flags, (servers) => {
    if (!isInLockstep(servers)) return fuzz(inRealTime(deps, servers, flags));
    return withBuilds(deps, { servers, hasTour }, flags, async (builds) => {
      if (scenario === undefined) return fuzz(builds.campaign, builds);
      const [run] = await realRuns(deps, [scenario], flags, servers);
      deps.stderr.write(settingNotes(run, servers));
      return withFuzzedScenario(deps, run, { ...flags, builds }, (options) =>
        fuzz({ ...builds.campaign, ...options }, builds, run.source.hasWarnings),
      );
    });
  });
}

export const workOnRealServers = (
  deps: CommandLineDeps,
  flags: WorkerFlags & BuildFlags,
): Promise<ExitStatus> =>
  withServers(deps, flags, (servers) =>
    withBuilds(deps, { servers }, flags, (builds) => work(deps, { ...flags, builds })),
  );

export function mergeOnRealServers(
  deps: CommandLineDeps,
  paths: readonly string[],
  flags: PublishOptions & BuildFlags,
): Promise<ExitStatus> {
  checkMergeFlags(flags);
  return withServers(deps, flags, (servers) =>
    withBuilds(deps, { servers }, flags, (builds) => mergeReports(deps, paths, { ...flags, builds })),
  );
}

function inRealTime(
  deps: CommandLineDeps,
  servers: RealServers,
  flags: RealFuzzFlags,
): Partial<CampaignOptions> {
  const fill = (recorded: RecordedRound, folder: string) => fillKeptRound(deps, recorded, folder, flags);
  return {
    ...settingsOn(servers, flags, {
      realTime: { release: servers.release, properties: flags.property && shownProperties(flags.property) },
    }),
    ...realTimeWorkers({ servers, signal: deps.interruptSignal(), fill }, flags.jobs),
  };
}
