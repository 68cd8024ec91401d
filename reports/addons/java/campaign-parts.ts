/** The parts that real servers add to each report of a campaign. */
import {
  failedOnRealServers,
  REAL_JUDGE,
  untestedOnRealServers,
} from '../../../scenarios/addons/java/campaigns/judge.ts';
import { isDisagreement } from '../../../scenarios/addons/java/servers/comparison.ts';
import { type Standing, standingOf } from '../../../scenarios/addons/java/servers/standing.ts';
import {
  coverageOf,
  realOf,
  type RealReport,
  releasesOf,
} from '../../../scenarios/addons/java/servers/summary.ts';
import type { CampaignReport } from '../../../scenarios/stored/report.ts';
import type { FuzzJson } from '../../formats/fuzz-formats.ts';
import type { AddonParts, ShownCampaign } from '../../text/campaign/shown-campaign.ts';
import { behaviourLines, behaviourTexts, behaviourWarnings } from './text/behaviour-text.ts';
import { callLines, differencesLines, inspectionLines, uncaughtLines } from './text/differences-text.ts';
import { exceptionLines, patchEvidenceTexts } from './text/patch-text.ts';
import { rerunTexts, standingAnswerLines, standingTables, withoutKnown } from './text/standing-text.ts';

/** The object that `zabsim fuzz --real --json` prints. */
export interface RealFuzzJson extends FuzzJson {
  readonly real?: RealReport;
  readonly failures: readonly (FuzzJson['failures'][number] & { readonly standing?: Standing })[];
}

/** Why a failure of real servers does not fail the campaign. */
const STANDINGS: Readonly<Partial<Record<Standing, string>>> = {
  repaired: 'Repaired by the patch',
  undecided: 'Not judged: only one build has failed',
  both: 'Both builds fail',
  known: 'Known defects that you have allowed',
};

/** The report of a simulated campaign stays as it is. */
export function withRealParts(report: CampaignReport): ShownCampaign {
  const real = realOf(report);
  return real === undefined ? report : { ...report, addon: partsOf(report, real) };
}

const partsOf = (report: CampaignReport, real: RealReport): AddonParts => ({
  fails: (failure, subject) => REAL_JUDGE.fails(failure, subject),
  untestedIn: untestedOnRealServers,
  failedIn: failedOnRealServers,
  release: `real servers of ZooKeeper ${releasesOf(real)}${real.baseline ? ` with the patch, against ${releasesOf(real.baseline)}` : ''}`,
  behaviour: behaviourTexts(report),
  warnings: behaviourWarnings(report),
  isPartlyInspected: real.partlyInspected !== undefined,
  uncontrolled: real.uncontrolled ?? [],
  groups: Object.entries(STANDINGS).map(([standing, title]) => ({
    title,
    isGood: standing === 'repaired',
    has: (failure) => standingOf(failure) === standing,
  })),
  json: realJson(report, real),
  jsonOf: (failure) => (real.servers ? { standing: standingOf(failure) } : {}),
  evidenceOf: (failure) => ({
    why: [...patchEvidenceTexts(failure), ...rerunTexts(failure)],
    lines: exceptionLines(failure),
  }),
  withoutTabled: withoutKnown,
  paragraphs: (shown, style) => ({
    answer: standingAnswerLines(shown, style),
    behaviour: behaviourLines(shown, style),
    tables: standingTables(shown, style),
    totals: [
      ...(shown.around ? [] : differencesLines(real, shown, style)),
      ...callLines(real, shown, style),
      ...inspectionLines(real, style),
      ...uncaughtLines(real, style),
    ],
  }),
});

function realJson(report: CampaignReport, real: RealReport): object {
  const { baseline, allowsKnown, calls } = real;
  const isCompared =
    baseline === undefined &&
    allowsKnown === undefined &&
    report.around === undefined &&
    calls?.runs !== report.runs;
  return {
    // In real time, tenths would round the rate to 0.
    ...(real.realTime && report.seconds > 0 && { runsPerSecond: report.runs / report.seconds }),
    real: {
      ...real,
      release: releasesOf(real).split(',')[0],
      simulatedRelease: report.release,
      coverage: coverageOf(report),
      ...(isCompared && { agrees: !real.differences.some(isDisagreement) }),
      errors: report.troubles.map(({ index, seed, file, error }) => ({ index, seed, file, message: error })),
    },
  };
}
