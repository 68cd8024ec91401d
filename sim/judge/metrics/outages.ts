import type { PacketType } from '../../../protocol/packets.ts';
import { groupBy } from '../../kernel/groups.ts';
import { sum } from '../../kernel/numbers.ts';
import { fromMs, type Micros, toMs, micros } from '../../kernel/time.ts';
import type { RequestKind } from '../../model/plan/plan.ts';
import type { Client } from '../../world/process/processes.ts';
import { clientIndex, isClient, type Party } from '../../model/trace/party.ts';
import type { TraceEvent, TraceEventType, TraceSink } from '../../model/trace/trace-events.ts';
import type { Obstacle, Outage, Limit } from '../../model/trace/result.ts';
import { CLIENT_PACKETS, ClientLimits } from './client-limits.ts';
import {
  type Interruption,
  interruptionsOf,
  MIN_ADJOINING,
  MIN_OUTAGE,
  Obstacles,
  outsideOf,
  type Part,
} from './obstacles.ts';
import { type ClientService, type ObservedCluster, ServiceState } from './service-state.ts';
import { SplitBrains } from './split-brains.ts';
import { TROUBLE_EVENTS, Troubles } from './troubles.ts';
import { UnansweredRequests, REQUEST_EVENTS } from './unanswered-requests.ts';
import { mayWrite } from '../../model/plan/steps.ts';

/** The state is sampled after each of these events, because they can begin or end an outage. */
const CHANGES: ReadonlySet<TraceEventType> = new Set<TraceEventType>([
  ...(['state', 'serving', 'servingReadOnly', 'stoppedServing', 'started', 'crashed', 'exited'] as const),
  ...(['paused', 'resumed', 'fault', 'faultEnded', 'keeperState', 'loadingData', 'dataLoaded'] as const),
  ...(['socketFull', 'socketDrained'] as const),
]);

/** The state is also sampled at this interval, because links and connections can change without an event. */
const SAMPLE_INTERVAL: Micros = fromMs(50);

/**
 * With more clients than this, an event of a client makes Zabsim sample only that client. Otherwise the cost would grow
 * with the square of their number. Changes for the other clients are then noticed at the next periodic sample.
 */
const CROWD = 100;

/** For each further group of this many clients, the time between samples of all clients grows, to limit the cost. */
const CLIENTS_PER_INTERVAL = 400;
const LONGEST_INTERVAL: Micros = fromMs(500);

/** Only a fault keeps all clients from servers that serve. */
const OUT_OF_REACH: readonly Obstacle[] = ['network', 'refused'];

const KINDS = ['writes', 'reads'] as const;

/** Selects the outages of a client, or else of the ensemble. `requests` is `writes` by default. */
interface Whose {
  readonly client: string | undefined;
  readonly requests?: RequestKind | undefined;
}

/**
 * Records the periods in which a client could not have been served, and those in which nobody could: the outages of the
 * ensemble. The same rules hold for reads and for writes. It does not matter whether any request was sent. But requests
 * that were sent and got no reply show an outage, whatever the servers could do.
 */
export class Outages implements TraceSink {
  /** Found in the same samples. It goes on after the fault phase, when a restarted server may begin a split brain. */
  readonly splitBrains = new SplitBrains();
  readonly #cluster: ObservedCluster;
  readonly #state: ServiceState;
  readonly #troubles: Troubles;
  readonly #limits: readonly ClientLimits[];
  readonly #indexes: ReadonlyMap<string | undefined, number>;
  readonly #unanswered: Readonly<Record<RequestKind, UnansweredRequests>>;
  readonly #ensemble = { writes: new Obstacles(), reads: new Obstacles() };
  readonly #clients: readonly { readonly writes: Obstacles; readonly reads: Obstacles }[];
  /** The last sample of each client. */
  readonly #services: (ClientService | undefined)[] = [];
  /** How many of these samples have service, and how many only lack a connection. */
  readonly #counts = { writes: { served: 0, connecting: 0 }, reads: { served: 0, connecting: 0 } };
  /** The indexes of the clients that need a new sample of their own, for example after an event (see `CROWD`). */
  readonly #changed = new Set<number>();
  /** Each entry says how long an fsync took on the disks of a quorum, from its time until the next entry. */
  readonly #fsyncs: { readonly from: Micros; readonly ms: number }[] = [];
  readonly #clientsInterval: Micros;
  /** The time of the next sample of the servers, and the earliest time of the next sample of all clients. */
  #sampleAt = micros(0);
  #clientsAt = micros(0);
  #endedAt: Micros | undefined;

