import type { FuzzySnapshot } from '../../../protocol/database/fuzzy-snapshot.ts';
import { parentPath, ROOT } from '../../../protocol/database/path.ts';
import type { Txn, TxnBody } from '../../../protocol/database/txn.ts';
import type { ZKDatabase } from '../../../protocol/database/zk-database.ts';
import type { Release } from '../../../protocol/release/release.ts';
import type { TrialSnapshot } from '../../checkers/state/inspection.ts';
import type { RandomStream } from '../../kernel/random.ts';
import { emptyDatabase, restoreAside } from './recover-aside.ts';
import { partsOf, TrialDraws } from './trial-draws.ts';

/** A snapshot spans up to 2 to the power of this many txns. Short ones are as likely as long ones. */
const MAX_DOUBLINGS = 6;
/** The usual txn has this many points at which a snapshot may read: see DataTree.betweenChanges. */
const POINTS_PER_TXN = 3;

/** A snapshot that is being taken. */
interface Trial {
  /** Undefined until it has begun. */
  snapshot: FuzzySnapshot | undefined;
  /** The snapshot first reads up to this znode. Undefined: it reads a drawn number of them. */
  readonly stop: string | undefined;
  /** How many points pass before the snapshot begins, or reads again. */
  wait: number;
  /** The most points between two reads. */
  readonly longestWait: number;
  isComplete: boolean;
  /** The txns that were applied since the trial began, with the one in which it began. */
  readonly txns: Txn[];
}

/**
 * Applies the committed txns to a database of its own, and takes fuzzy snapshots of it meanwhile. Each is restored as
 * soon as it is complete. A server may do the same: its snapshot thread begins at any point, and runs at any speed.
 *
 * A snapshot of a run seldom spans a txn, and is seldom loaded before later txns have healed its mistakes. Here each
 * does and is. The larger the tree, the fewer trials begin, so the work for each txn does not grow.
 */
export class TrialSnapshots {
  readonly #random: RandomStream;
  readonly #draws: TrialDraws;
  readonly #release: () => Release;
  readonly #onTrial: (trial: TrialSnapshot) => void;
  readonly #database: ZKDatabase;
  #trials: Trial[] = [];

  /** `release` gives the release of some server. */
  constructor(
    random: RandomStream,
    effort: number,
    release: () => Release,
    onTrial: (trial: TrialSnapshot) => void,
  ) {
    this.#random = random;
    this.#draws = new TrialDraws(random, effort);
    this.#release = release;
    this.#onTrial = onTrial;
    this.#database = emptyDatabase(release());
    this.#database.tree.betweenChanges = this.#countDown;
  }

  readonly #countDown = (): void => {
    for (const trial of this.#trials) if (trial.wait-- === 0) this.#read(trial);
  };

  apply(txn: Txn): void {
    this.#addTrials(txn.body);
    this.#database.apply(txn);
    for (const trial of this.#trials) trial.txns.push(txn);
    if (this.#trials.some(isComplete)) this.#restoreComplete();
  }

  /** No more txns follow. */
  finish(): void {
    for (const trial of this.#trials) trial.isComplete = trial.snapshot?.step(Infinity) ?? false;
    this.#restoreComplete();
  }

  #addTrials(body: TxnBody): void {
    for (let count = this.#draws.countAt(body, this.#database.tree.nodeCount); count > 0; count--)
      this.#trials.push({
        snapshot: undefined,
        stop: this.#drawStop(body),
        wait: this.#random.chance(0.5) ? 0 : this.#random.int(POINTS_PER_TXN + partsOf(body)),
        longestWait: POINTS_PER_TXN << this.#random.int(MAX_DOUBLINGS),
        isComplete: false,
        txns: [],
      });
  }

  /** A snapshot that stops before a znode has read its parent, and not the znode itself. */
  #drawStop(body: TxnBody): string | undefined {
    const path = this.#draws.stopIn(body);
    return path === undefined || this.#database.tree.getNode(path) !== undefined ? path : parentPath(path);
  }

  /** A snapshot reads the tree in three goes on average. */
  #read(trial: Trial): void {
    if (trial.snapshot === undefined) trial.snapshot = this.#begin(trial.stop);
    else trial.snapshot.step(this.#random.chance(0.5) ? Infinity : this.#someNodes());
    trial.isComplete = trial.snapshot.next === undefined;
    trial.wait = trial.isComplete ? -1 : this.#random.int(trial.longestWait);
  }

  /** The first go may read nothing but the zxid and the sessions. */
  #begin(stop: string | undefined): FuzzySnapshot {
    const snapshot = this.#database.startSnapshot();
    if (stop === undefined) snapshot.step(this.#random.chance(0.25) ? 0 : this.#someNodes());
    // The parent of a znode below the root is `''`.
    else while (snapshot.next !== undefined && snapshot.next !== (stop || ROOT)) snapshot.step(1);
    return snapshot;
  }

  #someNodes(): number {
    return this.#random.int(this.#database.tree.nodeCount - 1);
  }

  #restoreComplete(): void {
    const complete = this.#trials.filter(isComplete);
    this.#trials = this.#trials.filter((trial) => !trial.isComplete);
    for (const { snapshot, txns } of complete) {
      const [first, last] = [txns[0], txns.at(-1)];
      if (snapshot === undefined || first === undefined || last === undefined) continue;
      const { zxid } = snapshot;
      const logged = txns.filter((txn) => txn.zxid > zxid);
      const outcome = restoreAside(snapshot.snapshot(), logged, this.#release());
      this.#onTrial({ kind: 'snapshot', zxid, first, last, txns, outcome });
    }
  }
}

const isComplete = (trial: Trial): boolean => trial.isComplete;
