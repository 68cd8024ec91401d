/**
 * quorum/QuorumCnxManager: election connections. Two servers keep one connection between them: the one that the
 * server with the larger sid opened. The send queue of each peer holds one notification: a newer one replaces it. A
 * broken connection is replaced when there is something to send. Left out: SASL, several addresses for one
 * server, observers without a sid.
 */
import { electionAddress } from '../config.ts';
import type { ConnectionUser } from '../connections.ts';
import type { ConnectionId, Sid } from '../ids.ts';
import type { InitialMessage, Notification } from '../packets.ts';
import { Queue } from '../queue.ts';
import type { ServerContext } from '../server-context.ts';
import { Listener } from './listener.ts';

/** The entries of queueSendMap, lastMessageSent and senderWorkerMap for one sid. */
interface ElectionPeer {
  readonly sid: Sid;
  queued: Notification | undefined;
  lastMessageSent: Notification | undefined;
  /** The connection that SendWorker and RecvWorker use. */
  worker: ConnectionId | undefined;
  connecting: ConnectionId | undefined;
  isWriting: boolean;
}

const WILDCARD = '0.0.0.0';
const BIND_TIMER = 'election/bind';
const BIND_PAUSE_MS = 1000;
export const UNABLE_TO_BIND_QUORUM_PORT = 14;

export class QuorumCnxManager {
  readonly #context: ServerContext;
  /** Called for each notification that RecvWorker reads, and for those that this server sends to itself. */
  readonly #onNotification: (from: Sid, notification: Notification) => void;
  readonly #peers = new Map<Sid, ElectionPeer>();
  readonly #listener: Listener;
  /** Releases with ZOOKEEPER-3756: connectOne holds a lock until the other server answers, or cnxTimeout is over. */
  #isConnecting = false;
  readonly #waiting = new Queue<() => void>();
  #failedBinds = 0;
  /**
   * ZOOKEEPER-2164: the peer whose workers have a connection that leads back to this server. The next such connection
   * ends it, because it replaces the workers at the accepting end. Differs: what is sent there is dropped, and does
   * not come back as a vote of this server.
   */
  #loopedBack: ElectionPeer | undefined = undefined;

