/** Reads the text of a file or of standard input in pieces, whatever its compression and encoding. */
import { createReadStream } from 'node:fs';
import type { Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { reasonOf, STANDARD_INPUT, statOf } from '../../../io/files.ts';
import { pieceDecoder } from '../../../io/decode-text.ts';

type Bytes = AsyncIterable<Buffer>;

/** So many bytes show the format of a file. */
const BEGINNING_BYTES = 512;
const PIECE_BYTES = 65_536;
/** Compressed bytes are unpacked in steps of this size, because gzip can expand a step a thousandfold. */
const GZIP_STEP_BYTES = 8192;
/** Several layers of gzip are undone, because a rotated log may be compressed again when it is passed on. */
const MAX_GZIP_LAYERS = 3;
/**
 * Beyond its first `freeBytes`, an outer layer of gzip may only grow by `factor`. A gzip file hardly shrinks when it is
 * compressed again, and one that does may unpack to a million times its size.
 */
const OUTER_GROWTH = { factor: 10, freeBytes: 16_384 };
/**
 * A pipe or device is given up after so many leading zeros, because it may never end. A regular file may begin with any
 * number of zeros (see FormReader).
 */
const MAX_ZEROS_MIB = 256;
const ZEROS = Buffer.alloc(2 * PIECE_BYTES);

const isGzip = (bytes: Buffer): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;
const isZeros = (bytes: Buffer): boolean => bytes.equals(ZEROS.subarray(0, bytes.length));

/** The file exceeds a limit. The message is written to follow the file's name. */
class PastLimit extends Error {}

/** The first bytes (in Latin-1) of formats that Zabsim does not unpack, and the command that unpacks each. */
const PACKED: readonly (readonly [begins: RegExp, what: string, command: string])[] = [
  [/^\x1f\x8b/, `compressed with gzip more than ${MAX_GZIP_LAYERS} times`, 'gunzip'],
  [/^BZh\d/, 'compressed with bzip2', 'bunzip2 -k'],
  [/^\xfd7zXZ/, 'compressed with xz', 'unxz -k'],
  [/^\x28\xb5\x2f\xfd/, 'compressed with zstd', 'unzstd'],
  [/^\x04\x22\x4d\x18/, 'compressed with lz4', 'unlz4'],
  [/^PK\x03\x04/, 'a zip archive', 'unzip'],
  [/^7z\xbc\xaf/, 'a 7z archive', '7z x'],
  [/^.{257}ustar(?:\0| {2}\0)/s, 'a tar archive', 'tar xf'],
  [/^LPKSHHRH/, 'a journal of systemd', 'journalctl -o short-iso --file'],
];

const SPREADSHEET = /^PK\x03\x04.{26}(?:\[Content_Types|_rels|docProps|xl\/|mimetype)|^\xd0\xcf\x11\xe0/s;

/** Returns the first bytes, and a stream of all bytes that includes those. */
async function peek(bytes: Bytes): Promise<[Buffer, Bytes]> {
  const iterator = bytes[Symbol.asyncIterator]();
  let first = Buffer.alloc(0);
  while (first.length < BEGINNING_BYTES) {
    const next = await iterator.next();
    if (next.done === true) break;
    first = Buffer.concat([first, next.value]);
  }
  async function* all(): Bytes {
    yield first;
    yield* { [Symbol.asyncIterator]: () => iterator };
  }
  return [first, all()];
}

/** Unpacks by hand, because a pipeline drops what it has buffered when the file turns out to be cut off. */
async function* gunzipped(bytes: Bytes, onError: () => void): Bytes {
  const gunzip = createGunzip({ chunkSize: PIECE_BYTES });
  const pieces: Buffer[] = [];
  let wake: ((value?: unknown) => void) | undefined;
  let isOuter: boolean | undefined;
  let room = OUTER_GROWTH.freeBytes;
  gunzip
    .on('data', (piece: Buffer) => {
      isOuter ??= isGzip(piece);
      room -= piece.length;
      pieces.push(piece);
    })
    .on('error', onError)
    .on('close', () => wake?.());
  for await (const piece of bytes)
    for (let start = 0; start < piece.length; start += GZIP_STEP_BYTES) {
      if (gunzip.destroyed) return;
      const step = piece.subarray(start, start + GZIP_STEP_BYTES);
      await new Promise((resolve) => gunzip.write(step, (wake = resolve)));
      room += OUTER_GROWTH.factor * step.length;
      if (isOuter === true && room < 0)
        throw new PastLimit(
          `holds another gzip file of more than ${OUTER_GROWTH.factor} times its size; if it is a log, unpack it once with \`gunzip\``,
        );
      yield* pieces.splice(0);
    }
  if (!gunzip.closed) await new Promise((resolve) => gunzip.end().on('close', resolve));
  yield* pieces;
}

/** Leaves out the pieces at the beginning that have only zeros. */
async function* afterZeros(bytes: Bytes, path: string): Bytes {
  let zeros = 0;
  let hasBegun = false;
  for await (const piece of bytes) {
    hasBegun ||= !isZeros(piece);
    if (hasBegun) yield piece;
    else if ((zeros += piece.length) > MAX_ZEROS_MIB * 2 ** 20 && !isFile(path))
      throw new PastLimit(`has only zeros in its first ${MAX_ZEROS_MIB} MiB`);
  }
}

/** Whether the path is a regular file, which unlike a pipe can be read twice. */
export const isFile = (path: string): boolean => path !== STANDARD_INPUT && statOf(path)?.isFile() === true;

/**
 * `onBytes` gets the size of each piece as it is stored, and `onText` says whether to read on. Returns why the file
 * could not be read to its end, in words that follow its name.
 */
export async function readText(
  path: string,
  onBytes: (count: number) => void,
  onText: (text: string) => boolean,
): Promise<string | undefined> {
  const input: Readable =
    path === STANDARD_INPUT ? process.stdin : createReadStream(path, { highWaterMark: PIECE_BYTES });
  const problems: string[] = [];
  async function* stored(): Bytes {
    try {
      for await (const piece of input as Bytes) {
        onBytes(piece.length);
        yield piece;
      }
    } catch (error) {
      problems.push(`cannot be read: ${reasonOf(error)}`);
    }
  }
  try {
    let [first, bytes] = await peek(stored());
    for (let layers = 0; layers < MAX_GZIP_LAYERS && isGzip(first); layers++)
      [first, bytes] = await peek(
        gunzipped(bytes, () =>
          problems.push('is a gzip file that is cut off or damaged; only its beginning was read'),
        ),
      );
    const beginning = first.toString('latin1', 0, BEGINNING_BYTES);
    if (SPREADSHEET.test(beginning))
      return 'is a spreadsheet or another office document; save it as CSV or text';
    const packed = PACKED.find(([begins]) => begins.test(beginning));
    if (packed !== undefined) return `is ${packed[1]}; unpack it first with \`${packed[2]}\``;
    const decode = pieceDecoder(first);
    for await (const piece of afterZeros(bytes, path)) if (!onText(decode(piece))) return problems[0];
    onText(decode());
    return problems[0];
  } catch (error) {
    if (error instanceof PastLimit) return error.message;
    throw error;
  } finally {
    input.destroy();
  }
}
