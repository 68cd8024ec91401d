import { assert, unreachable } from '../../../protocol/assert.ts';
import type { Channel } from '../../../protocol/host.ts';
import type { EventQueue } from '../../kernel/event-queue.ts';
import { type Micros, micros } from '../../kernel/time.ts';
import { isClient } from '../../model/trace/party.ts';
import type { EnvironmentEvent } from '../../model/trace/trace-events.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { ConnectFailure, Machine, SocketThreads, Upcall } from './machine.ts';
import type { Message, MessageReporter } from './messages.ts';
import type { SegmentAnswer, Ports } from './ports.ts';
import { type Content, type Control, isMessage, type Segment, type Signal } from './segments.ts';
import type { Socket } from './socket.ts';
import { bufferedBytes, isFull, missesFin, SEND_BUFFER } from './socket-buffers.ts';
import type { AnyPacket } from '../../model/trace/packet-kinds.ts';

/**
 * TCP between two kernels: the handshake, retransmission, the orderly close and the reset; and the calls from a kernel
 * to its process, which the trace records.
 *
 * A connection opens with three segments: SYN, SYN-ACK, ACK. The connecting process learns of it after one round
 * trip, the accepting process half a round trip later. A kernel answers a segment with a reset if it does not
 * know the connection, for example after a restart. Acknowledgements are not simulated as segments: a sender
 * knows what has arrived.
 */
export class Transport {
  /** The number of packets that processes have read. */
  delivered = 0;

  readonly #queue: EventQueue;
  readonly #trace: Trace;
  readonly #ports: Ports;
  readonly #messages: MessageReporter;

  constructor(init: { queue: EventQueue; trace: Trace; ports: Ports; messages: MessageReporter }) {
    this.#queue = init.queue;
    this.#ports = init.ports;
    this.#messages = init.messages;
    this.#trace = init.trace;
  }

  /** Sends the SYN. If no answer arrives within `timeout`, the process is told that the attempt timed out. */
  dial(socket: Socket, timeout: Micros): void {
    this.failAfter(socket, timeout, 'timedOut');
    socket.outgoing.push('syn');
  }

