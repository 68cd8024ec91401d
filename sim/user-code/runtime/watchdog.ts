import { threadId, Worker } from 'node:worker_threads';
import { isInNodesBookkeeping, userLocation, userOrLibraryLocation } from './source-locations.ts';
import { type NextStep, type WatchdogData, watchdogThread } from './watchdog-thread.ts';

const ON_BUSY = 'zabsim/onBusy';

/** The limit and the number of a turn are shared with the watchdog thread as 32-bit integers. */
const MAX_INT32 = 2 ** 31 - 1;

/** The first run with user code starts the watchdog thread, which then lasts as long as the process. */
let watchdog: WatchdogData | undefined;
let lastTurn = 0;

/**
 * Stops a turn that uses more than `limitMs` of processor time. Code that never waits blocks its thread, so a second
 * thread has to stop it:
 *
 * 1. The watchdog thread sees that one turn has lasted while the process used `limitMs` of processor time. A process
 *    that is paused in a debugger uses none.
 * 2. The watchdog thread connects to the inspector of this thread, and pauses the code.
 * 3. The inspector calls `onBusy` in this thread, on top of the stack of the code. So `onBusy` can read the location.
 * 4. The inspector terminates the code. Termination is not an exception, so the code cannot catch it.
 */
export function startWatchdog(limitMs: number, onBusy: (mayStep: boolean) => NextStep): void {
  if (watchdog === undefined && limitMs === Infinity) return;
  const { turn, limitMs: limit } = (watchdog ??= startThread());
  Atomics.store(limit, 0, Math.min(limitMs, MAX_INT32));
  // The callback is stored on `process.memoryUsage`, because the inspector evaluates in Node's main context. Jest gives
  // tests their own globals and a copy of `process`, but both copies have the same function objects.
  Object.assign(process.memoryUsage, {
    [ON_BUSY]: (busyTurn: number, realProcess: typeof process, mayStep: boolean) => {
      if (Atomics.load(turn, 0) !== busyTurn) return 'resume';
      const next = onBusy(mayStep);
      if (next === 'terminate') resetAsyncStack(realProcess);
      return next;
    },
  });
}

/**
 * The watchdog may pause busy code while no user code is on the stack. It then steps on to find a source location, but
 * at most this often, because a loop inside a library never reaches user code.
 */
const MAX_DEBUGGER_STEPS = 1000;
/** The limit is lower in a library, because a line of the library will do as a location, and each step is slow. */
const MAX_STEPS_IN_LIBRARY = 50;

/**
 * The number of debugger steps after which the watchdog ends the code on this stack. Without `mayStep`, a step has
 * taken too long, as it may on a busy machine. Even then Node's bookkeeping is left first, or later runs would have no
 * timers.
 */
export function maxStepsAt(call: Error, mayStep: boolean): number {
  if (isInNodesBookkeeping(call)) return 2 * MAX_DEBUGGER_STEPS;
  if (!mayStep) return 0;
  if (userOrLibraryLocation(call) === undefined) return MAX_DEBUGGER_STEPS;
  return userLocation(call) === undefined ? MAX_STEPS_IN_LIBRARY : 0;
}

export function turnBegins(): void {
  lastTurn = (lastTurn % MAX_INT32) + 1;
  if (watchdog !== undefined) Atomics.store(watchdog.turn, 0, lastTurn);
}

export function turnEnds(): void {
  if (watchdog !== undefined) Atomics.store(watchdog.turn, 0, 0);
}

function startThread(): WatchdogData {
  const shared = (): Int32Array => new Int32Array(new SharedArrayBuffer(4));
  const workerData: WatchdogData = { turn: shared(), limitMs: shared(), threadId, onBusy: ON_BUSY };
  // The program is passed as text, so the bundle needs no separate file for it. The thread inherits no flags
  // and no variables, because these could preload the user's modules.
  const program = `(${watchdogThread.toString()})(require)`;
  new Worker(program, { eval: true, workerData, execArgv: [], env: {} }).unref();
  return workerData;
}

/**
 * Clears Node's stack of async contexts before the code is terminated. Node aborts the process if a callback on that
 * stack never returns, and it clears the stack when it handles an uncaught error. So this function reports an uncaught
 * error, while the real listeners are removed.
 */
function resetAsyncStack(realProcess: typeof process): void {
  const { _fatalException: onUncaught } = realProcess as typeof process & {
    readonly _fatalException: (error: Error, isFromPromise: boolean) => void;
  };
  const listeners = realProcess.rawListeners('uncaughtException');
  realProcess.removeAllListeners('uncaughtException').once('uncaughtException', () => undefined);
  onUncaught(new Error('the code of a client was stopped'), false);
  for (const listener of listeners) realProcess.on('uncaughtException', listener);
}
