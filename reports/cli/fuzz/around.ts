/** `zabsim fuzz SCENARIO` is a campaign like any other, with other workers. */
import { controlled } from '../../../scenarios/apps/fuzz-scenario/controls.ts';
import { drawAround } from '../../../scenarios/apps/fuzz-scenario/draw.ts';
import { prepareAround } from '../../../scenarios/apps/fuzz-scenario/prepare.ts';
import { withSecondRun } from '../../../scenarios/apps/fuzz-scenario/second-run.ts';
import { type AroundSetup, attached } from '../../../scenarios/apps/fuzz-scenario/tasks.ts';
import type { Around, AroundFlags } from '../../../scenarios/fuzz/campaign/around.ts';
import { unlessAborted } from '../../../scenarios/fuzz/campaign/campaign.ts';
import type { CampaignOptions } from '../../../scenarios/fuzz/campaign/options.ts';
import { ProcessWorker } from '../../../scenarios/fuzz/campaign/process-worker.ts';
import type { Tested } from '../../../scenarios/fuzz/campaign/tested.ts';
import type { PlannedRun, WorkerLimits } from '../../../scenarios/fuzz/campaign/worker-jobs.ts';
import type { RunRequest } from '../../../scenarios/io/run-to-end.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import type { LockstepHost } from '../../../sim/java-servers/lockstep-host.ts';
import type { PartOutcome } from '../../../sim/trace/outcome.ts';
import type { CommandLineDeps } from '../deps.ts';
import { workerLimits } from '../option-values.ts';
import { withProgress } from '../progress.ts';
import type { FuzzFlags } from './fuzz.ts';

/** Node cannot start the sources, so they use the workers of the last build. */
const BUILT = import.meta.url.endsWith('.ts') ? '../../../dist/reports/cli/fuzz' : '.';

export class AroundWorker extends ProcessWorker {
  constructor(limits: WorkerLimits, setup: AroundSetup) {
    super(limits, undefined, new URL(`${BUILT}/campaign-process.js`, import.meta.url), setup);
  }

  /** Returns undefined if the job fails. It has no time limit, because its run rewrites each new class. */
  async prepare(plan: RunPlan, given: AroundFlags): Promise<Around | undefined> {
    const reply = await this.reply<Around>(
      { kind: 'prepare', plan: { ...plan, java: undefined }, given },
      Infinity,
    );
    return 'error' in reply ? undefined : reply.result;
  }

  /** A control that throws or does not end shows nothing, because no code has to work in it. */
  async control(run: PlannedRun): Promise<readonly PartOutcome[]> {
    return (await this.test(run))?.parts ?? [];
  }

  async test(run: PlannedRun): Promise<Tested | undefined> {
    return (await this.runPlan({ ...run, kind: 'replay' })).tested;
  }
}

/** The first worker also makes the runs before and after the campaign, so that these need no JVM of their own. */
export async function withAround<Result>(
  deps: CommandLineDeps,
  { run: { scenario, plan }, servers }: { readonly run: RunRequest; readonly servers?: LockstepHost },
  flags: FuzzFlags,
  campaign: (options: Partial<CampaignOptions>) => Promise<Result>,
): Promise<Result> {
  const { config, calm, allowKnown, oneAtATime, java } = flags;
  const given = { scenario, config, calmMs: calm, allowsKnown: allowKnown, oneAtATime };
  const setup = { clients: plan.java && java?.forWorkers, servers: servers?.forWorkers };
  const first = new AroundWorker(workerLimits(flags, servers !== undefined), setup);
  const unused = [first];
  // A worker starts its process only with its first job.
  const second = new AroundWorker(workerLimits(flags, servers !== undefined), setup);
  try {
    const around = await withProgress(deps, 'running the scenario without added faults', () =>
      prepared(first, plan, given, deps.interruptSignal()),
    );
    // The first worker needs this too, if its process is replaced.
    Object.assign(setup, { around: around.draws });
    return await campaign({
      around,
      createWorker: (limits) => unused.pop() ?? new AroundWorker(limits, setup),
      drawPlan: ({ draws, index }) => attached(drawAround(draws, index).plan, [java, servers]),
      // Only Java clients have code that a control run can test.
      ...(java && {
        conclude: async (report) =>
          withSecondRun(await controlled(report, (run) => first.control(run)), (run) => second.test(run)),
      }),
    });
  } finally {
    await Promise.all([first.close(), second.close()]);
  }
}

/** If the worker fails, this process tries again. An error then has its class and its details, which a reply lacks. */
async function prepared(
  worker: AroundWorker,
  plan: RunPlan,
  given: AroundFlags,
  signal: AbortSignal,
): Promise<Around> {
  const around = plan.java && (await unlessAborted(signal, () => worker.prepare(plan, given)));
  return around ?? prepareAround(plan, given, signal);
}
