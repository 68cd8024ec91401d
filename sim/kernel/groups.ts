/** Returns a function that finds items by key. It indexes each list at its first use, so lists must not change. */
export function finderBy<T, K>(
  keysOf: (item: T) => readonly K[],
): (items: readonly T[], key: K) => readonly T[] {
  const indexes = new WeakMap<readonly T[], Map<K, T[]>>();
  const indexOf = (items: readonly T[]): Map<K, T[]> => {
    const index = new Map<K, T[]>();
    for (const item of items) for (const key of keysOf(item)) index.getOrInsert(key, []).push(item);
    return index;
  };
  return (items, wanted) => indexes.getOrInsertComputed(items, indexOf).get(wanted) ?? [];
}

/** `Map.groupBy`, with a type that says that no group is empty. */
export const groupBy = <T, K>(items: readonly T[], keyOf: (item: T) => K): Map<K, [T, ...T[]]> =>
  Map.groupBy(items, (item) => keyOf(item)) as Map<K, [T, ...T[]]>;

/** Up to this length, searching a list is faster than finding its index. */
const SHORT_LIST = 32;
const sets = new WeakMap<readonly unknown[], ReadonlySet<unknown>>();

/**
 * `list.includes(item)` in constant time, for lists that may have an entry for each client. It indexes a long list at
 * its first use, so the list must not change.
 */
export const isIn = <T>(list: readonly T[], item: T): boolean =>
  list.length <= SHORT_LIST ? list.includes(item) : sets.getOrInsertComputed(list, newSet).has(item);

const newSet = (list: readonly unknown[]): ReadonlySet<unknown> => new Set(list);
