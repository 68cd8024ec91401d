import { pick } from 'es-toolkit/object';
import type { PartOutcome } from '../../sim/model/trace/outcome.ts';
import type { RunResult } from '../../sim/model/trace/result.ts';
import { ClientCodeError } from '../../sim/user-code/client-code-error.ts';
import { type CodeRunOptions, runCode } from '../../sim/user-code/code-run.ts';

/**
 * Makes a control run, which tests whether a check can fail, with the user's JavaScript clients but not their own
 * checks. Returns no outcomes if the client code throws, as it may when it misses the znodes of other clients.
 */
export async function makeCodeControl(run: CodeRunOptions): Promise<readonly PartOutcome[]> {
  const kept = pick(run, [
    'plan',
    'seed',
    'clients',
    'busyLimitMs',
    'locale',
    'beforeEach',
    'abandoned',
    'slowsLoopsFromMs',
  ]);
  try {
    const { result } = await runCode({ ...kept, checks: {} });
    return result.outcomes;
  } catch (error) {
    if (error instanceof ClientCodeError) return [];
    throw error;
  }
}

/**
 * Repeats a run of the user's JavaScript clients with their checks and without warnings. Returns no result if the run
 * throws, because client code need not work when Zabsim sabotages what it relies on, such as its watches.
 */
export async function runAgain({
  onWarning: _warn,
  onBusy: _busy,
  ...run
}: CodeRunOptions): Promise<RunResult | undefined> {
  const ended = await runCode(run).catch(() => undefined);
  return ended?.result;
}
