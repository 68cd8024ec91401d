import { defined } from '../../../protocol/assert.ts';
import type { ConnectionId } from '../../../protocol/ids.ts';
import type { Scheduled, Work } from '../../kernel/event-queue.ts';
import type { AnyChannel, Machine } from './machine.ts';
import type { SegmentQueue } from './segment-queue.ts';

/**
 * The state of one end of a connection.
 *
 *     connecting end:  connecting → open → closed
 *     accepting end:   listening → halfOpen → open → closed
 *
 * `listening`: no SYN has arrived yet. `halfOpen`: the SYN was answered. A closed end may still have packets and
 * a FIN to send.
 */
export type SocketState = 'listening' | 'halfOpen' | 'connecting' | 'open' | 'closed';

/** One end of a connection. */
export class Socket {
  /** The number of its connection in the run. Both ends have the same, and a later connection has a higher one. */
  readonly number: number;
  readonly machine: Machine;
  readonly channel: AnyChannel;
  /** The address that the connection was opened to. */
  readonly address: string;
  /** `host:port` of this end. */
  readonly localAddress: string;
  /** Whether this is a follower's or an observer's socket to its leader, on which a write can block. */
  readonly isOfLearner: boolean;
  state: SocketState;
  /** The process gets no more callbacks for this socket: it has closed it, has heard of its end, or has died. */
  isReleased = false;
  /** A reset has come while packets waited for a thread. The process does not read those any more. */
  wasReset = false;
  /** The process waits for onWritable. */
  isFlushing = false;
  /** A learner has filled the buffers, and there has been no room since. */
  isBlocked = false;
  /** An event that will answer the flush is scheduled. */
  isWritableDue = false;
  /** It is being opened to an IP address that no machine has any more. */
  isToOldAddress = false;
  /** While connecting: the event of the timeout. */
  deadline: Scheduled | undefined = undefined;

  #id: ConnectionId | undefined = undefined;
  #boot = 0;
  #peer: Socket | undefined = undefined;
  #outgoing: SegmentQueue | undefined = undefined;

  constructor(
    number: number,
    machine: Machine,
    channel: AnyChannel,
    address: string,
    state: 'connecting' | 'listening',
    localAddress = state === 'listening' ? address : machine.nextLocalAddress(),
  ) {
    this.number = number;
    this.machine = machine;
    this.channel = channel;
    this.address = address;
    this.localAddress = localAddress;
    this.isOfLearner = channel === 'quorum' && state === 'connecting';
    this.state = state;
  }

  get id(): ConnectionId {
    return defined(this.#id, 'the id of a connection');
  }

  get peer(): Socket {
    return defined(this.#peer, 'the peer of a connection');
  }

  /** The segments on their way to the peer. */
  get outgoing(): SegmentQueue {
    return defined(this.#outgoing, 'the segment queue of a connection');
  }

  /** The machine has restarted since the socket was opened, and no longer knows of it. */
  get isForgotten(): boolean {
    return this.state !== 'listening' && this.#boot !== this.machine.boots;
  }

  /** The SYN or the SYN-ACK has not arrived yet. */
  get isBeingOpened(): boolean {
    return [this, this.peer].some(({ state }) => state === 'connecting' || state === 'listening');
  }

  /** Whether the process still uses this socket, and new data gets through without a retransmission first. */
  get isFlowing(): boolean {
    if (this.state !== 'open' || this.isReleased || this.isForgotten || this.machine.isDown) return false;
    const { link, isSevered, retransmissions } = this.outgoing;
    return link.isOpen && !isSevered && retransmissions === 0;
  }

  /** The kind of work that a segment in flight counts as. Undefined unless the ensemble needs both ends. */
  get work(): Work | undefined {
    if (this.machine.endpoint.isNeeded !== true || this.peer.machine.endpoint.isNeeded !== true)
      return undefined;
    return this.channel === 'election' ? 'votes' : 'network';
  }

  /** Drops all further segments in both directions. */
  sever(): void {
    this.outgoing.isSevered = true;
    this.peer.outgoing.isSevered = true;
  }

  join(peer: Socket, outgoing: SegmentQueue): void {
    this.#peer = peer;
    this.#outgoing = outgoing;
  }

  /** Adds the socket to its machine under this id. */
  register(id: ConnectionId): void {
    this.#id = id;
    this.#boot = this.machine.boots;
    this.machine.sockets.set(id, this);
    this.outgoing.link.sockets.add(this);
  }

  /** From now on the process gets no callbacks for this socket. */
  release(): void {
    this.isReleased = true;
    this.machine.sockets.delete(this.id);
    this.outgoing.link.sockets.delete(this);
  }
}
