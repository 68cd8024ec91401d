import { counted } from '../../kernel/numbers.ts';
import { clockTime, fromMs, type Micros } from '../../kernel/time.ts';
import type { Party } from '../../trace/party.ts';
import type { EventHandlers } from '../checker.ts';
import { note, type Violation, violationLines } from '../rule.ts';
import { FaultFreePeriod } from './fault-free-period.ts';
import { type Deadline, deadlineMissed } from './rules.ts';
import { Suspicions } from './suspicions.ts';
import { CodeChecker } from './waits.ts';

const suspicionNote = note<Violation>('clue', violationLines);

/**
 * Promise: after `within(time, name)`, the client reports `name`, or enters a section of that name, within that time.
 * Source: the code itself.
 * Reads: the deadlines, reports and sections of clients; faults, and which servers serve.
 * Cost: one comparison per packet, and a pass over the open deadlines when one of them may be due.
 * Allowed: only a fault-free period counts, so the time starts again after each fault that can hinder the client. A
 * crash of the client and the end of the fault phase cancel a deadline, which is then not met.
 * Planted defects: test/sim/checkers/user-code/deadlines.test.ts.
 */
export class DeadlinesMet extends CodeChecker {
  readonly name = 'deadlines-met';
  readonly #faultFree = new FaultFreePeriod(this.context, () => this.#judge());
  readonly handlers: EventHandlers = {
    ...this.#faultFree.handlers,
    expected: (party, { name, withinMs }) => {
      const deadline = { party, name, since: this.now, limit: fromMs(withinMs) };
      this.#names.add(name);
      const open = this.#open.get(deadlineKey(party, name));
      // A repeated `within` replaces the open deadline only if its limit is shorter and it is not due later. Otherwise
      // a retry loop could postpone its deadline forever.
      if (open !== undefined && (open.limit <= deadline.limit || this.#dueAt(open) < this.#dueAt(deadline)))
        return;
      this.#open.set(deadlineKey(party, name), deadline);
      this.#nextDueAt = Math.min(this.#nextDueAt, this.now + deadline.limit);
    },
    reported: (party, { name }) => this.#meet(party, name),
    entered: (party, { section }) => this.#meet(party, section),
    // Each delivered packet serves as a clock tick, because checkers have no timers and pings never stop.
    delivered: () => this.#judge(),
    crashed: (party, event, at) => {
      this.#judge();
      this.#faultFree.handlers.crashed?.(party, event, at);
      for (const deadline of this.#open.values())
        if (deadline.party === party)
          this.#cancel(deadline, { isByFault: event.isExit !== true || this.#wasHindered(deadline) });
    },
    settlingBegan: () => {
      this.#judge();
      for (const deadline of this.#open.values()) this.#cancel(deadline, { isByFault: false });
    },
  };
  readonly #open = new Map<string, Deadline>();
  /** No open deadline is due before this time. */
  #nextDueAt: Micros = Infinity;
  readonly #names = new Set<string>();
  /** The last deadline of each client and name that was met, and that could have come due in the run. */
  readonly #met = new Map<string, Deadline>();
  /** By name, describes the deadlines that could not have come due. */
  readonly #tooLong = new Map<string, string>();
  #slowest: { readonly deadline: Deadline; readonly took: Micros } | undefined;
  /** Describes the first deadline that the run has left undecided. */
  #undecided: string | undefined;

  get notTested(): string | undefined {
    const met = new Set([...this.#met.values()].map(({ name }) => name));
    const unmet = [...this.#names].find((name) => !met.has(name));
    if (unmet !== undefined)
      return this.#tooLong.get(unmet) ?? `the deadline \`${unmet}\` was neither met nor due in the run`;
    if (this.#slowest?.took === 0)
      return 'every deadline was met as soon as it was set; call `within` before the work';
    return this.#undecided;
  }

  get witness(): string | undefined {
    if (this.#slowest === undefined) return undefined;
    const { deadline, took } = this.#slowest;
    const faults = took > deadline.limit ? ', with faults' : '';
    return `clients met ${counted(this.checked, 'deadline')}; the slowest was ${this.#textOf(deadline)}, after ${clockTime(took)}${faults}`;
  }

  #textOf({ party, name }: Deadline): string {
    return `\`${name}\` of ${this.context.plainNameOf(party)}`;
  }

  #meet(party: Party, name: string): void {
    this.#judge();
    const key = deadlineKey(party, name);
    const deadline = this.#open.get(key);
    if (deadline === undefined) return;
    this.#open.delete(key);
    this.pass();
    if (this.#outlastsRun(deadline))
      this.#tooLong.set(
        name,
        `the deadline \`${name}\` ends after the run; shorten it, or make the run longer`,
      );
    else this.#met.set(key, deadline);
    const took = this.now - deadline.since;
    if (took > (this.#slowest?.took ?? -1)) this.#slowest = { deadline, took };
    if (took > deadline.limit && this.#dueAt(deadline) === Infinity)
      this.#undecided ??= `the deadline ${this.#textOf(deadline)} was met late, while a fault stopped its clock; end the fault earlier`;
  }

  /** The plan of a program that reports over HTTP gets its duration only afterwards. */
  #outlastsRun({ party, since, limit }: Deadline): boolean {
    return this.context.hasCode(party) && since + limit >= fromMs(this.context.plan.durationMs);
  }

  #wasHindered({ party, since }: Deadline): boolean {
    return this.#faultFree.since(party) >= since;
  }

  #cancel(deadline: Deadline, { isByFault }: { readonly isByFault: boolean }): void {
    this.#open.delete(deadlineKey(deadline.party, deadline.name));
    if (isByFault || this.#isNextRound(deadline)) return;
    this.#undecided ??= `the deadline ${this.#textOf(deadline)} was still open after ${clockTime(this.now - deadline.since)}; let the client run for longer without faults`;
  }

  /** Code that loops always has a deadline open at the end. It has met the same one before, and is not late yet. */
  #isNextRound({ party, name, since, limit }: Deadline): boolean {
    if (this.now - since > limit) return false;
    return limit <= (this.#met.get(deadlineKey(party, name))?.limit ?? -1);
  }

  #dueAt({ party, since, limit }: Deadline): Micros {
    return Math.max(since, this.#faultFree.since(party)) + limit;
  }

  #judge(): void {
    if (this.now <= this.#nextDueAt) return;
    this.#nextDueAt = Infinity;
    for (const deadline of this.#open.values()) {
      const dueAt = this.#dueAt(deadline);
      if (dueAt < this.now) this.#miss(deadline, dueAt);
      else this.#nextDueAt = Math.min(this.#nextDueAt, dueAt, this.now + deadline.limit);
    }
  }

  #miss(deadline: Deadline, dueAt: Micros): void {
    const { party, name, since } = deadline;
    this.#open.delete(deadlineKey(party, name));
    const client = this.context.applications.of(party);
    const hang = client && new Suspicions(this.context).of(client);
    this.fail(
      { from: since, until: dueAt, parties: [party] },
      deadlineMissed.with({ ...deadline, dueAt }),
      ...(hang === undefined ? [] : [suspicionNote(hang.violation)]),
    );
  }
}

const deadlineKey = (party: Party, name: string): string => `${party} ${name}`;
