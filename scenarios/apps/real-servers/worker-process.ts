/** The program of a campaign's worker on real servers in lockstep. Each worker has a JVM of its own. */
import { join } from 'node:path';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import { LockstepHost } from '../../../sim/java-servers/lockstep-host.ts';
import { isBroken, type RunResult } from '../../../sim/trace/result.ts';
import type { DefectExplanation } from '../../fuzz/campaign/report.ts';
import { serveJobs } from '../../fuzz/campaign/serve-jobs.ts';
import type {
  ExplainedFailure,
  ExplainJob,
  NumberedRun,
  PlannedRun,
  ShrinkJob,
} from '../../fuzz/campaign/worker-jobs.ts';
import { shrinkRun, unshrunk } from '../../fuzz/campaign/worker-tasks.ts';
import { Coverage } from '../../fuzz/coverage.ts';
import { type FuzzOutcome, outcomeOf } from '../../fuzz/run-one.ts';
import { writing } from '../../io/whole-file.ts';
import { type Observation, observeAtOnce } from './observation.ts';
import { besideSimulator } from './attribution.ts';
import { SCENARIO_FILE } from './round-folder.ts';
import { Rounds } from './rounds.ts';
import { type RealServers, serversOf } from './servers.ts';
import { Signs } from './signs.ts';
import { suspectsOf } from './suspects.ts';
import { alsoIn } from './comparison.ts';
import { drawForLockstep } from './draw.ts';
import { type RealDifference, type RealTotals, settingsOf, uncaughtIn } from './summary.ts';
import { keepScenario, outcomeOfError } from './worker-tasks.ts';
import { isRepeatable } from './repeat.ts';
import { defined } from '../../../protocol/assert.ts';

/** The campaign ends a worker whose work it no longer needs. */
const { signal } = new AbortController();
/** Few of the usual seeds may have the same leader in the same epoch, and so few tell little about what it can do. */
const SEEDS_IF_STABLE = 100;

/**
 * Shrinking a run and keeping its logs takes at least five further runs. So a run that has taken longer than this, and
 * longer than the time for shrinking, is saved as it is. That changes only its file: its standing is already decided.
 */
const SLOW_RUN_MS = 10_000;
/** The file of a known failure is only one more example of its defect, so few runs are spent on shrinking it. */
const ATTEMPTS_IF_KNOWN = 10;

type Judgement = Pick<FuzzOutcome, 'broken'> & { readonly real?: RealTotals };

const planned = (run: NumberedRun | PlannedRun): PlannedRun => ('plan' in run ? run : drawForLockstep(run));

const breaks = ({ promises }: Pick<RunResult, 'promises'>, promise: string): boolean =>
  promises.some((one) => one.name === promise && isBroken(one));

class RealTasks {
  readonly #host: LockstepHost;
  readonly #servers: RealServers;
  /** The last drawn run. Its failures are explained and shrunk next, mostly by this worker. */
  #last: { readonly index: number; readonly result: RunResult; readonly ms: number } | undefined;

  constructor({ classes, folder }: LockstepHost['forWorkers']) {
    this.#host = new LockstepHost(classes, folder);
    this.#servers = serversOf(this.#host);
  }

