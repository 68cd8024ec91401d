import { unreachable } from '../../../../protocol/assert.ts';
import type { Txn } from '../../../../protocol/database/txn.ts';
import type { StorageView } from '../../../../protocol/storage/storage-view.ts';
import { NO_TXNS, type Zxid } from '../../../../protocol/zxid.ts';
import { Device, type DeviceInit, type DiskOperation } from '../../../world/disk/device.ts';
import { type CrashDraw, WRITE_BACK } from '../../../world/disk/log-files.ts';
import { sum } from '../../../kernel/numbers.ts';
import { type Micros, micros } from '../../../kernel/time.ts';
import type { Base64 } from '../../../kernel/base64.ts';
import type { Loss } from '../../../model/plan/fault-plan.ts';
import type { Cut } from '../../../model/plan/real-recording.ts';
import type { EventOf, TraceEvent } from '../../../model/trace/trace-events.ts';
import type { DiskReport, Jvm } from './jvm.ts';
import type { Proposals } from './proposals.ts';

/** The length of the header of a log file (FileHeader). */
export const LOG_HEADER = 16;
const SYNCED = micros(-1);

const isLog = (file: string): boolean => /^log\.[\da-f]+$/.test(file);
const isSnapshot = (file: string): boolean => file.startsWith('snapshot.');

/** A record that no fsync has covered yet. */
interface UnflushedRecord {
  readonly zxid: Zxid;
  readonly file: string;
  readonly start: number;
  readonly end: number;
}

type Of<Type extends DiskReport['type']> = Extract<DiskReport, { readonly type: Type }>;
type Writing = Omit<DiskOperation, 'kind'>;

/**
 * The disk of a real server. ZooKeeper writes real files, and its threads wait here for as long as the plan's disk
 * takes. The disk knows which bytes an fsync has covered, and a loss of power takes the others from the files.
 */
export class RealDisk extends Device {
  readonly #jvm: Jvm;
  readonly #hasHoles: boolean;
  readonly #proposals: Proposals;
  /** The log files that the running process has created: the end of the last record, and what the kernel has. */
  readonly #logFiles = new Map<string, { end: number; written: number }>();
  #unflushed: UnflushedRecord[] = [];
  /**
   * With forceSync=no: the flushed records that are only in the page cache, and the last txn before them.
   * Differs: the records of an earlier process count as durable.
   */
  #cached: { readonly records: UnflushedRecord[]; readonly after: Zxid; readonly until: Micros } | undefined;
  /** The other files, each with the time at which the kernel writes it by itself, or with SYNCED. */
  readonly #durableAt = new Map<string, Micros>();
  /** What the disk has of a file that was durable before it was changed. */
  readonly #durableBytes = new Map<string, Base64 | undefined>();
  /** Set during a truncation: the last zxid that it keeps. */
  #cutAfterZxid: Zxid | undefined;
  #isRefusing = false;
  /** Whether a write of the running or last process has failed. */
  hasFailed = false;

  #log: Txn[] = [];
  readonly #snapshots = new Set<Zxid>();
  readonly #epochs: { acceptedEpoch?: number; currentEpoch?: number } = {};
  /** The last txn that a restart would find, whatever happens. */
  flushedZxid: Zxid = NO_TXNS;

  constructor(init: Omit<DeviceInit, 'client'>, jvm: Jvm, proposals: Proposals) {
    // Each operation answers the question of its own thread.
    super({ ...init, client: { onWritten: () => undefined, onWriteFailed: () => undefined } });
    this.#jvm = jvm;
    this.#hasHoles = init.plan.holesInLogs === true;
    this.#proposals = proposals;
  }

