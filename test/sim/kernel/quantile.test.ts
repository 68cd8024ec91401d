import { expect, it } from 'vitest';
import { median, quantile } from '../../../sim/kernel/quantile.ts';

it('takes the lower of two middle values as the median, and sorts by size', () => {
  expect([median([30, 4, 100, 9]), median([30, 4, 100]), median([])]).toEqual([9, 30, 0]);
});

it('has the least value, the 19th of 20 and the greatest at 0, 95 and 100 %', () => {
  const values = Array.from({ length: 20 }, (_, index) => 20 - index);
  expect([0, 0.95, 1].map((share) => quantile(values, share))).toEqual([1, 19, 20]);
});
