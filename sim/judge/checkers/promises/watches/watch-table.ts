import {
  type EventType,
  isRead,
  type RequestBody,
  type WatchesRequest,
} from '../../../../../protocol/client-packets.ts';
import { hasFailed, type TxnBody } from '../../../../../protocol/database/txn.ts';
import { ErrorCode } from '../../../../../protocol/errors.ts';
import { addTo, type Multimap, removeFrom } from '../../../../../protocol/multimap.ts';
import { NO_TXNS, type Zxid } from '../../../../../protocol/zxid.ts';
import type { Party } from '../../../../model/trace/party.ts';
import type { EventOf } from '../../../../model/trace/trace-events.ts';
import { parentOf } from '../../state/model/argument-rules.ts';
import { Change, CHILD_WATCH_CHANGES, DATA_WATCH_CHANGES } from '../../state/model/node-history.ts';
import type { ReferenceTree } from '../../state/model/reference-tree.ts';
import { hasChangedWithoutTxn } from '../../state/model/config-node.ts';
import type { CheckerContext } from '../../state/context.ts';

/**
 * The three kinds of watches in ZKWatchManager: `data` is set by getData and exists on an existing node, `exists`
 * by exists on a missing node, and `child` by getChildren.
 */
export type WatchKind = 'data' | 'exists' | 'child';

export interface Watch {
  readonly client: Party;
  readonly path: string;
  readonly kind: WatchKind;
  /** The zxid of the reply that set the watch. The first change after it must trigger the watch. */
  since: Zxid;
  /** The zxid of that first change. It is NO_TXNS until there is one. */
  due: Zxid;
  /** All changes of the node after `since`, as bits of Change. */
  changes: number;
  /** Whether an event must come. False if it is unknown whether the server still has the watch. */
  isRequired: boolean;
  /** How many watchers the application has certainly registered for it. */
  watchers: number;
  /** Whether the connection has ended, and the client's real library has not set the watch again. */
  isLeftBehind: boolean;
}

/** The kinds of watches that each event removes (ZKWatchManager.materialize). */
export const REMOVED_BY: Readonly<Record<EventType, readonly WatchKind[]>> = {
  NodeCreated: ['data', 'exists'],
  NodeDataChanged: ['data', 'exists'],
  NodeDeleted: ['data', 'exists', 'child'],
  NodeChildrenChanged: ['child'],
};

/** Watcher.WatcherType. The types 4 and 5 are for persistent watches. */
const KINDS_OF_TYPE: Readonly<Record<number, readonly WatchKind[]>> = {
  1: ['child'],
  2: ['data', 'exists'],
  3: ['data', 'exists', 'child'],
};

const changesFor = (kind: WatchKind): number => (kind === 'child' ? CHILD_WATCH_CHANGES : DATA_WATCH_CHANGES);

/** The change that causes each event. */
export const CHANGE_OF: Readonly<Record<EventType, number>> = {
  NodeCreated: Change.CREATED,
  NodeDeleted: Change.DELETED,
  NodeDataChanged: Change.DATA,
  NodeChildrenChanged: Change.CHILDREN,
};

/** The kind of watch that an answered read sets. Only exists sets one on a missing node. */
export function watchSetBy(body: RequestBody, err: number): WatchKind | undefined {
  if (!('watch' in body) || !body.watch) return undefined;
  if (err === ErrorCode.NONODE) return body.op === 'exists' ? 'exists' : undefined;
  if (err !== ErrorCode.OK) return undefined;
  return body.op === 'exists' || body.op === 'getData' ? 'data' : 'child';
}

/**
 * The zxid of the state that a reply shows. With ZOOKEEPER-1412 the header lacks it, so the last change in the Stat
 * serves as a lower bound. Without a Stat the result is NO_TXNS, and only later commits must trigger the watch.
 */
export function zxidShownBy({ zxid, body }: EventOf<'answered'>): Zxid {
  if (zxid > NO_TXNS) return zxid;
  const stat = body?.stat;
  if (stat === undefined) return NO_TXNS;
  return stat.pzxid > stat.mzxid ? stat.pzxid : stat.mzxid;
}

