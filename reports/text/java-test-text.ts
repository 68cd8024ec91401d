/** The report of a Java test. It stands in the log of a build, so it is short, and has no command of Zabsim. */
import { failureNamed, failuresIn } from '../../scenarios/explain/replay/failures.ts';
import type { CampaignReport, ReportedFailure } from '../../scenarios/fuzz/campaign/report.ts';
import { duration, listed } from '../../sim/kernel/numbers.ts';
import { bySeverity } from '../../sim/catalogues/harm.ts';
import type { PromiseResult, RunResult } from '../../sim/trace/result.ts';
import { addedFaultsTexts, aroundNotes, doubtsOf, struckTexts, witnessesOf } from './around-text.ts';
import { countedOf } from '../../scenarios/apps/campaigns/verdict.ts';
import { joinLines, printable, truncate } from './display-width.ts';
import { evidenceLines, libraryDefectTexts, plainEvidence } from './evidence-text.ts';
import { campaignVerdictText, errorText, markOf, strictReasons, subjectOf } from './fuzz-text.ts';
import { meaningTexts } from './harm-text.ts';
import { briefLogLines, briefThreadLines, clientLines, swallowedLines } from './java-reports/clients-text.ts';
import { unreachableLines } from './java-reports/unreachable-text.ts';
import { secondRunLines, unrepeatableLines } from './second-run-text.ts';
import { BROKEN, KEPT, UNKNOWN, WARNING } from './verdict-text.ts';
import { checkHistoryLines, UNWRAPPED } from './znode-history-text.ts';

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
      /** The number of the run to repeat. */
      readonly run?: string;
    };

/** With the headline, the two files and the command, a failure has about 30 lines. The log of the run has the rest. */
const MOST = { lines: 25, evidence: 6, threads: 6, warnings: 4, clues: 3, log: 3, columns: 500 };
/** The history takes the lines that the other parts leave, but fewer steps than this would explain nothing. */
const LEAST_STEPS = 4;

const cut = (line: string): string => truncate(printable(line), MOST.columns);
const block = (lines: readonly string[]): string => lines.map((line) => `    ${cut(line)}\n`).join('');
const first = (most: number, lines: readonly string[]): readonly string[] =>
  lines.length > most ? [...lines.slice(0, most - 1), '…'] : lines;

/** The user's own assertion says more than its consequences. */
export function worstFailure(report: CampaignReport): ReportedFailure | undefined {
  const failures = countedOf(report).failures.toSorted(bySeverity);
  return failures.find(({ message }) => message !== undefined) ?? failures[0];
}

export function testWithoutFailure(report: CampaignReport): TestResult {
  const { seed, troubles, seconds, only } = report;
  const [error] = troubles;
  if (error !== undefined) {
    const [headline = '', ...more] = `The run ${error.seed} ${errorText(error)}`.split('\n');
    const details = block(first(MOST.lines, more));
    return {
      outcome: 'error',
      mark: BROKEN,
      headline: cut(headline),
      details,
      seed,
      run: String(error.index),
    };
  }
  const details = block([
    ...aroundNotes(report).map(({ text }) => `${WARNING} ${text}`),
    ...(report.notJudged ? [`${UNKNOWN} A promise was not judged: ${report.notJudged.why}.`] : []),
    ...warningLines(report),
    ...witnessesOf(report).map(({ text }) => `${KEPT} ${text}`),
    ...(only === undefined ? struckTexts(report) : []),
    only === undefined
      ? `The runs from the seed ${seed} took ${duration(seconds * 1000)}.`
      : `Only the run ${seed}/${only} was made. Changed code takes another course, so run the whole test too.`,
  ]);
  if (report.failsStrict) {
    const headline = cut(`No run has failed, but ${strictReasons(report).join('; ')}.`);
    return { outcome: 'failed', mark: BROKEN, headline, details, seed };
  }
  const [mark] = markOf(report, UNWRAPPED);
  return { outcome: 'passed', mark, headline: campaignVerdictText(report), details, seed };
}

const warningLines = (report: CampaignReport): readonly string[] => [
  ...unrepeatableLines(report, UNWRAPPED),
  ...unreachableLines(report.tested ?? {}, UNWRAPPED),
  ...swallowedLines(report.tested ?? {}, UNWRAPPED),
  ...secondRunLines(report, UNWRAPPED),
];

/** `result` is of the shrunk run. It lacks the failure if the seed does not control the code. */
export function failedTest(
  report: CampaignReport,
  failure: ReportedFailure,
  result: RunResult,
  files: { readonly page: string; readonly log: string },
): TestResult {
  const broken = failureNamed(result, failure.promise);
  const { evidence = [] } = broken === undefined ? failure : plainEvidence(broken);
  const [headline = subjectOf(failure), ...others] = [...meaningTexts(failure), ...evidence];
  const defects = failure.brokenBy?.defects ?? [];
  const before = [
    `${subjectOf(failure)} fails in the ${report.only === undefined ? 'run' : 'repeated run'} ${failure.seed}.`,
    ...addedFaultsTexts(failure),
    ...libraryDefectTexts(failure),
    ...(defects.length === 0 ? [] : [`The cause is a known defect of ZooKeeper: ${listed(defects)}.`]),
    ...first(MOST.evidence, others),
    ...first(MOST.threads, briefThreadLines(result)),
  ];
  const doubts = doubtsOf(report).map((text) => `${WARNING} ${text}`);
  const after = [
    ...briefLogLines(result, MOST.log),
    ...doubts,
    ...first(MOST.warnings, warningLines(report)),
  ];
  const history = broken === undefined ? [] : historyLines(broken, MOST.lines - before.length - after.length);
  const places = [`The run as a page: ${files.page}`, `Its whole log: ${printable(files.log)}`];
  return {
    outcome: 'failed',
    mark: BROKEN,
    headline: cut(headline),
    details: block([...before, ...history, ...after]) + joinLines(places),
    seed: report.seed,
    run: String(failure.index),
  };
}

function historyLines({ story }: PromiseResult, room: number): readonly string[] {
  if (story === undefined) return [];
  const clues = story.clues.slice(0, MOST.clues);
  // The few calls of fakes were chosen for this failure, so they stay however early they are.
  const calls = story.steps.filter(({ isOfFake }) => isOfFake);
  const others = story.steps.filter((step) => !calls.includes(step));
  // Writes and faults explain more than the reads and exits that follow them.
  const most = Math.max(LEAST_STEPS, room - clues.length - calls.length - 1);
  const telling = others
    .filter(({ change, who }) => change !== undefined || who === undefined)
    .slice(-Math.floor(most / 2));
  const last = [...others.filter((step) => !telling.includes(step)), ...telling].slice(-most);
  const steps = story.steps.filter((step) => calls.includes(step) || last.includes(step));
  return checkHistoryLines({ ...story, clues, awaits: [], steps }, 0, UNWRAPPED);
}

/** All failures of a run with all their evidence, the threads, and each line that a process has logged. */
export const wholeLog = (result: RunResult): string =>
  joinLines([
    ...failuresIn(result).flatMap((one) => [
      `${BROKEN} ${printable(one.name)}`,
      ...evidenceLines(one, UNWRAPPED),
      '',
    ]),
    ...clientLines(result, { ...UNWRAPPED, verbose: true }),
  ]);
