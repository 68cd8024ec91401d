/** What a comparison reads from each run. For every measure, less is better. */
import { getOrAdd } from '../../sim/kernel/get-or-add.ts';
import { joinNeighbours } from '../../sim/kernel/join-neighbours.ts';
import { median } from '../../sim/kernel/quantile.ts';
import type { Expectation, RunPlan } from '../../sim/model/plan/plan.ts';
import { clientsWithLostSession, endOf, type Outage, type RunResult } from '../../sim/model/trace/result.ts';

interface Definition {
  readonly title: string;
  readonly unit: 'count' | 'wait' | 'latency';
  /** Infinity for a wait that did not end, and undefined if the run does not tell. */
  readonly of: (result: RunResult) => number | undefined;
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
  writeP99Ms: {
    title: 'p99 write',
    unit: 'latency',
    of: (result) => writesOf(result)?.p99Ms,
    hasLimit: limitsLatency(0.99),
  },
  writeMedianMs: {
    title: 'typical write',
    unit: 'latency',
    of: (result) => writesOf(result)?.medianMs,
    hasLimit: limitsLatency(0.5),
  },
} as const satisfies Record<string, Definition>;

export type Measure = keyof typeof MEASURES;
export const MEASURE_NAMES = Object.keys(MEASURES) as readonly Measure[];
export type Values = Readonly<Record<Measure, number | undefined>>;

/** On a lossy network, a short wait is often open by chance when the scenario ends. It counts as far as it got. */
const SHORT_MS = 3000;

export function valuesOf(result: RunResult): Values {
  const outages = result.outages.map((one) => (one.ms < SHORT_MS ? { toMs: endOf(one), ...one } : one));
  const entries = MEASURE_NAMES.map((name) => [name, MEASURES[name].of({ ...result, outages })]);
  return Object.fromEntries(entries) as Values;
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
    for (const client of outage.clients) getOrAdd(byClient, client, () => []).push(outage);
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
