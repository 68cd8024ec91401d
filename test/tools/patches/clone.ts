/** Reads a clone of ZooKeeper, which may be bare, and changes nothing in it. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';

/** The sources have moved in 2018. */
const ROOTS = ['zookeeper-server/src/main/java/', 'src/java/main/'];

/** Each path begins with the package. */
function sourcesOf(clone: string, hash: string): readonly string[] {
  const words = ['-C', clone, 'show', '--no-renames', '--name-only', '--format=', hash];
  const paths = execFileSync('git', words, { encoding: 'utf8' }).split('\n');
  return paths.flatMap((path) =>
    ROOTS.flatMap((root) => (path.startsWith(root) ? path.slice(root.length) : [])),
  );
}

function sourceAt(clone: string, revision: string, path: string): Buffer | undefined {
  for (const root of ROOTS) {
    const { status, stdout } = spawnSync('git', ['-C', clone, 'show', `${revision}:${root}${path}`]);
    if (status === 0) return stdout;
  }
  return undefined;
}

/**
 * Writes the sources of a commit as `tag` has them into `folder/with`, and with the commit undone into
 * `folder/without`. Returns their names, or undefined after a conflict, or if a file has come or gone.
 */
export function undo(
  clone: string,
  tag: string,
  hash: string,
  folder: string,
): readonly string[] | undefined {
  const revisions = { with: tag, without: tag, after: hash, before: `${hash}^` };
  const sources = sourcesOf(clone, hash);
  for (const path of sources) {
    const fileIn = (part: string): string => join(folder, part, basename(path));
    for (const [part, revision] of Object.entries(revisions)) {
      const source = sourceAt(clone, revision, path);
      if (source === undefined) return undefined;
      mkdirSync(join(folder, part), { recursive: true });
      writeFileSync(fileIn(part), source);
    }
    const merge = spawnSync('git', ['merge-file', ...['without', 'after', 'before'].map(fileIn)]);
    if (merge.status !== 0) return undefined;
  }
  return sources.map((path) => basename(path));
}
