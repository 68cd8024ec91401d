import { limitsRoot } from '../../../../protocol/database/quotas.ts';
import { hasFailed, type Txn, type TxnBody } from '../../../../protocol/database/txn.ts';
import type { Sid } from '../../../../protocol/ids.ts';
import { createVerifier } from '../../../../protocol/quorum.ts';
import { sizeOfTxn } from '../../../../protocol/storage/sizes.ts';
import type { Inspection } from '../../../../sim/judge/checkers/state/inspection.ts';
import { type Micros, toMs } from '../../../../sim/kernel/time.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import type { InspectionSink } from '../../../../sim/addons/java/proxy/real-inspector.ts';
import { type Party, serverParty } from '../../../../sim/model/trace/party.ts';
import type { EventOf, TraceEvent } from '../../../../sim/model/trace/trace-events.ts';
import { defectsOfRealServers } from '../../../history/plan-defects.ts';
import { BLOCKED_SEND, signsOfCall } from './call-signs.ts';
import { DataFlow } from './data-flow.ts';
import {
  changesOf,
  defectsOfVote,
  replays,
  signsOfAck,
  signsOfEarlyAck,
  signsOfError,
  signsOfExit,
  signsOfGapInMemory,
  signsOfRecovery,
  signsOfStaleAcl,
  signsOfSynchronization,
  signsOfTriedStart,
  signsOfTruncation,
} from './disk-signs.ts';
import { LateProposalSigns } from './late-proposal-signs.ts';
import { SettingSigns } from './setting-signs.ts';
import {
  appliedAgain,
  type ScopedFailure,
  isOfTestSnapshot,
  type Sign,
  SignScopes,
  UNSETTLED,
} from './sign-scopes.ts';
import { StandstillSigns } from './standstill-signs.ts';
import { TracedRequests } from './traced-requests.ts';
import { TracedServer } from './traced-server.ts';

/** After these failures, the ensemble has no single history, so the checkers may accuse any server. */
const OF_ENSEMBLE = /^(one-leader-per-epoch|quorum-commits|nothing-committed-lost)\//;

/** Before 3.5, PathUtils.validatePath leaves out the ends of the ranges of forbidden characters. */
const EDGE_OF_FORBIDDEN = /[\u001f\u007f\u009f\uf8ff\ufff0\uffff]/;

/** Finds the known defects whose preconditions the trace of real servers shows, so that no seed has to repeat them. */
export class Signs implements InspectionSink {
  readonly #plan: RunPlan;
  readonly #scopes = new SignScopes();
  readonly #flow = new DataFlow();
  readonly #servers = new Map<Party, TracedServer>();
  /** The versions of the members that a learner has applied at UPTODATE, while they were only proposed. */
  readonly #appliedEarly = new Set<number>();
  /** When a server has first applied a commit twice. */
  #repeatedMs: number | undefined;
  readonly #requests = new TracedRequests();
  readonly #lateProposals: LateProposalSigns;
  readonly #settings: SettingSigns;
  readonly #standstills: StandstillSigns;

  constructor(plan: RunPlan) {
    this.#plan = plan;
    this.#lateProposals = new LateProposalSigns(plan.ensemble.initialCounter);
    this.#settings = new SettingSigns(plan, (party) => this.#server(party));
    this.#standstills = new StandstillSigns(plan);
  }

