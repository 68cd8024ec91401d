import { parentPath } from '../../../protocol/database/path.ts';
import { limitsRoot } from '../../../protocol/database/quotas.ts';
import { hasFailed, type Txn, type TxnBody } from '../../../protocol/database/txn.ts';
import type { Sid } from '../../../protocol/ids.ts';
import { createVerifier } from '../../../protocol/quorum.ts';
import { sizeOfTxn } from '../../../protocol/storage/sizes.ts';
import { isEpochStart, NO_TXNS, type Zxid } from '../../../protocol/zxid.ts';
import { getOrAdd } from '../../../sim/kernel/get-or-add.ts';
import { type Micros, toMs } from '../../../sim/kernel/time.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import { type Party, serverParty } from '../../../sim/trace/party.ts';
import type { EventOf, TraceEvent, TraceSink } from '../../../sim/trace/trace-events.ts';
import { defectsOfRealServers } from '../../history/responsible-defects.ts';
import { type Failure, type Sign, SignScopes, UNSETTLED } from './sign-scopes.ts';
import { TracedRequests } from './traced-requests.ts';
import { TracedServer } from './traced-server.ts';

/** The shapes of the failures by which a server with a wrong tree is first noticed. */
const WRONG_TREE =
  /\/(digests-differ|digest-unlike-txn|delivered-out-of-order|trees-differ|impossible-txn|wrong-(read|reply|txn))/;
const HOLE = /cached out of order/;

/** Finds the known defects whose preconditions the trace of real servers shows, so that no seed has to repeat them. */
export class Signs implements TraceSink {
  readonly #plan: RunPlan;
  readonly #scopes = new SignScopes();
  readonly #servers = new Map<Party, TracedServer>();
  /** The versions of the members that a learner has applied at UPTODATE, while they were only proposed. */
  readonly #appliedEarly = new Set<number>();
  /** The times at which a CommitProcessor has applied its last txn once more. */
  readonly #repeatedMs = new Set<number>();
  readonly #requests = new TracedRequests();

  constructor(plan: RunPlan) {
    this.#plan = plan;
  }

