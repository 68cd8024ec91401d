import { exactName, newerReleaseText } from '../../../protocol/release/release.ts';
import { printable } from '../display-width.ts';

/** A release as the user named it, and the version that this was taken for: `3.7 (3.7.2)`. */
export function releaseName(name: string): string {
  const exact = newerReleaseText(name) ?? exactName(name);
  return printable(exact === name ? name : `${name} (${exact})`);
}
