/** The `duration` and the `settling` of a scenario. */
import type { EnsembleConfig } from '../../protocol/config.ts';
import { timeText } from '../../sim/kernel/quantities.ts';
import { greatestOf } from '../../sim/model/plan/plan-settings.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import { PROBE_TIMEOUT_MS } from '../../sim/model/plan/probe-plan.ts';
import { type Lines, pairs } from './lines.ts';

/**
 * The default settling deadline is the sum of the timeouts that may pass one after the other: a dead connection is
 * given up after syncLimit, an attempt to connect after cnxTimeout, votes are repeated after maxNotificationInterval,
 * an attempt to synchronize ends after initLimit, and the client that tests the recovery tries all servers. The sum is
 * doubled, because the first votes may go into a connection whose other end has restarted.
 */
export function defaultSettlingMs(config: Omit<EnsembleConfig, 'servers'>): number {
  const { tickTime, initLimit, syncLimit, cnxTimeout, maxNotificationInterval } = config;
  const restsMs = config.observerElectionDelayMs + config.leaderConnectDelayDuringRetryMs;
  const electionMs = cnxTimeout + maxNotificationInterval + restsMs;
  return 2 * (electionMs + (initLimit + syncLimit) * tickTime + PROBE_TIMEOUT_MS);
}

/** The default `settling` of a plan. It is longer if a restart gives a server longer timeouts. */
export const settlingOf = (plan: Pick<RunPlan, 'ensemble' | 'timeline'>): number =>
  greatestOf(plan, defaultSettlingMs);

/**
 * How a file is written. `brief` leaves out a default `settling`, and puts any other before `duration`, so a truncated
 * file that still has `duration` has lost no setting. Only `brief` has `generated` before `recorded`. `byHand` is
 * brief, and is read like a person's file. So it fits only a plan with limited cores, whose restarts find their
 * targets up.
 */
export type Layout = 'full' | 'brief' | 'byHand';

export function phaseLines(plan: RunPlan, layout: Layout): Lines {
  const duration = timeText(plan.durationMs);
  const settling = timeText(plan.settlingMs);
  if (layout === 'full') return pairs({ duration, settling });
  return pairs({ settling: plan.settlingMs === settlingOf(plan) ? undefined : settling, duration });
}
