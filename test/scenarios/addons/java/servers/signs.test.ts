import { describe, expect, it } from 'vitest';
import type { TxnBody } from '../../../../../protocol/database/txn.ts';
import type { ApplyCause } from '../../../../../protocol/events.ts';
import { sessionId, sid } from '../../../../../protocol/ids.ts';
import { initialConfiguration } from '../../../../../protocol/membership.ts';
import type { Packet } from '../../../../../protocol/packets.ts';
import { DEFAULT_RELEASE } from '../../../../../protocol/release/release.ts';
import { makeZxid } from '../../../../../protocol/zxid.ts';
import { Signs } from '../../../../../scenarios/addons/java/servers/signs.ts';
import type { DiskInspection } from '../../../../../sim/judge/checkers/state/inspection.ts';
import { fromMs, micros } from '../../../../../sim/kernel/time.ts';
import { emptyDatabase } from '../../../../../sim/run/inspections/recover-aside.ts';
import { clientParty } from '../../../../../sim/model/trace/party.ts';
import type { EventOf, TraceEvent } from '../../../../../sim/model/trace/trace-events.ts';
import { libraryPlan } from '../../../../support/scenarios/library-plan.ts';
import { createTxn } from '../../../../support/sim/trace-builder.ts';

const PLAN = { ...libraryPlan('ZABSIM-27'), release: '3.9.4' };
const z = (counter: number) => makeZxid(1, counter);
const txn = (counter: number, body: TxnBody = createTxn('/a', 1)) => ({
  zxid: z(counter),
  sessionId: sessionId('0x1'),
  cxid: counter,
  time: 0,
  body,
});

const proposed = (counter: number, body?: TxnBody): TraceEvent => ({
  type: 'proposed',
  epoch: 1,
  txn: txn(counter, body),
});
const applied = (counter: number, cause: ApplyCause = 'commit', body?: TxnBody): TraceEvent => ({
  type: 'applied',
  txn: txn(counter, body),
  digest: 0,
  cause,
});
const at = (
  type: 'digestMismatch' | 'logFlushed' | 'logTruncated' | 'snapshotInstalled' | 'truncated',
  counter: number,
): TraceEvent => ({
  type,
  zxid: z(counter),
});
const taken = (counter: number): TraceEvent => ({ type: 'snapshotTaken', zxid: z(counter), nodes: 1 });
const committed = (counter: number): TraceEvent => ({
  type: 'committed',
  epoch: 1,
  zxid: z(counter),
  acks: [1, 2].map(sid),
});
const error = (what = ''): TraceEvent => ({ type: 'protocolError', what });
const holeBefore = (counter: number) => error(`cached out of order: 0x10000000${counter} is not the next`);
const connected = (...connecting: number[]): TraceEvent => ({
  type: 'epochFixed',
  epoch: 2,
  connecting: connecting.map(sid),
});
const recovered = (snapshot: number, last: number): EventOf<'recovered'> => ({
  type: 'recovered',
  snapshotZxid: z(snapshot),
  lastZxid: z(last),
  replayed: last - snapshot,
  acceptedEpoch: 1,
  currentEpoch: 1,
  tornRecords: 0,
  damagedSnapshots: 0,
  behindHole: 0,
});
const syncFrom = (counter: number, mode: 'DIFF' | 'TRUNC' = 'DIFF'): TraceEvent => ({
  type: 'syncDecision',
  learner: sid(1),
  mode,
  peerLastZxid: z(counter),
  minCommittedLog: z(8),
  maxCommittedLog: z(9),
  lastProcessedZxid: z(9),
  queued: 2,
});
const movedTo = (from: number): TraceEvent => ({
  type: 'delivered',
  from,
  connection: 1,
  packet: { type: 'REVALIDATE', sessionId: sessionId('0x1'), timeOut: 1 },
});

const OLD_REQUEST: TraceEvent = {
  type: 'delivered',
  from: 2,
  connection: 1,
  packet: {
    type: 'REQUEST',
    sessionId: sessionId('0x1'),
    cxid: 1,
    body: { op: 'closeSession' },
    authInfo: [],
  },
};
const ONLY_FROM_LOG = { ...syncFrom(4), minCommittedLog: 0, maxCommittedLog: 0 } as TraceEvent;
const CUT = [proposed(10), syncFrom(10, 'TRUNC')];
const STOPPED: TraceEvent = { type: 'stoppedServing', reason: '' };
const NEW_ROLE: TraceEvent = { type: 'state', from: 'LOOKING', to: 'FOLLOWING', reason: '' };
const SYNCHRONIZING: TraceEvent = { type: 'zabState', to: 'SYNCHRONIZATION' };
const SERVING: TraceEvent = { type: 'serving', epoch: 1, lastZxid: z(1), digest: 0 };
const ACKED: TraceEvent = { type: 'newLeaderAcked', epoch: 1 };
const EPOCH_ACKED: TraceEvent = { type: 'epochAcked', epoch: 2, acks: [1, 2].map(sid) };
const MEMBERS = initialConfiguration(PLAN.ensemble);
const RECONFIGURING: TraceEvent = { type: 'configurationWritten', current: MEMBERS, next: MEMBERS };
const SNAP = at('snapshotInstalled', 5);
const SET_ROOT = proposed(1, { type: 'setData', path: '/', data: null, version: 1 });
/** Txn 2 stays in the tree, but not in the log. */
const LOST_WRITE: readonly TraceEvent[] = [
  at('logFlushed', 1),
  applied(2),
  { type: 'writeFailed', write: 'log' },
  NEW_ROLE,
];
const refilled = (child: string) => [
  applied(2, 'replay', { type: 'delete', path: '/p' }),
  applied(3, 'replay', createTxn('/p', 1)),
  applied(4, 'replay', createTxn(child, 1)),
  recovered(1, 4),
];
const UNSYNCED = [...LOST_WRITE, at('logFlushed', 2), proposed(3), at('logFlushed', 4)];
const APPLIED_LATE = [STOPPED, applied(1, 'fastForward'), applied(1)];

