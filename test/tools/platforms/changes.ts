/** Draws changes of a Compose file and of a manifest. Many of them only spell the same thing in another way. */
import { stringify } from 'yaml';
import { randomFor, type RandomSource } from '../../../scenarios/fuzz/generator/random-source.ts';
import { COMPOSE_SLOTS, composeWith } from './compose-slots.ts';
import { MANIFEST_SLOTS, manifestWith } from './manifest-slots.ts';

export type Platform = 'compose' | 'kubernetes';

/** Each slot is a path with the values that it can have. The first one is that of the plain file. */
export type Slots = Readonly<Record<string, readonly unknown[]>>;

/** The value of each slot. */
export type Filling = ReadonlyMap<string, unknown>;

export interface DrawnChange {
  readonly old: string;
  readonly next: string;
  /** What differs, for the reader of a recording. */
  readonly edits: readonly string[];
}

const fillingOf = (slots: Slots, random: RandomSource): Filling =>
  new Map(
    Object.entries(slots).map(([path, values]) => [
      path,
      random.oneOf([0, 0, 1]) === 0 ? values[0] : random.oneOf(values),
    ]),
  );

/** One or two slots get another value. */
function edited(filling: Filling, slots: Slots, random: RandomSource): Filling {
  const paths = Array.from({ length: random.oneOf([1, 1, 2]) }, () => random.oneOf(Object.keys(slots)));
  const otherValue = (path: string): unknown =>
    random.oneOf((slots[path] ?? []).filter((value) => value !== filling.get(path)));
  return new Map([...filling, ...paths.map((path) => [path, otherValue(path)] as const)]);
}

const textOf = (documents: readonly unknown[]): string =>
  documents.map((one) => stringify(one, { aliasDuplicateObjects: false, lineWidth: 0 })).join('---\n');

export const plainManifest = (): string =>
  textOf(manifestWith(new Map(Object.entries(MANIFEST_SLOTS).map(([path, [first]]) => [path, first]))));

export function drawChange(platform: Platform, seed: string, index: number): DrawnChange {
  const random = randomFor(`${platform} ${seed}`, index);
  const slots = platform === 'compose' ? COMPOSE_SLOTS : MANIFEST_SLOTS;
  const old = fillingOf(slots, random);
  const next = edited(old, slots, random);
  const edits = [...old]
    .filter(([path, value]) => value !== next.get(path))
    .map(([path, value]) => `${path}: ${JSON.stringify(value)} to ${JSON.stringify(next.get(path))}`);
  if (platform === 'kubernetes')
    return { old: textOf(manifestWith(old)), next: textOf(manifestWith(next)), edits };
  const ids = random.oneOf([[1, 2, 3], [1, 2, 3], [2], [1, 3]]);
  return {
    old: textOf([composeWith(() => old)]),
    next: textOf([composeWith((id) => (ids.includes(id) ? next : old))]),
    edits,
  };
}
