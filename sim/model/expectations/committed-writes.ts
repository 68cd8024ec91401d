/** Remembers when writes were committed, so that a read's staleness follows from the zxid in its reply. */
import type { RequestBody } from '../../../protocol/client-packets.ts';
import { parentPath, watchedPath } from '../../../protocol/database/path.ts';
import { hasFailed, type Txn, type TxnBody } from '../../../protocol/database/txn.ts';
import type { SessionId } from '../../../protocol/ids.ts';
import { epochOf, type Zxid } from '../../../protocol/zxid.ts';
import { fromMs, type Micros } from '../../kernel/time.ts';
import type { RunObserver } from './run-observer.ts';

/** What a read looks at: `data /a` for `get` and `exists`, or `children /a`. */
export type View = `${'data' | 'children'} ${string}`;

const VIEW_OF_READ: Readonly<Record<string, 'data' | 'children'>> = {
  getData: 'data',
  exists: 'data',
  getChildren: 'children',
  getChildren2: 'children',
};

/** The reads in a request, which may be a multiRead. With `only`, just the reads of that path. */
export const readsIn = (body: RequestBody, only?: string): readonly { path: string; view: View }[] =>
  (body.op === 'multiRead' ? body.ops : [body]).flatMap((one) => {
    const part = VIEW_OF_READ[one.op];
    if (part === undefined || !('path' in one) || one.path !== (only ?? one.path)) return [];
    return [{ path: one.path, view: `${part} ${one.path}` as const }];
  });

/** A `set` changes only a znode's data. Creating or deleting it also changes its children and its parent's. */
export const viewsChangedAt = (path: string, isSet: boolean): readonly View[] =>
  isSet
    ? [`data ${path}`]
    : [`data ${path}`, `children ${path}`, `children ${watchedPath(parentPath(path))}`];

function viewsChangedBy(body: TxnBody): readonly View[] {
  if (body.type === 'multi') return hasFailed(body) ? [] : body.txns.flatMap(viewsChangedBy);
  if (body.type === 'closeSession') return body.paths.flatMap((path) => viewsChangedAt(path, false));
  if (body.type === 'check' || body.type === 'setACL' || !('path' in body)) return [];
  return viewsChangedAt(body.path, 'version' in body);
}

interface Write {
  readonly zxid: Zxid;
  readonly at: Micros;
  /** Undefined if no client of the scenario made the write, as with test data. */
  readonly session: SessionId | undefined;
  /** The last earlier write to this view by a client with a different session. */
  readonly lastOfOther: Write | undefined;
}

export class CommittedWrites {
  /** All expectations of a run share one instance, because a group has an expectation for each of its clients. */
  static readonly #OF_RUN = new WeakMap<RunObserver, CommittedWrites>();
  /** In the order of their zxids. */
  readonly #writes = new Map<View, Write[]>();
  readonly #proposed = new Map<Zxid, Txn>();
  readonly #sessions = new Set<SessionId>();

  static of(run: RunObserver): CommittedWrites {
    const writes = this.#OF_RUN.get(run) ?? new CommittedWrites(run);
    this.#OF_RUN.set(run, writes);
    return writes;
  }

  private constructor(run: RunObserver) {
    run.onClient('keeperState', undefined, ({ sessionId }) => this.#sessions.add(sessionId));
    run.on('proposed', undefined, ({ txn }) => this.#proposed.set(txn.zxid, txn));
    run.on('committed', undefined, ({ zxid }, atMs) => this.#commit(zxid, atMs));
    // A new leader commits the proposals in its history without an event for each of them.
    run.on('established', undefined, ({ lastZxid }, atMs) => {
      for (const zxid of this.#proposed.keys())
        if (zxid <= lastZxid && epochOf(zxid) === epochOf(lastZxid)) this.#commit(zxid, atMs);
    });
  }

  /** When the oldest write was committed that a tree with the txns up to `zxid` lacks. Undefined if it lacks none. */
  firstMissedAt(view: View, zxid: Zxid): Micros | undefined {
    const writes = this.#writes.get(view) ?? [];
    return writes[countWhile(writes, (write) => write.zxid <= zxid)]?.at;
  }

  /** The last commit before `time` by another session than the reader's. A session never misses its own writes. */
  lastMissableAt(view: View, time: number, reader: SessionId): Micros | undefined {
    const writes = this.#writes.get(view) ?? [];
    return lastNotOf(reader, writes[countWhile(writes, ({ at }) => at < time) - 1])?.at;
  }

  #commit(zxid: Zxid, atMs: number): void {
    const txn = this.#proposed.get(zxid);
    if (txn === undefined) return;
    this.#proposed.delete(zxid);
    const isOfClient = this.#sessions.has(txn.sessionId);
    for (const view of new Set(viewsChangedBy(txn.body))) {
      const writes = this.#writes.getOrInsertComputed(view, () => []);
      // Zxids go backwards only after data loss or in a split brain.
      const index = countWhile(writes, (write) => write.zxid < zxid);
      const session = isOfClient ? txn.sessionId : undefined;
      writes.splice(index, 0, {
        zxid,
        at: fromMs(atMs),
        session,
        lastOfOther: lastNotOf(session, writes[index - 1]),
      });
    }
  }
}

/** The last write up to this one that a client made in another session. */
function lastNotOf(session: SessionId | undefined, write: Write | undefined): Write | undefined {
  let last = write;
  while (last !== undefined && (last.session === undefined || last.session === session))
    last = last.lastOfOther;
  return last;
}

/** How many items at the start pass the test, by binary search. All others must fail it. */
export function countWhile<Item>(items: readonly Item[], test: (item: Item) => boolean): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (test(items[middle] as Item)) low = middle + 1;
    else high = middle;
  }
  return low;
}
