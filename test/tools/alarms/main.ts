/**
 * `random|files A..B [JOBS]`: looks for false alarms. The repaired model must keep every promise in every run, and at
 * most 1 % of the runs may be "not judged". Each run that is reported is written to `.zabsim/alarms`.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { ExitStatus } from '../../../reports/cli/exit-status.ts';
import { repeatCommand } from '../../../reports/text/run/reproduce.ts';
import { JobProcess } from '../../../scenarios/fuzz/campaign/job-process.ts';
import { supportedFlags } from '../../../scenarios/fuzz/campaign/process-worker.ts';
import { counted, grouped } from '../../../sim/kernel/numbers.ts';
import { print } from '../print.ts';
import { type Source, SOURCES } from './draw.ts';
import type { Answer, Job } from './judging-process.ts';

const FOLDER = '.zabsim/alarms';
const MAX_NOT_JUDGED = 0.01;
const HEAP_MB = 2048;
/** A run that takes this much real time counts as hung. */
const RUN_MS = 3_600_000;

const [source = 'random', seeds = '1..1000', jobs = String(availableParallelism())] = process.argv.slice(2);
const [, first = NaN, last = NaN] = /^(\d+)\.\.(\d+)$/.exec(seeds)?.map(Number) ?? [];
if (!(first <= last && Number(jobs) >= 1)) {
  process.stderr.write(`error: expected seeds such as 1..1000 and a number of jobs, not ${seeds} ${jobs}\n`);
  process.exit(ExitStatus.USAGE);
}
const runs = last - first + 1;
const totals = { done: 0, alarms: 0, notJudged: 0, events: 0 };
let next = first;

function report({ source, seed }: Job, what: string, lines: readonly string[]): void {
  const scenario = `${FOLDER}/${source}-${seed}.yaml`;
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(scenario, SOURCES[source](seed).text());
  print([what, ...lines, repeatCommand('run', { scenario, seed: String(seed) })].join('\n    '));
}

function count(job: Job, { broken: [broken], error, notJudged, events }: Answer): void {
  totals.events += events;
  if (broken !== undefined || error !== undefined) {
    totals.alarms++;
    report(job, `✘ ${broken?.shape ?? error}`, broken?.evidence ?? []);
  } else if (notJudged !== undefined) {
    totals.notJudged++;
    report(job, `? ${notJudged}`, []);
  }
  if (++totals.done % Math.ceil(runs / 20) === 0 && totals.done < runs)
    process.stderr.write(`${grouped(totals.done)} of ${grouped(runs)}\n`);
}

async function work(): Promise<void> {
  const start = (): JobProcess<Job> =>
    new JobProcess(`${import.meta.dirname}/judging-process.ts`, supportedFlags(), HEAP_MB);
  let child = start();
  while (next <= last) {
    const job = { source: source as Source, seed: next++ };
    const reply = await child.reply<Answer>(job, RUN_MS);
    if ('result' in reply) count(job, reply.result);
    else {
      await child.end();
      child = start();
      count(job, { broken: [], error: reply.error, events: 0 });
    }
  }
  await child.end();
}

await Promise.all(Array.from({ length: Math.min(Number(jobs), runs) }, work));
const { alarms, notJudged, events } = totals;
const isGood = alarms === 0 && notJudged <= MAX_NOT_JUDGED * runs;
print(
  `${isGood ? '✔' : '✘'} ${counted(runs, 'run')}, ${counted(events, 'event')}: ${counted(alarms, 'alarm')}, ${grouped(notJudged)} not judged.`,
);
process.exitCode = isGood ? ExitStatus.PASSED : ExitStatus.FAILED;
