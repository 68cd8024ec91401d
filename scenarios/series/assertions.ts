/** Finds out whether a Java test with nothing but assertions can fail. A passed assertion does not show that. */
import { ABILITY_TO_FAIL, OF_ASSERTIONS } from '../../sim/model/plan/java-clients.ts';
import type { Control, PlannedRun } from '../../sim/model/plan/plan.ts';
import { notTested, type PartOutcome, worstOutcome } from '../../sim/model/trace/outcome.ts';
import { CONTROLS } from './control-rules.ts';
import type { MakeControl } from './controls.ts';

const unable = (why: string): PartOutcome => ({
  ...ABILITY_TO_FAIL,
  ...notTested(
    `${why}. Assert in a shared fake or in atEnd what must hold, or use Sim.enter, Sim.once or Sim.within. For a test of progress alone, add Sim.testsProgress()`,
  ),
});

/** What a Java test leaves untested if its control runs or its sabotages have not made it fail. */
export function inabilityIn(seen: {
  cannotFail?: boolean;
  noticesNothing?: boolean;
}): readonly PartOutcome[] {
  if (seen.cannotFail) return [unable('no check could fail, not even when no lock or election could work')];
  return seen.noticesNothing ? [unable('the test noticed no sabotage')] : [];
}

/** Whether a passed Java test that has only assertions also passes in runs where its processes cannot coordinate. */
export const noCheckCanFail = async <Run extends PlannedRun>(
  parts: readonly PartOutcome[],
  plain: Run,
  make: MakeControl<Run>,
): Promise<boolean> =>
  restsOnAssertions(parts, plain) && (await passesControls(plain, make)) && !(await assertsData(plain, make));

/**
 * Whether a test of several Java processes has passed, and has no checks but its assertions. Other tests need no extra
 * runs here, because expectations and the checks of the class Sim report what they have tested.
 */
function restsOnAssertions(parts: readonly PartOutcome[], { plan }: PlannedRun): boolean {
  if (plan.expectations.length > 0 || plan.clients.filter(({ java }) => java).length < 2) return false;
  if (worstOutcome(parts) !== 'held' || parts.some(({ name }) => name === ABILITY_TO_FAIL.name)) return false;
  return parts.every(
    ({ kind, name, remark }) => kind !== 'check' || remark === true || OF_ASSERTIONS.includes(name),
  );
}

/** The ways to disable locks. `unfenced` also disables fencing tokens, which keep code safe even without a lock. */
const CONTROLS_OF_ASSERTIONS: readonly Control[] = [...CONTROLS, 'unfenced'];

async function passesControls<Run extends PlannedRun>(plain: Run, make: MakeControl<Run>): Promise<boolean> {
  for (const control of CONTROLS_OF_ASSERTIONS) {
    const parts = await make({ ...plain, plan: { ...plain.plan, control } });
    const ofCode = parts.filter(({ kind }) => kind === 'check' || kind === 'clients');
    if (ofCode.length === 0 || worstOutcome(ofCode) !== 'held') return false;
  }
  return true;
}

/** An assertion may be about the data of one process, which needs no lock. These sabotages falsify such data. */
const SABOTAGES_OF_DATA: readonly Control[] = ['lostUpdates', 'doubledWrites', 'staleReads', 'droppedEvents'];

/** Whether an assertion notices falsified data. A crash doesn't count, because it checks nothing. */
async function assertsData<Run extends PlannedRun>(plain: Run, make: MakeControl<Run>): Promise<boolean> {
  for (const control of SABOTAGES_OF_DATA) {
    const parts = await make({ ...plain, plan: { ...plain.plan, control } });
    const failed = parts.filter(({ kind, outcome }) => kind === 'check' && outcome === 'failed');
    if (failed.some(({ isCrash }) => isCrash !== true)) return true;
  }
  return false;
}
