/** The one result of `zabsim downtime`, and its verdict in words. The exit status and every report are views of it. */
import { refusalIn, reviewOfTable, type TableReview } from '../../../scenarios/downtime/review.ts';
import type { LoadedSetup } from '../../../scenarios/downtime/setup.ts';
import type { Exceptions } from '../../../scenarios/format/zoo-cfg/objections.ts';
import type { Problem } from '../../../scenarios/io/problem.ts';
import type { SeriesEnd } from '../../../scenarios/series/run-series.ts';
import { type Finding, withFullStop } from '../findings/finding.ts';
import { openingTexts, verdictText } from './downtime-answer.ts';
import type { DowntimeTable } from './downtime-table.ts';
import { objectionFinding } from '../commands/objection-finding.ts';

export interface DowntimeResult extends DowntimeTable, Pick<LoadedSetup, 'warnings'> {
  readonly end: SeriesEnd;
  readonly review: TableReview;
}

export function downtimeResult(
  table: DowntimeTable & LoadedSetup,
  { strict, exceptions }: { readonly strict?: boolean; readonly exceptions?: Exceptions | undefined },
  isInterrupted: boolean,
): DowntimeResult {
  const review = reviewOfTable(table, exceptions);
  const objection = refusalIn(review, strict);
  if (!isInterrupted) return { ...table, review, objection, end: objection ? 'failed' : 'passed' };
  const outcome = objection === undefined ? 'notTested' : review.outcome;
  return {
    ...table,
    review: { ...review, outcome },
    objection,
    end: 'interrupted',
    stoppedOf: table.failures.length,
  };
}

/** `zoo.cfg:7: forceSync=no …` */
export const warningText = ({ file, line, message }: Problem): string =>
  withFullStop(`${line > 0 ? `${file}:${line}` : file}: ${message}`);

/** The headline and the answer for a reader who doesn't see the warnings on standard error. */
export const verdictTexts = (result: DowntimeResult): readonly string[] => [
  ...verdictText(result),
  ...(result.review.reasons ?? []).map(warningText),
  ...openingTexts(result),
];

/** The result for a job of GitHub Actions. */
export function downtimeJob(result: DowntimeResult): {
  readonly title: string;
  readonly text: readonly string[];
  readonly findings: readonly Finding[];
} {
  const { file, objection, warnings } = result;
  const [headline = '', ...text] = verdictTexts(result);
  const findings = objection
    ? [{ ...objectionFinding(file, objection), why: warnings.map(warningText) }]
    : [];
  return { title: `zabsim downtime: ${headline}`, text, findings };
}
