/** Snapshots as a leader sends them, and as files (SerializeUtils.serializeSnapshot, FileSnap, SnapStream). */
import { parentPath, ROOT } from '../database/path.ts';
import type { StatPersisted } from '../database/stat.ts';
import { OPEN_ACL_UNSAFE, type Acl } from '../database/txn.ts';
import type { SessionId } from '../ids.ts';
import type { Snapshot, SnapshotNode } from '../storage/snapshot.ts';
import { NO_TXNS, type Zxid } from '../zxid.ts';
import { adler32 } from './adler32.ts';
import { buffer, int, long, session, ustring, vectorOrEmpty, zxid } from './codec.ts';
import { JuteReader } from './jute-reader.ts';
import { record } from './record.ts';
import { aclList } from './shared-records.ts';
import { treeDigest } from './txn-codec.ts';
import { WireError } from './wire-error.ts';

export const sessions = vectorOrEmpty(
  record<{ id: SessionId; timeOut: number }>({ id: session, timeOut: int }),
);

/** ReferenceCountedACLCache: each ACL is written once, and the nodes have its key. */
export interface CachedAcl {
  readonly key: number;
  readonly acl: readonly Acl[];
}
export const aclCache = vectorOrEmpty(record<CachedAcl>({ key: long, acl: aclList }));

export const statPersisted = record<StatPersisted>({
  czxid: zxid,
  mzxid: zxid,
  ctime: long,
  mtime: long,
  version: int,
  cversion: int,
  aversion: int,
  ephemeralOwner: session,
  pzxid: zxid,
});

type StoredNode = Pick<SnapshotNode, 'data' | 'stat'> & { readonly aclKey: number };
export const storedNode = record<StoredNode>({
  data: buffer,
  aclKey: long,
  stat: statPersisted,
});

/** Stands in place of a path after the last node. The path of the root is `''`. */
export const END_OF_NODES = '/';

/** `zxid`: from the packet before the snapshot, or from the name of the file. */
export function readSnapshot(from: JuteReader, zxid: Zxid): Snapshot {
  const timeouts = new Map(sessions.read(from).map(({ id, timeOut }) => [id, timeOut]));
  const acls = new Map(aclCache.read(from).map(({ key, acl }) => [key, acl]));
  const nodes: SnapshotNode[] = [];
  const parents = new Set<string>();
  for (let path = ustring.read(from); path !== END_OF_NODES; path = ustring.read(from)) {
    if (path !== '' && !parents.has(parentPath(path))) throw new WireError(`${path} has no parent`);
    parents.add(path);
    const { data, stat, aclKey } = storedNode.read(from);
    // The cache is written first. It lacks the ACL of a node that was created later, which a later txn contains.
    nodes.push({ path: path === '' ? ROOT : path, data, acl: acls.get(aclKey) ?? OPEN_ACL_UNSAFE, stat });
  }
  return { zxid, sessions: timeouts, nodes };
}

// ------------------------------------------------------------------------------------------------ files

export const SNAPSHOT_MAGIC = 0x5a4b534e;

export function readSnapshotHeader(from: JuteReader): void {
  if (from.int() !== SNAPSHOT_MAGIC) throw new WireError('this is no snapshot');
  from.int();
  from.long();
}

/** Throws a WireError if the file is damaged (FileSnap.deserialize). */
export function readSnapshotFile(file: Uint8Array, zxid: Zxid): Snapshot {
  const from = new JuteReader(file);
  readSnapshotHeader(from);
  const snapshot = readSnapshot(from, zxid);
  checkSeal(from, file);
  if (from.isAtEnd) return snapshot;
  const endZxid = from.long() as Zxid;
  const digest = treeDigest.read(from);
  checkSeal(from, file);
  // A new leader names its snapshot after (epoch, 0), which is no txn, so the digest is of an earlier one.
  if (digest === undefined || endZxid === NO_TXNS || endZxid < zxid) return snapshot;
  return { ...snapshot, end: { zxid: endZxid, digest } };
}

/** SnapStream.checkSealIntegrity. */
function checkSeal(from: JuteReader, file: Uint8Array): void {
  const checksum = adler32(file.subarray(0, from.position));
  if (from.long() !== checksum) throw new WireError('CRC corruption');
  from.string();
}
