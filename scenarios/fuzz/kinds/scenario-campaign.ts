import { defined } from '../../../protocol/assert.ts';
import { orElse } from '../../../sim/kernel/errors.ts';
import { isSummed } from '../../series/sum.ts';
import { isPromise } from '../../../sim/judge/checkers/promise-names.ts';
import type { PlannedRun, RunPlan } from '../../../sim/model/plan/plan.ts';
import { attached } from '../../../sim/run/repeat.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import type { PromiseResult, RunResult } from '../../../sim/model/trace/result.ts';
import type { TraceSink } from '../../../sim/model/trace/trace-events.ts';
import { failureNamed, failuresIn } from '../../explain/replay/failures.ts';
import type { DefectExplanation } from '../../stored/failures.ts';
import type { FuzzedScenario, ScenarioDraws } from '../../stored/tested.ts';
import { struckIn } from '../added-faults/struck.ts';
import type { ShrinkBudget } from '../campaign/shrink-budget.ts';
import type { NumberedRun, PrepareJob } from '../campaign/worker-jobs.ts';
import { brokenPromiseOf } from '../run-one.ts';
import { addedFaultPasses } from '../shrink/added-faults.ts';
import { struckBy } from '../shrink/attempts.ts';
import { shrinkPlan, type Shrunk } from '../shrink/shrink.ts';
import { withDefectsAndAdvice } from '../../history/try-upgrades.ts';
import { addedKindsIn } from '../around-scenario/added-kinds.ts';
import { drawRunOfScenario, ownFaultsOf } from '../around-scenario/draw.ts';
import { withFairLimits } from '../around-scenario/fair-limits.ts';
import { type ScenarioFlags, prepareScenario } from '../around-scenario/prepare.ts';
import { strikesIn } from '../around-scenario/strikes.ts';
import type { CampaignKind, CampaignRun, FailedRun, Findings, Hosts } from './kind.ts';

/** Tells a worker where the Java code is. This comes from the parent process, never from a job in a queue. */
export interface ScenarioCampaignSetup {
  /** An add-on makes the JVMs from these two, and only the add-on knows their fields. */
  readonly clients?: object | undefined;
  readonly servers?: object | undefined;
  /** Missing until the campaign is prepared, and in the workers of a queue, which neither shrink nor explain. */
  readonly around?: ScenarioDraws;
}

/** Puts a failed run into words. The first `ownFaults` entries of the timeline are the scenario's own. */
export type Describe = (
  run: Omit<FailedRun, 'seed'> & { readonly ownFaults: number },
) => Pick<
  DefectExplanation,
  'headline' | 'faults' | 'details' | 'place' | 'chain' | 'story' | 'clues' | 'excerpt'
>;

/** `fuzz SCENARIO`: the runs add faults to a user's scenario. An add-on may give hosts for its clients and servers. */
export class ScenarioCampaign implements CampaignKind {
  readonly #hosts: Hosts;
  readonly #describe: Describe;
  #around: ScenarioDraws | undefined;

  constructor(around: ScenarioDraws | undefined, describe: Describe, hosts: Hosts = {}) {
    this.#hosts = hosts;
    this.#describe = describe;
    this.#around = around;
  }

  hostsOf(): Hosts {
    return this.#hosts;
  }

  /** Runs the scenario to decide how to add faults. The servers are simulated, as only the clients matter here. */
  async prepare({ plan, given }: PrepareJob & { readonly given: ScenarioFlags }): Promise<FuzzedScenario> {
    const live = attached(plan, [this.#hosts.clients]);
    const around = await prepareScenario(live, given, new AbortController().signal);
    this.#around = around.draws;
    return around;
  }

  draw({ draws, index }: NumberedRun): PlannedRun {
    // The worker of a queue makes runs of many scenarios, so the scenario can change with each run.
    this.#around = draws.around;
    return drawRunOfScenario(draws, index);
  }

  run({ plan, seed, index }: CampaignRun, ...sinks: readonly TraceSink[]): Findings {
    const result = this.runAgain({ plan, seed }, { slices: false, sinks });
    const faults = addedKindsIn(strikesIn(plan, result.faults, this.#ownFaults));
    const { outcomes, uncontrolled = [], swallowed, unreachable, unshared } = result;
    return {
      result,
      broken: failuresIn(result).map(brokenPromiseOf),
      tested: {
        index,
        parts: outcomes.filter(isSummed),
        uncontrolled,
        ...(uncontrolled.length > 0 && {
          leastControlled: { index, calls: uncontrolled.length, fingerprint: result.fingerprint },
        }),
        faults,
        struck: struckIn(plan, result.faults),
        ...(unshared && { unshared }),
        ...(swallowed && { swallowed }),
        ...(unreachable && { unreachable }),
      },
    };
  }

  runAgain({ plan, seed }: PlannedRun, options?: Parameters<typeof runSimulation>[2]): RunResult {
    return withFairLimits(plan, this.#ownFaults, runSimulation(this.#attached(plan), seed, options));
  }

  /** Shrinks only the added faults. A smaller run must fail with the same signature, and the same harm if known. */
  shrink({ plan, seed, failure, result }: FailedRun, budget: ShrinkBudget): Shrunk {
    const whole = ({ timeline }: RunPlan): RunPlan => ({ ...plan, timeline });
    let { faults } = result;
    const fails = (smaller: RunPlan): boolean => {
      const run = this.#attempt({ plan: whole(smaller), seed });
      budget.onRun((run ?? result).events);
      if (run === undefined || !isAlike(failure, failureNamed(run, failure.name))) return false;
      faults = run.faults;
      return true;
    };
    const courseOf = () => ({ brokenAtMs: plan.durationMs, injected: struckBy(faults) });
    const passes = addedFaultPasses(this.#ownFaults);
    const shrunk = shrinkPlan({ plan, passes, fails, courseOf, hasBudget: budget.hasBudget });
    return { ...shrunk, plan: whole(shrunk.plan) };
  }

  explain(run: FailedRun): DefectExplanation {
    const { name } = run.failure;
    // The search for the responsible defects switches them off, which only simulated servers allow.
    const isSearched = isPromise(name) && this.#hosts.servers === undefined;
    const advised = isSearched ? this.#defectsBehind(run) : undefined;
    const described = this.#describe({ ...run, ownFaults: this.#ownFaults });
    return {
      ...(isSearched && { brokenBy: advised?.brokenBy }),
      ...described,
      // The comparison with the run without the defects may have moved the story's mark.
      ...(advised?.brokenBy?.twin && advised.chain && { chain: advised.chain }),
    };
  }

  #defectsBehind({ plan, seed, result, failure }: FailedRun): PromiseResult | undefined {
    const failed = { plan: this.#attached(plan), seed, promises: result.promises };
    return withDefectsAndAdvice(failure.name, failed, (other) => this.runAgain(other, { slices: false }));
  }

  get #ownFaults(): number {
    return ownFaultsOf(defined(this.#around, 'a scenario'));
  }

  #attached(plan: RunPlan): RunPlan {
    return attached(plan, [this.#hosts.clients, this.#hosts.servers]);
  }

  /** Runs a smaller plan to its end: a failure's signature names a known defect only if that explains the whole run. */
  #attempt(run: PlannedRun): RunResult | undefined {
    return orElse(undefined, () => this.runAgain(run, { slices: false }));
  }
}

const isAlike = (drawn: PromiseResult, smaller: PromiseResult | undefined): boolean =>
  smaller?.shape === drawn.shape && (drawn.harm === 'unknown' || smaller?.harm === drawn.harm);
