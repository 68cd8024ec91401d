/** Decides which differences between variants the seeds have shown, and so which variant is best. */
import { type Measure, MEASURE_NAMES, type Values } from './measures.ts';
import { type Paired, pairedTest } from './paired-test.ts';

/** At most this share of all comparisons claims a difference that is only chance. */
export const LEVEL = 0.05;
/** A smaller difference decides nothing, however many seeds show it. */
export const LEAST_SHARE = 0.1;
/** Seeds are added while a difference of this size is neither shown nor ruled out. */
const SOUGHT_SHARE = 0.2;

/** The runs of one variant of one scenario. */
export interface Measured {
  readonly scenario: string;
  readonly variant: string;
  readonly durationMs: number;
  readonly rows: readonly { readonly values: Values }[];
  readonly hasFailed: boolean;
}

/** `better` has the lower mean. */
export interface Difference<Cell extends Measured = Measured> extends Paired {
  readonly better: Cell;
  readonly worse: Cell;
  readonly measure: Measure;
}

export interface Ranking<Cell extends Measured = Measured> {
  /** The variants that have failed in no scenario. */
  readonly passing: readonly string[];
  /** Those that pass, or all if none does. */
  readonly candidates: readonly string[];
  /** The differences that the seeds have shown, the largest first. */
  readonly shown: readonly Difference<Cell>[];
  /** The variants to choose from. Each other one fails, or is worse than one of these and better in nothing. */
  readonly contenders: readonly string[];
  /** Groups of contenders between which no difference is shown. */
  readonly alike: readonly (readonly string[])[];
  /** Whether further seeds are unlikely to change the contenders. */
  readonly isClear: boolean;
}

/** `looks` is how often the same comparison may be ranked, with more and more seeds. They share the level. */
export function ranked<Cell extends Measured>(cells: readonly Cell[], looks: number): Ranking<Cell> {
  const variants = [...new Set(cells.map(({ variant }) => variant))];
  const passing = variants.filter((one) =>
    cells.every(({ variant, hasFailed }) => variant !== one || !hasFailed),
  );
  const all = differencesIn(cells);
  const significant = new Set(byHolm(all, LEVEL / looks));
  const shown = [...significant]
    .filter(({ share }) => share >= LEAST_SHARE)
    .sort((a, b) => b.share - a.share);
  const wins = new Set(shown.map(({ better, worse }) => `${better.variant}\n${worse.variant}`));
  const beats = (one: string, other: string): boolean => wins.has(`${one}\n${other}`);
  const candidates = passing.length > 0 ? passing : variants;
  const contenders = contendersOf(candidates, (one, other) => beats(one, other) && !beats(other, one));
  const isOpen = (one: Difference<Cell>): boolean =>
    !(significant.has(one) && one.share >= LEAST_SHARE) &&
    one.share + 2 * one.error >= SOUGHT_SHARE &&
    [one.better, one.worse].every(({ variant }) => candidates.includes(variant)) &&
    [one.better, one.worse].some(({ variant }) => contenders.includes(variant));
  const alike = groupsOf(contenders, (one, other) => !beats(one, other) && !beats(other, one));
  return { passing, candidates, shown, contenders, alike, isClear: !all.some(isOpen) };
}

const differencesIn = <Cell extends Measured>(cells: readonly Cell[]): readonly Difference<Cell>[] =>
  cells
    .flatMap((one, index) =>
      cells
        .slice(index + 1)
        .filter(({ scenario }) => scenario === one.scenario)
        .flatMap((other) => MEASURE_NAMES.map((measure) => difference(one, other, measure))),
    )
    .filter(({ differing }) => differing > 0);

function difference<Cell extends Measured>(one: Cell, other: Cell, measure: Measure): Difference<Cell> {
  // A wait without an end counts as the whole run, which is longer than any wait that ends.
  const valueOf = (cell: Cell, index: number): number => {
    const value = cell.rows[index]?.values[measure] ?? Number.NaN;
    return value === Infinity ? Math.max(one.durationMs, other.durationMs) : value;
  };
  const known = [...one.rows.keys()].filter(
    (index) => !Number.isNaN(valueOf(one, index) + valueOf(other, index)),
  );
  const test = pairedTest(
    known.map((index) => valueOf(one, index)),
    known.map((index) => valueOf(other, index)),
  );
  // Counts often differ by the same amount in a few seeds. That is no rarer than as many coins that fall alike.
  const p = Math.max(test.p, 2 ** (1 - test.differing));
  const [better, worse] = test.gain > 0 ? [one, other] : [other, one];
  return { ...test, gain: Math.abs(test.gain), share: Math.abs(test.share), p, better, worse, measure };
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
