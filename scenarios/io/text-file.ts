export type Mistake = [message: string, expected: string];

/** A megabyte of YAML takes seconds to parse. */
const MAX_MIB = 1;

const MIB = 1024 * 1024;
export const MAX_CHARACTERS = MAX_MIB * MIB;
/** The limit counts characters, and no character has more than four bytes. */
export const MAX_BYTES = 4 * MAX_CHARACTERS;

/** `size` is undefined for a pipe or a device. */
export const tooLarge = (size: number | undefined): Mistake => [
  `the file is too large: ${size === undefined ? `more than ${MAX_BYTES / MIB}` : Math.ceil(size / MIB)} MiB`,
  `a file of at most ${MAX_MIB} MiB`,
];

/** Why a file is not worth parsing. Undefined if it may be a scenario or a zoo.cfg. */
export function whyNoText(text: string): Mistake | undefined {
  if (text.length > MAX_CHARACTERS) return tooLarge(text.length);
  if (/^.{0,4}(?:\0{1,3}[^\0]){4}/s.test(text))
    return [
      'the file has zero bytes, as in UTF-32, or in UTF-16 without a byte order mark',
      'UTF-8, which editors offer when they save a file',
    ];
  if (/[\x00-\x08\x0e-\x1f]/.test(text)) return ['this is not a text file', 'text'];
  return undefined;
}

/** Stands in a text for a byte that its encoding does not allow. No valid file has it, for it is half of a pair. */
export const INVALID_BYTE = '\udcfd';
export const NOT_UTF_8: Mistake = [
  'this byte is not valid UTF-8',
  'UTF-8; choose it when you save the file, or convert the file, as with `iconv -f WINDOWS-1252 -t UTF-8`',
];

/** The offset of the first invalid byte, or −1. */
export const invalidByteIn = (text: string): number => text.search(new RegExp(INVALID_BYTE, 'u'));

export const TEMPLATE = 'this is a template that nobody has filled in';

/** Blanks that are not those of ASCII, and characters without a width. They come with text from web pages. */
export const INVISIBLE = /[\u00a0\u2000-\u200d\u202f\u2060\u3000\ufeff]/;

/** The code point of a character, such as `U+00A0`. */
export const codeOf = (char: string): string =>
  `U+${(char.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`;
