/** Looks things up in the recording of a run, for the chain of causes. */
import type { CpuPeriod } from '../world/process/cpu-meter.ts';
import type { RequestBody } from '../../protocol/client-packets.ts';
import type { EnsembleConfig } from '../../protocol/config.ts';
import { NO_SESSION, type SessionId } from '../../protocol/ids.ts';
import { isConnected } from '../judge/checkers/state/client-record.ts';
import type { ClientCall, ZnodeChange, ZnodeHistory } from './code/znode-history.ts';
import type { Injection } from '../world/faults/fault-runner.ts';
import { finderBy, groupBy } from '../kernel/groups.ts';
import { type Micros, micros } from '../kernel/time.ts';
import type { Activity, ClientPlan } from '../model/plan/client-plan.ts';
import { isOfTracker } from '../model/plan/java-clients.ts';
import { firstVersionOf, versionOf } from '../model/plan/plan-release.ts';
import type { RunPlan } from '../model/plan/plan.ts';
import {
  clientIndex,
  clientParty,
  type Party,
  type PartyNames,
  partySid,
  processOf,
} from '../model/trace/party.ts';
import type { RunResult } from '../model/trace/result.ts';
import type { TraceEventType } from '../model/trace/trace-events.ts';
import type { Scheduled } from '../kernel/event-queue.ts';
import type { Recorded, Recording } from './recording.ts';

/** The facts about a run that are not in its trace. */
export interface RunFacts extends Pick<RunResult, 'outages' | 'readOutages'> {
  readonly injections: readonly Injection[];
  readonly endedAt: Micros;
  /** The recording stops at `endedAt`, although the run went on. */
  readonly isPartial?: boolean;
  /** What the cores of a server have done between two times. Empty if they are unlimited. */
  readonly cpuOf?: (server: Party, from: Micros, to: Micros) => readonly CpuPeriod[];
  /** The segments that TCP has sent again, oldest first. Undefined unless the repeated run measures waits. */
  readonly retransmissions?: readonly Scheduled[] | undefined;
  /** Tells which activity of a client has made a request, if that activity does not repeat. */
  readonly stepOf: (party: Party, body: RequestBody) => Activity | undefined;
}

interface Filter<Type extends TraceEventType> {
  readonly of?: Party | undefined;
  /** Both times are included. */
  readonly from?: Micros | undefined;
  readonly until?: Micros | undefined;
  readonly where?: (event: Recorded<Type>['event']) => boolean;
}

/** After each of these events, a server no longer serves in its role. */
export const ROLE_ENDS = ['stoppedServing', 'crashed', 'exited'] as const;

/** `finderBy` builds an index for each list that it gets, so all types without events share this one. */
const NO_RECORDS: readonly Recorded[] = [];
const recordsOfParty = finderBy(({ party }: Recorded) => [party]);
const statesOfSession = finderBy(({ event }: Recorded<'keeperState'>) => [event.sessionId]);
const callsOfProcess = finderBy(({ party }: ClientCall) => [processOf(party)]);

export class RunHistory {
  readonly plan: RunPlan;
  readonly nameOf: PartyNames;
  readonly znodes: ZnodeHistory;
  readonly recording: Recording;
  readonly run: RunFacts;
  /** The committed changes, in the order of their commits. */
  readonly changes: readonly ZnodeChange[];
  /** The calls of the scenario's clients, in the order of their invocation. */
  readonly calls: readonly ClientCall[];
  readonly #changesByPath: ReadonlyMap<string, readonly ZnodeChange[]>;
  #clientsByName: ReadonlyMap<string, readonly Party[]> | undefined;
  readonly #byType: ReadonlyMap<string, readonly Recorded[]>;
  /** Whether a lookup in a partial history might have had another answer in the whole one. */
  hasLookedAhead = false;

