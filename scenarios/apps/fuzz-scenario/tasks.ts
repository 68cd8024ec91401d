/** The work behind each job of a worker in a campaign around a scenario. */
import { defined } from '../../../protocol/assert.ts';
import { isPromise } from '../../../sim/checkers/promise-names.ts';
import { messageOf } from '../../../sim/kernel/errors.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import { ClientHost } from '../../../sim/java-clients/client-host.ts';
import { explained, JavaClientsError } from '../../../sim/java-servers/errors.ts';
import { LockstepHost } from '../../../sim/java-servers/lockstep-host.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import type { PromiseResult, RunResult } from '../../../sim/trace/result.ts';
import { failureNamed, failuresIn } from '../../explain/replay/failures.ts';
import type { Around, AroundDraws } from '../../fuzz/campaign/around.ts';
import { withoutVerdict } from '../../fuzz/campaign/campaign-totals.ts';
import type { DefectExplanation } from '../../fuzz/campaign/report.ts';
import type * as jobs from '../../fuzz/campaign/worker-jobs.ts';
import { unshrunk } from '../../fuzz/campaign/worker-tasks.ts';
import { Coverage } from '../../fuzz/coverage.ts';
import { type BrokenPromise, brokenPromiseOf, type FuzzOutcome, outcomeOf } from '../../fuzz/run-one.ts';
import { addedFaultPasses } from '../../fuzz/shrink/added-faults.ts';
import { shrinkPlan } from '../../fuzz/shrink/shrink.ts';
import { responsibleFor } from '../../history/responsible-defects.ts';
import { besideSimulator } from '../real-servers/attribution.ts';
import { uncaughtIn } from '../real-servers/summary.ts';
import { Signs } from '../real-servers/signs.ts';
import { addedKindsIn } from './added-kinds.ts';
import { drawAround, ownFaultsOf } from './draw.ts';
import { withFairLimits } from './fair-limits.ts';
import { prepareAround } from './prepare.ts';
import { strikesIn } from './strikes.ts';

/** The process that starts a worker gives it the code. No job does. */
export interface AroundSetup {
  readonly clients?: ClientHost['forWorkers'] | undefined;
  readonly servers?: LockstepHost['forWorkers'] | undefined;
  /** Missing until the campaign is prepared, and in the workers of a queue, which neither shrink nor explain. */
  readonly around?: AroundDraws;
}

/** Puts a failed run into words. The timeline begins with `ownFaults` entries that were not added. */
export type Describe = (run: {
  readonly plan: RunPlan;
  readonly ownFaults: number;
  readonly result: RunResult;
  readonly failure: PromiseResult;
}) => Pick<DefectExplanation, 'faults' | 'details'>;

type Options = Parameters<typeof runSimulation>[2];
type Host = ClientHost | LockstepHost;

export const attached = (plan: RunPlan, hosts: readonly (Host | undefined)[]): RunPlan =>
  hosts.reduce((live, host) => host?.attach(live) ?? live, plan);

const hostsOf = ({ clients, servers }: AroundSetup): readonly Host[] => [
  ...(clients ? [new ClientHost(clients.classes, clients.folder)] : []),
  ...(servers ? [new LockstepHost(servers.classes, servers.folder)] : []),
];

export class AroundTasks {
  #setup: AroundSetup;
  readonly #describe: Describe;
  readonly #hosts: readonly Host[];

  constructor(setup: AroundSetup, describe: Describe) {
    this.#setup = setup;
    this.#describe = describe;
    this.#hosts = hostsOf(setup);
  }

  /** The servers of this run are always simulated, because it only has to show what the clients do. */
  async prepare({ plan, given }: jobs.PrepareJob): Promise<Around> {
    const clients = this.#hosts.filter((host) => host instanceof ClientHost);
    const around = await prepareAround(attached(plan, clients), given, new AbortController().signal);
    this.#setup = { ...this.#setup, around: around.draws };
    return around;
  }

