/** The report of a campaign in words: for the terminal, and in parts for JUnit and GitHub. */
import type { Attribution } from '../../scenarios/fuzz/campaign/stored-fields.ts';
import { exceptionLines, patchEvidenceTexts } from './java-reports/patch-text.ts';
import type { RunError } from '../../scenarios/fuzz/campaign/campaign-totals.ts';
import type {
  CampaignReport,
  DefectExplanation,
  Regression,
  ReportedError,
  ReportedFailure,
} from '../../scenarios/fuzz/campaign/report.ts';
import { buildWith } from '../../scenarios/apps/real-servers/standing.ts';
import { counted, duration, grouped, listed } from '../../sim/kernel/numbers.ts';
import { bySeverity, type Meaning, worstOf } from '../../sim/catalogues/harm.ts';
import type { TextStyle } from './colours.ts';
import { printable, wrap } from './display-width.ts';
import { findingWords, meaningTexts } from './harm-text.ts';
import { causeLines } from './history/broken-by-text.ts';
import { usable } from './layout.ts';
import { fuzzCommand, regressionCommand, replayRunCommand, runOfFile, repeatCommand } from './reproduce.ts';
import { noteLines, regressionNotes } from './regression-notes.ts';
import { tableLines } from './table.ts';
import { BROKEN, KEPT, UNKNOWN, WARNING } from './verdict-text.ts';
import { swallowedLines } from './java-reports/clients-text.ts';
import { differencesLines, uncaughtLines } from './java-reports/differences-text.ts';
import { secondRunLines, unrepeatableLines } from './second-run-text.ts';
import {
  standingAnswerLines,
  standingTables,
  trialTexts,
  withoutKnown,
} from './java-reports/standing-text.ts';
import { behaviourLines, behaviourWarnings } from './java-reports/behaviour-text.ts';
import { suspectsText } from './java-reports/words.ts';
import { campaignOutcome, countedOf, neverTestedIn } from '../../scenarios/apps/campaigns/verdict.ts';
import { realOf } from '../../scenarios/apps/real-servers/summary.ts';
import { seedOfRun } from '../../scenarios/fuzz/strategies.ts';
import {
  addedFaultsTexts,
  addedKindsTexts,
  aroundNotes,
  doubtsOf,
  idlePromisesTexts,
  witnessesOf,
} from './around-text.ts';
import { expectationIn } from '../../scenarios/explain/replay/failures.ts';
import { libraryDefectTexts } from './evidence-text.ts';
import { unreachableLines } from './java-reports/unreachable-text.ts';

/** The output of `zabsim fuzz`: the findings, notes on the other regressions, how much ran, and the verdict. */
export function fuzzText(report: CampaignReport, given: TextStyle): string {
  const style = usable(given);
  const { columns: width, palette, verbose = false } = style;
  const findings = campaignFindings(withoutKnown(report), width - INDENT.length);
  const brief = verbose ? [] : findings.filter(({ row }) => row !== undefined).slice(1);
  const [mark, colour] = markOf(report, style);
  const [builds, real] = [buildsText(report), realOf(report)];
  const cost = `${costText(report)}${verbose ? '' : ' (--verbose lists them)'}.`;
  const parts = [
    standingAnswerLines(report, style),
    behaviourLines(report, style),
    verbose ? coverageLines(report, style) : [],
    ...findings.filter((finding) => !brief.includes(finding)).map((finding) => findingText(finding, style)),
    briefLines(brief, style),
    ...standingTables(report, (failure) => failureCommand(report, failure), style),
    regressionNotes(report).flatMap((note) => noteLines(note, style)),
    aroundNotes(report).flatMap(({ text, command = [] }) =>
      wrap(`${WARNING} ${text}`, width).map(palette.warning).concat(command),
    ),
    notJudgedLines(report, style),
    unrepeatableLines(report, style),
    real === undefined
      ? []
      : [...(report.around ? [] : differencesLines(real, report, style)), ...uncaughtLines(real, style)],
    unreachableLines(report.tested ?? {}, style),
    secondRunLines(report, style),
    swallowedLines(report.tested ?? {}, style),
    builds === undefined ? [] : wrap(`${UNKNOWN} ${builds}`, width).map(palette.warning),
    witnessesOf(report).flatMap(({ text }) => wrap(`${KEPT} ${text}`, width).map(palette.good)),
    [...addedKindsTexts(report), ...idlePromisesTexts(report)].flatMap((text) => wrap(text, width)),
    [...wrap(cost, width), ...wrap(`${mark} ${campaignVerdictText(report)}`, width).map(colour)],
  ];
  return `${parts
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n')}\n`;
}

