/** Runs one scenario with many seeds or rounds, and passes each run on as soon as it is judged. */
import type { RunResult } from '../../sim/model/trace/result.ts';
import type { RunRequest } from '../io/run-to-end.ts';
import { withJavaControls } from './java-controls.ts';
import { Series, type SeriesVerdict } from './series.ts';
import { isRed, judged } from './green.ts';

export interface SeriesOptions<Made> {
  readonly count: number;
  readonly isStrict: boolean;
  /** The caller has a doubt about all runs, such as a warning about the scenario's file. */
  readonly hasDoubts?: boolean | undefined;
  /** If true, no run starts after the first one that fails. */
  readonly bails?: boolean | undefined;
  /** Whether a summary will list the checks that no run has tested. If not, they fail the last run. */
  readonly hasSummary: boolean;
  readonly signal: AbortSignal;
  /** Makes the run with this number, from 0. Returns undefined if the signal has aborted it. */
  readonly make: (index: number) => Promise<Made | undefined>;
  /** Returns the same run on simulated servers. The extra runs with locks disabled test only the clients. */
  readonly simulated: (made: Made) => RunRequest;
  readonly onRun: (judged: Made) => void;
  /** Is called after the last run, unless the series was interrupted. */
  readonly afterRuns?: () => Promise<void>;
  /** Is called at the end, even after an interrupt or an error. */
  readonly onEnd: (verdict: SeriesVerdict) => void;
}

export type SeriesEnd = 'passed' | 'failed' | 'interrupted';

export async function runSeries<Made extends { readonly result: RunResult }>(
  options: SeriesOptions<Made>,
): Promise<SeriesEnd> {
  const { count, hasSummary, signal, isStrict, hasDoubts } = options;
  const series = new Series<RunRequest>(isStrict);
  let hasFailed = false;
  try {
    for (let index = 0; index < count; index++) {
      const made = await options.make(index);
      if (made === undefined) return 'interrupted';
      const run = options.simulated(made);
      const added = series.add(await withJavaControls(series, made.result, run, { index, signal }));
      const standsForAll = !hasSummary && index === count - 1;
      const isOneOfMany = !standsForAll || !isRed(series.verdict);
      const result = judged(added, { isOneOfMany, isStrict, hasDoubts });
      options.onRun({ ...made, result });
      if (signal.aborted) return 'interrupted';
      hasFailed ||= result.verdict !== 'kept';
      if (hasFailed && options.bails === true) break;
    }
    await options.afterRuns?.();
    return hasFailed || isRed(series.verdict) ? 'failed' : 'passed';
  } finally {
    options.onEnd(series.verdict);
  }
}
