import type { ServerHost } from '../../../../protocol/host.ts';
import { type ConnectionId, NO_SESSION, type Sid } from '../../../../protocol/ids.ts';
import type { Packet } from '../../../../protocol/packets.ts';
import { epochOf, NO_TXNS, type Zxid } from '../../../../protocol/zxid.ts';
import type { EventOf } from '../../../model/trace/trace-events.ts';

type Forwarding = Pick<
  EventOf<'syncDecision'>,
  'minCommittedLog' | 'maxCommittedLog' | 'lastProcessedZxid' | 'queued'
>;
type ConnectRequest = Extract<Packet, { readonly type: 'connectRequest' }>;

/** A leader's connection to a learner. */
interface Learner {
  readonly sid: Sid;
  peerLastZxid: Zxid;
  forwarding: Forwarding | undefined;
  isClosedByPeer: boolean;
}

interface ExchangesInit {
  readonly host: ServerHost;
  /** Returns why the server has not answered this request, if it was the server's decision. */
  readonly refusalOf: (request: ConnectRequest) => string | undefined;
  readonly onSynchronization: () => void;
}

/** Emits the events that the packets of a real server show: synchronizations, and sessions that attach or move. */
export class Exchanges {
  readonly #init: ExchangesInit;
  readonly #connectRequests = new Map<ConnectionId, ConnectRequest>();
  readonly #learners = new Map<ConnectionId, Learner>();
  /** The NEWLEADER that this learner has received and not acknowledged. */
  #newLeader: Zxid | undefined;
  /** The connection of this learner to its leader, and the epoch that the leader has named. */
  leaderConnection: ConnectionId | undefined;
  epoch = 0;

  constructor(init: ExchangesInit) {
    this.#init = init;
  }

  /** The leader has queued the txns for this learner. The first packet will show the kind of the synchronization. */
  onForwarding(sid: Sid, forwarding: Forwarding): void {
    const learner = [...this.#learners.values()].findLast((one) => one.sid === sid);
    if (learner !== undefined) learner.forwarding = forwarding;
  }

  /** A LearnerHandler may shut down twice. A leader that is giving up its role drops nobody. */
  onHandlerEnded(sid: Sid): void {
    const [connection, learner] = [...this.#learners].find(([, one]) => one.sid === sid) ?? [];
    if (connection === undefined || learner === undefined) return;
    this.#learners.delete(connection);
    const reason = learner.isClosedByPeer ? 'connection closed' : 'its LearnerHandler has ended';
    this.#init.host.emit({ type: 'learnerDropped', learner: sid, reason });
  }

  onRoleEnded(): void {
    this.#learners.clear();
    this.leaderConnection = undefined;
    this.#newLeader = undefined;
  }

  onReceived(connection: ConnectionId, packet: Packet): void {
    const learner = this.#learners.get(connection);
    if (packet.type === 'connectRequest') this.#connectRequests.set(connection, packet);
    else if (packet.type === 'FOLLOWERINFO' || packet.type === 'OBSERVERINFO')
      this.#learners.set(connection, {
        sid: packet.sid,
        peerLastZxid: NO_TXNS,
        forwarding: undefined,
        isClosedByPeer: false,
      });
    else if (packet.type === 'ACKEPOCH' && learner !== undefined) learner.peerLastZxid = packet.zxid;
    else if (packet.type === 'LEADERINFO') this.epoch = epochOf(packet.zxid);
    else if (packet.type === 'NEWLEADER') this.#newLeader = packet.zxid;
  }

  beforeSent(connection: ConnectionId, packet: Packet): void {
    const { host } = this.#init;
    const learner = this.#learners.get(connection);
    if (packet.type === 'connectResponse') return this.#onConnectResponse(connection, packet);
    if (packet.type === 'REVALIDATE' && packet.valid === true && learner !== undefined)
      return host.emit({ type: 'sessionMoved', sessionId: packet.sessionId, to: learner.sid });
    const isDecision = packet.type === 'DIFF' || packet.type === 'TRUNC' || packet.type === 'SNAP';
    if (!isDecision || learner?.forwarding === undefined) return;
    const { sid, peerLastZxid, forwarding } = learner;
    host.emit({ type: 'syncDecision', learner: sid, mode: packet.type, peerLastZxid, ...forwarding });
  }

  onSent(connection: ConnectionId, packet: Packet): void {
    const { host, onSynchronization } = this.#init;
    const learner = this.#learners.get(connection);
    if (packet.type === 'FOLLOWERINFO' || packet.type === 'OBSERVERINFO') this.leaderConnection = connection;
    else if (packet.type === 'ACKEPOCH') onSynchronization();
    else if (packet.type === 'NEWLEADER' && learner !== undefined)
      host.emit({ type: 'newLeaderSent', learner: learner.sid, epoch: epochOf(packet.zxid) });
    else if (packet.type === 'ACK' && packet.zxid === this.#newLeader) {
      this.#newLeader = undefined;
      host.emit({ type: 'newLeaderAcked', epoch: epochOf(packet.zxid) });
    }
  }

  onEnded(connection: ConnectionId, by: 'server' | 'peer'): void {
    const learner = this.#learners.get(connection);
    if (learner !== undefined && by === 'peer') learner.isClosedByPeer = true;
    const request = this.#connectRequests.get(connection);
    this.#connectRequests.delete(connection);
    const reason = request !== undefined && by === 'server' ? this.#init.refusalOf(request) : undefined;
    if (request !== undefined && reason !== undefined)
      this.#init.host.emit({ type: 'sessionRefused', sessionId: request.sessionId, reason });
  }

  #onConnectResponse(
    connection: ConnectionId,
    { sessionId, timeOut }: Extract<Packet, { type: 'connectResponse' }>,
  ): void {
    const { sessionId: asked = NO_SESSION, timeOut: askedTimeOut = timeOut } =
      this.#connectRequests.get(connection) ?? {};
    const isNew = asked === NO_SESSION;
    this.#connectRequests.delete(connection);
    this.#init.host.emit(
      timeOut > 0
        ? {
            type: 'sessionAttached',
            sessionId,
            timeOut,
            isNew,
            ...(isNew && askedTimeOut !== timeOut && { askedTimeOut }),
          }
        : { type: 'sessionRefused', sessionId: asked, reason: 'expired' },
    );
  }
}
