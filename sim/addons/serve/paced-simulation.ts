import { fromMs, type Micros, micros } from '../../kernel/time.ts';
import type { Simulation } from '../../run/simulation.ts';
import type { ExternalPeer } from '../../world/process/external/client-proxy.ts';
import type { HiddenLogins } from '../../world/workload/hidden-logins.ts';
import { type ExternalInput, runAtTheEndOf, type TapeEntry } from '../../model/plan/tape.ts';

/**
 * At most this many events run before the sockets are read again, even if the simulation is late. They take some tens
 * of milliseconds.
 */
const EVENTS_AT_ONCE = 20_000;

/** A simulation that is further behind than this does not catch up, because the computer has probably slept. */
const LONGEST_DELAY_MS = 1000;

/** Keeps a simulation at the pace of a real clock, and feeds it the inputs from outside. */
export class PacedSimulation {
  readonly #simulation: Simulation;
  readonly #clock: () => number;
  readonly #onInput: (entry: TapeEntry) => void;
  /** Virtual µs per real ms. */
  readonly #speed: number;
  /** The pace is measured from this pair of a real and a virtual time. */
  #realMs = 0;
  #virtual = micros(0);

  /**
   * `clock` returns real ms, and `speed` is in virtual seconds per real second. `onInput` gets each input with its
   * time, which is all that a replay needs.
   */
  constructor(
    simulation: Simulation,
    init: {
      readonly clock: () => number;
      readonly speed: number;
      readonly onInput: (entry: TapeEntry) => void;
    },
  ) {
    this.#simulation = simulation;
    this.#clock = init.clock;
    this.#speed = fromMs(init.speed);
    this.#onInput = init.onInput;
    this.#continueFrom(simulation.cluster.queue.now);
  }

  /** Runs the events that are due. Returns the real ms until the next one is due, or 0 if the simulation is late. */
  catchUp(): number {
    const { queue } = this.#simulation.cluster;
    const waiting = queue.nextAt ?? micros(Infinity);
    if (this.#due - waiting > LONGEST_DELAY_MS * this.#speed) this.#continueFrom(waiting);
    const due = this.#due;
    const last = queue.processed + EVENTS_AT_ONCE;
    while ((queue.nextAt ?? Infinity) <= due && queue.processed < last)
      this.#simulation.advanceTo(queue.nextAt ?? due);
    return Math.max(0, ((queue.nextAt ?? Infinity) - due) / this.#speed);
  }

  /** Performs the input now, after all events that are due. `peer` receives the packets of a new connection. */
  perform(given: ExternalInput, client?: ExternalPeer): void {
    this.catchUp();
    const { cluster } = this.#simulation;
    const input = withoutPasswords(given, cluster.logins);
    const peer = client && restoring(client, cluster.logins);
    const at = this.now;
    this.#onInput({ at, input });
    runAtTheEndOf(cluster.queue, at, () => cluster.perform(input, peer));
    this.#simulation.advanceTo(at);
  }

  /**
   * Lets virtual time pass as fast as it can be simulated, until `isReached` or for `ms` at most.
   */
  skip(ms: number, isReached: () => boolean = () => false): void {
    const { queue } = this.#simulation.cluster;
    const until = micros(this.now + fromMs(ms));
    while (!isReached() && (queue.nextAt ?? Infinity) <= until)
      this.#simulation.advanceTo(queue.nextAt ?? until);
    this.#continueFrom(isReached() ? queue.now : until);
  }

  /** The current virtual time. If the simulation is late, this is the time that it has reached. */
  get now(): Micros {
    const { queue } = this.#simulation.cluster;
    return (queue.nextAt ?? Infinity) <= this.#due ? queue.now : micros(Math.max(queue.now, this.#due));
  }

  /** The virtual time up to which events should have happened. */
  get #due(): Micros {
    return micros(Math.floor(this.#virtual + (this.#clock() - this.#realMs) * this.#speed));
  }

  #continueFrom(virtual: Micros): void {
    this.#virtual = virtual;
    this.#realMs = this.#clock();
  }
}

function withoutPasswords(input: ExternalInput, logins: HiddenLogins): ExternalInput {
  if (input.kind === 'send') return { ...input, frame: logins.inFrame(input.frame) };
  return input.kind === 'say' ? { ...input, event: logins.inEvent(input.event) } : input;
}

/** Gives a real client its own digests back, in place of those of stand-ins. */
const restoring = (peer: ExternalPeer, logins: HiddenLogins): ExternalPeer => ({
  onPacket: (packet) => peer.onPacket(logins.restoredPacket(packet)),
  onClosed: () => peer.onClosed(),
});
