/**
 * Finds the options and scenario keys that a command ignores. It runs the real command with sets that together contain
 * every pair, and then looks for the effect of each item in each set.
 */
import { defined } from '../../../protocol/assert.ts';
import { ExitStatus } from '../../../reports/cli/exit-status.ts';
import { coverPairs } from './cover.ts';
import { alwaysGiven, type CommandSample, type Effect, type Ended, needsPair, takesKeys } from './sample.ts';
import { SampleRunner } from './sample-runner.ts';
import { BUNDLES, type Keys, linesOfKey, scenarioText } from './scenario-keys.ts';

/** The faults of a command, such as "--verbose is ignored in: --json --verbose". */
export async function faultsOf(sample: CommandSample): Promise<readonly string[]> {
  const command = new SampledCommand(sample, new SampleRunner(sample, await sample.setUp?.()));
  const sets = await coverPairs(
    command.items,
    (set) => command.accepts(set),
    (a, b) => needsPair(sample, a, b),
  );
  // An item that's refused with every other one is in no set yet. If it's refused alone too, its sample is wrong.
  const alone = command.items.filter((item) => !sets.some((set) => set.includes(item))).map((item) => [item]);
  const faults = [...(await command.missingRefusals())];
  for (const set of [...sets, ...alone])
    for (const item of new Set([...alwaysGiven(sample), ...set]))
      faults.push(...(await command.faultsOf(item, set)));
  return [...new Set(faults)];
}

interface RunOptions extends Pick<Effect, 'on' | 'lastWords'> {
  readonly isInterrupted?: boolean;
  /** An option that's left out even if the sample always has it. */
  readonly without?: string;
}

const isRefused = ({ status }: Ended): boolean => status === ExitStatus.USAGE;

class SampledCommand {
  /** The options, and the bundles of keys if the command takes a scenario. */
  readonly items: readonly string[];
  readonly #sample: CommandSample;
  readonly #runner: SampleRunner;

  constructor(sample: CommandSample, runner: SampleRunner) {
    this.#sample = sample;
    this.#runner = runner;
    const options = new Set([...alwaysGiven(sample), ...Object.keys(sample.effects)]);
    const bundles = takesKeys(sample) ? Object.keys(BUNDLES) : [];
    this.items = [...options, ...bundles.filter((bundle) => sample.refuses?.includes(bundle) !== true)];
  }

