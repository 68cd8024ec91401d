/**
 * `npm run tool -- incidents record FOLDER A..B --zookeeper PATH…`: draws an incident from each seed, carries it out on
 * real servers, and keeps the logs with what really happened. Seeds that the folder already has are left out.
 *
 * - `--zookeeper PATH`: one for each release. The seeds take them in turn.
 * - `--half odd`, `--half even`: only these seeds, to develop with one half and to measure with the other.
 * - `--jobs 1`: how many rounds run at once.
 *
 * `npm run tool -- incidents score FOLDER`: cuts the logs as people do, and scores the answers of `zabsim logs`.
 *
 * - `--verbose`: lists each miss, with a command that shows it. The cuts stay in a temporary folder.
 * - `--manual`: writes the table into the manual.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { table, withTables } from '../../support/manual/readme-table.ts';
import { print, rowPrinter } from '../print.ts';
import { KINDS } from './cuts.ts';
import { recordAll } from './recording.ts';
import { type Case, missLines, mistakesOf, rowsOf, scoreAll, summaryOf } from './scoring.ts';

const PAGE = 'test/tools/incidents/README.md';
const UPDATE = 'npm run tool -- incidents score FOLDER --manual';
const USAGE = `Usage: npm run tool -- incidents record FOLDER A..B --zookeeper PATH… [--half odd|even] [--jobs N]
       npm run tool -- incidents score FOLDER [--verbose] [--manual]`;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    zookeeper: { type: 'string', multiple: true, default: [] },
    half: { type: 'string' },
    jobs: { type: 'string', default: '1' },
    verbose: { type: 'boolean', default: false },
    manual: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  },
});

function refuse(message: string): number {
  process.stderr.write(`${message}\n`);
  return 2;
}

async function record(folder: string, range: string): Promise<number> {
  const { zookeeper, half } = values;
  const jobs = Number(values.jobs);
  const isValid = /^\d+(\.\.\d+)?$/.test(range) && [undefined, 'odd', 'even'].includes(half) && jobs >= 1;
  if (!isValid || zookeeper.length === 0) return refuse(USAGE);
  const [first = 1, last = first] = range.split('..').map(Number);
  const seeds = Array.from({ length: last - first + 1 }, (_, index) => first + index).filter(
    (seed) => half !== (seed % 2 === 0 ? 'odd' : 'even'),
  );
  const interrupted = new AbortController();
  process.once('SIGINT', () => interrupted.abort());
  return (await recordAll({ folder, seeds, zookeeper, jobs, signal: interrupted.signal })) === 0 ? 0 : 1;
}

async function score(folder: string): Promise<number> {
  const scratch = mkdtempSync(join(tmpdir(), 'zabsim-cuts-'));
  const cases = await scoreAll(folder, scratch).finally(() => {
    if (!values.verbose) rmSync(scratch, { recursive: true });
  });
  if (cases.length === 0) return refuse(`error: ${folder} has no recorded incidents`);
  if (values.verbose)
    for (const line of cases.filter((one) => mistakesOf(one).length > 0).flatMap(missLines)) print(line);
  print(summaryOf(cases));
  for (const row of rowsOf(cases, KINDS)) rowPrinter(-26, -7, 5, 6, 4, 7, 7, 6, 8, 6, 5, 11, 7)(row);
  if (values.manual) await writeManual(cases);
  return 0;
}

async function writeManual(cases: readonly Case[]): Promise<void> {
  const seeds = [...new Set(cases.map(({ name }) => Number(name)))];
  const [head = [], ...rows] = rowsOf(cases, ['complete']);
  const text = [
    `Seeds ${seeds.slice(0, 3).join(', ')}, … ${seeds.at(-1)}. ${summaryOf(cases)}`,
    '',
    table(head, rows),
  ];
  writeFileSync(PAGE, await withTables(PAGE, [{ name: 'drawn', update: UPDATE, rows: text }]));
}

const [command, folder, range = ''] = positionals;
if (values.help) print(USAGE);
else if (command === 'record' && folder !== undefined) process.exitCode = await record(folder, range);
else if (command === 'score' && folder !== undefined) process.exitCode = await score(folder);
else process.exitCode = refuse(USAGE);
