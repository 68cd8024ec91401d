import { pick } from 'es-toolkit/object';
import type { Attribution, BrokenPromise, FuzzOutcome } from '../../stored/failures.ts';
import type { Tested } from '../../stored/tested.ts';
import { WANTED_POINTS } from '../coverage.ts';
import type { CampaignJudge } from './judge.ts';
import { notesOf } from './stored-fields.ts';
import { joinTested, addCounts } from './tested.ts';
import type { CampaignReport } from '../../stored/report.ts';

/** Runs that probably show the same defect: they break the same promise with the same `shape` (signature). */
export interface FailureGroup
  extends Attribution, Pick<BrokenPromise, 'promise' | 'rule' | 'shape' | 'evidence'> {
  /** The lowest number of a run in the group, even if another run ended earlier. */
  readonly index: number;
  readonly seed: string;
  /** The failure file of that run. Present only if the worker has saved the file itself. */
  readonly file?: string;
  /** The number of runs in the group. */
  readonly runs: number;
  /** The number of earlier failures with this shape that reruns have shown not to be the patch's fault. */
  readonly retrial?: number | undefined;
}

/** A run that gave no verdict. */
export interface RunError {
  readonly kind: 'threw' | 'hung' | 'outOfMemory';
  readonly index: number;
  readonly seed: string;
  readonly error?: string;
}

/** The runs in which a promise was not judged: how many, and the one with the lowest number. */
export type NotJudgedRuns = NonNullable<CampaignReport['notJudged']>;

export const joinNotJudged = (before: NotJudgedRuns | undefined, more: NotJudgedRuns): NotJudgedRuns => ({
  ...(before !== undefined && before.index <= more.index ? before : more),
  runs: more.runs + (before?.runs ?? 0),
});

/** The fields that a group takes from the broken promise of its first run. */
const OF_GROUP = ['promise', 'rule', 'shape', 'origin', 'defects', 'libraryDefect', 'givenUpBy'] as const;

/** Adds up the outcomes of a campaign. The totals do not depend on the order in which runs end. */
export class CampaignTotals {
  runs = 0;
  events = 0;
  virtualMs = 0;
  readonly #coverage = new Map<string, number>(WANTED_POINTS.map((name) => [name, 0]));
  readonly #groups: FailureGroups<FailureGroup>;
  readonly #errors: RunError[] = [];
  readonly notes: object[] = [];
  notJudged: NotJudgedRuns | undefined;
  tested: Tested | undefined;

  constructor(judge?: CampaignJudge) {
    this.#groups = new FailureGroups(judge);
  }

  /** How often the runs reached each coverage point, in a fixed order and with zeros included. */
  get coverage(): Readonly<Record<string, number>> {
    return Object.fromEntries(this.#coverage);
  }

  get failures(): readonly FailureGroup[] {
    return this.#groups.sorted();
  }

  get errors(): readonly RunError[] {
    return this.#errors.toSorted((a, b) => a.index - b.index);
  }

  add(outcome: FuzzOutcome): void {
    this.runs++;
    const notes = notesOf(outcome);
    if (notes !== undefined) this.notes.push(notes);
    this.tested = joinTested(this.tested, outcome.tested);
    this.events += outcome.events;
    this.virtualMs += outcome.virtualMs;
    addCounts(this.#coverage, outcome.coverage);
    const error = runErrorOf(outcome);
    if (error !== undefined) this.#errors.push(error);
    const { index, seed, notJudged: why } = outcome;
    if (why !== undefined) this.notJudged = joinNotJudged(this.notJudged, { runs: 1, index, seed, why });
    for (const { evidence, saved, ...broken } of outcome.broken)
      this.#groups.add({ ...pick(broken, OF_GROUP), ...saved, index, seed, evidence, runs: 1 });
  }
}

export function runErrorOf({ kind, index, seed, error }: FuzzOutcome): RunError | undefined {
  if (kind === 'kept' || kind === 'broken') return undefined;
  return { kind, index, seed, ...(error !== undefined && { error }) };
}

export function withoutVerdict(error: RunError, startedMs: number): FuzzOutcome {
  return {
    ...error,
    broken: [],
    coverage: {},
    events: 0,
    virtualMs: 0,
    wallMs: performance.now() - startedMs,
  };
}

export type GroupName = Pick<FailureGroup, 'promise' | 'shape' | 'origin' | 'retrial'>;

export const groupKey = ({ promise, shape, origin, retrial }: GroupName): string =>
  JSON.stringify([promise, shape, origin, retrial]);

/**
 * Regroups failures after their reruns. If reruns show that a patch has not caused one failure, another run with that
 * shape may still have another cause. So the next such run begins a new group, with reruns of its own. `failures` are
 * in the order of their runs.
 */
export function withFurtherReruns(
  failures: readonly FailureGroup[],
  isAcquitted: (group: FailureGroup) => boolean,
): readonly FailureGroup[] {
  const groups = new FailureGroups<FailureGroup>();
  const retrials = new Map<string, number>();
  for (const one of failures) {
    const retrial = retrials.get(groupKey(one));
    const group = retrial === undefined ? one : { ...one, retrial };
    groups.add(group);
    if (isAcquitted(group)) retrials.set(groupKey(one), (retrial ?? 0) + 1);
  }
  return groups.sorted();
}

/** Joins the groups that have the same key. */
export class FailureGroups<Group extends FailureGroup> {
  readonly #byKey = new Map<string, Group>();
  readonly #judge: CampaignJudge | undefined;

  /** If the judge says that a failure needs its own reruns, it is not joined with others: see `withFurtherReruns`. */
  constructor(judge?: CampaignJudge) {
    this.#judge = judge;
  }

  /** The joined group keeps the seed and the evidence of the run with the lower number, and the defects of both. */
  add(group: Group): void {
    const key = this.#judge?.needsOwnTrial(group) ? `${groupKey(group)} ${group.index}` : groupKey(group);
    const before = this.#byKey.get(key);
    const first = before !== undefined && before.index <= group.index ? before : group;
    const defects = [...new Set([...(before?.defects ?? []), ...(group.defects ?? [])])].sort();
    this.#byKey.set(key, {
      ...first,
      ...(defects.length > 0 && { defects }),
      runs: group.runs + (before?.runs ?? 0),
    });
  }

  /** In ascending order of their run numbers. */
  sorted(): readonly Group[] {
    return [...this.#byKey.values()].sort(
      (a, b) => a.index - b.index || (groupKey(a) < groupKey(b) ? -1 : 1),
    );
  }
}
