import type { RequestBody } from '../../../protocol/client-packets.ts';
import { parentPath, watchedPath } from '../../../protocol/database/path.ts';
import type { Txn } from '../../../protocol/database/txn.ts';
import type { SessionId } from '../../../protocol/ids.ts';
import { NO_TXNS, type Zxid } from '../../../protocol/zxid.ts';
import type { Party } from '../../../sim/trace/party.ts';
import type { EventOf, TraceEvent } from '../../../sim/trace/trace-events.ts';
import type { TracedServer } from './traced-server.ts';

interface Connection {
  /** The txn that has made its session a global one. */
  readonly creation: Zxid;
  /** By xid. */
  readonly requests: Map<number, RequestBody>;
  isEarly: boolean;
}

/** What the trace has shown of the requests on the present connection of each client. */
export class TracedRequests {
  readonly #creations = new Map<SessionId, Zxid>();
  readonly #connections = new Map<Party, Connection>();
  /** For each txn, the znodes whose setACL was outstanding when it was proposed. */
  readonly #staleAcls = new Map<Zxid, readonly string[]>();

  /** A request has reached a learner that had not yet applied the creation of its session. */
  wasEarly(client: Party): boolean {
    return this.#connections.get(client)?.isEarly === true;
  }

  /** The leader has prepared this write while a setACL of its znode, or of the parent, was outstanding. */
  metStaleAcl(client: Party, { xid, zxid }: EventOf<'answered'>): boolean {
    const body = this.#connections.get(client)?.requests.get(xid);
    if (body === undefined || !('path' in body)) return false;
    return (
      this.#staleAcls
        .get(zxid)
        ?.some((path) => path === body.path || path === watchedPath(parentPath(body.path))) === true
    );
  }

  follow(event: TraceEvent, server: TracedServer): void {
    if (event.type === 'proposed') this.#onProposed(event.txn, server);
    else if (event.type === 'delivered') this.#onPacket(event, server);
  }

  #onProposed(txn: Txn, { outstanding }: TracedServer): void {
    if (txn.body.type === 'createSession') this.#creations.set(txn.sessionId, txn.zxid);
    const paths = outstanding.flatMap(({ body }) => (body.type === 'setACL' ? [body.path] : []));
    if (paths.length > 0) this.#staleAcls.set(txn.zxid, paths);
  }

  #onPacket({ from, packet }: EventOf<'delivered'>, { role, tree }: TracedServer): void {
    const connection = this.#connections.get(from);
    if (packet.type === 'connectRequest') {
      const creation = this.#creations.get(packet.sessionId) ?? NO_TXNS;
      this.#connections.set(from, { creation, requests: new Map(), isEarly: false });
    } else if (packet.type === 'request' && connection !== undefined) {
      connection.requests.set(packet.xid, packet.body);
      connection.isEarly ||= role !== 'LEADING' && tree < connection.creation;
    }
  }
}
