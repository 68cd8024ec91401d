import {
  changedLinesText,
  excusedTexts,
  missingPairs,
  reachedText,
  totalsTexts,
} from '../text/campaign/coverage-text.ts';
import type { CampaignReport } from '../../scenarios/stored/report.ts';
import type { Outcome } from '../../sim/model/trace/outcome.ts';
import type { ReportedError, ReportedFailure } from '../../scenarios/fuzz/campaign/report.ts';
import { cutList, duration, grouped } from '../../sim/kernel/numbers.ts';
import {
  amountText,
  briefVerdictText,
  campaignVerdictText,
  nameText,
  notShownReasons,
  warningsOf,
} from '../text/campaign/fuzz-text.ts';
import { releaseOfCampaign } from '../text/campaign/tested-release.ts';
import {
  campaignFailures,
  campaignFindings,
  errorCommand,
  failureCommand,
  failuresByAge,
  repeatOfFailure,
} from '../text/findings/campaign-findings.ts';
import { exceptionTexts } from '../text/findings/cautions.ts';
import { isFailure } from '../text/findings/finding.ts';
import { findingLines } from '../text/findings/findings-text.ts';
import { UNWRAPPED } from '../text/explanations/znode-history-text.ts';
import type { JobReport } from './github.ts';
import type { Suite, TestCase } from './junit.ts';
import { isRed } from '../../scenarios/series/green.ts';
import { campaignOutcome, countedOf } from '../../scenarios/fuzz/kinds/verdict.ts';
import {
  addedKindsTexts,
  type UntestedRun,
  untestedRuns,
  untestedText,
  witnessesOf,
} from '../text/campaign/added-faults-text.ts';
import { fileFindings } from '../text/campaign/input-findings.ts';
import { plainNotes } from '../text/campaign/regression-notes.ts';
import { fuzzCommand } from '../text/run/reproduce.ts';
import { expectationIn } from '../../scenarios/explain/replay/failures.ts';
import type { ShownCampaign } from '../text/campaign/shown-campaign.ts';

interface WithCommand {
  /** The shell command that repeats the run, with its failure file if it has one. */
  readonly reproduce: string;
}

/** The object that `zabsim fuzz --json` prints. */
export interface FuzzJson extends CampaignReport {
  /** `held`, `failed`, or `notTested` if the campaign made no run, was stopped, or left something not shown. */
  readonly outcome: Outcome;
  readonly failures: readonly (ReportedFailure &
    WithCommand & {
      /** The command that the report prints, which needs no file. */
      readonly replay: string;
      /** The text of the missed expectation. */
      readonly expectation?: string | undefined;
    })[];
  readonly notJudged?: NonNullable<CampaignReport['notJudged']> & Partial<WithCommand>;
  /** For your own scenario: unexpected harm, and what no run has tested, such as an expectation. */
  readonly untested?: readonly UntestedRun[];
  readonly troubles: readonly (ReportedError & WithCommand)[];
}

export const fuzzJson = (report: ShownCampaign): FuzzJson => ({
  ...fieldsOf(report),
  failures: report.failures.map((failure) => ({
    ...(failure.defects && { brokenBy: { defects: failure.defects } }),
    ...failure,
    expectation: expectationIn(failure),
    ...report.addon?.jsonOf(failure),
    reproduce: failureCommand(report, failure),
    replay: repeatOfFailure(report, failure).command,
  })),
  troubles: report.troubles.map((error) => ({ ...error, reproduce: errorCommand(report, error) })),
  ...(report.notJudged && {
    notJudged: { ...report.notJudged, reproduce: commandOf(report, report.notJudged) },
  }),
  ...(untestedRuns(report).length > 0 && { untested: untestedRuns(report) }),
  outcome: campaignOutcome(report),
});

const commandOf = (report: ShownCampaign, { index }: { readonly index: number }): string =>
  fuzzCommand({ ...report, index });

const fieldsOf = ({ addon, ...report }: ShownCampaign): CampaignReport => ({ ...report, ...addon?.json });

/** A campaign as a test suite with one test case for each failure and each error. */
export function fuzzSuite(report: ShownCampaign): Suite {
  const counts = new Map<string, number>();
  const cases = campaignFailures(report).map((finding): TestCase => {
    const { subject, isError, what: message } = finding;
    const number = (counts.get(subject) ?? 0) + 1;
    counts.set(subject, number);
    const text = findingLines(finding, UNWRAPPED).join('\n');
    return {
      className: 'zabsim.fuzz',
      // CI servers merge test cases of the same name, so a repeated name gets a number.
      name: number === 1 ? subject : `${subject} (${number})`,
      problem: { kind: isError ? 'error' : 'failure', message, text },
    };
  });
  return {
    name: `zabsim fuzz (seed ${report.seed}, ${report.runs} runs)`,
    seconds: report.seconds,
    ...(report.builds !== undefined && { properties: { builds: report.builds.join(' ') } }),
    cases: [
      ...(cases.length > 0 ? cases : [caseWithoutFindings(report)]),
      ...witnessesOf(report).map(({ name, text }) => ({ className: 'zabsim.fuzz', name, output: text })),
      ...behaviourCases(report),
      ...untestedCases(report),
      ...fileCases(report),
      ...unfinishedCases(report),
    ],
  };
}

