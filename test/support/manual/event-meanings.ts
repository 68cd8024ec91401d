import type { EventOf, TraceEventType } from '../../../sim/model/trace/trace-events.ts';

const EMITTERS = {
  leader: 'the leader',
  learner: 'a follower or an observer',
  client: 'a client',
  process: 'a server or a client',
  code: 'your code',
  java: 'a Java client',
  simulator: 'the simulator',
} as const;

export type Emitter = keyof typeof EMITTERS | 'server';

/** Most events come from any server, so the page names only the other emitters. */
export const emitterText = (emitter: Emitter): string =>
  emitter === 'server' ? '' : ` (${EMITTERS[emitter]})`;

type FieldMeanings<Type extends TraceEventType> = Partial<
  Record<keyof EventOf<Type> | (Type extends 'invoked' ? 'operation' | 'path' : never), string>
>;
type Meaning<Type extends TraceEventType> = readonly [Emitter, string, FieldMeanings<Type>?];

/** The meanings of fields that are the same in all events that do not describe them. */
export const COMMON_FIELDS: Readonly<Record<string, string>> = {
  port: 'the port that the connection was opened to',
  round: 'the election round',
  epoch: 'the epoch of the leader',
  peerEpoch: "the candidate's epoch",
  learner: 'the follower or observer',
  digest: 'the hash of the tree',
  lastZxid: 'the last txn that the server has',
  reason: 'why it happened',
  sessionId: 'the session, in hex',
  timeOut: 'the session timeout, in ms',
  txn: 'the type of the txn',
  standalone: 'set if the server is standalone; it has no epoch of its own',
  section: 'the name of the section',
  op: "the number of the client's operation, from 1",
  check: 'the name of the check',
  text: "the fault's entry in the timeline",
};

const FAKE_CALL = {
  method: 'such as `Mailer.send`',
  args: '',
  place: 'the line of the call',
};
const PROBE = { probe: '', why: '' };
const FAULT = { kind: '', cause: 'what triggered this' };

/**
 * For reports/manual/events.md: who emits each event, what has happened then, and what its fields mean. A meaning is
 * empty if the name and the values of the field say all.
 */
