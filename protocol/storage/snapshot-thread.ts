/**
 * Takes snapshots of the database. SyncRequestProcessor starts them in a separate thread, while txns are still being
 * applied. Such a snapshot is fuzzy: it may contain some effects of later txns, and is exact only after the log has
 * been replayed from its zxid.
 */
import type { FuzzySnapshot } from '../database/fuzzy-snapshot.ts';
import type { ExitCode } from '../host.ts';
import type { ServerContext } from '../server-context.ts';
import { formatZxid } from '../zxid.ts';
import type { Snapshot } from './snapshot.ts';

/** How many nodes are read before other stages may run. */
export const NODES_PER_STEP = 64;

/** ExitCode.TXNLOG_ERROR_TAKING_SNAPSHOT. */
const SNAPSHOT_ERROR: ExitCode = 10;

export interface SnapshotOptions {
  readonly fsync: boolean;
  /** The exit code of the process if the snapshot cannot be written. */
  readonly exitCode?: ExitCode;
}

type Context = Pick<ServerContext, 'config' | 'host' | 'stages' | 'storage' | 'database' | 'release'>;

export class SnapshotThread {
  readonly #context: Context;
  /** The snapshot that is being read in the background, or waits for the log. */
  #running: FuzzySnapshot | undefined;
  /** The thread has been started, and has not read lastProcessedZxid yet. */
  #isDue = false;
  #isWriting = false;
  #whenIdle: (() => void) | undefined;

  constructor(context: Context) {
    this.#context = context;
    context.stages.register('SnapshotThread', () => this.#step());
  }

  /** Starts a snapshot in the background. Does nothing if the last one is not on disk yet. */
  start(): void {
    if (this.#isBusy) return;
    const point = this.#context.config.constants?.snapshotInsideTxn;
    if (point === undefined) this.#begin();
    else this.#beginInsideTxn(point);
    this.#context.stages.wake('SnapshotThread');
  }

  /** FileTxnSnapLog.save: the zxid of this moment is the name of the snapshot. */
  #begin(): FuzzySnapshot {
    const { host, database } = this.#context;
    this.#endWait();
    this.#running = database.startSnapshot();
    host.emit({ type: 'snapshotStarted', zxid: this.#running.zxid });
    return this.#running;
  }

  /** The thread reads its first nodes while another one applies a txn. If its turn comes earlier, it begins then. */
  #beginInsideTxn(point: number): void {
    let left = point;
    this.#isDue = true;
    const countDown = (): void => {
      if (--left === 0) this.#begin().step(this.#nodesPerStep);
    };
    this.#context.database.tree.betweenChanges = countDown;
  }

  #endWait(): void {
    this.#isDue = false;
    this.#context.database.tree.betweenChanges = undefined;
  }

  /** Stops the running snapshot without writing it. */
  abort(): void {
    this.#endWait();
    this.#running = undefined;
  }

  /**
   * Calls `then` as soon as no snapshot is running in the background, which may be at once. The methods of FileSnap are
   * synchronized: while a snapshot is written, another one has to wait, and so does a truncation, which closes it.
   */
  whenIdle(then: () => void): void {
    if (this.#isBusy) this.#whenIdle = then;
    else then();
  }

  /** Takes a snapshot in one step, so it is not fuzzy. Calls `then` when the snapshot is on disk. */
  take(options: SnapshotOptions, then: (snapshot: Snapshot) => void): void {
    this.whenIdle(() => this.#write(this.#context.database.startSnapshot().finish(), options, then));
  }

  get #isBusy(): boolean {
    return this.#running !== undefined || this.#isWriting || this.#isDue;
  }

  get #nodesPerStep(): number {
    return this.#context.config.constants?.snapshotNodes ?? NODES_PER_STEP;
  }

  /**
   * Differs: the snapshot is written when the log has all txns that it may show. In ZooKeeper a learner applies txns
   * before they are in its log. If it is killed then, it restarts with a mixture of two states, and warns (ZABSIM-7).
   */
  #step(): void {
    const running = this.#isDue ? this.#begin() : this.#running;
    if (running === undefined) return;
    const { stages, storage, database, release } = this.#context;
    if (!running.step(this.#nodesPerStep)) {
      stages.wake('SnapshotThread');
      return;
    }
    const snapshot = running.snapshot();
    const write = (): void => {
      if (this.#running !== running) return;
      this.#running = undefined;
      this.#isWriting = true;
      this.#write(snapshot, { fsync: false }, () => this.#onWritten());
    };
    if (release.snapshotsOutrunTheLog) write();
    else storage.whenFlushed(database.lastProcessedZxid, write);
  }

  #onWritten(): void {
    this.#isWriting = false;
    const then = this.#whenIdle;
    this.#whenIdle = undefined;
    then?.();
  }

  #write(snapshot: Snapshot, options: SnapshotOptions, then: (snapshot: Snapshot) => void): void {
    const { host, storage } = this.#context;
    host.emit({ type: 'snapshotTaken', zxid: snapshot.zxid, nodes: snapshot.nodes.length });
    const exit = (): void =>
      host.exit(options.exitCode ?? SNAPSHOT_ERROR, `cannot write snapshot ${formatZxid(snapshot.zxid)}`);
    storage.writeSnapshot(snapshot, options, () => then(snapshot), exit);
  }
}
