import type { RequestBody } from '../../../protocol/client-packets.ts';
import type { SessionId, Sid } from '../../../protocol/ids.ts';
import type { ShownState } from '../../../protocol/quorum-peer-view.ts';
import { fromMs, type Micros, toMs, micros } from '../../kernel/time.ts';
import { kindOf } from '../catalogues/operations.ts';
import { allProbes, type RunPlan } from '../plan/plan.ts';
import { withParents } from '../plan/test-data.ts';
import type { HealthProbes } from '../catalogues/health-probes.ts';
import { clientParty, type Party } from '../trace/party.ts';
import type { Outage, RunResult } from '../trace/result.ts';
import type { EventOf, TraceEvent, TraceEventType, TraceSink } from '../trace/trace-events.ts';

/** A request of a client of the scenario, once it is known what became of it. */
export interface EndedRequest {
  readonly party: Party;
  readonly body: RequestBody;
  readonly invokedMs: number;
  /** When its answer came. Without an answer, this is when its client crashed, or else the end of the scenario. */
  readonly atMs: number;
  readonly answer?: EventOf<'answered'>;
  /**
   * Set only if the request had no answer when the scenario ended. `stuck`: its client had no service then, so a reply
   * can have come only because Zabsim ended all faults. `onItsWay`: the request was simply still in flight.
   */
  readonly atEnd?: 'stuck' | 'onItsWay';
}

type OpenRequest = Pick<EndedRequest, 'party' | 'body' | 'invokedMs'>;
type Listener<Event = TraceEvent> = (event: Event, atMs: number, party: Party) => void;
type RequestListener = (request: EndedRequest) => void;

/** Listeners by the party whose events they want. The key is undefined for listeners to all parties. */
type ByParty<Item> = Map<Party | undefined, Item[]>;

/** After the end of the scenario, these events show that Zabsim had a fault to end or a process to start. */
const HEALING = ['faultEnded', 'started', 'resumed'] as const;

/** Passes the events of a run to the judges of expectations. Each judge gets only the types and parties it wants. */
export class RunObserver implements TraceSink {
  /** Returns the servers as they are at the moment of the call. */
  readonly servers: () => readonly ObservedServer[];
  /** When the scenario ends. After that time, Zabsim ends all faults and lets the ensemble settle. */
  endMs: number;
  hasEnded = false;
  hasHealed = false;
  firstFaultMs = Infinity;
  /** The clients that were paused, or could not even read, when the scenario ended. `finish` sets this field. */
  silent: ReadonlySet<Party | undefined> = new Set();
  readonly #parties: ReadonlyMap<string | undefined, Party>;
  readonly #clients: ReadonlyMap<Party, string>;
  readonly #listeners = new Map<TraceEventType, ByParty<Listener>>();
  readonly #requestListeners: ByParty<RequestListener> = new Map();
  /** The requests without an answer, by their numbers. */
  readonly #open = new Map<Party, Map<number, OpenRequest>>();
  /** The requests that were answered after the end of the scenario. */
  readonly #late: EndedRequest[] = [];
  /** The clients that are paused, or were so when the scenario ended. */
  readonly #paused = new Set<Party>();
  /** The callbacks of `at` that wait for their times, the earliest last. */
  readonly #looks: { readonly at: Micros; readonly look: () => void }[] = [];
  #nextLookAt = micros(Infinity);
  /** The fuzzer has added faults, which the author of the expectations did not know. */
  readonly hasDrawnFaults: boolean;
  readonly probes: readonly HealthProbes[];
  /** The paths of the scenario's `znodes` and of their parents. They exist before any client starts. */
  readonly testData: readonly string[];

  constructor(
    plan: Pick<RunPlan, 'clients' | 'durationMs' | 'supervisor' | 'timeline' | 'znodes'>,
    servers: () => readonly ObservedServer[],
  ) {
    this.servers = servers;
    this.endMs = plan.durationMs;
    this.hasDrawnFaults = plan.timeline.some(({ source }) => source === 'fuzz');
    this.probes = allProbes(plan);
    this.testData = [...withParents(plan.znodes).keys()];
    this.#parties = new Map(plan.clients.map(({ name }, index) => [name, clientParty(index)]));
    this.#clients = new Map(plan.clients.map(({ name }, index) => [clientParty(index), name]));
    this.on('settlingBegan', undefined, (_, atMs) => {
      this.beforeTimePasses(micros(fromMs(atMs) + 1));
      this.#nextLookAt = micros(Infinity);
      this.endMs = atMs;
      this.hasEnded = true;
    });
    this.on('fault', undefined, (_, atMs) => (this.firstFaultMs = Math.min(this.firstFaultMs, atMs)));
    this.#trackPauses();
    for (const type of HEALING) this.on(type, undefined, () => (this.hasHealed = this.hasEnded));
  }

  reads(type: TraceEventType): boolean {
    return this.#listeners.has(type);
  }

  onEvent(at: Micros, party: Party, event: TraceEvent): void {
    const listeners = this.#listeners.get(event.type);
    listeners?.get(party)?.forEach((listener) => listener(event, toMs(at), party));
    listeners?.get(undefined)?.forEach((listener) => listener(event, toMs(at), party));
  }

