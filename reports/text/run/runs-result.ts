/** The one result of `zabsim run`. The exit status and every report are views of it, and none counts runs itself. */
import type { SeriesEnd } from '../../../scenarios/series/run-series.ts';
import type { SeriesVerdict } from '../../../scenarios/series/series.ts';
import { counted, grouped, sum } from '../../../sim/kernel/numbers.ts';
import { SeedsSummary } from '../seeds/seeds-summary.ts';
import type { RunRecord, UnfinishedRun } from './run-record.ts';

export interface RunsResult {
  readonly end: SeriesEnd;
  /** The scenarios that were started. */
  readonly scenarios: readonly SeedsSummary[];
  /** How many scenarios the command was given. */
  readonly planned: number;
}

/** Writes runs in one format as they end. `summary` already includes the run. */
export interface Reporter {
  onRun?(record: RunRecord, summary: SeedsSummary): void;
  /** With many seeds, gets the worst run of each kind again before the end, now with the causes found by reruns. */
  onExplained?(record: RunRecord, summary: SeedsSummary): void;
  onInterrupted?(run: UnfinishedRun, summary: SeedsSummary): void;
  endScenario?(verdict: SeriesVerdict, summary: SeedsSummary): void;
  end?(result: RunsResult): void;
}

/** Collects finished runs into a `RunsResult`, and notifies the reporters as each run or scenario ends. */
export class RunsTally {
  readonly #tell: (how: (reporter: Reporter) => void) => void;
  readonly #scenarios: SeedsSummary[] = [];
  #current: SeedsSummary | undefined;

  /** `tell` calls `how` with each reporter. */
  constructor(tell: (how: (reporter: Reporter) => void) => void) {
    this.#tell = tell;
  }

  /** `seeds` is what the user wrote, and `runs` how many they are. */
  beginScenario(scenario: string, seeds: string, runs: number, isStrict?: boolean): void {
    this.#current = new SeedsSummary(scenario, seeds, runs, isStrict);
    this.#scenarios.push(this.#current);
  }

  /** Without `beginScenario`, the run stands alone. Rounds on real servers do, because they share one seed. */
  onRun(record: RunRecord): void {
    const summary = this.#current ?? new SeedsSummary(record.result.scenario, record.result.seed, 1);
    if (summary !== this.#current) this.#scenarios.push(summary);
    summary.add(record);
    this.#tell((reporter) => reporter.onRun?.(record, summary));
  }

  onExplained(record: RunRecord): void {
    const summary = this.#summary;
    summary.explain(record);
    this.#tell((reporter) => reporter.onExplained?.(record, summary));
  }

  onInterrupted(run: UnfinishedRun): void {
    this.#tell((reporter) => reporter.onInterrupted?.(run, this.#summary));
  }

  endScenario(verdict: SeriesVerdict): void {
    const summary = this.#summary;
    // A series that was stopped doesn't fail for what it hasn't tested, because the remaining seeds might have.
    summary.verdict = summary.isComplete ? verdict : { untested: verdict.untested };
    this.#current = undefined;
    this.#tell((reporter) => reporter.endScenario?.(verdict, summary));
  }

  /** `planned` is the number of scenarios, including those that were never started. */
  end(isInterrupted = false, planned = this.#scenarios.length): RunsResult {
    const scenarios = this.#scenarios;
    const hasFailed = scenarios.some((one) => one.hasFailed);
    const isComplete = hasEveryRun({ scenarios, planned });
    const end = isInterrupted ? 'interrupted' : hasFailed ? 'failed' : isComplete ? 'passed' : 'interrupted';
    const result = { end, scenarios, planned } as const;
    this.#tell((reporter) => reporter.end?.(result));
    return result;
  }

  get #summary(): SeedsSummary {
    return this.#current ?? new SeedsSummary('', '', 0);
  }
}

export const hasEveryRun = ({ scenarios, planned }: Omit<RunsResult, 'end'>): boolean =>
  planned > 0 && scenarios.filter(({ isComplete }) => isComplete).length === planned;

export const runsIn = ({ scenarios }: RunsResult): number => sum(scenarios, ({ runs }) => runs);

/** The sentence with which every report admits an interrupt: `Interrupted after 12 of 100 runs.` */
export function interruptedAfter(runs: number, planned?: number): string {
  if (runs === 0) return 'Interrupted before any run had ended, so nothing is proven.';
  return `Interrupted after ${planned === undefined ? counted(runs, 'run') : `${grouped(runs)} of ${counted(planned, 'run')}`}.`;
}
