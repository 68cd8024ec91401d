/** Holds scenario-format.md to the JSON Schema of scenarios. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { loadText } from '../../../scenarios/format/loader.ts';
import { settingKeys } from '../../../scenarios/format/settings.ts';
import { withTables } from '../../support/manual/readme-table.ts';
import {
  choiceTable,
  describedAt,
  keysAt,
  type KeyTable,
  keyTable,
  pathsBelow,
  type SchemaPath,
} from '../../support/manual/schema-table.ts';

const PAGE = resolve('reports/manual/scenario-format.md');
const UPDATE = 'npm run tool -- renew tables';

const CLIENT = ['clients', '*'];
const OPERATION = [...CLIENT, 'does', '*'];
const TIMES = ['at', 'every', 'backToBack', 'from', 'until', 'times', 'everySession'];

/** Every operation has the keys in `keys`, so they are not among its options. */
const OPERATIONS: KeyTable = {
  path: OPERATION,
  head: 'operation',
  keys: TIMES,
  links: {
    getAcl: '#acls-and-authentication',
    setAcl: '#acls-and-authentication',
    auth: '#acls-and-authentication',
    reconfig: '#changing-the-members',
  },
};

/** The tables of keys, by the names in their marks. Their texts are in the schema. */
const KEY_TABLES: Readonly<Record<string, KeyTable>> = {
  'top-level keys': {
    path: [],
    head: 'key',
    keys: [
      ...['ensemble', 'duration', 'clients', 'znodes', 'timeline', 'expect'],
      ...['name', 'description', 'release', 'library'],
    ],
    links: {
      ensemble: '#the-ensemble',
      clients: '#clients',
      znodes: '#test-data',
      timeline: '#the-timeline',
      expect: '#expectations',
      release: '#releases',
      library: 'client-libraries.md',
    },
  },
  'other top-level keys': linkedKeys({
    network: '#network-latency-packet-loss-and-bandwidth',
    disks: '#disk-speed-and-incomplete-files',
    clocks: '#clock-skew-and-drift',
    cpu: '#cores-and-load',
    processes: '#process-and-thread-delays',
    preempt: '#process-and-thread-delays',
    suspend: '#process-and-thread-delays',
    mayLeaveOut: 'real-servers.md#settings-that-are-left-out',
    sites: '#sites-data-centres-and-zones',
    startLater: '#servers-that-start-later',
    data: '#the-size-of-the-data',
    supervisor: 'faults.md#probes-and-rollouts',
    dns: 'your-ensemble.md#kubernetes',
    roleInOn: 'events.md#roles-in-on',
    settling: '#settling',
    healthy: '#healthy-runs',
    inspections: '#inspections',
    steps: 'promises.md#step-rules',
    ignoredRules: 'change-the-protocol.md#other-quorums',
    gaps: '#gaps-what-zookeeper-does-not-guarantee',
    captions: '#captions',
    firstLeader: '#sites-data-centres-and-zones',
    extends: 'suites.md',
    vary: 'compare.md',
  }),
  'keys of generated files': {
    path: [],
    head: 'key',
    keys: ['generated', 'idleFaults', 'recorded', 'code', 'places', 'checks', 'endChecks', 'history'],
    links: {
      idleFaults: 'faults.md#faults-that-have-no-effect',
      recorded: 'fuzzing.md#failure-files',
      endChecks: 'api.md#checks-at-the-end',
      history: '../../scenarios/history/README.md#the-scenario-of-a-defect',
    },
  },
  'keys of the ensemble': {
    path: ['ensemble'],
    head: 'key',
    keys: ['servers', 'observers', 'release', 'config', 'myid', 'jvmFlags', 'constants'],
    links: { release: '#releases', config: 'your-ensemble.md', constants: '#constants' },
  },
  'keys of a server': {
    path: ['ensemble', 'servers', '*'],
    head: 'key of a server',
    links: { joins: '#changing-the-members' },
  },
  'keys of the constants': { path: ['ensemble', 'constants'], head: 'constant' },
  'keys of a client': {
    path: CLIENT,
    head: 'key',
    keys: [
      ...['does', 'start', 'count', 'servers', 'service', 'chroot', 'session', 'newSessionTimeout'],
      ...['afterExpiry', 'restartAfterExit', 'library', 'reads', 'canBeReadOnly', 'disableAutoWatchReset'],
      ...['address', 'juteMaxBuffer', 'firstXid', 'external'],
    ],
    links: {
      does: '#operations',
      service: 'client-libraries.md#connect-strings',
      chroot: 'client-libraries.md#connect-strings',
      restartAfterExit: 'api.md#the-clients-process',
      library: 'client-libraries.md',
      canBeReadOnly: 'settings.md',
      external: 'other-languages.md',
    },
  },
  'keys of a Java client': {
    path: CLIENT,
    head: 'key',
    keys: ['java', 'args', 'properties', 'env', 'files', 'folder', 'tls', 'sasl', 'credentials'],
    links: {
      java: 'java.md',
      tls: 'real-servers.md#tls-and-sasl-for-java-clients',
      sasl: 'real-servers.md#tls-and-sasl-for-java-clients',
    },
  },
  'times of an operation': {
    path: OPERATION,
    head: 'key',
    keys: TIMES,
  },
  'keys of reconfig': { path: [...OPERATION, 'reconfig'], head: 'key of `reconfig`' },
  'keys of the network': { path: ['network'], head: 'key of `network`' },
  'keys of the disks': { path: ['disks'], head: 'key of `disks`' },
  'keys of a clock': { path: ['clocks', '*'], head: 'key' },
  'keys of the cpu': { path: ['cpu'], head: 'key of `cpu`' },
  'keys of the processes': { path: ['processes'], head: 'key of `processes`' },
};

