/**
 * V8 only optimizes code that has run a few times, so the first reruns of `run --watch` would take twice as long as
 * later ones. The time in which the user reads the first report is used to get there sooner.
 */
import type { PlanSource } from '../../../scenarios/load/sources.ts';
import type { CommandLineDeps, Output } from '../deps.ts';
import { runSources } from '../run.ts';

const RUNS = 6;
/** A longer run has warmed itself up. */
const LONGEST_MS = 3000;

const NOWHERE: Output = { isTty: false, columns: undefined, write: () => undefined };

/** Runs a scenario a few times without any output. It stops at once when the interrupt signal of `deps` aborts. */
export async function warmUp(deps: CommandLineDeps, source: PlanSource): Promise<void> {
  const signal = AbortSignal.any([deps.interruptSignal(), AbortSignal.timeout(LONGEST_MS)]);
  const silent = { ...deps, env: {}, stdout: NOWHERE, stderr: NOWHERE, interruptSignal: () => signal };
  for (let run = 0; run < RUNS && !signal.aborted; run++)
    // These results don't count, so neither does an error among them.
    await runSources(silent, [source], { seed: '1', causes: false }).catch(() => undefined);
}
