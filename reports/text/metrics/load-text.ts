import { hadSlowWrites, usualWriteMs } from '../../../sim/judge/metrics/load/slow-writes.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { Latency, Peak } from '../../../sim/model/trace/load.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { printable } from '../layout/display-width.ts';
import { duration, grouped, latencyText } from '../../../sim/kernel/numbers.ts';

/**
 * More attempts to connect in one second are reported. ZooKeeper's own client makes only a few, because it sleeps for
 * up to a second before each attempt (SendThread.startConnect).
 */
const MANY_ATTEMPTS = 10;
/** More requests in one second are reported. A client that waits for each answer makes fewer. */
const MANY_REQUESTS = 1000;

/** How slow writes were, and which client demanded too much. Empty if there is nothing remarkable. */
export function loadText(plan: RunPlan, result: RunResult): string[] {
  const { writes } = result.latency;
  const { connectionAttempts, requests } = result.peaks;
  return [
    ...(writes !== undefined && hadSlowWrites(plan, result) ? [slownessText(plan, writes)] : []),
    ...(connectionAttempts !== undefined && connectionAttempts.busiest.perSecond > MANY_ATTEMPTS
      ? [peakText(connectionAttempts, 'attempts to connect')]
      : []),
    ...(requests !== undefined && requests.busiest.perSecond > MANY_REQUESTS && isOwnCode(plan, requests)
      ? [peakText(requests, 'requests')]
      : []),
  ];
}

function slownessText(plan: RunPlan, { p99Ms, worstMs, worstSecond }: Latency): string {
  const usual = latencyText(usualWriteMs(plan));
  return [
    `Writes were slow: 99 % took up to ${latencyText(p99Ms)}, the slowest ${latencyText(worstMs)}, instead of about ${usual}.`,
    `The slowest second was from ${duration(worstSecond.fromMs)} on (${latencyText(worstSecond.averageMs)} on average).`,
  ].join(' ');
}

const peakText = ({ busiest: { client, total, perSecond, fromMs } }: Peak, what: string): string =>
  `${printable(client)} made ${grouped(total)} ${what}, ${grouped(perSecond)} of them in the second from ${duration(fromMs)} on.`;

/** Whether the busiest client runs the user's code. The load of a scenario's activities is intended. */
const isOwnCode = ({ clients }: RunPlan, { busiest }: Peak): boolean =>
  clients.some(
    ({ name, code, external }) => name === busiest.client && (code !== undefined || external === true),
  );
