/** What the party of an event did, in the past tense. A sentence states only what that event and earlier ones show. */
import { ErrorCode, errorName } from '../../../protocol/errors.ts';
import { formatZxid, NO_TXNS, type Zxid } from '../../../protocol/zxid.ts';
import type { SessionStepName } from '../../../protocol/events.ts';
import { replyText } from '../facts/fact-text.ts';
import { counted } from '../../kernel/numbers.ts';
import { timeText } from '../../kernel/quantities.ts';
import { errorOfAnswer } from '../../model/trace/answers.ts';
import type { EventOf, TraceEventType } from '../../model/trace/trace-events.ts';
import { is, type Moment, type Recording } from '../recording.ts';
import {
  aclOf,
  counting,
  membersText,
  names,
  packetName,
  requestName,
  rolesText,
  sessionName,
  txnName,
  voteName,
  voteValues,
  zxidName,
} from './words.ts';

type Sentence<Type extends TraceEventType> = (
  event: EventOf<Type>,
  run: Recording,
  moment: Moment<Type>,
) => string;
type Sentences = { readonly [Type in TraceEventType]?: Sentence<Type> };

const leaderName = (run: Recording, moment: Moment): string => {
  const leader = run.leaderOf(moment.party, moment);
  return leader === undefined ? 'its leader' : run.nameOf(leader);
};

const leads = (run: Recording, moment: Moment): boolean =>
  run.leaderOf(moment.party, moment) === moment.party;

/** The txn whose application has thrown, if this event is a `protocolError` directly after an `applied`. */
export function failedTxnAt(run: Recording, moment: Moment): Moment<'applied'> | undefined {
  const applied = is(moment, 'protocolError') ? run.last(moment.party, moment, ['applied']) : undefined;
  return applied?.index === moment.index - 1 ? applied : undefined;
}

/**
 * The zxid in the leader's TRUNC, which may differ from the zxid at which the learner has really cut its log. Undefined
 * if the server has cut it by itself, as it does at a gap when it starts.
 */
export function truncationAskedAt(run: Recording, moment: Moment<'logTruncated'>): Zxid | undefined {
  const isTrunc = ({ event }: Moment): boolean => event.type !== 'delivered' || event.packet.type === 'TRUNC';
  const last = run.last(moment.party, moment, ['delivered', 'started'], isTrunc)?.event;
  return last?.type === 'delivered' && last.packet.type === 'TRUNC' ? last.packet.zxid : undefined;
}

const ROLES = { LEADING: 'leading', FOLLOWING: 'following', OBSERVING: 'observing', LOOKING: 'its election' };

