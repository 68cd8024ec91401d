import type { ServerSettings } from '../../../protocol/settings.ts';
import type { Txn } from '../../../protocol/database/txn.ts';
import type { EpochFile, ServerDisk } from '../../../protocol/host.ts';
import type { ConfigurationFiles } from '../../../protocol/membership.ts';
import {
  amountOfSnapshot,
  type DataAmount,
  NO_DATA,
  together,
} from '../../../protocol/storage/data-amount.ts';
import type { DurableState } from '../../../protocol/storage/durable-state.ts';
import type { HistoryConfig } from '../../../protocol/storage/history.ts';
import { sizeOfTxn } from '../../../protocol/storage/sizes.ts';
import type { Snapshot } from '../../../protocol/storage/snapshot.ts';
import { NO_TXNS, type Zxid } from '../../../protocol/zxid.ts';
import { micros } from '../../kernel/time.ts';
import { serializingMs } from '../../model/plan/data-times.ts';
import type { Loss } from '../../model/plan/fault-plan.ts';
import { Device, type DeviceInit, type DiskOperation } from './device.ts';
import { type CrashDraw, WRITE_BACK } from './log-files.ts';
import { DataDirectory, type EpochWrite } from './data-directory.ts';

interface DiskInit extends DeviceInit {
  /** The server's settings that decide what a restart finds. */
  readonly config?: HistoryConfig;
  readonly statedData?: { readonly amount: DataAmount };
  /** How long the server's CPU takes for work of so many ms. */
  readonly cpuMs?: (ms: number) => number;
}

/** The disk of a simulated server, with its files. What was written but not flushed may be lost in a crash. */
export class Disk extends Device implements ServerDisk {
  /** For faults that change the files without the server's knowledge. */
  readonly files: DataDirectory;
  readonly #statedData: DiskInit['statedData'];
  readonly #cpuMs: (ms: number) => number;

  /** The number of bytes appended since the last flush was requested. Counted only if the throughput is limited. */
  #unflushedBytes = 0;
  /** The size of FileTxnLog.streamsToFlush: the newest file of the last flush, plus the files begun since then. */
  #streamsToFlush = 0;
  /** Counts the failures of the log. A flush that was requested before the last failure fails too. */
  #logFailures = 0;
  /** A write to the log has failed and the server does not know it yet. What it writes until then is lost too. */
  #isLogBroken = false;
  /** The last txn since the last flush, if an incomplete record before it hides it. A flush still reports it. */
  #hiddenZxid: Zxid | undefined;
  /** Set if an unfinished or failed truncation has removed something: the last zxid that it keeps. */
  #cutAfterZxid: Zxid | undefined;

  /** Epoch files that are being written, oldest first. */
  readonly #epochWrites: EpochWrite[] = [];
  /** How many truncations and deletions of the log are requested and not finished. */
  #removals = 0;
  /** Whether a write of the configuration has ever failed. */
  hasLostConfiguration = false;

  constructor(init: DiskInit) {
    super(init);
    this.files = new DataDirectory(init.config, init.plan.halfWrittenFiles);
    this.#statedData = init.statedData;
    this.#cpuMs = init.cpuMs ?? ((ms) => ms);
  }

  override useSettings(settings: ServerSettings): void {
    super.useSettings(settings);
    this.files.config = settings;
  }

  // -------------------------------------------------------------------------------------------- the log

