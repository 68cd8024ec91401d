import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sample, typicalMs } from '../../../sim/kernel/distributions.ts';
import type { Distribution } from '../../../sim/kernel/distributions.ts';
import { Random } from '../../../sim/kernel/random.ts';

const samples = (distribution: Distribution): number[] => {
  const stream = new Random('samples').stream(distribution.kind);
  return Array.from({ length: 20_000 }, () => sample(distribution, stream.unit(), stream.unit())).sort(
    (a, b) => a - b,
  );
};
const mean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / values.length;
const quantile = (values: readonly number[], q: number): number =>
  values[Math.floor(q * values.length)] ?? NaN;
const within = (actual: number, expected: number, share: number): void => {
  expect(Math.abs(actual - expected)).toBeLessThan(share * expected);
};

describe('a drawn time', () => {
  it('is always the same for a constant distribution', () => {
    expect(sample({ kind: 'constant', ms: 1.5 }, 0.3, 0.7)).toBe(1500);
  });

  it('lies between the bounds of a uniform distribution, all times equally likely', () => {
    const values = samples({ kind: 'uniform', minMs: 2, maxMs: 6 });
    expect(values[0]).toBeGreaterThanOrEqual(2000);
    expect(values.at(-1)).toBeLessThanOrEqual(6000);
    within(mean(values), 4000, 0.02);
  });

  it('has the given mean and minimum for an exponential distribution', () => {
    const values = samples({ kind: 'exponential', minMs: 1, meanMs: 2 });
    expect(values[0]).toBeGreaterThanOrEqual(1000);
    within(mean(values), 3000, 0.03);
    within(quantile(values, 0.5), 1000 + 2000 * Math.LN2, 0.03);
  });

  it('has the given median and spread for a log-normal distribution', () => {
    const values = samples({ kind: 'logNormal', medianMs: 10, sigma: 0.5 });
    within(quantile(values, 0.5), 10_000, 0.03);
    within(quantile(values, 0.841), 10_000 * Math.exp(0.5), 0.04);
    within(quantile(values, 0.159), 10_000 * Math.exp(-0.5), 0.04);
  });

  it('belongs to one of two modes with the given probability for a bimodal distribution', () => {
    const values = samples({
      kind: 'bimodal',
      fast: { kind: 'uniform', minMs: 1, maxMs: 3 },
      slow: { kind: 'uniform', minMs: 100, maxMs: 300 },
      slowShare: 0.1,
    });
    const fast = values.filter((value) => value <= 3000);
    const slow = values.filter((value) => value >= 100_000);
    expect(fast.length + slow.length).toBe(values.length);
    within(slow.length, 0.1 * values.length, 0.1);
    within(mean(fast), 2000, 0.02);
    within(mean(slow), 200_000, 0.03);
  });

  it.each([
    [0, 1000],
    [1, 9000],
  ])('always belongs to the same mode if the share of the slow one is %d', (slowShare, expected) => {
    const values = samples({
      kind: 'bimodal',
      fast: { kind: 'constant', ms: 1 },
      slow: { kind: 'constant', ms: 9 },
      slowShare,
    });
    expect(new Set(values)).toEqual(new Set([expected]));
  });

  it('is one of the recorded times, all equally likely', () => {
    const values = samples({ kind: 'recorded', ms: [7, 0.5, 7, 1] });
    expect([...new Set(values)]).toEqual([500, 1000, 7000]);
    within(values.filter((value) => value === 7000).length, values.length / 2, 0.03);
  });

  it('is 0 for a log-normal distribution with median 0, however wide its spread', () => {
    const distribution = { kind: 'logNormal', medianMs: 0, sigma: 100 } as const;
    expect(sample(distribution, 0.999999999, 0)).toBe(0);
  });

  it('is always a safe integer of µs and never negative', async () => {
    const unit = fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true });
    const ms = fc.double({ min: -1000, max: 1e12, noNaN: true });
    const distribution = fc.oneof(
      fc.record({ kind: fc.constant('constant' as const), ms }),
      fc.record({ kind: fc.constant('uniform' as const), minMs: ms, maxMs: ms }),
      fc.record({ kind: fc.constant('exponential' as const), minMs: ms, meanMs: ms }),
      fc.record({
        kind: fc.constant('logNormal' as const),
        medianMs: ms,
        sigma: fc.double({ min: 0, max: 100, noNaN: true }),
      }),
    );
    await fc.assert(
      fc.property(distribution, unit, unit, (one, u1, u2) => {
        const value = sample(one, u1, u2);
        expect(Number.isSafeInteger(value)).toBe(true);
        expect(value).toBeGreaterThanOrEqual(0);
      }),
    );
  });
});

describe('a typical time', () => {
  it.each<Distribution>([
    { kind: 'constant', ms: 1.5 },
    { kind: 'uniform', minMs: 2, maxMs: 6 },
    { kind: 'exponential', minMs: 1, meanMs: 2 },
    { kind: 'logNormal', medianMs: 10, sigma: 0.5 },
    { kind: 'recorded', ms: [9, 1, 2, 3, 2] },
  ])('is longer than half of the draws: %j', (distribution) => {
    within(quantile(samples(distribution), 0.5), 1000 * typicalMs(distribution), 0.03);
  });

  it('is that of the more frequent mode', () => {
    const fast: Distribution = { kind: 'constant', ms: 1 };
    const slow: Distribution = { kind: 'constant', ms: 100 };
    const typical = (slowShare: number): number => typicalMs({ kind: 'bimodal', fast, slow, slowShare });
    expect([typical(0.1), typical(0.9)]).toEqual([1, 100]);
  });
});
