import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Txn } from '../../../protocol/database/txn.ts';
import { sessionId } from '../../../protocol/ids.ts';
import { pack, unpack } from '../../../protocol/storage/packed-txns.ts';
import { appended, type OwnRecords } from '../../../protocol/storage/records.ts';
import { makeZxid } from '../../../protocol/zxid.ts';

const txnOf = (n: number): Txn => ({
  zxid: makeZxid(1 + Math.floor(n / 1100), 1 + (n % 1100)),
  sessionId: sessionId('0x1'),
  cxid: n,
  time: 1_700_000_000_000 + 10 * n,
  body: { type: 'setData', path: '/a', data: new TextEncoder().encode(String(n)), version: n },
  digest: (n * 0x1234_5678_9ab) % 2 ** 53,
});

/** Whatever a field of some txn may be. Neighbours often have the same names and close numbers. */
const { value } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom(undefined, null, true, false, -0, 0, 1, 2 ** 24 + 1, 2 ** 53),
    fc.oneof(fc.integer({ min: -200, max: 200 }), fc.maxSafeInteger(), fc.double()),
    fc.oneof(fc.string(), fc.uint8Array({ maxLength: 80, size: 'max' })),
    fc.array(tie('value'), { maxLength: 3 }),
    fc.dictionary(fc.constantFrom('a', 'b', 'length'), tie('value'), { noNullPrototype: true }),
  ),
}));

describe('packed txns', () => {
  it('are equal to the txns when they are unpacked', async () => {
    await fc.assert(
      fc.property(fc.array(value), (bodies) => {
        const txns = bodies.map((body, n) => ({ ...txnOf(n), body }) as unknown as Txn);
        expect(unpack(pack(txns))).toStrictEqual(txns);
      }),
    );
  });

  it('take less than 30 bytes for a setData with a number', () => {
    const txns = Array.from({ length: 256 }, (_, n) => txnOf(100_000 + n));
    expect(pack(txns).bytes.length / txns.length).toBeLessThan(30);
  });
});

describe('the records of a long file', () => {
  const txns = Array.from({ length: 1500 }, (_, n) => txnOf(n));
  const fileOf = (all: readonly Txn[], first: OwnRecords = []): OwnRecords => all.reduce(appended, first);
  const cxids = (all: Iterable<Txn>): string => Array.from(all, ({ cxid }) => cxid).join();
  const PLACES = [0, 1, 254, 255, 256, 1099, 1100, 1354, 1355, 1499, 1500];

  it('keep only the newest txns as objects', () => {
    const file = fileOf(txns);
    expect(file.at(-1)).toBe(txns.at(-1));
    expect(file.at(5)).not.toBe(txns[5]);
  });

  it('are read like an array', () => {
    const file = fileOf(txns);
    for (const place of [...PLACES, -1, -1500, -1501]) expect(file.at(place)).toEqual(txns.at(place));
    expect(file.map(({ zxid }) => zxid)).toEqual(txns.map(({ zxid }) => zxid));
    expect(file.filter(({ cxid }) => cxid % 500 === 7)).toEqual([txns[7], txns[507], txns[1007]]);
    expect([300, 1500].map((n) => file.some(({ cxid }) => cxid === n))).toEqual([true, false]);
  });

  it.each(PLACES)('can be copied up to txn %i, and the copy grows on its own', (until) => {
    const file = fileOf(txns);
    const copy = file.slice(0, until);
    expect([copy.length, cxids(copy)]).toEqual([until, cxids(txns.slice(0, until))]);
    expect(cxids(fileOf(txns.slice(until), copy))).toBe(cxids(txns));
    expect(cxids(file)).toBe(cxids(txns));
  });

  it('are not mixed up with those of a server that has other txns in the same block', () => {
    const others = txns.map((txn) => (txn.cxid === 300 ? { ...txn, cxid: -1 } : txn));
    expect([txns, others].map((all) => fileOf(all).at(300)?.cxid)).toEqual([300, -1]);
  });
});
