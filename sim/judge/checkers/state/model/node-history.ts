import type { StatPersisted } from '../../../../../protocol/database/stat.ts';
import type { Acl, Data } from '../../../../../protocol/database/txn.ts';
import { NO_TXNS, previousZxid, type Zxid } from '../../../../../protocol/zxid.ts';
import { lowerBound } from '../../../../kernel/lower-bound.ts';

/** A node at one moment. As in ZooKeeper's own storage, `cversion` counts only the creates of children. */
export interface NodeState extends StatPersisted {
  readonly data: Data;
  readonly acl: readonly Acl[];
  readonly numChildren: number;
}

/** `null` and empty data are different. */
export function sameData(a: Data | undefined, b: Data | undefined): boolean {
  if (a === b) return true;
  if (!a || a.length !== b?.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}

/**
 * The czxid of all nodes in a tree that is built from the answers to clients, without the committed log. The zxids,
 * times and ACLs in such a tree mean nothing.
 */
export const NO_LOG = Infinity as Zxid;

/**
 * The changes that a txn made to a node, as bits. A multi may do several of these, and may even create a node and
 * delete it again.
 */
export const Change = {
  CREATED: 1,
  DELETED: 2,
  DATA: 4,
  CHILDREN: 8,
  /** A child was deleted because its session was closed: see `mayLookFull` in expected-outcome.ts. */
  CHILD_CLOSED: 16,
} as const;

/** The changes that trigger a data watch, and those that trigger a child watch (DataTree). */
export const DATA_WATCH_CHANGES = Change.CREATED | Change.DELETED | Change.DATA;
export const CHILD_WATCH_CHANGES = Change.DELETED | Change.CHILDREN;

/** The states that a path has had, with the zxid that caused each. Looking one up is a binary search. */
export class NodeHistory {
  readonly #zxids: Zxid[] = [];
  readonly #states: (NodeState | undefined)[] = [];
  readonly #changes: number[] = [];

  /** A node has one state after a txn: a second record with the same zxid replaces the first. */
  record(zxid: Zxid, state: NodeState | undefined, changes: number): void {
    const last = this.#zxids.length - 1;
    if (last >= 0 && this.#zxids[last] === zxid) {
      this.#states[last] = state;
      this.#changes[last] = (this.#changes[last] ?? 0) | changes;
      return;
    }
    this.#zxids.push(zxid);
    this.#states.push(state);
    this.#changes.push(changes);
  }

  /** The state after the txn `zxid`. */
  at(zxid: Zxid): NodeState | undefined {
    return this.#states[this.#indexAfter(zxid) - 1];
  }

  /** The state just before the txn `zxid`. */
  before(zxid: Zxid): NodeState | undefined {
    const index = this.#indexAfter(zxid) - 1;
    return this.#states[this.#zxids[index] === zxid ? index - 1 : index];
  }

  /** The changes that the txn `zxid` made to this node, as bits of Change. */
  changesBy(zxid: Zxid): number {
    const index = this.#indexAfter(zxid) - 1;
    return this.#zxids[index] === zxid ? (this.#changes[index] ?? 0) : 0;
  }

  /**
   * The first txn after `after` and up to `until` that made one of these changes; NO_TXNS if there is none. If the
   * first one is forgotten, the result may be a later one.
   */
  firstChange(changes: number, after: Zxid, until: Zxid): Zxid {
    for (let index = this.#indexAfter(after); index < this.#zxids.length; index++) {
      const zxid = this.#zxids[index] ?? NO_TXNS;
      if (zxid > until) return NO_TXNS;
      if (((this.#changes[index] ?? 0) & changes) !== 0) return zxid;
    }
    return NO_TXNS;
  }

  /** The last txn that changed the node. */
  get lastZxid(): Zxid {
    return this.#zxids.at(-1) ?? NO_TXNS;
  }

  /**
   * Drops the records before the txn `zxid`, except for the last one, and the last one with each kind of change. So
   * `firstChange` can still tell whether there has been such a change since any older zxid.
   */
  forgetBefore(zxid: Zxid): void {
    const last = this.#indexAfter(previousZxid(zxid)) - 1;
    if (last < 1) return;
    const kept = [last];
    let seen = this.#changes[last] ?? 0;
    for (let index = last - 1; index >= 0; index--) {
      const changes = this.#changes[index] ?? 0;
      if ((changes & ~seen) !== 0) kept.unshift(index);
      seen |= changes;
    }
    for (const list of [this.#zxids, this.#states, this.#changes] as unknown[][])
      list.splice(0, last + 1, ...kept.map((index) => list[index]));
  }

  /**
   * The index of the first record later than `zxid`. Most lookups are for the newest state, so the last record is
   * tried first.
   */
  #indexAfter(zxid: Zxid): number {
    return this.lastZxid <= zxid ? this.#zxids.length : lowerBound(this.#zxids, zxid + 1);
  }
}
