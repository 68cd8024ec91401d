import { clockTime, fromMs, type Micros, micros } from '../../../kernel/time.ts';
import type { SubjectOutcome } from '../../../model/trace/outcome.ts';
import type { Party } from '../../../model/trace/party.ts';
import { leastTested } from '../../../model/trace/subjects.ts';
import type { EventHandlers } from '../checker.ts';
import { note, type Violation, violationLines } from '../rule.ts';
import { Absences, Roles } from './absences.ts';
import { type DeadlineRecord, decideDeadlines } from './deadline-records.ts';
import { FaultFreePeriod } from './fault-free-period.ts';
import { type Deadline, deadlineMissed } from './rules.ts';
import { StatedNames } from './stated-names.ts';
import { Suspicions } from './suspicions.ts';
import { CodeChecker } from './waits.ts';

const suspicionNote = note<Violation>('clue', violationLines);

/**
 * Promise: after `within(time, name)`, the client reports `name`, or enters a section of that name, within that time.
 * After `somebodyWithin`, any client does so, or is in that section already.
 * Source: the code itself.
 * Reads: the deadlines, reports and sections of clients; faults, which servers serve, and which clients are absent.
 * Cost: one comparison per packet, and a pass over the open deadlines when one of them may be due.
 * Allowed: only a fault-free period counts, so the time starts again after each fault that can hinder the client. The
 * end of the fault phase cancels a deadline, which is then not met. A crash cancels only the client's own ones.
 * Only a pause or a stretch of its own process stops the clock of `alwaysWithin`, which then goes on where it stopped.
 * Planted defects: test/sim/judge/checkers/user-code/deadlines.test.ts.
 */
