import type { Trigger } from '../../../sim/model/plan/fault-plan.ts';
import { atEvent, type EventTrigger } from './builders.ts';
import { randomFor, type RandomSource } from './random-source.ts';
import type { WhenDraft } from './draft.ts';
import { drawEvent, PHASE_CHANGES } from './events.ts';
import type { FaultContext } from './faults.ts';

/** The trigger of a fault. `previous` is the trigger of the fault before it in the timeline. */
export function triggerOf(when: WhenDraft, previous: Trigger | undefined, context: FaultContext): Trigger {
  const { durationMs } = context;
  switch (when.kind) {
    case 'at':
      return { kind: 'at', atMs: timeOf(when.share, durationMs) };
    case 'together':
      return previous === undefined ? { kind: 'at', atMs: 0 } : { kind: 'then', delayMs: 0 };
    case 'every':
      return drawRepetition(randomFor('when', when.subSeed), context);
    case 'when':
      return afterPrevious(when.subSeed, previous, context);
  }
}

/** The time at which this share of the fault phase has passed, in thousandths. */
export const timeOf = (share: number, durationMs: number): number => Math.floor((durationMs * share) / 1000);

/** Whether the action with this sub-seed waits for the action before it in the list. Most actions do. */
const isFollowUp = (subSeed: number): boolean => randomFor('follow-up', subSeed).chance(0.75);

/**
 * A trigger at an event that the previous fault may have caused. Events are counted only from the time at which that
 * fault was injected, or could be injected at the earliest.
 */
function afterPrevious(subSeed: number, previous: Trigger | undefined, context: FaultContext): Trigger {
  const random = randomFor('when', subSeed);
  const trigger = drawPhaseChange(random, Math.floor(context.durationMs * 0.8), context);
  if (!isFollowUp(subSeed) || previous === undefined || previous.kind === 'every') return trigger;
  const earliestMs = earliestOf(previous);
  if (earliestMs === undefined || random.chance(0.7)) return { ...trigger, afterMs: 0, afterPrevious: true };
  return { ...trigger, afterMs: earliestMs };
}

/** The earliest time at which a trigger can fire. Undefined if it waits for the previous fault. */
function earliestOf(trigger: Exclude<Trigger, { kind: 'every' }>): number | undefined {
  if (trigger.kind === 'at') return trigger.atMs;
  return trigger.kind === 'then' || trigger.afterPrevious ? undefined : trigger.afterMs;
}

/** The fault comes at the event or a little later. */
function drawPhaseChange(random: RandomSource, latestMs: number, context: FaultContext): EventTrigger {
  const delayMs = random.oneOf([0, 0, 0, 1, 20, context.settings.tickTime]);
  const event = drawEvent(random, PHASE_CHANGES, { counts: [1, 1, 3, 10], latestMs }, context);
  return atEvent({ ...event, delayMs });
}

function drawRepetition(random: RandomSource, { durationMs, settings: { tickTime } }: FaultContext): Trigger {
  const fromMs = random.int(0, Math.floor(durationMs / 2));
  const interval = {
    kind: 'exponential',
    minMs: tickTime,
    meanMs: random.ms(tickTime, 6 * tickTime),
  } as const;
  return { kind: 'every', interval, fromMs, untilMs: durationMs, times: random.int(2, 6) };
}
