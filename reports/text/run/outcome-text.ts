/** The words and marks for outcomes, which all outputs share. */
import { counted, listed } from '../../../sim/kernel/numbers.ts';
import type { Outcome, PartOutcome } from '../../../sim/model/trace/outcome.ts';
import { printable } from '../layout/display-width.ts';

export const OUTCOME_MARKS: Readonly<Record<Outcome, string>> = { held: '✔', notTested: '!', failed: '✘' };
export const KEPT = OUTCOME_MARKS.held;
export const BROKEN = OUTCOME_MARKS.failed;
/** The run passes, but its clients came to harm, or Zabsim has a doubt. */
export const WARNING = OUTCOME_MARKS.notTested;
/** Nothing has failed, but something is not judged or not shown. */
export const UNKNOWN = '?';

/** ``the fault `crash: zk1` (its targets were down)`` */
export function partText({ kind, name, doubt, why = doubt ?? '' }: PartOutcome): string {
  const subject = kind === 'clients' || kind === 'harm' ? name : `the ${kind} \`${name}\``;
  return printable(`${subject} (${why})`);
}

/** One line for each check, expectation or the like that none of the `runs` runs has tested. */
export const untestedLines = (parts: readonly PartOutcome[], runs = 1): string[] =>
  parts.map((part) => {
    const never = runs === 1 ? 'not tested' : `not tested in any of ${counted(runs, 'run')}`;
    return `${part.kind === 'harm' ? 'not expected' : never}: ${partText(part)}`;
  });

export const ignoredRulesText = (rules: readonly string[]): string =>
  printable(`Zabsim did not check ${listed(rules)} (ignoredRules).`);
