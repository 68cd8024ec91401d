/**
 * Tests the user's test. In a control run the clients cannot coordinate, so a test that is able to fail breaks
 * `mutual-exclusion` there. sim/checkers/user-code/README.md has the design.
 */
import { JUDGED_BY } from '../checkers/promise-names.ts';
import type { Control, RunPlan } from '../plan/plan.ts';
import { held, notTested, type PartOutcome, worstOutcome } from '../trace/outcome.ts';
import type { RunResult } from '../trace/result.ts';

type Parts = readonly PartOutcome[];

interface Run {
  readonly plan: RunPlan;
  readonly seed: string;
}

export interface ControlBasis<OneRun> {
  /** The summary of the ordinary runs. */
  readonly parts: Parts;
  /** The scenario without drawn faults. */
  readonly plain: OneRun;
  /** An ordinary run for which `testsExclusion` is true. */
  readonly tested?: OneRun | undefined;
}

/** Own trees defeat every kind of lock. Own ephemerals serve code that needs a znode of others before it locks. */
const CONTROLS: readonly Control[] = ['trees', 'ephemerals'];

const isExclusion = ({ kind, name }: PartOutcome): boolean => kind === 'check' && name === JUDGED_BY.enter;
const hasFailed = (parts: Parts): boolean => parts.find(isExclusion)?.outcome === 'failed';

/** Two clients came to the same section, nothing held either back, and they still did not meet. */
const isBlind = (parts: Parts): boolean => parts.find(isExclusion)?.lacks === 'meeting';

export const testsExclusion = (parts: Parts): boolean => parts.find(isExclusion)?.outcome === 'held';

function dependsOnControls(part: PartOutcome): boolean {
  if (!isExclusion(part)) return false;
  return part.outcome === 'held' || part.lacks === 'rival';
}

/**
 * Returns the next control, given the outcomes of those so far, or undefined if no further one is needed. Clients that
 * have missed each other by chance get the faults and the seed of a run in which they have competed.
 */
export function nextControl<OneRun extends Run>(
  { parts, plain, tested = plain }: ControlBasis<OneRun>,
  controls: readonly Parts[],
): OneRun | undefined {
  const control = CONTROLS[controls.length];
  if (control === undefined) return undefined;
  if (!parts.some(dependsOnControls)) return undefined;
  if (controls.some(hasFailed)) return undefined;
  const run = controls.some(isBlind) ? tested : plain;
  return { ...run, plan: { ...run.plan, control, expectations: [] } };
}

const FAILED_AS_IT_SHOULD = 'it failed, as it should, in a control run in which no lock could work';
const CANNOT_FAIL =
  'it did not fail even in a control run in which no lock could work; let the clients want the section at the same time, and stay in it longer';

/**
 * Returns the summary of the ordinary runs with what the controls have shown. A control in which the code has not got
 * to its section shows nothing, because right code may need a znode that the control has hidden.
 */
export const withControls = (parts: Parts, controls: readonly Parts[]): Parts =>
  parts.map((part) => (dependsOnControls(part) ? controlled(part, controls) : part));

function controlled(part: PartOutcome, controls: readonly Parts[]): PartOutcome {
  const { kind, name } = part;
  if (controls.some(hasFailed)) {
    const seen = part.outcome === 'held' ? part.witness : 'one client entered, and another was kept out';
    return { kind, name, ...held(`${seen}; ${FAILED_AS_IT_SHOULD}`, { count: 1 }) };
  }
  return controls.some(isBlind) ? { kind, name, ...notTested(CANNOT_FAIL) } : part;
}

/** A single strict run gets controls only if it would fail without them, as with a leader that is never replaced. */
export function needsControls({ verdict, outcomes }: RunResult): boolean {
  if (verdict === 'broken') return false;
  return outcomes.find(isExclusion)?.lacks === 'rival';
}

export function resultWithControls(result: RunResult, controls: readonly Parts[]): RunResult {
  const outcomes = withControls(result.outcomes, controls);
  const witness = outcomes.find(isExclusion)?.witness;
  if (witness === undefined) return result;
  const promises = result.promises.map((promise) => {
    const { name, kept, checked } = promise;
    return name === JUDGED_BY.enter ? { name, kept, checked, witness } : promise;
  });
  return { ...result, promises, outcomes, outcome: worstOutcome(outcomes) };
}
