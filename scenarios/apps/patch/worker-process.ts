/** The program of a worker in a campaign on a patch. It has a JVM for each build, which starts with its first run. */
import { LockstepHost } from '../../../sim/java-servers/lockstep-host.ts';
import { JudgedRun } from '../../../sim/run/judged-run.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import type { ChangedLine } from '../../../sim/jvm/changed-lines.ts';
import { isBroken, type RunResult } from '../../../sim/trace/result.ts';
import type { Side } from '../../fuzz/campaign/judge.ts';
import type { DefectExplanation } from '../../fuzz/campaign/report.ts';
import { serveJobs } from '../../fuzz/campaign/serve-jobs.ts';
import type * as jobs from '../../fuzz/campaign/worker-jobs.ts';
import { shrinkRun, unshrunk } from '../../fuzz/campaign/worker-tasks.ts';
import { Coverage } from '../../fuzz/coverage.ts';
import { type FuzzOutcome, outcomeOf } from '../../fuzz/run-one.ts';
import { writing } from '../../io/whole-file.ts';
import { type RealTotals, uncaughtIn } from '../real-servers/summary.ts';
import { isRepeatable } from '../real-servers/repeat.ts';
import { keepScenario, outcomeOfError } from '../real-servers/worker-tasks.ts';
import { patchEvidence } from './evidence.ts';
import type { Lesson } from './guide.ts';
import { chosenRun } from './choice.ts';
import { besideBaseline } from './trial.ts';
import { Visits } from './visits.ts';
import { type PatchSetup, sideOf } from './prepare.ts';

/** Of the runs that pass and reach the change, one in so many is also made on the baseline, so that repairs show. */
const RUNS_PER_COMPARISON = 7;
/** Starting the servers costs as much as so many events. */
const EVENTS_PER_START = 5000;
/** The variations of a failing run mostly fail in the same way, and then need the baseline or a trial. */
const COST_OF_FAILURE = 10;

type Outcome = Omit<FuzzOutcome, 'wallMs'>;

const planned = (run: jobs.NumberedRun | jobs.PlannedRun): jobs.PlannedRun =>
  'plan' in run ? run : chosenRun(run);

class PatchTasks {
  readonly #hosts: Readonly<Record<Side, LockstepHost>>;
  readonly #changes: readonly ChangedLine[];

  constructor({ builds, changes, folder }: PatchSetup) {
    this.#hosts = {
      patch: new LockstepHost(builds.patch, folder),
      baseline: new LockstepHost(builds.baseline, folder),
    };
    this.#changes = changes;
  }

  makeRun(job: jobs.NumberedRun | Omit<jobs.ReplayJob, 'kind'>): FuzzOutcome {
    const [startedMs, run] = [performance.now(), planned(job)];
    const index = 'index' in job ? job.index : undefined;
    try {
      const outcome = 'until' in job ? this.#try(job, job.until) : this.#compare(run, index);
      return { ...outcome, wallMs: performance.now() - startedMs };
    } catch (error) {
      return outcomeOfError(error, { index: index ?? 0, seed: run.seed }, startedMs);
    }
  }

  /** Without time, the run stays as it is. */
  shrinkRun(job: jobs.ShrinkJob): jobs.ExplainedFailure {
    const { plan, seed } = chosenRun(job);
    if (job.timeMs === 0) return unshrunk(plan, this.#run(sideOf(job), { plan, seed }), job.promise);
    const shrunk = shrinkRun(job, { plan: this.#hosts[sideOf(job)].attach(plan), seed });
    return { ...shrunk, plan: { ...shrunk.plan, real: undefined }, drawn: plan };
  }

  explainRun({ run: job, promise }: jobs.ExplainJob): DefectExplanation {
    const [run, host] = [planned(job), this.#hosts.patch];
    const result = this.#run('patch', run);
    const broken = result.promises.filter(isBroken).find(({ name }) => name === promise);
    const { harm, meaning } = broken ?? {};
    const folder = keepScenario({ ...run.plan, name: promise }, run.seed);
    return {
      ...(harm && meaning && { harm, meaning }),
      ...patchEvidence(host, this.#changes, run, promise),
      suspects: [],
      folder,
      repeatable:
        writing(folder, () => isRepeatable(host, run.plan, result, { folder })) && broken !== undefined,
    };
  }

  #run(side: Side, { plan, seed }: jobs.PlannedRun): RunResult {
    return runSimulation(this.#hosts[side].attach(plan), seed, { slices: false });
  }

  #try({ plan, seed, origin, round = 1 }: Omit<jobs.ReplayJob, 'kind'>, promise: string): Outcome {
    const live = this.#hosts[sideOf({ origin })].attach(plan, { round });
    const broken = new JudgedRun(live, seed).runUntilBroken(promise);
    return outcomeOf(0, seed, { promises: broken ? [broken] : [], events: 0, virtualMs: 0 }, new Coverage());
  }

  /** The run of a failure file has no number. Only its failures on the patch matter. */
  #compare(run: jobs.PlannedRun, index: number | undefined): Outcome {
    const [coverage, visits] = [new Coverage(), new Visits(`${run.seed} ${index}`, run.plan.durationMs)];
    const live = this.#hosts.patch.attach(run.plan, { onReached: visits.onReached });
    const result = runSimulation(live, run.seed, { slices: false, sinks: [coverage, visits] });
    const outcome = outcomeOf(index ?? 0, run.seed, result, coverage);
    const reached = [...new Set(visits.all.flatMap(({ probes }) => probes))];
    const mayDiffer = reached.length > 0 || this.#changes.length === 0;
    const isSample = index !== undefined && index % RUNS_PER_COMPARISON === 0 && mayDiffer;
    const other = outcome.kind === 'broken' || isSample ? this.#run('baseline', run) : undefined;
    const broken = besideBaseline(result, other ?? result).filter(
      ({ origin }) => origin !== 'baseline' || index !== undefined,
    );
    const cost = (EVENTS_PER_START + result.events) * (broken.length > 0 ? COST_OF_FAILURE : 1);
    const real: RealTotals & { readonly lesson: Lesson } = {
      rounds: 1,
      differences: [],
      uncontrolled: result.uncontrolled ?? [],
      uncaught: uncaughtIn(result, outcome.index),
      compared: Number(other !== undefined),
      changed: Number(other !== undefined && other.fingerprint !== result.fingerprint),
      reached,
      lesson: { index: outcome.index, visits: visits.all, cost },
    };
    return { ...outcome, kind: broken.length > 0 ? 'broken' : 'kept', broken, real };
  }
}

let tasks: PatchTasks | undefined;
await serveJobs((job) => (tasks ??= new PatchTasks(job.setup as PatchSetup)));
