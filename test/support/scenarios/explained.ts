import { defined } from '../../../protocol/assert.ts';
import { withExplanation } from '../../../scenarios/explain/experiments/explain.ts';
import { inputOfText, NO_EDIT, type TrialInput } from '../../../scenarios/explain/experiments/input.ts';
import type { Budget } from '../../../scenarios/series/experiment.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { DISK } from '../../../scenarios/io/files.ts';
import { inputOfRun } from '../../../scenarios/load/trial-input.ts';
import { FILE } from './scenario-text.ts';

export interface Explained {
  readonly plan: RunPlan;
  readonly result: RunResult;
}

function explainedInput(given: TrialInput | undefined, seed: string, budget?: Budget): Explained {
  const input = defined(given, 'a scenario that parses');
  const plan = defined(input.load(NO_EDIT), 'a scenario that loads');
  const result = runSimulation(plan, seed, { checkers: false });
  return { plan, result: withExplanation(plan, result, () => input, budget) };
}

/** Like `planOf`, this defaults to the `repaired` release. */
export const inputOf = (text: string): TrialInput | undefined =>
  inputOfText(FILE, /^ *release:|ensemble:.*release:/m.test(text) ? text : `${text}\nrelease: repaired\n`);

/** Runs a scenario's text, and adds its chains and trials. */
export const explained = (text: string, seed = '1', budget?: Budget): Explained =>
  explainedInput(inputOf(text), seed, budget);

/** The same for a file, with its own release. */
export const explainedFile = (scenario: string, seed = '1'): Explained =>
  explainedInput(inputOfRun({ scenario }, DISK), seed);
