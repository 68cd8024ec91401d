/** The report of a campaign in words: for the terminal, and in parts for JUnit and GitHub. */
import type { ReportedFailure } from '../../../scenarios/fuzz/campaign/report.ts';
import { untestedText } from '../../../protocol/release/unknown-releases.ts';
import { runsOfShard } from '../../../scenarios/fuzz/campaign/shard.ts';
import type { Attribution, DefectExplanation } from '../../../scenarios/stored/failures.ts';
import {
  changedLinesText,
  excusedTexts,
  neverReached,
  reachedText,
  totalsTexts,
  virtualText,
} from './coverage-text.ts';
import {
  campaignOutcome,
  campaignStatus,
  countedOf,
  damagedFilesIn,
  failedPartsIn,
  neverTestedIn,
  unknownVersionsOfCampaign,
} from '../../../scenarios/fuzz/kinds/verdict.ts';
import { counted, duration, grouped, listed } from '../../../sim/kernel/numbers.ts';
import { addedKindsTexts, idlePromisesTexts, witnessesOf } from './added-faults-text.ts';
import type { TextStyle } from '../layout/colours.ts';
import { joinLines, paragraphs, printable, wrap } from '../layout/display-width.ts';
import {
  campaignFailures,
  campaignFindings,
  errorsOf,
  failuresByAge,
  failuresOf,
  subjectOf,
} from '../findings/campaign-findings.ts';
import { javaCautions, remarkFindings } from '../findings/cautions.ts';
import { type Finding, headlineOf } from '../findings/finding.ts';
import { findingsLines, SCREEN_LINES } from '../findings/findings-text.ts';
import { findingWords } from '../explanations/harm-text.ts';
import { causeLines } from '../history/broken-by-text.ts';
import { suspectsText } from '../explanations/java-evidence-text.ts';
import { usable } from '../layout/layout.ts';
import { inputFindings } from './input-findings.ts';
import { noteLines, plainNotes } from './regression-notes.ts';
import { BROKEN, ignoredRulesText, KEPT, UNKNOWN, WARNING } from '../run/outcome-text.ts';
import { releaseOfCampaign } from './tested-release.ts';
import { UNWRAPPED } from '../explanations/znode-history-text.ts';
import type { ShownCampaign } from './shown-campaign.ts';

/** The findings get at least this many lines, however long the tables for real servers and patches are. */
const MIN_LINES = 22;

/** The output of `zabsim fuzz`: the findings, notes on the other regressions, how much ran, and the verdict. */
export function fuzzText(report: ShownCampaign, given: TextStyle): string {
  const style = usable(given);
  const { columns: width, palette, verbose = false } = style;
  const [mark, colour] = markOf(report, style);
  const cost = `${costText(report, verbose)}.`;
  const {
    answer = [],
    behaviour = [],
    tables = [],
    totals = [],
  } = report.addon?.paragraphs(report, style) ?? {};
  const found = campaignFindings(withoutTabled(report), verbose);
  const isPlainPass = mark === KEPT && answer.length + found.length === 0;
  const verdict = isPlainPass ? [] : wrap(`${mark} ${campaignVerdictText(report)}`, width);
  const end = paragraphs([
    ...tables,
    plainNotes(report).flatMap((note) => noteLines(note, style)),
    totals,
    excusedTexts(report).flatMap((text) => wrap(`${WARNING} ${text}`, width).map(palette.warning)),
    verbose || campaignFailures(report).length === 0 ? testedLines(report, style) : [],
    verbose ? coverageLines(report, style) : [],
    [
      ...releaseLines(report, style),
      ...[cost, ...totalsTexts(report)].flatMap((text) => wrap(text, width)),
      ...verdict.map(colour),
    ],
  ]);
  const findings = isPlainPass ? [passOf(report)] : found;
  const lines = findingsLines(findings, style, Math.max(MIN_LINES, SCREEN_LINES - end.length - 1));
  return joinLines(paragraphs([answer, lines, behaviour, end]));
}

/** The first line of `fuzzText`. For a campaign without findings, this is its verdict. */
export const campaignHeadline = (report: ShownCampaign): string =>
  leadingFinding(report) ?? `${markOf(report, UNWRAPPED)[0]} ${campaignVerdictText(report)}`;

export const isVerdictTheHeadline = (report: ShownCampaign): boolean => leadingFinding(report) === undefined;

function leadingFinding(report: ShownCampaign): string | undefined {
  const [answer] = report.addon?.paragraphs(report, UNWRAPPED).answer ?? [];
  if (answer !== undefined) return answer;
  const [first] = campaignFindings(withoutTabled(report));
  return first && headlineOf(first);
}

