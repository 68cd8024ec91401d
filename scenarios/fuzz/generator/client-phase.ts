/** The time in which faults are drawn around the code of clients. */
import fc from 'fast-check';
import type { Target } from '../../../sim/catalogues/targets.ts';
import type { Trigger } from '../../../sim/plan/fault-plan.ts';

/** What a Java client does. No fault is drawn that waits for, or aims at, something that the client does not do. */
export interface ClientHabits {
  readonly name: string;
  readonly usesZooKeeper: boolean;
  readonly entersSections: boolean;
  /** The Java clients that it connects to, or that connect to it. */
  readonly partners: readonly string[];
  /** How often it calls each method of a shared fake. Missing if it calls none. */
  readonly fakeCalls?: Readonly<Record<string, number>>;
}

export interface FaultPhase {
  /** Only for Java clients. */
  readonly habits?: readonly ClientHabits[] | undefined;
  /** The names of the clients with code that use ZooKeeper. */
  readonly clients: readonly string[];
  /** A fault with a drawn time comes before this time. */
  readonly latestMs: number;
  /** All drawn faults have ended at this time. Undefined if they may last until the fault phase ends. */
  readonly calmFromMs: number | undefined;
  readonly longestMs: number;
}

export const timeOf = ({ latestMs }: FaultPhase): fc.Arbitrary<number> =>
  fc.noBias(fc.nat({ max: latestMs - 1 }));

export const clientOf = ({ clients }: Pick<FaultPhase, 'clients'>): fc.Arbitrary<Target> =>
  fc.constantFrom(...clients).map((name): Target => ({ kind: 'client', name }));

/** Makes a trigger stop waiting for its event in time, so that a fault of this length ends before the calm period. */
export function beforeCalm(trigger: Trigger, ms: number, { calmFromMs }: FaultPhase): Trigger {
  if (calmFromMs === undefined || trigger.kind !== 'when') return trigger;
  return { ...trigger, beforeMs: Math.max(trigger.afterMs + 1, calmFromMs - ms - trigger.delayMs) };
}
