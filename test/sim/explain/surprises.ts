/** Small scenarios with a false expectation. Each has the facts and the faults that its chain must show. */
import { fullSocket } from '../../support/sim/full-socket.ts';

export interface Surprise {
  readonly text: string;
  /** Matches the texts of the links, joined by spaces. */
  readonly facts: RegExp;
  readonly faults: readonly number[];
}

export const story = (
  clients: string,
  expectation: string,
  timeline = '',
  ensemble = 'servers: 3',
): string => `
ensemble: { tickTime: 500ms, ${ensemble} }
clients: { ${clients} }
timeline: [${timeline}]
duration: 14s
expect: [{ ${expectation} }]`;

export const a = (...steps: string[]): string =>
  `a: { session: 3s, does: [${steps.map((step) => `{ ${step} }`).join()}] }`;
const b = (...steps: string[]): string => a(...steps).replace('a', 'b');
const row = (text: string, facts: string, ...faults: number[]): Surprise => ({
  text,
  facts: new RegExp(facts),
  faults,
});

const MADE = 'at: 2s, create: /a, data: x';
export const WRITER = a(MADE, 'every: 200ms, from: 2500ms, set: /a');
const SECRET = 'acl: [ip:10.9.9.9:cdrwa]';

export const SURPRISES: Readonly<Record<string, Surprise>> = {
  'a create without its parent': row(
    story(a('at: 2s, create: /p/c'), 'znode: /p/c'),
    'NONODE from create /p/c',
  ),
  'a reconfiguration with two of four voters': row(
    story(
      "a: { servers: [zk2], does: [{ at: 5s, reconfig: { add: 'server.4=zk4:2888:3888;2181' } }] }",
      'answers: ok, to: reconfig',
      '{ at: 3s, crash: zk1 }',
      'servers: 3, reconfigEnabled: true, skipACL: true',
    ),
    'zk1 crashed.*NEWCONFIGNOQUORUM',
    0,
  ),
  'reads behind a full socket to the leader': row(
    fullSocket({ expect: '{ answers: ok, to: get, client: reader, from: 3s, until: 5s, atLeast: 1 }' }),
    'zk1 filled its socket to zk3.*reader called getData',
    0,
  ),
  'a standalone server after a full disk': row(
    story(
      WRITER,
      'server: zk1, state: STANDALONE, at: 12s',
      '{ at: 4s, fullDisk: zk1, for: 2s }',
      'servers: 1',
    ),
    'became full.*zk1 exited',
    0,
  ),
  'a delete of a parent': row(
    story(a(MADE, 'at: 3s, create: /a/c', 'at: 4s, delete: /a'), 'znode: /a, exists: false'),
    'created /a/c.*NOTEMPTY',
  ),
  'a container with a child': row(
    story(a('at: 2s, create: /a, container: true', 'at: 3s, create: /a/c'), 'znode: /a, exists: false'),
    'container.*created /a/c',
  ),
  'a sequential name': row(
    story(a('at: 2s, create: /n-, sequential: true'), 'znode: /n-'),
    'created /n-0000000000',
  ),
  'an old version': row(
    story(
      `${a(MADE, 'at: 4s, set: /a, data: z, version: 0')}, ${b('at: 3s, set: /a, data: y')}`,
      'znode: /a, data: z',
    ),
    'b set /a.*BADVERSION.*if version 0',
  ),
  'an overwritten write': row(
    story(`${a(MADE)}, ${b('at: 3s, set: /a, data: y')}`, 'znode: /a, data: x'),
    "with 'x'.*b set /a to 'y'",
  ),
  'a version of a new znode': row(
    story(
      a(MADE, 'at: 3s, delete: /a', 'at: 4s, create: /a', 'at: 5s, set: /a, version: 0'),
      'answers: BADVERSION, to: set',
    ),
    'deleted /a.*created /a.*version 1',
  ),
  'a multi with one failing part': row(
    story(a(MADE, 'at: 3s, multi: [{ create: /b }, { create: /a }]'), 'znode: /b'),
    'NODEEXISTS from create /a, part 2 of 2',
  ),
  'a read against an ACL': row(
    story(a(`${MADE}, ${SECRET}`, 'at: 3s, get: /a'), 'read: /a, data: x'),
    'ip:10.9.9.9.*NOAUTH',
  ),
  'a delete in spite of an ACL': row(
    story(a(`${MADE}, ${SECRET}`, 'at: 3s, delete: /a'), 'answers: NOAUTH, to: delete'),
    'ip:10.9.9.9.*a deleted /a',
  ),
  'a TTL without its setting': row(
    story(a('at: 2s, create: /t, ttl: 5s'), 'znode: /t'),
    'UNIMPLEMENTED from createTTL',
  ),
  'a container that never had a child': row(
    story(a('at: 2s, create: /c, container: true'), 'znode: /c, exists: false'),
    'created /c .container',
  ),
  'a persistent znode of a dead client': row(
    story(a(MADE), 'znode: /a, exists: false', '{ at: 3s, crash: a }'),
    "^a created /a with 'x'.$",
  ),
  'an ephemeral of a closed session': row(
    story(a(`${MADE}, ephemeral: true`, 'at: 3s, close: session'), 'znode: /a'),
    'ephemeral.*session was closed',
  ),
  'a watch of a failed get': row(
    story(
      `${a('at: 3s, create: /a')}, ${b('at: 2s, get: /a, watch: true')}`,
      'watch: NodeCreated, client: b',
    ),
    'which set no watch.*a created /a',
  ),
  'a data watch and a child': row(
    story(
      `${a(MADE, 'at: 4s, create: /a/c')}, ${b('at: 3s, get: /a, watch: true')}`,
      'watch: any, client: b',
    ),
    'a data watch.*created /a/c',
  ),
  'a watch that was set twice': row(
    story(
      `${a(MADE, 'at: 5s, set: /a')}, ${b('at: 3s, get: /a, watch: true', 'at: 4s, get: /a, watch: true')}`,
      'watch: NodeDataChanged, client: b, times: 2',
    ),
    'data watch.*data watch.*set /a.*watch event',
  ),
  'a write of the same data': row(
    story(
      `${a(MADE, 'at: 4s, set: /a, data: x')}, ${b('at: 3s, get: /a, watch: true')}`,
      'watch: any, client: b, times: 0',
    ),
    "set /a to 'x'.*NodeDataChanged",
  ),
  'a watch of an expired session': row(
    story(
      `${a(MADE, 'at: 12s, set: /a')}, ${b('at: 3s, get: /a, watch: true')}`,
      'watch: any, client: b',
      '{ at: 4s, pause: b, for: 5s }',
    ),
    "data watch.*b was paused.*expired b's session.*set /a",
    0,
  ),
  'a persistent watch while away': row(
    story(
      `${a(MADE, 'at: 5s, set: /a')}, b: { session: 10s, does: [{ at: 3s, addWatch: /a }] }`,
      'watch: any, client: b',
      '{ at: 4s, isolate: b, for: 2s }, { at: 5500ms, disconnect: [b, all] }',
    ),
    'persistent watch.*cut off.*set /a.*b connected',
    0,
    1,
  ),
  'a short pause': row(
    story(a(MADE), 'session: Expired, client: a', '{ at: 3s, pause: a, for: 1s }'),
    'timeout 3s.* a was paused for 1.0 s',
    0,
  ),
  'a pause that a crash has ended': row(
    story(
      a('at: 3s, create: /a, ephemeral: true'),
      'znode: /a, exists: false',
      '{ at: 2s, pause: a, for: 5s }, { at: 4s, crash: a, restartAfter: 1s }',
    ),
    "a's 2nd session.*ephemeral",
  ),
  'a watch for a znode that was never created': row(
    story(
      `${a('at: 3s, create: /a')}, ${b('at: 5s, get: /a, watch: true')}`,
      'watch: NodeDeleted, path: /a, client: b',
      '{ at: 2900ms, crash: a }',
    ),
    '^a crashed.*NONODE',
    0,
  ),
  'a watch for a znode without a parent': row(
    story(
      `${a('at: 3s, create: /p/c')}, ${b('at: 5s, get: /p/c, watch: true')}`,
      'watch: NodeDeleted, path: /p/c, client: b',
    ),
    'NONODE from create /p/c',
  ),
  'a second expiry': row(
    story(
      a(MADE),
      'session: Expired, client: a, times: 1',
      '{ at: 3s, crash: a, restartAfter: 1s }, { at: 7s, pause: a, for: 5s }',
    ),
    'crashed.*1st session.*paused.*2nd session',
    0,
    1,
  ),
  'an idle client': row(story(a(MADE), 'session: Expired, client: a'), "opened a's session"),
  'a dead client without a leader': row(
    story(
      a(`${MADE}, ephemeral: true`),
      'znode: /a, exists: false, at: 12s',
      '{ at: 3s, crash: a }, { at: 3100ms, crash: [zk1, zk2], restartAfter: 7s }',
    ),
    'a crashed.*zk1 and zk2 crashed.*leader of epoch 2',
    0,
    1,
  ),
  'a dead client while the disks stall': row(
    story(
      a(`${MADE}, ephemeral: true`),
      'znode: /a, exists: false, at: 6800ms',
      '{ at: 3s, crash: a }, { at: 5s, stallDisk: all, for: 2s }',
    ),
    "a crashed.*stalled.*expired a's session",
    0,
    1,
  ),
  'a single server in the connect string': row(
    story(
      WRITER.replace('{', '{ servers: [zk1],'),
      'answers: ok, client: a, from: 8s',
      '{ at: 4s, crash: zk1 }',
    ),
    'zk1 crashed.*CONNECTIONLOSS',
    0,
  ),
  'the lowest id as the leader': row(
    story(WRITER, 'server: zk1, state: LEADING'),
    'zk1 voted for itself.*zk1 elected zk3',
  ),
  'an observer as the leader': row(
    story(WRITER, 'server: zk4, state: LEADING', '', 'servers: 3, observers: 1'),
    'zk4 accepted the existing leader zk3',
  ),
  'a leader that has not noticed a cut': row(
    story(WRITER, 'server: zk3, state: LOOKING, at: 5s', '{ at: 4500ms, isolate: zk3, for: 6s }'),
    'zk3 became the leader.*cut off',
    0,
  ),
  'no election after the crash of a follower': row(
    story(WRITER, 'leader: any, from: 4s', '{ at: 4s, crash: zk1 }'),
    'zk3 became the leader.*zk1 crashed',
    0,
  ),
  'an election after a long pause': row(
    story(
      WRITER,
      'leader: any, from: 4s, times: 0',
      '{ at: 3s, pause: zk1, for: 100ms }, { at: 4s, pause: leader, for: 5s }',
    ),
    'paused for 5.0 s.*read timeout.*zk2 won',
    1,
  ),
  'the outage of an election': row(
    story(WRITER, 'outage: { atMost: 100ms }', '{ at: 4s, crash: leader }'),
    'crashed.*leader of epoch 2',
    0,
  ),
  'a write with one server down': row(
    story(WRITER, 'answers: ok, to: set, from: 8s, times: 0', '{ at: 4s, crash: zk1 }'),
    'a set /a',
  ),
  'a read behind a slow write': row(
    story(
      a(MADE, 'at: 5s, set: /a', 'at: 5010ms, get: /a'),
      'latency: reads, atMost: 100ms',
      '{ at: 4s, slowDisk: all, fsync: 500ms, for: 3s }',
    ),
    'per fsync.*called setData.*called getData',
    0,
  ),
  'a snapshot that takes longer than initLimit': row(
    `data: { size: 400MB }\nnetwork: { bandwidth: 10MiB/s }${story(WRITER, 'outage: { atMost: 5s }', '{ at: 25s, wipe: zk1, for: 1s }, { at: 30s, crash: zk2 }').replace('14s', '60s')}`,
    'lost its data.*zk2 crashed.*NEWLEADER acks.*SNAP for zk1',
    0,
    1,
  ),
  'a successor that crashes too': row(
    story(
      WRITER,
      'outage: { atMost: 300ms }',
      '{ at: 4s, crash: zk5 }, { when: { event: established, since: previous }, crash: leader }',
      'servers: 5',
    ),
    'zk5.*crashed.*zk4 won.*zk4.*crashed',
    0,
    1,
  ),
  'a read-only client of servers without that mode': row(
    story(
      a('every: 1s, from: 2s, get: /').replace('{', '{ servers: [zk1], canBeReadOnly: true,'),
      'answers: ok, client: a, from: 8s',
      '{ at: 5s, crash: [zk2, zk3] }',
    ),
    'crashed.*zk1 stopped serving',
    0,
  ),
  'a write to the ephemeral znode of a dead client': row(
    story(
      [
        a('at: 2s, create: /a, ephemeral: true'),
        b('at: 4s, create: /a, ephemeral: true', 'at: 4500ms, set: /a'),
      ].join(),
      'znode: /a',
      '{ at: 3s, crash: a }',
    ),
    'a crashed.*NODEEXISTS.*b set /a.*lost the ephemeral /a',
    0,
  ),
  'an observer that is cut off': row(
    story(
      a('every: 200ms, from: 2s, get: /').replace('{', '{ servers: [zk4],'),
      'answers: ok, client: a, from: 9s',
      '{ at: 4s, partition: [[zk4], [zk1, zk2, zk3]] }',
      'servers: 3, observers: 1',
    ),
    'zk4 was cut off.*zk4 stopped serving',
    0,
  ),
  'a reset during a short cut': row(
    story(
      a('at: 4s, exists: /a'),
      'answers: ok, client: a',
      '{ at: 4s, isolate: a, for: 1ms }, { at: 4s, disconnect: [a, all] }',
    ),
    'were reset.*CONNECTIONLOSS',
    1,
  ),
  'a proposal that only the old leader has logged': row(
    story(
      'a: { servers: [zk3], does: [{ at: 4s, create: /a }] }',
      'znode: /a',
      '{ at: 3900ms, partition: [zk3, [zk1, zk2]], for: 6s }',
    ),
    'cut off.*zk3 proposed.*committed no change',
    0,
  ),
  'an address that the JVM has cached': row(
    `dns: { publishAfter: 0s }${story(
      'a: { start: 2s, session: 3s, does: [{ at: 12s, create: /a }] }',
      'znode: /a',
      '{ at: 4s, deletePod: zk3, restartAfter: 2s }',
      'servers: [zk3]',
    )}`,
    'pod of zk3.*old IP address',
    0,
  ),
  'a service whose servers are not ready yet': row(
    `supervisor: { readiness: { ask: serving, initialDelay: 20s } }${story(
      'a: { service: balanced, does: [{ at: 4s, create: /a }] }',
      'znode: /a',
    )}`,
    'balanced-service:2181: connection refused',
  ),
  'two crashes after a reconfiguration to three voters': row(
    story(
      `${WRITER}, ${b("at: 3s, reconfig: { remove: '1,2' }")}`,
      'outage: { atMost: 2s }',
      '{ at: 6s, crash: [zk3, zk4] }',
      'servers: 5, reconfigEnabled: true, skipACL: true',
    ),
    'b called reconfig.*voters zk3, zk4 and zk5.*crashed',
    0,
  ),
  'a lost answer': row(
    story(
      a('at: 4s, create: /a'),
      'znode: /a, exists: false',
      '{ when: { event: proposed, since: 4s }, disconnect: [a, all] }',
    ),
    'were reset.*never got the answer',
    0,
  ),
};
