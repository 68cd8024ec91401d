/**
 * ZKWatchManager: the watches of the application, by kind and path. The server knows only whether a connection
 * watches a path. This class knows how many watches the application has on it. The reply to a request registers
 * its watch, an event removes the watches that fire once, and a lost connection leaves them registered. Left out:
 * the events that tell the application of watches that it has removed itself.
 */
import type {
  AddWatchRequest,
  EventType,
  RequestBody,
  SetWatches2Request,
  SetWatchesRequest,
  WatchableRead,
  WatchesRequest,
} from '../client-packets.ts';
import { ancestorsOf } from '../database/path.ts';
import { ErrorCode } from '../errors.ts';
import type { Release } from '../release/release.ts';
import type { Zxid } from '../zxid.ts';
import type { WatchBatches } from './libraries/watch-batches.ts';

type WatchKind =
  'dataWatches' | 'existWatches' | 'childWatches' | 'persistentWatches' | 'persistentRecursiveWatches';
const ONE_SHOT_KINDS = ['dataWatches', 'existWatches', 'childWatches'] as const;
const KINDS: readonly WatchKind[] = [...ONE_SHOT_KINDS, 'persistentWatches', 'persistentRecursiveWatches'];

/** Which watches on its path an event removes. */
const FIRED_BY: Readonly<Record<EventType, readonly WatchKind[]>> = {
  NodeCreated: ['dataWatches', 'existWatches'],
  NodeDataChanged: ['dataWatches', 'existWatches'],
  NodeChildrenChanged: ['childWatches'],
  NodeDeleted: ONE_SHOT_KINDS,
};

/** Which watches can get an event. A data watch is on a znode that exists, and an exist watch on one that does not. */
const AWAITED_BY: Readonly<Record<EventType, readonly WatchKind[]>> = {
  NodeCreated: ['existWatches', 'persistentWatches', 'persistentRecursiveWatches'],
  NodeDataChanged: ['dataWatches', 'persistentWatches', 'persistentRecursiveWatches'],
  NodeChildrenChanged: ['childWatches', 'persistentWatches'],
  NodeDeleted: ['dataWatches', 'childWatches', 'persistentWatches', 'persistentRecursiveWatches'],
};

/** Watcher.WatcherType, by number. */
const KINDS_OF_TYPE: ReadonlyMap<number, readonly WatchKind[]> = new Map([
  [1, ['childWatches']],
  [2, ['dataWatches', 'existWatches']],
  [3, KINDS],
  [4, ['persistentWatches']],
  [5, ['persistentRecursiveWatches']],
]);

