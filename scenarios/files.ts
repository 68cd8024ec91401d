import { readdirSync, readFileSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { withoutMark } from './yaml/decode-text.ts';

export { withoutMark };

/** The only code of the scenario loader that uses the disk. */
export type FileText =
  | {
      readonly ok: true;
      readonly text: string;
      /** The file begins with a byte order mark, which is not in the text. */
      readonly hasMark?: boolean;
    }
  | { readonly ok: false; readonly reason: string };

export interface FileReader {
  /** The content as UTF-8, or why the file cannot be read. */
  read(path: string): FileText;
  /** The names of the files in a folder; none if there is no such folder. */
  list(folder: string): readonly string[];
}

export const DISK: FileReader = {
  read(path) {
    try {
      const text = readFileSync(path, 'utf8');
      return { ok: true, text: withoutMark(text), hasMark: text !== withoutMark(text) };
    } catch (error) {
      return { ok: false, reason: reasonOf(error) };
    }
  },
  list(folder) {
    try {
      return readdirSync(folder);
    } catch {
      return [];
    }
  },
};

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

/** What the file system objects to, in words. */
export function reasonOf(error: unknown): string {
  const code = error instanceof Error && 'code' in error ? String(error.code) : 'unreadable';
  return REASONS.get(code) ?? code;
}

/** Resolves a path that is relative to the file `from`. */
export const besideFile = (from: string, path: string): string =>
  isAbsolute(path) ? path : join(dirname(from), path);

/** The path relative to the working directory, or an absolute path for files outside of it. */
export function displayPath(path: string): string {
  const fromHere = relative('', resolve(path));
  return fromHere.startsWith('..') || isAbsolute(fromHere) ? resolve(path) : fromHere;
}

/**
 * The folder of the library's YAML files. This module is in the same folder, or in its compiled copy in dist/, which
 * has no YAML files.
 */
export function libraryFolder(files: FileReader): string {
  const here = dirname(fileURLToPath(import.meta.url));
  const candidates = [here, join(here, '..', '..', 'scenarios')];
  return candidates.find((folder) => files.list(folder).some((name) => name.endsWith('.yaml'))) ?? here;
}

export const joinPath = (folder: string, name: string): string => join(folder, name);
