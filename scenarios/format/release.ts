import { z } from 'zod';
import { currentName, ISSUES, newerReleaseText, releaseNamed } from '../../protocol/release/release.ts';
import { nearestVersion } from '../../protocol/release/versions.ts';
import { nearestWord } from '../../sim/kernel/nearest-word.ts';
import type { SourceLocation } from './source-location.ts';

/** A version of ZooKeeper, or a list of issues whose defects alone are simulated. */
export const release = z
  .string({ error: 'a version such as 3.4.13, or an issue such as ZOOKEEPER-1419' })
  .superRefine((text, context) => {
    const found = releaseNamed(text);
    if ('unknown' in found) context.addIssue({ code: 'custom', message: expectedRelease(found.unknown) });
  })
  .overwrite(currentName)
  .meta({ id: 'release' });

/** Warns of a ZooKeeper release that is newer than Zabsim knows, because an older one is simulated in its place. */
export function warnOfNewerRelease(name: string | undefined, at: SourceLocation): void {
  const text = newerReleaseText(name);
  if (text !== undefined && !at.isGenerated) at.warning(text, '');
}

/** The "expected" part of the message about an unknown release, with a similar name as a hint. */
export function expectedRelease(unknown: string): string {
  const nearest = nearestVersion(unknown) ?? nearestWord(unknown, ISSUES);
  const hint = nearest === undefined ? '' : ` (did you mean ${nearest}?)`;
  return `a version of ZooKeeper such as 3.4.13, or issues such as ZOOKEEPER-1419, not \`${unknown}\`${hint}`;
}
