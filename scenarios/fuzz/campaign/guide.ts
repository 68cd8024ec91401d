/** How a campaign can learn from its runs, and still follow from its seed alone. */
import { seedOfRun } from '../strategies.ts';
import type { CampaignSubject } from './stored-fields.ts';

/** All that a worker needs to know of a guide's decision, as plain data. Its other fields are the guide's own. */
export interface Choice {
  /** The seed of the simulation, which may be that of an earlier run. */
  readonly seed: string;
}

export interface Guide {
  /** Gets the notes of each outcome, in any order. */
  learn(notes: object): void;
  /** The choice for a run depends only on the runs below this number. It waits until they have all ended. */
  needsBelow(index: number): number;
  choiceFor(index: number): Choice;
  /** Adds to the summary of the campaign what only its choices tell. */
  conclude?(summary: CampaignSubject): CampaignSubject;
}

export const seedIn = (
  draws: { readonly seed: string; readonly choice?: Choice | undefined },
  index: number,
): string => draws.choice?.seed ?? seedOfRun(draws.seed, index);
