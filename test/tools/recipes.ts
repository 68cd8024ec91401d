/**
 * Measures the recipes: `npm run tool -- recipes [RUNS] [PATTERN OF NAMES] [--seed N] [--right] [--store]`.
 *
 * Each wrong recipe has to be found, and each right recipe and service has to keep every promise in RUNS runs.
 * These runs, with their controls, have to test all that the code asks for, as in a strict property.
 * `--right` leaves the wrong recipes out. `--store` saves the run that finds each one, for the tests.
 */
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { fc, type ScenarioRun } from '../../reports/api/fast-check.ts';
import { explain, type RunResult, simulate } from '../../reports/api/index.ts';
import { originOf } from '../../reports/api/origin.ts';
import { Series } from '../../scenarios/series/series.ts';
import {
  BASE_PLAN,
  brokenIn,
  type Clients,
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
import { detailsOf } from '../support/property-details.ts';

const WRONG_RUNS = 500;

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

/** This tool judges the runs itself, so a failure must not end their property. */
function lookedAt(result: RunResult): RunResult {
  originOf(result)?.unread.lookAt(() => true);
  return result;
}

async function findWrong(recipe: Recipe): Promise<void> {
  const { name, clients, breaks, culprit } = recipe;
  const isMissed = fc.property(runsOf(clients('right')), async (run) => {
    const result = lookedAt(await play(recipe, 'wrong', run));
    return !brokenIn(result).includes(breaks) || !culprit.test(explain(result, { test: name }));
  });
  const { counterexample, numRuns } = await detailsOf(isMissed, {
    numRuns: WRONG_RUNS,
    seed: seedOf(name),
    endOnFailure: true,
  });
  if (counterexample === null) {
    print(name, `wrong: NOT FOUND in ${WRONG_RUNS} runs`, true);
    return;
  }
  stored.set(name, counterexample[0]);
  print(name, `wrong: run ${numRuns} breaks ${breaks}, and the evidence names the culprit`);
}

async function tryRight(name: string, clients: Clients, play: Play): Promise<void> {
  const failures: RunResult[] = [];
  const series = new Series();
  const property = fc.property(runsOf(clients), async (run) => {
    const result = lookedAt(await play(run));
    series.add(result, { run, plain: { ...run, plan: BASE_PLAN } });
    if (result.verdict !== 'kept') failures.push(result);
  });
  // The recipes are short, so that many runs are cheap. The property rejects for that when it has made all its runs.
  await fc.assert(property, { numRuns: Number(count), seed: seedOf(name) }).catch((error: unknown) => {
    if (!String(error).startsWith('Error: not tested')) throw error;
  });
  await series.control(async (run) => (await play(run)).outcomes);
  for (const part of series.verdict.untested)
    print(name, `right: ${part.name} IS NOT TESTED: ${part.why}`, true);
  rightRuns += Number(count);
  accused += failures.length;
  const [first] = failures;
  const broken = [...new Set(failures.flatMap(brokenIn))].join(', ');
  if (first === undefined) print(name, `right: kept in ${count} runs`);
  else print(name, `right: ${failures.length} RUNS BREAK ${broken}\n${explain(first, { test: name })}`, true);
}

if (values.right !== true) for (const recipe of recipes) await findWrong(recipe);
if (values.store === true) writeFileSync(FINDING_RUNS, storedText(stored));
if (Number(count) > 0) {
  for (const recipe of recipes)
    await tryRight(recipe.name, recipe.clients('right'), (run) => play(recipe, 'right', run));
  for (const [name, clients] of services)
    await tryRight(name, clients, ({ plan, seed }) => simulate(plan, { seed, clients, controls: false }));
  print('all right code', `${rightRuns - accused} of ${rightRuns} runs keep every promise`);
}
