import type { RequestBody } from '../../../../protocol/client-packets.ts';
import { parentPath, watchedPath } from '../../../../protocol/database/path.ts';
import type { Txn } from '../../../../protocol/database/txn.ts';
import type { SessionId } from '../../../../protocol/ids.ts';
import { NO_TXNS, type Zxid } from '../../../../protocol/zxid.ts';
import type { Party } from '../../../../sim/model/trace/party.ts';
import type { EventOf, TraceEvent } from '../../../../sim/model/trace/trace-events.ts';
import type { TracedServer } from './traced-server.ts';

interface Connection {
  /** The txn that has made its session a global one. */
  readonly creation: Zxid;
  /** By xid. */
  readonly requests: Map<number, RequestBody>;
  isEarly: boolean;
  /** The server that has accepted it, and how many roles that server had begun by then. */
  readonly server: Party;
  readonly roles: number;
}

/** What the trace has shown of the requests on the connections of each client. */
export class TracedRequests {
  readonly #creations = new Map<SessionId, Zxid>();
  readonly #connections = new Map<Party, Connection>();
  readonly #sessions = new Map<SessionId, Connection[]>();

  /** A request has reached a learner that had not yet applied the creation of its session. */
  wasEarly(client: Party): boolean {
    return this.#connections.get(client)?.isEarly === true;
  }

  /** The leader has prepared this txn while a setACL of one of its znodes, or of the parent, was outstanding. */
  metStaleAcl(txn: Txn, { outstanding }: TracedServer): boolean {
    const paths = this.pathsOf(txn).flatMap((path) => [path, watchedPath(parentPath(path))]);
    return outstanding.some(({ body }) => body.type === 'setACL' && paths.includes(body.path));
  }

  /** The paths in the request of this txn. The txn of a refused request has none. */
  pathsOf({ sessionId, cxid }: Txn): readonly string[] {
    const request = this.#connectionOf(sessionId, cxid)?.requests.get(cxid);
    if (request === undefined) return [];
    return (request.op === 'multi' ? request.ops : [request]).flatMap((op) =>
      'path' in op ? [op.path] : [],
    );
  }

  /** The learner that forwards this request has got it before it began its present role. */
  isOfEndedRole({ from, packet }: EventOf<'delivered'>, learner: TracedServer): boolean {
    const connection =
      packet.type === 'REQUEST' ? this.#connectionOf(packet.sessionId, packet.cxid) : undefined;
    return connection?.server === from && connection.roles < learner.roles;
  }

  #connectionOf(id: SessionId, xid: number): Connection | undefined {
    return this.#sessions.get(id)?.findLast(({ requests }) => requests.has(xid));
  }

  follow(party: Party, event: TraceEvent, server: TracedServer): void {
    if (event.type === 'delivered') this.#onPacket(party, event, server);
    else if (event.type === 'proposed' && event.txn.body.type === 'createSession')
      this.#creations.set(event.txn.sessionId, event.txn.zxid);
  }

  #onPacket(to: Party, { from, packet }: EventOf<'delivered'>, { role, tree, roles }: TracedServer): void {
    const connection = this.#connections.get(packet.type === 'connectResponse' ? to : from);
    if (packet.type === 'connectRequest') {
      const creation = this.#creations.get(packet.sessionId) ?? NO_TXNS;
      this.#connections.set(from, { creation, requests: new Map(), isEarly: false, server: to, roles });
    } else if (packet.type === 'connectResponse' && connection !== undefined) {
      this.#sessions.getOrInsertComputed(packet.sessionId, () => []).push(connection);
    } else if (packet.type === 'request' && connection !== undefined) {
      connection.requests.set(packet.xid, packet.body);
      connection.isEarly ||= role !== 'LEADING' && tree < connection.creation;
    }
  }
}
