import {
  isRead,
  PING_XID,
  type EventType,
  type ReplyBody,
  type RequestBody,
} from '../../protocol/client-packets.ts';
import type { Id } from '../../protocol/database/txn.ts';
import { ErrorCode } from '../../protocol/errors.ts';
import { formatZxid, NO_TXNS, previousZxid, type Zxid } from '../../protocol/zxid.ts';
import { setsWatchesAgain } from '../plan/client-plan.ts';
import type { Party } from '../trace/party.ts';
import type { EventOf } from '../trace/trace-events.ts';
import { PromiseChecker, type EventHandlers } from './checker.ts';
import { isSessionOver } from './client-record.ts';
import type { CheckerContext } from './context.ts';
import { permits, Perms } from './model/acl-rules.ts';
import { CONFIG_NODE } from './model/argument-rules.ts';
import { Change } from './model/node-history.ts';
import {
  eventsOf,
  PersistentWatches,
  type Watch,
  type WatchEvent,
  type WatchKind,
  WatchTable,
} from './watch-table.ts';

/**
 * Promise: a watch triggers once, for the first change after it was set, before its client can see that change,
 * even if the client has reconnected in between. A persistent watch triggers for every change while its client is
 * connected. A client gets no event of a change if it may not read the node.
 * Source: the documented watch guarantees; DataTree (which change triggers which watch) and its setWatches (which
 * events a client gets after it has reconnected).
 * Reads: answers, replies to pings, watch events and connection states of clients, and committed txns.
 * Cost: while any watch is set, one lookup per changed path; one look at the client's overdue watches per reply.
 * Allowed:
 * - Several changes during a disconnection cause one event. setWatches derives its type from the watch and the
 *   current state, and its zxid is −1. If a node with two kinds of watches was deleted, the event may come twice.
 * - An `exists` watch stays set if its node was created and deleted again during a disconnection.
 * - The watches of a real client need not survive a disconnection: its library is unknown, and kazoo drops them.
 *   It may also set a watch again whose event it has not read, because the connection broke first.
 * - If not everyone may read a node, its changes need not cause events, because the client may have got the identity
 *   that may read it only afterwards.
 * - After an event, a server that is behind may show the old state, and the client may see the same change again.
 * - /zookeeper/config changes without a txn if a new leader completes a reconfiguration whose txn was lost.
 * Not looked at: how many of an application's watches one event notifies; whether checkWatches or removeWatches
 * succeed without a watch; the order of the events of one txn; watches that stay on a server after their connection.
 * Planted defects: 'watch event after the reply', 'watch event twice', 'watch that misses a change',
 * 'fired watch is set again'.
 */