export class WatchRegistrations {
  /** The number of watches on each path. */
  readonly #tables: Readonly<Record<WatchKind, Map<string, number>>> = {
    dataWatches: new Map(),
    existWatches: new Map(),
    childWatches: new Map(),
    persistentWatches: new Map(),
    persistentRecursiveWatches: new Map(),
  };

  readonly #chrootRelease: Release | undefined;

  /** @param chrootRelease the release of a Java client that has a chroot */
  constructor(chrootRelease?: Release) {
    this.#chrootRelease = chrootRelease;
  }

  /**
   * ClientCnxn.finishPacket: registers or removes the watches of a request. Returns the error that the application
   * gets.
   */
  onAnswer(body: RequestBody, err: number): number {
    if (body.op === 'addWatch') this.#addPersistent(body, err);
    else if ('watch' in body) this.register(body, err);
    else if (body.op === 'checkWatches' || body.op === 'removeWatches') return this.#remove(body, err);
    return err;
  }

  /**
   * WatchRegistration.register: handles the reply to a read. A read that fails registers no watch, except that exists
   * may wait for a node that does not exist yet.
   */
  register({ op, path, watch }: WatchableRead, err: number): void {
    if (!watch) return;
    if (err === ErrorCode.NONODE && op === 'exists') this.#add('existWatches', path);
    if (err === ErrorCode.OK)
      this.#add(op === 'exists' || op === 'getData' ? 'dataWatches' : 'childWatches', path);
  }

  #addPersistent({ path, mode }: AddWatchRequest, err: number): void {
    if (err === ErrorCode.OK)
      this.#add(mode === 0 ? 'persistentWatches' : 'persistentRecursiveWatches', path);
  }

  /**
   * ZKWatchManager.removeWatcher. removeWatches removes all watches of its type. checkWatches removes one: the client
   * asks the server to remove nothing, because the application may have other watches on the path.
   */
  #remove({ op, path, type, local }: WatchesRequest, err: number): number {
    const tables = (KINDS_OF_TYPE.get(type) ?? []).map((kind) => this.#tables[kind]);
    const watched = tables.filter((table) => table.has(path));
    if (watched.length === 0) return ErrorCode.NOWATCHER;
    // ZooKeeper.removeWatches wraps the null that stands for all watchers in a ChrootWatcher, which matches none.
    if (op === 'removeWatches' && this.#chrootRelease?.chrootBreaksRemoveAllWatches)
      return ErrorCode.NOWATCHER;
    if (err !== ErrorCode.OK && local !== true) return err;
    for (const table of watched) {
      const left = op === 'removeWatches' ? 0 : (table.get(path) ?? 0) - 1;
      if (left > 0) table.set(path, left);
      else table.delete(path);
    }
    return ErrorCode.OK;
  }

  /**
   * ZKWatchManager.materialize: removes the watches that fire once and that this event fires. Returns the number of
   * all watches that it fires.
   */
  materialize(eventType: EventType, path: string): number {
    let fired = this.#tables.persistentWatches.get(path) ?? 0;
    for (const kind of FIRED_BY[eventType]) {
      fired += this.#tables[kind].get(path) ?? 0;
      this.#tables[kind].delete(path);
    }
    const recursive = this.#tables.persistentRecursiveWatches;
    if (recursive.size === 0 || eventType === 'NodeChildrenChanged') return fired;
    return [path, ...ancestorsOf(path)].reduce((sum, at) => sum + (recursive.get(at) ?? 0), fired);
  }

  /** Whether a watch waits for such an event. Undefined stands for any type, or for any path. */
  awaits(eventType: EventType | undefined, path: string | undefined): boolean {
    return (eventType === undefined ? KINDS : AWAITED_BY[eventType]).some((kind) => {
      const table = this.#tables[kind];
      if (path === undefined) return table.size > 0;
      const paths = kind === 'persistentRecursiveWatches' ? [path, ...ancestorsOf(path)] : [path];
      return paths.some((one) => table.has(one));
    });
  }

  /**
   * SendThread.primeConnection: the requests that register all watches on a new connection. Each one names a path at
   * most once per kind. Servers before 3.6 know only the first of the two requests.
   */
  setWatchesRequests(
    relativeZxid: Zxid,
    rule: WatchBatches,
  ): readonly (SetWatchesRequest | SetWatches2Request)[] {
    const batches: Record<WatchKind, string[]>[] = [];
    let lists = emptyLists();
    let size = 0;
    for (const kind of KINDS) {
      for (const path of this.#tables[kind].keys()) {
        const next = rule.sizeOf(path);
        if (batches.length === 0 || rule.isFull(size, next)) {
          lists = emptyLists();
          size = 0;
          batches.push(lists);
        }
        lists[kind].push(path);
        size += next;
      }
    }
    return batches.map(({ persistentWatches, persistentRecursiveWatches, ...oneShot }) =>
      persistentWatches.length + persistentRecursiveWatches.length === 0
        ? { op: 'setWatches', relativeZxid, ...oneShot }
        : { op: 'setWatches2', relativeZxid, ...oneShot, persistentWatches, persistentRecursiveWatches },
    );
  }

  #add(kind: WatchKind, path: string): void {
    const table = this.#tables[kind];
    table.set(path, (table.get(path) ?? 0) + 1);
  }
}

const emptyLists = (): Record<WatchKind, string[]> => ({
  dataWatches: [],
  existWatches: [],
  childWatches: [],
  persistentWatches: [],
  persistentRecursiveWatches: [],
});
