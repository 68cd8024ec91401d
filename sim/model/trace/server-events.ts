import type { ServerEvent } from '../../../protocol/events.ts';
import { formatZxid, NO_TXNS } from '../../../protocol/zxid.ts';
import { counted, grouped, listed } from '../../kernel/numbers.ts';
import { timeText } from '../../kernel/quantities.ts';
import { derived, flag, ifTrue, list, number, server, text, txn, words } from './field-types.ts';
import { txnText, voteValues } from './packet-kinds.ts';
import { SESSION_STEP_NAMES, sessionStepText } from './session-steps.ts';
import type { Definitions } from './event-definition.ts';

const serverState = words(['LOOKING', 'FOLLOWING', 'LEADING', 'OBSERVING']);
const ROLES = {
  LEADING: 'begins to lead',
  FOLLOWING: 'becomes a follower',
  OBSERVING: 'becomes an observer',
};
/** The frequent reasons for a new election, in few words. */
const REASONS: Readonly<Record<string, string>> = {
  '': 'looking',
  'the leader closed the connection': 'lost the leader',
  'the leader is silent': 'leader silent',
  'the leader is silent, and the answer to its last ping is stuck': 'leader silent',
  'not sufficient followers synced': 'lost its quorum',
};

export const SERVER_EVENTS: Definitions<ServerEvent> = {
  // ------------------------------------------------------------------------------------------------ election
  state: {
    fields: { from: serverState, to: serverState, reason: text },
    kind: 'election',
    mattersTo: 'process',
    isNarrated: ({ from, to }) => to === 'LOOKING' && from !== 'LOOKING',
    sentence: ({ to, reason }) =>
      to === 'LOOKING' ? `looks for a leader${reason && `: ${reason}`}` : ROLES[to],
    note({ from, to, reason }, leader) {
      if (to === 'LEADING') return { text: 'elected', isPhase: true };
      if (to !== 'LOOKING')
        return [to === 'FOLLOWING' ? 'follows' : 'observes', leader ?? []].flat().join(' ');
      return from === 'LOOKING'
        ? undefined
        : { text: REASONS[reason] ?? `looking: ${reason}`, shorter: ['looking'] };
    },
  },
  roundStarted: {
    fields: { round: number },
    kind: 'election',
    sentence: ({ round }) => `starts election round ${round}`,
  },
  voteChanged: {
    fields: { round: number, leader: server, zxid: number, peerEpoch: number },
    kind: 'election',
    // Observers vote for nobody.
    isNarrated: ({ leader }) => leader >= 0,
    sentence: ({ leader, peerEpoch, zxid, round }, nameOf, self) =>
      leader < 0
        ? 'has no vote'
        : `votes for ${leader === self ? 'itself' : nameOf(leader)} ${voteValues({ peerEpoch, zxid, round })}`,
    note: ({ leader }) => (leader < 0 ? undefined : `votes ${leader}`),
  },
  elected: {
    fields: {
      leader: server,
      round: number,
      zxid: number,
      peerEpoch: number,
      path: words(['looking', 'recvset', 'outofelection', 'reconfig']),
    },
    kind: 'election',
    isNarrated: true,
    sentence: ({ leader, round }, nameOf, self) =>
      `${leader === self ? 'is elected' : `elects ${nameOf(leader)}`} in round ${round}`,
  },

  // ------------------------------------------------------------------------------------------------ a new epoch
  zabState: {
    fields: { to: words(['ELECTION', 'DISCOVERY', 'SYNCHRONIZATION', 'BROADCAST']) },
    kind: 'sync',
    sentence: ({ to }) => `enters the phase ${to}`,
    note({ to }) {
      // These phases get no note, because the events `state` (for LOOKING) and `serving` say the same.
      if (to === 'ELECTION' || to === 'BROADCAST') return undefined;
      return { text: to, shorter: to === 'SYNCHRONIZATION' ? ['SYNCHRON.'] : [], isPhase: true };
    },
  },
  epochFixed: {
    fields: { epoch: number, connecting: list(number) },
    kind: 'sync',
    isNarrated: true,
    sentence: ({ epoch, connecting }, nameOf) =>
      `proposes epoch ${epoch} to ${listed(connecting.map(nameOf))}, which are a quorum`,
  },
  epochAcked: {
    fields: { epoch: number, acks: list(number) },
    kind: 'sync',
    sentence: ({ epoch, acks }, nameOf) => `knows that ${listed(acks.map(nameOf))} accept epoch ${epoch}`,
  },
  syncDecision: {
    fields: {
      learner: server,
      mode: words(['DIFF', 'TRUNC', 'SNAP']),
      peerLastZxid: number,
      minCommittedLog: number,
      maxCommittedLog: number,
      lastProcessedZxid: number,
      queued: number,
    },
    kind: 'sync',
    isNarrated: true,
    sentence: ({ learner, mode, queued, peerLastZxid, minCommittedLog, maxCommittedLog }, nameOf) =>
      `synchronizes ${nameOf(learner)}: ${mode}${queued === 0 ? '' : ` with ${counted(queued, 'txn')}`}, ` +
      `because it has reported ${formatZxid(peerLastZxid)} ` +
      `and the committedLog is ${formatZxid(minCommittedLog)}..${formatZxid(maxCommittedLog)}`,
    /** This note appears in the learner's column. A truncation gets its own note from the event `truncated`. */
    note({ mode, queued }) {
      if (queued === 0) return mode === 'SNAP' ? mode : undefined;
      return { text: `${mode} and ${counted(queued, 'txn')}`, shorter: [`${mode} +${grouped(queued)}`] };
    },
  },
  newLeaderSent: {
    fields: { learner: server, epoch: number },
    kind: 'sync',
    sentence: ({ learner }, nameOf) => `has sent its whole history and NEWLEADER to ${nameOf(learner)}`,
  },
  newLeaderAcked: {
    fields: { epoch: number },
    kind: 'sync',
    isNarrated: true,
    sentence: ({ epoch }) => `acknowledges the history of the leader of epoch ${epoch}`,
  },
  established: {
    fields: { epoch: number, acks: list(number), lastZxid: number, digest: number, standalone: ifTrue },
    kind: 'sync',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ epoch, acks, lastZxid, standalone }, nameOf) =>
      standalone
        ? `runs standalone, and goes on from ${formatZxid(lastZxid)}`
        : `leads epoch ${epoch}, because a quorum has acknowledged its history: ${listed(acks.map(nameOf))}`,
    note: ({ epoch, standalone }) =>
      standalone ? undefined : { text: `leads epoch ${epoch}`, shorter: [`epoch ${epoch}`], isPhase: true },
  },
  serving: {
    fields: { epoch: number, lastZxid: number, digest: number, standalone: ifTrue },
    kind: 'sync',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ epoch, standalone }) => (standalone ? 'serves clients' : `serves clients in epoch ${epoch}`),
    note: () => ({ text: 'serving', isPhase: true }),
  },
  servingReadOnly: {
    fields: { lastZxid: number },
    kind: 'sync',
    mattersTo: 'process',
    isNarrated: true,
    sentence: () => 'answers reads, because there is no leader',
    note: () => ({ text: 'read-only', isPhase: true }),
  },
  reconfigured: {
    fields: { version: number, voters: list(number), observers: list(number) },
    kind: 'sync',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ voters }, nameOf) => `has a new configuration with the voters ${listed(voters.map(nameOf))}`,
    note: ({ voters }) => `voters ${voters.join(',')}`,
  },
  stoppedServing: {
    fields: { reason: text },
    kind: 'sync',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ reason }) => `stops serving clients: ${reason}`,
  },
  snapshotInstalled: {
    fields: { zxid: number },
    kind: 'sync',
    mattersTo: 'process',
    isNarrated: true,
    sentence: () => "replaces its tree with the leader's",
  },
  truncated: {
    fields: { zxid: number },
    kind: 'sync',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ zxid }) => `removes everything after ${formatZxid(zxid)} from its log`,
    note: ({ zxid }) => ({ text: `log cut at ${formatZxid(zxid)}`, shorter: [`cut at ${formatZxid(zxid)}`] }),
  },
  learnerDropped: {
    fields: { learner: server, reason: text },
    kind: 'sync',
    isNarrated: true,
    sentence: ({ learner, reason }, nameOf) => `closes the connection to ${nameOf(learner)}: ${reason}`,
    note: ({ learner }) => `drops ${learner}`,
  },
  protocolError: {
    fields: { what: text },
    kind: 'connections',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ what }) => `gets a packet that it did not expect: ${what}`,
  },
  ignored: {
    fields: { what: text, reason: text },
    kind: 'connections',
    mattersTo: 'nothing',
    isFrequent: true,
    sentence: ({ what, reason }) => `ignores ${what}: ${reason}`,
  },

  // ------------------------------------------------------------------------------------------------ writes
  proposed: {
    fields: { epoch: number, txn },
    kind: 'writes',
    isFrequent: true,
    sentence: (event) => `proposes ${txnText(event.txn)}`,
  },
  committed: {
    fields: { epoch: number, zxid: number, acks: list(number) },
    kind: 'writes',
    isFrequent: true,
    sentence: ({ zxid, acks }, nameOf) =>
      `commits ${formatZxid(zxid)}, which ${listed(acks.map(nameOf))} have logged`,
  },
  applied: {
    fields: { txn, digest: number, cause: words(['commit', 'syncCommit', 'replay', 'fastForward']) },
    kind: 'writes',
    isFrequent: true,
    sentence: (event) => `applies ${txnText(event.txn)}${event.cause === 'replay' ? ' from its log' : ''}`,
  },
  digestMismatch: {
    fields: { zxid: number },
    kind: 'writes',
    isNarrated: true,
    sentence: ({ zxid }) => `notices that its tree differs from the leader's after ${formatZxid(zxid)}`,
  },

  // ------------------------------------------------------------------------------------------------ disk
  recovered: {
    fields: {
      snapshotZxid: number,
      lastZxid: number,
      replayed: number,
      acceptedEpoch: number,
      currentEpoch: number,
      tornRecords: number,
      damagedSnapshots: number,
      behindHole: number,
      standalone: ifTrue,
    },
    kind: 'disk',
    mattersTo: 'process',
    isNarrated: ({ lastZxid }) => lastZxid > NO_TXNS,
    sentence: ({ lastZxid, acceptedEpoch, currentEpoch, standalone }) =>
      (lastZxid > NO_TXNS ? `reads its log up to ${formatZxid(lastZxid)}` : 'finds an empty log') +
      (standalone ? '' : `, with acceptedEpoch ${acceptedEpoch} and currentEpoch ${currentEpoch}`),
    note({ lastZxid, standalone }) {
      const zxid = formatZxid(lastZxid);
      if (standalone)
        return lastZxid > NO_TXNS ? { text: `standalone at ${zxid}`, shorter: ['standalone'] } : 'standalone';
      return lastZxid > NO_TXNS ? { text: `recovers ${zxid}`, shorter: [`at ${zxid}`, zxid] } : undefined;
    },
  },
  reloaded: {
    fields: { lastZxid: number },
    kind: 'disk',
    mattersTo: 'process',
    sentence: ({ lastZxid }) => `loads its tree from its disk again, up to ${formatZxid(lastZxid)}`,
  },
  purged: {
    fields: { snapshots: number, keptSnapshot: number, logFrom: number },
    kind: 'disk',
    sentence: ({ keptSnapshot }) => `purges the files before its snapshot ${formatZxid(keptSnapshot)}`,
  },
  snapshotStarted: {
    fields: { zxid: number },
    kind: 'disk',
    sentence: ({ zxid }) => `begins a snapshot at ${formatZxid(zxid)}`,
  },
  snapshotTaken: {
    fields: { zxid: number, nodes: number },
    kind: 'disk',
    sentence: ({ zxid }) => `has a snapshot up to ${formatZxid(zxid)} in its memory`,
  },

  // ------------------------------------------------------------------------------------------------ sessions
  sessionExpired: {
    fields: { sessionId: text, timeOut: number },
    kind: 'sessions',
    isNarrated: true,
    sentence: ({ sessionId }) => `expires the session ${sessionId}`,
  },
  sessionMoved: {
    fields: { sessionId: text, to: server },
    kind: 'sessions',
    sentence: ({ sessionId, to }, nameOf) => `knows that the session ${sessionId} has moved to ${nameOf(to)}`,
  },
  sessionMovedRefused: {
    fields: { sessionId: text },
    kind: 'sessions',
    sentence: ({ sessionId }) => `refuses a request, because the session ${sessionId} has moved`,
  },
  sessionAttached: {
    fields: { sessionId: text, timeOut: number, isNew: flag },
    kind: 'sessions',
    sentence: ({ sessionId, timeOut, isNew }) =>
      `${isNew ? 'opens' : 'takes over'} the session ${sessionId} with a timeout of ${timeText(timeOut)}`,
  },
  sessionRefused: {
    fields: { sessionId: text, reason: text },
    kind: 'sessions',
    sentence: ({ sessionId, reason }) => `refuses the session ${sessionId}: ${reason}`,
  },
  sessionStep: {
    fields: { sessionId: text, step: words(SESSION_STEP_NAMES), silentMs: derived },
    kind: 'sessions',
    sentence: sessionStepText,
  },
  throttled: {
    fields: { sessionId: text, isThrottled: flag },
    kind: 'sessions',
    isNarrated: true,
    sentence: ({ sessionId, isThrottled }) =>
      isThrottled
        ? `has too many requests, and stops reading from the session ${sessionId}`
        : `reads from the session ${sessionId} again`,
  },
};
