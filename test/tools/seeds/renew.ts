/** One row of the table of tuned seeds. */
export interface Row {
  /** What the seed must show, in words. */
  readonly shows: string;
  /** The same as a check. */
  readonly fits: (seed: string) => boolean | Promise<boolean>;
  /** Whether tests with this seed are quick. A new seed must be cheap, but an old one that fits stays anyway. */
  readonly isCheap?: (seed: string) => boolean | Promise<boolean>;
  /** The document that shows the seed, and the phrases in which it does. */
  readonly document?: { readonly path: string; readonly phrases: (seed: string) => readonly string[] };
  readonly needsRealServers?: true;
}

/** Returns the old seed if it fits, or else the first one from 1 to `last` that fits and is cheap. */
export async function renewedSeed(
  { fits, isCheap = () => true }: Row,
  old: string | undefined,
  last: number,
): Promise<string | undefined> {
  if (old !== undefined && (await fits(old))) return old;
  for (let number = 1; number <= last; number++) {
    const seed = String(number);
    if (seed !== old && (await fits(seed)) && (await isCheap(seed))) return seed;
  }
  return undefined;
}

/** Replaces each old phrase by the new one at its index. The phrase `1/3` is not found in `21/30`. */
export function withPhrases(text: string, old: readonly string[], renewed: readonly string[]): string {
  const escaped = old.map((phrase) => RegExp.escape(phrase));
  const pattern = new RegExp(`(?<!\\d)(?:${escaped.join('|')})(?!\\d)`, 'g');
  return text.replaceAll(pattern, (phrase) => renewed[old.indexOf(phrase)] ?? phrase);
}
