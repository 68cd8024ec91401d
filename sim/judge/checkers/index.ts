import type { Txn } from '../../../protocol/database/txn.ts';
import type { Sid } from '../../../protocol/ids.ts';
import type { PacketType } from '../../../protocol/packets.ts';
import type { Zxid } from '../../../protocol/zxid.ts';
import type { EventQueue } from '../../kernel/event-queue.ts';
import type { Micros } from '../../kernel/time.ts';
import type { RunPlan } from '../../model/plan/plan.ts';
import type { DetailEvent, DetailSink } from '../../model/trace/detail-events.ts';
import { reporterNames } from '../../model/plan/party-names.ts';
import { ENVIRONMENT, type Party, processOf } from '../../model/trace/party.ts';
import type { TraceEvent, TraceEventType, TraceSink } from '../../model/trace/trace-events.ts';
import { eventOfProcess, type Trace } from '../../model/trace/trace.ts';
import { Atomicity } from './promises/atomicity.ts';
import { type Backlog, NEEDS_TREE, type Receiver } from './backlog.ts';
import type { PromiseChecker } from './checker.ts';
import { CodeSurvives, OwnCheck, OwnEndCheck, RisingTokens } from './user-code/code-promises.ts';
import { CommittedLogsAgree } from './promises/committed-logs-agree.ts';
import { CheckerContext } from './state/context.ts';
import { CrashRecovery } from './promises/crash-recovery.ts';
import type { FinalState } from './state/final-state.ts';
import type { Inspection, Znodes } from './state/inspection.ts';
import { LegalPackets } from './promises/legal-packets.ts';
import { LinearizableWrites } from './promises/linearizable-writes.ts';
import { Liveness } from './recovery/liveness.ts';
import { type Health, MajorityServes } from './recovery/majority-serves.ts';
import { NothingCommittedLost } from './promises/nothing-committed-lost.ts';
import { ClientTimeouts } from './limits/client-timeouts.ts';
import { Expiries } from './limits/expiries.ts';
import { ProcessClocks } from './limits/process-clocks.ts';
import { SilentPeers } from './limits/silent-peers.ts';
import { Stalls } from './recovery/stalls/stalls.ts';
import { NothingGivenUp } from './limits/nothing-given-up.ts';
import { OneLeaderPerEpoch } from './promises/one-leader-per-epoch.ts';
import { CodeProgresses } from './user-code/code-progresses.ts';
import { MutualExclusion } from './user-code/mutual-exclusion.ts';
import { OnlyOnce } from './user-code/only-once.ts';
import { DeadlinesMet } from './user-code/deadlines.ts';
import { CODE_PROMISES, type CodePromiseName, PROMISES, type PromiseName } from './promise-names.ts';
import { QuorumCommits } from './promises/quorum-commits.ts';
import { RequestsAnswered } from './promises/requests-answered.ts';
import { ServersEqual } from './recovery/servers-equal.ts';
import { SessionReads } from './promises/session-reads.ts';
import { SessionsAndEphemerals } from './promises/sessions-and-ephemerals.ts';
import { Steps } from './conformance/index.ts';
import { SyncedReads } from './promises/synced-reads.ts';
import {
  type EventHandler,
  type EventHandlers,
  readsPacket,
  tablesIn,
  type TraceReader,
} from './trace-reader.ts';
import { Watches } from './promises/watches.ts';
import type { WaitingClient } from '../../model/trace/result.ts';
import type { CodeView } from '../../model/plan/client-code.ts';

type CheckerClass<Name extends PromiseName | CodePromiseName> = new (
  context: CheckerContext,
  stalls: Stalls,
) => PromiseChecker & { readonly name: Name };

const CHECKERS: { readonly [Name in PromiseName]: CheckerClass<Name> } = {
  'one-leader-per-epoch': OneLeaderPerEpoch,
  'quorum-commits': QuorumCommits,
  'committed-logs-agree': CommittedLogsAgree,
  'nothing-committed-lost': NothingCommittedLost,
  atomicity: Atomicity,
  'linearizable-writes': LinearizableWrites,
  'session-reads': SessionReads,
  'synced-reads': SyncedReads,
  'requests-answered': RequestsAnswered,
  'servers-equal': ServersEqual,
  liveness: Liveness,
  'crash-recovery': CrashRecovery,
  'legal-packets': LegalPackets,
  'sessions-and-ephemerals': SessionsAndEphemerals,
  watches: Watches,
};

const CODE_CHECKERS: { readonly [Name in CodePromiseName]: CheckerClass<Name> } = {
  'mutual-exclusion': MutualExclusion,
  'rising-tokens': RisingTokens,
  'deadlines-met': DeadlinesMet,
  'only-once': OnlyOnce,
  'code-progresses': CodeProgresses,
  'code-survives': CodeSurvives,
};

/** The checkers for external programs. They need only what a program reports, such as entering a section. */
const STATED: readonly CodePromiseName[] = [
  'mutual-exclusion',
  'rising-tokens',
  'deadlines-met',
  'only-once',
];

