/** A property saves its smallest failure, and from then on replays it first. */
import { relative } from 'node:path';
import { withSlashes } from '../../../scenarios/io/files.ts';
import {
  noLongerAppliesText,
  type RememberingTest,
  savedRunsOf,
  saveRun,
} from '../../../scenarios/stored/saved-runs.ts';
import { readToken } from '../../../scenarios/stored/token.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { Draw } from '../matchers/property.ts';
import { repeatedPlan, tokenOfDraw } from '../matchers/repeat-token.ts';
import { type RunningTest, runningTest } from '../runners/running-test.ts';
import { print } from './print.ts';
import type { RepeatedRun } from './repeated-first.ts';

type Drawing = Pick<Draw, 'arbitrary' | 'calmFromMs'>;

/** Some runners name no test. The properties of a file then share their failures if they have the same clients. */
function testOf(
  { arbitrary, calmFromMs }: Drawing,
  { testPath, currentTestName }: RunningTest,
): RememberingTest {
  const file = withSlashes(relative('', testPath ?? process.argv[1] ?? ''));
  return { name: currentTestName ?? file, id: [file, currentTestName, arbitrary], calmFromMs };
}

export function savedFailures(drawing: Drawing, around: RunPlan | undefined): readonly RepeatedRun[] {
  const test = runningTest();
  return savedRunsOf(testOf(drawing, test)).flatMap((saved) => {
    const { file } = saved;
    const skip = (why = ''): never[] => {
      print(noLongerAppliesText(file, why), test);
      return [];
    };
    if ('why' in saved) return skip(saved.why);
    const { recorded, others } = saved.token;
    const read = repeatedPlan(saved.token, around);
    if (!read.ok) return skip(read.problems[0]?.message);
    return { plan: read.plan, seed: recorded.seed, repeated: { recorded: { ...recorded, file }, others } };
  });
}

export const saveFailure = (draw: Draw, test: RunningTest): void =>
  void saveRun(testOf(draw, test), readToken(tokenOfDraw(draw, draw.attempt.result)));
