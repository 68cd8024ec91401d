import { isUnreached } from '../../../../sim/addons/java/jvm/changed-lines.ts';
import { failed, type PartOutcome } from '../../../../sim/model/trace/outcome.ts';
import type { CampaignJudge } from '../../../fuzz/campaign/judge.ts';
import { subjectOf } from '../../../fuzz/campaign/stored-fields.ts';
import { JUDGE } from '../../../fuzz/kinds/judge.ts';
import { campaignVerdict, countedOf, type JudgedReport } from '../../../fuzz/kinds/verdict.ts';
import { changesVerdict } from '../servers/comparison.ts';
import { failsCampaign, isExcused, standingOf } from '../servers/standing.ts';
import { type RealTotals, realReport, realTotals } from '../servers/stored-summary.ts';
import { coverageOf, realOf, summarize } from '../servers/summary.ts';

/** Also judges campaigns on real servers, whose failures count by their standing. */
export const REAL_JUDGE: CampaignJudge = {
  ...JUDGE,
  isExcused: (failure, subject) => JUDGE.isExcused(failure, subject) || isExcused(failure, subject.real),
  fails: (failure, subject) => JUDGE.fails(failure, subject) && failsCampaign(failure, subject.real),
  needsOwnTrial: ({ origin }) => origin === 'patch',
  summarize: ({ real, around }, notes: readonly RealTotals[]) =>
    subjectOf({ real: real && summarize(real, notes), around }),
  notes: realTotals,
  summary: realReport,
};

export const untestedOnRealServers = (report: JudgedReport): readonly PartOutcome[] => [
  ...openOfPatch(report),
  ...openInspections(report),
];

/** A promise that only the simulator breaks, or only the real servers, fails the campaign too. */
export function failedOnRealServers(report: JudgedReport): readonly PartOutcome[] {
  const differing = realOf(report)?.differences.filter((one) => one.stable && changesVerdict(one)) ?? [];
  const indexes = new Set(differing.map(({ index }) => index));
  // A failure already fails the campaign, and is usually the same finding.
  if (indexes.size === 0 || countedOf(report).failures.length > 0) return [];
  const why = 'the real servers and the simulator reach different verdicts';
  const where = { index: Math.min(...indexes), runs: indexes.size };
  return [{ kind: 'check', name: 'agreement with the simulator', ...failed(why), ...where }];
}

function openInspections(report: JudgedReport): readonly PartOutcome[] {
  const why = realOf(report)?.notInspected;
  return why === undefined ? [] : [{ kind: 'check', name: 'the inspections', outcome: 'notTested', why }];
}

function openOfPatch(report: JudgedReport): readonly PartOutcome[] {
  const open = (name: string, why: string) => [{ kind: 'check', name, outcome: 'notTested', why }] as const;
  if (campaignVerdict(report) === 'broken') return [];
  if (isUnreached(coverageOf(report))) return open('the patch', 'no changed line was reached');
  const failures = [...report.failures, ...report.remembered.filter((one) => one.state === 'failing')];
  const isUndecided = failures.some((one) => one.origin === 'patch' && standingOf(one) === 'undecided');
  return isUndecided ? open('the cause of an undecided failure', 'it is too rare, so read it') : [];
}
