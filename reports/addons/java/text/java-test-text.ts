/** The report of a Java test. It stands in the log of a build, so it is short, and has no command of Zabsim. */
import { countedOf, shownBy } from '../../../../scenarios/fuzz/kinds/verdict.ts';
import { isGreen } from '../../../../scenarios/series/green.ts';
import { failureNamed, failuresIn } from '../../../../scenarios/explain/replay/failures.ts';
import type { ReportedFailure } from '../../../../scenarios/fuzz/campaign/report.ts';
import type { CampaignReport } from '../../../../scenarios/stored/report.ts';
import { type Token, readToken } from '../../../../scenarios/stored/token.ts';
import { bySeverity } from '../../../../sim/model/catalogues/harm.ts';
import { duration } from '../../../../sim/kernel/numbers.ts';
import type { RunResult } from '../../../../sim/model/trace/result.ts';
import { struckTexts, witnessesOf } from '../../../text/campaign/added-faults-text.ts';
import { joinLines, printable, truncate } from '../../../text/layout/display-width.ts';
import { evidenceLines } from '../../../text/explanations/evidence-text.ts';
import { nonFailures, errorText, failureFinding } from '../../../text/findings/campaign-findings.ts';
import { javaCautions } from '../../../text/findings/cautions.ts';
import type { Finding } from '../../../text/findings/finding.ts';
import { findingsLines } from '../../../text/findings/findings-text.ts';
import { withChain } from '../../../text/findings/chain-reasons.ts';
import { checkerCluesOf, promiseFinding } from '../../../text/findings/promise-findings.ts';
import type { Run } from '../../../text/findings/reasons.ts';
import { campaignVerdictText, markOf } from '../../../text/campaign/fuzz-text.ts';
import { clientLines } from '../../../text/explanations/java-clients-text.ts';
import { BROKEN, KEPT } from '../../../text/run/outcome-text.ts';
import { UNWRAPPED } from '../../../text/explanations/znode-history-text.ts';
import { writeToken } from '../../../../scenarios/explain/replay/token.ts';
import type { RecordedPlan } from '../../../../sim/model/plan/plan.ts';
import type { WholeRun } from '../../../text/findings/harms.ts';
import { runFindings } from '../../../text/findings/run-findings.ts';
import { cannotTellText } from '../../../text/commands/replay-text.ts';
import { failedAgainText } from '../../../text/commands/repeated-test-text.ts';
import { repeatTitle } from '../../../text/run/reproduce.ts';

/** Zabsim.java reads this, and adds the name of the test and the command for its build tool. Json.java needs texts. */
export type TestResult =
  | { readonly outcome: 'refused'; readonly headline: string }
  | {
      /** An error is a run without a verdict. */
      readonly outcome: 'passed' | 'failed' | 'error';
      readonly mark: string;
      readonly headline: string;
      readonly details: string;
      readonly seed: string;
      /** The value of `zabsim.repeat` for the failed run, and the words above the command that has it. */
      readonly repeat?: string;
      readonly title?: string;
    };

export const PREPARING = 'preparing Java, which takes longest the first time';

/** With the headline, the two files and the command, a failure has about 30 lines. The log of the run has the rest. */
const MAX = { lines: 25, columns: 500 };

export const cut = (line: string): string => truncate(printable(line), MAX.columns);
const block = (lines: readonly string[]): string => lines.map((line) => `    ${cut(line)}\n`).join('');
const linesOf = (findings: readonly Finding[], room?: number): readonly string[] =>
  findingsLines(
    findings.map((finding) => ({
      ...finding,
      history: finding.history && { ...finding.history, verboseHint: 'the log' },
      commands: [],
      repeat: undefined,
    })),
    UNWRAPPED,
    room,
  ).filter(Boolean);

/** The user's own assertion says more than its consequences. */
export function worstFailure(report: CampaignReport): ReportedFailure | undefined {
  const failures = countedOf(report).failures.toSorted(bySeverity);
  return failures.find(({ message }) => message !== undefined) ?? failures[0];
}

/** Java puts its own command below the title. */
const repeatOf = (repeat: string, fingerprint?: string) => ({ repeat, title: repeatTitle(fingerprint) });

/** `test` is the id of the test. A run without a token, such as one that did not end, is named by its number. */
function repeatOfRun(
  { seed, token, fingerprint }: Pick<ReportedFailure, 'seed' | 'token' | 'fingerprint'>,
  test: string,
) {
  if (token === undefined) return repeatOf(`${test}:${seed}`);
  const { recorded, added, ownRelease } = readToken(token);
  return repeatOf(writeToken({ test, added, ownRelease, recorded }), fingerprint);
}

