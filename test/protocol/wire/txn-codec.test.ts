import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { lengthOf } from '../../../protocol/wire/codec.ts';
import { txn } from '../../../protocol/wire/txn-codec.ts';
import { WireError } from '../../../protocol/wire/wire-error.ts';
import { similarTo } from '../../support/protocol/similar-to.ts';
import { sampleTxns } from '../../support/protocol/wire-samples.ts';
import { decode, encode, fromHex, toHex, vector } from '../../support/protocol/wire.ts';

describe('a txn', () => {
  it.each(Object.entries(sampleTxns))('%s has the bytes of ZooKeeper', (type, value) => {
    const digits = vector(`txn ${type}`);
    expect(toHex(encode(txn, value))).toBe(digits);
    expect(decode(txn, fromHex(digits))).toEqual(value);
  });

  it.each(Object.entries(sampleTxns))(
    '%s is read as it was written, and has the predicted length',
    async (_, value) => {
      await fc.assert(
        fc.property(similarTo(value), (similar) => {
          const sent = { ...similar, digest: value.digest };
          const bytes = encode(txn, sent);
          expect(decode(txn, bytes)).toEqual(sent);
          expect(lengthOf(txn, sent)).toBe(bytes.length);
        }),
      );
    },
  );

  const withDigest = (digits: string): number | undefined =>
    decode(txn, fromHex(vector('txn delete').slice(0, -24) + digits)).digest;

  it('has the lower 52 bits of the digest of ZooKeeper', () => {
    expect(withDigest('00000002fff0000000000007')).toBe(7);
    expect(withDigest('00000002000fffffffffffff')).toBe(2 ** 52 - 1);
  });

  it('has no digest if ZooKeeper has computed it in another way', () => {
    expect(withDigest('000000010000000000000007')).toBeUndefined();
    expect(withDigest('')).toBeUndefined();
  });

  it.each([
    ['only a digest', '000000020000000000000007', [], 7],
    ['a path as long as a digest', '00000001000000042f616263', ['/abc'], undefined],
  ])('that closes a session may have %s', (_, digits, paths, digest) => {
    const read = decode(txn, fromHex(vector('txn closeSession').slice(0, 64) + digits));
    expect([read.body, read.digest]).toEqual([{ type: 'closeSession', paths }, digest]);
  });

  it('in a multi must fit into its buffer', () => {
    const tooShort = vector('txn multi').replace('0000000d0000000a', '0000000d00000006');
    expect(() => decode(txn, fromHex(tooShort))).toThrow(
      new WireError('a buffer is too short for its content'),
    );
  });
});
