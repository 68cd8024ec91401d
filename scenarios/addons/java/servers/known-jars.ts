/**
 * Reruns a round that failed on unknown jars on the nearest known ones. The checkers only know the rules of known
 * releases, so a failure that only the unknown jars have may be a new rule, and not a defect.
 */
import { type UnknownVersion, unknownVersionsIn } from '../../../../protocol/release/unknown-releases.ts';
import { RealServersError } from '../../../../sim/addons/java/servers/errors.ts';
import { jarFor } from '../../../../sim/addons/java/plan/real-refusals.ts';
import { isRestart } from '../../../../sim/model/plan/fault-plan.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import type { RunResult } from '../../../../sim/model/trace/result.ts';
import { UsageError } from '../../../io/errors.ts';
import { otherReleasesIn, type RealServers, withRealServers } from './servers.ts';

/** What the same round has shown on the nearest known jars. */
export interface KnownJarsRerun {
  /** The unknown jars of the round, each with the release that took its place. */
  readonly replaced: readonly UnknownVersion[];
  /** The promises and expectations that failed only on the unknown jars. */
  readonly differences: readonly string[];
  /** Why there was no rerun, such as that Maven couldn't fetch the known jars. */
  readonly error?: string;
}

const nearestOf = (release: string): string => unknownVersionsIn([release])[0]?.nearest ?? release;

/** The plan with the nearest known release in place of each unknown one that a server or a restart names. */
export const onKnownReleases = (plan: RunPlan): RunPlan => ({
  ...plan,
  serverReleases: plan.serverReleases?.map((server) => ({ ...server, release: nearestOf(server.release) })),
  timeline: plan.timeline.map((entry) =>
    isRestart(entry.fault) && entry.fault.release !== undefined
      ? { ...entry, fault: { ...entry.fault, release: nearestOf(entry.fault.release) } }
      : entry,
  ),
});

const failuresOf = ({ outcomes }: RunResult): readonly string[] =>
  outcomes.filter(({ outcome }) => outcome === 'failed').map(({ name }) => name);

/** Undefined if the round has passed, or has only used known jars. `rerun` makes the round on the servers it gets. */
export async function rerunOnKnownJars(
  { plan, result }: { readonly plan: RunPlan; readonly result: RunResult },
  { runner: { releases }, options }: RealServers,
  signal: AbortSignal,
  rerun: (plan: RunPlan, known: RealServers) => Promise<RunResult>,
): Promise<KnownJarsRerun | undefined> {
  const used = [undefined, ...otherReleasesIn(plan)].map((name) => releases[jarFor(name, releases)]);
  const replaced = unknownVersionsIn(used);
  const failures = failuresOf(result);
  if (replaced.length === 0 || failures.length === 0) return undefined;
  const zookeeper = releases.map((release, index) =>
    nearestOf(release) === release ? (options.zookeeper?.[index] ?? release) : nearestOf(release),
  );
  try {
    const other = await withRealServers({ ...options, zookeeper, release: undefined }, signal, (known) =>
      rerun(onKnownReleases(plan), known),
    );
    if (other === undefined) throw signal.reason;
    return { replaced, differences: failures.filter((name) => !failuresOf(other).includes(name)) };
  } catch (error) {
    if (!(error instanceof UsageError || error instanceof RealServersError)) throw error;
    return { replaced, differences: [], error: error.message };
  }
}
