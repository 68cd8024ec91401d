import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';

/**
 * They turn a file, a name or a seed into a plan, and a plan into a run with its verdict. The library belongs to them,
 * because it schedules the code of users, and supplies its client, its timers and its random numbers.
 */
export const HASHED_FOLDERS = ['protocol', 'sim', 'scenarios', 'reports/api'];

/** Code, and the files of library scenarios. */
const SOURCES = /(?:\.ts|\.yaml|\.cfg|[/\\]myid)$/;

/** Eight hex digits that change with everything that determines runs. `root`: the folder of package.json. */
export function hashOfSources(root: string): string {
  const hash = createHash('sha256');
  for (const path of HASHED_FOLDERS.flatMap((folder) => sourcesIn(root, folder)).sort())
    // Git on Windows may have changed the line ends.
    hash.update(`${path}\n${readFileSync(join(root, path), 'utf8').replaceAll('\r\n', '\n')}\n`);
  const { dependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as Package;
  return hash.update(JSON.stringify(dependencies)).digest('hex').slice(0, 8);
}

/** Each dependency has an exact version. */
interface Package {
  readonly dependencies: Readonly<Record<string, string>>;
}

const sourcesIn = (root: string, folder: string): readonly string[] =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => SOURCES.test(name))
    .map((name) => `${folder}/${name.replaceAll(sep, '/')}`);
