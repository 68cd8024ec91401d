import { isSessionOver } from '../../../protocol/client-events.ts';
import { AUTH_XID, type RequestBody } from '../../../protocol/client-packets.ts';
import { ErrorCode } from '../../../protocol/errors.ts';
import type { PacketType } from '../../../protocol/packets.ts';
import { Reason } from '../../../protocol/reasons.ts';
import { frameLength } from '../../../protocol/wire/frame-length.ts';
import { NO_TXNS, type Zxid } from '../../../protocol/zxid.ts';
import type { Cause } from '../../model/catalogues/causes.ts';
import type { ClientPlan } from '../../model/plan/client-plan.ts';
import { longestReplyOf } from '../../model/plan/plan-release.ts';
import { requestText } from '../../model/trace/packet-kinds.ts';
import type { Party } from '../../model/trace/party.ts';
import type { Limit } from '../../model/trace/result.ts';
import type { EventOf, TraceEvent } from '../../model/trace/trace-events.ts';
import type { ObservedCluster } from './service-state.ts';

export const CLIENT_PACKETS: readonly PacketType[] = [
  'connectRequest',
  'connectResponse',
  'request',
  'reply',
];

/** Words a request. `create2` becomes `create`, and likewise `getChildren2`, since they differ only on the wire. */
const operationText = (body: RequestBody): string => requestText(body).replace(/^(\w+)2\b/, '$1');

/** Notices when a limit of ZooKeeper, such as jute.maxbuffer, ends the connection of one client. */
export class ClientLimits {
  /** The limit that has ended the client's last connection. The next connection clears it. */
  exceeded: Limit | undefined;
  /**
   * The packet that was too long is one that the library sends on every new connection, such as `setWatches`. So a new
   * connection serves nothing, until a server replies on it or the session ends.
   */
  isLooping = false;
  /** The newest zxid that the client had seen when it last asked for its session. */
  zxidSeen: Zxid = NO_TXNS;

  readonly #cluster: ObservedCluster;
  readonly #client: ClientPlan;
  /** The requests that the client's server has got and not answered, oldest first; and the last one it answered. */
  #requests: RequestBody[] = [];
  #answered: RequestBody | undefined;
  #lastReply: Parameters<typeof frameLength>[0] | undefined;
  /** A limit that a packet has exceeded. It counts once the client has noticed that its connection is gone. */
  #pending: Limit | undefined;

  constructor(cluster: ObservedCluster, client: ClientPlan) {
    this.#cluster = cluster;
    this.#client = client;
  }

  onEvent(party: Party, event: TraceEvent): void {
    if (event.type === 'delivered') return this.#onDelivered(party, event);
    if (event.type === 'keeperState') return this.#onKeeperState(event);
    if (event.type !== 'crashed') return;
    this.zxidSeen = NO_TXNS;
    this.exceeded = undefined;
    this.isLooping = false;
  }

  #onDelivered(to: Party, { packet }: EventOf<'delivered'>): void {
    if (packet.type === 'request') {
      if (packet.xid > 0) this.#requests.push(packet.body);
      const limit = this.#cluster.processes.serverOf(to)?.config.juteMaxBuffer ?? Infinity;
      const bytes = frameLength(packet);
      if (bytes <= limit) return;
      this.#pending = this.#limit('requestTooLong', { detail: operationText(packet.body), bytes, limit });
      this.isLooping = packet.xid < 0;
    } else if (packet.type === 'reply') {
      if (this.#pending === undefined) this.isLooping = false;
      if (packet.xid > 0) this.#answered = this.#requests.shift();
      if (packet.xid !== AUTH_XID) this.#lastReply = packet;
      if (packet.err === ErrorCode.UNIMPLEMENTED && this.#answered !== undefined)
        this.#pending = this.#limit('unknownOperation', { detail: this.#answered.op });
    } else if (packet.type === 'connectRequest') {
      this.zxidSeen = packet.lastZxidSeen;
      this.#requests = [];
    } else if (packet.type === 'connectResponse' && packet.timeOut > 0)
      this.exceeded = this.#pending = undefined;
  }

  #onKeeperState({ state, reason }: EventOf<'keeperState'>): void {
    if (isSessionOver(state)) this.isLooping = false;
    if (state === 'Disconnected')
      this.exceeded ??= reason === Reason.REPLY_TOO_LONG ? this.#replyTooLong() : this.#pending;
    else if (state === 'Closed') this.exceeded = undefined;
    else if (state === 'AuthFailed') this.exceeded = this.#limit('authFailed');
    else if (state === 'Expired') this.zxidSeen = NO_TXNS;
  }

  #replyTooLong(): Limit {
    return this.#limit('replyTooLong', {
      detail: this.#answered === undefined ? 'a request' : operationText(this.#answered),
      bytes: this.#lastReply && frameLength(this.#lastReply),
      limit: longestReplyOf(this.#cluster.plan, this.#client),
    });
  }

  #limit(id: Limit['id'], facts?: Pick<Cause, 'detail' | 'bytes' | 'limit'>): Limit {
    return { id, who: [this.#client.name], ...facts };
  }
}