  makeRun(job: jobs.NumberedRun | jobs.PlannedRun): FuzzOutcome {
    const [startedMs, coverage] = [performance.now(), new Coverage()];
    const index = 'index' in job ? job.index : 0;
    const { plan, seed } = 'plan' in job ? job : drawAround(job.draws, index);
    try {
      const ownFaults =
        'draws' in job ? ownFaultsOf(defined(job.draws.around, 'a scenario')) : this.#ownFaults;
      const signs = this.#setup.servers && new Signs(plan);
      const sinks = signs ? [coverage, signs] : [coverage];
      const result = this.#run(plan, seed, { slices: false, sinks }, ownFaults);
      const faults = addedKindsIn(strikesIn(plan, result.faults, ownFaults));
      const { outcomes, uncontrolled = [], swallowed, unreachable, unshared } = result;
      const broken = this.#failuresOf(plan, result, signs);
      return {
        ...outcomeOf(index, seed, result, coverage),
        kind: broken.length > 0 ? 'broken' : 'kept',
        broken,
        tested: {
          index,
          parts: outcomes.filter(({ remark }) => remark === undefined),
          uncontrolled,
          ...(uncontrolled.length > 0 && {
            leastControlled: { index, calls: uncontrolled.length, fingerprint: result.fingerprint },
          }),
          faults,
          ...(unshared && { unshared }),
          ...(swallowed && { swallowed }),
          ...(unreachable && { unreachable }),
        },
        ...(this.#setup.servers && {
          real: { rounds: 1, differences: [], uncaught: uncaughtIn(result, index) },
        }),
        wallMs: performance.now() - startedMs,
      };
    } catch (thrown) {
      const error = explained(thrown);
      const outcome = withoutVerdict({ index, seed, kind: 'threw', error: messageOf(error) }, startedMs);
      return error instanceof JavaClientsError ? { ...outcome, isRefused: true } : outcome;
    }
  }

  /** A drawn run is explained when it has been shrunk. */
  explainRun({ run, promise }: jobs.ExplainJob): DefectExplanation {
    if (!('plan' in run)) return {};
    return this.#explain(run.plan, this.#run(run.plan, run.seed), promise);
  }

  shrinkRun({ draws, index, promise, timeMs }: jobs.ShrinkJob): jobs.ExplainedFailure | DefectExplanation {
    const endMs = performance.now() + timeMs;
    const { plan: drawn, seed } = drawAround(draws, index);
    const whole = (plan: RunPlan): RunPlan => ({ ...drawn, timeline: plan.timeline });
    const shape = this.#shapeOf(drawn, seed, promise);
    if (shape === undefined) return { repeatable: false };
    const shrunk = shrinkPlan({
      plan: drawn,
      passes: addedFaultPasses(this.#ownFaults),
      fails: (smaller) => this.#shapeOf(whole(smaller), seed, promise) === shape,
      hasTime: () => performance.now() < endMs,
    });
    const plan = whole(shrunk.plan);
    const result = this.#run(plan, seed);
    const failure = unshrunk(drawn, { ...result, promises: failuresIn(result) }, promise);
    return { ...failure, ...shrunk, plan, ...this.#explain(plan, result, promise) };
  }

  get #ownFaults(): number {
    return ownFaultsOf(defined(this.#setup.around, 'a scenario'));
  }

  #run(plan: RunPlan, seed: string, options: Options = {}, ownFaults = this.#ownFaults): RunResult {
    return withFairLimits(plan, ownFaults, runSimulation(attached(plan, this.#hosts), seed, options));
  }

  /** Each attempt runs to its end, because a known defect is a part of the shape only if it explains the whole run. */
  #shapeOf(plan: RunPlan, seed: string, promise: string): string | undefined {
    try {
      return failureNamed(this.#run(plan, seed, { slices: false }), promise)?.shape;
    } catch {
      return undefined;
    }
  }

  #explain(plan: RunPlan, result: RunResult, promise: string): DefectExplanation {
    const failure = failureNamed(result, promise);
    if (failure === undefined) return { repeatable: false };
    const { harm, meaning, message } = failure;
    // Only simulated servers can run without one of their defects.
    const isSearched = isPromise(promise) && this.#setup.servers === undefined;
    return {
      ...(harm && meaning && { harm, meaning }),
      ...(message !== undefined && { message }),
      ...(isSearched && { brokenBy: responsibleFor(promise, attached(plan, this.#hosts), result.seed) }),
      ...(this.#hosts.length > 0 && { repeatable: this.#isRepeatable(plan, result) }),
      ...this.#describe({ plan, ownFaults: this.#ownFaults, result, failure }),
    };
  }

  /** A defect of real servers explains only promises of ZooKeeper, and never a check of the user. */
  #failuresOf(plan: RunPlan, result: RunResult, signs: Signs | undefined): readonly BrokenPromise[] {
    const failures = failuresIn(result).map(brokenPromiseOf);
    if (signs === undefined) return failures;
    const promises = result.promises.filter(({ name }) => isPromise(name));
    const judged = besideSimulator({
      plan: attached(plan, this.#hosts),
      result: { ...result, promises },
      signs,
    });
    return failures.map((failure) => judged.find(({ promise }) => promise === failure.promise) ?? failure);
  }

  /** Clients and real servers both get a new JVM. */
  #isRepeatable(plan: RunPlan, { seed, fingerprint }: RunResult): boolean {
    const fresh = hostsOf(this.#setup);
    try {
      return runSimulation(attached(plan, fresh), seed, { slices: false }).fingerprint === fingerprint;
    } finally {
      for (const host of fresh) host.close();
    }
  }
}
