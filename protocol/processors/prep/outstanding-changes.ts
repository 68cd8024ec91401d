/**
 * The state against which the next request is checked: the tree, plus the txns that are prepared and not yet applied
 * (ZooKeeperServer.outstandingChanges and outstandingChangesForPath). Each prepared change adds a record of the node
 * as it will be. The newest record of a path takes precedence over the tree. Records are removed when their txn is
 * applied.
 *
 * So `recordFor` always gives the node as it will be after all prepared txns, and the leader need not wait for one
 * write before it checks the next. Those txns are committed in their order, or else the leader's role ends with all its
 * records.
 *
 * Example: /a has version 3 in the tree. Two clients set /a with version 3. The first request adds a record with
 * version 4. The second finds that record, and becomes an error txn with BADVERSION, although the tree still has
 * version 3.
 */
import { assert } from '../../assert.ts';
import type { MultiOp } from '../../client-packets.ts';
import type { DataTree } from '../../database/data-tree.ts';
import { addDigest, nodeDigest, removeDigest } from '../../database/digest.ts';
import { parentPath, ROOT } from '../../database/path.ts';
import type { StatPersisted } from '../../database/stat.ts';
import type { Acl } from '../../database/txn.ts';
import { NO_SESSION, type SessionId } from '../../ids.ts';
import { addTo, type Multimap, removeFrom } from '../../multimap.ts';
import { NO_TXNS, type Zxid } from '../../zxid.ts';
import { DEFAULT_RELEASE, type Release } from '../../release/release.ts';

/** What a record needs to know of a node besides its Stat. */
interface NodeContent {
  readonly acl: readonly Acl[];
  /** The CRC state after path and data, from which the digest is computed. */
  readonly content: number;
  readonly dataLength: number;
}

/**
 * A node as it will be (ZooKeeperServer.ChangeRecord). To change a node, duplicate its record, change the duplicate and
 * add it.
 * PERF: a class. With objects that were put together with spreads, preparing and applying a write took 12 µs, not 2.5.
 */
export class ChangeRecord implements StatPersisted, NodeContent {
  readonly zxid: Zxid;
  readonly path: string;
  /** If true, the other fields have no meaning. */
  isDeleted = false;
  childCount: number;
  acl: readonly Acl[];
  content: number;
  dataLength: number;
  readonly czxid: Zxid;
  mzxid: Zxid;
  readonly ctime: number;
  mtime: number;
  version: number;
  cversion: number;
  aversion: number;
  readonly ephemeralOwner: SessionId;
  pzxid: Zxid;
  /** The node's share in the digest of the tree. */
  digest = 0;
  /** Its position among the outstanding changes. A later record has a higher one. */
  position = 0;

  constructor(zxid: Zxid, path: string, stat: StatPersisted, content: NodeContent, childCount = 0) {
    this.zxid = zxid;
    this.path = path;
    this.childCount = childCount;
    this.acl = content.acl;
    this.content = content.content;
    this.dataLength = content.dataLength;
    this.czxid = stat.czxid;
    this.mzxid = stat.mzxid;
    this.ctime = stat.ctime;
    this.mtime = stat.mtime;
    this.version = stat.version;
    this.cversion = stat.cversion;
    this.aversion = stat.aversion;
    this.ephemeralOwner = stat.ephemeralOwner;
    this.pzxid = stat.pzxid;
  }

  duplicate(zxid: Zxid): ChangeRecord {
    return new ChangeRecord(zxid, this.path, this, this, this.childCount);
  }
}

export class OutstandingChanges {
  readonly #tree: () => DataTree;
  readonly #release: Release;
  /** Oldest first. */
  readonly #records = new Set<ChangeRecord>();
  /** Indexes of `#records` for `ephemeralsOf`, so that closing many sessions at once doesn't take quadratic time. */
  readonly #deletesByPath: Multimap<string, ChangeRecord> = new Map();
  readonly #ephemeralsByOwner: Multimap<SessionId, ChangeRecord> = new Map();
  #added = 0;
  readonly #newest = new Map<string, ChangeRecord>();
  /** The digest of the tree after the newest record. */
  #digest = 0;
  /** Only while a multi is being prepared. */
  #multi: Multi | undefined = undefined;

  constructor(tree: () => DataTree, release: Release = DEFAULT_RELEASE) {
    this.#tree = tree;
    this.#release = release;
  }

