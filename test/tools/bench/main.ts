/**
 * `npm run tool -- bench`: the speed of today's code beside that of the baseline, in CPU time. Each figure comes from
 * several new processes, because V8 optimizes each process differently.
 */
import { execFileSync } from 'node:child_process';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Argument, Command, InvalidArgumentError, Option } from 'commander';
import type * as Workers from '../../../scenarios/fuzz/campaign/process-worker.ts';
import { rowPrinter } from '../print.ts';
import { BASELINE, builtBaseline, load, MissingCommit } from './baseline.ts';
import { compare, figureText, type Pair } from './comparison.ts';
import { cpuMs, type Figure } from './figures.ts';
import { Measured } from './measure.ts';
import { type MeasurementName, MEASUREMENTS } from './measurements.ts';
import { loadedPlan } from './plans.ts';

const NAMES = Object.keys(MEASUREMENTS) as readonly MeasurementName[];
const PROCESS = fileURLToPath(new URL('./measuring-process.ts', import.meta.url));
/** These run in the workers of a campaign, which have flags of their own. */
const IN_WORKERS: readonly MeasurementName[] = ['runs', 'start'];

interface Checkout {
  readonly root: string;
  readonly workerFlags: readonly string[];
}

const print = rowPrinter(-40, 13);

async function checkoutAt(root: string): Promise<Checkout> {
  const { supportedFlags } = await load<typeof Workers>(root, 'scenarios/fuzz/campaign/process-worker.ts');
  return { root, workerFlags: supportedFlags() };
}

function measure(name: MeasurementName, { root, workerFlags }: Checkout): readonly Figure[] {
  const words = [...(IN_WORKERS.includes(name) ? workerFlags : []), PROCESS, name, root];
  return JSON.parse(execFileSync(process.execPath, words, { encoding: 'utf8' })) as readonly Figure[];
}

async function printComparison(
  names: readonly MeasurementName[],
  processes: number,
  baseline: string,
): Promise<void> {
  const [old, own] = [await checkoutAt(builtBaseline(baseline)), await checkoutAt(resolve())];
  print([
    `CPU time, Node ${process.versions.node}, median of ${processes}`,
    baseline,
    'today',
    'times as fast',
    'range',
  ]);
  for (const name of names) {
    // They take turns in going first.
    const pairs = Array.from({ length: processes }, (_, i): Pair =>
      i % 2 === 0
        ? { baseline: measure(name, old), today: measure(name, own) }
        : { today: measure(name, own), baseline: measure(name, old) },
    );
    for (const row of compare(pairs)) print(row);
  }
}

function printCostPerEvent(): void {
  print(['today, 3 servers under load', 'µs/event', 'writes/s', 'MB']);
  const run = new Measured(loadedPlan(3), cpuMs, { checkers: true });
  let done = 0;
  for (const until of [1e5, 1e6, 2e6, 4e6, 6e6, 8e6, 1e7]) {
    const { eventsPerSecond, writesPerSecond } = run.over(until - done);
    done = until;
    const figures = [1e6 / eventsPerSecond, writesPerSecond, process.memoryUsage().rss / 1e6];
    print([`  up to ${figureText(until)} events`, ...figures.map(figureText)]);
  }
}

function countOf(text: string): number {
  if (!/^[1-9]\d{0,2}$/.test(text)) throw new InvalidArgumentError('Give a number from 1 to 999.');
  return Number(text);
}

const program = new Command('npm run tool -- bench')
  .addArgument(new Argument('[measurement...]', 'by default all').choices(NAMES))
  .option('--processes <count>', 'new processes for each figure and each commit', countOf, 5)
  .addOption(new Option('--baseline <commit>', 'the commit to compare with, from 0.8.0 on').default(BASELINE))
  .option('--long', 'adds the cost per event from 10⁵ to 10⁷ events, which takes minutes')
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse();
const { processes, baseline, long } = program.opts<{ processes: number; baseline: string; long?: true }>();
try {
  await printComparison(
    program.args.length > 0 ? (program.args as MeasurementName[]) : NAMES,
    processes,
    baseline,
  );
} catch (error) {
  if (!(error instanceof MissingCommit)) throw error;
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 2;
}
if (long === true) printCostPerEvent();
