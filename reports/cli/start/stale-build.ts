import { existsSync, readdirSync, statSync } from 'node:fs';
import { sep } from 'node:path';
import { builtFile } from '../../../scenarios/io/built-files.ts';

/** In a clone of Zabsim, warns if a source is newer than the build. Compares file times, because reading is slow. */
export function staleBuildWarning(): string | undefined {
  if (!existsSync(builtFile('../protocol/host.ts')) || !existsSync(builtFile('bundle'))) return undefined;
  const builtMs = statSync(builtFile('bundle')).mtimeMs;
  const isNewer = (path: string): boolean =>
    (statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0) > builtMs;
  const newer = ['protocol', 'sim', 'scenarios', 'reports']
    .flatMap((name) => sourcesIn(builtFile(`../${name}`)))
    .find(isNewer);
  return newer && `warning: the build is older than ${newer}; run \`npm run build\``;
}

const sourcesIn = (folder: string): readonly string[] =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = folder + sep + entry.name;
    // The site has packages and output of its own below reports/.
    if (entry.name === 'node_modules' || entry.name === 'dist') return [];
    return entry.isDirectory() ? sourcesIn(path) : /\.(tsx?|css|java)$/.test(path) ? [path] : [];
  });
