/** Makes the control runs that control-rules.ts asks for. */
import type { PlannedRun } from '../../sim/plan/plan.ts';
import type { PartOutcome } from '../../sim/trace/outcome.ts';
import { type ControlBasis, nextControl, withControls } from './control-rules.ts';

type Parts = readonly PartOutcome[];

/** Makes one control run. A control that could not be made has no parts, and shows nothing. */
export type MakeControl<Run = PlannedRun> = (control: Run) => Promise<Parts>;

/** Returns the outcomes of each control. */
export async function makeControls<Run extends PlannedRun>(
  basis: ControlBasis<Run>,
  make: MakeControl<Run>,
): Promise<readonly Parts[]> {
  const controls: Parts[] = [];
  for (let run = nextControl(basis, controls); run !== undefined; run = nextControl(basis, controls))
    controls.push(await make(run));
  return controls;
}

/** Returns the sum of the ordinary runs as its controls have judged it. */
export const controlledSum = async <Run extends PlannedRun>(
  basis: ControlBasis<Run>,
  make: MakeControl<Run>,
): Promise<Parts> => withControls(basis.parts, await makeControls(basis, make));
