/**
 * The one way in which Zabsim writes a file: all bytes go to a temporary file beside it, the draft, which is then
 * renamed ("published"). A reader finds the older file or the whole new one, whatever happens in between.
 */
import { randomBytes } from 'node:crypto';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, isAbsolute, join, resolve, sep } from 'node:path';
import { getSystemErrorMap } from 'node:util';
import { reasonOf } from './files.ts';

/** The file system has refused a file. The message names the file and the cause. */
export class CannotWrite extends Error {
  override readonly name = 'CannotWrite';
  /** Whether the path is read-only for this user, as opposed to full or damaged. */
  readonly isForbidden: boolean;

  constructor(path: string, cause: unknown) {
    super(`cannot write ${path}: ${causeText(cause)}`, { cause });
    this.isForbidden = FORBIDDEN.includes(codeOf(cause));
  }
}

const FORBIDDEN = ['EACCES', 'EPERM', 'EROFS'];

export const codeOf = (error: unknown): string => (error as NodeJS.ErrnoException | undefined)?.code ?? '';

function causeText(error: unknown): string {
  const code = codeOf(error);
  if (code === 'EFBIG') return 'no space left on the device for a file of this size (see `ulimit -f`)';
  if (code === 'EDQUOT') return 'the disk quota is used up';
  const reason = reasonOf(error);
  if (reason !== code) return reason;
  return [...getSystemErrorMap().values()].find(([name]) => name === code)?.[1] ?? code;
}

/** Turns an error of the file system into CannotWrite. */
export function writing<Result>(path: string, access: () => Result): Result {
  try {
    return access();
  } catch (error) {
    throw error instanceof CannotWrite ? error : new CannotWrite(path, error);
  }
}

/** A file that is being written. Its methods throw CannotWrite, and do nothing after an error, `close` or `discard`. */
export interface OutputFile {
  /** Writes all of the text. If that fails, the draft is removed; a published file ends where it ended before. */
  write(text: string | Uint8Array): void;
  /** Puts the draft in its place and leaves it open, for a file that others may read while it grows. */
  publish(): void;
  /** Publishes the file and closes it. */
  close(): void;
  /** Closes the file without publishing it. Never throws. */
  discard(): void;
}

/** Creates or replaces a file, and creates its folder. Throws CannotWrite, and then leaves an older file as it was. */
export function writeWhole(path: string, text: string | Uint8Array): void {
  const file = openWhole(path);
  file.write(text);
  file.close();
}

/** Like `writeWhole`, in parts. Throws at once if the path cannot be written, so call it before a long run. */
export const openWhole = (path: string): OutputFile =>
  guarded(path, () => {
    makeFolderOf(path);
    const old = fs.statSync(path, { throwIfNoEntry: false });
    const stream = old?.isFile() === true ? [1, 2].find((one) => isOpenAs(one, old)) : undefined;
    // The file is the redirected stdout or stderr. A second descriptor would overwrite what the command prints.
    if (stream !== undefined)
      return { write: (text) => writeAll(stream, text), publish: nothing, close: nothing, discard: nothing };
    const target = targetOf(path);
    return target === undefined ? inPlace(fs.openSync(path, 'w')) : new Draft(target, old);
  });

/** Throws CannotWrite if `openWhole` would. A pipe is not opened, because closing it would end its reader. */
export function checkWritable(path: string): void {
  if (writing(path, () => fs.statSync(path, { throwIfNoEntry: false }))?.isFIFO() !== true)
    openWhole(path).discard();
}

/** Opens a file to add to its end. Creates it and its folder if necessary. */
export const openAtEnd = (path: string): OutputFile =>
  guarded(path, () => {
    makeFolderOf(path);
    return inPlace(fs.openSync(path, 'a'));
  });

/** A path that is the same for all paths that lead to the same file, whether that file exists or not. */
export function canonicalPath(path: string): string {
  try {
    const target = targetOf(path);
    return target === undefined ? resolve(path) : realPathOf(target);
  } catch {
    return resolve(path);
  }
}

/** Writes all bytes, or throws. `writeSync` alone reports a full disk only by returning a smaller number. */
export function writeAll(descriptor: number, text: string | Uint8Array): void {
  const bytes = typeof text === 'string' ? Buffer.from(text) : text;
  for (let written = 0; written < bytes.length;) written += fs.writeSync(descriptor, bytes, written);
}

/** Adds the whole text to the end of a file, or nothing of it. */
function addWhole(descriptor: number, text: string | Uint8Array): void {
  const { size } = fs.fstatSync(descriptor);
  try {
    writeAll(descriptor, text);
  } catch (error) {
    ifPossible(() => fs.ftruncateSync(descriptor, size));
    throw error;
  }
}

function guarded(path: string, open: () => OutputFile): OutputFile {
  let file: OutputFile | undefined = writing(path, open);
  const discard = (): void => {
    ifPossible(() => file?.discard());
    file = undefined;
  };
  const attempt = (step: () => void): void => {
    try {
      writing(path, step);
    } catch (error) {
      discard();
      throw error;
    }
  };
  return {
    write: (text) => attempt(() => file?.write(text)),
    publish: () => attempt(() => file?.publish()),
    close() {
      attempt(() => file?.publish());
      const closed = file;
      file = undefined;
      writing(path, () => closed?.close());
    },
    discard,
  };
}

const nothing = (): void => undefined;

const inPlace = (descriptor: number): OutputFile => ({
  write: (text) => addWhole(descriptor, text),
  publish: nothing,
  close: () => fs.closeSync(descriptor),
  discard: () => fs.closeSync(descriptor),
});