  onEvent(at: Micros, party: Party, event: TraceEvent): void {
    const [ms, server] = [toMs(at), this.#server(party)];
    this.#scopes.follow(ms, party, event);
    this.#flow.follow(ms, party, event);
    this.#standstills.follow(ms, party, event);
    for (const sign of this.#settings.signsIn(party, event)) this.#scopes.add(ms, party, sign);
    for (const sign of this.#lateProposals.signsIn(party, event)) this.#scopes.add(ms, party, sign);
    const carrier = event.type === 'delivered' ? event.packet : event;
    if ('txn' in carrier)
      for (const sign of signsOfTxn(carrier.txn, this.#plan)) this.#scopes.add(ms, party, sign);
    for (const sign of this.#signsOfAcks(event) ??
      this.#signsOfRefusal(event) ??
      this.#signsOfReply(party) ??
      this.#signsOfMembers(event, server) ??
      signsIn(event, server, this.#plan))
      this.#scopes.add(ms, party, sign);
    if (event.type === 'protocolError' && this.#hasEarlyAck(server))
      this.#scopes.add(ms, party, ['ZOOKEEPER-4685', /and not of NEWLEADER/]);
    if (event.type === 'applied' && server.isRepeated(event)) this.#repeatedMs ??= ms;
    for (const sign of signsOfOwnStep(event, server, this.#plan)) this.#scopes.add(ms, party, sign);
    if (event.type === 'proposed')
      for (const sign of this.#signsOfRequest(event.txn, server)) this.#scopes.add(ms, party, sign);
    if (event.type === 'delivered' && this.#requests.isOfEndedRole(event, this.#server(event.from)))
      this.#scopes.add(ms, party, ['ZABSIM-57', /\/requests-reordered/, 'untilNewRole']);
    this.#requests.follow(party, event, server);
    server.follow(event, at);
    if (event.type === 'syncDecision') this.#onSync(event, server);
    else if (event.type === 'epochAcked') this.#onEpochAcked(ms, party, event);
  }

  #onEpochAcked(ms: number, party: Party, { acks }: EventOf<'epochAcked'>): void {
    const leader = this.#server(party);
    leader.wrongVotes = acks.flatMap((sid) => [...defectsOfVote(this.#server(serverParty(sid)), leader)]);
    for (const issue of leader.wrongVotes)
      this.#scopes.add(ms, party, [issue, /\/leader-lacks-txn/, 'untilNewRole']);
  }

  onInspection(at: Micros, inspection: Inspection): void {
    if (inspection.kind !== 'disk') return;
    const { server } = inspection;
    for (const sign of signsOfTriedStart(inspection, this.#server(server)))
      this.#scopes.add(toMs(at), server, sign);
  }

  #onSync(sync: EventOf<'syncDecision'>, leader: TracedServer): void {
    const learner = this.#server(serverParty(sync.learner));
    learner.endOfDiff = sync.maxCommittedLog;
    if (cutsProposals(sync, leader)) learner.cut = sync;
  }

  #server(party: Party): TracedServer {
    return this.#servers.getOrInsertComputed(party, () => new TracedServer());
  }

  *#signsOfRequest(txn: Txn, leader: TracedServer): Iterable<Sign> {
    if (this.#requests.metStaleAcl(txn, leader)) yield ['ZABSIM-11', /\/wrong-txn.*NOAUTH/];
    if (this.#requests.pathsOf(txn).some((path) => EDGE_OF_FORBIDDEN.test(path)))
      yield ['ZOOKEEPER-1628', /\/unexplained-answer/];
  }

  #signsOfAcks(event: TraceEvent): readonly Sign[] | undefined {
    if (event.type !== 'committed' && event.type !== 'established') return undefined;
    const zxid = event.type === 'committed' ? event.zxid : event.lastZxid;
    return event.acks
      .map((sid) => this.#server(serverParty(sid)))
      .flatMap((server) => [
        ...signsOfAck(zxid, server),
        ...(event.type === 'established' ? signsOfEarlyAck(zxid, server) : []),
      ]);
  }

  /** The SyncThread of a learner has acknowledged a txn of its DIFF, before its ACK of NEWLEADER. */
  #hasEarlyAck({ firstAcks }: TracedServer): boolean {
    return [...firstAcks].some(([from, zxid]) => this.#server(from).gotBeforeNewLeader(zxid));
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

  #signsOfReply(client: Party): readonly Sign[] | undefined {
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

  /**
   * A server that applies a commit twice has a bug of its own, which may cause any later failure. It breaks
   * committed-logs-agree, even if the result only has an earlier contradiction of that promise.
   */
  isOwnBug({ shape = '', atMs = Infinity }: ScopedFailure): boolean {
    if (this.#repeatedMs === undefined) return false;
    return atMs >= this.#repeatedMs || shape.startsWith('committed-logs-agree/');
  }

  /** Whether the damage that these defects have done in the earlier failure can have reached the later one. */
  reaches(earlier: ScopedFailure, defects: readonly string[], later: ScopedFailure): boolean {
    // A test snapshot has the data of no server, so only a wrong txn can harm it.
    if (isOfTestSnapshot(later)) return /\/(impossible|wrong)-txn/.test(earlier.shape ?? '');
    const origins = this.#scopes.serversOf(earlier, defects);
    const accused = [...(later.concerns?.parties ?? []), ...this.#scopes.serversOf(later, [])];
    if (OF_ENSEMBLE.test(earlier.shape ?? '') || origins.length === 0 || accused.length === 0) return true;
    const reached = this.#flow.reachedBy(origins, earlier.atMs ?? Infinity, later.atMs ?? Infinity);
    return accused.some((party) => reached.has(party));
  }

  /** The defects of the plan's releases that explain this failure. */
  defectsOf(failure: ScopedFailure): readonly string[] {
    if (this.isOwnBug(failure)) return [];
    const stuck = [...this.#servers].flatMap(([party, server]) =>
      keepsOut(party, failure)
        ? [...whyStuck(server, failure, this.#plan), ...this.#settings.whyStuck(party, failure)]
        : [],
    );
    const issues = [...this.#scopes.issuesOf(failure), ...stuck, ...this.#standstills.defectsOf(failure)];
    return defectsOfRealServers(this.#plan).filter(
      (issue) => issues.includes(issue) && !this.#lateProposals.refutes(issue),
    );
  }
}

function signsIn(event: TraceEvent, server: TracedServer, plan: RunPlan): Iterable<Sign> {
  switch (event.type) {
    case 'proposed':
      return [...signsOfProposal(event.txn, server, plan), ...signsOfOldRequest(event.txn, server)];
    case 'logTruncated':
      return event.zxid === server.cut?.maxCommittedLog ? [['ZABSIM-1', /\/lost-in-truncation/]] : [];
    case 'applied':
      return signsOfApplying(event, server);
    case 'digestMismatch':
      return event.zxid === server.appliedLate ? [['ZABSIM-31', /\/txn-has-wrong-digest/, 'untilSnap']] : [];
    case 'serving':
      return [...signsOfServing(server, plan), ...signsOfStaleAcl(event, server, plan)];
    case 'learnerDropped':
      return signsOfDrop(event, server);
    case 'truncated':
      return signsOfTruncation(event.zxid, server);
    case 'recovered':
      return [...signsOfRecovery(event, server), ...signsOfStaleAcl(event, server, plan)];
    case 'syncDecision':
      return [
        ...signsOfSynchronization(event, server),
        ...signsOfGapInMemory(event, server),
        ...signsOfFirstSnap(event, server),
        ...signsOfShortHistory(event, server),
      ];
    case 'epochFixed':
      return signsOfQuorum(event.connecting, server);
    case 'epochAcked':
      return [
        ...signsOfQuorum(event.acks, server),
        ...(server.files.hasEpochFailed ? [unacceptedEpoch('ZABSIM-37')] : []),
      ];
    case 'socketFull':
      return [BLOCKED_SEND];
    case 'callStruck':
      return signsOfCall(event, server);
    case 'exited':
      return [...signsOfError(event.reason, server), ...signsOfExit(server)];
    case 'protocolError':
      return [...signsOfError(event.what, server), ...signsOfLateCommit(server)];
    default:
      return [];
  }
}

/** A server has gone on although it could not write acceptedEpoch. */
const unacceptedEpoch = (issue: string): Sign => [
  issue,
  /current-above-accepted|step=acceptedEpoch|is less than the current epoch/,
  'untilAcceptedEpoch',
];

function* signsOfOwnStep(event: TraceEvent, server: TracedServer, { ensemble }: RunPlan): Iterable<Sign> {
  // QuorumPeer.setAcceptedEpoch has changed its field before the failed write, so the next role does not try again.
  if (event.type === 'epochWritten' && event.file === 'currentEpoch' && server.files.mayLackAcceptedEpoch)
    yield unacceptedEpoch('ZOOKEEPER-2307');
  // QuorumPeer.setCurrentEpoch does the same, and the next vote has the epoch of that field.
  if (event.type === 'state' && server.files.hasEpochFailed)
    yield ['ZOOKEEPER-2307', /\/vote-with-other-epoch/, 'untilServing'];
  // Leader.processAck of 3.4 only counts the ACKs. After a restart, the leader may know the further server.
  if (event.type !== 'committed' || server.starts > 1) return;
  const voters = ensemble.servers.filter(({ learnerType, joins }) => learnerType === 'PARTICIPANT' && !joins);
  const hasNewcomer = ensemble.servers.some(({ sid, joins }) => joins === true && event.acks.includes(sid));
  if (hasNewcomer && event.acks.length > voters.length / 2) yield ['ZABSIM-44', /\/too-few-acks/];
}

const CANNOT_LOG: Sign = ['ZABSIM-28', UNSETTLED, 'untilFlush'];

function* signsOfServing({ role, isTreeFuzzy }: TracedServer, { ensemble }: RunPlan): Iterable<Sign> {
  if (role === 'OBSERVING' && isTreeFuzzy) yield ['ZABSIM-40', /\/digests-differ/];
  if (ensemble.snapSizeLimit === 0) yield CANNOT_LOG;
}

/** The txn takes a zxid, and is in no log. A TRUNC fails if the server has no log at all. */
const OWN_SESSION: readonly Sign[] = [
  ['ZOOKEEPER-3863', /\/applied-(unproposed|other-txn)/],
  ['ZOOKEEPER-3863', /Not able to truncate/, 'untilFlush'],
];

function signsOfApplying(event: EventOf<'applied'>, server: TracedServer): readonly Sign[] {
  const { zxid, body } = event.txn;
  if (server.isReadOnly && event.cause === 'commit' && body.type.endsWith('Session')) return OWN_SESSION;
  if (server.isLate(event)) return appliedAgain('ZABSIM-31');
  // A leader of 3.4 sends a txn from its committedLog, and once more if it is still in Leader.toBeApplied.
  const cameTwice = zxid === server.endOfDiff && zxid === server.tree && server.timesGot(zxid) === 2;
  return cameTwice ? appliedAgain('ZABSIM-36') : [];
}

const isTooLong = (txn: Txn, { juteMaxBuffer }: RunPlan['ensemble']): boolean =>
  txn.body.type === 'closeSession' && sizeOfTxn(txn) > 2 * juteMaxBuffer;

/** The absence of this server can be the reason for the failure. */
const keepsOut = (server: Party, { shape = '', concerns }: ScopedFailure): boolean =>
  /\/(not-serving|member-left-out)/.test(shape)
    ? (concerns?.parties.includes(server) ?? true)
    : UNSETTLED.test(shape);

/** A server that cannot read its log at the end of a role clears its tree, and never manages to load it. */
function* whyStuck(
  { idleSince, role, closes, logged, files }: TracedServer,
  { atMs = Infinity }: ScopedFailure,
  { ensemble }: RunPlan,
): Iterable<string> {
  // An observer votes without its zxid, so it only fails in Learner.registerWithLeader, again and again.
  if (role === 'OBSERVING' && files.mayHaveEmptyLog) yield 'ZOOKEEPER-2332';
  if (idleSince === undefined || toMs(idleSince) > atMs) return;
  if (closes.some((txn) => txn.zxid <= logged && isTooLong(txn, ensemble))) yield 'ZOOKEEPER-4306';
  if (files.mayHaveEmptyLog) yield 'ZOOKEEPER-2332';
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

const setsRoot = (body: TxnBody): boolean =>
  (body.type === 'setData' || body.type === 'setACL') && body.path === '/';

const changesChildOfRoot = (body: TxnBody): boolean =>
  /^(create|delete)/.test(body.type) && 'path' in body && body.path.lastIndexOf('/') === 0;

/** A leader that wrong votes have elected hands its history to a learner. */
function* signsOfShortHistory(
  { learner, mode }: EventOf<'syncDecision'>,
  leader: TracedServer,
): Iterable<Sign> {
  if (mode !== 'TRUNC') return;
  for (const issue of leader.wrongVotes)
    yield [issue, /\/lost-in-truncation/, 'untilNewRole', serverParty(learner)];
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
