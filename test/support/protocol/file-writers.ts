/** Writes snapshots and txn logs as bytes. The product only reads such bytes. */
import { ROOT } from '../../../protocol/database/path.ts';
import { type Acl, OPEN_ACL_UNSAFE, type Txn } from '../../../protocol/database/txn.ts';
import type { LogFile } from '../../../protocol/storage/durable-state.ts';
import type { Snapshot, SnapshotNode } from '../../../protocol/storage/snapshot.ts';
import { adler32 } from '../../../protocol/wire/adler32.ts';
import { JuteWriter } from '../../../protocol/wire/jute-writer.ts';
import {
  aclCache,
  type CachedAcl,
  END_OF_NODES,
  sessions,
  SNAPSHOT_MAGIC,
  storedNode,
} from '../../../protocol/wire/snapshot-codec.ts';
import { treeDigest, txn } from '../../../protocol/wire/txn-codec.ts';
import { END_OF_RECORD, LOG_MAGIC, scanLogFile } from '../../../protocol/wire/txn-log-codec.ts';
import { WireError } from '../../../protocol/wire/wire-error.ts';

const FILE_VERSION = 2;
const DB_IDS = { snapshot: -1, log: 0 };
/** The key of OPEN_ACL_UNSAFE, which needs no entry in the cache. */
const OPEN_ACL_KEY = -1;

export function writeSnapshot(to: JuteWriter, snapshot: Snapshot): void {
  sessions.write(
    to,
    [...snapshot.sessions].map(([id, timeOut]) => ({ id, timeOut })),
  );
  const acls = cacheAcls(snapshot.nodes);
  aclCache.write(to, [...acls.values()]);
  for (const { path, data, acl, stat } of snapshot.nodes) {
    to.string(path === ROOT ? '' : path);
    storedNode.write(to, { data, stat, aclKey: acls.get(textOf(acl))?.key ?? OPEN_ACL_KEY });
  }
  to.string(END_OF_NODES);
}

/** By their text: equal ACLs are often different objects. */
function cacheAcls(nodes: readonly SnapshotNode[]): ReadonlyMap<string, CachedAcl> {
  const cached = new Map<string, CachedAcl>();
  for (const { acl } of nodes) {
    const text = textOf(acl);
    if (text !== OPEN_ACL && !cached.has(text)) cached.set(text, { key: cached.size + 1, acl });
  }
  return cached;
}
const textOf = (acl: readonly Acl[]): string =>
  JSON.stringify(acl.map(({ perms, scheme, id }) => [perms, scheme, id]));
const OPEN_ACL = textOf(OPEN_ACL_UNSAFE);

/** Left out: the last processed zxid, which 3.9 adds for its admin server. */
export function writeSnapshotFile(to: JuteWriter, snapshot: Snapshot): void {
  to.int(SNAPSHOT_MAGIC);
  to.int(FILE_VERSION);
  to.long(DB_IDS.snapshot);
  writeSnapshot(to, snapshot);
  writeSeal(to);
  to.long(snapshot.end?.zxid ?? 0);
  treeDigest.write(to, snapshot.end?.digest);
  writeSeal(to);
}

/** SnapStream.sealStream: the checksum of everything before it. */
function writeSeal(to: JuteWriter): void {
  to.long(adler32(to.written));
  to.string(END_OF_NODES);
}

export function writeLogHeader(to: JuteWriter): void {
  to.int(LOG_MAGIC);
  to.int(FILE_VERSION);
  to.long(DB_IDS.log);
}

export function writeLogRecord(to: JuteWriter, value: Txn): void {
  const entry = new JuteWriter();
  txn.write(entry, value);
  to.long(adler32(entry.written));
  to.buffer(entry.written);
  to.byte(END_OF_RECORD);
}

/** Throws a WireError if the file is no log, or is damaged (FileTxnIterator.next). */
export function readLogFile(bytes: Uint8Array): LogFile {
  const { file } = scanLogFile(bytes);
  if (file.badRecord !== undefined) throw new WireError('CRC check failed');
  return file;
}
