/** What the matchers and the arbitraries tell each other. The matchers must work without loading fast-check. */
import type { RunPlan } from '../../../sim/plan/plan.ts';

/** The environment variable with the failure file that a property repeats. */
export const REPEAT = 'ZABSIM_REPEAT';

/** It stays in copies of the plan, and is the same symbol in every copy of the package. */
const DRAWN = Symbol.for('zabsim/drawn');

export const markedAsDrawn = (plan: RunPlan): RunPlan => Object.assign({ [DRAWN]: true }, plan);

/** Whether fast-check has drawn the plan, so that the test would draw another one next time. */
export const isDrawn = (plan: RunPlan): boolean => DRAWN in plan;

/** The test that Vitest passes to a matcher. */
export interface VitestTask {
  /** In ms; 0 if there is no limit. */
  readonly timeout?: number;
  readonly result?: { readonly startTime?: number };
}

/** The real time at which the property that has just failed has to stop shrinking. */
export const shrinking = { endsAtMs: Infinity };

/** The rest of the time limit is for the run that is under way, and for the report. */
const SHARE_OF_TIME_LIMIT = 0.7;

/** To be called when a matcher fails. */
export function noteTimeLimit({ timeout = 0, result }: VitestTask = {}): void {
  const startMs = result?.startTime ?? Infinity;
  shrinking.endsAtMs = timeout > 0 ? startMs + SHARE_OF_TIME_LIMIT * timeout : Infinity;
}
