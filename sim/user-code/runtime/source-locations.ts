/**
 * Finds the source location (`/project/lock.ts:31:15`) of a call in user code. A call is kept as an `Error`, because V8
 * formats a stack only when it is read, and most stacks are never read.
 */
import { unescape } from 'node:querystring';
import type { RequestBody } from '../../../protocol/client-packets.ts';
import type { Micros } from '../../kernel/time.ts';
import type { OperationLocations } from '../../model/plan/plan.ts';
import type { Party, PartyNames } from '../../model/trace/party.ts';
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
  locationsIn(call).find((location) => !isInLibrary(location));

/** Like `userLocation`, but falls back to the innermost frame in a library. */
export const userOrLibraryLocation = (call: Error): string | undefined =>
  userLocation(call) ?? locationsIn(call)[0];

export const isInLibrary = (location: string): boolean => location.includes('/node_modules/');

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

const REQUEST_CALLS = new WeakMap<RequestBody, Error>();

/** Remembers which call has submitted a request. By default that is the current call. */
export function recordRequestCall(body: RequestBody, call = captureCall()): Error {
  REQUEST_CALLS.set(body, call);
  return call;
}

export function requestLocation(body: RequestBody): string | undefined {
  const call = REQUEST_CALLS.get(asSent(body));
  return call && userLocation(call);
}

/** Records the call behind each operation, so that a replay without the code can still show source locations. */
export class OperationCalls implements TraceSink {
  readonly #calls = new Map<Party, Map<number, Error>>();

  onEvent(_at: Micros, party: Party, event: TraceEvent): void {
    if (event.type !== 'invoked') return;
    const call = REQUEST_CALLS.get(asSent(event.body));
    if (call !== undefined)
      this.#calls.getOrInsertComputed(party, () => new Map<number, Error>()).set(event.op, call);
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
