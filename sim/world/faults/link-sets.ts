/** Describes the links that network faults act on, without listing them: many clients have too many pairs. */
import type { Party } from '../../model/trace/party.ts';
import type { Link } from '../network/link.ts';
import type { LinkSet } from '../network/links.ts';

export type Sides = readonly [left: readonly Party[], right: readonly Party[]];

export const linksBetween = ([left, right]: Sides, oneWay = false): readonly LinkSet[] =>
  oneWay
    ? [[left, right]]
    : [
        [left, right],
        [right, left],
      ];

/** The links between members of different groups. `oneWay`: only those from the first group. */
export const linksAcross = (groups: readonly (readonly Party[])[], oneWay = false): readonly LinkSet[] =>
  groups.flatMap((from, i) =>
    oneWay && i > 0 ? [] : groups.flatMap((to, j): LinkSet[] => (i === j ? [] : [[from, to]])),
  );

/** The links to each member of the ring from servers that are not next to it. */
export const linksOffRing = (ring: readonly Party[], servers: readonly Party[]): readonly LinkSet[] =>
  ring.map((to, i) => {
    const neighbours = [ring.at(i - 1), ring[(i + 1) % ring.length]];
    return [servers.filter((from) => !neighbours.includes(from)), [to]];
  });

export const hasLinks = ([senders, receivers]: LinkSet): boolean =>
  senders.some((from) => receivers.some((to) => to !== from));

/** The links between two sides, in both directions, for comparing them with other links. */
export class Border {
  readonly #directions: readonly (readonly [senders: ReadonlySet<Party>, receivers: ReadonlySet<Party>])[];

  constructor(sides: Sides) {
    this.#directions = linksBetween(sides).map(([from, to]) => [new Set(from), new Set(to)]);
  }

  has({ from, to }: Link): boolean {
    return this.#directions.some(([senders, receivers]) => senders.has(from) && receivers.has(to));
  }

  overlaps([from, to]: LinkSet): boolean {
    return this.#directions.some(([senders, receivers]) =>
      hasLinks([from.filter((one) => senders.has(one)), to.filter((one) => receivers.has(one))]),
    );
  }

  /** Returns the links of `sets` that don't cross this border. The result has no empty sets. */
  removeFrom(sets: readonly LinkSet[]): readonly LinkSet[] {
    return this.#directions.reduce(
      (left, [senders, receivers]) =>
        left
          .flatMap(([from, to]): LinkSet[] => [
            [from.filter((one) => !senders.has(one)), to],
            [from.filter((one) => senders.has(one)), to.filter((one) => !receivers.has(one))],
          ])
          .filter(hasLinks),
      sets,
    );
  }
}
