import type { ClientPlan } from '../../../sim/plan/client-plan.ts';
import type { Fault, FaultOf, Target, Trigger } from '../../../sim/plan/fault-plan.ts';
import type { HealthyPlan } from '../../../sim/plan/plan.ts';
import type { TimedFault } from './fault-sequences.ts';
import type { Hosts } from './guests.ts';
import type { Limits } from './limits.ts';
import type { DrawnWorld } from './world.ts';

/** What has been drawn of a run before its story. */
export interface Setting extends Hosts {
  readonly world: DrawnWorld;
  readonly clients: readonly ClientPlan[];
}

/** Faults that have one purpose, and the setting as they need it. */
export interface Story {
  readonly faults: readonly TimedFault[];
  readonly limits: Limits;
  readonly clients: readonly ClientPlan[];
  readonly durationMs: number;
  readonly healthy?: HealthyPlan;
}

export const when = (trigger: Trigger, fault: Fault): TimedFault => ({ trigger, fault, ending: undefined });

export const at = (atMs: number, fault: Fault): TimedFault => when({ kind: 'at', atMs }, fault);

/** After the fault above it. It is not called `then`, because `await import` would take this module for a promise. */
export const later = (delayMs: number, fault: Fault): TimedFault => when({ kind: 'then', delayMs }, fault);

/** By default only the process dies, and stays down. */
export const crashOf = (target: readonly Target[], how: Partial<FaultOf<'crash'>> = {}): Fault => ({
  kind: 'crash',
  target,
  power: 'kept',
  lose: 'none',
  forGood: false,
  ...how,
});

/** The client loses its connection, and both ends know it. */
export const dropOf = (name: string): Fault => ({
  kind: 'disconnect',
  between: [[{ kind: 'client', name }], [{ kind: 'allServers' }]],
  told: 'both',
});
