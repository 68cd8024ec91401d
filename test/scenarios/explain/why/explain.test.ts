import { describe, expect, it } from 'vitest';
import { planAt } from '../../../../reports/api/index.ts';
import { explainFailure, type Moments, shapeOf } from '../../../../scenarios/explain/why/explain.ts';
import { micros } from '../../../../sim/kernel/time.ts';
import type { RunResult } from '../../../../sim/model/trace/result.ts';

const FUTURES = 40;
const END = 1000;

const resultOf = (fails: boolean): RunResult =>
  ({
    promises: [{ name: 'liveness', outcome: fails ? 'failed' : 'held', kept: !fails }],
  }) as unknown as RunResult;

/** Explains a run with an event in each microsecond, of whose futures from the time `at` on every nth one fails. */
function explained(everyNth: (at: number) => number) {
  const search = explainFailure({ plan: planAt('first'), seed: 'a' }, FUTURES);
  let step = search.next();
  const moments = (step.done === true ? undefined : step.value.options.sinks?.[0]) as Moments;
  for (let at = 0; at <= END; at++) moments.onEvent(micros(at));
  step = search.next(resultOf(true));
  for (let run = 1; step.done !== true; run++)
    step = search.next(resultOf(run % everyNth(step.value.options.redraw?.at ?? 0) === 0));
  return step.value ?? expect.fail('no explanation');
}

describe('the search for the moment of a failure', () => {
  it('leaves a moment after eight futures that agree, but gives the beginning and both sides of the jump all', () => {
    const { estimates, jump } = explained((at) => (at < 700 ? Infinity : 1));
    const whole = estimates.filter(({ futures }) => futures !== 8).map(({ moment }) => moment);
    expect(whole).toEqual([0, 699, 700, END + 1]);
    expect(jump?.after).toEqual({ moment: 700, failed: FUTURES, futures: FUTURES });
  });

  it('draws all futures at a moment whose futures disagree', () => {
    expect(explained((at) => (at < 999 ? Infinity : 3)).estimates.at(-2)?.futures).toBe(FUTURES);
  });

  it('says that a failure was always likely only after all futures', () => {
    const explanation = explained(() => 1);
    expect([shapeOf(explanation), explanation.estimates[0]?.futures]).toEqual(['always', FUTURES]);
  });
});
