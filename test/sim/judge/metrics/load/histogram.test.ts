import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { micros } from '../../../../../sim/kernel/time.ts';
import { Histogram } from '../../../../../sim/judge/metrics/load/latency.ts';

const filled = (values: readonly number[]): Histogram => {
  const histogram = new Histogram();
  for (const value of values) histogram.add(micros(value));
  return histogram;
};

describe('a quantile of a histogram', () => {
  it.each([
    [[], 0.5, 0],
    [[7], 0.5, 7],
    [[0, 0, 0, 5], 0.5, 0],
    [[1, 2, 3, 4], 0.5, 2],
    [[1, 2, 3, 4], 1, 4],
    [[1, 2, 3, 200], 0.99, 200],
  ])('of %j at %d is %d', (values, share, expected) => {
    expect(filled(values).quantile(share)).toBe(expected);
  });

  it('is never below the exact value, and less than 0.8 % above it', async () => {
    const value = fc.oneof(fc.nat(), fc.maxSafeNat(), fc.nat(1000));
    const share = fc.double({ min: 0.001, max: 1, noNaN: true });
    await fc.assert(
      fc.property(fc.array(value, { minLength: 1 }), share, (values, wanted) => {
        const exact = values.toSorted((a, b) => a - b)[Math.ceil(wanted * values.length) - 1] ?? NaN;
        const seen = filled(values).quantile(wanted);
        expect(seen).toBeGreaterThanOrEqual(exact);
        expect(seen - exact).toBeLessThanOrEqual(0.008 * exact);
      }),
    );
  });
});
