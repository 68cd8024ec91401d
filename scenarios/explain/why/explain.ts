import { defined } from '../../../protocol/assert.ts';
import { fromMs, type Micros, micros } from '../../../sim/kernel/time.ts';
import type { PlannedRun, RunPlan } from '../../../sim/model/plan/plan.ts';
import { isBroken, type PromiseResult, type RunResult } from '../../../sim/model/trace/result.ts';
import type { SimulationOptions } from '../../../sim/run/simulation.ts';
import { partyNames } from '../../../sim/model/plan/party-names.ts';
import type { TraceEvent, TraceSink } from '../../../sim/model/trace/trace-events.ts';
import type { SearchGenerator } from '../../io/drive-search.ts';
import { interval, type Estimate } from './estimate.ts';
import { JumpSearch, isClear, isClose, type Jump } from './jump-search.ts';
import type { Party } from '../../../sim/model/trace/party.ts';
import { isMessageEvent } from '../../../sim/model/trace/event-kinds.ts';
import { formatTraceEvent } from '../../../sim/model/trace/trace-format.ts';
import type { RecordedDraw } from '../../../sim/kernel/recording-random.ts';
import { drawText } from '../../../sim/run/run-comparison.ts';

/** An explanation says when a broken promise became likely, and what happened then. */
export interface Explanation {
  readonly promise: string;
  readonly evidence: readonly string[];
  readonly brokenAt: Micros;
  /** The times at which events happened. A moment is an index in this list. */
  readonly times: readonly Micros[];
  /** The estimates of all moments that were examined, oldest first. The last estimate is the failure itself. */
  readonly estimates: readonly Estimate[];
  /** Undefined if the failure was always likely, or became likely gradually. */
  readonly jump: Jump | undefined;
  /** The events and the random draws from the moment before the jump up to the moment after it. */
  readonly events: readonly string[];
  readonly draws: readonly string[];
}

/** Above this probability the failure hardly depends on the random draws. */
const CERTAIN = 0.8;

export function shapeOf({ jump, estimates: [first] }: Explanation): 'jump' | 'always' | 'gradual' {
  if (jump !== undefined) return 'jump';
  return first !== undefined && interval(first)[0] > CERTAIN ? 'always' : 'gradual';
}

/** A run of the same plan that the search needs. */
interface NeededRun {
  readonly seed: string;
  readonly options: SimulationOptions;
}

/** Yields the runs that it needs, and is resumed with the result of each. */
type RunSearch<Found> = SearchGenerator<NeededRun, RunResult, Found>;

/** The number of moments examined first, and how many may follow: enough to find one of 2²⁰ moments by halving. */
const GRID = 16;
const REFINEMENTS = 24;

/** If this many futures of a moment all fail or all pass, the search draws no more of them. That saves most runs. */
const AGREEING = 8;

/** The most runs of a search: the first, the last, and the futures of each moment and again of the jump's sides. */
export const maxRuns = (futures: number): number => 2 + (GRID + REFINEMENTS + 2) * futures;

/**
 * Finds the moment at which a failure became likely. For a moment, the run is repeated up to it, and from
 * there on with other random draws, up to `futures` times. The share of these futures that fail estimates how
 * likely the failure was at that moment. `onEstimate` gets each estimate during the search. Returns undefined
 * if no promise is broken.
 */
