/** Finds what the build has written. Even when Zabsim runs from its sources, its workers and page come from there. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const DIST = new URL(import.meta.url.endsWith('.ts') ? '../../dist/' : '../../', import.meta.url);

/** `path` is relative to `dist/`. */
export const builtFile = (path: string): string => fileURLToPath(new URL(path, DIST));

/** `name` is one of `PROGRAMS` in reports/build/bundle.ts. */
export const builtProgram = (name: string): string => builtFile(`bin/${name}.cjs`);

/** The text of the page. A clone builds the page only when it is needed, because few changes are looked at there. */
export function builtPage(): string {
  const path = builtFile('page.html');
  if (!existsSync(path)) execFileSync(process.execPath, ['build.mjs', '--page'], { cwd: builtFile('..') });
  return readFileSync(path, 'utf8');
}
