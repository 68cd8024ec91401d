import type { ServerSettings } from '../../../protocol/settings.ts';
import type { DiskWrite } from '../../../protocol/host.ts';
import type { Sid } from '../../../protocol/ids.ts';
import type { Zxid } from '../../../protocol/zxid.ts';
import { type Distribution, typicalMs } from '../../kernel/distributions.ts';
import type { EventQueue, Scheduled } from '../../kernel/event-queue.ts';
import { SameInstantCounter, type KeyedDraws } from '../../kernel/keyed-draws.ts';
import type { Random } from '../../kernel/random.ts';
import { type Micros, fromMs, micros } from '../../kernel/time.ts';
import type { DiskPlan } from '../../model/plan/environment-plan.ts';
import { serverParty } from '../../model/trace/party.ts';
import type { TraceEvent } from '../../model/trace/trace-events.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { CRASH_DRAW_KINDS, CRASH_DRAWS, type CrashDraw } from './log-files.ts';

/** The callbacks of the server that uses a disk. They come only from the event queue, one in each event. */
export interface DiskClient {
  onWritten(write: DiskWrite): void;
  /** Called instead of onWritten. After a failure of the log, the server must call `reopenLog`. */
  onWriteFailed(write: DiskWrite): void;
}

/** Part of the key of a disk's draws. */
const DRAWS = { flush: 0, truncate: 1, deleteLogs: 2, epoch: 3, snapshot: 4, crash: 5 } as const;

/** The least time that a failing write takes. Otherwise a server that retries at once would stop virtual time. */
const FASTEST_FAILURE: Micros = fromMs(1);

/** How long a server takes to hand its log to the operating system, if no fsync follows. */
const UNSYNCED_FLUSH: Micros = fromMs(0.02);

export interface DiskSpeed {
  readonly fsync: Distribution | undefined;
  readonly throughput: number | undefined;
}

type Kind = Exclude<keyof typeof DRAWS, 'crash'>;

/** An operation that takes time. */
export interface DiskOperation {
  readonly kind: Kind;
  /** The argument of `onWritten` or `onWriteFailed`. If absent, the server is not told when the operation ends. */
  readonly write?: DiskWrite;
  /** The number of bytes written before the fsync. Counted only if the disk's throughput is limited. */
  readonly bytes?: number;
  /** The number of fsyncs, if there are several. */
  readonly fsyncs?: number;
  /** How long the server takes to produce the bytes, in whole ms. */
  readonly serializationMs?: number;
  /** Changes to the files, spread evenly over the operation's time. The last one takes place at its end. */
  readonly steps: readonly (() => void)[];
  /** Called right after the last step. */
  readonly done: () => void;
  /** Called at the end of the operation: whether it fails. The last step is then left out. */
  readonly fails: () => boolean;
  readonly failed?: () => void;
}

export interface DeviceInit {
  readonly queue: EventQueue;
  readonly random: Random;
  readonly trace: Trace;
  readonly sid: Sid;
  readonly plan: DiskPlan;
  readonly client: DiskClient;
  /** With false, a flush of the log only fills the page cache (FileTxnLog.commit). */
  readonly forceSync?: boolean;
}

/**
 * The speed and the health of a server's disk, whatever files it holds. Operations that end with an fsync take a drawn
 * time, and complete in the order in which they were requested.
 */
export abstract class Device {
  #init: DeviceInit;
  readonly #draws: KeyedDraws;
  readonly #nth = new SameInstantCounter();

  protected speed: DiskPlan;
  #isStalled = false;
  #isFull = false;
  #failsWrites = false;

  /** When the last requested operation will be complete. */
  busyUntil = micros(0);
  /** Grows when a step is requested, is due, or is held by another stall. It shows whether a fault had any effect. */
  uses = 0;
  /** Operations in progress, which a crash cancels. */
  readonly #inProgress = new Set<Scheduled>();
  /** The steps that became due during a stall. */
  #held: (() => void)[] = [];

  constructor(init: DeviceInit) {
    this.#init = init;
    this.#draws = init.random.key('disk');
    this.speed = init.plan;
  }

  // -------------------------------------------------------------------------------------------- health

  /**
   * Changes the speed of later operations. Undefined restores the planned value.
   * Differs: an operation's time is fixed when it's requested. A first start requests its three writes at once, so they
   * all stay slow after `slowDisk` has ended. A real server makes them one after another, and so starts sooner.
   */
  setSpeed(speed: DiskSpeed): void {
    this.speed = {
      fsync: speed.fsync ?? this.#init.plan.fsync,
      throughput: speed.throughput ?? this.#init.plan.throughput,
    };
  }

  /** No operation completes during a stall. The operations that became due complete at its end, in order. */
  setStalled(isStalled: boolean): void {
    this.#isStalled = isStalled;
    this.uses += this.#held.length;
    if (isStalled) return;
    const held = this.#held;
    this.#held = [];
    for (const run of held) this.#schedule(this.#init.queue.now, run);
  }

  /** Whether an operation waits for the end of a stall. */
  get isStuck(): boolean {
    return this.#held.length > 0;
  }

  /** Every write that needs space fails. Files can still be deleted and truncated. */
  get isFull(): boolean {
    return this.#isFull;
  }

