import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { HuntReport } from '../../../reports/addons/serve/hunt-text.ts';
import { example, JARS, run, sourceOf } from './fixtures.ts';
import { temporaryFolder } from './temporary.ts';

const LONGEST_SECONDS = 300;
const MAX_FAULTS = 2;

export const RECIPES_JAR = '/usr/share/java/curator-recipes.jar';
const CLASSPATH = ['.', RECIPES_JAR, ...JARS].join(':');
const PYTEST = ['/usr/bin/python3', '-B', '-m', 'pytest', '-q', '-p', 'no:cacheprovider', 'test_lock.py'];

interface Hunted {
  readonly files: Readonly<Record<string, string>>;
  readonly build?: readonly [string, ...string[]];
  readonly command: readonly string[];
  /** Absent if the program is right. */
  readonly breaks?: string;
}

const programs = (): Readonly<Record<string, Hunted>> => ({
  curator: {
    files: { 'Leaders.java': sourceOf('Leaders.java') },
    build: ['javac', '-cp', CLASSPATH, 'Leaders.java'],
    command: ['java', '-cp', CLASSPATH, 'Leaders'],
    breaks: 'mutual-exclusion',
  },
  'kazoo-wrong': {
    files: { 'test_lock.py': example('def test_one_holder').replace('in_doubt.wait(8)', 'time.sleep(8)') },
    command: PYTEST,
    breaks: 'mutual-exclusion',
  },
  'kazoo-right': { files: { 'test_lock.py': example('def test_one_holder') }, command: PYTEST },
  go: {
    files: { 'lock.go': sourceOf('lock.go') },
    build: ['env', 'GO111MODULE=off', 'GOPATH=/usr/share/gocode', 'go', 'build', 'lock.go'],
    command: ['./lock'],
    breaks: 'deadlines-met',
  },
});

/** Lets `zabsim hunt` search around the lock of other-languages.md, and the folder programs/. Go has to be named. */
export function runHunts([seed = '1', ...names]: readonly string[], print: (text: string) => void): boolean {
  const all = programs();
  const results = (names.length > 0 ? names : ['curator', 'kazoo-wrong', 'kazoo-right']).map((name) => {
    const program = all[name];
    if (program === undefined)
      throw new Error(`There is no program ${name}. There are: ${Object.keys(all).join(', ')}`);
    const report = hunt(program, seed);
    const works = report !== undefined && isExpected(report, program);
    print(
      `${name}, seed ${seed}: ${works ? 'passes' : 'FAILS'}; ${report === undefined ? 'no report' : summary(report)}`,
    );
    return works;
  });
  return results.every(Boolean);
}

function hunt({ files, build, command }: Hunted, seed: string): HuntReport | undefined {
  const cwd = temporaryFolder();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  if (build !== undefined && !run(cwd, build[0], build.slice(1))) return undefined;
  const words = [resolve('dist/bin/zabsim.cjs'), 'hunt', '--json', '--seed', seed, '--', ...command];
  const { stdout } = spawnSync(process.execPath, words, {
    cwd,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  return stdout === '' ? undefined : (JSON.parse(stdout) as HuntReport);
}

function isExpected({ verdict, failure, seconds, checked }: HuntReport, { breaks }: Hunted): boolean {
  if (failure === undefined)
    return breaks === undefined && verdict === 'kept' && checked.includes('mutual-exclusion');
  const { length } = failure.faults;
  return failure.promise === breaks && seconds <= LONGEST_SECONDS && length > 0 && length <= MAX_FAULTS;
}

const summary = ({ rounds, seconds, faultsStruck, failure }: HuntReport): string =>
  [
    `${rounds} rounds, ${Math.round(seconds)} s, ${faultsStruck} faults struck`,
    ...(failure === undefined ? [] : [...failure.evidence, ...failure.faults, ...failure.events]),
  ].join('\n  ');