const FORWARDED = {
  type: 'delivered',
  from: 1,
  packet: { type: 'REQUEST', sessionId: '0x1', cxid: 2 },
} as TraceEvent;
const NEW_ACL: TxnBody = { type: 'setACL', path: '/a', acl: [], version: 1 };
const REPLAYED_ACL = [applied(2, 'replay', NEW_ACL), recovered(1, 2)];
const syncedWithAcl = (type: 'SNAP' | 'DIFF') =>
  [
    { type: 'delivered', from: 2, packet: { type } },
    { type: 'delivered', from: 2, packet: { type: 'PROPOSAL', txn: txn(2, NEW_ACL) } },
    SERVING,
  ] as TraceEvent[];
const REPLAYED = [applied(3, 'replay'), recovered(2, 3)];
const setAcl = (path: string) => proposed(1, { type: 'setACL', path, acl: [], version: 1 });
/** The party is its own client here, whose request becomes txn 2. */
const deleting = (path: string) =>
  [
    { type: 'delivered', from: 1, packet: { type: 'connectRequest' } },
    { type: 'delivered', from: 1, packet: { type: 'connectResponse', sessionId: '0x1' } },
    { type: 'delivered', from: 1, packet: { type: 'request', xid: 2, body: { op: 'delete', path } } },
    proposed(2),
  ] as TraceEvent[];
const DELETE = deleting('/p/c');
const LONG_CLOSE = proposed(1, { type: 'closeSession', paths: ['/a'.repeat(2 ** 20)] });
const DEPOSED: TraceEvent = { ...NEW_ROLE, from: 'LEADING', to: 'LOOKING' };
const FLIPPED = { type: 'dataDamaged', what: 'flipBit log' } as TraceEvent;
const JOINING = [SERVING, { type: 'delivered', from: 1, packet: { type: 'ACKEPOCH' } } as TraceEvent];
const DROPPED: TraceEvent = {
  type: 'learnerDropped',
  learner: sid(1),
  reason: 'its LearnerHandler has ended',
};
const OBSERVING: TraceEvent = { ...NEW_ROLE, to: 'OBSERVING' };
const FUZZY = [applied(3), taken(1), recovered(1, 2)];
const ROOT_QUOTA = proposed(1, createTxn('/zookeeper/quota/zookeeper_limits', 1));

const WRONG_TREE = 'p/digests-differ';
const refused = (reason: string): string => `p/refused-to-start(reason=${reason})`;
const HOLE = refused('Committed proposal cached out of order');

/** All events are those of server 1 at 1 s. */
function defectsOf(events: readonly TraceEvent[], shape: string, atMs = 1000, plan = PLAN) {
  const signs = new Signs(plan);
  for (const event of events) signs.onEvent(fromMs(1000), 1, event);
  return signs.defectsOf({ shape, atMs });
}

type Case = readonly [issue: string, bug: string, shape: string, ofDefect: TraceEvent[], ofBug: TraceEvent[]];

