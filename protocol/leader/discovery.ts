/**
 * The two quorums that a leader needs in discovery: the servers that have connected, which determine the new epoch
 * (Leader.getEpochToPropose), and those that have accepted it (Leader.waitForEpochAck).
 */
import type { Sid } from '../ids.ts';
import { AckTracker, type QuorumVerifier } from '../quorum.ts';
import { LOST_DATA, type Zxid } from '../zxid.ts';

/** quorum/StateSummary: the end of a server's history. */
export interface StateSummary {
  /** −1 if the server had accepted the new epoch before: it may follow, but does not count. */
  readonly currentEpoch: number;
  readonly zxid: Zxid;
}

export class Discovery {
  readonly #self: Sid;
  /** leaderStateSummary. */
  readonly #summary: StateSummary;
  /** Never shrinks: a learner that connected and then died still counts. */
  readonly #connectingFollowers: AckTracker;
  readonly #electingFollowers: AckTracker;
  #epoch = -1;
  #isEpochFixed = false;

  /**
   * Differs: during a reconfiguration, a quorum of each configuration is needed. In ZooKeeper those of the
   * committed one are enough, so a leader of the old members and one of the new members can choose the same epoch
   * (ZABSIM-17).
   */
  constructor(init: { self: Sid; verifiers: readonly QuorumVerifier[]; summary: StateSummary }) {
    this.#self = init.self;
    this.#summary = init.summary;
    this.#connectingFollowers = new AckTracker(...init.verifiers);
    this.#electingFollowers = new AckTracker(...init.verifiers);
  }

  get epoch(): number {
    return this.#epoch;
  }

  get connecting(): readonly Sid[] {
    return [...this.#connectingFollowers.acks];
  }

  get epochAcks(): readonly Sid[] {
    return [...this.#electingFollowers.acks];
  }

  /** The leader itself and a quorum have accepted the epoch. */
  get isEpochAcked(): boolean {
    return this.#isQuorumWithLeader(this.#electingFollowers);
  }

  /**
   * Raises the new epoch above the one that this server has accepted. Returns true if the server has completed the
   * quorum.
   */
  connect(sid: Sid, lastAcceptedEpoch: number): boolean {
    if (this.#isEpochFixed) return false;
    if (lastAcceptedEpoch >= this.#epoch) this.#epoch = lastAcceptedEpoch + 1;
    this.#connectingFollowers.add(sid);
    this.#isEpochFixed = this.#isQuorumWithLeader(this.#connectingFollowers);
    return this.#isEpochFixed;
  }

  /** True if the epoch is fixed, and is lower than the one that a server has accepted. */
  isEpochBelow(lastAcceptedEpoch: number): boolean {
    return this.#isEpochFixed && lastAcceptedEpoch > this.#epoch;
  }

  /**
   * Counts a server that has accepted the epoch. Returns the reason if it must not follow this leader: its history is
   * more recent.
   */
  acknowledge(sid: Sid, learner: StateSummary): string | undefined {
    if (learner.currentEpoch === -1) return undefined;
    if (this.#isBehind(learner)) return 'it is ahead of the leader';
    if (learner.zxid !== LOST_DATA) this.#electingFollowers.add(sid);
    return undefined;
  }

  /** StateSummary.isMoreRecentThan. */
  #isBehind(learner: StateSummary): boolean {
    const { currentEpoch, zxid } = this.#summary;
    return (
      learner.currentEpoch > currentEpoch || (learner.currentEpoch === currentEpoch && learner.zxid > zxid)
    );
  }

  #isQuorumWithLeader(tracker: AckTracker): boolean {
    return tracker.acks.has(this.#self) && tracker.hasQuorum;
  }
}
