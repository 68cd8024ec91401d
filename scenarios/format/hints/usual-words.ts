import type { PromiseName } from '../../../sim/judge/checkers/promise-names.ts';
import type { FaultKind } from '../../../sim/model/catalogues/fault-kinds.ts';
import type { FlowMap } from '../../../sim/model/plan/text/flow.ts';

/**
 * The synonyms ("usual words") that people, ZooKeeper's clients and other tools use for Zabsim's words. A file with a
 * synonym is refused with the line to write instead, so that the format keeps one name for each thing.
 */

/** Maps each of Zabsim's words to its synonyms, which are separated by blanks. */
export type UsualWords = Readonly<Record<string, string>>;

/** Normalizes case, separators and the order of a word's parts, so that `disk_full` equals `fullDisk`. */
const spelling = (word: string): string =>
  partsOf(word)
    .toSorted((a, b) => (a < b ? -1 : 1))
    .join('');

export const partsOf = (word: string): readonly string[] =>
  word
    .replaceAll(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .split(/[\s_-]+/);

export const isAmong = (word: string, words: string): boolean =>
  words.split(' ').map(spelling).includes(spelling(word));

export const ourWord = (word: string, usual: UsualWords): string | undefined =>
  Object.entries(usual).find(
    ([ours, others]) => spelling(word) === spelling(ours) || isAmong(word, others),
  )?.[0];

export const TOP_LEVEL: UsualWords = {
  ensemble: 'cluster',
  timeline: 'faults events steps failures',
  expect: 'expectations expects assert assertions',
  release: 'version zookeeper zookeeperVersion',
  sites: 'zones regions racks datacenters dataCenters dcs',
  duration: 'runFor length',
};

export const ENSEMBLE: UsualWords = {
  servers: 'nodes hosts replicas size voters participants members',
  release: 'version zookeeper zookeeperVersion',
  readOnlyModeEnabled: 'readOnly readonly readOnlyMode readonlymode.enabled',
  localSessionsEnabled: 'localSessions',
  reconfigEnabled: 'reconfig',
};

export const CLIENT: UsualWords = {
  session: 'sessionTimeout sessionTimeoutMs timeout',
  servers: 'server nodes hosts connectString connect connectTo connectsTo connectedTo on via',
  does: 'do operations ops actions workload',
  count: 'instances replicas copies',
  canBeReadOnly: 'readOnly readonly allowReadOnly',
  start: 'from at startAt',
  java: 'main class mainClass',
  args: 'arguments',
  properties: 'systemProperties sysProps props',
  env: 'environment variables envVars',
  folder: 'dir directory workdir workingDir volume',
};

/** With these keys, a server or client names its site. */
export const SITE = 'site zone region rack datacenter dc';

export const OPERATION: UsualWords = {
  get: 'getData read',
  set: 'setData write update put',
  children: 'getChildren list ls',
  delete: 'remove rm',
  exists: 'stat',
  multi: 'transaction txn',
  data: 'value payload',
  size: 'dataSize bytes',
  times: 'count repeat',
  every: 'interval',
  until: 'to',
};

/** Users write these keys into an operation or a fault to state its expected result. */
export const EXPECTED_KEYS = 'expect expects expected expectData expectValue assert returns result equals';

export const READ: UsualWords = {
  read: 'get getData reads getChildren',
  data: 'value returns equals is sees',
  client: 'by',
};

export const ZNODE: UsualWords = {
  data: 'value equals holds',
  children: 'numChildren childCount childNames',
  owner: 'ephemeralOwner ownedBy',
  on: 'server',
  at: 'time',
};

export const WATCH_EVENT: UsualWords = {
  NodeCreated: 'znodeCreated',
  NodeDeleted: 'znodeDeleted',
  NodeDataChanged: 'dataChanged',
  NodeChildrenChanged: 'childrenChanged',
};

export const SESSION_STATE: UsualWords = {
  SyncConnected: 'connected',
  ConnectedReadOnly: 'readOnly readonly connectedreadonly',
  Disconnected: 'suspended connecting',
  Expired: 'lost',
  Closed: 'close',
  AuthFailed: 'authfailed',
};

export const SERVER_STATE: UsualWords = { LEADING: 'leader', FOLLOWING: 'follower', OBSERVING: 'observer' };

export const TARGET: UsualWords = {
  all: 'everyone everything servers allServers ensemble cluster',
  'any server': 'any random randomServer',
  'any follower': 'aFollower oneFollower randomFollower',
  followers: 'allFollowers',
  rest: 'others theRest',
  'last struck': 'oldLeader formerLeader previousLeader crashed',
  leader: 'newLeader currentLeader master primary',
};

export const TIMING: UsualWords = {
  at: 'time',
  for: 'duration down downFor downtime lasting',
  every: 'interval gap period stagger',
  times: 'repeat',
  oneWay: 'oneway asymmetric',
};

/** Synonyms for the files that `flipBit` can damage. They are recognized as the value of any key. */
export const FILES: UsualWords = { log: 'txnlog txlog txnLog transactionLog wal', snapshot: 'snap' };

/** The keys for the kind of a fault, as in `{ action: crash, target: zk1 }`, for its targets, and for its strength. */
export const KIND_KEYS = 'action fault type kind do';
export const TARGET_KEYS = `target targets on of server servers node nodes client between groups ${SITE}`;
export const AMOUNT_KEYS =
  'by to amount latency delay offset skew jump rate percent probability drop packetLoss version factor';

export interface UsualFault {
  readonly kind: FaultKind;
  readonly words: string;
  /** The parameters that the word implies. A value of the user replaces them. */
  readonly implies?: FlowMap;
}

export const ROLLING = 'rollingRestart rollingUpgrade rolling';

export const FAULTS: readonly UsualFault[] = [
  { kind: 'crash', words: 'kill stop shutdown terminate fail down crashZone zoneDown zoneOutage' },
  {
    kind: 'crash',
    words: 'powerLoss powerOff powerCut powerFailure powerOutage',
    implies: { power: 'lost' },
  },
  { kind: 'restart', words: `start recover reboot revive bounce upgrade downgrade ${ROLLING}` },
  { kind: 'pause', words: 'freeze suspend hang stall gc gcPause' },
  { kind: 'resume', words: 'unpause unfreeze' },
  { kind: 'deletePod', words: 'evict drain killPod' },
  { kind: 'slowCpu', words: 'cpu cpuStarvation overload', implies: { stage: '50ms' } },
  { kind: 'partition', words: 'split netsplit networkPartition cut cutLink block drop blackhole' },
  { kind: 'isolate', words: 'unplug cutOff offline' },
  { kind: 'heal', words: 'reconnect rejoin healPartition' },
  { kind: 'flap', words: 'flapping flaky', implies: { down: '1s', up: '1s' } },
  {
    kind: 'link',
    words: 'network latency delay lag slow slowNetwork slowLink networkDelay networkLatency',
    implies: { latency: '200ms' },
  },
  { kind: 'link', words: 'loss packetLoss lossy dropPackets', implies: { loss: '10%' } },
  { kind: 'link', words: 'bandwidth throttle', implies: { bandwidth: '1MiB/s' } },
  {
    kind: 'slowDisk',
    words: 'disk diskLatency diskDelay slowFsync fsync fsyncDelay',
    implies: { fsync: '500ms' },
  },
  { kind: 'stallDisk', words: 'diskHang freezeDisk' },
  { kind: 'fullDisk', words: 'fillDisk noSpace' },
  { kind: 'failWrites', words: 'diskError diskFailure failDisk ioError' },
  { kind: 'flipBit', words: 'corrupt corruptDisk corruptLog corruptData' },
  { kind: 'flipBit', words: 'corruptSnapshot', implies: { in: 'snapshot' } },
  { kind: 'wipe', words: 'wipeDisk wipeData loseDisk loseData diskLoss replaceDisk erase' },
  {
    kind: 'clock',
    words: 'skew clockSkew clockJump clockStep clockOffset clockShift timeJump',
    implies: { step: '10s' },
  },
  { kind: 'clock', words: 'drift clockDrift', implies: { drift: '1%' } },
  { kind: 'expire', words: 'expireSession killSession' },
];

/** Advice for keys of list entries that no single line can replace. Each text maps to the keys that get it. */
export const ADVICE: UsualWords = {
  "a client that does `{ at: 5s, reconfig: { add: 'server.4=zk4:2888:3888;2181', remove: '3' } }`, with `servers: [zk1, zk2, zk3, { name: zk4, joins: true }], reconfigEnabled: true, skipACL: true` in the ensemble":
    'addServer removeServer add remove join leave reconfig scale',
  '`create` with `ephemeral: true`; a whole recipe needs code as the client': 'lock acquire elect',
  'a limit such as `{ staleness: { atMost: 5s } }`, because reads may be stale': 'staleReads noStaleReads',
  'a list of targets such as `[zk1, zk2]`, or `minority`, or `majority`': 'count',
  '`oneWay: true`, for the direction from the first side to the second': 'direction',
  'a fault of its own for one port: `{ at: 5s, refuse: zk1, port: election, for: 10s }`': 'port ports',
  'no `at`: what is counted has `from` and `until`, and only `znode`, `server` and `read` have `at`': 'at',
  '`owner` with the name of a client in a `znode`; only a `create` has `ephemeral`': 'ephemeral',
  'the fault `deletePod`, and `dns` at the top level': 'newAddress newIp address ip',
  'no `for`, because this is over at once': 'for',
};

/** Like `ADVICE`, for keys outside the lists `timeline`, `does` and `expect`. */
export const ADVICE_ON_SETTINGS: UsualWords = {
  '`snapRetainCount: 3` and `purgeInterval: 1h` in the ensemble':
    'autopurge autopurge.purgeInterval autopurge.snapRetainCount',
  '`data: { size: 500MB }` at the top level': 'dataSize snapshotSize treeSize',
  'no such key, because only the fault `fullDisk` fills a disk': 'diskSize',
};

/** Patterns that find the subject of a guessed expectation, which users often write as a whole phrase. */
export const SUBJECTS = {
  staleness: /stale|fresh|\blag\b/,
  expiry: /expir|session/,
  leader: /leader|elect|failover/,
  latency: /latenc|\bp\d\d\b|response time/,
  outage: /outage|downtime|availab|recover|writes|reads/,
  errors: /error|fail/,
  successes: /writes|reads|succe|committed|acknowledged/,
  watch: /watch|notif/,
  znode: /exist|node|path|ephemeral/,
  recovery: /recover|availab|healthy|quorum|alive/,
};

export const PROMISED: readonly (readonly [RegExp, PromiseName])[] = [
  [/\b(lost|loss|lose|durab)/, 'nothing-committed-lost'],
  [/split brain|(one|single|two) leader/, 'one-leader-per-epoch'],
  [/lineariz/, 'linearizable-writes'],
  [/consisten|converge|in sync|caught up|catch(es)? up|same data/, 'servers-equal'],
  [/monotonic|wrong answer/, 'session-reads'],
];
