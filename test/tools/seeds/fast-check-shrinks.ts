import * as fc from 'fast-check';
import { scenarios } from '../../../scenarios/fuzz/generator/scenarios.ts';
import type { PlannedRun, RunPlan } from '../../../sim/model/plan/plan.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { DEFECT, RUNS } from './tuned.ts';
import { detailsOf } from '../../support/property-details.ts';

const passes = ({ plan, seed }: PlannedRun): boolean =>
  runSimulation({ ...plan, release: DEFECT }, seed, { slices: false }).verdict !== 'broken';

/** The plan to which fast-check shrinks the first run with the defect, if it soon draws one. */
export const shrunkByFastCheck = async (seed: string): Promise<RunPlan | undefined> =>
  (await detailsOf(fc.property(scenarios('quick'), passes), { seed: Number(seed), numRuns: RUNS }))
    .counterexample?.[0].plan;