const OF_ROLES: Sentences = {
  state: ({ from, to, reason }, run, moment) => {
    if (to !== 'LOOKING') return `became ${to}`;
    const whom = from === 'FOLLOWING' || from === 'OBSERVING' ? ` ${leaderName(run, moment)}` : '';
    return `stopped ${ROLES[from]}${whom}${reason && `: ${reason}`}`;
  },
  voteChanged: (vote, run, { party }) =>
    vote.leader === party
      ? `voted for itself (${voteValues(vote)}, round ${vote.round})`
      : `voted for ${voteName(run, vote, vote.round)}`,
  elected: (vote, run, { party }) => {
    if (vote.path === 'reconfig')
      return `took ${run.nameOf(vote.leader)} as its leader, as the reconfig said`;
    if (vote.leader === party) return `won the election (${voteValues(vote)}, round ${vote.round})`;
    return `${vote.path === 'looking' ? 'elected' : 'joined the leader'} ${voteName(run, vote, vote.round)}`;
  },
  epochFixed: ({ epoch, connecting }, run) =>
    `chose epoch ${epoch}, with ${names(run, connecting)} connected`,
  epochAcked: ({ epoch, acks }, run) => `counted ${names(run, acks)} as a quorum that accepts epoch ${epoch}`,
  epochWritten: ({ file, epoch }, run, moment) =>
    file === 'currentEpoch' || leads(run, moment)
      ? `wrote ${file} ${epoch}`
      : `accepted epoch ${epoch} from ${leaderName(run, moment)}`,
  syncDecision: ({ learner, mode, queued, peerLastZxid, lastProcessedZxid }, run) =>
    `chose ${mode}${queued === 0 ? '' : ` with ${counted(queued, 'txn')}`} for ${run.nameOf(learner)}, which had ` +
    `reported a history up to ${formatZxid(peerLastZxid)}; its own tree was at ${formatZxid(lastProcessedZxid)}`,
  newLeaderAcked: (_event, run, moment) =>
    `acknowledged the history of ${leaderName(run, moment)} (NEWLEADER)`,
  established: ({ epoch, acks, standalone, lastZxid }, run) =>
    standalone
      ? `went on standalone from ${formatZxid(lastZxid)}`
      : `became the leader of epoch ${epoch}, with the quorum ${names(run, acks)}`,
  serving: ({ lastZxid, standalone }, run, moment) =>
    `began to serve${standalone || leads(run, moment) ? '' : ` under ${leaderName(run, moment)}`}, at ${formatZxid(lastZxid)}`,
  servingReadOnly: ({ lastZxid }) => `began to serve read-only, at ${formatZxid(lastZxid)}`,
  stoppedServing: ({ reason }) => `stopped serving: ${reason}`,
  reconfigured: (members, run) => `switched to the ${rolesText(run, members)}`,
  configurationWritten: ({ current, next }, run) =>
    `saved the ${next === undefined ? 'members' : 'proposed members'}: ${membersText(run, next ?? current)}`,
  learnerDropped: ({ learner, reason }, run) => `dropped ${run.nameOf(learner)}: ${reason}`,
  protocolError: ({ what }, run, moment) =>
    `${failedTxnAt(run, moment) ? 'failed on that txn' : 'could not handle a packet'}: ${what}`,
  ignored: ({ what, reason }) => `ignored ${what}: ${reason}`,
  connectFailed: ({ address, reason }) =>
    `could not connect to ${address}: ${reason === 'oldAddress' ? 'timeout at the old IP address' : reason}`,
  delivered: ({ from }, run, moment) => `got ${packetName(run, moment)} from ${run.nameOf(from)}`,
  deadlock: ({ threads }) => `ran into a deadlock: ${threads}`,
  callStruck: ({ hangs, method }) => `${hangs ? 'hung' : 'failed'} in ${method}`,
};

const APPLIED = {
  commit: '',
  syncCommit: ' in its synchronization',
  replay: ' from its log',
  fastForward: ' from its log, at the end of its role',
};

const OF_DATA: Sentences = {
  proposed: ({ txn }, run) => `proposed ${txnName(run, txn, true)}`,
  committed: ({ zxid, acks }, run, moment) =>
    `committed ${zxidName(run, zxid, moment)}, ${counting(run, moment.party, acks)}`,
  applied: ({ txn, cause }, run) => `applied ${txnName(run, txn, true)}${APPLIED[cause]}`,
  logFlushed: ({ zxid }) => `flushed its log up to ${formatZxid(zxid)}`,
  logTruncated: ({ zxid }, run, moment) => {
    const asked = truncationAskedAt(run, moment);
    if (asked === undefined) return `cut its log behind ${formatZxid(zxid)}`;
    const cut = asked === zxid ? 'cut its log' : `cut its log behind ${formatZxid(zxid)}`;
    return `got TRUNC to ${formatZxid(asked)} from ${leaderName(run, moment)}, and ${cut}`;
  },
  logsDeleted: () => 'deleted its logs',
  purged: ({ snapshots, keptSnapshot, logFrom }) => {
    const old =
      snapshots === 0 ? [] : [`${counted(snapshots, 'snapshot')} before ${formatZxid(keptSnapshot)}`];
    const log = logFrom === NO_TXNS ? [] : [`its log before ${formatZxid(logFrom)}`];
    return `purged ${[...old, ...log].join(', and ')}`;
  },
  snapshotInstalled: ({ zxid }, run, moment) =>
    `took the tree of ${leaderName(run, moment)} (SNAP, up to ${formatZxid(zxid)})`,
  snapshotStarted: ({ zxid }) => `began the snapshot ${formatZxid(zxid)}`,
  snapshotWritten: ({ zxid, durable }) =>
    `wrote${durable ? '' : ', without an fsync,'} the snapshot ${formatZxid(zxid)}`,
  writeFailed: ({ write }) => `failed to write its ${write}`,
  dataDamaged: ({ what }) => `had its data damaged: ${what}`,
  recovered: ({ snapshotZxid, replayed, lastZxid, acceptedEpoch, currentEpoch, standalone }) => {
    const snapshot = snapshotZxid === NO_TXNS ? [] : [`the snapshot ${formatZxid(snapshotZxid)}`];
    const log =
      replayed === 0 ? [] : [`${counted(replayed, 'txn')} of its log, up to ${formatZxid(lastZxid)}`];
    const epochs = standalone ? '' : ` (acceptedEpoch ${acceptedEpoch}, currentEpoch ${currentEpoch})`;
    return `started with ${[...snapshot, ...log].join(' and ') || 'no txns'}${epochs}`;
  },
  reloaded: ({ lastZxid }) => `loaded its tree from its disk again, up to ${formatZxid(lastZxid)}`,
  crashed: ({ lost }) => `crashed${lost === 0 ? '' : `, and lost ${counted(lost, 'unflushed txn')}`}`,
  exited: ({ reason }) => `exited: ${reason}`,
};