// prettier-ignore
const CASES: readonly Case[] = [
  ['ZABSIM-31', 'a txn that a running role applies twice', WRONG_TREE,
    APPLIED_LATE, [applied(1), applied(1)]],
  ['ZABSIM-31', 'a txn that is delivered twice after a role has ended', WRONG_TREE,
    APPLIED_LATE, [STOPPED, applied(1), applied(1)]],
  ['ZABSIM-31', 'a txn of a DIFF that the next role applies again', 'p/delivered-uncommitted',
    [STOPPED, applied(1, 'fastForward'), SERVING, applied(1)],
    [STOPPED, applied(1, 'syncCommit'), SERVING, applied(1)]],
  ['ZABSIM-31', 'a hole while the server serves', HOLE,
    [applied(1), STOPPED, holeBefore(2)], [applied(1), holeBefore(2)]],
  ['ZABSIM-33', 'a wrong TRUNC to a txn of the log', WRONG_TREE,
    [SNAP, recovered(5, 6), at('truncated', 5)], [recovered(5, 6), at('truncated', 5)]],
  ['ZABSIM-33', 'a TRUNC that keeps two txns', WRONG_TREE,
    [recovered(0, 1), at('truncated', 0)], [SNAP, recovered(5, 7), at('truncated', 5)]],
  ['ZABSIM-33', 'an early ACK of another txn than the kept one', 'p/too-few-disks',
    [recovered(0, 1), at('truncated', 0), committed(1)], [recovered(0, 1), at('truncated', 0), committed(2)]],
  ['ZOOKEEPER-4837', 'a wrong TRUNC without a later snapshot', WRONG_TREE,
    [recovered(6, 6), at('truncated', 5)], [recovered(4, 6), at('truncated', 5)]],
  ['ZABSIM-7', 'a wrong TRUNC with a fuzzy snapshot that ends before it', WRONG_TREE,
    [applied(6), taken(4), recovered(4, 5), at('truncated', 5)],
    [applied(5), taken(4), applied(6), recovered(4, 5), at('truncated', 5)]],
  ['ZABSIM-4', 'a hole at another place', HOLE,
    [...LOST_WRITE, holeBefore(3)], [...LOST_WRITE, holeBefore(7)]],
  ['ZABSIM-4', 'a wrong tree from a snapshot behind the hole', WRONG_TREE,
    [...LOST_WRITE, recovered(0, 3)], [...LOST_WRITE, recovered(2, 3)]],
  ['ZABSIM-4', 'a commit of what that server has logged', 'p/too-few-disks',
    [...LOST_WRITE, committed(2)], [...LOST_WRITE, committed(1)]],
  ['ZABSIM-30', 'an early ACK with a healthy log', 'p/too-few-disks',
    [...LOST_WRITE, committed(3)], [NEW_ROLE, committed(3)]],
  ['ZABSIM-30', 'a wrong tree although the txn without a sync was replayed', WRONG_TREE,
    [...UNSYNCED, recovered(2, 4)], [...UNSYNCED, applied(3, 'replay'), recovered(2, 4)]],
  ['ZABSIM-30', 'a replay that skips a txn behind the next sync', WRONG_TREE,
    [...UNSYNCED, recovered(2, 6)], [...UNSYNCED, applied(5), recovered(3, 6)]],
  ['ZABSIM-30', 'a log without a header after a later sync', refused('log.# has invalid magic number # != #'),
    [...LOST_WRITE, error()], [...LOST_WRITE, at('logFlushed', 3), error()]],
  ['ZABSIM-13', 'a wrong replay of a child that came after the snapshot', WRONG_TREE,
    [applied(4), taken(1), ...refilled('/p/c')], [applied(3), taken(1), ...refilled('/p/c')]],
  ['ZABSIM-13', 'a wrong replay of the child of another parent', WRONG_TREE,
    [applied(4), taken(1), ...refilled('/p/c')], [applied(4), taken(1), ...refilled('/q/c')]],
  ['ZOOKEEPER-2846', 'a wrong DIFF that begins behind the hole', WRONG_TREE,
    [SNAP, syncFrom(4)], [SNAP, syncFrom(5)]],
  ['ZOOKEEPER-2846', 'a wrong DIFF from a log without a hole', WRONG_TREE,
    [SNAP, ONLY_FROM_LOG], [ONLY_FROM_LOG]],
  ['ZABSIM-1', 'a TRUNC that also removes applied txns', 'p/lost-in-truncation',
    [...CUT, at('logTruncated', 9)], [...CUT, at('logTruncated', 8)]],
  ['ZABSIM-1', 'an early ACK of a later txn', 'p/too-few-disks',
    [...CUT, committed(10)], [...CUT, committed(11)]],
  ['ZABSIM-5', 'an old request from a server that does not own the session', 'p/requests-reordered',
    [proposed(2), OLD_REQUEST, movedTo(2), proposed(1)], [proposed(2), OLD_REQUEST, movedTo(3), proposed(1)]],
  ['ZABSIM-8', 'requests that one server has reordered', 'p/requests-reordered',
    [proposed(2), movedTo(2), OLD_REQUEST, proposed(1)], [movedTo(2), proposed(2), OLD_REQUEST, proposed(1)]],
  ['ZABSIM-17', 'a leader without a quorum of the old members', 'p/leader-without-quorum(step=connect)',
    [RECONFIGURING, connected(1, 2)], [RECONFIGURING, connected(1)]],
  ['ZABSIM-37', 'wrong epochs without a failed write', 'p/current-above-accepted',
    [{ type: 'writeFailed', write: 'epoch' }, EPOCH_ACKED], [EPOCH_ACKED]],
  ['ZABSIM-27', 'a wrong digest after the change of the root was applied', 'p/txn-has-wrong-digest',
    [SET_ROOT, proposed(2)], [SET_ROOT, applied(1), proposed(2)]],
  ['ZABSIM-12', 'its message without a quota for the root', refused('IllegalArgumentException: Invalid path:'),
    [ROOT_QUOTA], [proposed(1)]],
  ['ZABSIM-12', 'servers that have ended with another error', 'p/no-write',
    [ROOT_QUOTA, error('Invalid path: ')], [ROOT_QUOTA, error('Invalid path: /a')]],
  ['ZABSIM-12', 'servers that have ended without such a quota', 'p/no-write',
    [ROOT_QUOTA, error('Invalid path: ')], [proposed(1), error('Invalid path: ')]],
  ['ZABSIM-31', 'a wrong digest that begins at another txn', 'p/txn-has-wrong-digest',
    [...APPLIED_LATE, at('digestMismatch', 1)], [...APPLIED_LATE, at('digestMismatch', 2)]],
  ['ZABSIM-42', 'the replay of an abandoned txn without a failed write', WRONG_TREE,
    [proposed(3), ...LOST_WRITE, ...REPLAYED], [proposed(3), NEW_ROLE, ...REPLAYED]],
  ['ZABSIM-42', 'a wrong replay of a txn that the server has got again', WRONG_TREE,
    [proposed(3), ...LOST_WRITE, ...REPLAYED], [proposed(3), ...LOST_WRITE, proposed(3), ...REPLAYED]],
  ['ZABSIM-11', 'a forbidden write after the ACL was applied', 'p/wrong-txn(expected=NOAUTH)',
    [setAcl('/p'), ...DELETE], [setAcl('/p'), applied(1), ...DELETE]],
  ['ZABSIM-11', 'a forbidden write while another ACL changes', 'p/wrong-txn(expected=NOAUTH)',
    [setAcl('/p'), ...DELETE], [setAcl('/q'), ...DELETE]],
  ['ZABSIM-40', 'a follower that serves a fuzzy tree', WRONG_TREE,
    [...FUZZY, OBSERVING, SERVING], [...FUZZY, NEW_ROLE, SERVING]],
  ['ZABSIM-40', 'a wrong tree of an observer that has applied all of its snapshot', WRONG_TREE,
    [...FUZZY, OBSERVING, SERVING], [...FUZZY, OBSERVING, applied(3), SERVING]],
  ['ZOOKEEPER-4306', 'its message without a long txn', refused('Unreasonable length = #'),
    [LONG_CLOSE], [proposed(1, { type: 'closeSession', paths: ['/a'] })]],
  ['ZOOKEEPER-4306', 'a deposed leader that stays away without such a txn in its log', 'p/not-serving(up)',
    [LONG_CLOSE, at('logFlushed', 1), DEPOSED], [LONG_CLOSE, DEPOSED]],
  ['ZABSIM-43', 'a LearnerHandler that ends with a healthy log', 'p/not-serving(up)',
    [FLIPPED, ...JOINING, DROPPED], [...JOINING, DROPPED]],
  ['ZABSIM-43', 'a LearnerHandler that ends after it has read the log', 'p/not-serving(up)',
    [FLIPPED, ...JOINING, DROPPED], [FLIPPED, ...JOINING, syncFrom(9), DROPPED]],
  ['ZOOKEEPER-4306', 'a standstill although that leader has voted again', 'p/no-write',
    [LONG_CLOSE, at('logFlushed', 1), applied(1), DEPOSED],
    [LONG_CLOSE, at('logFlushed', 1), DEPOSED, { type: 'roundStarted', round: 2 }]],
  ['ZABSIM-31', 'an impossible txn from a tree to which nothing was applied late', 'p/impossible-txn',
    APPLIED_LATE, [STOPPED, applied(1, 'fastForward')]],
  ['ZOOKEEPER-1653', 'its message after a whole synchronization', refused('#, is older than the last zxid'),
    [SYNCHRONIZING, error()], [SYNCHRONIZING, ACKED, error()]],
  ['ZOOKEEPER-4689', 'its message without a snapshot', refused('Failed to fetch acls for #'),
    [SNAP, error()], [error()]],
  ...[
    'p/serves-other-state(state=acl-lost)',
    'p/serves-other-state(state=znode-acl)',
    'p/impossible-error(answer=MARSHALLINGERROR)',
    'p/wrong-txn(difference=other-txn(seen=NOAUTH))',
    'p/wrong-read(difference=read-permitted)',
    'p/wrong-read(difference=other-acl)',
  ].map((shape): Case => ['ZOOKEEPER-4689', `${shape} after a snapshot during which no ACL was set`, shape,
    [applied(2), taken(1), ...REPLAYED_ACL], [applied(1), taken(1), ...REPLAYED_ACL]]),
  ['ZABSIM-57', 'an old request that a learner has got in its present role', 'p/requests-reordered',
    [...deleting('/a').slice(0, 3), NEW_ROLE, FORWARDED], [NEW_ROLE, ...deleting('/a').slice(0, 3), FORWARDED]],
  ['ZOOKEEPER-4689', 'a lost ACL after a DIFF', 'p/serves-other-state(state=acl-lost)',
    syncedWithAcl('SNAP'), syncedWithAcl('DIFF')],
];

