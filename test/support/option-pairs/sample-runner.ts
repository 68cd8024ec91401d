/** Runs the real command of a sample in this process, and each distinct command only once. */
import { commandInFolder, type Printed, type Replacements } from '../reports/real-command-line.ts';
import type { CommandSample, Ended, Surroundings } from './sample.ts';
import { type Keys, NAMED_FILES, scenarioText } from './scenario-keys.ts';

interface Call {
  /** Each text may have several words. */
  readonly options: readonly string[];
  readonly keys: Keys;
  readonly hasArgument: boolean;
  /** A command checks its input first, so an interrupt at the start tells quickly whether it refuses. */
  readonly isInterrupted: boolean;
}

export class SampleRunner {
  readonly #sample: CommandSample;
  readonly #around: Surroundings;
  readonly #results = new Map<string, Ended>();

  constructor(sample: CommandSample, around: Surroundings = {}) {
    this.#sample = sample;
    this.#around = around;
  }

  async run({ options, keys, hasArgument, isInterrupted }: Call): Promise<Ended> {
    const { command, argument = '' } = this.#sample;
    const words = [command, hasArgument ? argument : '', ...options]
      .flatMap((text) => text.split(' '))
      .filter(Boolean)
      .map((word) =>
        word.replace(/\{([A-Z_]+)\}/g, (all, name: string) => this.#around.values?.[name] ?? all),
      );
    const scenario = scenarioText(keys);
    const id = JSON.stringify([words, scenario, isInterrupted]);
    const ended = this.#results.get(id) ?? (await this.#execute(words, scenario, isInterrupted));
    this.#results.set(id, ended);
    return ended;
  }

  async #execute(words: readonly string[], scenario: string, isInterrupted: boolean): Promise<Ended> {
    const { readyWhen, visit } = this.#sample;
    const { values = {}, disk, env } = this.#around;
    const user = new AbortController();
    if (isInterrupted) user.abort();
    let visited: Promise<string> | undefined;
    const ended = await commandInFolder(words, {
      disk: { ...NAMED_FILES, ...this.#sample.disk, ...disk, 's.yaml': scenario },
      env: { ZABSIM_SEED: '1', ZABSIM_PROGRESS: '0', ...env },
      clockStepMs: 0,
      interrupt: user.signal,
      interruptWhen(printed: Readonly<Printed>) {
        if (user.signal.aborted || readyWhen?.test(printed.stdout + printed.stderr) !== true) return false;
        visited ??= visit?.(printed).finally(() => user.abort());
        return visit === undefined;
      },
      replace: smallPage,
    });
    return { ...ended, values, visited: (await visited) ?? '' };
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
