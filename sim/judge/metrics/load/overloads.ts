/** Finds the times in which a server had more work than its cores could do. */
import { joinNeighbours } from '../../../kernel/join-neighbours.ts';
import { sum } from '../../../kernel/numbers.ts';
import { fromMs, type Micros, micros, toMs } from '../../../kernel/time.ts';
import { CPU_COSTS, type WorkKind } from '../../../model/catalogues/cpu-costs.ts';
import type { Overload, ServerWork } from '../../../model/trace/load.ts';
import { type CpuPeriod, PERIOD } from '../../../world/process/cpu-meter.ts';
import type { Server } from '../../../world/process/server.ts';

/** A shorter overload is a burst that no timeout notices. */
export const SHORTEST_OVERLOAD = fromMs(200);
/** An overload goes on across a lull of this length, as between two waves of clients. */
const LONGEST_GAP = fromMs(300);

/** A server is saturated in a period if work has waited for nearly all of it. */
export const isSaturated = ({ waited }: CpuPeriod): boolean => waited >= 0.9 * PERIOD;

/** The overloads of all servers before `end`, the one with the longest wait first. */
export const overloadsOf = (servers: readonly Server[], end: Micros): readonly Overload[] =>
  servers
    .flatMap((server) => overloadsOfServer(server, end))
    .toSorted((a, b) => b.longestWaitMs - a.longestWaitMs);

function overloadsOfServer({ name, cpu }: Server, end: Micros): Overload[] {
  if (cpu === undefined) return [];
  const saturated = cpu.periodsIn(0, end).filter(isSaturated);
  const spans = joinNeighbours(
    saturated.map(({ from }) => ({ from, to: micros(from + PERIOD), count: 1 })),
    (last, next) =>
      next.from - last.to > LONGEST_GAP ? undefined : { ...last, to: next.to, count: last.count + 1 },
  );
  // Bursts that only now and then fill a period are no overload, however long they go on.
  const long = spans.filter(
    ({ from, to, count }) => count * PERIOD >= Math.max(SHORTEST_OVERLOAD, (to - from) / 2),
  );
  return long.map(({ from, to }) => {
    const periods = cpu.periodsIn(from, to);
    const secondHalf = periods.filter((period) => period.from >= (from + to) / 2);
    return {
      server: name,
      fromMs: toMs(from),
      ...(to < end - PERIOD && { toMs: toMs(to) }),
      ms: toMs(micros(Math.min(to, end) - from)),
      peakCores: Math.round((100 * largest(periods, ({ used }) => used)) / PERIOD) / 100,
      longestWaitMs: toMs(micros(largest(periods, ({ longestWait }) => longestWait))),
      work: mainWorkIn(periods),
      lateConnections: sum(secondHalf, ({ work }) => work.get('accept')?.times ?? 0),
    };
  });
}

const largest = (periods: readonly CpuPeriod[], valueOf: (period: CpuPeriod) => number): number =>
  periods.reduce((most, period) => Math.max(most, valueOf(period)), 0);

/** All work of these periods, by its kind. */
export function workIn(periods: readonly CpuPeriod[]): readonly ServerWork[] {
  const all = new Map<WorkKind, { kind: WorkKind; times: number; units: number }>();
  for (const [kind, { times, units }] of periods.flatMap(({ work }) => [...work])) {
    const tally = all.getOrInsertComputed(kind, () => ({ kind, times: 0, units: 0 }));
    tally.times += times;
    tally.units += units;
  }
  return [...all.values()];
}

const costOf = ({ kind, units }: ServerWork): number => units * CPU_COSTS[kind];

/** The kind of work that has cost the most. Waking threads is left out, because it is only the means of other work. */
export const mainWorkIn = (periods: readonly CpuPeriod[]): ServerWork | undefined =>
  workIn(periods)
    .filter(({ kind }) => kind !== 'wake')
    .toSorted((a, b) => costOf(b) - costOf(a))[0];
