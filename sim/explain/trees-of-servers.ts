/**
 * Follows which txns each server has in its tree, through its snapshots and through those that leaders send.
 *
 * A story has to know whether a server had one txn at one event. A last zxid cannot tell that, because the defects that
 * stories are about leave gaps and stray txns. So each tree is a list of its txns that is never changed: applying a txn
 * adds a new head, and a snapshot or a SNAP only points to a list. Any event can thus keep its tree for one pointer.
 *
 * Example: zk1 has [3, 2, 1], writes the snapshot 2 while it applies 3, and crashes. It loads [2, 1], in which 3 is
 * `perhaps`, because the snapshot was fuzzy. Replaying 3 from its log makes that `yes`.
 */
import type { Txn } from '../../protocol/database/txn.ts';
import { NO_TXNS, type Zxid } from '../../protocol/zxid.ts';
import type { Party } from '../model/trace/party.ts';
import type { TraceEvent } from '../model/trace/trace-events.ts';

/**
 * A tree as the list of the txns that have made it, the newest first. Trees share their older parts. Where a tree is
 * undefined, the trace does not tell: it may come from a file that a fault has put on the disk.
 */
export interface Tree {
  readonly txn?: Txn;
  /** The tree was loaded from a fuzzy snapshot, which may show these later txns. */
  readonly fuzzy?: readonly Txn[];
  readonly before?: Tree;
}

const EMPTY: Tree = {};

/** Identifies a txn. A zxid is not enough: a standalone server, or a second leader of an epoch, gives it out again. */
export const keyOf = ({ zxid, sessionId, cxid, time }: Txn): string => `${zxid} ${sessionId} ${cxid} ${time}`;
export const isSame = (one: Txn, other: Txn): boolean =>
  one.zxid === other.zxid && keyOf(one) === keyOf(other);

/** The txns of the tree, newest first. */
export function* txnsIn(tree: Tree | undefined): Generator<Txn> {
  for (let part = tree; part !== undefined; part = part.before) if (part.txn) yield part.txn;
}

/** Whether a tree has a txn. `perhaps` means that only a fuzzy snapshot may have brought the txn in. */
export type Presence = 'yes' | 'perhaps' | 'no' | 'unknown';

/** Returns a function that looks for the txn in a tree. It reads each part of all trees only once. */
export function finderOf(txn: Txn): (tree: Tree | undefined) => Presence {
  const known = new Map<Tree, Presence>();
  return (tree) => {
    if (tree === undefined) return 'unknown';
    const unread: Tree[] = [];
    let part: Tree | undefined = tree;
    for (; part !== undefined && !known.has(part); part = part.before) unread.push(part);
    let presence = (part && known.get(part)) ?? 'no';
    for (const one of unread.toReversed()) {
      if (one.txn !== undefined && isSame(one.txn, txn)) presence = 'yes';
      else if (presence === 'no' && one.fuzzy?.some((other) => isSame(other, txn))) presence = 'perhaps';
      known.set(one, presence);
    }
    return presence;
  };
}

/** The content of the snapshot `zxid`, if `tree` is the server's tree when the snapshot ends. Later txns are fuzzy. */
function snapshotOf(tree: Tree | undefined, zxid: Zxid): Tree | undefined {
  const fuzzy: Txn[] = [];
  let before = tree;
  for (; before?.txn !== undefined && before.txn.zxid > zxid; before = before.before) fuzzy.push(before.txn);
  return before === undefined || fuzzy.length === 0 ? before : { fuzzy, before };
}

type Snapshots = Map<Zxid, Tree | undefined>;

export class Trees {
  readonly #trees = new Map<Party, Tree | undefined>();
  /** By server: the snapshots that it has made in its memory, and those that it has written. */
  readonly #taken = new Map<Party, Snapshots>();
  readonly #written = new Map<Party, Snapshots>();
  /** By learner: the leader that makes a SNAP for it, and that leader's tree, which grows while it is serialized. */
  readonly #sent = new Map<Party, { readonly leader: Party; tree: Tree | undefined }>();
  /** The servers whose files a fault has changed. */
  readonly #damaged = new Set<Party>();

  of(server: Party): Tree | undefined {
    return this.#trees.get(server);
  }

  /** What the server has last written into the snapshot of this name. */
  snapshot(server: Party, zxid: Zxid): Tree | undefined {
    const written = this.#written.get(server);
    if (written?.has(zxid) === true) return written.get(zxid);
    if (zxid === NO_TXNS) return EMPTY;
    // A fault may have copied the files of another server.
    const others = this.#damaged.has(server) ? [...this.#written.values()] : [];
    return others.map((snapshots) => snapshots.get(zxid)).find((tree) => tree !== undefined);
  }

  onLoaded(server: Party, snapshotZxid: Zxid | undefined): void {
    this.#trees.set(server, snapshotZxid === undefined ? EMPTY : this.snapshot(server, snapshotZxid));
  }

  #onApplied(server: Party, txn: Txn): void {
    const before = this.of(server);
    const tree = before && { txn, before };
    this.#trees.set(server, tree);
    for (const sent of this.#sent.values())
      if (sent.leader === server && sent.tree === before) sent.tree = tree;
  }

  onEvent(party: Party, event: TraceEvent): void {
    const tree = this.of(party);
    const snapshotsIn = (all: Map<Party, Snapshots>): Snapshots =>
      all.getOrInsertComputed(party, (): Snapshots => new Map());
    switch (event.type) {
      case 'applied':
        return this.#onApplied(party, event.txn);
      case 'syncDecision':
        return void this.#sent.set(event.learner, { leader: party, tree });
      case 'snapshotInstalled':
        return void this.#trees.set(party, snapshotOf(this.#sent.get(party)?.tree, event.zxid));
      case 'snapshotTaken':
        return void snapshotsIn(this.#taken).set(event.zxid, snapshotOf(tree, event.zxid));
      case 'snapshotWritten': {
        const taken = snapshotsIn(this.#taken).get(event.zxid) ?? snapshotOf(tree, event.zxid);
        snapshotsIn(this.#taken).delete(event.zxid);
        return void snapshotsIn(this.#written).set(event.zxid, taken);
      }
      case 'dataDamaged':
        return void this.#damaged.add(party);
      case 'crashed':
      case 'exited':
        return void this.#trees.set(party, EMPTY);
      default:
    }
  }
}
