/**
 * A statement is an event that one line of the user's code causes without a request: a call of `enter`, `once` or the
 * like, a throw, or an exit. The trace can't hold that line, because fingerprints must not depend on it.
 */
import { type Party, processOf } from './party.ts';
import type { TraceEvent, TraceEventType } from './trace-events.ts';

export const STATEMENT_TYPES: readonly TraceEventType[] = [
  'entered',
  'left',
  'tokenUsed',
  'reported',
  'expected',
  'codeEnded',
];

/**
 * Numbers the statements of each client -1, -2 and so on. A plan's `places` has their lines under these numbers, beside
 * those of the client's operations, whose numbers are positive.
 */
export class StatementNumbers {
  readonly #last = new Map<Party, number>();

  /** Counts the event if it's a statement, and returns its number. Pass every event of the trace, in order. */
  next(party: Party, event: TraceEvent): number | undefined {
    const isExit = event.type === 'crashed' && event.isExit === true;
    if (!isExit && !STATEMENT_TYPES.includes(event.type)) return undefined;
    const number = (this.#last.get(processOf(party)) ?? 0) - 1;
    this.#last.set(processOf(party), number);
    return number;
  }
}