const withoutTabled = (report: ShownCampaign): ShownCampaign => report.addon?.withoutTabled(report) ?? report;

/** Names the release, for which alone a pass holds. Not for real servers, whose jars the user has chosen. */
const releaseLines = (report: ShownCampaign, { columns }: TextStyle): string[] =>
  report.real === undefined && report.runs > 0 && failuresOf(countedOf(report)).length === 0
    ? wrap(testedOnText(report), columns)
    : [];

const testedOnText = (report: ShownCampaign): string =>
  [
    `Tested on ${releaseOfCampaign(report)} (--release).`,
    changedLinesText(report) ?? [],
    report.ignoredRules ? ignoredRulesText(report.ignoredRules) : [],
  ]
    .flat()
    .join(' ');

const passOf = (report: ShownCampaign): Finding => ({
  kind: 'held',
  subject: 'all runs',
  what: campaignVerdictText(report),
  why:
    report.around && report.tested?.struck?.faults === 0
      ? ['But no added fault took effect, so the runs tested only the scenario as it is written.']
      : [],
});

/** What the runs have tested: the expectations and checks that held, the added faults, and the untested promises. */
const testedLines = (report: ShownCampaign, { columns, palette }: TextStyle): string[] => [
  ...witnessesOf(report).flatMap(({ text }) => wrap(`${KEPT} ${text}`, columns).map(palette.good)),
  ...[...addedKindsTexts(report), ...idlePromisesTexts(report)].flatMap((text) => wrap(text, columns)),
];

export function markOf(
  report: ShownCampaign,
  { palette }: TextStyle,
): readonly [string, (text: string) => string] {
  const status = campaignStatus(report);
  const outcome = campaignOutcome(report);
  if (status === 'failed' || outcome === 'failed') return [BROKEN, palette.bad];
  if (status !== 'passed') return [UNKNOWN, status === 'interrupted' ? palette.warning : palette.bad];
  const isPartlyTested = outcome !== 'held' || isPartlyInspected(report);
  return isPartlyTested || hasDoubts(report) || warningsOf(report).length > 0
    ? [WARNING, palette.warning]
    : [KEPT, palette.good];
}

const isPartlyInspected = ({ addon }: ShownCampaign): boolean => addon?.isPartlyInspected === true;

export const warningsOf = ({ addon }: ShownCampaign): readonly string[] => addon?.warnings ?? [];

/** Whether the campaign has a warning, and so fails with `--strict`. */
export const hasDoubts = (report: ShownCampaign): boolean =>
  report.hasWarnings === true ||
  hasCautions(report) ||
  (report.around?.remarks ?? []).length + inputFindings(report).length > 0;

const hasCautions = ({ tested }: ShownCampaign): boolean =>
  tested?.repeatable === false ||
  [...javaCautions(tested ?? {}), ...remarkFindings(tested?.parts ?? [])].length > 0;

function coverageLines(report: ShownCampaign, { columns, palette }: TextStyle): string[] {
  const lines = neverReached(report).flatMap((line) => wrap(printable(line), columns));
  return lines.length === 0 ? [] : [palette.strong('No run has reached'), ...lines];
}

/** How much has run. Few readers know what the coverage figure means, so it needs `withCoverage`. */
export function costText(report: ShownCampaign, withCoverage = true): string {
  const { seconds, runsPerSecond, virtualMs } = report;
  const done = [virtualText(virtualMs), (withCoverage ? reachedText(report) : undefined) ?? []]
    .flat()
    .join(', ');
  return `${amountText(report)} in ${duration(seconds * 1000)} (${runsPerSecond} runs/s): ${done}`;
}

/** Names the known defects that are responsible for a failure, for the top of its file. */
export function explanationLines(
  promise: string,
  { brokenBy, unexplained, suspects }: DefectExplanation,
  release: string | undefined,
): readonly string[] {
  if (suspects !== undefined) return suspectsText(suspects);
  if (unexplained === undefined) return causeLines([promise], brokenBy, release);
  return [printable(`It is unknown whether ${promise} was broken by known defects: ${unexplained}.`)];
}

/** `2 failures, 1 run with an error: quorum-commits (ZOOKEEPER-3911), atomicity.` */
export function campaignVerdictText(report: ShownCampaign): string {
  const unknown = unknownVersionsOfCampaign(report);
  if (unknown.length > 0) return `Not tested: ${untestedText(unknown)}`;
  const brief = briefVerdictText(report);
  const names = [...new Set(failuresOf(countedOf(report)).map(nameText))];
  if (names.length > 0) return `${countsText(report)}: ${names.join(', ')}.`;
  if (errorsOf(report).length > 0 || report.runs === 0) return brief;
  if (report.notShown) return `Not shown: ${notShownReasons(report).join('; ')}.`;
  return [...warningsOf(report), brief].join(' ');
}

