/** Lets the build skip a step whose inputs haven't changed. */
import { hash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { JSON_SCHEMA, read, write } from './files.ts';
import { REPLACED } from './sources.ts';

/** Each finished step leaves a file here, with the hash of its inputs. */
const STAMPS = 'dist/.stamps';
const NO_INPUT = /^reports\/site$|\.(md|png)$|\/\./;

/** The files below a folder that can change what the build writes. */
export const inputsIn = (folder: string): readonly string[] =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (NO_INPUT.test(path) || path === JSON_SCHEMA) return [];
    return entry.isDirectory() ? inputsIn(path) : [path];
  });

/** A hash of the names and contents of these files, as the build sees them. */
export const stampOf = (paths: readonly string[]): string =>
  hash('sha1', paths.map((path) => path + hash('sha1', REPLACED.get(path) ?? readFileSync(path))).join());

/** Runs a step, unless it has finished with this stamp and its output is still there. */
export async function once(
  name: string,
  { stamp, output }: { readonly stamp: string; readonly output: string },
  step: () => unknown,
): Promise<void> {
  const file = join(STAMPS, name);
  if (existsSync(file) && read(file) === stamp && existsSync(output)) return;
  rmSync(file, { force: true });
  await step();
  write(file, stamp);
}
