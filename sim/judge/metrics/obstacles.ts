import { fromMs, type Micros, micros } from '../../kernel/time.ts';
import { MAX_STARTUP_MS, type Obstacle, type Limit } from '../../model/trace/result.ts';

/** A shorter interruption is no outage, because a request that is sent during it only takes a little longer. */
export const MIN_OUTAGE: Micros = fromMs(100);

/** Directly before or after an outage, an interruption of this length is reported too, as it prolongs the outage. */
export const MIN_ADJOINING = micros(MIN_OUTAGE / 2);

const MAX_STARTUP: Micros = fromMs(MAX_STARTUP_MS);

/** A period in which there was no service for one reason, the `Obstacle`, such as an election or a stalled disk. */
export interface Part {
  readonly from: Micros;
  readonly to: Micros;
  readonly why: Obstacle;
  /** A fault or a limit has hindered the first service. After that service, it is not looked for. */
  readonly isDisturbed?: boolean;
  readonly limit?: Limit | undefined;
  /** Whether there was service right afterwards. */
  readonly endsInService: boolean;
}

/** A period without service. Its parts follow each other without a gap. */
export interface Interruption {
  readonly from: Micros;
  readonly to: Micros;
  readonly parts: readonly Part[];
}

/**
 * Records over time why the ensemble, or one client, had no service.
 *
 * Its owner samples the state, and calls `set` with the present obstacle. Each change closes a part. Parts never
 * overlap, and those without a gap between them are one interruption, which becomes an outage if it is long enough. The
 * time before the first service is dropped as the startup, unless a fault or a limit has made it last too long.
 *
 * Example: the leader is paused at 5 s, its followers give it up at 15 s, and a new one serves at 15.3 s. That is one
 * interruption with the parts `detection` (10 s), `election` and `synchronization`. The first election, from 0 to 0.8
 * s, leaves no part.
 */
export class Obstacles {
  #parts: Part[] = [];
  #since = micros(0);
  #interruptedAt = micros(0);
  #why: Obstacle | undefined;
  #isDisturbed = false;
  #limit: Limit | undefined;
  #hasBeenServed = false;
  #hungUpAt: Micros | undefined;
  /** When the startup ended: at the first service, or earlier if a fault delayed it so long that it is an outage. */
  startedAt = micros(0);

  readonly #ensemble: Obstacles | undefined;

  /** For a client, `ensemble` is the record of the ensemble. For the ensemble itself, it is undefined. */
  constructor(ensemble?: Obstacles) {
    this.#ensemble = ensemble;
  }