  /** What the reports have shown of the files. */
  get view(): StorageView {
    const { acceptedEpoch, currentEpoch } = this.#epochs;
    const snapshots = [...this.#snapshots].sort((a, b) => a - b);
    return { acceptedEpoch, currentEpoch, snapshots, log: this.#log, flushedZxid: this.flushedZxid };
  }

  /** Tells the JVM whether its writes fail, if that has changed. */
  protected override onHealthChanged(): void {
    if (this.#isRefusing !== this.refusesData) this.#jvm.send('diskFails', this.refusesData);
    this.#isRefusing = this.refusesData;
  }

  onStart(): void {
    this.hasFailed = false;
    this.#isRefusing = false;
    this.onHealthChanged();
  }

  /** `answer` lets the thread go on. */
  onReport(report: DiskReport, answer: (question: number, succeeds: boolean) => void): void {
    if (report.type === 'appended') return this.#onAppended(report);
    if (report.type === 'written') return this.#onWritten(report);
    const done = (): void => answer(report.question, true);
    const failed = (): void => {
      this.hasFailed = true;
      answer(report.question, false);
    };
    const writing = { steps: [], done, failed, fails: () => this.refusesData };
    switch (report.type) {
      case 'createFile':
        this.#onCreated(report);
        return done();
      case 'sync':
        return this.#sync(report, writing);
      case 'rename':
        this.#onRenamed(report);
        return done();
      case 'truncate':
        this.#cutAfterZxid = report.zxid;
        this.#forgetFiles();
        return this.operate({
          ...writing,
          kind: 'truncate',
          write: 'truncation',
          fails: () => this.failsWrites,
        });
      case 'writeSnapshot':
        return this.#beginSnapshot(report, writing);
      case 'closeSnapshot':
        return this.#closeSnapshot(report, writing);
      default:
        unreachable(report, 'RealDisk.onReport');
    }
  }

  /** Follows the events of the server that are about its files. */
  onEvent(event: TraceEvent): void {
    if (event.type === 'epochWritten') this.#epochs[event.file] = event.epoch;
    else if (event.type === 'logTruncated') this.#endLogAt(event.zxid);
    else if (event.type === 'dataDamaged' && event.lastZxid !== event.before && !event.refuses)
      this.#endLogAt(event.lastZxid);
    else if (event.type === 'recovered' && this.#logFiles.size === 0) {
      this.#endLogAt(event.lastZxid);
      Object.assign(this.#epochs, { acceptedEpoch: event.acceptedEpoch, currentEpoch: event.currentEpoch });
    } else if (event.type === 'writeFailed') this.hasFailed = true;
  }

  #endLogAt(last: Zxid): void {
    this.#log = this.#log.filter(({ zxid }) => zxid <= last);
    this.flushedZxid = last;
    this.#cutAfterZxid = undefined;
  }

  // -------------------------------------------------------------------------------------------- writes

  /**
   * A snapshot that replaces one of the same name counts as durable, like the first and empty one of a new server.
   * Differs: a loss of power could destroy these too, and the server would then refuse to start.
   */
  #onCreated({ file, replaces, durable }: Of<'createFile'>): void {
    const countsAsDurable = isSnapshot(file) && (replaces || /^snapshot\.0(\.gz)?$/.test(file));
    if (isLog(file)) this.#beginLog(file);
    else this.#durableAt.set(file, countsAsDurable ? this.now : micros(this.now + WRITE_BACK));
    this.#durableBytes.set(file, durable);
  }

  /**
   * FileTxnLog.append empties a file that has the name of the new one, as when a learner gets a txn again in its next
   * role. The records of that file are gone, so a crash must not cut the new file where they began.
   */
  #beginLog(file: string): void {
    const isElsewhere = (record: UnflushedRecord): boolean => record.file !== file;
    this.#unflushed = this.#unflushed.filter(isElsewhere);
    this.#cached &&= { ...this.#cached, records: this.#cached.records.filter(isElsewhere) };
    this.#logFiles.set(file, { end: LOG_HEADER, written: 0 });
  }

  #onRenamed({ file, to }: Of<'rename'>): void {
    const durableAt = this.#durableAt.get(file) ?? SYNCED;
    this.#durableAt.delete(file);
    this.#durableAt.set(to, durableAt);
    this.#durableBytes.set(to, this.#durableBytes.get(file));
  }

