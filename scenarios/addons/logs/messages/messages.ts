/**
 * The messages of ZooKeeper that tell something about an incident. `npm run tool -- messages` checks them against its
 * source.
 */
import { NEWEST, type VersionRange } from '../../../../protocol/release/versions.ts';
import { groupBy } from '../../../../sim/kernel/groups.ts';
import { beginningOf, EARLY_ACK, NO_CHANNEL, THREAD_DIED } from '../../../history/defect-messages.ts';
import type { LogEntry, Meaning } from '../facts.ts';
import { MAX_TEXT } from './exceptions.ts';
import * as read from './readers.ts';

export interface Message {
  /** The Java class that logs the message. For an inner class, this is the class that its file is named after. */
  readonly javaClass: string;
  /** The message begins with these words, and a string in the class has them. */
  readonly words: string;
  /** The releases since `FIRST_RELEASE` that have the message. */
  readonly in: readonly VersionRange[];
  readonly means: Meaning | read.Reader;
}

/** Older releases have many of the messages too, but the table does not say which. */
export const FIRST_RELEASE = '3.4.0';

/** `releases` are ranges such as `3.4.7..3.4.14 3.5.1..`. */
type Row = readonly [words: string, means: Message['means'], releases?: string];

const TABLE: Readonly<Record<string, readonly Row[]>> = {
  // ------------------------------------------------------------------------------------------------ processes
  QuorumPeerConfig: [['Reading configuration from', { type: 'started', step: 1 }]],
  QuorumPeerMain: [
    ['Starting quorum peer', { type: 'started', step: 2 }],
    ['Either no config or no quorum defined', { type: 'standalone' }],
    ['Invalid config, exiting abnormally', read.failure('exited')],
    ['Unexpected exception, exiting abnormally', read.failure('exited')],
    ['Unable to access datadir, exiting', read.failure('exited'), '3.5.0..'],
    ['Unable to start AdminServer, exiting', read.failure('exited'), '3.5.0..'],
  ],
  ZooKeeperServerMain: [['Starting server', read.alone({ type: 'standalone' })]],
  // This message counts as a start because it is a warning, and so the only line of a start at the level WARN.
  ServerCnxnFactory: [['maxCnxns is not configured', { type: 'started', step: 3 }, '3.6.0..']],
  ServiceUtils: [['Exiting JVM with code', read.failure('exited'), '3.6.0..']],
  ZooKeeperCriticalThread: [[beginningOf(THREAD_DIED), read.threadDied, '3.4.7..']],
  ZooKeeperThread: [
    ['Exception occured from thread', read.exception, '3.4.7..3.4.9 3.5.0..3.5.2'],
    ['Exception occurred from thread', read.exception, '3.4.10..3.4.14 3.5.3..'],
  ],
  JvmPauseMonitor: [
    ['Detected pause in JVM or host machine', read.jvmPause, '3.5.10..'],
    ['Starting JVM Pause Monitor', { type: 'pauseMonitor' }, '3.5.10..'],
  ],
  // ------------------------------------------------------------------------------------------------ elections
  QuorumPeer: [
    ['tickTime set to', read.setting('tickTime')],
    ['initLimit set to', read.setting('initLimit')],
    ['syncLimit set to', read.setting('syncLimit'), '3.6.0..'],
    ['Unable to load database on disk', read.failure('noData')],
    ['LOOKING', read.alone({ type: 'role', role: 'LOOKING' })],
    ['FOLLOWING', read.alone({ type: 'role', role: 'FOLLOWING' })],
    ['LEADING', read.alone({ type: 'role', role: 'LEADING' })],
    ['OBSERVING', read.alone({ type: 'role', role: 'OBSERVING' })],
    ['PeerState set to LOOKING', { type: 'role', role: 'LOOKING' }, '3.5.0..'],
    ['Peer state changed: ', read.peerState, '3.5.10..'],
    ['Unexpected exception', read.exception],
    ['QuorumPeer main thread exited', { type: 'stopped' }],
    ['Restarting Leader Election', { type: 'reconfig' }, '3.5.0..'],
    ['Becoming an observer', { type: 'reconfig' }, '3.5.0..'],
    ['Becoming a voting participant', { type: 'reconfig' }, '3.5.0..'],
    ['Becoming a non-voting participant', { type: 'reconfig' }, '3.5.0..'],
    ['Suggested leader', { type: 'reconfig' }, '3.5.0..'],
  ],
  FastLeaderElection: [
    ['New election. My id =', read.election],
    ['Notification time out:', read.duration('noVotes')],
    ['Notification: ', read.vote],
  ],
  QuorumCnxManager: [
    ['Connection broken for id', read.peerFailure('peerLost')],
    [beginningOf(NO_CHANNEL), read.peerFailure('noChannel')],
    ['Cannot open secure channel to', read.peerFailure('noChannel'), '3.5.5..'],
    ['Invalid server id:', read.peer('stranger')],
    ['Exception while listening', read.unbound('noListener')],
  ],
  // ------------------------------------------------------------------------------------------------ leaders
  Leader: [
    ['LEADING - LEADER ELECTION TOOK', read.elected('LEADING')],
    ['Have quorum of supporters', read.established],
    ['Shutdown called', read.gaveUp],
    [`${beginningOf(EARLY_ACK)}:`, read.peer('earlyAck'), '3.4.6..'],
    ["Couldn't bind to", read.unbound('noQuorumPort')],
  ],
  LearnerHandler: [
    ['Follower sid:', read.learner],
    ['Unexpected exception causing shutdown', read.failure('learnerLost'), '..3.6.4'],
    ['Unexpected exception in LearnerHandler', read.failure('learnerLost'), '3.6.0..'],
    ['Closing connection to peer due to transaction timeout', { type: 'ackTimeout' }, '3.4.6..'],
    ['Synchronously closing socket to learner', read.peer('learnerClosed'), '3.7.0..'],
    // This is a warning, so it names the learner even in a log without the level INFO.
    ['******* GOODBYE sid:', read.peer('learnerClosed'), '3.10.0..'],
  ],
  PrepRequestProcessor: [
    ['Incremental reconfig', { type: 'reconfig' }, '3.5.0..'],
    ['Non-incremental reconfig', { type: 'reconfig' }, '3.5.0..'],
  ],
  // ------------------------------------------------------------------------------------------------ learners
  Learner: [
    ['Unexpected exception, tries=', read.failure('noLeaderPort')],
    ['Getting a diff from the leader', { type: 'sync', mode: 'DIFF' }],
    ['Getting a snapshot from leader', { type: 'sync', mode: 'SNAP' }],
    ['Truncating log to get in sync', { type: 'sync', mode: 'TRUNC' }],
    ['Learner received UPTODATE', { type: 'serving' }, '3.5.0..'],
    ['Revalidating client', { type: 'client', isReturning: true }],
  ],
  Follower: [
    ['FOLLOWING - LEADER ELECTION TOOK', read.elected('FOLLOWING')],
    ['Exception when following the leader', read.leaderLost(false)],
    ['Got zxid 0x', read.txn],
  ],
  Observer: [['Exception when observing the leader', read.leaderLost(true)]],
  // ------------------------------------------------------------------------------------------------ data
  FileTxnLog: [
    ['Creating new log file: ', read.txn],
    ['fsync-ing the write ahead log in', read.duration('slowFsync')],
  ],
  // ------------------------------------------------------------------------------------------------ clients
  ZooKeeperServer: [
    ['Server environment:', read.release],
    ['Created server with', read.setting('tickTime')],
    ['Severe unrecoverable error, exiting', read.failure('exited')],
    ['Expiring session ', read.expired],
    ['Client attempting to renew session', { type: 'client', isReturning: true }, '..3.5.4'],
    ['Established session', { type: 'client', isReturning: false }, '..3.5.4'],
    ['Refusing session', read.refused],
  ],
  ReadOnlyZooKeeperServer: [['Read-only server started', { type: 'readOnly' }]],
  NIOServerCnxn: [
    ['Exception causing close of session', read.refused, '..3.5.10'],
    ['Close of session', read.refused, '3.6.0..'],
  ],
  NIOServerCnxnFactory: [
    ['binding to port', { type: 'listening' }],
    ['Too many connections from', read.refused],
    ['Error accepting new connection', read.refused, '3.5.0..'],
    ['Ignoring exception', read.refused],
    ['Thread ', read.exception, '..3.4.6 3.5.0..'],
  ],
  NettyServerCnxn: [['Closing connection to', read.refused]],
};

