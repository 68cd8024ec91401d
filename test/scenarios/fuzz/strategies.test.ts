import { describe, expect, it } from 'vitest';
import { PROFILE } from '../../../scenarios/fuzz/generator/profiles.ts';
import { drawRunSpec, type RunSpec } from '../../../scenarios/fuzz/generator/run-spec.ts';
import { STRATEGIES, type StrategyName } from '../../../scenarios/fuzz/strategies.ts';

const INDEXES = Array.from({ length: 20 }, (_, index) => index);
const runsOf = (strategy: StrategyName, indexes = INDEXES): readonly RunSpec[] =>
  indexes.map((index) => drawRunSpec(PROFILE.quick, strategy, '7', index));

describe('The runs of a campaign', () => {
  it.each(STRATEGIES)('do not depend on the runs that were drawn before them, with %s', (strategy) => {
    expect(runsOf(strategy, INDEXES.toReversed()).toReversed()).toEqual(runsOf(strategy));
  });

  it('are others with priorities than with random', () => {
    expect(runsOf('priorities')).not.toEqual(runsOf('random'));
  });
});