  #onAppended({ txn: bytes, file, end }: Of<'appended'>): void {
    const txn = this.#proposals.read(bytes);
    const { end: start = LOG_HEADER, written = 0 } = this.#logFiles.get(file) ?? {};
    this.#unflushed.push({ zxid: txn.zxid, file, start, end });
    this.#logFiles.set(file, { end, written });
    this.#log.push(txn);
  }

  #onWritten({ file, end }: Of<'written'>): void {
    const log = this.#logFiles.get(file);
    if (log !== undefined) log.written = Math.max(log.written, end);
  }

  /** Whether the JVM has handed the whole record to the kernel. */
  #isWritten({ file, end }: UnflushedRecord): boolean {
    return end <= (this.#logFiles.get(file)?.written ?? 0);
  }

  #sync({ file, bytes }: Of<'sync'>, writing: Writing): void {
    if (isLog(file)) return this.#syncLog(file, writing);
    const done = (): void => {
      this.#durableAt.set(file, SYNCED);
      writing.done();
    };
    if (isSnapshot(file)) this.operate({ ...writing, kind: 'snapshot', bytes, done, fails: () => false });
    else this.operate({ ...writing, kind: 'epoch', write: 'epoch', done });
  }

  #syncLog(file: string, writing: Writing): void {
    const covered = new Set(
      this.#unflushed.filter((record) => record.file === file && this.#isWritten(record)),
    );
    const done = (): void => {
      this.#unflushed = this.#unflushed.filter((record) => !covered.has(record));
      if (!this.forceSync) this.#cache([...covered]);
      const zxid = [...covered].at(-1)?.zxid;
      if (zxid !== undefined) this.recordFlush((this.flushedZxid = zxid));
      writing.done();
    };
    const bytes = sum(covered, ({ start, end }) => end - start);
    this.operate({ ...writing, kind: 'flush', write: 'log', bytes, done });
  }

  #cache(records: readonly UnflushedRecord[]): void {
    if (this.#cached === undefined || this.now >= this.#cached.until)
      this.#cached = { records: [], after: this.flushedZxid, until: micros(this.now + WRITE_BACK) };
    this.#cached.records.push(...records);
  }

  #losePageCache(): void {
    if (this.#cached === undefined || this.now >= this.#cached.until) return;
    this.#unflushed = [...this.#cached.records, ...this.#unflushed];
    this.flushedZxid = this.#cached.after;
  }

  #beginSnapshot({ zxid, inBackground }: Of<'writeSnapshot'>, writing: Writing): void {
    if (this.refusesData)
      return this.operateInPageCache({ ...writing, kind: 'snapshot', write: 'snapshot', fails: () => true });
    if (inBackground) this.record({ type: 'snapshotStarted', zxid });
    writing.done();
  }

  /** A sync has taken the time of the disk already. */
  #closeSnapshot({ zxid, file }: Of<'closeSnapshot'>, writing: Writing): void {
    const durable = this.#durableAt.get(file) === SYNCED;
    const done = (): void => {
      this.#snapshots.add(zxid);
      this.record({ type: 'snapshotWritten', zxid, durable });
      writing.done();
    };
    if (durable) done();
    else this.operateInPageCache({ ...writing, kind: 'snapshot', done, fails: () => false });
  }

  // -------------------------------------------------------------------------------------------- the end of a process

  /** The process has ended. Takes from the files what the crash has cost. */
  crash(lose: Loss): Omit<EventOf<'crashed'>, 'type'> {
    const draw = this.cancelOperations();
    if (lose !== 'none') this.#losePageCache();
    const { files, written, kept, surviving } = this.#lossOf(lose, draw);
    this.#durableAt.clear();
    this.#jvm.changeFiles({ kind: 'cut', files });
    const result = {
      lost: this.#unflushed.length - surviving.length,
      durableZxid: Math.max(written[kept - 1]?.zxid ?? NO_TXNS, this.flushedZxid) as Zxid,
      ...(this.#cutAfterZxid !== undefined && { cutAfterZxid: this.#cutAfterZxid }),
    };
    this.#forgetFiles();
    this.#cutAfterZxid = undefined;
    return result;
  }

  get isRemovingTxns(): boolean {
    return this.#cutAfterZxid !== undefined;
  }

  /** What a crash would take from the files now, apart from the page cache with forceSync=no. Nothing changes. */
  cutsOfCrash(lose: Loss, draw: CrashDraw): readonly Cut[] {
    const takesNothing = ({ file, end = 0 }: Cut): boolean =>
      end === this.#logFiles.get(file)?.written && end > 0;
    return this.#lossOf(lose, draw).files.filter((cut) => !takesNothing(cut));
  }

  #lossOf(lose: Loss, draw: CrashDraw) {
    const written = this.#unflushed.filter((record) => this.#isWritten(record));
    const kept = lose === 'none' ? written.length : keptOf(written.length, lose, draw);
    const torn = lose === 'torn' ? written[kept] : undefined;
    const hasHole = lose === 'some' && this.#hasHoles;
    const surviving = written.filter(
      ({ file }, at) => at < kept || (hasHole && file !== written[kept]?.file),
    );
    const logs = [...this.#logFiles].map(([file, { end }]) =>
      lose === 'none' ? { file, end } : this.#cutOf(file, end, surviving, torn),
    );
    return { files: [...logs, ...this.#lostFiles(lose, draw)], written, kept, surviving };
  }

  /** ZooKeeper has ended its own process, so every report has arrived, and the files stay as they are. */
  exit(): Zxid | undefined {
    this.#forgetFiles();
    return this.crash('none').cutAfterZxid;
  }

  /** Even without a loss, a file ends after its last reported record: the JVM runs on until the signal reaches it. */
  #cutOf(
    file: string,
    end: number,
    kept: readonly UnflushedRecord[],
    torn: UnflushedRecord | undefined,
  ): Cut {
    const firstLost = this.#unflushed.find((record) => record.file === file && !kept.includes(record));
    if (firstLost === undefined) return { file, end };
    if (firstLost === torn) return { file, end: Math.floor((torn.start + torn.end) / 2) };
    return firstLost.start > LOG_HEADER ? { file, end: firstLost.start } : { file };
  }

  /** A snapshot is lost as a whole. A small file keeps its name, as on ext4 and XFS, but not its bytes. */
  #lostFiles(lose: Loss, draw: CrashDraw): readonly Cut[] {
    const cached = [...this.#durableAt].filter(([, durableAt]) => durableAt > this.now);
    if (lose === 'none') return [];
    return cached
      .filter((_, index) => lose === 'all' || draw('snapshot', index) >= 0.5)
      .map(([file]) => {
        const base64 = this.#durableBytes.get(file);
        if (base64 !== undefined) return { file, base64 };
        return isSnapshot(file) || file.endsWith('.tmp') ? { file } : { file, end: 0 };
      });
  }

  #forgetFiles(): void {
    this.#logFiles.clear();
    this.#cached = undefined;
    this.#unflushed = [];
  }
}

/** How many of the records that the kernel has, and has not flushed, survive. A torn record is the first lost one. */
function keptOf(written: number, lose: Exclude<Loss, 'none'>, draw: CrashDraw): number {
  if (lose === 'all') return 0;
  return Math.floor(draw('logPrefix', 0) * (lose === 'torn' ? written : written + 1));
}
