import { describe, expect, it } from 'vitest';
import { Border, linksBetween } from '../../../../sim/world/faults/link-sets.ts';
import type { Link } from '../../../../sim/world/network/link.ts';
import type { LinkSet } from '../../../../sim/world/network/links.ts';
import { NetworkWorld } from '../../../support/sim/worlds.ts';

/** Starts an effect that only logs where it begins and ends. */
function logged(existing: readonly (readonly [number, number])[], sets: readonly LinkSet[]) {
  const { links } = new NetworkWorld(4).network;
  for (const [from, to] of existing) links.get(from, to);
  const log: string[] = [];
  const effect = links.affect(sets, ({ from, to }: Link) => {
    log.push(`+${from}${to}`);
    return () => void log.push(`-${from}${to}`);
  });
  return { links, effect, log };
}

describe('an effect on a set of links', () => {
  it('creates no link, but reaches those that are created while it lasts', () => {
    const { links, effect, log } = logged(
      [[1, 3]],
      [
        [
          [1, 2],
          [3, 4],
        ],
      ],
    );
    expect(log).toEqual(['+13']);
    links.get(4, 2);
    links.get(1, 2);
    effect.end();
    links.get(1, 4);
    expect(log).toEqual(['+13', '+24', '-13', '-24']);
  });

  it('ends in the order of its senders and receivers, whenever the links were created', () => {
    const { links, effect, log } = logged([[1, 3]], [[[4, 2, 1], [3]]]);
    links.get(2, 3);
    links.get(4, 3);
    effect.end();
    expect(log.slice(3)).toEqual(['-43', '-23', '-13']);
  });

  it('stays away from a new link after it was ended on such links', () => {
    const { links, effect, log } = logged([[1, 2]], [[[1], [2, 3, 4]]]);
    effect.endOn(({ to }) => to !== 4);
    links.get(1, 3);
    links.get(1, 4);
    effect.end();
    expect(log).toEqual(['+12', '-12', '+14', '-14']);
  });
});

it('removing a border from a set of links leaves exactly the links that do not cross it', () => {
  const left = new Border([[1], [2, 3]]).removeFrom(
    linksBetween([
      [1, 2],
      [2, 3],
    ]),
  );
  const pairs = left.flatMap(([senders, receivers]) =>
    senders.flatMap((from) => receivers.filter((to) => to !== from).map((to) => `${from}${to}`)),
  );
  expect(pairs).toEqual(['23', '32']);
});