function rangeOf(text: string): VersionRange {
  const [first = '', last = ''] = text.split('..');
  return { first: first === '' ? FIRST_RELEASE : first, last: last === '' ? NEWEST : last };
}

export const MESSAGES: readonly Message[] = Object.entries(TABLE).flatMap(([javaClass, rows]) =>
  rows.map(([words, means, releases = '..']) => ({
    javaClass,
    words,
    means,
    in: releases.split(' ').map(rangeOf),
  })),
);

/**
 * PERF: messages are looked up by three of their first six characters, so that a line without a meaning costs one
 * lookup. The words of every message must therefore have at least six characters.
 */
const keyOf = (text: string): number =>
  (text.charCodeAt(0) << 14) ^ (text.charCodeAt(3) << 7) ^ text.charCodeAt(5);

/** Longer words come first, because the words of one message may begin with those of another. */
const LONGEST_FIRST = MESSAGES.toSorted((a, b) => b.words.length - a.words.length);
const BY_KEY = groupBy(LONGEST_FIRST, ({ words }) => keyOf(words));

/** RateLogger puts these words before a message. */
const RATE_LIMITED = /^(?:\[\d+ times\] (?:Message: ?)?|Message: ?)/;

/** Returns undefined for an entry that tells nothing about an incident, as most entries do. */
export function meaningOf(entry: LogEntry): Meaning | undefined {
  const text =
    entry.text.startsWith('[') || entry.text.startsWith('M')
      ? entry.text.replace(RATE_LIMITED, '')
      : entry.text;
  const message = BY_KEY.get(keyOf(text))?.find(({ words }) => text.startsWith(words));
  if (typeof message?.means !== 'function') return message?.means;
  return message.means(text.slice(message.words.length, MAX_TEXT).trim(), entry);
}
