import type { EventQueue, Work, WorkWatcher } from '../../../kernel/event-queue.ts';
import { fromMs, type Micros, micros } from '../../../kernel/time.ts';
import { valuesOf } from '../../../model/plan/plan-settings.ts';
import type { RunPlan } from '../../../model/plan/plan.ts';
import type { WaitedFor } from '../../../model/trace/liveness.ts';
import type { Party } from '../../../model/trace/party.ts';

/** FastLeaderElection.finalizeWait. */
export const FINALIZE_WAIT = fromMs(200);

/**
 * The shortest time for which a server waits for others: from one heartbeat to the next (Leader.lead), or for a better
 * vote. A shorter delay causes no timeout.
 */
export const shortestWait = (plan: RunPlan): Micros =>
  micros(Math.min(fromMs(Math.min(...valuesOf(plan, 'tickTime')) / 2), FINALIZE_WAIT));

/** How much virtual time passes until even the slowest clock has advanced by `ms`. */
export const bySlowestClock = ({ clocks }: RunPlan, ms: number): Micros =>
  micros(fromMs(ms) / Math.min(1, ...clocks.map(({ driftPpm }) => 1 + driftPpm / 1e6)));

/** The longest time for a piece of work once Zabsim has sped up an overloaded ensemble: a thousandth of a tick. */
export const fastWork = (plan: RunPlan): Micros =>
  micros(Math.ceil(fromMs(Math.min(...valuesOf(plan, 'tickTime'))) / 1000));

interface Account {
  /** How many pieces of this kind of work are in progress. */
  owed: number;
  /** For how long such work has been in progress since a piece of it was last completed. */
  pending: Micros;
  /** The total time in progress that ended with a completed piece, and not with a cancelled one. */
  waited: Micros;
}

/**
 * The deadline of the settling phase. It counts only quiet time, in which network, disks and threads have no work in
 * progress. The ensemble can then wait only for ZooKeeper's timers, from which `settlingMs` is computed.
 *
 * A server that begins the same attempt again and again without a pause keeps its disk and threads busy for ever. That
 * time counts as quiet too, because the work achieves nothing.
 */
export class Deadline implements WorkWatcher {
  readonly #queue: Pick<EventQueue, 'now'>;
  readonly #length: Micros;
  readonly #shortestWait: Micros;
  readonly #accounts = new Map<Work, Account>();
  #countedUntil: Micros;
  #owed = 0;
  /** The latest time at which any work so far is due to end. */
  #owedUntil = micros(0);
  #quiet = micros(0);
  /** When each server last began an attempt (see `onAttempt`). */
  readonly #attempts = new Map<Party, Micros>();
  /** For how long work has been in progress without a break. */
  #busy = micros(0);
  /**
   * Whether work has ever gone on for long enough to cause a timeout. The backlog that the faults have left comes
   * before the first quiet moment, and is ignored.
   */
  wasSlow = false;

  constructor(plan: RunPlan, queue: Pick<EventQueue, 'now'>) {
    this.#length = bySlowestClock(plan, plan.settlingMs);
    this.#shortestWait = shortestWait(plan);
    this.#queue = queue;
    this.#countedUntil = queue.now;
  }

  get hasPassed(): boolean {
    return this.quiet >= this.#length;
  }

  /** The quiet time so far. */
  get quiet(): Micros {
    this.#count();
    return this.#quiet;
  }

  restart(): void {
    this.#quiet = micros(0);
  }

  owes(work: Work): boolean {
    return (this.#accounts.get(work)?.owed ?? 0) > 0;
  }

  /**
   * The kind of work that has taken at least half of `time`, or else 'timers'. Work that is still in progress, or was
   * cancelled, is left out, because it has helped nobody.
   */
  waitedFor(time: Micros): WaitedFor {
    const [longest] = [...this.#accounts].toSorted(([, a], [, b]) => b.waited - a.waited);
    return longest !== undefined && longest[1].waited >= time / 2 ? longest[0] : 'timers';
  }

  /**
   * A server begins a new attempt to join or lead. If its last attempt was too short for any timeout, and no slow work
   * is in progress, then slowness did not make that attempt fail, and its time counts as quiet.
   */
  onAttempt(server: Party): void {
    this.#count();
    const { now } = this.#queue;
    const took = now - (this.#attempts.get(server) ?? -Infinity);
    this.#attempts.set(server, now);
    if (took >= this.#shortestWait || this.#owedUntil - now >= this.#shortestWait) return;
    this.#quiet = micros(this.#quiet + Math.min(took, this.#busy));
    this.#busy = micros(0);
  }

  onOwed(work: Work, until: Micros): void {
    this.#owedUntil = micros(Math.max(this.#owedUntil, until));
    this.#change(work, 1);
  }

  onEnded(work: Work, isDone: boolean): void {
    const account = this.#change(work, -1);
    if (isDone) account.waited = micros(account.waited + account.pending);
    if (isDone || account.owed === 0) account.pending = micros(0);
  }

  #change(work: Work, by: 1 | -1): Account {
    this.#count();
    const account = this.#accounts.getOrInsertComputed(work, newAccount);
    account.owed += by;
    this.#owed += by;
    return account;
  }

  #count(): void {
    const passed = this.#queue.now - this.#countedUntil;
    if (passed === 0) return;
    this.#countedUntil = micros(this.#countedUntil + passed);
    if (this.#owed === 0) this.#quiet = micros(this.#quiet + passed);
    this.#busy = micros(this.#owed === 0 ? 0 : this.#busy + passed);
    this.wasSlow ||= this.#quiet > 0 && this.#busy > this.#shortestWait;
    for (const account of this.#accounts.values())
      if (account.owed > 0) account.pending = micros(account.pending + passed);
  }
}

const newAccount = (): Account => ({ owed: 0, pending: micros(0), waited: micros(0) });