  constructor(context: ServerContext, onNotification: (from: Sid, notification: Notification) => void) {
    this.#context = context;
    this.#onNotification = onNotification;
    this.#listener = new Listener(context, (connection, introduction) =>
      this.#receiveConnection(connection, introduction),
    );
  }

  listen(): void {
    this.#context.host.listen(electionAddress(this.#context.self), 'election');
  }

  /** ListenerHandler.acceptConnections sleeps after each failure, also after the last one. */
  onListenFailed(): void {
    const { host, timers, config, release } = this.#context;
    const attempts = release.serversOutliveTheirListener ? 3 : config.electionPortBindRetry;
    this.#failedBinds++;
    timers.set(BIND_TIMER, BIND_PAUSE_MS, () => {
      if (attempts === 0 || this.#failedBinds < attempts) this.listen();
      else if (!release.serversOutliveTheirListener)
        host.exit(UNABLE_TO_BIND_QUORUM_PORT, 'cannot open the election port: its own name does not resolve');
    });
  }

  /** A server's own notifications go through the same receive queue, so its own vote counts no earlier than others. */
  toSend(to: Sid, notification: Notification): void {
    this.#context.host.note({ type: 'voteQueued', to, notification });
    this.#whenConnected(() => this.#send(to, notification));
  }

  #send(to: Sid, notification: Notification): void {
    if (to === this.#context.self.sid) {
      this.#onNotification(to, notification);
      return;
    }
    const peer = this.#peer(to);
    peer.queued = notification;
    this.#connectOne(peer);
    this.#sendQueued(peer);
  }

  /** True if the queue of at least one peer is empty. */
  haveDelivered(): boolean {
    for (const peer of this.#peers.values()) if (peer.queued === undefined) return true;
    return false;
  }

  connectAll(): void {
    for (const peer of this.#peers.values()) this.#whenConnected(() => this.#connectOne(peer));
  }

  #whenConnected(action: () => void): void {
    if (this.#isConnecting) this.#waiting.push(action);
    else action();
  }

  /** An action may begin to connect again. Then the others go on waiting. */
  #onConnectEnded(): void {
    this.#isConnecting = false;
    for (let left = this.#waiting.size; left > 0; left--) {
      const next = this.#waiting.shift();
      if (next !== undefined) this.#whenConnected(next);
    }
  }

  onAccept(connection: ConnectionId): void {
    this.#listener.onAccept(connection);
  }

  /**
   * Opens a connection, unless there is one already or one is being opened.
   * Differs: name lookups take no time, here, in Learner.findLeader, and where a configuration is parsed. ZooKeeper's
   * connectOne resolves names on the one thread that sends all votes, and under QV_LOCK. So a DNS server that times out
   * delays every vote by seconds, and a real election can take far longer than a simulated one, or never end.
   */
  #connectOne(peer: ElectionPeer, introduced?: string): void {
    const { connections, config, release, self, host } = this.#context;
    if (peer.worker !== undefined) return;
    const address = introduced ?? this.#addressOf(peer.sid);
    if (address === undefined) return;
    if (introduced === undefined) host.resolvePeer(address, 'beforeAttempt');
    if (peer.connecting !== undefined) return;
    if (address === electionAddress(self)) this.#loopedBack = peer;
    if (peer === this.#loopedBack) return this.#sendQueued(peer);
    if (introduced !== undefined) host.resolvePeer(address, 'callBack');
    this.#isConnecting = release.connectingBlocksElections;
    peer.connecting = connections.connect(address, 'election', config.cnxTimeout, this.#userOf(peer));
  }

  #addressOf(sid: Sid): string | undefined {
    const spec = this.#context.specOf(sid);
    return spec && electionAddress(spec);
  }

  /** The address in its own zoo.cfg. Before reconfig came, a server sent none, so a wildcard did no harm. */
  get #ownAddress(): string {
    const { self, release } = this.#context;
    if (self.wildcard !== true) return electionAddress(self);
    return release.reconfigIsUnknown ? '' : electionAddress({ ...self, host: WILDCARD });
  }

  /** initiateConnection: a peer with a larger sid closes this connection and opens another one. */
  #startConnection(peer: ElectionPeer): void {
    const connection = peer.connecting;
    if (connection === undefined) return;
    peer.connecting = undefined;
    const { self, host, connections } = this.#context;
    host.send(connection, { type: 'initialMessage', sid: self.sid, address: this.#ownAddress });
    if (peer.sid > self.sid) connections.close(connection);
    else this.#startWorkers(peer, connection);
  }

  /**
   * handleConnection: the same rule, for the server that accepts the connection. It connects to the address in the
   * introduction, because the other server may have got a new one in a reconfiguration that this server has missed.
   * ZOOKEEPER-2164: if that is 0.0.0.0, it reaches its own machine, and usually itself.
   */
  #receiveConnection(connection: ConnectionId, { sid: from, address }: InitialMessage): void {
    const { self, connections, release } = this.#context;
    if (from === self.sid) return;
    const peer = this.#peer(from);
    if (from < self.sid) {
      this.#finishWorkers(peer);
      connections.close(connection);
      if (this.#isWildcard(from, address) || !release.allServersSendWildcards)
        this.#whenConnected(() => this.#connectOne(peer, this.#addressToDial(from, address)));
      return;
    }
    connections.adopt(connection, this.#userOf(peer));
    this.#startWorkers(peer, connection);
  }

  /** Servers on one machine may all be called 0.0.0.0. That is an ordinary name in the simulation. */
  #isWildcard(from: Sid, address: string): boolean {
    const { servers } = this.#context.config;
    if (!address.startsWith(`${WILDCARD}:`)) return false;
    return (
      servers.some(({ sid, wildcard }) => sid === from && wildcard) ||
      servers.every(({ host }) => host !== WILDCARD)
    );
  }

  /** Undefined stands for the address in the configuration (InitialMessage.parse). */
  #addressToDial(from: Sid, sent: string): string | undefined {
    const { self, release } = this.#context;
    if (!this.#isWildcard(from, sent)) return sent === '' ? undefined : sent;
    return release.wildcardAddressesAreDialled ? self.host + sent.slice(WILDCARD.length) : undefined;
  }

  #startWorkers(peer: ElectionPeer, connection: ConnectionId): void {
    this.#finishWorkers(peer);
    peer.worker = connection;
    peer.isWriting = false;
    // SendWorker.run: the last message may have been lost with the earlier connection.
    peer.queued ??= peer.lastMessageSent;
    this.#sendQueued(peer);
  }

  #finishWorkers(peer: ElectionPeer): void {
    if (peer.worker !== undefined) this.#context.connections.close(peer.worker);
    peer.worker = undefined;
    if (peer === this.#loopedBack) this.#loopedBack = undefined;
  }

  #sendQueued(peer: ElectionPeer): void {
    if (peer === this.#loopedBack)
      [peer.lastMessageSent, peer.queued] = [peer.queued ?? peer.lastMessageSent, undefined];
    if (peer.worker === undefined || peer.queued === undefined || peer.isWriting) return;
    peer.lastMessageSent = peer.queued;
    peer.queued = undefined;
    peer.isWriting = true;
    this.#context.host.send(peer.worker, peer.lastMessageSent);
    this.#context.host.flush(peer.worker);
  }

  #userOf(peer: ElectionPeer): ConnectionUser {
    return {
      onConnected: () => {
        this.#startConnection(peer);
        this.#onConnectEnded();
      },
      onConnectFailed: () => {
        const address = this.#addressOf(peer.sid);
        if (address !== undefined) this.#context.host.resolvePeer(address, 'afterFailure');
        peer.connecting = undefined;
        this.#onConnectEnded();
      },
      onPacket: (packet) => {
        if (packet.type === 'notification') this.#onNotification(peer.sid, packet);
      },
      onWritable: () => {
        peer.isWriting = false;
        this.#sendQueued(peer);
      },
      // Connections that this server has closed itself are not reported, so this was the one in use.
      onClosed: () => (peer.worker = undefined),
    };
  }

  #peer(sid: Sid): ElectionPeer {
    let peer = this.#peers.get(sid);
    if (peer === undefined) {
      peer = {
        sid,
        queued: undefined,
        lastMessageSent: undefined,
        worker: undefined,
        connecting: undefined,
        isWriting: false,
      };
      this.#peers.set(sid, peer);
    }
    return peer;
  }
}
