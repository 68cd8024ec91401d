import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';

/** These folders turn a file, a name or a seed into a plan, and a plan into a run with its verdict. */
export const HASHED_FOLDERS = ['protocol', 'sim', 'scenarios', 'reports/api'];

/**
 * The folders of io-folders.json only carry runs from and to the outside, so the hash leaves them out. These are the
 * exceptions: they schedule the code of users or of real servers, or make plans.
 */
const IO_THAT_DETERMINES_RUNS = [
  'sim/jvm/',
  'sim/java-servers/',
  'sim/user-code/',
  'scenarios/apps/load/',
  'scenarios/apps/real-servers/',
  'scenarios/apps/campaigns/',
  'scenarios/apps/patch/',
  'scenarios/apps/tour/',
  'scenarios/apps/fuzz-scenario/',
  'scenarios/apps/hunt/',
  'scenarios/apps/serve/',
];

/** These Java files are for ZooKeeper's own build. */
const JUNIT_TESTS = 'scenarios/history/junit/';

/** Code, and the files of library scenarios. */
const SOURCES = /(?:\.ts|\.java|\.yaml|\.cfg|[/\\]myid|jdk-\w+\.txt)$/;

/** Eight hex digits that change with everything that determines runs. `root`: the folder of package.json. */
export function hashOfSources(root: string): string {
  const hash = createHash('sha256');
  const leftOut = [...ioFolders(root), JUNIT_TESTS].filter(
    (folder) => !IO_THAT_DETERMINES_RUNS.includes(folder),
  );
  const paths = HASHED_FOLDERS.flatMap((folder) => sourcesIn(root, folder));
  for (const path of paths.filter((path) => !leftOut.some((folder) => path.startsWith(folder))).sort())
    // Git on Windows may have changed the line ends.
    hash.update(`${path}\n${readFileSync(join(root, path), 'utf8').replaceAll('\r\n', '\n')}\n`);
  const { dependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as Package;
  return hash.update(JSON.stringify(dependencies)).digest('hex').slice(0, 8);
}

/** Each dependency has an exact version. */
interface Package {
  readonly dependencies: Readonly<Record<string, string>>;
}

/** io-folders.json is written as a configuration of oxlint, because oxlint cannot read a list in any other form. */
interface IoFolders {
  readonly overrides: readonly [{ readonly files: readonly string[] }];
}

function ioFolders(root: string): readonly string[] {
  const { overrides } = JSON.parse(readFileSync(join(root, 'io-folders.json'), 'utf8')) as IoFolders;
  return overrides[0].files.map((pattern) => pattern.replace('**', ''));
}

const sourcesIn = (root: string, folder: string): readonly string[] =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => SOURCES.test(name))
    .map((name) => `${folder}/${name.replaceAll(sep, '/')}`);
