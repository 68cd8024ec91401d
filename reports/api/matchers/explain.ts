import {
  type EvidenceLine,
  type ExpectationResult,
  isBroken,
  stateOfPromise,
  type PromiseResult,
  type RunResult,
} from '../../../sim/trace/result.ts';
import { promiseWords } from '../../../sim/checkers/promise-names.ts';
import { waitingText } from '../../../sim/checkers/user-code/waits.ts';
import { withCluesFirst } from '../../../sim/evidence/check-history.ts';
import { typedLinesOf, withEvidence } from '../../../sim/evidence/evidence-lines.ts';
import { printable } from '../../text/display-width.ts';
import { plainEvidence } from '../../text/evidence-text.ts';
import { splitBrainText } from '../../text/split-brain-text.ts';
import { checkHistoryLines, UNWRAPPED } from '../../text/znode-history-text.ts';
import { untestedIn } from '../../../sim/trace/outcome.ts';
import { untestedLines } from '../../text/outcome-text.ts';
import { checkOptions } from '../warnings.ts';
import { FORGOTTEN_AWAIT } from '../simulate.ts';
import { reproduction, runningTest, type RunningTest } from './reproduction.ts';

export interface ExplainOptions {
  /**
   * The name of the test, so that its next failure replaces the file of this failure. Vitest and Jest supply the name.
   */
  readonly test?: string;
  /** The parent of the folder `.zabsim`. By default the current folder. */
  readonly folder?: string;
}

/**
 * Explains the verdict of a run as the matchers do. Unless the verdict is `kept`, the text ends with the command that
 * repeats the run, and a failure file is saved.
 */
export function explain(result: RunResult, { test, folder = '', ...others }: ExplainOptions = {}): string {
  checkOptions('explain', others, ['test', 'folder']);
  const { verdict, promises, waiting = [] } = resultOf(result);
  if (verdict === 'kept') {
    const voided = promises.flatMap(({ name, voidedBy }) =>
      voidedBy === undefined ? [] : [`${promiseWords(name)} is not promised after ${voidedBy}`],
    );
    const gaps = promises.flatMap(({ name, knownGap }) =>
      knownGap === undefined ? [] : [`${name} is kept, but note:`, ...indented(knownGap, 2)],
    );
    return [
      ...untestedOf(result),
      'kept: no promise was broken, and no expectation was missed',
      ...indented([...splitBrainLines(result), ...voided, ...gaps, ...waiting.map(waitingText)], 2),
    ]
      .map(printable)
      .join('\n');
  }
  const { testPath, currentTestName } = runningTest();
  return failureText(result, { testPath, currentTestName: test ?? currentTestName, folder });
}

/** The promise that was broken first comes first, because the others are often its consequences. */
export function failureText(result: RunResult, test: RunningTest): string {
  const { promises, expectations, virtualMs } = result;
  const missed = promises
    .filter((promise) => !isKept(promise))
    .toSorted((a, b) => (a.atMs ?? virtualMs) - (b.atMs ?? virtualMs));
  return [
    ...splitBrainLines(result),
    ...missed.map(promiseText),
    ...(expectations.every(({ met }) => met) ? [] : [expectationsText(expectations)]),
    ...(result.failsStrict ? untestedOf(result) : []),
    reproduction(result, test, missed.find(isBroken)?.name),
  ].join('\n');
}

/** A result that an earlier release has printed as JSON has no outcomes. */
const untestedOf = ({ outcomes = [] }: Partial<RunResult>): readonly string[] =>
  untestedLines(untestedIn(outcomes));

function splitBrainLines(result: RunResult): readonly string[] {
  const text = splitBrainText(result);
  return text === undefined ? [] : [text.sentence];
}

/** A void promise does not fail a test, but one with an unknown outcome does. */
export const isKept = (promise: PromiseResult): boolean => ['kept', 'void'].includes(stateOfPromise(promise));

export function resultOf(received: unknown): RunResult {
  const isObject = typeof received === 'object' && received !== null;
  if (isObject && 'then' in received) throw new TypeError(FORGOTTEN_AWAIT);
  if (isObject && 'promises' in received) return received as RunResult;
  throw new TypeError('expected the result of a run: expect(simulate(…)) or explain(simulate(…))');
}

/** The evidence against a promise, and what led to it. */
export function promiseText(given: PromiseResult): string {
  const promise = withCluesFirst(withEvidence(given, typedLinesOf(given).map(withoutStackFrames)));
  const { unknown, story, givenUpBy } = promise;
  const setting = givenUpBy === undefined ? '' : `, because ${givenUpBy} gives it up`;
  const name = promiseWords(promise.name);
  const { evidence = [], slice = [] } = plainEvidence(promise);
  const head = unknown === undefined ? `${name} is broken${setting}` : `${name} is not judged: ${unknown}`;
  const events = slice.length === 0 ? [] : ['  what led to it:', ...indented(slice, 4)];
  return [
    head,
    ...indented(evidence, 2),
    ...(story === undefined ? events : checkHistoryLines(story, 2, UNWRAPPED)),
  ]
    .map(printable)
    .join('\n');
}

/** A stack frame in a line of a user's text, such as the message of a check or of an error. */
const STACK_FRAME = /(?<=^\s*)at (?=.*:\d+:\d+)/gm;

/** Jest takes a line that begins with `at` for the start of the stack, and rearranges everything after it. */
const withoutStackFrames = (line: EvidenceLine): EvidenceLine => ({
  ...line,
  text: line.kind === 'location' ? `↳ ${line.text}` : line.text.replace(STACK_FRAME, '↳ at '),
});

export function expectationsText(expectations: readonly ExpectationResult[]): string {
  if (expectations.length === 0) return 'the scenario has no expectations';
  const missed = expectations.filter(({ met }) => !met);
  if (missed.length === 0) return `all ${expectations.length} expectations were met`;
  return missed
    .map(({ text, seen }) => `missed: ${text}${seen === undefined ? '' : ` (${seen})`}`)
    .join('\n');
}

const indented = (texts: readonly string[], by: number): readonly string[] =>
  texts.flatMap((text) => text.split('\n')).map((line) => ' '.repeat(by) + line);
