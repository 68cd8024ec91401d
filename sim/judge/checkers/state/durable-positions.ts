import { epochOf, NO_TXNS, type Zxid } from '../../../../protocol/zxid.ts';
import type { Party } from '../../../model/trace/party.ts';
import { TraceReader, type EventHandlers } from '../trace-reader.ts';

/**
 * Where each server's history would end if it lost power now: at the end of its flushed log or at its newest
 * durable snapshot, whichever is later. This is built from what the disks report, never from what servers say.
 *
 * - An ordinary snapshot does not count, because ZooKeeper does not fsync it.
 * - After a crash the disk reports what survived. Some writes that were never flushed may have.
 * - When ZooKeeper ends its own process, the page cache survives, so the next recovery reports the position.
 * - When a fault changes the data, the position is what the fault left: the server is not to blame for it.
 */
export class DurablePositions extends TraceReader {
  readonly handlers: EventHandlers = {
    logFlushed: (party, { zxid }) => {
      const disk = this.#open(party);
      // A txn of an old epoch that is logged after newer txns does not move the end of the log back (ZABSIM-55).
      if (!disk.hasGap && epochOf(zxid) >= epochOf(disk.log)) disk.log = zxid;
    },
    snapshotWritten: (party, { zxid, durable }) => {
      const disk = this.#open(party);
      if (durable && zxid > disk.snapshot) disk.snapshot = zxid;
      if (durable) disk.hasGap = false;
    },
    // This shortens the snapshot too: one that is newer than the truncation must not come back (ZOOKEEPER-4837).
    logTruncated: (party, { zxid }) => shorten(this.#open(party), zxid),
    logsDeleted: (party) => {
      this.#open(party).log = NO_TXNS;
    },
    crashed: (party, { durableZxid, cutAfterZxid }) => {
      this.#onProcessEnd(this.#open(party), cutAfterZxid).log = durableZxid;
    },
    exited: (party, { cutAfterZxid }) => void this.#onProcessEnd(this.#open(party), cutAfterZxid),
    started: (party) => {
      this.#open(party).isStarting = true;
    },
    recovered: (party, { lastZxid }) => {
      const disk = this.#open(party);
      this.isNewProcess = disk.isStarting;
      if (!disk.isStarting) return;
      this.previous = disk.beforeEnd;
      this.unfinishedCut = disk.unfinishedCut;
      disk.unfinishedCut = undefined;
      disk.isStarting = false;
      disk.hasGap = false;
      disk.log = lastZxid;
      if (disk.snapshot > lastZxid) disk.snapshot = lastZxid;
    },
    dataDamaged: (party, { refuses, before, lastZxid }) => {
      const disk = this.#open(party);
      // If the damage makes the server refuse to start, its txns do not count as lost.
      if (refuses) return;
      disk.log = disk.snapshot = disk.beforeEnd = lastZxid;
      disk.hasGap ||= lastZxid < before;
    },
  };
  readonly #disks = new Map<Party, Disk>();
  /**
   * Where the durable history of the current event's server ended before the event; for `recovered`: before its
   * last process ended.
   */
  previous: Zxid = NO_TXNS;
  /** During a `recovered` event: a new process has read its disk. Otherwise a living process has read it again. */
  isNewProcess = false;
  /** During `recovered` of a new process: the target zxid of a truncation that the last process did not finish. */
  unfinishedCut: Zxid | undefined;

  of(server: Party): Zxid {
    const disk = this.#disks.get(server);
    return disk === undefined ? NO_TXNS : positionOn(disk);
  }

  /** Returns the disk of the current event's server, and saves its position in `previous`. */
  #open(party: Party): Disk {
    const disk = this.#disks.getOrInsertComputed(party, emptyDisk);
    this.previous = positionOn(disk);
    return disk;
  }

  #onProcessEnd(disk: Disk, cutAfterZxid: Zxid | undefined): Disk {
    if (!disk.isStarting) disk.beforeEnd = this.previous;
    disk.unfinishedCut = cutAfterZxid ?? disk.unfinishedCut;
    return disk;
  }
}

interface Disk {
  /** The end of the flushed log. */
  log: Zxid;
  /** The newest durable snapshot. */
  snapshot: Zxid;
  /** The position at the end of the last process that got as far as loading its data. */
  beforeEnd: Zxid;
  /** The process has not loaded its data yet. If it crashes now, `beforeEnd` keeps its value. */
  isStarting: boolean;
  unfinishedCut: Zxid | undefined;
  /** A fault has shortened the history. The running server does not know that, so its next txns follow a gap. */
  hasGap: boolean;
}

const emptyDisk = (): Disk => ({
  log: NO_TXNS,
  snapshot: NO_TXNS,
  beforeEnd: NO_TXNS,
  isStarting: false,
  hasGap: false,
  unfinishedCut: undefined,
});

const positionOn = (disk: Disk): Zxid => (disk.log > disk.snapshot ? disk.log : disk.snapshot);

function shorten(disk: Disk, zxid: Zxid): void {
  if (disk.log > zxid) disk.log = zxid;
  if (disk.snapshot > zxid) disk.snapshot = zxid;
}
