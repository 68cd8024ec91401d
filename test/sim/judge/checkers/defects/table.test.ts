import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { defined } from '../../../../../protocol/assert.ts';
import {
  CODE_PROMISES,
  HEALTHY_PROMISE,
  EXPECTABLE_PROMISES,
  PROMISES,
} from '../../../../../sim/judge/checkers/promise-names.ts';
import type { PromiseResult } from '../../../../../sim/model/trace/result.ts';
import { byIssue } from '../../../../support/scenarios/issue-order.ts';
import { libraryPlan } from '../../../../support/scenarios/library-plan.ts';
import { forgettingEagerly } from '../../../../support/sim/forgetting.ts';
import { PLANTED } from '../../../../support/sim/planted/index.ts';
import { brokenOnes, promisesOf, runPlanted, SEEDS } from '../../../../support/sim/planted/planted.ts';
import { code, line, withTables, wrapped } from '../../../../support/manual/readme-table.ts';
import {
  RULES_BY_PROMISE,
  STEP_RULES_BY_PROMISE,
  USER_CODE_RULES,
} from '../../../../support/sim/planted/rules.ts';
import { expectSameVerdicts } from './same-verdicts.ts';

/** `npm run tool -- renew tables` updates these pages: the checkers, their defects, and the promises. */
const README = 'sim/judge/checkers/README.md';
const MANUAL = 'reports/manual/promises.md';
const KNOWN_DEFECTS = 'scenarios/history';

/** A defect and its run. */
interface Row {
  readonly name: string;
  readonly run: () => readonly PromiseResult[];
}

function knownRow(file: string): Row {
  const plan = libraryPlan(join(KNOWN_DEFECTS, file));
  const { issue, title } = defined(plan.history, `the defect that ${file} shows`);
  return { name: `${issue}: ${title}`, run: () => promisesOf({ ...plan, release: issue }, SEEDS.table) };
}

/** A part of the comment at the top of a checker, such as `Promise`, as Markdown without references to code. */
function partOf(promise: string, label: string): string {
  const [, comment = ''] = /^ \* (Promise: [^]*?)\n \*\//m.exec(checkerSource(promise)) ?? [];
  const parts = comment
    .replace(/^ \* ?/gm, '')
    .split(/^(?=(?:Source|Reads|Cost|Allowed|Not looked at|Planted defects):)/m);
  const text = defined(
    parts.find((part) => part.startsWith(`${label}:`)),
    `${label} in the comment of ${promise}`,
  );
  return text
    .slice(label.length + 1)
    .trim()
    .split(/\n(?=- )/)
    .map((item) => item.replace(/\s+/g, ' ').replace(/ \(see [^)]*\)/g, ''))
    .join('\n');
}

const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** A paragraph with a label, or a list below the label. */
function labelled(label: string, text: string): string {
  if (!text.startsWith('- ')) return wrapped(`**${label}:** ${text}`);
  return [`**${label}:**`, '', ...text.split('\n').map((item) => wrapped(item, '  '))].join('\n');
}

const folderOf = (promise: string): string =>
  defined(
    ['promises', 'recovery', 'limits'].find((folder) =>
      existsSync(`sim/judge/checkers/${folder}/${promise}.ts`),
    ),
    `the checker of ${promise}`,
  );

const checkerSource = (promise: string): string =>
  readFileSync(`sim/judge/checkers/${folderOf(promise)}/${promise}.ts`, 'utf8');

const checkerTable = (): readonly string[] => [
  line(['', 'checker', 'rules']),
  line(['--:', '---', '---']),
  ...EXPECTABLE_PROMISES.map((name, index) =>
    line([
      String(index + 1),
      `[${name}](${folderOf(name)}/${name}.ts)`,
      `[rules](${folderOf(name)}/${name}.rules.ts)`,
    ]),
  ),
];

/** Such an item ends with other promises in parentheses. It is a limit of one checker, and none of a run. */
function isLeftToOthers(item: string): boolean {
  const names = /\(([^()]+)\)\.$/.exec(item)?.[1]?.split(', ');
  return names?.every((name) => PROMISES.some((promise) => promise === name)) ?? false;
}

const limitsOf = (promise: string): string =>
  partOf(promise, 'Not looked at')
    .split('\n')
    .filter((item) => !isLeftToOthers(item))
    .join('\n');

const promiseSection = (name: string): string =>
  [
    `### ${name}`,
    wrapped(capitalized(partOf(name, 'Promise'))),
    labelled('Not checked', limitsOf(name)),
    labelled('Rules', `${brokenRulesOf(name).map(code).join(', ')}.${stepRulesOf(name)}`),
  ].join('\n\n') + '\n';

function stepRulesOf(promise: string): string {
  const ids = STEP_RULES_BY_PROMISE.get(promise)?.map(({ id }) => code(id));
  return ids === undefined ? '' : ` **Step rules:** ${ids.toSorted().join(', ')}.`;
}

