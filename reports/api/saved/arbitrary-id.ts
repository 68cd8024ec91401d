import { hash } from 'node:crypto';
import { timeText } from '../../../sim/kernel/quantities.ts';

/** The number of hex digits in an arbitrary's id: enough for one test file, and short in a printed command. */
const ID_LENGTH = 4;

/** Tells the arbitraries of a test file apart in a token. */
export const arbitraryId = (scenario: string, clients: readonly string[]): string =>
  hash('sha256', [scenario, ...clients].join()).slice(0, ID_LENGTH);

/** The scenario name of a `check` that has grown. ZABSIM_REPEAT finds its search by the name, so each needs its own. */
export const grownName = (durationMs: number): string => `check-${timeText(durationMs)}`;
