/**
 * Shows that runs do not depend on the process or the version of Node. Exit status 1 if fingerprints differ.
 *
 * - `print`: the fingerprints of the library, of random runs and of runs with user code, one a line.
 * - `few`: a few random runs and runs with user code, for a test.
 * - `twice [FIRST..LAST]`: compares random runs in two processes, one of which takes the seeds in reverse order.
 */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { faultsAround, fc } from '../../reports/api/fast-check.ts';
import { libraryNames } from '../../scenarios/format/library.ts';
import { drawSwarm } from '../../scenarios/fuzz/swarm.ts';
import { runSimulation } from '../../sim/run/simulation.ts';
import { RECIPES } from '../reports/api/recipes/recipes.ts';
import { service } from '../sim/user-code/service.ts';
import { simulateOnce } from '../support/reports/simulate-once.ts';
import { libraryPlan } from '../support/scenarios/library-plan.ts';
import { print } from './print.ts';

const SCRIPT = fileURLToPath(import.meta.url);
const LIBRARY_SEEDS = ['1', '2', '3', '4', '5'];
const RANDOM_SEEDS = '1..200';

/** The `Promise`s, timers and random numbers of user code depend on Node, so each recipe and one service get runs. */
const CODE_RUNS = 10;
const ENSEMBLE = 'test/reports/api/recipes/ensemble.yaml';

function seedsIn(range: string): readonly string[] {
  const [, first, last] = (/^(\d{1,9})\.\.(\d{1,9})$/.exec(range) ?? []).map(Number);
  if (first === undefined || last === undefined || last < first)
    throw new Error(`expected a range of seeds such as 1..200, not ${range}`);
  return Array.from({ length: last - first + 1 }, (_, index) => String(first + index));
}

function printRandomRuns(seeds: readonly string[]): void {
  for (const seed of seeds) print(`random ${seed} ${runSimulation(drawSwarm(seed).plan, seed).fingerprint}`);
}

async function printAll(): Promise<void> {
  for (const plan of libraryNames().map(libraryPlan))
    for (const seed of LIBRARY_SEEDS) print(`${plan.name} ${seed} ${runSimulation(plan, seed).fingerprint}`);
  printRandomRuns(seedsIn(RANDOM_SEEDS));
  await printCodeRuns(CODE_RUNS);
}

async function printFew(): Promise<void> {
  printRandomRuns(seedsIn('1..4'));
  await printCodeRuns(2);
}

async function printCodeRuns(numRuns: number): Promise<void> {
  const services = { name: 'service', clients: () => ({ alice: service, bob: service }) };
  for (const { name, clients } of [...RECIPES, services])
    for (const { plan, seed } of await fc.sample(faultsAround(ENSEMBLE, clients('wrong')), {
      seed: 1,
      numRuns,
    }))
      print(`${name} ${seed} ${(await simulateOnce(plan, { seed, clients: clients('wrong') })).fingerprint}`);
}

function outputOf(command: string, ...words: readonly string[]): readonly string[] {
  const { status, stdout, stderr } = spawnSync(command, words, { encoding: 'utf8', maxBuffer: Infinity });
  if (status !== 0) throw new Error(`${[command, ...words].join(' ')} failed:\n${stderr}`);
  return stdout.trimEnd().split('\n');
}

function compare(title: string, first: readonly string[], second: readonly string[]): void {
  const index = [...first, undefined].findIndex((line, at) => line !== second[at]);
  if (index < 0) return print(`${title}: the same ${first.length} fingerprints`);
  print(`${title}: ${second[index] ?? 'nothing'} instead of ${first[index] ?? 'nothing'}`);
  process.exitCode = 1;
}

function twice(range: string): void {
  const runs = (order: string): readonly string[] => outputOf(process.execPath, SCRIPT, order, range);
  compare(`${range}, backwards`, runs('forwards'), runs('backwards').toReversed());
}

const [job, range = RANDOM_SEEDS] = process.argv.slice(2);
if (job === 'twice') twice(range);
else if (job === 'forwards') printRandomRuns(seedsIn(range));
else if (job === 'backwards') printRandomRuns(seedsIn(range).toReversed());
else if (job === 'few') await printFew();
else await printAll();
