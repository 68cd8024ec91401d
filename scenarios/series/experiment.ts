/**
 * Reruns a run with one change, such as without a defect or on another release, within a budget of events. The search
 * for the defect behind a broken promise uses this. Edits of a scenario are run by `scenarios/explain/experiments`.
 */
import type { PlannedRun } from '../../sim/model/plan/plan.ts';
import type { WhatIf } from '../../sim/run/service-run.ts';
import type { SearchGenerator } from '../io/drive-search.ts';

/** How many seeds a claim needs, the seed of the run among them. */
export const SEEDS = {
  /** The failure follows from the scenario, so that nearly every seed has it. */
  few: 3,
  /** A run costs much, as with all checkers, or with a whole table of them. */
  some: 5,
} as const;

/** The share of an outage that a change may leave, if the outage is to count as shorter. */
export const SHORTER = 4 / 5;

/** A change to a run. Changes with the same key share their runs. */
export interface Change extends Pick<WhatIf, 'plan'> {
  readonly key: string;
}

/** A search yields each run that it needs. Its driver makes that run, at once or in slices. */
export type Search<Run, Found> = SearchGenerator<WhatIf, Run, Found>;

/** What all experiments on one run may still cost, in events. Real time would make reports differ between machines. */
export interface Budget {
  left: number;
}

export interface Origin<Run> extends PlannedRun {
  readonly budget: Budget;
  /** What all further runs have in common. */
  readonly common?: Omit<WhatIf, 'plan'>;
  /** What a run has cost, in events. */
  readonly costOf: (run: Run) => number;
}

export class Experiment<Run> {
  readonly #origin: Origin<Run>;
  readonly #runs = new Map<string, Run>();

  constructor(origin: Origin<Run>) {
    this.#origin = origin;
  }

  /** Variant 0 has the seed of the run. Undefined if the budget is used up. */
  *run({ key, ...change }: Change, variant = 0): Search<Run, Run | undefined> {
    const { seed, budget, common, costOf } = this.#origin;
    const name = `${variant} ${key}`;
    if (!this.#runs.has(name) && budget.left > 0) {
      const run = yield { ...common, ...change, seed: variantOf(seed, variant) };
      budget.left -= costOf(run);
      this.#runs.set(name, run);
    }
    return this.#runs.get(name);
  }
}

export const variantOf = (seed: string, variant: number): string =>
  variant === 0 ? seed : `${seed}/${variant}`;

/**
 * The budget for a run with so many events. A usual scenario gets a few seconds. A long run gets fewer repetitions,
 * unless it has broken a promise, whose defect is worth the wait.
 */
export function budgetFor(events: number, hasBrokenPromise = false): Budget {
  return { left: Math.max(1_500_000, hasBrokenPromise ? 100 * events : Math.min(25 * events, 12_000_000)) };
}