export class Watches extends PromiseChecker {
  readonly name = 'watches';
  readonly handlers: EventHandlers = {
    answered: (client, told) => {
      this.#stopIfForgotten(client, told.zxid);
      if (this.#hasStopped) return;
      const body = this.context.clients.answered?.body;
      const event = this.#asServerAnswered(client, told, body);
      if (event.zxid !== NO_TXNS || showsEmptyTree(event, body)) this.#onReply(client, event);
      if (event.err === ErrorCode.NOWATCHER && event.zxid > NO_TXNS) this.#hasNoWatch(client, body);
      if (event.err !== ErrorCode.OK) return;
      if (body?.op === 'addWatch') this.#persistent.add(client, body, event.zxid);
      if (body?.op !== 'removeWatches' && body?.op !== 'checkWatches') return;
      this.#table.removeType(client, body);
      this.#persistent.removeType(client, body);
    },
    // An idle client gets no other replies.
    delivered: (client, { packet }) => {
      if (packet.type !== 'reply') return;
      if (this.context.plan.ensemble.readOnlyModeEnabled) this.#replies.set(client, packet);
      if (packet.xid !== PING_XID || packet.zxid <= NO_TXNS) return;
      if (this.#hasWatches(client)) this.#stopIfForgotten(client, packet.zxid);
      if (!this.#hasStopped) this.#hasHadItsEvents(client, packet.zxid);
    },
    watchEvent: (client, event) => {
      if (this.#hasWatches(client)) this.#stopIfForgotten(client, event.zxid);
      if (!this.#hasStopped) this.#onWatchEvent(client, event);
    },
    keeperState: (client, { state }) => {
      this.#lastEvent.delete(client);
      this.#stillOnServer.delete(client);
      if (isSessionOver(state) || (state === 'Disconnected' && this.#withoutReset.has(client)))
        this.#removeAll(client);
      else if (state === 'Disconnected') {
        this.#reconnecting.add(client);
        this.#persistent.onDisconnected(client);
        if (this.#real.has(client)) this.#excuse(client);
      } else if (!this.#lastReply.has(client)) this.#lastReply.set(client, this.context.horizon.zxid);
    },
    // A client's watches are only in its memory.
    crashed: (client) => {
      this.#lastEvent.delete(client);
      this.#removeAll(client);
    },
    established: () => this.#onCommitted(),
    committed: () => this.#onCommitted(),
  };
  readonly #table = new WatchTable(this.context.model.tree);
  readonly #persistent = new PersistentWatches(this.context.log);
  /** Clients that lost their connection and have had no reply since: they are setting their watches again. */
  readonly #reconnecting = new Set<Party>();
  /** Clients that do not set their watches again after a reconnection. */
  readonly #withoutReset = this.context.clientsWith((client) => !setsWatchesAgain(client));
  readonly #real = this.context.clientsWith(({ external, code }) => external === true && code === undefined);
  /** The zxid of the last event on each client's connection. */
  readonly #lastEvent = new Map<Party, Zxid>();
  /** The watches that an event from setWatches has removed at the client, and that the server has yet to look at. */
  readonly #stillOnServer = new Map<Party, readonly Watch[]>();
  /** The zxid of the last reply to each client. Its next events are of later txns. */
  readonly #lastReply = new Map<Party, Zxid>();
  /** With read-only mode: the last reply to each client. */
  readonly #replies = new Map<Party, { readonly err: number; readonly body?: ReplyBody | undefined }>();

  constructor(context: CheckerContext) {
    super(context);
    context.horizon.add({ oldestNeeded: () => this.#oldestNeeded() });
  }

  /** A synced read fails if a read-only server refuses its sync. The read is answered, and its watch is set. */
  #asServerAnswered(
    client: Party,
    told: EventOf<'answered'>,
    request: RequestBody | undefined,
  ): EventOf<'answered'> {
    if (told.err !== ErrorCode.NOTREADONLY || request === undefined || !isRead(request)) return told;
    const reply = this.#replies.get(client);
    return reply === undefined ? told : { ...told, err: reply.err, body: reply.body };
  }

  #oldestNeeded(): Zxid | undefined {
    if (this.#hasStopped) return undefined;
    const needed = [...this.#lastReply]
      .filter(([client]) => this.#hasWatches(client))
      .map(([, zxid]) => zxid);
    return needed.length === 0 ? undefined : needed.reduce((a, b) => (b < a ? b : a));
  }

  #hasWatches(client: Party): boolean {
    return this.#table.hasWatches(client) || this.#persistent.hasWatches(client);
  }

  get #hasStopped(): boolean {
    return this.context.log.isForked || this.undecided !== undefined;
  }

  /** Which events have to follow so old a tree is unknown. For when that happens, see session-reads.ts. */
  #stopIfForgotten(client: Party, zxid: Zxid): void {
    if (zxid > NO_TXNS && !this.#hasStopped && this.context.horizon.hasForgotten(zxid))
      this.undecided = `the watches of ${this.who(client)} depended on ${formatZxid(zxid)} ${this.when()}, which the checkers had forgotten`;
  }

  /** A real client need not get the events of what it misses, and may never come back. */
  #excuse(client: Party): void {
    for (const watches of [this.#table, this.#persistent]) watches.excuse(client);
    this.#lastReply.delete(client);
  }

  #removeAll(client: Party): void {
    this.#reconnecting.delete(client);
    this.#table.removeAll(client);
    this.#persistent.removeAll(client);
  }

  #onCommitted(): void {
    if (this.#table.isEmpty) return;
    for (const { zxid, body } of this.context.log.added)
      for (const { path } of eventsOf(body, zxid)) this.#table.onChange(path, zxid);
  }

  #onReply(client: Party, event: EventOf<'answered'>): void {
    const body = this.context.clients.answered?.body;
    if (body === undefined) return;
    this.#hasHadItsEvents(client, event.zxid);
    const kind = watchSetBy(body, event.err);
    if (kind === undefined || !('path' in body)) return;
    // The Stat of /zookeeper/config has the version of the members, which a server without any txn knows too.
    const since = body.path === CONFIG_NODE && event.zxid === NO_TXNS ? NO_TXNS : zxidShownBy(event);
    const last = since === NO_TXNS ? NO_TXNS : this.context.log.last;
    this.#table.set(client, body.path, kind, since, last);
  }

  /** A client must get the event of a change before any reply that can show the change. */
  #hasHadItsEvents(client: Party, zxid: Zxid): void {
    if (this.#table.hasWatches(client)) this.#noneOverdue(client, zxid);
    if (this.#hasStopped) return;
    for (const missing of this.#persistent.onReply(client, zxid)) this.#onMissing(client, missing);
    this.#reconnecting.delete(client);
    if (zxid > NO_TXNS) this.#lastReply.set(client, zxid);
  }

  /** A server or the client library has said NOWATCHER. */
  #hasNoWatch(client: Party, body: RequestBody | undefined): void {
    if (body?.op !== 'removeWatches' && body?.op !== 'checkWatches') return;
    this.expect(!this.#table.hasType(client, body) && !this.#persistent.hasType(client, body), () => [
      { paths: [body.path], parties: [client] },
      `${this.who(client)} was told NOWATCHER for ${body.path} ${this.when()}`,
      'but it has a watch of that type there, which has not triggered',
    ]);
  }

  #noneOverdue(client: Party, zxid: Zxid): void {
    const overdue = this.#table
      .overdue(client, zxid)
      .filter((watch) => !this.#mayStaySet(watch, zxid) && !this.#mayBeSilent(watch));
    if (overdue.length === 0) this.pass();
    for (const watch of overdue) {
      this.#table.remove(watch);
      this.fail(
        { zxids: [watch.due], paths: [watch.path], parties: [client] },
        `${this.who(client)} got a reply with zxid ${formatZxid(zxid)} ${this.when()}`,
        `but no event for ${watch.path}, although ${formatZxid(watch.due)} had triggered ${watchText(watch)}`,
      );
    }
  }

  /** A persistent watch has not triggered. */
  #onMissing(client: Party, { eventType, path, zxid }: WatchEvent): void {
    if (!this.#isForEveryone(path, zxid)) return;
    this.fail(
      { zxids: [zxid], paths: [path], parties: [client] },
      `${this.who(client)} got a reply ${this.when()} that can show ${formatZxid(zxid)}`,
      `but no event ${eventType} for ${path}, for which it has a persistent watch`,
    );
  }

  /** The server removes a watch that triggers even if the client may not get the event. */
  #mayBeSilent(watch: Watch): boolean {
    this.#stopIfForgotten(watch.client, watch.due);
    if (this.#hasStopped) return true;
    if (this.#isForEveryone(watch.path, watch.due)) return false;
    watch.isRequired = false;
    return true;
  }

  /**
   * For an `exists` watch: the node was created and deleted during a disconnection. setWatches finds it missing and
   * keeps the watch.
   */
  #mayStaySet(watch: Watch, shown: Zxid): boolean {
    if (watch.kind !== 'exists' || !this.#reconnecting.has(watch.client)) return false;
    const history = this.context.model.tree.historyOf(watch.path);
    while (watch.due !== NO_TXNS && watch.due <= shown) {
      const deleted = history?.firstChange(Change.DELETED, previousZxid(watch.due), shown) ?? NO_TXNS;
      if (deleted === NO_TXNS) return false;
      this.#table.postpone(watch, deleted, this.context.log.last);
    }
    return true;
  }

  #onWatchEvent(client: Party, event: EventOf<'watchEvent'>): void {
    const { eventType, path, zxid } = event;
    const triggered = this.#table.trigger(client, path, eventType);
    const objection =
      (zxid < NO_TXNS
        ? this.#setWatchesObjection(client, event, triggered)
        : this.#changeObjection(client, event, triggered)) ??
      this.#libraryObjection(client, event, triggered);
    this.expectNone(objection, () => [
      { paths: [path], parties: [client] },
      `${this.who(client)} got ${eventType} for ${path} (zxid ${formatZxid(zxid)}) ${this.when()}`,
    ]);
  }

  /**
   * An event from setWatches: something must have changed since the watch was set, and the event must suit the
   * watch.
   */
  #setWatchesObjection(
    client: Party,
    { eventType, path }: EventOf<'watchEvent'>,
    triggered: readonly Watch[],
  ): string | undefined {
    // setWatches looks at each kind of watch on its own, so a node with two kinds causes a second event.
    const waiting = this.#stillOnServer.get(client) ?? [];
    const watches = [...triggered, ...waiting.filter((watch) => watch.path === path)];
    const cause = watches.find(({ kind }) => EVENTS_OF_SET_WATCHES[kind].includes(eventType));
    this.#stillOnServer.set(
      client,
      [...waiting, ...triggered].filter((watch) => watch !== cause),
    );
    if (watches.length === 0) return this.#real.has(client) ? undefined : NO_WATCH;
    const text = watches.map(watchText).join(' and ');
    if (!watches.some((watch) => this.#hasChanged(watch))) return `nothing has triggered ${text}`;
    if (cause === undefined) return `setWatches never causes that event for ${text}`;
    const isUnknown = path === CONFIG_NODE || cause.since === NO_TXNS;
    if (isUnknown || watches.some(({ changes }) => (changes & CHANGES_SINCE[eventType]) !== 0))
      return undefined;
    return `no such change has happened to ${text}`;
  }

  /** The client library passes an event on only to the watches that it has registered. */
  #libraryObjection(
    client: Party,
    event: EventOf<'watchEvent'>,
    triggered: readonly Watch[],
  ): string | undefined {
    if (event.watches > 0) return undefined;
    const isWatched =
      triggered.some(({ isRequired }) => isRequired) || this.#persistent.requires(client, event);
    return isWatched
      ? 'its library has told the application nothing, although that has a watch there'
      : undefined;
  }

  /** If the reply that set the watch did not say which state it showed, any change may count. */
  #hasChanged(watch: Watch): boolean {
    const { configurations } = this.context;
    if (watch.due !== NO_TXNS || watch.since === NO_TXNS) return true;
    return watch.path === CONFIG_NODE && watch.kind === 'data' && configurations.hasChangedSince(watch.since);
  }

  /**
   * An event from a change: it must match the change, a watch that was set before the change, and the order of the
   * events.
   */
  #changeObjection(
    client: Party,
    event: EventOf<'watchEvent'>,
    triggered: readonly Watch[],
  ): string | undefined {
    const { eventType, path, zxid } = event;
    // A client with watches has stopped the checker.
    if (this.context.horizon.hasForgotten(zxid)) return NO_WATCH;
    const changes = this.context.model.tree.historyOf(path)?.changesBy(zxid) ?? 0;
    const previous = this.#lastEvent.get(client) ?? NO_TXNS;
    this.#lastEvent.set(client, zxid);
    const isPersistent = this.#persistent.onEvent(client, event);
    if ((changes & CHANGE_OF[eventType]) === 0) return `${formatZxid(zxid)} did not make that change`;
    if (this.#isDenied(client, path, zxid)) return 'it may not read that node';
    if (!isPersistent && triggered.length === 0) return NO_WATCH;
    if (!isPersistent && triggered.every(({ since }) => since >= zxid))
      return `that change is older than ${triggered.map(watchText).join(' and ')}`;
    if (zxid < previous) return `it had already got an event of ${formatZxid(previous)} on this connection`;
    return undefined;
  }

  // ---------------------------------------------------------------------------------------- who may read a node

  /** Everyone may read the node, before and after the change. */
  #isForEveryone(path: string, zxid: Zxid): boolean {
    return this.#permissions(path, zxid, []).every(Boolean);
  }

  /** The client may not read the node. During a multi, the node may have had another ACL for a moment. */
  #isDenied(client: Party, path: string, zxid: Zxid): boolean {
    const { log, clients } = this.context;
    const identities = clients.identitiesOf(client);
    if (identities === undefined || log.committed(zxid)?.body.type === 'multi') return false;
    return !this.#permissions(path, zxid, identities).some(Boolean);
  }

  /** Whether the identities permit to read the node before the change, and after it. */
  #permissions(path: string, zxid: Zxid, identities: readonly Id[]): readonly boolean[] {
    const { plan, model } = this.context;
    if (plan.ensemble.skipACL) return [true];
    return [model.tree.before(path, zxid), model.tree.at(path, zxid)].flatMap((node) =>
      node === undefined ? [] : [permits(node.acl, Perms.READ, identities)],
    );
  }
}

/** The kind of watch that an answered read sets. Only exists sets one on a missing node. */
function watchSetBy(body: RequestBody, err: number): WatchKind | undefined {
  if (!('watch' in body) || !body.watch) return undefined;
  if (err === ErrorCode.NONODE) return body.op === 'exists' ? 'exists' : undefined;
  if (err !== ErrorCode.OK) return undefined;
  return body.op === 'exists' || body.op === 'getData' ? 'data' : 'child';
}

/**
 * The zxid of the state that a reply shows. With ZOOKEEPER-1412 the header does not say it; then the reply shows at
 * least the last change in its Stat. Without a Stat nothing is known (NO_TXNS), and only later changes count.
 */
function zxidShownBy({ zxid, body }: EventOf<'answered'>): Zxid {
  if (zxid > NO_TXNS) return zxid;
  const stat = body?.stat;
  if (stat === undefined) return NO_TXNS;
  return stat.pzxid > stat.mzxid ? stat.pzxid : stat.mzxid;
}

/** With local sessions, a client can read before there is any txn. */
const showsEmptyTree = ({ err }: EventOf<'answered'>, body: RequestBody | undefined): boolean =>
  body !== undefined && isRead(body) && (err === ErrorCode.OK || err === ErrorCode.NONODE);

/** The events that setWatches can cause for each kind of watch. */
const EVENTS_OF_SET_WATCHES: Readonly<Record<WatchKind, readonly EventType[]>> = {
  data: ['NodeDataChanged', 'NodeDeleted'],
  exists: ['NodeCreated'],
  child: ['NodeChildrenChanged', 'NodeDeleted'],
};

/** What must have happened to a node for setWatches to cause this event. It may have been deleted and created again. */
const CHANGES_SINCE: Readonly<Record<EventType, number>> = {
  NodeCreated: Change.CREATED,
  NodeDeleted: Change.DELETED,
  NodeDataChanged: Change.DATA | Change.CREATED,
  NodeChildrenChanged: Change.CHILDREN | Change.CREATED,
};

const NO_WATCH = 'it has no watch there, or has already had its one event';

const CHANGE_OF: Readonly<Record<EventType, number>> = {
  NodeCreated: Change.CREATED,
  NodeDeleted: Change.DELETED,
  NodeDataChanged: Change.DATA,
  NodeChildrenChanged: Change.CHILDREN,
};

/** `its data watch since 0x100000002`. */
const watchText = ({ kind, since }: Watch): string => `its ${kind} watch since ${formatZxid(since)}`;
