/** Moves the added faults of a failure file to today's version of its scenario. */
import { existsSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { endingBy, TOO_LATE } from '../../explain/replay/fitted-faults.ts';
import { EXPECTATION } from '../../explain/replay/failures.ts';
import { addedEntries } from '../../explain/replay/token-plan.ts';
import { editPlan } from '../../format/edit-plan.ts';
import { addedFaultEdits } from '../../format/edits.ts';
import { namedPath } from '../../format/library.ts';
import { writeScenario } from '../../format/scenario.ts';
import { parseVariantName } from '../../format/variant-name.ts';
import { DISK, normalPath, upFrom, withSlashes } from '../../io/files.ts';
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
    bases: existsSync(fileOf(scenario)) ? upFrom(dirname(resolve(fileOf(scenario)))) : [],
    ownerOf(failed, base) {
      const { around } = failed.recorded ?? {};
      if (around === undefined) return 'foreign';
      const fromHere = (path: string) => normalPath(resolve(base, path));
      const hasOwnConfig = (around.config && fromHere(around.config)) === own.config;
      if (fromHere(around.scenario) === own.scenario) return hasOwnConfig ? 'own' : 'foreign';
      if (exists(fromHere(around.scenario)) || exists(around.scenario)) return 'foreign';
      const isRenamed = textOf(failed, around.ownFaults) === textOf(plan, own.ownFaults);
      return isRenamed ? 'own' : 'orphan';
    },
    isNamedIn(text, base) {
      const path = withSlashes(relative(base, scenario));
      return new RegExp(`scenario: ["']?${RegExp.escape(path)}["']?(?:,|\\s*$)`, 'm').test(text);
    },
    today(failed) {
      const { recorded, durationMs } = failed;
      if (recorded?.promise === EXPECTATION && plan.expectations.length === 0)
        return 'the scenario expects nothing';
      const read = editPlan(
        { ...plan, recorded },
        addedFaultEdits(addedEntries(failed, recorded?.around?.ownFaults ?? 0)),
      );
      if (!read.ok) return read.problems[0]?.message ?? 'its faults do not fit';
      if (durationMs <= plan.durationMs) return read.plan;
      return endingBy(read.plan, own.ownFaults, plan.durationMs - draws.calmMs) ?? TOO_LATE;
    },
  };
}

/** The file of a scenario's name, which may choose a variant. */
const fileOf = (name: string): string => parseVariantName(name, DISK).scenario;

const exists = (name: string): boolean => existsSync(fileOf(name)) || namedPath(fileOf(name)) !== undefined;

/** The scenario of a plan, without its name and its added faults. */
const textOf = (plan: RunPlan, ownFaults: number): string =>
  writeScenario({
    ...plan,
    name: 'scenario',
    description: '',
    recorded: undefined,
    idleFaults: undefined,
    timeline: plan.timeline.slice(0, ownFaults),
  });
