/** Makes later runs of a series in advance, in the worker processes that campaigns use. */
import { defined } from '../../../protocol/assert.ts';
import type { PlannedRun } from '../../../sim/model/plan/plan.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { unlessAborted } from '../campaign/campaign.ts';
import type { WorkerLimits } from '../campaign/worker-jobs.ts';
import type { ScenarioCampaignSetup } from './scenario-campaign.ts';
import { KindWorker } from './worker.ts';

/** Each worker is at most this many runs ahead. That evens out slow runs, and limits the results held in memory. */
const RUNS_AHEAD = 8;

/** Returns the result of the run with this number, unless it had an error. Call it with ascending numbers. */
type RunAhead = (index: number) => Promise<RunResult | undefined>;

export class RunsAhead {
  readonly #lanes: readonly { readonly worker: KindWorker; last: Promise<RunResult | undefined> }[];

  constructor(jobs: number, limits: WorkerLimits, clients: ScenarioCampaignSetup['clients']) {
    this.#lanes = Array.from({ length: jobs }, () => ({
      worker: new KindWorker(limits, { around: { clients } }),
      last: Promise.resolve(undefined),
    }));
  }

  begin(count: number, runAt: (index: number) => PlannedRun, signal: AbortSignal): RunAhead {
    const waiting = new Map<number, Promise<RunResult | undefined>>();
    let next = 0;
    return async (index) => {
      const end = Math.min(count, index + RUNS_AHEAD * this.#lanes.length);
      for (; next < end; next++) waiting.set(next, this.#enqueue(next, runAt(next)));
      const result = await unlessAborted(signal, () => defined(waiting.get(index), 'a waiting run'));
      waiting.delete(index);
      return result;
    };
  }

  async close(): Promise<void> {
    await Promise.all(this.#lanes.map(({ worker }) => worker.close()));
  }

  #enqueue(index: number, run: PlannedRun): Promise<RunResult | undefined> {
    const lane = defined(this.#lanes[index % this.#lanes.length], 'a worker');
    lane.last = lane.last.then(() => lane.worker.simulate(run));
    return lane.last;
  }
}
