/**
 * Decides which releases Zabsim doesn't know, and words what every report says about them. The simulator can only run
 * the nearest known release in their place, so nothing that it finds counts as tested, whether it passes or fails.
 */
import { exactName } from './release.ts';
import { nearestVersion, VERSIONS } from './versions.ts';

/** A version of ZooKeeper that Zabsim has no facts about. */
export interface UnknownVersion {
  /** Its number, such as `3.11.0`. */
  readonly version: string;
  /** The newest known release that's older than this version, such as 3.10.0 for 3.11.0. */
  readonly nearest: string;
}

/** Finds the unknown versions in release names such as `3.11.0`, `3.9.8-jre-17` or `3.10.1,-ZABSIM-9`, each once. */
export function unknownVersionsIn(names: readonly (string | undefined)[]): readonly UnknownVersion[] {
  const parts = new Set(names.flatMap((name) => (name === undefined ? [] : exactName(name).split(','))));
  return [...parts].flatMap((version) => {
    const nearest = VERSIONS.includes(version) ? undefined : nearestVersion(version);
    return nearest === undefined ? [] : [{ version, nearest }];
  });
}

export const isUnknownRelease = (name: string | undefined): boolean => unknownVersionsIn([name]).length > 0;

/** Why nothing about this version was tested, and what to do instead, as a clause. */
export const whyUntested = ({ version, nearest }: UnknownVersion, real = '--real'): string =>
  `Zabsim doesn't know ZooKeeper ${version}, so it can't simulate it; name ${nearest} instead, or run the jars of ${version} with ${real}`;

/** How to run real servers, for the advice of a command that has no --real itself. */
export const REAL_ELSEWHERE = '`run --real` or `downtime --real`';

/** The sentence that follows "Not tested:" in a headline. `real` says how to run real servers. */
export const untestedText = (unknown: readonly UnknownVersion[], real?: string): string =>
  unknown.map((one) => `${whyUntested(one, real)}.`).join(' ');

/** Warns that the rest of a report describes the nearest known releases. */
export const standInText = (unknown: readonly UnknownVersion[]): string =>
  unknown
    .map(
      ({ version, nearest }) => `Below, ${nearest} stands in for ${version}, which may behave differently.`,
    )
    .join(' ');