const got = (type: string, fields: object = {}, from = 2) =>
  ({ type: 'delivered', from, packet: { type, ...fields } }) as TraceEvent;
const proposal = (counter: number) => got('PROPOSAL', { txn: txn(counter) });
const wrote = (file: 'acceptedEpoch' | 'currentEpoch'): TraceEvent => ({
  type: 'epochWritten',
  file,
  epoch: 2,
});
const lostEpoch = (file: 'acceptedEpoch' | 'currentEpoch'): TraceEvent[] => [
  { type: 'writeFailed', write: 'epoch' },
  wrote(file),
];
const saved = (durable: boolean): TraceEvent => ({ type: 'snapshotWritten', zxid: z(5), durable });
const LOG_FAILS: TraceEvent = { type: 'writeFailed', write: 'log' };
const CRASH: TraceEvent = { type: 'crashed', lost: 1, durableZxid: z(1) };
const EXIT: TraceEvent = { type: 'exited', code: 1, reason: '' };
const ROLL: TraceEvent = { type: 'snapshotStarted', zxid: z(1) };
const FLUSH = at('logFlushed', 1);
const DIFF = [proposal(5), got('NEWLEADER')];
const ESTABLISHED: TraceEvent = { type: 'established', epoch: 2, acks: [sid(1)], lastZxid: z(5), digest: 0 };
const READ_ONLY = { type: 'servingReadOnly' } as TraceEvent;
const OWN_SESSION = applied(1, 'commit', { type: 'createSession', timeOut: 1 });
const sentTwice = (counter: number) => [
  syncFrom(7),
  proposal(counter),
  proposal(counter),
  applied(counter),
  applied(counter),
];
const ack = (counter: number): TraceEvent => ({
  type: 'delivered',
  from: 1,
  connection: 1,
  packet: { type: 'ACK', zxid: z(counter) },
});
const ELECTED = [NEW_ROLE, EPOCH_ACKED, syncFrom(9, 'TRUNC')];
const EARLY_EPOCH = [syncFrom(7), proposal(9), got('NEWLEADER'), wrote('currentEpoch')];
const STRAY = [proposal(3), proposal(4), STOPPED, at('logFlushed', 4), NEW_ROLE];
const NO_DISKS = 'p/too-few-disks(newLeader)';

