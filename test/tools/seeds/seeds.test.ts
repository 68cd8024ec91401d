import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { renewedSeed, type Row, withPhrases } from './renew.ts';
import { TABLE } from './table.ts';
import { type SeedName, TUNED } from './tuned.ts';

describe('the search for a seed', () => {
  const row: Row = {
    shows: 'a multiple of 3',
    fits: (seed) => Number(seed) % 3 === 0,
    isCheap: (seed) => Number(seed) % 2 === 0,
  };

  it.each([
    ['keeps a seed that fits, even a dear one', '9', 20, '9'],
    ['replaces another one by the first that fits and is cheap', '10', 20, '6'],
    ['finds one for a new row', undefined, 20, '6'],
    ['gives up after the last seed', '10', 5, undefined],
  ])('%s', async (_what, old, last, expected) => {
    expect(await renewedSeed(row, old, last)).toBe(expected);
  });
});

it('a document gets the new seed in its phrases, and keeps other numbers', () => {
  const text = '--seed 2, --seed 20, 2/3, 12/3, 2/30, 2/3';
  expect(withPhrases(text, ['--seed 2', '2/3'], ['--seed 7', '7/3'])).toBe(
    '--seed 7, --seed 20, 7/3, 12/3, 2/30, 7/3',
  );
});

describe('the tuned seeds (otherwise run: npm run tool -- seeds)', () => {
  const names = Object.keys(TABLE) as readonly SeedName[];

  it('are one for each row', () => {
    expect(new Set(Object.keys(TUNED))).toEqual(new Set(names));
  });

  it('stand in their documents', () => {
    const missing = names.flatMap((name) => {
      const { document } = TABLE[name];
      return (
        document
          ?.phrases(TUNED[name])
          .filter((phrase) => !readFileSync(document.path, 'utf8').includes(phrase)) ?? []
      );
    });
    expect(missing).toEqual([]);
  });

  // The tests that use the other seeds fail by themselves. These examples would only lose their point.
  it.each(['readme', 'acceptedDefect'] as const)('show what the row %s demands', async (name) => {
    expect(await TABLE[name].fits(TUNED[name])).toBe(true);
  });
});
