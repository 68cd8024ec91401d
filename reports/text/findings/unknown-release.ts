/** The headline of every report about a release that Zabsim doesn't know. */
import {
  standInText,
  type UnknownVersion,
  untestedText,
} from '../../../protocol/release/unknown-releases.ts';
import { type Finding, headlineOf } from './finding.ts';

/** The finding that outranks all others. The list is empty if every release is known. */
export function unknownReleaseFindings(unknown: readonly UnknownVersion[]): Finding[] {
  const [subject, ...covers] = unknown.map(({ version }) => version);
  if (subject === undefined) return [];
  return [
    { kind: 'unknownRelease', subject, covers, what: untestedText(unknown), also: [standInText(unknown)] },
  ];
}

/** The same as plain lines, for reports without findings. */
export const unknownReleaseLines = (unknown: readonly UnknownVersion[]): string[] =>
  unknownReleaseFindings(unknown).flatMap((finding) => [headlineOf(finding), ...(finding.also ?? [])]);
