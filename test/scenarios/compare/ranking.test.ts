import { describe, expect, it } from 'vitest';
import type { Values } from '../../../scenarios/compare/measures.ts';
import { pairedTest } from '../../../scenarios/compare/paired-test.ts';
import { type Measured, ranked } from '../../../scenarios/compare/ranking.ts';
import { Random } from '../../../sim/kernel/random.ts';

function cell(variant: string, valuesAt: (seed: number) => Partial<Values>, seeds = 16): Measured {
  const rows = Array.from({ length: seeds }, (_, seed) => ({ values: valuesAt(seed) as Values }));
  return { scenario: 'one', variant, durationMs: 60_000, rows, hasFailed: false };
}

const waits = (noWritesMs: number, slowestClientMs: number) => (seed: number) => ({
  noWritesMs: noWritesMs + seed,
  slowestClientMs: slowestClientMs + seed,
});

describe('the paired test', () => {
  it("has the p of Student's own example, the hours of sleep after two drugs", () => {
    const first = [0.7, -1.6, -0.2, -1.2, -0.1, 3.4, 3.7, 0.8, 0, 2];
    const second = [1.9, 0.8, 1.1, 0.1, -0.1, 4.4, 5.5, 1.6, 4.6, 3.4];
    const { gain, p } = pairedTest(first, second);
    expect([gain.toFixed(2), p.toFixed(5)]).toEqual(['1.58', '0.00283']);
  });
});

describe('the contenders of a comparison', () => {
  it.each([
    ['one that is better in something and worse in nothing', waits(1000, 5000), waits(2000, 5000), ['a']],
    ['both, if each is better in something', waits(1000, 5000), waits(2000, 3000), ['a', 'b']],
    ['both, if they differ by less than a tenth', waits(1000, 5000), waits(1050, 5000), ['a', 'b']],
    ['the one whose waits end', waits(Infinity, 5000), waits(30_000, 5000), ['b']],
  ])('are %s', (_, a, b, contenders) => {
    expect(ranked([cell('a', a), cell('b', b)], 1).contenders).toEqual(contenders);
  });

  it('do not include a faster variant that fails', () => {
    const cells = [{ ...cell('a', waits(1000, 1000)), hasFailed: true }, cell('b', waits(2000, 2000))];
    expect(ranked(cells, 1)).toMatchObject({ passing: ['b'], contenders: ['b'] });
  });

  it('are both after three seeds, although one loses a session in each', () => {
    const cells = [0, 1].map((lostSessions) => cell(`${lostSessions}`, () => ({ lostSessions }), 3));
    expect(ranked(cells, 1)).toMatchObject({ alike: [['0', '1']], isClear: false });
  });

  it('are both in at least 95 of 100 comparisons of equal variants, also with outliers', () => {
    const stream = new Random('equal').stream('values');
    const random = (): number => stream.unit();
    const drawn = (): Partial<Values> => ({
      noWritesMs: 300 + 200 * random() + (random() < 0.1 ? 5000 : 0),
      slowestClientMs: -1000 * Math.log(random()),
      lostSessions: Number(random() < 0.3),
    });
    const rankings = Array.from({ length: 1000 }, () => ranked([cell('a', drawn), cell('b', drawn)], 1));
    expect(rankings.filter(({ contenders }) => contenders.length === 1).length).toBeLessThanOrEqual(50);
  });
});
