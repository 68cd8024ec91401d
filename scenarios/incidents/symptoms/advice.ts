/** Fits advice to what is known of a server or a client. */
import { isInRange, NEWEST, OLDEST } from '../../../protocol/release/versions.ts';

export interface Known {
  readonly release?: string | undefined;
  /** `ensemble`, `standalone`, or the libraries that a client may use. */
  readonly kinds: readonly string[];
}

/**
 * A part `{go:…}` of the text is only for that kind. A part `{3.5.0..3.5.6:…}` is only for these releases, where either
 * end may be open. It stays if the release is unknown, so its words must name the releases.
 */
export const fitted = (text: string, { release, kinds }: Known): string =>
  text.replace(/\{([\w.]+):([^}]*)\}/g, (_, condition: string, part: string) => {
    const [first = '', last] = condition.split('..');
    if (last === undefined) return kinds.includes(condition) ? part : '';
    const range = { first: first || OLDEST, last: last || NEWEST };
    return release === undefined || isInRange(release, range) ? part : '';
  });
