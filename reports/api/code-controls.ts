import { type ControlBasis, nextControl } from '../../sim/run/controls.ts';
import type { PartOutcome } from '../../sim/trace/outcome.ts';
import { ClientCodeError } from '../../sim/user-code/client-code-error.ts';
import { type CodeRunOptions, runCode } from '../../sim/user-code/code-run.ts';

/** Makes the control runs of JavaScript code, and returns the outcomes of each. */
export async function runControls(basis: ControlBasis<CodeRunOptions>): Promise<(readonly PartOutcome[])[]> {
  const controls: (readonly PartOutcome[])[] = [];
  for (let run = nextControl(basis, controls); run !== undefined; run = nextControl(basis, controls))
    controls.push(await outcomesOf(run));
  return controls;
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