// prettier-ignore
const OLD_CASES: readonly (readonly [release: string, ...Case])[] = [
  ['3.4.13', 'ZABSIM-36', 'a txn that came once and is applied twice', 'p/delivered-uncommitted',
    sentTwice(9), [syncFrom(7), proposal(9), applied(9), applied(9)]],
  ['3.4.13', 'ZABSIM-36', 'a leader that sends another txn twice', WRONG_TREE, sentTwice(9), sentTwice(8)],
  ['3.4.13', 'ZOOKEEPER-1628', 'the answer for another forbidden character', 'p/unexplained-answer',
    deleting('/a\u001f'), deleting('/a\u001e')],
  ['3.4.13', 'ZOOKEEPER-3911', 'a history that the learner has never got', NO_DISKS,
    [...DIFF, ESTABLISHED], [got('NEWLEADER'), ESTABLISHED]],
  ['3.6.4', 'ZOOKEEPER-4646', 'too few disks although the DIFF is synced', NO_DISKS,
    [...DIFF, ESTABLISHED], [...DIFF, at('logFlushed', 5), ESTABLISHED]],
  ['3.4.13', 'ZOOKEEPER-2872', 'too few disks although the SNAP is synced', NO_DISKS,
    [SNAP, saved(false), ESTABLISHED], [SNAP, saved(true), ESTABLISHED]],
  ['3.6.4', 'ZOOKEEPER-4643', 'the loss of a DIFF that was synced', 'p/lost-in-truncation',
    [...EARLY_EPOCH, recovered(1, 7), ...ELECTED], [...EARLY_EPOCH, at('logFlushed', 9), recovered(1, 7), ...ELECTED]],
  ['3.6.4', 'ZABSIM-10', 'an election that ignores a better vote', 'p/leader-lacks-txn',
    [...DIFF, ACKED, at('logFlushed', 5), ...ELECTED], [...DIFF, ACKED, at('logFlushed', 5), applied(5), ...ELECTED]],
  ['3.6.4', 'ZOOKEEPER-4712', 'a vote without txns that were flushed during the role', 'p/leader-lacks-txn',
    [SERVING, LOG_FAILS, STOPPED, at('logFlushed', 5), ...ELECTED], [SERVING, LOG_FAILS, at('logFlushed', 5), STOPPED, ...ELECTED]],
  ['3.6.4', 'ZABSIM-10', 'a wrong replay of a DIFF that was applied', WRONG_TREE,
    [proposal(3), ACKED, NEW_ROLE, ...REPLAYED], [proposal(3), ACKED, applied(3), NEW_ROLE, ...REPLAYED]],
  ['3.6.4', 'ZOOKEEPER-4712', 'a wrong replay of a txn that is in the log once', WRONG_TREE,
    [...STRAY, proposal(3), applied(3, 'replay'), ...REPLAYED], [...STRAY, proposal(3), ...REPLAYED]],
  ['3.6.4', 'ZOOKEEPER-4712', 'a vote without the end of a log that is in order', 'p/leader-lacks-txn',
    [...STRAY, at('logFlushed', 3), ...ELECTED], [...STRAY, ...ELECTED]],
  ['3.6.4', 'ZOOKEEPER-3863', 'a session that nobody has proposed after the end of a role', 'p/applied-unproposed',
    [STOPPED, applied(5, 'fastForward'), READ_ONLY, OWN_SESSION], [STOPPED, applied(5, 'fastForward'), OWN_SESSION]],
  ['3.6.4', 'ZOOKEEPER-4685', 'the ACK of a txn that was not sent', 'p/r(reason=and not of NEWLEADER)',
    [...DIFF, ack(5), error()], [...DIFF, ack(6), ack(5), error()]],
  ['3.6.4', 'ZOOKEEPER-3863', 'a read-only server that creates a znode', 'p/applied-unproposed',
    [READ_ONLY, OWN_SESSION], [READ_ONLY, applied(1)]],
  ['3.6.4', 'ZOOKEEPER-3863', 'a follower that makes up a session', 'p/applied-unproposed',
    [READ_ONLY, OWN_SESSION], [READ_ONLY, NEW_ROLE, OWN_SESSION]],
  ['3.6.4', 'ZOOKEEPER-2332', 'a torn record in a file with a header', refused('EOFException'),
    [FLUSH, ROLL, FLUSH, proposal(2), CRASH, EXIT], [ROLL, FLUSH, FLUSH, proposal(2), CRASH, EXIT]],
  ['3.6.4', 'ZOOKEEPER-2332', 'its message after a later sync', refused('EOFException'),
    [FLUSH, LOG_FAILS, EXIT], [LOG_FAILS, FLUSH, EXIT]],
  ['3.4.13', 'ZOOKEEPER-2307', 'wrong epochs after a second write', 'p/current-above-accepted',
    [{ type: 'writeFailed', write: 'epoch' }, DEPOSED, wrote('currentEpoch')],
    [{ type: 'writeFailed', write: 'epoch' }, DEPOSED, wrote('acceptedEpoch'), wrote('currentEpoch')]],
  ['3.6.4', 'ZOOKEEPER-2332', 'its message after the crash of an idle server', refused('EOFException'),
    [proposal(2), CRASH, EXIT], [CRASH, EXIT]],
  ['3.6.4', 'ZOOKEEPER-2332', 'a server that stays away although it has read its log', 'p/no-write',
    [LOG_FAILS, DEPOSED], [LOG_FAILS, DEPOSED, recovered(1, 1)]],
  ['3.7.2', 'ZOOKEEPER-4311', 'an epoch that falls after a later write', 'p/epoch-fell(use=currentEpochAtStart)',
    [...lostEpoch('currentEpoch'), recovered(1, 1)],
    [...lostEpoch('currentEpoch'), wrote('currentEpoch'), recovered(1, 1)]],
  ['3.7.2', 'ZOOKEEPER-4311', 'a wrong acceptedEpoch that was written', refused('is less than the current epoch'),
    [...lostEpoch('acceptedEpoch'), EPOCH_ACKED, EXIT], [...lostEpoch('currentEpoch'), EXIT]],
  ['3.7.2', 'ZOOKEEPER-4311', 'a wrong currentEpoch that was written', refused('is older than the last zxid'),
    [...lostEpoch('currentEpoch'), EXIT], [...lostEpoch('acceptedEpoch'), EXIT]],
];

