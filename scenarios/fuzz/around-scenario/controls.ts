/**
 * After a campaign, makes the control runs and sabotages, which verify that the user's test can fail. Each shard
 * makes its own, and the workers of a queue make none.
 */
import type { PartOutcome } from '../../../sim/model/trace/outcome.ts';
import { abilityToFail } from '../../series/ability-to-fail.ts';
import { testsExclusion } from '../../series/control-rules.ts';
import { controlledSum, type MakeControl } from '../../series/controls.ts';
import type { CampaignReport } from '../../stored/report.ts';
import { campaignVerdict } from '../kinds/verdict.ts';
import { drawRunOfScenario, plainPlanOf } from './draw.ts';

export async function controlled(report: CampaignReport, make: MakeControl): Promise<CampaignReport> {
  const { around, tested, seed, interrupted, bailed } = report;
  if (around === undefined || tested === undefined || interrupted || bailed) return report;
  // A single run (`--only`) is repeated with locks disabled only if it has not itself tested mutual exclusion.
  if (report.only !== undefined && testsExclusion(tested.parts)) return report;
  const plain = { plan: plainPlanOf(around.draws), seed };
  const runAt = (index: number) => drawRunOfScenario({ around: around.draws, seed }, index);
  const sum = await controlledSum({ parts: tested.parts, plain, runAt }, make);
  // A crash that `allowKnown` excuses does not show that the test's own checks can fail.
  const isExcused = ({ name, outcome }: PartOutcome): boolean =>
    name === 'code-survives' && outcome === 'failed' && campaignVerdict(report) === 'kept';
  const { reliance } = around;
  const parts = sum.parts.filter((part) => !isExcused(part));
  const ability =
    report.only === undefined &&
    reliance !== undefined &&
    (await abilityToFail({ ...sum, parts, reliance }, plain.plan, (changes) =>
      make({ ...plain, plan: { ...plain.plan, ...changes } }),
    ));
  return { ...report, tested: { ...tested, parts: sum.parts, ...ability } };
}