export function markOf(
  report: CampaignReport,
  { palette }: TextStyle,
): readonly [string, (text: string) => string] {
  if (campaignFindings(report).length > 0 || report.failsStrict) return [BROKEN, palette.bad];
  if (campaignOutcome(report) !== 'held') return [UNKNOWN, palette.warning];
  if (report.tested?.repeatable === false || doubtsOf(report).length > 0) return [WARNING, palette.warning];
  const trouble = report.tested?.swallowed ?? report.tested?.unreachable ?? behaviourWarnings(report)[0];
  return trouble === undefined ? [KEPT, palette.good] : [WARNING, palette.warning];
}

function coverageLines({ coverage }: CampaignReport, { palette }: TextStyle): string[] {
  const widest = Math.max(...Object.values(coverage).map((times) => grouped(times).length));
  const lines = Object.entries(coverage).map(([name, times]) => {
    const line = `${grouped(times).padStart(widest)}  ${name}`;
    return times === 0 ? palette.warning(line) : line;
  });
  return [palette.strong('How often runs reached each situation'), ...lines];
}

function notJudgedLines({ notJudged, ...report }: CampaignReport, { columns, palette }: TextStyle): string[] {
  if (notJudged === undefined) return [];
  const { runs, seed, why, index } = notJudged;
  const text = `${UNKNOWN} A promise was not judged in ${counted(runs, 'run')} of ${grouped(report.runs)}, first with the seed ${seed}: ${why}.`;
  return [...wrap(text, columns).map(palette.warning), fuzzCommand({ ...report, index }, report.failsStrict)];
}

const INDENT = '    ';

function findingText(
  { subject, summary, message, evidence, cause = [], reproduce, view }: FuzzFinding,
  { columns: width, palette }: TextStyle,
): string[] {
  const title = `${subject}: ${summary}`;
  const [headline, lines] =
    message === undefined ? [title, evidence] : [printable(message), [title, ...evidence.slice(1)]];
  const details = [...lines.flatMap((line) => wrap(line, width - INDENT.length)), ...cause];
  return [
    ...wrap(`${BROKEN} ${headline}`, width).map(palette.bad),
    ...details.map((line) => line && INDENT + line),
    ...(view === undefined ? [] : [palette.strong(view)]),
    palette.strong(reproduce),
  ];
}

/** The failures behind the worst one, which are often its consequences. */
function briefLines(findings: readonly FuzzFinding[], { palette }: TextStyle): string[] {
  if (findings.length === 0) return [];
  return [
    palette.strong(`${counted(findings.length, 'more failure')} (--verbose shows the evidence)`),
    ...tableLines(findings.map(({ subject, row = [] }) => [`${BROKEN} ${subject}`, ...row])),
  ];
}

const MS_PER_HOUR = 3_600_000;

function costText(report: CampaignReport): string {
  const { seconds, runsPerSecond, virtualMs } = report;
  const virtual =
    virtualMs < MS_PER_HOUR
      ? `${duration(virtualMs)} of virtual time`
      : `${(virtualMs / MS_PER_HOUR).toFixed(1)} virtual hours`;
  return `${amountText(report)} in ${duration(seconds * 1000)} (${runsPerSecond} runs/s): ${virtual}, ${reachedText(report)} reached`;
}

/** Names the known defects that are responsible for a failure, in lines of at most `width` columns. */
export function explanationLines(
  promise: string,
  { brokenBy, unexplained, suspects }: DefectExplanation,
  release: string | undefined,
  width = Infinity,
): readonly string[] {
  if (suspects !== undefined) return suspectsText(suspects).flatMap((line) => wrap(line, width));
  if (unexplained === undefined) return causeLines([promise], brokenBy, release, width);
  return wrap(`It is unknown whether ${promise} was broken by known defects: ${unexplained}.`, width);
}

/** The command that repeats a failure: from its file, or without a file as a run of the campaign. */
export function failureCommand(
  report: CampaignReport,
  failure: Attribution & Pick<ReportedFailure, 'file' | 'index'>,
): string {
  const { file, index } = failure;
  const real = buildWith(failure, realOf(report));
  if (file === undefined) return fuzzCommand({ ...report, index });
  if (real?.realTime === undefined) return repeatCommand('replay', runOfFile(file, { ...report, real }));
  return repeatCommand('run', runOfFile(file, { real }, seedOfRun(report.seed, index)));
}

/** The command that repeats a run without a verdict. */
export const errorCommand = (report: CampaignReport, { file, index, seed }: ReportedError): string =>
  file === undefined
    ? fuzzCommand({ ...report, index })
    : repeatCommand('run', runOfFile(file, report, seed));

/** The log of a CI job often outlives its files, so each finding also has a command that needs no file. */
const withoutFileLines = (
  report: CampaignReport,
  { file, index }: ReportedFailure | ReportedError,
): readonly string[] =>
  file === undefined ? [] : [`Without the file: ${replayRunCommand({ ...report, index })}`];

