/** Holds the shipped schema of `--json` to what the commands print. */
import { readFileSync } from 'node:fs';
import { Ajv } from 'ajv';
import { difference, isPlainObject } from 'es-toolkit';
import ts from 'typescript';
import { describe, expect, it } from 'vitest';
import { exampleFiles } from '../../support/manual/examples.ts';
import { commandInFolder, newFolder } from '../../support/reports/real-command-line.ts';

const TEXT = readFileSync('reports/output.schema.json', 'utf8');

/** The shipped schema accepts further fields. Here each printed field must be described. */
function closed(_key: string, value: unknown): unknown {
  const isObjectType = isPlainObject(value) && 'type' in value && 'properties' in value;
  return isObjectType ? { additionalProperties: false, ...value } : value;
}

/** Inlining and optimizing a schema of this size would take seconds. */
const OPTIONS = { allowUnionTypes: true, inlineRefs: false, code: { optimize: false } };

const ajv = new Ajv(OPTIONS).addSchema(JSON.parse(TEXT, closed) as object, 'output');

const mistakesIn = (value: unknown, definition: string): readonly object[] =>
  ajv.validate(`output#/definitions/${definition}`, value) ? [] : (ajv.errors ?? []);

const ZOO_CFG = exampleFiles('reports/manual/your-ensemble.md').get('three-servers.cfg') ?? '';

const DISK = {
  'zoo.cfg': ZOO_CFG,
  'new.cfg': `${ZOO_CFG.replace('syncLimit=5', 'syncLimit=2')}forceSync=no\n`,
  'one.cfg': 'tickTime=500\ndataDir=/data\nclientPort=2181\n',
  'refused.cfg': 'tickTime=soon\n',
  'wrong.yaml': 'ensemble: { servers: many }\n',
  'compose.yaml': "services: { zk: { image: 'zookeeper:3.9.3', mem_limit: 512m, build: . } }\n",
  'pods.yaml': `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zk }
spec:
  serviceName: zk
  replicas: 1
  template:
    spec:
      containers: [{ name: zk, image: 'zookeeper:3.9.3', readinessProbe: { tcpSocket: { port: 2181 } } }]
`,
  'outage.yaml': `ensemble: { servers: 3, tickTime: 500ms }
clients: { ann: { session: 2s, does: [{ every: 500ms, from: 2s, create: '/ann-{n}' }] } }
timeline: [{ at: 3s, crash: [zk1, zk2], for: 6s }]
duration: 15s
expect: [{ outage: { atMost: 1s } }, { splitBrain: true }]
`,
};

/** Each line is an object, unless the whole output is one list. */
async function printedBy(words: string, folder?: string): Promise<readonly unknown[]> {
  const outside = { disk: DISK, ...(folder !== undefined && { folder }) };
  const { stdout, stderr } = await commandInFolder([...words.split(' '), '--json'], outside);
  expect(stdout, stderr).not.toBe('');
  const texts = stdout.startsWith('[') ? [stdout] : stdout.trim().split('\n');
  return texts.flatMap((text): unknown => JSON.parse(text));
}

