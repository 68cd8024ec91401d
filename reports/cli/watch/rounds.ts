/** A round of `run --watch` runs the scenarios that are due, with the code of a plain `run`. */
import type { PlanSource } from '../../../scenarios/load/sources.ts';
import type { SeriesEnd } from '../../../scenarios/series/run-series.ts';
import { problemsText } from '../../text/commands/problem-text.ts';
import { comparisonStateText, statesText } from '../../text/run/watch-text.ts';
import type { WatchedCommand } from '../addon.ts';
import type { CommandLineDeps } from '../deps.ts';
import { ExitStatus } from '../exit-status.ts';
import { unusedClassesWarning } from '../load.ts';
import type { RunOptions } from '../run-options.ts';
import { comparisonOf, runSources } from '../run.ts';
import type { LoadedScenarios, Suite, WatchedScenario } from './suite.ts';
import type { WatchedReports } from './watched-reports.ts';

/** The state of all watched scenarios after a round. */
interface RoundEnd {
  readonly status: ExitStatus;
  readonly text: string;
}

type Command = Pick<WatchedCommand, 'inAddons' | 'reportError'>;

export class Rounds {
  /** A scenario of the last round that can run again afterwards. One with Java clients can't, as its JVM has ended. */
  sample: PlanSource | undefined;
  readonly #suite: Suite;
  readonly #reports: WatchedReports;
  readonly #command: Command;

  constructor(suite: Suite, reports: WatchedReports, command: Command) {
    this.#suite = suite;
    this.#reports = reports;
    this.#command = command;
  }

  /** Never rejects: it prints an error as `run` would. The `edited` scenarios go first, as the user waits for them. */
  async run(
    deps: CommandLineDeps,
    outdated: AbortSignal,
    edited: readonly WatchedScenario[] = [],
  ): Promise<RoundEnd> {
    const { scenarios, error: noScenarios } = this.#suite;
    const due = [...new Set([...edited, ...scenarios])].filter(({ state }) => state === 'due');
    let end: RoundEnd | undefined;
    const play = async (options: RunOptions): Promise<ExitStatus> => {
      end = await this.#play(deps, due, { ...options, outdated });
      return end.status;
    };
    const status = await (
      noScenarios ? Promise.reject(noScenarios) : this.#command.inAddons(deps, play)
    ).catch((error: unknown) => this.#command.reportError(error, deps.stderr));
    // A cancelled round may not have printed its errors.
    if (outdated.aborted) for (const one of due) if (one.state === 'broken') one.state = 'due';
    if (status === ExitStatus.USAGE || status === ExitStatus.INTERNAL_ERROR) this.#reports.withdraw(deps);
    return { status, text: end?.text ?? statesText(scenarios) };
  }

  async #play(
    deps: CommandLineDeps,
    due: readonly WatchedScenario[],
    options: RunOptions,
  ): Promise<RoundEnd> {
    const { scenarios } = this.#suite;
    // A report file and a comparison of variants are about all scenarios, so all of them have to run again.
    const hasReports = this.#reports.paths.length > 0;
    if (hasReports) for (const scenario of scenarios) scenario.state = 'due';
    let loaded = await this.#suite.load(hasReports ? scenarios : due, options);
    const comparisonIn = async ({ sources }: LoadedScenarios) =>
      scenarios.every(({ hasVariants }) => hasVariants !== false)
        ? comparisonOf(deps, [...sources.values()].flat(), sources.size, options)
        : undefined;
    if (!hasReports && scenarios.length > 1 && (await comparisonIn(loaded)))
      loaded = await this.#suite.load(scenarios, options);
    this.sample = options.java === undefined ? [...loaded.sources.values()][0]?.[0] : undefined;
    this.#printMistakes(deps, loaded, options);
    const isBroken = scenarios.some(({ state }) => state === 'broken');
    if (loaded.sources.size > 0 && !(hasReports && isBroken)) {
      const compare = await comparisonIn(loaded);
      const status = await (compare?.() ?? runEach(deps, loaded, options));
      this.#reports.noteWritten();
      // A comparison has one verdict for all scenarios, so they stay due.
      if (compare && !isBroken) return { status, text: comparisonStateText(status === ExitStatus.PASSED) };
    }
    const hasPassed = scenarios.every(({ state }) => state === 'passed');
    const status =
      isBroken || scenarios.length === 0
        ? ExitStatus.USAGE
        : hasPassed
          ? ExitStatus.PASSED
          : ExitStatus.FAILED;
    return { status, text: statesText(scenarios) };
  }

  #printMistakes({ stderr }: CommandLineDeps, loaded: LoadedScenarios, options: RunOptions): void {
    const { sources, problems, errors, warnings } = loaded;
    for (const error of errors) this.#command.reportError(error, stderr);
    stderr.write(problemsText(problems) + problemsText(warnings, 'warning'));
    if (sources.size === this.#suite.scenarios.length)
      stderr.write(unusedClassesWarning([...sources.values()].flat(), options));
  }
}

/** Runs the scenarios one by one, and updates their states. */
async function runEach(
  deps: CommandLineDeps,
  { sources }: LoadedScenarios,
  options: RunOptions,
): Promise<ExitStatus> {
  const ends = new Map<PlanSource, SeriesEnd>();
  const owners = new Map(
    [...sources].flatMap(([scenario, own]) => own.map((one) => [one, scenario] as const)),
  );
  const onEnd = (source: PlanSource, end: SeriesEnd): void => {
    const scenario = owners.get(source);
    if (scenario === undefined || options.outdated?.aborted === true) return;
    ends.set(source, end);
    // A pass stays valid if a newer edit of another scenario cancels the round.
    if (sources.get(scenario)?.every((one) => ends.get(one) === 'passed') === true) scenario.state = 'passed';
  };
  const status = await runSources(deps, [...owners.keys()], options, { onEnd });
  // The report of a failure may come at the end of the round. A cancelled round doesn't print it, so the next one must.
  if (options.outdated?.aborted !== true)
    for (const [source, scenario] of owners) if (ends.get(source) === 'failed') scenario.state = 'failed';
  return status;
}
