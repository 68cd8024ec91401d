import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { compare, type Pair } from './comparison.ts';
import type { Figure } from './figures.ts';

const pairsOf = (kind: Pick<Figure, 'better'>, ...values: readonly (readonly [number, number])[]): Pair[] =>
  values.map(([before, now]) => ({
    baseline: [{ title: 'it', value: before, ...kind }],
    today: [{ title: 'it', value: now, ...kind }],
  }));

describe('a comparison with the baseline', () => {
  it('has the medians, and the median and range of the ratios within each pair', () => {
    const pairs = pairsOf({ better: 'more' }, [1000, 3000], [2000, 1000], [12_345, 24_690]);
    expect(compare(pairs)).toEqual([['it', '2,000', '3,000', '2.00', '0.50 to 3.00']]);
  });

  it('calls half the time twice as fast', () => {
    const pairs = pairsOf({ better: 'less' }, [300, 150], [400, 200]);
    expect(compare(pairs)).toEqual([['it', '300', '150', '2.00', '2.00 to 2.00']]);
  });

  it('has no ratio for a figure that is no speed', () => {
    expect(compare(pairsOf({}, [5, 7]))).toEqual([['it', '5', '7']]);
  });
});

describe('a measuring process', () => {
  it('starts the worker of a campaign, reports the time, and ends', () => {
    const words = ['test/tools/bench/measuring-process.ts', 'start', '.'];
    const { status, stdout } = spawnSync(process.execPath, words, { encoding: 'utf8' });
    expect(status).toBe(0);
    expect(JSON.parse(stdout)).toEqual([
      { title: 'start of a worker, ms', value: expect.any(Number) as number, better: 'less' },
    ]);
  });
});
