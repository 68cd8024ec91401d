import type { LeaderView } from '../../../protocol/leader/leader-view.ts';
import type { StorageView } from '../../../protocol/storage/storage-view.ts';
import { epochOf, type Zxid } from '../../../protocol/zxid.ts';

/** The state of a txn at a server. */
export type Entry =
  /** The server's tree has the txn. */
  | 'applied'
  /** Flushed, but not applied: it may not be committed. */
  | 'on disk'
  /** Written, but not flushed: a crash may destroy it. */
  | 'in memory'
  /** The leader does not have it, so this server will remove it when it joins the leader. */
  | 'to be cut off'
  /** Older than the log: a snapshot contains it. */
  | 'in a snapshot'
  | 'missing';

export interface LoggingServer {
  readonly name: string;
  readonly storage: Pick<StorageView, 'snapshots' | 'flushedZxid'> & {
    readonly log: readonly { readonly zxid: Zxid }[];
  };
  /** Absent if the server is down. */
  readonly lastProcessedZxid?: Zxid;
  readonly leader?: Pick<LeaderView, 'phase'> | undefined;
}

interface Cell {
  readonly zxid: Zxid;
  readonly entry: Entry;
}

interface LogComparison {
  readonly doLogsDiffer: boolean;
  /** The txns that are shown: where the logs differ, or else their ends. */
  readonly zxids: readonly Zxid[];
  /** How many txns follow. */
  readonly later: number;
  /** One per server, with what it has of each txn. */
  readonly rows: readonly { readonly name: string; readonly cells: readonly Cell[] }[];
}

/** Txns before the first difference, for orientation. */
const COMMON = 4;

export function compareLogs(servers: readonly LoggingServer[], columns: number): LogComparison {
  const logs = servers.map((server) => new Log(server));
  const all = [...new Set(logs.flatMap(({ zxids }) => [...zxids]))].sort((a, b) => a - b);
  const difference = all.findIndex((zxid) => logs.some((log) => log.lacks(zxid)));
  const start = difference < 0 ? all.length : difference - COMMON;
  const first = Math.max(0, Math.min(all.length - columns, start));
  const zxids = all.slice(first, first + columns);
  const leader = logs.find(({ server }) => server.leader?.phase === 'broadcast');
  return {
    doLogsDiffer: difference >= 0,
    zxids,
    later: all.length - first - zxids.length,
    rows: logs.map((log) => ({
      name: log.server.name,
      cells: zxids.map((zxid) => ({ zxid, entry: log.entry(zxid, leader) })),
    })),
  };
}

class Log {
  readonly server: LoggingServer;
  readonly zxids: ReadonlySet<Zxid>;

  constructor(server: LoggingServer) {
    this.server = server;
    this.zxids = new Set(server.storage.log.map(({ zxid }) => zxid));
  }

  /** False for txns that are older than its log. */
  lacks(zxid: Zxid): boolean {
    return !this.zxids.has(zxid) && !this.#isInSnapshot(zxid);
  }

  entry(zxid: Zxid, leader: Log | undefined): Entry {
    if (!this.zxids.has(zxid)) return this.#isInSnapshot(zxid) ? 'in a snapshot' : 'missing';
    if (leader?.lacks(zxid) === true && zxid < leader.#last) return 'to be cut off';
    const { storage, lastProcessedZxid } = this.server;
    if (lastProcessedZxid !== undefined && zxid <= lastProcessedZxid) return 'applied';
    return zxid <= storage.flushedZxid ? 'on disk' : 'in memory';
  }

  get #last(): Zxid {
    const { storage, lastProcessedZxid = storage.flushedZxid } = this.server;
    return lastProcessedZxid;
  }

  /** A snapshot from the leader stands for a gap in the log. */
  #isInSnapshot(zxid: Zxid): boolean {
    const { log, snapshots } = this.server.storage;
    const next = log.find((txn) => txn.zxid > zxid)?.zxid ?? Infinity;
    return next === log[0]?.zxid || snapshots.some((last) => zxid <= last && last < next);
  }
}

/** Neighbours of the same epoch: `[[1, 3], [2, 10]]` for three txns of epoch 1 and ten of epoch 2. */
export function epochSpans(zxids: readonly Zxid[]): readonly (readonly [epoch: number, txns: number])[] {
  const epochs = zxids.map(epochOf);
  return [...new Set(epochs)].map((epoch) => [epoch, epochs.filter((each) => each === epoch).length]);
}
