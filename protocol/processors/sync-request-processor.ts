/**
 * SyncRequestProcessor: logs txns and passes them on when they are durable. Txns that arrive during a flush are
 * written and flushed together after it (group commit). With flushDelay, the thread also waits for more txns before it
 * flushes. After every snapCount/2 to snapCount txns, in whatever role, it
 * starts a new log file and a snapshot. At a standalone server, requests without a txn come through here too: they
 * wait for the flush of all txns before them.
 */
import type { Txn } from '../database/txn.ts';
import { Queue } from '../queue.ts';
import type { ServerContext } from '../server-context.ts';
import { txnOf, type Request } from './request.ts';

/** The thread waits for the next txn (BlockingQueue.poll). */
const POLL_TIMER = 'sync/poll';

type Context = Pick<
  ServerContext,
  'host' | 'timers' | 'stages' | 'storage' | 'snapshots' | 'config' | 'random' | 'release'
>;

export class SyncRequestProcessor<Item extends Request | Txn = Txn> {
  readonly #context: Context;
  readonly #next: (item: Item) => void;
  readonly #notifyStopping: (reason: string) => void;
  readonly #queued = new Queue<Item>();
  /** Txns that are written, but not flushed, and the requests that wait behind them. */
  #toFlush: Item[] = [];
  #isFlushing = false;
  /** On a follower, the thread is stuck sending an ACK. It logs nothing meanwhile. */
  #isBlocked = false;
  #lastFlushMs: number;
  /** No more txns arrive. */
  #isStopped = false;
  /** The server's role has ended, and the stage now belongs to the next SyncRequestProcessor. */
  #hasLostStage = false;
  /** The log could not be written. */
  #hasFailed = false;
  /** The next snapshot starts after this number of txns, or after the same share of snapSizeLimit. */
  #snapshotAt: number;

