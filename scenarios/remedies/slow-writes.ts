/** Finds by further runs why writes were slow. */
import { hadSlowWrites } from '../../sim/metrics/load/slow-writes.ts';
import type { RunPlan } from '../../sim/plan/plan.ts';
import type { Service } from '../../sim/run/service-run.ts';
import type { Delay, Latency, RunResult, Slowness } from '../../sim/trace/result.ts';
import { withoutDelay } from './delays.ts';
import { type Difference, FurtherRuns, guiltyDefects, type Test } from './further-runs.ts';

const DELAYS: readonly Delay[] = ['disks', 'network', 'cpu'];

/** Something is blamed if the writes take at most this share of their time without it. */
const GUILTY_SHARE = 0.6;

/**
 * A defect is tried first, and then stands alone. It is often a race, which faster links or CPUs miss with every seed,
 * although they were not slow.
 */
export function* withSlownessTested(plan: RunPlan, result: RunResult, events: number): Test<RunResult['latency']> {
  const { writes } = result.latency;
  if (writes === undefined || !hadSlowWrites(plan, result)) return result.latency;
  // A run that was cut short still tells, if it has made more writes than the whole first run.
  const tells = (run: Service): boolean => !run.isCutShort || (run.latency.writes?.replies ?? 0) > writes.replies;
  const runs = new FurtherRuns(plan, result, { events, untilMs: Infinity, tells });
  const without = (delay: Delay): Difference => ({ key: delay, plan: withoutDelay(plan, delay) });
  const times: (number | undefined)[] = [];
  for (const delay of DELAYS) times.push(p99Of(yield* runs.run(without(delay))));
  const [disks, network, cpu] = times;
  const isComplete = disks !== undefined && network !== undefined && cpu !== undefined;
  const causes = [...(yield* defectsOf(plan, writes, runs))];
  for (const id of causes.length > 0 ? [] : DELAYS) {
    const p99Ms = yield* confirmedP99(without(id), writes, runs);
    if (p99Ms !== undefined) causes.push({ id, p99Ms });
  }
  return { ...result.latency, writes: { ...writes, ...(isComplete && { p99MsWithout: { disks, network, cpu } }), causes } };
}

function* defectsOf(plan: RunPlan, writes: Latency, runs: FurtherRuns): Test<readonly Slowness[]> {
  const times = new Map<string, number | undefined>();
  const defects = yield* guiltyDefects(plan, function* (repair) {
    times.set(repair.key, yield* confirmedP99(repair, writes, runs));
    return times.get(repair.key) !== undefined;
  });
  const p99Ms = times.get(defects.join());
  return p99Ms === undefined ? [] : [{ id: 'defect', ...(defects.length === 1 && { detail: defects[0] }), p99Ms }];
}

/** The highest `p99Ms` with this difference, if it makes the writes fast with several seeds whose writes are slow. */
function* confirmedP99(difference: Difference, writes: Latency, runs: FurtherRuns): Test<number | undefined> {
  const fastMs = GUILTY_SHARE * writes.p99Ms;
  const { is, held } = yield* runs.test(
    { own: writes, again: ({ latency }) => ((latency.writes?.p99Ms ?? 0) > fastMs ? latency.writes : undefined) },
    {
      difference: () => difference,
      holds: (run, usual) => (p99Of(run) ?? Infinity) <= Math.min(GUILTY_SHARE * usual.p99Ms, fastMs),
    },
  );
  return is === 'confirmed' ? Math.max(...held.map(({ run }) => p99Of(run) ?? 0)) : undefined;
}

const p99Of = (run: Service | undefined): number | undefined => run?.latency.writes?.p99Ms;