export function* explainFailure(
  failed: PlannedRun,
  futures: number,
  onEstimate?: (at: Micros, estimate: Estimate) => void,
): RunSearch<Explanation | undefined> {
  const { plan, seed } = failed;
  const moments = new Moments();
  const { promises } = yield { seed, options: { sinks: [moments] } };
  const promise = explainedPromise(promises, plan);
  if (promise === undefined) return undefined;
  const times = moments.until(fromMs(promise.atMs ?? Infinity));
  const estimate = (moment: number, first: number, least = futures): RunSearch<Estimate> =>
    estimateAt(
      seed,
      promise.name,
      { moment, at: defined(times[moment], 'its time') },
      { first, least, most: futures },
    );

  const grid = evenly(times, GRID);
  const search = new JumpSearch({ last: times.length, grid, futures, refinements: REFINEMENTS });
  for (let moment = search.next(); moment !== undefined; moment = search.next()) {
    // The beginning gets all futures, because it decides whether the failure was always likely.
    const found = yield* estimate(moment, 0, moment === 0 ? futures : AGREEING);
    search.add(found);
    onEstimate?.(defined(times[moment], 'its time'), found);
  }
  let { jump } = search;
  if (jump !== undefined) {
    // The largest of many jumps may be the largest by chance, so both its sides are estimated again with other futures.
    const before = yield* estimate(jump.before.moment, futures);
    const isFailure = jump.after.moment === times.length;
    const after = isFailure ? jump.after : yield* estimate(jump.after.moment, futures);
    jump = isClear({ before, after }) ? { before, after } : undefined;
  }
  const window = jump && (yield* watchJump(failed, times, jump));
  return {
    promise: promise.name,
    evidence: promise.evidence ?? [],
    brokenAt: defined(times.at(-1), 'the time of the failure'),
    times,
    estimates: search.estimates.map(
      (first) => [jump?.before, jump?.after].find((second) => second?.moment === first.moment) ?? first,
    ),
    jump,
    events: window?.events ?? [],
    draws: window?.draws ?? [],
  };
}

function* estimateAt(
  seed: string,
  promise: string,
  { moment, at }: { readonly moment: number; readonly at: Micros },
  { first, least, most }: Record<'first' | 'least' | 'most', number>,
): RunSearch<Estimate> {
  let failed = 0;
  let futures = 0;
  while (futures < most && (futures < least || (failed > 0 && failed < futures))) {
    const other = `${seed}/future ${String(first + futures++)}`;
    // At the beginning nothing has been drawn yet, so the futures are runs with other seeds.
    const { promises } = yield at === 0
      ? { seed: other, options: {} }
      : { seed, options: { redraw: { at, seed: other } } };
    if (promises.some((each) => each.name === promise && isBroken(each))) failed++;
  }
  return { moment, failed, futures };
}

/** Collects the events of the jump, and the purposes of its random draws, each once. */
function* watchJump(
  { plan, seed }: PlannedRun,
  times: readonly Micros[],
  jump: Jump,
): RunSearch<Pick<Explanation, 'events' | 'draws'>> {
  const from = times[jump.before.moment] ?? 0;
  const to = times[jump.after.moment] ?? Infinity;
  const isDuringJump = (at: Micros): boolean => from <= at && at < to;
  const nameOf = partyNames(plan);
  const events: string[] = [];
  const draws = new Set<string>();
  const onEvent = (at: Micros, party: Party, event: TraceEvent): void => {
    if (isDuringJump(at) && (isClose(jump) || !isMessageEvent(event.type)))
      events.push(formatTraceEvent(at, party, event, nameOf));
  };
  const onDraw = (at: Micros, draw: RecordedDraw): void => {
    if (isDuringJump(at)) draws.add(drawText(draw, nameOf));
  };
  yield { seed, options: { sinks: [{ onEvent }], onDraw } };
  return { events, draws: [...draws] };
}

/** Collects the times at which something happens in a run. */
export class Moments implements TraceSink {
  /** The times ascend from 0, when nothing has been drawn yet. */
  readonly #times: Micros[] = [micros(0)];

  onEvent(at: Micros): void {
    if (at !== this.#times.at(-1)) this.#times.push(at);
  }

  until(end: Micros): readonly Micros[] {
    return this.#times.filter((at) => at <= end);
  }
}

/** Chooses up to `count` moments that are spread evenly over time. The beginning is one of them. */
export function evenly(times: readonly Micros[], count: number): readonly number[] {
  const end = times.at(-1) ?? 0;
  const moments = Array.from({ length: count }, (_, index) =>
    times.findIndex((at) => at >= (end * index) / count),
  );
  return [...new Set(moments)];
}

/** The broken promise that a failure file was written for, or else the first one. */
export function explainedPromise(
  promises: readonly PromiseResult[],
  { recorded }: RunPlan,
): PromiseResult | undefined {
  const broken = promises.filter(isBroken);
  return broken.find(({ name }) => name === recorded?.promise) ?? broken[0];
}
