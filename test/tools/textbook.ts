/** Makes a campaign with `--allow-known` around each of Curator's recipes, and counts the runs that stay red. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { CampaignReport } from '../../scenarios/stored/report.ts';
import { CURATOR } from '../addons/java/clients/class-paths.ts';
import { compile } from '../addons/java/clients/recipes/variants.ts';
import { print } from './print.ts';

/**
 * The programs of test/addons/java/clients/recipes. Textbook has longer sessions than the others, and so longer runs.
 */
const RECIPES: Readonly<Record<string, readonly [main: string, duration: string]>> = {
  InterProcessMutex: ['Textbook', '180s'],
  InterProcessSemaphoreMutex: ['Textbook', '180s'],
  InterProcessReadWriteLock: ['Textbook', '180s'],
  InterProcessMultiLock: ['Textbook', '180s'],
  LeaderLatch: ['Textbook', '180s'],
  LeaderSelector: ['Textbook', '180s'],
  CuratorCache: ['Cache', '70s'],
  CuratorCacheListener: ['Registry', '70s'],
  PathChildrenCache: ['Cache', '70s'],
  TreeCache: ['Cache', '70s'],
  NodeCache: ['Cache', '70s'],
};

type Options = Readonly<{ runs: string; seed: string }>;

/** The folder stays, because its reports have the commands that repeat a failure. */
const FOLDER = resolve('.zabsim/textbook');

function writeScenario(name: string): string {
  const [main, duration] = RECIPES[name] ?? [];
  if (main === undefined) throw new Error(`expected some of ${Object.keys(RECIPES).join(', ')}`);
  const file = join(FOLDER, `${name}.yaml`);
  writeFileSync(
    file,
    `ensemble: { servers: 3, tickTime: 2s, initLimit: 5, syncLimit: 2 }
clients: { worker: { count: 3, java: ${main}, args: [${name}] } }
duration: ${duration}`,
  );
  return file;
}

function passes(name: string, options: Options): boolean {
  const words = [
    ...[resolve('dist/bin/zabsim.cjs'), 'fuzz', writeScenario(name), '--class-path=@class-path.txt'],
    ...[`--runs=${options.runs}`, `--seed=${options.seed}`, `--journal=${name}.jsonl`],
    ...['--allow-known', '--strict', '--jobs=1', '--shrink-time=1ms', '--json'],
  ];
  const { status, stdout, stderr } = spawnSync(process.execPath, words, { cwd: FOLDER, encoding: 'utf8' });
  if (stdout === '') throw new Error(stderr);
  writeFileSync(join(FOLDER, `${name}.json`), stdout);
  const report = JSON.parse(stdout) as CampaignReport;
  print(`${name} ${status === 0 ? 'passes' : 'FAILS'} in ${report.runs} runs`);
  for (const { runs, promise, libraryDefect, seed } of report.failures)
    print(`  ${runs} × ${promise}: ${libraryDefect?.id ?? `NO NAME, first in the run ${seed}`}`);
  return status === 0;
}

/** Without names, it runs all recipes. Returns those that have failed. */
export function failingRecipes(names: readonly string[], options: Options): readonly string[] {
  mkdirSync(FOLDER, { recursive: true });
  compile(join(FOLDER, 'classes'));
  writeFileSync(join(FOLDER, 'class-path.txt'), `classes:${CURATOR['5.9.0']}`);
  return (names.length > 0 ? names : Object.keys(RECIPES)).filter((name) => !passes(name, options));
}
