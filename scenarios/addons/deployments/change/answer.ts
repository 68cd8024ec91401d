/** The result of `downtime --to`. The headline, the JSON and the exit status all show this one value. */
import { isAccepted } from '../../../format/zoo-cfg/objections.ts';
import { unknownVersionsOfChange } from './change.ts';
import { type UnknownVersion } from '../../../../protocol/release/unknown-releases.ts';
import { isGreen, type WhyRed, whyRed } from '../../../series/green.ts';
import { newWarnings } from './new-warnings.ts';
import { type Rehearsal, verdictOf } from './rehearsal.ts';

const OUTCOMES = { safe: 'held', unsafe: 'failed', unknown: 'notTested' } as const;

export interface Answer extends WhyRed {
  readonly verdict: keyof typeof OUTCOMES;
  readonly outcome: (typeof OUTCOMES)[keyof typeof OUTCOMES];
  readonly interrupted: true | undefined;
  readonly passes: boolean;
  /** The versions before or after the change that Zabsim doesn't know, unless real servers have run them. */
  readonly unknownReleases?: readonly UnknownVersion[];
}

/** With `isStrict`, a safe change fails if it adds a warning that the statement doesn't accept. */
export function answerOf(rehearsal: Rehearsal, isStrict = false): Answer {
  const { change, isInterrupted: interrupted } = rehearsal;
  const unknownReleases = unknownVersionsOfChange(change);
  const { real = [] } = rehearsal.given;
  if (unknownReleases.length > 0 && real.length === 0)
    return {
      verdict: 'unknown',
      outcome: 'notTested',
      notShown: true,
      interrupted,
      passes: false,
      unknownReleases,
    };
  // Only the real runs speak for an unknown release.
  const given = unknownReleases.length > 0 ? { ...rehearsal.given, runs: [] } : rehearsal.given;
  const verdict = verdictOf({ ...rehearsal, given });
  const outcome = OUTCOMES[verdict];
  const shown = { outcome, hasDoubts: newWarnings(change).some((one) => !isAccepted(one, change.statement)) };
  return { verdict, outcome, ...whyRed(shown, isStrict), interrupted, passes: isGreen(shown, isStrict) };
}
