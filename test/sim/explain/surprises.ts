/** Small scenarios with a false expectation. Each has the rules and the faults that its chain must name. */
import { fullSocket } from '../../support/sim/full-socket.ts';

export interface Surprise {
  readonly text: string;
  readonly rules: readonly string[];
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
const row = (text: string, rules: string, ...faults: number[]): Surprise => ({
  text,
  rules: rules.split(' ').filter(Boolean),
  faults,
});

const MADE = 'at: 2s, create: /a, data: x';
export const WRITER = a(MADE, 'every: 200ms, from: 2500ms, set: /a');
const SECRET = 'acl: [ip:10.9.9.9:cdrwa]';

export const SURPRISES: Readonly<Record<string, Surprise>> = {
  'a create without its parent': row(story(a('at: 2s, create: /p/c'), 'znode: /p/c'), 'parentFirst'),
  'a reconfiguration with two of four voters': row(
    story(
      "a: { servers: [zk2], does: [{ at: 5s, reconfig: { add: 'server.4=zk4:2888:3888;2181' } }] }",
      'answers: ok, to: reconfig',
      '{ at: 3s, crash: zk1 }',
      'servers: 3, reconfigEnabled: true, skipACL: true',
    ),
    'NEWCONFIGNOQUORUM',
    0,
  ),
  'reads behind a full socket to the leader': row(
    fullSocket({ expect: '{ answers: ok, to: get, client: reader, from: 3s, until: 5s, atLeast: 1 }' }),
    'sendBlocksAll',
    0,
  ),
  'a standalone server after a full disk': row(
    story(
      WRITER,
      'server: zk1, state: STANDALONE, at: 12s',
      '{ at: 4s, fullDisk: zk1, for: 2s }',
      'servers: 1',
    ),
    'exitIsFinal',
    0,
  ),
  'a delete of a parent': row(
    story(a(MADE, 'at: 3s, create: /a/c', 'at: 4s, delete: /a'), 'znode: /a, exists: false'),
    'childrenFirst',
  ),
  'a container with a child': row(
    story(a('at: 2s, create: /a, container: true', 'at: 3s, create: /a/c'), 'znode: /a, exists: false'),
    'childKeepsParent',
  ),
  'a sequential name': row(story(a('at: 2s, create: /n-, sequential: true'), 'znode: /n-'), 'sequentialName'),
  'an old version': row(
    story(
      `${a(MADE, 'at: 4s, set: /a, data: z, version: 0')}, ${b('at: 3s, set: /a, data: y')}`,
      'znode: /a, data: z',
    ),
    'versionMustMatch',
  ),
  'an overwritten write': row(
    story(`${a(MADE)}, ${b('at: 3s, set: /a, data: y')}`, 'znode: /a, data: x'),
    'lastWriteWins',
  ),
  'a version of a new znode': row(
    story(
      a(MADE, 'at: 3s, delete: /a', 'at: 4s, create: /a', 'at: 5s, set: /a, version: 0'),
      'answers: BADVERSION, to: set',
    ),
    'numbersBeginAgain',
  ),
  'a multi with one failing part': row(
    story(a(MADE, 'at: 3s, multi: [{ create: /b }, { create: /a }]'), 'znode: /b'),
    'multiIsAtomic',
  ),
  'a read against an ACL': row(
    story(a(`${MADE}, ${SECRET}`, 'at: 3s, get: /a'), 'read: /a, data: x'),
    'ownAcl',
  ),
  'a delete in spite of an ACL': row(
    story(a(`${MADE}, ${SECRET}`, 'at: 3s, delete: /a'), 'answers: NOAUTH, to: delete'),
    'parentAcl',
  ),
  'a TTL without its setting': row(
    story(a('at: 2s, create: /t, ttl: 5s'), 'znode: /t'),
    'extendedTypesEnabled',
  ),
  'a container that never had a child': row(
    story(a('at: 2s, create: /c, container: true'), 'znode: /c, exists: false'),
    'unusedContainer',
  ),
  'a persistent znode of a dead client': row(
    story(a(MADE), 'znode: /a, exists: false', '{ at: 3s, crash: a }'),
    'writesStay',
    0,
  ),
  'an ephemeral of a closed session': row(
    story(a(`${MADE}, ephemeral: true`, 'at: 3s, close: session'), 'znode: /a'),
    'ephemeralEnds',
  ),
  'a watch of a failed get': row(
    story(
      `${a('at: 3s, create: /a')}, ${b('at: 2s, get: /a, watch: true')}`,
      'watch: NodeCreated, client: b',
    ),
    'failedReadSetsNoWatch',
  ),
  'a data watch and a child': row(
    story(
      `${a(MADE, 'at: 4s, create: /a/c')}, ${b('at: 3s, get: /a, watch: true')}`,
      'watch: any, client: b',
    ),
    'dataWatch',
  ),
  'a watch that was set twice': row(
    story(
      `${a(MADE, 'at: 5s, set: /a')}, ${b('at: 3s, get: /a, watch: true', 'at: 4s, get: /a, watch: true')}`,
      'watch: NodeDataChanged, client: b, times: 2',
    ),
    'oneWatchPerPath',
  ),
  'a write of the same data': row(
    story(
      `${a(MADE, 'at: 4s, set: /a, data: x')}, ${b('at: 3s, get: /a, watch: true')}`,
      'watch: any, client: b, times: 0',
    ),
    'everyWriteFires',
  ),
  'a watch of an expired session': row(
    story(
      `${a(MADE, 'at: 12s, set: /a')}, ${b('at: 3s, get: /a, watch: true')}`,
      'watch: any, client: b',
      '{ at: 4s, pause: b, for: 5s }',
    ),
    'watchEndsWithSession silenceExpires',
    0,
  ),
  'a persistent watch while away': row(
    story(
      `${a(MADE, 'at: 5s, set: /a')}, b: { session: 10s, does: [{ at: 3s, addWatch: /a }] }`,
      'watch: any, client: b',
      '{ at: 4s, isolate: b, for: 2s }, { at: 5500ms, disconnect: [b, all] }',
    ),
    'persistentWatchMisses',
    0,
  ),
  'a short pause': row(
    story(a(MADE), 'session: Expired, client: a', '{ at: 3s, pause: a, for: 1s }'),
    'sessionOutlivesConnection',
    0,
  ),
  'a pause that a crash has ended': row(
    story(
      a('at: 3s, create: /a, ephemeral: true'),
      'znode: /a, exists: false',
      '{ at: 2s, pause: a, for: 5s }, { at: 4s, crash: a, restartAfter: 1s }',
    ),
    'ephemeralOutlives pingsKeepSession',
  ),
  'a watch for a znode that was never created': row(
    story(
      `${a('at: 3s, create: /a')}, ${b('at: 5s, get: /a, watch: true')}`,
      'watch: NodeDeleted, path: /a, client: b',
      '{ at: 2900ms, crash: a }',
    ),
    '',
    0,
  ),
  'a watch for a znode without a parent': row(
    story(
      `${a('at: 3s, create: /p/c')}, ${b('at: 5s, get: /p/c, watch: true')}`,
      'watch: NodeDeleted, path: /p/c, client: b',
    ),
    'parentFirst',
  ),
  'a second expiry': row(
    story(
      a(MADE),
      'session: Expired, client: a, times: 1',
      '{ at: 3s, crash: a, restartAfter: 1s }, { at: 7s, pause: a, for: 5s }',
    ),
    '',
    0,
    1,
  ),
  'an idle client': row(story(a(MADE), 'session: Expired, client: a'), 'pingsKeepSession'),
  'a dead client without a leader': row(
    story(
      a(`${MADE}, ephemeral: true`),
      'znode: /a, exists: false, at: 12s',
      '{ at: 3s, crash: a }, { at: 3100ms, crash: [zk1, zk2], restartAfter: 7s }',
    ),
    'ephemeralOutlives onlyLeaderExpires majority',
    0,
    1,
  ),
  'a dead client while the disks stall': row(
    story(
      a(`${MADE}, ephemeral: true`),
      'znode: /a, exists: false, at: 6800ms',
      '{ at: 3s, crash: a }, { at: 5s, stallDisk: all, for: 2s }',
    ),
    'ephemeralOutlives expiryIsWrite',
    0,
    1,
  ),
  'a single server in the connect string': row(
    story(
      WRITER.replace('{', '{ servers: [zk1],'),
      'answers: ok, client: a, from: 8s',
      '{ at: 4s, crash: zk1 }',
    ),
    'onlyListedServers',
    0,
  ),
  'the lowest id as the leader': row(story(WRITER, 'server: zk1, state: LEADING'), 'newestWins'),
  'an observer as the leader': row(
    story(WRITER, 'server: zk4, state: LEADING', '', 'servers: 3, observers: 1'),
    'observerHasNoVote',
  ),
  'a leader that has not noticed a cut': row(
    story(WRITER, 'server: zk3, state: LOOKING, at: 5s', '{ at: 4500ms, isolate: zk3, for: 6s }'),
    'syncLimit majority',
    0,
  ),
  'no election after the crash of a follower': row(
    story(WRITER, 'leader: any, from: 4s', '{ at: 4s, crash: zk1 }'),
    'leaderStays',
  ),
  'an election after a long pause': row(
    story(
      WRITER,
      'leader: any, from: 4s, times: 0',
      '{ at: 3s, pause: zk1, for: 100ms }, { at: 4s, pause: leader, for: 5s }',
    ),
    '',
    1,
  ),
  'the outage of an election': row(
    story(WRITER, 'outage: { atMost: 100ms }', '{ at: 4s, crash: leader }'),
    'electionTakesTime',
    0,
  ),
  'a write with one server down': row(
    story(WRITER, 'answers: ok, to: set, from: 8s, times: 0', '{ at: 4s, crash: zk1 }'),
    'majorityIsEnough',
  ),
  'a read behind a slow write': row(
    story(
      a(MADE, 'at: 5s, set: /a', 'at: 5010ms, get: /a'),
      'latency: reads, atMost: 100ms',
      '{ at: 4s, slowDisk: all, fsync: 500ms, for: 3s }',
    ),
    'inOrder writeWaitsForDisks',
    0,
  ),
  'a snapshot that takes longer than initLimit': row(
    `data: { size: 400MB }\nnetwork: { bandwidth: 10MiB/s }${story(WRITER, 'outage: { atMost: 5s }', '{ at: 25s, wipe: zk1, for: 1s }, { at: 30s, crash: zk2 }').replace('14s', '60s')}`,
    'initLimit',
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
    'electionTakesTime',
    0,
    1,
  ),
  'a read-only client of servers without that mode': row(
    story(
      a('every: 1s, from: 2s, get: /').replace('{', '{ servers: [zk1], canBeReadOnly: true,'),
      'answers: ok, client: a, from: 8s',
      '{ at: 5s, crash: [zk2, zk3] }',
    ),
    'readOnlyModeEnabled',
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
    'ownerStays ephemeralEnds',
    0,
  ),
  'an observer that is cut off': row(
    story(
      a('every: 200ms, from: 2s, get: /').replace('{', '{ servers: [zk4],'),
      'answers: ok, client: a, from: 9s',
      '{ at: 4s, partition: [[zk4], [zk1, zk2, zk3]] }',
      'servers: 3, observers: 1',
    ),
    'noLeaderNoService',
    0,
  ),
  'a reset during a short cut': row(
    story(
      a('at: 4s, exists: /a'),
      'answers: ok, client: a',
      '{ at: 4s, isolate: a, for: 1ms }, { at: 4s, disconnect: [a, all] }',
    ),
    '',
    1,
  ),
  'a proposal that only the old leader has logged': row(
    story(
      'a: { servers: [zk3], does: [{ at: 4s, create: /a }] }',
      'znode: /a',
      '{ at: 3900ms, partition: [zk3, [zk1, zk2]], for: 6s }',
    ),
    'proposalIsDropped',
    0,
  ),
  'an address that the JVM has cached': row(
    `dns: { publishAfter: 0s }${story(
      'a: { start: 2s, session: 3s, does: [{ at: 12s, create: /a }] }',
      'znode: /a',
      '{ at: 4s, deletePod: zk3, restartAfter: 2s }',
      'servers: [zk3]',
    )}`,
    'jvmCachesLookups',
    0,
  ),
  'a service whose servers are not ready yet': row(
    `supervisor: { readiness: { ask: serving, initialDelay: 20s } }${story(
      'a: { service: balanced, does: [{ at: 4s, create: /a }] }',
      'znode: /a',
    )}`,
    'onlyReadyServers',
  ),
  'a lost answer': row(
    story(
      a('at: 4s, create: /a'),
      'znode: /a, exists: false',
      '{ when: { event: proposed, since: 4s }, disconnect: [a, all] }',
    ),
    'lostAnswer',
    0,
  ),
};
