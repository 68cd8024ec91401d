/**
 * Every command applies or refuses each pair of its options and scenario keys. catalogue.ts says where the slow ones
 * run.
 */
import { describe, expect, it } from 'vitest';
import { scenarioSchema } from '../../../scenarios/format/scenario.ts';
import { COMMAND_GROUPS } from '../../../reports/cli/commands.ts';
import { ALL_SAMPLES, QUICK_SAMPLES } from '../../support/option-pairs/catalogue.ts';
import { faultsOf } from '../../support/option-pairs/check-pairs.ts';
import { coverPairs } from '../../support/option-pairs/cover.ts';
import { BUNDLES, linesOfKey } from '../../support/option-pairs/scenario-keys.ts';
import { optionNamesOf, uncoveredPairs } from '../../support/option-pairs/uncovered.ts';
import { isExcused, UNPAIRED } from '../../support/option-pairs/unpaired.ts';

const COMMANDS = COMMAND_GROUPS.flatMap(({ commands }) => commands);
const samplesOf = (name: string) => ALL_SAMPLES.filter(({ command }) => command === name);

describe('the catalogue of effects', () => {
  it.each(COMMANDS)('says what each option of $name changes (otherwise add it to a sample)', (command) => {
    const listed = samplesOf(command.name).flatMap(({ effects }) => Object.keys(effects));
    const unpaired = UNPAIRED.flatMap(({ commands, options }) =>
      commands.includes(command.name) ? options : [],
    );
    const options = optionNamesOf(command);
    expect(options.filter((option) => ![...listed, ...unpaired].includes(option))).toEqual([]);
    expect(listed.filter((option) => !options.includes(option))).toEqual([]);
  });

  it.each(COMMANDS)('has a sample for each pair of $name, or gives a reason in UNPAIRED', (command) => {
    const pairs = uncoveredPairs(command, samplesOf(command.name));
    const excuses = UNPAIRED.filter(({ commands }) => commands.includes(command.name));
    expect(pairs.filter((pair) => !excuses.some((one) => isExcused(pair, one)))).toEqual([]);
    expect(excuses.filter((one) => !pairs.some((pair) => isExcused(pair, one)))).toEqual([]);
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
