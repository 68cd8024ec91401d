/**
 * The state that the matchers and the arbitraries share. This file exists so that the matchers need not load
 * fast-check.
 */
import type { RunPlan } from '../../../sim/plan/plan.ts';

/** The environment variable with the failure file that a property repeats. */
export const REPEAT = 'ZABSIM_REPEAT';

/**
 * The mark is enumerable, so it survives copies of the plan. The symbol is global, so all copies of the package share
 * it.
 */
const DRAWN = Symbol.for('zabsim/drawn');

export const markedAsDrawn = (plan: RunPlan): RunPlan => Object.assign({ [DRAWN]: true }, plan);

/** Whether fast-check has drawn the plan, so that the test would draw another one next time. */
export const isDrawn = (plan: RunPlan): boolean => DRAWN in plan;

/** The runs whose failures have been shown with a command that repeats them. Copies of a plan share its timeline. */
export const explained = new WeakSet<RunPlan['timeline']>();

/** The test that Vitest passes to a matcher. */
export interface VitestTask {
  /** The time limit in ms, or 0 if there is none. */
  readonly timeout?: number;
  readonly result?: { readonly startTime?: number };
}

/** The real time at which the property that has just failed has to stop shrinking. */
export const shrinking = { endsAtMs: Infinity };

/** Shrinking stops after this share of the test's time limit. The rest is for the current run and for the report. */
const SHARE_OF_TIME_LIMIT = 0.7;

/** The test that Vitest runs now. Vitest does not promise this global, so a matcher's own task comes first. */
export const runningTask = (): VitestTask | undefined =>
  (Reflect.get(globalThis, '__vitest_worker__') as { readonly current?: VitestTask } | undefined)?.current;

/** Is called when a property has failed. */
export function noteTimeLimit({ timeout = 0, result }: VitestTask = {}): void {
  const startMs = result?.startTime ?? Infinity;
  shrinking.endsAtMs = timeout > 0 ? startMs + SHARE_OF_TIME_LIMIT * timeout : Infinity;
}
