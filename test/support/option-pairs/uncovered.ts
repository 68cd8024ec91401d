/** Finds the pairs of a command's options that none of its samples tests. It runs no command. */
import { Command, type Option } from 'commander';
import type { CommandDefinition } from '../../../reports/cli/addon.ts';
import { pairName, pairsOf } from './cover.ts';
import { alwaysGiven, type CommandSample, needsPair, takesKeys } from './sample.ts';

/** Stands for all scenario keys in a pair. */
export const KEYS = 'the scenario keys';

/** Commander records the declared conflicts of an option here, and refuses them itself. */
type WithConflicts = Option & { readonly conflictsWith: readonly string[] };

const optionsOf = ({ name, addOptions }: CommandDefinition) =>
  addOptions(new Command(name)).options as readonly WithConflicts[];

export const optionNamesOf = (command: CommandDefinition): readonly string[] =>
  optionsOf(command).flatMap(({ long }) => long ?? []);

const conflictsOf = (options: readonly WithConflicts[]): readonly string[] =>
  options.flatMap(({ long = '', conflictsWith }) =>
    options
      .filter((other) => conflictsWith.includes(other.attributeName()))
      .map((other) => pairName(long, other.long ?? '')),
  );

function pairsIn(sample: CommandSample): readonly string[] {
  const { effects, refuses = [], mode, argument } = sample;
  const keys = takesKeys(sample) ? [KEYS] : [];
  const tested = pairsOf([...Object.keys(effects), ...keys]).filter(([a, b]) => needsPair(sample, a, b));
  // What a mode refuses is also refused with the options that need the mode, and with the keys if there's no mode.
  const always = mode === undefined ? [] : alwaysGiven(sample);
  const dependent = Object.keys(effects).filter((one) =>
    effects[one]?.needs?.some((need) => always.includes(need)),
  );
  // Without an argument, the scenario is the value of the mode's option.
  const refusers = [...always, ...dependent, ...(mode === undefined || argument === undefined ? keys : [])];
  const refused = refuses.map((item) => (item.startsWith('--') ? item.replace(/ .*/, '') : KEYS));
  return [
    ...tested.map(([a, b]) => pairName(a, b)),
    ...refused.flatMap((item) => refusers.map((refuser) => pairName(item, refuser))),
  ];
}

/** `samples` must all belong to the given command. */
export function uncoveredPairs(
  command: CommandDefinition,
  samples: readonly CommandSample[],
): readonly (readonly [string, string])[] {
  const covered = new Set([...conflictsOf(optionsOf(command)), ...samples.flatMap(pairsIn)]);
  const takesScenario = samples.some((sample) => takesKeys({ ...sample, skipsKeys: undefined }));
  const items = [...optionNamesOf(command), ...(takesScenario ? [KEYS] : [])];
  return pairsOf(items).filter(([a, b]) => !covered.has(pairName(a, b)));
}
