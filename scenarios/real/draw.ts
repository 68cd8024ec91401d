/** Draws runs that real servers can carry out in a short time. */
import type { EnsembleConfig } from '../../protocol/config.ts';
import { withDefaults } from '../../protocol/settings.ts';
import { withTimeline } from '../../sim/plan/edit-plan.ts';
import type { RunPlan } from '../../sim/plan/plan.ts';
import { realRefusals, unknownSettings } from '../../sim/plan/real-refusals.ts';
import { drawDraft } from '../fuzz/generator/draft.ts';
import { planOf } from '../fuzz/generator/plan.ts';
import type { Profile } from '../fuzz/generator/profiles.ts';
import { UsageError } from '../io/errors.ts';
import { observe } from './observation.ts';

/** With shorter ticks, a JVM that loads its classes misses heartbeats. */
const SHORTEST_TICK_MS = 200;
const SERVERS = { fewest: 3, most: 5 } as const;
/** A round takes real time, so a draw is dropped if its simulated run takes longer, with its settling. */
const LONGEST_RUN_MS = 18_000;
/** Each start of a server costs a JVM about a second of a core. */
const MOST_STARTS = 8;
/** An ensemble that is stuck costs this much real time. A drawn run settles in a part of it in the simulator. */
const SETTLING_MS = 30_000;
const MOST_DRAWS = 500;

/** The faults and workloads of the profile, in runs of a size that suits real servers. */
function forRealServers(profile: Profile): Profile {
  const ticks = profile.tickTime.filter((ms) => ms >= SHORTEST_TICK_MS);
  return {
    ...profile,
    duration: [7000, 10_000],
    tickTime: ticks.length > 0 ? ticks : [SHORTEST_TICK_MS],
    actions: Math.min(profile.actions, 8),
    clients: Math.min(profile.clients, 4),
    constants: 0,
    load: 0,
    quorumLosses: 0,
  };
}

/**
 * The same seed, profile and releases give the same plan. Throws UsageError if the profile has nothing that real
 * servers can carry out.
 */
export async function drawRealPlan(
  seed: string,
  profile: Profile,
  releases: readonly string[],
  signal: AbortSignal,
): Promise<RunPlan> {
  for (let draw = 0; draw < MOST_DRAWS; draw++) {
    const drawn = planOf(drawDraft(forRealServers(profile), `${seed}/${draw}`), seed);
    // These parts would be refused, and the run makes sense without them.
    const ensemble = { ...withKnownSettings(drawn.ensemble, releases[0]), purgeInterval: 0 };
    const whole = {
      ...drawn,
      ensemble,
      release: releases[0],
      healthy: undefined,
      inspections: undefined,
      disks: { ...drawn.disks, halfWrittenFiles: undefined },
      steps: undefined,
      clocks: [],
      settlingMs: SETTLING_MS,
    };
    const plan = withoutRefusedFaults(whole, releases);
    const hasLostAllFaults = plan.timeline.length === 0 && whole.timeline.length > 0;
    const hasLostReconfig = drawn.ensemble.reconfigEnabled && !ensemble.reconfigEnabled;
    if (hasLostAllFaults || hasLostReconfig || !isSuitable(plan) || realRefusals(plan, releases).length > 0)
      continue;
    const { result, starts } = await observe({ scenario: plan.name, plan, seed }, signal);
    if (result.virtualMs <= LONGEST_RUN_MS && starts <= MOST_STARTS) return plan;
  }
  throw new UsageError(
    `--profile: none of ${MOST_DRAWS} drawn runs suits real servers; they need ${SERVERS.fewest} to ${SERVERS.most} servers, and faults that real servers can carry out`,
  );
}

function withKnownSettings(ensemble: EnsembleConfig, release = ''): EnsembleConfig {
  const defaults = withDefaults({ tickTime: ensemble.tickTime });
  const unknown = unknownSettings(ensemble, release);
  const known = { ...ensemble, ...Object.fromEntries(unknown.map((name) => [name, defaults[name]])) };
  // A read-only server needs local sessions.
  return { ...known, readOnlyModeEnabled: known.readOnlyModeEnabled && known.localSessionsEnabled };
}

const isSuitable = ({ ensemble: { servers, tickTime }, durationMs }: RunPlan): boolean =>
  servers.length >= SERVERS.fewest &&
  servers.length <= SERVERS.most &&
  tickTime >= SHORTEST_TICK_MS &&
  durationMs < LONGEST_RUN_MS;

function withoutRefusedFaults(plan: RunPlan, releases: readonly string[]): RunPlan {
  const refused = realRefusals(plan, releases).flatMap(({ path }) =>
    path[0] === 'timeline' ? [path[1]] : [],
  );
  return withTimeline(
    plan,
    plan.timeline.filter((_, index) => !refused.includes(index)),
  );
}
