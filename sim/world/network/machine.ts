import type { Channel } from '../../../protocol/host.ts';
import { type ConnectionId, connectionId } from '../../../protocol/ids.ts';
import type { Packet } from '../../../protocol/packets.ts';
import { Queue } from '../../../protocol/queue.ts';
import type { AnyPacket } from '../../model/trace/packet-kinds.ts';
import type { Party } from '../../model/trace/party.ts';
import type { Message } from './messages.ts';
import type { DialBlock } from './ports.ts';
import type { Socket } from './socket.ts';
import type { StreamPacket } from '../../model/trace/streams.ts';

/**
 * A process on the network, across all its incarnations. The network calls it only from the event queue, never
 * from within one of its own operations.
 */
export interface Endpoint {
  readonly party: Party;
  /** The host part of its addresses. Endpoints with the same host are still separate machines. */
  readonly host: string;
  /** Whether the ensemble may need its packets to recover. True for a server, unless it is permanently lost. */
  readonly isNeeded?: boolean;
  /** Only a Java process has streams (plain TCP connections). Their callbacks go here, not to the methods below. */
  readonly streams?: StreamEndpoint | undefined;
  /** Only a server with limited cores has them. Otherwise each read and write takes place at once. */
  readonly threads?: SocketThreads | undefined;
  /** A peer has connected to one of its ports. The id is negative and never used again at this endpoint. */
  onAccept?(connection: ConnectionId, channel: Channel, remoteAddress: string): void;
  onConnected(connection: ConnectionId): void;
  onConnectFailed(connection: ConnectionId, failure: ConnectFailure): void;
  onPacket?(connection: ConnectionId, packet: Packet): void;
  /** The process has read bytes of a large packet, but not the last ones. */
  onPartOfPacket?(connection: ConnectionId): void;
  /** The socket buffers of a learner's connection to its leader are full. onWritable follows when there is room. */
  onFull?(connection: ConnectionId): void;
  /** Is called after `Network.flush`, when all that was sent before the flush has left the process. */
  onWritable?(connection: ConnectionId): void;
  /** The peer closed the connection, or it broke. The id is no longer valid. */
  onClosed?(connection: ConnectionId, how: 'closed' | 'reset'): void;
}

/** What a process does to one of its connections. */
export type Output = AnyPacket | 'flush' | 'close';

/** The threads of a process. Each call is made when its thread has time for it, in order for each socket. */
export interface SocketThreads {
  read(socket: Socket, upcall: Upcall, call: () => void): void;
  write(socket: Socket, output: Output, call: () => void): void;
}

export interface StreamEndpoint {
  onUpcall(socket: Socket, upcall: Extract<Upcall, string>): void;
  onPacket(socket: Socket, packet: StreamPacket): void;
}

/** What a connection is for: a `Channel` of ZooKeeper, which leads to a server, or a stream of a Java process. */
export type AnyChannel = Channel | 'stream';

/** `oldAddress`: a timeout, because no machine has the IP address any more. */
export type ConnectFailure = 'refused' | 'timedOut' | 'unresolved' | 'oldAddress';

/** What the network tells a process about one of its connections. */
export type Upcall =
  | Message
  | 'partOfPacket'
  | 'accepted'
  | 'connected'
  | ConnectFailure
  | 'full'
  | 'writable'
  | 'closed'
  | 'reset';

/**
 * The kernel of the machine that an endpoint runs on. It outlives the process: it answers connection attempts and
 * delivers what was sent on a connection before it was closed.
 */
export class Machine {
  readonly endpoint: Endpoint;
  readonly party: Party;
  /** The connections that the process has, including those that it does not know of yet. */
  readonly sockets = new Map<ConnectionId, Socket>();
  /** The callbacks that wait until a paused process resumes. Later ones queue behind them, so the order is kept. */
  readonly inbox = new Queue<{ readonly socket: Socket; readonly upcall: Upcall }>();
  /** The connections whose `accepted` is in the inbox. */
  readonly backlog = new Set<Socket>();
  /** Faults that refuse or drop new connections. */
  readonly blocks = new Set<DialBlock>();
  /** The process is stopped, while the kernel goes on. */
  isPaused = false;
  /** The whole machine is down: it receives and answers nothing. */
  isDown = false;
  /** How often the kernel has lost its state. Sockets of an earlier boot no longer exist. */
  boots = 0;
  /** Its pod is deleted, but still has its address. */
  isDeleted = false;
  /** Grows with each SYN or ACK that tries to open a stream to this machine. */
  streamAttempts = 0;

  #accepted = 0;
  #dialled = 0;

  constructor(endpoint: Endpoint) {
    this.endpoint = endpoint;
    this.party = endpoint.party;
  }

  /** The number of open connections to this address that the process has not accepted yet. */
  unaccepted(address: string): number {
    let count = 0;
    for (const socket of this.backlog) if (socket.address === address) count++;
    return count;
  }

  nextAcceptedId(): ConnectionId {
    return connectionId(-++this.#accepted);
  }

  /** `host:port` of an outgoing connection, with a port from Linux's ephemeral range. */
  nextLocalAddress(): string {
    return `${this.endpoint.host}:${32_768 + (this.#dialled++ % 28_232)}`;
  }
}
