import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

/** The commit of the last release, with which today's speed is compared by default. */
export const BASELINE = 'e00b0a00a';

/** Git and all tools ignore this folder. It can't be in node_modules, where Node refuses to run TypeScript. */
const CACHE = '.zabsim/baselines';

export class MissingCommit extends Error {
  override readonly name = 'MissingCommit';
}

/**
 * Returns the absolute path of a folder with the files of this commit and their `dist/`. The first call builds it from
 * git; later calls find it. Throws MissingCommit if git does not have the commit.
 */
export function builtBaseline(commit = BASELINE): string {
  const hash = hashOf(commit);
  const folder = resolve(CACHE, hash);
  if (existsSync(folder)) return folder;
  mkdirSync(CACHE, { recursive: true });
  // It gets its name last, so that a build that was interrupted is never used.
  const unfinished = mkdtempSync(resolve(CACHE, 'unfinished-'));
  try {
    const archive = execFileSync('git', ['archive', hash], { maxBuffer: Infinity });
    execFileSync('tar', ['-x', '-f', '-', '-C', unfinished], { input: archive });
    // The commit may need other versions of our packages. Installing them also runs its build.
    execFileSync('npm', ['ci'], { cwd: unfinished, stdio: 'pipe' });
    if (!existsSync(folder)) renameSync(unfinished, folder);
  } finally {
    rmSync(unfinished, { recursive: true, force: true });
  }
  return folder;
}

/** Imports a module from today's checkout or from the baseline. */
export const load = <Module>(root: string, path: string): Promise<Module> =>
  import(pathToFileURL(resolve(root, path)).href) as Promise<Module>;

function hashOf(commit: string): string {
  const words = ['rev-parse', '--verify', '--quiet', '--end-of-options', `${commit}^{commit}`];
  const { status, stdout } = spawnSync('git', words, { encoding: 'utf8' });
  if (status === 0) return stdout.trim();
  throw new MissingCommit(
    `git does not find the commit ${commit}, with which the speed is compared. ` +
      'Use a clone of the repository; in a shallow one, run `git fetch --unshallow` first.',
  );
}
