import { counted, duration } from '../../kernel/numbers.ts';
import { timeText } from '../../kernel/quantities.ts';
import { clockTime, fromMs } from '../../kernel/time.ts';
import { FOR_EVER } from '../plan/plan-defaults.ts';
import { type Decision, failed, held, notTested } from '../trace/outcome.ts';
import { missedFaults } from './requests.ts';
import type { RunObserver } from './run-observer.ts';
import { timesText } from './sentences.ts';
import { beyondScenario, isInWindow, msInWindow, type Window, type WindowAndCount } from './window.ts';

/**
 * Counts the events of one expectation. Events after the end of the scenario are counted separately, because Zabsim has
 * ended all faults by then. They count for the expectation only if its window begins at or after that end.
 */
export class EventCounter {
  count = 0;
  readonly #wanted: WindowAndCount;
  readonly #run: RunObserver;
  #afterEnd = 0;
  #outside = 0;
  #lastMs = 0;
  /** When `count` reached the minimum that the expectation asks for. */
  #metMs = 0;

  constructor(wanted: WindowAndCount, run: RunObserver) {
    this.#wanted = wanted;
    this.#run = run;
  }

  add(atMs: number, isAfterEnd = this.#run.hasEnded): void {
    if (!isInWindow(this.#wanted, atMs)) this.#outside++;
    else if (isAfterEnd && this.#wanted.fromMs < this.#run.endMs) this.#afterEnd++;
    else {
      this.count++;
      this.#lastMs = atMs;
      if (this.count === this.#wanted.min) this.#metMs = atMs;
    }
  }

  /**
   * Compares the count with its limits. With a minimum above 0, the events themselves show that the expectation was
   * tested. With only a maximum, it was tested only if more events could have happened. `chance` says whether they
   * could, and its text is added to the result.
   */
  decide(chance: Decision): Decision {
    const { min, max } = this.#wanted;
    if (this.count > max) return failed(this.#seen());
    if (this.count < min) return this.#tooFew();
    if (min > 0) return held(this.#counted(), { count: this.count, atMs: this.#metMs });
    const beyond = beyondScenario(this.#wanted, this.#run.endMs);
    if (beyond !== undefined) return beyond;
    if (chance.outcome !== 'held') return chance;
    return held(`${this.#counted()}, ${chance.witness}${this.#later()}`, chance.measured);
  }

  /**
   * Like `decide`, for events that also happen when an ensemble first starts. If the window includes a fault, the
   * author probably means the recovery from that fault. So the expectation is not tested if all its events came before
   * the first fault. That does not apply if it has a maximum, which also limits the events after the fault.
   */
  decideBeyondStart(chance: Decision): Decision {
    const decision = this.decide(chance);
    const { firstFaultMs, hasDrawnFaults } = this.#run;
    if (decision.outcome !== 'held' || hasDrawnFaults) return decision;
    if (this.#wanted.fromMs > 0 || this.#wanted.max !== FOR_EVER) return decision;
    if (!missedFaults(this.#wanted, this.#lastMs, this.#run)) return decision;
    const time = timeText(firstFaultMs);
    return notTested(
      `it was met only before the first fault (${this.#counted()}); write \`from: ${time}\`, or \`until: ${time}\` if you mean the start`,
    );
  }

  /** Fails, unless the missing events only needed more time: they came after a scenario that left no fault to end. */
  #tooFew(): Decision {
    if (this.#run.hasHealed) return failed(this.#seen());
    if (this.count + this.#afterEnd < this.#wanted.min) return failed(this.#seen());
    return notTested('it was met only after the end of the scenario, which needs a longer duration');
  }

  #counted(): string {
    if (this.count === 0) return 'never';
    return `${timesText(this.count)}, ${this.count === 1 ? '' : 'the last '}at ${clockTime(fromMs(this.#lastMs))}`;
  }

  #later(): string {
    if (this.#afterEnd === 0) return '';
    return `; ${timesText(this.#afterEnd)} after the scenario, when Zabsim had healed all faults`;
  }

  #seen(): string {
    const outside =
      this.#outside === 0
        ? ''
        : ` (not counting ${counted(this.#outside, 'occurrence')} outside the expected period)`;
    return this.#counted() + outside + this.#later();
  }
}

/** Measures how long at least one member, such as a server, is in some state within a window and the scenario. */
export class TimeInState {
  readonly #window: Window;
  readonly #run: RunObserver;
  readonly #members = new Set<unknown>();
  #sinceMs = 0;
  #ms = 0;

  constructor(window: Window, run: RunObserver) {
    this.#window = window;
    this.#run = run;
  }

  set(member: unknown, isInState: boolean, atMs: number): void {
    this.#ms = this.#msUntil(atMs);
    this.#sinceMs = atMs;
    if (isInState) this.#members.add(member);
    else this.#members.delete(member);
  }

  /** `state` completes a text such as "in 5 s with a session". `lack` is the reason to give if the time is 0. */
  chance(state: string, lack: string): Decision {
    const ms = this.#msUntil(Infinity);
    return ms === 0 ? notTested(lack) : held(`in ${duration(ms)} ${state}`, { ms });
  }

  #msUntil(atMs: number): number {
    if (this.#members.size === 0) return this.#ms;
    return this.#ms + msInWindow(this.#window, this.#sinceMs, Math.min(atMs, this.#run.endMs));
  }
}
