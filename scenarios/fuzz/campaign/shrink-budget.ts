import type { DefectExplanation } from '../../stored/failures.ts';

/** An amount of work, in events. */
export interface WorkLimit {
  readonly total: number;
  /** What a run costs besides its events: building its world, and judging it. */
  readonly perRun: number;
}

/** scenarios/fuzz/README.md says how long these limits take. */
export const SIMULATED_WORK: WorkLimit = { total: 10_000_000, perRun: 1_000 };
export const WORK_WITH_JVM: WorkLimit = { total: 800_000, perRun: 1_000 };

/**
 * Decides when the shrinking of one failure ends. It counts work, so that a seed gives the same file on every machine.
 * A time that the user has given replaces the limit of work.
 */
export class ShrinkBudget {
  readonly #work: WorkLimit;
  readonly #endMs: number | undefined;
  #spent = 0;

  constructor(work: WorkLimit, timeMs: number | undefined) {
    this.#work = work;
    this.#endMs = timeMs === undefined ? undefined : performance.now() + timeMs;
  }

  readonly onRun = (events: number): void => {
    this.#spent += this.#work.perRun + events;
  };

  readonly hasBudget = (): boolean =>
    this.#endMs === undefined ? this.#spent < this.#work.total : performance.now() < this.#endMs;

  /** Names the limit that has ended the shrinking of a plan that is not minimal. */
  cutOf({ isMinimal }: { readonly isMinimal: boolean }): Pick<DefectExplanation, 'shrinkingCut'> {
    if (isMinimal) return {};
    return { shrinkingCut: this.#endMs !== undefined && !this.hasBudget() ? 'time' : 'work' };
  }
}
