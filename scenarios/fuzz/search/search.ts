import { drawDraft, type RunDraft } from '../generator/draft.ts';
import type { Profile } from '../generator/profiles.ts';
import type { FuzzOutcome } from '../run-one.ts';
import type { StrategyName } from './strategies.ts';

/** One run of a campaign, before it is made. */
export interface RunSpec {
  /** Its number in the campaign, from 0. */
  readonly index: number;
  /** The seed of the simulation. */
  readonly seed: string;
  readonly draft: RunDraft;
}

/**
 * Chooses the runs of a campaign. They depend on the campaign's seed only, not on how many are made at the same
 * time, nor on the order in which they end.
 */
export interface Search {
  /** All runs have been handed out. */
  readonly isOver: boolean;
  /** Undefined if no run is left, or if every run that is left depends on one that has not ended. */
  next(): RunSpec | undefined;
  /** Has to be called once for each run, in any order. */
  ended(outcome: FuzzOutcome): void;
}

/** Every run is new, whatever the others found. */
export class RandomSearch implements Search {
  readonly #draw: (index: number) => RunSpec;
  readonly #indexes: Iterator<number, undefined>;
  #next: number | undefined;

  constructor(draw: (index: number) => RunSpec, indexes: Iterator<number, undefined>) {
    this.#draw = draw;
    this.#indexes = indexes;
    this.#next = indexes.next().value;
  }

  get isOver(): boolean {
    return this.#next === undefined;
  }

  next(): RunSpec | undefined {
    const index = this.#next;
    if (index === undefined) return undefined;
    this.#next = this.#indexes.next().value;
    return this.#draw(index);
  }

  ended(): void {
    // A random search learns nothing.
  }
}

/** Run `index` of a campaign. It depends on no other run. */
export function drawRunSpec(
  profile: Profile,
  strategy: StrategyName,
  campaignSeed: string,
  index: number,
): RunSpec {
  const seed = seedOfRun(campaignSeed, index);
  const drawn = strategy === 'priorities' ? { ...profile, priorities: 100 } : profile;
  return { index, seed, draft: drawDraft(drawn, seed) };
}

export const seedOfRun = (campaignSeed: string, index: number): string => `${campaignSeed}/${index}`;