  appendTxn(txn: Txn): void {
    if (this.#isLogBroken) return;
    if (!this.files.logs.hasOpenFile) this.#streamsToFlush++;
    this.#hiddenZxid = this.files.logs.append(txn) ? undefined : txn.zxid;
    if (this.speed.throughput !== undefined) this.#unflushedBytes += sizeOfTxn(txn);
  }

  rollLog(): void {
    this.files.logs.roll();
  }

  continueLog(): void {
    this.files.logs.continueFile();
  }

  /** FileTxnLog.commit syncs one file after the other. A snapshot rolls the log, so it costs a further fsync. */
  flushLog(): void {
    const { logs } = this.files;
    const { end } = logs;
    const hiddenZxid = this.#hiddenZxid;
    this.#hiddenZxid = undefined;
    const fsyncs = this.#streamsToFlush;
    this.#streamsToFlush = Math.min(1, fsyncs);
    const failures = this.#isLogBroken ? LOST : this.#logFailures;
    this.operate({
      kind: 'flush',
      write: 'log',
      bytes: this.#takeUnflushedBytes(),
      fsyncs,
      steps: [() => logs.flush(end, this.forceSync ? undefined : this.now)],
      done: () => this.recordFlush(hiddenZxid ?? logs.lastFlushed),
      fails: () => failures !== this.#logFailures || this.refusesData,
      failed: () => {
        if (failures === this.#logFailures) this.#breakLog();
      },
    });
  }

  /** The server knows that a write to the log has failed. What it appends from now on is written again. */
  reopenLog(): void {
    this.#isLogBroken = false;
  }

  #breakLog(): void {
    this.files.logs.dropUnflushed();
    this.#logFailures++;
    this.#isLogBroken = true;
  }

  #takeUnflushedBytes(): number {
    const bytes = this.#unflushedBytes;
    this.#unflushedBytes = 0;
    return bytes;
  }

  /**
   * Works from the newest file to the oldest, so that a crash in between leaves a log without a gap. What is
   * appended from now on goes into a new file and is not affected.
   *
   * Differs: Java truncates one file and then deletes the later ones, oldest first. A crash in between leaves
   * later files after the cut.
   */
  truncateLog(zxid: Zxid): void {
    const { logs } = this.files;
    const { end } = logs;
    logs.roll();
    this.#streamsToFlush = 0;
    let hasFailed = false;
    const cut = (index: number) => (): void => {
      hasFailed ||= this.failsWrites;
      if (hasFailed) return;
      logs.cut(index, zxid);
      this.#cutAfterZxid = zxid;
    };
    this.#removals++;
    this.operate({
      kind: 'truncate',
      write: 'truncation',
      steps: logs.newestFirst().map(cut),
      done: () => {
        logs.flush(end);
        this.#cutAfterZxid = undefined;
        this.#removals--;
        this.record({ type: 'logTruncated', zxid });
      },
      fails: () => hasFailed || this.failsWrites,
    });
  }

  deleteLogs(): void {
    const { logs } = this.files;
    logs.roll();
    this.#streamsToFlush = 0;
    this.#removals++;
    this.operate({
      kind: 'deleteLogs',
      steps: logs.newestFirst().map((index) => () => logs.delete(index)),
      done: () => {
        this.#removals--;
        this.record({ type: 'logsDeleted' });
      },
      fails: () => false,
    });
  }

  /** Whether the log is being cut or deleted, so that it may be shorter than the trace has said. */
  get isRemovingTxns(): boolean {
    return this.#removals > 0;
  }

  deleteLogsBefore(zxid: Zxid): void {
    this.files.logs.deleteBefore(zxid);
  }

  // -------------------------------------------------------------------------------------------- epochs, snapshots

  /** A server that cannot write the configuration files only logs the error. */
  writeConfiguration(files: ConfigurationFiles): void {
    this.uses++;
    if (this.refusesData) this.hasLostConfiguration = true;
    else this.record(this.files.setConfiguration(files, this.now));
  }

  /** AtomicFileOutputStream: writes another file, and renames it at the end. */
  writeEpoch(file: EpochFile, epoch: number): void {
    this.#writeEpoch({ file, epoch, isInPlace: false });
  }

  overwriteEpoch(file: EpochFile, epoch: number): void {
    this.#writeEpoch({ file, epoch, isInPlace: true });
  }

