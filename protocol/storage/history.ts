/**
 * The part of FileTxnSnapLog.restore that reads the disk: the newest valid snapshot, then every logged txn after it,
 * committed or not. This is a pure function, so the simulator can also use it to find out what a server would restore
 * if it restarted.
 */
import { Reason } from '../reasons.ts';
import { DEFAULT_CONFIG, type EnsembleConfig } from '../config.ts';
import { limitsRoot, ROOT_LIMITS } from '../database/quotas.ts';
import { isTooLong, type Txn } from '../database/txn.ts';
import { DEFAULT_RELEASE, type Release } from '../release/release.ts';
import { counterOf, epochOf, formatZxid, isEpochStart, nextZxid, NO_TXNS, type Zxid } from '../zxid.ts';
import type { LogFile } from './durable-state.ts';
import { type Snapshot, type SnapshotNode, validSnapshots } from './snapshot.ts';

export interface History {
  /** Undefined if the disk is empty. */
  readonly snapshot: Snapshot | undefined;
  /** The txns to replay on top of the snapshot. */
  readonly txns: readonly Txn[];
  readonly lastZxid: Zxid;
  /** Damaged snapshots that are newer than `snapshot`. */
  readonly damagedSnapshots: number;
  /** Log files that end with an incomplete record. */
  readonly tornRecords: number;
  /** Txns that are ignored because they come after a hole in the log. */
  readonly behindHole: number;
}

/** An IOException while the server starts. It exits. */
export interface StartRefusal {
  /** The message of the exception. */
  readonly refusal: string;
}

export type HistoryConfig = Pick<EnsembleConfig, 'initialCounter' | 'trustEmptySnapshot'>;

/** FileTxnSnapLog.restore: the disk is empty, and nothing says that it should be (ZOOKEEPER-261). */
export const hasLostData = (lacksMarker: boolean | undefined, { snapshot, txns }: History): boolean =>
  lacksMarker === true && snapshot === undefined && txns.length === 0;

export function readHistory(
  snapshotFiles: readonly Snapshot[],
  logs: readonly LogFile[],
  { initialCounter, trustEmptySnapshot }: HistoryConfig = DEFAULT_CONFIG,
  release: Release = DEFAULT_RELEASE,
): History | StartRefusal {
  const snapshots = validSnapshots(snapshotFiles);
  const snapshot = snapshots.findLast((one) => one.isDamaged !== true);
  if (snapshot === undefined) {
    if (snapshots.length > 0) return { refusal: 'not able to find valid snapshots' };
    const isTrusted = trustEmptySnapshot || release.missingSnapshotsAreIgnored;
    if (!isTrusted && logs.some(hasRecords)) return { refusal: Reason.NO_SNAPSHOT };
  }
  const from = snapshot?.zxid ?? NO_TXNS;
  const files = filesFrom(logs, nextZxid(from));
  if (release.emptyLogsPreventTheStart && !files.every(hasRecords))
    return { refusal: 'EOFException: a log file is empty' };
  if (files.some(hasBadRecord)) return { refusal: 'CRC check failed in the log' };
  if (files.some((file) => file.records.some(isTooLong)))
    return { refusal: 'unreasonable length of a txn in the log' };
  const all = files.flatMap((file) => file.records.filter((txn) => txn.zxid > from));
  const { replayCrossesHoles, holesPreventTheStart, rootQuotaIsFatal } = release;
  if (
    rootQuotaIsFatal &&
    (snapshot?.nodes.some(isRootQuota) === true || all.some(({ body }) => limitsRoot(body)))
  )
    return { refusal: 'Invalid path: a quota for the root' };
  const isRefused = holesPreventTheStart && !replayCrossesHoles;
  const hole = isRefused ? firstHoleBetween(all) : undefined;
  if (hole !== undefined) return { refusal: `committed proposal cached out of order: ${formatZxid(hole)}` };
  const txns = isRefused || replayCrossesHoles ? all : upToHole(all, from, initialCounter);
  return {
    snapshot,
    txns,
    lastZxid: txns.reduce((last, { zxid }) => (zxid > last ? zxid : last), from),
    damagedSnapshots: snapshots.filter((one) => one.isDamaged === true && one.zxid > from).length,
    tornRecords: files.filter((file) => file.isTorn === true).length,
    behindHole: all.length - txns.length,
  };
}

/** A file without records has an incomplete header, because of a power loss or a full disk. */
export const hasRecords = ({ records }: LogFile): boolean => records.length > 0;

const isRootQuota = ({ path }: SnapshotNode): boolean => path === ROOT_LIMITS;

/** FileTxnIterator.init: the last file that begins before `zxid`, and all later ones. Older files are not opened. */
export function filesFrom(logs: readonly LogFile[], zxid: Zxid): readonly LogFile[] {
  const first = logs.findLastIndex((log) => (log.records.at(0)?.zxid ?? zxid) < zxid);
  return logs.slice(Math.max(0, first));
}

/**
 * Whether reading the file fails. An incomplete record at its end does not count: it is read as the end of the file.
 */
export const hasBadRecord = ({ records, badRecord }: LogFile): boolean =>
  badRecord !== undefined && badRecord < records.length;

/**
 * Differs: replay ends at the first hole in the log. ZooKeeper replays the txns after the hole too, without their
 * predecessors, and since 3.9.4 does not start (ZABSIM-3). A power loss makes such a hole if it destroys records of
 * one file but not those of the next file. No txn after the hole was ever fsynced, because fsync would have covered
 * the lost records too. So this server has acknowledged none of them.
 */
function upToHole(txns: readonly Txn[], from: Zxid, initialCounter: number): readonly Txn[] {
  let last = from;
  const first = txns.findIndex(({ zxid }) => {
    // In releases with ZOOKEEPER-4712 a txn can be logged twice, or after later ones.
    if (zxid <= last) return false;
    if (leavesHole(last, zxid, initialCounter)) return true;
    last = zxid;
    return false;
  });
  return first < 0 ? txns : txns.slice(0, first);
}

/**
 * ZKDatabase.addCommittedProposal since 3.9.4: the first txn that does not follow the one before it in the same epoch.
 * It does not notice that txns are missing before the first one.
 */
function firstHoleBetween(txns: readonly Txn[]): Zxid | undefined {
  let last = NO_TXNS;
  for (const { zxid } of txns) {
    if (zxid <= last) continue;
    if (last !== NO_TXNS && zxid !== nextZxid(last) && epochOf(zxid) === epochOf(last)) return zxid;
    last = zxid;
  }
  return undefined;
}

/**
 * Whether a txn is missing between the two. The first txn of an epoch may follow any txn of an earlier epoch. A
 * standalone server knows no initialCounter.
 */
function leavesHole(zxid: Zxid, next: Zxid, initialCounter: number): boolean {
  if (isEpochStart(zxid) && next === nextZxid(zxid)) return false;
  const isWithinEpoch = epochOf(zxid) === epochOf(next) && !isEpochStart(zxid);
  return isWithinEpoch ? next !== nextZxid(zxid) : counterOf(next) !== initialCounter + 1;
}
