import type {
  AddWatchRequest,
  SetWatches2Request,
  WatchesRequest,
} from '../../../../../protocol/client-packets.ts';
import { NO_TXNS, type Zxid } from '../../../../../protocol/zxid.ts';
import type { Party } from '../../../../model/trace/party.ts';
import type { CommittedLog } from '../../state/committed-log.ts';
import { eventsOf, type WatchEvent } from './watch-table.ts';

/** AddWatchMode: a recursive watch is also for the nodes below its path, but not for changes of children. */
type Mode = 'persistent' | 'recursive';
const MODES: readonly Mode[] = ['persistent', 'recursive'];

/** Watcher.WatcherType: the persistent watches that removeWatches removes. */
const MODES_OF_TYPE: Readonly<Record<number, readonly Mode[]>> = {
  3: MODES,
  4: ['persistent'],
  5: ['recursive'],
};

/** The persistent watches of one client. */
class ClientWatches {
  /** The paths, and how many watchers must get the event of each change. */
  readonly paths: Readonly<Record<Mode, Map<string, number>>> = {
    persistent: new Map(),
    recursive: new Map(),
  };
  /** The client has had the events of all changes up to here. Undefined until the first reply on a connection. */
  seen: Zxid | undefined;
  /** The events since `seen`. */
  events: WatchEvent[] = [];

  /** How many watchers must get the event. 0: the event is allowed but not required. Undefined: no watch matches. */
  expects({ eventType, path }: WatchEvent): number | undefined {
    const { persistent, recursive } = this.paths;
    const above =
      eventType === 'NodeChildrenChanged' ? [] : [...recursive].filter(([top]) => isAtOrBelow(path, top));
    return above.reduce((sum, [, watchers]) => (sum ?? 0) + watchers, persistent.get(path));
  }
}

/**
 * The watches of addWatch. While its client is connected, such a watch triggers for every change. Changes during a
 * disconnection cause no event.
 */
export class PersistentWatches {
  readonly #log: Readonly<CommittedLog>;
  readonly #clients = new Map<Party, ClientWatches>();

  constructor(log: Readonly<CommittedLog>) {
    this.#log = log;
  }

  /** Adds a watcher. `isNew` is false for a watch from setWatches, which is assumed to have one watcher. */
  add(client: Party, { path, mode }: Pick<AddWatchRequest, 'path' | 'mode'>, zxid: Zxid, isNew = true): void {
    const watches = this.#clients.getOrInsertComputed(client, () => new ClientWatches());
    const paths = watches.paths[mode === 0 ? 'persistent' : 'recursive'];
    paths.set(path, isNew ? (paths.get(path) ?? 0) + 1 : 1);
    if (zxid > NO_TXNS) watches.seen = zxid;
  }

  /** See WatchTable.removeType. */
  removeType(client: Party, { op, path, type }: WatchesRequest): void {
    const watches = this.#clients.get(client);
    for (const mode of MODES_OF_TYPE[type] ?? []) {
      const paths = watches?.paths[mode];
      if (op === 'removeWatches') paths?.delete(path);
      else if (paths?.has(path) === true) paths.set(path, Math.max(0, (paths.get(path) ?? 0) - 1));
    }
  }

  hasWatches(client: Party): boolean {
    return Object.values(this.#clients.get(client)?.paths ?? {}).some((paths) => paths.size > 0);
  }

  /** See WatchTable.hasType. */
  hasType(client: Party, { path, type }: WatchesRequest): boolean {
    const paths = this.#clients.get(client)?.paths;
    return (MODES_OF_TYPE[type] ?? []).some((mode) => (paths?.[mode].get(path) ?? 0) > 0);
  }

  /** Whether the client may have a watch that its library passes this event to. */
  covers(client: Party, event: WatchEvent): boolean {
    return this.#clients.get(client)?.expects(event) !== undefined;
  }

  /** How many watchers the client certainly has for this event of a change. */
  watchersOf(client: Party, event: WatchEvent): number {
    return event.zxid > NO_TXNS ? (this.#clients.get(client)?.expects(event) ?? 0) : 0;
  }

  removeAll(client: Party): void {
    this.#clients.delete(client);
  }

  /** See WatchTable.exempt. */
  exempt(client: Party): void {
    for (const paths of Object.values(this.#clients.get(client)?.paths ?? {}))
      for (const path of paths.keys()) paths.set(path, 0);
  }

  onDisconnected(client: Party): void {
    const watches = this.#clients.get(client);
    if (watches === undefined) return;
    watches.seen = undefined;
    watches.events = [];
  }

  /** Requires events for all changes after the reply to a setWatches, unless that request lacks some of the watches. */
  onSetAgain(client: Party, request: SetWatches2Request, zxid: Zxid): void {
    const watches = this.#clients.get(client);
    if (watches === undefined) return;
    const named = { persistent: request.persistentWatches, recursive: request.persistentRecursiveWatches };
    const isWhole = MODES.every((mode) =>
      [...watches.paths[mode]].every(([path, watchers]) => watchers === 0 || named[mode].includes(path)),
    );
    if (isWhole) watches.seen ??= zxid;
  }

  /** The client got an event of a change. Returns whether a persistent watch explains it. */
  onEvent(client: Party, event: WatchEvent): boolean {
    const watches = this.#clients.get(client);
    if (watches?.expects(event) === undefined) return false;
    watches.events.push(event);
    return (
      event.zxid > (watches.seen ?? NO_TXNS) &&
      count(watches.events, event) <= count(this.#eventsOf(event.zxid), event)
    );
  }

  /** The client got a reply that shows the tree at `zxid`. Returns the events that it should have had before. */
  onReply(client: Party, zxid: Zxid): readonly WatchEvent[] {
    const watches = this.#clients.get(client);
    if (watches === undefined || zxid <= NO_TXNS) return [];
    const { seen } = watches;
    const missing = seen === undefined || !this.hasWatches(client) ? [] : this.#missing(watches, seen, zxid);
    watches.seen = zxid;
    watches.events = [];
    return missing;
  }

  #missing(watches: ClientWatches, after: Zxid, until: Zxid): readonly WatchEvent[] {
    return this.#log.txns
      .slice(this.#log.positionOf(after) ?? Infinity, this.#log.positionOf(until))
      .flatMap(({ zxid }) =>
        this.#eventsOf(zxid).filter(
          (event, _, ofTxn) =>
            (watches.expects(event) ?? 0) > 0 && count(watches.events, event) < count(ofTxn, event),
        ),
      );
  }

  #eventsOf(zxid: Zxid): readonly WatchEvent[] {
    const txn = this.#log.committed(zxid);
    return txn === undefined ? [] : eventsOf(txn.body, zxid);
  }
}

/** A server accepts a watch on the empty path, but PathParentIterator never visits that path. */
const isAtOrBelow = (path: string, top: string): boolean =>
  path === top || top === '/' || (top !== '' && path.startsWith(`${top}/`));

const count = (events: readonly WatchEvent[], { eventType, path, zxid }: WatchEvent): number =>
  events.filter((event) => event.eventType === eventType && event.path === path && event.zxid === zxid)
    .length;
