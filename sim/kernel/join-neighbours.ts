/**
 * Joins each item to the one before it, as for spans of time that overlap. `join` returns the item that the two become,
 * which the next item may join in turn, or undefined if they stay apart.
 */
export function joinNeighbours<T>(items: readonly T[], join: (last: T, next: T) => T | undefined): T[] {
  const joined: T[] = [];
  for (const next of items) {
    const last = joined.at(-1);
    const both = last === undefined ? undefined : join(last, next);
    if (both === undefined) joined.push(next);
    else joined[joined.length - 1] = both;
  }
  return joined;
}
