import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join, posix } from 'node:path';
import { read, write } from './files.ts';

const RELATIVE_IMPORT = /(?<=(?:from |import |import\()['"])\.[^'"]+(?=\.[jt]s['"])/g;

/**
 * Writes the declarations that the exports of the package reach. TypeScript 7 is called by its path, because `tsc` may
 * name TypeScript 6 (see CONTRIBUTING.md).
 */
export function writeDeclarations(): void {
  const all = 'dist/.declarations';
  const words = ['node_modules/typescript7/bin/tsc', '--project', 'tsconfig.build.json', '--outDir', all];
  execFileSync(process.execPath, words, { stdio: 'inherit' });
  const { exports } = JSON.parse(read('package.json')) as { exports: Record<string, { types?: string }> };
  const entries = Object.values(exports).flatMap(({ types }) => types ?? []);
  const reached = new Set(entries.map((path) => posix.relative('dist', path)));
  for (const path of reached) {
    const text = read(join(all, path));
    write(join('dist', path), text);
    for (const [name] of text.matchAll(RELATIVE_IMPORT)) reached.add(posix.join(path, '..', `${name}.d.ts`));
  }
  rmSync(all, { recursive: true });
}
