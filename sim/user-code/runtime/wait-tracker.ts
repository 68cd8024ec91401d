import { fromMs, type Micros, micros } from '../../kernel/time.ts';
import type { CodeAction } from '../../model/plan/client-plan.ts';
import type { WaitState } from '../../model/trace/trace-events.ts';
import type { Awaited } from '../../model/plan/client-code.ts';
import { captureCall, isCalledByUser, recordCall, userLocation } from './source-locations.ts';

type Settle = (value: unknown) => void;
export type Executor = (resolve: Settle, reject: Settle) => void;

/** A `new Promise` that has not settled. User code has created it, or Zabsim on behalf of that code. */
interface PendingPromise {
  readonly call: Error;
  readonly turn: number;
  readonly since: Micros;
  /** How many listeners the process had added when the `Promise` was created. */
  readonly listenersBefore: number;
  /** The executor has sent a request, so the answer to that request may settle the `Promise`. */
  isRequest: boolean;
  /** The path of a watch that the code set later in the same turn. The watcher may settle the `Promise`. */
  watchedPath: string | undefined;
  /** The watch was set while the executor was running, and not by code that ran after it. */
  hasOwnWatch: boolean;
  /** The call, later in the same turn, that started work outside of the simulation. */
  outsideCall: Error | undefined;
}

interface PendingTimer {
  readonly call: Error;
  readonly since: Micros;
  readonly until: Micros;
}

/** The status of the code at the end of its turn. */
interface CodeStatus {
  /** A request, a timer or a socket is open, and will wake the code. */
  readonly isWaiting: boolean;
  /** The client function has not returned. */
  readonly isUnfinished: boolean;
  /** The client function has not returned, and not even a watch or a listener can wake it. */
  readonly isStuck: boolean;
}

/** Busy code with this many pending `Promise`s from one turn is probably in a loop that lacks an `await`. */
const PROMISES_OF_A_LOOP = 100;

/**
 * Infers what the code in one process waits for, and at which source location. JavaScript does not reveal which
 * `Promise` a function awaits, so the tracker assumes that it is one of the newest pending ones. The tracker observes
 * only what the code does (`Promise`s, requests, timers and listeners), and never reads its source text.
 *
 * Each turn ends in one of four wait states, and any state can follow any other:
 *
 * - `works`: a request, a timer or a socket is open.
 * - `awaits`: nothing is open, and the function awaits a `Promise` that was created with its latest watch.
 * - `stuck`: like `awaits`, but no watch and no listener of an open ZooKeeper client or of a signal is left.
 * - `listens`: all other cases. The function has returned, or it stays only for its callbacks.
 */
export class WaitTracker {
  /** Signs of a forgotten `await`: for each call, what the code did without waiting for it. */
  readonly missingAwaits = new Map<Error, string>();
  /** The pending `Promise`s, oldest first. */
  readonly #pending: PendingPromise[] = [];
  /** The `Promise`s whose executors are running, the innermost last. */
  readonly #executing: PendingPromise[] = [];
  readonly #timers = new Map<number, PendingTimer>();
  #state: WaitState = 'works';
  #turn = 0;
  #now = micros(0);
  #listeners = 0;
  #hasListened = false;
  #lastRequest: { readonly call: Error; readonly turn: number; readonly op: string } | undefined;
  #lastWatchedPath: string | undefined;
  #lastOutside: { readonly call: Error; readonly turn: number } | undefined;

  get turn(): number {
    return this.#turn;
  }

  /** The call that created the newest pending `Promise`. */
  get lastPromiseCall(): Error | undefined {
    return this.#pending.at(-1)?.call;
  }

  beginTurn(now: Micros): void {
    this.#turn++;
    this.#now = now;
  }

  /** `call` is the call that a request belongs to, if that is not the current call. */
  onAction(action: CodeAction, call?: Error): void {
    if (action.do === 'submit') this.#onRequest(action, call);
    else if (action.do === 'cancelTimer') this.onTimerEnded(action.timer);
    else if (action.do === 'setTimer')
      this.#timers.set(action.timer, {
        call: captureCall(),
        since: this.#now,
        until: micros(this.#now + fromMs(action.ms)),
      });
    else if (action.do === 'emit' && action.event.type === 'entered') {
      const last = this.#lastRequest;
      if (last?.turn === this.#turn && last.op.startsWith('create'))
        this.missingAwaits.set(
          last.call,
          `entered \`${action.event.section}\` before its create was answered`,
        );
    }
  }

