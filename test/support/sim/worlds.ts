import type { Txn } from '../../../protocol/database/txn.ts';
import type { Channel, DiskWrite } from '../../../protocol/host.ts';
import { type ConnectionId, NO_SESSION, connectionId, sid } from '../../../protocol/ids.ts';
import type { Packet } from '../../../protocol/packets.ts';
import type { Snapshot } from '../../../protocol/storage/snapshot.ts';
import type { Zxid } from '../../../protocol/zxid.ts';
import type { DiskClient } from '../../../sim/world/disk/device.ts';
import { Disk } from '../../../sim/world/disk/disk.ts';
import { EventQueue } from '../../../sim/kernel/event-queue.ts';
import { Random } from '../../../sim/kernel/random.ts';
import { fromMs, toMs } from '../../../sim/kernel/time.ts';
import type { Endpoint } from '../../../sim/world/network/machine.ts';
import type { MessageSink } from '../../../sim/world/network/messages.ts';
import { Network } from '../../../sim/world/network/network.ts';
import { PERFECT_NETWORK } from '../../../sim/model/plan/plan-defaults.ts';
import type { NetworkPlan } from '../../../sim/model/plan/environment-plan.ts';
import type { Party } from '../../../sim/model/trace/party.ts';
import { Trace } from '../../../sim/model/trace/trace.ts';
import { TraceRecorder } from './trace-records.ts';

/** Virtual time and a trace, for tests of one part of the simulated environment. */
class World {
  readonly queue = new EventQueue();
  readonly trace = new Trace();
  readonly recorder = new TraceRecorder();

  constructor() {
    this.trace.addSink(this.recorder);
  }

  get nowMs(): number {
    return toMs(this.queue.now);
  }

  /** Runs until this virtual time. */
  run(untilMs: number): void {
    this.queue.schedule(fromMs(untilMs), () => undefined);
    while (this.queue.nextAt !== undefined && this.queue.nextAt <= fromMs(untilMs)) this.queue.runNext();
  }

  runAll(): void {
    while (this.queue.runNext());
  }
}

// ------------------------------------------------------------------------------------------------ network

/** An endpoint that accepts everything and notes each callback as `<ms> <callback>`. */
export class NotingEndpoint implements Endpoint {
  readonly party: Party;
  readonly host: string;
  notes: string[] = [];
  /** The connection that it accepted last. */
  accepted: ConnectionId = connectionId(0);
  readonly #queue: EventQueue;

  constructor(party: Party, queue: EventQueue) {
    this.party = party;
    this.host = `host${party}`;
    this.#queue = queue;
  }

  get address(): string {
    return `${this.host}:1`;
  }

  /** The numbers of the packets that it has received, in order. */
  get got(): number[] {
    return this.notes.flatMap((note) => /packet (\d+)/.exec(note)?.[1] ?? []).map(Number);
  }

  onAccept(connection: ConnectionId, channel: Channel): void {
    this.accepted = connection;
    this.#note(`accept ${connection} ${channel}`);
  }
  onConnected(connection: ConnectionId): void {
    this.#note(`connected ${connection}`);
  }
  onConnectFailed(connection: ConnectionId): void {
    this.#note(`failed ${connection}`);
  }
  onPacket(_connection: ConnectionId, packet: Packet): void {
    this.#note(`packet ${packet.type === 'COMMIT' ? packet.zxid : packet.type}`);
  }
  onPartOfPacket(): void {
    this.#note('part');
  }
  onWritable(connection: ConnectionId): void {
    this.#note(`writable ${connection}`);
  }
  onClosed(connection: ConnectionId): void {
    this.#note(`closed ${connection}`);
  }

  #note(what: string): void {
    this.notes.push(`${toMs(this.#queue.now)} ${what}`);
  }
}

export const QUIET_NETWORK: NetworkPlan = {
  ...PERFECT_NETWORK,
  latency: { kind: 'constant', ms: 1 },
};

export const commit = (n: number): Packet => ({ type: 'COMMIT', zxid: n as Zxid });

/** A network with the endpoints 1, 2, …. */
export class NetworkWorld extends World {
  readonly network: Network;
  readonly endpoints: readonly NotingEndpoint[];