/** The handlers of all readers, by the type of their event, and for `delivered` by the type of the packet. */
class Handlers {
  readonly #byEvent = new Map<string, EventHandler[]>();
  readonly #ofPackets: { readonly table: EventHandlers; readonly handler: EventHandler }[] = [];

  add(reader: TraceReader, isOfCode: boolean): void {
    for (const table of tablesIn(reader.handlers))
      for (const type of Object.keys(table)) {
        const own = table[type as TraceEventType] as EventHandler | undefined;
        if (typeof own !== 'function') continue;
        const handler = isOfCode ? perProcess(own) : own;
        this.#byEvent.getOrInsertComputed(type, noHandlers).push(handler);
        if (type === 'delivered') this.#ofPackets.push({ table, handler });
      }
  }

  of(type: TraceEventType, packet: PacketType | undefined): readonly EventHandler[] {
    if (packet === undefined) return this.#byEvent.get(type) ?? [];
    return this.#ofPackets.filter(({ table }) => readsPacket(table, packet)).map(({ handler }) => handler);
  }
}

/** The checkers as a sink for one type of event. */
class Route implements TraceSink {
  readonly knowsSeats = true;
  readonly #context: CheckerContext;
  readonly #handlers: readonly EventHandler[];

  constructor(context: CheckerContext, handlers: readonly EventHandler[]) {
    this.#context = context;
    this.#handlers = handlers;
  }

  onEvent(at: Micros, party: Party, event: TraceEvent): void {
    this.#context.now = at;
    for (const handler of this.#handlers) handler(party, event, at);
  }
}

function treeHasChanged(): never {
  throw new Error(NEEDS_TREE);
}

const noHandlers = (): EventHandler[] => [];

const judgesCode = (reader: TraceReader): boolean =>
  Object.values(CODE_CHECKERS).some((checker) => reader instanceof checker);

/** Wraps a handler so that it sees all sessions of a client process as one party. Checks of user code need that. */
const perProcess =
  (handler: EventHandler): EventHandler =>
  (party, event, at) => {
    const ofProcess = eventOfProcess(party, event);
    if (ofProcess !== undefined) handler(processOf(party), ofProcess, at, party);
  };

function limitsOf(
  checker: PromiseChecker,
  context: CheckerContext,
  clocks: ProcessClocks,
): readonly (ClientTimeouts | Expiries | SilentPeers)[] {
  if (checker instanceof ServersEqual) return [new SilentPeers(context, checker.expect, clocks)];
  if (!(checker instanceof SessionsAndEphemerals)) return [];
  return [new ClientTimeouts(context, checker, clocks), new Expiries(context, checker, clocks)];
}

/** All checkers of a run as one trace sink. */
export class CheckerSuite implements TraceSink {
  readonly knowsSeats = true;
  readonly #checkers: readonly PromiseChecker[];
  readonly #backlog: Backlog | undefined;
  readonly #handlers = new Handlers();

  readonly #context: CheckerContext;
  /** These readers check that processes keep their timeouts, and report to the checkers of the promises. */
  readonly #limits: readonly (TraceReader & { finish(): void })[];
  readonly #steps: Steps | undefined;
  readonly #progress: CodeProgresses | undefined;

  readonly majority: MajorityServes | undefined;

  /**
   * With a backlog, the checkers read the trace in batches, and catch up whenever their results are read. Only a run
   * without a backlog can pass `health`, which describes the present moment and not that of a delayed event.
   */
  constructor(plan: RunPlan, codeView?: CodeView, backlog?: Backlog, health?: Health) {
    this.#backlog = backlog;
    const context = new CheckerContext(plan, codeView);
    this.#context = context;
    const hasCode = plan.clients.some(({ code }) => code !== undefined);
    const ofClients = hasCode ? CODE_PROMISES : reporterNames(plan).length > 0 ? STATED : [];
    const { ownChecks = [], endChecks = [] } = plan;
    const stalls = new Stalls(context);
    const clocks = new ProcessClocks(context.traits);
    this.majority = health && new MajorityServes(context, stalls, health);
    const majority = this.majority === undefined ? [] : [this.majority];
    const builtIn = [
      ...PROMISES.map((name) => new CHECKERS[name](context, stalls)),
      ...(plan.healthy === undefined ? [] : [new NothingGivenUp(context, plan.healthy)]),
      ...majority,
      ...ofClients.map((name) => new CODE_CHECKERS[name](context, stalls)),
    ];
    const own = [
      ...ownChecks.map((name) => new OwnCheck(name, context)),
      // `code-survives` reads its own verdict at the end of a run with Java code.
      ...endChecks.flatMap(({ check }) => (check === 'code-survives' ? [] : new OwnEndCheck(check, context))),
    ];
    // A stored plan may have a check of the user with the name of a promise. It takes the place of that promise.
    const isReplaced = (name: string): boolean => own.some((check) => check.name === name);
    this.#checkers = [...builtIn.filter(({ name }) => !isReplaced(name)), ...own];
    // This checker lists the waiting clients even if a check of the user has replaced `code-progresses`.
    this.#progress = builtIn.find((checker) => checker instanceof CodeProgresses);
    this.#limits = builtIn.flatMap((checker) => limitsOf(checker, context, clocks));
    const judgesSteps = plan.steps === 'judged' && context.traits.showsInternals;
    const steps = judgesSteps
      ? [new Steps(context, new Map(builtIn.map((checker) => [checker.name, checker])), clocks)]
      : [];
    this.#steps = steps[0];
    // The clocks and the states of servers are updated last, so that a checker still sees them as they were before a
    // crash. Only `majority-serves` needs the states after an event.
    const judges = [...this.#limits, ...builtIn, ...own, ...steps].filter((one) => one !== this.majority);
    for (const reader of [...context.readers, stalls, ...judges, clocks, context.servers, ...majority])
      this.#handlers.add(reader, ofClients.length > 0 && judgesCode(reader));
  }

  get checkers(): readonly PromiseChecker[] {
    this.#backlog?.flush();
    return this.#checkers;
  }

  /** The context after all events so far. */
  get #current(): CheckerContext {
    this.#backlog?.flush();
    return this.#context;
  }