  onEvent(at: Micros, party: Party, event: TraceEvent): void {
    const [ms, server] = [toMs(at), this.#server(party)];
    this.#scopes.follow(ms, party, event);
    const carrier = event.type === 'delivered' ? event.packet : event;
    if ('txn' in carrier)
      for (const sign of signsOfTxn(carrier.txn, this.#plan)) this.#scopes.add(ms, party, sign);
    for (const sign of this.#signsOfAcks(event) ??
      this.#signsOfRefusal(event) ??
      this.#signsOfReply(event, party) ??
      this.#signsOfMembers(event, server) ??
      signsIn(event, server, this.#plan))
      this.#scopes.add(ms, party, sign);
    if (event.type === 'applied' && server.isRepeated(event)) this.#repeatedMs.add(ms);
    this.#requests.follow(event, server);
    server.follow(event, at);
    if (event.type === 'syncDecision' && cutsProposals(event, server))
      this.#server(serverParty(event.learner)).cut = event;
  }

  #server(party: Party): TracedServer {
    return getOrAdd(this.#servers, party, () => new TracedServer());
  }

  #signsOfAcks(event: TraceEvent): readonly Sign[] | undefined {
    if (event.type !== 'committed' && event.type !== 'established') return undefined;
    const zxid = event.type === 'committed' ? event.zxid : event.lastZxid;
    return event.acks.flatMap((sid) => signsOfAck(zxid, this.#server(serverParty(sid))));
  }

  /** A server has loaded a log that lacks the txn which created this very session. */
  #signsOfRefusal(event: TraceEvent): readonly Sign[] | undefined {
    if (event.type !== 'sessionRefused') return undefined;
    const hasLostIt = ({ unloggedSessions, recovered }: TracedServer): boolean =>
      unloggedSessions.some(
        ({ sessionId, zxid }) => sessionId === event.sessionId && replays(recovered, zxid),
      );
    return [...this.#servers.values()].some(hasLostIt)
      ? [['ZABSIM-4', /\/false-expiry/, 'forThatSession', event.sessionId]]
      : [];
  }

  #signsOfReply(event: TraceEvent, client: Party): readonly Sign[] | undefined {
    if (event.type === 'answered' && this.#requests.metStaleAcl(client, event))
      return [['ZABSIM-11', /\/wrong-txn.*NOAUTH/]];
    // With local sessions, LearnerSessionTracker.touchSession knows a global one only once its creation is applied.
    const wasDropped = this.#plan.ensemble.localSessionsEnabled && this.#requests.wasEarly(client);
    return wasDropped ? [['ZABSIM-41', /\/request-skipped/]] : undefined;
  }

  /** LearnerHandler.run refuses a learner whose members are newer than the leader's. */
  #signsOfMembers(event: TraceEvent, { phase, members }: TracedServer): readonly Sign[] | undefined {
    if (event.type === 'reconfigured' && phase === 'acked') {
      const proposals = [...this.#servers.values()].flatMap(({ outstanding }) => outstanding);
      if (proposals.some(({ zxid }) => zxid === event.version)) this.#appliedEarly.add(event.version);
    }
    if (event.type !== 'delivered' || !('configVersion' in event.packet)) return undefined;
    const { configVersion = 0 } = event.packet;
    const isRefused =
      configVersion > (members?.current.version ?? 0) && this.#appliedEarly.has(configVersion);
    return isRefused ? [['ZABSIM-14', /\/not-serving\(up/, 'untilServing', event.from]] : [];
  }

  /** A server that applies a commit twice has a bug of its own, whatever has damaged its data before. */
  isOwnBug({ atMs = Infinity }: Failure): boolean {
    return this.#repeatedMs.has(atMs);
  }

  /** The defects of the plan's releases that explain this failure. */
  defectsOf(failure: Failure): readonly string[] {
    if (this.isOwnBug(failure)) return [];
    const isStuck = [...this.#servers.values()].some((server) => cannotLoad(server, failure, this.#plan));
    const issues = [...this.#scopes.issuesOf(failure), ...(isStuck ? ['ZOOKEEPER-4306'] : [])];
    return defectsOfRealServers(this.#plan).filter((issue) => issues.includes(issue));
  }
}

function signsIn(event: TraceEvent, server: TracedServer, plan: RunPlan): Iterable<Sign> {
  switch (event.type) {
    case 'proposed':
      return [...signsOfProposal(event.txn, server, plan), ...signsOfOldRequest(event.txn, server)];
    case 'logTruncated':
      return event.zxid === server.cut?.maxCommittedLog ? [['ZABSIM-1', /\/lost-in-truncation/]] : [];
    case 'applied':
      return server.isLate(event) ? APPLIED_LATE : [];
    case 'digestMismatch':
      return event.zxid === server.appliedLate ? [['ZABSIM-31', /\/txn-has-wrong-digest/, 'untilSnap']] : [];
    case 'serving':
      return signsOfServing(server, plan);
    case 'learnerDropped':
      return signsOfDrop(event, server);
    case 'truncated':
      return signsOfTruncation(event.zxid, server);
    case 'recovered':
      return signsOfRecovery(event, server);
    case 'syncDecision':
      return [...signsOfSynchronization(event, server), ...signsOfFirstSnap(event, server)];
    case 'epochFixed':
      return signsOfQuorum(event.connecting, server);
    case 'epochAcked':
      return [
        ...signsOfQuorum(event.acks, server),
        ...(server.failed.has('epoch') ? [UNACCEPTED_EPOCH] : []),
      ];
    case 'exited':
      return signsOfError(event.reason, server);
    case 'protocolError':
      return [...signsOfError(event.what, server), ...signsOfLateCommit(server)];
    default:
      return [];
  }
}

/** A leader has gone on although it could not write acceptedEpoch (Leader.getEpochToPropose). */
const UNACCEPTED_EPOCH: Sign = [
  'ZABSIM-37',
  /current-above-accepted|step=acceptedEpoch|is less than the current epoch/,
  'untilAcceptedEpoch',
];

const CANNOT_LOG: Sign = ['ZABSIM-28', UNSETTLED, 'untilFlush'];

function* signsOfServing({ role, isTreeFuzzy }: TracedServer, { ensemble }: RunPlan): Iterable<Sign> {
  if (role === 'OBSERVING' && isTreeFuzzy) yield ['ZABSIM-40', /\/digests-differ/];
  if (ensemble.snapSizeLimit === 0) yield CANNOT_LOG;
}

const APPLIED_LATE: readonly Sign[] = [
  ['ZABSIM-31', /\/delivered-uncommitted/],
  ['ZABSIM-31', WRONG_TREE, 'untilSnap'],
];

const isTooLong = (txn: Txn, { juteMaxBuffer }: RunPlan['ensemble']): boolean =>
  txn.body.type === 'closeSession' && sizeOfTxn(txn) > 2 * juteMaxBuffer;

/** A leader that cannot read the rest of its log clears its tree, and then fails to load it again and again. */
function cannotLoad(
  { deposedAt, closes, logged }: TracedServer,
  { shape = '', atMs = Infinity }: Failure,
  { ensemble }: RunPlan,
): boolean {
  if (deposedAt === undefined || toMs(deposedAt) > atMs || !UNSETTLED.test(shape)) return false;
  return closes.some((txn) => txn.zxid <= logged && isTooLong(txn, ensemble));
}

/** These txns harm each server that proposes, receives or applies them. */
function* signsOfTxn(txn: Txn, { ensemble }: RunPlan): Iterable<Sign> {
  if (limitsRoot(txn.body)) yield ['ZABSIM-12', /Invalid path:?\)/, 'untilSnap'];
  if (isTooLong(txn, ensemble)) yield ['ZOOKEEPER-4306', /Unreasonable length/, 'untilSnap'];
}

function* signsOfProposal(txn: Txn, { outstanding }: TracedServer, { ensemble }: RunPlan): Iterable<Sign> {
  if (ensemble.snapSizeLimit === 0) yield CANNOT_LOG;
  const changes = changesOf([...outstanding, txn]);
  if (changes.some(setsRoot) && changes.some(changesChildOfRoot))
    yield ['ZABSIM-27', /\/txn-has-wrong-digest/, 'untilNewRole'];
}

/** The session has come back to the learner that has forwarded this request, after a later one had been proposed. */
function* signsOfOldRequest({ sessionId, cxid, body }: Txn, leader: TracedServer): Iterable<Sign> {
  const { move, requests } = leader.session(sessionId);
  const request = requests.get(cxid);
  if (move === undefined || request?.from !== move.to || cxid >= move.lastXid || hasFailed(body)) return;
  yield [request.move === move ? 'ZABSIM-8' : 'ZABSIM-5', /\/requests-reordered/, 'untilNewRole'];
}

const cutsProposals = ({ mode, peerLastZxid }: EventOf<'syncDecision'>, leader: TracedServer): boolean =>
  mode === 'TRUNC' && leader.outstanding.some(({ zxid }) => zxid === peerLastZxid);

const changesOf = (txns: readonly Txn[]): readonly TxnBody[] =>
  txns.flatMap(({ body }): readonly TxnBody[] => (body.type === 'multi' ? body.txns : [body]));

const setsRoot = (body: TxnBody): boolean =>
  (body.type === 'setData' || body.type === 'setACL') && body.path === '/';

const changesChildOfRoot = (body: TxnBody): boolean =>
  /^(create|delete)/.test(body.type) && 'path' in body && body.path.lastIndexOf('/') === 0;

/**
 * A TRUNC keeps the snapshots that contain later txns, also a fuzzy one with an earlier name. FileTxnLog.truncate keeps
 * one txn too many if the log cannot contain `zxid`.
 */
function* signsOfTruncation(zxid: Zxid, server: TracedServer): Iterable<Sign> {
  const { installed, recovered, replayed, snapshotEnds } = server;
  if (recovered === undefined) return;
  const { snapshotZxid, lastZxid } = recovered;
  const keepsOne = lastZxid > zxid && (recovered.replayed === 1 || replayed.some((one) => one < zxid));
  if (snapshotZxid > zxid) yield ['ZOOKEEPER-4837', WRONG_TREE, 'untilSnap'];
  else if ((snapshotEnds.get(snapshotZxid) ?? NO_TXNS) > zxid) yield ['ZABSIM-7', WRONG_TREE, 'untilSnap'];
  else if (keepsOne && (zxid === installed || isEpochStart(zxid)))
    yield ['ZABSIM-33', WRONG_TREE, 'untilSnap'];
}

/** An ACK has counted for a txn that a TRUNC was to remove, or that was never synced after a failed write. */
function signsOfAck(zxid: Zxid, server: TracedServer): readonly Sign[] {
  const { hasLogFailed, logged, unlogged, cut, truncatedTo, recovered } = server;
  if (truncatedTo !== undefined && truncatedTo < zxid && zxid === recovered?.lastZxid)
    return [...signsOfTruncation(truncatedTo, server)].map(([issue]) => [issue, /\/too-few-disks/]);
  if (cut !== undefined && cut.maxCommittedLog < zxid && zxid <= cut.peerLastZxid)
    return [['ZABSIM-1', /\/too-few-disks/]];
  if (!hasLogFailed || zxid <= logged) return [];
  if (unlogged.some((end) => zxid <= end)) return [['ZABSIM-4', /\/too-few-disks/]];
  return [
    ['ZABSIM-30', /\/too-few-disks/],
    ['ZABSIM-30', /refused-to-start.*cached out of order/, 'untilSnap'],
  ];
}

function* signsOfRecovery(recovered: EventOf<'recovered'>, server: TracedServer): Iterable<Sign> {
  const { unlogged, cutAtRoll, beforeSync, replaying } = server;
  const isSkipped = (zxid: Zxid): boolean =>
    replays(recovered, zxid) && !replaying.some((txn) => txn.zxid === zxid);
  if (unlogged.some((end) => replays(recovered, end))) yield ['ZABSIM-4', WRONG_TREE, 'untilSnap'];
  // FileTxnIterator.goToNextLog deletes a file without a header, although FileTxnLog goes on writing to it.
  else if ([...beforeSync].some((zxid) => server.mayBeUnsynced(zxid) && isSkipped(zxid)))
    yield ['ZABSIM-30', WRONG_TREE, 'untilSnap'];
  if (replaying.some(({ zxid }) => server.buffered.has(zxid))) yield ['ZABSIM-42', WRONG_TREE, 'untilSnap'];
  if (refillsParent(recovered, server)) yield ['ZABSIM-13', WRONG_TREE, 'untilSnap'];
  // FileTxnIterator.init begins at the empty file, so nothing is replayed.
  if (cutAtRoll !== undefined && cutAtRoll < recovered.snapshotZxid && recovered.replayed === 0)
    yield ['ZABSIM-39', /\/lost-in-recovery/];
}

/** While the loaded snapshot was being taken, a znode was deleted, and then got a child again. */
function refillsParent(
  { snapshotZxid }: EventOf<'recovered'>,
  { replaying, snapshotEnds }: TracedServer,
): boolean {
  const end = snapshotEnds.get(snapshotZxid) ?? snapshotZxid;
  const deleted = new Set<string>();
  for (const change of changesOf(replaying.filter(({ zxid }) => zxid <= end))) {
    if (!('path' in change)) continue;
    if (change.type.startsWith('delete')) deleted.add(change.path);
    else if (change.type.startsWith('create') && deleted.has(parentPath(change.path))) return true;
  }
  return false;
}

const replays = (recovered: EventOf<'recovered'> | undefined, zxid: Zxid): boolean =>
  recovered !== undefined && recovered.snapshotZxid < zxid && zxid < recovered.lastZxid;

/** LearnerHandler.syncFollower sends the txns before minCommittedLog from the leader's log, with its holes. */
function* signsOfSynchronization(sync: EventOf<'syncDecision'>, leader: TracedServer): Iterable<Sign> {
  const isSkipped = (end: Zxid): boolean =>
    sync.mode !== 'SNAP' && sync.peerLastZxid < end && end < sync.minCommittedLog;
  for (const shape of [WRONG_TREE, HOLE]) {
    if (isSkipped(leader.installed)) yield ['ZOOKEEPER-2846', shape, 'untilSnap', serverParty(sync.learner)];
    if (leader.unlogged.some(isSkipped)) yield ['ZABSIM-4', shape, 'untilSnap', serverParty(sync.learner)];
  }
}

/** After a SNAP, a leader of 3.4 does not send again the proposals that the learner had logged. */
function* signsOfFirstSnap(sync: EventOf<'syncDecision'>, { outstanding }: TracedServer): Iterable<Sign> {
  if (sync.mode === 'SNAP' && outstanding.some(({ zxid }) => zxid === sync.peerLastZxid))
    yield ['ZABSIM-36', /\/commit-out-of-order/, 'untilNewRole'];
}

/** TxnLogProposalIterator.next gives an empty proposal for a damaged record, which ends LearnerHandler.syncFollower. */
function* signsOfDrop({ learner, reason }: EventOf<'learnerDropped'>, leader: TracedServer): Iterable<Sign> {
  if (
    leader.hasDamagedLog &&
    leader.awaitingSync.has(serverParty(learner)) &&
    reason.includes('LearnerHandler') &&
    leader.phase === 'serving'
  )
    yield ['ZABSIM-43', /\/not-serving\(up/, 'untilServing', serverParty(learner)];
}

/** A leader that knows of proposed members has a quorum of the old ones. */
function* signsOfQuorum(sids: readonly Sid[], { members }: TracedServer): Iterable<Sign> {
  if (members?.next !== undefined && createVerifier(members.current).containsQuorum(new Set(sids)))
    yield ['ZABSIM-17', /\/leader-without-quorum.*step=(connect|ackEpoch)/];
}

/** Learner.syncWithLeader has cleared its list of proposals at NEWLEADER, and finds none for a COMMIT. */
function* signsOfLateCommit({ phase, hasCommitAcrossNewLeader }: TracedServer): Iterable<Sign> {
  if (phase === 'acked' && hasCommitAcrossNewLeader) yield ['ZOOKEEPER-4394', /NullPointerException/];
}

/** Each of these messages has other causes too, so it counts only in the state in which the defect gives it. */
function* signsOfError(message: string, server: TracedServer): Iterable<Sign> {
  const { phase, installed, hasFuzzySnapshot, unlogged, endOfRole, delivered } = server;
  if (server.hasRootQuota && /Invalid path:? *$/.test(message))
    yield ['ZABSIM-12', UNSETTLED, 'untilServing'];
  if (phase === 'synchronizing') yield ['ZOOKEEPER-1653', /is older than (the last )?zxid/];
  if (installed > NO_TXNS || hasFuzzySnapshot) yield ['ZOOKEEPER-4689', /Failed to fetch acls/];
  // A TRUNC to before a SNAP finds no log file if the server has logged nothing since.
  if (server.truncatedTo !== undefined && server.truncatedTo < installed && server.logged === installed)
    yield ['ZOOKEEPER-4837', /Not able to truncate/];
  // FileTxnLog.append has preallocated a file whose header was still in the buffer.
  if (server.hasFailedSinceSync) yield ['ZABSIM-30', /invalid magic number/];
  const missing = Number(/out of order: (0x\w+)/.exec(message)?.[1]) - 1;
  if (unlogged.some((end) => end === missing)) yield ['ZABSIM-4', HOLE];
  else if (server.mayBeUnsynced(missing)) yield ['ZABSIM-30', HOLE];
  // The CommitProcessor of the ended role has applied its txn, but has not yet added it to the committedLog.
  else if (endOfRole !== undefined && phase === undefined && missing === delivered) yield ['ZABSIM-31', HOLE];
}
