import type { CampaignReport } from '../../stored/report.ts';
import { type UnknownVersion, unknownVersionsIn } from '../../../protocol/release/unknown-releases.ts';
import { faultsIn } from '../coverage-points.ts';
import { JUDGE } from './judge.ts';
import type { Regression } from '../campaign/report.ts';
import {
  harmIn,
  type Outcome,
  type PartOutcome,
  releasePart,
  unknownVersionsAmong,
  untestedIn,
} from '../../../sim/model/trace/outcome.ts';
import { inabilityIn } from '../../series/ability-to-fail.ts';
import { type Judging, whyRed } from '../../series/green.ts';
import type { CampaignJudge, Judged } from '../campaign/judge.ts';

/** How an add-on judges a campaign that has run on the add-on's servers, such as real ones. */
export interface AddonRules extends Pick<CampaignJudge, 'fails'> {
  /** Returns further checks that the campaign has left untested, which only the add-on knows of. */
  untestedIn(report: JudgedReport): readonly PartOutcome[];
  /** Returns further checks that fail the campaign, although no run has failed. */
  failedIn(report: JudgedReport): readonly PartOutcome[];
}

/** A report carries the rules by which it is judged. They are no part of its JSON. */
export interface JudgedReport extends CampaignReport {
  /** Missing if the servers were simulated. */
  readonly addon?: AddonRules;
}

/** The verdict of a campaign. An error counts before a failure, because a defect of Zabsim may hide failures. */
export function campaignVerdict(report: JudgedReport): 'interrupted' | 'error' | 'broken' | 'kept' {
  const { failures, troubles, remembered } = countedOf(report);
  const hasRegression = (state: Regression['state']): boolean =>
    remembered.some((regression) => regression.state === state);
  if (report.interrupted) return 'interrupted';
  if (troubles.length > 0 || hasRegression('troubled')) return 'error';
  return failures.length > 0 || hasRegression('failing') ? 'broken' : 'kept';
}

/** A campaign has held only if it has made all its runs, and no promise was left "not judged" in any of them. */
export function campaignOutcome(report: JudgedReport): Outcome {
  if (unknownVersionsOfCampaign(report).length > 0) return 'notTested';
  if (campaignVerdict({ ...report, interrupted: false }) !== 'kept') return 'failed';
  if (failedPartsIn(report).length > 0) return 'failed';
  if (neverTestedIn(report).length > 0 || damagedFilesIn(report).length > 0) return 'notTested';
  return report.runs === 0 || report.interrupted || report.notJudged !== undefined ? 'notTested' : 'held';
}

/** The outcome that counts for green. A shard or one run is part of a campaign, whose other runs may test the rest. */
export function shownBy(report: JudgedReport): Outcome {
  const outcome = campaignOutcome(report);
  const isPart = (report.shard ?? report.only) !== undefined;
  if (unknownVersionsOfCampaign(report).length > 0) return outcome;
  const othersMayHelp = isPart && report.notJudged === undefined && damagedFilesIn(report).length === 0;
  return othersMayHelp && outcome === 'notTested' ? 'held' : outcome;
}

export type CampaignStatus = 'passed' | 'failed' | 'notTested' | 'error' | 'interrupted';

/** How a campaign ended. Its exit status, its mark in the terminal and its page's colour all come from this. */
export function campaignStatus(report: JudgedReport): CampaignStatus {
  const verdict = campaignVerdict(report);
  if (verdict === 'interrupted' || verdict === 'error') return verdict;
  const shown = shownBy(report);
  return shown !== 'held' ? shown : report.failsStrict ? 'failed' : 'passed';
}

/** What fails a campaign besides its failures: unexpected harm, and the checks of an add-on. */
export const failedPartsIn = (report: JudgedReport): readonly PartOutcome[] => [
  ...harmIn(report.tested?.parts ?? []),
  ...(report.addon?.failedIn(report) ?? []),
];

/** The failure files that should have been replayed, but are damaged. Their bugs may still be there. */
export const damagedFilesIn = ({ remembered }: CampaignReport): readonly Regression[] =>
  remembered.filter((one) => one.state === 'unusable' && one.isDamaged === true);

/** Sets `notShown` if no run has tested something that was asked for, or `failsStrict` if only a doubt fails it. */
export const judgedCampaign = <Report extends JudgedReport>(
  report: Report,
  { isStrict, hasDoubts }: Judging = {},
): Report =>
  report.interrupted ? report : { ...report, ...whyRed({ outcome: shownBy(report), hasDoubts }, isStrict) };

/** The unknown versions that the campaign's `--release` or its scenario names. */
export const unknownVersionsOfCampaign = ({
  release,
  real,
  tested,
}: CampaignReport): readonly UnknownVersion[] =>
  unknownVersionsIn([
    real === undefined ? release : undefined,
    ...unknownVersionsAmong(tested?.parts ?? []).map(({ version }) => version),
  ]);

export const neverTestedIn = (report: JudgedReport): readonly PartOutcome[] =>
  untestedIn([
    ...unknownVersionsOfCampaign(report).map(releasePart),
    ...(report.tested?.parts ?? []).filter(({ kind }) => kind !== 'release'),
    ...inabilityIn(report.tested ?? {}),
    ...(report.around?.outOfReach ?? []),
    ...(report.addon?.untestedIn(report) ?? []),
    ...missingFaults(report),
  ]);

/**
 * Reports "not tested" if no run had a fault that found a target. Exceptions: the profile asks for no faults, the
 * report has no counts of faults, or the campaign is on a user's scenario, whose own checks say what was tested.
 */
function missingFaults(report: CampaignReport): readonly PartOutcome[] {
  const { runs, around, asksForNoFaults, troubles } = report;
  // A run that has hung or thrown has not counted its faults.
  if (around || asksForNoFaults || troubles.length > 0) return [];
  const counts = faultsIn(report);
  if (runs === 0 || counts.length === 0 || counts.some(([, times]) => times > 0)) return [];
  const why = 'no run had a fault; try more runs, or a profile with more `actions`';
  return [{ kind: 'check', name: 'the behaviour under faults', outcome: 'notTested', why }];
}

const counts = (failure: Judged, report: JudgedReport): boolean =>
  (report.addon ?? JUDGE).fails(failure, report);

/** The report without the failures that do not fail the campaign. */
export const countedOf = <Report extends JudgedReport>(report: Report): Report => ({
  ...report,
  failures: report.failures.filter((failure) => counts(failure, report)),
  remembered: report.remembered.filter((one) => one.state !== 'failing' || counts(one, report)),
});