  /**
   * `notifyStopping` is ZooKeeperServerListener.notifyStopping: a critical thread has died, so the server has to
   * stop.
   */
  constructor(context: Context, next: (item: Item) => void, notifyStopping: (reason: string) => void) {
    this.#context = context;
    this.#next = next;
    this.#notifyStopping = notifyStopping;
    this.#snapshotAt = this.#drawSnapshotAt();
    this.#lastFlushMs = context.host.elapsedMs;
    context.stages.register('SyncRequestProcessor', () => this.#step());
  }

  processRequest(item: Item): void {
    if (this.#hasFailed) return;
    this.#queued.push(item);
    if (!this.#isFlushing) this.#context.stages.wake('SyncRequestProcessor');
  }

  /** SendAckRequestProcessor runs on this thread, so a full socket to the leader stops the logging too. */
  block(isBlocked: boolean): void {
    this.#isBlocked = isBlocked;
    if (!isBlocked && this.#queued.size > 0) this.#context.stages.wake('SyncRequestProcessor');
  }

  /** SyncRequestProcessor.shutdown: logs and flushes the queued txns, and passes them on (ZOOKEEPER-4712). */
  shutdown(): void {
    this.#stop();
    for (const item of this.#queued.drain()) {
      this.#take(item);
    }
    if (this.#toFlush.length > 0) this.#flush();
  }

  /**
   * What happens at the end of a role in releases with ZOOKEEPER-4541: the next acknowledgement finds no connection,
   * the exception ends the thread, and the queued txns are lost.
   */
  stopWithoutLogging(): void {
    this.#stop();
    this.#queued.clear();
  }

  /**
   * What happens at the end of a role in releases with ZOOKEEPER-4712: the thread is not stopped, so it empties its
   * queue. If it `diesAtAck` (ZOOKEEPER-4541), it only gets as far as the end of one flush.
   */
  keepRunning(diesAtAck = false): void {
    if (this.#isBlocked) this.block(false);
    this.#hasLostStage = true;
    const goOn = (): void => {
      this.#step();
      if (diesAtAck) this.#queued.clear();
    };
    if (this.#toFlush.length > 0) this.#flush();
    if (this.#isFlushing || this.#queued.size === 0) goOn();
    else this.#context.stages.leaveBehind('SyncRequestProcessor', goOn);
  }

  #stop(): void {
    this.#isStopped = true;
    this.#context.timers.cancel(POLL_TIMER);
    this.#context.stages.unregister('SyncRequestProcessor');
  }

  /** Differs: a snapSizeLimit of 0 is no limit. SyncRequestProcessor.resetSnapshotStats divides by it (ZABSIM-28). */
  #step(): void {
    if (this.#isFlushing || this.#isBlocked || this.#isStopped || this.#queued.size === 0) return;
    const { config, release } = this.#context;
    if (config.snapSizeLimit === 0 && release.zeroSnapSizeLimitIsFatal) return this.#fail('division by zero');
    while (!this.#shouldFlush()) {
      const item = this.#queued.shift();
      if (item === undefined) return this.#poll();
      this.#take(item);
    }
    this.#flush();
  }

  #take(item: Item): void {
    const txn = txnOf(item);
    if (txn !== undefined) this.#append(txn);
    if (txn === undefined && this.#toFlush.length === 0) this.#next(item);
    else this.#toFlush.push(item);
  }

  #shouldFlush(): boolean {
    const { flushDelay, maxBatchSize } = this.#context.config;
    if (this.#toFlush.length === 0) return false;
    const { first } = this.#queued;
    const next = first && txnOf(first);
    if (next !== undefined && this.#context.storage.needsFlushBefore(next)) return true;
    return this.#toFlush.length >= maxBatchSize || (flushDelay > 0 && this.#remainingDelayMs === 0);
  }

  get #remainingDelayMs(): number {
    const { host, config } = this.#context;
    return Math.max(0, this.#lastFlushMs + config.flushDelay - host.elapsedMs);
  }

  /** Waits for another txn, and flushes if none arrives. Without its stage it could not be woken. */
  #poll(): void {
    if (this.#toFlush.length === 0) return;
    const { timers, config } = this.#context;
    const pollMs = Math.min(config.maxWriteQueuePollTime, this.#remainingDelayMs);
    if (pollMs === 0 || this.#hasLostStage) this.#flush();
    else timers.set(POLL_TIMER, pollMs, () => this.#flush());
  }

  #flush(): void {
    const batch = this.#toFlush;
    this.#toFlush = [];
    this.#isFlushing = true;
    this.#context.timers.cancel(POLL_TIMER);
    this.#context.storage.flush(
      () => this.#onFlushed(batch),
      () => this.#fail('the log cannot be written'),
    );
  }

  #append(txn: Txn): void {
    const { storage, snapshots } = this.#context;
    storage.append(txn);
    if (!this.#shouldSnapshot()) return;
    this.#snapshotAt = this.#drawSnapshotAt();
    storage.roll();
    snapshots.start();
  }

  #shouldSnapshot(): boolean {
    const { storage, config } = this.#context;
    if (storage.txnCount > this.#snapshotAt) return true;
    const sizeAt = (config.snapSizeLimit * this.#snapshotAt) / config.snapCount;
    return sizeAt > 0 && storage.txnSize > sizeAt;
  }

  /** Random, so that the servers do not take their snapshots at the same time. */
  #drawSnapshotAt(): number {
    const half = Math.floor(this.#context.config.snapCount / 2);
    return half + this.#context.random.int(Math.max(1, half));
  }

  #onFlushed(batch: readonly Item[]): void {
    this.#isFlushing = false;
    for (const item of batch) this.#next(item);
    if (this.#isStopped) return;
    this.#lastFlushMs = this.#context.host.elapsedMs;
    if (this.#hasLostStage) this.#step();
    else if (this.#queued.size > 0) this.#context.stages.wake('SyncRequestProcessor');
  }

  /**
   * ZooKeeperCriticalThread.handleException: the thread dies, and the queued txns are neither logged nor
   * acknowledged.
   */
  #fail(reason: string): void {
    this.#hasFailed = true;
    this.#queued.clear();
    if (!this.#isStopped) this.#notifyStopping(reason);
  }
}
