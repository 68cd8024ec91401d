/** Puts the marks, measures and event loop figures of `performance` on the virtual clock. */
import perfHooks, { type EventLoopUtilization, type PerformanceEntry } from 'node:perf_hooks';
import { processInTurn, realOf } from './forwarders.ts';
import { type Method, type Replacements, rewritten, withDefault } from './replacements.ts';

const { performance: real } = perfHooks;

/** The marks and measures of each simulated process. Node has only one list, which would mix clients and runs. */
const timelines = new WeakMap<object, PerformanceEntry[]>();
const madeInRuns = new WeakSet<PerformanceEntry>();

const timeline = (): PerformanceEntry[] => {
  const process = processInTurn();
  return process === undefined ? [] : timelines.getOrInsert(process, []);
};

const callNode = (name: string, ...args: unknown[]): unknown =>
  realOf(Reflect.get(Object.getPrototypeOf(real) as object, name) as Method).apply(real, args);

/** Node creates the entry, so that it checks the arguments and notifies each `PerformanceObserver`. */
function record(method: 'mark' | 'measure', ...args: unknown[]): PerformanceEntry {
  const entry = callNode(method, ...args) as PerformanceEntry;
  madeInRuns.add(entry);
  timeline().push(entry);
  return entry;
}

const matches = (entry: PerformanceEntry, name: string | undefined, type: string | undefined): boolean =>
  entry.name === (name ?? entry.name) && entry.entryType === (type ?? entry.entryType);

const entries = (name?: string, type?: string): PerformanceEntry[] =>
  timeline()
    .filter((entry) => matches(entry, name, type))
    .sort((a, b) => a.startTime - b.startTime);

function clear(name: string | undefined, type: string): void {
  const all = timeline();
  all.push(...all.splice(0).filter((entry) => !matches(entry, name, type)));
}

/** The milestones of Node's start, which all happen at virtual time 0. */
const MILESTONES = { nodeStart: 0, v8Start: 0, environment: 0, bootstrapComplete: 0, loopStart: 0 };

/** The time of the mark with this name. A mark that was set outside of a run counts as set when the run began. */
function timeOf(mark: unknown): unknown {
  if (typeof mark !== 'string') return mark;
  const own = timeline().findLast((entry) => matches(entry, mark, 'mark'));
  if (own !== undefined) return own.startTime;
  const known = callNode('getEntriesByName', mark, 'mark') as PerformanceEntry[];
  if (Object.hasOwn(MILESTONES, mark) || known.some((entry) => !madeInRuns.has(entry))) return 0;
  throw new DOMException(`The "${mark}" performance mark has not been set`, 'SyntaxError');
}

type MeasureOptions = Readonly<Partial<Record<'start' | 'end' | 'duration' | 'detail', unknown>>>;

/** Follows `calculateStartDuration` in Node's lib/internal/perf/usertiming.js, and passes both ends as numbers. */
function measure(name: string, from?: string | MeasureOptions | null, endMark?: string): PerformanceEntry {
  const options = typeof from === 'string' ? {} : (from ?? {});
  const { start, end, duration, detail } = options;
  if (start === undefined && end === undefined) {
    const first = typeof from === 'string' ? from : 0;
    return record('measure', name, { detail, start: timeOf(first), end: timeOf(endMark ?? real.now()) });
  }
  const last = end ?? (duration === undefined ? real.now() : undefined);
  return record('measure', name, { detail, duration, start: timeOf(start), end: timeOf(last) }, endMark);
}

/** Computing takes no virtual time, so the event loop is always idle. */
function eventLoopUtilization(first?: EventLoopUtilization, second?: EventLoopUtilization): object {
  const idle = second === undefined ? real.now() - (first?.idle ?? 0) : (first?.idle ?? 0) - second.idle;
  return { idle, active: 0, utilization: 0 };
}

const withStartTime = ([name, options]: unknown[]): unknown[] => [
  name,
  withDefault(options, 'startTime', real.now()),
];

const METHODS = {
  mark: (...args: unknown[]) => record('mark', ...(args.length === 0 ? [] : withStartTime(args))),
  measure,
  getEntries: () => entries(),
  getEntriesByName: entries,
  getEntriesByType: (type: string) => entries(undefined, type),
  clearMarks: (name?: string) => clear(name, 'mark'),
  clearMeasures: (name?: string) => clear(name, 'measure'),
  eventLoopUtilization,
};

export const PERFORMANCE_METHODS: readonly string[] = Object.keys(METHODS);

const TIMING = {
  get nodeTiming(): object {
    const times = { startTime: 0, duration: real.now(), ...MILESTONES, loopExit: -1, idleTime: real.now() };
    const json = { name: 'node', entryType: 'node', ...times };
    return { ...json, uvMetricsInfo: { loopCount: 0, events: 0, eventsWaiting: 0 }, toJSON: () => json };
  },
};

export function performanceMethods(): readonly Replacements[] {
  const [, markClass] = rewritten(perfHooks, ['PerformanceMark'], withStartTime);
  return [
    [real, METHODS],
    [real, TIMING],
    [perfHooks, { eventLoopUtilization, ...markClass }],
    [globalThis, 'PerformanceMark' in globalThis ? markClass : {}],
  ];
}
