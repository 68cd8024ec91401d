/** The names of the ways in which a campaign chooses its runs. */
export const STRATEGIES = ['random', 'priorities'] as const;
export type StrategyName = (typeof STRATEGIES)[number];
export const DEFAULT_STRATEGY: StrategyName = 'random';

/** Stored campaigns may name `guided`, which chose the same runs as `random`. */
export const currentStrategy = (stored: string): StrategyName =>
  STRATEGIES.find((name) => name === stored) ?? DEFAULT_STRATEGY;

export const seedOfRun = (campaignSeed: string, index: number): string => `${campaignSeed}/${index}`;
