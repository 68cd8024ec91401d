/**
 * Differs: a server puts off the votes for a candidate that has failed it again and again, so that the others can elect
 * one of their own. ZooKeeper compares only histories and ids. So a server wins each election although it cannot write,
 * does not hear its voters, or soon crashes again (ZABSIM-50). A vote that is put off is like one that comes late, so
 * no safety depends on this.
 */
import type { Sid } from '../ids.ts';
import type { Notification } from '../packets.ts';
import type { ServerContext } from '../server-context.ts';

export interface Received {
  readonly from: Sid;
  readonly notification: Notification;
}

interface Election {
  /** Gets the votes that were put off, if the election does not end without them. */
  readonly takeBack: (votes: readonly Received[]) => void;
  /** A server has dropped the vote of this one while it still followed or led. */
  readonly repeatVote: () => void;
}

const MAX_FAILURES = 3;
/** Servers that look for a leader together need little more than finalizeWait to agree without the candidate. */
const WAIT_MS = 500;
const TIMER = 'election/failedLeaders';

export class FailedLeaders {
  readonly #context: ServerContext;
  readonly #election: Election;
  /** By leader, since the last one that has lasted. The latest to fail comes last. */
  readonly #failures = new Map<Sid, number>();
  /** The candidates whose votes are put off now, in the same order. */
  #avoided: readonly Sid[] = [];
  /** By sender: its last vote, if that is put off. */
  readonly #putOff = new Map<Sid, Received>();
  /** The servers that still follow or lead. They may be needed for a quorum without these candidates. */
  readonly #awaited = new Set<Sid>();
  #round = 0;
  /** How often the wait has ended in this round. */
  #waits = 0;

  constructor(context: ServerContext, election: Election) {
    this.#context = context;
    this.#election = election;
  }

  /**
   * The leader has not begun to synchronize this server, or has not lasted for initLimit + syncLimit ticks. If this
   * server fails as often itself, the candidates that it has avoided may be no worse.
   */
  onFailed(leader: Sid): void {
    const before = this.#failures.get(leader) ?? 0;
    this.#failures.delete(leader);
    this.#failures.set(leader, before + 1);
    if (leader === this.#context.self.sid && before + 1 >= MAX_FAILURES) this.#failures.clear();
  }

  onLasted(): void {
    this.#failures.clear();
  }

  onRoundBegan(round: number): void {
    this.#round = round;
    this.onElectionEnded();
    const failed = [...this.#failures].flatMap(([sid, times]) => (times >= MAX_FAILURES ? sid : []));
    if (failed.length === 0 || this.#context.release.failedLeadersWinAgain) return;
    this.#avoided = failed;
    this.#waits = 0;
    this.#wait();
  }

  onElectionEnded(): void {
    if (this.#avoided.length === 0) return;
    this.#avoided = [];
    this.#putOff.clear();
    this.#awaited.clear();
    this.#context.timers.cancel(TIMER);
  }

  /** A server may always join a leader that a quorum follows, so only the votes of LOOKING servers are put off. */
  putsOff(received: Received): boolean {
    const { from, notification } = received;
    const isLooking = notification.state === 'LOOKING';
    if (isLooking && notification.electionEpoch > this.#round) this.onRoundBegan(notification.electionEpoch);
    if (this.#avoided.length === 0) return false;
    if (this.#waits === 0 && isLooking === this.#awaited.has(from)) {
      if (isLooking) this.#awaited.delete(from);
      else this.#awaited.add(from);
      if (isLooking) this.#election.repeatVote();
      this.#wait();
    }
    this.#putOff.delete(from);
    if (isLooking && this.#avoided.includes(notification.leader)) this.#putOff.set(from, received);
    return this.#putOff.has(from);
  }

  /** A follower may wait for initLimit to connect, and as long again for the first answer. */
  #wait(): void {
    const { timers, initLimitMs } = this.#context;
    timers.set(TIMER, WAIT_MS + (this.#awaited.size > 0 ? 2 * initLimitMs : 0), () => this.#onWaited());
  }

  /**
   * No quorum has agreed, so it may need one of these candidates. They come back one by one, and on each server the
   * latest to fail comes back after the same time.
   */
  #onWaited(): void {
    const left = this.#context.verifier.votingMembers.size - 1 - ++this.#waits;
    this.#avoided = left > 0 ? this.#avoided.slice(-left) : [];
    this.#awaited.clear();
    const votes = [...this.#putOff.values()];
    this.#putOff.clear();
    if (left > 0) this.#wait();
    this.#election.takeBack(votes);
  }
}
