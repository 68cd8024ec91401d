import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sid } from '../../../../../protocol/ids.ts';
import { aimsAt, callerOf } from '../../../../../scenarios/addons/java/calls/aim.ts';
import {
  type ListedCall,
  type CallPlace,
  placesAmong,
  sweepOf,
} from '../../../../../scenarios/addons/java/calls/places.ts';
import { surveysFor } from '../../../../../scenarios/addons/java/calls/surveys.ts';
import { strikeNumber } from '../../../../../scenarios/addons/java/calls/sweeps.ts';
import { isNamedBy } from '../../../../../sim/model/catalogues/call-faults.ts';

const place = (kind: CallPlace['kind'], stack: string): CallPlace => ({ kind, methods: stack.split(' ') });
const call = (atMs: number, server = 1, stack = 'A.a'): ListedCall => ({
  ...place('read', stack),
  sid: sid(server),
  survey: 0,
  atMs,
});

it.each([
  ['Leader.run', true],
  ['Acceptor.run', true],
  ['Leader$Acceptor.run', true],
  ['Leader$Acceptor$Handler.run', true],
  ['Leader$Handler.run', false],
  ['Accept.run', false],
  ['Leader.ru', false],
])('%s names Leader$Acceptor$Handler.run: %s', (name, isNamed) => {
  expect(isNamedBy('Leader$Acceptor$Handler.run', name)).toBe(isNamed);
});

it('calls of one kind with one stack are one place, whoever makes them', () => {
  const calls = [call(1), call(2, 2), call(3, 1, 'A.a B.b'), { ...call(4), kind: 'open' } as const];
  expect(placesAmong(calls)).toEqual([place('read', 'A.a'), place('read', 'A.a B.b'), place('open', 'A.a')]);
});

describe('a sweep', () => {
  const PLACES = [
    ...['B.b', 'C.c', 'D.d', 'E.e'].map((caller) => place('read', `A.a ${caller}`)),
    place('accept', 'F.f'),
  ];
  const seeds = fc.string();
  const SEEDED = { seed: 106, numRuns: 30 };

  it('lets each place fail, and hang if its call can', async () => {
    await fc.assert(
      fc.property(seeds, (seed) => {
        const struck = sweepOf(PLACES, seed).map(({ place: index, hangs }) => `${index}${hangs ? 'h' : 'f'}`);
        expect(struck.toSorted().join(' ')).toBe('0f 0h 1f 1h 2f 2h 3f 3h 4f 4f 4f');
      }),
      SEEDED,
    );
  });

  it('gives each method its first turn before any has its second', async () => {
    await fc.assert(
      fc.property(seeds, (seed) => {
        expect(sweepOf(PLACES, seed).findIndex((turn) => turn.place === 4)).toBeLessThan(3);
      }),
      SEEDED,
    );
  });

  it('begins with the places below a changed method', async () => {
    await fc.assert(
      fc.property(seeds, (seed) => {
        const first = sweepOf(PLACES, seed, ['D.d']).slice(0, 4);
        expect(first.map((turn) => turn.place)).toEqual([2, 2, 2, 2]);
      }),
      SEEDED,
    );
  });

  it('has another order with another seed', () => {
    expect(sweepOf(PLACES, 'a')).not.toEqual(sweepOf(PLACES, 'b'));
  });
});

it.each([0, 15, 50, 100])(
  'with a share of %i %%, so many of 100 runs strike, each with the next number',
  (share) => {
    const numbers = Array.from({ length: 100 }, (_, index) => strikeNumber(index, share) ?? []).flat();
    expect(numbers).toEqual(Array.from({ length: share }, (_, number) => number));
  },
);

describe('a fault', () => {
  it('names the caller that tells its place from the others, and none if it has no rival', () => {
    const all = [place('read', 'A.a B.b C.c'), place('read', 'A.a B.b D.d'), place('open', 'A.a B.b')];
    expect(all.map((one) => callerOf(one, all))).toEqual(['C.c', 'D.d', undefined]);
  });

  it('is due in the pause before a series of calls of its server, and counts within the series', () => {
    const aims = aimsAt([call(100), call(101), call(102, 2), call(301)]);
    expect(aims.map(({ atMs, count }) => [atMs, count])).toEqual([
      [0, 1],
      [0, 2],
      [0, 1],
      [201, 1],
    ]);
  });
});

it('only a release with reconfiguration has a survey of it', () => {
  const hasIt = (release: string) =>
    surveysFor([release]).some(({ name }) => name.includes('reconfiguration'));
  expect(['3.4.13', '3.9.6'].map(hasIt)).toEqual([false, true]);
});
