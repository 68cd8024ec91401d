/** Sorts the calls of the surveys into places, and puts the places into the order in which a campaign strikes them. */
import { type CallKind, callOf } from '../../../../sim/model/catalogues/call-faults.ts';
import type { MadeCall } from '../../../../sim/addons/java/servers/lockstep-host.ts';
import { groupBy } from '../../../../sim/kernel/groups.ts';
import { textKey } from '../../../../sim/kernel/keyed-draws.ts';

export interface ListedCall extends Omit<MadeCall, 'wall'> {
  /** The index of its survey. */
  readonly survey: number;
  readonly atMs: number;
}

/** A kind of call with one stack of ZooKeeper's methods. Each caller may handle an error in its own way. */
export interface CallPlace {
  readonly kind: CallKind;
  readonly methods: readonly string[];
}

export const keyOf = ({ kind, methods }: CallPlace): string => [kind, ...methods].join(' ');

export const placesAmong = (calls: readonly ListedCall[]): readonly CallPlace[] =>
  [...groupBy(calls, keyOf).values()].map(([{ kind, methods }]) => ({ kind, methods }));

/** One run of a sweep. */
export interface Turn {
  /** The index of the place. */
  readonly place: number;
  readonly hangs: boolean;
  /** How many earlier turns of the sweep have let this place fail, or hang. */
  readonly repetition: number;
}

/**
 * The first, the second and the third call of a series often meet other states, as when a leader accepts its learners.
 * So each method whose call fails gets at least so many turns, also if it has only one place.
 */
const MIN_FAILURES = 3;

/**
 * A sweep lets each place fail, and hang if it can. Each method that makes a call has its first turn before any has its
 * second, because the nearest handler of an error matters most. Places with a changed method on their stack come first.
 */
export function sweepOf(
  places: readonly CallPlace[],
  seed: string,
  changed: readonly string[] = [],
): readonly Turn[] {
  const chance = (...words: readonly unknown[]): number => textKey([seed, ...words].join());
  const numbered = places
    .map((place, index) => ({ ...place, index, chance: chance(keyOf(place)) }))
    .toSorted((a, b) => a.chance - b.chance);
  const isChanged = ({ methods }: CallPlace): boolean => methods.some((method) => changed.includes(method));
  const groups = groupBy(numbered, (place) => [isChanged(place), place.kind, place.methods[0]].join());
  const ranked = [...groups].flatMap(([name, group]) => {
    const turnsOf = (hangs: boolean, length: number) =>
      Array.from({ length }, (_, rank) => ({
        place: (group[rank % group.length] ?? group[0]).index,
        hangs,
        repetition: Math.floor(rank / group.length),
        order: [Number(!isChanged(group[0])), rank, chance(name, rank, hangs)] as const,
      }));
    const hanging = callOf(group[0].kind).canHang ? group.length : 0;
    return [...turnsOf(false, Math.max(group.length, MIN_FAILURES)), ...turnsOf(true, hanging)];
  });
  return ranked
    .toSorted(({ order: a }, { order: b }) => a[0] - b[0] || a[1] - b[1] || a[2] - b[2])
    .map(({ place, hangs, repetition }) => ({ place, hangs, repetition }));
}
