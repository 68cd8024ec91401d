/** Runs a plan until its timeline is done and all servers serve, or until the timeline stalls beyond any timeout. */
import type { EnsembleConfig } from '../../protocol/config.ts';
import { sum } from '../../sim/kernel/numbers.ts';
import { fromMs } from '../../sim/kernel/time.ts';
import { amountOfStated, loadingMs, threadSpeed } from '../../sim/model/plan/data-times.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import type { HealthProbe, HealthProbes } from '../../sim/model/catalogues/health-probes.ts';
import { whyNotServing } from '../../sim/world/process/supervisor/ask.ts';
import type { Cluster } from '../../sim/run/cluster.ts';
import type { Simulation } from '../../sim/run/simulation.ts';
import type { RunResult } from '../../sim/model/trace/result.ts';
import type { AwaitedServer } from '../../sim/model/trace/supervision.ts';
import { runToEnd } from '../io/run-to-end.ts';
import { EVENTS_PER_SLICE } from '../../sim/kernel/sliced.ts';

export interface RunControl {
  readonly signal: AbortSignal;
  readonly onSlice?: () => void;
}

export interface EndCondition {
  /** The servers are not checked, and the run is not ended, before this time. */
  readonly fromMs: number;
  /** The run ends when `isDone` has held, and all servers have served, for this long. */
  readonly calmMs: number;
  /** The run also ends if the timeline injects no fault for this long. */
  readonly patienceMs: number;
  readonly isDone: (cluster: Cluster) => boolean;
  /** Is called every `LOOK_MS`, from `fromMs` on. */
  readonly onLook?: (cluster: Cluster, nowMs: number) => void;
}

export interface Watched {
  readonly result: RunResult;
  /** Since when `isDone` held and all servers served. Undefined if that was not so at the end. */
  readonly backAtMs: number | undefined;
  readonly endMs: number;
  readonly lastStepMs: number;
  /** The servers that should have run at the end, but were down, did not serve, or were not ready. */
  readonly away: readonly AwaitedServer[];
  /** The run was ended at `MAX_EVENTS`, so it does not tell whether the servers would have come back. */
  readonly isCutOff: boolean;
}

export const LOOK_MS = 100;
/** A `durationMs` that is never reached, for plans that `watchRun` ends. */
export const OPEN_END_MS = 7 * 24 * 3_600_000;
/** The most events between two faults of the timeline. Only a storm of votes or a very short tick exceeds it. */
const MAX_EVENTS = 1_000_000;

/** Three times the loading time: a server may load its data, wait for a new leader's snapshot, and get a SNAP. */
export const dataMs = ({ data, cpu }: RunPlan): number =>
  3 * Math.ceil(loadingMs(amountOfStated(data)) / threadSpeed(cpu));

const decidingMs = (
  probe: HealthProbe | undefined,
  threshold: 'failureThreshold' | 'successThreshold',
): number =>
  probe === undefined
    ? 0
    : probe.initialDelayMs + probe[threshold] * Math.max(probe.periodMs, probe.timeoutMs);

/** How long the liveness probe takes to kill a server. A server that stays up this long has passed the probe. */
export const survivingMs = ({ liveness }: HealthProbes = {}): number =>
  decidingMs(liveness, 'failureThreshold');

/** The longest time that the probes take to declare a serving server ready. */
export const readyMs = ({ startup, readiness }: HealthProbes = {}): number =>
  sum([startup, readiness], (probe) => decidingMs(probe, 'successThreshold'));

/** How long to wait for a server: twice the sum of all timeouts, caches and probes that can delay it. */
export function patienceMs(plan: RunPlan, config: EnsembleConfig, probes: HealthProbes | undefined): number {
  const { tickTime, initLimit, syncLimit, maxNotificationInterval } = config;
  const { cacheMs = 0, negativeCacheMs = 0, publishAfterMs = 0 } = plan.dns ?? {};
  const ofServers = (initLimit + syncLimit) * tickTime + maxNotificationInterval + dataMs(plan);
  return 2 * (ofServers + cacheMs + negativeCacheMs + publishAfterMs + readyMs(probes) + survivingMs(probes));
}

