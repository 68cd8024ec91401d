import { drawDraft, type RunDraft } from '../generator/draft.ts';
import type { Profile } from '../generator/profiles.ts';
import { seedOfRun, type StrategyName } from '../strategies.ts';

/** One run of a campaign, before it is made. */
export interface RunSpec {
  /** The number of the run in the campaign, from 0. */
  readonly index: number;
  /** The seed of the simulation. */
  readonly seed: string;
  readonly draft: RunDraft;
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
