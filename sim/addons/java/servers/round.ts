import { defined } from '../../../../protocol/assert.ts';
import type { Sid } from '../../../../protocol/ids.ts';
import { asError } from '../../../kernel/errors.ts';
import { type Micros, toMs, micros } from '../../../kernel/time.ts';
import type { RunPlan } from '../../../model/plan/plan.ts';
import type { RecordedReport } from '../../../model/plan/real-recording.ts';
import { runAtTheEndOf } from '../../../model/plan/tape.ts';
import { JudgedRun } from '../../../run/judged-run.ts';
import { deliverReport, REAL_SERVERS, realServersOn } from '../proxy/real-server-kind.ts';
import { explained, RealServersError } from './errors.ts';
import type { Launcher } from './launcher.ts';
import { RoundClock } from './round-clock.ts';
import { ServerFolder } from './server-folder.ts';
import { assertRoomForData } from './stated-data.ts';

export interface RoundOptions {
  readonly launcher: Launcher;
  /** An empty folder. Each server gets a subfolder with its zoo.cfg, its log and its data. */
  readonly folder: string;
  readonly signal?: AbortSignal | undefined;
  /** Is called now and then with the time of the round. */
  readonly onProgress?: ((atMs: number) => void) | undefined;
}

/** The reports stay in memory until the round is judged. */
const MAX_RECORDING = 2 ** 30;

/**
 * Carries out a plan on real servers, in real time. Returns the plan with the recording of the round, which
 * `runSimulation` repeats and judges. No JVM is left when the Promise settles.
 */
export async function runRound(plan: RunPlan, seed: string, options: RoundOptions): Promise<RunPlan> {
  options.signal?.throwIfAborted();
  assertRoomForData(plan, options.folder);
  const round = new Round(plan, seed, options);
  const stop = (): void => round.end(asError(options.signal?.reason));
  options.signal?.addEventListener('abort', stop);
  try {
    return await round.run();
  } finally {
    options.signal?.removeEventListener('abort', stop);
    await round.close();
  }
}

/** Keeps the event queue at the pace of the round's clock, and feeds it the reports of the JVMs. */
class Round {
  readonly #plan: RunPlan;
  readonly #options: RoundOptions;
  readonly #folders = new Map<Sid, ServerFolder>();
  readonly #run: JudgedRun;
  readonly #reports: RecordedReport[] = [];
  /** A JVM may report while the queue runs, namely when it is started. Such reports wait here. */
  readonly #inbox: (readonly [Sid, string])[] = [];
  #recordedBytes = 0;
  readonly #clock = new RoundClock();
  #ticker: NodeJS.Timeout | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isBusy = true;
  #isOver = false;
  readonly #ended = Promise.withResolvers<Error | undefined>();

  constructor(plan: RunPlan, seed: string, options: RoundOptions) {
    this.#plan = plan;
    this.#options = options;
    for (const { sid, host } of plan.ensemble.servers) {
      const listener = {
        onReport: (line: string) => this.#onReport(sid, line),
        onFailure: (reason: string) =>
          this.end(new RealServersError(`The real server ${host} failed: ${reason}.`)),
      };
      this.#folders.set(sid, new ServerFolder({ ...options, plan, sid, clock: this.#clock, listener }));
    }
    const jvmOf = (sid: Sid): ServerFolder => defined(this.#folders.get(sid), `server ${sid}`);
    const real = { kind: realServersOn(jvmOf), reports: [], lagMs: 0 };
    this.#run = new JudgedRun({ ...plan, real }, seed, { checkers: false });
  }

  async run(): Promise<RunPlan> {
    await Promise.race([this.#awaitJvms(), this.#ended.promise]);
    this.#clock.start();
    this.#isBusy = false;
    this.#tick();
    const error = await this.#ended.promise;
    if (error !== undefined) throw error;
    return {
      ...this.#plan,
      real: { kind: REAL_SERVERS, reports: this.#reports, lagMs: Math.round(this.#clock.lagMs) },
    };
  }

  end(error?: Error): void {
    this.#isOver = true;
    clearTimeout(this.#ticker);
    clearTimeout(this.#timer);
    this.#ended.resolve(error);
  }

  async close(): Promise<void> {
    await Promise.all([...this.#folders.values()].map((folder) => folder.close()));
  }

  async #awaitJvms(): Promise<void> {
    for (const { sid, host } of this.#plan.ensemble.servers) {
      const error = await this.#folders.get(sid)?.ready();
      if (error !== undefined)
        this.end(new RealServersError(`The real server ${host} did not start: ${error}`));
    }
  }

  #tick(): void {
    if (this.#isOver) return;
    this.#ticker = setTimeout(() => this.#tick(), this.#clock.realTickMs);
    for (const folder of this.#folders.values()) folder.tellTime();
    this.#catchUp();
    this.#options.onProgress?.(toMs(this.#clock.now));
  }

  #onReport(sid: Sid, line: string): void {
    this.#inbox.push([sid, line]);
    this.#recordedBytes += line.length;
    if (this.#recordedBytes <= MAX_RECORDING) return this.#catchUp();
    this.end(
      new RealServersError(
        'The real servers have reported more than 1 GiB. Write less data, or shorten the scenario.',
      ),
    );
  }

  #catchUp(): void {
    if (this.#isBusy || this.#isOver) return;
    this.#isBusy = true;
    try {
      this.#advance();
    } catch (error) {
      this.end(asError(explained(error)));
    }
    this.#isBusy = false;
  }

  #advance(): void {
    const { cluster, settling } = this.#run;
    const { queue } = cluster;
    this.#runUntil(this.#clock.now);
    for (let next; !settling.isOver && (next = this.#inbox.shift()) !== undefined;) {
      const at = micros(Math.max(this.#clock.now, queue.now + 1));
      const report = [at, ...next] as const;
      this.#reports.push(report);
      runAtTheEndOf(queue, at, () => deliverReport(cluster, report));
      this.#runUntil(at);
    }
    if (settling.isOver) return this.end();
    clearTimeout(this.#timer);
    const waitMs = this.#clock.realMsUntil(queue.nextAt ?? micros(Infinity));
    if (waitMs < Infinity) this.#timer = setTimeout(() => this.#catchUp(), Math.max(0, waitMs));
  }

  #runUntil(at: Micros): void {
    const { queue } = this.#run.cluster;
    this.#run.runWhile(() => (queue.nextAt ?? Infinity) <= at);
  }
}