  async accepts(set: readonly string[]): Promise<boolean> {
    if (set.some((item) => this.#effectOf(item).clashes?.some((other) => set.includes(other)))) return false;
    return !isRefused(await this.#run(set, { isInterrupted: true }));
  }

  async missingRefusals(): Promise<readonly string[]> {
    const faults: string[] = [];
    const effects = Object.entries(this.#sample.effects);
    const refused = [
      ...(this.#sample.refuses ?? []).map((item) => [item]),
      ...effects.flatMap(([option, { clashes = [] }]) => clashes.map((other) => [option, other])),
    ];
    for (const set of refused)
      if (!isRefused(await this.#run(set))) faults.push(`${set.join(' ')} isn't refused`);
    for (const [option, { needs: [without] = [] }] of effects)
      if (without !== undefined && !isRefused(await this.#run([option], { without, isInterrupted: true })))
        faults.push(`${option} is accepted without ${without}`);
    return faults;
  }

  async faultsOf(item: string, given: readonly string[]): Promise<readonly string[]> {
    const effect = this.#effectOf(item);
    const { partOf = [], keeps } = effect;
    const set = given.filter((one) => !partOf.includes(one));
    const all = await this.#run(set, effect);
    const isStopped = this.#sample.readyWhen !== undefined && all.status === ExitStatus.INTERRUPTED;
    if ((all.status > ExitStatus.NOT_REPRODUCED && !isStopped) || isRefused(all))
      return [`status ${all.status} for ${set.join(' ')}: ${all.stderr}`];
    if (await this.#showsWithout(item)) return [`the evidence of ${item} is there without it`];
    const fault = keeps === undefined ? 'is ignored' : 'changes the result';
    const items = await (item in BUNDLES ? this.#ignoredKeys(item, set, all) : this.#ignored(item, set, all));
    return items.map((one) => `${one} ${fault} in: ${set.join(' ')}`);
  }

  /** Evidence that the plain command has too would make every pair pass. */
  async #showsWithout(item: string): Promise<boolean> {
    const effect = this.#effectOf(item);
    if (effect.shows === undefined) return false;
    const plain = await this.#run([], { ...effect, without: item });
    return !isRefused(plain) && effect.shows(plain);
  }

  /** Returns the item if it lacks its effect, and otherwise nothing. */
  async #ignored(item: string, set: readonly string[], all: Ended): Promise<readonly string[]> {
    const effect = this.#effectOf(item);
    const { shows, changes = this.#sample.answer, keeps, instead = [] } = effect;
    if (shows !== undefined) return shows(all) ? [] : [item];
    // Leaving out an option that another one brings along would change nothing, so that other one goes too.
    const others = [...set, ...this.#partnersOf(item)]
      .filter((one) => one !== item && !this.#partnersOf(one).includes(item))
      // The options that must keep the result all go at once, so that they share one run.
      .filter((one) => keeps === undefined || this.#effectOf(one).keeps === undefined);
    const output = defined(keeps ?? changes, `the output that ${item} changes`);
    const plain = await this.#run(others.concat(instead), { ...effect, without: item });
    const isSame = JSON.stringify(output(all)) === JSON.stringify(output(plain));
    return isSame === (keeps !== undefined) ? [] : [item];
  }

  async #ignoredKeys(bundle: string, set: readonly string[], ended: Ended): Promise<readonly string[]> {
    const { plans, onlyValidates, unseenKeys = [] } = this.#sample;
    if (Object.keys(BUNDLES[bundle] ?? {}).every((key) => unseenKeys.includes(key))) return [];
    if (plans === undefined && !onlyValidates) return this.#ignored(bundle, set, ended);
    const keys = this.#keysOf(set);
    const overridden = set.flatMap((one) => {
      const { overrides = [], overridesIfGenerated = [] } = this.#effectOf(one);
      return 'generated' in keys ? [...overrides, ...overridesIfGenerated] : overrides;
    });
    const own = Object.keys(defined(BUNDLES[bundle], bundle)).filter(
      (key) => keys[key] === BUNDLES[bundle]?.[key] && ![...overridden, ...unseenKeys].includes(key),
    );
    const ignored = plans ? keysNotIn(plans(ended), own, keys, ended) : await this.#unvalidated(own, set);
    return ignored.map((key) => `the key ${key}`);
  }

  /** Gives each key a value that no key takes, and returns those that no error names or points to. */
  async #unvalidated(own: readonly string[], set: readonly string[]): Promise<readonly string[]> {
    const unvalidated: string[] = [];
    for (const key of own) {
      const on = { [key]: '[[[]]]' };
      const line = scenarioText({ ...this.#keysOf(set), ...on })
        .split('\n')
        .findIndex((text) => text.startsWith(`${key}:`));
      const ended = await this.#run(set, { on });
      const error = new RegExp(`s\\.yaml(:|","line":)${line + 1}\\b|\`${key}\\b`);
      const isReported = error.test(ended.stdout + ended.stderr);
      if (!isRefused(ended) || !isReported) unvalidated.push(key);
    }
    return unvalidated;
  }

  #effectOf(item: string): Effect {
    return this.#sample.effects[item] ?? {};
  }

  #partnersOf(item: string): readonly string[] {
    const { needs = [], with: helpers = [] } = this.#effectOf(item);
    return [...needs, ...helpers];
  }

  #keysOf(set: readonly string[]): Keys {
    const keys = set.flatMap((item) => Object.entries(BUNDLES[item] ?? {}));
    return { ...Object.fromEntries(keys), ...this.#sample.keys };
  }

  #run(set: readonly string[], how: RunOptions = {}): Promise<Ended> {
    const { on, lastWords = '', without, isInterrupted = false } = how;
    const given = [...alwaysGiven(this.#sample), ...set].flatMap((item) => [...this.#partnersOf(item), item]);
    const items = [...new Set(given)].filter((item) => item !== without);
    const options = items.filter((item) => !(item in BUNDLES));
    const words = options.flatMap((option) => [option, this.#effectOf(option).value ?? '']);
    return this.#runner.run({
      options: [...words, this.#sample.further?.(items) ?? '', lastWords],
      keys: { ...this.#keysOf(set), ...on },
      hasArgument:
        items.some((item) => item in BUNDLES) ||
        options.every((one) => !this.#effectOf(one).replacesArgument),
      isInterrupted,
    });
  }
}

/** The keys that left no line in the plans. A warning that a key wasn't tested counts as handling it. */
const keysNotIn = (plans: string, own: readonly string[], keys: Keys, { stderr }: Ended): readonly string[] =>
  own.filter(
    (key) =>
      !stderr.includes(`\`${key}\``) &&
      !linesOfKey(key, keys).some((line) => plans.includes(line.trim().replace(/^description: /, ''))),
  );
