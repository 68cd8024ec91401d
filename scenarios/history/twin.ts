/** Runs the twin of a failure: the same seed without the known defects that are to blame. */
import { REPAIRED } from '../../protocol/release/release.ts';
import { Recording } from '../../sim/explain/recording.ts';
import { differingSteps, type Twins, withOwnMark } from '../../sim/explain/stories/twin.ts';
import { isPromise } from '../../sim/judge/checkers/promise-names.ts';
import { EVENTS_PER_SLICE, type Sliced } from '../../sim/kernel/sliced.ts';
import type { PlannedRun, RunPlan } from '../../sim/model/plan/plan.ts';
import { isStory, MAX_EXPLAINED_EVENTS } from '../../sim/model/trace/chain.ts';
import { DivergenceFinder } from '../../sim/model/trace/divergence.ts';
import { isBroken, type PromiseResult } from '../../sim/model/trace/result.ts';
import type { TraceSink } from '../../sim/model/trace/trace-events.ts';
import { diskReaderOf } from '../../sim/run/explanations.ts';
import { JudgedRun, SimulationFailure } from '../../sim/run/judged-run.ts';
import { startPromiseRun } from '../../sim/run/what-if.ts';
import { releaseFlagOf, repairedPlan } from './plan-defects.ts';
import type { JudgedPlan } from './responsible-defects.ts';

/** The promises with `brokenBy.twin`, and with stories whose marks are on steps that the twin doesn't share. */
export function* withTwins({ plan, seed, promises }: JudgedPlan): Sliced<readonly PromiseResult[]> {
  const made = new Map<string, TwinRun | undefined>();
  const compared: PromiseResult[] = [];
  for (const promise of promises) {
    const defects = isPromise(promise.name) ? (promise.brokenBy?.defects ?? []) : [];
    const key = defects.join();
    if (defects.length > 0 && !made.has(key)) made.set(key, yield* twinOf({ plan, seed }, defects));
    compared.push(withTwin(promise, made.get(key)));
  }
  return compared;
}

interface TwinRun {
  readonly release: string | undefined;
  readonly broken: readonly string[];
  /** Undefined if the twin is too long to record. */
  readonly twins: Twins | undefined;
}

function withTwin(promise: PromiseResult, run: TwinRun | undefined): PromiseResult {
  const { name, brokenBy, chain } = promise;
  if (run === undefined || brokenBy === undefined || run.broken.includes(name)) return promise;
  const { release, broken, twins } = run;
  const story = twins && chain && isStory(chain) ? withOwnMark(chain, twins) : undefined;
  const steps = twins && story && differingSteps(story, twins);
  const twin = { ...(release !== undefined && { release }), broken, ...(steps && { steps }) };
  return { ...promise, ...(story && { chain: story }), brokenBy: { ...brokenBy, twin } };
}

/** Undefined if the twin runs into a bug of Zabsim. That is no error, because the user hasn't asked for the run. */
function* twinOf(run: PlannedRun, defects: readonly string[]): Sliced<TwinRun | undefined> {
  const twin = { ...run, plan: planWithout(run.plan, defects) };
  try {
    const judged = startPromiseRun(twin);
    let verdict = judged.advance(EVENTS_PER_SLICE);
    for (; verdict === undefined; verdict = judged.advance(EVENTS_PER_SLICE)) yield;
    const broken = verdict.promises.filter(isBroken).map(({ name }) => name);
    const isShort = (verdict.events ?? 0) <= MAX_EXPLAINED_EVENTS;
    const twins = isShort ? yield* recordedTwins(run, twin, broken) : undefined;
    return { release: releaseFlagOf(run.plan, twin.plan), broken, twins };
  } catch (error) {
    if (error instanceof SimulationFailure) return undefined;
    throw error;
  }
}

/** A release that consists of nothing but these defects becomes `repaired`, which reads better than `X,-X`. */
function planWithout(plan: RunPlan, defects: readonly string[]): RunPlan {
  const repaired = repairedPlan(plan, defects);
  return plan.release === defects.join() ? { ...repaired, release: REPAIRED } : repaired;
}

function* recordedTwins(
  run: PlannedRun,
  other: PlannedRun,
  broken: readonly string[],
): Sliced<Twins | undefined> {
  const finder = new DivergenceFinder();
  const own = yield* recorded(run, finder.first);
  const twin = yield* recorded(other, finder.second);
  const divergence = finder.divergence();
  return divergence && { own, twin, disks: diskReaderOf(other), broken, divergence };
}

function* recorded({ plan, seed }: PlannedRun, sink: TraceSink): Sliced<Recording> {
  const recording = new Recording(plan, true);
  const run = new JudgedRun(plan, seed, { sinks: [recording, sink], details: recording, checkers: false });
  const { queue } = run.cluster;
  for (let pause = EVENTS_PER_SLICE; ; pause += EVENTS_PER_SLICE) {
    run.runWhile(() => queue.processed < pause);
    if (queue.processed < pause) return recording;
    yield;
  }
}