/**
 * A rename fails with these codes if the file is mounted on its own, as Docker does it, or if its folder is not the
 * user's.
 */
const CANNOT_RENAME = [...FORBIDDEN, 'EBUSY', 'EXDEV'];

class Draft implements OutputFile {
  readonly #target: string;
  readonly #old: fs.Stats | undefined;
  readonly #path: string;
  /** Undefined until there is something to write, so that a process that is killed before that leaves no draft. */
  #descriptor: number | undefined;
  #isPublished = false;

  constructor(target: string, old: fs.Stats | undefined) {
    this.#target = target;
    this.#old = old;
    // Checks the permission, because a rename would replace even a write-protected file.
    if (old !== undefined) fs.accessSync(target, fs.constants.W_OK);
    try {
      this.#path = freePathIn(dirname(target));
    } catch (error) {
      if (old === undefined || !FORBIDDEN.includes(codeOf(error))) throw error;
      this.#path = freePathIn(tmpdir());
    }
  }

  write(text: string | Uint8Array): void {
    addWhole(this.#opened(), text);
  }

  publish(): void {
    if (this.#isPublished) return;
    const draft = this.#opened();
    // NFS and quotas may report a full disk only now.
    fs.fsyncSync(draft);
    try {
      fs.renameSync(this.#path, this.#target);
    } catch (error) {
      if (this.#old === undefined || !CANNOT_RENAME.includes(codeOf(error))) throw error;
      this.#descriptor = copyOver(draft, this.#target);
      fs.closeSync(draft);
      fs.rmSync(this.#path);
    }
    this.#isPublished = true;
  }

  close(): void {
    if (this.#descriptor !== undefined) fs.closeSync(this.#descriptor);
  }

  discard(): void {
    ifPossible(() => this.close());
    fs.rmSync(this.#path, { force: true });
  }

  #opened(): number {
    if (this.#descriptor !== undefined) return this.#descriptor;
    const old = this.#old;
    const descriptor = fs.openSync(this.#path, 'wx+', old === undefined ? 0o666 : 0o600);
    if (old !== undefined) {
      ifPossible(() => fs.fchownSync(descriptor, old.uid, old.gid));
      ifPossible(() => fs.fchmodSync(descriptor, old.mode & 0o777));
    }
    return (this.#descriptor = descriptor);
  }
}

/** A path for a draft. Throws if no file can be created in the folder. */
function freePathIn(folder: string): string {
  const path = inFolder(folder, `.zabsim-${randomBytes(6).toString('hex')}.tmp`);
  fs.closeSync(fs.openSync(path, 'wx'));
  fs.rmSync(path);
  return path;
}

const COPIED_AT_ONCE = 2 ** 20;

/** Overwrites a file that a rename cannot replace, and returns its open descriptor. A failure leaves it empty. */
function copyOver(draft: number, target: string): number {
  const descriptor = fs.openSync(target, 'w');
  const bytes = Buffer.allocUnsafe(COPIED_AT_ONCE);
  try {
    for (let at = 0, count; (count = fs.readSync(draft, bytes, 0, bytes.length, at)) > 0; at += count)
      writeAll(descriptor, bytes.subarray(0, count));
    return descriptor;
  } catch (error) {
    ifPossible(() => fs.ftruncateSync(descriptor));
    fs.closeSync(descriptor);
    throw error;
  }
}

/** The folders of file descriptors, to which links such as /dev/stdout and /dev/fd/3 lead. */
const DESCRIPTORS = /^\/(?:dev|proc\/.+)\/fd$/;

/**
 * The path that a draft replaces: the end of all symbolic links. Undefined for a device, a pipe, a folder or an open
 * descriptor, which a rename must not replace.
 */
export function targetOf(path: string): string | undefined {
  // This throws if the links form a loop.
  const old = fs.statSync(path, { throwIfNoEntry: false });
  if (old?.isFile() === false || path === '' || path.endsWith('/') || path.endsWith(sep)) return undefined;
  if (DESCRIPTORS.test(realPathOf(dirname(path)))) return undefined;
  if (fs.lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return path;
  const link = fs.readlinkSync(path);
  return targetOf(isAbsolute(link) ? link : inFolder(dirname(path), link));
}

/** Joins without normalizing. `join` would remove `link/..`, which is wrong if `link` is a symbolic link. */
const inFolder = (folder: string, name: string): string => folder + sep + name;

/** The absolute path without links, as far as it exists. */
function realPathOf(path: string): string {
  try {
    return fs.realpathSync.native(path);
  } catch {
    const folder = dirname(path);
    return folder === path ? resolve(path) : join(realPathOf(folder), basename(path));
  }
}

/** Creates the parent folders one by one, because the recursive `mkdirSync` never returns for a path below /proc. */
export function makeFolderOf(path: string): void {
  const folder = dirname(path);
  if (folder === path || fs.existsSync(folder)) return;
  makeFolderOf(folder);
  try {
    fs.mkdirSync(folder);
  } catch (error) {
    // Another process may have been quicker.
    if (codeOf(error) !== 'EEXIST') throw error;
  }
}

function isOpenAs(descriptor: number, { dev, ino }: fs.Stats): boolean {
  const open = fs.fstatSync(descriptor);
  return open.isFile() && open.dev === dev && open.ino === ino;
}

/** Runs a step and ignores its error, which would not matter to the user or would hide an earlier error. */
export function ifPossible(step: () => void): void {
  try {
    step();
  } catch {
    // The caller goes on without this step.
  }
}
