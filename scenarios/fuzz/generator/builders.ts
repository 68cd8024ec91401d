/** Short forms for the faults, triggers and endings that the generators put into timelines. */
import { pick } from 'es-toolkit/object';
import type { Sid } from '../../../protocol/ids.ts';
import { ALL_SERVERS } from '../../../sim/model/catalogues/fault-choices.ts';
import type { Target } from '../../../sim/model/catalogues/targets.ts';
import type { Ending, Fault, FaultOf, TimelineEntry, Trigger } from '../../../sim/model/plan/fault-plan.ts';
import type { TraceEventType } from '../../../sim/model/trace/trace-events.ts';

/** A fault with the time or event that starts it and the one that ends it. */
export type TimedFault = Pick<TimelineEntry, 'trigger' | 'fault' | 'ending'>;

export { ALL_SERVERS };

export const LEADER: readonly Target[] = [{ kind: 'leader' }];

export const named = (sids: readonly Sid[]): readonly Target[] =>
  sids.map((sid) => ({ kind: 'server', sid }));

export const lasting = (ms: number, fault: TimedFault): TimedFault => ({
  ...fault,
  ending: { kind: 'for', ms },
});

/** Partitions these servers from everybody else, without closing any connection. */
export const cutOff = (target: readonly Target[]): FaultOf<'partition'> => ({
  kind: 'partition',
  groups: [target, [{ kind: 'rest' }]],
  oneWay: false,
});

/** These servers lose their connections to all others, and both ends know it. */
export const disconnectOf = (target: readonly Target[]): FaultOf<'disconnect'> => ({
  kind: 'disconnect',
  between: [target, ALL_SERVERS],
  told: 'both',
});

export type EventTrigger = Extract<Trigger, { kind: 'when' }>;

/** By default, the first such event of any party triggers the fault at once. */
export const atEvent = (given: Pick<EventTrigger, 'event'> & Partial<EventTrigger>): EventTrigger => ({
  kind: 'when',
  fields: {},
  on: undefined,
  count: 1,
  afterMs: 0,
  delayMs: 0,
  afterPrevious: false,
  ...given,
});

export const when = (trigger: Trigger, fault: Fault): TimedFault => ({ trigger, fault, ending: undefined });

export const at = (atMs: number, fault: Fault): TimedFault => when({ kind: 'at', atMs }, fault);

/** A fault that follows the previous one. Not named `then`, or `await import` would take the module for a promise. */
export const later = (delayMs: number, fault: Fault): TimedFault => when({ kind: 'then', delayMs }, fault);

/** A crash. By default the machine keeps its power, and the process is not restarted. */
export const crashOf = (
  target: readonly Target[],
  how: Partial<FaultOf<'crash'>> = {},
): FaultOf<'crash'> => ({
  kind: 'crash',
  target,
  power: 'kept',
  lose: 'none',
  forGood: false,
  ...how,
});

/** The client loses its connection, and both ends know it. */
export const dropOf = (name: string): FaultOf<'disconnect'> => disconnectOf([{ kind: 'client', name }]);

/** Each fsync of these servers takes `ms`. */
export const slowDiskOf = (target: readonly Target[], ms: number): Fault => ({
  kind: 'slowDisk',
  target,
  fsync: { kind: 'constant', ms },
});

/** Pauses a client from `atMs` until the event of the trigger. */
export const pausedUntil = (name: string, atMs: number, trigger: EventTrigger): TimedFault => ({
  ...at(atMs, { kind: 'pause', target: [{ kind: 'client', name }] }),
  ending: { kind: 'untilEvent', ...pick(trigger, ['event', 'fields', 'on', 'count', 'afterMs']) },
});

export const until = (
  event: TraceEventType,
  on?: Target,
  fields: Readonly<Record<string, string>> = {},
): Ending => ({
  kind: 'untilEvent',
  event,
  fields,
  on,
  count: 1,
  afterMs: 0,
});
