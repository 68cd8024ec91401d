/** The folder in which the servers of a round have their configuration, logs and data. */
import * as fs from 'node:fs';
import { join } from 'node:path';
import { RealServersError } from '../../../../sim/addons/java/servers/errors.ts';
import { writing } from '../../../io/whole-file.ts';
import { temporaryFolder } from './java-folder.ts';

const KEPT_ROUNDS = join('.zabsim', 'real');
export const SCENARIO_FILE = 'scenario.yaml';

/**
 * Gives `work` a temporary folder. If real servers fail, their files are kept under `name`, and the error says where.
 */
export async function inRoundFolder<Result>(
  name: string,
  signal: AbortSignal,
  work: (folder: string) => Promise<Result>,
): Promise<Result> {
  const folder = temporaryFolder('round');
  try {
    return await work(folder);
  } catch (error) {
    if (signal.aborted || !(error instanceof RealServersError) || fs.readdirSync(folder).length === 0)
      throw error;
    throw new RealServersError(
      `${error.message}\nThe logs of the servers are in ${keepRoundFolder(folder, name)}`,
    );
  } finally {
    fs.rmSync(folder, { recursive: true, force: true });
  }
}

/** Creates a folder below `.zabsim/`. No earlier round is replaced. */
export function newKeptFolder(name: string): string {
  const stem = join(KEPT_ROUNDS, name.replace(/[^\w-]+/g, '-').slice(0, 80));
  return writing(KEPT_ROUNDS, () => {
    let number = 1;
    // `mkdirSync` returns undefined for a folder that exists, so two commands never take the same one.
    while (fs.mkdirSync(`${stem}-${number}`, { recursive: true }) === undefined) number++;
    return `${stem}-${number}`;
  });
}

/** Moves the content to a new folder below `.zabsim/`, and returns that. */
export function keepRoundFolder(folder: string, name: string): string {
  const kept = newKeptFolder(name);
  writing(kept, () => moveContent(folder, kept));
  return kept;
}

export function moveContent(from: string, to: string): void {
  for (const entry of fs.readdirSync(from, { withFileTypes: true })) {
    const [source, target] = [join(from, entry.name), join(to, entry.name)];
    try {
      fs.renameSync(source, target);
    } catch {
      // Temporary files are often on another file system.
      if (entry.isFile()) copyWithHoles(source, target);
      if (!entry.isDirectory()) continue;
      fs.mkdirSync(target);
      moveContent(source, target);
    }
  }
}

const ZEROS = Buffer.alloc(2 ** 16);

/** ZooKeeper pads each log file to 64 MiB. A plain copy would fill that much of the disk. */
function copyWithHoles(from: string, to: string): void {
  const [source, target] = [fs.openSync(from, 'r'), fs.openSync(to, 'wx')];
  try {
    const { size } = fs.fstatSync(source);
    const piece = Buffer.alloc(ZEROS.length);
    for (let position = 0; position < size; position += piece.length) {
      const length = fs.readSync(source, piece, 0, piece.length, position);
      if (piece.compare(ZEROS, 0, length, 0, length) !== 0) fs.writeSync(target, piece, 0, length, position);
    }
    fs.ftruncateSync(target, size);
  } finally {
    fs.closeSync(source);
    fs.closeSync(target);
  }
}
