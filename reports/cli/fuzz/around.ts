/** `zabsim fuzz SCENARIO` is a campaign like any other, with other workers. */
import { drawAround } from '../../../scenarios/apps/around/draw.ts';
import { prepareAround } from '../../../scenarios/apps/around/prepare.ts';
import { type AroundSetup, attached } from '../../../scenarios/apps/around/tasks.ts';
import type { CampaignOptions } from '../../../scenarios/fuzz/campaign/options.ts';
import { ProcessWorker } from '../../../scenarios/fuzz/campaign/process-worker.ts';
import type { WorkerLimits } from '../../../scenarios/fuzz/campaign/worker-jobs.ts';
import type { RunRequest } from '../../../scenarios/io/run-to-end.ts';
import type { LockstepHost } from '../../../sim/real/lockstep-host.ts';
import type { CommandLineDeps } from '../deps.ts';
import { withProgress } from '../progress.ts';
import type { FuzzFlags } from './fuzz.ts';

/** Node cannot start the sources, so they use the workers of the last build. */
const BUILT = import.meta.url.endsWith('.ts') ? '../../../dist/reports/cli/fuzz' : '.';

export const aroundWorker = (limits: WorkerLimits, setup: AroundSetup): ProcessWorker =>
  new ProcessWorker(limits, undefined, new URL(`${BUILT}/around-process.js`, import.meta.url), setup);

export async function aroundOptions(
  deps: CommandLineDeps,
  { scenario, plan }: RunRequest,
  { config, calm, allowKnown, oneAtATime, java }: FuzzFlags,
  servers?: LockstepHost,
): Promise<Partial<CampaignOptions>> {
  const given = { scenario, config, calmMs: calm, allowsKnown: allowKnown, oneAtATime };
  const around = await withProgress(deps, 'running the scenario without added faults', () =>
    prepareAround(plan, given, deps.interruptSignal()),
  );
  const setup = {
    clients: plan.java && java?.forWorkers,
    servers: servers?.forWorkers,
    around: around.draws,
  };
  return {
    around,
    createWorker: (limits) => aroundWorker(limits, setup),
    drawPlan: ({ draws, index }) => attached(drawAround(draws, index).plan, [java, servers]),
  };
}
