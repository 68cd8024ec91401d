/** What the threads of Java clients have asked for and said. The signs of Curator's defects read it. */
import type { RequestBody } from '../../../../../protocol/client-packets.ts';
import { hasFailed, type Txn } from '../../../../../protocol/database/txn.ts';
import { ErrorCode } from '../../../../../protocol/errors.ts';
import { type Micros, micros } from '../../../../kernel/time.ts';
import type { CommittedState } from '../../../../model/plan/client-code.ts';
import type { JavaLogEntry, SwallowedError } from '../../../../model/trace/java-evidence.ts';
import { type Party, processOf } from '../../../../model/trace/party.ts';
import type { EventOf, TraceEvent } from '../../../../model/trace/trace-events.ts';

/** Where a request comes from. */
export interface Origin {
  readonly place?: string;
  readonly thread: string;
  /** The methods of Curator on the stack, such as `LockInternals.attemptLock`, with a blank after each. */
  readonly methods: string;
  /** How often the user's code has slept or waited in this thread so far. */
  readonly waits: number;
}

/** The error that has ended a process. */
export interface Uncaught extends Pick<Origin, 'thread' | 'waits'> {
  readonly error: string;
  readonly stack: readonly string[];
  readonly isAssertion: boolean;
}

export interface Request extends Origin {
  readonly process: CuratorProcess;
  readonly at: Micros;
  readonly op: RequestBody['op'];
  readonly path: string;
  /** The request adds a watch for a whole subtree. */
  readonly isRecursive: boolean;
  answer?: EventOf<'answered'>;
}

/** A call of Sim with the name of a deadline or section. */
export interface SimCall {
  readonly event: string;
  readonly name: string;
  readonly thread: string;
  readonly at: Micros;
}

/** One start of a client. Its requests have the numbers of their operations. */
export interface CuratorProcess {
  readonly party: Party;
  readonly requests: Map<number, Request>;
  readonly statements: SimCall[];
  readonly disconnectedAt: Micros[];
  readonly resumedAt: Micros[];
  /** For each znode, when a watch has last reported its deletion. */
  readonly toldOfDeletionAt: Map<string, Micros>;
  /** When ZooKeeper's client has last changed its state. */
  stateChangedAt: Micros;
  /** The states that Curator has logged since then. */
  curatorStates: string[];
  uncaught?: Uncaught;
}

/** The moment of a contradiction. */
export interface Scene extends CommittedState {
  readonly history: CuratorHistory;
  /** The errors that have left the code of this process, and that a library or an executor has kept to itself. */
  swallowedBy(party: Party): readonly SwallowedError[];
}

/** The number of AddWatchMode.PERSISTENT_RECURSIVE. */
const PERSISTENT_RECURSIVE = 1;

export class CuratorHistory {
  readonly #processes = new Map<Party, CuratorProcess>();
  readonly #txns = new Map<string, Txn>();

  get processes(): readonly CuratorProcess[] {
    return [...this.#processes.values()];
  }

  of(party: Party): CuratorProcess {
    return this.#processes.getOrInsertComputed(processOf(party), () => ({
      party: processOf(party),
      requests: new Map(),
      statements: [],
      disconnectedAt: [],
      resumedAt: [],
      toldOfDeletionAt: new Map(),
      stateChangedAt: micros(0),
      curatorStates: [],
    }));
  }

  onInvoked(at: Micros, party: Party, { op, body }: EventOf<'invoked'>, origin: Origin): void {
    const process = this.of(party);
    const path = 'path' in body ? body.path : '';
    const isRecursive = body.op === 'addWatch' && body.mode === PERSISTENT_RECURSIVE;
    process.requests.set(op, { ...origin, process, at, op: body.op, path, isRecursive });
  }

  /** ConnectionStateManager.postState logs each state. */
  onLog(party: Party, { logger, text }: Pick<JavaLogEntry, 'logger' | 'text'>): void {
    const state = /^State change: (\w+)$/.exec(text)?.[1];
    if (state !== undefined && logger?.endsWith('ConnectionStateManager') === true)
      this.of(party).curatorStates.push(state);
  }

  onEvent(at: Micros, party: Party, event: TraceEvent): void {
    if (event.type === 'keeperState') this.#onState(at, this.of(party), event);
    if (event.type === 'resumed') this.of(party).resumedAt.push(at);
    if (event.type === 'watchEvent' && event.eventType === 'NodeDeleted')
      this.of(party).toldOfDeletionAt.set(event.path, at);
    if (event.type === 'started') this.#processes.delete(party);
    if (event.type === 'proposed' && !hasFailed(event.txn.body))
      this.#txns.set(`${event.txn.sessionId} ${event.txn.cxid}`, event.txn);
    if (event.type !== 'answered') return;
    const request = this.of(party).requests.get(event.op);
    if (request !== undefined) request.answer = event;
  }

  #onState(at: Micros, process: CuratorProcess, { state }: EventOf<'keeperState'>): void {
    process.stateChangedAt = at;
    process.curatorStates = [];
    if (state === 'Disconnected') process.disconnectedAt.push(at);
  }

  /** The change that the leader has proposed for a request, also if the answer was lost. */
  txnOf({ answer }: Request): Txn | undefined {
    return answer && this.#txns.get(`${answer.sessionId} ${answer.xid}`);
  }

  creatorOf(znode: string): Request | undefined {
    const requests = this.processes.flatMap((process) => requestsOf(process));
    return requests.filter(isProtectedCreate).findLast((create) => {
      const change = this.txnOf(create)?.body;
      return change !== undefined && 'path' in change && change.path === znode;
    });
  }
}

/** The requests of one thread, or of all, oldest first. */
export const requestsOf = ({ requests }: CuratorProcess, thread?: string): readonly Request[] =>
  [...requests.values()].filter((one) => thread === undefined || one.thread === thread);

/** The requests of the same process on both sides of this one: those of one thread, or of all. */
export function around(request: Request, thread?: string): Record<'before' | 'after', readonly Request[]> {
  const all = requestsOf(request.process, thread);
  return { before: all.slice(0, all.indexOf(request)), after: all.slice(all.indexOf(request) + 1) };
}

export const isBy = (request: Request | undefined, ...methods: string[]): boolean =>
  methods.some((method) => request?.methods.includes(method));
/** Latches and caches work in the background. What a program asks in the foreground decides nothing for them. */
export const isInBackground = (request: Request): boolean => !isBy(request, 'pathInForeground');
export const isOk = ({ answer }: Request): boolean => answer?.err === ErrorCode.OK;
export const isLost = ({ answer }: Request): boolean =>
  answer?.err === ErrorCode.CONNECTIONLOSS || answer?.err === ErrorCode.SESSIONEXPIRED;
export const isListing = ({ answer }: Request): boolean => answer?.body?.children !== undefined;
export const listed = ({ path, answer }: Request): readonly string[] =>
  answer?.body?.children?.map((name) => `${path.replace(/\/$/, '')}/${name}`) ?? [];
export const inOneSession = (a: Request, b: Request): boolean => a.answer?.sessionId === b.answer?.sessionId;

/** ProtectedUtils puts this before the name of a protected znode. */
export const PROTECTED_ID = /(?<=\/)_c_[\da-f-]{37}/;
export const isProtectedCreate = (request: Request): boolean =>
  request.op.startsWith('create') && isBy(request, 'CreateBuilderImpl') && PROTECTED_ID.test(request.path);
