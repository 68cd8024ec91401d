import type { SessionId } from '../../../../protocol/ids.ts';
import { type Micros, micros } from '../../../kernel/time.ts';
import type { ProcessClock } from './process-clocks.ts';

/**
 * Works out when one leader's SessionTracker must last have heard of each session. The leader is judged by its own
 * clock, so all results are times on that clock. A leader whose clock runs fast may expire sessions early.
 *
 * A sign of life is recorded when it reaches the leader's process, and a real leader handles it a little later. So the
 * leader may still expire a session whose last sign of life is younger than `grace`.
 */
export class ExpectedSessionTracker {
  /** Sessions that this leader has expired, or whose closeSession it has proposed. */
  readonly closing = new Set<SessionId>();
  readonly #clock: ProcessClock;
  readonly #grace: Micros;
  /** When the leader's term began: all sessions started with a fresh timeout. */
  readonly #start: Micros;
  /** When the server began to serve, which starts its tracker. A slow disk may put that well after `#start`. */
  #runsSince = micros(Infinity);
  readonly #signs = new Map<SessionId, SignsOfLife>();
  /** Expired sessions whose closeSession is not proposed yet, and the sessions created while there are any. */
  readonly #expiredAt = new Map<SessionId, Micros>();
  readonly #createdAt = new Map<SessionId, Micros>();

  constructor(at: Micros, clock: ProcessClock, grace: Micros) {
    this.#clock = clock;
    this.#grace = grace;
    this.#start = clock.elapsed(at);
  }

  onServing(at: Micros): void {
    this.#runsSince = this.#clock.elapsed(at);
  }

  onExpired(session: SessionId, at: Micros): void {
    if (!this.closing.has(session)) this.#expiredAt.set(session, at);
    this.closing.add(session);
  }

  onCloseProposed(session: SessionId): void {
    this.closing.add(session);
    this.#expiredAt.delete(session);
    if (this.#expiredAt.size === 0) this.#createdAt.clear();
  }

  /** Some server has got a request for a new session. */
  onCreated(session: SessionId, at: Micros): void {
    if (this.#expiredAt.size > 0) this.#createdAt.set(session, at);
  }

  /** The sessions that had expired before `session` was created, and whose closeSession is not proposed yet. */
  overtakenBy(session: SessionId): readonly (readonly [SessionId, expiredAt: Micros])[] {
    const createdAt = this.#createdAt.get(session);
    return createdAt === undefined ? [] : [...this.#expiredAt].filter(([, at]) => at < createdAt);
  }

  /** Records a sign of life for which the leader certainly touches the session, unless its threads are slowed. */
  touch(session: SessionId, at: Micros): void {
    const signs = this.#signsOf(session);
    const elapsed = this.#clock.elapsed(at);
    signs.latest = elapsed;
    if (elapsed - signs.touched < this.#grace || this.#clock.isSlowed) return;
    signs.touchedBefore = signs.touched;
    signs.touched = elapsed;
  }

  /** Records a sign of life for which the leader may or may not touch the session. */
  mayTouch(session: SessionId, at: Micros): void {
    this.#signsOf(session).latest = this.#clock.elapsed(at);
  }

  hasSignsOf(session: SessionId): boolean {
    return this.#signs.has(session);
  }

  /** The session has ended. */
  forget(session: SessionId): void {
    this.#signs.delete(session);
    this.closing.delete(session);
    this.#expiredAt.delete(session);
  }

  /** The last touch that the leader must have handled by now, or the start of its term. */
  lastTouch(session: SessionId, at: Micros): Micros {
    const signs = this.#signs.get(session);
    if (signs === undefined) return this.#start;
    return this.#clock.elapsed(at) - signs.touched >= this.#grace ? signs.touched : signs.touchedBefore;
  }

  /** For how long the leader has been running without any sign of life from the session. */
  silence(session: SessionId, at: Micros): Micros {
    return this.#clock.runningSince(
      micros(Math.max(this.#signs.get(session)?.latest ?? 0, this.#runsSince)),
      at,
    );
  }

  #signsOf(session: SessionId): SignsOfLife {
    const start = this.#start;
    return this.#signs.getOrInsertComputed(session, () => ({
      latest: start,
      touched: start,
      touchedBefore: start,
    }));
  }
}

/**
 * Times on the leader's clock. `touched` and `touchedBefore` are certain touches, at least the grace period apart. So
 * the leader must always have handled one of the two, and no list of touches is needed.
 */
interface SignsOfLife {
  /** The last sign of life, whether or not the leader has certainly touched the session for it. */
  latest: Micros;
  touched: Micros;
  touchedBefore: Micros;
}
