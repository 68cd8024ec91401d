import type { ReplyBody, RequestBody } from '../../../protocol/client-packets.ts';
import type { Sid } from '../../../protocol/ids.ts';
import { isSessionOver } from '../../../protocol/client-events.ts';
import type { CodeAction, HandleSettings } from '../../model/plan/client-plan.ts';
import { MAX_SESSION_SLOTS } from '../../model/trace/party.ts';
import type { CodeEvent } from '../../model/trace/trace-events.ts';
import type { HandleNews, SocketNews, StatusOf } from '../../model/plan/client-code.ts';
import { inThisContext } from './async-context.ts';
import { captureCall } from './source-locations.ts';
import { WaitTracker } from './wait-tracker.ts';

type OnAnswer = (err: number, body: ReplyBody) => void;

/** A ZooKeeper client that the code has opened. */
export interface ProcessHandle {
  /** Whether the code listens to events of this client, or has watches in it. */
  readonly hasListeners: boolean;
  onNews(news: HandleNews): void;
}

interface CodeProcessInit {
  readonly client: string;
  /** The addresses of the servers that the client may connect to. */
  readonly servers: readonly string[];
  readonly firstOperation: number;
  readonly statusOf: StatusOf;
  /** Whether the timer that is being set may be work that the fault `stretch` can lengthen. */
  readonly isWork?: ((isSleep: boolean) => boolean) | undefined;
  readonly onAbort: (error: Error) => void;
  readonly onAction: (action: CodeAction, turn: number) => void;
}

export interface ProcessSocket {
  /** The session on this socket has expired or is being closed, so the next connection may take its session slot. */
  readonly isLeaving: boolean;
  onNews(news: SocketNews): void;
}

/**
 * A simulated process of Node that runs the code of a client, from its start to its crash or exit. The process collects
 * the actions of each turn, and keeps the requests, timers and sockets that can wake the code. It is in one of three
 * states:
 *
 * - between turns: an action of the code is a mistake, which `callOutOfTurn` records.
 * - in a turn (`hasTurn`): actions are collected.
 * - dead (`isDead`): actions are ignored. A restart creates a new `CodeProcess`.
 */
export class CodeProcess {
  /** The process that has its turn. `new ZooKeeper()` opens its session in this process. */
  static running: CodeProcess | undefined = undefined;
  readonly client: string;
  readonly servers: readonly string[];
  readonly statusOf: StatusOf;
  /** The open ZooKeeper clients, by handle. */
  readonly handles = new Map<number, ProcessHandle>();
  /**
   * The client that each watcher function was last passed to. npm's `zookeeper` stores the client in a private property
   * of the function, so a later use overwrites an earlier one.
   */
  readonly watchers = new WeakMap<
    object,
    { readonly client: ProcessHandle; readonly call: Error | undefined }
  >();
  #lastHandle = 0;
  #lastReleased: ProcessHandle | undefined = undefined;
  /** The number of session slots in use. A closed handle keeps its slot until its session is over. */
  #sessionSlots = 1;
  #caller: Error | undefined = undefined;
  hasTurn = false;
  /** The virtual time of the first turn. */
  startedMs: number | undefined = undefined;
  /** The first call that the code has made although nothing in the simulation had woken it. */
  callOutOfTurn: Error | undefined = undefined;
  /** The first call in which the code has used a client, a socket or the context of a process that has ended. */
  callOfEndedProcess: Error | undefined = undefined;
  /** The process has crashed or exited, or the run is over. Its code is never woken again. */
  isDead = false;
  /** The path of a `mkdirp` that a closed client has refused. Unlike other methods, `mkdirp` does not report that. */
  refusedMkdirp: string | undefined = undefined;
  readonly waits = new WaitTracker();
  #actions: CodeAction[] = [];
  /** The requests that `holdRequests` keeps back. */
  #held: CodeAction[] = [];
  readonly #init: CodeProcessInit;
  #nextOperation: number;
  #lastTimer = 0;
  readonly #pending = new Map<number, OnAnswer>();
  readonly #timers = new Map<number, () => void>();
  #lastConnection = 0;
  /** The sockets that are connecting or connected. */
  readonly #sockets = new Map<number, ProcessSocket>();

  constructor(init: CodeProcessInit) {
    this.#init = init;
    this.client = init.client;
    this.servers = init.servers;
    this.statusOf = init.statusOf;
    this.#nextOperation = init.firstOperation;
  }

  /** The number of the current or last turn of this process. */
  get turn(): number {
    return this.waits.turn;
  }

