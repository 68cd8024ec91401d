import { describe, expect, it } from 'vitest';
import type { Measured } from '../../../scenarios/compare/differences.ts';
import type { Score } from '../../../scenarios/compare/goals.ts';
import type { Figures, Values } from '../../../scenarios/compare/measures.ts';
import { pairedTest } from '../../../scenarios/compare/paired-test.ts';
import { ranked } from '../../../scenarios/compare/ranking.ts';
import { Random } from '../../../sim/kernel/random.ts';

function cell(
  variant: string,
  valuesAt: (seed: number) => Partial<Values>,
  seeds = 16,
  figures: Partial<Figures> = {},
): Measured {
  const rows = Array.from({ length: seeds }, (_, seed) => ({
    values: valuesAt(seed) as Values,
    ...{ lacksFault: false, isCutShort: false, faults: 1, droppedShare: 0, ...figures },
  }));
  return { scenario: 'one', variant, durationMs: 60_000, rows, scores: [], outcome: 'held' };
}

/** Gives a cell one goal for each number: how many of its runs miss that goal, or that none has tested it. */
function missing(base: Measured, misses: Readonly<Record<string, number | 'notTested'>>): Measured {
  const scores = Object.entries(misses).map(([id, count]): Score => {
    const outcomeAt = (seed: number) => (count === 'notTested' ? count : seed < count ? 'failed' : 'held');
    const runs = base.rows.map((_, seed) => outcomeAt(seed));
    return { goal: { id, title: id, texts: new Set() }, outcome: outcomeAt(0), runs };
  });
  return { ...base, scores, outcome: scores.find(({ outcome }) => outcome !== 'held')?.outcome ?? 'held' };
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
    const cells = [missing(cell('a', waits(1000, 1000)), { limit: 1 }), cell('b', waits(2000, 2000))];
    expect(ranked(cells, 1)).toMatchObject({ passing: ['b'], contenders: ['b'] });
  });

  it.each([
    ['the slow one, if only it meets one of the expectations', { x: 16, y: 4 }, { x: 16, y: 0 }, ['slow']],
    ['the slow one, if it clearly misses an expectation less often', { x: 16 }, { x: 2 }, ['slow']],
    ['both, if the slow one misses less often, but that may be chance', { x: 5 }, { x: 4 }, ['fast', 'slow']],
    [
      'both, if each meets an expectation that the other misses',
      { x: 1, y: 0 },
      { x: 0, y: 9 },
      ['fast', 'slow'],
    ],
    ['the fast one, if both miss the same expectations', { x: 16 }, { x: 16 }, ['fast']],
    [
      'the slow one, if a fault of the fast one never fired',
      { faults: 'notTested', x: 0 },
      { faults: 0, x: 9 },
      ['slow'],
    ],
  ] as const)('among failing variants are %s', (_, fast, slow, contenders) => {
    const cells = [
      missing(cell('fast', waits(1000, 1000)), fast),
      missing(cell('slow', waits(5000, 5000)), slow),
    ];
    expect(ranked(cells, 1).contenders).toEqual(contenders);
  });

  it.each([
    ['dropped 2 % of its requests', { droppedShare: 0.02 }, 60_000],
    ['was cut short', { isCutShort: true }, 60_000],
    ['ran without its fault', { lacksFault: true }, 60_000],
    ['ended before some of its faults', { faults: 0 }, 10_000],
  ])('still include the slower variant if the faster one %s', (_, figures, durationMs) => {
    const p99 = (ms: number) => (seed: number) => ({ writeP99Ms: ms + seed });
    const contendersWith = (fast: Measured) => ranked([fast, cell('slow', p99(5000))], 1).contenders;
    expect(contendersWith({ ...cell('fast', p99(45)), durationMs })).toEqual(['fast']);
    expect(contendersWith({ ...cell('fast', p99(45), 16, figures), durationMs })).toEqual(['fast', 'slow']);
  });

  it('come first in the ranks, and the others follow by how often they miss an expectation', () => {
    const cells = [9, 0, 2, 9].map((x, index) => missing(cell(`v${index}`, waits(1, 1)), { x }));
    expect([...ranked(cells, 1).ranks].join(' ')).toBe('v1,1 v2,2 v0,3 v3,3');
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
