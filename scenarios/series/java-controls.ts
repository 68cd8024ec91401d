/** Makes the control runs and sabotages for the seeds of a scenario with Java clients. */
import { hasAtEnd, OF_ASSERTIONS } from '../../sim/model/plan/java-clients.ts';
import type { RunResult } from '../../sim/model/trace/result.ts';
import { type RunRequest, runToEnd } from '../io/run-to-end.ts';
import { abilityToFail, inabilityIn } from './ability-to-fail.ts';
import type { MakeControl } from './controls.ts';
import type { Series } from './series.ts';
import { Work } from './work.ts';

/**
 * Adds to a run of Java clients what its control runs show. The first run also gets sabotages if the test has
 * assertions of its own, like a lone `simulate` with `checks`.
 */
export async function withJavaControls(
  series: Series<RunRequest>,
  alone: RunResult,
  run: RunRequest,
  { index, signal }: { readonly index: number; readonly signal: AbortSignal },
): Promise<RunResult> {
  if (run.plan.java === undefined) return alone;
  const make = inSimulator(signal);
  const result = await series.complete(alone, run, make);
  const { outcomes: parts, javaClients } = result;
  if (index > 0 || javaClients === undefined || !restsOnAssertions(result, run)) return result;
  const work = new Work(run.plan);
  await make({ ...run, options: { ...run.options, sinks: [work] } });
  const basis = { parts, reliance: work.reliance, controls: new Map() };
  const { noticesNothing } = await abilityToFail(basis, run.plan, (changes) =>
    make({ ...run, plan: { ...run.plan, ...changes } }),
  );
  if (noticesNothing === undefined || signal.aborted) return result;
  const seen = { ...javaClients, cannotFail: true } as const;
  return { ...result, javaClients: seen, outcome: 'notTested', outcomes: [...parts, ...inabilityIn(seen)] };
}

/**
 * Whether a test has passed, and has `atEnd`, or several processes and nothing but assertions. Expectations and the
 * checks of the class Sim say themselves what they have tested.
 */
function restsOnAssertions({ outcome, outcomes }: RunResult, { plan }: RunRequest): boolean {
  if (outcome !== 'held') return false;
  if (hasAtEnd(plan)) return true;
  if (plan.expectations.length > 0 || plan.clients.filter(({ java }) => java).length < 2) return false;
  return outcomes.every(
    ({ kind, name, remark }) => kind !== 'check' || remark === true || OF_ASSERTIONS.includes(name),
  );
}

/** Makes the extra runs in the simulator. One that throws has no outcomes, because no code has to work there. */
const inSimulator =
  (signal: AbortSignal): MakeControl<RunRequest> =>
  async (run) => {
    const control = await runToEnd(run, signal).catch(() => run.plan.java?.close());
    return control?.outcomes ?? [];
  };