  /** Must be called before the clock advances to `next`. */
  beforeTimePasses(next: Micros): void {
    while (this.#nextLookAt < next) {
      this.#looks.pop()?.look();
      this.#nextLookAt = this.#looks.at(-1)?.at ?? micros(Infinity);
    }
  }

  /**
   * Calls `look` when everything up to and including `atMs` has happened, unless the scenario ends before that time. No
   * event is scheduled for the call, so that an expectation cannot change the run.
   */
  at(atMs: number, look: () => void): void {
    const at = fromMs(atMs);
    this.#looks.splice(this.#looks.findLastIndex((other) => other.at > at) + 1, 0, { at, look });
    this.#nextLookAt = micros(Math.min(this.#nextLookAt, at));
  }

  clientOf(party: Party): string | undefined {
    return this.#clients.get(party);
  }

  /** Listens to the events of this party, or else of all parties. */
  on<Type extends TraceEventType>(
    type: Type,
    party: Party | undefined,
    listener: Listener<EventOf<Type>>,
  ): void {
    const listeners = this.#listeners.getOrInsertComputed(type, (): ByParty<Listener> => new Map());
    listeners.getOrInsertComputed(party, () => []).push(listener as Listener);
  }

  /** Listens to this client, or else to all clients of the scenario, but never to the client that tests settling. */
  onClient<Type extends TraceEventType>(
    type: Type,
    client: string | undefined,
    listener: Listener<EventOf<Type>>,
  ): void {
    this.on(type, this.#parties.get(client), (event, atMs, party) => {
      if (this.#clients.has(party)) listener(event, atMs, party);
    });
  }

  /** The listener gets each request of this client, or else of all clients, exactly once. */
  onRequest(client: string | undefined, listener: RequestListener): void {
    if (this.#requestListeners.size === 0) this.#trackRequests();
    this.#requestListeners.getOrInsertComputed(this.#parties.get(client), () => []).push(listener);
  }

  /** Passes on the requests that were open when the scenario ended. To be called once, when the run is over. */
  finish({ outages, readOutages }: Pick<RunResult, 'outages' | 'readOutages'>): void {
    this.silent = this.#unservedIn(readOutages);
    const unserved = { writes: this.#unservedIn(outages), reads: this.silent };
    const unanswered = [...this.#open.keys()].flatMap((party) => this.#takeOpen(party, this.endMs));
    for (const request of [...this.#late, ...unanswered]) {
      const isStuck = unserved[kindOf(request.body) ?? 'writes'].has(request.party);
      this.#tell({ ...request, atEnd: isStuck ? 'stuck' : 'onItsWay' });
    }
  }

  #unservedIn(outages: readonly Outage[]): ReadonlySet<Party | undefined> {
    const names = outages.filter((outage) => outage.toMs === undefined).flatMap(({ clients }) => clients);
    return new Set([...this.#paused, ...names.map((name) => this.#parties.get(name))]);
  }

  #trackRequests(): void {
    this.onClient('invoked', undefined, ({ op, body }, invokedMs, party) => {
      this.#openOf(party).set(op, { party, body, invokedMs });
    });
    this.onClient('answered', undefined, (answer, atMs, party) => {
      const request = this.#openOf(party).get(answer.op);
      if (request === undefined) return;
      this.#openOf(party).delete(answer.op);
      const ended = { ...request, atMs, answer };
      if (this.hasEnded) this.#late.push(ended);
      else this.#tell(ended);
    });
    this.onClient('crashed', undefined, (_, atMs, party) => {
      for (const request of this.#takeOpen(party, atMs)) this.#tell(request);
    });
  }

  #trackPauses(): void {
    this.onClient('crashed', undefined, (_, _atMs, party) => this.#paused.delete(party));
    this.onClient('paused', undefined, (_, _atMs, party) => this.#paused.add(party));
    this.onClient('resumed', undefined, (_, _atMs, party) => {
      if (!this.hasEnded) this.#paused.delete(party);
    });
  }

  #openOf(party: Party): Map<number, OpenRequest> {
    return this.#open.getOrInsertComputed(party, () => new Map<number, OpenRequest>());
  }

  /** Ends the open requests of a client without an answer. */
  #takeOpen(party: Party, atMs: number): readonly EndedRequest[] {
    const requests = [...this.#openOf(party).values()];
    this.#open.delete(party);
    return requests.map((request) => ({ ...request, atMs }));
  }

  #tell(request: EndedRequest): void {
    this.#requestListeners.get(request.party)?.forEach((listener) => listener(request));
    this.#requestListeners.get(undefined)?.forEach((listener) => listener(request));
  }
}

export interface ObservedServer {
  readonly sid: Sid;
  readonly name: string;
  readonly state: ShownState | 'DOWN';
  /** The server has a role, but does not serve: it is paused, or has not finished its synchronization. */
  readonly isUnready?: boolean;
  readonly znode: (path: string) => Znode | undefined;
}

export interface Znode {
  /** The data is read as UTF-8. */
  readonly data: string;
  readonly children: readonly string[];
  /** The session that owns the znode, if it is ephemeral. */
  readonly owner?: SessionId | undefined;
}