  /** Fails an attempt to connect after `timeout`, unless it is answered before. */
  failAfter(socket: Socket, timeout: Micros, failure: ConnectFailure): void {
    socket.deadline = this.#queue.schedule(micros(this.#queue.now + timeout), () => {
      this.#end(socket);
      this.#deliver(socket, failure);
    });
  }

  send(socket: Socket, packet: AnyPacket): void {
    assert(socket.state !== 'connecting', 'a packet is sent before its connection is open');
    if (socket.state !== 'open') return;
    socket.outgoing.unread++;
    socket.outgoing.unreadBytes += bufferedBytes(socket, packet);
    socket.outgoing.push(packet);
    if (socket.isOfLearner && !socket.isBlocked && isFull(socket))
      this.#queue.schedule(this.#queue.now, this.#onFull, socket);
  }

  /** Data that was sent before still arrives, followed by a FIN. Data that did not fit the send buffer is lost. */
  close(socket: Socket): void {
    const wasAnswered = socket.state === 'open' || socket.state === 'halfOpen';
    if (!wasAnswered) return this.#end(socket);
    socket.state = 'closed';
    // The writer of a stream waits for room in the buffer by itself, so none of its data is dropped.
    if (socket.channel !== 'stream' && socket.outgoing.unsentBytes > SEND_BUFFER)
      socket.outgoing.dropUnsent();
    socket.outgoing.push('fin');
  }

  /** The whole machine died. What is in flight may still arrive, but nothing more is sent. */
  forget(socket: Socket): void {
    this.#cancelDeadline(socket);
    socket.outgoing.dropUnsent();
  }

  /** Unless the reader is too far behind, onWritable follows at the same time, in an event of its own. */
  flush(socket: Socket): void {
    if (socket.state !== 'open') return;
    socket.isFlushing = true;
    if (socket.isWritableDue || isFull(socket)) return;
    socket.isWritableDue = true;
    this.#queue.schedule(this.#queue.now, this.#onRoom, socket);
  }

  /** The first segment that `sender` has in flight should arrive at the peer now. */
  onArrival(sender: Socket): void {
    const { outgoing, peer } = sender;
    if (outgoing.link.isHeld) return outgoing.hold();
    if (outgoing.isExhausted) return this.#giveUp(sender);
    if (sender.isForgotten && outgoing.retransmissions > 0) return outgoing.clear();
    if (peer.machine.isDown || outgoing.isFirstLost()) return outgoing.retransmit();
    switch (this.#answer(peer, outgoing.first)) {
      case 'accept':
        return this.#receive(peer, outgoing.shift());
      case 'drop':
        return outgoing.retransmit();
      case 'reset':
        return this.#refuse(sender);
    }
  }

  /** A reset has arrived and ends the connection at this end. */
  onReset(socket: Socket): void {
    this.#break(socket, 'refused');
  }

  /** Breaks a connection at both ends, or only at this one. The peer then gets a reset when it sends something. */
  reset(socket: Socket, notified: 'both' | 'first'): void {
    const ends = notified === 'both' ? [socket, socket.peer] : [socket];
    for (const end of ends) this.#queue.schedule(this.#queue.now, () => this.onReset(end));
  }

  /**
   * How the receiving kernel answers a segment. A closed end that has not finished sending accepts packets and
   * discards them: its FIN will tell their sender that the connection is closed.
   */
  #answer(socket: Socket, { contents }: Segment): SegmentAnswer {
    if (socket.isForgotten) return 'reset';
    switch (socket.state) {
      case 'listening':
      case 'halfOpen':
        return this.#ports.answer(socket);
      case 'closed':
        return contents[0] === 'fin' || !socket.outgoing.isEmpty ? 'accept' : 'reset';
      case 'connecting':
      case 'open':
        return 'accept';
    }
  }

  /** The refused segment stays first in its queue and is sent again, because the reset may get lost. */
  #refuse(sender: Socket): void {
    const { outgoing, peer } = sender;
    outgoing.retransmit();
    this.#sendReset(peer, sender);
    if (peer.state === 'halfOpen') this.#break(peer, 'refused');
  }

  /** The process gets each packet in a step of its own, and may pause, die or close the socket between two packets. */
  #receive(socket: Socket, { contents }: Segment): void {
    if (contents.length === 0 && socket.state !== 'closed') this.#deliver(socket, 'partOfPacket');
    for (const content of contents) this.#receiveContent(socket, content);
  }

  #receiveContent(socket: Socket, content: Content): void {
    if (!isMessage(content)) {
      if (socket.state !== 'closed') this.#receiveControl(socket, content);
    } else if (socket.state === 'closed') this.#messages.report('lost', content);
    else this.#deliver(socket, content);
  }

  #receiveControl(socket: Socket, control: Control): void {
    switch (control) {
      case 'syn':
        socket.register(socket.machine.nextAcceptedId());
        socket.state = 'halfOpen';
        return socket.outgoing.push('synAck');
      case 'synAck':
        this.#cancelDeadline(socket);
        socket.state = 'open';
        socket.outgoing.push('ack');
        return this.#deliver(socket, 'connected');
      case 'ack':
        socket.state = 'open';
        return this.#deliver(socket, 'accepted');
      case 'fin':
        if (missesFin(socket)) return;
        this.#end(socket);
        return this.#deliver(socket, 'closed');
      default:
        return unreachable(control, 'Transport.receiveControl');
    }
  }

  /** TCP has retransmitted for 15 minutes. If the reset gets lost, the peer finds out when it sends something. */
  #giveUp(sender: Socket): void {
    if (!sender.isForgotten) this.#sendReset(sender, sender.peer);
    this.#break(sender, 'timedOut');
    sender.outgoing.clear();
  }

  /** Ends the connection at this end only. `failure` is reported if the connection was still being opened. */
  #break(socket: Socket, failure: 'refused' | 'timedOut'): void {
    if (socket.isForgotten) return;
    const { state } = socket;
    this.#end(socket);
    if (state === 'connecting') this.#deliver(socket, failure);
    if (state === 'open') this.#deliver(socket, 'reset');
    if (state === 'halfOpen') socket.release();
  }

  /** A reset is sent only once, so it can get lost. */
  #sendReset(from: Socket, to: Socket): void {
    this.#signal('reset', from, (sentAt, address) => {
      const isLost = from.outgoing.link.loses(sentAt, address, 0, this.#queue.now);
      if (!to.machine.isDown && !isLost) this.onReset(to);
    });
  }

  /** Sends a signal, which does not queue behind other segments. */
  #signal(kind: Signal, from: Socket, arrive: (sentAt: Micros, address: number) => void): void {
    const { outgoing } = from;
    const { link } = outgoing;
    const sentAt = this.#queue.now;
    const address = link.address(kind, sentAt);
    const onArrival = (): void => {
      if (link.isHeld) link.keep({ onReleased: () => this.#queue.schedule(this.#queue.now, onArrival) });
      else if (!outgoing.isSevered) arrive(sentAt, address);
    };
    this.#queue.scheduleWork(from.work, link, micros(sentAt + link.latency(sentAt, address)), onArrival);
  }

  #end(socket: Socket): void {
    this.#cancelDeadline(socket);
    socket.state = 'closed';
    socket.outgoing.clear();
  }

  #cancelDeadline(socket: Socket): void {
    if (socket.deadline !== undefined) this.#queue.cancel(socket.deadline);
    socket.deadline = undefined;
  }

  /** In Java a write blocks while the socket buffers are full. The writer learns of free space one latency later. */
  #onRead(reader: Socket): void {
    const writer = reader.peer;
    if (writer.isFlushing && !writer.isWritableDue && !isFull(writer)) this.#updateWindow(reader, writer);
  }

  #updateWindow(reader: Socket, writer: Socket): void {
    writer.isWritableDue = true;
    this.#signal('windowUpdate', reader, () => this.#onRoom(writer));
  }

  /** A learner doesn't flush each packet, so it's told when it has filled the buffers. */
  readonly #onFull = (writer: Socket): void => {
    if (writer.state !== 'open' || writer.isReleased || writer.isBlocked || !isFull(writer)) return;
    writer.isBlocked = writer.isFlushing = true;
    this.#record(writer, { type: 'socketFull', to: partyOf(writer.peer) });
    this.#deliver(writer, 'full');
  };

  readonly #onRoom = (writer: Socket): void => {
    writer.isWritableDue = false;
    // If more was sent in the meantime, a later read answers the flush.
    if (writer.state !== 'open' || isFull(writer)) return;
    if (writer.isBlocked && !writer.isReleased)
      this.#record(writer, { type: 'socketDrained', to: partyOf(writer.peer) });
    writer.isBlocked = writer.isFlushing = false;
    this.#deliver(writer, 'writable');
  };

  // -------------------------------------------------------------------------------------------- calls to processes

  /** Calls to a paused process wait until it resumes, and are then made in order, each in an event of its own. */
  #deliver(socket: Socket, upcall: Upcall): void {
    const { machine } = socket;
    if (!machine.isPaused && machine.inbox.size === 0) return this.#hand(socket, upcall);
    machine.inbox.push({ socket, upcall });
    if (upcall === 'accepted') machine.backlog.add(socket);
  }

  /** The process died before it could take these calls. */
  dropAll(machine: Machine): void {
    for (const { upcall } of machine.inbox) this.#drop(upcall);
    machine.inbox.clear();
    machine.backlog.clear();
  }

  #drop(upcall: Upcall): void {
    if (typeof upcall !== 'string') this.#messages.report('lost', upcall);
  }

  resume(machine: Machine): void {
    if (!machine.isPaused) return;
    machine.isPaused = false;
    this.#drainLater(machine);
  }

  #drainLater(machine: Machine): void {
    if (machine.inbox.size > 0) this.#queue.schedule(this.#queue.now, () => this.#drain(machine));
  }

  /** Makes one call. Since this was scheduled, the process may have been paused again or have died. */
  #drain(machine: Machine): void {
    if (machine.isPaused) return;
    const next = machine.inbox.shift();
    if (next?.upcall === 'accepted') machine.backlog.delete(next.socket);
    if (next !== undefined) this.#hand(next.socket, next.upcall);
    this.#drainLater(machine);
  }

  /** The trace shows a packet only when a thread reads it. Until then it waits in its socket. */
  #hand(socket: Socket, upcall: Upcall): void {
    const { threads } = socket.machine.endpoint;
    if (threads === undefined) this.#call(socket, upcall);
    else this.#callOnThread(threads, socket, upcall);
  }

  #callOnThread(threads: SocketThreads, socket: Socket, upcall: Upcall): void {
    // A real server closes a client's connection at the first reply that fails, whatever is still unread.
    socket.wasReset ||= upcall === 'reset' && socket.channel === 'client';
    threads.read(socket, upcall, () =>
      socket.wasReset && typeof upcall !== 'string' ? this.#drop(upcall) : this.#call(socket, upcall),
    );
  }

  #call(socket: Socket, upcall: Upcall): void {
    if (socket.isReleased) return this.#drop(upcall);
    if (typeof upcall !== 'string') return this.#callPacket(socket, upcall);
    const { endpoint } = socket.machine;
    const { channel } = socket;
    if (channel === 'stream') return endpoint.streams?.onUpcall(socket, upcall);
    switch (upcall) {
      case 'partOfPacket':
        this.#onRead(socket);
        this.recordDetail(socket, 'partRead');
        return endpoint.onPartOfPacket?.(socket.id);
      case 'accepted':
        this.#recordOpened(socket, channel);
        return endpoint.onAccept?.(socket.id, channel, socket.peer.localAddress);
      case 'connected':
        this.#recordOpened(socket, channel);
        return endpoint.onConnected(socket.id);
      case 'full':
        return endpoint.onFull?.(socket.id);
      case 'writable':
        return endpoint.onWritable?.(socket.id);
      case 'refused':
      case 'timedOut':
      case 'unresolved':
      case 'oldAddress':
        return this.#callConnectFailed(socket, channel, upcall);
      case 'closed':
      case 'reset':
        return this.#callClosed(socket, upcall);
    }
  }

  #callPacket(socket: Socket, message: Message): void {
    const { packet } = message;
    this.delivered++;
    socket.peer.outgoing.unread--;
    socket.peer.outgoing.unreadBytes -= bufferedBytes(socket, packet);
    this.#onRead(socket);
    this.#messages.report('delivered', message);
    if (packet.type === 'stream') return socket.machine.endpoint.streams?.onPacket(socket, packet);
    this.#record(socket, {
      type: 'delivered',
      from: partyOf(socket.peer),
      connection: socket.number,
      packet,
    });
    socket.machine.endpoint.onPacket?.(socket.id, packet);
  }

  #callConnectFailed(socket: Socket, channel: Channel, upcall: ConnectFailure): void {
    const reason = upcall === 'timedOut' ? 'timeout' : upcall;
    this.#record(socket, { type: 'connectFailed', address: socket.address, reason });
    this.#trace.details?.onDetail(this.#queue.now, partyOf(socket), { type: 'dialFailed', channel });
    socket.release();
    socket.machine.endpoint.onConnectFailed(socket.id, upcall);
  }

  #callClosed(socket: Socket, upcall: 'closed' | 'reset'): void {
    this.#record(socket, { type: 'disconnected', from: partyOf(socket.peer), reset: upcall === 'reset' });
    this.recordDetail(socket, 'lost');
    socket.release();
    socket.machine.endpoint.onClosed?.(socket.id, upcall);
  }

  #recordOpened(socket: Socket, channel: Channel): void {
    const { number: connection } = socket;
    const peer = partyOf(socket.peer);
    this.#record(socket, { type: 'connected', to: peer });
    this.#trace.details?.onDetail(this.#queue.now, partyOf(socket), {
      type: 'opened',
      peer,
      address: socket.peer.localAddress,
      connection,
      channel,
    });
  }

  /** The process has decided to send the packet. Its thread may write it later. */
  recordSent(socket: Socket, packet: AnyPacket): void {
    if (packet.type !== 'stream')
      this.#trace.details?.onDetail(this.#queue.now, partyOf(socket), {
        type: 'sent',
        connection: socket.number,
        packet,
      });
  }

  recordDialled(socket: Socket): void {
    const { address, channel } = socket;
    this.#trace.details?.onDetail(this.#queue.now, partyOf(socket), { type: 'dialled', address });
    if (channel === 'client' && this.#trace.hasExtraSlots && isClient(partyOf(socket)))
      this.#record(socket, { type: 'dialling', address });
  }

  recordDetail(socket: Socket, type: 'partRead' | 'closed' | 'lost'): void {
    if (socket.channel === 'stream') return;
    this.#trace.details?.onDetail(this.#queue.now, partyOf(socket), { type, connection: socket.number });
  }

  #record(socket: Socket, event: EnvironmentEvent): void {
    this.#trace.record(this.#queue.now, partyOf(socket), event);
  }
}

const partyOf = (socket: Socket): number => socket.machine.party;
