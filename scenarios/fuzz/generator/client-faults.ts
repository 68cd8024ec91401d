/** The faults that are drawn around the clients of users. */
import { definitionOf } from '../../../sim/catalogues/fault-kinds.ts';
import type { Target } from '../../../sim/catalogues/targets.ts';
import type { Fault, Trigger } from '../../../sim/plan/fault-plan.ts';
import { crashOf, disconnectOf, lasting, type TimedFault, when } from './builders.ts';

/** More faults in one run hide each other more often than they add something. */
export const MAX_FAULTS = 5;
/** Too short for a session to expire. */
export const SHORT_MS = 300;

export type FaultBuilder = (target: readonly Target[], ms: number) => Fault;

/** What can happen to a client while it uses ZooKeeper. */
export const CLIENT_FAULTS = {
  pause: (target) => ({ kind: 'pause', target }),
  isolate: (target) => ({ kind: 'isolate', target }),
  crash: (target, ms) => crashOf(target, { restartAfterMs: ms }),
  disconnect: disconnectOf,
  expire: (target) => ({ kind: 'expire', target }),
} as const satisfies Readonly<Record<string, FaultBuilder>>;

/** The faults of servers that a client notices. */
export const SERVER_FAULTS = {
  crash: CLIENT_FAULTS.crash,
  pause: CLIENT_FAULTS.pause,
  isolate: CLIENT_FAULTS.isolate,
} as const satisfies Readonly<Record<string, FaultBuilder>>;

/** Machines of servers lose their power: nobody is told, and writes that no fsync has covered are lost. */
export const POWER_CUTS = (['all', 'some', 'torn'] as const).map(
  (lose): FaultBuilder =>
    (target, ms) =>
      crashOf(target, { power: 'lost', lose, restartAfterMs: ms }),
);

/** A fault that lasts ends after `ms`. A crash has that time in itself, and the other faults have no length. */
export function built(build: FaultBuilder, target: Target, trigger: Trigger, ms: number): TimedFault {
  const timed = when(trigger, build([target], ms));
  return definitionOf(timed.fault.kind).lasts === 'always' ? lasting(ms, timed) : timed;
}
