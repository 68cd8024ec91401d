/** Compares the transaction logs of servers, txn by txn. Memory grows only with the epochs and snapshots. */
import { OpCode } from '../../../../protocol/wire/op-codes.ts';
import {
  epochOf,
  isEpochStart,
  makeZxid,
  nextZxid,
  previousZxid,
  type Zxid,
} from '../../../../protocol/zxid.ts';
import { groupBy } from '../../../../sim/kernel/groups.ts';
import { areSame, type Merged } from './txn-log.ts';

/** The data of one server. */
export interface Replica {
  /** The snapshots that were not found damaged, oldest first. `lastChange` is known only of those that were read. */
  readonly snapshots: readonly { readonly zxid: Zxid; readonly lastChange?: number | undefined }[];
  /** The zxids after which a log file could not be read further. */
  readonly damagedAfter: ReadonlySet<number>;
}

/** Consecutive txns that the same servers have logged. A server is an index in the list of replicas. */
export interface Stretch {
  readonly first: Zxid;
  last: Zxid;
  /** The times of the first and the last txn. */
  readonly from: number;
  to: number;
  readonly holders: readonly number[];
  /** At least one of the txns has certainly left its zxid in the stat of a znode. */
  changesZnodes: boolean;
  /** The txns that are not the same on all holders. `others` are the holders that differ from the first holder. */
  conflict?: { readonly first: Zxid; last: Zxid; txns: number; readonly others: Set<number> };
}

export interface HistoryDifference {
  /**
   * - conflict: servers have different txns with the same zxid.
   * - diverged: some servers went on with these txns, and others without.
   * - hole: a server has later txns of the same epoch, but not these.
   * - lost: a quorum had logged them, and the ensemble went on without them.
   * - doubtful: the ensemble went on without them, and a quorum may have had them.
   * - dropped: the same, but only a minority has them. That is normal when a leader fails.
   */
  readonly kind: 'conflict' | 'diverged' | 'hole' | 'lost' | 'doubtful' | 'dropped';
  readonly first: Zxid;
  readonly last: Zxid;
  readonly txns: number;
  readonly holders: readonly number[];
  readonly others: readonly number[];
}

export interface Quorums {
  /** With `withAbsent`, the servers whose folders are not given count as well. */
  isQuorum(replicas: readonly number[], withAbsent: boolean): boolean;
  /** A leader may go on proposing for this long without a quorum. */
  readonly syncLimitMs: number;
}

/** These txns always write their zxid into the stat of a znode. */
const CHANGES = new Set([
  OpCode.create,
  OpCode.create2,
  OpCode.createContainer,
  OpCode.createTTL,
  OpCode.setData,
  OpCode.delete,
]);

export const txnCountOf = ({ first, last }: Pick<Stretch, 'first' | 'last'>): number => last - first + 1;

export class Histories {
  readonly stretches: Stretch[] = [];
  readonly #replicas: readonly Replica[];
  /** For each server, the ranges of consecutive zxids that it has logged. */
  readonly #logged: readonly { readonly first: Zxid; last: Zxid }[][];
  /** A stretch ends at the zxid of each snapshot, so that a snapshot has either all of a stretch or nothing of it. */
  readonly #ends: ReadonlySet<number>;

