/** The keys of `coverage` in journals and reports. Those of earlier releases have further keys, which nothing reads. */
import type { CampaignReport } from '../stored/report.ts';

const DURING = ' during the ';
const FAULT = 'fault: ';
const CHANGED = 'changed: ';
const ALLOWED = 'allowed: ';

export const pairPoint = (request: string, moment: string): string => request + DURING + moment;
export const faultPoint = (kind: string): string => FAULT + kind;
export const changedPoint = (place: string): string => CHANGED + place;

/** The runs that pass without these defects: `allowed: ZOOKEEPER-335`, or `allowed: A,B` if both must go. */
export const allowedPoint = (defects: readonly string[]): string => ALLOWED + defects.join();
export const defectsOfPoint = (point: string): readonly string[] | undefined =>
  point.startsWith(ALLOWED) ? point.slice(ALLOWED.length).split(',') : undefined;

type Counted = Pick<CampaignReport, 'coverage'>;

interface Pair {
  readonly request: string;
  readonly moment: string;
  readonly runs: number;
}

export const pairsIn = ({ coverage }: Counted): readonly Pair[] =>
  Object.entries(coverage).flatMap(([point, runs]) => {
    const [request = '', moment] = point.split(DURING);
    return moment === undefined ? [] : { request, moment, runs };
  });

const pointsOf =
  (prefix: string) =>
  ({ coverage }: Counted): readonly (readonly [name: string, times: number])[] =>
    Object.entries(coverage).flatMap(([point, times]) =>
      point.startsWith(prefix) ? [[point.slice(prefix.length), times] as const] : [],
    );

export const faultsIn = pointsOf(FAULT);
/** The changed files of `protocol/`, which every run counts, and their changed statements. */
export const changesIn = pointsOf(CHANGED);
/** The runs that each allowed defect has made fail. */
export const excusesIn = pointsOf(ALLOWED);
