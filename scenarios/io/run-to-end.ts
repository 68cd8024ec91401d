/**
 * Runs simulations for the commands. A simulation is synchronous, so it runs in slices, and Node's event loop gets a
 * turn between them. Otherwise no signal could abort it.
 */
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { messageOf } from '../../sim/kernel/errors.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import type { ClusterOptions } from '../../sim/run/cluster.ts';
import type { HarmCases } from '../../sim/run/explanations.ts';
import type { Service, WhatIf } from '../../sim/run/service-run.ts';
import type { Simulation, SimulationOptions } from '../../sim/run/simulation.ts';
import type { Rerun } from '../../sim/run/what-if.ts';
import type { RunResult } from '../../sim/model/trace/result.ts';
import { BUILD_ID } from './build-id.ts';
import { UsageError } from './errors.ts';
import { CannotWrite } from './whole-file.ts';
import { isCausedByStop, unlessStopped } from '../../sim/io/stopping.ts';
import { EVENTS_PER_SLICE, type Sliced } from '../../sim/kernel/sliced.ts';

/** An event that gives a JVM a turn takes much longer, above all while processes start. */
const JAVA_EVENTS_PER_SLICE = 100;

const eventsPerSliceOf = ({ java, real }: RunPlan): number =>
  (java ?? real?.lockstep) === undefined ? EVENTS_PER_SLICE : JAVA_EVENTS_PER_SLICE;

const SLICES_OF_SHORT_COMMAND = 10;
let slices = 0;

/** Sets V8's flags. Only commands call this, so the flags never change the process of a user's tests. */
function tuneForNextSlice(): void {
  slices++;
  // V8 would let the heap of a long command grow to four times what is alive. This allows 2.5 times. A much lower limit
  // saves little memory, and costs a tenth of the time in collections.
  if (slices === SLICES_OF_SHORT_COMMAND) setFlagsFromString('--heap-growing-percent=150');
}

export interface RunRequest {
  /** The scenario as the user named it. */
  readonly scenario: string;
  readonly plan: RunPlan;
  readonly seed: string;
  readonly options?: SimulationOptions & Pick<ClusterOptions, 'keepsPasswords'>;
  /** For a caller that needs the event loop more often than usual. */
  readonly eventsPerSlice?: number;
  /** Runs one slice, for a caller that looks at the run or decides when it ends. */
  readonly advance?: (simulation: Simulation) => RunResult | undefined;
  /** Called after each slice. */
  readonly onSlice?: () => void;
}

/** An assertion of Zabsim failed during a run, or its code threw. */
export class RunCrashed extends Error {
  override readonly name = 'RunCrashed';
  readonly run: RunRequest;

  constructor(cause: unknown, run: RunRequest) {
    super(messageOf(cause), { cause });
    this.run = run;
  }
}

/** Returns undefined if `signal` aborts the run. */
export const runToEnd = async (run: RunRequest, signal: AbortSignal): Promise<RunResult | undefined> =>
  (await runSideBySide([run], signal))?.[0];

/**
 * Runs a slice of each simulation in turn, and returns the results in the same order, or undefined if `signal` aborts.
 * Each simulation is created at its first turn, so global state that an earlier one leaks would change it. `zabsim
 * doctor` uses this to find such leaks.
 */
export async function runSideBySide(
  runs: readonly RunRequest[],
  signal: AbortSignal,
): Promise<readonly RunResult[] | undefined> {
  // The simulator is loaded on demand, because a campaign needs it in its workers only.
  const simulator = await import('../../sim/run/simulation.ts');
  const started: Simulation[] = [];
  const results = new Map<number, RunResult>();
  while (results.size < runs.length) {
    tuneForNextSlice();
    await setImmediate();
    if (signal.aborted) return unlessStopped(() => resultsIfOver(runs, started));
    for (const [index, run] of runs.entries()) {
      if (results.has(index)) continue;
      try {
        started[index] ??= new simulator.Simulation(run.plan, run.seed, run.options ?? {});
        const result = run.advance
          ? run.advance(started[index])
          : started[index].advance(run.eventsPerSlice ?? eventsPerSliceOf(run.plan), { mayPause: true });
        if (result !== undefined) results.set(index, { ...result, build: BUILD_ID });
        run.onSlice?.();
      } catch (error) {
        if (isAbort(error, signal)) return undefined;
        throw callersErrorIn(error) ?? new RunCrashed(error, run);
      }
    }
  }
  return runs.flatMap((_, index) => results.get(index) ?? []);
}

/** An interrupt keeps the verdicts of runs that are over, even if they were still being explained. */
function resultsIfOver(
  runs: readonly RunRequest[],
  started: readonly Simulation[],
): readonly RunResult[] | undefined {
  const results = started.flatMap((simulation) => simulation.skipExplanations() ?? []);
  return results.length < runs.length ? undefined : results.map((result) => ({ ...result, build: BUILD_ID }));
}

/** Makes a run that differs from `run`, and measures its service. Returns undefined if `signal` aborts it. */
export async function runWhatIf(
  run: RunRequest,
  whatIf: WhatIf,
  signal: AbortSignal,
): Promise<Service | undefined> {
  const { startWhatIf } = await import('../../sim/run/what-if.ts');
  return inSlices(run, () => startWhatIf(whatIf, run.seed), signal);
}

/** The same for a run that only judges its promises. */
export async function runForPromises(
  run: RunRequest,
  whatIf: WhatIf,
  signal: AbortSignal,
): Promise<Rerun | undefined> {
  const { startPromiseRun } = await import('../../sim/run/what-if.ts');
  const other = { ...run, plan: whatIf.plan, seed: whatIf.seed ?? run.seed };
  return inSlices(other, () => startPromiseRun(whatIf), signal);
}

/** Adds the chains of a run's outages and lost sessions. If `signal` aborts, it returns the result without them. */
export async function explainHarm(
  { plan, result }: { readonly plan: RunPlan; readonly result: RunResult },
  cases: HarmCases,
  signal: AbortSignal,
): Promise<RunResult> {
  const { addChainsOfHarm } = await import('../../sim/run/explanations.ts');
  return (await withPauses(addChainsOfHarm(plan, result, cases), signal)) ?? result;
}

/** Does the work, and gives the event loop a turn at each of its pauses. Returns undefined if `signal` aborts it. */
export async function withPauses<Result>(
  work: Sliced<Result>,
  signal: AbortSignal,
): Promise<Result | undefined> {
  for (;;) {
    const step = work.next();
    if (step.done === true) return step.value;
    await setImmediate();
    if (signal.aborted) return undefined;
  }
}

async function inSlices<Result>(
  run: RunRequest,
  start: () => { advance: (events: number) => Result | undefined },
  signal: AbortSignal,
): Promise<Result | undefined> {
  try {
    const started = start();
    while (!signal.aborted) {
      const result = started.advance(eventsPerSliceOf(run.plan));
      run.onSlice?.();
      await setImmediate();
      if (result !== undefined) return result;
    }
    return undefined;
  } catch (error) {
    if (isAbort(error, signal)) return undefined;
    throw new RunCrashed(error, run);
  }
}

/** Whether the error comes from an abort of this signal. Without an abort, the caller expects a result or an error. */
const isAbort = (error: unknown, signal: AbortSignal): boolean => signal.aborted && isCausedByStop(error);

/** Finds an error that the caller's trace sink has thrown, such as a full disk. That is no bug of Zabsim. */
function callersErrorIn(error: unknown): Error | undefined {
  if (error instanceof UsageError || error instanceof CannotWrite) return error;
  return error instanceof Error ? callersErrorIn(error.cause) : undefined;
}
