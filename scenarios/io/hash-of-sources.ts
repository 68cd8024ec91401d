import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';

/** These folders turn a file, a name or a seed into a plan, and a plan into a run with its verdict. */
export const HASHED_FOLDERS = ['protocol', 'sim', 'scenarios', 'reports/api'];

/**
 * Folders that are not hashed: they only handle the input and output of runs, or have Java files for ZooKeeper's own
 * build. Every other folder is hashed, so that a new or renamed one cannot change runs unnoticed.
 */
const LEFT_OUT = [
  'sim/addons/serve/',
  'scenarios/io/',
  'scenarios/history/junit/',
  'scenarios/history/runs/',
  'scenarios/explain/doctor/',
  'scenarios/explain/replay/',
  'scenarios/explain/why/',
  'scenarios/fuzz/campaign/',
  'scenarios/fuzz/queue/',
  'scenarios/downtime/',
  'scenarios/addons/deployments/change/',
  'scenarios/addons/logs/',
];

/** Code, and the files of library scenarios. */
const SOURCES = /(?:\.ts|\.java|\.yaml|\.cfg|[/\\]myid|(?:jdk|junit)-\w+\.txt)$/;

/** Eight hex digits that change with everything that determines runs. `root`: the folder of package.json. */
export function hashOfSources(root: string): string {
  const hash = createHash('sha256');
  const paths = HASHED_FOLDERS.flatMap((folder) => sourcesIn(root, folder));
  for (const path of paths.filter((path) => !LEFT_OUT.some((folder) => path.startsWith(folder))).sort())
    // Git on Windows may have changed the line ends.
    hash.update(`${path}\n${readFileSync(join(root, path), 'utf8').replaceAll('\r\n', '\n')}\n`);
  const { dependencies, devDependencies } = JSON.parse(
    readFileSync(join(root, 'package.json'), 'utf8'),
  ) as Package;
  return hash
    .update(JSON.stringify([dependencies, devDependencies]))
    .digest('hex')
    .slice(0, 8);
}

/** Each package has an exact version. Those in the bundle are among the `devDependencies`. */
type Package = Readonly<Record<'dependencies' | 'devDependencies', object>>;

const sourcesIn = (root: string, folder: string): readonly string[] =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => SOURCES.test(name))
    .map((name) => `${folder}/${name.replaceAll(sep, '/')}`);
