import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import { libraryNames, realDefectNames } from '../../../scenarios/format/library.ts';
import { CALL_KINDS, callOf } from '../../../sim/model/catalogues/call-faults.ts';
import { isOfCall, strikesCalls } from '../../../sim/model/plan/fault-plan.ts';
import type { FaultDefinition } from '../../../sim/model/catalogues/fault-definition.ts';
import { UNREPORTED_EVENTS } from '../../../sim/addons/java/plan/real-refusals.ts';
import { definitionOf, FAULT_KINDS } from '../../../sim/model/catalogues/fault-kinds.ts';
import type { Parameter } from '../../../sim/model/catalogues/parameters.ts';
import { listed } from '../../../sim/kernel/numbers.ts';
import { fileKey } from '../../../sim/kernel/quantities.ts';
import { libraryPlan } from '../../support/scenarios/library-plan.ts';
import { code, merged, table, withTables, wrapped } from '../../support/manual/readme-table.ts';

type Kind = (typeof FAULT_KINDS)[number];

const PAGE = 'reports/manual/faults.md';
const UPDATE = 'npx vitest run test/reports/manual/faults-page.test.ts -u';

/** A scenario of real servers is an example only of the faults that need them. */
function kindsIn(name: string): readonly Kind[] {
  const plan = libraryPlan(name);
  return plan.timeline.flatMap(({ fault }) => (strikesCalls(plan) && !isOfCall(fault) ? [] : fault.kind));
}

/** The kinds of fault in the timeline of each scenario. Those with the fewest faults come first. */
const SHOWN = [...libraryNames(), ...realDefectNames().filter((name) => strikesCalls(libraryPlan(name)))]
  .map((name) => ({ name, kinds: kindsIn(name) }))
  .toSorted((a, b) => a.kinds.length - b.kinds.length);

const shownBy = (kind: Kind): readonly string[] =>
  SHOWN.filter(({ kinds }) => kinds.includes(kind)).map(({ name }) => name);

const TARGETS: Readonly<Record<FaultDefinition['targetKind'], string>> = {
  servers: 'servers',
  runningServers: 'running servers',
  clients: 'clients',
  processes: 'processes',
  runningProcesses: 'running processes',
  links: 'two sides',
  groups: 'groups',
  everything: '`all`',
};

const LASTS: Readonly<Record<FaultDefinition['lasts'], string>> = {
  always: 'yes',
  sometimes: 'may',
  never: '',
};

/** The types of parameters whose names in the catalogue say nothing to users. */
const VALUES: Readonly<Record<string, string>> = {
  timeAboveZero: 'time',
  factor: 'number',
  signedTime: 'time, also negative',
  flag: '`true`, `false`',
  count: 'number',
  method: '`Class.method`',
  members: 'list of servers',
  servers: 'list of servers',
  lines: 'list of mappings',
  settings: 'mapping',
  bursts: '`{ every, for, loss }`',
};

/** The meanings of the parameters that have no description in the catalogue, by their keys in a file. */
const MEANINGS: Readonly<Record<string, string>> = {
  power: 'Whether the machine keeps its power.',
  speed: 'The share of their speed that the cores keep.',
  stage: 'The time from waking a thread until it runs.',
  oneWay: 'Only what the first group sends is stopped.',
  down: 'How long the links are cut each time.',
  up: 'How long the links work between two cuts.',
  bursts: 'Periods of loss.',
  port: 'The port of the server.',
  fsync: 'The time of an fsync.',
  throughput: 'The rate of writes.',
  in: 'The kind of file.',
  source: 'The server whose data is copied.',
  connections: 'How many connections.',
};

function valueText({ type, is, default: usual }: Parameter): string {
  const wordText = (word: string): string => (word === usual ? `${code(word)} (default)` : code(word));
  const value = typeof type === 'string' ? (VALUES[type] ?? type) : type.map(wordText).join(', ');
  return is === 'required' ? `${value}, required` : value;
}

