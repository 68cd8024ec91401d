/**
 * Tells whether a patch makes a situation more or less frequent. If it only shifts the timing, each run in which the
 * builds differ is the toss of a fair coin. So this is a sign test, in a form that holds however the runs are chosen.
 */
import { groupBy } from '../../../../sim/kernel/groups.ts';
import type { SituationTally } from './stored-summary.ts';

/** Chance gives a patch a shift in fewer than one of so many campaigns (Ville's inequality). */
const ODDS_OF_SHIFT = 100;

/** The result does not depend on the order of the tallies. */
export function joinTallies(tallies: readonly SituationTally[]): readonly SituationTally[] {
  const ascending = (a: number, b: number): number => a - b;
  return [...groupBy(tallies, ({ situation }) => situation)]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([situation, all]) => ({
      situation,
      more: all.flatMap(({ more }) => more).sort(ascending),
      fewer: all.flatMap(({ fewer }) => fewer).sort(ascending),
    }));
}

/**
 * How many times as likely the tally is with a coin of unknown bias as with a fair one. That is 1 for one run, and
 * 2^n / (n + 1) for n runs that agree.
 */
export function oddsOf({ more, fewer }: SituationTally): number {
  // Thousands of runs would take a product beyond the range of numbers.
  let log = 0;
  for (let toss = 1; toss <= fewer.length; toss++) log += Math.log((2 * toss) / (toss + 1));
  for (let toss = 1; toss <= more.length; toss++) log += Math.log((2 * toss) / (fewer.length + toss + 1));
  return Math.min(Math.exp(log), Number.MAX_SAFE_INTEGER);
}

export const majorityOf = ({ more, fewer }: SituationTally): readonly number[] =>
  more.length > fewer.length ? more : fewer;

/** The tallies that chance does not explain, the clearest first. Each tally is one more try for chance. */
export const shiftsAmong = (tallies: readonly SituationTally[]): readonly SituationTally[] =>
  tallies
    .filter((tally) => oddsOf(tally) >= ODDS_OF_SHIFT * tallies.length)
    .sort((a, b) => oddsOf(b) - oddsOf(a));
