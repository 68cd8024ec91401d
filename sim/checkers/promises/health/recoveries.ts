import { fromMs, type Micros } from '../../../kernel/time.ts';
import { isServer, serverParty, type Party } from '../../../trace/party.ts';
import type { CheckerContext } from '../../context.ts';
import { ROUNDING } from '../../state/process-clocks.ts';
import type { Disturbance, LateRecovery } from '../../rules/nothing-given-up.ts';

/** FastLeaderElection.finalizeWait. */
const FINALIZE_WAIT_MS = 200;
/** A vote that reaches a server before it looks is sent again, after 1, 2 and 4 times minNotificationInterval. */
const REPEATS = 1 + 2 + 4;
/** An election and a synchronization have about as many trips and flushes as this many answers. */
const ANSWERS = 3;

interface Vote {
  readonly at: Micros;
  readonly candidate: Party;
  readonly round: number;
  /** Whether the vote has reached the candidate. */
  isTold: boolean;
}

/**
 * Knows how long servers may take to serve after a single crash or start in an ensemble that was at rest. If a second
 * one comes during the election, or the election splits, a server may wait for the wrong leader until initLimit. No
 * time is known then.
 *
 * An election splits if a better vote arrives just as finalizeWait ends: some servers elect the old candidate, and
 * others leave it. A server repeats its vote only after a timeout (FastLeaderElection.lookForLeader).
 */
export class Recoveries {
  readonly #context: CheckerContext;
  readonly #answersWithin: Micros;
  /** By voter. */
  readonly #votes = new Map<Party, Vote>();
  /** By voter: when it last got a new connection to its candidate. */
  readonly #connectedAt = new Map<Party, Micros>();
  /** Since the cause: the candidates that a server has elected after finalizeWait, and those that a voter has left. */
  readonly #elected = new Set<Party>();
  readonly #left = new Set<Party>();
  /** The servers that have ended their own process, and have not recovered since. */
  readonly #exited = new Set<Party>();
  #changedAt: Micros = 0;
  #cause: Disturbance | undefined;

  constructor(context: CheckerContext, answersWithin: Micros) {
    this.#context = context;
    this.#answersWithin = answersWithin;
  }

  onCrashed(party: Party): void {
    if (!isServer(party)) return;
    this.#change(party, 'crashed');
    if (!this.#hasQuorum(party)) this.#cause = undefined;
  }

  onRecovered(party: Party): void {
    this.#change(party, 'started');
    this.#exited.delete(party);
  }

  /** An exit is a failure of its own. So the next crash or start is not the only one, even if it is this server's. */
  onExited(party: Party): void {
    if (this.#context.servers.up.has(party)) this.#exited.add(party);
  }

  onStopped(): void {
    // The server has stopped for another reason, such as the last zxid of an epoch.
    if (this.#context.now - this.#changedAt > this.#answersWithin) this.#cause = undefined;
  }

  onVote(voter: Party, candidate: Party, round: number): void {
    const last = this.#votes.get(voter);
    if (last?.round === round && last.candidate !== candidate) this.#left.add(last.candidate);
    this.#votes.set(voter, { at: this.#context.now, candidate, round, isTold: voter === candidate });
  }

  onElected(voter: Party, candidate: Party): void {
    const waited = this.#context.now - (this.#votes.get(voter)?.at ?? Infinity);
    if (waited >= fromMs(FINALIZE_WAIT_MS) - ROUNDING) this.#elected.add(candidate);
  }

  onNotification(receiver: Party, voter: Party, candidate: Party): void {
    const vote = this.#votes.get(voter);
    if (vote?.candidate === receiver && candidate === receiver) vote.isTold = true;
  }

  /** Two servers that dial each other at once replace their connection several times, and a vote waits for that. */
  onConnected(voter: Party, to: Party): void {
    if (this.#votes.get(voter)?.candidate === to) this.#connectedAt.set(voter, this.#context.now);
  }

  /** The time of the server's vote, if this candidate should have got it by now, and has not. */
  untoldVoteAt(voter: Party, candidate: Party): Micros | undefined {
    const vote = this.#votes.get(voter);
    if (vote?.candidate !== candidate || vote.isTold || this.#cause === undefined) return undefined;
    // An answer takes at least two trips, and a vote one.
    const sentAt = Math.max(vote.at, this.#connectedAt.get(voter) ?? 0);
    const isOverdue = vote.at >= this.#cause.at && this.#context.now - sentAt > this.#answersWithin / 2;
    return isOverdue && this.#context.servers.up.has(vote.candidate) ? vote.at : undefined;
  }

  /** Returns undefined if the server is in time, or if no time is known. */
  onServing(party: Party): LateRecovery | undefined {
    const cause = this.#cause;
    if (this.#isAtRest(party)) this.#cause = undefined;
    const allowed = this.#allowedFor(party);
    if (cause === undefined || this.#hasSplit || this.#context.now - cause.at <= allowed) return undefined;
    return { server: party, cause, took: this.#context.now - cause.at, allowed };
  }

  /** An observer rests before it looks for a leader, and hears of the result only when it asks again. */
  #allowedFor(party: Party): Micros {
    const { leaderConnectDelayDuringRetryMs, observerElectionDelayMs, minNotificationInterval } =
      this.#context.plan.ensemble;
    const waitsMs = FINALIZE_WAIT_MS + leaderConnectDelayDuringRetryMs + REPEATS * minNotificationInterval;
    const voter = fromMs(waitsMs) + ANSWERS * this.#answersWithin;
    const isVoter = this.#context.quorums.voters.some((sid) => serverParty(sid) === party);
    return isVoter ? voter : 3 * voter + fromMs(observerElectionDelayMs);
  }

  #change(server: Party, kind: Disturbance['kind']): void {
    const { now } = this.#context;
    // Servers learn of a crash only a moment later, and serve until then.
    const isAlone = this.#isAtRest() && now - this.#changedAt > this.#answersWithin;
    this.#cause = isAlone ? { at: now, server, kind } : undefined;
    this.#changedAt = now;
    this.#elected.clear();
    this.#left.clear();
  }

  get #hasSplit(): boolean {
    return [...this.#elected].some((candidate) => this.#left.has(candidate));
  }

  /**
   * Whether a quorum is up, all servers that are up serve, and none is down after an exit. `joining` begins to serve
   * with the current event.
   */
  #isAtRest(joining?: Party): boolean {
    if (this.#exited.size > 0) return false;
    const { servers } = this.#context;
    return (
      this.#hasQuorum() && [...servers.up].every((server) => server === joining || servers.isServing(server))
    );
  }

  /** Whether a quorum is up. `crashing` goes down with the current event. */
  #hasQuorum(crashing?: Party): boolean {
    const { quorums, servers } = this.#context;
    return quorums.isQuorum((sid) => serverParty(sid) !== crashing && servers.up.has(serverParty(sid)));
  }
}