describe('the schema describes each field that is printed', () => {
  it.each([
    ['run first --seed 1 --path /members', 'RunJson'],
    ['run outage.yaml --seed 1', 'RunJson'],
    ['run ZOOKEEPER-2332 --seed 1', 'RunJson'],
    ['run wiped-voter observers replaced-pod five-gigabytes --seed 1 --no-causes', 'RunJson'],
    ['run --swarm --seed 1 --no-causes', 'RunJson'],
    ['fuzz --runs 4 --seed 1 --jobs 1 --shard 1/2', 'CampaignJson'],
    ['history --all', 'DefectJson'],
    ['history --release 3.4.13 --to 3.9.5', 'UpgradeJson'],
    ['history 2332 --check --seeds 1..2', 'DefectCheckJson'],
    ['check first wrong.yaml', 'CheckedScenarioJson'],
    ['check zoo.cfg new.cfg one.cfg refused.cfg', 'CheckedZooCfgJson'],
    ['check compose.yaml', 'CheckedDeploymentJson'],
    ['check pods.yaml', 'CheckedDeploymentJson'],
    ['downtime zoo.cfg --seeds 1..1', 'DowntimeJson'],
    ['downtime pods.yaml --seeds 1..1 --data 1GB', 'DowntimeJson'],
    ['downtime zoo.cfg --to new.cfg --seeds 1..1', 'ChangeJson'],
  ])('by `%s`, in %s', async (words, definition) => {
    const printed = await printedBy(words);
    expect(printed).not.toEqual([]);
    expect(printed.flatMap((one) => mistakesIn(one, definition))).toEqual([]);
  });

  it('by a campaign that fails, and by the next one, which replays the failure', async () => {
    const folder = newFolder();
    const words = 'fuzz outage.yaml --runs 1 --seed 1 --jobs 1';
    const printed = [...(await printedBy(words, folder)), ...(await printedBy(words, folder))];
    expect(printed).toMatchObject([{ outcome: 'failed' }, { remembered: [{ state: 'failing' }] }]);
    expect(printed.flatMap((one) => mistakesIn(one, 'CampaignJson'))).toEqual([]);
  });
});

it('a run with a further field fits the shipped schema, but not that of this test', async () => {
  const [run] = await printedBy('run first --seed 1');
  const later = { ...(run as object), later: true };
  expect(new Ajv(OPTIONS).validate(JSON.parse(TEXT) as object, later)).toBe(true);
  expect(mistakesIn(later, 'RunJson')).toMatchObject([{ params: { additionalProperty: 'later' } }]);
});

/** The keys of object literals, and the names that are given to `fields`. */
function fieldsNamedIn(node: ts.Node): readonly string[] {
  const isKey = ts.isPropertyAssignment(node) || ts.isShorthandPropertyAssignment(node);
  const isPick = ts.isCallExpression(node) && node.expression.getText() === 'fields';
  return [
    ...(isKey ? [node.name.getText()] : []),
    ...(isPick ? node.arguments.filter(ts.isStringLiteral).map(({ text }) => text) : []),
    ...node.getChildren().flatMap(fieldsNamedIn),
  ];
}

const fieldsPrintedBy = (path: string): readonly string[] =>
  fieldsNamedIn(ts.createSourceFile(path, readFileSync(path, 'utf8'), ts.ScriptTarget.Latest, true));

/** The names of all properties in a part of the schema, at any depth. */
function fieldsDescribedIn(part: unknown): readonly string[] {
  if (typeof part !== 'object' || part === null) return [];
  const own = 'properties' in part && isPlainObject(part.properties) ? Object.keys(part.properties) : [];
  return [...own, ...Object.values(part).flatMap(fieldsDescribedIn)];
}

/** No command prints all optional fields, so these tests read the code that selects the fields. */
describe('also the rare fields', () => {
  const { definitions } = JSON.parse(TEXT) as { definitions: Record<string, { properties?: object }> };
  const fieldsOf = (name: string): readonly string[] => Object.keys(definitions[name]?.properties ?? {});

  it.each([
    'reports/formats/json.ts',
    'reports/formats/downtime-json.ts',
    'reports/addons/deployments/change-json.ts',
  ])('that %s prints are in the schema', (path) => {
    // `procedure` belongs to a value that change-json.ts computes, and does not print.
    expect(difference(fieldsPrintedBy(path), [...fieldsDescribedIn(definitions), 'procedure'])).toEqual([]);
  });

  it.each(['RunJson', 'PromiseJson', 'OutageJson', 'FaultJson', 'ExpectationResult', 'ServerResult'])(
    'of %s are printed',
    (definition) => {
      expect(fieldsOf(definition)).not.toEqual([]);
      expect(fieldsPrintedBy('reports/formats/json.ts')).toEqual(
        expect.arrayContaining([...fieldsOf(definition)]),
      );
    },
  );
});
