/** Judges a table of `downtime`. It measures, so an outage is no objection, but lost writes and gaps are. */
import type { Subject } from '../compare/cell.ts';
import { unknownVersionsOf } from '../../sim/model/plan/plan-release.ts';
import {
  type Exceptions,
  objectionOf,
  type Review,
  reviewOf,
  withUnknownReleases,
} from '../format/zoo-cfg/objections.ts';
import type { Objection, Problem } from '../io/problem.ts';
import { isGreen } from '../series/green.ts';
import type { Setup } from './plans.ts';
import { neverEnds } from './start.ts';
import type { Row } from './table.ts';

/** Whether a run of this row lost acknowledged writes, on simulated or on real servers. */
export const losesWrites = ({ figures, real }: Row): boolean =>
  figures.runsWithLostWrites + (real?.runsWithLostWrites ?? 0) > 0;

/** All servers get the settings of the first file. These keys decide how long an outage lasts. */
const DECIDING_SETTING = /^(tickTime|initLimit|syncLimit|\w+Timeout|fastleader\.\w+|localSessions\w+)\b/;

export interface TableReview extends Review {
  /** All that the team hasn't accepted. */
  readonly objections: readonly Objection[];
}

/** Why the review isn't green, with the names of the settings, causes or failures that decide. Undefined if it is. */
export function refusalIn(review: TableReview, isStrict = false): Subject['objection'] {
  if (isGreen(review, isStrict)) return undefined;
  const { outcome, objections, unknownReleases } = review;
  if (unknownReleases)
    return { outcome: 'notTested', names: unknownReleases.map(({ version }) => `ZooKeeper ${version}`) };
  if (outcome === 'held') return { outcome: 'failed', names: ['a warning, with --strict'] };
  const names = objections.filter((one) => one.outcome === outcome).map(({ name }) => name);
  return { outcome, names: [...new Set(names)] };
}

export function reviewOfTable(
  {
    setup: { failedStart, plan },
    rows,
    warnings,
  }: {
    readonly setup: Partial<Pick<Setup, 'failedStart' | 'plan'>>;
    readonly rows: readonly Row[];
    readonly warnings: readonly Problem[];
  },
  exceptions?: Exceptions,
): TableReview {
  const losses = rows
    .filter(losesWrites)
    .map(({ failure }): Objection => ({ outcome: 'failed', name: failure.id }));
  const start: Objection = { outcome: neverEnds(failedStart) ? 'failed' : 'notTested', name: 'first-start' };
  const unequal = warnings
    .flatMap(({ setting = '' }) => DECIDING_SETTING.exec(setting)?.[0] ?? [])
    .map((name): Objection => ({ outcome: 'notTested', name }));
  const found = [...losses, ...(failedStart ? [start] : []), ...unequal];
  const review = reviewOf(warnings, exceptions, found);
  const objections = [
    ...(review.reasons ?? []).flatMap((warning) => objectionOf(warning) ?? []),
    ...found.filter(({ name }) => exceptions?.accepts?.includes(name) !== true),
  ];
  return withUnknownReleases({ ...review, objections }, plan ? unknownVersionsOf(plan) : []);
}
