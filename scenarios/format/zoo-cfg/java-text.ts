/** How Java reads and reports the values of a file. */
import { isomorphicDecode } from '@exodus/bytes/encoding-lite.js';
import { orElse } from '../../../sim/kernel/errors.ts';
import { codeOf, INVISIBLE, type Mistake, TEMPLATE, whyNoText } from '../../io/text-file.ts';

/** The content of a file. A text that does not come from a disk has no `bytes`, and stands for its UTF-8. */
export interface JavaFile {
  readonly text: string;
  readonly bytes?: Uint8Array;
}

const STRICT_UTF_8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/**
 * Properties.load reads ISO-8859-1, in which each byte is a character, also that of a byte order mark. Valid UTF-8
 * keeps its own characters here, so that messages can name them; `asJavaReads` gives those of Java.
 */
export function javaTextOf({ text, bytes }: JavaFile): { readonly text: string; readonly isLatin: boolean } {
  if (bytes === undefined) return { text, isLatin: false };
  const utf8 = orElse(undefined, () => STRICT_UTF_8.decode(bytes));
  return {
    text: utf8 ?? isomorphicDecode(bytes).replace(/^\xef\xbb\xbf/, '\ufeff'),
    isLatin: utf8 === undefined,
  };
}

/** Why ZooKeeper cannot use the file at all, if so. */
export function whyJavaCannotRead(file: JavaFile): Mistake | undefined {
  const { text } = javaTextOf(file);
  return /^(?:\xff\xfe|\xfe\xff)/.test(text)
    ? ['the file is in UTF-16, which ZooKeeper does not read', 'ASCII, or UTF-8 without a byte order mark']
    : whyNoText(text);
}

const BITS_OF_INT = 32;
const BITS_OF_LONG = 64;

/** Integer.parseInt. Like Long.parseLong, it accepts no blanks, no fraction and no other base. */
export const parseJavaInt = (text: string): number | undefined => parse(text, BITS_OF_INT);

/** Long.parseLong. Above 2^53 the result is not exact. */
export const parseJavaLong = (text: string): number | undefined => parse(text, BITS_OF_LONG);

/** Integer.getInteger and Long.getLong also take hexadecimal and octal numbers. */
function inDecimal(text: string): string {
  const [, sign = '', hex, octal] = /^([+-]?)(?:(?:0x|#)([0-9a-f]+)|0([0-7]+))$/i.exec(text) ?? [];
  if (hex !== undefined) return `${sign}${BigInt(`0x${hex}`)}`;
  if (octal !== undefined) return `${sign}${BigInt(`0o${octal}`)}`;
  return /^[+-]?0./.test(text) ? '' : text;
}

export const NUMBER_READERS = {
  parseInt: parseJavaInt,
  parseLong: parseJavaLong,
  getInteger: (text: string): number | undefined => parseJavaInt(inDecimal(text)),
  getLong: (text: string): number | undefined => parseJavaLong(inDecimal(text)),
};

function parse(text: string, bits: number): number | undefined {
  if (!/^[+-]?[0-9]+$/.test(text)) return undefined;
  const value = BigInt(text.replace('+', ''));
  return value === BigInt.asIntN(bits, value) ? Number(value) : undefined;
}

export function parsePort(text: string): number | undefined {
  const port = parseJavaInt(text);
  return port !== undefined && port >= 0 && port <= 65_535 ? port : undefined;
}

/** Java's String.trim, which removes only ASCII blanks and control characters, and keeps non-breaking spaces. */
export const javaTrim = (text: string): string => text.replace(/^[\0- ]+|(?<![\0- ])[\0- ]+$/g, '');

/** Java reads the bytes of a file as Latin-1, so `é` becomes `Ã©` in its messages. */
export const asJavaReads = (text: string): string =>
  text.replace(/[^\0-\x7f]/gu, (char) => String.fromCharCode(...new TextEncoder().encode(char)));

export const numberError = (text: string): string => `NumberFormatException: For input string: "${text}"`;

/** Quotes a key for a message, and names an invisible character in it. */
export function quotedKey(key: string): string {
  const [char] = INVISIBLE.exec(key) ?? [];
  return char === undefined ? `\`${key}\`` : `\`${key}\` (with the invisible character ${codeOf(char)})`;
}

export const hasPlaceholder = (value: string): boolean =>
  /\{\{|\}\}|\$\{?[A-Za-z_]|%[A-Za-z_]+%|<[^<]+>|@[A-Za-z_]+@/.test(value);

/** Explains a common mistake in a value, such as a placeholder, a trailing comment, quotes or a unit. */
export function mistakeIn(value: string, takesUnits = false): string | undefined {
  if (hasPlaceholder(value)) return TEMPLATE;
  if (/[#!;]/.test(value)) return 'a comment needs a line of its own: here it is a part of the value';
  if (/["'`‘’“”„]/.test(value)) return 'the quotes are a part of the value';
  const [odd] = /[^\x20-\x7e]/u.exec(value) ?? [];
  if (odd !== undefined && !/\p{L}/u.test(odd))
    return `the value has an invisible or unusual character, ${codeOf(odd)}`;
  if (!takesUnits && /^\d+ ?[A-Za-z]+$/.test(value)) return 'ZooKeeper takes no units here';
  return undefined;
}

/** `mistakeIn` for a path. Java's Properties has already dropped single backslashes, or taken them for escapes. */
export const mistakeInPath = (path: string): string | undefined =>
  /^[A-Za-z]:[^\\/]/.test(path) ? 'a backslash in a path must be written twice, or as `/`' : mistakeIn(path);

export function endsInOddBackslashes(content: string): boolean {
  let backslashes = 0;
  while (content.at(-1 - backslashes) === '\\') backslashes++;
  return backslashes % 2 === 1;
}