  set isFull(isFull: boolean) {
    this.#isFull = isFull;
    this.onHealthChanged?.();
  }

  /** Every write and fsync fails. Files can still be deleted. */
  get failsWrites(): boolean {
    return this.#failsWrites;
  }

  set failsWrites(fails: boolean) {
    this.#failsWrites = fails;
    this.onHealthChanged?.();
  }

  protected onHealthChanged?(): void;

  /** Whether the disk completes the writes that it gets now, however slowly. */
  get isWorking(): boolean {
    return !this.#isStalled && !this.refusesData;
  }

  /** How long a txn typically waits for its fsync now. */
  get fsyncMs(): number {
    return this.forceSync ? typicalMs(this.speed.fsync) : 0;
  }

  /** Applies the settings of the server process that starts next. */
  useSettings({ forceSync }: ServerSettings): void {
    this.#init = { ...this.#init, forceSync };
  }

  protected get forceSync(): boolean {
    return this.#init.forceSync ?? true;
  }

  get refusesData(): boolean {
    return this.isFull || this.failsWrites;
  }

  // -------------------------------------------------------------------------------------------- time

  protected operate(operation: DiskOperation): void {
    const { steps } = operation;
    const start = Math.max(this.#init.queue.now, this.busyUntil);
    const duration = this.#duration(operation);
    this.busyUntil = micros(start + duration);
    for (let i = 0; i < steps.length - 1; i++) {
      const step = steps[i];
      if (step !== undefined)
        this.#schedule(micros(start + Math.floor((duration * (i + 1)) / steps.length)), step);
    }
    this.#schedule(this.busyUntil, () => this.#finish(operation));
  }

  /**
   * A server reads this many bytes, and its CPU works on them for `cpuMs`. A read does not fail, but a stall holds it.
   * Differs: every byte comes from the disk. A real machine may still have the files in its page cache.
   */
  read(bytes: number, cpuMs: number, done: () => void): void {
    this.busyUntil = micros(Math.max(this.now, this.busyUntil) + this.transferTime(bytes) + fromMs(cpuMs));
    this.#schedule(this.busyUntil, done);
  }

  /** How long this many bytes take at the present throughput. */
  transferTime(bytes: number): Micros {
    const { throughput } = this.speed;
    return throughput === undefined ? micros(0) : fromMs((bytes * 1000) / throughput);
  }

  /** Performs an operation without an fsync, which does not wait for other operations. */
  protected operateInPageCache(operation: DiskOperation): void {
    this.#schedule(micros(this.now + this.#duration(operation)), () => this.#finish(operation));
  }

  /** The process dies, so no callbacks follow. Returns the draws that decide which unflushed writes survive. */
  protected cancelOperations(): CrashDraw {
    for (const scheduled of this.#inProgress) this.#init.queue.cancel(scheduled);
    this.#inProgress.clear();
    this.#held = [];
    const { now } = this;
    this.busyUntil = now;
    const nth = this.#nth.next(DRAWS.crash, now);
    return (kind, index) =>
      this.#draws.draw(this.#init.sid, DRAWS.crash, now, nth, index * CRASH_DRAW_KINDS + CRASH_DRAWS[kind]);
  }

  protected get now(): Micros {
    return this.#init.queue.now;
  }

  #finish({ write, steps, done, fails, failed }: DiskOperation): void {
    if (!fails()) {
      steps.at(-1)?.();
      done();
      if (write !== undefined) this.#init.client.onWritten(write);
      return;
    }
    failed?.();
    if (write === undefined) return;
    this.record({ type: 'writeFailed', write });
    this.#init.client.onWriteFailed(write);
  }

  #schedule(at: Micros, run: () => void): void {
    this.uses++;
    const { queue, sid } = this.#init;
    const scheduled = queue.scheduleWork('disk', { from: sid, to: sid }, at, () => {
      this.uses++;
      this.#inProgress.delete(scheduled);
      if (this.#isStalled) this.#held.push(run);
      else run();
    });
    this.#inProgress.add(scheduled);
  }

  #fsyncTime(kind: Kind): Micros {
    const { now } = this;
    return this.#draws.time(
      this.speed.fsync,
      this.#init.sid,
      DRAWS[kind],
      now,
      this.#nth.next(DRAWS[kind], now),
    );
  }

  #duration({ kind, bytes = 0, fsyncs = 1, serializationMs = 0 }: DiskOperation): Micros {
    let fsync = this.#fsyncTime(kind);
    for (let count = 1; count < fsyncs; count++) fsync = micros(fsync + this.#fsyncTime(kind));
    const isUnsynced = kind === 'flush' && !this.forceSync;
    const duration = isUnsynced ? UNSYNCED_FLUSH : fsync + this.transferTime(bytes) + fromMs(serializationMs);
    return micros(this.refusesData ? Math.max(duration, FASTEST_FAILURE) : duration);
  }

  protected recordFlush(zxid: Zxid): void {
    this.record(
      this.forceSync ? { type: 'logFlushed', zxid } : { type: 'logFlushed', zxid, isUnsynced: true },
    );
  }

  protected record(event: TraceEvent): void {
    this.#init.trace.record(this.#init.queue.now, serverParty(this.#init.sid), event);
  }
}
