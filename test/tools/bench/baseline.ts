import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync, unlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

/** The commit of the last release, with which today's speed is compared by default. */
export const BASELINE = '63adf2bc';

/** Git and all tools ignore this folder, and what is built in it finds today's dependencies. */
const CACHE = 'node_modules/.cache/zabsim';
/** The bundler ignores a tsconfig.json inside node_modules, so a release is built here. */
const DRAFTS = '.zabsim';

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
  for (const parent of [CACHE, DRAFTS]) mkdirSync(parent, { recursive: true });
  // It gets its name last, so that a build that was interrupted is never used.
  const unfinished = mkdtempSync(resolve(DRAFTS, 'baseline-'));
  try {
    const archive = execFileSync('git', ['archive', hash], { maxBuffer: Infinity });
    execFileSync('tar', ['-x', '-f', '-', '-C', unfinished], { input: archive });
    build(unfinished);
    if (!existsSync(folder)) renameSync(unfinished, folder);
  } finally {
    rmSync(unfinished, { recursive: true, force: true });
  }
  return folder;
}

function build(folder: string): void {
  const packages = join(folder, 'node_modules');
  symlinkSync(resolve('node_modules'), packages, 'junction');
  execFileSync(process.execPath, ['build.mjs'], { cwd: folder, stdio: 'pipe' });
  // The folder moves into node_modules, where the link would form a loop.
  unlinkSync(packages);
}

/** Where the baseline has the files that are elsewhere today. */
const IN_BASELINE: Readonly<Record<string, string>> = {
  'bin/zabsim.cjs': 'reports/cli/main.js',
  'bin/drawn-runs-worker.cjs': 'scenarios/fuzz/campaign/worker-bundle.js',
};

/** Finds a file of today's checkout or of the baseline, given its path in today's `dist/`. */
export const builtIn = (root: string, path: string): string =>
  resolve(root, 'dist', existsSync(join(root, 'dist', path)) ? path : (IN_BASELINE[path] ?? path));

export const load = <Module>(root: string, path: string): Promise<Module> =>
  import(pathToFileURL(builtIn(root, path)).href) as Promise<Module>;

function hashOf(commit: string): string {
  const words = ['rev-parse', '--verify', '--quiet', '--end-of-options', `${commit}^{commit}`];
  const { status, stdout } = spawnSync('git', words, { encoding: 'utf8' });
  if (status === 0) return stdout.trim();
  throw new MissingCommit(
    `git does not find the commit ${commit}, with which the speed is compared. ` +
      'Use a clone of the repository; in a shallow one, run `git fetch --unshallow` first.',
  );
}
