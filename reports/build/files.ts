/** Where the build writes, and how. All paths are relative to the repository. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, relative, sep } from 'node:path';

export const BUNDLE = 'dist/bundle';
export const BUILT_PAGE = 'dist/page.html';
export const JSON_SCHEMA = 'scenarios/scenario.schema.json';

export const read = (path: string): string => readFileSync(path, 'utf8');

/** Writes a file, and creates its folder first. */
export function write(path: string, text: string, mode?: number): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text, { mode });
}

/** Turns rolldown's id of a module into a path such as `sim/run/version.ts`, also on Windows. */
export const pathOf = (id: string): string => relative('.', id).replaceAll(sep, '/');

/** The folder of the package that a module belongs to, or undefined for our own modules. */
export const packageFolderOf = (id: string): string | undefined =>
  /^.*node_modules\/(@[\w.-]+\/)?[\w.-]+/.exec(pathOf(id))?.[0];
