import { defined } from '../../../protocol/assert.ts';
import { interval, probability, type Estimate } from './estimate.ts';

/** Two moments between which a failure became likely. No moment between them was examined. */
export interface Jump {
  readonly before: Estimate;
  readonly after: Estimate;
}

/** A smaller rise of the probability is not examined further. */
const MIN_JUMP = 0.15;

/**
 * Searches for the moment at which a failure becomes likely. Moments are whole numbers from 0, and at the
 * last one the failure has happened. The search begins with a grid of moments. Then it halves the largest
 * jump between two neighbours until no moment is left between them.
 */
export class JumpSearch {
  /** Sorted by moment. */
  readonly #known: Estimate[] = [];
  readonly #grid: number[];
  #refinements: number;

  /** `grid` contains 0 but not the last moment. `refinements` is how many further moments may be examined. */
  constructor(init: {
    readonly last: number;
    readonly grid: readonly number[];
    readonly futures: number;
    readonly refinements: number;
  }) {
    const { last, grid, futures, refinements } = init;
    this.#grid = [...grid];
    this.#refinements = refinements;
    this.add({ moment: last, failed: futures, futures });
  }

  /** The moment to examine next. Undefined if the search is over. */
  next(): number | undefined {
    const moment = this.#grid.shift();
    if (moment !== undefined) return moment;
    const { jump } = this;
    if (this.#refinements === 0 || jump === undefined || isClose(jump)) return undefined;
    this.#refinements--;
    return Math.floor((jump.before.moment + jump.after.moment) / 2);
  }

  add(estimate: Estimate): void {
    this.#known.push(estimate);
    this.#known.sort((a, b) => a.moment - b.moment);
  }

  get estimates(): readonly Estimate[] {
    return this.#known;
  }

  /** The largest jump, which may be chance. Undefined if the failure was always likely, or became likely gradually. */
  get jump(): Jump | undefined {
    const jumps = this.#known
      .slice(1)
      .map((after, index) => ({ before: defined(this.#known[index], 'the one before'), after }));
    return jumps.filter((jump) => size(jump) >= MIN_JUMP).toSorted((a, b) => size(b) - size(a))[0];
  }
}

/** The confidence intervals of the two estimates do not overlap. */
export const isClear = ({ before, after }: Jump): boolean => interval(after)[0] > interval(before)[1];

/** No moment lies between the two. */
export const isClose = ({ before, after }: Jump): boolean => after.moment - before.moment <= 1;

const size = ({ before, after }: Jump): number => probability(after) - probability(before);