  constructor(servers = 2, plan: NetworkPlan = QUIET_NETWORK, seed = 'test', messages?: MessageSink) {
    super();
    const { queue, trace } = this;
    this.network = new Network({ queue, random: new Random(seed), trace, plan, messages });
    this.endpoints = Array.from({ length: servers }, (_, i) => new NotingEndpoint(i + 1, queue));
    for (const endpoint of this.endpoints) {
      this.network.attach(endpoint);
      this.network.listen(endpoint, endpoint.address, 'quorum');
    }
  }

  endpoint(party: Party): NotingEndpoint {
    const endpoint = this.endpoints[party - 1];
    if (endpoint === undefined) throw new Error(`no endpoint ${party}`);
    return endpoint;
  }

  dial(from: Party, to: Party, id = 1, timeoutMs = 5000): ConnectionId {
    return this.dialAddress(from, this.endpoint(to).address, id, 'quorum', timeoutMs);
  }

  dialAddress(from: Party, address: string, id: number, channel: Channel, timeoutMs = 5000): ConnectionId {
    const connection = connectionId(id);
    this.network.connect(this.endpoint(from), connection, address, channel, timeoutMs);
    return connection;
  }

  /** Opens a connection and clears all notes. */
  open(from: Party, to: Party, id = 1): ConnectionId {
    const connection = this.dial(from, to, id);
    this.run(this.nowMs + 100);
    for (const endpoint of this.endpoints) endpoint.notes = [];
    return connection;
  }

  /** Like `open`, but returns the accepting end, which is the leader's. */
  accept(at: Party, from: Party): ConnectionId {
    this.open(from, at);
    return connectionId(-1);
  }

  send(from: Party, connection: ConnectionId, ...counters: number[]): void {
    for (const n of counters) this.network.send(this.endpoint(from), connection, commit(n));
  }
}

// ------------------------------------------------------------------------------------------------ disk

export const zxid = (n: number): Zxid => n as Zxid;
export const txn = (n: number): Txn => ({
  zxid: zxid(n),
  sessionId: NO_SESSION,
  cxid: 0,
  time: 0,
  body: { type: 'createSession', timeOut: n },
});
export const snapshot = (n: number, timeOut = 0): Snapshot => ({
  zxid: zxid(n),
  sessions: new Map([[NO_SESSION, timeOut]]),
  nodes: [],
});

/** A disk whose fsync takes 10 ms, and notes of its callbacks. */
export class DiskWorld extends World implements DiskClient {
  readonly disk: Disk;
  readonly notes: string[] = [];

  constructor(
    seed = 'test',
    plan: { fsyncMs?: number; throughput?: number; forceSync?: boolean; halfWrittenFiles?: boolean } = {},
  ) {
    super();
    const { queue, trace } = this;
    this.disk = new Disk({
      queue,
      random: new Random(seed),
      trace,
      sid: sid(3),
      plan: {
        fsync: { kind: 'constant', ms: plan.fsyncMs ?? 10 },
        throughput: plan.throughput,
        halfWrittenFiles: plan.halfWrittenFiles,
      },
      forceSync: plan.forceSync ?? true,
      client: this,
    });
  }

  /** Notes the type of the write, or the file that the trace names. */
  onWritten(write: DiskWrite): void {
    const event = this.recorder.records.at(-1)?.event;
    if (event?.type === 'epochWritten') this.#note(event.file);
    else if (event?.type === 'snapshotWritten') this.#note(`snapshot ${event.zxid}`);
    else this.#note(write);
  }
  onWriteFailed(write: DiskWrite): void {
    this.#note(`no ${write}`);
  }

  append(...counters: number[]): void {
    for (const n of counters) this.disk.appendTxn(txn(n));
  }

  /** Writes and flushes one log file for each list. */
  fill(...files: readonly (readonly number[])[]): void {
    for (const file of files) {
      this.disk.rollLog();
      this.append(...file);
    }
    this.disk.flushLog();
    this.runAll();
    this.notes.length = 0;
  }

  /** The log that a restart would find, file by file. */
  get logs(): number[][] {
    return this.disk.durableState().logs.map((log) => log.records.map((record) => record.zxid));
  }

  get snapshots(): number[] {
    return this.disk.durableState().snapshots.map((one) => one.zxid);
  }

  #note(what: string): void {
    this.notes.push(`${toMs(this.queue.now)} ${what}`);
  }
}
