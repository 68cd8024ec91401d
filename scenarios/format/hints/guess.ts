import { type Flow, flowText } from '../../../sim/model/plan/text/flow.ts';
import { time } from '../yaml/quantities.ts';
import type { Path, YamlSource } from '../yaml/yaml-source.ts';

/** A mapping as the user wrote it, perhaps guessing the syntax. No schema has checked it, so values may be anything. */
export type Guess = Record<string, unknown>;

export const isMapping = (value: unknown): value is Guess =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const mappingOf = (value: unknown): Guess => (isMapping(value) ? value : {});

export const itemsOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);

export const msOf = (value: unknown): number | undefined => time.safeParse(value).data;

/** Renames keys, and keeps their order. A key stays if its new name is taken, so that no value is lost. */
export function renamed(guess: Guess, nameOf: (key: string) => string | undefined): Guess {
  const taken = new Set(Object.keys(guess));
  const pairs = Object.entries(guess).map(([key, value]) => {
    const name = nameOf(key) ?? key;
    if (taken.has(name)) return [key, value] as const;
    taken.add(name);
    return [name, value] as const;
  });
  return Object.fromEntries(pairs);
}

export const withKey = (guess: Guess, old: string, name: string): Guess =>
  renamed(guess, (key) => (key === old ? name : key));

/** Removes a key, and returns its value. */
export function take(guess: Guess, key: string | undefined): unknown {
  if (key === undefined) return undefined;
  const value = guess[key];
  Reflect.deleteProperty(guess, key);
  return value;
}

export const isInside = (path: Path, outer: Path): boolean =>
  outer.every((step, index) => path[index] === step);

/** For each list, a valid item that replaces a wrong one, so that the other items keep their indices. */
export const HARMLESS = new Map<unknown, object>([
  ['timeline', { at: '0s', heal: 'all' }],
  ['does', { get: '/' }],
  ['expect', { live: true }],
]);

export function put(source: YamlSource, path: Path, value: unknown): void {
  const parent = source.at(path.slice(0, -1));
  if (typeof parent === 'object' && parent !== null) Reflect.set(parent, path.at(-1) ?? '', value);
}

/** Removes a key, or replaces an item of a list by a harmless one. */
export function leaveOut(source: YamlSource, path: Path): void {
  if (typeof path.at(-1) === 'number') put(source, path, { ...HARMLESS.get(path.at(-2)) });
  else take(mappingOf(source.at(path.slice(0, -1))), String(path.at(-1)));
}

/** The value as YAML in one line. A key without a value gets an empty text, because `flowText` takes no null. */
export const guessText = (value: unknown): string =>
  flowText(
    JSON.parse(JSON.stringify(value ?? '', (_, inner: unknown) => (inner === null ? '' : inner))) as Flow,
  );
