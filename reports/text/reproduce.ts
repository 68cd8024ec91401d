import { DEFAULT_STRATEGY, type StrategyName } from '../../scenarios/fuzz/search/strategies.ts';
import type { Shard } from '../../scenarios/fuzz/shard.ts';

interface Run {
  readonly scenario: string;
  readonly config?: string | undefined;
  readonly release?: string | undefined;
}

/** The shell command that reproduces a run. */
export const reproduceCommand = (run: Run & { readonly seed: string }): string =>
  command(run, '--seed', run.seed);

/** The shell command that opens a run in the browser. */
export const viewCommand = (run: Run & { readonly seed: string }): string =>
  command(run, '--seed', run.seed, 'view');

/** The shell command that opens a failure file in the browser, at the moment of the broken promise. */
export const viewFileCommand = (file: string): string => `npx zabsim view ${shellWord(file)}`;

/** The shell command that replays a failure file. */
export const replayCommand = (file: string): string => `npx zabsim replay ${shellWord(file)}`;

/** The shell command that checks whether the run of a failure file is the same every time. */
export const doctorCommand = (file: string): string => `npx zabsim doctor ${shellWord(file)}`;

/** The shell command that runs a program with the faults of a file. */
export const repeatCommand = (file: string, program: readonly string[]): string =>
  `npx zabsim hunt ${option('--repeat', file)} -- ${program.map(shellWord).join(' ')}`;

/** What the command line says about a campaign. */
export interface CampaignWords {
  readonly seed: string;
  readonly profile: string;
  readonly strategy: StrategyName;
  readonly release?: string | undefined;
  readonly shard?: Shard | undefined;
  readonly length: { readonly runs: number } | { readonly timeMs: number };
}

/** The shell command that repeats one run of a campaign. */
export const fuzzCommand = (
  run: Omit<CampaignWords, 'length' | 'shard'> & { readonly index: number },
): string => fuzzLine(run, `--only ${run.index}`);

/** The shell command that starts a campaign again. */
export function campaignCommand(campaign: CampaignWords, journal: string): string {
  const { length, shard } = campaign;
  const which = 'runs' in length ? `--runs ${length.runs}` : `--time ${length.timeMs}ms`;
  const part = shard === undefined ? '' : ` --shard ${shard.part}/${shard.of}`;
  return `${fuzzLine(campaign, which + part)} ${option('--journal', journal)}`;
}

function fuzzLine(
  { seed, profile, strategy, release }: Omit<CampaignWords, 'length' | 'shard'>,
  which: string,
): string {
  return [
    `npx zabsim fuzz ${option('--seed', seed)} ${which}`,
    ...(strategy === DEFAULT_STRATEGY ? [] : [`--strategy ${strategy}`]),
    ...(profile === 'default' ? [] : [`--profile ${shellWord(profile)}`]),
    ...(release === undefined ? [] : [`--release ${shellWord(release)}`]),
  ].join(' ');
}

const RUNNERS = { vitest: 'npx vitest run', jest: 'NODE_OPTIONS=--experimental-vm-modules npx jest' };

/** The shell command that runs one test. The runner reads its name as a pattern, without the `>` between groups. */
export function testCommand(
  file: string,
  name: string | undefined,
  runner: keyof typeof RUNNERS = 'vitest',
): string {
  const pattern = name?.replaceAll(' > ', ' ').replace(/[^\w\s,:;'"-]/g, '.');
  return `${RUNNERS[runner]} ${shellWord(file)}${pattern === undefined ? '' : ` -t ${shellWord(pattern)}`}`;
}

export const nodeCommand = (words: readonly string[]): string => `node ${words.map(shellWord).join(' ')}`;

export const seedsCommand = (run: Run, seeds: string): string => command(run, '--seeds', seeds);

function command(
  { scenario, config, release }: Run,
  name: string,
  value: string,
  verb: 'run' | 'view' = 'run',
): string {
  return [
    `npx zabsim ${verb} ${shellWord(scenario)}`,
    ...(config === undefined ? [] : [option('--config', config)]),
    option(name, value),
    ...(release === undefined ? [] : [option('--release', release)]),
  ].join(' ');
}

/** A value that begins with a dash must be joined to its option with `=`. */
const option = (name: string, value: string): string =>
  `${name}${value.startsWith('-') ? '=' : ' '}${shellWord(value)}`;

/** Adds quotes if the word has characters with a meaning for the shell. */
function shellWord(word: string): string {
  return /^[\w./:@%+=,-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}

/** `Zabsim 0.1.0, build 3f2a9c1d` */
export const buildText = ({ version, build }: Built): string =>
  `Zabsim ${version}, ${build === undefined ? 'an older build' : `build ${build}`}`;

/** What a run, or a file, says about the program that made it. Files of older builds have no `build`. */
interface Built {
  readonly version: string;
  readonly build?: string | undefined;
}
