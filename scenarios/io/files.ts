import { constants } from 'node:buffer';
import {
  closeSync,
  existsSync,
  fstatSync,
  openSync,
  readdirSync,
  readSync,
  type Stats,
  statSync,
} from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { orElse } from '../../sim/kernel/errors.ts';
import { decodeText } from './decode-text.ts';
import { MAX_BYTES, tooLarge } from './text-file.ts';

/** The text of a file, or why it is unreadable. Only a text from a disk has its `bytes`. */
export type FileText =
  | { readonly ok: true; readonly text: string; readonly bytes?: Uint8Array }
  | {
      readonly ok: false;
      readonly reason: string;
      /** The kind of file that was expected, if the file exists. */
      readonly expected?: string;
    };

/** The only code of the scenario loader that uses the disk. */
export interface FileReader {
  /**
   * The text of a file, or why it cannot be read. A file that is too large for a scenario is not read to its end,
   * unless `mayBeLarge` accepts its beginning.
   */
  read(path: string, mayBeLarge?: (beginning: string) => boolean): FileText;
  /** The names of the files in a folder, sorted; none if there is no such folder. */
  readonly list: (folder: string) => readonly string[];
}

export const DISK: FileReader = {
  read(path, mayBeLarge = () => false) {
    try {
      return PIPES.get(path) ?? readFile(path, mayBeLarge);
    } catch (error) {
      return { ok: false, reason: reasonOf(error) };
    }
  },
  list: (folder) => orElse([], () => readdirSync(folder).sort()),
};

/** The texts that pipes have delivered. The loader asks for a file more than once, but a pipe can be read only once. */
const PIPES = new Map<string, FileText>();

/** The path that stands for the standard input. */
export const STANDARD_INPUT = '-';

function readFile(path: string, mayBeLarge: (beginning: string) => boolean): FileText {
  const isInput = path === STANDARD_INPUT;
  const file = isInput ? 0 : openSync(path, 'r');
  try {
    const stats = fstatSync(file);
    const text = readText(file, stats.isFile() ? stats.size : undefined, mayBeLarge);
    if (isInput || !stats.isFile()) PIPES.set(path, text);
    return text;
  } finally {
    if (!isInput) closeSync(file);
  }
}

function readText(
  file: number,
  size: number | undefined,
  mayBeLarge: (beginning: string) => boolean,
): FileText {
  const beginning = nextBytes(file);
  const isLarge = mayBeLarge(decodeText(beginning));
  const most = isLarge ? constants.MAX_STRING_LENGTH : MAX_BYTES;
  const pieces = [beginning];
  while (
    (size ?? 0) <= most &&
    pieces.at(-1)?.length === PIECE_BYTES &&
    (pieces.length - 1) * PIECE_BYTES <= most
  )
    pieces.push(nextBytes(file));
  const bytes = Buffer.concat(pieces);
  if (Math.max(size ?? 0, bytes.length) <= most) return { ok: true, text: decodeText(bytes), bytes };
  if (isLarge) return { ok: false, reason: 'the file is too large', expected: 'a tape of less than 512 MiB' };
  const [reason, expected] = tooLarge(size);
  return { ok: false, reason, expected };
}

const PIECE_BYTES = 65_536;

/** Reads the next piece of a file, which is short only at the end. It loops because a pipe delivers smaller parts. */
function nextBytes(file: number): Buffer {
  const bytes = Buffer.allocUnsafe(PIECE_BYTES);
  let length = 0;
  for (let more = 1; more > 0 && length < PIECE_BYTES; length += more)
    more = readSync(file, bytes, length, PIECE_BYTES - length, null);
  return bytes.subarray(0, length);
}

/** The bytes of a file of any length. Throws the errors of the file system. */
export function* piecesOf(path: string): Generator<Buffer, undefined> {
  const file = openSync(path, 'r');
  try {
    for (let piece = nextBytes(file); piece.length > 0; piece = nextBytes(file)) yield piece;
  } finally {
    closeSync(file);
  }
}

