/**
 * `npm run tool -- costs ISSUE…`: the CPU time until a known defect is found, explained and shrunk, today and at the
 * commit of the results `released`. Each figure comes from a new process with the flags of that commit's workers.
 *
 * Luck would decide between two single campaigns. So each commit gets the base seed of `npm run tool -- detection` that
 * came closest to its mean number of runs.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defined } from '../../../protocol/assert.ts';
import type * as Workers from '../../../scenarios/fuzz/campaign/process-worker.ts';
import { libraryPlan } from '../../support/scenarios/library-plan.ts';
import { builtBaseline, load } from '../bench/baseline.ts';
import { rowPrinter } from '../print.ts';
import { issueNamed } from './detection-targets.ts';
import {
  geometricMean,
  RELEASED,
  RESULTS_FILE,
  typicalOf,
  type Detections,
  type Results,
} from './results.ts';
import type { Cost, CostTask } from './costs-process.ts';

const PROCESS = fileURLToPath(new URL('./costs-process.js', import.meta.url));

const print = rowPrinter(-15, 14);

async function costOf(root: string, issue: string, detections: Detections = {}): Promise<Cost | undefined> {
  const typical = typicalOf(detections);
  if (typical === undefined) return undefined;
  const { supportedFlags } = await load<typeof Workers>(root, 'scenarios/fuzz/campaign/process-worker.js');
  const task: CostTask = {
    root,
    issue,
    promise: defined(libraryPlan(issue).history, issue).breaks,
    ...typical,
  };
  const words = [...supportedFlags(), PROCESS, JSON.stringify(task)];
  return (
    (JSON.parse(execFileSync(process.execPath, words, { encoding: 'utf8' })) as Cost | null) ?? undefined
  );
}

const cellsOf = (cost: Cost | undefined): readonly string[] =>
  cost === undefined ? ['not found', ''] : [cost.found.toFixed(1), cost.all.toFixed(1)];

const issues = process.argv.slice(2).map(issueNamed);
if (issues.length === 0) throw new Error('name the defects, as in `npm run tool -- costs 3911 ZABSIM-10`');
const results = JSON.parse(readFileSync(RESULTS_FILE, 'utf8')) as Results;
const ratios: number[] = [];
print(['CPU seconds', `${RELEASED}: found`, 'and shrunk', 'today: found', 'and shrunk', 'times as fast']);
for (const issue of issues) {
  const old = await costOf(builtBaseline(RELEASED), issue, results[issue]?.released);
  const own = await costOf(resolve(), issue, results[issue]?.random);
  const ratio = old && own && old.all / own.all;
  if (ratio !== undefined) ratios.push(ratio);
  print([issue, ...cellsOf(old), ...cellsOf(own), ratio?.toFixed(2) ?? '']);
}
print(['geometric mean', '', '', '', '', geometricMean(ratios).toFixed(2)]);
