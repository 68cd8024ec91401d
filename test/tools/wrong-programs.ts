/**
 * Measures how soon added faults find a wrong program:
 * `npm run tool -- wrong-programs [PATTERN] [--seeds A..B] [--runs N] [--right] [--folder F]`.
 *
 * `--right` runs the right twins instead, none of which may fail. The programs use the Zabsim that their folder
 * imports, so a copy of the folder in another checkout measures that build. The CPU time needs Linux.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type * as Properties from '../../reports/api/fast-check.ts';
import { detailsOf } from '../support/property-details.ts';
import type * as Api from '../../reports/api/index.ts';
import { struckIn } from '../../scenarios/fuzz/added-faults/struck.ts';
import type { CampaignReport } from '../../scenarios/stored/report.ts';
import { sum } from '../../sim/kernel/numbers.ts';
import { rowPrinter } from './print.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seeds: { type: 'string', default: '1..5' },
    runs: { type: 'string', default: '100' },
    right: { type: 'boolean', default: false },
    folder: { type: 'string', default: 'test/testdata/wrong-programs' },
  },
});
const folder = resolve(values.folder);
const load = createRequire(join(folder, 'any.js'));
const [firstSeed = 1, lastSeed = firstSeed] = values.seeds.split('..').map(Number);

interface Program {
  readonly calm?: string;
  readonly make: (isRight: boolean) => Api.SimulateCodeOptions;
}

interface Trial {
  /** The number of the first run that has failed, from 1. */
  readonly failedIn: number | undefined;
  readonly drawn: number;
  readonly faults: number;
}

async function inJavaScript(file: string, seed: number): Promise<Trial> {
  const { simulate, explain, matchers } = load('zabsim') as typeof Api;
  const { faultsAround, fc } = load('zabsim/fast-check') as typeof Properties;
  const { calm, make } = (load(file) as { default: Program }).default;
  const runs = faultsAround(file.replace(/mjs$/, 'yaml'), make(values.right).clients, { calm });
  let [drawn, faults] = [0, 0];
  const holds = fc.property(runs, async (run) => {
    const result = await simulate(run.plan, { ...make(values.right), seed: run.seed, controls: false });
    const struck = struckIn(run.plan, result.faults);
    drawn += struck.drawn;
    faults += struck.faults;
    if (!values.right)
      return !result.outcomes.some((part) => part.kind === 'check' && part.outcome === 'failed');
    const { pass } = matchers.toKeepEveryPromise.call({}, result);
    if (!pass) console.log(explain(result));
    return pass;
  });
  // A property that has only left something untested throws, and has not found the bug.
  const details = await detailsOf(
    holds,
    { numRuns: Number(values.runs), seed, endOnFailure: true },
    fc.assert,
  ).catch(() => undefined);
  return { failedIn: details?.failed ? details.numRuns : undefined, drawn, faults };
}

async function inJava(program: string, seed: number): Promise<Trial> {
  const { CURATOR } = await import('../addons/java/clients/class-paths.ts');
  const cwd = mkdtempSync(join(tmpdir(), 'zabsim-'));
  const words = [
    join(load.resolve('zabsim/package.json'), '../dist/bin/zabsim.cjs'),
    ...['fuzz', join(program, values.right ? 'right.yaml' : 'wrong.yaml')],
    ...['--class-path', `${join(program, 'Main.java')}:${CURATOR['5.9.0']}`],
    ...['--seed', String(seed), '--runs', values.runs, '--jobs', '1', '--shrink-time', '1ms'],
    ...['--bail', '--allow-known', '--json'],
  ];
  const { status, stdout, stderr } = spawnSync(process.execPath, words, { cwd, encoding: 'utf8' });
  rmSync(cwd, { recursive: true });
  if (status !== 0 && status !== 1) throw new Error(stderr);
  const { failures, troubles, tested } = JSON.parse(stdout) as CampaignReport;
  const own = [...failures.filter(({ libraryDefect }) => !libraryDefect), ...(values.right ? troubles : [])];
  if (values.right) for (const failure of own) console.log(failure);
  const failedIn = own.length === 0 ? undefined : Math.min(...own.map(({ index }) => index)) + 1;
  return { failedIn, drawn: 0, faults: 0, ...tested?.struck };
}

/** Of this process and of the children that it has waited for: the fields 14 to 17 of proc(5), in ticks of 10 ms. */
const cpuSeconds = (): number =>
  sum(readFileSync('/proc/self/stat', 'utf8').split(' ').slice(13, 17), Number) / 100;

const shareText = (part: number, whole: number): string => `${part} of ${whole}`;
const struckText = (trials: readonly Trial[]): string =>
  `${shareText(
    sum(trials, ({ faults }) => faults),
    sum(trials, ({ drawn }) => drawn),
  )} faults struck`;

const print = rowPrinter(-4, -24, 9, 0);
const all: Trial[] = [];
const pattern = new RegExp(positionals[0] ?? '');
for (const name of readdirSync(folder).filter(
  (entry) => /^\d\d[^.]*(\.mjs)?$/.test(entry) && pattern.test(entry),
)) {
  const [trials, startSeconds] = [new Array<Trial>(), cpuSeconds()];
  for (let seed = firstSeed; seed <= lastSeed; seed++)
    trials.push(await (name.endsWith('.mjs') ? inJavaScript : inJava)(join(folder, name), seed));
  const runs = trials.map(({ failedIn }) => failedIn ?? '-').join(' ');
  print([name.slice(0, 2), runs, `${(cpuSeconds() - startSeconds).toFixed(1)} s`, struckText(trials)]);
  all.push(...trials);
}
const within = (runs: number): number => all.filter(({ failedIn = Infinity }) => failedIn <= runs).length;
for (const runs of [20, Number(values.runs)])
  console.log(`failed within ${runs} runs: ${shareText(within(runs), all.length)}`);
console.log(`${struckText(all)}; ${cpuSeconds().toFixed(0)} s of CPU time`);
if (values.right && within(Number(values.runs)) > 0) process.exitCode = 1;
