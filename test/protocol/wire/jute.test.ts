import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sessionId } from '../../../protocol/ids.ts';
import { JuteReader } from '../../../protocol/wire/jute-reader.ts';
import { EndOfBytes, WireError } from '../../../protocol/wire/wire-error.ts';
import { UNKNOWN_ZXID } from '../../../protocol/zxid.ts';
import { fromHex, toHex, VECTORS, written } from '../../support/protocol/wire.ts';

const reader = (digits: string) => new JuteReader(fromHex(digits));

/** The vectors whose names begin with `kind`: the rest of the name, and the digits. */
const vectorsOf = (kind: string): [string, string][] =>
  [...VECTORS].flatMap(([name, digits]) =>
    name.startsWith(kind) ? [[name.slice(kind.length), digits]] : [],
  );

/** UTF-16 units, four hexadecimal digits each. */
const fromUnits = (digits: string): string =>
  (digits.match(/..../g) ?? []).map((unit) => String.fromCharCode(Number.parseInt(unit, 16))).join('');

describe('a string', () => {
  it.each(vectorsOf('string '))('with the UTF-16 units %s is written like in Java', (units, digits) => {
    expect(toHex(written((to) => to.string(fromUnits(units))))).toBe(digits);
  });

  it.each(vectorsOf('bytes '))('with the bytes %s is read like in Java', (digits, units) => {
    const length = (digits.length / 2).toString(16).padStart(8, '0');
    expect(reader(length + digits).string()).toBe(fromUnits(units));
  });
});

describe('a buffer', () => {
  it.each([
    [null, 'ffffffff'],
    [new Uint8Array(), '00000000'],
    [Uint8Array.of(7, 255), '0000000207ff'],
  ])('%s is written as %s', (data, digits) => {
    expect(toHex(written((to) => to.buffer(data)))).toBe(digits);
    expect(reader(digits).buffer()).toEqual(data);
  });

  it('is a copy, also of a Node buffer', () => {
    const bytes = Buffer.from('0000000107', 'hex');
    const data = new JuteReader(bytes).buffer();
    bytes.fill(0);
    expect(data).toEqual(Uint8Array.of(7));
  });
});

describe('a length', () => {
  it.each(['fffffffe', '80000000', '001fffff', '7fffffff'])('of %s is refused (checkLength)', (digits) => {
    expect(() => reader(digits).string()).toThrow('unreasonable length');
    expect(() => reader(digits).buffer()).toThrow('unreasonable length');
  });

  it('may be twice jute.maxbuffer', () => {
    expect(() => reader('001ffffe').string()).toThrow(EndOfBytes);
  });
});

describe('a long', () => {
  it.each([
    [0, '0000000000000000'],
    [-1, 'ffffffffffffffff'],
    [-(2 ** 32) - 1, 'fffffffeffffffff'],
    [2 ** 52 + 1, '0010000000000001'],
    [UNKNOWN_ZXID, '8000000000000000'],
  ])('%d is written as %s', (value, digits) => {
    expect(toHex(written((to) => to.long(value)))).toBe(digits);
    expect(reader(digits).long()).toBe(value);
  });

  it('is read as the nearest safe integer', () => {
    expect(reader('7fffffffffffffff').long()).toBe(Number.MAX_SAFE_INTEGER);
    expect(reader('8000000000000001').long()).toBe(Number.MIN_SAFE_INTEGER);
  });

  it('keeps its value', async () => {
    await fc.assert(
      fc.property(fc.maxSafeInteger(), (value) => {
        expect(new JuteReader(written((to) => to.long(value))).long()).toBe(value);
      }),
    );
  });
});

describe('a session id', () => {
  it.each([
    ['0x0', '0000000000000000'],
    ['0x8100000000000007', '8100000000000007'],
    ['0x100000000', '0000000100000000'],
    ['0xffffffff', '00000000ffffffff'],
  ])('%s is written as %s', (id, digits) => {
    expect(toHex(written((to) => to.sessionId(sessionId(id))))).toBe(digits);
    expect(reader(digits).sessionId()).toBe(id);
  });
});

describe('a reader', () => {
  it('refuses to read more bytes than there are', () => {
    for (const read of ['boolean', 'int', 'long', 'sessionId', 'string', 'buffer'] as const) {
      expect(() => reader('')[read]()).toThrow(EndOfBytes);
    }
    expect(() => reader('000000').int()).toThrow(WireError);
    expect(() => reader('00000002 2f'.replace(' ', '')).string()).toThrow(EndOfBytes);
  });
});
