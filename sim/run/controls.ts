/**
 * Tests the user's test. In a control run the clients cannot coordinate, so a test that is able to fail breaks
 * `mutual-exclusion` or `only-once` there. sim/checkers/user-code/README.md has the design.
 */
import { JUDGED_BY } from '../checkers/promise-names.ts';
import type { Control, PlannedRun } from '../plan/plan.ts';
import { held, notTested, type PartOutcome, worstOutcome } from '../trace/outcome.ts';
import type { RunResult } from '../trace/result.ts';

type Parts = readonly PartOutcome[];

export interface ControlBasis<OneRun> {
  /** The summary of the ordinary runs. */
  readonly parts: Parts;
  /** The scenario without drawn faults. */
  readonly plain: OneRun;
  /** An ordinary run for which `testsExclusion` is true. */
  readonly tested?: OneRun | undefined;
}

/** Own trees defeat every kind of lock. Own ephemerals serve code that needs a znode of others before it locks. */
export const CONTROLS: readonly Control[] = ['trees', 'ephemerals'];

/** The checks that controls judge, each with what a run has shown that lacks a rival. */
const WITHOUT_RIVAL: ReadonlyMap<string, string> = new Map([
  [JUDGED_BY.enter, 'one client entered, and another was kept out'],
  [JUDGED_BY.once, 'each name got one value'],
]);

const checkIn = (parts: Parts, check: string): PartOutcome | undefined =>
  parts.find(({ kind, name }) => kind === 'check' && name === check);

const hasFailed = ({ name }: PartOutcome, controls: readonly Parts[]): boolean =>
  controls.some((parts) => checkIn(parts, name)?.outcome === 'failed');

/** Two clients came to the same section, nothing held either back, and they still did not meet. */
const isBlind = (parts: Parts): boolean => checkIn(parts, JUDGED_BY.enter)?.lacks === 'meeting';

export const testsExclusion = (parts: Parts): boolean => checkIn(parts, JUDGED_BY.enter)?.outcome === 'held';

function dependsOnControls(part: PartOutcome): boolean {
  if (part.kind !== 'check') return false;
  if (!WITHOUT_RIVAL.has(part.name)) return false;
  return part.outcome === 'held' || part.lacks === 'rival';
}

/**
 * Returns the next control, given the outcomes of those so far, or undefined if no further one is needed. Clients that
 * have missed each other by chance get the faults and the seed of a run in which they have competed.
 */
export function nextControl<OneRun extends PlannedRun>(
  { parts, plain, tested = plain }: ControlBasis<OneRun>,
  controls: readonly Parts[],
): OneRun | undefined {
  const control = CONTROLS[controls.length];
  if (control === undefined) return undefined;
  if (parts.filter(dependsOnControls).every((part) => hasFailed(part, controls))) return undefined;
  const run = controls.some(isBlind) ? tested : plain;
  return { ...run, plan: { ...run.plan, control, expectations: [] } };
}

const FAILED_AS_IT_SHOULD = 'it failed, as it should, in a control run in which no lock could work';
const NEEDS_NO_LOCK = 'it also held in a control run in which no lock could work, so it is no test of a lock';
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
  if (hasFailed(part, controls)) {
    const seen = part.outcome === 'held' ? part.witness : WITHOUT_RIVAL.get(name);
    return { kind, name, ...held(`${seen}; ${FAILED_AS_IT_SHOULD}`, { count: 1 }) };
  }
  if (name === JUDGED_BY.once) return withoutLocks(part, controls);
  return controls.some(isBlind) ? { kind, name, ...notTested(CANNOT_FAIL) } : part;
}

/** Something else than a lock may keep values apart, such as a database. So the check stays tested, with a warning. */
function withoutLocks(part: PartOutcome, controls: readonly Parts[]): PartOutcome {
  if (part.outcome !== 'held') return part;
  if (!controls.some((parts) => checkIn(parts, part.name)?.outcome === 'held')) return part;
  return { ...part, witness: `${part.witness}; ${NEEDS_NO_LOCK}` };
}

/** A single strict run gets controls only if it would fail without them, as with a leader that is never replaced. */
export function needsControls({ verdict, outcomes }: RunResult): boolean {
  if (verdict === 'broken') return false;
  return outcomes.some(({ lacks }) => lacks === 'rival');
}

export function resultWithControls(result: RunResult, controls: readonly Parts[]): RunResult {
  const outcomes = withControls(result.outcomes, controls);
  const promises = result.promises.map((promise) => {
    const { name, kept, checked } = promise;
    const witness = WITHOUT_RIVAL.has(name) ? checkIn(outcomes, name)?.witness : undefined;
    return witness === undefined ? promise : { name, kept, checked, witness };
  });
  return { ...result, promises, outcomes, outcome: worstOutcome(outcomes) };
}
