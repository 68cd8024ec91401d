/** The program of a campaign's worker on real servers in lockstep. Each worker has a JVM of its own. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { defined } from '../../protocol/assert.ts';
import { messageOf } from '../../sim/kernel/errors.ts';
import type { RunPlan } from '../../sim/plan/plan.ts';
import { explained, ThreadNeverYields } from '../../sim/real/errors.ts';
import { LockstepHost } from '../../sim/real/lockstep-host.ts';
import { writeScenario } from '../format/scenario.ts';
import type { RealDifference } from '../fuzz/campaign/real-settings.ts';
import type { DefectExplanation } from '../fuzz/campaign/report.ts';
import { serveJobs } from '../fuzz/campaign/serve-jobs.ts';
import {
  drawnRun,
  type ExplainedFailure,
  type ExplainJob,
  type NumberedRun,
  type PlannedRun,
  type ShrinkJob,
  type WorkerServers,
} from '../fuzz/campaign/worker-jobs.ts';
import { planned, shrinkRun } from '../fuzz/campaign/worker-tasks.ts';
import { Coverage } from '../fuzz/coverage.ts';
import { type FuzzOutcome, outcomeOf } from '../fuzz/run-one.ts';
import { writing } from '../io/whole-file.ts';
import { isSameSubject } from '../compare/comparison.ts';
import { type Observation, observeAtOnce } from '../compare/observation.ts';
import { newKeptFolder } from './round-folder.ts';
import { keepFiles, Rounds } from './rounds.ts';
import { type RealServers, serversOf } from './servers.ts';
import { suspectsOf } from './suspects.ts';

/** The campaign ends a worker whose work it no longer needs. */
const { signal } = new AbortController();
const SCENARIO = 'scenario.yaml';

class RealTasks {
  readonly #host: LockstepHost;
  readonly #servers: RealServers;

  constructor({ classes, folder }: WorkerServers) {
    this.#host = new LockstepHost(classes, folder);
    this.#servers = serversOf(this.#host);
  }

  /** A drawn run is compared with the simulator too. */
  async makeRun(run: NumberedRun | PlannedRun): Promise<FuzzOutcome> {
    const startedMs = performance.now();
    const { plan, seed } = planned(run);
    const index = 'index' in run ? run.index : 0;
    const coverage = new Coverage();
    try {
      const observed = observeAtOnce(this.#host.attach(plan), seed, [coverage]);
      const real = 'draws' in run && (await this.#compare({ ...plan, name: `fuzz-${index}` }, observed, run));
      const outcome = outcomeOf(index, seed, observed.result, coverage);
      return { ...outcome, ...(real && { real }), wallMs: performance.now() - startedMs };
    } catch (thrown) {
      const error = explained(thrown);
      const kind = error instanceof ThreadNeverYields ? 'hung' : 'threw';
      const nothing = { broken: [], coverage: {}, events: 0, virtualMs: 0 };
      return {
        index,
        seed,
        kind,
        error: messageOf(error),
        ...nothing,
        wallMs: performance.now() - startedMs,
      };
    }
  }

  async explainRun({ run, promise }: ExplainJob): Promise<DefectExplanation> {
    const { plan, seed } = planned(run);
    const { result } = observeAtOnce(this.#host.attach(plan), seed);
    const { harm, meaning } = result.promises.find(({ name }) => name === promise) ?? {};
    return { ...(harm && meaning && { harm, meaning }), suspects: await suspectsOf(plan, result, signal) };
  }

  shrinkRun(job: ShrinkJob): ExplainedFailure {
    const drawn = drawnRun(job);
    const shrunk = shrinkRun(job, { ...drawn, plan: this.#host.attach(drawn.plan) });
    const plan = { ...shrunk.plan, real: undefined };
    const folder = keepScenario({ ...plan, name: job.promise }, drawn.seed);
    writing(folder, () => keepFiles({ scenario: plan.name, plan, seed: drawn.seed }, this.#host, 1, folder));
    return { ...shrunk, plan, drawn: drawn.plan, folder };
  }

  /** A run that differs gets further rounds, as long as a difference is in each of them. */
  async #compare(
    plan: RunPlan,
    first: Observation,
    { draws, index }: NumberedRun,
  ): Promise<FuzzOutcome['real']> {
    const { seed } = first.result;
    const rounds = new Rounds({ scenario: plan.name, plan, seed }, this.#servers, signal);
    const { differences, parting } = await rounds.compare(first);
    let [made, repeated] = [1, differences];
    while (made < (draws.real?.rounds ?? 1) && repeated.length > 0) {
      const again = await rounds.compare(observeAtOnce(this.#host.attach(plan, { round: ++made }), seed));
      repeated = repeated.filter((one) => again.differences.some((other) => isSameSubject(one, other)));
    }
    if (differences.length === 0) return { rounds: made, differences: [] };
    // Many runs differ, and the seed brings their logs and data back.
    const folder = keepScenario(plan, seed);
    const ofRun = { index, seed, file: join(folder, SCENARIO), folder, rounds: made, parting, lagMs: 0 };
    const isStable = (one: (typeof differences)[number]): boolean => made > 1 && repeated.includes(one);
    return {
      rounds: made,
      differences: differences.map((one): RealDifference => ({ ...one, stable: isStable(one), ...ofRun })),
    };
  }
}

/** Returns a new folder with the scenario. */
function keepScenario(plan: RunPlan, seed: string): string {
  const folder = newKeptFolder(plan.name);
  writing(folder, () =>
    writeFileSync(join(folder, SCENARIO), writeScenario(plan, `The run has the seed ${seed}.`)),
  );
  return folder;
}

let tasks: RealTasks | undefined;
await serveJobs(({ servers }) => (tasks ??= new RealTasks(defined(servers, 'the real servers'))));
