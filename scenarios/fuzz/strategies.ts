/** How a campaign chooses its runs, by name. `guided` is an earlier name that chooses the runs of `random`. */
export const STRATEGIES = ['random', 'guided', 'priorities'] as const;
export type StrategyName = (typeof STRATEGIES)[number];
export const DEFAULT_STRATEGY: StrategyName = 'random';

export const seedOfRun = (campaignSeed: string, index: number): string => `${campaignSeed}/${index}`;