  constructor(cluster: ObservedCluster) {
    this.#cluster = cluster;
    this.#state = new ServiceState(cluster);
    this.#troubles = new Troubles(cluster);
    this.#limits = cluster.plan.clients.map((client) => new ClientLimits(cluster, client));
    this.#clients = cluster.processes.clients.map(() => ({
      writes: new Obstacles(this.#ensemble.writes),
      reads: new Obstacles(this.#ensemble.reads),
    }));
    this.#indexes = new Map(cluster.plan.clients.map(({ name }, index) => [name, index]));
    this.#unanswered = { writes: this.#unansweredOf('writes'), reads: this.#unansweredOf('reads') };
    const intervals = Math.ceil(this.#clients.length / CLIENTS_PER_INTERVAL);
    this.#clientsInterval = micros(Math.min((intervals - 1) * SAMPLE_INTERVAL, LONGEST_INTERVAL));
  }

  #unansweredOf(kind: RequestKind): UnansweredRequests {
    return new UnansweredRequests(kind, this.#clients.length, (index, invokedAt, at) => {
      for (const one of [this.#ensemble, this.#clients[index]])
        if (one?.[kind].onServed(invokedAt, at) === true) this.#changed.add(index);
    });
  }

  reads(type: TraceEventType, packet?: PacketType): boolean {
    return (
      CHANGES.has(type) ||
      REQUEST_EVENTS.includes(type) ||
      type === 'settlingBegan' ||
      type === 'established' ||
      TROUBLE_EVENTS.some((one) => one === type) ||
      (type === 'delivered' && (packet === undefined || CLIENT_PACKETS.includes(packet)))
    );
  }

