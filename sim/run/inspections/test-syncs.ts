/** Asks a server what it would send, as a leader, to learners that lag. Real leaders seldom meet such a learner. */
import { defined } from '../../../protocol/assert.ts';
import { type LeaderHistory, syncFollower } from '../../../protocol/leader/sync-follower.ts';
import type { Release } from '../../../protocol/release/release.ts';
import { epochOf, NO_TXNS, type Zxid } from '../../../protocol/zxid.ts';
import type { TestSync } from '../../judge/checkers/state/inspection.ts';
import type { RandomStream } from '../../kernel/random.ts';

/** How many learners are drawn from all proposals, and how many from the last proposals of epochs. */
const DRAWS = 3;

export class TestSyncs {
  readonly #random: RandomStream;
  /** Where the log of a learner can end: at any proposal, committed or not. */
  readonly #proposed: Zxid[] = [NO_TXNS];
  /** The last proposal of each epoch. Most that are never committed are among these. */
  readonly #lastOfEpochs = new Map<number, Zxid>();

  constructor(random: RandomStream) {
    this.#random = random;
  }

  onProposed(zxid: Zxid): void {
    this.#proposed.push(zxid);
    this.#lastOfEpochs.set(epochOf(zxid), zxid);
  }

  /**
   * One learner is at the oldest txn of the committed log, and one just before it, where the log on disk takes over.
   */
  of(history: LeaderHistory, release: Release): readonly TestSync[] {
    const oldest = this.#proposed.lastIndexOf(history.committedLog[0]?.zxid ?? NO_TXNS);
    const learners = new Set([
      ...this.#proposed.slice(Math.max(0, oldest - 1), oldest + 1),
      ...this.#someOf(this.#proposed),
      ...this.#someOf([NO_TXNS, ...this.#lastOfEpochs.values()]),
    ]);
    return [...learners]
      .filter((zxid) => zxid <= history.lastCommitted)
      .flatMap((zxid) => syncOf(zxid, history, release) ?? []);
  }

  #someOf(zxids: readonly Zxid[]): readonly Zxid[] {
    return Array.from({ length: DRAWS }, () => defined(zxids[this.#random.int(zxids.length)], 'a zxid'));
  }
}

/** Undefined for a SNAP, which sends the tree that another inspection checks. */
function syncOf(learner: Zxid, history: LeaderHistory, release: Release): TestSync | undefined {
  const { mode, packets } = syncFollower(learner, history, release);
  if (mode === 'SNAP') return undefined;
  const [first] = packets;
  const kept = first?.type === 'TRUNC' ? first.zxid : learner;
  return { learner, kept, sent: packets.flatMap((packet) => (packet.type === 'COMMIT' ? packet.zxid : [])) };
}
