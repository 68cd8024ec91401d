import { defined } from '../../../protocol/assert.ts';
import { median } from '../../../sim/kernel/quantile.ts';
import type { Figure } from './figures.ts';

/** The figures of two processes that ran one after the other. */
export interface Pair {
  readonly baseline: readonly Figure[];
  readonly today: readonly Figure[];
}

/**
 * For each figure its title, the two medians, and how many times as fast today's code is: the median over the pairs,
 * with the least and the most. A machine that gets slower for a while affects both processes of a pair.
 */
export function compare(pairs: readonly Pair[]): readonly (readonly string[])[] {
  return defined(pairs[0], 'a pair').today.map(({ title, better }, index) => {
    const valueIn = (figures: readonly Figure[]): number => defined(figures[index], title).value;
    const values = pairs.map(({ baseline, today }) => ({ before: valueIn(baseline), now: valueIn(today) }));
    const medians = [median(values.map(({ before }) => before)), median(values.map(({ now }) => now))];
    const cells = [title, ...medians.map(figureText)];
    if (better === undefined) return cells;
    const ratios = values.map(({ before, now }) => (better === 'more' ? now / before : before / now));
    const range = `${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)}`;
    return [...cells, median(ratios).toFixed(2), range];
  });
}

export const figureText = (value: number): string =>
  value.toLocaleString('en-US', { maximumSignificantDigits: 3 });
