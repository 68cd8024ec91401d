import type { Trigger } from '../../../sim/plan/fault-plan.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import type { ObservedSteps, CodeStep } from './steps.ts';

/** Whom a Java client talks to. No fault is drawn for a connection that it does not have. */
export interface ClientUsage {
  readonly name: string;
  readonly usesZooKeeper: boolean;
  /** The Java clients that it connects to, or that connect to it. */
  readonly partners: readonly string[];
}

/** All that decides the added faults of a run, besides its number and its seed. */
export interface Setting {
  readonly plan: RunPlan;
  /** The names of the clients under test. */
  readonly targets: readonly string[];
  /** So much time at the end has no added faults. */
  readonly calmMs: number;
  /** Only for Java clients. */
  readonly habits?: readonly ClientUsage[] | undefined;
  /** Of the run without added faults, and then of the first cases. */
  readonly observations: readonly ObservedSteps[];
}

/** All added faults have ended at this time. */
export const lastMsOf = ({ plan, calmMs }: Setting): number => Math.floor(plan.durationMs - calmMs);

export function sessionMsOf({ plan, targets, observations: [plain] }: Setting): number {
  if (plain !== undefined && plain.sessionMs > 0) return plain.sessionMs;
  const asked = plan.clients.filter(({ name }) => targets.includes(name));
  if (asked.length === 0) return plan.durationMs;
  return Math.max(...asked.map(({ sessionTimeoutMs }) => sessionTimeoutMs));
}

/**
 * The time that a rival is given to notice that a lock is free. It sets the length of faults, and decides no verdict.
 */
const TAKEOVER_MS = 2000;

/**
 * After so much silence, a holder has lost its session, and has shared its section for longer than the overlap. The
 * leader rounds the end of a session up to its next tick (ExpiryQueue.roundToNextInterval).
 */
export const expiryMsOf = (setting: Setting, overlapMs = setting.observations[0]?.overlapMs ?? 0): number =>
  Math.ceil(sessionMsOf(setting) + setting.plan.ensemble.tickTime + overlapMs + TAKEOVER_MS) +
  (setting.observations[0]?.newLeaderMs ?? 0);

/** Makes a trigger stop waiting in time, so that a fault of this length ends before the calm period. */
export function beforeFaultFreePeriod(trigger: Trigger, ms: number, setting: Setting): Trigger {
  if (setting.calmMs === 0 || trigger.kind !== 'when') return trigger;
  return { ...trigger, beforeMs: Math.max(1, lastMsOf(setting) - ms - trigger.delayMs) };
}

/** `fc.sample` draws runs without making any, so nothing is known of the code but that it sends requests. */
const ASSUMED_STEPS = (['write', 'read'] as const).map((kind): CodeStep => ({
  event: 'invoked',
  fields: { operation: `${kind}s` },
  kind,
  isSetup: false,
  occurrences: [1, 2, 3, 4, 5, 6, 8, 12].map((count) => ({
    count,
    atMs: 0,
    client: '',
    idleMs: 0,
    leadsToEffect: true,
    isInSection: false,
  })),
}));

/** The steps that the code makes without added faults. */
export const stepsOf = ({ observations: [plain], targets }: Setting): readonly CodeStep[] =>
  plain?.steps ?? (targets.length === 0 ? [] : ASSUMED_STEPS);
