import { z } from 'zod';
import { ISSUES, releaseNamed, REPAIRED } from '../../protocol/release/release.ts';
import { nearestVersion, DEFAULT_VERSION } from '../../protocol/release/versions.ts';
import { nearestWord } from '../../sim/kernel/nearest-word.ts';
import { currentRelease } from '../stored/names.ts';

/** A version of ZooKeeper, or a list of issues whose defects alone are simulated. */
export const release = z
  .string({ error: 'a version such as 3.4.13, or an issue such as ZOOKEEPER-1419' })
  .overwrite(currentRelease)
  .superRefine((text, context) => {
    const found = releaseNamed(text);
    if ('unknown' in found) context.addIssue({ code: 'custom', message: expectedRelease(found.unknown) });
  })
  .meta({ id: 'release' });

/** The "expected" part of the message about an unknown release, with a similar name as a hint. */
export function expectedRelease(unknown: string): string {
  const nearest = nearestVersion(unknown) ?? nearestWord(unknown, ISSUES);
  const hint = nearest === undefined ? '' : ` (did you mean ${nearest}?)`;
  return `a version of ZooKeeper such as 3.4.13, \`${REPAIRED}\`, or issues such as ZOOKEEPER-1419, not \`${unknown}\`${hint}`;
}

/** The keys of a scenario that decide its release. */
interface Written {
  readonly release?: string | undefined;
  readonly ensemble: { readonly release?: string | undefined };
  readonly history?: { readonly issue: string } | undefined;
}

export const releaseNamedIn = ({ release, ensemble }: Written): string | undefined =>
  release ?? ensemble.release;

/** The release of a scenario that names none. */
export function impliedRelease({ history }: Written, deployed: string | undefined): string {
  const defect = history !== undefined && ISSUES.includes(history.issue) ? history.issue : undefined;
  return deployed ?? defect ?? DEFAULT_VERSION;
}
