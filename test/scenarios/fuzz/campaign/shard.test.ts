import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { indexesOf, runsOfShard, type Sharded } from '../../../../scenarios/fuzz/campaign/shard.ts';

const shards = (of: number, shardsTakeTurns?: true): readonly Sharded[] =>
  Array.from({ length: of }, (_, n) => ({ shard: { part: n + 1, of }, shardsTakeTurns }));
const runsOf = (all: readonly Sharded[], runs: number): number[][] =>
  all.map((shard) => [...indexesOf(shard, runs)]);

describe('The shards of a campaign', () => {
  it('contain every run exactly once, and know how many runs they have', async () => {
    const turns = fc.constantFrom(true as const, undefined);
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 8 }), turns, fc.nat({ max: 100 }), (of, takeTurns, runs) => {
        const all = shards(of, takeTurns);
        const taken = runsOf(all, runs);
        expect(taken.flat().toSorted((a, b) => a - b)).toEqual(Array.from({ length: runs }, (_, n) => n));
        expect(all.map((shard) => runsOfShard(shard, runs))).toEqual(taken.map(({ length }) => length));
      }),
    );
  });

  it('take turns, and a whole campaign has all runs', () => {
    expect(runsOf(shards(3, true), 7)).toEqual([
      [0, 3, 6],
      [1, 4],
      [2, 5],
    ]);
    expect([...indexesOf({}, 3)]).toEqual([0, 1, 2]);
  });

  it.each([1, 2, 3, 4, 5, 6])('keep their runs if an earlier build has started %i of them', (of) => {
    const partOf = (index: number): number => (of > 4 ? index : index % 4) % of;
    const indexes = Array.from({ length: 30 }, (_, index) => index);
    expect(runsOf(shards(of), 30)).toEqual(shards(of).map((_, n) => indexes.filter((i) => partOf(i) === n)));
  });
});
