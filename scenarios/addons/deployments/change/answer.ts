/** The result of `downtime --to`. The headline, the JSON and the exit status all show this one value. */
import { isAccepted } from '../../../format/zoo-cfg/objections.ts';
import { isGreen, type WhyRed, whyRed } from '../../../series/green.ts';
import { newWarnings } from './new-warnings.ts';
import { type Rehearsal, verdictOf } from './rehearsal.ts';

const OUTCOMES = { safe: 'held', unsafe: 'failed', unknown: 'notTested' } as const;

export interface Answer extends WhyRed {
  readonly verdict: keyof typeof OUTCOMES;
  readonly outcome: (typeof OUTCOMES)[keyof typeof OUTCOMES];
  readonly interrupted: true | undefined;
  readonly passes: boolean;
}

/** With `isStrict`, a safe change fails if it adds a warning that the statement doesn't accept. */
export function answerOf(rehearsal: Rehearsal, isStrict = false): Answer {
  const { change, isInterrupted: interrupted } = rehearsal;
  const verdict = verdictOf(rehearsal);
  const outcome = OUTCOMES[verdict];
  const shown = { outcome, hasDoubts: newWarnings(change).some((one) => !isAccepted(one, change.statement)) };
  return { verdict, outcome, ...whyRed(shown, isStrict), interrupted, passes: isGreen(shown, isStrict) };
}
