import * as fc from 'fast-check';
import stringWidth from 'string-width';
import { describe, expect, it } from 'vitest';
import {
  displayWidth,
  pad,
  padStart,
  printable,
  truncate,
  wrap,
} from '../../../../reports/text/layout/display-width.ts';

describe('the width of a text', () => {
  it.each([
    ['', 0],
    ['master01', 8],
    ['集群', 4],
    ['한글', 4],
    ['ｆｕｌｌ', 8],
    ['e\u0301', 1],
    ['✔ │ ━', 5],
    ['🚀', 2],
    ['👩‍🚀', 2],
  ])('of "%s" is %i', (text, width) => {
    expect(displayWidth(text)).toBe(width);
  });

  it('is that of string-width for each letter and symbol', () => {
    const characters = Array.from({ length: 0x2800 }, (_, code) => String.fromCodePoint(code));
    expect(characters.filter((one) => displayWidth(one) !== stringWidth(one))).toEqual([]);
  });
});

describe('a text in a column', () => {
  it('is cut with an ellipsis, but not within a wide character', () => {
    expect(truncate('master01', 8)).toBe('master01');
    expect(truncate('master01', 5)).toBe('mast…');
    expect(truncate('集群集群', 6)).toBe('集群…');
  });

  it('is filled according to its columns, not its characters', () => {
    expect(pad('集群', 6)).toBe('集群  ');
    expect(padStart('集群', 6)).toBe('  集群');
    expect(pad('x', 3, '░')).toBe('x░░');
  });

  it('is wrapped at blanks, and within a word only if it is too long', () => {
    expect(wrap('the leader closed the connection', 12)).toEqual(['the leader', 'closed the', 'connection']);
    expect(wrap('0x100000001', 6)).toEqual(['0x1000', '00001']);
    expect(wrap('集群中的领导者', 6)).toEqual(['集群中', '的领导', '者']);
    expect(wrap('', 6)).toEqual(['']);
    expect(wrap('s100', -5)).toEqual(['s1', '00']);
    expect(wrap('ᄀᄀᄀa', 2)).toEqual(['ᄀᄀᄀ', 'a']);
  });

  it('loses its control characters', () => {
    expect(printable('a\u001b[31mb\nc')).toBe('a [31mb c');
  });

  const text = fc.string({
    unit: fc.constantFrom('a', 'b', ' ', '集', '🚀', 'e\u0301', '\n'),
    maxLength: 60,
    size: 'max',
  });

  it('keeps all characters except blanks when it is wrapped, and is not too wide', async () => {
    await fc.assert(
      fc.property(text, fc.integer({ min: 2, max: 20 }), (words, width) => {
        const lines = wrap(words, width);
        for (const line of lines) expect(displayWidth(line)).toBeLessThanOrEqual(width);
        expect(lines.join('').replace(/\s/g, '').normalize()).toBe(words.replace(/\s/g, '').normalize());
      }),
    );
  });

  it('is exactly as wide as requested after it was cut and filled', async () => {
    await fc.assert(
      fc.property(text, fc.integer({ min: 2, max: 20 }), (words, width) => {
        expect(displayWidth(pad(truncate(printable(words), width), width))).toBe(width);
      }),
    );
  });
});

describe('a very long word', () => {
  it('is cut into full lines, and never inside a character', () => {
    const lines = wrap('あ👨‍👩‍👧é'.repeat(180), 100);
    expect(lines).toEqual(Array.from({ length: 9 }, () => 'あ👨‍👩‍👧é'.repeat(20)));
  });

  it('loses its middle if it fills many lines, and shows that', () => {
    expect(wrap(`<${'あ'.repeat(200_000)}>`, 100).join('')).toMatch(/^<あ{999} ?… ?あ{499}>$/);
  });
});