describe('the sign of a defect', () => {
  it.each(OLD_CASES)('of %s explains %s, but not %s', (release, issue, _, shape, ofDefect, ofBug) => {
    expect(defectsOf(ofDefect, shape, 1000, { ...PLAN, release })).toEqual([issue]);
    expect(defectsOf(ofBug, shape, 1000, { ...PLAN, release })).toEqual([]);
    expect(defectsOf(ofDefect, shape)).toEqual([]);
  });

  it.each(CASES)('explains %s, but not %s', (issue, _, shape, ofDefect, ofBug) => {
    expect(defectsOf(ofDefect, shape)).toEqual([issue]);
    expect(defectsOf(ofBug, shape)).toEqual([]);
  });

  it('explains no earlier failure, and none that its defect cannot cause', () => {
    for (const [, , shape, events] of CASES)
      expect([...defectsOf(events, shape, 999), ...defectsOf(events, 'p/two-leaders')]).toEqual([]);
  });

  it('of ZOOKEEPER-4689 explains no difference but that of an ACL', () => {
    const events = [applied(2), taken(1), ...REPLAYED_ACL];
    expect(defectsOf(events, 'p/serves-other-state(state=znode-data)')).toEqual([]);
  });

  it('explains a later failure only if the damage lasts', () => {
    expect(defectsOf(APPLIED_LATE, WRONG_TREE, 2000)).toEqual(['ZABSIM-31']);
    expect(defectsOf([...LOST_WRITE, holeBefore(3)], HOLE, 2000)).toEqual([]);
  });

  it('explains an ensemble that cannot write only with a snapSizeLimit of 0', () => {
    const plan = { ...PLAN, ensemble: { ...PLAN.ensemble, snapSizeLimit: 0 } };
    expect(defectsOf([proposed(1)], 'p/no-write', 2000, plan)).toEqual(['ZABSIM-28']);
    expect(defectsOf([SERVING], 'p/no-write', 2000, plan)).toEqual(['ZABSIM-28']);
    expect(defectsOf([SERVING, at('logFlushed', 1)], 'p/no-write', 2000, plan)).toEqual([]);
    expect(defectsOf([proposed(1)], 'p/no-write', 2000)).toEqual([]);
  });

  it('explains the expiry only of a session whose creation is in a hole that was loaded', () => {
    const created: TraceEvent = {
      type: 'applied',
      txn: txn(2, { type: 'createSession', timeOut: 1 }),
      digest: 0,
      cause: 'syncCommit',
    };
    const after = (snapshot: number, id: string) =>
      defectsOf(
        [
          created,
          ...LOST_WRITE,
          recovered(snapshot, 5),
          { type: 'sessionRefused', sessionId: sessionId(id), reason: 'expired' },
        ],
        'p/false-expiry',
      );
    expect([after(0, '0x1'), after(0, '0x2'), after(3, '0x1')]).toEqual([['ZABSIM-4'], [], []]);
  });

  it('explains a hole after a failed write only up to the next sync', () => {
    const before = (counter: number) =>
      defectsOf([...LOST_WRITE, at('logFlushed', 6), at('logFlushed', 9), holeBefore(counter)], HOLE);
    expect([before(6), before(8)]).toEqual([['ZABSIM-30'], []]);
  });

  it('explains a log that is not replayed only after a loss of power just after a roll', () => {
    const roll: TraceEvent = { type: 'snapshotStarted', zxid: z(1) };
    const crash = (lost: number): TraceEvent => ({ type: 'crashed', lost, durableZxid: z(2) });
    const after = (...events: TraceEvent[]) => defectsOf([...events, recovered(5, 5)], 'p/lost-in-recovery');
    expect(after(roll, crash(1))).toEqual(['ZABSIM-39']);
    expect([after(roll, crash(0)), after(roll, at('logFlushed', 2), crash(1))]).toEqual([[], []]);
  });

  it('explains a refused learner only if its members were applied before their commit', () => {
    const joins: readonly TraceEvent[] = [
      { type: 'newLeaderAcked', epoch: 1 },
      { type: 'reconfigured', version: z(2), voters: [], observers: [] },
      {
        type: 'delivered',
        from: 2,
        connection: 1,
        packet: { type: 'FOLLOWERINFO', zxid: z(0), sid: sid(2), configVersion: z(2) },
      },
    ];
    const after = (...events: TraceEvent[]) => defectsOf([...events, ...joins], 'p/not-serving(up)');
    expect([after(proposed(2)), after(proposed(2), applied(2))]).toEqual([['ZABSIM-14'], []]);
  });

  it('explains a skipped request only if it has reached a learner with local sessions before its session', () => {
    const [client, creation] = [clientParty(0), { type: 'createSession', timeOut: 1 } as const];
    const after = (localSessionsEnabled: boolean, ...events: TraceEvent[]) => {
      const signs = new Signs({ ...PLAN, ensemble: { ...PLAN.ensemble, localSessionsEnabled } });
      const deliver = (from: number, to: number, packet: object): void =>
        signs.onEvent(micros(0), to, { type: 'delivered', from, connection: 1, packet } as TraceEvent);
      for (const event of [proposed(2, creation), ...events]) signs.onEvent(micros(0), 1, event);
      deliver(client, 1, { type: 'connectRequest', sessionId: sessionId('0x1') });
      deliver(client, 1, { type: 'request' });
      deliver(1, client, { type: 'reply' });
      return signs.defectsOf({ shape: 'p/request-skipped', atMs: 0 });
    };
    expect(after(true, NEW_ROLE)).toEqual(['ZABSIM-41']);
    expect(after(true, NEW_ROLE, applied(2))).toEqual([]);
    expect(after(true, { ...NEW_ROLE, to: 'LEADING' })).toEqual([]);
    expect(after(false, NEW_ROLE)).toEqual([]);
  });

  it('explains a NullPointerException only if NEWLEADER lies between a proposal and its early COMMIT', () => {
    const after = (types: string) => {
      const packets = types
        .split(' ')
        .map((type) => (type === 'PROPOSAL' ? { type, txn: txn(1) } : { type, zxid: z(1) }));
      const events = packets.map((packet) => ({ type: 'delivered', from: 2, packet }) as TraceEvent);
      return defectsOf([...events, ACKED, error()], 'p/r(reason=NullPointerException)', 1000, {
        ...PLAN,
        release: '3.7.2',
      });
    };
    expect(after('PROPOSAL NEWLEADER COMMIT')).toEqual(['ZOOKEEPER-4394']);
    const misses = [
      'PROPOSAL COMMIT NEWLEADER',
      'NEWLEADER PROPOSAL COMMIT',
      'PROPOSAL NEWLEADER UPTODATE COMMIT',
    ];
    expect(misses.flatMap(after)).toEqual([]);
  });

  it('does not explain a commit that its own server applies twice', () => {
    expect(defectsOf([...APPLIED_LATE, applied(2)], WRONG_TREE)).toEqual(['ZABSIM-31']);
    expect(defectsOf([...APPLIED_LATE, applied(2), applied(2)], WRONG_TREE)).toEqual([]);
  });

  it('explains too few ACKs on 3.4 only if that of a joining server makes up the number', () => {
    const servers = PLAN.ensemble.servers.flatMap((one) =>
      one.sid === 1 ? [one, { ...one, sid: sid(4), joins: true as const }] : [one],
    );
    const plan = { ...PLAN, release: '3.4.13', ensemble: { ...PLAN.ensemble, servers } };
    const from = (...acks: number[]) =>
      defectsOf([{ ...committed(1), acks: acks.map(sid) } as TraceEvent], 'p/too-few-acks', 1000, plan);
    expect([from(1, 4), from(4), from(1, 2)]).toEqual([['ZABSIM-44'], [], []]);
  });

  it.each([
    [{ joins: true }, '3.9.4', 2, false, ['ZABSIM-45']],
    [{ joins: true }, '3.9.4', 0, false, []],
    [{ joins: true }, '3.9.4', 2, true, []],
    [{ learnerType: 'OBSERVER' }, '3.9.3', 2, false, ['ZOOKEEPER-4886']],
    [{ learnerType: 'OBSERVER' }, '3.9.4', 2, false, []],
    [{}, '3.9.3', 2, false, []],
  ] as const)(
    'explains why server 1 with %j on %s does not serve after a login to server %i, and an election: %s',
    (spec, release, peer, hasElected, defects) => {
      const servers = PLAN.ensemble.servers.map((server) =>
        server.sid === 1 ? { ...server, ...spec } : server,
      );
      const signs = new Signs({ ...PLAN, release, ensemble: { ...PLAN.ensemble, servers } });
      const packet = { type: 'handshake', protocol: 'sasl', length: 8 } as const;
      const vote = { leader: sid(2), round: 1, zxid: z(0), peerEpoch: 0, path: 'looking' } as const;
      signs.onEvent(micros(0), 1, { type: 'roundStarted', round: 1 });
      signs.onEvent(micros(0), peer, { type: 'delivered', from: 1, connection: 1, packet });
      if (hasElected) signs.onEvent(micros(0), 1, { type: 'elected', ...vote });
      expect(signs.defectsOf({ shape: 'servers-equal/not-serving(up)', atMs: 1000 })).toEqual(defects);
    },
  );

  it.each([
    ['FOLLOWING', [5], ['ZABSIM-46']],
    ['FOLLOWING', [6, 5], []],
    ['FOLLOWING', [], []],
    ['LEADING', [5], []],
  ] as const)(
    'explains the last txn of a synchronization that is applied again, from a %s server with INFORMs %j: %j',
    (to, sent, defects) => {
      const signs = new Signs(PLAN);
      const got = (packet: Packet): TraceEvent => ({ type: 'delivered', from: 2, connection: 1, packet });
      const informs = sent.map((counter) => got({ type: 'INFORM', txn: txn(counter) }));
      signs.onEvent(micros(0), 2, { type: 'state', from: 'LOOKING', to, reason: '' });
      for (const event of [got({ type: 'DIFF', zxid: z(5) }), SNAP, ...informs, applied(5)])
        signs.onEvent(micros(0), 1, event);
      expect(signs.defectsOf({ shape: 'p/delivered-out-of-order', atMs: 0 })).toEqual(defects);
    },
  );

  it.each([
    [z(6), false, ['ZABSIM-47']],
    [z(6), true, []],
    [z(5), false, []],
    [makeZxid(2, 1), false, []],
  ])(
    'explains why an observer at %i does not serve, if it has served since: %s',
    (zxid, hasServed, defects) => {
      const signs = new Signs(PLAN);
      const packet = { type: 'ACKEPOCH', zxid, currentEpoch: 1 } as const;
      signs.onEvent(micros(0), 1, NEW_ROLE);
      signs.onEvent(micros(0), 2, NEW_ROLE);
      signs.onEvent(micros(0), 2, { type: 'serving', epoch: 2, lastZxid: z(5), digest: 0 });
      signs.onEvent(micros(0), 2, { type: 'delivered', from: 1, connection: 1, packet });
      if (hasServed) signs.onEvent(micros(0), 1, SERVING);
      expect(signs.defectsOf({ shape: 'servers-equal/not-serving(up)', atMs: 1000 })).toEqual(defects);
    },
  );

  it('explains a failed TRUNC only if it goes to before a SNAP', () => {
    const to = (counter: number) =>
      defectsOf(
        [at('snapshotInstalled', 3), at('truncated', counter), error()],
        'p/r(reason=Not able to truncate)',
      );
    expect([to(2), to(3)]).toEqual([['ZOOKEEPER-4837'], []]);
  });

  it('explains nothing on a release that has repaired the defect', () => {
    const [shape, plan] = [refused('#, is older than the last zxid'), { ...PLAN, release: '3.4.14' }];
    expect(defectsOf([SYNCHRONIZING, error()], shape, 1000, plan)).toEqual([]);
  });
});

