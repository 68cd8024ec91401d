import { readFileSync } from 'node:fs';
import { responsibleFor } from '../../../scenarios/history/responsible-defects.ts';
import { withTwins } from '../../../scenarios/history/twin.ts';
import { atOnce } from '../../../sim/kernel/sliced.ts';
import { orElse } from '../../../sim/kernel/errors.ts';
import { refuseUnknownOptions } from '../../../sim/kernel/nearest-word.ts';
import { isPromise } from '../../../sim/judge/checkers/promise-names.ts';
import { waitingText } from '../../../sim/judge/checkers/user-code/waits.ts';
import { untestedIn } from '../../../sim/model/trace/outcome.ts';
import {
  isBroken,
  stateOfPromise,
  type PromiseResult,
  type RunResult,
} from '../../../sim/model/trace/result.ts';
import { printableLines } from '../../text/layout/display-width.ts';
import { gapCautions, untestedFindings } from '../../text/findings/cautions.ts';
import { withReleaseOption } from '../../text/findings/defect-advice.ts';
import { expectationFindings } from '../../text/findings/expectation-findings.ts';
import type { Finding } from '../../text/findings/finding.ts';
import { findingsLines, PASS_LINES, SCREEN_LINES } from '../../text/findings/findings-text.ts';
import { promiseFinding } from '../../text/findings/promise-findings.ts';
import type { Run } from '../../text/findings/reasons.ts';
import { runFindings, violationsOf } from '../../text/findings/run-findings.ts';
import { UNWRAPPED } from '../../text/explanations/znode-history-text.ts';
import { STRICT_DOUBTS } from '../warnings.ts';
import { FORGOTTEN_AWAIT, originOf } from '../origin.ts';
import { drawOf } from './property.ts';
import { reproduction } from './reproduction.ts';
import { runningTest, type RunningTest } from '../runners/running-test.ts';

export interface ExplainOptions {
  /**
   * The name of the test, which Vitest, Jest and `node:test` supply automatically. If Zabsim knows the name, each
   * new failure of that test replaces the test's previous failure file for the same promise or check.
   */
  readonly test?: string;
  /** The folder in which Zabsim creates `.zabsim` for failure files. The default is the working directory. */
  readonly folder?: string;
  /** With `true`, the text isn't cut to one screen, and shows all steps before a failed check. */
  readonly verbose?: boolean;
}

/**
 * Explains the verdict of a run as the matchers do. Unless the verdict is `kept`, the text ends with the command that
 * repeats the run, and a failure file is saved.
 */
export function explain(
  given: RunResult,
  { test, folder = '', verbose = false, ...others }: ExplainOptions = {},
): string {
  refuseUnknownOptions('explain', others, ['test', 'folder', 'verbose']);
  const result = resultOf(given);
  const { verdict } = result;
  if (verdict === 'kept')
    return [
      'kept: no promise was broken, and no expectation was missed',
      ...linesOf(findingsOf(result), verbose, PASS_LINES - 1),
      ...waitingLines(result),
    ].join('\n');
  const running = runningTest();
  return failureText(
    result,
    { ...running, currentTestName: test ?? running.currentTestName, folder },
    verbose,
  );
}

/** The matchers' message for a failed run. Saves a failure file, named after the promise that broke first. */
export function failureText(result: RunResult, test: RunningTest, verbose = false): string {
  const { promises, virtualMs } = result;
  const [first] = promises.filter(isBroken).toSorted((a, b) => (a.atMs ?? virtualMs) - (b.atMs ?? virtualMs));
  const doubts = result.failsStrict
    ? [STRICT_DOUBTS, ...(originOf(result)?.doubts ?? []), ...waitingLines(result)]
    : [];
  const findings = findingsOf(withKnownDefect(result), runOf(result).plan);
  const shown = originOf(result)?.hasCode === true ? findings.map(withSource) : findings;
  const footer = reproduction(result, test, first?.name).split('\n');
  return [...doubts, ...linesOf(shown, verbose, SCREEN_LINES - footer.length), ...footer].join('\n');
}

/** Gives the message for a red run that no assertion has looked at. `test` is the one that started the run. */
export const unreadText = (result: RunResult, test: RunningTest) => (): string =>
  `${failureText(result, test)}\n${originOf(result)?.unread.advice}`;