export function testWithoutFailure(report: CampaignReport, test: string): TestResult {
  const { seed, troubles, seconds, only } = report;
  const [error] = troubles;
  if (error !== undefined) {
    const [headline = '', ...more] = `The run ${error.seed} ${errorText(error)}`.split('\n');
    const details = block(more.slice(0, MAX.lines));
    return {
      outcome: 'error',
      mark: BROKEN,
      headline: cut(headline),
      details,
      seed,
      ...repeatOfRun(error, test),
    };
  }
  const details = block([
    ...linesOf(nonFailures(report)),
    ...witnessesOf(report).map(({ text }) => `${KEPT} ${text}`),
    ...(only === undefined ? struckTexts(report) : []),
    only === undefined
      ? `The runs from the seed ${seed} took ${duration(seconds * 1000)}.`
      : `Only the run ${seed}/${only} was made. Changed code takes another course, so run the whole test too.`,
  ]);
  if (!isGreen({ outcome: shownBy(report) })) {
    const headline = cut(campaignVerdictText(report));
    return { outcome: 'failed', mark: BROKEN, headline, details, seed };
  }
  const [mark] = markOf(report, UNWRAPPED);
  return { outcome: 'passed', mark, headline: campaignVerdictText(report), details, seed };
}

/** `run` is the shrunk run. It lacks the failure if the seed does not control the code. */
export function failedTest(
  report: CampaignReport,
  failure: ReportedFailure,
  run: Run,
  { test, ...files }: RunFiles & { readonly test: string },
): TestResult {
  const broken = failureNamed(run.result, failure.promise);
  const found = failureFinding(failure, report);
  const { place, history, evidence = [] } = broken === undefined ? found : promiseFinding(broken, run);
  const runs =
    report.only === undefined
      ? `${found.subject} fails in the run ${failure.seed}.`
      : `${found.subject} fails in the repeated run ${failure.seed}. Zabsim ${cannotTellText('this value')}.`;
  const explained = withChain({ ...found, history }, broken?.chain, broken && checkerCluesOf(broken));
  const cautions = nonFailures(report).filter(({ kind }) => kind === 'caution');
  const shown = shownFailure(found.what, [{ ...explained, runs, place, evidence }, ...cautions], files);
  return { ...shown, seed: report.seed, ...repeatOfRun(failure, test) };
}

export interface RunFiles {
  readonly page: string;
  readonly log: string;
}

/** The headline takes the place of the first line of the findings. */
function shownFailure(what: string, findings: readonly Finding[], { page, log }: RunFiles) {
  const [, ...details] = linesOf(findings, MAX.lines);
  const files = joinLines([`The run as a page: ${page}`, `Its whole log: ${printable(log)}`]);
  return { outcome: 'failed', mark: BROKEN, headline: cut(what), details: block(details) + files } as const;
}

/** The run of `token` has failed again. `recorded` is this run, which changed code may have made another one. */
export function failedRepeat(
  token: Token,
  run: WholeRun,
  recorded: RecordedPlan,
  files: RunFiles,
): TestResult {
  const [finding] = runFindings({ ...run, plan: { ...run.plan, recorded } });
  const runs = failedAgainText(token.recorded, run.result);
  const repeat = repeatOf(writeToken({ ...token, recorded }), recorded.fingerprint);
  return { ...shownFailure(finding.what, [{ ...finding, runs }], files), seed: recorded.seed, ...repeat };
}

/** Puts a note about the repeated run before the details of the usual runs. */
export const withNote = (result: TestResult, note: string): TestResult =>
  result.outcome === 'refused' ? result : { ...result, details: block([note]) + result.details };

/** Puts warnings about saved failures before the details. They have commands, so no line is cut. */
export function withWarnings(result: TestResult, warnings: readonly string[]): TestResult {
  if (result.outcome === 'refused') return result;
  const lines = warnings.flatMap((warning) => `! ${warning}`.split('\n'));
  return { ...result, details: lines.map((line) => `    ${line}\n`).join('') + result.details };
}

/** All failures of a run with all their evidence, the threads, and each line that a process has logged. */
export const wholeLog = (result: RunResult): string =>
  joinLines([
    ...failuresIn(result).flatMap((one) => [
      `${BROKEN} ${printable(one.name)}`,
      ...evidenceLines(one, { ...UNWRAPPED, verbose: true }),
      '',
    ]),
    ...clientLines(result, UNWRAPPED),
    ...linesOf(javaCautions(result)),
  ]);
