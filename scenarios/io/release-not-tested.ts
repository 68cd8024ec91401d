import { releaseNamed } from '../../protocol/release/release.ts';
import {
  REAL_ELSEWHERE,
  type UnknownVersion,
  untestedText,
  unknownVersionsIn,
} from '../../protocol/release/unknown-releases.ts';
import type { Problem } from './problem.ts';
import { BadInput } from './errors.ts';

/** The whole answer would be about a release that Zabsim doesn't know, so there's nothing to show in its place. */
export class ReleaseNotTested extends Error {
  override readonly name = 'ReleaseNotTested';
  readonly unknown: readonly UnknownVersion[];
  /** The errors for which the nearest known release refuses the input, if it does. */
  readonly problems: readonly Problem[];

  constructor(unknown: readonly UnknownVersion[], problems: readonly Problem[] = []) {
    super(`Not tested: ${untestedText(unknown, REAL_ELSEWHERE)}`);
    this.unknown = unknown;
    this.problems = problems;
  }
}

/** Throws ReleaseNotTested if there's an unknown version. It's for callers that have no other verdict. */
export function refuseToGuess(unknown: readonly UnknownVersion[]): void {
  if (unknown.length > 0) throw new ReleaseNotTested(unknown);
}

/** Calls `refuseToGuess` for the values of flags. It skips a typo such as 3.4.99, which gets a usage error later. */
export const refuseToGuessNamed = (...names: readonly (string | undefined)[]): void =>
  refuseToGuess(
    unknownVersionsIn(names.filter((name) => name !== undefined && !('unknown' in releaseNamed(name)))),
  );

/** The error for a configuration that can't be used. An unknown release may accept the refused lines. */
export function refusedConfig(release: string | undefined, problems: readonly Problem[]): Error {
  const unknown = unknownVersionsIn([release]);
  const isOpen = unknown.length > 0 && problems.every(({ line }) => line > 0);
  return isOpen ? new ReleaseNotTested(unknown, problems) : new BadInput(problems);
}
