/** Holds the schema of `--json` to the types, and the manual's tables of fields to the schema. */
import { resolve } from 'node:path';
import type { Definition } from 'ts-json-schema-generator';
import { expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import { code, linked, type Links, table, withTables, wrapped } from '../../support/manual/readme-table.ts';
import { outputSchemaText } from '../../tools/output-schema/generate.ts';

const UPDATE = 'npm run tool -- renew tables';

const TEXT = outputSchemaText();
const { definitions } = JSON.parse(TEXT) as { definitions: Record<string, Definition> };

interface FieldTable {
  readonly definition: string;
  /** The table leaves out these fields. */
  readonly without?: readonly string[];
  readonly links?: Links;
  /** Whether the page only names the fields, and leaves their meanings to the schema. */
  readonly namesOnly?: boolean;
}

const fieldsOf = (definition: string): Readonly<Record<string, Definition>> =>
  defined(definitions[definition]?.properties, definition) as Record<string, Definition>;

function fieldTable({ definition, without = [], links = {}, namesOnly = false }: FieldTable): string {
  const fields = fieldsOf(definition);
  expect(Object.keys(fields)).toEqual(expect.arrayContaining([...without, ...Object.keys(links)]));
  const required = definitions[definition]?.required ?? [];
  const rows = Object.entries(fields)
    .filter(([name]) => !without.includes(name))
    .map(([name, { description }]) => [
      linked(code(required.includes(name) ? name : `${name}?`), links[name]),
      defined(description, `a doc comment of ${name} in ${definition}`),
    ]);
  if (namesOnly) return wrapped(rows.map(([name]) => name).join(', '));
  return table(['field', 'meaning'], rows);
}

const SETTINGS = [
  ...['mode', 'myid', 'servers', 'quorums', 'clientPort', 'secureClientPort'],
  ...['tickTime', 'initLimit', 'syncLimit', 'minSessionTimeout', 'maxSessionTimeout'],
];

/** The tables of each page, by the names in their marks. */
const PAGES: Readonly<Record<string, Readonly<Record<string, FieldTable>>>> = {
  'output-formats.md': {
    'fields of a run': {
      definition: 'RunJson',
      links: {
        build: 'concepts.md#builds',
        outcome: '#results',
        harm: 'promises.md#harm',
        overloads: 'scenario-format.md#cores-and-load',
        voteStorm: 'real-servers.md#a-storm-of-votes',
        swallowed: 'java-reference.md#what-your-code-tells-zabsim',
        unshared: 'java.md#tests-that-show-nothing',
        idleFaults: 'faults.md#faults-that-have-no-effect',
        outsideModel: 'concepts.md#faults-outside-the-model',
        promises: '#promises',
        outages: '#outages',
        replay: 'repeat-a-failure.md',
        znode: 'repeat-reference.md#the-history-of-a-znode',
        real: 'real-servers.md#json',
      },
    },
    'fields of a defect': { definition: 'DefectJson', namesOnly: true },
    'fields of a checked file': {
      definition: 'CheckedZooCfgJson',
      namesOnly: true,
      without: SETTINGS,
      links: { outcome: '#results', toState: 'your-ensemble.md#accept-a-warning' },
    },
    'fields of a deployment': {
      definition: 'CheckedDeploymentJson',
      namesOnly: true,
      without: Object.keys(fieldsOf('CheckedZooCfgJson')),
      links: {
        notRead: 'your-ensemble.md#what-is-not-read',
        kubernetes: 'your-ensemble.md#probes-and-rollouts',
      },
    },
    'fields of downtime': { definition: 'DowntimeJson', namesOnly: true },
    'fields of a change': { definition: 'ChangeJson', namesOnly: true },
  },
  'fuzzing-reference.md': {
    'fields of a campaign': {
      definition: 'CampaignJson',
      links: {
        totals: '#the-totals',
        failures: '#equal-failures-are-reported-once',
        remembered: '#earlier-failures',
        around: '#your-own-scenario',
        real: 'real-servers.md#json',
      },
    },
  },
};

it(`the schema of --json has today's types and doc comments (otherwise run: ${UPDATE})`, async () => {
  await expect(TEXT).toMatchFileSnapshot(resolve('reports/output.schema.json'));
});

it.each(Object.entries(PAGES))(
  `%s has the fields of the schema (otherwise run: ${UPDATE})`,
  async (name, tables) => {
    const page = resolve('reports/manual', name);
    const marked = Object.entries(tables).map(([mark, one]) => ({
      name: mark,
      update: UPDATE,
      rows: [fieldTable(one)],
    }));
    await expect(await withTables(page, marked)).toMatchFileSnapshot(page);
  },
);
