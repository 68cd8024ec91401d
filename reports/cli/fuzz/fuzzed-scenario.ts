/** `zabsim fuzz SCENARIO` is a usual campaign whose workers add random faults to that scenario. */
import { KindWorker } from '../../../scenarios/fuzz/kinds/worker.ts';
import { controlled } from '../../../scenarios/fuzz/around-scenario/controls.ts';
import { drawRunOfScenario } from '../../../scenarios/fuzz/around-scenario/draw.ts';
import { editsOf } from '../../../scenarios/fuzz/around-scenario/edits.ts';
import { prepareScenario, type ScenarioFlags } from '../../../scenarios/fuzz/around-scenario/prepare.ts';
import { withSecondRun } from '../../../scenarios/fuzz/around-scenario/second-run.ts';
import { unlessAborted } from '../../../scenarios/fuzz/campaign/campaign.ts';
import type { CampaignOptions } from '../../../scenarios/fuzz/campaign/options.ts';
import { addedEntries } from '../../../scenarios/explain/replay/token-plan.ts';
import { formerHashOf } from '../../../scenarios/stored/campaign.ts';
import type { FuzzedScenario } from '../../../scenarios/stored/tested.ts';
import type { PlannedRun, RunPlan } from '../../../sim/model/plan/plan.ts';
import { attached } from '../../../sim/run/repeat.ts';
import type { CommandLineDeps } from '../deps.ts';
import type { LoadedRun } from '../load.ts';
import { workerLimits } from '../option-values.ts';
import { withProgress } from '../progress.ts';
import type { FuzzFlags } from './fuzz.ts';

/** Calls `campaign` with its workers. The first one also makes the runs before and after it, to save a JVM. */
export async function withFuzzedScenario<Result>(
  deps: CommandLineDeps,
  { scenario, plan, source }: LoadedRun,
  flags: FuzzFlags,
  campaign: (options: Partial<CampaignOptions>) => Promise<Result>,
): Promise<Result> {
  const { config, calm, allowKnown, oneAtATime, java } = flags;
  const servers = flags.builds?.host;
  const given = { scenario, config, calmMs: calm, allowsKnown: allowKnown, oneAtATime };
  const setup = { clients: plan.java && java?.forWorkers, servers: servers?.forWorkers };
  const first = new KindWorker(workerLimits(flags, servers !== undefined), { around: setup });
  const unused = [first];
  // This worker costs nothing if it is not used, because a worker starts its process only with its first job.
  const second = new KindWorker(workerLimits(flags, servers !== undefined), { around: setup });
  // A control run that throws or hangs gives no outcomes, because the user's code need not work when it is sabotaged.
  const control = async (run: PlannedRun) => (await first.test(run))?.parts ?? [];
  const signal = deps.interruptSignal();
  try {
    const around = await withProgress(deps, 'running the scenario without added faults', () =>
      unlessAborted(signal, () =>
        prepared(first, plan, { ...given, hasRealServers: servers !== undefined }, signal),
      ),
    );
    // After an interrupt, this campaign makes no run. It only writes the reports, and keeps the last journal.
    if (around === undefined) return await campaign({ isOneOff: true, resume: false, queue: undefined });
    // Add to the shared `setup`, because the first worker needs `around` too if its process is restarted.
    Object.assign(setup, { around: around.draws });
    return await campaign({
      around,
      // Each version of a scenario has its own folder of failures, because a failure file has a copy of it.
      subfolder: around.hash,
      formerSubfolder: formerHashOf(around),
      edits: editsOf(around),
      createWorker: (limits) => unused.pop() ?? new KindWorker(limits, { around: setup }),
      drawPlan: ({ draws, index }) => attached(drawRunOfScenario(draws, index).plan, [java, servers]),
      inputsOf(failed) {
        const { added = [], ...inputs } = source.inputs();
        return { ...inputs, added: [...added, ...addedEntries(failed, plan.timeline.length)] };
      },
      // Only Java clients have code that a control run can test.
      ...(java && {
        conclude: async (report) =>
          withSecondRun(flags.controls === false ? report : await controlled(report, control), (run) =>
            second.test(run),
          ),
      }),
    });
  } finally {
    await Promise.all([first.close(), second.close()]);
  }
}

/**
 * Prepares the scenario, in the worker if it has Java clients. If the worker fails, this process tries again, so that
 * the error is thrown with its class and details, which a worker's reply lacks.
 */
async function prepared(
  worker: KindWorker,
  plan: RunPlan,
  given: ScenarioFlags,
  signal: AbortSignal,
): Promise<FuzzedScenario> {
  const around = plan.java && (await unlessAborted(signal, () => worker.prepare(plan, given)));
  return around ?? prepareScenario(plan, given, signal);
}
