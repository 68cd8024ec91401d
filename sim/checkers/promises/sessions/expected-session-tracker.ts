import type { SessionId } from '../../../../protocol/ids.ts';
import type { Micros } from '../../../kernel/time.ts';
import type { ProcessClock } from '../../state/process-clocks.ts';

/**
 * One leader's SessionTracker must know when it last heard of each session. The leader is judged
 * by its own clock, so all results are times on that clock. A leader whose clock runs fast may expire sessions
 * early.
 *
 * A sign of life is recorded when it reaches the leader's process, and the leader may handle it a little later.
 * Therefore a sign that is younger than `graceMicros` does not count against the leader.
 */
export class ExpectedSessionTracker {
  readonly epoch: number;
  /** Sessions whose closeSession this leader has proposed. */
  readonly closing = new Set<SessionId>();
  readonly #clock: ProcessClock;
  readonly #grace: Micros;
  /** When the leader's term began: all sessions started with a fresh timeout. */
  readonly #start: Micros;
  readonly #signs = new Map<SessionId, SignsOfLife>();

  constructor(epoch: number, at: Micros, clock: ProcessClock, grace: Micros) {
    this.epoch = epoch;
    this.#clock = clock;
    this.#grace = grace;
    this.#start = clock.elapsed(at);
  }

  /** The leader has certainly touched the session because of this. */
  touch(session: SessionId, at: Micros): void {
    const signs = this.#signsOf(session);
    const elapsed = this.#clock.elapsed(at);
    signs.latest = elapsed;
    if (elapsed - signs.touched < this.#grace) return;
    signs.touchedBefore = signs.touched;
    signs.touched = elapsed;
  }

  /** The leader may have touched the session because of this. */
  mayTouch(session: SessionId, at: Micros): void {
    this.#signsOf(session).latest = this.#clock.elapsed(at);
  }

  /** The session has ended. */
  forget(session: SessionId): void {
    this.#signs.delete(session);
    this.closing.delete(session);
  }

  /** The last touch that the leader must have handled by now, or the start of its term. */
  lastTouch(session: SessionId, at: Micros): Micros {
    const signs = this.#signs.get(session);
    if (signs === undefined) return this.#start;
    return this.#clock.elapsed(at) - signs.touched >= this.#grace ? signs.touched : signs.touchedBefore;
  }

  /** For how long the leader has been running without any sign of life from the session. */
  silence(session: SessionId, at: Micros): Micros {
    return this.#clock.runningSince(this.#signs.get(session)?.latest ?? this.#start, at);
  }

  #signsOf(session: SessionId): SignsOfLife {
    let signs = this.#signs.get(session);
    if (signs === undefined) {
      signs = { latest: this.#start, touched: this.#start, touchedBefore: this.#start };
      this.#signs.set(session, signs);
    }
    return signs;
  }
}

/**
 * Times on the leader's clock. `touchedBefore` is at least the grace period older than `touched`, so one of the two
 * is always old enough to count against the leader, and no list of touches is needed.
 */
interface SignsOfLife {
  /** Certain or possible. */
  latest: Micros;
  touched: Micros;
  touchedBefore: Micros;
}
