/** Tests each two variants of a scenario against each other, seed by seed. */
import { mean } from 'jstat';
import type { Outcome } from '../../sim/model/trace/outcome.ts';
import type { Score } from './goals.ts';
import { type Figures, type Measure, MEASURE_NAMES, tailOf } from './measures.ts';
import { type Paired, pairedTest } from './paired-test.ts';

/** A smaller difference decides nothing, however many seeds show it. */
export const LEAST_SHARE = 0.1;

/** The runs of one variant of one scenario. */
export interface Measured {
  readonly scenario: string;
  readonly variant: string;
  readonly durationMs: number;
  readonly rows: readonly Figures[];
  readonly scores: readonly Score[];
  readonly outcome: Outcome;
}

/** `better` has the lower mean. Without a `measure`, the difference is in how often the two miss a goal. */
export interface Difference<Cell extends Measured = Measured> extends Paired {
  readonly better: Cell;
  readonly worse: Cell;
  readonly measure?: Measure;
}

/** Each two cells of the same scenario, once. */
export const pairsIn = <Cell extends Measured>(cells: readonly Cell[]): readonly (readonly [Cell, Cell])[] =>
  cells.flatMap((one, index) =>
    cells
      .slice(index + 1)
      .filter(({ scenario }) => scenario === one.scenario)
      .map((other) => [one, other] as const),
  );

/** The scores of two cells for each goal that both have. */
export const scoresOfBoth = (one: Measured, other: Measured): readonly (readonly [Score, Score])[] =>
  one.scores.flatMap((ours) =>
    other.scores.filter(({ goal }) => goal.id === ours.goal.id).map((theirs) => [ours, theirs] as const),
  );

export const differencesIn = <Cell extends Measured>(cells: readonly Cell[]): readonly Difference<Cell>[] =>
  pairsIn(cells)
    .flatMap(([one, other]) => [
      ...scoresOfBoth(one, other)
        .filter((scores) => scores.every(({ outcome }) => outcome === 'failed'))
        .map(([ours, theirs]) => tested(one, other, missesOf(ours, theirs))),
      ...MEASURE_NAMES.map((measure) => ({
        ...tested(one, other, valuesOf(one, other, measure)),
        measure,
      })).filter(({ better, worse, measure }) => !isFlattered(better, worse, measure)),
    ])
    .filter(({ differing }) => differing > 0);

type Pair = readonly [ours: number, theirs: number];

const missesOf = (ours: Score, theirs: Score): readonly Pair[] =>
  ours.runs.flatMap((outcome, index) => {
    const other = theirs.runs[index] ?? 'notTested';
    if (outcome === 'notTested' || other === 'notTested') return [];
    return [[Number(outcome === 'failed'), Number(other === 'failed')] as const];
  });

/** The values for each seed with which both variants got their faults. A run that was cut short can't win. */
function valuesOf(one: Measured, other: Measured, measure: Measure): readonly Pair[] {
  // A wait without an end counts as the whole run, which is longer than any wait that ends.
  const finite = (value: number): number =>
    value === Infinity ? Math.max(one.durationMs, other.durationMs) : value;
  return one.rows.flatMap((ours, index): Pair[] => {
    const theirs = other.rows[index];
    const a = ours.values[measure];
    const b = theirs?.values[measure];
    if (theirs === undefined || a === undefined || b === undefined || ours.lacksFault || theirs.lacksFault)
      return [];
    const isOursShort = ours.isCutShort || (one.durationMs < other.durationMs && ours.faults < theirs.faults);
    const isTheirsShort =
      theirs.isCutShort || (other.durationMs < one.durationMs && theirs.faults < ours.faults);
    const worse = Math.max(a, b);
    return [[finite(isOursShort ? worse : a), finite(isTheirsShort ? worse : b)]];
  });
}

/**
 * Whether a latency of `one` may be lower only because it dropped more requests than `other`. Latencies count answered
 * writes. For example, a variant that drops its slowest 2 % has a far better p99 than one that answers them late.
 */
export function isFlattered(one: Measured, other: Measured, measure: Measure): boolean {
  const tail = tailOf(measure);
  const dropped = ({ rows }: Measured): number => mean(rows.map(({ droppedShare }) => droppedShare));
  return tail !== undefined && dropped(one) - dropped(other) > LEAST_SHARE * tail;
}

function tested<Cell extends Measured>(one: Cell, other: Cell, pairs: readonly Pair[]): Difference<Cell> {
  const test = pairedTest(
    pairs.map(([ours]) => ours),
    pairs.map(([, theirs]) => theirs),
  );
  // Counts often differ by the same amount in a few seeds. That is no rarer than as many coins that fall alike.
  const p = Math.max(test.p, 2 ** (1 - test.differing));
  const [better, worse] = test.gain > 0 ? [one, other] : [other, one];
  return { ...test, gain: Math.abs(test.gain), share: Math.abs(test.share), p, better, worse };
}
