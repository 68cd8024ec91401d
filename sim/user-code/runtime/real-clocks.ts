/**
 * Notices when a client calls a real clock or random function that `kept-functions.ts` cannot redirect: one that a
 * module has kept before Zabsim was loaded, or the class `Date` itself. Nothing can replace such a copy, but the
 * inspector sees each call: a breakpoint on the function has a condition that reports the call, and never pauses.
 *
 * A breakpoint makes V8 compile all code anew. So it is set only if a module may have kept such a function.
 */
import crypto from 'node:crypto';
import type * as Inspector from 'node:inspector';
import { createRequire } from 'node:module';
import os from 'node:os';
import { isInTool, mayKeepClock, mayKeepRandom } from './clock-keepers.ts';
import { closureVariable } from './closure-variable.ts';
import { unfaked } from './fake-timers.ts';
import { realOf } from './forwarders.ts';
import { CRYPTO_RANDOMS, WEB_CRYPTO, WEB_RANDOMS } from './seeded-random.ts';
import { captureCall, isInLibrary, locationsIn } from './source-locations.ts';
import { VirtualNode } from './virtual-node.ts';
import { TEMPORAL, TEMPORAL_NOW_METHODS } from './virtual-temporal.ts';

/** State is stored on `process.memoryUsage`, which the inspector's context (Node's main one) shares with Jest's. */
const KEY = 'zabsim/clocks';
const SHARED = `globalThis.process.memoryUsage['${KEY}']`;

interface Watch {
  /** It stays connected, because closing the debugger would also drop the counters of a tool for code coverage. */
  readonly session: Inspector.Session;
  /** The function that gets the next breakpoint. */
  next?: object;
  onRead?: ((clock: string) => void) | undefined;
}

const method = (of: object, name: string): object => realOf(Reflect.get(of, name) as object);

type Watched = readonly (readonly [name: string, real: object])[];

const CLOCKS: Watched = [
  ['new Date()', unfaked(globalThis, 'Date')],
  ['Date.now()', method(unfaked(globalThis, 'Date'), 'now')],
  ['performance.now()', method(unfaked(globalThis, 'performance'), 'now')],
  ['process.hrtime()', realOf(unfaked(process, 'hrtime'))],
  ['process.hrtime.bigint()', method(unfaked(process, 'hrtime'), 'bigint')],
  ['process.uptime()', method(process, 'uptime')],
  ...TEMPORAL_NOW_METHODS.filter((name) => name !== 'timeZoneId').map(
    (name) => [`Temporal.Now.${name}()`, method(TEMPORAL?.Now ?? {}, name)] as const,
  ),
];

const RANDOMS: Watched = [
  ['Math.random()', method(Math, 'random')],
  ...CRYPTO_RANDOMS.map((name) => [`crypto.${name}()`, method(crypto, name)] as const),
  ...WEB_RANDOMS.map((name) => [`crypto.${name}()`, method(WEB_CRYPTO, name)] as const),
];

export const isRandomFunction = (name: string): boolean => RANDOMS.some(([random]) => random === name);

/** The CommonJS files that were loaded before Zabsim, as by a setup file. The first run takes them to its search. */
const loadedEarlier = Object.keys(createRequire(import.meta.url).cache);
const searched = new Set<string>();
const watched = new Set<Watched>();
let watch: Watch | undefined;

/** Sets the breakpoints for what the test's modules may have kept. Call it before a run, from the test's stack. */
export function prepareClockWatch(): void {
  if (!process.features.inspector) return;
  const callers = locationsIn(captureCall()).map((location) => location.replace(/:\d+:\d+$/, ''));
  const files = [...callers, ...process.argv.slice(1, 2)].filter((file) => !searched.has(file));
  for (const file of files) searched.add(file);
  if (!watched.has(CLOCKS) && mayKeepClock(files)) setBreakpoints(CLOCKS, nativeUptime());
  if (!watched.has(RANDOMS) && mayKeepRandom(files, loadedEarlier.splice(0))) setBreakpoints(RANDOMS);
}

/** `os.uptime` wraps a native function twice. A breakpoint on a wrapper would hit much of Node's other code too. */
function nativeUptime(): Watched {
  const checked = closureVariable(method(os, 'uptime'), 'fn');
  const native = checked && closureVariable(checked, 'fn');
  return typeof native === 'function' ? [['os.uptime()', native]] : [];
}

function setBreakpoints(functions: Watched, more: Watched = []): void {
  watched.add(functions);
  watch ??= (Reflect.get(process.memoryUsage, KEY) as Watch | undefined) ?? connect();
  for (const [name, real] of [...functions, ...more]) setBreakpoint(watch, name, real);
}

function connect(): Watch {
  const { Session } = createRequire(import.meta.url)('node:inspector') as typeof Inspector;
  const session = new Session();
  session.connect();
  session.post('Debugger.enable');
  session.post('Debugger.setSkipAllPauses', { skip: true });
  const connected = { session };
  Reflect.set(process.memoryUsage, KEY, connected);
  return connected;
}

/** The breakpoint is set before this returns, because an inspector session in the same thread answers at once. */
function setBreakpoint(shared: Watch, name: string, clock: object): void {
  const readsClock = name === 'new Date()' ? 'arguments.length === 0' : 'true';
  const condition = `void (${readsClock} && ${SHARED}.onRead?.('${name}'))`;
  shared.next = clock;
  shared.session.post('Runtime.evaluate', { expression: `${SHARED}.next` }, (error, answer) => {
    if (error !== null) return;
    const { objectId } = answer.result;
    shared.session.post('Debugger.setBreakpointOnFunctionCall', { objectId, condition });
  });
}

/** Reports each call of a watched function with its source location, until the returned function is called. */
export function watchRealClocks(onRead: (clock: string, location: string) => void): () => void {
  const shared = watch;
  if (shared === undefined) return () => undefined;
  shared.onRead = (clock) => {
    if (!VirtualNode.isInstalled) return;
    const call = captureCall();
    const location = callerOfClock(call);
    if (location !== undefined && !isForTool(call)) onRead(clock, location);
  };
  // Between runs the breakpoints are off, because each condition takes about 20 µs.
  shared.session.post('Debugger.setBreakpointsActive', { active: true });
  return () => {
    shared.session.post('Debugger.setBreakpointsActive', { active: false });
    shared.onRead = undefined;
  };
}

/** Whether a test tool has read the clock for the user's code, as Vitest does when the code writes to the console. */
const isForTool = (call: Error): boolean =>
  isInTool(locationsIn(call).find((location) => isInTool(location) || !isInLibrary(location)) ?? '');

/**
 * Below the breakpoint's condition are the frames of the clock and its caller, but a function of Node's C++ code has no
 * frame. Returns undefined if the caller is in Node or Zabsim.
 */
function callerOfClock({ stack = '' }: Error): string | undefined {
  const lines = stack.split('\n');
  const below = lines.slice(lines.findIndex((line) => /^\s*at (?:\S+\.)?eval \(/.test(line)) + 1);
  // These frames are those of `promisify`, and the wrappers of `os.uptime`.
  const frames = below.filter((line) => !/node:(?:internal\/(?:util|errors)|os):|at new Promise /.test(line));
  return locationsIn({ name: '', message: '', stack: frames.slice(0, 2).join('\n') })[0];
}