/** The rules of known gaps begin with `library-`. They break no promise. */
const brokenRulesOf = (promise: string): readonly string[] =>
  defined(RULES_BY_PROMISE.get(promise), `the rules of ${promise}`)
    .map(({ id }) => id)
    .filter((id) => !id.startsWith('library-'))
    .toSorted((a, b) => (a < b ? -1 : 1));

const PLANTED_ROWS = PLANTED.map((defect) => ({ ...defect, run: () => runPlanted(defect, SEEDS.table) }));
const ROWS: readonly Row[] = [
  ...PLANTED_ROWS,
  ...readdirSync(KNOWN_DEFECTS)
    .filter((file) => file.endsWith('.yaml'))
    .sort(byIssue)
    .map(knownRow),
];

/** The tests share the run of each defect. */
const verdicts = new Map<Row, readonly PromiseResult[]>();
const verdictsOf = (row: Row): readonly PromiseResult[] => verdicts.getOrInsertComputed(row, row.run);
const breaks = (row: Row, promise: string): boolean => brokenOnes(verdictsOf(row)).includes(promise);

const defectTable = (): readonly string[] => [
  line(['defect', ...EXPECTABLE_PROMISES.map((_, index) => String(index + 1))]),
  line(['---', ...EXPECTABLE_PROMISES.map(() => ':-:')]),
  ...ROWS.map((row) =>
    line([row.name, ...EXPECTABLE_PROMISES.map((promise) => (breaks(row, promise) ? '●' : ''))]),
  ),
];

describe('checkers that forget as early as they can have the same verdicts', () => {
  /** It breaks only linearizable-writes, and an ephemeral that is forgotten might explain the answer. */
  const undecidable = ROWS.find(({ name }) => name.startsWith('ZABSIM-34:'));

  it.each(ROWS.filter((row) => row !== undecidable))('with the defect $name', (row) => {
    expectSameVerdicts(verdictsOf(row), row.run);
  });

  it('except with ZABSIM-34, which they call unknown, and never kept', () => {
    const notKept = forgettingEagerly(defined(undecidable, 'ZABSIM-34').run).filter(({ kept }) => !kept);
    expect(notKept.map(({ name }) => name)).toEqual(['linearizable-writes']);
    expect(notKept[0]?.unknown).toContain('that the checker had forgotten');
  });
});

describe("the checkers' README", () => {
  it('is up to date (otherwise run: npm run tool -- renew tables)', async () => {
    const expected = await withTables(README, [
      { name: 'promises', update: 'npm run tool -- renew tables', rows: checkerTable() },
      { name: 'defects', update: 'npm run tool -- renew tables', rows: defectTable() },
    ]);
    await expect(expected).toMatchFileSnapshot(join(process.cwd(), README));
  });

  it('links to a list of the promises that is up to date', async () => {
    const rows = [...EXPECTABLE_PROMISES, HEALTHY_PROMISE].map(promiseSection);
    const table = { name: 'promises', update: 'npm run tool -- renew tables', rows };
    await expect(await withTables(MANUAL, [table])).toMatchFileSnapshot(join(process.cwd(), MANUAL));
  });

  it('links to a page whose tables have every check of user code and its rules', () => {
    const tables = readFileSync(MANUAL, 'utf8')
      .split('\n')
      .filter((one) => one.startsWith('| '))
      .join('\n');
    const names = [...CODE_PROMISES, ...USER_CODE_RULES.map(({ id }) => id)];
    expect(names.filter((name) => !tables.includes(code(name)))).toEqual([]);
  });

  it('shows that each planted defect breaks the promise that it is meant to break', () => {
    const missing = PLANTED_ROWS.filter((row) => !breaks(row, row.breaks));
    expect(missing.map((row) => `${row.name}: ${row.breaks}`)).toEqual([]);
  });

  it('has no defect that breaks nothing', () => {
    const unnoticed = ROWS.filter((row) => brokenOnes(verdictsOf(row)).length === 0);
    expect(unnoticed.map(({ name }) => name)).toEqual([]);
  });

  it('has no promise that no defect breaks', () => {
    expect(EXPECTABLE_PROMISES.filter((promise) => !ROWS.some((row) => breaks(row, promise)))).toEqual([]);
  });
});

describe('the comment at the top of a checker', () => {
  it.each(EXPECTABLE_PROMISES)('names planted defects that break %s, and no others', (promise) => {
    const [, list = ''] = /Planted defects: ((?:'[^']+'[,.\s*]+)+)/.exec(checkerSource(promise)) ?? [];
    const named = [...list.matchAll(/'([^']+)'/g)].map(([, name]) => name);
    const breaking = PLANTED.filter((defect) => defect.breaks === promise).map(({ name }) => name);
    expect(named.length).toBeGreaterThan(0);
    expect(breaking).toEqual(expect.arrayContaining(named));
  });
});
