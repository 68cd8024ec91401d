/**
 * The disk of a server as its process sees it (FileTxnSnapLog, and QuorumPeer's epoch files): everything that was
 * read or written so far, and the writes that are not finished. Every change goes to the host, which reports later
 * whether it succeeded.
 */
import { assert, defined } from '../assert.ts';
import type { Txn } from '../database/txn.ts';
import { DEFAULT_CONFIG, type EnsembleConfig } from '../config.ts';
import type { DiskWrite, EpochFile, ServerHost } from '../host.ts';
import { DEFAULT_RELEASE, type Release } from '../release/release.ts';
import { epochOf, NO_TXNS, type Zxid } from '../zxid.ts';
import type { DurableState, FlippedBit, LogFile } from './durable-state.ts';
import {
  type History,
  type HistoryConfig,
  type StartRefusal,
  filesFrom,
  hasBadRecord,
  hasRecords,
  readHistory,
} from './history.ts';
import { sizeOfSnapshot } from './sizes.ts';
import { type Snapshot, validSnapshots } from './snapshot.ts';
import { type StorageView, viewOfDisk } from './storage-view.ts';
import { TxnLog } from './txn-log.ts';

type Continuation = () => void;

/** How the thread that waits for a write continues: normally, or with an IOException. */
interface Write {
  readonly done: Continuation;
  readonly failed: Continuation;
}

/** Operating systems write a file to the disk by themselves, Linux after about half a minute. */
const WRITE_BACK_MS = 60_000;

export type StorageConfig = HistoryConfig & Pick<EnsembleConfig, 'preAllocSize' | 'txnLogSizeLimit'>;

