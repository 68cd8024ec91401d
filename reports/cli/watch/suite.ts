/** The scenarios of `run --watch`: which there are, which files each one reads, and how its last run ended. */
import { BadInput, UsageError } from '../../../scenarios/io/errors.ts';
import { displayPath, statOf } from '../../../scenarios/io/files.ts';
import { canonicalPath } from '../../../scenarios/io/whole-file.ts';
import { filesAmong } from '../../../scenarios/load/folders.ts';
import {
  eachOnce,
  loadPlanSources,
  type PlanSource,
  type SourceOptions,
} from '../../../scenarios/load/sources.ts';
import { orElse } from '../../../sim/kernel/errors.ts';
import type { Changes, ScenarioState } from '../../text/run/watch-text.ts';
import type { OptionInput } from '../addon.ts';
import { scenarioNamed } from '../defect-names.ts';
import type { CommandLineDeps } from '../deps.ts';
import { pathsOf } from '../given-paths.ts';
import { scenariosIn } from '../load.ts';
import { WatchedInputs } from './watched-inputs.ts';

export interface WatchedScenario {
  readonly name: string;
  state: ScenarioState;
  /** The inputs that its last load has read, by their names in `WatchedInputs`. */
  inputs: Set<string>;
  /** Unknown until it has loaded. */
  hasVariants?: boolean;
}

export interface LoadedScenarios {
  readonly sources: ReadonlyMap<WatchedScenario, readonly PlanSource[]>;
  /** These two say why the other scenarios didn't load. */
  readonly problems: BadInput['problems'];
  readonly errors: readonly UsageError[];
  readonly warnings: BadInput['warnings'];
}

export interface Edit extends Changes {
  readonly affected: readonly WatchedScenario[];
}

/** The input that stands for the contents of the folders and wildcards. No path has this name. */
const LISTING = '';

export class Suite {
  /** In the order in which `run` would take them. */
  scenarios: readonly WatchedScenario[] = [];
  /** Why there are no scenarios, such as an empty folder. */
  error: UsageError | undefined;
  readonly #watched = new WatchedInputs();
  readonly #deps: CommandLineDeps;
  readonly #patterns: readonly string[];
  readonly #reports: readonly string[];
  readonly #ofOptions: readonly string[];
  #notes = '';
  /** The files among the arguments that existed at the last look, be they scenarios, bases or neither. */
  #existing: ReadonlySet<string> = new Set();

  /** `patterns` are the arguments, with their wildcards. A file of `reports` is never an input, or it would loop. */
  constructor(
    deps: CommandLineDeps,
    patterns: readonly string[],
    reports: readonly string[],
    ofOptions: readonly OptionInput[],
  ) {
    this.#deps = deps;
    this.#patterns = patterns;
    this.#reports = reports.map(canonicalPath);
    const isInput = (stamp: string): boolean => !this.#reports.some((path) => stamp.includes(path));
    this.#ofOptions = ofOptions.map(({ name, stamps }) =>
      this.#watched.add(name, () => stamps().filter(isInput).join()),
    );
    this.#watched.add(LISTING, () => this.#files().join('\0'));
    this.#find();
  }

  /** Waits until a change affects some scenarios, and marks them as due. Returns undefined if `signal` aborts. */
  async nextEdit(signal: AbortSignal): Promise<Edit | undefined> {
    while (!signal.aborted) {
      const changed = await this.#watched.nextChange(signal);
      if (changed.length === 0) break;
      const { scenarios: before, error } = this;
      const existed = this.#existing;
      this.#find();
      const now = new Set(this.scenarios);
      const added = now.difference(new Set(before));
      const removed = new Set(before).difference(now);
      const reads = ({ inputs }: WatchedScenario, name: string): boolean =>
        inputs.has(name) || this.#ofOptions.includes(name);
      const kept = before.filter((one) => now.has(one));
      const affected = [...added, ...kept.filter((one) => changed.some((name) => reads(one, name)))];
      for (const scenario of affected) scenario.state = 'due';
      if (affected.length + removed.size > 0 || error?.message !== this.error?.message)
        return {
          // A folder's listing changes along with a file in it, which is the more useful name.
          changed: changed.filter((name) => !name.endsWith('/') && kept.some((one) => reads(one, name))),
          added: [...this.#existing.difference(existed)],
          removed: [...existed.difference(this.#existing)],
          affected,
        };
    }
    return undefined;
  }

  /** Loads each scenario on its own, so that a mistake in one doesn't keep the others from running. */
  async load(scenarios: readonly WatchedScenario[], options: SourceOptions): Promise<LoadedScenarios> {
    const sources = new Map<WatchedScenario, readonly PlanSource[]>();
    const found: Pick<BadInput, 'problems' | 'warnings'>[] = [];
    const errors = new Map<string, UsageError>();
    for (const scenario of scenarios) {
      const inputs = (scenario.inputs = new Set<string>());
      try {
        const loaded = await this.#deps.withInputFiles((files) =>
          loadPlanSources([scenarioNamed(scenario.name, options)], {
            ...options,
            variants: 'all',
            files: this.#watched.following(files, inputs),
          }),
        );
        scenario.state = 'due';
        scenario.hasVariants = loaded.sources.length > 1;
        sources.set(scenario, loaded.sources);
        found.push({ problems: [], warnings: loaded.warnings });
      } catch (error) {
        if (error instanceof BadInput) found.push(error);
        else if (error instanceof UsageError) errors.set(error.message, error);
        else throw error;
        scenario.state = 'broken';
      }
    }
    const all = (kind: 'problems' | 'warnings') => eachOnce(found.flatMap((one) => one[kind]));
    return { sources, problems: all('problems'), warnings: all('warnings'), errors: [...errors.values()] };
  }

  #isReport(file: string): boolean {
    return this.#reports.length > 0 && this.#reports.includes(canonicalPath(file));
  }

  #files(): readonly string[] {
    return orElse([], () => filesAmong(this.#patterns.flatMap(pathsOf)));
  }

  /** Finds the scenarios again. Any edit may turn a file that was skipped into a scenario, or the other way round. */
  #find(): void {
    const files = this.#files();
    for (const file of files) this.#watched.addFile(file);
    this.#existing = new Set(files.filter((file) => statOf(file) !== undefined && !this.#isReport(file)));
    const known = new Map(this.scenarios.map((one) => [one.name, one]));
    this.scenarios = [...new Set(this.#names())]
      .filter((name) => !this.#isReport(name))
      .map((name) => known.get(name) ?? { name, state: 'due', inputs: new Set([displayPath(name)]) });
  }

  #names(): readonly string[] {
    const { stderr } = this.#deps;
    let notes = '';
    this.error = undefined;
    try {
      const write = (text: string): void => void (notes += text);
      const names = scenariosIn(
        { ...this.#deps, stderr: { ...stderr, write } },
        this.#patterns.flatMap(pathsOf),
        { known: new Set(this.scenarios.map(({ name }) => name)) },
      );
      if (notes !== this.#notes) stderr.write(notes);
      this.#notes = notes;
      return names;
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      this.error = error;
      return [];
    }
  }
}
