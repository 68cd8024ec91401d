import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  minimizeList,
  minimizeNumber,
  minimizeTime,
  roundNumber,
} from '../../../../scenarios/fuzz/shrink/minimize.ts';

describe('minimizeList', () => {
  it('finds the items that matter, in their order', async () => {
    await fc.assert(
      fc.property(fc.uniqueArray(fc.nat(200), { maxLength: 60 }), fc.nat(4), (items, count) => {
        const needed = items.slice(0, count * 3).filter((_, index) => index % 3 === 0);
        const left = minimizeList(items, (some) => needed.every((item) => some.includes(item)));
        expect(left).toEqual(needed);
      }),
    );
  });

  it('needs few attempts if only one item matters', () => {
    let attempts = 0;
    const items = Array.from({ length: 64 }, (_, index) => index);
    minimizeList(items, (left) => {
      attempts++;
      return left.includes(17);
    });
    expect(attempts).toBeLessThan(20);
  });

  it('keeps all items if all matter', () => {
    expect(minimizeList([1, 2, 3], (left) => left.length === 3)).toEqual([1, 2, 3]);
  });
});

describe('minimizeNumber', () => {
  it('finds the smallest failing value if all larger ones fail', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 100_000 }), fc.nat(50_000), (edge, more) => {
        expect(minimizeNumber(edge + more, 0, (value) => value >= edge)).toBe(edge);
      }),
    );
  });

  it('returns only values that failed', () => {
    const fails = (value: number): boolean => value % 7 === 3;
    expect(fails(minimizeNumber(94_363, 0, fails))).toBe(true);
  });
});

describe('roundNumber', () => {
  it.each([
    [12_345, () => true, 10_000],
    [12_345, (ms: number) => ms > 12_340 && ms < 12_400, 12_350],
    [12_345, () => false, 12_345],
    [500, () => true, 0],
  ] as const)('%i may become', (ms, fails, rounder) => {
    expect(roundNumber(ms, fails)).toBe(rounder);
  });
});

describe('A time is shortened', () => {
  it.each([
    [9_193, 0, 1],
    [9_193, 1_448, 1_500],
    [9_193, 7_001, 9_193],
    [600_000, 40, 100],
  ])(
    'from %i ms, if it has to be %i ms at least, to %i ms in six attempts at most',
    (ms, needed, shortest) => {
      const tried: number[] = [];
      expect(minimizeTime(ms, 1, (shorter) => tried.push(shorter) > 0 && shorter >= needed)).toBe(shortest);
      expect(tried.length).toBeLessThanOrEqual(6);
    },
  );
});
