/**
 * The threads that apply a server's txns and answer its clients. The protocol does both in one step, so these classes
 * only decide when that step may run, and when each of its replies leaves.
 * Differs: they also write the replies, which ZooKeeper leaves to the workers of the client port.
 */
import { defined } from '../../../protocol/assert.ts';
import type { Txn } from '../../../protocol/database/txn.ts';
import type { Stage } from '../../../protocol/host.ts';
import { Queue } from '../../../protocol/queue.ts';
import type { Output } from '../network/machine.ts';
import type { Socket } from '../network/socket.ts';
import { type Cores, FREE, type Job, Sleep, Thread } from './cores.ts';

/** What `ServerThreads` asks of the end of the request pipeline. */
export interface AnsweringThreads {
  /** Runs a step of the stage that answers requests, once there's room for more replies. */
  runStage(stage: Stage, step: () => void): void;
  /** Charges for a txn that the present step has applied. Later replies wait for it. */
  onApplied(txn: Txn, cost: number): void;
  /** Writes to a client's socket. The writes of one socket keep their order. */
  write(socket: Socket, output: Output, cost: () => number, write: () => void): void;
  /** Continues the work that a pause of the process has held up. */
  onResumed?(): void;
  /** Removes and returns the jobs that no thread has yet, because the process has died. */
  takeWaiting?(): readonly Job[];
}

/**
 * One thread does everything, as on a standalone server or on a single core. It takes more requests only when its last
 * replies have left, and until then they count towards globalOutstandingLimit.
 */
export class SingleThread implements AnsweringThreads {
  readonly #cores: Cores;
  readonly #thread: Thread;

  constructor(cores: Cores, thread: Thread) {
    this.#cores = cores;
    this.#thread = thread;
  }

  runStage(_stage: Stage, step: () => void): void {
    this.#cores.run(this.#thread, FREE, step);
  }

  onApplied(_txn: Txn, cost: number): void {
    this.#cores.bill(this.#thread, cost);
  }

  write(_socket: Socket, _output: Output, cost: () => number, write: () => void): void {
    this.#cores.run(this.#thread, cost, write);
  }
}

/** One of the threads CommitProcWorkThread-N. */
interface Worker {
  readonly thread: Thread;
  /** The writes that it has been given and hasn't finished. */
  backlog: number;
}

/** A txn, or a write to a client's socket, that waits behind an earlier txn. */
interface Held {
  readonly job: Job;
  /** Undefined for a txn. */
  readonly worker: Worker | undefined;
  readonly isRead: boolean;
}

/**
 * The CommitProcessor with one worker per core. All replies of a session go through one worker (sendToNextProcessor),
 * so only several sessions gain from several cores. The processor's own thread applies one txn at a time, and only
 * after the workers have finished the earlier reads (waitForEmptyPool).
 * Differs: every release has the workers, and so has a read-only server. In 3.4, and in read-only mode, one thread
 * answers all clients.
 */
export class CommitWorkers implements AnsweringThreads {
  readonly #cores: Cores;
  readonly #outstandingLimit: () => number;
  readonly #processor: Thread;
  readonly #workers: readonly Worker[];
  readonly #workerOf = new WeakMap<Socket, Worker>();
  #sockets = 0;
  readonly #held = new Queue<Held>();
  readonly #steps = new Queue<{ readonly stage: Stage; readonly job: Job }>();
  /** The unfinished writes of all workers, and how many of them answer reads. */
  #backlog = 0;
  #reads = 0;
  #isApplying = false;
  #isProceeding = false;
  /** The cxid of the txn that was applied last, until the next reply. A reply with this xid is the txn's own. */
  #appliedCxid: number | undefined = undefined;

  constructor(cores: Cores, count: number, outstandingLimit: () => number) {
    // CPU_COSTS was fitted with one wake-up for the processor and its workers together.
    const sleep = new Sleep(count);
    this.#cores = cores;
    this.#outstandingLimit = outstandingLimit;
    this.#processor = new Thread(sleep);
    this.#workers = Array.from({ length: count }, () => ({ thread: new Thread(sleep), backlog: 0 }));
  }