  onEvent(at: Micros, party: Party, event: TraceEvent): void {
    const { type } = event;
    if (this.#endedAt === undefined && type !== 'delivered')
      for (const kind of KINDS) this.#unanswered[kind].onEvent(at, party, event);
    if (REQUEST_EVENTS.includes(type)) return;
    const client = type === 'delivered' && !isClient(party) ? event.from : party;
    if (isClient(client)) this.#updateLimits(at, clientIndex(client), party, event);
    if (type === 'delivered') return;
    this.#troubles.onEvent(party, event);
    if (type === 'settlingBegan') this.#endedAt ??= at;
    if (!CHANGES.has(type)) return;
    if (isClient(party) && this.#clients.length > CROWD) this.#changed.add(clientIndex(party));
    else this.#sampleAt = this.#clientsAt = at;
  }

  #updateLimits(at: Micros, index: number, party: Party, event: TraceEvent): void {
    const limits = this.#limits[index];
    const wasLooping = limits?.isLooping;
    limits?.onEvent(party, event);
    if (limits?.isLooping === wasLooping) return;
    this.#changed.add(index);
    if (wasLooping === false) for (const kind of KINDS) this.#clients[index]?.[kind].reopen(at);
  }

  /** Must be called before the clock advances to `next`. The state that is sampled now holds until then. */
  beforeTimePasses(next: Micros): void {
    if (next < this.#sampleAt && this.#changed.size === 0) return;
    const { now } = this.#cluster.queue;
    if (next === now) return;
    const { writes, reads } = this.#state;
    this.#state.update();
    const hasChanged = writes !== this.#state.writes || reads !== this.#state.reads;
    const isDue = hasChanged || next >= this.#sampleAt;
    const isForAll = hasChanged || (isDue && now >= this.#clientsAt);
    if (isDue) this.#sampleAt = micros(now + SAMPLE_INTERVAL);
    if (isForAll) this.#clientsAt = micros(now + this.#clientsInterval);
    this.splitBrains.set(now, this.#state.sides);
    if (this.#endedAt === undefined) this.#sample(now, isForAll);
    this.#changed.clear();
  }

  #sample(now: Micros, isForAll: boolean): void {
    const { fsyncMs = 0 } = this.#state;
    if (this.#fsyncs.at(-1)?.ms !== fsyncMs) this.#fsyncs.push({ from: now, ms: fsyncMs });
    for (const index of isForAll ? this.#clients.keys() : this.#changed) this.#sampleClient(now, index);
    for (const kind of KINDS) this.#sampleEnsemble(now, kind);
  }

  #sampleEnsemble(now: Micros, kind: RequestKind): void {
    const obstacles = this.#ensemble[kind];
    const why = this.#obstacleOfEnsemble(kind);
    obstacles.set(now, why);
    if (why !== undefined)
      obstacles.note(() => OUT_OF_REACH.includes(why) || this.#troubles.hinderEnsemble());
  }

  #obstacleOfEnsemble(kind: RequestKind): Obstacle | undefined {
    const { served, connecting } = this.#counts[kind];
    // The clients are asked first, because a read-only server serves only those that accept read-only mode.
    if (served > 0) return undefined;
    const why = this.#state[kind] ?? this.#state.whyOutOfReach(kind);
    if (why !== undefined) return why;
    // An outage lasts until its first client has found a server, because nobody is served before.
    return this.#ensemble[kind].isInterrupted && connecting > 0 ? 'connection' : undefined;
  }

  #sampleClient(now: Micros, index: number): void {
    const client = this.#cluster.processes.clients[index];
    const limits = this.#limits[index];
    const record = this.#clients[index];
    // Zabsim's own client, and outside programs that only report, have a process but are no clients of the plan.
    if (client === undefined || limits === undefined || record === undefined) return;
    const service = this.#state.of(client, limits);
    if (service !== this.#services[index]) {
      this.#count(this.#services[index], -1);
      this.#count(service, 1);
      this.#services[index] = service;
    }
    if (service === undefined) {
      record.writes.pause(now, mayTryAgain(client));
      record.reads.pause(now, mayTryAgain(client));
      return;
    }
    // PERF: this runs for each client in each sample, and a loop over `KINDS` would look up every field by name.
    record.writes.set(now, service.writes);
    record.reads.set(now, service.reads);
    // While the whole ensemble has no service, the client has no outage of its own.
    if (service.writes !== undefined && this.#state.writes === undefined)
      this.#noteOwnOutage(client, record.writes, service.writes, service.limit ?? limits.exceeded);
    if (service.reads !== undefined && this.#state.reads === undefined)
      this.#noteOwnOutage(client, record.reads, service.reads, service.limit ?? limits.exceeded);
  }

  #noteOwnOutage(
    { name, party }: Client,
    obstacles: Obstacles,
    why: Obstacle,
    limit: Limit | undefined,
  ): void {
    const gaveUp: Limit | undefined = why === 'gaveUp' ? { id: 'noNewSession', who: [name] } : undefined;
    const { servers = [] } = this.#cluster.plan.clients[clientIndex(party)] ?? {};
    obstacles.note(() => this.#troubles.hinderClient(party, servers), limit ?? gaveUp);
  }

  #count(service: ClientService | undefined, by: 1 | -1): void {
    if (service === undefined) return;
    tally(this.#counts.writes, service.writes, by);
    tally(this.#counts.reads, service.reads, by);
  }

  /** The longest typical time of an fsync on the disks of a quorum in this period. */
  fsyncMsBetween(from: Micros, to: Micros): number {
    const known = this.#fsyncs.filter(
      (one, index) => one.from <= to && (this.#fsyncs[index + 1]?.from ?? Infinity) > from,
    );
    return Math.max(0, ...known.map(({ ms }) => ms));
  }

  /** Returns the outages of the ensemble, and those of single clients while the ensemble served others. */
  of(kind: RequestKind): readonly Outage[] {
    const end = this.#endedAt ?? this.#cluster.queue.now;
    const ensemble = this.#ensemble[kind];
    const ofEnsemble = interruptionsOf(this.#partsOf(kind, undefined, end)).filter(isLong);
    const start = { from: micros(0), to: ensemble.startedAt };
    const clients = this.#cluster.plan.clients.map((client, index) => ({
      name: client.name,
      marks: kind === 'writes' && !mayWrite(client) ? { neverWrites: true as const } : {},
      parts: this.#partsOf(kind, index, end),
    }));
    const outages = ofEnsemble.map((one) => {
      const affected = clients.filter(({ parts }) =>
        parts.some(({ from, to }) => from < one.to && to > one.from),
      );
      return outageOf(
        one,
        end,
        true,
        affected.map(({ name }) => name),
      );
    });
    for (const { name, marks, parts } of clients)
      for (const one of interruptionsOf(outsideOf(parts, [start, ...ofEnsemble])))
        if (isLong(one) || adjoinsOutage(one, ofEnsemble) || hasOversizedPacket(one))
          outages.push({ ...outageOf(one, end, false, [name]), ...marks });
    return outages.sort((a, b) => a.fromMs - b.fromMs || b.ms - a.ms);
  }

  /** The periods without service of the client with this index, or else of the ensemble. */
  #partsOf(kind: RequestKind, index: number | undefined, end: Micros): readonly Part[] {
    const obstacles = (index === undefined ? this.#ensemble : this.#clients[index])?.[kind];
    if (obstacles === undefined) return [];
    const unanswered = this.#unansweredFor(kind, index);
    const periods = index === undefined ? unanswered.ensemble : unanswered.clients[index]?.periods;
    const parts = obstacles.partsUntil(end);
    return periods?.among(parts, obstacles.startUntil(end)) ?? parts;
  }

  /** A client that never writes can only show with its reads that it gets no replies. */
  #unansweredFor(kind: RequestKind, index: number | undefined): UnansweredRequests {
    const client = this.#cluster.plan.clients[index ?? -1];
    return this.#unanswered[client === undefined || mayWrite(client) ? kind : 'reads'];
  }

  /** The times in which this client, or else the ensemble, had no service, for whatever reasons. */
  #interruptionsOf({ client, requests: kind = 'writes' }: Whose): readonly Interruption[] {
    const parts = this.#partsOf(kind, this.#indexes.get(client), this.#endedAt ?? this.#cluster.queue.now);
    return interruptionsOf(outsideOf(parts, [{ from: micros(0), to: this.#ensemble[kind].startedAt }]));
  }

  /** The length and the beginning of the longest outage that has begun before `time`. */
  longestBefore(time: Micros, whose: Whose): { readonly ms: number; readonly atMs?: number } {
    return this.#interruptionsOf(whose)
      .filter((one) => one.from < time && (isLong(one) || hasOversizedPacket(one)))
      .map(({ from, to }) => ({ ms: toMs(micros(to - from)), atMs: toMs(from) }))
      .reduce((longest, one) => (one.ms > longest.ms ? one : longest), { ms: 0 });
  }

  /**
   * Says what has begun before `time` and is not over yet: an `outage`, however short, or an unanswered `request` that
   * may still turn out to be a part of an outage.
   */
  openBefore(time: Micros, whose: Whose): 'outage' | 'request' | undefined {
    const { client, requests: kind = 'writes' } = whose;
    const end = this.#endedAt ?? this.#cluster.queue.now;
    const last = this.#interruptionsOf(whose).findLast(({ from }) => from < time);
    if (last?.to === end) return 'outage';
    // A request that began after `time` may still prolong an outage that had begun before.
    const until = micros(Math.max(time, last?.to ?? 0));
    const index = this.#indexes.get(client);
    return this.#unansweredFor(kind, index).isOpenBefore(until, index) ? 'request' : undefined;
  }

  /** The startup times of the ensemble and of each client. They are no outages, but are returned as `Outage`. */
  startsOf(kind: RequestKind): readonly Outage[] {
    const end = this.#endedAt ?? this.#cluster.queue.now;
    const startOf = (obstacles: Obstacles | undefined, clients: readonly string[]): Outage => {
      const ms = toMs(obstacles?.startUntil(end) ?? micros(0));
      return { fromMs: 0, toMs: ms, ms, obstacles: [], ensemble: clients.length === 0, clients };
    };
    const { clients } = this.#cluster.plan;
    return [
      startOf(this.#ensemble[kind], []),
      ...clients.map(({ name }, index) => startOf(this.#clients[index]?.[kind], [name])),
    ];
  }
}

const mayTryAgain = (client: Client): boolean =>
  'hasOwnLibrary' in client && client.hasOwnLibrary && client.isUp && !client.isPaused;

const isLong = ({ from, to }: Interruption): boolean => to - from >= MIN_OUTAGE;

function tally(counts: { served: number; connecting: number }, why: Obstacle | undefined, by: 1 | -1): void {
  if (why === undefined) counts.served += by;
  else if (why === 'connection') counts.connecting += by;
}

/** Whether a packet was too long. That ends each new connection too, so even a short interruption is an outage. */
const hasOversizedPacket = ({ parts }: Interruption): boolean =>
  parts.some(({ limit }) => limit?.bytes !== undefined);

/** Whether a client was without service a little longer than the ensemble, or lost it a little earlier. */
const adjoinsOutage = ({ from, to }: Interruption, ofEnsemble: readonly Interruption[]): boolean =>
  to - from >= MIN_ADJOINING && ofEnsemble.some((one) => one.to === from || one.from === to);

function outageOf(
  { from, to, parts }: Interruption,
  end: Micros,
  ensemble: boolean,
  clients: readonly string[],
): Outage {
  const limit = parts.find((part) => part.limit !== undefined)?.limit;
  return {
    fromMs: toMs(from),
    ...(to < end && { toMs: toMs(to) }),
    ms: toMs(micros(to - from)),
    ensemble,
    clients,
    ...(to < end && parts.at(-1)?.endsInService === false && { notBack: true as const }),
    obstacles: obstaclesOf(parts),
    ...(limit && { limit }),
  };
}

const obstaclesOf = (parts: readonly Part[]): Outage['obstacles'] =>
  [...groupBy(parts, ({ why }) => why)]
    .map(([why, same]) => ({ why, ms: toMs(micros(sum(same, ({ from, to }) => to - from))) }))
    .toSorted((a, b) => b.ms - a.ms);
