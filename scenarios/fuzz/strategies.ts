/** The names of the ways in which a campaign chooses its runs. */
export const STRATEGIES = ['random', 'priorities'] as const;
export type StrategyName = (typeof STRATEGIES)[number];
export const DEFAULT_STRATEGY: StrategyName = 'random';

export const seedOfRun = (campaignSeed: string, index: number): string => `${campaignSeed}/${index}`;
