/** The `duration` and the `settling` of a scenario. */
import type { EnsembleConfig } from '../../protocol/config.ts';
import { timeText } from '../../sim/kernel/quantities.ts';
import { greatestOf } from '../../sim/plan/plan-settings.ts';
import type { RunPlan } from '../../sim/plan/plan.ts';
import { PROBE_TIMEOUT_MS } from '../../sim/plan/probe-plan.ts';
import { type Lines, pairs } from './lines.ts';

/**
 * The timers that may have to ring one after the other: a dead connection is given up after syncLimit, an attempt to
 * connect after cnxTimeout, votes are repeated after maxNotificationInterval, an attempt to synchronize ends after
 * initLimit, and the probe tries all servers. All this may happen twice, because the first votes may go into a
 * connection whose other end has restarted.
 */
export function defaultSettlingMs(config: Omit<EnsembleConfig, 'servers'>): number {
  const { tickTime, initLimit, syncLimit, cnxTimeout, maxNotificationInterval } = config;
  const restsMs = config.observerElectionDelayMs + config.leaderConnectDelayDuringRetryMs;
  const electionMs = cnxTimeout + maxNotificationInterval + restsMs;
  return 2 * (electionMs + (initLimit + syncLimit) * tickTime + PROBE_TIMEOUT_MS);
}

/** The `settling` of a file that has none. A restart with other limits may make it longer. */
export const settlingOf = (plan: Pick<RunPlan, 'ensemble' | 'timeline'>): number =>
  greatestOf(plan, defaultSettlingMs);

/**
 * `brief` leaves out a `settling` that is the default. Any other `settling` stands before `duration`, so a file that
 * has its `duration` has lost no setting. `generated` stands before `recorded`, which tells the two layouts apart.
 */
export type Layout = 'full' | 'brief';

export function phaseLines(plan: RunPlan, layout: Layout): Lines {
  const duration = timeText(plan.durationMs);
  const settling = timeText(plan.settlingMs);
  if (layout === 'full') return pairs({ duration, settling });
  return pairs({ settling: plan.settlingMs === settlingOf(plan) ? undefined : settling, duration });
}
