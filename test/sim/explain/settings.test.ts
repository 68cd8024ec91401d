/** Failures that come from a setting: the report shows its effect as a fact, or changes it in a trial. */
import { expect, it } from 'vitest';
import { zabsim } from '../../support/reports/small-scenarios.ts';
import { a, story, WRITER } from './surprises.ts';

const ofZk1 = (client: string, more = ''): string => client.replace('{', `{ servers: [zk1], ${more}`);

const READER = a('every: 200ms, from: 2s, exists: /');
const READ_ONLY = 'servers: 3, readOnlyModeEnabled: true';
const LOCAL = `${READ_ONLY}, localSessionsEnabled: true, localSessionsUpgradingEnabled: true`;
const SERVED = 'answers: ok, client: a, from: 9s';
const TWO_DOWN = '{ at: 4s, crash: [zk2, zk3] }';
const ZK1_DOWN = '{ at: 4s, crash: zk1, for: 8s }';
const weighted = (...groups: (readonly number[])[]): string =>
  `servers: [${groups
    .flatMap((weights, index) => weights.map((weight) => `group: ${index + 1}, weight: ${weight}`))
    .map((one, index) => `{ name: zk${index + 1}, ${one} }`)
    .join()}]`;

const quota = (limits: string, isEnforced: boolean, usage = 'stats'): string =>
  story(
    a(
      'at: 2s, create: /app',
      'at: 2100ms, create: /zookeeper/quota/app',
      `at: 2200ms, create: /zookeeper/quota/app/zookeeper_limits, data: '${limits}'`,
      `at: 2300ms, create: /zookeeper/quota/app/zookeeper_${usage}, data: 'count=0,bytes=0'`,
      "every: 200ms, from: 3s, times: 8, create: '/app/n{n}'",
    ),
    'answers: QUOTAEXCEEDED, from: 3s',
    '',
    `servers: 3, enforceQuota: ${String(isEnforced)}`,
  );
const ttl = (time: string): string =>
  story(
    a(`at: 2s, create: /t, ttl: ${time}`),
    'znode: /t, exists: false, at: 9s',
    '',
    'servers: 3, extendedTypesEnabled: true',
  );
const digest = (id: string): string =>
  story(
    a("auth: 'u:secret'", `at: 2s, create: /a, acl: ['digest:u:${id}:cdrwa']`, 'at: 3s, get: /a'),
    'answers: ok, to: get',
  );

type Row = readonly [text: string, fact: string, edit?: string];

const ROWS: Readonly<Record<string, Row>> = {
  'a reader without canBeReadOnly': [
    story(ofZk1(READER), SERVED, TWO_DOWN, LOCAL),
    'needs a read-write server',
    'clients.a.canBeReadOnly=true',
  ],
  'a reader that also lacks local sessions': [
    story(ofZk1(READER), 'session: ConnectedReadOnly, client: a', TWO_DOWN, READ_ONLY),
    'needs a read-write server',
    'ensemble.localSessionsEnabled=true',
  ],
  'a reader whose library has no read-only mode': [
    story(ofZk1(READER, 'library: go,'), SERVED, TWO_DOWN, LOCAL),
    'needs a read-write server',
  ],
  'a reader that has seen more than the read-only server': [
    story(
      `${READER.replace('{', '{ canBeReadOnly: true,')}, ${WRITER.replace('a:', 'b:')}`,
      SERVED,
      '{ at: 0s, isolate: zk1, for: 6s }, { at: 5s, crash: [zk2, zk3] }',
      LOCAL,
    ),
    'had seen a newer zxid',
  ],
  'a reader with a global session': [
    story(
      ofZk1(
        a('at: 2s, create: /e, ephemeral: true', 'every: 200ms, from: 3s, exists: /'),
        'canBeReadOnly: true,',
      ).replace('3s', '10s'),
      SERVED,
      TWO_DOWN,
      LOCAL,
    ),
    'a global session in read-only mode',
  ],
  'a writer, whom read-only mode does not help': [
    story(WRITER, SERVED, TWO_DOWN, LOCAL),
    'no quorum of the 3 voters',
    'ensemble.servers=5',
  ],
  'a follower whose snapshot takes longer than initLimit': [
    `data: { size: 600MB }${story(
      `${ofZk1(READER)}, ${WRITER.replace('a: {', 'b: { servers: [zk3],')}`,
      'answers: ok, client: a, from: 12s',
      '{ at: 6s, isolate: zk1, for: 4s }',
      'servers: 3, initLimit: 2, snapshotSizeFactor: -1, constants: { committedLog: 5 }',
    ).replace('14s', '40s')}`,
    'chose SNAP for zk1',
    'ensemble.initLimit=',
  ],
  'the outage without a heavy voter': [
    story(WRITER, 'outage: { atMost: 3s }', ZK1_DOWN, weighted([10, 1, 1])),
    'by their groups and weights',
    'ensemble.servers.0.weight=null',
  ],
  'a write without a heavy voter': [
    story(WRITER, SERVED, '{ at: 4s, crash: zk1 }', weighted([2, 1, 1])),
    'by their groups and weights',
    'ensemble.servers.0.weight=null',
  ],
  'a write without one of two groups': [
    story(WRITER, SERVED, '{ at: 4s, crash: zk1 }', weighted([1, 1], [1, 1])),
    'by their groups and weights',
  ],
  'three observers, of which one is down': [
    story(WRITER, SERVED, '{ at: 4s, crash: [zk2, zk3, zk4] }', 'servers: 3, observers: 3'),
    'no quorum of the 3 voters',
  ],
  'a soft quota': [quota('count=2', true), "zookeeper_limits with 'count=2'"],
  'a soft quota without enforceQuota': [quota('count=2', false), "zookeeper_limits with 'count=2'"],
  'a hard quota without enforceQuota': [
    quota('countHardLimit=2', false),
    'countHardLimit=2',
    'ensemble.enforceQuota=true',
  ],
  'a hard quota that is not reached': [quota('countHardLimit=99', true), 'countHardLimit=99'],
  'a quota without its usage': [quota('countHardLimit=2', true, 'other'), 'zookeeper_other'],
  'a TTL that has passed': [ttl('2s'), 'TTL 2s', 'ensemble.containerCheckInterval=1s'],
  'a TTL that has not passed': [ttl('30s'), 'TTL 30s'],
  'a password in an ACL': [digest('secret'), 'a called auth (digest:u).'],
  'another hash in an ACL': [digest('b3RoZXI='), 'got NOAUTH'],
};

it.for(Object.entries(ROWS))('the report on %s shows the decisive fact', async ([, [text, fact, edit]]) => {
  const flags = edit === undefined ? ' --no-causes' : '';
  const { stdout } = await zabsim(`run a.yaml --seed 1${flags}`, { disk: { 'a.yaml': text } });
  const report = stdout.replaceAll(/\s+/g, ' ');
  expect(report).toContain(fact);
  if (edit !== undefined) expect(report).toContain(`--vary ${edit}`);
});
