/** Makes the control runs when a campaign has ended. Each shard makes its own, and the workers of a queue make none. */
import type { RunPlan } from '../../../sim/plan/plan.ts';
import { nextControl, withControls } from '../../../sim/run/controls.ts';
import { type PartOutcome, rankOf } from '../../../sim/trace/outcome.ts';
import type { CampaignReport } from '../../fuzz/campaign/report.ts';
import type { TestedPart } from '../../fuzz/campaign/tested.ts';
import type { PlannedRun } from '../../fuzz/campaign/worker-jobs.ts';
import { runToEnd } from '../../io/run-to-end.ts';
import { drawAround, plainPlanOf } from './draw.ts';

interface ControlOptions {
  readonly java: NonNullable<RunPlan['java']>;
  /** The real time that one control may take. */
  readonly timeoutMs: number;
}

export async function controlled(
  report: CampaignReport,
  options: ControlOptions,
  signal: AbortSignal,
): Promise<CampaignReport> {
  const { around, tested, seed, interrupted, bailed } = report;
  if (around === undefined || tested === undefined || interrupted || bailed) return report;
  const plain = { plan: plainPlanOf(around.draws), seed };
  const parts: TestedPart[] = [];
  for (const part of tested.parts) {
    const { index = tested.index, runs = 1 } = part;
    const basis = { parts: [part], plain, tested: drawAround({ around: around.draws, seed }, index) };
    const controls: (readonly PartOutcome[])[] = [];
    for (let run = nextControl(basis, controls); run !== undefined; run = nextControl(basis, controls))
      controls.push(await outcomesOf(run, options, signal));
    const [judged = part] = withControls([part], controls);
    parts.push(
      controls.length === 0
        ? part
        : { ...judged, index, runs, controls: { runs: controls.length, rankBefore: rankOf(part) } },
    );
  }
  return signal.aborted ? { ...report, interrupted: true } : { ...report, tested: { ...tested, parts } };
}

/** A control that throws or does not end shows nothing, because no code has to work in it. */
async function outcomesOf(
  { plan, seed }: PlannedRun,
  { java, timeoutMs }: ControlOptions,
  signal: AbortSignal,
): Promise<readonly PartOutcome[]> {
  const [late, endMs] = [new AbortController(), performance.now() + timeoutMs];
  const onSlice = (): void => {
    if (performance.now() > endMs) late.abort();
  };
  const run = { scenario: plan.name, plan: { ...plan, java }, seed, options: { slices: false }, onSlice };
  const result = await runToEnd(run, AbortSignal.any([signal, late.signal])).catch(() => undefined);
  if (result === undefined) java.close();
  return result?.outcomes ?? [];
}