describe('the scope of a sign', () => {
  type Step = readonly [server: number, event: TraceEvent];
  const on = (server: number, ...events: readonly TraceEvent[]): Step[] =>
    events.map((event) => [server, event]);
  const snap = (leader: number, learner: number): Step[] => [
    [leader, { ...syncFrom(1), mode: 'SNAP', learner: sid(learner) } as TraceEvent],
    [learner, SNAP],
  ];
  const CLIENT = clientParty(0);
  const CONNECT = { type: 'delivered', from: CLIENT, packet: { type: 'connectRequest' } } as TraceEvent;
  const LATE = on(1, ...APPLIED_LATE);
  const NO_EPOCH = on(1, { type: 'writeFailed', write: 'epoch' }, EPOCH_ACKED);
  const KEPT_OUT = on(3, FLIPPED, ...JOINING, DROPPED);
  const ROOT = on(1, SET_ROOT, proposed(2), applied(2));

  /** Each step takes a millisecond. */
  function signsAfter(steps: readonly Step[], release = PLAN.release): Signs {
    const signs = new Signs({ ...PLAN, release });
    for (const [index, [server, event]] of steps.entries()) signs.onEvent(fromMs(index), server, event);
    return signs;
  }

  /** The failure comes after all, and is about this party and txn 7. */
  function isExplained(
    steps: readonly Step[],
    shape: string,
    party: number,
    release = PLAN.release,
  ): boolean {
    const signs = signsAfter(steps, release);
    return (
      signs.defectsOf({ shape, atMs: steps.length, concerns: { parties: [party], zxids: [z(7)] } }).length > 0
    );
  }

  // prettier-ignore
  it.each<[string, string, number, Step[], Step[]]>([
    ['is its own server', WRONG_TREE, 1, LATE, on(2, ...APPLIED_LATE)],
    ['ends with the tree of a healthy leader', WRONG_TREE, 1, [...LATE, ...snap(3, 2)], [...LATE, ...snap(3, 1)]],
    ['spreads with the tree of its server', WRONG_TREE, 2, [...LATE, ...snap(1, 2)], [...snap(1, 2), ...LATE]],
    ['includes the present clients of its server', 'p/wrong-read', CLIENT,
      [...LATE, [1, CONNECT]], [...LATE, [1, CONNECT], [2, CONNECT]]],
    ['includes the txns that its server has proposed since', 'p/wrong-txn', CLIENT,
      [...LATE, [1, proposed(7)]], [[1, proposed(7)], ...LATE]],
    ['does not include a follower that applies such a txn twice', 'p/delivered-out-of-order', 2,
      on(2, ...APPLIED_LATE), [...LATE, [1, proposed(7)]]],
    ['is the learner that gets a log with a hole', WRONG_TREE, 1,
      on(3, SNAP, syncFrom(4)), on(1, SNAP, { ...syncFrom(4), learner: sid(2) } as TraceEvent)],
    ['ends when a refused learner serves', 'p/not-serving(up)', 1, KEPT_OUT, [...KEPT_OUT, [1, SERVING]]],
    ['ends when the epoch is written', 'p/current-above-accepted', 1,
      NO_EPOCH, [...NO_EPOCH, [1, { type: 'epochWritten', file: 'acceptedEpoch', epoch: 3 }]]],
    ['ends with the role of a leader', 'p/txn-has-wrong-digest', 2,
      [...ROOT, ...on(1, proposed(7), NEW_ROLE)], [...ROOT, ...on(1, NEW_ROLE, proposed(7))]],
  ])('%s', (_, shape, party, inside, outside) => {
    expect([inside, outside].map((steps) => isExplained(steps, shape, party))).toEqual([true, false]);
  });

  it('of a stuck server includes no other server that does not serve', () => {
    const stuck = on(1, LOG_FAILS, DEPOSED);
    expect([1, 2].map((party) => isExplained(stuck, 'p/not-serving(up)', party, '3.6.4'))).toEqual([
      true,
      false,
    ]);
  });

  it.each(['commit', 'syncCommit'] as const)(
    'hides no %s that another server applies twice later',
    (cause) => {
      const signs = signsAfter([...LATE, ...on(2, applied(5, cause), applied(5, cause))]);
      const defects = (shape: string, atMs: number) => signs.defectsOf({ shape, atMs });
      expect(defects('session-reads/wrong-read', 3)).toEqual(['ZABSIM-31']);
      expect([
        defects('session-reads/wrong-read', 9),
        defects('committed-logs-agree/digests-differ', 3),
      ]).toEqual([[], []]);
    },
  );

  const follows = (learner: number, leader: number): Step => [learner, got('DIFF', {}, leader)];
  const uses = (server: number): Step => [CLIENT, got('connectResponse', {}, server)];

  /** Between these steps, the trees of the servers 1 and 3 differ, and server 1 has a sign. */
  function isReached(
    party: number,
    before: readonly Step[],
    after: readonly Step[],
    shape = WRONG_TREE,
  ): boolean {
    const earlier = { shape, atMs: LATE.length + before.length - 1, concerns: { parties: [1, 3] } };
    const later = { shape: 'p/r', atMs: 99, concerns: { parties: [party] } };
    return signsAfter([...LATE, ...before, ...after]).reaches(earlier, ['ZABSIM-31'], later);
  }

  it.each<[string, number, Step[], Step[], boolean]>([
    ['its own server', 1, [], [follows(1, 3)], true],
    ['its server with the tree of a healthy leader', 1, [], [follows(1, 3), [1, SNAP]], false],
    ['the leader that it was compared with', 3, [follows(1, 3)], [], false],
    ['a present learner', 2, [follows(2, 1)], [[2, DEPOSED]], true],
    ['a former learner', 2, [follows(2, 1), [2, DEPOSED]], [], false],
    ['a learner that gets its tree', 2, [], [follows(2, 1), [2, SNAP]], true],
    ['the client of a later learner', CLIENT, [uses(2)], [follows(2, 1), uses(3)], true],
    ['the client of another server', CLIENT, [uses(1), uses(2)], [], false],
  ])('and of its failure is right for %s', (_, party, before, after, expected) => {
    expect(isReached(party, before, after)).toBe(expected);
  });

  it('of a lost commit is the whole ensemble', () => {
    expect(isReached(2, [], [], 'nothing-committed-lost/leader-lacks-txn')).toBe(true);
  });

  it('has only the releases with the defect, also if the simulator lacks it', () => {
    const skips = (counter: number, release: string): boolean =>
      isExplained([[3, proposed(counter)], ...snap(3, 1)], 'p/commit-out-of-order', 3, release);
    expect([skips(1, '3.4.14'), skips(2, '3.4.14'), skips(1, '3.5.10')]).toEqual([true, false, false]);
  });
});

