/** What a comparison reads from each run. For every measure, less is better. */
import { joinNeighbours } from '../../sim/kernel/join-neighbours.ts';
import { sum } from '../../sim/kernel/numbers.ts';
import { median } from '../../sim/kernel/quantile.ts';
import type { Expectation, RunPlan } from '../../sim/model/plan/plan.ts';
import { clientsWithLostSession, endOf, type Outage, type RunResult } from '../../sim/model/trace/result.ts';
import { lacksFault } from './goals.ts';

interface Definition {
  readonly title: string;
  readonly unit: 'count' | 'wait' | 'latency';
  /** Infinity for a wait that did not end, and undefined if the run does not tell. */
  readonly of: (result: RunResult) => number | undefined;
  /** For a latency: the share of the writes that took longer. */
  readonly tail?: number;
  /** Whether the expectation is a limit for this measure. */
  readonly hasLimit?: (expectation: Expectation) => boolean;
}

const limitsLatency = (share: number) => (one: Expectation) =>
  one.kind === 'latency' && one.requests === 'writes' && one.share === share && one.client === undefined;

const limitsOutage = (isOfClient: boolean) => (one: Expectation) =>
  one.kind === 'outage' && one.requests !== 'reads' && (one.client !== undefined) === isOfClient;

/** A service that does not return has answered only the writes before its failure, so it would seem the fastest. */
const writesOf = ({ latency, outages }: RunResult): RunResult['latency']['writes'] =>
  outages.some(({ ensemble, toMs }) => ensemble && toMs === undefined) ? undefined : latency.writes;

/** The errors that a client gives to a request for which no server has replied. */
const LOSSES = ['CONNECTIONLOSS', 'SESSIONEXPIRED'];

/** The requests without a reply: all that didn't succeed, except those that a server refused. */
const droppedIn = ({ operations: { failed, unknown }, errors }: RunResult): number =>
  failed + unknown - sum(Object.entries(errors), ([name, count]) => (LOSSES.includes(name) ? 0 : count));

/** The most harmful comes first. The keys are the fields of JSON and the columns of CSV. */
export const MEASURES = {
  lostWrites: { title: 'lost writes', unit: 'count', of: ({ lostWrites }) => lostWrites },
  noWritesMs: {
    title: 'no writes',
    unit: 'wait',
    of: ({ outages }) => longestOf(waitsIn(outages.filter(({ ensemble }) => ensemble))),
    hasLimit: limitsOutage(false),
  },
  lostSessions: { title: 'lost sessions', unit: 'count', of: clientsWithLostSession },
  slowestClientMs: {
    title: 'slowest client',
    unit: 'wait',
    of: ({ outages }) => longestOf([...waitsByClient(outages).values()].flat()),
    hasLimit: limitsOutage(true),
  },
  droppedRequests: { title: 'dropped requests', unit: 'count', of: droppedIn },
  writeP99Ms: {
    title: 'p99 write',
    unit: 'latency',
    of: (result) => writesOf(result)?.p99Ms,
    tail: 0.01,
    hasLimit: limitsLatency(0.99),
  },
  writeMedianMs: {
    title: 'typical write',
    unit: 'latency',
    of: (result) => writesOf(result)?.medianMs,
    tail: 0.5,
    hasLimit: limitsLatency(0.5),
  },
} as const satisfies Record<string, Definition>;

export type Measure = keyof typeof MEASURES;
export const MEASURE_NAMES = Object.keys(MEASURES) as readonly Measure[];
export type Values = Readonly<Record<Measure, number | undefined>>;

/** On a lossy network, a short wait is often open by chance when the scenario ends. It counts as far as it got. */
const SHORT_MS = 3000;

/** The length of an outage, or Infinity if it never ended. */
export const lengthOf = ({ toMs, ms }: Outage): number =>
  toMs === undefined && ms >= SHORT_MS ? Infinity : ms;

/** The measures of a run, and what a comparison must know in order to be fair. */
export interface Figures {
  readonly values: Values;
  /** Whether a fault didn't fire in this run. If so, tables and statistical tests ignore the run's figures. */
  readonly lacksFault: boolean;
  /** The run ended early, or while the ensemble was down, or during its longest wait. Its values may be too low. */
  readonly isCutShort: boolean;
  /** How many faults were injected. */
  readonly faults: number;
  /** The share of all requests that got no reply. */
  readonly droppedShare: number;
}

export function figuresOf(result: RunResult, { durationMs }: RunPlan): Figures {
  const { operations, virtualMs } = result;
  const outages = result.outages.map((one) =>
    lengthOf(one) < Infinity ? { toMs: endOf(one), ...one } : one,
  );
  const entries = MEASURE_NAMES.map((name) => [name, MEASURES[name].of({ ...result, outages })]);
  const isCut = (one: Outage): boolean =>
    one.toMs === undefined &&
    (one.ensemble || (one.ms < SHORT_MS && outages.every(({ ms }) => ms <= one.ms)));
  return {
    values: Object.fromEntries(entries) as Values,
    lacksFault: lacksFault(result.outcomes),
    isCutShort: virtualMs < durationMs || result.outages.some(isCut),
    faults: result.faults.length,
    droppedShare: droppedIn(result) / Math.max(1, sum(Object.values(operations))),
  };
}

export function tailOf(measure: Measure): number | undefined {
  const { tail }: Definition = MEASURES[measure];
  return tail;
}

/** The lowest limit that the scenario expects for this measure. */
export function limitOf({ expectations }: RunPlan, measure: Measure): number | undefined {
  const { hasLimit }: Definition = MEASURES[measure];
  const limits = expectations.flatMap((one) =>
    hasLimit?.(one) === true && 'maxMs' in one ? [one.maxMs] : [],
  );
  return limits.toSorted((a, b) => a - b)[0];
}

export type Wait = readonly [fromMs: number, toMs: number];

const longestOf = (waits: readonly Wait[]): number =>
  waits.reduce((ms, [from, to]) => Math.max(ms, to - from), 0);

/** Adjacent outages, such as the ensemble's and then the client's own, become one wait. */
const waitsIn = (outages: readonly Outage[]): readonly Wait[] =>
  joinNeighbours(
    outages.map(({ fromMs, toMs = Infinity }): Wait => [fromMs, toMs]),
    ([from, to], next): Wait | undefined => (next[0] <= to ? [from, Math.max(to, next[1])] : undefined),
  );

export function waitsByClient(outages: readonly Outage[]): ReadonlyMap<string, readonly Wait[]> {
  const byClient = new Map<string, Outage[]>();
  for (const outage of outages)
    for (const client of outage.clients) byClient.getOrInsertComputed(client, () => []).push(outage);
  return new Map([...byClient].map(([client, own]) => [client, waitsIn(own)]));
}

export interface Spread {
  readonly median: number;
  readonly worst: number;
}

export const spreadOf = (values: readonly number[]): Spread => ({
  median: median(values),
  worst: values.reduce((a, b) => Math.max(a, b), 0),
});
