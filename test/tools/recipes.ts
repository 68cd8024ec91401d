/**
 * Measures the recipes: `npm run tool -- recipes [RUNS] [PATTERN OF NAMES] [--seed N] [--right] [--store]`.
 *
 * Each wrong recipe has to be found, and each right recipe and service has to keep every promise in RUNS runs.
 * Each 20 of these runs, with their controls, have to test all that the code asks for, as in a strict property.
 * `--right` leaves the wrong recipes out. `--store` saves the run that finds each one, for the tests.
 */
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import type { ScenarioRun } from '../../reports/api/fast-check.ts';
import { explain, type RunResult, simulate } from '../../reports/api/index.ts';
import { Series } from '../../scenarios/series/series.ts';
import type { PartOutcome } from '../../sim/trace/outcome.ts';
import {
  BASE_PLAN,
  brokenIn,
  FINDING_RUNS,
  play,
  type Recipe,
  runsOf,
  storedRuns,
  storedText,
} from '../reports/api/recipes/recipe.ts';
import { RECIPES } from '../reports/api/recipes/recipes.ts';
import { SERVICES } from '../reports/api/recipes/services.ts';
import { rowPrinter } from './print.ts';

const WRONG_RUNS = 500;
/** As in the README and in the test that `init` writes. */
const PROPERTY_RUNS = 20;

type Play = (run: ScenarioRun) => Promise<RunResult>;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { seed: { type: 'string', default: '1' }, right: { type: 'boolean' }, store: { type: 'boolean' } },
});
const [count = '200', pattern = ''] = positionals;
const isChosen = (name: string): boolean => new RegExp(pattern).test(name);
const recipes = RECIPES.filter(({ name }) => isChosen(name));
const services = Object.entries(SERVICES).filter(([name]) => isChosen(name));
if (![count, values.seed].every((text) => /^\d{1,9}$/.test(text)) || recipes.length + services.length === 0)
  throw new Error('expected a number of runs, the name of a recipe and a seed, such as: 500 kazoo --seed 7');

/** Each program has runs of its own, whichever others are chosen. */
const NAMES = [...RECIPES.map(({ name }) => name), ...Object.keys(SERVICES)];
const seedOf = (name: string): number => (Number(values.seed) * 101 + NAMES.indexOf(name)) | 0;

const stored = storedRuns();
let [rightRuns, accused] = [0, 0];

function print(name: string, text: string, isFailure = false): void {
  if (isFailure) process.exitCode = 1;
  rowPrinter(-41, 0)([name, text]);
}

async function findWrong(recipe: Recipe): Promise<void> {
  const { name, clients, breaks, culprit } = recipe;
  for (const [index, run] of runsOf(clients('right'), WRONG_RUNS, seedOf(name)).entries()) {
    const result = await play(recipe, 'wrong', run);
    if (!brokenIn(result).includes(breaks) || !culprit.test(explain(result, { test: name }))) continue;
    stored.set(name, run);
    print(name, `wrong: run ${index + 1} breaks ${breaks}, and the evidence names the culprit`);
    return;
  }
  print(name, `wrong: NOT FOUND in ${WRONG_RUNS} runs`, true);
}

/** Returns the runs that have failed, and what a property of these runs would call not tested. */
async function tryProperty(
  runs: readonly ScenarioRun[],
  play: Play,
): Promise<{ failed: RunResult[]; untested: readonly PartOutcome[] }> {
  const results: RunResult[] = [];
  const series = new Series();
  for (const run of runs)
    results.push(series.add(await play(run), { run, plain: { ...run, plan: BASE_PLAN } }));
  await series.control(async (run) => (await play(run)).outcomes);
  const failed = results.filter(({ verdict }) => verdict !== 'kept');
  return { failed, untested: series.verdict.untested };
}

async function tryRight(name: string, runs: readonly ScenarioRun[], play: Play): Promise<void> {
  const failures: RunResult[] = [];
  for (let from = 0; from < runs.length; from += PROPERTY_RUNS) {
    const { failed, untested } = await tryProperty(runs.slice(from, from + PROPERTY_RUNS), play);
    failures.push(...failed);
    for (const part of untested) print(name, `right: ${part.name} IS NOT TESTED: ${part.why}`, true);
  }
  rightRuns += runs.length;
  accused += failures.length;
  const [first] = failures;
  const broken = [...new Set(failures.flatMap(brokenIn))].join(', ');
  if (first === undefined) print(name, `right: kept in ${runs.length} runs`);
  else print(name, `right: ${failures.length} RUNS BREAK ${broken}\n${explain(first, { test: name })}`, true);
}

if (values.right !== true) for (const recipe of recipes) await findWrong(recipe);
if (values.store === true) writeFileSync(FINDING_RUNS, storedText(stored));
if (Number(count) > 0) {
  for (const recipe of recipes) {
    const runs = runsOf(recipe.clients('right'), Number(count), seedOf(recipe.name));
    await tryRight(recipe.name, runs, (run) => play(recipe, 'right', run));
  }
  for (const [name, clients] of services) {
    const runs = runsOf(clients, Number(count), seedOf(name));
    await tryRight(name, runs, ({ plan, seed }) => simulate(plan, { seed, clients }));
  }
  print('all right code', `${rightRuns - accused} of ${rightRuns} runs keep every promise`);
}
