/** Makes the control runs when a campaign has ended. Each shard makes its own, and the workers of a queue make none. */
import { nextControl, testsExclusion, withControls } from '../../../sim/run/controls.ts';
import { type PartOutcome, rankOf } from '../../../sim/trace/outcome.ts';
import type { CampaignReport } from '../../fuzz/campaign/report.ts';
import type { TestedPart } from '../../fuzz/campaign/tested.ts';
import type { PlannedRun } from '../../fuzz/campaign/worker-jobs.ts';
import { drawAround, plainPlanOf } from './draw.ts';

export async function controlled(
  report: CampaignReport,
  outcomesOf: (control: PlannedRun) => Promise<readonly PartOutcome[]>,
): Promise<CampaignReport> {
  const { around, tested, seed, interrupted, bailed } = report;
  if (around === undefined || tested === undefined || interrupted || bailed) return report;
  // A repetition is a single run, so it gets controls only if it has no other evidence.
  if (report.only !== undefined && testsExclusion(tested.parts)) return report;
  const plain = { plan: plainPlanOf(around.draws), seed };
  const parts: TestedPart[] = [];
  for (const part of tested.parts) {
    const { index = tested.index, runs = 1 } = part;
    const basis = { parts: [part], plain, tested: drawAround({ around: around.draws, seed }, index) };
    const controls: (readonly PartOutcome[])[] = [];
    for (let run = nextControl(basis, controls); run !== undefined; run = nextControl(basis, controls))
      controls.push(await outcomesOf(run));
    const [judged = part] = withControls([part], controls);
    parts.push(
      controls.length === 0
        ? part
        : { ...judged, index, runs, controls: { runs: controls.length, rankBefore: rankOf(part) } },
    );
  }
  return { ...report, tested: { ...tested, parts } };
}
