/**
 * LearnerHandler.syncFollower: decides how a learner whose history ends at `peerLastZxid` gets the leader's history,
 * and which packets to queue for it. Pure.
 *
 * The leader looks for the learner's last zxid in its own history: first among the newest txns in its memory, then in
 * its log on disk. If it is there, the learner only lacks the rest (DIFF). If not, the learner has txns that were never
 * committed, and cuts them off first (TRUNC). If the leader cannot tell where the two histories part, it sends its
 * whole tree (SNAP).
 *
 * After the packets of the plan, the learner's history is the leader's up to `currentZxid`, without a gap. This rests
 * on one fact: two histories that have the same zxid are equal up to it.
 *
 * Example, with (epoch, counter): the leader has (1,1), (1,2), (1,3) and (2,1). A learner at (1,2) gets DIFF with (1,3)
 * and (2,1). One at (2,2) gets TRUNC to (2,1). One at (1,4) gets SNAP, because its unknown txn is of another epoch than
 * the next one that the leader has.
 */
import type { Txn } from '../database/txn.ts';
import type { QuorumPacket } from '../packets.ts';
import { DEFAULT_RELEASE, type Release } from '../release/release.ts';
import { epochOf, isEpochStart, type Zxid } from '../zxid.ts';

export interface LeaderHistory {
  /** The last txn that has been applied to the tree. A snapshot ends there. */
  readonly lastProcessedZxid: Zxid;
  /** The last committed txn, which may not have been applied yet. */
  readonly lastCommitted: Zxid;
  /** The newest committed txns, oldest first. */
  readonly committedLog: readonly Txn[];
  /** The txns from `zxid` on in the log on disk; empty if they are missing there, or too many to send. */
  txnLogFrom(zxid: Zxid): readonly Txn[];
}

export interface SyncPlan {
  readonly mode: 'DIFF' | 'TRUNC' | 'SNAP';
  /** DIFF or TRUNC, then PROPOSAL and COMMIT for each missing txn. Empty for SNAP. */
  readonly packets: readonly QuorumPacket[];
  /** Where the learner's history ends after these packets, or after the snapshot. */
  readonly currentZxid: Zxid;
  readonly minCommittedLog: Zxid;
  readonly maxCommittedLog: Zxid;
}

/**
 * Decides how a learner gets the leader's history.
 * Differs: reading txns from the log files takes no time, even on a stalled disk. LearnerHandler.syncFollower reads
 * them under the lock of the committed log, which every commit needs. So if those files aren't in the page cache, a
 * returning learner stops a real leader with a slow disk from applying and answering anything, and not so here.
 */
export function syncFollower(
  peerLastZxid: Zxid,
  leader: LeaderHistory,
  release: Release = DEFAULT_RELEASE,
): SyncPlan {
  const min = leader.committedLog[0]?.zxid ?? leader.lastCommitted;
  const max = leader.committedLog.at(-1)?.zxid ?? leader.lastCommitted;
  const window = { minCommittedLog: min, maxCommittedLog: max };
  const snap: SyncPlan = { mode: 'SNAP', packets: [], currentZxid: leader.lastProcessedZxid, ...window };

  if (leader.lastCommitted === peerLastZxid) {
    return {
      mode: 'DIFF',
      packets: [{ type: 'DIFF', zxid: peerLastZxid }],
      currentZxid: peerLastZxid,
      ...window,
    };
  }
  // ZOOKEEPER-2832: if the learner is ahead, the snapshot does not remove the additional txns from its log.
  if (release.emptyCommittedLogMeansSnap && leader.committedLog.length === 0) return snap;
  const { syncsFromMemoryOnly } = release;
  if (peerLastZxid > max && (syncsFromMemoryOnly || !isEpochStart(peerLastZxid))) {
    return { mode: 'TRUNC', packets: [{ type: 'TRUNC', zxid: max }], currentZxid: max, ...window };
  }
  const queue = new CommittedProposals(peerLastZxid, max, syncsFromMemoryOnly);
  if (min <= peerLastZxid && peerLastZxid <= max) {
    // ZOOKEEPER-1154: does not check that the learner's last txn is in the committed log.
    if (release.diffSkipsTheTailCheck) queue.diff();
    queue.add(leader.committedLog);
  } else if (peerLastZxid < min) {
    const logged = syncsFromMemoryOnly ? [] : leader.txnLogFrom(peerLastZxid);
    if (logged.length === 0) return snap;
    queue.add(logged, min);
    // There is a gap between the log on disk and the committed log (ZOOKEEPER-2418).
    if (queue.queuedZxid < min && !release.logSyncMayEndEarly) return snap;
    queue.add(leader.committedLog);
  }
  return queue.mode === undefined
    ? snap
    : { mode: queue.mode, packets: queue.packets, currentZxid: queue.queuedZxid, ...window };
}

/** LearnerHandler.queueCommittedProposals. */
class CommittedProposals {
  readonly packets: QuorumPacket[] = [];
  /** Undefined until it is decided. If it is never decided, the learner gets a SNAP. */
  mode: 'DIFF' | 'TRUNC' | undefined = undefined;
  queuedZxid: Zxid;
  readonly #peerLastZxid: Zxid;
  readonly #lastCommitted: Zxid;
  readonly #alwaysTruncates: boolean;
  #previous: Zxid | undefined = undefined;
  #needsSnapshot = false;

  /** @param alwaysTruncates a learner whose last txn is unknown gets a TRUNC, even to an earlier epoch */
  constructor(peerLastZxid: Zxid, lastCommitted: Zxid, alwaysTruncates: boolean) {
    this.#peerLastZxid = peerLastZxid;
    this.queuedZxid = peerLastZxid;
    this.#lastCommitted = lastCommitted;
    this.#alwaysTruncates = alwaysTruncates;
  }

  add(txns: readonly Txn[], limit?: Zxid): void {
    for (const txn of txns) {
      if (limit !== undefined && txn.zxid > limit) break;
      if (this.#needsSnapshot) return;
      this.#consider(txn);
    }
    // No txn has the zxid (epoch, 0), so it is never found. A learner that ends there has the whole history before it.
    if (this.mode === undefined && isEpochStart(this.#peerLastZxid) && !this.#needsSnapshot) this.diff();
  }

  diff(): void {
    this.mode = 'DIFF';
    this.packets.push({ type: 'DIFF', zxid: this.#lastCommitted });
  }

  #consider(txn: Txn): void {
    if (txn.zxid < this.#peerLastZxid) {
      this.#previous = txn.zxid;
      return;
    }
    if (this.mode === undefined) this.#decide(txn.zxid);
    if (this.#needsSnapshot || txn.zxid <= this.queuedZxid) return;
    this.packets.push({ type: 'PROPOSAL', txn }, { type: 'COMMIT', zxid: txn.zxid });
    this.queuedZxid = txn.zxid;
  }

  #decide(zxid: Zxid): void {
    if (zxid === this.#peerLastZxid) this.diff();
    else if (this.#alwaysTruncates && this.#previous !== undefined) this.#truncate(this.#previous);
    else if (isEpochStart(this.#peerLastZxid)) this.diff();
    else if (epochOf(zxid) !== epochOf(this.#peerLastZxid) || this.#previous === undefined)
      this.#needsSnapshot = true;
    else this.#truncate(this.#previous);
  }

  /** The last txns of the learner are of the same epoch, but this leader never had them. */
  #truncate(previous: Zxid): void {
    this.mode = 'TRUNC';
    this.packets.push({ type: 'TRUNC', zxid: previous });
    this.queuedZxid = previous;
  }
}