  constructor(recording: Recording, run: RunFacts) {
    const { znodes } = recording;
    this.plan = znodes.plan;
    this.nameOf = znodes.nameOf;
    this.znodes = znodes;
    this.run = run;
    this.recording = recording;
    // `finderBy` indexes each list only once, so the lists of a recording that may still grow are copied.
    const copies = (): [string, Recorded[]][] => [...recording.byType].map(([type, all]) => [type, [...all]]);
    this.#byType = run.isPartial === true ? new Map(copies()) : recording.byType;
    this.changes = znodes.facts
      .filter((fact) => fact.kind === 'change')
      .filter(({ party, path }) => !isOfTracker(this.plan, party, path));
    this.calls = znodes.calls.filter(
      ({ party, body }) =>
        this.clientPlan(party) !== undefined &&
        !isOfTracker(this.plan, processOf(party), 'path' in body ? body.path : undefined),
    );
    this.#changesByPath = groupBy(this.changes, ({ path }) => path);
  }

  all<Type extends TraceEventType>(type: Type, filter: Filter<Type> = {}): readonly Recorded<Type>[] {
    this.needs(filter);
    return this.recorded(type, filter).filter((record) => fits(record, filter));
  }

  first<Type extends TraceEventType>(type: Type, filter: Filter<Type> = {}): Recorded<Type> | undefined {
    return this.firstOf([type], filter);
  }

  last<Type extends TraceEventType>(type: Type, filter: Filter<Type> = {}): Recorded<Type> | undefined {
    this.needs(filter);
    return this.recorded(type, filter).findLast((record) => fits(record, filter));
  }

  /** The first event of one of these types. If several have the same time, the type that is listed first wins. */
  firstOf<Type extends TraceEventType>(
    types: readonly Type[],
    filter: Filter<Type>,
  ): Recorded<Type> | undefined {
    const found = types.flatMap(
      (type) => this.recorded(type, filter).find((record) => fits(record, filter)) ?? [],
    );
    const [first] = found.toSorted((a, b) => a.at - b.at);
    this.needs({ until: first?.at ?? filter.until });
    return first;
  }

  /** The last event of one of these types. If several have the same time, the type that is listed last wins. */
  lastOf<Type extends TraceEventType>(
    types: readonly Type[],
    filter: Filter<Type>,
  ): Recorded<Type> | undefined {
    const found = types.flatMap((type) => this.last(type, filter) ?? []);
    return found.toSorted((a, b) => a.at - b.at).at(-1);
  }

  /** Notes that an answer depends on the events up to `until`, by default on all. */
  needs({ until = micros(Infinity) }: { readonly until?: Micros | undefined }): void {
    if (this.run.isPartial === true && until >= this.run.endedAt) this.hasLookedAhead = true;
  }

  /** All events of a type, or those of one party. It's for a caller that only looks back, or calls `needs` itself. */
  recorded<Type extends TraceEventType>(type: Type, { of }: Filter<Type> = {}): readonly Recorded<Type>[] {
    const all = this.#byType.get(type) ?? NO_RECORDS;
    return (of === undefined ? all : recordsOfParty(all, of)) as readonly Recorded<Type>[];
  }

  changesOf(path: string): readonly ZnodeChange[] {
    return this.#changesByPath.get(path) ?? [];
  }

  callsOf(client: Party): readonly ClientCall[] {
    return callsOfProcess(this.calls, client);
  }

  // ------------------------------------------------------------------------------------------------ clients

  clientPlan(party: Party): ClientPlan | undefined {
    return this.plan.clients[clientIndex(party)];
  }

  /** The client with this name. Without a name, all clients. */
  clientsNamed(name: string | undefined): readonly Party[] {
    const { clients } = this.plan;
    if (name === undefined) return clients.map((_, index) => clientParty(index));
    this.#clientsByName ??= new Map(clients.map((one, index) => [one.name, [clientParty(index)]]));
    return this.#clientsByName.get(name) ?? [];
  }

  /** Whether the client's requests come from a program, and not from the steps of the scenario. */
  hasCode(party: Party): boolean {
    const { code, external } = this.clientPlan(party) ?? {};
    return code !== undefined || external === true;
  }

  /** Whether a step of the client creates the znode in each new session. */
  restores(party: Party, path: string): boolean {
    return (this.clientPlan(party)?.activities ?? []).some(
      ({ everySession, operation }) =>
        everySession === true && operation.op === 'create' && operation.path === path,
    );
  }

  /** The last event up to `until` that told the client that it was connected. */
  connectionOf(client: Party, until: Micros): Recorded<'keeperState'> | undefined {
    return this.last('keeperState', { of: client, until, where: ({ state }) => isConnected(state) });
  }

