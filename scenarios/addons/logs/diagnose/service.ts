/** Finds when each server began and ceased to serve, from that server's own log. */
import type { Sid } from '../../../../protocol/ids.ts';
import { lastTimeOf } from '../facts.ts';
import type { Observed } from './ensemble.ts';
import { type FactOf, type FactType, named, peersIn } from './fact-index.ts';
import {
  CLIENTS_RETURN_MS,
  ELECTION_MS,
  IMMEDIATE_MS,
  MISSING_LINES_MS,
  SAME_EVENT_MS,
} from './thresholds.ts';

/** A server begins to serve. */
export interface Join {
  readonly type: 'join';
  readonly at: number;
  readonly sid: Sid;
  readonly leader: Sid | undefined;
  readonly epoch: number | undefined;
  /** The quorum that a leader names, including itself. */
  readonly supporters?: readonly Sid[];
  /**
   * - established: the server is the leader, and has got its quorum.
   * - elected: the server took part in the election.
   * - found: the server found a leader that was already leading.
   * - earlier: the server joined before its log begins.
   * - unknown: the log has no votes.
   */
  readonly how: 'established' | 'elected' | 'found' | 'earlier' | 'unknown';
}

/** A server ceases to serve. */
export interface Leave {
  readonly type: 'leave';
  /** When the server ceased to work, which may be long before anybody noticed. */
  readonly at: number;
  readonly sid: Sid;
  /** The server's own line about it. A leave that only other servers have seen has none. */
  readonly fact?: FactOf;
  /** If this is set, the leave counts only while that server leads. */
  readonly under?: Sid;
}

/** The logs no longer show that a server is out of service, so the server may be serving from now on. */
interface MayServe {
  readonly type: 'mayServe';
  readonly at: number;
  readonly sid: Sid;
}

export type ServiceChange = Join | Leave | MayServe;

/** The facts that a server logs while it has no leader. */
export const LEADERLESS = [
  'started',
  'role',
  'election',
  'noVotes',
  'noChannel',
  'noLeaderPort',
  'leaderLost',
  'gaveUp',
  'sync',
  'refused',
  'exited',
  'noData',
] as const;

export const isLeaderless = (fact: FactOf): boolean =>
  fact.type === 'refused'
    ? fact.why === 'notServing'
    : (LEADERLESS as readonly FactType[]).includes(fact.type);

/** After one of these facts, the server certainly does not serve. */
const ENDS = ['started', 'role', 'election', 'noVotes', 'leaderLost', 'gaveUp', 'exited', 'stopped'] as const;

/** A log that begins with one of these facts is that of a server which was serving already. */
const WORK: readonly FactType[] = [
  'expired',
  'learnerLost',
  'ackTimeout',
  'slowFsync',
  'jvmPause',
  'client',
  'txn',
  'firstTxn',
  'threadDied',
  'reconfig',
];

/** Only a start ends with such an exit, except in old releases, whose SyncRequestProcessor exits with an exception. */
const isFailedStart = (fact: FactOf | undefined): boolean =>
  fact?.type === 'exited' && fact.error !== '' && fact.thread?.startsWith('SyncThread') !== true;

/** A server without one of these threads processes no write. */
export const isVital = ({ name }: FactOf<'threadDied'>): boolean =>
  /^(?:SyncThread|ProcessThread|CommitProc)/.test(name);

/** The lines about one change of role lie within this time, also if a reconfiguration causes the change. */
const ROLE_CHANGE_MS = 5000;

/**
 * Goes through the facts of one server. The states are `unknown` (at first), `serving` and `out`.
 *
 * | from         | to      | on                                                               | emits           |
 * | ------------ | ------- | ---------------------------------------------------------------- | --------------- |
 * | any          | serving | the line that this leader has a quorum                           | Join            |
 * | unknown      | serving | a fact that only a serving server logs                           | Join, `earlier` |
 * | unknown, out | serving | a sign of service (see `#servesSince`)                           | Join            |
 * | any          | out     | a fact in ENDS                                                   | Leave           |
 * | serving      | out     | the death of a vital thread                                      | Leave           |
 * | out          | out     | a silence that is too long for a server without a leader         | MayServe        |
 *
 * The log of one server also tells about others: a leader's supporters may serve, and a server that votes has left.
 */
