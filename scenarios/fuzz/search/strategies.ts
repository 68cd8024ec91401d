import type { Profile } from '../generator/profiles.ts';
import { RandomSearch, drawRunSpec, type Search } from './search.ts';

/** How a campaign chooses its runs, by name. `guided` is an earlier name that chooses the runs of `random`. */
export const STRATEGIES = ['random', 'guided', 'priorities'] as const;
export type StrategyName = (typeof STRATEGIES)[number];
export const DEFAULT_STRATEGY: StrategyName = 'random';

interface SearchPlan {
  readonly strategy: StrategyName;
  readonly profile: Profile;
  readonly seed: string;
  /** The numbers of the runs, ascending. */
  readonly indexes: () => Iterator<number, undefined>;
}

export const createSearch = ({ strategy, profile, seed, indexes }: SearchPlan): Search =>
  new RandomSearch((index) => drawRunSpec(profile, strategy, seed, index), indexes());