  /** The first event in the period that told the client that it was connected. */
  nextConnectionOf(client: Party, from: Micros, until: Micros): Recorded<'keeperState'> | undefined {
    return this.first('keeperState', { of: client, from, until, where: ({ state }) => isConnected(state) });
  }

  // ------------------------------------------------------------------------------------------------ sessions

  /** The event that first told a client that it was connected with this session. */
  openingOf(session: SessionId): Recorded<'keeperState'> | undefined {
    const states = statesOfSession(this.recorded('keeperState'), session);
    const opening = states.find(({ event }) => isConnected(event.state));
    this.needs({ until: opening?.at });
    return opening;
  }

  /** The last time that a server accepted the session. */
  attachmentOf(session: SessionId | undefined, until: Micros): Recorded<'sessionAttached'> | undefined {
    return this.last('sessionAttached', { until, where: ({ sessionId }) => sessionId === session });
  }

  /** The timeout that the client asked for when it opened the session. */
  askedTimeoutOf(session: SessionId): number | undefined {
    const opening = this.openingOf(session);
    const asked = this.last('delivered', {
      until: opening?.at,
      where: ({ from, packet }) =>
        from === opening?.party && packet.type === 'connectRequest' && packet.sessionId === NO_SESSION,
    })?.event.packet;
    return asked?.type === 'connectRequest' ? asked.timeOut : undefined;
  }

  /** When the first server applied the closeSession. Infinity if none has. */
  closedAt(session: SessionId | undefined): Micros {
    const closed = this.first('applied', {
      where: ({ txn, cause }) =>
        txn.sessionId === session && txn.body.type === 'closeSession' && cause !== 'replay',
    });
    return closed?.at ?? micros(Infinity);
  }

  /** When the servers closed the session, or its client gave it up. Infinity if neither has happened. */
  endOf(session: SessionId | undefined): Micros {
    const told = this.first('keeperState', {
      where: ({ state, sessionId }) => sessionId === session && (state === 'Expired' || state === 'Closed'),
    });
    return micros(Math.min(this.closedAt(session), told?.at ?? Infinity));
  }

  // ------------------------------------------------------------------------------------------------ processes

  /** Whether the process is down at that time. Before its first start, a server counts as down, and a client as up. */
  isDown(party: Party, until: Micros): boolean {
    // The order of the types breaks ties: a restart is crash then start, and unreadable data are start then exit.
    const last = this.lastOf(['crashed', 'started', 'exited'], { of: party, until });
    return last === undefined ? this.clientPlan(party) === undefined : last.event.type !== 'started';
  }

  isPaused(party: Party, until: Micros): boolean {
    return this.lastOf(['paused', 'resumed', 'crashed'], { of: party, until })?.event.type === 'paused';
  }

  isServing(server: Party, until: Micros): boolean {
    return this.lastOf(['serving', ...ROLE_ENDS], { of: server, until })?.event.type === 'serving';
  }

  /** Whether the server answers reads without a leader. */
  isReadOnly(server: Party, until: Micros): boolean {
    const types = ['stoppedServing', 'servingReadOnly', 'serving', 'crashed', 'exited'] as const;
    return this.lastOf(types, { of: server, until })?.event.type === 'servingReadOnly';
  }

  /** The last leader that was established. */
  leaderAt(until: Micros): Party | undefined {
    return this.last('established', { until })?.party;
  }

  /** The zoo.cfg with which the server has last started. */
  configOf(server: Party | undefined, until: Micros): EnsembleConfig {
    const start = this.last('started', { of: server, until, where: ({ zooCfg }) => zooCfg !== undefined });
    return start?.event.zooCfg ?? this.plan.ensemble;
  }

  /** The ZooKeeper version with which the server has last started. */
  versionOf(server: Party | undefined, until: Micros): string {
    if (server === undefined) return versionOf(this.plan.release);
    const start = this.last('started', { of: server, until });
    return start?.event.version ?? firstVersionOf(this.plan, partySid(server));
  }
}

function fits<Type extends TraceEventType>(
  { at, event }: Recorded<Type>,
  { from = micros(0), until = micros(Infinity), where }: Filter<Type>,
): boolean {
  return from <= at && at <= until && (where?.(event) ?? true);
}
