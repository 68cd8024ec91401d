/** Writes the files of users. A reader finds the older file or the whole new one, whatever happens in between. */
import { randomUUID } from 'node:crypto';
import * as fs from 'node:fs';
import { basename, dirname, isAbsolute, join, resolve, sep } from 'node:path';
import { getSystemErrorMap } from 'node:util';
import { once } from 'es-toolkit/function';
import writeFileAtomic from 'write-file-atomic';
import { ifPossible, orElse } from '../../sim/kernel/errors.ts';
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

/**
 * No draft can take the place of a file that is mounted on its own, as Docker does it, whose folder is not the user's,
 * or whose name leaves no room for the ending of a draft.
 */
const HAS_NO_DRAFT = [...FORBIDDEN, 'EBUSY', 'EXDEV', 'ENAMETOOLONG'];

/** Creates or replaces a file, and creates its folder. Throws CannotWrite, and then leaves an older file as it was. */
export function writeWhole(path: string, data: string | Uint8Array): void {
  const file = new OutputFile(path);
  file.write(data);
  file.close();
}

/**
 * Node ignores the signal for a file beyond `ulimit -f`, so that the write fails with an error. The library listens to
 * that signal while it writes, and once the last listener is removed, the signal would kill the process.
 */
const ignoreSizeSignal = once(() => process.on('SIGXFSZ', () => undefined));

/** `fill` writes the content to the path that it gets. */
function replace(target: string, fill: (path: string) => void): void {
  ignoreSizeSignal();
  try {
    // The library's own write does not notice if a full disk takes only a part of the bytes.
    writeFileAtomic.sync(target, '', { tmpfileCreated: fill });
  } catch (error) {
    if (!HAS_NO_DRAFT.includes(codeOf(error))) throw error;
    fill(target);
  }
}

/** Creates the folder, and throws CannotWrite if the file could not be written. It opens nothing. */
export function checkWritable(path: string): void {
  writing(path, () => {
    makeFolderOf(path);
    const old = fs.statSync(path, { throwIfNoEntry: false });
    if (old?.isDirectory() ?? /(^|[/\\])$/.test(path)) throw Object.assign(new Error(), { code: 'EISDIR' });
    // A rename would replace even a write-protected file.
    fs.accessSync(old === undefined ? dirname(targetOf(path) ?? path) : path, fs.constants.W_OK);
  });
}

/** More than this waits in a hidden file beside the target, so that the memory does not grow with it. */
const MAX_KEPT_BYTES = 2 ** 24;

/**
 * A file that is written in parts. They are kept until the file is published, and then go straight to its end, as they
 * always do for a pipe or a device. The methods throw CannotWrite, and do nothing after an error or the end.
 */
export class OutputFile {
  readonly #path: string;
  readonly #kept: Uint8Array[] = [];
  #keptBytes = 0;
  #overflow: string | undefined;
  #descriptor: number | undefined;
  #hasEnded = false;

  /** Throws at once if the path cannot be written, so open a file before a long run. */
  constructor(path: string, mode: 'replace' | 'append' = 'replace') {
    this.#path = path;
    checkWritable(path);
    this.#attempt(() => {
      this.#descriptor = redirectedTo(path);
      if (mode === 'append' || targetOf(path) === undefined) this.#descriptor ??= fs.openSync(path, 'a');
    });
  }

  /** If this fails, a published file ends where it ended before. */
  write(data: string | Uint8Array): void {
    const bytes = typeof data === 'string' ? Buffer.from(data) : data;
    this.#attempt(() => {
      if (this.#descriptor !== undefined) return addWhole(this.#descriptor, bytes);
      this.#kept.push(bytes);
      if ((this.#keptBytes += bytes.length) > MAX_KEPT_BYTES) this.#moveToDisk();
    });
  }

  /** Replaces the older file now, for a file that others may read while it grows. */
  publish(): void {
    this.#attempt(() => {
      if (this.#descriptor !== undefined) return;
      replace(targetOf(this.#path) ?? this.#path, (path) => {
        if (this.#overflow !== undefined) fs.copyFileSync(this.#overflow, path);
        fs.writeFileSync(path, Buffer.concat(this.#kept), { flag: this.#overflow === undefined ? 'w' : 'a' });
      });
      this.#descriptor = fs.openSync(this.#path, 'a');
    });
  }

  /** Publishes the file and closes it. */
  close(): void {
    this.publish();
    this.#attempt(() => this.#end());
  }

  /** Drops what is not published. Never throws. */
  readonly discard = (): void => {
    if (!this.#hasEnded) ifPossible(() => this.#end());
  };

  #moveToDisk(): void {
    if (this.#overflow === undefined) process.once('exit', this.discard);
    this.#overflow ??= join(dirname(this.#path), `.zabsim-${randomUUID()}.tmp`);
    fs.appendFileSync(this.#overflow, Buffer.concat(this.#kept.splice(0)));
    this.#keptBytes = 0;
  }

  #end(): void {
    this.#hasEnded = true;
    process.off('exit', this.discard);
    if (this.#overflow !== undefined) fs.rmSync(this.#overflow, { force: true });
    if (this.#descriptor !== undefined && !STREAMS.includes(this.#descriptor)) fs.closeSync(this.#descriptor);
  }

  #attempt(step: () => void): void {
    try {
      if (!this.#hasEnded) writing(this.#path, step);
    } catch (error) {
      this.discard();
      throw error;
    }
  }
}

/** The descriptors of standard output and standard error. */
const STREAMS = [1, 2];

/** The stream that is redirected to this file, if any. A second descriptor would overwrite what the command prints. */
function redirectedTo(path: string): number | undefined {
  const file = fs.statSync(path, { throwIfNoEntry: false });
  const isOpenAs = ({ dev, ino }: fs.Stats): boolean => dev === file?.dev && ino === file.ino;
  return file?.isFile() === true ? STREAMS.find((stream) => isOpenAs(fs.fstatSync(stream))) : undefined;
}

/** A path that is the same for all paths that lead to the same file, whether that file exists or not. */
export function canonicalPath(path: string): string {
  const target = orElse(undefined, () => targetOf(path));
  return target === undefined ? resolve(path) : realPathOf(target);
}

/** Writes all bytes, or throws. `writeSync` alone reports a full disk only by returning a smaller number. */
export function writeAll(descriptor: number, text: string | Uint8Array): void {
  const bytes = typeof text === 'string' ? Buffer.from(text) : text;
  for (let written = 0; written < bytes.length;) written += fs.writeSync(descriptor, bytes, written);
}

/** Adds the whole text to the end of a file, or nothing of it. */
function addWhole(descriptor: number, text: Uint8Array): void {
  const { size } = fs.fstatSync(descriptor);
  try {
    writeAll(descriptor, text);
  } catch (error) {
    ifPossible(() => fs.ftruncateSync(descriptor, size));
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
  if (old?.isFile() === false) return undefined;
  if (DESCRIPTORS.test(realPathOf(dirname(path)))) return undefined;
  if (fs.lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return path;
  const link = fs.readlinkSync(path);
  // `join` would remove `link/..`, which is wrong if `link` is a symbolic link.
  return targetOf(isAbsolute(link) ? link : dirname(path) + sep + link);
}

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
