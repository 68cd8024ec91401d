import { fromMs, type Micros, toMs, micros } from '../kernel/time.ts';
import { ExpiredSessions } from '../judge/metrics/expired-sessions.ts';
import { overloadsOf } from '../judge/metrics/load/overloads.ts';
import { Outages } from '../judge/metrics/outages.ts';
import type { RunPlan } from '../model/plan/plan.ts';
import type { FaultResult, RunResult } from '../model/trace/result.ts';
import { JudgedRun } from './judged-run.ts';
import { RunSummary } from './run-summary.ts';

/** A run that differs from another one in its plan or in its seed. */
export interface WhatIf {
  readonly plan: RunPlan;
  readonly seed?: string;
  /** The run ends at this time, or else with its fault phase. */
  readonly untilMs?: number;
  /** The run is cut short after this many events, because clients may do far more once an outage or a delay is gone. */
  readonly maxEvents?: number;
  /** If set, the run also settles, and judges its expectations. */
  readonly judges?: true | undefined;
  /** Only for `startPromiseRun`: the run ends as soon as all of these promises are broken, if there are any. */
  readonly untilBroken?: readonly string[];
}

export interface Service extends Pick<
  RunResult,
  'outages' | 'readOutages' | 'sessionsExpired' | 'expiredSessions' | 'latency' | 'overloads' | 'events'
> {
  /** The waits for the first start. If one covers the time of another run's outage, that outage is not gone here. */
  readonly starts: Pick<RunResult, 'outages' | 'readOutages'>;
  readonly faults: readonly Pick<FaultResult, 'key'>[];
  /** When the run has ended. */
  readonly untilMs: number;
  readonly isCutShort: boolean;
  /** Set only if `WhatIf.judges` is set and the run was not cut short. */
  readonly expectations?: RunResult['expectations'];
}

/** A run that only measures what clients experience. It has no checkers and no fingerprint, and does not settle. */
export class ServiceRun {
  readonly #run: JudgedRun;
  readonly outages: Outages;
  readonly #sessions: ExpiredSessions;
  readonly #summary: RunSummary;
  readonly #untilMs: number;
  readonly #maxEvents: number;

  constructor({ plan, seed, untilMs = Infinity, maxEvents = Infinity }: WhatIf, usualSeed: string) {
    this.#untilMs = Math.min(untilMs, plan.durationMs);
    this.#maxEvents = maxEvents;
    this.#sessions = new ExpiredSessions(plan, (one, other) => this.outages.splitBrains.areApart(one, other));
    this.#summary = new RunSummary(plan);
    this.#run = new JudgedRun(plan, seed ?? usualSeed, {
      sinks: [this.#sessions, this.#summary],
      checkers: false,
    });
    this.outages = new Outages(this.#run.cluster);
    this.#run.cluster.trace.addSink(this.outages);
  }

  /** Runs until this time of the fault phase. Returns false if `maxEvents` is reached first. */
  advanceTo(ms: number): boolean {
    this.#runUntil(this.#maxEvents, fromMs(ms));
    return this.#run.cluster.queue.now >= fromMs(ms);
  }

  /** Returns whether the run is over. */
  #runUntil(lastEvent: number, end: Micros): boolean {
    const { queue } = this.#run.cluster;
    return this.#run.runWhile(() => {
      this.outages.beforeTimePasses(queue.nextAt ?? micros(Infinity));
      return queue.processed < lastEvent && queue.now < end;
    });
  }

  /** Runs up to `events` more events. Returns the result when the run is over, and undefined before. */
  advance(events: number): Service | undefined {
    const { queue } = this.#run.cluster;
    const lastEvent = Math.min(queue.processed + events, this.#maxEvents);
    const end = fromMs(this.#untilMs);
    const isOver = this.#runUntil(lastEvent, end);
    const isCutShort = !isOver && queue.now < end;
    if (isCutShort && queue.processed < this.#maxEvents) return undefined;
    const expiredSessions = this.#sessions.result;
    return {
      outages: this.outages.of('writes'),
      readOutages: this.outages.of('reads'),
      starts: { outages: this.outages.startsOf('writes'), readOutages: this.outages.startsOf('reads') },
      sessionsExpired: expiredSessions.length,
      expiredSessions,
      latency: this.#summary.load.latency,
      overloads: overloadsOf(this.#run.cluster.processes.servers, queue.now),
      faults: this.#run.cluster.faults.injections.map(({ key }) => ({ key })),
      untilMs: toMs(queue.now),
      events: queue.processed,
      isCutShort: isCutShort || this.#run.whyCutOff !== undefined,
    };
  }
}