function caseWithoutFindings(report: ShownCampaign): TestCase {
  const passed = {
    className: 'zabsim.fuzz',
    name: report.failures.length > 0 ? 'no new failure' : 'every promise kept',
  };
  if (report.runs > 0 && report.notJudged === undefined && !report.failsStrict) return passed;
  const message = `${amountText(report)}. ${report.notJudged ? `Not judged: ${report.notJudged.why}.` : campaignVerdictText(report)}`;
  const text = report.notJudged ? `${message}\n${commandOf(report, report.notJudged)}` : message;
  if (isRed(report)) return { ...passed, problem: { kind: 'failure', message, text } };
  // A shard without runs is no error unless it was interrupted: a campaign may have fewer runs than shards.
  return {
    ...passed,
    problem:
      report.interrupted && report.runs === 0
        ? { kind: 'error', message, text: message }
        : { kind: 'skipped', message },
  };
}

/** The test case for how a patched ZooKeeper behaves. A difference may be intended, so it is marked as skipped. */
function behaviourCases(report: ShownCampaign): readonly TestCase[] {
  const output = report.addon?.behaviour.join('\n') ?? '';
  if (output === '') return [];
  const message = warningsOf(report).join(' ');
  const own = { className: 'zabsim.fuzz', name: 'the behaviour of the patch', output };
  return [message === '' ? own : { ...own, problem: { kind: 'skipped', message } }];
}

const untestedCases = (report: ShownCampaign): readonly TestCase[] =>
  untestedRuns(report).map((part) => {
    const message = untestedText(part, report);
    const text = [message, ...exceptionTexts([part]), part.reproduce].join('\n');
    return {
      className: 'zabsim.fuzz',
      name: part.name,
      problem:
        report.notShown || part.outcome === 'failed'
          ? { kind: 'failure', message, text }
          : { kind: 'skipped', message },
    };
  });

/** A damaged failure file fails its test case. One that proves nothing for another reason is skipped. */
const fileCases = (report: ShownCampaign): readonly TestCase[] =>
  fileFindings(report).map((finding) => {
    const { subject: name, what: message } = finding;
    const text = findingLines(finding, UNWRAPPED).join('\n');
    return {
      className: 'zabsim.fuzz',
      name,
      problem: isFailure(finding) ? { kind: 'failure', message, text } : { kind: 'skipped', message },
    };
  });

const unfinishedCases = (report: ShownCampaign): readonly TestCase[] =>
  report.interrupted && report.runs > 0
    ? [
        {
          className: 'zabsim.fuzz',
          name: 'the rest of the campaign',
          problem: { kind: 'skipped', message: amountText(report) },
        },
      ]
    : [];

/** The most names that one list in the job summary shows. The findings below the lists have all failures. */
const MAX_NAMED = 5;

/** The groups of the campaign's overview, with one line for each. */
function listsOf(report: ShownCampaign): readonly string[] {
  const { fresh, earlier } = failuresByAge(countedOf(report));
  const lists = {
    // With `--only`, no earlier failure is run again, so the campaign cannot tell which of its failures are new.
    [report.only === undefined ? 'New' : 'Failures']: fresh.map(nameText),
    'Still there': earlier.map(nameText),
    Fixed: report.remembered.flatMap((old) => (old.state === 'fixed' ? [old.promise] : [])),
    'Not shown': report.notShown ? notShownReasons(report) : [],
    'Never reached': missingPairs(report),
  };
  return Object.entries(lists)
    .filter(([, names]) => names.length > 0)
    .map(([title, names]) => `${title} (${grouped(names.length)}): ${cutList(names, MAX_NAMED)}.`);
}

/** A campaign in the summary of a GitHub job. */
export const fuzzJob = (report: ShownCampaign): JobReport => ({
  title: `zabsim fuzz: ${briefVerdictText(report)}`,
  text: [
    `Tested on ${releaseOfCampaign(report)}.`,
    ...[changedLinesText(report) ?? []].flat(),
    `${amountText(report)}: ${[duration(report.seconds * 1000), reachedText(report) ?? []].flat().join(', ')}.`,
    ...totalsTexts(report),
    ...excusedTexts(report),
    ...listsOf(report),
    ...warningsOf(report),
    ...(report.addon?.behaviour ?? []),
    ...plainNotes(report).map(({ text }) => `${text}.`),
    ...addedKindsTexts(report),
  ],
  findings: campaignFindings(report),
});
