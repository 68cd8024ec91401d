/**
 * Holds a claim against runs with one difference. Any difference shifts the timing of a run, so what is to be explained
 * may vanish by chance. A claim therefore has to hold with several seeds.
 */
import type { RunPlan } from '../../sim/plan/plan.ts';
import type { Service, WhatIf } from '../../sim/run/service-run.ts';
import type { RunResult } from '../../sim/trace/result.ts';
import { knownDefectsOf, repairedPlan } from '../history/responsible-defects.ts';
import type { SearchGenerator } from '../io/drive-search.ts';

export type Test<Found> = SearchGenerator<WhatIf, Service, Found>;

/** A claim must hold with so many seeds, including that of the run. */
const SEEDS = 3;
/** So many are needed if some seeds lack the finding. Chance then passes about one of sixteen claims that reach them. */
const SEEDS_OF_CHANCE = 5;
/** The search ends after so many seeds in a row without the finding. One that every third seed has is rarely missed. */
const LONGEST_GAP = 10;

/** A difference from the run. Differences with the same key share their runs. */
export interface Difference extends WhatIf {
  readonly key: string;
}

/** What is to be explained. */
export interface Finding<Case> {
  readonly own: Case;
  /** Finds the same in the unchanged run of another seed. */
  readonly again: (usual: Service) => Case | undefined;
}

export interface Claim<Case> {
  readonly difference: (one: Case) => Difference;
  readonly holds: (run: Service, one: Case) => boolean;
  /** The difference takes away the very event that begins the finding, and leaves the run before it as it was. */
  readonly isDirect?: boolean;
}

export interface Answer<Case> {
  /**
   * `unconfirmed`: no seed has refuted the claim, but too few had the finding, or the budget has ended. `untested`: not
   * even the seed of the run has tested it.
   */
  readonly is: 'confirmed' | 'refuted' | 'unconfirmed' | 'untested';
  /** The runs with the difference. A seed that lacks the finding has the case of the run's own seed. */
  readonly held: readonly { readonly one: Case; readonly run: Service }[];
}

interface Limits {
  /** The budget of all runs together. */
  readonly events: number;
  /** Runs with other seeds end at this time. */
  readonly untilMs: number;
  /** Whether a run has got far enough to be used. */
  readonly tells: (run: Service) => boolean;
}

export class FurtherRuns {
  readonly #plan: RunPlan;
  readonly #result: RunResult;
  readonly #limits: Limits;
  #eventsLeft: number;
  readonly #runs = new Map<string, Service | undefined>();

  constructor(plan: RunPlan, result: RunResult, limits: Limits) {
    this.#plan = plan;
    this.#result = result;
    this.#eventsLeft = limits.events;
    this.#limits = limits;
  }

  /**
   * Stops at the first seed that refutes the claim. What only some seeds have may just have moved to other seeds, so
   * the difference must not bring it to those that lacked it.
   */
  *test<Case>({ own, again }: Finding<Case>, { difference, holds, isDirect }: Claim<Case>): Test<Answer<Case>> {
    const held: { one: Case; run: Service }[] = [];
    const spared: number[] = [];
    const check = function* (runs: FurtherRuns, one: Case, variant: number): Test<Answer<Case> | undefined> {
      const run = yield* runs.run(difference(one), variant);
      if (run === undefined) return { is: variant === 0 ? 'untested' : 'unconfirmed', held };
      held.push({ one, run });
      return holds(run, one) ? undefined : { is: 'refuted', held };
    };
    let end = yield* check(this, own, 0);
    for (let variant = 1, last = 0; !end && held.length < (spared.length > 0 ? SEEDS_OF_CHANCE : SEEDS); variant++) {
      const usual = variant - last > LONGEST_GAP ? undefined : yield* this.run({ key: '', plan: this.#plan }, variant);
      if (usual === undefined) return { is: 'unconfirmed', held };
      const one = again(usual);
      if (one !== undefined) [end, last] = [yield* check(this, one, variant), variant];
      else if (isDirect !== true && holds(usual, own)) spared.push(variant);
    }
    for (const variant of spared) end ??= yield* check(this, own, variant);
    return end ?? { is: 'confirmed', held };
  }

  /** The variant 0 is the seed of the run. Undefined if the budget is used up, or if the run was cut short before it could tell. */
  *run({ key, ...whatIf }: Difference, variant = 0): Test<Service | undefined> {
    const { seed, events } = this.#result;
    const name = `${variant} ${key}`;
    if (!this.#runs.has(name) && this.#eventsLeft > 0) {
      const untilMs = Math.min(whatIf.untilMs ?? Infinity, this.#limits.untilMs);
      const other = variant > 0 && { seed: `${seed}/${variant}`, untilMs };
      const run = yield { ...whatIf, ...other, maxEvents: maxEventsAfter(events) };
      this.#eventsLeft -= run.events;
      this.#runs.set(name, this.#limits.tells(run) ? run : undefined);
    }
    return this.#runs.get(name);
  }
}

/** A further run is given up after three times the events of the run, plus a margin for short runs. */
const maxEventsAfter = (events: number): number => 3 * events + 200_000;

export const repairOf = (plan: RunPlan, defects: readonly string[]): Difference => ({ key: defects.join(), plan: repairedPlan(plan, defects) });

/**
 * Searches by halves for the one known defect whose repair `helps`. Returns all of them if only the repair of several
 * helps, and none if not even that does.
 */
export function* guiltyDefects(
  plan: RunPlan,
  helps: (repair: Difference) => Test<boolean>,
): Test<readonly string[]> {
  const helpsWithout = (defects: readonly string[]): Test<boolean> => helps(repairOf(plan, defects));
  const all = knownDefectsOf(plan);
  if (all.length === 0 || !(yield* helpsWithout(all))) return [];
  let suspects = all;
  while (suspects.length > 1) {
    const half = suspects.slice(0, suspects.length >> 1);
    suspects = (yield* helpsWithout(half)) ? half : suspects.slice(half.length);
  }
  return (yield* helpsWithout(suspects)) ? suspects : all;
}