/** A reason why a campaign, or a run in a GitHub job, did not pass. */
export interface FuzzFinding extends Partial<Pick<Meaning, 'harm'>> {
  /** An error is a run without a verdict. */
  readonly kind: 'failure' | 'error';
  /** The promise, the expectation, the run or the file that it is about. */
  readonly subject: string;
  readonly summary: string;
  /** The user's own message. If there is one, it is also the first line of the evidence. */
  readonly message?: string | undefined;
  readonly evidence: readonly string[];
  /** The responsible known defects, and the command that needs no file. These lines are printed as they are. */
  readonly cause?: readonly string[];
  /** The command that opens the run in the browser. Missing if the run has no file. */
  readonly view?: string;
  readonly reproduce: string;
  /** A failure in few words, as the cells of a table. The last one is a command that repeats it. */
  readonly row?: readonly string[];
}

/** The failures and the regressions that are not fixed, the worst first, and the errors. Causes wrap at `width`. */
export function campaignFindings(report: CampaignReport, width?: number): readonly FuzzFinding[] {
  const { failures, troubles: errors, remembered: regressions, runs, release } = countedOf(report);
  const findings = [
    ...failures.toSorted(bySeverity).map((failure): FuzzFinding => ({
      kind: 'failure',
      subject: subjectOf(failure),
      summary: `${expectationIn(failure) === undefined ? 'broken' : 'missed'} in ${counted(failure.runs, 'run')} of ${grouped(runs)}, first with the seed ${failure.seed}`,
      message: failure.message,
      evidence: evidenceTexts(failure),
      cause: [
        ...detailLines(failure),
        ...explanationLines(failure.promise, failure, release, width),
        ...withoutFileLines(report, failure),
      ],
      reproduce: failureCommand(report, failure),
      ...(failure.file !== undefined &&
        !realOf(report)?.realTime && { view: repeatCommand('view', runOfFile(failure.file, report)) }),
      ...briefly(report, failure),
    })),
    ...regressions.flatMap((regression) => regressionFinding(report, regression, width) ?? []),
  ];
  return [
    ...findings.toSorted(bySeverity),
    ...errors.map((error): FuzzFinding => ({
      kind: 'error',
      subject: `run ${error.seed}`,
      ...(report.real === undefined
        ? { summary: errorText(error), evidence: [] }
        : { summary: 'ended with an error', evidence: error.error?.split('\n') ?? [] }),
      cause: withoutFileLines(report, error),
      reproduce: errorCommand(report, error),
    })),
  ];
}

/** The details are of the shrunk run, so they replace the evidence of the drawn one. */
const evidenceTexts = (
  failure: DefectExplanation & Attribution & Pick<ReportedFailure, 'evidence'>,
): readonly string[] => [
  ...meaningTexts(failure),
  ...addedFaultsTexts(failure),
  ...(failure.details === undefined ? failure.evidence : []),
  ...libraryDefectTexts(failure),
  ...trialTexts(failure),
  ...patchEvidenceTexts(failure),
];

const detailLines = (failure: DefectExplanation): readonly string[] => [
  ...(failure.details ?? []).map(printable),
  ...exceptionLines(failure),
];

/** The command of a row repeats the whole run, so the row names the worst harm of any promise in that run. */
function briefly(report: CampaignReport, failure: ReportedFailure): Pick<FuzzFinding, 'harm' | 'row'> {
  const { index, runs } = failure;
  const { harm = 'unknown' } = worstOf(report.failures.filter((other) => other.index === index)) ?? {};
  // The checks of a user's scenario have no harm.
  const notes = notesText(report.around ? failure : { ...failure, harm });
  const row = [notes, counted(runs, 'run'), replayRunCommand({ ...report, index })];
  return { harm, row };
}

function regressionFinding(
  report: CampaignReport,
  regression: Regression,
  width?: number,
): FuzzFinding | undefined {
  if (regression.state !== 'troubled' && regression.state !== 'failing') return undefined;
  const { file, seed } = regression;
  const reproduce = regressionCommand(report, regression);
  if (regression.state === 'troubled')
    return { kind: 'error', subject: file, summary: errorText(regression), evidence: [], reproduce };
  // A regression that the campaign has found again is already among its failures.
  if (report.failures.some((failure) => failure.file === file)) return undefined;
  const subject = subjectOf(regression);
  const evidence = evidenceTexts(regression);
  const cause = [
    ...detailLines(regression),
    ...explanationLines(regression.promise, regression, report.release, width),
  ];
  const view = repeatCommand('view', runOfFile(file, report, seed));
  const otherSeed =
    seed === undefined ? '' : `: kept with the recorded seed, but broken with the seed ${seed}`;
  return {
    kind: 'failure',
    subject,
    summary: `still not fixed${otherSeed}`,
    message: regression.message,
    evidence,
    cause,
    reproduce,
    view,
    harm: regression.harm ?? 'unknown',
    row: [notesText(regression), 'not fixed', reproduce],
  };
}