/** The servers that are meant to run, and do not serve or are not ready. */
export const awayIn = ({ supervisor }: Cluster): readonly AwaitedServer[] =>
  supervisor.replicas.flatMap((server) => {
    const why = server.isUp ? (supervisor.podOf(server).whyUnavailable(0) ?? whyNotServing(server)) : 'down';
    return why === undefined ? [] : [{ server: server.name, why }];
  });

/** Advances a run in steps of `LOOK_MS`, so that a caller can look at the run and decide when it ends. */
export class Stepper {
  nowMs = 0;

  /** Runs one slice. `isOver` is asked after each step. */
  advance(
    simulation: Simulation,
    isOver: (cluster: Cluster, nowMs: number) => boolean,
  ): RunResult | undefined {
    const { cluster } = simulation;
    const until = cluster.queue.processed + EVENTS_PER_SLICE;
    while (cluster.queue.processed < until) {
      if (this.nowMs + LOOK_MS >= cluster.plan.durationMs) return simulation.advance(EVENTS_PER_SLICE);
      this.nowMs += LOOK_MS;
      const result = simulation.advanceTo(fromMs(this.nowMs));
      if (result !== undefined) return result;
      if (isOver(cluster, this.nowMs)) return endAt(simulation, this.nowMs);
    }
    return undefined;
  }
}

function endAt(simulation: Simulation, nowMs: number): RunResult {
  // Virtual time stops at the last event, which may be long before `nowMs`. An empty event moves it there.
  simulation.cluster.queue.schedule(fromMs(nowMs), () => undefined);
  simulation.advanceTo(fromMs(nowMs));
  return simulation.endFaultPhase().result;
}

/** Runs the plan until `watch` ends it. If aborted, rejects with the signal's reason. */
export async function watchRun(
  plan: RunPlan,
  seed: string,
  watch: EndCondition,
  { signal, ...control }: RunControl,
): Promise<Watched> {
  const stepper = new Stepper();
  let lastStep = { count: 0, atMs: 0, events: 0 };
  let seen: Pick<Watched, 'backAtMs' | 'away' | 'isCutOff'> = {
    backAtMs: undefined,
    away: [],
    isCutOff: false,
  };
  const isOver = (cluster: Cluster, nowMs: number): boolean => {
    if (nowMs < watch.fromMs) return false;
    const { faults, queue } = cluster;
    if (faults.injections.length > lastStep.count)
      lastStep = { count: faults.injections.length, atMs: nowMs, events: queue.processed };
    const away = awayIn(cluster);
    const backAtMs = away.length === 0 && watch.isDone(cluster) ? (seen.backAtMs ?? nowMs) : undefined;
    seen = { backAtMs, away, isCutOff: queue.processed - lastStep.events > MAX_EVENTS };
    watch.onLook?.(cluster, nowMs);
    // A run on real servers is not ended early, because their recorded answers fit only the recorded duration.
    if (cluster.plan.real !== undefined) return false;
    if (backAtMs !== undefined) return nowMs >= backAtMs + watch.calmMs;
    return seen.isCutOff || nowMs >= lastStep.atMs + watch.patienceMs;
  };
  const advance = (simulation: Simulation): RunResult | undefined => stepper.advance(simulation, isOver);
  const result = await runToEnd(
    { ...control, scenario: plan.name, plan, seed, options: { slices: false }, advance },
    signal,
  );
  if (result === undefined) throw signal.reason;
  return { ...seen, endMs: stepper.nowMs, lastStepMs: lastStep.atMs, result };
}

/** Runs the first start of the servers. The plan has no clients, and its timeline only starts servers. */
export function watchStart(plan: RunPlan, seed: string, control: RunControl): Promise<Watched> {
  const { ensemble, supervisor } = plan;
  const inTurnMs = ensemble.servers.length * (readyMs(supervisor) + (supervisor?.minReadyMs ?? 0));
  const watch = {
    fromMs: 0,
    calmMs: survivingMs(supervisor),
    patienceMs: inTurnMs + patienceMs(plan, ensemble, supervisor),
    isDone: ({ faults }: Cluster) => faults.injections.length === plan.timeline.length,
  };
  return watchRun({ ...plan, durationMs: OPEN_END_MS }, seed, watch, control);
}
