/** Turns the bytes of a file into text. A file is in UTF-8, unless it begins with the byte order mark of UTF-16. */
import { isUtf8 } from 'node:buffer';
import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import { INVALID_BYTE } from './text-file.ts';

/** The text has no byte order mark. A byte that is not valid UTF-8 becomes `INVALID_BYTE`. */
export function decodeText(bytes: Uint8Array): string {
  const text = legacyHookDecode(bytes);
  return isUtf8(bytes) || getBOMEncoding(bytes)?.startsWith('utf-16')
    ? text
    : text.replaceAll('\ufffd', INVALID_BYTE);
}

/** For a file that arrives in pieces, of which `first` is the first. Each invalid byte becomes U+FFFD. */
export function pieceDecoder(first: Uint8Array): (piece?: Uint8Array) => string {
  const decoder = new TextDecoder(getBOMEncoding(first) ?? 'utf-8');
  return (piece) => decoder.decode(piece, { stream: piece !== undefined });
}
