import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { InternedArrays } from '../../../../../../sim/judge/checkers/promises/linearizability/trees.ts';

const SIZE = 13;
const writes = fc.array(fc.tuple(fc.nat(SIZE - 1), fc.nat(3)), { maxLength: 30 });

/** Applies the writes to an interned array of zeros and to an ordinary one. */
function write(arrays: InternedArrays, all: readonly (readonly [number, number])[]) {
  const plain = Array.from({ length: SIZE }, () => 0);
  let interned = 0;
  for (const [index, value] of all) {
    interned = arrays.with(interned, index, value);
    plain[index] = value;
  }
  return { interned, plain };
}

describe('interned arrays', () => {
  it('contain the last value that was written at each index', async () => {
    await fc.assert(
      fc.property(writes, (all) => {
        const arrays = new InternedArrays(SIZE);
        const { interned, plain } = write(arrays, all);
        expect(plain.map((_, index) => arrays.get(interned, index))).toEqual(plain);
      }),
    );
  });

  it('have the same id if and only if they are equal', async () => {
    await fc.assert(
      fc.property(writes, writes, (some, others) => {
        const arrays = new InternedArrays(SIZE);
        const one = write(arrays, some);
        const other = write(arrays, others);
        const isEqual = one.plain.every((value, index) => value === other.plain[index]);
        expect(one.interned === other.interned).toBe(isEqual);
      }),
    );
  });

  it('do not change when another array is derived from them', () => {
    const arrays = new InternedArrays(SIZE);
    const before = arrays.with(0, 5, 7);
    const after = arrays.with(before, 5, 8);
    expect([arrays.get(before, 5), arrays.get(after, 5)]).toEqual([7, 8]);
    expect(arrays.with(after, 5, 0)).toBe(0);
  });
});