const waitingLines = ({ waiting = [] }: RunResult): readonly string[] =>
  waiting.map((client) => printableLines(waitingText(client)).replace(/^/gm, '  '));

/**
 * Finds out whether a known defect has broken a promise of ZooKeeper, so that the report can say how to leave it out.
 * Not for a run of `scenarios`, which has a known defect only if the test asks for it.
 */
function withKnownDefect(result: RunResult): RunResult {
  const { plan } = runOf(result);
  const draw = plan && drawOf(plan);
  if (plan === undefined || (draw !== undefined && draw.ownFaults === undefined)) return result;
  const promises = result.promises.map((promise) => {
    const isOfZooKeeper = isBroken(promise) && isPromise(promise.name);
    const brokenBy = isOfZooKeeper ? responsibleFor(promise.name, plan, result.seed) : undefined;
    return brokenBy === undefined ? promise : { ...promise, brokenBy };
  });
  return { ...result, promises: atOnce(withTwins({ plan, seed: result.seed, promises })) };
}

const runOf = (result: RunResult): Run => ({ result, plan: originOf(result)?.plan });

/** A result that was read from JSON has no plan. */
function findingsOf(result: RunResult, plan = runOf(result).plan): readonly Finding[] {
  if (plan !== undefined) return runFindings({ result, plan });
  return [
    ...violationsOf({ result }),
    ...untestedFindings(untestedIn(result.outcomes), plan, result.notShown),
    ...gapCautions(result),
  ];
}

/** A promise that a fault outside the fault model has made `void` passes a test. One that is not judged fails. */
export const isKept = (promise: PromiseResult): boolean => ['kept', 'void'].includes(stateOfPromise(promise));

/** The result as Zabsim reads it: in the one that the test has got, a read would count as a look of the test. */
export function resultOf(received: unknown): RunResult {
  const isObject = typeof received === 'object' && received !== null;
  if (isObject && 'then' in received) throw new TypeError(FORGOTTEN_AWAIT);
  if (isObject && 'promises' in received)
    return originOf(received as RunResult)?.result ?? (received as RunResult);
  throw new TypeError('expected the result of a run: expect(simulate(…)) or explain(simulate(…))');
}

export const promiseText = (promise: PromiseResult, result: RunResult): string =>
  linesOf([promiseFinding(promise, runOf(result))]).join('\n');

export function expectationsText(result: RunResult): string {
  const { expectations } = result;
  if (expectations.length === 0) return 'the scenario has no expectations';
  if (expectations.every(({ met }) => met)) return `all ${expectations.length} expectations were met`;
  return linesOf(expectationFindings(runOf(result))).join('\n');
}

/** A stack frame in a line of a user's text, such as the message of a check or of an error. */
const STACK_FRAME = /(?<=^\s*)at (?=.*:\d+:\d+)/;

/** Jest takes a line that begins with `at` for the start of the stack, and rearranges everything after it. */
const linesOf = (findings: readonly Finding[], verbose = false, room = SCREEN_LINES): readonly string[] =>
  findingsLines(findings.map(withHint), { ...UNWRAPPED, verbose }, room).map((line) =>
    line.replace(STACK_FRAME, '↳ at '),
  );

/** A test has no flags. It has the option `release`, and a replay of its failure file has `--verbose`. */
const withHint = ({ history, trials, ...finding }: Finding): Finding => ({
  ...finding,
  trials: trials?.map((trial) => ({ ...trial, text: withReleaseOption(trial.text) })),
  history: history && { ...history, verboseHint: '`replay --verbose`' },
});

/** Quotes the line of `Where`. That's only right for code that has just run: a recording may be older than the file. */
const withSource = ({ place, ...finding }: Finding): Finding => ({
  ...finding,
  place: finding.history && place ? [place, ...sourceAt(place)].join('  ') : place,
});

/** A longer source line isn't quoted, because it wouldn't fit beside its place. */
const MAX_QUOTED = 100;

function sourceAt(place: string): readonly string[] {
  const [, file = '', line = ''] = /^(.*):(\d+):\d+$/.exec(place) ?? [];
  const text = orElse('', () => readFileSync(file, 'utf8').split('\n')[Number(line) - 1]?.trim() ?? '');
  return text === '' || text.length > MAX_QUOTED ? [] : [text];
}