/** Whether an answer without a zxid is a real read. With local sessions, a client can read before there is any txn. */
export const showsEmptyTree = ({ err }: EventOf<'answered'>, body: RequestBody | undefined): boolean =>
  body !== undefined && isRead(body) && (err === ErrorCode.OK || err === ErrorCode.NONODE);

/** All watches of all clients. Each triggers once. */
export class WatchTable {
  /** By path, and then by client, because thousands of clients may watch one path. */
  readonly #byPath = new Map<string, Map<Party, readonly Watch[]>>();
  readonly #byClient: Multimap<Party, Watch> = new Map();
  /** For each client, the watches that a change should have triggered. */
  readonly #due: Multimap<Party, Watch> = new Map();
  readonly #tree: ReferenceTree;

  constructor(tree: ReferenceTree) {
    this.#tree = tree;
  }

  get isEmpty(): boolean {
    return this.#byPath.size === 0;
  }

  hasWatches(client: Party): boolean {
    return (this.#byClient.get(client)?.size ?? 0) > 0;
  }

  /**
   * A reply has set a watch, or set it again. `last` is the end of the committed log, which may be ahead of the
   * reply.
   */
  set(client: Party, path: string, kind: WatchKind, since: Zxid, last: Zxid): void {
    const watch = this.#find(client, path, [kind])[0] ?? this.#add(client, path, kind);
    watch.watchers = watch.isRequired ? watch.watchers + 1 : 1;
    watch.isRequired = true;
    watch.isLeftBehind = false;
    this.postpone(watch, since, last);
  }

  /** A committed txn has changed the node at `path` or its children. */
  onChange(path: string, zxid: Zxid): void {
    const watches = this.#byPath.get(path);
    if (watches === undefined) return;
    const changes = this.#tree.historyOf(path)?.changesBy(zxid) ?? 0;
    for (const watch of watches.values().flatMap((ofClient) => ofClient)) {
      // A read-only server shows txns that are committed only later.
      if (zxid <= watch.since) continue;
      watch.changes |= changes;
      if (watch.due === NO_TXNS && (changes & changesFor(watch.kind)) !== 0) this.#setDue(watch, zxid);
    }
  }

  /** The client got an event. Removes and returns the watches that it triggered. */
  trigger(client: Party, path: string, eventType: EventType): readonly Watch[] {
    const triggered = this.#find(client, path, REMOVED_BY[eventType]);
    for (const watch of triggered) this.remove(watch);
    return triggered;
  }

  /**
   * A request to remove watches was successful. checkWatches removes one watcher in the client library. The others
   * must still get their event, and the server keeps its watch.
   */
  removeType(client: Party, { op, path, type }: WatchesRequest): void {
    for (const watch of this.#find(client, path, KINDS_OF_TYPE[type] ?? [])) {
      if (op === 'removeWatches') this.remove(watch);
      else if (--watch.watchers <= 0) watch.isRequired = false;
    }
  }

  /** Whether the client certainly has a watch that this request is about. */
  hasType(client: Party, { path, type }: WatchesRequest): boolean {
    return this.#find(client, path, KINDS_OF_TYPE[type] ?? []).some(({ isRequired }) => isRequired);
  }

  /** The client's watches that a change up to `zxid` should have triggered. */
  overdue(client: Party, zxid: Zxid): readonly Watch[] {
    const due = this.#due.get(client);
    return due === undefined ? [] : [...due].filter((watch) => watch.isRequired && watch.due <= zxid);
  }

  /** A watch that a change up to `zxid` would have triggered if the client's library had set it again. */
  leftBehind(client: Party, zxid: Zxid): Watch | undefined {
    return [...(this.#due.get(client) ?? [])].find((watch) => watch.isLeftBehind && watch.due <= zxid);
  }

  /** Changes up to `since` need not trigger the watch; the first one after it must. */
  postpone(watch: Watch, since: Zxid, last: Zxid): void {
    watch.since = since;
    watch.changes = 0;
    const history = this.#tree.historyOf(watch.path);
    const due = history?.firstChange(changesFor(watch.kind), since, last) ?? NO_TXNS;
    this.#setDue(watch, due);
    if (due === NO_TXNS) return;
    for (const change of Object.values(Change))
      if (history?.firstChange(change, since, last) !== NO_TXNS) watch.changes |= change;
  }

  remove(watch: Watch): void {
    removeFrom(this.#due, watch.client, watch);
    removeFrom(this.#byClient, watch.client, watch);
    const byClient = this.#byPath.get(watch.path);
    if (byClient === undefined) return;
    const others = (byClient.get(watch.client) ?? []).filter((other) => other !== watch);
    if (others.length > 0) byClient.set(watch.client, others);
    else byClient.delete(watch.client);
    if (byClient.size === 0) this.#byPath.delete(watch.path);
  }

  /** The client's watches may still trigger, but need not. */
  exempt(client: Party): void {
    for (const watch of this.#byClient.get(client) ?? []) {
      watch.isLeftBehind ||= watch.isRequired;
      watch.isRequired = false;
    }
  }

  /** A setWatches has named the watch. If the client has it, the first change after `since` must trigger it. */
  require(client: Party, path: string, kind: WatchKind, since: Zxid, last: Zxid): void {
    for (const watch of this.#find(client, path, [kind])) {
      watch.isRequired = true;
      watch.isLeftBehind = false;
      if (since > watch.since) this.postpone(watch, since, last);
    }
  }

  removeAll(client: Party): void {
    for (const watch of [...(this.#byClient.get(client) ?? [])]) this.remove(watch);
  }

  #find(client: Party, path: string, kinds: readonly WatchKind[]): readonly Watch[] {
    const watches = this.#byPath.get(path)?.get(client) ?? [];
    return watches.filter((watch) => kinds.includes(watch.kind));
  }

  #add(client: Party, path: string, kind: WatchKind): Watch {
    const watch: Watch = {
      client,
      path,
      kind,
      since: NO_TXNS,
      due: NO_TXNS,
      changes: 0,
      isRequired: true,
      watchers: 0,
      isLeftBehind: false,
    };
    const byClient = this.#byPath.getOrInsertComputed(path, () => new Map());
    byClient.set(client, [...(byClient.get(client) ?? []), watch]);
    addTo(this.#byClient, client, watch);
    return watch;
  }

  #setDue(watch: Watch, zxid: Zxid): void {
    watch.due = zxid;
    if (zxid === NO_TXNS) removeFrom(this.#due, watch.client, watch);
    else addTo(this.#due, watch.client, watch);
  }
}

export interface WatchEvent {
  readonly eventType: EventType;
  readonly path: string;
  readonly zxid: Zxid;
}

/** The events that a txn causes (DataTree.createNode, deleteNode, setData). */
export function eventsOf(body: TxnBody, zxid: Zxid): readonly WatchEvent[] {
  if (hasFailed(body)) return [];
  if ('parentCVersion' in body) return nodeAndParent('NodeCreated', body.path, zxid);
  switch (body.type) {
    case 'delete':
    case 'deleteContainer':
      return nodeAndParent('NodeDeleted', body.path, zxid);
    case 'setData':
    case 'reconfig':
      return [{ eventType: 'NodeDataChanged', path: body.path, zxid }];
    case 'multi':
      return body.txns.flatMap((txn) => eventsOf(txn, zxid));
    case 'closeSession':
      return body.paths.flatMap((path) => nodeAndParent('NodeDeleted', path, zxid));
    default:
      return [];
  }
}

const nodeAndParent = (eventType: EventType, path: string, zxid: Zxid): readonly WatchEvent[] => [
  { eventType, path, zxid },
  { eventType: 'NodeChildrenChanged', path: parentOf(path), zxid },
];

/** Whether the watch was set on an unknown tree: the reply had no zxid, or an uncommitted one in read-only mode. */
export const isOfUnknownState = ({ log, zooCfgs }: CheckerContext, { since }: Watch): boolean =>
  since === NO_TXNS || (zooCfgs.wasOn('readOnlyModeEnabled') && log.positionOf(since) === undefined);

/** Whether the watched node may have changed. That is assumed if it is unknown which state the client has seen. */
export const hasChanged = (context: CheckerContext, watch: Watch): boolean =>
  watch.due !== NO_TXNS || isOfUnknownState(context, watch) || hasChangedWithoutTxn(context, watch);
