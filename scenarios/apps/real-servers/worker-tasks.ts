/** What the workers in lockstep have in common, with and without a baseline. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '../../../sim/kernel/errors.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import { explained, ThreadNeverYields } from '../../../sim/java-servers/errors.ts';
import { writeScenario } from '../../format/scenario.ts';
import { withoutVerdict } from '../../fuzz/campaign/campaign-totals.ts';
import type { FuzzOutcome } from '../../fuzz/run-one.ts';
import { writing } from '../../io/whole-file.ts';
import { newKeptFolder, SCENARIO_FILE } from './round-folder.ts';

export function outcomeOfError(
  thrown: unknown,
  run: Pick<FuzzOutcome, 'index' | 'seed'>,
  startedMs: number,
): FuzzOutcome {
  const error = explained(thrown);
  const kind = error instanceof ThreadNeverYields ? 'hung' : 'threw';
  return withoutVerdict({ ...run, kind, error: messageOf(error) }, startedMs);
}

/** Returns a new folder with the scenario. */
export function keepScenario(plan: RunPlan, seed: string): string {
  const folder = newKeptFolder(plan.name);
  writing(folder, () =>
    writeFileSync(join(folder, SCENARIO_FILE), writeScenario(plan, `The run has the seed ${seed}.`)),
  );
  return folder;
}