export class Storage {
  readonly log: TxnLog;
  /** What an unfinished write of an epoch had left when the process started. */
  readonly unrenamedEpoch: DurableState['unrenamedEpoch'];
  readonly emptyEpochFile: DurableState['emptyEpochFile'];
  readonly #host: ServerHost;
  readonly #release: Release;
  readonly #config: StorageConfig;
  readonly #epochs: Record<EpochFile, number | undefined>;
  /** All files, also half-written ones. */
  #snapshots: readonly Snapshot[];
  /** Unfinished writes, oldest first. The host finishes the writes of each kind in order. */
  readonly #writes: Readonly<Record<DiskWrite, Write[]>> = {
    log: [],
    truncation: [],
    epoch: [],
    snapshot: [],
  };
  #whenIdle: Continuation | undefined;
  /** The last txn that is flushed. */
  #flushedZxid: Zxid;
  #whenFlushed: { readonly zxid: Zxid; readonly then: Continuation } | undefined;
  #hasLostTxns = false;
  /** The open log file is missing in FileTxnLog.streamsToFlush. */
  #skipsFsync = false;
  /** A reader has deleted the open log file, so what is appended to it is lost. */
  #isFileDeleted = false;
  /** When the snapshots were written that no fsync has covered, ms. */
  readonly #unsyncedSince = new Map<Zxid, number>();
  #txnCount = 0;
  /** The length of the log files that were completed since the last snapshot was started. */
  #completedLength = 0;
  #lastWritten: Snapshot | undefined;

  constructor(
    host: ServerHost,
    { logs, snapshots, acceptedEpoch, currentEpoch, unrenamedEpoch, emptyEpochFile }: DurableState,
    config: StorageConfig = DEFAULT_CONFIG,
    release: Release = DEFAULT_RELEASE,
  ) {
    this.#host = host;
    this.#release = release;
    this.#config = config;
    // A file that is not even torn is deleted.
    const isKept = (file: LogFile): boolean =>
      hasRecords(file) || file.isTorn === true || release.emptyLogsPreventTheStart;
    this.log = new TxnLog(logs.filter(isKept), config.preAllocSize);
    this.#flushedZxid = this.log.lastZxid;
    this.#snapshots = snapshots;
    this.#epochs = { acceptedEpoch, currentEpoch };
    this.unrenamedEpoch = unrenamedEpoch;
    this.emptyEpochFile = emptyEpochFile;
  }

  get view(): StorageView {
    const { acceptedEpoch, currentEpoch, snapshots, log } = this;
    return viewOfDisk({ acceptedEpoch, currentEpoch, snapshots, logs: log.files }, this.#flushedZxid);
  }

  get acceptedEpoch(): number | undefined {
    return this.#epoch('acceptedEpoch');
  }

  get currentEpoch(): number | undefined {
    return this.#epoch('currentEpoch');
  }

  /**
   * Releases with ZOOKEEPER-335 have no epoch files. They forget an epoch in which they have logged nothing, and may
   * use it again.
   */
  #epoch(file: EpochFile): number | undefined {
    if (!this.#release.epochsComeFromTheLog) return this.#epochs[file];
    return Math.max(epochOf(this.log.lastZxid), epochOf(this.snapshots.at(-1)?.zxid ?? NO_TXNS));
  }

  /** The valid ones, oldest first. */
  get snapshots(): readonly Snapshot[] {
    return validSnapshots(this.#snapshots);
  }

  /**
   * FileTxnLog.read: the txns from `zxid` on, or undefined after an IOException. The reader begins at the start of a
   * file, so it checks earlier records too. It deletes an empty last file, or fails in releases with ZOOKEEPER-2332.
   */
  readLog(zxid: Zxid): readonly Txn[] | undefined {
    const { files, currentLength } = this.log;
    if (filesFrom(files, zxid).some(hasBadRecord)) return undefined;
    if (this.#release.emptyLogsPreventTheStart && !files.every(hasRecords)) return undefined;
    this.#isFileDeleted = this.#skipsFsync && currentLength === 0;
    return [...this.log.from(zxid)];
  }

  /** The snapshot and the txns from which the tree can be restored. */
  get history(): History | StartRefusal {
    return readHistory(this.#snapshots, this.log.files, this.#config, this.#release);
  }

  /**
   * ZKDatabase.getProposalsFromTxnLog: the logged txns from `zxid` on. Returns nothing if their size is more than
   * `factor` times the size of the newest snapshot, to which `statedBytes` are added.
   * Differs: returns nothing if a snapshot after `zxid` is not of a logged txn. Such a snapshot came from a leader,
   * and the log has a hole before it. ZooKeeper sends the txns on both sides of the hole (ZOOKEEPER-2846).
   */
  proposalsFrom(zxid: Zxid, factor: number, statedBytes = 0): readonly Txn[] {
    const endOfHole = this.#endOfLastHole();
    if (factor < 0 || zxid < endOfHole) return [];
    const newest = this.snapshots.at(-1);
    const bytes = statedBytes + (newest === undefined ? 0 : sizeOfSnapshot(newest));
    const txns = this.log.proposalsFrom(zxid, bytes * factor);
    // A learner that is exactly at the end of the hole would be told to truncate its log to the beginning.
    return txns.filter((txn) => txn.zxid > endOfHole);
  }

  /** A purge may have deleted the snapshot that showed a hole, so the log before the oldest one is not trusted. */
  #endOfLastHole(): Zxid {
    if (this.#release.logSyncCrossesHoles) return NO_TXNS;
    const { snapshots } = this;
    return (snapshots.findLast(({ zxid }) => !this.log.has(zxid)) ?? snapshots[0])?.zxid ?? NO_TXNS;
  }

  /** ZKDatabase.getTxnCount: how many txns were logged since the last snapshot was started, in any role. */
  get txnCount(): number {
    return this.#txnCount;
  }

  /** ZKDatabase.getTxnSize: the length of the log files since then. */
  get txnSize(): number {
    return this.#completedLength + this.log.currentLength;
  }

  /**
   * Differs: the first txn of an epoch begins a new file only when the earlier files are flushed. A power loss could
   * otherwise destroy the end of the last epoch and keep this txn, and the zxids would not show the hole (ZABSIM-3).
   */
  needsFlushBefore({ zxid }: Txn): boolean {
    const { lastZxid, currentLength } = this.log;
    if (currentLength > 0 || this.#flushedZxid >= lastZxid || this.#release.replayCrossesHoles) return false;
    return epochOf(zxid) > epochOf(lastZxid);
  }

  append(txn: Txn): void {
    this.#txnCount++;
    if (!this.log.buffer.isEmpty) this.#writeBuffer();
    if (!this.#isFileDeleted) this.#writeTxn(txn);
  }

  #writeBuffer(): void {
    for (const txn of this.log.buffer.take()) this.#writeTxn(txn);
  }

  #writeTxn(txn: Txn): void {
    this.log.append(txn);
    this.#host.write('appendTxn', txn);
  }

  /** ZKDatabase.rollLog: a snapshot starts, and the next txn begins a new log file. */
  roll(): void {
    this.#startNewFile();
    this.#txnCount = 0;
    this.#completedLength = 0;
  }

  #startNewFile(): void {
    this.#completedLength += this.log.currentLength;
    this.#skipsFsync = this.#isFileDeleted = false;
    this.log.roll();
    this.#host.write('rollLog');
  }

  /**
   * FileTxnLog.commit: calls `done` when everything appended so far is durable. A size limit below preAllocSize means
   * that each flush ends a file.
   */
  flush(done: Continuation, failed: Continuation): void {
    const { lastZxid } = this.log;
    const { txnLogSizeLimit } = this.#config;
    const onFlushed = (): void => {
      this.#flushedZxid = lastZxid;
      this.log.buffer.onFlushed();
      if (txnLogSizeLimit > 0 && this.log.currentLength > txnLogSizeLimit) this.#startNewFile();
      done();
      this.#continueIfFlushed();
    };
    if (this.#skipsFsync && this.#writes.log.length === 0) return onFlushed();
    this.#writes.log.push({ done: onFlushed, failed });
    this.#host.write('flushLog');
  }

  /**
   * Calls `then` as soon as the log is flushed up to `zxid` or further, which may be at once. A later call replaces an
   * earlier one.
   */
  whenFlushed(zxid: Zxid, then: Continuation): void {
    this.#whenFlushed = { zxid, then };
    this.#continueIfFlushed();
  }

  #continueIfFlushed(): void {
    const awaited = this.#whenFlushed;
    if (awaited === undefined || awaited.zxid > this.#flushedZxid) return;
    this.#whenFlushed = undefined;
    awaited.then();
  }

  /** The new epoch counts only when it is durable (ZOOKEEPER-2307). */
  writeEpoch(file: EpochFile, epoch: number, done: Continuation, failed: Continuation): void {
    if (this.#release.epochsComeFromTheLog) return done();
    assert(epoch >= (this.#epochs[file] ?? -1), () => `${file} must not decrease`);
    const onWritten = (): void => {
      this.#epochs[file] = epoch;
      done();
    };
    this.#writes.epoch.push({ done: onWritten, failed });
    if (this.#release.epochFilesAreOverwritten) this.#host.write('overwriteEpoch', file, epoch);
    else this.#host.write('writeEpoch', file, epoch);
  }

  writeSnapshot(
    snapshot: Snapshot,
    options: { readonly fsync: boolean },
    done: Continuation,
    failed: Continuation,
  ): void {
    const onWritten = (): void => {
      const others = this.#snapshots.filter(({ zxid }) => zxid !== snapshot.zxid);
      this.#snapshots = [...others, snapshot].sort((a, b) => a.zxid - b.zxid);
      this.#lastWritten = snapshot;
      if (options.fsync) this.#unsyncedSince.delete(snapshot.zxid);
      else this.#unsyncedSince.set(snapshot.zxid, this.#host.elapsedMs);
      done();
    };
    this.#writes.snapshot.push({ done: onWritten, failed });
    this.#host.write('writeSnapshot', snapshot, options.fsync);
  }

  /**
   * FileTxnLog.truncate: removes every txn after `zxid` from the log.
   * Differs: also deletes newer snapshots, but always keeps the oldest one, because a server cannot start without
   * any. ZooKeeper keeps all snapshots, so the removed txns come back when the tree is loaded (ZOOKEEPER-4837).
   * Differs: if the log does not contain `zxid` itself, ZooKeeper keeps the first txn after it (ZABSIM-33).
   */
  truncate(zxid: Zxid, done: Continuation, failed: Continuation): void {
    if (!this.#release.truncationKeepsNewerSnapshots) {
      const oldest = this.snapshots[0]?.zxid ?? NO_TXNS;
      const last = oldest > zxid ? oldest : zxid;
      this.#deleteSnapshots(this.#snapshots.filter((snapshot) => snapshot.zxid > last).reverse());
    }
    this.#writeBuffer();
    const [next] = this.#release.truncationKeepsTheNextTxn ? this.log.from(zxid) : [];
    const end = next?.zxid ?? zxid;
    this.log.truncate(end);
    this.#skipsFsync = this.#isFileDeleted = false;
    if (this.#flushedZxid > end) this.#flushedZxid = end;
    this.#completedLength = 0;
    this.#writes.truncation.push({ done, failed });
    this.#host.write('truncateLog', end);
  }

  /** Whether the tree can be restored as it was at `zxid`. */
  reaches(zxid: Zxid): boolean {
    const snapshots = this.snapshots.filter((snapshot) => snapshot.zxid <= zxid);
    if (snapshots.length === 0) return false;
    const history = readHistory(snapshots, this.log.files, this.#config, this.#release);
    return !('refusal' in history) && history.lastZxid >= zxid;
  }

  /**
   * Deletes the whole log and all other snapshots. `installed` is the snapshot of the leader's tree.
   * Differs: ZooKeeper keeps them. Then the log has a hole, which log-based sync may pass on to other servers
   * (ZOOKEEPER-2846). It may also end with uncommitted txns, which a restart applies to the leader's tree
   * (ZOOKEEPER-2832).
   */
  deleteAllExcept(installed: Snapshot): void {
    if (this.#release.snapshotKeepsTheOlderLog) return;
    this.#deleteSnapshots(this.#snapshots.filter(({ zxid }) => zxid !== installed.zxid));
    this.log.clear();
    this.#flushedZxid = NO_TXNS;
    this.#host.write('deleteLogs');
  }

  /**
   * PurgeTxnLog.purge: deletes the snapshots before the newest `retained` valid ones, and the log files that nobody
   * needs to restore one of these.
   * Differs: always keeps a snapshot that is certainly on the disk. ZooKeeper may delete the last one. A power loss can
   * then destroy all others, and the server refuses to start (ZABSIM-24).
   */
  purge(retained: number): void {
    const candidates = this.snapshots;
    const kept = candidates.at(-retained) ?? candidates[0];
    const safe = this.#release.purgeTrustsThePageCache ? kept : this.#newestOnDisk(candidates);
    if (kept === undefined || safe === undefined) return;
    const oldest = safe.zxid < kept.zxid ? safe.zxid : kept.zxid;
    const older = this.#snapshots.filter(({ zxid }) => zxid < oldest);
    this.#deleteSnapshots(older);
    const firstZxid = this.log.deleteUpTo(oldest);
    if (firstZxid !== undefined) this.#host.write('deleteLogsBefore', firstZxid);
    if (older.length === 0 && firstZxid === undefined) return;
    const logFrom = firstZxid ?? NO_TXNS;
    this.#host.emit({ type: 'purged', snapshots: older.length, keptSnapshot: oldest, logFrom });
  }

  /** A snapshot from the leader may have a lower zxid than those that it replaces, so these do not count. */
  #newestOnDisk(snapshots: readonly Snapshot[]): Snapshot | undefined {
    const writtenBefore = this.#host.elapsedMs - WRITE_BACK_MS;
    const last = this.#lastWritten?.zxid ?? Infinity;
    return snapshots.findLast(
      ({ zxid }) => zxid <= last && (this.#unsyncedSince.get(zxid) ?? -Infinity) < writtenBefore,
    );
  }

  #deleteSnapshots(snapshots: readonly Snapshot[]): void {
    for (const { zxid } of snapshots) {
      this.#host.write('deleteSnapshot', zxid);
      this.#unsyncedSince.delete(zxid);
    }
    this.#snapshots = this.#snapshots.filter((snapshot) => !snapshots.includes(snapshot));
  }

  /** Calls `then` as soon as no write is unfinished, which may be at once. */
  whenIdle(then: Continuation): void {
    this.#whenIdle = then;
    this.#continueIfIdle();
  }

  // ------------------------------------------------------------------------------------- calls from the host

  /** The oldest unfinished write of this kind has succeeded. */
  onWritten(write: DiskWrite): void {
    this.#finishOldest(write).done();
    this.#continueIfIdle();
  }

  onWriteFailed(write: DiskWrite): void {
    if (write === 'log') this.#loseUnflushed();
    this.#finishOldest(write).failed();
    this.#continueIfIdle();
  }

  /** The server notices nothing until it reads that file. */
  onBitFlipped({ in: file, zxid }: FlippedBit): void {
    if (file === 'log') return this.log.damage(zxid);
    this.#snapshots = this.#snapshots.map((one) => (one.zxid === zxid ? { ...one, isDamaged: true } : one));
  }

  /** Whether the log has lost txns since the last call. The tree may include them. */
  checkAndClearLoss(): boolean {
    const hasLost = this.#hasLostTxns;
    this.#hasLostTxns = false;
    return hasLost;
  }

  /**
   * The txns after the last flush stay in the buffer, or they are lost and the file ends with a part of the first one.
   * Differs: the next txn begins a new file. ZooKeeper continues in the same one, and no restart finds what it writes
   * behind the incomplete record (ZABSIM-9).
   * Differs: each file gets its fsyncs. FileTxnLog.append lists a file for them only after it has written the header,
   * and does not try that again (ZABSIM-30).
   */
  #loseUnflushed(): void {
    if (this.log.lastZxid <= this.#flushedZxid) return;
    this.#hasLostTxns = true;
    if (this.#release.logContinuesAfterTornRecord && this.log.bufferAfter(this.#flushedZxid))
      return this.#host.write('continueLog');
    this.log.tearAfter(this.#flushedZxid, this.#release.emptyLogsPreventTheStart);
    this.#skipsFsync = this.log.currentLength === 0 && this.#release.failedHeaderEndsFsyncs;
    if (this.#skipsFsync) return;
    if (!this.#release.logContinuesAfterTornRecord) this.#startNewFile();
  }

  #finishOldest(write: DiskWrite): Write {
    return defined(this.#writes[write].shift(), 'an unfinished write');
  }

  #continueIfIdle(): void {
    const then = this.#whenIdle;
    if (then === undefined || Object.values(this.#writes).some((writes) => writes.length > 0)) return;
    this.#whenIdle = undefined;
    then();
  }
}
