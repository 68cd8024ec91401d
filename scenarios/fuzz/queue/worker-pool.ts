import { isDeepStrictEqual } from 'node:util';
import type { FuzzOutcome } from '../../stored/failures.ts';
import type { CampaignWorker, WorkerLimits } from '../campaign/worker-jobs.ts';
import type { Batch } from './messages.ts';

export type CreateWorker = (limits: WorkerLimits) => CampaignWorker;

/** The processes that make the runs of a queue. They stay warm from batch to batch, and from campaign to campaign. */
export class WorkerPool {
  readonly size: number;
  /** Each worker, with the function and the limits that it was created with. */
  readonly #all = new Map<CampaignWorker, readonly [CreateWorker, WorkerLimits]>();
  readonly #idle = new Set<CampaignWorker>();
  #isClosed = false;

  constructor(size: number) {
    this.size = size;
  }

  /** Returns undefined if the pool is closed before the batch has ended. */
  async run(
    { draws, indexes, limits }: Batch,
    create: CreateWorker,
  ): Promise<readonly FuzzOutcome[] | undefined> {
    const worker = await this.#take(limits, create);
    const outcomes: FuzzOutcome[] = [];
    while (outcomes.length < indexes.length && !this.#isClosed)
      for await (const outcome of worker.run({ kind: 'run', draws, indexes: indexes.slice(outcomes.length) }))
        outcomes.push(outcome);
    this.#idle.add(worker);
    return this.#isClosed ? undefined : outcomes;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all([...this.#all.keys()].map((worker) => worker.close()));
  }

  /** Reuses or creates a worker with the campaign's limits, so that a run ends in the same way on every machine. */
  async #take(limits: WorkerLimits, create: CreateWorker): Promise<CampaignWorker> {
    const wanted = [create, limits] as const;
    const warm = [...this.#idle].findLast((worker) => isDeepStrictEqual(this.#all.get(worker), wanted));
    if (warm !== undefined && this.#idle.delete(warm)) return warm;
    const [other] = this.#idle;
    if (other !== undefined && this.#all.size >= this.size) {
      this.#idle.delete(other);
      this.#all.delete(other);
      await other.close();
    }
    const worker = create(limits);
    this.#all.set(worker, wanted);
    return worker;
  }
}