describe('the signs of a start that was only tried', () => {
  const OTHER_STATE = 'p/would-restore-other-state';
  const loads = (snapshot: number, last: number) => ({
    database: emptyDatabase(DEFAULT_RELEASE),
    replayed: [],
    digestMismatch: undefined,
    recovered: recovered(snapshot, last),
  });

  function after(events: readonly TraceEvent[], outcome: DiskInspection['outcome'], plan = PLAN) {
    const signs = new Signs(plan);
    for (const event of events) signs.onEvent(fromMs(1000), 1, event);
    const disk = { isRemovingTxns: false, membersVersion: undefined, newestEpochOnDisk: 1 };
    signs.onInspection(fromMs(2000), { kind: 'disk', server: 1, crash: 'all', ...disk, outcome });
    return (shape: string, atMs = 2000) => signs.defectsOf({ shape, atMs });
  }

  it('explain that inspection, but neither a later one nor a failure of the run', () => {
    const defects = after(LOST_WRITE, loads(0, 5));
    expect(defects(OTHER_STATE)).toEqual(['ZABSIM-4']);
    expect(defects(OTHER_STATE, 2001)).toEqual([]);
    expect(defects(WRONG_TREE)).toEqual([]);
  });

  it('blame ZABSIM-7 only if the snapshot is ahead of the log', () => {
    expect(after([applied(3), taken(1)], loads(1, 2))(OTHER_STATE)).toEqual(['ZABSIM-7']);
    expect(after([applied(3), taken(1)], loads(1, 3))(OTHER_STATE)).toEqual([]);
  });

  it('blame ZOOKEEPER-2872 only if the lost SNAP had no sync', () => {
    const defects = (durable: boolean) =>
      after([SNAP, { type: 'snapshotWritten', zxid: z(5), durable }], loads(0, 7), {
        ...PLAN,
        release: '3.4.13',
      })(OTHER_STATE);
    expect([false, true].map(defects)).toEqual([['ZOOKEEPER-2872'], []]);
  });

  it('blame ZOOKEEPER-4712 only for the loss of a txn that is logged again', () => {
    const defects = (...events: TraceEvent[]) =>
      after([SERVING, proposed(1), NEW_ROLE, ...events], loads(0, 0), { ...PLAN, release: '3.8.0' })(
        'p/would-lose-txns',
      );
    expect([defects(proposed(1)), defects()]).toEqual([['ZOOKEEPER-4712'], []]);
  });

  it('blame ZOOKEEPER-2332 only before the first sync of a log', () => {
    const [plan, outcome] = [{ ...PLAN, release: '3.8.0' }, { refusal: 'EOFException' }];
    const shape = 'p/would-refuse-to-start(reason=EOFException)';
    expect(after([], outcome, plan)(shape)).toEqual(['ZOOKEEPER-2332']);
    expect(after([at('logFlushed', 1)], outcome, plan)(shape)).toEqual([]);
  });
});

it('only a wrong txn can have harmed a trial snapshot', () => {
  const reaches = (shape: string) =>
    new Signs(PLAN).reaches({ shape }, [], { shape: 'p/trial-snapshot-differs' });
  expect(['p/impossible-txn', WRONG_TREE].map(reaches)).toEqual([true, false]);
});
