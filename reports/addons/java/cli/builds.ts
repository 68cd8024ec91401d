/** `fuzz`, `worker` and `merge` open the builds of a campaign in the same way, so that they make the same runs. */
import { KindWorker } from '../../../../scenarios/fuzz/kinds/worker.ts';
import { PatchWorker } from '../../../../scenarios/addons/java/campaigns/patch-worker.ts';
import { Strikes } from '../../../../scenarios/addons/java/calls/strikes.ts';
import { runOfPatch } from '../../../../scenarios/addons/java/patch/choice.ts';
import { PatchGuide } from '../../../../scenarios/addons/java/patch/guide.ts';
import { compareApiOfPatch } from '../../../../scenarios/addons/java/patch/api-comparison.ts';
import { preparePatch } from '../../../../scenarios/addons/java/patch/prepare.ts';
import type { RealSettings } from '../../../../scenarios/addons/java/servers/summary.ts';
import { hostOf, type RealServers, serversOf } from '../../../../scenarios/addons/java/servers/servers.ts';
import type { CampaignOptions } from '../../../../scenarios/fuzz/campaign/options.ts';
import type { KnownAllowed } from '../../../../scenarios/fuzz/campaign/stored-fields.ts';
import { UsageError } from '../../../../scenarios/io/errors.ts';
import type { LockstepHost } from '../../../../sim/addons/java/servers/lockstep-host.ts';
import type { CommandLineDeps } from '../../../cli/deps.ts';
import type { ExitStatus } from '../../../cli/exit-status.ts';
import { withProgress } from '../../../cli/progress.ts';
import { type RealOptions, withServers } from './servers.ts';
import { makeRound } from '../../../../scenarios/addons/java/servers/rounds.ts';
import { explained } from '../../../../sim/addons/java/servers/errors.ts';
import type { CampaignServers } from '../../../cli/fuzz/campaign-addon.ts';
import { runRequest } from '../../../formats/page-request.ts';

export interface BuildFlags extends RealOptions {
  readonly baseline?: string;
  readonly allowKnown?: KnownAllowed;
}

export interface Builds extends CampaignServers {
  readonly host: LockstepHost;
  readonly baseline?: LockstepHost | undefined;
}

interface BuildsRequest {
  readonly servers: RealServers;
  /** Whether a patch and its baseline first make the API comparison. */
  readonly hasTour?: boolean;
}

const DEFAULT_ROUNDS = 2;

/** Opens the baseline beside `servers`, if there is one. */
export function withBuilds(
  deps: CommandLineDeps,
  { servers, hasTour = false }: BuildsRequest,
  flags: BuildFlags,
  work: (builds: Builds) => Promise<ExitStatus>,
): Promise<ExitStatus> {
  const host = hostOf(servers);
  if (flags.baseline === undefined) return work(buildsOf(inLockstep(servers, flags, host), host));
  // The releases of restarts are the same for both builds.
  const paths = [flags.baseline, ...(flags.zookeeper ?? []).slice(1)];
  return withServers(deps, { zookeeper: paths, property: flags.property }, async (other) => {
    const baseline = hostOf(other);
    if (baseline.recorded.jars === host.recorded.jars)
      throw new UsageError(
        `--baseline: ${flags.baseline} has the same classes as the patched build; in a class path, the patched classes must come first`,
      );
    const setup = await preparePatch(host, baseline, deps.interruptSignal());
    const tour = () => compareApiOfPatch(setup, deps.interruptSignal());
    const recorded = {
      ...(hasTour && { tour: await withProgress(deps, 'comparing the answers of both builds', tour) }),
      servers: host.recorded,
      changes: setup.changes,
      baseline: { paths, servers: baseline.recorded },
    };
    const strikes = new Strikes(host);
    const campaign: Partial<CampaignOptions> = {
      ...settingsOn(servers, flags, recorded),
      createWorker: (limits) => new PatchWorker(limits, { patch: setup }),
      createGuide: (draws) => new PatchGuide(draws),
      drawPlan: (run, { origin }) =>
        (origin === 'baseline' ? baseline : host).attach(runOfPatch(run, strikes).plan),
    };
    return work(buildsOf(campaign, host, baseline));
  });
}

const buildsOf = (campaign: Builds['campaign'], host: LockstepHost, baseline?: LockstepHost): Builds => ({
  host,
  baseline,
  campaign,
  // A variation would need the runs before it, so a campaign on a patch shows run 0 in its place.
  draw(run) {
    const guide = campaign.createGuide?.(run.draws);
    const choice = guide?.choiceFor(guide.needsBelow(run.index) === 0 ? run.index : 0);
    const strikes = new Strikes(host);
    return choice === undefined
      ? strikes.draw(run)
      : runOfPatch({ ...run, draws: { ...run.draws, choice } }, strikes);
  },
  async record(run, isOfBaseline, signal) {
    const servers = serversOf(isOfBaseline && baseline ? baseline : host);
    try {
      const { plan } = await makeRound(run, servers, { number: 1, folder: '', signal });
      return runRequest({ ...run, plan, real: { release: servers.release, number: 1 } });
    } catch (error) {
      throw explained(error);
    }
  },
  close() {
    host.close();
    baseline?.close();
  },
});

function inLockstep(servers: RealServers, flags: BuildFlags, host: LockstepHost): Partial<CampaignOptions> {
  const strikes = new Strikes(host);
  return {
    ...settingsOn(servers, flags, { servers: host.recorded, allowsKnown: flags.allowKnown }),
    createWorker: (limits) => new KindWorker(limits, { real: host.forWorkers }),
    drawPlan: (run) => host.attach(strikes.draw(run).plan),
  };
}

export function settingsOn(
  servers: RealServers,
  options: RealOptions,
  more: Partial<RealSettings>,
): Partial<CampaignOptions> {
  const { zookeeper: paths = [], rounds = DEFAULT_ROUNDS } = options;
  const real: RealSettings = { paths, releases: servers.simulatedReleases, rounds, ...more };
  return { real, release: servers.simulatedRelease };
}
