import { isRepaired } from '../../protocol/release/release.ts';
import { isOfOtherLines } from '../../sim/model/catalogues/refusals.ts';
import {
  type PromiseResult,
  type RunResult,
  failsItsRun,
  stateOfPromise,
} from '../../sim/model/trace/result.ts';
import { assert } from '../../protocol/assert.ts';
import { NEEDS_TREE } from '../../sim/judge/checkers/backlog.ts';
import { messageOf } from '../../sim/kernel/errors.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import { JudgedRun, SimulationFailure } from '../../sim/run/judged-run.ts';
import type { BrokenPromise, FuzzOutcome } from '../stored/failures.ts';
import { Coverage } from './coverage.ts';
import { runSimulation } from '../../sim/run/simulation.ts';
import { courseOf } from '../explain/replay/recording.ts';

export type UntimedOutcome = Omit<FuzzOutcome, 'wallMs'>;

/** Makes one run of a campaign. Never throws. The caller measures the time. */
export function runOne(index: number, seed: string, plan: RunPlan): UntimedOutcome {
  if (plan.recorded !== undefined) return replayOne(index, seed, plan);
  // Checking in batches needs a second run if a tree is wrong, and the defects of other releases often cause that.
  const outcome = attempt(index, seed, plan, isRepaired(plan.release));
  return outcome.error === NEEDS_TREE ? attempt(index, seed, plan, false) : outcome;
}

function attempt(index: number, seed: string, plan: RunPlan, inBatches: boolean): UntimedOutcome {
  const coverage = new Coverage();
  const simulation = new JudgedRun(plan, seed, { sinks: [coverage], inBatches });
  try {
    const result = simulation.runToEnd();
    assert(result !== undefined, 'the run did not end');
    return outcomeOf(index, seed, result, coverage);
  } catch (error) {
    return outcomeOfError(index, seed, error, coverage);
  }
}

/** Runs the plan of a failure file as a full `Simulation`, whose fingerprint and faults the comparison needs. */
function replayOne(index: number, seed: string, plan: RunPlan): UntimedOutcome {
  const coverage = new Coverage();
  try {
    const result = runSimulation(plan, seed, { sinks: [coverage], slices: false });
    return { ...outcomeOf(index, seed, result, coverage), course: courseOf(plan, result) };
  } catch (error) {
    return outcomeOfError(index, seed, error, coverage);
  }
}

function outcomeOfError(index: number, seed: string, error: unknown, coverage: Coverage): UntimedOutcome {
  const atMs = error instanceof SimulationFailure ? error.atMs : 0;
  const base = { index, seed, broken: [], coverage: coverage.counts, events: 0, virtualMs: atMs };
  return { ...base, kind: 'threw', error: messageOf(error) };
}

export function outcomeOf(
  index: number,
  seed: string,
  result: Pick<RunResult, 'promises' | 'events' | 'virtualMs'>,
  coverage: Coverage,
): UntimedOutcome {
  const broken = result.promises.filter(failsItsRun).map(brokenPromiseOf);
  const kind = broken.length > 0 ? 'broken' : 'kept';
  const { events, virtualMs } = result;
  const notJudged = result.promises.find((promise) => stateOfPromise(promise) === 'unknown')?.unknown;
  const outcome = { index, seed, kind, broken, coverage: coverage.counts, events, virtualMs } as const;
  return notJudged === undefined ? outcome : { ...outcome, notJudged };
}

export const brokenPromiseOf = ({
  name,
  evidence = [],
  rule,
  shape = name,
  libraryDefect,
  givenUpBy,
}: PromiseResult): BrokenPromise => ({
  promise: name,
  evidence,
  ...(rule !== undefined && { rule }),
  shape,
  ...(libraryDefect && { libraryDefect }),
  ...(isOfOtherLines(givenUpBy) && { givenUpBy }),
});
