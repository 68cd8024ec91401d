/**
 * Finds the options and scenario keys that a command ignores. It runs the real command with sets that together contain
 * every pair, and then leaves out one option at a time to see that option's effect.
 */
import { Command } from 'commander';
import { defined } from '../../../protocol/assert.ts';
import { COMMAND_GROUPS } from '../../../reports/cli/commands.ts';
import { ExitStatus } from '../../../reports/cli/exit-status.ts';
import {
  commandInFolder,
  type EndedInFolder,
  type Printed,
  type Replacements,
} from '../reports/real-command-line.ts';
import { coverPairs } from './cover.ts';
import { BUNDLES, type Keys, linesOfKey, NAMED_FILES, scenarioText } from './scenario-keys.ts';

/** One part of what a command produces, such as its standard output. */
export type Output = (ended: EndedInFolder) => unknown;

/** What an option changes, with a sample that shows it. */
export interface Effect {
  readonly value?: string;
  /** The output that's different without the option. */
  readonly changes?: Output;
  /** For an option that only changes how the work is done: the output that's the same without it. */
  readonly keeps?: Output;
  /** The options without which it's refused. */
  readonly needs?: readonly string[];
  /** The options without which it's accepted, but has nothing to act on. */
  readonly with?: readonly string[];
  /** The options that include or hide this one's effect, so that it only shows without them. */
  readonly partOf?: readonly string[];
  /** The option to compare it with, if the sample's `further` would add it back. */
  readonly instead?: string;
  /** The keys that the scenario needs for the effect to show. */
  readonly on?: Keys;
  /** The scenario keys that it replaces, as the manual says. */
  readonly overrides?: readonly string[];
  /** The further keys that it replaces in a failure file. */
  readonly overridesIfGenerated?: readonly string[];
  /** The command then takes no argument. */
  readonly replacesArgument?: true;
}

/** An option that this test can't run, such as `--real`. `without` is an option that it must be refused without. */
export interface Untested {
  readonly because: string;
  readonly without?: string;
  readonly value?: string;
}

export interface CommandSample {
  readonly command: string;
  /** The argument. With `s.yaml`, the options are also paired with the scenario keys. */
  readonly argument?: string;
  /** Further words for a set of items, such as the report that `plans` reads, or a default that saves time. */
  readonly further?: (items: readonly string[]) => string;
  /** The keys that all its scenarios need. They replace those of the bundles. */
  readonly keys?: Keys;
  /** The keys that don't show in its plans, for a reason that the sample gives. */
  readonly unseenKeys?: readonly string[];
  /** The test then interrupts the command as soon as it has printed something. */
  readonly runsUntilInterrupted?: true;
  readonly disk?: Readonly<Record<string, string>>;
  /** The texts of the plans that the command used. Without it, `answer` must change with each bundle of keys. */
  readonly plans?: (ended: EndedInFolder) => string;
  readonly answer?: Output;
  /** The options and bundles of keys that this sample's command always refuses. */
  readonly refuses?: readonly string[];
  readonly effects: Readonly<Record<string, Effect | Untested>>;
}

export const COMMANDS = COMMAND_GROUPS.flatMap(({ commands }) => commands);

export function optionsOf(name: string): readonly string[] {
  const { addOptions } = defined(
    COMMANDS.find((command) => command.name === name),
    name,
  );
  return addOptions(new Command(name)).options.flatMap(({ long }) => long ?? []);
}

/** The faults of a command, such as "--verbose is ignored in: --json --verbose". */
export async function faultsOf(sample: CommandSample): Promise<readonly string[]> {
  const command = new SampledCommand(sample);
  const sets = await coverPairs(command.items, (set) => command.accepts(set));
  const faults = await command.faultsAlone();
  for (const set of sets) for (const item of set) faults.push(...(await command.faultsOf(item, set)));
  return [...new Set(faults)];
}

class SampledCommand {
  /** The options that can run here, and the bundles of keys if the command takes a scenario. */
  readonly items: readonly string[];
  readonly #sample: CommandSample;
  readonly #results = new Map<string, EndedInFolder>();