  /** Whether the code listens to one of its ZooKeeper clients. */
  get hasListeners(): boolean {
    return [...this.handles.values(), this.#lastReleased].some((handle) => handle?.hasListeners === true);
  }

  /** The last session of the process has ended, and the code has opened no other. */
  get hasLostSession(): boolean {
    return this.handles.size === 0 && this.#lastReleased !== undefined;
  }

  /** Whether an answer, a timer or a socket will wake the code. */
  get isWaiting(): boolean {
    return this.#pending.size > 0 || this.#timers.size > 0 || this.#sockets.size > 0;
  }

  /** Returns the actions of this turn, and clears the list. */
  takeActions(): readonly CodeAction[] {
    const actions = this.#actions;
    this.#actions = [];
    return actions;
  }

  /** Whether the code has emitted an event in this turn, such as a report or an entry into a section. */
  get hasEmitted(): boolean {
    return this.#actions.some((action) => action.do === 'emit');
  }

  beginTurn(): void {
    this.hasTurn = true;
    this.#actions.unshift(...this.#held.splice(0));
  }

  /**
   * Delays the requests of this turn by `ms`, as a slow process would. If another turn begins sooner, it sends them
   * first, so their order stays. Returns false, and does nothing, if the turn has actions besides requests and timers.
   */
  holdRequests(ms: number): boolean {
    const isTimer = (action: CodeAction): boolean => action.do === 'setTimer' || action.do === 'cancelTimer';
    const others = this.#actions.filter((action) => !isTimer(action));
    if (others.some((action) => action.do !== 'submit' && action.do !== 'send')) return false;
    this.#held = others;
    this.#actions = this.#actions.filter(isTimer);
    this.setTimer(ms, () => undefined);
    return true;
  }

  do(action: CodeAction): void {
    if (action.do === 'setTimer' || action.do === 'emit') this.noteUse();
    if (this.isDead) return;
    if (!this.hasTurn) this.callOutOfTurn ??= captureCall();
    this.waits.onAction(action, this.#caller);
    this.#init.onAction(action, this.turn);
    this.#actions.push(action);
  }

  /**
   * Is called when user code uses this process, except to close something. If this process has ended and another one
   * has its turn, a module has kept a client or context of this one. The call has no effect, and is noted for a
   * warning.
   */
  noteUse(): void {
    const { running } = CodeProcess;
    if (this.isDead && running !== undefined && running !== this)
      running.callOfEndedProcess ??= captureCall();
  }

  emit(event: CodeEvent): void {
    this.do({ do: 'emit', event });
  }

  /** Attributes the requests that `run` submits to an earlier call, such as the `mkdirp` that they are part of. */
  onBehalfOf(call: Error, run: () => unknown): void {
    this.#caller = call;
    run();
    this.#caller = undefined;
  }

  /** Ends the process as a failure, even if the code catches the error. */
  abort(error: Error): never {
    this.#init.onAbort(error);
    throw error;
  }

  /** Opens a ZooKeeper client, and returns its handle. */
  newHandle(client: ProcessHandle, settings: HandleSettings): number {
    if (++this.#sessionSlots > MAX_SESSION_SLOTS)
      this.abort(
        new RangeError(
          `Zabsim simulates at most ${MAX_SESSION_SLOTS} ZooKeeper clients at once in a process`,
        ),
      );
    this.refusedMkdirp = undefined;
    const handle = ++this.#lastHandle;
    this.handles.set(handle, client);
    this.do({ do: 'newHandle', handle, ...settings });
    return handle;
  }

  /** Stops delivering the events of this handle to the code. */
  releaseHandle(handle: number): void {
    this.#lastReleased = this.handles.get(handle);
    this.handles.delete(handle);
  }

  onHandleNews(news: HandleNews): void {
    if (news.type === 'keeperState' && isSessionOver(news.state)) this.#sessionSlots--;
    if (news.type === 'watchEvent') this.waits.onWatchEvent();
    this.handles.get(news.handle)?.onNews(news);
  }

  submit(handle: number, body: RequestBody, answered: OnAnswer, isLost = false): void {
    this.do({ do: 'submit', body, ...(handle > 0 && { handle }), ...(isLost && { isLost }) });
    this.#pending.set(this.#nextOperation++, inThisContext(answered));
  }

  onAnswered(operation: number, err: number, body: ReplyBody): void {
    const answered = this.#pending.get(operation);
    this.#pending.delete(operation);
    answered?.(err, body);
  }

  setTimer(ms: number, run: () => void, { isSleep = false } = {}): number {
    const timer = ++this.#lastTimer;
    const isWork = this.#init.isWork?.(isSleep) === true;
    this.do({ do: 'setTimer', timer, ms: Math.max(0, ms), ...(isWork && { isWork }) });
    this.#timers.set(timer, inThisContext(run));
    return timer;
  }

  cancelTimer(timer: number): void {
    if (this.#timers.delete(timer)) this.do({ do: 'cancelTimer', timer });
  }

  onTimer(timer: number): void {
    const run = this.#timers.get(timer);
    this.#timers.delete(timer);
    this.waits.onTimerEnded(timer);
    run?.();
  }

  /** Returns the number of the connection. */
  connect(sid: Sid, socket: ProcessSocket): number {
    if (this.#sockets.size >= MAX_SESSION_SLOTS)
      this.abort(
        new RangeError(`Zabsim simulates at most ${MAX_SESSION_SLOTS} connections at once in a process`),
      );
    const isFurther = [...this.#sockets.values()].some(({ isLeaving }) => !isLeaving);
    const connection = ++this.#lastConnection;
    this.do({ do: 'connect', connection, sid, isFurther });
    this.#sockets.set(connection, socket);
    return connection;
  }

  /** Does nothing if the connection has ended. */
  disconnect(connection: number): void {
    if (this.#sockets.delete(connection)) this.do({ do: 'disconnect', connection });
  }

  /** Whether the code has ever opened a connection. */
  get hasConnected(): boolean {
    return this.#lastConnection > 0;
  }

  /** False for a connection that the code has closed. The code gets no more events of such a connection. */
  hasSocket(connection: number): boolean {
    return this.#sockets.has(connection);
  }

  onSocketNews(news: SocketNews): void {
    const socket = this.#sockets.get(news.connection);
    if (news.type === 'disconnected') this.#sockets.delete(news.connection);
    socket?.onNews(news);
  }
}
