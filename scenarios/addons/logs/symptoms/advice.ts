/** Fits advice to what is known of a server or a client. */
import { isInRange, NEWEST, OLDEST } from '../../../../protocol/release/versions.ts';
import { isUnknownRelease } from '../../../../protocol/release/unknown-releases.ts';

export interface Known {
  readonly release?: string | undefined;
  /** `ensemble`, `standalone`, or the libraries that a client may use. */
  readonly kinds: readonly string[];
}

/**
 * Keeps `{go:text}` only for that kind, and `{3.5.0..3.5.6:text}` only for those releases; either end may be open.
 * If the release is unknown, the text is kept, so it must name the releases itself.
 */
export const fitted = (text: string, { release, kinds }: Known): string =>
  text.replace(/\{([\w.]+):([^}]*)\}/g, (_, condition: string, part: string) => {
    const [first = '', last] = condition.split('..');
    if (last === undefined) return kinds.includes(condition) ? part : '';
    const range = { first: first || OLDEST, last: last || NEWEST };
    return release === undefined || isUnknownRelease(release) || isInRange(release, range) ? part : '';
  });