class ServiceTracker {
  readonly changes: ServiceChange[] = [];
  readonly #observed: Observed;
  readonly #sid: Sid;
  readonly #hasFullLog: boolean;
  #state: 'unknown' | 'serving' | 'out' = 'unknown';
  /** When the server entered its state. */
  #since = -Infinity;
  /** The time of the latest line that shows the server without a leader. */
  #leaderlessAt = -Infinity;
  /** The leader that the votes name, and how the server came to it. Both go into the next Join. */
  #leader: Sid | undefined;
  #how: Join['how'] = 'unknown';
  #isLooking = false;
  /** The round of the server's own votes, or 0 before its first vote in this election. */
  #round = 0;
  /** Whether this process has served. Until then its rounds count from 1, and cannot be compared with other votes. */
  #hasServed = false;

  constructor(observed: Observed, sid: Sid) {
    this.#observed = observed;
    this.#sid = sid;
    this.#hasFullLog = observed.facts.hasFullLog(sid);
    for (const fact of observed.facts.own(sid)) this.#take(fact);
    this.#mayServeIfQuietUntil(Infinity);
  }

  #take(fact: FactOf): void {
    if (fact.type === 'vote') return this.#onVote(fact);
    if (fact.type === 'established') return this.#onEstablished(fact.at, fact.epoch, fact.supporters);
    if (this.#standsForEstablished(fact))
      return this.#onEstablished(fact.at, undefined, fact.type === 'listening' ? [this.#sid] : []);
    if (this.#state === 'unknown' && (WORK.includes(fact.type) || this.#endsService(fact))) {
      this.#joinEarlier(fact);
    } else if (this.#state !== 'serving') {
      const at = this.#servesSince(fact);
      if (at !== undefined) this.#join(at);
    }
    if (isLeaderless(fact)) {
      this.#mayServeIfQuietUntil(fact.at);
      this.#leaderlessAt = lastTimeOf(fact);
    }
    if ((ENDS as readonly FactType[]).includes(fact.type)) this.#leave(fact);
    else if (fact.type === 'threadDied' && this.#state === 'serving' && this.#stopsWrites(fact))
      this.#leave(fact);
  }

  /**
   * Whether a fact takes the place of the line about the quorum. A standalone server has no quorum and only opens its
   * port. An excerpt of a leader's log may have only the later line about its broadcast phase.
   */
  #standsForEstablished({ type, at }: FactOf): boolean {
    const { facts, ensemble } = this.#observed;
    // NIOServerCnxnFactory opens the port before it loads the data, so a start may still end with an exception.
    if (type === 'listening')
      return (
        !isFailedStart(facts.of([...WORK, ...ENDS], this.#sid).first(at + 1)) &&
        (ensemble.isStandalone ||
          (facts.of('standalone', this.#sid).last(at - MISSING_LINES_MS, at) !== undefined &&
            facts.of('role', this.#sid).first(at, at + MISSING_LINES_MS) === undefined))
      );
    return (
      type === 'broadcasts' &&
      this.#state !== 'serving' &&
      facts.of(['established', 'reconfig']).around(at, ROLE_CHANGE_MS).length === 0
    );
  }

  #onEstablished(at: number, epoch: number | undefined, supporters: readonly Sid[]): void {
    const leader = this.#sid;
    this.changes.push({ type: 'join', at, sid: leader, leader, epoch, supporters, how: 'established' });
    for (const sid of supporters) this.changes.push({ type: 'mayServe', at, sid });
    this.#beginServing(at);
  }

  #onVote(vote: FactOf<'vote'>): void {
    const { from, state, leader, round } = vote;
    if (!this.#isLooking) return;
    if (state === 'LEADING') [this.#leader, this.#how] = [leader, 'found'];
    if (state !== 'LOOKING') return;
    if (from !== this.#sid) return this.#onPeerLooking(vote);
    this.#round = round;
    if (this.#how !== 'found') [this.#leader, this.#how] = [leader, 'elected'];
  }

  /**
   * A peer without a log has left if it votes in the current round or a later one. Older rounds prove nothing, because
   * QuorumCnxManager.SendWorker repeats its last vote on each new connection.
   */
  #onPeerLooking({ at, from, round }: FactOf<'vote'>): void {
    const { facts, ensemble } = this.#observed;
    const isCurrent = this.#hasServed && this.#round > 0 && round >= this.#round;
    if (!isCurrent || facts.hasLog(from)) return;
    // A peer that votes this soon has lost the same leader, and so ceased to work when this server did.
    const isSameLoss = at - this.#since < ensemble.syncMs + ELECTION_MS;
    this.changes.push({ type: 'leave', at: isSameLoss ? this.#since : at, sid: from });
  }

  /**
   * The death of a vital thread stops writes, with two exceptions. Known defects have findings of their own. And a
   * leader without its SyncThread still commits what its followers log, until Leader.lead notices the death in the next
   * tick.
   */
  #stopsWrites(fact: FactOf<'threadDied'>): boolean {
    const { facts, ensemble } = this.#observed;
    const nextTick = fact.at + ensemble.tickMs + SAME_EVENT_MS;
    const resignsSoon = facts.of(['gaveUp', 'role'], this.#sid).first(fact.at, nextTick) !== undefined;
    return isVital(fact) && fact.defect === undefined && !(fact.name === 'SyncThread' && resignsSoon);
  }

  /** Whether the fact shows that the server has served until now. */
  #endsService(fact: FactOf): boolean {
    if (fact.type === 'gaveUp') return fact.why === 'noQuorum' && this.#state === 'unknown';
    return (
      fact.type === 'leaderLost' &&
      (fact.stage === 'broadcast' || (fact.stage === undefined && this.#state === 'unknown'))
    );
  }

  /** When the trouble began that a fact reports. Timeouts and slow operations are logged only when they are over. */
  #beganAt(fact: FactOf): number {
    const isTimeout = fact.type === 'ackTimeout' || ('how' in fact && fact.how === 'silent');
    if (fact.type === 'slowFsync' || fact.type === 'jvmPause') return fact.at - fact.ms;
    return isTimeout ? fact.at - this.#observed.ensemble.syncMs : fact.at;
  }

  /**
   * Since when the server has served, if the fact shows that it does. A learner says so itself only since release 3.5
   * and at the level INFO. Otherwise the end of its service, a synchronization or a txn has to tell.
   */
  #servesSince(fact: FactOf): number | undefined {
    if (fact.type === 'serving') return this.#isPhaseOfOldRole(fact) ? undefined : fact.at;
    if (this.#endsService(fact)) return this.#unloggedJoinBefore(fact);
    if (fact.type !== 'firstTxn' && fact.type !== 'txn' && fact.type !== 'sync') return undefined;
    if (this.#laterLineDecides(fact)) return undefined;
    if (!this.#hasFullLog) return this.#joinAmongWarnings(fact);
    const isOnlySynchronizing = fact.type === 'sync' && this.#logsService();
    return this.#isLooking || isOnlySynchronizing ? undefined : fact.at;
  }

  /** In a reconfiguration, a server logs its new role together with the broadcast phase of its old role. */
  #isPhaseOfOldRole({ at }: FactOf): boolean {
    return this.#isLooking && this.#observed.facts.of('reconfig').last(at - ROLE_CHANGE_MS, at) !== undefined;
  }

  /**
   * The server has lost a leader that no line shows it joining. The join lies between its last election and the loss.
   */
  #unloggedJoinBefore(loss: FactOf): number {
    const latest = this.#beganAt(loss) - 1;
    // A full log that stops in an election lacks lines, so the join may have come at any time up to the loss.
    const lacksLines = this.#hasFullLog && this.#isLooking;
    const estimate = lacksLines ? latest : Math.min(latest, this.#endOfElection(loss));
    return Math.max(this.#leaderlessAt, estimate);
  }

  /** An election that ends without a line is taken to end right after its last line. */
  #endOfElection({ at }: FactOf): number {
    return Math.min(at, this.#leaderlessAt + IMMEDIATE_MS);
  }

  #logsService(): boolean {
    return this.#observed.facts.of('serving', this.#sid).all.length > 0;
  }

  /** Whether the server goes on to log that it serves, or that its synchronization has failed. */
  #laterLineDecides({ at }: FactOf): boolean {
    const next = this.#observed.facts
      .of(['serving', 'established', ...ENDS], this.#sid)
      .first(at + 1, at + MISSING_LINES_MS);
    if (next?.type !== 'leaderLost') return next?.type === 'serving' || next?.type === 'established';
    // Without a stack trace, the loss came before the service if this server logs its service at other times.
    return next.stage === undefined ? this.#logsService() : next.stage === 'sync';
  }

  /** In a log of warnings, a txn is the only sign of service, and it comes only when a client writes. */
  #joinAmongWarnings(fact: FactOf): number | undefined {
    const { type, at } = fact;
    // A txn shortly before the first txn of an epoch is part of a DIFF, and no sign of service.
    const isInDiff =
      type !== 'firstTxn' &&
      this.#observed.facts.of('firstTxn').first(at, at + CLIENTS_RETURN_MS) !== undefined;
    if (isInDiff) return undefined;
    this.#leaderlessAt = this.#awaitedStart(at) ?? this.#leaderlessAt;
    // A late txn shows an idle ensemble rather than a long election.
    return at - this.#leaderlessAt <= CLIENTS_RETURN_MS ? at : this.#endOfElection(fact);
  }

  /**
   * If the server reached too few peers at its last attempt, the election had to wait for the next start of a server.
   */
  #awaitedStart(before: number): number | undefined {
    const { facts, ensemble } = this.#observed;
    const attempts = facts.of('noChannel', this.#sid);
    const absent = peersIn(attempts.around(attempts.last(this.#since, before)?.at ?? -Infinity));
    return ensemble.hasQuorumWithout(new Set(absent))
      ? undefined
      : facts.of('started').first(this.#leaderlessAt, before)?.at;
  }

  /** The join is put before the first line, and before the beginning of the first timeout that the log reports. */
  #joinEarlier(fact: FactOf): void {
    const { facts } = this.#observed;
    const firstLoss = facts.of(['leaderLost', 'learnerLost', 'ackTimeout'], this.#sid).first() ?? fact;
    this.#how = 'earlier';
    this.#join(
      Math.min(facts.lineAfter(this.#sid, -Infinity), this.#beganAt(fact), this.#beganAt(firstLoss)) - 1,
    );
  }

  #join(at: number): void {
    // The leader that accepts the server goes before the votes, because those may name two leaders.
    const { facts, ensemble } = this.#observed;
    const accepted = facts
      .of('learner')
      .between(Math.max(this.#since, at - ensemble.initMs), at)
      .findLast(({ peer }) => peer === this.#sid);
    const leader = named(accepted?.sid) ?? (this.#leader === this.#sid ? undefined : this.#leader);
    this.changes.push({
      type: 'join',
      at,
      sid: this.#sid,
      leader,
      epoch: this.#epochAfter(at),
      how: this.#how,
    });
    this.#beginServing(at);
    this.#isLooking = false;
  }

  /** The highest epoch of the txns after a join counts, because the SyncThread may still log older txns of the DIFF. */
  #epochAfter(at: number): number | undefined {
    const { facts } = this.#observed;
    // In a log of warnings only the nearest txns count, because a later change of leader may leave no line.
    const limit = at + (this.#hasFullLog ? MISSING_LINES_MS : SAME_EVENT_MS);
    const until = facts.of(ENDS, this.#sid).first(at + 1, limit)?.at ?? limit;
    const epochs = facts
      .of(['txn', 'firstTxn'], this.#sid)
      .between(at, until)
      .map((txn) => txn.epoch);
    return epochs.length === 0 ? undefined : epochs.reduce((a, b) => Math.max(a, b));
  }

  #beginServing(at: number): void {
    this.#state = 'serving';
    this.#since = at;
    this.#hasServed = true;
  }

  #leave(fact: FactOf): void {
    const hasDecided = fact.type === 'role' && fact.role !== 'LOOKING';
    const isNewElection = !hasDecided && fact.type !== 'noVotes';
    if (isNewElection) [this.#leader, this.#how, this.#round] = [undefined, 'unknown', 0];
    this.#isLooking = !hasDecided;
    if (fact.type === 'started') this.#hasServed = false;
    // A log of warnings repeats the Leave, because the server may have served since its last line.
    const isKnownToBeOut =
      this.#state === 'out' && this.#hasFullLog && this.changes.at(-1)?.type !== 'mayServe';
    if (isKnownToBeOut) return;
    this.#since = this.#state === 'serving' ? Math.max(this.#since, this.#beganAt(fact)) : fact.at;
    this.#state = 'out';
    this.changes.push({ type: 'leave', at: this.#since, sid: this.#sid, fact });
  }

  /** A quiet server may be serving again. A log of warnings has no line for an election that succeeds. */
  #mayServeIfQuietUntil(at: number): void {
    const quietMs = this.#hasFullLog ? MISSING_LINES_MS : ELECTION_MS;
    if (this.#state === 'out' && at - this.#leaderlessAt > quietMs)
      this.changes.push({
        type: 'mayServe',
        at: Math.max(this.#since, this.#leaderlessAt) + quietMs,
        sid: this.#sid,
      });
  }
}

export const serviceChangesOf = (observed: Observed, sid: Sid): readonly ServiceChange[] =>
  new ServiceTracker(observed, sid).changes;
