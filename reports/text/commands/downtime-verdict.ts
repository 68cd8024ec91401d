/** The one result of `zabsim downtime`, and its verdict in words. The exit status and every report are views of it. */
import type { Subject } from '../../../scenarios/compare/cell.ts';
import { refusalIn, reviewOfTable, type TableReview } from '../../../scenarios/downtime/review.ts';
import type { LoadedSetup } from '../../../scenarios/downtime/setup.ts';
import type { Exceptions } from '../../../scenarios/format/zoo-cfg/objections.ts';
import type { Problem } from '../../../scenarios/io/problem.ts';
import type { SeriesEnd } from '../../../scenarios/series/run-series.ts';
import { cutList } from '../../../sim/kernel/numbers.ts';
import { type Finding, KINDS, withFullStop } from '../findings/finding.ts';
import { type DowntimeTable, lossText, openingTexts } from './downtime-text.ts';

type Objection = NonNullable<Subject['objection']>;

export interface DowntimeResult extends DowntimeTable, Pick<LoadedSetup, 'warnings'> {
  readonly end: SeriesEnd;
  readonly review: TableReview;
  /** Why the file or its runs don't pass. An interrupt is no objection. */
  readonly objection: Objection | undefined;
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

/** `what` names the configuration, such as `zoo.cfg`. */
export function objectionFinding(what: string, { outcome, names }: Objection): Finding {
  const subject = 'the configuration';
  const list = cutList(names, 5);
  return outcome === 'failed'
    ? { kind: 'failed', subject, what: `${what} fails: ${list}.` }
    : { kind: 'notShown', subject, what: `${what} isn't fully tested, because the runs leave out ${list}.` };
}

/** `zoo.cfg:7: forceSync=no …` */
export const warningText = ({ file, line, message }: Problem): string =>
  withFullStop(`${line > 0 ? `${file}:${line}` : file}: ${message}`);

/** The headline and the answer for a reader who doesn't see the warnings on standard error. The verdict comes first. */
export function verdictTexts(result: DowntimeResult): readonly string[] {
  const { file, objection, review } = result;
  if (objection === undefined) return openingTexts(result);
  const { kind, what } = objectionFinding(file, objection);
  const [loss] = lossText(result);
  const verdict = loss !== undefined && kind === 'failed' ? `${file} fails. ${loss}` : what;
  return [
    `${KINDS[kind].mark} ${verdict}`,
    ...(review.reasons ?? []).map(warningText),
    ...openingTexts(result).filter((text) => text !== loss || kind !== 'failed'),
  ];
}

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