export class DeadlinesMet extends CodeChecker {
  readonly name = 'deadlines-met';
  readonly #faultFree = new FaultFreePeriod(this.context, () => this.#judge());
  readonly #absences = new Absences(this.context);
  readonly #names = new StatedNames('group');
  readonly handlers: EventHandlers = {
    ...this.#faultFree.handlers,
    parts: [
      this.#absences.handlers,
      this.#names.handlers,
      { paused: (party) => this.#onPaused(party), resumed: (party) => this.#onResumed(party) },
    ],
    stretched: (party, { stage }) => {
      if (stage === 'begins') this.#onPaused(party);
      if (stage === 'ends') this.#onResumed(party);
    },
    expected: (party, { name, withinMs, isShared = false, isFirm = false }) =>
      this.#set({ party, name, isShared, isFirm, since: this.now, limit: fromMs(withinMs) }),
    reported: (party, { name }) => this.#onReached(party, name),
    entered: (party, { section }) => {
      this.#stays.push({ party, section });
      this.#onReached(party, section);
    },
    left: (party, { section }) => {
      const ended = this.#stays.find((stay) => stay.party === party && stay.section === section);
      this.#stays = this.#stays.filter((stay) => stay !== ended);
    },
    // Each delivered packet serves as a clock tick, because checkers have no timers and pings never stop.
    delivered: () => this.#judge(),
    crashed: (party, event, at) => {
      this.#judge();
      this.#faultFree.handlers.crashed?.(party, event, at);
      this.#stays = this.#stays.filter((stay) => stay.party !== party);
      this.#pausedSince.delete(party);
      for (const deadline of this.#open.values())
        if (deadline.party === party && !deadline.isShared)
          this.#cancel(deadline, { isByFault: event.isExit !== true || this.#wasHindered(deadline) });
      this.#keepExcuses();
    },
    started: () => {
      this.#judge();
      this.#keepExcuses();
    },
    settlingBegan: () => {
      this.#judge();
      for (const deadline of this.#open.values()) this.#cancel(deadline, { isByFault: false });
    },
  };
  /** Who is in which section. */
  #stays: { readonly party: Party; readonly section: string }[] = [];
  readonly #roles = new Map<string, Roles>();
  /** For each deadline of `somebodyWithin`, the earliest time from which its limit is counted. */
  readonly #excusedUntil = new WeakMap<Deadline, Micros>();
  readonly #pausedSince = new Map<Party, Micros>();
  /** For each deadline of `alwaysWithin`, the total length of the finished pauses that have stopped its clock. */
  readonly #pausedFor = new WeakMap<Deadline, Micros>();
  readonly #open = new Map<string, Deadline>();
  /** No open deadline is due before this time. */
  #nextDueAt = micros(Infinity);
  readonly #records = new Map<string, DeadlineRecord>();
  /** For each client and name, the last deadline that was met. One that would be due after the run is not stored. */
  readonly #met = new Map<string, Deadline>();

  get subjects(): readonly SubjectOutcome[] {
    return this.#names.subjectsOf([...this.#records.values()], decideDeadlines);
  }

  get notTested(): string | undefined {
    return leastTested(this.subjects)?.why;
  }

  get witness(): string | undefined {
    return decideDeadlines([...this.#records.values()]).witness;
  }

  #recordOf({ name }: Deadline): DeadlineRecord {
    return this.#records.getOrInsertComputed(name, () => ({ name, timesMet: 0 }));
  }

  #textOf({ party, name, isShared }: Deadline): string {
    return `\`${name}\` ${isShared ? 'for somebody' : `of ${this.context.plainNameOf(party)}`}`;
  }

  #rolesOf(name: string): Roles {
    return this.#roles.getOrInsertComputed(name, () => new Roles());
  }

  #set(deadline: Deadline): void {
    const { party, name, isShared, limit } = deadline;
    this.#recordOf(deadline);
    if (isShared) {
      this.#keepExcuses();
      this.#rolesOf(name).setters.add(party);
    }
    const key = keyOf(deadline);
    const open = this.#open.get(key);
    // A repeated call replaces the open deadline only if its limit is shorter and it is not due later. Otherwise a
    // retry loop could postpone its deadline forever.
    if (open !== undefined && (open.limit <= limit || this.#dueAt(open) < this.#dueAt(deadline))) return;
    this.#open.set(key, deadline);
    this.#nextDueAt = micros(Math.min(this.#nextDueAt, this.now + limit));
    if (isShared) this.#meetByStay(deadline);
  }

  #onPaused(party: Party): void {
    if (this.#pausedSince.has(party)) return;
    this.#judge();
    this.#pausedSince.set(party, this.now);
  }

  #onResumed(party: Party): void {
    const length = this.now - (this.#pausedSince.get(party) ?? this.now);
    this.#pausedSince.delete(party);
    for (const deadline of this.#open.values()) {
      if (!deadline.isFirm || deadline.party !== party) continue;
      this.#pausedFor.set(deadline, micros((this.#pausedFor.get(deadline) ?? 0) + length));
      this.#nextDueAt = micros(Math.min(this.#nextDueAt, this.#dueAt(deadline)));
    }
  }

  #meetByStay(deadline: Deadline): void {
    const stay = this.#stays.find(({ section }) => section === deadline.name);
    if (stay === undefined) return;
    this.#recordOf(deadline).wasMetByOther ||= stay.party !== deadline.party;
    this.#meet(keyOf(deadline));
  }

  #onReached(party: Party, name: string): void {
    this.#judge();
    for (const isShared of [false, true]) this.#meet(keyOf({ party, name, isShared }));
    this.#meet(keyOf({ party, name, isShared: false, isFirm: true }));
    this.#rolesOf(name).reachers.add(party);
  }

  #meet(key: string): void {
    const deadline = this.#open.get(key);
    if (deadline === undefined) return;
    const record = this.#recordOf(deadline);
    this.#open.delete(key);
    this.pass();
    record.timesMet++;
    if (!this.#outlastsRun(deadline)) {
      record.isTested = true;
      this.#met.set(key, deadline);
    }
    const took = micros(this.now - deadline.since);
    const faults = took > deadline.limit ? ', with faults' : '';
    if (took > (record.slowest?.took ?? -1))
      record.slowest = { took, text: `${this.#textOf(deadline)}, after ${clockTime(took)}${faults}` };
    if (took > deadline.limit && this.#dueAt(deadline) === Infinity)
      record.undecided ??= `the deadline ${this.#textOf(deadline)} was met late, while a fault stopped its clock; end the fault earlier`;
  }

  /** Whether the limit ends after the run. Never for a program that reports over HTTP: its duration is unknown. */
  #outlastsRun({ party, since, limit }: Deadline): boolean {
    return this.context.hasCode(party) && since + limit >= fromMs(this.context.plan.durationMs);
  }

