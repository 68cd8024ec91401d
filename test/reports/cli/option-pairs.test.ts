/** Every command applies or refuses each pair of its options and scenario keys. The slow ones are in test/addons. */
import { describe, expect, it } from 'vitest';
import { scenarioSchema } from '../../../scenarios/format/scenario.ts';
import { COMMANDS, faultsOf, optionsOf } from '../../support/option-pairs/check-pairs.ts';
import { coverPairs } from '../../support/option-pairs/cover.ts';
import { QUICK_SAMPLES, SLOW_SAMPLES, UNPAIRED } from '../../support/option-pairs/effects.ts';
import { BUNDLES, linesOfKey } from '../../support/option-pairs/scenario-keys.ts';

describe('the catalogue of effects', () => {
  it.each(COMMANDS)('says what each option of $name changes (otherwise add it to effects.ts)', ({ name }) => {
    const samples = [...QUICK_SAMPLES, ...SLOW_SAMPLES].filter(({ command }) => command === name);
    const listed = [...samples.flatMap(({ effects }) => Object.keys(effects)), ...(UNPAIRED[name] ?? [])];
    expect(new Set(listed)).toEqual(new Set(optionsOf(name)));
  });

  it('has a sample of each top-level scenario key (otherwise add it to scenario-keys.ts)', () => {
    const sampled = Object.values(BUNDLES).flatMap((keys) => Object.keys(keys));
    expect(new Set(sampled)).toEqual(new Set(Object.keys(scenarioSchema.shape)));
  });
});

it('each top-level key changes the plan of a scenario that has all other keys too', () => {
  const keys = Object.fromEntries(Object.values(BUNDLES).flatMap((bundle) => Object.entries(bundle)));
  expect(Object.keys(keys).filter((key) => linesOfKey(key, keys).length === 0)).toEqual([]);
});

it('the sets of options contain every pair that a command accepts, and no other', async () => {
  const accepts = (set: readonly string[]) => Promise.resolve(!(set.includes('a') && set.includes('c')));
  expect(await coverPairs(['a', 'b', 'c', 'd'], accepts)).toEqual([
    ['a', 'b', 'd'],
    ['b', 'c', 'd'],
  ]);
});

it.each(QUICK_SAMPLES)(
  '$command refuses each pair of options and scenario keys, or applies both',
  async (sample) => {
    expect(await faultsOf(sample)).toEqual([]);
  },
);
