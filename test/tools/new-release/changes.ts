/** Compares what two releases have under the same names. Every section of the report is such a comparison. */

export type Entry = readonly [name: string, value: string];

export interface Change {
  readonly name: string;
  readonly kind: 'new' | 'removed' | 'changed';
  /** The different values under that name in each release, sorted. */
  readonly before: readonly string[];
  readonly after: readonly string[];
}

export const sortedSet = (texts: Iterable<string>): string[] => [...new Set(texts)].sort();

/** The names whose sets of values differ, in alphabetical order. */
export function changesBetween(older: readonly Entry[], newer: readonly Entry[]): Change[] {
  const sides = [older, newer].map((entries) => Map.groupBy(entries, ([name]) => name));
  return sortedSet([...older, ...newer].map(([name]) => name)).flatMap((name) => {
    const [before = [], after = []] = sides.map((side) =>
      sortedSet((side.get(name) ?? []).map(([, value]) => value)),
    );
    if (before.length === after.length && before.every((value, at) => value === after[at])) return [];
    return [
      { name, before, after, kind: before.length === 0 ? 'new' : after.length === 0 ? 'removed' : 'changed' },
    ];
  });
}
