/**
 * Finds the source location (`src/lock.ts:31:15`) of a call in user code. A call is kept as an `Error`, because V8
 * formats a stack only when it is read, and most stacks are never read.
 */
import { unescape } from 'node:querystring';
import type { RequestBody } from '../../../protocol/client-packets.ts';
import type { Micros } from '../../kernel/time.ts';
import type { OperationLocations } from '../../model/plan/plan.ts';
import type { Party, PartyNames } from '../../model/trace/party.ts';
import { StatementNumbers } from '../../model/trace/statements.ts';
import type { TraceEvent, TraceSink } from '../../model/trace/trace-events.ts';
import { asSent } from '../../world/workload/hidden-logins.ts';

/** Test runners add a query to a module's URL to load it again, as in `a.test.ts?vitest=17:3:9`. */
const QUERY = /\?.*?(?=(?::\d+:\d+)?$)/;

/** The root of the package, whether this module runs from the sources or from `dist`. */
const ROOT = pathOf(new URL('../../..', import.meta.url).href).replace(/(?<=\/)dist\/$/, '');
const ZABSIM_FOLDERS = ['protocol', 'sim', 'scenarios', 'reports', 'dist'].map(
  (folder) => `${ROOT}${folder}/`,
);

/** The number of frames in a stack. Node's default of ten often ends inside a library, before any user code. */
const STACK_DEPTH = 50;

/** Deepens the stacks of the errors that user code throws. Returns a function that restores the limit. */
export function deepenStacks(): () => void {
  const depth = Error.stackTraceLimit;
  Error.stackTraceLimit = Math.max(depth, STACK_DEPTH);
  return () => {
    Error.stackTraceLimit = depth;
  };
}

/** The location of the innermost frame in the user's own code. */
export const userLocation = (call: Error): string | undefined =>
  fromProject(locationsIn(call).find((location) => !isInLibrary(location)));

/** Like `userLocation`, but falls back to the innermost frame in a library. */
export const userOrLibraryLocation = (call: Error): string | undefined =>
  userLocation(call) ?? fromProject(locationsIn(call)[0]);

/** Makes a location inside the working directory relative, so that it's short and the same in every checkout. */
function fromProject(location: string | undefined): string | undefined {
  const folder = pathOf(process.cwd()).replace(/\/?$/, '/');
  return location?.startsWith(folder) ? location.slice(folder.length) : location;
}

export const isInLibrary = (location: string): boolean => location.includes('/node_modules/');

/** Whether the innermost frame outside of Zabsim and Node is the user's own code, and not a library. */
export function isCalledByUser(call: Error): boolean {
  const [location] = locationsIn(call);
  return location !== undefined && !isInLibrary(location);
}

/** Whether the innermost frame outside of Zabsim belongs to Node itself, or is missing. */
export function isCalledByNode({ stack = '' }: Error): boolean {
  const caller = stack.split('\n').find((line) => /^\s*at (?:.* \()?node:/.test(line) || isOutside(line));
  return caller === undefined || !isOutside(caller);
}

/** Whether user code is inside a call to Node's timers or async hooks. Ending it there would corrupt their lists. */
export function isInNodesBookkeeping({ stack = '' }: Error): boolean {
  const lines = stack.split('\n');
  const inner = lines.slice(0, Math.max(0, lines.findIndex(isOutside)));
  return inner.some((line) => /\bnode:(?:internal\/)?(?:timers|async_hooks)\b/.test(line));
}

const isOutside = (line: string): boolean => locationsIn({ name: '', message: '', stack: line }).length > 0;

/** Captures the current stack. */
export function captureCall(): Error {
  const depth = Error.stackTraceLimit;
  Error.stackTraceLimit = STACK_DEPTH;
  const error = new Error();
  Error.stackTraceLimit = depth;
  return error;
}

const CALLS = new WeakMap<RequestBody | TraceEvent, Error>();

/** Remembers which call has submitted a request or made a statement. By default that is the current call. */
export function recordCall(made: RequestBody | TraceEvent, call = captureCall()): Error {
  CALLS.set(made, call);
  return call;
}

export function requestLocation(body: RequestBody): string | undefined {
  const call = CALLS.get(asSent(body));
  return call && userLocation(call);
}

/** Records the call behind each operation and statement, so that a replay without the code can show source lines. */
export class OperationCalls implements TraceSink {
  readonly #calls = new Map<Party, Map<number, Error>>();
  readonly #statements = new StatementNumbers();
  readonly #lastExitOf: (party: Party) => Error | undefined;

  /** `lastExitOf` gives a client's last call of `process.exit`, whose event the simulation makes a step later. */
  constructor(lastExitOf: (party: Party) => Error | undefined) {
    this.#lastExitOf = lastExitOf;
  }

  onEvent(_at: Micros, party: Party, event: TraceEvent): void {
    const number = event.type === 'invoked' ? event.op : this.#statements.next(party, event);
    if (number === undefined) return;
    const made = event.type === 'invoked' ? event.body : event;
    const call = event.type === 'crashed' ? this.#lastExitOf(party) : CALLS.get(asSent(made));
    if (call !== undefined)
      this.#calls.getOrInsertComputed(party, () => new Map<number, Error>()).set(number, call);
  }

  locations(nameOf: PartyNames): OperationLocations {
    return Object.fromEntries([...this.#calls].map(([party, calls]) => [nameOf(party), byLocation(calls)]));
  }
}

function byLocation(calls: ReadonlyMap<number, Error>): OperationLocations[string] {
  const operations = new Map<string, number[]>();
  // The calls of a loop have equal stacks, and reading each of them would take longer than the run.
  const known = new Map<string | undefined, string | undefined>();
  for (const [op, call] of calls) {
    if (!known.has(call.stack)) known.set(call.stack, userOrLibraryLocation(call));
    const location = known.get(call.stack);
    if (location !== undefined) operations.getOrInsertComputed(location, () => []).push(op);
  }
  return Object.fromEntries(operations);
}

/**
 * A frame as V8 prints it: `at name (/path:1:2)` or `at async /path:1:2`. The path may be a `file://` URL, may begin
 * with a drive or a share of Windows, and may contain parentheses. Code from `eval` has no file.
 */
const FRAME =
  /^\s*at (?!.*\(eval at )(?:async )?(?:.*? \()??((?:file:\/\/|\/|\\\\|[a-z]:[/\\]).*:\d+:\d+)\)?$/i;

/** Normalizes a path to `/` and a capital drive letter, so that it is the same from Node and from a test runner. */
function pathOf(written: string): string {
  const isUrl = written.startsWith('file://');
  const path = isUrl ? unescape(written.replace(/^file:(?:\/\/(?=\/))?/, '').replace(QUERY, '')) : written;
  const withSlashes = path.startsWith('/') ? path : path.replaceAll('\\', '/');
  return withSlashes.replace(/^\/?([a-z]:\/)/i, (_, drive: string) => drive.toUpperCase());
}

/** The locations of all frames outside of Node and Zabsim, the innermost first. */
export const locationsIn = ({ stack = '' }: Error): readonly string[] =>
  stack
    .split('\n')
    .flatMap((line) => FRAME.exec(line)?.[1] ?? [])
    .map(pathOf)
    .filter((location) => !isOwnFile(location));

export const isOwnFile = (path: string): boolean =>
  ZABSIM_FOLDERS.some((own) => pathOf(path).startsWith(own));
