import { spawnSync } from 'node:child_process';
import { builtProgram } from '../../io/built-files.ts';
import type { DefectExplanation, FuzzOutcome } from '../../stored/failures.ts';
import { seedIn } from './guide.ts';
import { JobProcess, type ProcessError, type ProcessReply } from './job-process.ts';
import type {
  ExplainedFailure,
  ExplainJob,
  FuzzWorker,
  ReplayJob,
  RunJob,
  ShrinkJob,
  WorkerJob,
  WorkerLimits,
} from './worker-jobs.ts';
import { withoutVerdict } from './campaign-totals.ts';

export type Violated = Pick<ShrinkJob, 'promise' | 'origin' | 'rule' | 'shape'>;

/**
 * Each worker has one core, so its garbage collector gets no helper threads, which would take time from other workers.
 * Runs leave much garbage, so the young generation is larger, and keeps its size. The time of a run is spread over
 * thousands of functions, so V8's best compiler costs more than it saves, except for the hottest ones.
 */
const V8_FLAGS = [
  '--single-threaded-gc',
  '--max-semi-space-size=32',
  '--min-semi-space-size=32',
  '--no-memory-reducer',
  '--invocation-count-for-turbofan=100000',
];

/** The flags for workers that this Node accepts. The flags belong to V8, which may drop them in any version. */
export function supportedFlags(further: readonly string[] = []): readonly string[] {
  const accepts = (...flags: readonly string[]): boolean =>
    spawnSync(process.execPath, [...flags, '--version']).status === 0;
  const all = [...V8_FLAGS, ...further];
  return accepts(...all) ? all : all.filter((flag) => accepts(flag));
}

let triedFlags: readonly string[] | undefined;

/** Trying the flags starts a process, so all workers share the result. */
const workerFlags = (): readonly string[] => (triedFlags ??= supportedFlags());

/** Without a time limit, shrinking takes about a minute at most. It counts as hung only after half an hour. */
const HUNG_AFTER_MS = 30 * 60_000;
/** A shrink job's timeout grows by this many run timeouts: for the original run, the last attempt, and other work. */
const RUNS_BESIDE_SHRINKING = 3;

/** Does jobs in another process. The process starts with the first job, and is replaced only if it fails. */
export class ProcessWorker implements FuzzWorker {
  protected readonly limits: WorkerLimits;
  readonly #flags: readonly string[];
  readonly #entry: string;
  readonly #setup: unknown;
  #process: JobProcess<WorkerJob & { readonly setup: unknown }> | undefined;
  #isClosed = false;

  /** The program at `entry` gets `setup` with each job. */
  constructor(
    limits: WorkerLimits,
    flags = workerFlags(),
    entry = builtProgram('drawn-runs-worker'),
    setup?: unknown,
  ) {
    this.limits = limits;
    this.#flags = flags;
    this.#entry = entry;
    this.#setup = setup;
  }

  async *run(job: RunJob): AsyncGenerator<FuzzOutcome, undefined> {
    for (const [at, index] of job.indexes.entries()) {
      const { timeoutMs } = this.limits;
      const startedMs = performance.now();
      let reply = await this.reply<FuzzOutcome>(at === 0 ? job : undefined, timeoutMs);
      // A signal from outside says nothing about the run, so the run gets one more attempt.
      if ('error' in reply && reply.kind === 'killed')
        reply = await this.reply({ ...job, indexes: job.indexes.slice(at) }, timeoutMs);
      const outcome = outcomeIn(reply, index, seedIn(job.draws, index), startedMs);
      yield outcome;
      if (outcome.kind !== 'kept') return;
    }
  }

  async replay(job: ReplayJob): Promise<FuzzOutcome> {
    const { plan, seed } = job;
    const outcome = await this.runPlan(job);
    const failure = outcome.broken.find(({ promise }) => promise === plan.recorded?.promise);
    if (failure === undefined || (job.allowsKnown && failure.origin === 'known')) return outcome;
    const explanation = await this.explain({ plan, seed }, failure);
    return {
      ...outcome,
      broken: outcome.broken.map((one) => (one === failure ? { ...one, ...explanation } : one)),
    };
  }

  async shrink(job: ShrinkJob): Promise<ExplainedFailure | DefectExplanation> {
    const { draws, index } = job;
    // Shrinking depends on which known defects cause the failure, so by default the search for them gets ample time.
    const searchMs = this.limits.timeoutMs + (job.timeMs === undefined ? HUNG_AFTER_MS : 0);
    const ofDrawn = await this.#search({ draws, index }, job, searchMs);
    const defects = ofDrawn.brokenBy?.defects ?? [];
    const reply = await this.reply<ExplainedFailure>({ ...job, defects }, this.timeoutOfShrinking(job));
    if ('error' in reply) return ofDrawn;
    const { plan, attempts } = reply.result;
    const seed = seedIn(draws, index);
    return {
      ...reply.result,
      ...(attempts === 0 ? ofDrawn : await this.#search({ plan, seed }, job, searchMs)),
    };
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#process?.end();
  }

  protected async runPlan(job: ReplayJob): Promise<FuzzOutcome> {
    const startedMs = performance.now();
    return outcomeIn(await this.reply(job, this.limits.timeoutMs), 0, job.seed, startedMs);
  }

  protected timeoutOfShrinking({ timeMs = HUNG_AFTER_MS }: ShrinkJob): number {
    return timeMs + RUNS_BESIDE_SHRINKING * this.limits.timeoutMs;
  }

  protected explain(run: ExplainJob['run'], failure: Violated): Promise<DefectExplanation> {
    return this.#search(run, failure, this.limits.timeoutMs);
  }

  async #search(
    run: ExplainJob['run'],
    { promise }: Violated,
    timeoutMs: number,
  ): Promise<DefectExplanation> {
    const job = { kind: 'explain', run, promise } as const;
    const reply = await this.reply<DefectExplanation>(job, timeoutMs);
    return 'error' in reply ? { unexplained: whyUnexplained(reply) } : reply.result;
  }

  /** Sends the job and returns its first reply. Without a job, returns the next reply to the previous job. */
  protected async reply<Result>(
    job: WorkerJob | undefined,
    timeoutMs: number,
  ): Promise<ProcessReply<Result>> {
    if (this.#isClosed) return { kind: 'threw', error: 'the worker was closed' };
    const child = (this.#process ??= new JobProcess(this.#entry, this.#flags, this.limits.heapMb));
    const reply = await child.reply<Result>(job && { ...job, setup: this.#setup }, timeoutMs);
    if ('result' in reply) return reply;
    await child.end();
    this.#process = undefined;
    return reply;
  }
}

function whyUnexplained({ kind, error }: ProcessError): string {
  if (kind === 'hung') return `the search ran out of time (${error}); give a longer --run-timeout`;
  if (kind === 'outOfMemory') return 'the search ran out of memory; give a larger --run-memory';
  return `the search failed (${error})`;
}

function outcomeIn(
  reply: ProcessReply<FuzzOutcome>,
  index: number,
  seed: string,
  startedMs: number,
): FuzzOutcome {
  if ('result' in reply) return reply.result;
  const kind = reply.kind === 'killed' ? 'threw' : reply.kind;
  return withoutVerdict({ index, seed, kind, error: reply.error }, startedMs);
}
