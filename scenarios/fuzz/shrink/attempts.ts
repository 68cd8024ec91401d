import { toMs } from '../../../sim/kernel/time.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import { JudgedRun } from '../../../sim/run/judged-run.ts';
import { isBroken, type PromiseResult } from '../../../sim/trace/result.ts';
import type { TraceSink } from '../../../sim/trace/trace-events.ts';
import type { FailedRun } from './passes.ts';
import { keyOf } from './shrink.ts';

/** A run that has broken the promise. */
interface Failure extends FailedRun {
  readonly evidence: readonly string[];
  readonly shape: string;
}

/** Undefined if the run does not break the promise, or if it throws. */
export type FailureOf = (plan: RunPlan) => Failure | undefined;

/** A smaller plan that needs many more events than the drawn one is no gain. Its servers mostly vote without end. */
const mostEvents = (drawn: number): number => 2 * drawn + 20_000;
/** An ensemble that takes this many events after the fault phase is busy without getting anywhere. */
const ENDLESS = 200_000;
/** If the drawn run was such a one, a smaller one is taken to be the same after this many. */
const LOOKS_ENDLESS = 10_000;

/** Each plan runs once, to its end. */
export function wholeRuns(seed: string, promise: string): FailureOf {
  return remembered((plan) => {
    const run = new WatchedRun(plan, seed, promise);
    run.goOn(() => true);
    return run.judged();
  });
}

/**
 * Each plan runs once, and only until the promise is broken. The first plan is the drawn one: it decides when the runs
 * of the others are given up. What comes out of this has to be confirmed by a whole run.
 */
export function shortRuns(seed: string, promise: string): FailureOf {
  let limits = { all: Infinity, settling: Infinity };
  return remembered((plan) => {
    const run = new WatchedRun(plan, seed, promise);
    const { all, settling } = limits;
    const isOver = run.goOn(() => !run.isBroken && run.events < all && run.settlingEvents < settling);
    if (all === Infinity)
      limits = {
        all: mostEvents(run.events),
        settling: run.settlingEvents >= ENDLESS ? LOOKS_ENDLESS : Infinity,
      };
    if (run.isBroken) return run.failure();
    return isOver || run.settlingEvents >= settling ? run.judged() : undefined;
  });
}

function remembered(failureOf: FailureOf): FailureOf {
  const known = new Map<string, Failure | undefined>();
  return (plan) => {
    const key = keyOf(plan);
    if (!known.has(key)) known.set(key, unlessItThrows(failureOf, plan));
    return known.get(key);
  };
}

function unlessItThrows(failureOf: FailureOf, plan: RunPlan): Failure | undefined {
  try {
    return failureOf(plan);
  } catch {
    return undefined;
  }
}

class WatchedRun {
  readonly #run: JudgedRun;
  readonly #promise: string;
  readonly #contradictions: readonly unknown[];
  readonly #injected = new Set<string>();
  /** The number of events in the fault phase, once that is over. */
  #phaseEvents = Infinity;

  constructor(plan: RunPlan, seed: string, promise: string) {
    const watch: TraceSink = {
      reads: (type) => type === 'fault' || type === 'settlingBegan',
      onEvent: (_at, _party, event) => {
        if (event.type === 'fault') this.#injected.add(event.text);
        else if (event.type === 'settlingBegan') this.#phaseEvents = this.events;
      },
    };
    this.#run = new JudgedRun(plan, seed, { sinks: [watch] });
    this.#promise = promise;
    this.#contradictions =
      this.#run.checkers?.checkers.find(({ name }) => name === promise)?.contradictions ?? [];
  }

  get events(): number {
    return this.#run.cluster.queue.processed;
  }

  /** This number is negative during the fault phase. */
  get settlingEvents(): number {
    return this.events - this.#phaseEvents;
  }

  get isBroken(): boolean {
    return this.#contradictions.length > 0;
  }

  /** Returns whether the run is over. */
  goOn(goesOn: () => boolean): boolean {
    return this.#run.runWhile(goesOn);
  }

  /** The first contradiction decides: it is the evidence, and no later fault voids it. */
  failure(): Failure | undefined {
    return this.#failureIn(this.#run.runUntilBroken(this.#promise));
  }

  /** The result as if the run ended now. */
  judged(): Failure | undefined {
    return this.#failureIn(this.#run.judge().find((one) => one.name === this.#promise && isBroken(one)));
  }

  #failureIn(result: PromiseResult | undefined): Failure | undefined {
    if (result?.evidence === undefined || result.shape === undefined) return undefined;
    const brokenAtMs = result.atMs ?? toMs(this.#run.cluster.queue.now);
    return { evidence: result.evidence, shape: result.shape, brokenAtMs, injected: this.#injected };
  }
}