  /** On a full disk the write fails, and the new file is deleted. With `failsWrites` the rename fails instead. */
  #writeEpoch(write: EpochWrite): void {
    const { file, epoch } = write;
    this.#epochWrites.push(write);
    this.operate({
      kind: 'epoch',
      write: 'epoch',
      steps: [() => this.files.setEpoch(file, epoch)],
      done: () => {
        this.#epochWrites.shift();
        this.record({ type: 'epochWritten', file, epoch });
      },
      fails: () => this.refusesData,
      failed: () => {
        this.#epochWrites.shift();
        if (write.isInPlace || !this.isFull) this.files.leaveHalfWritten(write);
      },
    });
  }

  /**
   * With `fsync`, the snapshot is durable when the operation is complete. Without it, the operation waits for no other
   * and only fills the page cache, and the snapshot becomes durable half a minute later. A crash during the operation
   * leaves a half-written file. So does a failure, but AtomicFileOutputStream then deletes its file.
   */
  writeSnapshot(snapshot: Snapshot, fsync: boolean): void {
    const { zxid } = snapshot;
    // The first snapshot on an empty disk does not yet hold the amount of data that the scenario states.
    const isEmpty = zxid === NO_TXNS && this.files.snapshots.isEmpty;
    const stated = isEmpty ? undefined : this.#statedData?.amount;
    const amount = together(amountOfSnapshot(snapshot), stated ?? NO_DATA);
    const operation: DiskOperation = {
      kind: 'snapshot',
      write: 'snapshot',
      bytes: fsync ? amount.bytes : 0,
      serializationMs: Math.floor(this.#cpuMs(serializingMs(amount))),
      steps: [],
      done: () => {
        const { now } = this;
        this.files.snapshots.add(snapshot, now, fsync ? now : micros(now + WRITE_BACK));
        this.record({ type: 'snapshotWritten', zxid, durable: fsync });
      },
      fails: () => this.refusesData,
      failed: () => {
        if (fsync) this.files.snapshots.deleteHalfWritten(zxid);
      },
    };
    this.files.snapshots.open(zxid);
    if (fsync) this.operate(operation);
    else this.operateInPageCache(operation);
  }

  deleteSnapshot(zxid: Zxid): void {
    this.files.snapshots.delete(zxid);
  }

  // -------------------------------------------------------------------------------------------- crash, restart

  /**
   * The process dies. No callbacks follow. DataDirectory says what happens to data that no fsync covered. Of a
   * truncation or deletion, the completed steps remain. `durableZxid` is the last txn that a restart finds.
   */
  crash(lose: Loss): { readonly lost: number; readonly durableZxid: Zxid; readonly cutAfterZxid?: Zxid } {
    const draw = this.cancelOperations();
    const { now } = this;
    this.#unflushedBytes = 0;
    this.#streamsToFlush = 0;
    this.#isLogBroken = false;
    this.#removals = 0;
    const lost = this.files.crash(now, lose, draw, this.#epochWrites[0]);
    this.#epochWrites.length = 0;
    const durableZxid = this.files.lastZxid(now);
    const cutAfterZxid = this.#cutAfterZxid;
    this.#cutAfterZxid = undefined;
    return { lost, durableZxid, ...(cutAfterZxid !== undefined && { cutAfterZxid }) };
  }

  /** The files that a crash with this loss would leave now. The disk does not change. */
  stateAfterCrash(lose: Loss, draw: CrashDraw): DurableState {
    const files = this.files.copy();
    files.crash(this.now, lose, draw, this.#epochWrites[0]);
    return files.durableState(this.now);
  }

  /** What a restart would find if the process died now. */
  durableState(): DurableState {
    return this.files.durableState(this.now);
  }

  /** Like `durableState`, but without the txns that forceSync=no has left in the page cache. */
  stateOnDisk(): DurableState {
    const logs = this.files.logs.copy();
    logs.losePageCache(this.now);
    return { ...this.durableState(), logs: logs.durable() };
  }
}

/** Marks a flush after a failure that the server does not know of yet. It never equals `#logFailures`. */
const LOST = -1;