  constructor(sample: CommandSample) {
    this.#sample = sample;
    const options = Object.keys(sample.effects).filter((option) => this.#effectOf(option) !== undefined);
    const bundles = sample.argument === 's.yaml' ? Object.keys(BUNDLES) : [];
    this.items = [...options, ...bundles].filter((item) => sample.refuses?.includes(item) !== true);
  }

  /** A command checks its input first, so an early interrupt tells quickly whether it refuses. */
  async accepts(set: readonly string[]): Promise<boolean> {
    return (await this.#run(set, {}, AbortSignal.abort())).status !== ExitStatus.USAGE;
  }

  /** A sample that's refused by itself would make all of its pairs pass. */
  async faultsAlone(): Promise<string[]> {
    const faults: string[] = [];
    for (const item of this.items) {
      const { status, stderr } = await this.#run([item], {}, AbortSignal.abort());
      if (status === ExitStatus.USAGE) faults.push(`the sample of ${item} is refused: ${stderr}`);
    }
    for (const item of this.#sample.refuses ?? [])
      if ((await this.#run([item])).status !== ExitStatus.USAGE) faults.push(`${item} isn't refused`);
    for (const [option, effect] of Object.entries(this.#sample.effects)) {
      const partner = 'because' in effect ? effect.without : effect.needs?.[0];
      if (partner === undefined) continue;
      const { status } = await this.#execute(
        [option, effect.value ?? '', this.#sample.further?.([option]) ?? ''],
        {},
        true,
        AbortSignal.abort(),
      );
      if (status !== ExitStatus.USAGE) faults.push(`${option} is accepted without ${partner}`);
    }
    return faults;
  }

  async faultsOf(item: string, given: readonly string[]): Promise<readonly string[]> {
    const set = given.filter((one) => this.#effectOf(item)?.partOf?.includes(one) !== true);
    // Leaving out an option that another one brings along would change nothing, so that other one goes too.
    const others = [...set, ...this.#partnersOf(item)].filter(
      (one) => one !== item && !this.#partnersOf(one).includes(item),
    );
    const { changes = this.#sample.answer, keeps, on, instead = [] } = this.#effectOf(item) ?? {};
    const all = await this.#run(set, on);
    if (all.status > ExitStatus.NOT_REPRODUCED || all.status === ExitStatus.USAGE)
      return [`status ${all.status} for ${set.join(' ')}: ${all.stderr}`];
    if (item in BUNDLES && this.#sample.plans !== undefined) return this.#ignoredKeys(item, set, all);
    const output = defined(keeps ?? changes, `the output that ${item} changes`);
    const isSame =
      JSON.stringify(output(all)) === JSON.stringify(output(await this.#run(others.concat(instead), on)));
    if (isSame === (keeps !== undefined)) return [];
    return [`${item} ${isSame ? 'is ignored' : 'changes the result'} in: ${set.join(' ')}`];
  }

  #ignoredKeys(bundle: string, set: readonly string[], ended: EndedInFolder): readonly string[] {
    const keys = this.#keysOf(set);
    const plans = this.#sample.plans?.(ended) ?? '';
    const overridden = set.flatMap((one) => {
      const { overrides = [], overridesIfGenerated = [] } = this.#effectOf(one) ?? {};
      return 'generated' in keys ? [...overrides, ...overridesIfGenerated] : overrides;
    });
    // Saying that a key wasn't tested counts as handling it.
    const isHandled = (key: string): boolean =>
      linesOfKey(key, keys).some((line) => plans.includes(line.trim().replace(/^description: /, ''))) ||
      ended.stderr.includes(`\`${key}\``);
    return Object.keys(defined(BUNDLES[bundle], bundle))
      .filter((key) => keys[key] === BUNDLES[bundle]?.[key] && !overridden.includes(key))
      .filter((key) => this.#sample.unseenKeys?.includes(key) !== true && !isHandled(key))
      .map((key) => `the key ${key} is ignored in: ${set.join(' ')}`);
  }

  #effectOf(item: string): Effect | undefined {
    const effect = this.#sample.effects[item];
    return effect === undefined || 'because' in effect ? undefined : effect;
  }

  #partnersOf(item: string): readonly string[] {
    const effect = this.#effectOf(item);
    return effect?.needs ?? effect?.with ?? [];
  }

  #keysOf(set: readonly string[]): Keys {
    const keys = set.flatMap((item) => Object.entries(BUNDLES[item] ?? {}));
    return { ...Object.fromEntries(keys), ...this.#sample.keys };
  }

  #run(set: readonly string[], on: Keys = {}, interrupt?: AbortSignal): Promise<EndedInFolder> {
    const items = [...new Set(set.flatMap((item) => [...this.#partnersOf(item), item]))];
    const options = items.filter((item) => !(item in BUNDLES));
    const words = options.flatMap((option) => [option, this.#effectOf(option)?.value ?? '']);
    const hasArgument =
      items.some((item) => item in BUNDLES) || options.every((one) => !this.#effectOf(one)?.replacesArgument);
    return this.#execute(
      [...words, this.#sample.further?.(items) ?? ''],
      { ...this.#keysOf(set), ...on, ...this.#sample.keys },
      hasArgument,
      interrupt,
    );
  }

  async #execute(
    options: readonly string[],
    keys: Keys,
    hasArgument: boolean,
    interrupt?: AbortSignal,
  ): Promise<EndedInFolder> {
    const { argument = '' } = this.#sample;
    const given = [this.#sample.command, hasArgument ? argument : '', ...options];
    const words = given.flatMap((text) => text.split(' ')).filter(Boolean);
    const disk = { ...NAMED_FILES, ...this.#sample.disk, 's.yaml': scenarioText(keys) };
    const id = JSON.stringify([words, disk['s.yaml'], interrupt !== undefined]);
    const outside = {
      env: { ZABSIM_SEED: '1', ZABSIM_PROGRESS: '0' },
      clockStepMs: 0,
      interruptWhen: ({ stdout }: Printed) => this.#sample.runsUntilInterrupted === true && stdout !== '',
      ...(interrupt && { interrupt }),
    };
    const ended =
      this.#results.get(id) ?? (await commandInFolder(words, { disk, ...outside, replace: smallPage }));
    this.#results.set(id, ended);
    return ended;
  }
}

/** Only the data in a page matter here, and the built page has megabytes of code. */
const smallPage: Replacements = ({ pages }) => ({
  pages: {
    ...pages,
    built: () =>
      ['runs', 'overview'].map((id) => `<script type="application/json" id="${id}">[]</script>`).join(''),
  },
});