const SESSION_STEPS: Readonly<Record<SessionStepName, (session: string, silentMs: number) => string>> = {
  created: (session) => `created ${session}`,
  createdLocally: (session) => `created ${session} as a local one`,
  upgraded: (session) => `made ${session} a global one`,
  wrongPassword: (session) => `refused a wrong password for ${session}`,
  revalidating: (session) => `asked its leader whether ${session} is valid`,
  notValid: (session) => `told a learner that ${session} is not valid`,
  touched: (session) => `heard of ${session} in the last tick before its expiry`,
  requestDropped: (session) => `dropped a request, because ${session} was unknown or closing`,
  expiring: (session, silentMs) => `had not heard of ${session} for ${timeText(silentMs)}, by its own clock`,
  closing: (session) => `began to close ${session}`,
  closed: (session) => `closed ${session}`,
};

const OF_CLIENTS: Sentences = {
  sessionAttached: ({ sessionId, isNew, timeOut }, run) =>
    `${isNew ? 'opened' : 'took over'} ${sessionName(run, sessionId)}, with a timeout of ${timeText(timeOut)}`,
  sessionRefused: ({ sessionId, reason }, run) => `refused ${sessionName(run, sessionId)}: ${reason}`,
  sessionMoved: ({ sessionId, to }, run) =>
    `noted that ${sessionName(run, sessionId)} belongs to ${run.nameOf(to)}`,
  sessionMovedRefused: ({ sessionId }, run) =>
    `refused a request, because ${sessionName(run, sessionId)} had moved`,
  sessionExpired: ({ sessionId, timeOut }, run) =>
    `expired ${sessionName(run, sessionId)}, whose timeout is ${timeText(timeOut)}`,
  sessionStep: ({ sessionId, step, silentMs = 0 }, run) =>
    SESSION_STEPS[step](sessionName(run, sessionId), silentMs),
  throttled: ({ sessionId, isThrottled }, run) =>
    `${isThrottled ? 'stopped' : 'went on'} reading from ${sessionName(run, sessionId)}`,
  keeperState: ({ state, server, reason }) => {
    if (state === 'Disconnected') return `lost its connection: ${reason}`;
    if (state === 'SyncConnected') return `connected to ${server.replace(/:\d+$/, '')}`;
    return state === 'ConnectedReadOnly'
      ? `connected read-only to ${server.replace(/:\d+$/, '')}`
      : `was told ${state}`;
  },
  invoked: ({ body }) => `asked for ${requestName(body)}`,
  answered: (answer, run, moment) => {
    const invoked = run.last(
      moment.party,
      moment,
      ['invoked'],
      ({ slot, event }) => slot === moment.slot && event.op === answer.op,
    );
    const error = errorOfAnswer(answer);
    const reply = answer.body ?? {};
    const result = error === ErrorCode.OK ? [replyText(reply), ...aclOf(reply)].join(', ') : errorName(error);
    const hasReply = answer.body !== undefined || answer.zxid > NO_TXNS;
    const state = hasReply ? `, with the zxid ${formatZxid(answer.zxid)}` : '';
    return `got ${result} for ${invoked === undefined ? 'a request' : requestName(invoked.event.body)}${state}`;
  },
  watchEvent: ({ eventType, path, zxid }, run, moment) =>
    `got the event ${eventType} for ${path}${zxid > NO_TXNS ? `, of ${zxidName(run, zxid, moment)}` : ''}`,
};

const SENTENCES: Sentences = { ...OF_ROLES, ...OF_DATA, ...OF_CLIENTS };

/** Undefined for an event that no story tells. */
export function whatHappened(run: Recording, moment: Moment): string | undefined {
  const sentence = SENTENCES[moment.event.type] as Sentence<TraceEventType> | undefined;
  return sentence?.(moment.event, run, moment);
}
