import { nextControl, withControls } from '../../../sim/run/controls.ts';
import type { PartOutcome } from '../../../sim/trace/outcome.ts';
import { ClientCodeError } from '../../../sim/user-code/client-code-error.ts';
import { type CodeRunOptions, runCode } from '../../../sim/user-code/code-run.ts';
import type { PropertyTotals } from '../matchers/property.ts';

/** Makes the control runs of a property that has passed. Returns the summary of its runs with what they have shown. */
export async function controlledParts(
  { neverTested: { summary: parts }, tested }: PropertyTotals,
  plain: CodeRunOptions,
): Promise<readonly PartOutcome[]> {
  const controls: (readonly PartOutcome[])[] = [];
  for (;;) {
    const run = nextControl({ parts, plain, tested }, controls);
    if (run === undefined) return withControls(parts, controls);
    controls.push(await outcomesOf(run));
  }
}

/** The user's checks are left out. Code that cannot run without the znodes of others shows nothing. */
async function outcomesOf({
  plan,
  seed,
  clients,
  busyLimitMs,
}: CodeRunOptions): Promise<readonly PartOutcome[]> {
  try {
    const { result } = await runCode({ plan, seed, clients, busyLimitMs, checks: {} });
    return result.outcomes;
  } catch (error) {
    if (error instanceof ClientCodeError) return [];
    throw error;
  }
}
