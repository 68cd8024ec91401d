import { UsageError } from '../../scenarios/io/errors.ts';
import { type RunRequest, runToEnd } from '../../scenarios/io/run-to-end.ts';
import { type FolderOptions, withFoldersOpened } from '../../scenarios/load/folders.ts';
import { loadPlanSources, type PlanSource, type SourceOptions } from '../../scenarios/load/sources.ts';
import { cutList } from '../../sim/kernel/numbers.ts';
import { hasJava } from '../../sim/model/plan/java-clients.ts';
import { printable } from '../text/layout/display-width.ts';
import { problemsText } from '../text/commands/problem-text.ts';
import { comparedText } from '../text/commands/replay-text.ts';
import { scenarioNamed } from './defect-names.ts';
import type { CommandLineDeps, Terminal } from './deps.ts';
import { givenSeed, type SeedOptions } from './seeds.ts';

/** Replaces each folder by its scenarios, and names the other YAML files on standard error. */
export function scenariosIn(
  { stderr }: Terminal,
  names: readonly string[],
  options?: FolderOptions,
): readonly string[] {
  const { scenarios, skipped, bases } = withFoldersOpened(names, options);
  if (skipped.length > 0)
    stderr.write(`note: skipped files that are not scenarios: ${printable(cutList(skipped, 5))}\n`);
  if (bases.length > 0)
    stderr.write(`note: skipped files that only serve as bases: ${printable(cutList(bases, 5))}\n`);
  return scenarios;
}

/** Loads the scenarios that a command names, and prints their warnings. Throws BadInput if one cannot be read. */
export async function loadSources(
  { stderr, withInputFiles }: CommandLineDeps,
  names: readonly string[],
  options: SourceOptions,
): Promise<readonly PlanSource[]> {
  const words = names.map((name) => scenarioNamed(name, options));
  const { sources, warnings } = await withInputFiles((files) =>
    loadPlanSources(words, { ...options, files }),
  );
  stderr.write(problemsText(warnings, 'warning') + unusedClassesWarning(sources, options));
  return sources;
}

/** Warns that `--class-path` or `--maven` is unused. It's no error, because a script may pass it to every scenario. */
export function unusedClassesWarning(sources: readonly PlanSource[], { java }: SourceOptions): string {
  // Only `--swarm` has a different plan for each seed, and it never generates a Java client.
  return java === undefined || sources.some((source) => hasJava(source.planOf('').plan))
    ? ''
    : "warning: no client has `java:`, so the classes of --class-path and --maven aren't tested\n";
}

export type OneRunOptions = Pick<SourceOptions, 'release' | 'config' | 'java' | 'variants'> &
  Pick<SeedOptions, 'seed'>;

/** A run with the source of its plan. */
export type LoadedRun = RunRequest & { readonly source: PlanSource };

/** Loads the one run that `doctor`, `why` and `view` examine. With `--swarm`, there is no `word`. */
export async function loadRun(
  deps: CommandLineDeps,
  word: string | undefined,
  options: OneRunOptions,
  defaultSeed?: string,
): Promise<LoadedRun> {
  const [source] = await loadSources(deps, word === undefined ? [] : [word], options);
  const seed = options.seed ?? source?.recorded?.seed ?? givenSeed(options, deps) ?? defaultSeed;
  if (source === undefined || seed === undefined)
    throw new UsageError(`${word} is not a failure file, so the seed of the run is needed: --seed N`);
  return { scenario: source.scenario, seed, plan: source.planOf(seed).plan, source };
}

/** Warns if the run differs from the one that its token records, which is the run that the user wants to see. */
export async function warnOfOtherRun(deps: CommandLineDeps, { source, ...run }: LoadedRun): Promise<void> {
  const recorded = source.token?.recorded;
  if (recorded?.seed !== run.seed) return;
  const result = await runToEnd({ ...run, options: { slices: false } }, deps.interruptSignal());
  if (result !== undefined && result.fingerprint !== recorded.fingerprint)
    deps.stderr.write(
      `warning: this is ${comparedText(result.fingerprint, recorded)}; \`replay\` tells why\n`,
    );
}
