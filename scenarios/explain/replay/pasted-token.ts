/** Finds a token in what people paste from a log or a mail. */
import { stripVTControlCharacters } from 'node:util';
import { unpackToken } from './token.ts';

/** CI systems put one before each line, also before the second half of a wrapped one. */
const TIME_STAMP = /^\[?(\d{4}-\d\d-\d\d(T\S*)?|\d\d:\d\d:\d\d\S*)$/;
/** Quotes, brackets and full stops around a token, and the variable to which a command assigns it. */
const WRAPPING = /^(\w+=)?['"`“‘(<]*|['"`”’)>.,;&]+$/g;
/** The packed part of a token, perhaps cut off, shortened with `…`, or without its seed. */
const PACKED = /:z[\w-]*(…|\.\.\.)|:z[\w-]{12}|(^|[:\s])[a-z][\w-]{80}/;
/** The checksum leaves out the scenario, so what stands before a token would pass for a part of its path. */
const NOT_ALONE = /^[\s\p{Cc}'"`“‘(<]|\breplay\s|\d:\d\d:\S*\s|^\w+=/u;
/** A longer text has been wrapped into more lines than this only if it is no token. */
const MAX_WORDS = 200;

/** Whether the text is meant to be a token, although it may be damaged. */
export const resemblesToken = (text: string): boolean =>
  PACKED.test(text) && !/\.(ya?ml|json|tape)$/.test(text);

/** The token in the text, or the text itself if it has none. The checksum tells which words belong to the token. */
export function pastedToken(text: string): string {
  // The path of a scenario may have blanks, so a token that stands alone is taken whole.
  if (!NOT_ALONE.test(text) && unpackToken(text) !== undefined) return text;
  const words = stripVTControlCharacters(text)
    .split(/\s+/)
    .filter((word) => word !== '' && !TIME_STAMP.test(word));
  const first = words.findIndex((word) => word.includes(':z'));
  let joined = '';
  for (const word of first < 0 ? [] : words.slice(first, first + MAX_WORDS)) {
    joined += word;
    const candidate = joined.replaceAll(WRAPPING, '');
    if (unpackToken(candidate) !== undefined) return candidate;
  }
  return text;
}

/** The token that a shell has split into these words, because it was wrapped or copied with its time stamp. */
export function splitToken(first: string, rest: readonly string[]): string | undefined {
  const token = pastedToken([first, ...rest].join(' '));
  return unpackToken(first) === undefined && unpackToken(token) !== undefined ? token : undefined;
}