/** Undefined if there is nothing at this path, or if it cannot be looked at. */
export const statOf = (path: string): Stats | undefined => orElse(undefined, () => statSync(path));

/** How a file begins. Empty if there is none, or if it is a pipe or a device, which cannot be read twice. */
export function beginningOf(path: string): string {
  const [first = Buffer.alloc(0)] = statOf(path)?.isFile() === true ? piecesOf(path) : [];
  return decodeText(first);
}

const REASONS = new Map([
  ['ENOENT', 'no such file'],
  ['EEXIST', 'a file has that name'],
  ['EISDIR', 'it is a folder'],
  ['ENOTDIR', 'a part of the path is not a folder'],
  ['EACCES', 'permission denied'],
  ['ENOSPC', 'no space left on the device'],
  ['EROFS', 'the file system is read-only'],
  ['ENAMETOOLONG', 'the name is too long'],
  ['ERR_FS_FILE_TOO_LARGE', 'it is too large'],
  ['ERR_STRING_TOO_LONG', 'it is too large'],
]);

/** Describes an error of the file system in words. */
export function reasonOf(error: unknown): string {
  const code = error instanceof Error && 'code' in error ? String(error.code) : 'unreadable';
  return REASONS.get(code) ?? code;
}

/** Windows reads `/` too, so every path that Zabsim prints or stores has that separator. */
export const withSlashes = (path: string): string => path.replaceAll(sep, '/');

/** One spelling for each path, on every machine: `./a.yaml` becomes `a.yaml`. */
export const normalPath = (path: string): string => withSlashes(relative('', path));

/** Reads a path that may have been written on Windows. Elsewhere, a name may really contain a backslash. */
export function localPath(path: string): string {
  const other = path.replaceAll('\\', '/');
  return other !== path && !existsSync(path) && existsSync(other) ? other : withSlashes(path);
}

/** Resolves a path that is relative to the file `from`. */
export const besideFile = (from: string, path: string): string =>
  localPath(isAbsolute(path) ? path : join(dirname(from), path));

/** The inverse of `besideFile`: how the file `from` would name `path`. */
export const relativeTo = (from: string, path: string): string =>
  withSlashes(relative(dirname(resolve(from)), resolve(path)));

/** The path relative to the working directory, or an absolute path for files outside of it. */
export function displayPath(path: string): string {
  const fromHere = relative('', resolve(path));
  return withSlashes(fromHere.startsWith('..') || isAbsolute(fromHere) ? resolve(path) : fromHere);
}

/**
 * The folder of the library's YAML files. This module is below that folder, except in the bundle, where its URL is in
 * dist/.
 */
export function libraryFolder(files: FileReader): string {
  const here = join(dirname(fileURLToPath(import.meta.url)), '..');
  const candidates = [here, join(here, '..', '..', 'scenarios')];
  return candidates.find((folder) => files.list(folder).some((name) => name.endsWith('.yaml'))) ?? here;
}

/** The path of a page of the manual, as `displayPath` shows it. */
export const manualPath = (page: string): string =>
  displayPath(join(libraryFolder(DISK), '..', 'reports', 'manual', page));

export const joinPath = (...parts: readonly string[]): string => withSlashes(join(...parts));

/** Where campaigns and tests save failure files, unless the user names another folder. */
export const DEFAULT_FAILURES = '.zabsim/failures';

/** The folder and all folders above it, innermost first. */
export const upFrom = (folder: string): readonly string[] =>
  dirname(folder) === folder ? [folder] : [folder, ...upFrom(dirname(folder))];

/** A reader without any files, for a generated scenario, which must not refer to other files. */
export const NO_FILES: FileReader = {
  read: () => ({ ok: false, reason: 'a generated scenario has no files' }),
  list: () => [],
};
