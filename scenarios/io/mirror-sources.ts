import { cpSync, existsSync, readdirSync, rmdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';

const COMPILED = /\.(js|js\.map|d\.ts)$/;

/**
 * Copies the Java files to `dist/`, and removes each file there that has no source and is not among `generated`. The
 * compiler never removes a file, and with an empty folder it would have to compile everything again.
 */
export function mirrorSources(root: string, generated: readonly string[]): void {
  const dist = join(root, 'dist');
  // Java is compiled on the machine that runs it, so that the build needs no JDK.
  for (const name of readdirSync(join(root, 'sim'), { recursive: true, encoding: 'utf8' }))
    if (/\.java$|(?:jdk|junit)-\w+\.txt$/.test(name))
      cpSync(join(root, 'sim', name), join(dist, 'sim', name));
  const isWanted = (path: string): boolean =>
    generated.some((one) => join(one) === path) ||
    ['.ts', '.tsx'].some((ending) => existsSync(join(root, path.replace(COMPILED, ending))));
  const prune = (folder: string): void => {
    for (const entry of readdirSync(join(dist, folder), { withFileTypes: true })) {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) prune(path);
      else if (!isWanted(path)) rmSync(join(dist, path));
    }
    if (readdirSync(join(dist, folder)).length === 0) rmdirSync(join(dist, folder));
  };
  prune('');
}
