import { defined } from '../../../protocol/assert.ts';
import { withExplanation } from '../../../scenarios/explain/experiments/explain.ts';
import { inputOfText, NO_EDIT, type TrialInput } from '../../../scenarios/explain/experiments/input.ts';
import type { Budget } from '../../../scenarios/series/experiment.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { FILE } from './scenario-text.ts';

/** Runs a scenario's text, and adds its chains and trials. Like `planOf`, it defaults to the `repaired` release. */
export function explained(text: string, seed = '1', budget?: Budget): { plan: RunPlan; result: RunResult } {
  const named = /^ *release:|ensemble:.*release:/m.test(text) ? text : `${text}\nrelease: repaired\n`;
  const input: TrialInput = defined(inputOfText(FILE, named), 'a scenario that parses');
  const plan = defined(input.load(NO_EDIT), 'a scenario that loads');
  return { plan, result: withExplanation(plan, runSimulation(plan, seed), () => input, budget) };
}