  /** The sink for the details that step rules read. Undefined unless the run checks step rules. */
  get details(): DetailSink | undefined {
    const steps = this.#steps;
    const backlog = this.#backlog;
    if (steps === undefined || backlog === undefined) return steps;
    const receiver: Receiver<DetailEvent> = {
      onEvent: (at, party, detail) => steps.onDetail(at, party, detail),
    };
    return { onDetail: (at, party, detail) => backlog.add(receiver, at, party, detail) };
  }

  reads(type: TraceEventType): boolean {
    return this.#handlers.of(type, undefined).length > 0;
  }

  only(type: TraceEventType, packet?: PacketType): TraceSink {
    const route = new Route(this.#context, this.#handlers.of(type, packet));
    const backlog = this.#backlog;
    if (backlog === undefined) return route;
    return { knowsSeats: true, onEvent: (at, party, event) => backlog.add(route, at, party, event) };
  }

  onEvent(at: Micros, party: Party, event: TraceEvent): void {
    this.only(event.type, event.type === 'delivered' ? event.packet.type : undefined).onEvent(
      at,
      party,
      event,
    );
  }

  inspect(at: Micros, inspection: Inspection): void {
    if (this.#backlog === undefined) return this.#inspections.onEvent(at, ENVIRONMENT, inspection);
    this.#backlog.add(this.#inspections, at, ENVIRONMENT, inspection);
    // The memory of a server changes with its next step. The other inspections have databases of their own.
    if (inspection.kind === 'memory') this.#backlog.flush();
  }

  readonly #inspections: Receiver<Inspection> = {
    onEvent: (at, _party, inspection) => {
      this.#context.now = at;
      for (const checker of this.#checkers) checker.inspect?.(inspection);
    },
  };

  /** After a `committed` or `established` event: the txns that it has committed. */
  get justCommitted(): readonly Txn[] {
    return this.#current.log.added;
  }

  /** Tells `nothing-given-up` when the queue's count of pending work changes. Call this before the run starts. */
  watchWork(queue: Pick<EventQueue, 'countWork'>): void {
    const rests = this.#checkers.find((checker) => checker instanceof NothingGivenUp)?.rests;
    if (rests === undefined) return;
    const backlog = this.#backlog;
    const receiver: Receiver<1 | -1> = { onEvent: (at, _party, by) => rests.onWork(at, by) };
    queue.countWork((now, by) =>
      backlog === undefined ? rests.onWork(now, by) : backlog.add(receiver, now, ENVIRONMENT, by),
    );
  }

  /** Lets the evidence for differing digests name a znode. No verdict depends on these trees. */
  showTrees(znodesOf: (server: Party) => Znodes | undefined): void {
    this.#context.states.znodesOf = this.#backlog === undefined ? znodesOf : treeHasChanged;
  }

  /** Lets a contradiction record its position in the trace. With a backlog, that position would be too late. */
  showPlace(trace: Pick<Trace, 'count'>): void {
    const eventCount = (): number => trace.count;
    this.#context.eventCount = eventCount;
  }

  /** The clients that waited when the fault phase ended. Undefined without code. */
  get waiting(): readonly WaitingClient[] | undefined {
    this.#backlog?.flush();
    return this.#progress?.waiting;
  }

  /** How many acknowledged writes were lost, and whether two committed histories contradict each other. */
  get history(): { readonly lostWrites: number; readonly isForked: boolean } {
    const { lostWrites, log } = this.#current;
    return { lostWrites: lostWrites.count, isForked: log.isForked };
  }

  /** Whether a server has the whole history up to this zxid on its disk. */
  hasOnDisk(sid: Sid, zxid: Zxid): boolean {
    return this.#current.hasOnDisk(zxid)(sid);
  }

  /** Called once, after the last event. */
  finish(final: FinalState): void {
    this.#current.now = final.at;
    for (const limit of this.#limits) limit.finish();
    for (const checker of this.#checkers) checker.finish?.(final);
    this.#steps?.finish();
  }
}
