import { fromMs, type Micros, micros } from '../../../kernel/time.ts';
import type { Party } from '../../../model/trace/party.ts';
import type { EventOf } from '../../../model/trace/trace-events.ts';
import type { ServerTraits } from '../../../model/plan/server-traits.ts';
import { type EventHandlers, TraceReader } from '../trace-reader.ts';

/** The rounding error of a timeout: clocks count whole milliseconds, and a timeout may begin anywhere within one. */
export const ROUNDING = fromMs(2);
/** How late any server may act: clocks count whole milliseconds, and a socket is read once more after a pause. */
export const TOLERANCE: Micros = fromMs(5);

/** How late a server of this kind may react to a timer or a packet. */
export const toleranceOf = ({ lateness }: ServerTraits): Micros => micros(Math.max(TOLERANCE, lateness));

/** The monotonic clock of a process, as the trace describes it. A process is judged by its own clock. */
export class ProcessClock {
  #changedAt = micros(0);
  #elapsedThen = micros(0);
  #rate = 1;
  #resumedAt = micros(0);
  #pausedAt: Micros | undefined;
  #slowdowns = 0;

  /** Whether a `slowCpu` fault is active, under which any thread of this server may stand still. */
  get isSlowed(): boolean {
    return this.#slowdowns > 0;
  }

  /** The time that the clock shows at a moment of virtual time. */
  elapsed(at: Micros): Micros {
    return micros(this.#elapsedThen + (at - this.#changedAt) * this.#rate);
  }

  /** For how long the process has been running without a pause since its clock showed `elapsed`. */
  runningSince(elapsed: Micros, at: Micros): Micros {
    if (this.isSlowed) return micros(0);
    return micros((this.#pausedAt ?? this.elapsed(at)) - Math.max(elapsed, this.#resumedAt));
  }

  setRate(at: Micros, rate: number): void {
    this.#elapsedThen = this.elapsed(at);
    this.#changedAt = at;
    this.#rate = rate;
  }

  pause(at: Micros): void {
    this.#pausedAt = this.elapsed(at);
  }

  resume(at: Micros): void {
    this.#pausedAt = undefined;
    this.#resumedAt = this.elapsed(at);
  }

  /** Counts the start (1) or end (-1) of a `slowCpu` fault, which may stop threads that the trace does not show. */
  countSlowdown(at: Micros, by: 1 | -1): void {
    this.#slowdowns += by;
    this.#resumedAt = this.elapsed(at);
  }
}

/** The clocks of all processes. A crash resets `runningSince`, so its callers must get that event first. */
export class ProcessClocks extends TraceReader {
  readonly handlers: EventHandlers = {
    clockChanged: (party, { elapsedRate }, at) => this.of(party).setRate(at, elapsedRate),
    paused: (party, _event, at) => this.of(party).pause(at),
    resumed: (party, _event, at) => this.of(party).resume(at),
    crashed: (party, _event, at) => this.of(party).resume(at),
    fault: (_party, event, at) => this.#onFault(event, at, 1),
    faultEnded: (_party, event, at) => this.#onFault(event, at, -1),
  };
  readonly #clocks = new Map<Party, ProcessClock>();
  readonly #hidesThreads: boolean;

  constructor({ hidesThreads }: ServerTraits) {
    super();
    this.#hidesThreads = hidesThreads;
  }

  #onFault({ kind, struck }: EventOf<'fault' | 'faultEnded'>, at: Micros, by: 1 | -1): void {
    if (this.#hidesThreads && kind === 'slowCpu')
      for (const party of struck) this.of(party).countSlowdown(at, by);
  }

  of(party: Party): ProcessClock {
    return this.#clocks.getOrInsertComputed(party, newClock);
  }
}

const newClock = (): ProcessClock => new ProcessClock();
