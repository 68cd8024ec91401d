/** Repeats a run and records its history, from which chains are built. It only runs as far as they need. */
import { RunHistory, type RunFacts } from '../explain/history.ts';
import { Recording } from '../explain/recording.ts';
import type { Scheduled } from '../kernel/event-queue.ts';
import { fromMs, type Micros } from '../kernel/time.ts';
import type { PlannedRun } from '../model/plan/plan.ts';
import { traitsOf } from '../model/plan/server-traits.ts';
import { Trace } from '../model/trace/trace.ts';
import { stepsIn } from './expectations/steps.ts';
import { JudgedRun } from './judged-run.ts';
import { EVENTS_PER_SLICE, type Sliced } from '../kernel/sliced.ts';

type Outages = Pick<RunFacts, 'outages' | 'readOutages'>;

/** A partial repetition goes on in steps of this length. One step usually covers the first reply after an outage. */
const STEP = fromMs(1000);

export class Repetition {
  readonly #outages: Outages;
  readonly #recording: Recording;
  readonly #trace: Trace;
  readonly #run: JudgedRun;
  readonly #resent: Scheduled[] = [];
  #whole: RunHistory | undefined;

  /** Stories need more than other chains: the details of each step, and the fingerprint. */
  constructor({ plan, seed }: PlannedRun, { outages, readOutages }: Outages, isForStories: boolean) {
    const recording = new Recording(plan, isForStories);
    const details = isForStories ? recording : undefined;
    this.#outages = { outages, readOutages };
    this.#recording = recording;
    this.#trace = new Trace({ hashes: isForStories });
    this.#run = new JudgedRun(plan, seed, { sinks: [recording], checkers: false, details }, this.#trace);
    const { queue } = this.#run.cluster;
    // Waits are not measured with Java clients, because the timers of a JVM have no names.
    queue.remembersParents = plan.java === undefined && traitsOf(plan).showsInternals;
    recording.queue = queue;
  }

  /** The history of the whole run. */
  whole(): RunHistory {
    if (this.#whole !== undefined) return this.#whole;
    this.#run.runToEnd(() => this.#noteResent());
    return (this.#whole = this.#history(false));
  }

  /**
   * The history until a little after `at`. A chain says how long a fault or a request took, so this also waits for
   * those that had begun by then. Discard what you've built from it if it then says `hasLookedAhead`.
   */
  *past(at: Micros): Sliced<RunHistory> {
    const { queue } = this.#run.cluster;
    for (let until = at + STEP; this.#whole === undefined; until += STEP) {
      yield* this.runUntil(until);
      if (queue.now < until || this.#run.settling.hasBegun) break;
      if (!this.#hasOpenWork(at)) return this.#history(true);
    }
    yield* this.runUntil(Infinity);
    return this.whole();
  }

  /** Goes on until this time, or until the run is over. After `runUntil(Infinity)`, `whole` has little left to do. */
  *runUntil(until: number): Sliced<void> {
    const { queue } = this.#run.cluster;
    for (;;) {
      const pauseAt = (Math.floor(queue.processed / EVENTS_PER_SLICE) + 1) * EVENTS_PER_SLICE;
      this.#run.runWhile(() => {
        if (queue.now >= until || queue.processed >= pauseAt) return false;
        this.#noteResent();
        return true;
      });
      if (queue.processed < pauseAt) return;
      yield;
    }
  }

  /** Only for stories, and after `whole`. */
  fingerprint(): string {
    return this.#trace.fingerprint();
  }

  #hasOpenWork(at: Micros): boolean {
    return (
      this.#run.cluster.faults.injections.some(({ endedAt }) => endedAt === Infinity) ||
      this.#recording.znodes.calls.some(({ invokedAt, endedAt }) => invokedAt <= at && endedAt === undefined)
    );
  }

  #noteResent(): void {
    const { current } = this.#run.cluster.queue;
    if (current?.purpose === 'retransmission') this.#resent.push(current);
  }

  #history(isPartial: boolean): RunHistory {
    const { faults, queue, processes } = this.#run.cluster;
    return new RunHistory(this.#recording, {
      ...this.#outages,
      injections: faults.injections,
      endedAt: queue.now,
      isPartial,
      stepOf: stepsIn(processes),
      cpuOf: (server, from, to) => processes.serverOf(server)?.cpu?.periodsIn(from, to) ?? [],
      retransmissions: queue.remembersParents ? this.#resent : undefined,
    });
  }
}
