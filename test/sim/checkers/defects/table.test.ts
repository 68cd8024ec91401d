import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { loadScenario } from '../../../../scenarios/loader.ts';
import { PROMISES } from '../../../../sim/checkers/promise-names.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { PLANTED } from '../../../support/planted/index.ts';
import { brokenOnes, runPlanted, SEEDS } from '../../../support/planted/planted.ts';
import { line, withTables } from '../../../support/readme-table.ts';

/**
 * The two tables in the checkers' README: the promises, and which defect breaks which promise. `npm run defects`
 * updates them.
 */
const README = 'sim/checkers/README.md';
const KNOWN_DEFECTS = 'scenarios/history';

interface Row {
  readonly name: string;
  readonly broken: ReadonlySet<string>;
}

const plantedRows = (): readonly Row[] =>
  PLANTED.map((defect) => ({
    name: defect.name,
    broken: new Set(brokenOnes(runPlanted(defect, SEEDS.table))),
  }));

const knownRows = (): readonly Row[] =>
  readdirSync(KNOWN_DEFECTS)
    .filter((file) => file.endsWith('.yaml'))
    .sort(byIssue)
    .map((file) => knownRow(join(KNOWN_DEFECTS, file)));

function knownRow(file: string): Row {
  const loaded = loadScenario(file);
  if (!loaded.ok) throw new Error(`${file}: ${JSON.stringify(loaded.problems)}`);
  const { plan } = loaded;
  if (plan.history === undefined) throw new Error(`${file} does not say which defect it shows`);
  const { issue, title } = plan.history;
  const { promises } = runSimulation({ ...plan, release: issue }, SEEDS.table, { slices: false });
  return { name: `${issue}: ${title}`, broken: new Set(brokenOnes(promises)) };
}

/** By project, then by number. */
const byIssue = (a: string, b: string): number =>
  Number(a.startsWith('ZABSIM')) - Number(b.startsWith('ZABSIM')) || numberOf(a) - numberOf(b);
const numberOf = (file: string): number => Number(/\d+/.exec(file)?.[0]);

/** The text between `Promise:` and `Source:` in the comment at the top of a checker. */
function sentenceOf(promise: string): string {
  const [, text = ''] = /Promise: ([^]*?)\n \* Source: /.exec(checkerSource(promise)) ?? [];
  const sentence = text.replaceAll('\n *', '');
  return sentence.charAt(0).toUpperCase() + sentence.slice(1);
}

const checkerSource = (promise: string): string => readFileSync(`sim/checkers/${promise}.ts`, 'utf8');

const promiseTable = (): readonly string[] => [
  line(['', 'promise', 'meaning']),
  line(['--:', '---', '---']),
  ...PROMISES.map((name, index) => line([String(index + 1), `[${name}](${name}.ts)`, sentenceOf(name)])),
];

const defectTable = (rows: readonly Row[]): readonly string[] => [
  line(['defect', ...PROMISES.map((_, index) => String(index + 1))]),
  line(['---', ...PROMISES.map(() => ':-:')]),
  ...rows.map(({ name, broken }) =>
    line([name, ...PROMISES.map((promise) => (broken.has(promise) ? '●' : ''))]),
  ),
];

describe("the checkers' README", () => {
  let planted: readonly Row[] = [];
  let known: readonly Row[] = [];

  beforeAll(() => {
    planted = plantedRows();
    known = knownRows();
  });

  it('is up to date (otherwise run: npm run defects)', async () => {
    const expected = await withTables(README, [
      { name: 'promises', update: 'npm run defects', rows: promiseTable() },
      { name: 'defects', update: 'npm run defects', rows: defectTable([...planted, ...known]) },
    ]);
    await expect(expected).toMatchFileSnapshot(join(process.cwd(), README));
  });

  it('shows that each planted defect breaks the promise that it is meant to break', () => {
    const missing = PLANTED.filter(({ breaks }, index) => planted[index]?.broken.has(breaks) !== true);
    expect(missing.map(({ name, breaks }) => `${name}: ${breaks}`)).toEqual([]);
  });

  it('has no defect that breaks nothing', () => {
    const unnoticed = [...planted, ...known].filter(({ broken }) => broken.size === 0);
    expect(unnoticed.map(({ name }) => name)).toEqual([]);
  });

  it('has no promise that no defect breaks', () => {
    const unbroken = PROMISES.filter(
      (promise) => ![...planted, ...known].some(({ broken }) => broken.has(promise)),
    );
    expect(unbroken).toEqual([]);
  });
});

describe('the comment at the top of a checker', () => {
  it.each(PROMISES)('names planted defects that break %s, and no others', (promise) => {
    const [, list = ''] = /Planted defects: ((?:'[^']+'[,.\s*]+)+)/.exec(checkerSource(promise)) ?? [];
    const named = [...list.matchAll(/'([^']+)'/g)].map(([, name]) => name);
    const breaking = PLANTED.filter(({ breaks }) => breaks === promise).map(({ name }) => name);
    expect(named.length).toBeGreaterThan(0);
    expect(breaking).toEqual(expect.arrayContaining(named));
  });
});