  onTimerEnded(timer: number): void {
    this.#timers.delete(timer);
  }

  /** The code has added a listener to an emitter. Such a listener may settle one of its `Promise`s. */
  onListener(): void {
    this.#listeners++;
  }

  /** The code has started work that has no virtual time, such as reading a file. */
  onOutsideWork(): void {
    const call = captureCall();
    this.#lastOutside = { call, turn: this.#turn };
    for (const pending of this.#createdIn(this.#turn)) pending.outsideCall ??= call;
  }

  /**
   * A watch has fired. A `Promise` that stays pending still counts as waiting for that watch, unless the code may be
   * waiting for something else. That is possible in three cases:
   *
   * - The code has listeners, and some pending `Promise` has set no watch in its executor.
   * - This `Promise` has set no watch in its executor.
   * - The code has added a listener since it created this `Promise`.
   */
  onWatchEvent(): void {
    const mayAwaitEvent = this.#listeners > 0 && this.#pending.some(({ hasOwnWatch }) => !hasOwnWatch);
    for (const pending of this.#newest)
      if (mayAwaitEvent || !pending.hasOwnWatch || pending.listenersBefore < this.#listeners)
        pending.watchedPath = undefined;
  }

  #onRequest({ body }: Extract<CodeAction, { do: 'submit' }>, call?: Error): void {
    const path: unknown = 'path' in body ? body.path : undefined;
    if (String(path).includes('[object Promise]'))
      throw new TypeError(`the path ${String(path)} is made of a promise. Is an \`await\` missing?`);
    this.#lastRequest = { call: recordCall(body, call), turn: this.#turn, op: body.op };
    const innermost = this.#executing.at(-1);
    if (innermost !== undefined) innermost.isRequest = true;
    if (!('watch' in body) || !body.watch) return;
    this.#lastWatchedPath = body.path;
    for (const pending of this.#createdIn(this.#turn)) pending.watchedPath = body.path;
    for (const pending of this.#executing) pending.hasOwnWatch = true;
  }

  /** Wraps an executor, so that the tracker sees when the executor runs and when its `Promise` settles. */
  track(executor: Executor): Executor {
    return (resolve, reject) => {
      const pending = this.#newPending();
      let isPending = true;
      const tracked =
        (settle: Settle): Settle =>
        (value) => {
          if (isPending) this.#onSettled(pending);
          isPending = false;
          settle(value);
        };
      this.#pending.push(pending);
      this.#executing.push(pending);
      try {
        executor(tracked(resolve), tracked(reject));
      } catch (error) {
        tracked(reject)(error);
      }
      this.#executing.pop();
    };
  }

  /** Notes a `Promise` that Node has created for the code. Returns the function to call when it settles. */
  trackPromiseOfNode(): () => void {
    const pending = this.#newPending();
    this.#pending.push(pending);
    return () => this.#onSettled(pending);
  }

  #newPending(): PendingPromise {
    return {
      call: captureCall(),
      turn: this.#turn,
      since: this.#now,
      listenersBefore: this.#listeners,
      isRequest: false,
      watchedPath: undefined,
      hasOwnWatch: false,
      outsideCall: undefined,
    };
  }

  #onSettled(settled: PendingPromise): void {
    this.#pending.splice(this.#pending.lastIndexOf(settled), 1);
    if (settled.isRequest || settled.turn === this.#turn) return;
    // The remaining `Promise`s of earlier turns no longer count as waiting for a watch. They may have lost a race
    // against this one, and then nothing awaits them.
    for (const other of this.#newest) if (other.turn < this.#turn) other.watchedPath = undefined;
  }

  /** Returns the actions of this turn, followed by a `rested` event for each change of the wait state. */
  endTurn(actions: readonly CodeAction[], status: CodeStatus): readonly CodeAction[] {
    // The first listener always causes a `listens` event, because the checkers must learn of it in any wait state.
    const listens = this.#listeners > 0 && !this.#hasListened ? this.#changeState('listens') : [];
    this.#hasListened = this.#listeners > 0;
    return [...actions, ...listens, ...this.#changeState(this.#stateOf(status))];
  }

  #changeState(state: WaitState): readonly CodeAction[] {
    if (state === this.#state) return [];
    this.#state = state;
    return [{ do: 'emit', event: { type: 'rested', rest: state } }];
  }

  #stateOf({ isWaiting, isUnfinished, isStuck }: CodeStatus): WaitState {
    if (isWaiting) return 'works';
    const awaitsWatch = this.#newest.some(
      ({ watchedPath, outsideCall }) =>
        watchedPath !== undefined && watchedPath === this.#lastWatchedPath && outsideCall === undefined,
    );
    if (!isUnfinished || !awaitsWatch) return 'listens';
    return isStuck ? 'stuck' : 'awaits';
  }

  /**
   * Whether stuck code waits for something outside of the simulation. That is assumed in four cases:
   *
   * - The code has never sent a request.
   * - The code has no pending `Promise` that the tracker knows, so it awaits one that Node has created.
   * - Outside work was started after one of the newest `Promise`s, in the same turn.
   * - Outside work was started in this turn, and the newest `Promise`s are older. An older one may be the loser of a
   *   race, or the wrapper that a compiler has put around an async function.
   *
   * Otherwise the code has used ZooKeeper and awaits a `Promise` of its own: it stays on purpose, or relies on a watch.
   */
  get waitsOutside(): boolean {
    const newest = this.#newest;
    if (this.#lastRequest === undefined || newest.length === 0) return true;
    const hasJustStarted = this.#lastOutside?.turn === this.#turn;
    return newest.some(
      ({ outsideCall, turn }) => outsideCall !== undefined || (hasJustStarted && turn < this.#turn),
    );
  }

  /** The pending `Promise`s of the latest turn that created one. Older ones are mostly the losers of a race. */
  get #newest(): readonly PendingPromise[] {
    return this.#createdIn(this.#pending.at(-1)?.turn);
  }

  #createdIn(turn: number | undefined): readonly PendingPromise[] {
    return this.#pending.slice(this.#pending.findLastIndex((pending) => pending.turn !== turn) + 1);
  }

  /**
   * The source location of the current wait. The candidates are, in this order: outside work of this turn, the newest
   * timer or else the newest `Promise`, and a request of this turn.
   */
  get waitLocation(): string | undefined {
    const outside = this.#lastOutside?.turn === this.#turn ? this.#lastOutside.call : undefined;
    const newest = [...this.#timers.values()].at(-1)?.call ?? this.lastPromiseCall;
    const request = this.#lastRequest?.turn === this.#turn ? this.#lastRequest.call : undefined;
    return (
      (outside && userLocation(outside)) ??
      (newest && userLocation(newest)) ??
      (request && userLocation(request))
    );
  }

  /** What the user's code waits for. A library's timers, such as the one for its pings, don't count. */
  get awaited(): Awaited {
    const timer = [...this.#timers.values()].findLast(({ call }) => isCalledByUser(call));
    const { call, since } = timer ??
      this.#pending.at(-1) ?? { call: this.#lastRequest?.call, since: this.#now };
    return { since, until: timer?.until, place: call && userLocation(call) };
  }

  /** The code has died of a TypeError. If it has just sent a request, it may have used the `Promise` as the answer. */
  onTypeError(): void {
    const last = this.#lastRequest;
    if (last?.turn === this.#turn)
      this.missingAwaits.set(last.call, `failed before its ${last.op} was answered`);
  }

  /** The last sign of a forgotten `await`, as a sentence that follows the name of the client. */
  get hint(): string | undefined {
    const [call, what] = [...this.missingAwaits].at(-1) ?? [];
    return call && `${what}: ${missingAwaitText(call)}`;
  }

  /** A hint for busy code that keeps creating `Promise`s and awaits none of them. */
  get loopHint(): string | undefined {
    const pending = this.#pending.at(-PROMISES_OF_A_LOOP);
    return pending?.turn === this.#turn
      ? `It begins one thing after another: ${missingAwaitText(pending.call)}`
      : undefined;
  }
}

function missingAwaitText(call: Error): string {
  const location = userLocation(call);
  return `is an \`await\` missing${location === undefined ? '' : ` at ${location}`}?`;
}
