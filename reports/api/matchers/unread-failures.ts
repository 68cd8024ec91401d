/** Finds the failed runs that a strict property has never looked at. A test that looks may expect the failure. */
import type { RunPlan } from '../../../sim/plan/plan.ts';
import type { RunResult } from '../../../sim/trace/result.ts';
import type { Attempt } from './property.ts';

/** Whoever expects a failure reads one of these fields, with a matcher or without. */
const TELLING_FIELDS = ['verdict', 'outcome', 'outcomes', 'promises'] as const;

/** Keeps a result that has failed in `attempt.unread`, until the test reads how it has ended. */
export function watchFailure(attempt: Attempt, result: RunResult, plan: RunPlan): void {
  if (!hasFailed(result, plan)) return;
  const unread = (attempt.unread ??= new Set()).add(result);
  for (const field of TELLING_FIELDS) {
    const value = result[field];
    Object.defineProperty(result, field, {
      get() {
        unread.delete(result);
        return value;
      },
    });
  }
}

/** Drawn faults may well miss an expectation of the scenario, so only promises and checks count. */
function hasFailed({ outcomes }: RunResult, { expectations }: RunPlan): boolean {
  const expected = expectations.flatMap((expectation) =>
    expectation.kind === 'promise' && expectation.is !== 'kept' ? expectation.promise : [],
  );
  return outcomes
    .filter(({ kind }) => kind === 'promise' || kind === 'check')
    .some(({ name, outcome }) => outcome === 'failed' && !expected.includes(name));
}
