import { expect, it } from 'vitest';
import { check, type ClientFunction } from '../../../reports/api/index.ts';

it('`check` names the option `znodes` if the test data are refused', async () => {
  const znodes = Object.fromEntries(Array.from({ length: 100_000 }, (_, index) => [`/d/${index}`, 'x']));
  await expect(check({ alice: () => undefined }, { znodes })).rejects.toThrow(
    /^check: in `znodes`, the text is too large/,
  );
});

/** What `Math.random` gives the client in each run of a short search. */
async function drawsWith(seed: string | number): Promise<readonly number[]> {
  const draws: number[] = [];
  const alice: ClientFunction = async (zk) => {
    draws.push(Math.random());
    await zk.exists('/', false).catch(() => undefined);
  };
  await check({ alice }, { seed, runs: 3, controls: false, testsProgress: true });
  return draws;
}

it('`check` makes the same runs with the same text as its seed, and others with another text', async () => {
  const draws = await drawsWith('monday');
  expect(await drawsWith('monday')).toEqual(draws);
  expect(await drawsWith('tuesday')).not.toEqual(draws);
});

it('`check` takes a number that is written as a text for that number', async () => {
  expect(await drawsWith('17')).toEqual(await drawsWith(17));
});
