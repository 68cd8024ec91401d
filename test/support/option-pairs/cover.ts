/** Groups items into few sets, so that every pair of items is in a set or is refused. */

/** The same for `a, b` and `b, a`. */
export const pairName = (a: string, b: string): string =>
  [a, b].toSorted((x, y) => (x < y ? -1 : 1)).join(' with ');

export const pairsOf = (items: readonly string[]): readonly (readonly [string, string])[] =>
  items.flatMap((a, index) => items.slice(index + 1).map((b) => [a, b] as const));

type Accepts = (set: readonly string[]) => Promise<boolean>;

/** `accepts` says whether the command takes these items together. Pairs that aren't needed may be left out. */
export async function coverPairs(
  items: readonly string[],
  accepts: Accepts,
  isNeeded: (a: string, b: string) => boolean = () => true,
): Promise<readonly (readonly string[])[]> {
  const pairs = pairsOf(items).filter(([a, b]) => isNeeded(a, b));
  const open = new Set(pairs.map(([a, b]) => pairName(a, b)));
  const refused = new Set<string>();
  const sets: (readonly string[])[] = [];
  for (const [a, b] of pairs) {
    if (!open.has(pairName(a, b))) continue;
    if (!(await accepts([a, b]))) {
      refused.add(pairName(a, b));
      continue;
    }
    const wanted = [a, b];
    for (const item of items.filter((one) => one !== a && one !== b)) {
      const names = wanted.map((member) => pairName(member, item));
      if (names.some((name) => open.has(name)) && !names.some((name) => refused.has(name))) wanted.push(item);
    }
    const set = await withAccepted([a, b], wanted.slice(2), accepts);
    for (const [one, other] of pairsOf(set)) open.delete(pairName(one, other));
    sets.push(set);
  }
  return sets;
}

/** Adds as many candidates as are accepted. Each question costs a command, so it asks about whole halves. */
async function withAccepted(
  set: readonly string[],
  candidates: readonly string[],
  accepts: Accepts,
): Promise<readonly string[]> {
  if (candidates.length === 0 || (await accepts([...set, ...candidates]))) return [...set, ...candidates];
  if (candidates.length === 1) return set;
  const half = Math.ceil(candidates.length / 2);
  const first = await withAccepted(set, candidates.slice(0, half), accepts);
  return withAccepted(first, candidates.slice(half), accepts);
}
