import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { SituationTally } from '../../../../../scenarios/addons/java/servers/stored-summary.ts';
import { joinTallies, oddsOf, shiftsAmong } from '../../../../../scenarios/addons/java/servers/tallies.ts';
import { Random } from '../../../../../sim/kernel/random.ts';
import { upTo } from '../../../../support/scenarios/campaigns.ts';

const tallyOf = (more: number, fewer: number, situation = 'SNAP'): SituationTally => ({
  situation,
  more: upTo(more),
  fewer: upTo(fewer).map((index) => more + index),
});

it.each([
  [1, 0, 1],
  [3, 0, 2],
  [0, 7, 16],
  [1, 1, 2 / 3],
  [2, 3, 8 / 15],
])('%i runs against %i have the odds %f', (more, fewer, odds) => {
  expect(oddsOf(tallyOf(more, fewer))).toBeCloseTo(odds);
});

describe('a shift', () => {
  it.each([
    ['needs 11 runs that agree, if no other situation has differed', 11, 0, 0, true],
    ['is not shown by 10', 10, 0, 0, false],
    ['may be a situation that has become rarer', 0, 11, 0, true],
    ['is not shown by 11 runs beside 50 other tallies', 11, 0, 50, false],
    ['is shown by 17 runs beside them', 17, 0, 50, true],
    ['is not undone by a few runs that disagree', 40, 5, 50, true],
    ['is not shown by thousands of even runs', 3000, 2950, 0, false],
    ['is shown by thousands of uneven runs', 1500, 6000, 0, true],
  ])('%s', (_, more, fewer, others, isShift) => {
    const tallies = [tallyOf(more, fewer), ...upTo(others).map((at) => tallyOf(1, 1, `other ${at}`))];
    expect(shiftsAmong(tallies).map(({ situation }) => situation)).toEqual(isShift ? ['SNAP'] : []);
  });

  it('comes from a fair coin in fewer than 1 of 100 campaigns, also if they stop at the best moment', () => {
    const coin = new Random('1').stream('coin');
    const misled = upTo(1000).filter(() => {
      const [more, fewer]: [number[], number[]] = [[], []];
      return upTo(100).some((index) => {
        (coin.unit() < 0.5 ? more : fewer).push(index);
        return shiftsAmong([{ situation: 'SNAP', more, fewer }]).length > 0;
      });
    });
    expect(misled.length).toBeLessThan(10);
  });
});

it('tallies give the same sum in any order, and in shards', async () => {
  const runs = fc.array(fc.tuple(fc.constantFrom('DIFF', 'SNAP'), fc.boolean()));
  const property = fc.property(runs, fc.nat(10), (drawn, cut) => {
    const all = drawn.map(([situation, isMore], index) =>
      isMore ? { situation, more: [index], fewer: [] } : { situation, more: [], fewer: [index] },
    );
    const shards = [all.slice(cut).toReversed(), all.slice(0, cut)].flatMap(joinTallies);
    expect(joinTallies(shards)).toEqual(joinTallies(all));
    expect(joinTallies(all).flatMap(({ more, fewer }) => [...more, ...fewer])).toHaveLength(all.length);
  });
  await fc.assert(property, { seed: 1 });
});
