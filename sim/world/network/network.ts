import { assert, AssertionFailure } from '../../../protocol/assert.ts';
import type { Channel, ResolvedAddress } from '../../../protocol/host.ts';
import type { ConnectionId } from '../../../protocol/ids.ts';
import type { EventQueue } from '../../kernel/event-queue.ts';
import type { Random } from '../../kernel/random.ts';
import { fromMs, micros } from '../../kernel/time.ts';
import type { Port } from '../../model/plan/fault-plan.ts';
import type { DnsPlan, NetworkPlan } from '../../model/plan/environment-plan.ts';
import { type Party, processOf } from '../../model/trace/party.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { Dns, type Ip } from './dns.ts';
import { type AnyChannel, type Endpoint, Machine, type Output, type SocketThreads } from './machine.ts';
import type { Link, LinkContext } from './link.ts';
import { Links } from './links.ts';
import { type Message, MessageReporter, type MessageSink } from './messages.ts';
import { type DialBlock, Ports } from './ports.ts';
import { SegmentQueue } from './segment-queue.ts';
import { isMessage } from './segments.ts';
import { Socket } from './socket.ts';
import { Transport } from './transport.ts';
import type { AnyPacket } from '../../model/trace/packet-kinds.ts';

/** How long a failed lookup takes. It is not 0, so that time passes for a client that retries without a pause. */
const FAILED_LOOKUP = fromMs(1);
/** How long after the end of its process the kubelet removes the network of a deleted pod. This is an assumption. */
const POD_TEARDOWN = fromMs(1000);

/**
 * The network: links between machines, one for each direction, and the connections that use them. It behaves like
 * TCP: packets of a connection arrive in order and none is lost until the connection breaks. Endpoints are called
 * back only from the event queue.
 */
export class Network {
  readonly dns: Dns | undefined;
  readonly links: Links;
  readonly #queue: EventQueue;
  readonly #linkContext: LinkContext;
  readonly #ports = new Ports();
  readonly #messages: MessageReporter;
  #connections = 0;
  readonly #transport: Transport;
  readonly #machines = new Map<Party, Machine>();
  /** The machines of all session slots of each process; see `slotParty`. */
  readonly #slots = new Map<Party, Machine[]>();