  constructor(replicas: readonly Replica[]) {
    this.#replicas = replicas;
    this.#logged = replicas.map(() => []);
    this.#ends = new Set(
      replicas.flatMap(({ snapshots }) =>
        snapshots.flatMap(({ zxid, lastChange = 0 }) => [zxid, lastChange]),
      ),
    );
  }

  add({ txn, copies }: Merged): void {
    const { zxid, time } = txn;
    const stretch = this.#stretchFor({ txn, copies });
    stretch.last = zxid;
    stretch.to = time;
    stretch.changesZnodes ||= CHANGES.has(txn.type);
    for (const holder of stretch.holders) {
      const range = this.#logged[holder]?.at(-1);
      if (range?.last === zxid - 1) range.last = zxid;
      else this.#logged[holder]?.push({ first: zxid, last: zxid });
      const copy = copies[holder] ?? txn;
      if (copy === txn || areSame(txn, copy)) continue;
      const conflict = (stretch.conflict ??= { first: zxid, last: zxid, txns: 1, others: new Set() });
      if (conflict.last < zxid) conflict.txns++;
      conflict.last = zxid;
      conflict.others.add(holder);
    }
  }

  #stretchFor({ txn: { zxid, time }, copies }: Merged): Stretch {
    const open = this.stretches.at(-1);
    const follows = open?.last === zxid - 1 && !this.#ends.has(open.last);
    if (follows && copies.every((copy, index) => (copy !== undefined) === open.holders.includes(index)))
      return open;
    const holders = copies.flatMap((copy, index) => (copy === undefined ? [] : [index]));
    const stretch = { first: zxid, last: zxid, from: time, to: time, holders, changesZnodes: false };
    this.stretches.push(stretch);
    return stretch;
  }

  differences(quorums: Quorums): HistoryDifference[] {
    const conflicts = this.stretches.flatMap(({ conflict, holders }): HistoryDifference[] =>
      conflict === undefined
        ? []
        : [
            {
              ...conflict,
              kind: 'conflict',
              holders: holders.filter((holder) => !conflict.others.has(holder)),
              others: [...conflict.others],
            },
          ],
    );
    const skipped = this.stretches.flatMap((stretch) => this.#skipped(stretch, quorums) ?? []);
    const holes = this.#replicas.flatMap((_, server) => this.#holesOf(server));
    return joined([...conflicts, ...skipped, ...holes]);
  }

  /**
   * Finds txns that are missing inside a server's log. A gap that a snapshot covers is no hole, because a SNAP and a
   * purge both leave one.
   */
  #holesOf(server: number): HistoryDifference[] {
    const { snapshots, damagedAfter, logged } = this.#of(server);
    const holes: HistoryDifference[] = [];
    for (const [index, range] of logged.entries()) {
      const before = logged[index - 1]?.last;
      const snapshot =
        before === undefined ? snapshots.at(-1) : snapshots.findLast(({ zxid }) => zxid <= range.first);
      if (snapshot === undefined) continue;
      const reached = Math.max(before ?? 0, snapshot.zxid) as Zxid;
      const epoch = epochOf(range.first);
      const hole = {
        first: epoch > epochOf(reached) ? makeZxid(epoch, 1) : nextZxid(reached),
        last: previousZxid(range.first),
      };

      if (hole.last < hole.first || damagedAfter.has(before ?? 0)) continue;
      const holders = this.#servers((other) =>
        this.#of(other).logged.some(({ first, last }) => first <= hole.first && hole.last <= last),
      );
      holes.push({ kind: 'hole', ...hole, txns: txnCountOf(hole), holders, others: [server] });
    }
    return holes;
  }

  /** Judges a stretch that some servers have gone on without. Returns undefined if none has. */
  #skipped(stretch: Stretch, quorums: Quorums): HistoryDifference | undefined {
    const { first, last, holders } = stretch;
    const others = this.#servers(
      (server) => !holders.includes(server) && this.#wentOnWithout(server, stretch),
    );
    if (others.length === 0) return undefined;
    const found = { first, last, txns: txnCountOf(stretch), holders, others };
    if (holders.some((holder) => this.#wentOnWith(holder, stretch))) return { kind: 'diverged', ...found };
    if (quorums.isQuorum(holders, false)) return { kind: 'lost', ...found };
    // A server may have had the txns if its log is damaged there, or begins later because its disk was replaced.
    const possible = this.#servers((server) => {
      const { logged, damagedAfter } = this.#of(server);
      const before = logged.findLast((range) => range.first < first);
      return holders.includes(server) || before === undefined || damagedAfter.has(before.last);
    });
    const end = this.stretches.findLast((other) => epochOf(other.first) === epochOf(first)) ?? stretch;
    // A leader that went on for more than syncLimit ticks after these txns must have had a quorum.
    const isDoubtful = quorums.isQuorum(possible, true) || end.to - stretch.from > quorums.syncLimitMs;
    return { kind: isDoubtful ? 'doubtful' : 'dropped', ...found };
  }

  /** Whether a server has reached a later epoch, and cannot have got these txns in a snapshot. */
  #wentOnWithout(server: number, stretch: Stretch): boolean {
    const { snapshots, damagedAfter, logged } = this.#of(server);
    const next = logged.find(({ first }) => first > stretch.last)?.first;
    const covering = snapshots.filter(({ zxid }) => zxid >= stretch.last && zxid < (next ?? Infinity));
    if (covering.length > 0) return covering.every((snapshot) => lacks(snapshot, stretch));
    if (next === undefined || epochOf(next) === epochOf(stretch.last) || !isEpochStart(previousZxid(next)))
      return false;
    const before = logged.findLast(({ first }) => first < stretch.first)?.last;
    // The gap proves something only if a snapshot from before it is left, because older files may have been purged.
    const base = before === undefined ? snapshots.at(-1) : snapshots[0];
    return (base?.zxid ?? Infinity) < stretch.first && !damagedAfter.has(before ?? 0);
  }

  /**
   * Whether a server has reached a later epoch with these txns in its data. After a SNAP they stay in the log, but only
   * the snapshot counts.
   */
  #wentOnWith(server: number, { first, last }: Stretch): boolean {
    const { snapshots, logged } = this.#of(server);
    const next = logged.find((range) => epochOf(range.first) > epochOf(last))?.first;
    if (next === undefined || !isEpochStart(previousZxid(next))) return false;
    const between = snapshots.findLast(({ zxid }) => epochOf(zxid) > epochOf(last) && zxid < next);
    if (between === undefined) return (snapshots[0]?.zxid ?? Infinity) < next;
    const { lastChange = 0 } = between;
    return lastChange >= first && epochOf(lastChange as Zxid) === epochOf(last);
  }

  #of(server: number): Replica & { readonly logged: readonly Pick<Stretch, 'first' | 'last'>[] } {
    const { snapshots = [], damagedAfter = new Set<number>() } = this.#replicas[server] ?? {};
    return { snapshots, damagedAfter, logged: this.#logged[server] ?? [] };
  }

  #servers(has: (server: number) => boolean): number[] {
    return [...this.#replicas.keys()].filter(has);
  }
}

/**
 * Whether a snapshot lacks a stretch. A new leader names its snapshot after the new epoch, so only the znodes tell how
 * much of the old epoch the snapshot has.
 */
const lacks = (
  { zxid, lastChange = Infinity }: Replica['snapshots'][number],
  { first, changesZnodes }: Stretch,
): boolean => changesZnodes && lastChange < first && epochOf(zxid) > epochOf(first);

/** Joins differences of the same kind, epoch and servers, which only the ends of stretches have separated. */
function joined(differences: readonly HistoryDifference[]): HistoryDifference[] {
  const keyOf = ({ kind, first, holders, others }: HistoryDifference): string =>
    JSON.stringify([kind, epochOf(first), holders, others]);
  return [...groupBy(differences, keyOf).values()].map((parts) =>
    parts.reduce((earlier, next) => ({ ...earlier, last: next.last, txns: earlier.txns + next.txns })),
  );
}
