/** Moves the added faults of a failure file to today's version of its scenario. */
import { EXPECTATION } from '../../explain/replay/failures.ts';
import { addedEntries } from '../../explain/replay/token-plan.ts';
import { editPlan } from '../../format/edit-plan.ts';
import { addedFaultEdits } from '../../format/edits.ts';
import { normalPath } from '../../io/files.ts';
import type { FuzzedScenario } from '../../stored/tested.ts';
import type { ScenarioEdits } from '../campaign/options.ts';
import { plainPlanOf } from './draw.ts';

export function editsOf({ scenario, config, draws }: FuzzedScenario): ScenarioEdits {
  const plan = plainPlanOf(draws);
  const own = {
    scenario: normalPath(scenario),
    config: config && normalPath(config),
    ownFaults: plan.timeline.length,
  };
  return {
    recorded: { around: own },
    isOwn: ({ around }) => around?.scenario === own.scenario && around.config === own.config,
    today(failed) {
      const { recorded, durationMs } = failed;
      if (recorded?.promise === EXPECTATION && plan.expectations.length === 0)
        return 'the scenario expects nothing';
      // The faults could reach into the time in which right code must have none.
      if (draws.calmMs > 0 && durationMs > plan.durationMs) return 'the scenario has become shorter';
      const read = editPlan(
        { ...plan, recorded },
        addedFaultEdits(addedEntries(failed, recorded?.around?.ownFaults ?? 0)),
      );
      return read.ok ? read.plan : (read.problems[0]?.message ?? 'its faults do not fit');
    },
  };
}
