/** Finds the promises and checks that a run of a property has broken, and that the test has not said it expects. */
import type { RunPlan } from '../../../sim/plan/plan.ts';
import type { RunResult } from '../../../sim/trace/result.ts';
import { type PropertyRun, drawOf } from './property.ts';

/** Whoever expects a failure reads one of these fields. But so does whoever only logs the result. */
const TELLING_FIELDS = ['verdict', 'outcome', 'outcomes', 'promises'] as const;

interface Watched {
  readonly plan: RunPlan;
  readonly isStrict: boolean;
  readonly isExplicit: boolean;
  readonly mayBreak: readonly string[];
}

/** Keeps a result that has failed in `attempt.unexpected`. */
export function watchFailure(
  attempt: PropertyRun,
  result: RunResult,
  { isStrict, isExplicit, ...said }: Watched,
): void {
  const names = unexpectedIn(result, said);
  if (names.length === 0) return;
  const failure = { result, names: new Set(names), failsProperty: isStrict };
  (attempt.unexpected ??= []).push(failure);
  if (isExplicit || !isStrict) return;
  for (const field of TELLING_FIELDS) {
    const value = result[field];
    Object.defineProperty(result, field, {
      get() {
        failure.failsProperty = false;
        return value;
      },
    });
  }
}

/** A matcher has judged this promise, or without a name all of them. So the test fails by itself, or expects it. */
export function noteJudged(result: RunResult, plan: RunPlan | undefined, name?: string): void {
  const failure = plan && drawOf(plan)?.attempt.unexpected?.find((one) => one.result === result);
  if (name === undefined) failure?.names.clear();
  else failure?.names.delete(name);
}

/** Drawn faults may well miss an expectation of the scenario, so only promises and checks count. */
function unexpectedIn(
  { outcomes }: RunResult,
  { plan, mayBreak }: Pick<Watched, 'plan' | 'mayBreak'>,
): readonly string[] {
  const expected = plan.expectations.flatMap((expectation) =>
    expectation.kind === 'promise' && expectation.is !== 'kept' ? expectation.promise : [],
  );
  return outcomes
    .filter(({ kind, outcome }) => (kind === 'promise' || kind === 'check') && outcome === 'failed')
    .map(({ name }) => name)
    .filter((name) => !expected.includes(name) && !mayBreak.includes(name));
}