  /** Sets the reason why there is no service from now on. Undefined means that there is service. */
  set(at: Micros, why: Obstacle | undefined): void {
    const isStillHindered = why !== undefined && why !== 'connection';
    const since = isStillHindered ? (this.#hungUpAt ?? at) : at;
    this.#hungUpAt = undefined;
    if (why === undefined && !this.#hasBeenServed) this.#onFirstService(at);
    if (why === this.#why) return;
    if (this.#why === undefined) this.#interruptedAt = at;
    this.#close(at, why === undefined);
    this.#since = since;
    this.#why = why;
  }

  /**
   * Ends the interruption if a request was both made and answered within it, because there was then a moment of service
   * that no sample has seen. Returns whether it did, because the next sample may begin another interruption.
   */
  onServed(invokedAt: Micros, at: Micros): boolean {
    if (this.#why === undefined || invokedAt < this.#interruptedAt) return false;
    this.set(micros(Math.max(this.#since, at - 1)), undefined);
    return true;
  }

  /** Continues the last interruption if it has only just ended, because the new connection turned out to be useless. */
  reopen(at: Micros): void {
    const last = this.#parts.at(-1);
    if (this.#why !== undefined || last === undefined || at - last.to >= MIN_OUTAGE) return;
    this.#since = last.to;
    this.#why = last.why;
  }

  /** Notes what is known of the present period without service. `isHindered` is asked only during the startup. */
  note(isHindered: () => boolean, limit?: Limit): void {
    this.#limit ??= limit;
    this.#isDisturbed ||= !this.#hasBeenServed && (limit !== undefined || isHindered());
  }

  /**
   * The client needs no service from now on. That ends an interruption, but is not the client's first service. A real
   * client library also hangs up between two attempts to connect (`mayTryAgain`). If it does try again, the time in
   * between may still become a part of the interruption.
   */
  pause(at: Micros, mayTryAgain = false): void {
    if (!mayTryAgain) this.#hungUpAt = undefined;
    else if (this.isInterrupted) this.#hungUpAt = at;
    this.#close(at);
    this.#why = undefined;
  }

  get isInterrupted(): boolean {
    return this.#why !== undefined;
  }

  partsUntil(end: Micros): readonly Part[] {
    const parts = [...this.#parts, ...this.#current(end)];
    if (this.#hasBeenServed) return parts;
    // The service never began. The time before the first disturbance was a normal startup, unless it took too long.
    const disturbed = parts.findIndex(({ isDisturbed }) => isDisturbed);
    const length = (parts.at(-1)?.to ?? 0) - (parts[0]?.from ?? 0);
    // A client that has ended during a normal startup has had no outage.
    if (disturbed < 0 && !this.isInterrupted && length <= MAX_STARTUP) return [];
    const isUsual = (parts[disturbed]?.from ?? Infinity) - (parts[0]?.from ?? 0) <= MAX_STARTUP;
    return isUsual ? parts.slice(disturbed) : parts;
  }

  /** The end of the startup. Waiting for service before this time is no outage. */
  startUntil(end: Micros): Micros {
    return this.#hasBeenServed ? this.startedAt : (this.partsUntil(end)[0]?.from ?? end);
  }

  #close(at: Micros, endsInService = false): void {
    this.#parts.push(...this.#current(at, endsInService));
    this.#isDisturbed = false;
    this.#limit = undefined;
  }

  #current(to: Micros, endsInService = false): readonly Part[] {
    if (this.#why === undefined || to <= this.#since) return [];
    const facts = { isDisturbed: this.#isDisturbed, limit: this.#limit };
    return [{ from: this.#since, to, why: this.#why, endsInService, ...facts }];
  }

  #onFirstService(at: Micros): void {
    const ofEnsemble = this.#ensemble === undefined ? [] : this.#ensemble.#outagesIfServed(at);
    const startedAt = micros(Math.min(this.#disturbedFrom(at), this.#firstWaitIn(ofEnsemble, at)));
    this.#hasBeenServed = true;
    this.startedAt = startedAt;
    this.#parts = [...outsideOf(this.#parts, [{ from: micros(0), to: startedAt }])];
    this.#since = micros(Math.max(this.#since, startedAt));
  }

  /** Assumes that the startup ends now. Returns from when it was an outage, or `now` if it was a normal startup. */
  #disturbedFrom(now: Micros): Micros {
    const disturbed = [...this.#parts, ...this.#current(now)].find(({ isDisturbed }) => isDisturbed);
    return disturbed !== undefined && now - disturbed.from > MAX_STARTUP ? disturbed.from : now;
  }

  /** The ensemble's outages if it is served by `now`. The first client is sampled before the ensemble records that. */
  #outagesIfServed(now: Micros): readonly Part[] {
    const start = { from: micros(0), to: this.#hasBeenServed ? this.startedAt : this.#disturbedFrom(now) };
    return outsideOf([...this.#parts, ...this.#current(now)], [start]);
  }

  /** When a client that waits for its first service met an outage of the ensemble, or `now` if it met none. */
  #firstWaitIn(outages: readonly Part[], now: Micros): Micros {
    const [{ from } = { from: now }] = [...this.#parts, ...this.#current(now)];
    return micros(Math.max(from, outages.find(({ to }) => to > from)?.from ?? now));
  }
}

/** Joins parts that follow each other without a gap. */
export function interruptionsOf(parts: readonly Part[]): readonly Interruption[] {
  const interruptions: { from: Micros; to: Micros; parts: Part[] }[] = [];
  for (const part of parts) {
    const last = interruptions.at(-1);
    if (last?.to === part.from) {
      last.to = part.to;
      last.parts.push(part);
    } else interruptions.push({ from: part.from, to: part.to, parts: [part] });
  }
  return interruptions;
}

/** Returns the pieces of `parts` that lie outside of `others`. Both are in order, and neither overlaps itself. */
export function outsideOf(
  parts: readonly Part[],
  others: readonly Omit<Interruption, 'parts'>[],
): readonly Part[] {
  let first = 0;
  return parts.flatMap((part) => {
    const { from, to } = part;
    const left: Part[] = [];
    let next = from;
    while ((others[first]?.to ?? Infinity) <= from) first++;
    for (let index = first, other; (other = others[index]) !== undefined && other.from < to; index++) {
      if (other.to <= next) continue;
      if (other.from > next) left.push({ ...part, from: next, to: other.from, endsInService: false });
      next = other.to;
    }
    if (next < to) left.push({ ...part, from: next });
    return left;
  });
}
