/** Makes the control runs: extra runs with locks disabled, in which a good test fails. See control-rules.ts. */
import type { Control, PlannedRun, RunPlan } from '../../sim/model/plan/plan.ts';
import {
  busyRunIn,
  type ControlBasis,
  CONTROLS,
  nextControl,
  type Parts,
  withControls,
} from './control-rules.ts';

/** Makes one run with locks disabled, or with another deliberate defect. Returns no outcomes if it cannot be made. */
export type MakeControl<Run = PlannedRun> = (control: Run) => Promise<Parts>;

/** Makes as many runs with locks disabled as `nextControl` asks for, and returns the outcomes of each. */
export async function makeControls<Run extends PlannedRun>(
  basis: ControlBasis<Run>,
  make: MakeControl<Run>,
): Promise<readonly Parts[]> {
  const controls: Parts[] = [];
  for (let run = nextControl(basis, controls); run !== undefined; run = nextControl(basis, controls))
    controls.push(await make(run));
  return controls;
}

export interface ControlledSum {
  /** The summed outcomes of the ordinary runs, updated with what the runs with locks disabled have shown. */
  readonly parts: Parts;
  readonly controls: ReadonlyMap<Control, Parts>;
  /** The timeline with which clients meet in their sections, if their work is too short for that by itself. */
  readonly busyTimeline?: RunPlan['timeline'] | undefined;
}

export async function controlledSum<Run extends PlannedRun>(
  basis: ControlBasis<Run>,
  make: MakeControl<Run>,
): Promise<ControlledSum> {
  const made = await makeControls(basis, make);
  const controls = new Map(
    CONTROLS.slice(0, made.length).map((control, index) => [control, made[index] ?? []]),
  );
  return {
    parts: withControls(basis.parts, made),
    controls,
    busyTimeline: busyRunIn(basis.runAt)?.plan.timeline,
  };
}
