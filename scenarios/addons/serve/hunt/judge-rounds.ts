/** Decides what the rounds of a hunt, or those of a replay, show about a real program. */
import { TRIES } from './fewer-faults.ts';
import type { HuntResult } from './hunt.ts';
import { isOfExit } from './round.ts';

/** What the user has asked for, and no round has tested. Only the faults of a search may miss. */
export function untestedBy({ rounds }: HuntResult): readonly string[] {
  const injected = new Set(rounds.flatMap((round) => round.injected));
  const given = rounds.find(({ purpose }) => purpose === 'repeat')?.faults ?? [];
  const idle = given
    .filter(({ text }) => !injected.has(text))
    .map(({ text }) => `\`${text}\` took no effect`);
  const isTested = (name: string): boolean =>
    rounds.some(
      ({ checked, untested }) => checked.includes(name) && untested.every((one) => one.name !== name),
    );
  const checks = new Map(rounds.flatMap(({ untested }) => untested).map((one) => [one.name, one.untested]));
  return [
    ...(injected.size === 0 ? ['no fault took effect'] : idle),
    ...[...checks].filter(([name]) => !isTested(name)).map(([name, why]) => `${name}: ${why}`),
  ];
}

export type HuntAnswer =
  | { readonly kind: 'brokenAgain' }
  /** The program has failed in another way. */
  | { readonly kind: 'otherRule'; readonly promise: string }
  /** In no round did all faults strike. `idle` are those that never did. */
  | { readonly kind: 'notStruck'; readonly idle: readonly string[] }
  /** The program no longer makes the calls that the check needs. */
  | { readonly kind: 'notTested' }
  /** The failure did not come in every round of its hunt either. */
  | { readonly kind: 'chance' }
  | { readonly kind: 'fixed'; readonly rounds: number; readonly tested: number };

/** The seeds that a repair has to pass too. They are few, because each round takes real seconds. */
export const seedsBesides = (seed = ''): readonly string[] =>
  Array.from({ length: TRIES }, (_, index) => `${seed}/${index + 1}`);

/** `isSteady`: the program had failed in several rounds with these faults, and passed in none. */
export function judgeRounds(
  { rounds, finding }: HuntResult,
  { promise, isSteady }: { readonly promise: string; readonly isSteady: boolean },
): HuntAnswer {
  if (rounds.some(({ broken }) => broken.includes(promise))) return { kind: 'brokenAgain' };
  if (finding !== undefined) return { kind: 'otherRule', promise: finding.failure.promise };
  const faults = rounds[0]?.faults.map(({ text }) => text) ?? [];
  const struck = rounds.filter(({ injected }) => faults.every((text) => injected.includes(text)));
  if (struck.length === 0) {
    const idle = faults.filter((text) => !rounds.some(({ injected }) => injected.includes(text)));
    return { kind: 'notStruck', idle };
  }
  const tested = struck.filter(({ checked }) => isOfExit(promise) || checked.includes(promise)).length;
  if (tested === 0) return { kind: 'notTested' };
  return isSteady ? { kind: 'fixed', rounds: rounds.length, tested } : { kind: 'chance' };
}
