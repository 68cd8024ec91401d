import type { LockstepHost } from '../../../sim/java-servers/lockstep-host.ts';
import type { CampaignOptions } from '../../fuzz/campaign/options.ts';
import { ProcessWorker } from '../../fuzz/campaign/process-worker.ts';
import type { DefectExplanation } from '../../fuzz/campaign/report.ts';
import type { ExplainedFailure, ShrinkJob } from '../../fuzz/campaign/worker-jobs.ts';
import { drawForLockstep } from './draw.ts';

/** Node cannot start the sources, so they use the workers of the last build. */
const BUILT = import.meta.url.endsWith('.ts') ? '../../../dist/scenarios/apps/real-servers' : '.';

/** The options of a campaign whose runs are made in lockstep. */
export function lockstepWorkers(host: LockstepHost): Partial<CampaignOptions> {
  const entry = new URL(`${BUILT}/worker-process.js`, import.meta.url);
  return {
    createWorker: (limits) => new LockstepWorker(limits, undefined, entry, host.forWorkers),
    drawPlan: (run) => host.attach(drawForLockstep(run).plan),
  };
}

class LockstepWorker extends ProcessWorker {
  override async shrink(job: ShrinkJob): Promise<ExplainedFailure | DefectExplanation> {
    const shrunk = await super.shrink(job);
    if ('plan' in shrunk) return shrunk;
    // Shrinking may have failed because the run does not repeat.
    const { repeatable } = await this.explain(drawForLockstep(job), job);
    return { ...shrunk, repeatable };
  }
}
