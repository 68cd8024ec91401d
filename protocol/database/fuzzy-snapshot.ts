/**
 * A snapshot that is being taken (SerializeUtils.serializeSnapshot, DataTree.serializeNode). It reads the tree in
 * steps, and txns may be applied between the steps. Parents are read before their children. A node and the names of
 * its children are read together. A child that no longer exists when it is read is left out. The zxid and the
 * sessions are those at the start of the snapshot, so later txns must be replayed from the log.
 *
 * The snapshot may thus show a tree that never existed. It is still enough, because a txn states its result, such as
 * "version 4", and not a change, such as "add 1". So the replay of all txns after `zxid` gives the right tree, whether
 * or not the snapshot already shows some of them.
 *
 * Example: the snapshot begins at zxid 10, and reads /a. Txn 11 sets /a, txn 12 sets /b, and then the snapshot reads
 * /b. It has 12 without 11. The replay of 11 repairs /a, and that of 12 changes nothing.
 *
 * Differs: it holds no lock while its bytes are written. Before 3.6, ZooKeeper holds the lock of the ACL cache while it
 * writes the ACLs, and before 3.4.7 and 3.5.1 that of each znode (ZOOKEEPER-2201). There, a stalled disk or a learner
 * that stops reading its SNAP also stops the requests that need this lock, while here they are answered.
 */
import { assert } from '../assert.ts';
import type { SessionId } from '../ids.ts';
import type { Snapshot, SnapshotNode } from '../storage/snapshot.ts';
import type { Zxid } from '../zxid.ts';
import type { DataTree } from './data-tree.ts';
import { ROOT } from './path.ts';

export class FuzzySnapshot {
  readonly zxid: Zxid;
  readonly #tree: DataTree;
  readonly #sessions: ReadonlyMap<SessionId, number>;
  readonly #nodes: SnapshotNode[] = [];
  /** Paths that are not read yet. The last one is next. */
  readonly #stack: string[] = [ROOT];

  constructor(tree: DataTree, sessions: ReadonlyMap<SessionId, number>) {
    this.#tree = tree;
    this.zxid = tree.lastProcessedZxid;
    this.#sessions = new Map(sessions);
  }

  /** The path that is read next; undefined if the snapshot is complete. */
  get next(): string | undefined {
    return this.#stack.at(-1);
  }

  /** Reads up to this many nodes. Returns true if the snapshot is complete. */
  step(nodes: number): boolean {
    for (let left = nodes; left > 0; left--) {
      const path = this.#stack.pop();
      if (path === undefined) break;
      this.#read(path);
    }
    return this.#stack.length === 0;
  }

  /** Reads the rest of the tree. A snapshot that is read in one step is not fuzzy. */
  finish(): Snapshot {
    this.step(Infinity);
    return this.snapshot();
  }

  snapshot(): Snapshot {
    assert(this.#stack.length === 0, 'the snapshot is not complete yet');
    const { lastProcessedZxid, digest } = this.#tree;
    const end = { zxid: lastProcessedZxid, digest };
    return { zxid: this.zxid, sessions: this.#sessions, nodes: this.#nodes, end };
  }

  #read(path: string): void {
    const node = this.#tree.getNode(path);
    if (node === undefined) return;
    this.#nodes.push({ path, data: node.data, acl: node.acl, stat: node.persisted() });
    if (node.numChildren === 0) return;
    const prefix = path === ROOT ? ROOT : `${path}/`;
    const names = [...node.children];
    for (const name of names.reverse()) this.#stack.push(prefix + name);
  }
}
