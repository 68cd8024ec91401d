import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ByteQueue } from '../../../protocol/wire/byte-queue.ts';
import {
  connectRequest,
  connectResponse,
  readReply,
  replyLength,
  requestPacket,
  writeReply,
  type ReplyPacket,
} from '../../../protocol/wire/client-codec.ts';
import { lengthOf, type Codec } from '../../../protocol/wire/codec.ts';
import { readInitialMessage, readNotification } from '../../../protocol/wire/election-codec.ts';
import { takeFrame } from '../../../protocol/wire/frames.ts';
import { JuteReader } from '../../../protocol/wire/jute-reader.ts';
import type { AnyRequest } from '../../../protocol/wire/sasl.ts';
import { readQuorumPacket } from '../../../protocol/wire/quorum-codec.ts';
import { readSnapshotFile } from '../../../protocol/wire/snapshot-codec.ts';
import { txn } from '../../../protocol/wire/txn-codec.ts';
import { WireError } from '../../../protocol/wire/wire-error.ts';
import { makeZxid } from '../../../protocol/zxid.ts';
import { similarTo } from '../../support/protocol/similar-to.ts';
import { sampleReplies, sampleRequests } from '../../support/protocol/wire-samples.ts';
import { decode, encode, fromHex, VECTORS, written } from '../../support/protocol/wire.ts';
import { readLogFile } from '../../support/protocol/file-writers.ts';

async function expectRoundTrip<T>(codec: Codec<T>, values: fc.Arbitrary<T>): Promise<void> {
  await fc.assert(
    fc.property(values, (value) => {
      const bytes = encode(codec, value);
      expect(decode(codec, bytes)).toEqual(value);
      expect(lengthOf(codec, value)).toBe(bytes.length);
    }),
  );
}

describe('what is read is what was written, and has the predicted length:', () => {
  it.each(Object.entries(sampleRequests))('%s', async (_, body) => {
    await expectRoundTrip(requestPacket, similarTo({ type: 'request' as const, xid: 1, body }));
  });

  it.each(Object.entries(sampleReplies))('the reply to %s', async (op, body) => {
    const sample: ReplyPacket = { type: 'reply', xid: 1, zxid: makeZxid(1, 1), err: 0, body };
    await fc.assert(
      fc.property(similarTo(sample), (reply) => {
        const packet = { ...reply, xid: 1, err: 0 };
        const bytes = written((to) => writeReply(to, packet));
        expect(readReply(new JuteReader(bytes), () => op as AnyRequest['op'])).toEqual(packet);
        expect(replyLength(packet)).toBe(bytes.length);
      }),
    );
  });
});

const int = fc.oneof(
  fc.constantFrom(-1, -2, -(2 ** 31), 2 ** 31 - 1, 0x1ffffe, 0xfffff, 14, 22),
  fc.integer(),
);
const edits = fc.array(fc.record({ at: fc.nat(150), int }), { maxLength: 3 });

/** Packets of ZooKeeper that are cut off, or in which some ints are replaced. */
const damaged = fc
  .record({ digits: fc.constantFrom(...VECTORS.values()), edits, length: fc.nat(300) })
  .map(({ digits, edits, length }) => {
    const bytes = fromHex(digits);
    const view = new DataView(bytes.buffer);
    for (const { at, int } of edits) if (at + 4 <= bytes.length) view.setInt32(at, int);
    return bytes.subarray(0, length);
  });
const anyBytes = fc.oneof({ weight: 9, arbitrary: damaged }, { weight: 1, arbitrary: fc.uint8Array() });

describe('whatever a peer sends,', () => {
  it('reading it ends with a packet or a WireError', async () => {
    const operations = Object.keys(sampleReplies) as AnyRequest['op'][];
    const readers: ((from: JuteReader) => unknown)[] = [
      connectRequest.read,
      connectResponse.read,
      requestPacket.read,
      readInitialMessage,
      readQuorumPacket,
      txn.read,
      ...operations.map((op) => (from: JuteReader) => readReply(from, () => op)),
    ];
    const readersOfBytes: ((bytes: Uint8Array) => unknown)[] = [
      readNotification,
      readLogFile,
      (bytes) => readSnapshotFile(bytes, makeZxid(1, 1)),
      ...readers.map((read) => (bytes: Uint8Array) => read(new JuteReader(bytes))),
    ];
    await fc.assert(
      fc.property(fc.constantFrom(...readersOfBytes), anyBytes, (read, bytes) => {
        try {
          read(bytes);
        } catch (error) {
          if (!(error instanceof WireError)) throw error;
        }
      }),
      { numRuns: 10_000 },
    );
  });

  it('a request with a header has an answer', async () => {
    await fc.assert(
      fc.property(anyBytes, (body) => {
        const bytes = Uint8Array.of(0, 0, 0, 1, ...body, 0, 0, 0, 0);
        expect(decode(requestPacket, bytes).xid).toBe(1);
      }),
      { numRuns: 3000 },
    );
  });

  it('an announced length takes no memory before the bytes arrive', () => {
    const before = process.memoryUsage().arrayBuffers;
    const held: unknown[] = [];
    for (let i = 0; i < 1000; i++) {
      const queue = new ByteQueue();
      queue.push(fromHex('000fffff00'));
      queue.push(fromHex('00'));
      held.push(queue, takeFrame(queue));
      expect(() => new JuteReader(fromHex('001ffffe00')).buffer()).toThrow(WireError);
    }
    expect(held).toHaveLength(2000);
    expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(10e6);
  });
});
