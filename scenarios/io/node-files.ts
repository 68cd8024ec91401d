import * as fs from 'node:fs';
import { orElse } from '../../sim/kernel/errors.ts';
import { decodeText, pieceDecoder } from './decode-text.ts';
import { UsageError } from './errors.ts';
import { beginningOf, DISK, piecesOf, reasonOf } from './files.ts';
import { invalidByteIn, NOT_UTF_8 } from './text-file.ts';
import { makeFolderOf, OutputFile, writeWhole, writing } from './whole-file.ts';

/** The text files of a campaign or a command. The methods that write create the folder too, and throw CannotWrite. */
export const FILES = {
  list: DISK.list,
  beginningOf,
  /** Undefined if the file cannot be read. */
  read: (path: string): string | undefined => orElse(undefined, () => decodeText(fs.readFileSync(path))),
  /** A file of any length, in pieces. Undefined if there is none. Throws UsageError if it cannot be read. */
  pieces: (path: string): Iterable<string> | undefined => (isMissing(path) ? undefined : textsOf(path)),
  write: (path: string, text: string): void => writeWhole(path, text),
  open: (path: string, mode: 'replace' | 'append'): OutputFile => new OutputFile(path, mode),
  /** Replaces the file that may be there. */
  move(from: string, to: string): void {
    writing(to, () => {
      makeFolderOf(to);
      fs.renameSync(from, to);
    });
  },
};

export type Files = typeof FILES;

const isMissing = (path: string): boolean =>
  reading(path, () => fs.statSync(path, { throwIfNoEntry: false })) === undefined;

function* textsOf(path: string): Generator<string, undefined> {
  let decode: ReturnType<typeof pieceDecoder> | undefined;
  try {
    for (const piece of piecesOf(path)) yield (decode ??= pieceDecoder(piece))(piece);
  } catch (error) {
    throw cannotRead(path, error);
  }
  yield decode?.() ?? '';
}

/**
 * Throws UsageError for the first line that has an invalid byte and `matters`. Call it if a piece has U+FFFD, which may
 * also be a valid character of the file.
 */
export function refuseInvalidByte(path: string, matters: (line: string) => boolean): void {
  const lines = FILES.read(path)?.split(/\r\n?|\n/) ?? [];
  const index = lines.findIndex((line) => invalidByteIn(line) >= 0 && matters(line));
  const [, expected] = NOT_UTF_8;
  if (index >= 0)
    throw new UsageError(`${path}:${index + 1}: a byte of this line is invalid; expected ${expected}`);
}

const cannotRead = (path: string, error: unknown): UsageError =>
  new UsageError(`cannot read ${path}: ${reasonOf(error)}`);

/** Throws UsageError if the access fails. */
export function reading<Result>(path: string, access: () => Result): Result {
  try {
    return access();
  } catch (error) {
    throw cannotRead(path, error);
  }
}