export const EVENT_MEANINGS: { readonly [Type in TraceEventType]: Meaning<Type> } = {
  state: ['server', 'The server changes its state.', { from: '', to: '' }],
  roundStarted: ['server', 'The server starts an election.'],
  voteChanged: [
    'server',
    'The server votes for itself, or for a better candidate.',
    { leader: 'the candidate', zxid: "the candidate's last txn" },
  ],
  elected: [
    'server',
    'The election has ended for this server, which now knows its leader.',
    {
      leader: 'the winner',
      zxid: "the winner's last txn",
      path: 'which votes decided; `looking`: those of a quorum without a leader',
    },
  ],
  zabState: ['server', 'The server enters a phase of Zab.', { to: '' }],
  epochFixed: ['leader', 'A quorum has connected, and the leader has chosen the new epoch.'],
  epochAcked: ['leader', 'A quorum has accepted the new epoch.'],
  syncDecision: [
    'leader',
    'The leader has decided how a learner catches up.',
    {
      mode: '',
      peerLastZxid: "the learner's last txn",
      minCommittedLog: "the first txn in the leader's memory",
      maxCommittedLog: "the last txn in the leader's memory",
      lastProcessedZxid: "the last txn in the leader's tree",
      queued: 'how many txns the learner gets',
    },
  ],
  newLeaderSent: ['leader', 'The leader has sent its history and NEWLEADER to one learner.'],
  newLeaderAcked: ['learner', "The learner has the leader's history, and has acknowledged NEWLEADER."],
  established: [
    'leader',
    'A quorum has acknowledged NEWLEADER, or a standalone server has loaded its data. From now on, the role `leader` means this server.',
  ],
  serving: ['server', 'The server begins to serve clients.'],
  servingReadOnly: ['server', 'The server has no leader, and begins to answer reads.'],
  reconfigured: [
    'server',
    'New members apply at this server.',
    { version: 'the version of the members, a zxid' },
  ],
  stoppedServing: ['server', 'The server closes the connections of its clients.'],
  snapshotInstalled: [
    'learner',
    "The learner has replaced its tree with the leader's (SNAP).",
    { zxid: 'the last txn of the snapshot' },
  ],
  truncated: ['learner', 'The learner has removed txns (TRUNC).', { zxid: 'the last txn that it keeps' }],
  learnerDropped: ['leader', 'The leader has closed its connection to a learner.'],
  protocolError: ['server', 'The server got a packet that it cannot handle.', { what: 'what was wrong' }],
  ignored: ['server', 'The server ignores a packet, as ZooKeeper does.', { what: 'the packet' }],
  proposed: ['leader', 'The leader has queued a txn for its followers.'],
  committed: ['leader', 'A quorum has acknowledged a txn.', { zxid: 'the txn' }],
  applied: [
    'server',
    'The server has applied a txn to its tree.',
    {
      cause:
        'in broadcast, in synchronization, at the start, or after the server has stopped leading or following',
    },
  ],
  digestMismatch: [
    'server',
    "The server's tree is not the one that the leader expected.",
    { zxid: 'the txn' },
  ],
  recovered: [
    'server',
    'The server has started, and has loaded its data from the disk.',
    {
      snapshotZxid: 'the snapshot that it has loaded',
      replayed: 'how many txns it has read from its log',
      acceptedEpoch: 'the epoch in the file of that name',
      currentEpoch: 'the epoch in the file of that name',
      tornRecords: 'how many log files ended with half a record',
      damagedSnapshots: 'how many newer snapshots were unreadable',
      behindHole: 'how many txns it has dropped because earlier ones are missing',
    },
  ],
  reloaded: ['server', 'The server could not write its log, and has loaded its tree from the disk again.'],
  purged: [
    'server',
    'Autopurge has deleted files.',
    {
      snapshots: 'how many snapshots',
      keptSnapshot: 'the oldest one that is left',
      logFrom: 'where the log begins now, or 0 if it was not cut',
    },
  ],
  snapshotStarted: [
    'server',
    'The server begins a snapshot in the background.',
    { zxid: 'the zxid in its name' },
  ],
  snapshotTaken: [
    'server',
    'The server has read its whole tree for a snapshot, which is not on the disk yet.',
    { zxid: 'the zxid in its name', nodes: 'the number of znodes' },
  ],
  sessionExpired: [
    'server',
    'A session was silent for its timeout. The leader decides this, or the server of a local session.',
  ],
  sessionMoved: ['leader', 'The client of a session has connected to another server.', { to: 'that server' }],
  sessionMovedRefused: ['server', 'A request came through a server that no longer owns the session.'],
  sessionStep: [
    'server',
    'Something happens to a session that has no event of its own. `touched` is only the sign of life that comes in the last tick before the expiry.',
    { step: '' },
  ],
  sessionAttached: ['server', 'A client has connected with a session.', { isNew: '' }],
  sessionRefused: ['server', 'The server has refused the session of a client.'],
  throttled: [
    'server',
    'Because of `globalOutstandingLimit`, the server stops reading from a client, or reads again.',
    { isThrottled: 'whether it stops' },
  ],
  invoked: [
    'client',
    'The application submits an operation.',
    {
      body: '',
      operation: 'the [operation](#select-a-request), as scenarios call it',
      path: 'the path of the request; `*` stands for any characters',
    },
  ],
  answered: [
    'client',
    'An operation ends, with or without a reply.',
    {
      xid: '',
      err: 'an [error](#error-codes), by code or name',
      sent: 'whether the request was sent at all',
      zxid: 'the zxid in the reply, or 0',
    },
  ],
  watchEvent: [
    'client',
    'A watch event arrives.',
    {
      eventType: '',
      path: 'the znode',
      zxid: 'the txn that caused it',
      watches: 'how many watches it fires',
    },
  ],
  keeperState: [
    'client',
    'The state of the session changes, or an attempt to connect has failed.',
    { state: '', server: 'the address, if connected' },
  ],
  delivered: ['process', 'A packet has arrived.', { from: 'the sender', packet: '' }],
  connected: ['process', 'A TCP connection is open. Both ends emit this event.', { to: 'the other end' }],
  streamOpened: ['java', 'The process has connected to another Java process.', { to: 'the other process' }],
  streamFailed: [
    'java',
    'An attempt to connect to another process has failed.',
    { to: 'the other process', reason: '' },
  ],
  streamEnded: [
    'java',
    'The other process has closed a connection, or it broke.',
    { from: 'the other process', reset: 'whether it broke' },
  ],
  bytesSent: [
    'java',
    'The process has written to another Java process.',
    { to: 'the other process', length: 'the number of bytes', hash: 'their checksum' },
  ],
  dialling: [
    'client',
    'It begins to connect. Only in runs whose code calls `new ZooKeeper`, or has several connections at once.',
    { address: 'the host and port' },
  ],
  connectFailed: [
    'process',
    'An attempt to connect has failed.',
    { address: 'the host and port', reason: '' },
  ],
  lookedUp: [
    'client',
    'A library that resolves names only once has done so. This needs `dns` or `service`.',
    { found: 'the servers whose addresses it keeps' },
  ],
  disconnected: [
    'process',
    'A TCP connection has ended.',
    { from: 'the other end', reset: 'whether it broke; otherwise the other end closed it' },
  ],
  socketFull: [
    'server',
    'A follower or observer has filled the socket buffers to its leader, so its sends block.',
    { to: 'the leader' },
  ],
  socketDrained: ['server', 'These buffers have room again.', { to: 'the leader' }],
  started: ['process', 'The process starts.', { incarnation: '1 for the first start, 2 for the next' }],
  crashed: [
    'process',
    'The process has crashed.',
    { lost: 'how many unflushed txns are gone', durableZxid: 'the last txn on its disk' },
  ],
  exited: ['server', 'ZooKeeper has ended its own process.', { code: 'the exit code' }],
  paused: ['process', 'The process is paused.'],
  resumed: ['process', 'The process continues after a pause.'],
  clockChanged: [
    'process',
    'A clock was set, or has changed its speed.',
    {
      elapsedMs: 'the time of the monotonic clock',
      wallMs: 'the time of the wall clock',
      elapsedRate: 'the speed of the monotonic clock: 1 is right, 0 is frozen',
      wallRate: 'the speed of the wall clock',
    },
  ],
  loadingData: [
    'server',
    'A server begins to load 1 MiB of data or more from its disk.',
    {
      bytes: 'the size of snapshot and txns',
      znodes: 'the number of znodes in the snapshot',
      txns: 'the number of txns that the server replays',
    },
  ],
  deadlock: [
    'server',
    "Threads of a real server wait for each other's locks.",
    { threads: 'who waits for what' },
  ],
  handshakeRefused: ['server', 'A real server or its Java client refuses TLS or SASL.', { reason: '' }],
  dataLoaded: ['server', 'The server has finished the loading that `loadingData` announced.'],
  logFlushed: ['server', 'An fsync of the log has ended.', { zxid: 'the last durable txn' }],
  logTruncated: ['server', 'The log on the disk was truncated.', { zxid: 'its last txn now' }],
  logsDeleted: ['server', 'All log files were deleted.'],
  epochWritten: ['server', 'An epoch is on the disk.', { file: '', epoch: '' }],
  snapshotWritten: [
    'server',
    'A snapshot was written.',
    { zxid: 'the zxid in its name', durable: 'whether it was flushed' },
  ],
  configurationWritten: ['server', 'The proposed or the new members are on the disk.'],
  callStruck: [
    'server',
    'A fault lets one call of a real server fail or hang.',
    {
      call: '',
      hangs: 'false if the call fails',
      method: "ZooKeeper's innermost method on the stack",
      aim: 'counts the waits for a call in this run',
    },
  ],
  writeFailed: ['server', 'A write to the disk has failed.', { write: '' }],
  dataDamaged: [
    'server',
    "A fault has changed the files on the server's disk.",
    {
      what: 'the damage',
      before: 'the last txn that a restart would have found',
      lastZxid: 'the last txn that a restart finds now',
      beforeEpoch: 'the accepted epoch before',
      epoch: 'the accepted epoch now',
      refuses: 'whether the server will refuse to start',
      hasHole: 'whether txns are missing in the middle',
    },
  ],
  fault: ['simulator', 'A fault is injected.', FAULT],
  faultEnded: ['simulator', 'A fault ends.', FAULT],
  probeFailed: ['server', 'A probe of the supervisor has failed once.', PROBE],
  killed: ['server', 'A probe has failed too often, and the supervisor kills the process.', PROBE],
  ready: ['server', 'A startup or readiness probe has made the server ready.'],
  notReady: ['server', 'The readiness probe of the server has failed too often.'],
  heldBack: ['server', 'An ordered start delays the pod of this server until earlier pods are ready.'],
  startUnfinished: ['simulator', 'The fault phase ends while an ordered start holds a pod back.'],
  rolloutEnded: ['simulator', 'All servers of a rollout are back. Each step was a `fault`.'],
  rolloutUnfinished: [
    'simulator',
    'The fault phase ends, or another rollout begins, before this rollout has finished.',
  ],
  settlingBegan: ['simulator', 'The fault phase has ended. No trigger fires any more.'],
  settlingReached: ['simulator', 'The ensemble has settled. No trigger fires any more.'],
  entered: [
    'code',
    'The code enters a critical section.',
    {
      overlapMs: 'how long two clients may be in the section together',
      isOtherThread: 'another thread or task of its process is in it',
    },
  ],
  left: ['code', 'The code leaves a critical section.'],
  tokenUsed: ['code', 'The code uses a fencing token.', { resource: '', token: '' }],
  reported: [
    'code',
    'The code calls `report` or `once`.',
    { name: 'the name of the report', value: 'its value, as JSON' },
  ],
  expected: [
    'code',
    'The code sets a deadline with `within`, `somebodyWithin` or `alwaysWithin`.',
    { name: 'the report or section that is due', withinMs: '' },
  ],
  fakeCalling: ['code', 'Java code is about to call a shared fake.', FAKE_CALL],
  fakeCalled: [
    'code',
    'A shared fake has executed a call, which has not returned to the caller yet.',
    { ...FAKE_CALL, result: 'what it returns', error: 'what it throws' },
  ],
  stretched: [
    'code',
    'The fault [`stretch`](faults.md#stretched-work) holds up the work in a section.',
    {
      stage: '`goesOn` means that the holder has made a further step afterwards',
      isExcused: 'the holder may finish this step without the lock',
    },
  ],
  stated: [
    'code',
    'The test states its intent for sections, resources and deadlines.',
    { word: '`group`, `needsNoRival`, `mayBeShort` or `testsProgress`', names: 'the pattern of their names' },
  ],
  waitAllowed: ['code', 'The code calls `mayWait`.', { path: 'the znode' }],
  rested: [
    'code',
    'What the code is waiting for has changed.',
    {
      rest: 'the code waits for a reply or timer, for a watch, for something that cannot happen, or only in callbacks',
    },
  ],
  contradicted: ['code', 'A check of your own has found a contradiction.', { because: 'its message' }],
  endChecked: ['simulator', 'A check of your own has judged the end of the run.'],
  codeEnded: ['code', "The client's function has returned or thrown, or the code has ended its process."],
};
