import type { PartOutcome } from '../../sim/trace/outcome.ts';
import { ClientCodeError } from '../../sim/user-code/client-code-error.ts';
import { type CodeRunOptions, runCode } from '../../sim/user-code/code-run.ts';

/**
 * Makes a control run of JavaScript code, without the user's checks. Code that cannot run without the znodes of others
 * shows nothing.
 */
export async function makeCodeControl(run: CodeRunOptions): Promise<readonly PartOutcome[]> {
  const { plan, seed, clients, busyLimitMs, locale, isExplicit, slowsLoopsFromMs } = run;
  const settings = { busyLimitMs, locale, isExplicit, slowsLoopsFromMs };
  try {
    const { result } = await runCode({ plan, seed, clients, checks: {}, ...settings });
    return result.outcomes;
  } catch (error) {
    if (error instanceof ClientCodeError) return [];
    throw error;
  }
}
