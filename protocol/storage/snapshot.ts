import type { Acl, Data } from '../database/txn.ts';
import type { StatPersisted } from '../database/stat.ts';
import type { SessionId } from '../ids.ts';
import type { Zxid } from '../zxid.ts';

/**
 * The content of a snapshot (FileSnap, SerializeUtils.serializeSnapshot). It may be fuzzy: `zxid` is the
 * lastProcessedZxid at the start of the snapshot, and the nodes may show the effects of later txns. After a snapshot
 * is loaded, the log must be replayed from zxid + 1. Snapshots are never modified.
 */
export interface Snapshot {
  readonly zxid: Zxid;
  readonly sessions: ReadonlyMap<SessionId, number>;
  readonly nodes: readonly SnapshotNode[];
  /**
   * The last txn whose effects the nodes may show, and the digest of the tree after it (DataTree.ZxidDigest).
   * Once the log has been replayed that far, the tree is exact.
   */
  readonly end?: { readonly zxid: Zxid; readonly digest: number };
  /** Whether the checksum is wrong. Only snapshots on disk can be damaged. */
  readonly isDamaged?: boolean;
  /** Whether the file lacks its end, because a crash or a failed write came first. Nothing is known of its content. */
  readonly isHalfWritten?: boolean;
}

/**
 * FileSnap.findNValidSnapshots: the files that have their end. SnapStream.isValidSnapshot reads nothing else, so a
 * damaged snapshot is valid.
 */
export const validSnapshots = (files: readonly Snapshot[]): readonly Snapshot[] =>
  files.filter(({ isHalfWritten }) => isHalfWritten !== true);

/** A parent comes before its children. The path of the root is `/`. */
export interface SnapshotNode {
  readonly path: string;
  readonly data: Data;
  readonly acl: readonly Acl[];
  readonly stat: StatPersisted;
}
