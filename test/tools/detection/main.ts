/**
 * `npm run tool -- detection [ISSUE…]`: how many runs the fuzzer needs to find each known defect. One base seed after
 * the other searches until it has found the defect.
 *
 * - `--runs 5000`: the most runs for one defect.
 * - `--finds 8 --again 40`: a defect that was found is searched again, until it was found so often or has had so many
 *   runs in all. So by default only those that are found at once get more than one search.
 * - `--seed 1`: the first base seed.
 * - `--strategy priorities`: instead of `random`.
 * - `--fresh`: measures these defects again. Otherwise the measurement goes on from the stored results.
 * - `--jobs 1`: the number of threads.
 *
 * Results are written to test/tools/detection/results.json after each base seed, and to the table in
 * test/tools/detection/README.md at the end.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';
import { defined } from '../../../protocol/assert.ts';
import { DEFAULT_STRATEGY, STRATEGIES } from '../../../scenarios/fuzz/strategies.ts';
import { defectNames } from '../../../scenarios/format/library.ts';
import { libraryPlan } from '../../support/scenarios/library-plan.ts';
import { withDetectionTables } from './detection-table.ts';
import { DETECTION_TARGETS, issueNamed } from './detection-targets.ts';
import { foundIn, RESULTS_FILE, runsOf, withDetection, type Detection, type Results } from './results.ts';
import { rowPrinter } from '../print.ts';
import { detect, type Task } from './detect.ts';

const PAGE = 'test/tools/detection/README.md';

const printRow = rowPrinter(-15, -10, -7);

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    finds: { type: 'string', default: '8' },
    runs: { type: 'string', default: '5000' },
    again: { type: 'string', default: '40' },
    seed: { type: 'string', default: '1' },
    jobs: { type: 'string', default: '1' },
    strategy: { type: 'string', default: DEFAULT_STRATEGY },
    fresh: { type: 'boolean', default: false },
  },
});
const strategy = defined(
  STRATEGIES.find((name) => name === values.strategy),
  `the strategy ${values.strategy}`,
);
const wanted =
  positionals.length > 0
    ? positionals.map(issueNamed)
    : DETECTION_TARGETS.filter(({ isNeverDrawn }) => !isNeverDrawn).map(({ issue }) => issue);

const promises = new Map(
  defectNames()
    .map(libraryPlan)
    .flatMap(({ history }) => (history === undefined ? [] : [[history.issue, history.breaks]])),
);
let results = JSON.parse(readFileSync(RESULTS_FILE, 'utf8')) as Results;

/** The next base seed, if the defect needs another one. */
function nextTask(issue: string): Task | undefined {
  const known = results[issue]?.[strategy] ?? {};
  const most = Math.min(Number(values.runs), foundIn(known) > 0 ? Number(values.again) : Infinity);
  const cap = most - runsOf(known);
  if (cap <= 0 || foundIn(known) >= Number(values.finds)) return undefined;
  const base = Math.max(Number(values.seed), ...Object.keys(known).map((used) => Number(used) + 1));
  return { issue, promise: promises.get(issue) ?? '', strategy, base, cap };
}

function record(task: Task, detection: Detection): void {
  results = withDetection(results, task, detection);
  writeFileSync(RESULTS_FILE, `${JSON.stringify(results, undefined, 2)}\n`);
  const runs = typeof detection === 'number' ? String(detection) : `not in ${detection.atLeast}`;
  const { issue, strategy, base } = task;
  printRow([issue, strategy, `base ${base}`, runs]);
}

async function work(left: string[]): Promise<void> {
  const thread = new Worker(new URL(import.meta.url));
  const answer = (task: Task): Promise<Detection> =>
    new Promise((resolve) => {
      thread.once('message', resolve);
      thread.postMessage(task);
    });
  for (let issue = left.shift(); issue !== undefined; issue = left.shift()) {
    if (values.fresh) results = { ...results, [issue]: { ...results[issue], [strategy]: {} } };
    for (let task = nextTask(issue); task !== undefined; task = nextTask(issue))
      record(task, await answer(task));
  }
  await thread.terminate();
}

async function main(): Promise<void> {
  const left = [...wanted];
  await Promise.all(Array.from({ length: Number(values.jobs) }, () => work(left)));
  writeFileSync(PAGE, withDetectionTables(readFileSync(PAGE, 'utf8'), results, promises));
}

if (isMainThread) await main();
else parentPort?.on('message', (task: Task) => parentPort?.postMessage(detect(task)));
