import type { ServerEvent } from '../../../protocol/events.ts';
import { formatZxid, NO_TXNS } from '../../../protocol/zxid.ts';
import { counted, grouped } from '../../kernel/numbers.ts';
import { timeText } from '../../kernel/quantities.ts';
import { derived, flag, ifTrue, list, number, server, text, txn, words } from './field-types.ts';
import {
  counting,
  leaderName,
  rolesText,
  serverNames,
  sessionName,
  txnName,
  voteName,
  zxidName,
} from './event-words.ts';
import { voteValues } from './packet-kinds.ts';
import { withReason } from './reason-words.ts';
import { SESSION_STEP_NAMES, sessionStepText } from './session-steps.ts';
import type { Definitions } from './event-definition.ts';

const serverState = words(['LOOKING', 'FOLLOWING', 'LEADING', 'OBSERVING']);
const ROLES = {
  LEADING: 'entered the LEADING state',
  FOLLOWING: 'entered the FOLLOWING state',
  OBSERVING: 'entered the OBSERVING state',
};
/** How a server came to apply a txn. */
const APPLIED = {
  commit: '',
  syncCommit: ' while it synchronized',
  replay: ' from its log',
  fastForward: ' from its log, at the end of its role',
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
    sentence({ from, to, reason }, naming) {
      if (to !== 'LOOKING') return ROLES[to];
      if (from === 'LOOKING') return `began to look for a leader${withReason(reason)}`;
      const whom = from === 'LEADING' ? '' : ` ${leaderName(naming)}`;
      return `stopped ${from.toLowerCase()}${whom}${withReason(reason)}`;
    },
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
    sentence: ({ round }) => `started election round ${round}`,
  },
  voteChanged: {
    fields: { round: number, leader: server, zxid: number, peerEpoch: number },
    kind: 'election',
    // Observers vote for nobody.
    isNarrated: ({ leader }) => leader >= 0,
    sentence: (vote, naming) =>
      `voted for ${vote.leader === naming.self ? `itself ${voteValues(vote)}` : voteName(naming, vote)}`,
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
    sentence(vote, naming) {
      const isSelf = vote.leader === naming.self;
      if (vote.path === 'reconfig')
        return `took ${isSelf ? 'itself' : naming.nameOf(vote.leader)} as the leader after a reconfig, without an election`;
      if (isSelf) return `won the election ${voteValues(vote)}`;
      return `${vote.path === 'looking' ? 'elected' : 'accepted the existing leader'} ${voteName(naming, vote)}`;
    },
  },

  // ------------------------------------------------------------------------------------------------ a new epoch
  zabState: {
    fields: { to: words(['ELECTION', 'DISCOVERY', 'SYNCHRONIZATION', 'BROADCAST']) },
    kind: 'sync',
    sentence: ({ to }) => `entered the ${to} phase`,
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
    sentence: ({ epoch, connecting }, naming) =>
      `chose epoch ${epoch}, with ${serverNames(naming, connecting)} connected`,
  },
  epochAcked: {
    fields: { epoch: number, acks: list(number) },
    kind: 'sync',
    sentence: ({ epoch, acks }, naming) =>
      `counted ${serverNames(naming, acks)} as a quorum for epoch ${epoch}`,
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
    sentence: (
      { learner, mode, queued, peerLastZxid, minCommittedLog, maxCommittedLog, lastProcessedZxid },
      { nameOf },
    ) =>
      `chose ${mode}${queued === 0 ? '' : ` with ${counted(queued, 'txn')}`} for ${nameOf(learner)}, ` +
      `which had reported ${formatZxid(peerLastZxid)} (own tree at ${formatZxid(lastProcessedZxid)}, ` +
      `committedLog ${formatZxid(minCommittedLog)}..${formatZxid(maxCommittedLog)})`,
    /** This note appears in the learner's column. A truncation gets its own note from the event `truncated`. */
    note({ mode, queued }) {
      if (queued === 0) return mode === 'SNAP' ? mode : undefined;
      return { text: `${mode} and ${counted(queued, 'txn')}`, shorter: [`${mode} +${grouped(queued)}`] };
    },
  },
  newLeaderSent: {
    fields: { learner: server, epoch: number },
    kind: 'sync',
    sentence: ({ learner }, { nameOf }) => `sent NEWLEADER to ${nameOf(learner)}`,
  },
  newLeaderAcked: {
    fields: { epoch: number },
    kind: 'sync',
    isNarrated: true,
    sentence: ({ epoch }, naming) => `acknowledged NEWLEADER of epoch ${epoch} from ${leaderName(naming)}`,
  },
  established: {
    fields: { epoch: number, acks: list(number), lastZxid: number, digest: number, standalone: ifTrue },
    kind: 'sync',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ epoch, acks, lastZxid, standalone }, naming) =>
      standalone
        ? `continued standalone from ${formatZxid(lastZxid)}`
        : `became the leader of epoch ${epoch}, counting ${serverNames(naming, acks)} as its quorum`,
    note: ({ epoch, standalone }) =>
      standalone ? undefined : { text: `leads epoch ${epoch}`, shorter: [`epoch ${epoch}`], isPhase: true },
  },
  serving: {
    fields: { epoch: number, lastZxid: number, digest: number, standalone: ifTrue },
    kind: 'sync',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ epoch, lastZxid, standalone }) =>
      `began to serve clients${standalone ? '' : ` in epoch ${epoch}`}, at ${formatZxid(lastZxid)}`,
    note: () => ({ text: 'serving', isPhase: true }),
  },
  servingReadOnly: {
    fields: { lastZxid: number },
    kind: 'sync',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ lastZxid }) => `began to serve read-only clients, at ${formatZxid(lastZxid)}`,
    note: () => ({ text: 'read-only', isPhase: true }),
  },
  reconfigured: {
    fields: { version: number, voters: list(number), observers: list(number) },
    kind: 'sync',
    mattersTo: 'process',
    isNarrated: true,
    sentence: (members, naming) => `switched to a configuration with ${rolesText(naming, members)}`,
    note: ({ voters }) => `voters ${voters.join(',')}`,
  },
  stoppedServing: {
    fields: { reason: text },
    kind: 'sync',
    mattersTo: 'process',
    isNarrated: true,
    sentence({ reason }, naming) {
      const leader = naming.leader?.();
      const under = leader === undefined || leader === naming.self ? '' : ` under ${naming.nameOf(leader)}`;
      return `stopped serving clients${under}${withReason(reason)}`;
    },
  },
  snapshotInstalled: {
    fields: { zxid: number },
    kind: 'sync',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ zxid }, naming) =>
      `replaced its tree with a snapshot from ${leaderName(naming)} (SNAP, up to ${formatZxid(zxid)})`,
  },
  truncated: {
    fields: { zxid: number },
    kind: 'sync',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ zxid }) => `finished the TRUNC to ${formatZxid(zxid)}, and reloaded its tree`,
    note: ({ zxid }) => ({ text: `log cut at ${formatZxid(zxid)}`, shorter: [`cut at ${formatZxid(zxid)}`] }),
  },
  learnerDropped: {
    fields: { learner: server, reason: text },
    kind: 'sync',
    isNarrated: true,
    sentence: ({ learner, reason }, { nameOf }) => `dropped ${nameOf(learner)}${withReason(reason)}`,
    note: ({ learner }) => `drops ${learner}`,
  },
  protocolError: {
    fields: { what: text },
    kind: 'connections',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ what }) => `ran into an error: ${what}`,
  },
  ignored: {
    fields: { what: text, reason: text },
    kind: 'connections',
    mattersTo: 'nothing',
    isFrequent: true,
    sentence: ({ what, reason }) => `ignored ${what}: ${reason}`,
  },

  // ------------------------------------------------------------------------------------------------ writes
  proposed: {
    fields: { epoch: number, txn },
    kind: 'writes',
    isFrequent: true,
    sentence: (event, naming) => `proposed ${txnName(naming, event.txn, true)}`,
  },
  committed: {
    fields: { epoch: number, zxid: number, acks: list(number) },
    kind: 'writes',
    isFrequent: true,
    sentence: ({ zxid, acks }, naming) => `committed ${zxidName(naming, zxid)}, ${counting(naming, acks)}`,
  },
  applied: {
    fields: { txn, digest: number, cause: words(['commit', 'syncCommit', 'replay', 'fastForward']) },
    kind: 'writes',
    isFrequent: true,
    sentence: (event, naming) => `applied ${txnName(naming, event.txn, true)}${APPLIED[event.cause]}`,
  },
  digestMismatch: {
    fields: { zxid: number },
    kind: 'writes',
    isNarrated: true,
    sentence: ({ zxid }) => `found a digest mismatch in its tree at ${formatZxid(zxid)}`,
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
    sentence({ snapshotZxid, replayed, lastZxid, acceptedEpoch, currentEpoch, standalone }) {
      const snapshot = snapshotZxid === NO_TXNS ? [] : [`snapshot ${formatZxid(snapshotZxid)}`];
      const log = replayed === 0 ? [] : [`${counted(replayed, 'txn')} from its log`];
      const loaded = [...snapshot, ...log].join(' and ') || 'its data';
      const epochs = standalone ? '' : ` (acceptedEpoch ${acceptedEpoch}, currentEpoch ${currentEpoch})`;
      return `${lastZxid > NO_TXNS ? `loaded ${loaded}, up to ${formatZxid(lastZxid)}` : 'loaded no txns'}${epochs}`;
    },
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
    sentence: ({ lastZxid }) => `reloaded its tree from disk, up to ${formatZxid(lastZxid)}`,
  },
  purged: {
    fields: { snapshots: number, keptSnapshot: number, logFrom: number },
    kind: 'disk',
    sentence({ snapshots, keptSnapshot, logFrom }) {
      const old =
        snapshots === 0 ? [] : [`${counted(snapshots, 'snapshot')} before ${formatZxid(keptSnapshot)}`];
      const log = logFrom === NO_TXNS ? [] : [`its log before ${formatZxid(logFrom)}`];
      return `purged ${[...old, ...log].join(', and ')}`;
    },
  },
  snapshotStarted: {
    fields: { zxid: number },
    kind: 'disk',
    sentence: ({ zxid }) => `began snapshot ${formatZxid(zxid)}`,
  },
  snapshotTaken: {
    fields: { zxid: number, nodes: number },
    kind: 'disk',
    sentence: ({ zxid, nodes }) => `serialized ${counted(nodes, 'znode')} for snapshot ${formatZxid(zxid)}`,
  },

  // ------------------------------------------------------------------------------------------------ sessions
  sessionExpired: {
    fields: { sessionId: text, timeOut: number },
    kind: 'sessions',
    isNarrated: true,
    sentence: ({ sessionId, timeOut }, naming) =>
      `expired ${sessionName(naming, sessionId)} (timeout ${timeText(timeOut)})`,
  },
  sessionMoved: {
    fields: { sessionId: text, to: server },
    kind: 'sessions',
    sentence: ({ sessionId, to }, naming) =>
      `revalidated ${sessionName(naming, sessionId)} for ${naming.nameOf(to)}`,
  },
  sessionMovedRefused: {
    fields: { sessionId: text },
    kind: 'sessions',
    sentence: ({ sessionId }, naming) =>
      `closed a connection of ${sessionName(naming, sessionId)} after a request failed with SESSIONMOVED`,
  },
  sessionAttached: {
    fields: { sessionId: text, timeOut: number, isNew: flag, askedTimeOut: derived },
    kind: 'sessions',
    sentence({ sessionId, timeOut, isNew, askedTimeOut }, naming) {
      const asked = askedTimeOut === undefined ? '' : `, instead of the requested ${timeText(askedTimeOut)}`;
      return `${isNew ? 'opened' : 'resumed'} ${sessionName(naming, sessionId)} (timeout ${timeText(timeOut)}${asked})`;
    },
  },
  sessionRefused: {
    fields: { sessionId: text, reason: text },
    kind: 'sessions',
    sentence: ({ sessionId, reason }, naming) =>
      `refused ${sessionName(naming, sessionId)}${withReason(reason)}`,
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
    sentence: ({ sessionId, isThrottled }, naming) =>
      isThrottled
        ? `stopped reading requests of ${sessionName(naming, sessionId)} (globalOutstandingLimit)`
        : `resumed reading requests of ${sessionName(naming, sessionId)}`,
  },
};
