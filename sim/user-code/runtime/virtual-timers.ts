/**
 * Takes over each timer of a client where Node creates it. So it does not matter how the code got at the timer: a
 * global, a function that a module has kept, `node:timers/promises`, `AbortSignal.timeout`, or a part of Node.
 *
 * The code keeps Node's own object, with its checks of arguments, its methods and its id. The real timer cannot fire,
 * because a run never yields to the event loop, and clears all its timers at the end.
 */
import timers from 'node:timers';
import timerPromises from 'node:timers/promises';
import type { CodeProcess } from './code-process.ts';
import { unfaked, unfakedPromised } from './fake-timers.ts';

type Callback = (...args: unknown[]) => void;

/** The private fields of Node's `Timeout` and `Immediate`. Each class has only its own. */
interface NodeTimer {
  _destroyed: boolean;
  readonly _onTimeout?: Callback | null;
  readonly _timerArgs?: readonly unknown[];
  readonly _idleTimeout?: number;
  readonly _idleStart?: number | null;
  readonly _repeat?: number | null;
  readonly _onImmediate?: Callback | null;
  readonly _argv?: readonly unknown[];
}

const SETTERS = ['setTimeout', 'setInterval', 'setImmediate'] as const;
const CLEARERS = ['clearTimeout', 'clearInterval', 'clearImmediate'] as const;
const NODE_TIMERS = Object.fromEntries(
  [...SETTERS, ...CLEARERS].map((name) => [name, unfaked(timers, name)]),
);
const NODE_TIMER_PROMISES = Object.fromEntries(SETTERS.map((name) => [name, unfakedPromised(name)]));
const clearTimeout = unfaked(timers, 'clearTimeout');
const clearImmediate = unfaked(timers, 'clearImmediate');

/**
 * After this many rounds, each further round of a loop over `await setImmediate()` takes 1 ms. Code that polls in this
 * way then reaches the time that it waits for, instead of being stopped as an endless loop.
 */
const QUICK_YIELDS = 20;

/** The timers of all clients in one run. */
export class VirtualTimers {
  readonly #pending = new Map<NodeTimer, AdoptedTimer>();
  readonly #signals: AbortSignal[] = [];
  /** For each process: the last turn that an `await setImmediate()` has started, and how many such turns in a row. */
  readonly #yields = new WeakMap<CodeProcess, { readonly turn: number; readonly rounds: number }>();

  #newest: NodeTimer | undefined = undefined;

  /** Whether Node has constructed a `Timeout`, and is about to put it into its list of real timers. */
  get isStartingTimer(): boolean {
    return this.#newest?._idleStart === null;
  }

  /**
   * The replacements for a run. Node's own timer functions replace any fake timers of a test runner. And the run keeps
   * each signal of `AbortSignal.timeout`, because Node holds it weakly, and the garbage collector must not decide
   * whether it fires.
   */
  get methods(): readonly (readonly [object, Readonly<Record<string, unknown>>])[] {
    const real = AbortSignal.timeout.bind(AbortSignal);
    const timeout = (ms: number): AbortSignal => {
      const signal = real(ms);
      this.#signals.push(signal);
      return signal;
    };
    return [
      [globalThis, NODE_TIMERS],
      [timers, NODE_TIMERS],
      [timerPromises, NODE_TIMER_PROMISES],
      [AbortSignal, { timeout }],
    ];
  }

  /** Is called from Node's constructor of the timer, and again if the code refreshes a timer that has fired. */
  adopt(resource: object, process: CodeProcess): void {
    const timer = (this.#newest = resource as NodeTimer);
    const isPromised = isResolver(timer._onTimeout ?? timer._onImmediate);
    const rounds = isPromised && isImmediate(timer) ? this.#roundsOf(process) + 1 : 0;
    // The wait tracker does not see a `Promise` that Node creates.
    const settle = isPromised ? process.waits.trackPromiseOfNode() : undefined;
    const adopted = new AdoptedTimer(timer, process, {
      // Node drops the fraction of a delay, in `insert` of lib/internal/timers.js.
      ms: Math.trunc(timer._idleTimeout ?? (rounds > QUICK_YIELDS ? 1 : 0)),
      onFired: () => {
        if (rounds > 0) this.#yields.set(process, { turn: process.turn, rounds });
      },
      onEnded: () => {
        this.#pending.delete(timer);
        settle?.();
      },
    });
    this.#pending.set(timer, adopted);
  }

  /** Clears the real timers at the end of the run. */
  clear(): void {
    for (const adopted of this.#pending.values()) adopted.clear();
    this.#signals.length = 0;
  }

  #roundsOf(process: CodeProcess): number {
    const last = this.#yields.get(process);
    return last?.turn === process.turn ? last.rounds : 0;
  }
}

const isImmediate = (timer: NodeTimer): boolean => '_onImmediate' in timer;

/** `node:timers/promises` gives its timer the function that resolves the `Promise`, which is native and has no name. */
const isResolver = (callback: Callback | null | undefined): boolean =>
  callback?.name === '' && Function.prototype.toString.call(callback).endsWith('{ [native code] }');

interface Adoption {
  readonly ms: number;
  readonly onFired: () => void;
  /** The timer has been cleared, or fires for the last time. */
  readonly onEnded: () => void;
}

/** Ties a timer of Node to a virtual timer, until Node marks it as destroyed. Every way to clear a timer does that. */
class AdoptedTimer {
  readonly #timer: NodeTimer;
  readonly #process: CodeProcess;
  readonly #adoption: Adoption;
  #virtual = 0;

  constructor(timer: NodeTimer, process: CodeProcess, adoption: Adoption) {
    this.#timer = timer;
    this.#process = process;
    this.#adoption = adoption;
    const set = (isDestroyed: boolean): void => {
      if (isDestroyed) this.#end();
    };
    Object.defineProperty(timer, '_destroyed', { get: () => false, set });
    const refresh = (): NodeTimer => {
      this.#start();
      return timer;
    };
    if (!isImmediate(timer))
      Object.defineProperty(timer, 'refresh', { value: refresh, configurable: true, writable: true });
    this.#start();
  }

  clear(): void {
    const timer: unknown = this.#timer;
    if (isImmediate(this.#timer)) clearImmediate(timer as NodeJS.Immediate);
    else clearTimeout(timer as NodeJS.Timeout);
  }

  #start(): void {
    this.#process.cancelTimer(this.#virtual);
    this.#virtual = this.#process.setTimer(this.#adoption.ms, () => this.#fire());
  }

  #end(): void {
    Object.defineProperty(this.#timer, '_destroyed', { value: true, writable: true });
    Reflect.deleteProperty(this.#timer, 'refresh');
    this.#process.cancelTimer(this.#virtual);
    this.#adoption.onEnded();
  }

  /** As in Node, an interval restarts after its callback, so an equal timer that the callback sets fires first. */
  #fire(): void {
    const timer = this.#timer;
    const { _onTimeout, _timerArgs, _idleTimeout, _repeat, _onImmediate, _argv } = timer;
    const repeats = typeof _repeat === 'number';
    this.#adoption.onFired();
    if (!repeats) this.clear();
    // Unlike a timer that was cleared, one that has fired can be refreshed.
    if (!isImmediate(timer)) Object.assign(timer, { _onTimeout, _timerArgs, _idleTimeout });
    try {
      (_onTimeout ?? _onImmediate)?.call(timer, ...(_timerArgs ?? _argv ?? []));
    } finally {
      if (repeats && !timer._destroyed) this.#start();
    }
  }
}
