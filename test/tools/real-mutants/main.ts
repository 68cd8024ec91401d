/**
 * `npm run tool -- real-mutants`: draws mutants of ZooKeeper's bytecode, and judges each with `fuzz --real --baseline`.
 * README.md has the method. It needs Java 25 in JAVA_HOME.
 *
 * Options: `--zookeeper PATH`, `--seed 1`, `--mutants 60`, `--skip 0`, `--seconds 120`.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { closeSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, delimiter, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import fc from 'fast-check';
import { defined } from '../../../protocol/assert.ts';
import type { FuzzJson } from '../../../reports/formats/fuzz-formats.ts';
import { jdkProgram } from '../../../sim/jvm/jdk.ts';
import { findJars } from '../../../sim/real/installation.ts';
import { print, rowPrinter } from '../print.ts';

const { values } = parseArgs({
  options: {
    zookeeper: { type: 'string', multiple: true, default: [] },
    seed: { type: 'string', default: '1' },
    mutants: { type: 'string', default: '60' },
    skip: { type: 'string', default: '0' },
    seconds: { type: 'string', default: '120' },
  },
});
const SOURCES = resolve('test/tools/real-mutants');
const MAIN = resolve('dist/reports/cli/main.js');
/** A place counts as reached if one of these runs reaches it. */
const PROBING = ['--allow-known', '--runs', '30', '--shrink-time', '1ms', '--seed', 'reach'];

const [{ entries }] = findJars(values.zookeeper);
const baseline = entries.join(delimiter);
const jar = defined(
  entries.find((entry) => /^zookeeper(-[\d.]+.*)?\.jar$/.test(basename(entry))),
  "ZooKeeper's jar",
);
const temporary = mkdtempSync(join(tmpdir(), 'zabsim-mutants-'));

const runJdk = (program: 'java' | 'javac', ...words: readonly string[]): string =>
  execFileSync(defined(jdkProgram(program), 'a JDK'), words, { encoding: 'utf8' });

const mutate = (folder: string, chosen: string): string =>
  runJdk('java', '-cp', [temporary, baseline].join(delimiter), 'Mutate', jar, folder, chosen);

/** Undefined if the command has refused the classes. The rewritten ones of all mutants would flood the usual cache. */
function fuzz(folder: string, words: readonly string[], timeout?: number): FuzzJson | undefined {
  const real = ['--real', '--zookeeper', [folder, baseline].join(delimiter), '--jobs', '1', '--json'];
  const cwd = mkdtempSync(join(temporary, 'campaign-'));
  // An interrupted campaign still reports what it has found. spawnSync would close a pipe before that.
  const file = openSync(join(cwd, 'report.json'), 'w');
  spawnSync(process.execPath, [MAIN, 'fuzz', ...real, ...words], {
    cwd,
    env: { ...process.env, XDG_CACHE_HOME: temporary },
    stdio: ['ignore', file, 'ignore'],
    ...(timeout !== undefined && { timeout, killSignal: 'SIGINT' }),
  });
  closeSync(file);
  const stdout = readFileSync(join(cwd, 'report.json'), 'utf8');
  return stdout === '' ? undefined : (JSON.parse(stdout) as FuzzJson);
}

function drawMutants(): readonly (readonly [number: number, place: string, what: string])[] {
  const [folder, file] = [join(temporary, 'probes'), join(temporary, 'reached')];
  runJdk('javac', '-d', temporary, join(SOURCES, 'Mutate.java'));
  runJdk('javac', '-d', folder, join(SOURCES, 'Reached.java'));
  const all = mutate(folder, file).trim().split('\n');
  fuzz(folder, PROBING);
  const reached = [...new Set(readFileSync(file, 'utf8').trim().split('\n').map(Number))].sort(
    (a, b) => a - b,
  );
  print(`Runs reach ${reached.length} of ${all.length} mutants.`);
  const shuffled = fc.noBias(fc.shuffledSubarray(reached, { minLength: reached.length }));
  const [order = []] = fc.sample(shuffled, { seed: Number(values.seed), numRuns: 1 });
  return order.slice(Number(values.skip), Number(values.mutants)).map((number) => {
    const [place = '', what = ''] = all[number]?.split('\t') ?? [];
    return [number, place, what];
  });
}

type Verdict = 'new' | 'error' | 'undecided' | 'survived';

function verdictOf(report: FuzzJson | undefined): Verdict {
  const has = (standing: string): boolean =>
    report?.failures.some((one) => one.standing === standing) === true;
  if (has('new')) return 'new';
  if (report === undefined || report.troubles.length > 0) return 'error';
  if (report.failures.some(({ origin, standing }) => origin === 'patch' && standing === 'undecided'))
    return 'undecided';
  if (report.runs === 0) return 'undecided';
  return 'survived';
}

try {
  const row = rowPrinter(5, -58, -42, -9, 7, 5, -1);
  const verdicts = drawMutants().map(([number, place, what]) => {
    const folder = join(temporary, `mutant-${number}`);
    mkdirSync(folder);
    mutate(folder, String(number));
    const judging = [
      '--baseline',
      baseline,
      '--bail',
      '--time',
      `${values.seconds}s`,
      '--shrink-time',
      '10s',
    ];
    const report = fuzz(folder, [...judging, '--seed', values.seed], 1000 * Number(values.seconds));
    const { promise = '' } = report?.failures.find(({ standing }) => standing === 'new') ?? {};
    const runs = String(report?.runs ?? 0);
    row([
      String(number),
      place,
      what,
      verdictOf(report),
      runs,
      `${Math.round(report?.seconds ?? 0)} s`,
      promise,
    ]);
    return verdictOf(report);
  });
  const count = (...kinds: readonly Verdict[]): number =>
    verdicts.filter((one) => kinds.includes(one)).length;
  print(
    `${count('new', 'error')} of the ${verdicts.length} mutants failed the job, ${count('error')} of them with an error.`,
  );
} finally {
  rmSync(temporary, { recursive: true, force: true });
}
