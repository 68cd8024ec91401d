/** Runs the trials of a run for a command, after the verdict is out, and so that Ctrl-C can stop them. */
import { needsTrials, withTrials } from '../../scenarios/explain/experiments/explain.ts';
import type { TrialInput } from '../../scenarios/explain/experiments/input.ts';
import { driveAsync } from '../../scenarios/io/drive-search.ts';
import { explainHarm, runWhatIf } from '../../scenarios/io/run-to-end.ts';
import { inputOfRun } from '../../scenarios/load/trial-input.ts';
import type { Budget } from '../../scenarios/series/experiment.ts';
import { grouped } from '../../sim/kernel/numbers.ts';
import type { RunResult } from '../../sim/model/trace/result.ts';
import type { RunRecord } from '../text/run/run-record.ts';
import type { CommandLineDeps } from './deps.ts';
import type { Outputs } from './outputs.ts';
import type { Progress } from './progress.ts';

interface TrialContext {
  readonly deps: CommandLineDeps;
  readonly outputs: Outputs;
  readonly progress: Progress;
}

interface TrialOptions {
  readonly budget?: Budget;
  /** Makes the input of the run on simulated servers into that of a run on others. */
  readonly adapt?: (input: TrialInput | undefined) => TrialInput | undefined;
}

/** Adds the chains of all harm, and the trials. After an interrupt, the result has no trials. */
export async function withTrialsOf(
  { deps, outputs, progress }: TrialContext,
  record: RunRecord,
  { budget, adapt = (input) => input }: TrialOptions = {},
): Promise<RunResult> {
  const { plan } = record;
  const signal = deps.interruptSignal();
  const result = await explainHarm(record, 'all', signal);
  if (signal.aborted || !needsTrials(plan, result)) return result;
  const input = adapt(await deps.withInputFiles((files) => inputOfRun(result, files)));
  if (input === undefined) return result;
  outputs.onVerdict({ ...record, result });
  const { scenario, seed } = result;
  let runs = 0;
  const text = (): string => `${scenario}  trying edits, run ${grouped(runs)}`;
  const tested = await driveAsync(withTrials({ plan, result, input }, budget), (whatIf) => {
    runs++;
    return runWhatIf({ scenario, plan, seed, onSlice: () => progress.update(text) }, whatIf, signal);
  });
  return tested?.found ?? result;
}
