import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeText, pieceDecoder } from '../../../scenarios/io/decode-text.ts';
import { invalidByteIn } from '../../../scenarios/io/text-file.ts';

const ENCODERS = Object.entries({
  'UTF-8': (text: string) => Buffer.from(text),
  'UTF-8 with a mark': (text: string) => Buffer.from(`\ufeff${text}`),
  'UTF-16LE with a mark': (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  'UTF-16BE with a mark': (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
});

const texts = fc.string({ unit: 'grapheme' }).map((text) => `description: ${text}`);

function inPieces(bytes: Uint8Array, size: number): string {
  const decode = pieceDecoder(bytes);
  let text = '';
  for (let start = 0; start < bytes.length; start += size)
    text += decode(bytes.subarray(start, start + size));
  return text + decode();
}

describe('the bytes of a file', () => {
  it.each(ENCODERS)('in %s give its text, whole and in pieces', async (_, encode) => {
    await fc.assert(
      fc.property(texts, fc.integer({ min: 1, max: 9 }), (text, size) => {
        expect([decodeText(encode(text)), inPieces(encode(text), size)]).toEqual([text, text]);
      }),
    );
  });

  it('that are not UTF-8 are marked where they stand', () => {
    expect(invalidByteIn(decodeText(Buffer.from('M\xfcller', 'latin1')))).toBe(1);
  });

  it.each(ENCODERS)(
    'in %s are not marked for a replacement character, or for a pair that has the mark',
    (_, encode) => {
      expect(invalidByteIn(decodeText(encode('\ufffd \u{1f4fd}')))).toBe(-1);
    },
  );

  it('give some text, whatever they are', async () => {
    await fc.assert(
      fc.property(fc.uint8Array(), (bytes) => {
        expect(decodeText(bytes).length).toBeLessThanOrEqual(bytes.length);
        expect(inPieces(bytes, 3).length).toBeLessThanOrEqual(bytes.length);
      }),
    );
  });
});
