/** Loads the plans that a command names. */
import { refusalOfCalls } from '../../../sim/plan/fault-plan.ts';
import type { JavaClients } from '../../../sim/plan/java-clients.ts';
import type { RecordedPlan, RunPlan } from '../../../sim/plan/plan.ts';
import { existingRelease } from '../../format/existing-release.ts';
import { loadScenario, loadScenarioOn, type LoadResult } from '../../format/loader.ts';
import { drawSwarm } from '../../fuzz/swarm.ts';
import { BadInput, UsageError } from '../../io/errors.ts';
import type { Problem } from '../../io/problem.ts';

/** A source of plans is either a scenario, which has one plan, or `--swarm`, which draws a plan from each seed. */
export interface PlanSource {
  /** As the user named it. */
  readonly scenario: string;
  planOf(seed: string): DrawnPlan;
  /** The run that a failure file was written for. */
  readonly recorded?: RecordedPlan;
}

interface DrawnPlan {
  readonly plan: RunPlan;
  /** The choices that the seed has made for the plan. Missing if the plan comes from a scenario. */
  readonly drawn?: readonly (readonly [name: string, text: string])[];
}

export interface SourceOptions {
  /**
   * The release that servers and clients run instead of the scenario's. A server with a release of its own keeps it.
   */
  readonly release?: string | undefined;
  /** The path of a zoo.cfg whose ensemble replaces those of the scenarios. */
  readonly config?: string | undefined;
  readonly swarm?: boolean;
  /** The classes of `--class-path`. */
  readonly java?: JavaClients | undefined;
  readonly areServersReal?: boolean;
}

interface LoadedSources {
  readonly sources: readonly PlanSource[];
  readonly warnings: readonly Problem[];
}

const SWARM: PlanSource = {
  // The flag stands in for the name of a scenario in the command that reproduces a run.
  scenario: '--swarm',
  planOf(seed) {
    const { plan, options } = drawSwarm(seed);
    return { plan, drawn: options };
  },
};

/** Throws BadInput with the problems of all files, so that nothing runs unless all of them can be read. */
export function loadPlanSources(names: readonly string[], options: SourceOptions): LoadedSources {
  const { swarm = false, release } = options;
  if (release !== undefined) existingRelease(release);
  const { sources, warnings } = swarm ? { sources: [SWARM], warnings: [] } : loadScenarios(names, options);
  return {
    sources: release === undefined ? sources : sources.map((source) => withRelease(source, release)),
    warnings,
  };
}

/** Loads a scenario, with the ensemble of `config` if that is given. `release` only decides how the zoo.cfg is read. */
export const loadWithConfig = (nameOrPath: string, { config, release }: SourceOptions): LoadResult =>
  config === undefined ? loadScenario(nameOrPath) : loadScenarioOn(config, nameOrPath, undefined, release);

function loadScenarios(names: readonly string[], options: SourceOptions): LoadedSources {
  const loaded = names.map((scenario) => ({ scenario, result: loadWithConfig(scenario, options) }));
  const warnings = eachOnce(loaded.flatMap(({ result }) => result.warnings ?? []));
  const problems = eachOnce(loaded.flatMap(({ result }) => (result.ok ? [] : result.problems)));
  if (problems.length > 0) throw new BadInput(problems, warnings);
  const sources = loaded.flatMap(({ scenario, result }) => {
    if (!result.ok) return [];
    const refusal = options.areServersReal === true ? undefined : refusalOfCalls(result.plan);
    if (refusal !== undefined) throw new UsageError(refusal);
    const plan = withClasses(scenario, result.plan, options.java);
    return [{ scenario, planOf: () => ({ plan }), ...(plan.recorded && { recorded: plan.recorded }) }];
  });
  return { sources, warnings };
}

/** A Java client needs its classes, unless the file has a recording of what it did. */
function withClasses(scenario: string, plan: RunPlan, classes: JavaClients | undefined): RunPlan {
  if (classes !== undefined) return classes.attach(plan);
  const main = plan.clients.find(({ java }) => java !== undefined)?.java?.main;
  if (main === undefined || plan.clients.some(({ code = [] }) => code.length > 0)) return plan;
  throw new UsageError(
    `${scenario} runs the Java class ${main}; say where it and its libraries are: --class-path 'target/classes:lib/*', or --maven GROUP:ARTIFACT:VERSION`,
  );
}

/** A problem of the zoo.cfg of `--config` is found again with every scenario. */
const eachOnce = (problems: readonly Problem[]): readonly Problem[] => [
  ...new Map(problems.map((problem) => [JSON.stringify(problem), problem])).values(),
];

const withRelease = (source: PlanSource, release: string): PlanSource => ({
  ...source,
  planOf(seed) {
    const drawn = source.planOf(seed);
    return { ...drawn, plan: { ...drawn.plan, release } };
  },
});
