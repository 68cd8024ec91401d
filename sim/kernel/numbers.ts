/** `12,345`. `toLocaleString` is not used, because it depends on the machine. */
export function grouped(value: number): string {
  return String(value).replace(/(?<!\.\d*)\B(?=(\d{3})+(?!\d))/g, ',');
}

/** `1 txn`, `12,345 txns`. */
export const counted = (count: number, noun: string, plural = `${noun}s`): string =>
  `${grouped(count)} ${count === 1 ? noun : plural}`;

/** A length of time: `0.04 s`, `2.4 s`, `3,600 s`. */
export function duration(ms: number): string {
  if (ms >= 1_000_000) return `${grouped(Math.round(ms / 1000))} s`;
  return `${(ms / 1000).toFixed(ms < 100 ? 2 : 1)} s`;
}

/** How long one operation took: `0.8 ms`, `250 ms`, `1.5 s`. */
export function latencyText(ms: number): string {
  return ms >= 1000 ? duration(ms) : `${ms.toFixed(ms < 9.95 ? 1 : 0)} ms`;
}

/** How much data a server has: `1.2 MB`, `277 MB`, `5.5 GB`. */
export function dataSize(bytes: number): string {
  if (bytes >= 999.5e6) return `${(bytes / 1e9).toFixed(1)} GB`;
  return `${(bytes / 1e6).toFixed(bytes < 9.95e6 ? 1 : 0)} MB`;
}

/** `a, b and 3 more`. */
export function cutList(texts: readonly string[], count: number): string {
  const more = texts.length - count;
  return listed(more > 1 ? [...texts.slice(0, count), `${grouped(more)} more`] : texts);
}

/** `a, b and c`. */
export function listed(words: readonly string[]): string {
  const last = words.at(-1);
  if (last === undefined) return 'none';
  return words.length === 1 ? last : `${words.slice(0, -1).join(', ')} and ${last}`;
}

/** Cuts a long text to `length` and adds `…`. It never cuts a surrogate pair in two. */
export const shortened = (text: string, length: number): string =>
  text.length > length ? `${text.slice(0, length).replace(/\p{Cs}$/u, '')}…` : text;

/** The sum of the numbers, or of a number that each item has. */
export function sum(numbers: Iterable<number>): number;
export function sum<Item>(items: Iterable<Item>, valueOf: (item: Item) => number): number;
export function sum<Item>(items: Iterable<Item>, valueOf: (item: Item) => number = Number): number {
  let total = 0;
  for (const item of items) total += valueOf(item);
  return total;
}
