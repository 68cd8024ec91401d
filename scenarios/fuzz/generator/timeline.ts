import type { Ending, Fault, Trigger } from '../../../sim/model/plan/fault-plan.ts';
import { randomFor } from './random-source.ts';
import type { ActionDraft, LengthDraft, TimeLimit } from './draft.ts';
import { SEQUENCES, isSequence } from './fault-sequences.ts';
import type { TimedFault } from './builders.ts';
import { drawFault, type FaultContext } from './faults.ts';
import { timeOf, triggerOf } from './triggers.ts';
import { exp, log } from '../../../sim/kernel/exact-math.ts';
import { definitionOf } from '../../../sim/model/catalogues/fault-kinds.ts';
import { PROGRESS, drawEvent } from './events.ts';

/** The faults that the actions of a draft stand for. */
export function faultsOf(actions: readonly ActionDraft[], context: FaultContext): readonly TimedFault[] {
  const faults: TimedFault[] = [];
  for (const action of actions) {
    const trigger = triggerOf(action.when, faults.at(-1)?.trigger, context);
    faults.push(...faultsOfAction(action, trigger, context));
  }
  return faults;
}

/** The faults of one action. The list is empty if the ensemble has no server that the action may target. */
export function faultsOfAction(
  { kind, length, subSeed }: Omit<ActionDraft, 'when'>,
  trigger: Trigger,
  context: FaultContext,
): readonly TimedFault[] {
  const random = randomFor('fault', subSeed);
  if (isSequence(kind)) return SEQUENCES[kind](random, trigger, context);
  const fault = drawFault(kind, random, context);
  return fault === undefined ? [] : [{ trigger, fault, ending: endingOf(fault, length, trigger, context) }];
}

const SHORTEST_MS = 5;
const MAX_TICKS = 15;
/**
 * A server that cannot write starts one election after another, as fast as the network allows. A longer fault would
 * show nothing new.
 */
const MAX_TICKS_WITHOUT_WRITES = 8;

/** For how many ticks a fault may last, or 0 for an instant fault. */
function maxTicksOf(fault: Fault): number {
  // Connections stay half open if neither side gets a reset.
  if (fault.kind === 'disconnect') return fault.told === 'nobody' ? MAX_TICKS : 0;
  if (fault.kind === 'clock') return fault.stepMs === undefined ? MAX_TICKS : 0;
  const { lasts, harm } = definitionOf(fault.kind);
  if (lasts === 'never') return 0;
  return harm === 'mayExit' ? MAX_TICKS_WITHOUT_WRITES : MAX_TICKS;
}

/** What ends a fault. Undefined: nothing does before the end of the fault phase. */
function endingOf(
  fault: Fault,
  length: LengthDraft,
  trigger: Trigger,
  context: FaultContext,
): Ending | undefined {
  const maxTicks = maxTicksOf(fault);
  if (maxTicks === 0) return undefined;
  const longestMs = maxTicks * context.settings.tickTime;
  // A repeated fault has to end before it is injected again.
  const hasToBeShort = maxTicks < MAX_TICKS || trigger.kind === 'every';
  switch (length.kind) {
    case 'scale':
      return { kind: 'for', ms: onScale(length.share, longestMs) };
    case 'limit':
      return {
        kind: 'for',
        ms: Math.min(limitMs(length.limit, context) + length.plusMs, 4 * longestMs),
      };
    case 'untilEvent':
      if (hasToBeShort) return { kind: 'for', ms: SHORTEST_MS };
      return {
        kind: 'untilEvent',
        ...drawEvent(randomFor('until', length.subSeed), PROGRESS, { counts: [1], latestMs: 0 }, context),
      };
    case 'untilTime':
      return hasToBeShort ? { kind: 'for', ms: longestMs } : untilTime(length.share, trigger, context);
    case 'next':
      return hasToBeShort ? { kind: 'for', ms: longestMs } : { kind: 'untilNext' };
    case 'faultPhase':
      return hasToBeShort ? { kind: 'for', ms: longestMs } : undefined;
  }
}

/**
 * A length of any order of magnitude, for a share from 0 to 100. Long ones come up more often than on a logarithmic
 * scale, because the other servers need time to make progress.
 */
const onScale = (share: number, longestMs: number): number =>
  Math.round(SHORTEST_MS * exp(Math.sqrt(share / 100) * log(longestMs / SHORTEST_MS)));

function limitMs(limit: TimeLimit, { settings, clients }: FaultContext): number {
  const { tickTime, syncLimit, initLimit } = settings;
  const limits = {
    tick: tickTime,
    syncLimit: syncLimit * tickTime,
    initLimit: initLimit * tickTime,
    session: clients[0]?.sessionTimeoutMs ?? 2 * tickTime,
  };
  return limits[limit];
}

function untilTime(share: number, trigger: Trigger, { durationMs }: FaultContext): Ending {
  const fromMs = trigger.kind === 'at' ? trigger.atMs : 0;
  return { kind: 'until', atMs: fromMs + 1 + timeOf(share, durationMs - fromMs) };
}
