/** What a test in JavaScript or Java says about the run that it was asked to repeat. */
import { type Course, hasStruck, sameFailureIn } from '../../../scenarios/explain/replay/recording.ts';
import type { RecordedPlan } from '../../../sim/model/plan/plan.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { comparedText, notStruckText } from './replay-text.ts';

/** What is known of the recorded run. */
export type Recording = Partial<
  Pick<RecordedPlan, 'fingerprint' | 'promise' | 'rule' | 'struck' | 'build'>
> & {
  /** The file from which a test has taken the run by itself. */
  readonly file?: string;
};

/** The message for a test that has failed in the repeated run. It says whether the failure is the recorded one. */
export function failedAgainText(recorded: Recording, result: RunResult): string {
  if (recorded.file !== undefined)
    return `This is the saved failure ${recorded.file}, which the test replays first.`;
  const compared = comparedText(result.fingerprint, recorded);
  // Without a recorded promise, the test had failed over an assertion of its own.
  const isSameRule = recorded.promise === undefined || sameFailureIn(result, recorded) !== undefined;
  if (result.fingerprint === recorded.fingerprint)
    return `This is ${isSameRule ? 'the same failure' : 'another failure'}, in ${compared}.`;
  const why =
    recorded.build === result.build
      ? 'Has the code or its scenario changed since then? If not, does the test keep state between runs?'
      : 'The build of Zabsim has changed since then.';
  return `${isSameRule ? 'Not fixed' : 'Another failure'}. This is ${compared}. ${why}`;
}

/** The message for a test that has passed the repeated run, and now makes its usual runs too. */
export function passedRepeatText(recorded: Recording, course: Course | undefined): string {
  const next = 'so the test makes its usual runs too';
  if (course === undefined) return `The test has not made the recorded run, ${next}.`;
  if (!hasStruck(course, recorded))
    return `This is not the recorded run. ${notStruckText(course.idle)}. That shows no repair, ${next}.`;
  return `The recorded run no longer fails, although its faults took effect. One seed shows no repair, ${next}.`;
}