  /**
   * Differs: both names of the root stand for the same record. In ZooKeeper each has its own, which does not know the
   * changes of the other, so the digest of the txn is wrong (ZABSIM-27).
   */
  #keyOf(path: string): string {
    return path === ROOT && !this.#release.rootHasTwoChangeRecords ? '' : path;
  }

  get size(): number {
    return this.#records.size;
  }

  /** The paths of the ephemerals that the session will have, in the order in which it gets them. */
  ephemeralsOf(sessionId: SessionId): ReadonlySet<string> {
    const paths = new Set(this.#tree().getEphemerals(sessionId));
    const owned = [...(this.#ephemeralsByOwner.get(sessionId) ?? [])];
    const candidates = new Set([...paths, ...owned.map(({ path }) => path)]);
    const deletes = [...candidates].flatMap((path) => [...(this.#deletesByPath.get(path) ?? [])]);
    for (const record of [...owned, ...deletes].sort((a, b) => a.position - b.position)) {
      if (record.isDeleted) paths.delete(record.path);
      else paths.add(record.path);
    }
    return paths;
  }

  /** PrepRequestProcessor.getCurrentTreeDigest: the digest that the tree will have. */
  get treeDigest(): number {
    return this.#records.size === 0 ? this.#tree().digest : this.#digest;
  }

  /** PrepRequestProcessor.getRecordForPath. Undefined if the node does not exist. */
  recordFor(path: string): ChangeRecord | undefined {
    const outstanding = this.#newest.get(this.#keyOf(path));
    if (outstanding !== undefined) return outstanding.isDeleted ? undefined : outstanding;
    const node = this.#tree().getNode(path);
    return node && new ChangeRecord(NO_TXNS, path, node, node, node.numChildren);
  }

  /** PrepRequestProcessor.addChangeRecord and precalculateDigest. */
  add(record: ChangeRecord): void {
    const path = this.#keyOf(record.path);
    if (!record.isDeleted) record.digest = nodeDigest(nameOf(path), record.content, record);
    const before = this.#newest.get(path);
    const digestBefore = (before ?? this.#tree().getNode(path))?.digest ?? 0;
    this.#digest = addDigest(removeDigest(this.treeDigest, digestBefore), record.digest);
    if (this.#multi !== undefined) {
      this.#multi.added.push(record);
      if (!this.#multi.before.has(path)) this.#multi.before.set(path, before);
    }
    record.position = this.#added++;
    this.#records.add(record);
    this.#newest.set(path, record);
    this.#index(record, addTo);
  }

  #remove(record: ChangeRecord): void {
    this.#records.delete(record);
    this.#index(record, removeFrom);
  }

  #index(record: ChangeRecord, update: typeof addTo): void {
    if (record.isDeleted) update(this.#deletesByPath, record.path, record);
    else if (record.ephemeralOwner !== NO_SESSION)
      update(this.#ephemeralsByOwner, record.ephemeralOwner, record);
  }

  /** Starts a group of changes that are kept or rolled back together. */
  beginMulti(): void {
    assert(this.#multi === undefined, 'a multi has begun inside another multi');
    this.#multi = { added: [], before: new Map(), digest: this.treeDigest };
  }

  keepMulti(): void {
    this.#multi = undefined;
  }

  /**
   * PrepRequestProcessor.rollbackPendingChanges. Also restores the records of the parents. Otherwise a failed
   * sequential create would use up a number (ZOOKEEPER-1624).
   *
   * Differs: restores the record of each path. getPendingChanges saves only those of the paths in the request and of
   * their parents, and the path of a sequential create lacks its number (ZABSIM-58).
   * 1. The delete of /q/n-0000000000 is outstanding, and 0 is the next number below /q.
   * 2. A multi creates /q/n- as a sequential node, and then fails. The rollback removes the record of the delete too.
   * 3. Until the delete is applied, the leader finds the node in the tree, and takes it for existing.
   */
  rollbackMulti(ops: readonly MultiOp[]): void {
    const multi = this.#multi;
    assert(multi !== undefined, 'there is no multi to roll back');
    for (const record of multi.added) this.#remove(record);
    for (const [path, record] of multi.before) {
      const isForgotten =
        record?.isDeleted === true && !names(ops, path) && this.#release.failedMultiForgetsDelete;
      if (record === undefined || isForgotten) this.#newest.delete(path);
      else this.#newest.set(path, record);
    }
    this.#digest = multi.digest;
    this.#multi = undefined;
  }

  /** Removes the records of all txns up to this zxid, because the tree includes them now. */
  discardThrough(zxid: Zxid): void {
    for (const record of this.#records) {
      if (record.zxid > zxid) break;
      this.#remove(record);
      const path = this.#keyOf(record.path);
      if (this.#newest.get(path) === record) this.#newest.delete(path);
    }
  }
}

interface Multi {
  readonly added: ChangeRecord[];
  /** The newest record of each changed path before the multi. */
  readonly before: Map<string, ChangeRecord | undefined>;
  /** The digest of the tree before the multi. */
  readonly digest: number;
}

const names = (ops: readonly MultiOp[], path: string): boolean =>
  ops.some((op) => 'path' in op && (op.path === path || parentPath(op.path) === path));

/** The root is `/` as a node, and `''` as a parent and in a digest (DigestCalculator.calculateDigest). */
const nameOf = (path: string): string => (path === ROOT ? '' : path);