/** A table of top-level keys, each of which links to its section. */
function linkedKeys(links: NonNullable<KeyTable['links']>): KeyTable {
  return { path: [], head: 'key', keys: Object.keys(links), links };
}

const ROWS = Object.values(KEY_TABLES).flatMap(({ path, keys = keysAt(path) }) =>
  keys.map((key) => [...path, key]),
);
const nameOf = (path: SchemaPath): string => path.join('.');

/** The page as `-u` writes it. Vitest writes the file only after the last test, so the other tests read this text. */
const RENEWED = await withTables(
  PAGE,
  [
    ...Object.entries(KEY_TABLES).map(([name, one]) => ({ name, rows: [keyTable(one)] })),
    { name: 'operations of a client', rows: [choiceTable(OPERATIONS)] },
  ].map((one) => ({ ...one, update: UPDATE })),
);

it(`the tables of keys have the descriptions of the schema (otherwise run: ${UPDATE})`, async () => {
  await expect(RENEWED).toMatchFileSnapshot(PAGE);
});

it('each key of a mapping that has tables is in exactly one row (otherwise add it to KEY_TABLES)', () => {
  const mappings = Object.values(KEY_TABLES).filter(({ path }) => path !== OPERATIONS.path);
  const keys = mappings.flatMap(({ path }) => keysAt(path).map((key) => nameOf([...path, key])));
  const settings = Object.keys(settingKeys).map((key) => `ensemble.${key}`);
  const rows = [...ROWS.map(nameOf), ...settings];
  expect(keys.filter((key) => rows.filter((row) => row === key).length !== 1)).toEqual([]);
});

/** The further pages that describe what is below a top-level key. */
const FURTHER_PAGES: Readonly<Record<string, readonly string[]>> = {
  ensemble: ['settings.md'],
  timeline: ['faults.md', 'events.md', 'settings.md'],
  supervisor: ['faults.md'],
  dns: ['your-ensemble.md'],
  library: ['client-libraries.md'],
  clients: ['client-libraries.md'],
  captions: ['events.md'],
  history: ['../../scenarios/history/README.md'],
};

/** The words in the code spans and code blocks of the page, and of these further pages. */
function codeWordsOf(pages: readonly string[]): ReadonlySet<string> {
  const text = [RENEWED, ...pages.map((page) => readFileSync(resolve(PAGE, '..', page), 'utf8'))].join('\n');
  return new Set(text.match(/^```[^]*?^```$|`[^`]+`/gm)?.flatMap((span) => span.match(/\w+/g) ?? []));
}

/** Users never write what is inside these keys. */
const WRITTEN_BY_ZABSIM = ['recorded', 'endChecks'];

it.each(keysAt([]).filter((key) => !WRITTEN_BY_ZABSIM.includes(key)))(
  'the manual names every key at any depth below `%s`',
  (top) => {
    const words = codeWordsOf(FURTHER_PAGES[top] ?? []);
    const missing = [[top], ...pathsBelow([top])].filter((path) => !words.has(path.at(-1) ?? ''));
    expect(missing.map(nameOf)).toEqual([]);
  },
);

/** A scenario that has this value at the path. Each `*` is the server zk1 or the client alice. */
function planWith([top, ...path]: SchemaPath, value: unknown): unknown {
  const own = { [path.at(-1) ?? '']: value };
  const isJava = KEY_TABLES['keys of a Java client']?.keys?.includes(path.at(-1) ?? '') === true;
  const scenario = {
    ensemble: { servers: [{ name: 'zk1', ...(top === 'ensemble' && own) }, 'zk2', 'zk3'] },
    clients: { alice: { ...(isJava && { java: 'Main' }), ...(top === 'clients' && own) } },
    network: top === 'network' ? own : {},
    duration: '5s',
  };
  const loaded = loadText('default.yaml', JSON.stringify(scenario));
  return 'plan' in loaded
    ? { ...loaded.plan, source: undefined }
    : expect.unreachable(JSON.stringify(loaded));
}

/** A plan keeps a constant, a weight or an xid that the file states, even if that is the default. */
const KEPT_AS_WRITTEN = /\.constants\.|\.weight$|\.firstXid$/;

it.each(
  ROWS.filter((path) => !KEPT_AS_WRITTEN.test(nameOf(path))).flatMap((path) => {
    const [, value] = /^`([^`]+)`$/.exec(describedAt(path).usual) ?? [];
    return value === undefined ? [] : [[nameOf(path), value, path] as const];
  }),
)('%s has the documented default %s', (_name, value, path) => {
  expect(planWith(path, parse(value))).toEqual(planWith(path, undefined));
});
