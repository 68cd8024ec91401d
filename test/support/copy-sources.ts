import { cpSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { MADE_FOR_THE_SITE } from './repository-files.ts';

const COPIED = ['package.json', 'protocol', 'sim', 'scenarios', 'reports', 'test/support', 'test/tools'];

/** Copies the sources and tools of the repository at `root`, so that a caller can plant bugs and run the copy. */
export function copySources(root: string, copy: string): void {
  const filter = (path: string): boolean => !MADE_FOR_THE_SITE.test(path.slice(join(root, '/').length));
  for (const path of COPIED) cpSync(join(root, path), join(copy, path), { recursive: true, filter });
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'), 'junction');
}
