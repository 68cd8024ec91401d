/** Reports what became of the run in ZABSIM_REPEAT. */
import { courseOf } from '../../../scenarios/explain/replay/recording.ts';
import { passedRepeatText } from '../../text/commands/repeated-test-text.ts';
import type { Draw } from '../matchers/property.ts';
import { givenToken, REPEAT, WITHOUT_PROPERTY } from '../matchers/repeat-token.ts';
import { endOfFile } from '../runners/running-test.ts';
import { print } from './print.ts';
import type { Repeated } from './repeated-first.ts';

/** The last value of ZABSIM_REPEAT that a property has repeated. */
let usedRepeat: string | undefined;
/** Each of these functions withdraws the failure of a test whose property has not used ZABSIM_REPEAT. */
const unusedRepeats: (() => void)[] = [];

export function useRepeat(): void {
  usedRepeat = process.env[REPEAT];
  for (const withdraw of unusedRepeats.splice(0)) withdraw();
}

/** Prints what the pass of the repeated run means. The property then goes on with new runs. */
export function tellPassedRepeat({ plan, attempt: { result } }: Draw, { recorded }: Repeated): void {
  print(passedRepeatText(recorded, result && courseOf(plan, result)));
}

const UNUSED_REPEAT = `no property has used ${REPEAT} so far, so new runs were generated. It is for a property with another scenario or other clients`;

/** Fails if no property has used ZABSIM_REPEAT. A later one may, so that is decided when the test file ends. */
export function checkRepeat(): void {
  const { [REPEAT]: given = '' } = process.env;
  if (given === '' || given === usedRepeat || givenToken()?.test === WITHOUT_PROPERTY) return;
  unusedRepeats.push(endOfFile().failWith(() => UNUSED_REPEAT));
}
