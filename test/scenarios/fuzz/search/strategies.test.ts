import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { PROFILE } from '../../../../scenarios/fuzz/generator/profiles.ts';
import type { FuzzOutcome } from '../../../../scenarios/fuzz/run-one.ts';
import type { RunSpec, Search } from '../../../../scenarios/fuzz/search/search.ts';
import { createSearch, STRATEGIES, type StrategyName } from '../../../../scenarios/fuzz/search/strategies.ts';
import { indexesOf, CORPORA, WHOLE, type Shard } from '../../../../scenarios/fuzz/shard.ts';
import { outcomeOf } from '../../../support/fuzz-world.ts';

const profile = PROFILE.quick;
const search = (strategy: StrategyName, runs: number, shard: Shard = WHOLE): Search =>
  createSearch({ strategy, profile, seed: '7', indexes: () => indexesOf(shard, runs) });

/** An invented outcome. Like a real one, it depends on the run only. */
const outcome = ({ index, draft }: RunSpec): FuzzOutcome =>
  outcomeOf(index, {
    situations: draft.actions.flatMap(({ details }) => [details % 50, 1000 + (details % 1000)]),
  });

/** Makes all runs of a search. `choose` decides which of the runs under way ends next. */
function allOf(of: Search, atOnce: number, choose: (among: number) => number): ReadonlyMap<number, RunSpec> {
  const specs = new Map<number, RunSpec>();
  const underWay: RunSpec[] = [];
  while (!of.isOver || underWay.length > 0) {
    const spec = underWay.length < atOnce ? of.next() : undefined;
    if (spec !== undefined) {
      specs.set(spec.index, spec);
      underWay.push(spec);
      continue;
    }
    const [ended] = underWay.splice(choose(underWay.length), 1);
    if (ended !== undefined) of.ended(outcome(ended));
  }
  return specs;
}
const inTurn = (): number => 0;

describe.each(STRATEGIES)('A %s search', (strategy) => {
  const whole = allOf(search(strategy, 150), 1, inTurn);

  it('makes every run once', () => {
    expect([...whole.keys()].toSorted((a, b) => a - b)).toEqual(Array.from({ length: 150 }, (_, i) => i));
  });

  it('makes the same runs for any number of parallel runs and any order in which they end', () => {
    fc.assert(
      fc.property(fc.integer({ min: 1, max: 60 }), fc.infiniteStream(fc.nat()), (atOnce, draws) => {
        const choose = (among: number): number => (draws.next().value ?? 0) % among;
        expect(new Map([...allOf(search(strategy, 150), atOnce, choose)].sort(([a], [b]) => a - b))).toEqual(
          new Map([...whole].sort(([a], [b]) => a - b)),
        );
      }),
      { numRuns: 25 },
    );
  });

  it.each([2, 3, CORPORA])('makes the same runs on %i machines as on one', (of) => {
    for (let part = 1; part <= of; part++)
      for (const [index, spec] of allOf(search(strategy, 150, { part, of }), 3, inTurn))
        expect(spec).toEqual(whole.get(index));
  });
});

describe('The strategy guided', () => {
  it('chooses the runs of random', () => {
    expect(allOf(search('guided', 50), 1, inTurn)).toEqual(allOf(search('random', 50), 1, inTurn));
  });
});
