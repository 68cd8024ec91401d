/** How the test of option pairs describes a command: a sample of each option, and what that option changes. */
import type { EndedInFolder, Printed } from '../reports/real-command-line.ts';
import type { Keys } from './scenario-keys.ts';

type Texts = Readonly<Record<string, string>>;

/** What a command needs that only exists while the test runs, such as a queue or the journal of an earlier campaign. */
export interface Surroundings {
  /** Each `{NAME}` in the command's words is replaced with its value. */
  readonly values?: Texts;
  readonly disk?: Texts;
  readonly env?: Texts;
}

export interface Ended extends EndedInFolder {
  readonly values: Texts;
  /** What the sample's `visit` got from the running command. */
  readonly visited: string;
}

/** One part of what a command produces, such as its standard output. */
export type Output<Value = unknown> = (ended: Ended) => Value;

/** What an option changes, with a value that shows it. By default, it changes the sample's `answer`. */
export interface Effect {
  readonly value?: string;
  /**
   * Evidence of the option, which the plain command must lack. That's cheaper than `changes`, which needs a second run.
   */
  readonly shows?: Output<boolean>;
  /** The output that's different without the option. */
  readonly changes?: Output;
  /** For an option that only changes how the work is done: the output that's the same without it. */
  readonly keeps?: Output;
  /** Every command of the sample has this option, because it switches to another mode, as `--real` does. */
  readonly always?: true;
  /** The options without which it's refused. */
  readonly needs?: readonly string[];
  /** The options without which it's accepted, but has nothing to act on. */
  readonly with?: readonly string[];
  /** The options that include or hide this one's effect, so that it only shows without them. */
  readonly partOf?: readonly string[];
  /** The items that it's refused with, but only after the command has started its work. */
  readonly clashes?: readonly string[];
  /** The option to compare it with, if the sample's `further` would add it back. */
  readonly instead?: string;
  /** The keys that the scenario needs for the effect to show. */
  readonly on?: Keys;
  /** The last words that the command needs for the effect to show, such as an argument for the hunted program. */
  readonly lastWords?: string;
  /** The scenario keys that it replaces, as the manual says. */
  readonly overrides?: readonly string[];
  /** The further keys that it replaces in a failure file. */
  readonly overridesIfGenerated?: readonly string[];
  /** The command then takes no argument. */
  readonly replacesArgument?: true;
}

export type Effects = Readonly<Record<string, Effect>>;

export interface CommandSample {
  readonly command: string;
  /** Tells the samples of one command apart in test titles, such as "with --real". */
  readonly mode?: string;
  /** The argument. If it or an option's value ends in `s.yaml`, the options are also paired with the scenario keys. */
  readonly argument?: string;
  /** Further words for a set of items, such as the report that `plans` reads, or a default that saves time. */
  readonly further?: (items: readonly string[]) => string;
  /** The scenario only has the usual keys and `keys`, and no bundles. */
  readonly skipsKeys?: true | undefined;
  /** The keys that all its scenarios need. They replace those of the bundles. */
  readonly keys?: Keys;
  /** The keys that don't show in its plans, for a reason that the sample gives. */
  readonly unseenKeys?: readonly string[];
  readonly disk?: Texts;
  readonly setUp?: () => Promise<Surroundings>;
  /** For a command that runs until Ctrl-C: the test interrupts it once it has printed this. */
  readonly readyWhen?: RegExp;
  /** Talks to the command between `readyWhen` and the interrupt. */
  readonly visit?: (printed: Readonly<Printed>) => Promise<string>;
  /** The texts of the plans that the command used. Without it, `answer` must change with each bundle of keys. */
  readonly plans?: Output<string>;
  readonly answer?: Output;
  /** The command only validates scenarios, so a key takes effect if a mistake in it is reported. */
  readonly onlyValidates?: true;
  /** The bundles of keys, and the options with their values, that this sample's command always refuses. */
  readonly refuses?: readonly string[];
  /** Only pairs with one of these options are needed, because another sample of the command covers the rest. */
  readonly onlyPairsOf?: readonly string[];
  readonly effects: Effects;
}

export const takesKeys = ({ argument, effects, skipsKeys }: CommandSample): boolean =>
  skipsKeys !== true &&
  [argument, ...Object.values(effects).map(({ value }) => value)].some((words) => words?.endsWith('s.yaml'));

export const needsPair = ({ onlyPairsOf }: CommandSample, a: string, b: string): boolean =>
  onlyPairsOf?.some((option) => option === a || option === b) ?? true;

export const alwaysGiven = ({ effects }: CommandSample): readonly string[] =>
  Object.keys(effects).filter((option) => effects[option]?.always);

export const titled = (samples: readonly CommandSample[]) =>
  samples.map((sample) => [[sample.command, sample.mode ?? []].flat().join(' '), sample] as const);
