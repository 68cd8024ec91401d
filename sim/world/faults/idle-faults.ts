import type { TimelineEntry } from '../../model/plan/fault-plan.ts';
import { type IdleFault, type IdleReason, IN_PLACE } from '../../model/trace/idle-fault.ts';
import type { FaultRunner } from './fault-runner.ts';
import { isRolling } from './targets.ts';

/**
 * Returns the timeline entries that had no effect in a run. A repeating entry had an effect if any of its injections
 * had. A `heal` is never listed: it only makes sure that no fault is left, so it need not find one.
 */
export function idleFaults(
  timeline: readonly TimelineEntry[],
  { injections, aimed }: Pick<FaultRunner, 'injections' | 'aimed'>,
  servers: number,
): readonly IdleFault[] {
  const reasons = new Map<TimelineEntry, (IdleReason | undefined)[]>();
  for (const { entry, targets, whyIdle } of injections)
    reasons.getOrInsertComputed(entry, () => []).push(targets.length === 0 ? 'noTarget' : whyIdle?.());
  return timeline.flatMap((entry): IdleFault[] => {
    const all = reasons.get(entry) ?? [aimed.has(entry) ? 'noCall' : 'neverDue'];
    const best = all.find((reason) => reason !== undefined && IN_PLACE.includes(reason)) ?? all[0];
    const why = all.includes(undefined) || entry.fault.kind === 'heal' ? undefined : best;
    if (why !== undefined) return [{ text: entry.text, why }];
    return all.length < turnsOf(entry, servers) ? [{ text: entry.text, why: 'unfinished' }] : [];
  });
}

/** How many injections a fault on `next server` needs to be complete. With fewer, it may have skipped the leader. */
function turnsOf({ fault, trigger }: TimelineEntry, servers: number): number {
  return trigger.kind === 'every' && isRolling(fault) ? Math.min(trigger.times, servers) : 0;
}
