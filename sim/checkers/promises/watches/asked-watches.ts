import { isSetWatches, type RequestBody } from '../../../../protocol/client-packets.ts';
import { ErrorCode } from '../../../../protocol/errors.ts';
import { hasBehaviour } from '../../../plan/plan-release.ts';
import type { Party } from '../../../trace/party.ts';
import { CheckerPart, type EventHandlers } from '../../checker.ts';
import * as rules from '../watches.rules.ts';

/** Watcher.WatcherType. */
const [CHILDREN, DATA, ANY, PERSISTENT, RECURSIVE] = [1, 2, 3, 4, 5];
/** A connection that has asked for more watches is no longer judged, so that a long run needs no more memory. */
const MOST_WATCHES = 1000;

interface Connection {
  readonly number: number;
  /** Each watch as its type and path. */
  readonly asked: Set<string>;
  /** By xid: the paths of the checkWatches and removeWatches that must fail. */
  readonly absent: Map<number, string>;
}

/**
 * A server finds only a watch of a type and path that the connection has asked for (DataTree.containsWatcher). This
 * reads packets, because a client library that lacks the watch says NOWATCHER whatever the server has answered.
 */
export class AskedWatches extends CheckerPart {
  readonly handlers: EventHandlers = {
    packets: ['request', 'reply'],
    delivered: (party, { from, connection, packet }) => {
      if (packet.type === 'request') this.#onRequest(from, connection, packet.xid, packet.body);
      else if (packet.type === 'reply') this.#onReply(party, connection, packet.xid, packet.err);
    },
  };
  /** The newest connection of each client. */
  readonly #connections = new Map<Party, Connection>();

  #onRequest(client: Party, number: number, xid: number, body: RequestBody): void {
    if ((this.#connections.get(client)?.number ?? -1) < number)
      this.#connections.set(client, { number, asked: new Set(), absent: new Map() });
    const connection = this.#connections.get(client);
    if (connection?.number !== number || connection.asked.size > MOST_WATCHES) return;
    const { asked, absent } = connection;
    for (const [type, paths] of watchesIn(body))
      for (const path of paths) asked.add(`${type} ${path}`).add(`${ANY} ${path}`);
    if (body.op !== 'checkWatches' && body.op !== 'removeWatches') return;
    const { plan } = this.context;
    // Releases before 3.9 do not tell watches apart. Their defects count once a client misses an event.
    if (hasBehaviour(plan, 'checkWatchesFindsOthers')) return;
    const type = hasBehaviour(plan, 'standardTypesIncludePersistent') ? ANY : body.type;
    if (!asked.has(`${type} ${body.path}`)) absent.set(xid, body.path);
  }

  #onReply(client: Party, number: number, xid: number, err: number): void {
    const connection = this.#connections.get(client);
    const path = connection?.absent.get(xid);
    if (path === undefined || connection?.number !== number) return;
    connection.absent.delete(xid);
    this.expect(err !== ErrorCode.OK, () => [
      { paths: [path], parties: [client] },
      rules.absentWatchFound.with({ client, path }),
    ]);
  }
}

function watchesIn(body: RequestBody): readonly (readonly [type: number, paths: readonly string[]])[] {
  if (body.op === 'addWatch') return [[body.mode === 0 ? PERSISTENT : RECURSIVE, [body.path]]];
  if ('watch' in body && body.watch)
    return [[body.op === 'exists' || body.op === 'getData' ? DATA : CHILDREN, [body.path]]];
  if (!isSetWatches(body)) return [];
  return [
    [DATA, [...body.dataWatches, ...body.existWatches]],
    [CHILDREN, body.childWatches],
    [PERSISTENT, body.op === 'setWatches2' ? body.persistentWatches : []],
    [RECURSIVE, body.op === 'setWatches2' ? body.persistentRecursiveWatches : []],
  ];
}
