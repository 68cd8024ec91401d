/** Ranks variants: first by the scenario's expectations, and then by the differences that the seeds have shown. */
import { sortBy } from 'es-toolkit/array';
import { sum } from '../../sim/kernel/numbers.ts';
import {
  type Difference,
  differencesIn,
  LEAST_SHARE,
  type Measured,
  pairsIn,
  scoresOfBoth,
} from './differences.ts';
import { missedShare } from './goals.ts';
import type { Paired } from './paired-test.ts';

/** At most this share of all comparisons claims a difference that is only chance. */
export const LEVEL = 0.05;
/** Seeds are added while a difference of this size is neither shown nor ruled out. */
const SOUGHT_SHARE = 0.2;

export interface Ranking<Cell extends Measured = Measured> {
  /** The rank of each variant, the best first. All contenders have rank 1, and other equal variants share one too. */
  readonly ranks: ReadonlyMap<string, number>;
  /** The variants that pass in every scenario. */
  readonly passing: readonly string[];
  /** Those that pass. If none does, those whose faults have all fired, or else all. */
  readonly candidates: readonly string[];
  /** The differences that the seeds have shown, the largest first. */
  readonly shown: readonly Difference<Cell>[];
  /** The variants to choose from. Each other one is no candidate, or is outdone by one of these. */
  readonly contenders: readonly string[];
  /** Groups of contenders between which no difference is shown. */
  readonly alike: readonly (readonly string[])[];
  /** Whether further seeds are unlikely to change the contenders. */
  readonly isClear: boolean;
}

/** `looks` is how often the same comparison may be ranked, with more and more seeds. They share the level. */
export function ranked<Cell extends Measured>(cells: readonly Cell[], looks: number): Ranking<Cell> {
  const cellsOf = Map.groupBy(cells, ({ variant }) => variant);
  const variants = [...cellsOf.keys()];
  const whose = (holds: (cell: Cell) => boolean): readonly string[] =>
    variants.filter((variant) => cellsOf.get(variant)?.every(holds));
  const passing = whose(({ outcome }) => outcome === 'held');
  const withFaults = whose(({ scores }) =>
    scores.every((one) => one.goal.id !== 'faults' || one.outcome === 'held'),
  );
  const candidates = [passing, withFaults].find(({ length }) => length > 0) ?? variants;

  const all = differencesIn(cells);
  const significant = new Set(byHolm(all, LEVEL / looks));
  const isShown = (one: Difference<Cell>): boolean => significant.has(one) && one.share >= LEAST_SHARE;
  const shown = all.filter(isShown).sort((a, b) => b.share - a.share);
  const winsGoal = relationOf([
    ...goalsMetAlone(cells),
    ...shown.filter(({ measure }) => measure === undefined),
  ]);
  const winsMeasure = relationOf(shown.filter(({ measure }) => measure !== undefined));
  const misses = new Map(
    [...cellsOf].map(([variant, own]) => [variant, sum(own, ({ scores }) => sum(scores, missedShare))]),
  );
  const missesOf = (variant: string): number => misses.get(variant) ?? 0;
  // Measures only break a tie in the goals, and never in favour of a variant that has missed them more often.
  const outdoes: Relation = (one, other) =>
    !winsGoal(other, one) &&
    (winsGoal(one, other) ||
      (missesOf(one) <= missesOf(other) && winsMeasure(one, other) && !winsMeasure(other, one)));
  const contenders = contendersOf(candidates, outdoes);

  const isOpen = (one: Difference<Cell>): boolean =>
    !isShown(one) &&
    one.share + 2 * one.error >= SOUGHT_SHARE &&
    [one.better, one.worse].every(({ variant }) => candidates.includes(variant)) &&
    [one.better, one.worse].some(({ variant }) => contenders.includes(variant));
  const wins: Relation = (one, other) => winsGoal(one, other) || winsMeasure(one, other);
  const alike = groupsOf(contenders, (one, other) => !wins(one, other) && !wins(other, one));
  const ranks = ranksOf(variants, contenders, (variant) => [
    ...[contenders, passing, withFaults].map((group) => Number(!group.includes(variant))),
    missesOf(variant),
    variants.filter((other) => outdoes(other, variant)).length,
  ]);
  return { ranks, passing, candidates, shown, contenders, alike, isClear: !all.some(isOpen) };
}

type Win = Pick<Difference, 'better' | 'worse'>;

/** A variant that meets a goal in every run is better than one that doesn't. That takes no statistics. */
const goalsMetAlone = (cells: readonly Measured[]): readonly Win[] =>
  pairsIn(cells).flatMap(([one, other]) =>
    scoresOfBoth(one, other)
      .filter(([ours, theirs]) => (ours.outcome === 'held') !== (theirs.outcome === 'held'))
      .map(([ours]) =>
        ours.outcome === 'held' ? { better: one, worse: other } : { better: other, worse: one },
      ),
  );

function relationOf(wins: readonly Win[]): Relation {
  const pairs = new Set(wins.map(({ better, worse }) => `${better.variant}\n${worse.variant}`));
  return (one, other) => pairs.has(`${one}\n${other}`);
}

/** Sorts by the keys, lowest first, and numbers the variants as in a race: 1, 1, 3. */
function ranksOf(
  variants: readonly string[],
  contenders: readonly string[],
  keysOf: (variant: string) => readonly number[],
): ReadonlyMap<string, number> {
  const keyed = variants.map((variant) => ({ variant, keys: keysOf(variant) }));
  const criteria = (keyed[0]?.keys ?? []).map((_, at) => (one: (typeof keyed)[number]) => one.keys[at]);
  const sorted = sortBy(keyed, criteria);
  const rankOf = (keys: readonly number[]): number =>
    1 + sorted.findIndex((one) => one.keys.join() === keys.join());
  return new Map(
    sorted.map(({ variant, keys }) => [variant, contenders.includes(variant) ? 1 : rankOf(keys)]),
  );
}

/** Holm's method: the k-th smallest of n values of p is held against the level, divided by n - k + 1. */
function byHolm<Test extends Paired>(tests: readonly Test[], level: number): readonly Test[] {
  const sorted = tests.toSorted((a, b) => a.p - b.p);
  const first = sorted.findIndex(({ p }, index) => p > level / (sorted.length - index));
  return first < 0 ? sorted : sorted.slice(0, first);
}

type Relation = (one: string, other: string) => boolean;

/** If A outdoes B, and B outdoes C, then A may still be worse than C in something. So C stays. */
function contendersOf(variants: readonly string[], outdoes: Relation): readonly string[] {
  const unbeaten = variants.filter((one) => !variants.some((other) => outdoes(other, one)));
  return variants.filter((one) => !unbeaten.some((other) => outdoes(other, one)));
}

function groupsOf(variants: readonly string[], areAlike: Relation): readonly (readonly string[])[] {
  const groups: string[][] = [];
  for (const variant of variants) {
    const group = groups.find((members) => members.every((member) => areAlike(member, variant)));
    if (group === undefined) groups.push([variant]);
    else group.push(variant);
  }
  return groups.filter(({ length }) => length > 1);
}