  async makeRun(run: NumberedRun | PlannedRun): Promise<FuzzOutcome> {
    const startedMs = performance.now();
    const { plan, seed } = planned(run);
    const index = 'index' in run ? run.index : 0;
    const [coverage, signs] = [new Coverage(), new Signs(plan)];
    try {
      const observed = observeAtOnce(this.#host.attach(plan), seed, [coverage, signs]);
      if ('draws' in run) this.#last = { index, result: observed.result, ms: performance.now() - startedMs };
      const judged = await this.#judge({ ...plan, name: `fuzz-${index}` }, observed, run, signs);
      const outcome = { ...outcomeOf(index, seed, observed.result, coverage), ...judged };
      const { uncontrolled = [] } = observed.result;
      const real = outcome.real && {
        ...outcome.real,
        uncontrolled,
        uncaught: uncaughtIn(observed.result, index),
      };
      const kind = outcome.broken.length > 0 ? 'broken' : 'kept';
      return { ...outcome, ...(real && { real }), kind, wallMs: performance.now() - startedMs };
    } catch (error) {
      return outcomeOfError(error, { index, seed }, startedMs);
    }
  }

  async explainRun({ run, promise }: ExplainJob): Promise<DefectExplanation> {
    const { plan, seed } = planned(run);
    const { result } = this.#remembered(run) ?? observeAtOnce(this.#host.attach(plan), seed);
    const { harm, meaning } = result.promises.find(({ name }) => name === promise) ?? {};
    const suspects = await suspectsOf(plan, result, signal);
    // A drawn run is repeated when it has been shrunk.
    const repeated = 'plan' in run && {
      repeatable: breaks(result, promise) && isRepeatable(this.#host, plan, result),
    };
    return {
      ...(harm && meaning && { harm, meaning }),
      suspects,
      ...repeated,
    };
  }

  shrinkRun(job: ShrinkJob): ExplainedFailure {
    const drawn = drawForLockstep(job);
    const last = this.#remembered(job);
    const isKnown = job.origin === 'known';
    if (last !== undefined && last.ms > Math.max(isKnown ? 0 : job.timeMs, SLOW_RUN_MS))
      return {
        ...unshrunk(drawn.plan, last.result, job.promise),
        repeatable: isRepeatable(this.#host, drawn.plan, last.result),
      };
    const shrunk = shrinkRun(
      job,
      { ...drawn, plan: this.#host.attach(drawn.plan) },
      isKnown ? ATTEMPTS_IF_KNOWN : Infinity,
    );
    const plan = { ...shrunk.plan, real: undefined };
    const folder = keepScenario({ ...plan, name: job.promise }, drawn.seed);
    const result = { ...defined(shrunk.result, 'the result of the shrunk run'), seed: drawn.seed };
    const isSame = writing(folder, () => isRepeatable(this.#host, plan, result, { folder }));
    const repeatable = isSame && breaks(result, job.promise);
    return { ...shrunk, plan, drawn: drawn.plan, folder, repeatable };
  }

  #remembered(run: NumberedRun | PlannedRun) {
    return 'draws' in run && run.index === this.#last?.index ? this.#last : undefined;
  }

  async #judge(
    plan: RunPlan,
    first: Observation,
    run: NumberedRun | PlannedRun,
    signs: Signs,
  ): Promise<Judgement> {
    const { result } = first;
    const rounds = new Rounds({ scenario: plan.name, plan, seed: result.seed }, this.#servers, signal);
    const isCompared = 'draws' in run && settingsOf(run.draws).allowsKnown !== true;
    const real = isCompared ? await this.#compare(rounds, plan, first, run) : { rounds: 1, differences: [] };
    return { broken: besideSimulator({ plan: this.#host.attach(plan), result, signs }), real };
  }

  /** A run that differs gets further rounds, as long as a difference is in each of them. */
  async #compare(
    rounds: Rounds,
    plan: RunPlan,
    first: Observation,
    { draws, index }: NumberedRun,
  ): Promise<RealTotals> {
    const { seed } = first.result;
    const { differences, parting } = await rounds.compare(first);
    let [made, repeated] = [1, differences];
    while (made < settingsOf(draws).rounds && repeated.length > 0) {
      const again = observeAtOnce(this.#host.attach(plan, { round: ++made }), seed);
      repeated = alsoIn(await rounds.compare(again), repeated);
    }
    if (made > 1 && repeated.length > 0)
      repeated = alsoIn(await rounds.compare(first, undefined, SEEDS_IF_STABLE), repeated);
    if (differences.length === 0) return { rounds: made, differences: [] };
    // Many runs differ, and the seed brings their logs and data back.
    const folder = keepScenario(plan, seed);
    const ofRun = { index, seed, file: join(folder, SCENARIO_FILE), folder, rounds: made, parting, lagMs: 0 };
    const isStable = (one: (typeof differences)[number]): boolean => made > 1 && repeated.includes(one);
    return {
      rounds: made,
      differences: differences.map((one): RealDifference => ({ ...one, stable: isStable(one), ...ofRun })),
    };
  }
}

let tasks: RealTasks | undefined;
await serveJobs((job) => (tasks ??= new RealTasks(job.setup as LockstepHost['forWorkers'])));