/** `2 new failures, 1 earlier failure not fixed`. It is empty if nothing has failed. */
function countsText(report: ShownCampaign): string {
  const { fresh, earlier } = failuresByAge(countedOf(report));
  const errors = errorsOf(report);
  const noun = report.remembered.every(({ state }) => state === 'stillFixed') ? 'failure' : 'new failure';
  return [
    ...(fresh.length === 0 ? [] : [counted(fresh.length, noun)]),
    ...(earlier.length === 0 ? [] : [`${counted(earlier.length, 'earlier failure')} not fixed`]),
    ...(errors.length === 0 ? [] : [`${counted(errors.length, 'run')} with an error`]),
  ].join(', ');
}

/** The verdict without names and reasons, so that it fits into a heading. */
export function briefVerdictText(report: ShownCampaign): string {
  const { remembered: regressions, runs } = countedOf(report);
  if (unknownVersionsOfCampaign(report).length > 0) return "Not tested: Zabsim doesn't know the release.";
  const counts = countsText(report);
  if (counts !== '') return `${counts}.`;
  if (runs === 0) return 'Nothing is proven.';
  const [failed] = failedPartsIn(report);
  if (failed?.kind === 'harm') return 'Runs came to harm that the scenario does not expect.';
  if (failed !== undefined) return `The check \`${failed.name}\` failed.`;
  if (report.notShown) return 'Not all was shown.';
  if (report.failsStrict) return 'With --strict, the campaign fails for a doubt.';
  if (report.interrupted && report.failures.length === 0) {
    const planned = 'runs' in report.asked ? ` of ${grouped(runsOfShard(report, report.asked.runs))}` : '';
    return `The campaign was stopped after ${counted(runs, 'run')}${planned}. No promise was broken until then.`;
  }
  if (report.real?.baseline !== undefined) return `No new failure in ${counted(runs, 'run')}.`;
  if (report.failures.length > 0 || report.remembered.length > regressions.length)
    return `No unexplained failure in ${counted(runs, 'run')}.`;
  const all = runs === 1 ? 'the run' : `all ${grouped(runs)} runs`;
  const reservation =
    remarkFindings(report.tested?.parts ?? []).length > 0 ? 'what was not tested' : 'the caution';
  return report.notJudged === undefined && neverTestedIn(report).length === 0 && !isPartlyInspected(report)
    ? `Every promise was kept in ${all}.${hasCautions(report) ? ` But mind ${reservation}.` : ''}`
    : `No promise was broken in ${counted(runs, 'run')}.`;
}

export const notShownReasons = (report: ShownCampaign): readonly string[] => [
  ...neverTestedIn(report).map(({ name }) => printable(`\`${name}\` was not tested`)),
  ...(report.notJudged === undefined ? [] : ['a promise was not judged']),
  ...damagedFilesIn(report).map(({ file }) => printable(`${file} is damaged`)),
];

/** `quorum-commits (data lost; ZOOKEEPER-3911)` */
export function nameText(failure: DefectExplanation & Pick<ReportedFailure, 'promise' | 'shape'>): string {
  const notes = notesText(failure);
  return notes === '' ? subjectOf(failure) : `${subjectOf(failure)} (${notes})`;
}

/** The known defects, of ZooKeeper or of a client library, that are behind a failure. */
export const defectsOf = ({ brokenBy, libraryDefect }: DefectExplanation & Attribution): readonly string[] =>
  libraryDefect ? [libraryDefect.id] : (brokenBy?.defects ?? []);

function notesText(failure: DefectExplanation & Attribution): string {
  const { harm, message } = failure;
  const defects = defectsOf(failure);
  return [
    ...(harm === undefined ? [] : [findingWords({ harm, message })]),
    ...(defects.length === 0 ? [] : [listed(defects)]),
  ].join('; ');
}

/** `200 runs from the seed 1, shard 1/4` */
export function amountText({ runs, seed, shard, asked, interrupted, bailed }: ShownCampaign): string {
  const part = shard === undefined ? '' : `, shard ${shard.part}/${shard.of}`;
  const planned = 'runs' in asked ? ` of ${grouped(asked.runs)}` : '';
  const stopped = interrupted || bailed ? `${planned}, then stopped${bailed ? ' by --bail' : ''},` : '';
  return `${counted(runs, 'run')}${stopped} from the seed ${seed}${part}`;
}
