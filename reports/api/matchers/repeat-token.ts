/**
 * ZABSIM_REPEAT holds a generated run as one word, the token, so that the log of a test is enough to repeat the run.
 * The token contains the faults and not fast-check's seed, so it means the same run after an edit of the test.
 */
import { withGeneratedFaults } from '../../../scenarios/explain/replay/fitted-faults.ts';
import { failuresOfRun, recordingOf } from '../../../scenarios/explain/replay/recording.ts';
import {
  addedEntries,
  generatedInputs,
  generatedPlan,
} from '../../../scenarios/explain/replay/token-plan.ts';
import { resemblesToken } from '../../../scenarios/explain/replay/pasted-token.ts';
import { isToken, writeToken } from '../../../scenarios/explain/replay/token.ts';
import { editPlan } from '../../../scenarios/format/edit-plan.ts';
import { addedFaultEdits } from '../../../scenarios/format/edits.ts';
import type { LoadResult } from '../../../scenarios/format/loader.ts';
import { UsageError, ScenarioError } from '../../../scenarios/io/errors.ts';
import { type Token, onRecordedRelease, readToken } from '../../../scenarios/stored/token.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { VERSION } from '../../../sim/run/version.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import type { Draw } from './property.ts';

/** The environment variable with the run that a test repeats: a token, or the path of a failure file. */
export const REPEAT = 'ZABSIM_REPEAT';

/** A token has this in place of an arbitrary's id if the test has chosen its plan and seed itself. */
export const WITHOUT_PROPERTY = 'test';

/** The token that repeats a generated run. `result` is missing if the property failed before it simulated. */
export function tokenOfDraw(draw: Draw, result: RunResult | undefined): string {
  const { arbitrary: test, plan, seed, ownFaults, attempt } = draw;
  const inputs =
    ownFaults === undefined
      ? generatedInputs(plan)
      : { added: addedEntries(plan, ownFaults), ownRelease: plan.release };
  const run = result && recordingOf(plan, result, failuresOfRun(result)[0]);
  // Records the generated seed and not that of the result, because the test may have given `simulate` another one.
  return writeToken({
    test,
    ...inputs,
    others: attempt.others,
    recorded: { version: VERSION, ...run, seed },
  });
}

export const tokenOfTest = (plan: RunPlan, result: RunResult): string =>
  writeToken({ test: WITHOUT_PROPERTY, recorded: recordingOf(plan, result, failuresOfRun(result)[0]) });

/** The token in ZABSIM_REPEAT. Undefined if the variable is empty, or has the path of a file. */
export function givenToken(): Token | undefined {
  const { [REPEAT]: given = '' } = process.env;
  try {
    return isToken(given) || resemblesToken(given) ? readToken(given) : undefined;
  } catch (error) {
    if (error instanceof UsageError)
      throw new ScenarioError(`${REPEAT} is incomplete or changed: copy the whole command from the log`);
    throw error;
  }
}

/** The plan of a token. `around` is the scenario of the arbitrary, if the arbitrary draws only faults. */
export function repeatedPlan(token: Token, around: RunPlan | undefined): LoadResult {
  if (around !== undefined) {
    const edited = editPlan(onRecordedRelease(around, token), addedFaultEdits(token.added));
    if (!edited.ok) return edited;
    return { ok: true, warnings: [], plan: withGeneratedFaults(edited.plan, around.timeline.length) };
  }
  const read = generatedPlan(token);
  // Drop `recorded`, so that the test gets the plan exactly as the arbitrary had generated it.
  return read.ok ? { ...read, plan: { ...read.plan, recorded: undefined } } : read;
}