  constructor(init: {
    queue: EventQueue;
    random: Random;
    trace: Trace;
    plan: NetworkPlan;
    dns?: DnsPlan | undefined;
    messages?: MessageSink | undefined;
    sites?: LinkContext['sites'];
    snapCosts?: LinkContext['snapCosts'];
  }) {
    this.#queue = init.queue;
    const { queue, random, trace, sites, snapCosts } = init;
    this.dns = init.dns && new Dns(init.dns, queue, this.#ports);
    const draws = random.key('network');
    this.#linkContext = {
      queue,
      plan: init.plan,
      draws,
      distances: random.fixedKey('network'),
      sites,
      snapCosts,
      obstructions: { changes: 0 },
    };
    this.links = new Links(this.#linkContext);
    this.#messages = new MessageReporter(queue, init.messages);
    this.#transport = new Transport({ queue, trace, ports: this.#ports, messages: this.#messages });
  }

  /** The number of packets that endpoints have received. */
  get delivered(): number {
    return this.#transport.delivered;
  }

  /**
   * The machine at the other end of a connection, if packets now get through in both directions. Undefined if a fault
   * holds them back, if a lost segment has to be sent again first, or if the other process has ended the connection.
   */
  reachedThrough(endpoint: Endpoint, connection: ConnectionId): Party | undefined {
    const socket = this.socketOf(endpoint, connection);
    if (socket?.isFlowing !== true || !socket.peer.isFlowing) return undefined;
    return socket.peer.machine.party;
  }

  waitsAtOldAddress(endpoint: Endpoint, channel: Channel): boolean {
    const sockets = this.dns === undefined ? [] : [...this.#machineOf(endpoint).sockets.values()];
    return sockets.some((socket) => socket.isToOldAddress && socket.channel === channel);
  }

  /** Grows whenever a process tries to connect to this kind of port on any server. */
  attemptsAt(port: Port): number {
    return this.#ports.attempts[port];
  }

  hasStreams(party: Party): boolean {
    return this.#machines.get(party)?.endpoint.streams !== undefined;
  }

  /** Grows whenever somebody tries to connect to an open port of this Java process. */
  streamAttemptsAt(party: Party): number {
    return this.#machine(party).streamAttempts;
  }

  /** Whether a fault refuses or drops new connections to this port. */
  isBlocked(party: Party, port: Channel): boolean {
    return this.#ports.isBlocked(this.#machine(party), port);
  }

  /** Whether an attempt to connect gets a reset. If the machine has no power, nothing answers. */
  refuses(address: string, channel: Channel): boolean {
    return this.#ports.refuses(address, channel);
  }

  /** The messages on their way, oldest first, except those of connections that both processes have given up. */
  get messages(): readonly Message[] {
    const sockets = [...this.#machines.values()].flatMap((machine) => [...machine.sockets.values()]);
    const queues = new Set(sockets.flatMap(({ outgoing, peer }) => [outgoing, peer.outgoing]));
    const inFlight = [...queues].flatMap(({ contents }) => contents.filter(isMessage));
    const unread = [...this.#machines.values()].flatMap(({ inbox }) =>
      [...inbox].flatMap(({ upcall }) => (typeof upcall === 'string' ? [] : [upcall])),
    );
    return [...inFlight, ...unread].sort((a, b) => a.id - b.id);
  }

  /** Adds a machine. `addresses`, on which it will listen, are needed if several machines share a host name. */
  attach(endpoint: Endpoint, addresses: readonly string[] = []): void {
    assert(!this.#machines.has(endpoint.party), `party ${endpoint.party} is attached already`);
    const machine = new Machine(endpoint);
    this.#machines.set(endpoint.party, machine);
    this.#slots.getOrInsertComputed(processOf(endpoint.party), () => []).push(machine);
    this.#ports.attach(machine, addresses);
  }

  // -------------------------------------------------------------------------------------------- endpoints

  /** Looks up the host of `address`. Undefined if the address always leads to its machine, as without `dns`. */
  lookUp(endpoint: Endpoint, address: string, isJvm: boolean): Ip | undefined {
    return this.dns?.lookUp(this.#machineOf(endpoint), address, isJvm);
  }

  /** Looks up one name that stands for all these servers. If the run has no `dns`, all of them are returned. */
  lookUpAll(endpoint: Endpoint, servers: readonly string[], isJvm: boolean): readonly ResolvedAddress[] {
    const found = this.dns?.lookUpAll(this.#machineOf(endpoint), servers, isJvm);
    return found ?? servers.map((address) => ({ address, ip: undefined }));
  }

  /** Opens a port. Each connection to `address` is reported by onAccept. */
  listen(endpoint: Endpoint, address: string, channel: AnyChannel): void {
    this.#ports.open(this.#machineOf(endpoint), address, channel);
  }

  /** Closes a port. Accepted connections stay open; connections that are still being opened are refused. */
  unlisten(endpoint: Endpoint, address: string): void {
    this.#ports.close(this.#machineOf(endpoint), address);
  }

  /**
   * Opens a connection. onConnected follows after a round trip. onConnectFailed follows instead after a round
   * trip if the port is closed, and after `timeoutMs` if there is no answer. `ip`: what the process has looked up.
   */
  connect(
    endpoint: Endpoint,
    connection: ConnectionId,
    address: string,
    channel: Channel,
    timeoutMs: number,
    ip?: Ip,
  ): void {
    const machine = this.#machineOf(endpoint);
    assert(!machine.sockets.has(connection), () => `connection ${connection} exists already`);
    const target = this.#ports.ownerOf(address);
    const dialling = new Socket(++this.#connections, machine, channel, address, 'connecting');
    this.#join(dialling, connection, target);
    this.#transport.recordDialled(dialling);
    dialling.isToOldAddress = typeof ip === 'number' && ip !== target.boots;
    if (ip === 'unresolved') this.#transport.failAfter(dialling, FAILED_LOOKUP, 'unresolved');
    else if (dialling.isToOldAddress) this.#transport.failAfter(dialling, fromMs(timeoutMs), 'oldAddress');
    else this.#transport.dial(dialling, fromMs(timeoutMs));
  }

  /** Fails a client's attempt to connect before it leaves the machine. `near` is any server behind the address. */
  failToConnect(
    endpoint: Endpoint,
    connection: ConnectionId,
    { address, near }: { address: string; near: string },
    failure: 'unresolved' | 'refused',
  ): void {
    const dialling = new Socket(
      ++this.#connections,
      this.#machineOf(endpoint),
      'client',
      address,
      'connecting',
    );
    this.#join(dialling, connection, this.#ports.ownerOf(near));
    this.#transport.recordDialled(dialling);
    this.#transport.failAfter(dialling, FAILED_LOOKUP, failure);
  }

  /** Like `connect`, for a stream to any port of a process. Does nothing if the run has no such process. */
  connectStream(
    endpoint: Endpoint,
    connection: ConnectionId,
    { to, address, localAddress }: { to: Party; address: string; localAddress: string },
    timeoutMs: number,
  ): void {
    const machine = this.#machineOf(endpoint);
    const target = this.#machines.get(to);
    if (target === undefined) return;
    const dialling = new Socket(++this.#connections, machine, 'stream', address, 'connecting', localAddress);
    this.#join(dialling, connection, target);
    this.#transport.dial(dialling, fromMs(timeoutMs));
  }

  #join(dialling: Socket, connection: ConnectionId, target: Machine): void {
    const accepting = new Socket(dialling.number, target, dialling.channel, dialling.address, 'listening');
    dialling.join(accepting, this.#segmentQueue(dialling, accepting));
    accepting.join(dialling, this.#segmentQueue(accepting, dialling));
    dialling.register(connection);
  }

  /** Undefined once the process has closed the connection, or has been told that the connection has ended. */
  socketOf(endpoint: Endpoint, connection: ConnectionId): Socket | undefined {
    return this.#machineOf(endpoint).sockets.get(connection);
  }

  /** Does nothing if the connection is closed. */
  send(endpoint: Endpoint, connection: ConnectionId, packet: AnyPacket): void {
    const socket = this.socketOf(endpoint, connection);
    if (socket === undefined) return;
    this.#transport.recordSent(socket, packet);
    this.#output(socket, packet);
  }

  /** onWritable follows once the peer has read enough of what was sent. Does nothing if the connection is closed. */
  flush(endpoint: Endpoint, connection: ConnectionId): void {
    const socket = this.socketOf(endpoint, connection);
    if (socket !== undefined) this.#output(socket, 'flush');
  }

  /** No callback follows at this end. The peer still receives what was sent before, and then onClosed. */
  close(endpoint: Endpoint, connection: ConnectionId): void {
    const socket = this.socketOf(endpoint, connection);
    if (socket === undefined) return;
    this.#transport.recordDetail(socket, 'closed');
    socket.release();
    this.#output(socket, 'close');
  }

  #output(socket: Socket, output: Output): void {
    const { threads } = socket.machine.endpoint;
    if (threads === undefined) this.#write(socket, output);
    else this.#writeOnThread(threads, socket, output);
  }

  #writeOnThread(threads: SocketThreads, socket: Socket, output: Output): void {
    threads.write(socket, output, () => {
      if (!socket.isForgotten) this.#write(socket, output);
    });
  }

  #write(socket: Socket, output: Output): void {
    if (output === 'flush') this.#transport.flush(socket);
    else if (output === 'close') this.#transport.close(socket);
    else this.#transport.send(socket, output);
  }

  // -------------------------------------------------------------------------------------------- processes

  /**
   * The process died. Its ports and connections are closed and it gets no more callbacks. With `powerLost`, the
   * whole machine died: what is in flight from it still arrives, but its peers are not told, and connection
   * attempts time out.
   */
  down(endpoint: Endpoint, powerLost: boolean): void {
    const machine = this.#machineOf(endpoint);
    this.dns?.onDown(machine, powerLost);
    this.#ports.closeAll(machine);
    for (const socket of machine.sockets.values()) {
      socket.release();
      if (powerLost) this.#transport.forget(socket);
      else this.#transport.close(socket);
    }
    this.#transport.dropAll(machine);
    machine.isPaused = false;
    if (powerLost) this.#shutDown(machine);
  }

  /** Deletes a pod. Its kernel closes and refuses connections until POD_TEARDOWN has passed or the next pod starts. */
  deletePod(endpoint: Endpoint): void {
    const machine = this.#machineOf(endpoint);
    machine.isDeleted = true;
    this.#queue.schedule(micros(this.#queue.now + POD_TEARDOWN), () => this.#tearDown(machine));
  }

  #tearDown(machine: Machine): void {
    if (machine.isDeleted) this.down(machine.endpoint, true);
    machine.isDeleted = false;
  }

  /** The machine is running again. It answers segments of old connections with a reset. */
  up(endpoint: Endpoint): void {
    const machine = this.#machineOf(endpoint);
    this.#tearDown(machine);
    machine.isDown = false;
    this.dns?.onUp(machine);
  }

  /** The process is stopped. Its kernel still accepts connections and buffers what arrives. */
  pause(endpoint: Endpoint): void {
    this.#machineOf(endpoint).isPaused = true;
  }

  /** The process continues. What arrived in the meantime is delivered in order, each in an event of its own. */
  resume(endpoint: Endpoint): void {
    this.#transport.resume(this.#machineOf(endpoint));
  }

  // -------------------------------------------------------------------------------------------- faults

  /** One direction between two machines, which faults cut, hold and change. */
  link(from: Party, to: Party): Link {
    return this.links.get(from, to);
  }

  /** Grows whenever `isOpenBetween` may have changed for any two machines. */
  get linkChanges(): number {
    return this.#linkContext.obstructions.changes;
  }

  /** Whether faults let packets pass in both directions. */
  isOpenBetween(a: Party, b: Party): boolean {
    return this.link(a, b).isOpen && this.link(b, a).isOpen;
  }

  /**
   * Breaks every connection between the two machines. An end that is notified loses what it has in flight. With
   * `first`, only `a` is notified; `b` gets a reset in answer to the next segment that arrives from it.
   */
  resetConnections(a: Party, b: Party, notified: 'both' | 'first' = 'both'): void {
    for (const socket of this.#socketsBetween(a, b)) this.#transport.reset(socket, notified);
  }

  /** Whether the two have a connection, or are opening one. */
  areConnected(a: Party, b: Party): boolean {
    return this.#socketsBetween(a, b).length > 0;
  }

  /**
   * A device between the two machines, such as a firewall, loses track of their open connections and drops all segments
   * of them. Neither end is notified; each retransmits until it gives up. New connections work. Returns a function that
   * ends the fault: the device then answers with resets, so both ends of each connection learn that it is over.
   */
  sever(a: Party, b: Party): () => void {
    const sockets = this.#socketsBetween(a, b).filter((socket) => !socket.isBeingOpened);
    for (const socket of sockets) socket.sever();
    return () => {
      for (const socket of sockets) this.#transport.reset(socket, 'both');
    };
  }

  /**
   * Until the returned function is called, new connections to this port are refused with a reset, or their segments
   * are dropped (and sent again after 1, 2, 4 … seconds). Open connections are not affected. A connection that is
   * being opened can still lose its final ACK to a drop.
   */
  blockDials(party: Party, port: Port, answer: DialBlock['answer']): () => void {
    const { blocks } = this.#machine(party);
    const block = { port, answer };
    blocks.add(block);
    return () => void blocks.delete(block);
  }

  /** The sockets of `a` that lead to `b`, including those that `a` has closed without `b` knowing it yet. */
  #socketsBetween(a: Party, b: Party): readonly Socket[] {
    const closed = this.#socketsOn(b, a).filter((socket) => socket.peer.isReleased);
    return [...this.#socketsOn(a, b), ...closed.map((socket) => socket.peer)];
  }

  /** The sockets that send over a link, by session slot and then oldest first. */
  #socketsOn(from: Party, to: Party): readonly Socket[] {
    const sockets = [...this.link(from, to).sockets];
    return (this.#slots.get(from) ?? []).flatMap((slot) => sockets.filter(({ machine }) => machine === slot));
  }

  #shutDown(machine: Machine): void {
    machine.isDown = true;
    machine.boots++;
  }

  #segmentQueue(from: Socket, to: Socket): SegmentQueue {
    const link = this.link(processOf(from.machine.party), processOf(to.machine.party));
    return new SegmentQueue(this.#queue, link, this.#messages, from, () => this.#transport.onArrival(from));
  }

  #machineOf(endpoint: Endpoint): Machine {
    return this.#machine(endpoint.party);
  }

  #machine(party: Party): Machine {
    const machine = this.#machines.get(party);
    if (machine === undefined) throw new AssertionFailure(`party ${party} on the network is missing`);
    return machine;
  }
}