export function errorText({ kind, error = 'no error message' }: Pick<RunError, 'kind' | 'error'>): string {
  if (kind === 'threw') return `failed an assertion of Zabsim: ${error}`;
  return kind === 'hung' ? `did not end: ${error}` : `used too much memory: ${error}`;
}

/** `2 failures, 1 run with an error: quorum-commits (ZOOKEEPER-3911), atomicity.` */
export function campaignVerdictText(report: CampaignReport): string {
  const { failures, remembered: regressions, runs } = countedOf(report);
  const findings = campaignFindings(report);
  const errors = findings.filter(({ kind }) => kind === 'error').length;
  const notFixed = findings.length - errors - failures.length;
  const earlier = regressions.filter((one) => one.state === 'failing');
  const names = new Set([...failures, ...earlier].toSorted(bySeverity).map(nameText));
  const counts = [
    ...(failures.length === 0 ? [] : [counted(failures.length, 'failure')]),
    ...(notFixed === 0 ? [] : [`${counted(notFixed, 'earlier failure')} not fixed`]),
    ...(errors === 0 ? [] : [`${counted(errors, 'run')} with an error`]),
  ];
  if (counts.length > 0)
    return `${counts.join(', ')}${names.size === 0 ? '' : `: ${[...names].join(', ')}`}.`;
  if (runs === 0) return 'Nothing is proven.';
  if (report.failsStrict) return `With --strict, the campaign fails: ${strictReasons(report).join('; ')}.`;
  if (realOf(report)?.baseline !== undefined)
    return [...behaviourWarnings(report), `No new failure in ${counted(runs, 'run')}.`].join(' ');
  if (report.failures.length > 0 || report.remembered.length > regressions.length)
    return `No unexplained failure in ${counted(runs, 'run')}.`;
  const all = runs === 1 ? 'the run' : `all ${grouped(runs)} runs`;
  return report.notJudged === undefined && neverTestedIn(report).length === 0
    ? `Every promise was kept in ${all}.`
    : `No promise was broken in ${counted(runs, 'run')}.`;
}

export const strictReasons = (report: CampaignReport): readonly string[] => [
  ...neverTestedIn(report).map(({ kind, name }) =>
    printable(kind === 'harm' ? name : `\`${name}\` was not tested`),
  ),
  ...(report.notJudged === undefined ? [] : ['a promise was not judged']),
];

type Named = Pick<ReportedFailure, 'promise' | 'shape'>;

export function subjectOf(failure: Named): string {
  const text = expectationIn(failure);
  return text === undefined ? failure.promise : `${failure.promise} \`${printable(text)}\``;
}

/** `quorum-commits (data lost; ZOOKEEPER-3911)` */
function nameText(failure: DefectExplanation & Named): string {
  const notes = notesText(failure);
  return notes === '' ? subjectOf(failure) : `${subjectOf(failure)} (${notes})`;
}

function notesText({ harm, message, brokenBy, libraryDefect }: DefectExplanation & Attribution): string {
  const defects = libraryDefect ? [libraryDefect.id] : (brokenBy?.defects ?? []);
  return [
    ...(harm === undefined ? [] : [findingWords({ harm, message })]),
    ...(defects.length === 0 ? [] : [listed(defects)]),
  ].join('; ');
}

/** `200 runs from the seed 1, shard 1/4` */
export function amountText({ runs, seed, shard, asked, interrupted, bailed }: CampaignReport): string {
  const part = shard === undefined ? '' : `, shard ${shard.part}/${shard.of}`;
  const planned = 'runs' in asked ? ` of ${grouped(asked.runs)}` : '';
  const stopped = interrupted || bailed ? `${planned}, then stopped${bailed ? ' by --bail,' : ''}` : '';
  return `${counted(runs, 'run')}${stopped} from the seed ${seed}${part}`;
}

/** Undefined unless shards of several builds were merged. */
export const buildsText = ({ builds }: CampaignReport): string | undefined =>
  builds &&
  `The shards were run by different builds of Zabsim (${listed(builds)}), which make different runs from the same seed. No single build repeats this campaign.`;

/** `58 of 63 situations` */
export function reachedText({ coverage }: CampaignReport): string {
  const times = Object.values(coverage);
  return `${grouped(times.filter((count) => count > 0).length)} of ${counted(times.length, 'situation')}`;
}
