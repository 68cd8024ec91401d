import { defined } from '../../../protocol/assert.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import { knownDefectsOf, repairedPlan, withOnlyDefects } from '../../history/responsible-defects.ts';
import { type FailureOf, shortRuns, wholeRuns } from './attempts.ts';
import { FEW_SERVERS } from './fewer-servers.ts';
import { shrinkPlan, type Shrunk, withoutExpectations } from './shrink.ts';

/** A run that breaks a promise. */
interface FailingRun {
  readonly plan: RunPlan;
  readonly seed: string;
  readonly promise: string;
  /** The responsible known defects. */
  readonly defects?: readonly string[];
  /** Called before every attempt: is there time for one more run? */
  readonly hasTime: () => boolean;
}

export interface ShrunkFailure extends Shrunk {
  /** The evidence of the shrunk run. */
  readonly evidence: readonly string[];
  /** False if the shrunk run breaks the same promise in another way, so that it may show another defect. */
  readonly keepsShape: boolean;
}

/** With more faults than this, a scenario file no longer fits on a page. */
const FEW_FAULTS = 12;

/**
 * Shrinks a failing run. The shrunk run breaks the same promise with the same seed, and its failure has the same
 * shape, because another shape may mean another defect. Another shape is accepted only if the plan would otherwise
 * be longer than a page.
 *
 * A release has many known defects. If those that are responsible break the promise without the others, this remains
 * so. If the run keeps the promise without them, this remains so too. Otherwise `replay` may blame another defect.
 */
export function shrinkFailure(failing: FailingRun): ShrunkFailure {
  const { seed, promise } = failing;
  const run = { ...failing, plan: withoutExpectations(failing.plan) };
  const [shrunk, shape] = shrinkWith(shortRuns(seed, promise), run);
  // The user runs the result to its end. It must not throw after it has broken the promise, nor settle after all.
  const toTheEnd = wholeRuns(seed, promise);
  const whole = toTheEnd(shrunk.plan);
  return whole?.shape === shape ? { ...shrunk, evidence: whole.evidence } : shrinkWith(toTheEnd, run)[0];
}

function shrinkWith(
  failureOf: FailureOf,
  { plan, seed, promise, defects = [], hasTime }: FailingRun,
): readonly [ShrunkFailure, shape: string] {
  const shapeIn = (of: RunPlan): string | undefined => failureOf(of)?.shape;
  const shape = defined(shapeIn(plan), `a run with seed ${seed} that breaks ${promise}`);
  const failsAlone = (of: RunPlan): boolean => shapeIn(withOnlyDefects(of, defects)) === shape;
  const needsThem = (of: RunPlan): boolean => shapeIn(repairedPlan(of, defects)) === undefined;
  const hasOthers = knownDefectsOf(plan).some((defect) => !defects.includes(defect));
  const kept = defects.length > 0 && hasOthers ? [failsAlone, needsThem].filter((holds) => holds(plan)) : [];
  const fails = (smaller: RunPlan): boolean =>
    shapeIn(smaller) === shape && kept.every((holds) => holds(smaller));
  const alike = shrinkPlan({ plan, fails, courseOf: failureOf, hasTime });
  const shrunk = isPage(alike.plan) ? alike : shrinkFurther(alike);
  const last = defined(failureOf(shrunk.plan), 'the evidence of a failing run');
  return [{ ...shrunk, evidence: last.evidence, keepsShape: last.shape === shape }, last.shape];

  function shrinkFurther({ plan, attempts, isMinimal }: Shrunk): Shrunk {
    const breaks = (smaller: RunPlan): boolean => failureOf(smaller) !== undefined;
    const other = shrinkPlan({ plan, fails: breaks, courseOf: failureOf, hasTime });
    const all = attempts + other.attempts;
    return isPage(other.plan) ? { ...other, attempts: all } : { plan, attempts: all, isMinimal };
  }
}

const isPage = ({ ensemble, timeline }: RunPlan): boolean =>
  ensemble.servers.length <= FEW_SERVERS && timeline.length <= FEW_FAULTS;
