/** Finds faults that fired, but did much less than their entry suggests. The run still passes, with a warning. */
import { grouped, latencyText, sum } from '../kernel/numbers.ts';
import { timeText } from '../kernel/quantities.ts';
import { toMs } from '../kernel/time.ts';
import { MIN_OUTAGE } from '../judge/metrics/obstacles.ts';
import { definitionOf } from '../model/catalogues/fault-kinds.ts';
import type { TimelineEntry } from '../model/plan/fault-plan.ts';
import { valuesOf } from '../model/plan/plan-settings.ts';
import type { RunPlan } from '../model/plan/plan.ts';
import type { PartOutcome } from '../model/trace/outcome.ts';
import type { FaultResult, RunResult } from '../model/trace/result.ts';

export type FaultEffects = Pick<RunResult, 'faults' | 'outages' | 'latency'>;
type Warning = Required<Pick<PartOutcome, 'doubt' | 'advice'>>;

/** The warning for the timeline entry with this text, if it needs one. */
export function weaknessOf(text: string, plan: RunPlan, result: FaultEffects): Warning | undefined {
  const entry = plan.timeline.find((one) => one.text === text);
  // The scenario of a known defect is tuned to the millisecond.
  if (entry === undefined || plan.history !== undefined) return undefined;
  const injections = result.faults.filter((one) => one.text === text);
  return cappedFlood(entry, plan) ?? tooShort(entry, injections, plan, result);
}

/** A flood comes from one host, so `maxClientCnxns` applies to all its connections together. */
function cappedFlood({ fault }: TimelineEntry, plan: RunPlan): Warning | undefined {
  if (fault.kind !== 'flood' || fault.port !== 'client') return undefined;
  const limits = valuesOf(plan, 'maxClientCnxns');
  const limit = Math.max(...limits);
  if (limits.has(0) || fault.connections <= limit) return undefined;
  // A scenario that counts closed connections is about this very limit.
  if (plan.expectations.some((one) => one.kind === 'event' && one.event === 'disconnected')) return undefined;
  return {
    doubt: `maxClientCnxns admitted only ${grouped(limit)} of its ${grouped(fault.connections)} connections per server`,
    advice:
      'To let them all in, set `maxClientCnxns: 0` under `ensemble`. To test the limit itself, expect `event: disconnected`.',
  };
}

/** These faults do nothing once they've ended, unlike a crash or a failed write. */
const PASSING_EFFECTS: readonly string[] = ['suspends', 'slows', 'cuts'];

/** A fault can't threaten a limit that is more than this many times as long as the fault. */
const HARMLESS_FACTOR = 10;

/** Catches a mistaken unit, such as `for: 15ms` instead of `for: 15s`. */
function tooShort(
  { fault, trigger }: TimelineEntry,
  injections: readonly FaultResult[],
  plan: RunPlan,
  result: FaultEffects,
): Warning | undefined {
  const { effect, lasts } = definitionOf(fault.kind);
  // A fault that waits for an event is aimed at one step of the protocol, where a few milliseconds can be enough.
  if (lasts !== 'always' || !PASSING_EFFECTS.includes(effect) || trigger.kind === 'when') return undefined;
  const ms = sum(injections, ({ atMs, endedAtMs = Infinity }) => endedAtMs - atMs);
  const limitMs = tightestLimitMs(plan);
  if (ms >= toMs(MIN_OUTAGE) || ms * HARMLESS_FACTOR >= limitMs) return undefined;
  if (injections.some((one) => mayHaveMattered(one, limitMs / HARMLESS_FACTOR, plan, result)))
    return undefined;
  return {
    doubt: `it lasted only ${latencyText(ms)}, far below the tightest limit or timeout, ${timeText(limitMs)}`,
    advice: 'Check the unit of its duration, or add a `latency` limit that so short a fault could break.',
  };
}

/** The shortest of the user's limits, and of the timeouts after which servers give up on each other or on a client. */
function tightestLimitMs({ expectations, ensemble, clients }: RunPlan): number {
  const limits = [
    ensemble.syncLimit * ensemble.tickTime,
    ...clients.map(({ sessionTimeoutMs }) => sessionTimeoutMs),
    ...expectations.flatMap((one) => ('maxMs' in one ? one.maxMs : [])),
  ];
  return limits.reduce((least, ms) => Math.min(least, ms));
}

/**
 * Whether something else happened while the fault lasted: another fault, the end of the scenario, or an outage or
 * reply of at least `noticeableMs`. For example, a short disk stall before a power cut decides which writes are lost.
 */
function mayHaveMattered(
  injection: FaultResult,
  noticeableMs: number,
  { durationMs }: RunPlan,
  { faults, outages, latency }: FaultEffects,
): boolean {
  const { atMs, endedAtMs = Infinity } = injection;
  const overlaps = (fromMs: number, untilMs = Infinity): boolean => fromMs <= endedAtMs && untilMs >= atMs;
  const others = faults.filter((one) => one !== injection && definitionOf(one.kind).effect !== 'repairs');
  return (
    endedAtMs >= durationMs ||
    others.some((one) => overlaps(one.atMs, one.atMs)) ||
    outages.some((one) => one.ms >= noticeableMs && overlaps(one.fromMs, one.toMs)) ||
    [latency.reads, latency.writes].some(
      (one) => one && one.worstMs >= noticeableMs && overlaps(one.worstAtMs - one.worstMs, one.worstAtMs),
    )
  );
}