  runStage(stage: Stage, step: () => void): void {
    if (this.#steps.size === 0 && this.#mayStep(stage)) this.#cores.run(this.#processor, FREE, step);
    else this.#steps.push({ stage, job: this.#cores.postpone(FREE, step) });
  }

  onApplied({ cxid }: Txn, cost: number): void {
    const price = (): number => cost;
    this.#appliedCxid = cxid;
    if (this.#isBlocked || this.#reads > 0)
      return this.#held.push({
        job: this.#cores.postpone(price, this.#onTxnDone),
        worker: undefined,
        isRead: false,
      });
    this.#isApplying = true;
    this.#cores.run(this.#processor, price, this.#onTxnDone);
  }

  write(socket: Socket, output: Output, cost: () => number, write: () => void): void {
    const worker = this.#workerOf.getOrInsertComputed(socket, this.#nextWorker);
    const isReply = typeof output !== 'string' && output.type === 'reply';
    const isRead = isReply && output.xid !== this.#appliedCxid;
    if (isReply) this.#appliedCxid = undefined;
    const run = (): void => {
      this.#count(worker, isRead, -1);
      write();
      this.#proceed();
    };
    if (this.#isBlocked) return this.#held.push({ job: this.#cores.postpone(cost, run), worker, isRead });
    this.#count(worker, isRead, 1);
    this.#cores.run(worker.thread, cost, run);
  }

  onResumed(): void {
    this.#proceed();
  }

  takeWaiting(): readonly Job[] {
    const held = [...this.#held];
    // Each write takes itself off the counts when it runs.
    for (const { worker, isRead } of held) if (worker !== undefined) this.#count(worker, isRead, 1);
    const jobs = [...held, ...this.#steps].map(({ job }) => job);
    this.#held.clear();
    this.#steps.clear();
    return jobs;
  }

  get #isBlocked(): boolean {
    return this.#isApplying || this.#held.size > 0;
  }

  /** ZooKeeper picks the worker by the session's id, and a server's ids are consecutive. */
  readonly #nextWorker = (): Worker =>
    defined(this.#workers[this.#sockets++ % this.#workers.length], 'a worker');

  readonly #onTxnDone = (): void => {
    this.#isApplying = false;
    this.#proceed();
  };

  #count(worker: Worker, isRead: boolean, change: 1 | -1): void {
    worker.backlog += change;
    this.#backlog += change;
    if (isRead) this.#reads += change;
  }

  /**
   * Whether the stage may take more requests. The protocol counts a request towards globalOutstandingLimit only until
   * the stage takes it, so the stage has to wait when the workers fall behind. CommitProcessor.shutdown waits for all.
   */
  #mayStep(stage: Stage): boolean {
    if (this.#isBlocked) return false;
    if (this.#backlog === 0) return true;
    if (stage === 'Shutdown' || this.#backlog > this.#outstandingLimit()) return false;
    return this.#workers.some(({ backlog }) => backlog === 0);
  }

  /** Starts all waiting jobs that may run now. A job that finishes at once calls this again, which does nothing. */
  #proceed(): void {
    if (this.#isProceeding) return;
    this.#isProceeding = true;
    while (!this.#cores.isPaused && (this.#startHeld() || this.#startStep()));
    this.#isProceeding = false;
  }

  #startHeld(): boolean {
    const next = this.#held.first;
    if (next === undefined || this.#isApplying) return false;
    const { job, worker, isRead } = next;
    if (worker === undefined && this.#reads > 0) return false;
    this.#held.shift();
    if (worker === undefined) this.#isApplying = true;
    else this.#count(worker, isRead, 1);
    this.#cores.start(worker?.thread ?? this.#processor, job);
    return true;
  }

  #startStep(): boolean {
    const next = this.#steps.first;
    if (next === undefined || !this.#mayStep(next.stage)) return false;
    this.#steps.shift();
    this.#cores.start(this.#processor, next.job);
    return true;
  }
}
