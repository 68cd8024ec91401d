import { isRepaired } from '../../protocol/release/release.ts';
import { isOfOtherLines } from '../../sim/catalogues/refusals.ts';
import {
  type PromiseResult,
  type RunResult,
  failsItsRun,
  stateOfPromise,
  type BrokenBy,
} from '../../sim/trace/result.ts';
import { assert } from '../../protocol/assert.ts';
import { NEEDS_TREE } from '../../sim/checkers/backlog.ts';
import { messageOf } from '../../sim/kernel/errors.ts';
import type { RunPlan } from '../../sim/plan/plan.ts';
import { JudgedRun, SimulationFailure } from '../../sim/run/judged-run.ts';
import type { Noted } from './campaign/stored-fields.ts';
import { Coverage } from './coverage.ts';
import type { Judged } from './campaign/judge.ts';
import type { SavedFailure } from './campaign/journal.ts';
import type { Tested } from './campaign/tested.ts';
import { runSimulation } from '../../sim/run/simulation.ts';
import { type Course, courseOf } from '../explain/replay/recording.ts';

/** A promise that a run has broken, with the evidence of its first violation. */
export interface BrokenPromise extends Judged {
  readonly promise: string;
  readonly evidence: readonly string[];
  /** Missing in the journals of 0.1.0. */
  readonly rule?: string;
  /** The signature of the failure. Failures with the same signature probably show the same defect. */
  readonly shape: string;
  /** The responsible known defects. Set only when a saved failure is run again as a regression test. */
  readonly brokenBy?: BrokenBy | undefined;
  /** A worker that cannot repeat its runs saves them itself. Such a failure is not shrunk. */
  readonly saved?: SavedFailure;
}

/** The outcome of one run of a campaign: plain data that a worker can send. */
export interface FuzzOutcome extends Noted {
  /** The number of the run in the campaign, from 0. */
  readonly index: number;
  /** The seed of the simulation. */
  readonly seed: string;
  readonly kind: 'kept' | 'broken' | 'threw' | 'hung' | 'outOfMemory';
  /** Omits a promise that no longer applied because of a fault outside the fault model. */
  readonly broken: readonly BrokenPromise[];
  /** Why a promise was not judged, if one was not. That alone does not make the run a failure. */
  readonly notJudged?: string;
  /** How often the run reached each named situation, without zeros. */
  readonly coverage: Readonly<Record<string, number>>;
  readonly events: number;
  readonly virtualMs: number;
  readonly wallMs: number;
  /** The message, if the run threw an error. */
  readonly error?: string;
  /** The error says that the user's program cannot run in Zabsim. That ends the campaign. */
  readonly isRefused?: true;
  /** What the run has tested. Set only for a user's scenario. */
  readonly tested?: Tested;
  /** What is compared with the recording in a failure file. Set only for the plan of such a file. */
  readonly course?: Course;
}

/** Makes one run of a campaign. Never throws. The caller measures the time. */
export function runOne(index: number, seed: string, plan: RunPlan): Omit<FuzzOutcome, 'wallMs'> {
  if (plan.recorded !== undefined) return replayOne(index, seed, plan);
  // Checking in batches needs a second run if a tree is wrong, and the defects of other releases often cause that.
  const outcome = attempt(index, seed, plan, isRepaired(plan.release));
  return outcome.error === NEEDS_TREE ? attempt(index, seed, plan, false) : outcome;
}

function attempt(
  index: number,
  seed: string,
  plan: RunPlan,
  inBatches: boolean,
): Omit<FuzzOutcome, 'wallMs'> {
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
function replayOne(index: number, seed: string, plan: RunPlan): Omit<FuzzOutcome, 'wallMs'> {
  const coverage = new Coverage();
  try {
    const result = runSimulation(plan, seed, { sinks: [coverage], slices: false });
    return { ...outcomeOf(index, seed, result, coverage), course: courseOf(plan, result) };
  } catch (error) {
    return outcomeOfError(index, seed, error, coverage);
  }
}

function outcomeOfError(
  index: number,
  seed: string,
  error: unknown,
  coverage: Coverage,
): Omit<FuzzOutcome, 'wallMs'> {
  const atMs = error instanceof SimulationFailure ? error.atMs : 0;
  const base = { index, seed, broken: [], coverage: reached(coverage), events: 0, virtualMs: atMs };
  return { ...base, kind: 'threw', error: messageOf(error) };
}

export function outcomeOf(
  index: number,
  seed: string,
  result: Pick<RunResult, 'promises' | 'events' | 'virtualMs'>,
  coverage: Coverage,
): Omit<FuzzOutcome, 'wallMs'> {
  const broken = result.promises.filter(failsItsRun).map(brokenPromiseOf);
  const kind = broken.length > 0 ? 'broken' : 'kept';
  const { events, virtualMs } = result;
  const notJudged = result.promises.find((promise) => stateOfPromise(promise) === 'unknown')?.unknown;
  const outcome = { index, seed, kind, broken, coverage: reached(coverage), events, virtualMs } as const;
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

const reached = (coverage: Coverage): Readonly<Record<string, number>> =>
  Object.fromEntries([...coverage.counts].filter(([, times]) => times > 0));