  #wasHindered(deadline: Deadline): boolean {
    return this.#unhinderedSince(deadline) >= deadline.since;
  }

  #cancel(deadline: Deadline, { isByFault }: { readonly isByFault: boolean }): void {
    this.#open.delete(keyOf(deadline));
    if (isByFault || this.#isNextRound(deadline)) return;
    this.#recordOf(deadline).undecided ??=
      `the deadline ${this.#textOf(deadline)} was still open after ${clockTime(micros(this.now - deadline.since))}; let the client run for longer without faults`;
  }

  /** Whether the client has met this deadline before and is not late now. A loop always leaves one open at the end. */
  #isNextRound(deadline: Deadline): boolean {
    const { since, limit } = deadline;
    if (this.now - since > limit) return false;
    return limit <= (this.#met.get(keyOf(deadline))?.limit ?? -1);
  }

  #dueAt(deadline: Deadline): Micros {
    const { party, since, limit, isFirm } = deadline;
    if (isFirm)
      return micros(
        this.#pausedSince.has(party) ? Infinity : since + limit + (this.#pausedFor.get(deadline) ?? 0),
      );
    return micros(Math.max(since, this.#unhinderedSince(deadline)) + limit);
  }

  /** Since when the deadline's clock runs, or Infinity. A shared one stops if any running client is hindered. */
  #unhinderedSince(deadline: Deadline): Micros {
    const { party, name, isShared } = deadline;
    const { servedSince } = this.#absences;
    if (!isShared) return micros(Math.max(servedSince, this.#faultFree.since(party)));
    if (this.#absences.isAnyNeeded(this.#rolesOf(name))) return micros(Infinity);
    const clients = this.context.hasCode(party) ? this.#absences.running : [party];
    const periods = clients.map((client) => this.#faultFree.since(client));
    return micros(Math.max(servedSince, this.#excusedUntil.get(deadline) ?? 0, ...periods));
  }

  /**
   * Records until when the clock of each shared deadline was stopped. Call this before the running clients or their
   * roles change, because the change could otherwise make that time count after all.
   */
  #keepExcuses(): void {
    for (const deadline of this.#open.values())
      if (deadline.isShared)
        this.#excusedUntil.set(deadline, micros(Math.min(this.now, this.#unhinderedSince(deadline))));
  }

  #judge(): void {
    if (this.now <= this.#nextDueAt) return;
    this.#nextDueAt = micros(Infinity);
    for (const deadline of this.#open.values()) {
      const dueAt = this.#dueAt(deadline);
      if (dueAt < this.now) this.#miss(deadline, dueAt);
      else this.#nextDueAt = micros(Math.min(this.#nextDueAt, dueAt, this.now + deadline.limit));
    }
  }

  #miss(deadline: Deadline, dueAt: Micros): void {
    this.#open.delete(keyOf(deadline));
    this.#recordOf(deadline).isMissed = true;
    const parties = deadline.isShared ? this.#candidatesFor(deadline) : [deadline.party];
    const suspicions = new Suspicions(this.context);
    // The evidence names a client that seems to hang. Not so for `alwaysWithin`: a call can be late without a hang.
    const [hang] = (deadline.isFirm ? [] : parties)
      .flatMap((party) => this.context.applications.of(party) ?? [])
      .flatMap((client) => suspicions.of(client) ?? []);
    this.fail(
      { from: deadline.since, until: dueAt, parties },
      deadlineMissed.with({ ...deadline, dueAt }),
      ...(hang === undefined ? [] : [suspicionNote(hang.violation)]),
    );
  }

  /**
   * Returns the clients that could have met a deadline of `somebodyWithin`. Those that have reported or entered its
   * name before come first, then those that have set the deadline, and then the other running clients.
   */
  #candidatesFor({ party, name }: Deadline): readonly Party[] {
    const { reachers, setters } = this.#rolesOf(name);
    const { running } = this.#absences;
    const known = [...reachers, ...setters].filter((one) => running.includes(one));
    return [...new Set([...known, ...running, party])];
  }
}

const keyOf = ({ party, name, isShared, isFirm }: Omit<Deadline, 'since' | 'limit'>): string =>
  `${isShared ? 'somebody' : party}${isFirm ? '!' : ''} ${name}`;
