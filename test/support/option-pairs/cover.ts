/** Groups items into few sets, so that every pair of items is in a set or is refused. */

/** The same for `a, b` and `b, a`. */
const pairName = (a: string, b: string): string => [a, b].toSorted((x, y) => (x < y ? -1 : 1)).join(' with ');

/** `accepts` says whether the command takes these items together. */
export async function coverPairs(
  items: readonly string[],
  accepts: (set: readonly string[]) => Promise<boolean>,
): Promise<readonly (readonly string[])[]> {
  const pairs = items.flatMap((a, index) => items.slice(index + 1).map((b) => [a, b] as const));
  const covered = new Set<string>();
  const refused = new Set<string>();
  const sets: (readonly string[])[] = [];
  for (const [a, b] of pairs) {
    if (covered.has(pairName(a, b))) continue;
    if (!(await accepts([a, b]))) {
      refused.add(pairName(a, b));
      continue;
    }
    const set = [a, b];
    for (const item of items) {
      const names = set.map((member) => pairName(member, item));
      if (set.includes(item) || names.some((name) => refused.has(name))) continue;
      if (names.some((name) => !covered.has(name)) && (await accepts([...set, item]))) set.push(item);
    }
    for (const one of set) for (const other of set) covered.add(pairName(one, other));
    sets.push(set);
  }
  return sets;
}
