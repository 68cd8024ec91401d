import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { EndedRuns, Batches } from '../../../../scenarios/fuzz/campaign/batches.ts';
import { indexesOf } from '../../../../scenarios/fuzz/campaign/shard.ts';
import { outcomeOf, upTo } from '../../../support/scenarios/campaigns.ts';

/** Each of the earlier runs took 1 ms. */
const batchesOf = (
  count: number,
  earlier: readonly number[],
  timeLeftMs = (): number => Infinity,
): Batches => {
  const ended = new EndedRuns();
  for (const index of earlier) ended.add(outcomeOf(index));
  return new Batches({ indexes: indexesOf({}, count), count, timeLeftMs }, ended);
};

/** Three workers end their batches in any order and at any run. Returns the runs that have ended. */
function work(batches: Batches, earlier: readonly number[], draws: Iterator<number, undefined>): number[] {
  const draw = (below: number): number => (draws.next().value ?? 0) % below;
  const ended = new Set(earlier);
  const made = [...earlier];
  let underWay: (readonly number[])[] = [];
  for (;;) {
    const dispatched = upTo(3 - underWay.length).map(() => batches.dispatch(3, 500));
    underWay = [...underWay, ...dispatched].filter(({ length }) => length > 0);
    if (underWay.length === 0) return made.toSorted((a, b) => a - b);
    const [batch = []] = underWay.splice(draw(underWay.length), 1);
    for (const index of batch.slice(0, 1 + draw(batch.length))) {
      batches.ended(outcomeOf(index));
      ended.add(index);
      made.push(index);
    }
    batches.giveBack(batch);
    const last = made.at(-1) ?? 0;
    expect(batches.haveAllEndedBefore(last)).toBe(upTo(last).every((index) => ended.has(index)));
  }
}

describe('the batches of a campaign', () => {
  const earlierRuns = fc.uniqueArray(fc.nat({ max: 99 }), { maxLength: 90, size: 'max' });
  const draws = fc.iterator(fc.nat(), { minLength: Infinity });

  it('contain each run once that has not ended before', async () => {
    await fc.assert(
      fc.property(earlierRuns, draws, (earlier, drawn) => {
        expect(work(batchesOf(150, earlier), earlier, drawn)).toEqual(upTo(150));
      }),
      { numRuns: 25 },
    );
  });

  it('leave no gaps when the time is over', async () => {
    await fc.assert(
      fc.property(earlierRuns, draws, fc.nat({ max: 60 }), (earlier, drawn, dispatches) => {
        let left = dispatches;
        const made = work(
          batchesOf(Infinity, earlier, () => 100 * left--),
          earlier,
          drawn,
        );
        expect(made).toEqual(upTo(made.length));
      }),
      { numRuns: 25 },
    );
  });

  it.each([
    ['one run at first', 0, Infinity, Infinity, 1],
    ['a share of the runs that have ended', 800, Infinity, Infinity, 50],
    ['the runs of the time that was asked for', 4000, Infinity, Infinity, 200],
    ['the runs of the time that is left', 4000, Infinity, 30, 30],
    ['a share of the runs that are left', 4000, 4040, Infinity, 10],
  ])('have %s', (_, ended, count, timeLeftMs, size) => {
    expect(batchesOf(count, upTo(ended), () => timeLeftMs).dispatch(2, 200)).toHaveLength(size);
  });
});