function faultRow(kind: Kind): readonly string[] {
  const { targetKind, lasts, description } = definitionOf(kind);
  const examples = shownBy(kind).slice(0, 2).map(code).join(', ');
  return [code(kind), TARGETS[targetKind], LASTS[lasts], description, examples];
}

const parameterRows = (kind: Kind): readonly (readonly string[])[] =>
  Object.entries(definitionOf(kind).parameters ?? {}).map(([name, parameter]) => {
    const key = fileKey(name);
    const meaning = defined(parameter.description ?? MEANINGS[key], `the meaning of ${kind}.${key}`);
    const value = key === 'call' ? '[a call](#single-calls), required' : valueText(parameter);
    return [code(kind), code(key), value, meaning];
  });

async function expectList(page: string, name: string, rows: readonly string[]): Promise<void> {
  const expected = await withTables(page, [{ name, update: UPDATE, rows }]);
  await expect(expected).toMatchFileSnapshot(join(process.cwd(), page));
}

describe('the library', () => {
  // The library has no client code.
  const kinds = FAULT_KINDS.filter((kind) => definitionOf(kind).actsOn !== 'code');

  it.each(kinds)('has a scenario with the fault %s', (kind) => {
    expect(shownBy(kind).length).toBeGreaterThan(0);
  });
});

it(`the faults that set \`last struck\` stand in the documentation (otherwise run: ${UPDATE})`, async () => {
  const harmful = FAULT_KINDS.filter((kind) => definitionOf(kind).harm !== 'none');
  const sentence = `These faults set \`last struck\`: ${listed(harmful.map(code))}.`;
  await expectList('reports/manual/scenario-format.md', 'last struck', [wrapped(sentence)]);
});

it(`the faults that are never drawn stand in the documentation (otherwise run: ${UPDATE})`, async () => {
  const reasons = FAULT_KINDS.flatMap((kind) => {
    const { weight } = definitionOf(kind);
    return typeof weight === 'number' ? [] : [[code(kind), weight.never]];
  });
  const items = merged(reasons).map((cells) => wrapped(`- ${cells.join(': ')}`, '  '));
  await expectList('reports/manual/fuzzing-reference.md', 'never drawn', [
    'The fuzzer never draws these faults:',
    '',
    ...items,
  ]);
});

it(`the catalogue of faults stands in the documentation (otherwise run: ${UPDATE})`, async () => {
  const tables = {
    faults: table(['fault', 'targets', 'lasts', 'what it does', 'scenarios'], FAULT_KINDS.map(faultRow)),
    parameters: table(
      ['faults', 'parameter', 'value', 'meaning'],
      merged(FAULT_KINDS.flatMap(parameterRows)),
    ),
    calls: table(
      ['`call`', 'the thread tries to', 'error', 'can hang'],
      CALL_KINDS.map((kind) => {
        const { does, error, canHang } = callOf(kind);
        return [code(kind), does, error, canHang ? 'yes' : ''];
      }),
    ),
  };
  const expected = await withTables(
    PAGE,
    Object.entries(tables).map(([name, text]) => ({ name, update: UPDATE, rows: [text] })),
  );
  await expect(expected).toMatchFileSnapshot(join(process.cwd(), PAGE));
});

it(`what faults do to real servers stands in the documentation (otherwise run: ${UPDATE})`, async () => {
  const page = 'reports/manual/real-servers.md';
  const rows = merged(FAULT_KINDS.map((kind) => [code(kind), definitionOf(kind).real]));
  const expected = await withTables(page, [
    { name: 'faults', update: UPDATE, rows: [table(['faults', 'on real servers'], rows)] },
  ]);
  await expect(expected).toMatchFileSnapshot(join(process.cwd(), page));
  for (const event of UNREPORTED_EVENTS) expect(expected).toContain(code(event));
});
