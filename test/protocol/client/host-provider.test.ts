import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { StaticHostProvider } from '../../../protocol/client/host-provider.ts';
import { Random } from '../../../sim/kernel/random.ts';
import { LARGEST_DRAWS } from '../../support/protocol/client-driver.ts';

const orderBy = (seed: string, servers: readonly string[]): string[] => {
  const provider = new StaticHostProvider(servers, new Random(seed).stream('client/alice'));
  return servers.map(() => provider.next().address);
};

describe('StaticHostProvider', () => {
  it('returns the servers in turn, with a pause before each new round', () => {
    const provider = new StaticHostProvider(['a', 'b', 'c'], LARGEST_DRAWS);
    const attempts = Array.from({ length: 7 }, () => provider.next());
    expect(attempts.map(({ address }) => address)).toEqual(['a', 'b', 'c', 'a', 'b', 'c', 'a']);
    expect(attempts.map(({ spinDelayMs }) => spinDelayMs)).toEqual([0, 0, 0, 1000, 0, 0, 1000]);
  });

  it('starts a new round at the server that accepted the client', () => {
    const provider = new StaticHostProvider(['a', 'b', 'c'], LARGEST_DRAWS);
    provider.next();
    provider.next();
    provider.onConnected();
    const attempts = Array.from({ length: 3 }, () => provider.next());
    expect(attempts).toEqual([
      { address: 'c', spinDelayMs: 0 },
      { address: 'a', spinDelayMs: 0 },
      { address: 'b', spinDelayMs: 1000 },
    ]);
  });

  it('adds a pause before every attempt except the first if there is only one server', () => {
    const provider = new StaticHostProvider(['a'], LARGEST_DRAWS);
    expect([provider.next(), provider.next(), provider.next()].map((next) => next.spinDelayMs)).toEqual([
      0, 1000, 1000,
    ]);
  });

  it('returns each server once per round, in an order that depends only on the seed', async () => {
    await fc.assert(
      fc.property(
        fc.string(),
        fc.uniqueArray(fc.string(), { minLength: 1, maxLength: 9 }),
        (seed, servers) => {
          const order = orderBy(seed, servers);
          expect(new Set(order)).toEqual(new Set(servers));
          expect(orderBy(seed, servers)).toEqual(order);
        },
      ),
    );
  });

  it('may return any server first', () => {
    const servers = ['a', 'b', 'c', 'd', 'e'];
    const first = Array.from({ length: 200 }, (_, seed) => orderBy(String(seed), servers)[0]);
    expect(new Set(first)).toEqual(new Set(servers));
  });
});
