/**
 * `passes A..B`: looks for false passes. Each seed gives a scenario with expectations whose truth is known, and a run
 * of wrong client code. Each scenario that is reported is written to `.zabsim/alarms`.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { SIMULATED_KINDS } from '../../../sim/model/catalogues/fault-kinds.ts';
import { ExitStatus } from '../../../reports/cli/exit-status.ts';
import { repeatCommand } from '../../../reports/text/run/reproduce.ts';
import { counted, grouped } from '../../../sim/kernel/numbers.ts';
import { print, rowPrinter } from '../print.ts';
import { CLAIMS } from './claims.ts';
import { textOf } from './draw.ts';
import { type Trial, tryCode, tryExpectations, tryStaleness } from './trials.ts';
import { MISTAKES } from './wrong-code.ts';

const FOLDER = '.zabsim/alarms';
/** So many seeds try every kind several times, so a kind without a trial shows that the tool has become blind. */
const LARGE_CAMPAIGN = 500;
const FINDINGS = {
  false: 'false pass',
  true: 'true but missed',
  nothing: 'nothing but held',
  excused: 'excused',
};

const seeds = process.argv.slice(2).join(' ') || '1..1000';
const [, first = NaN, last = NaN] = /^(\d+)\.\.(\d+)$/.exec(seeds)?.map(Number) ?? [];
if (!(first <= last)) {
  process.stderr.write(`error: expected seeds such as 1..1000, not ${seeds}\n`);
  process.exit(ExitStatus.USAGE);
}
const counts = new Map<string, number>();
const countOf = (key: string): number => counts.get(key) ?? 0;
const add = (key: string): void => void counts.set(key, countOf(key) + 1);
const toolCommand = (seed: number): string => `npm run tool -- passes ${seed}..${seed}`;

function record(seed: number, trials: readonly Trial[]): void {
  for (const { kind, truth, fault } of trials) {
    add(`${truth} ${kind}`);
    if (fault !== undefined) add(`code under ${fault}`);
  }
  const wrong = trials.filter(({ isWrong }) => isWrong);
  for (const { kind, truth, text } of wrong) {
    add('findings');
    add(`wrong ${truth} ${kind}`);
    print(`✘ seed ${seed}, ${FINDINGS[truth]}, ${kind}: ${text}`);
  }
  if (wrong[0] !== undefined) save(seed, wrong[0]);
}

/** A file holds no code, so only the tool can repeat a run with code. */
function save(seed: number, { scenario, fault }: Trial): void {
  const path = `${FOLDER}/passes-${seed}${fault === undefined ? '' : '-code'}.yaml`;
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(path, textOf(scenario));
  if (fault === undefined) print(`    ${repeatCommand('run', { scenario: path, seed: String(seed) })}`);
  else print(`    ${toolCommand(seed)}  # ${path}`);
}

function printTable(kinds: readonly string[]): void {
  const row = rowPrinter(-26, 16);
  const share = (key: string): string =>
    counts.has(key) ? `${grouped(countOf(`wrong ${key}`))} of ${grouped(countOf(key))}` : '';
  row(['', ...Object.values(FINDINGS)]);
  for (const kind of kinds)
    row([
      kind,
      ...['false', 'true', 'nothing'].map((truth) => share(`${truth} ${kind}`)),
      String(counts.get(`excused ${kind}`) ?? ''),
    ]);
}

// Many of these runs test nothing on purpose, and the API would warn of each.
process.removeAllListeners('warning');
for (let seed = first; seed <= last; seed++) {
  try {
    record(seed, [...tryExpectations(seed), ...tryStaleness(seed)]);
    record(seed, await tryCode(seed));
  } catch (error) {
    add('errors');
    print(`✘ seed ${seed}, ${String(error)}\n    ${toolCommand(seed)}`);
  }
}

const runs = last - first + 1;
const kinds = [...Object.keys(CLAIMS), ...MISTAKES.map(({ name }) => name)];
const untried = [
  ...kinds.map((kind) => `false ${kind}`),
  ...Object.keys(CLAIMS).map((kind) => `true ${kind}`),
  ...SIMULATED_KINDS.map((fault) => `code under ${fault}`),
].filter((key) => runs >= LARGE_CAMPAIGN && !counts.has(key));
const isGood = countOf('findings') + countOf('errors') + untried.length === 0;
printTable(kinds);
for (const key of untried) print(`✘ never tried: ${key}`);
print(
  `${isGood ? '✔' : '✘'} ${counted(runs, 'seed')}: ${counted(countOf('findings'), 'finding')}, ${counted(countOf('errors'), 'error')}.`,
);
process.exitCode = isGood ? ExitStatus.PASSED : ExitStatus.FAILED;
