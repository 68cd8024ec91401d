import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ByteQueue } from '../../../protocol/wire/byte-queue.ts';
import { takeFourLetterWord, takeFrame } from '../../../protocol/wire/frames.ts';
import { JuteWriter } from '../../../protocol/wire/jute-writer.ts';
import { WireError } from '../../../protocol/wire/wire-error.ts';
import { bytes } from '../../support/protocol/tree.ts';
import { fromHex, toHex } from '../../support/protocol/wire.ts';

function queueOf(...chunks: Uint8Array[]): ByteQueue {
  const queue = new ByteQueue();
  for (const chunk of chunks) queue.push(chunk);
  return queue;
}

/** All frames that have arrived. */
function framesOf(queue: ByteQueue): string[] {
  const frames = [];
  for (let frame = takeFrame(queue); frame !== undefined; frame = takeFrame(queue)) frames.push(toHex(frame));
  return frames;
}

describe('frames', () => {
  it('are the same in whatever pieces they arrive', async () => {
    const frames = fc.array(fc.uint8Array({ maxLength: 40 }), { maxLength: 8 });
    const cuts = fc.array(fc.integer({ min: 1, max: 30 }), { minLength: 1 });
    await fc.assert(
      fc.property(frames, cuts, (sent, lengths) => {
        const to = new JuteWriter();
        for (const frame of sent) to.withLength(() => to.bytes(frame));
        const stream = to.take();
        const queue = new ByteQueue();
        const received = [];
        for (let at = 0, cut = 0; at < stream.length; cut++) {
          const end = at + (lengths[cut % lengths.length] ?? 1);
          queue.push(stream.slice(at, end));
          received.push(...framesOf(queue));
          at = end;
        }
        expect(received).toEqual(sent.map(toHex));
        expect(queue.unread).toHaveLength(0);
      }),
    );
  });

  it('stay valid when more bytes arrive', () => {
    const queue = queueOf(fromHex('00000001'), fromHex('0700000002'), fromHex('08'));
    const first = takeFrame(queue);
    queue.push(fromHex('09'));
    expect(takeFrame(queue)).toEqual(Uint8Array.of(8, 9));
    expect(first).toEqual(Uint8Array.of(7));
  });

  it.each(['ffffffff', '80000000', '00100000', '7fffffff'])('cannot have the length %s', (length) => {
    expect(() => takeFrame(queueOf(fromHex(length)))).toThrow(WireError);
  });

  it('may be as long as jute.maxbuffer', () => {
    const queue = queueOf(fromHex('000fffff'), new Uint8Array(0xfffff));
    expect(takeFrame(queue)).toHaveLength(0xfffff);
    expect(() => takeFrame(queueOf(fromHex('00000009')), 8)).toThrow(WireError);
  });
});

describe('a four-letter word', () => {
  it('is recognized as soon as it is complete', () => {
    const queue = queueOf(bytes('ruo'));
    expect(takeFourLetterWord(queue)).toBeUndefined();
    queue.push(bytes('k\n'));
    expect(takeFourLetterWord(queue)).toBe('ruok');
    expect(queue.unread).toEqual(bytes('\n'));
  });

  it('is no other text, and no frame', () => {
    expect(takeFourLetterWord(queueOf(bytes('okru')))).toBeUndefined();
    expect(takeFourLetterWord(queueOf(fromHex('0000002d')))).toBeUndefined();
  });
});
