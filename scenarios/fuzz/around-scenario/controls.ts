/**
 * After a campaign, makes the control runs, which disable locks to verify that the user's test can fail. Each shard
 * makes its own, and the workers of a queue make none.
 */
import type { Control, PlannedRun } from '../../../sim/model/plan/plan.ts';
import { hasFailure, type PartOutcome } from '../../../sim/model/trace/outcome.ts';
import type { CampaignReport } from '../../stored/report.ts';
import type { Tested } from '../../stored/tested.ts';
import { campaignVerdict } from '../kinds/verdict.ts';
import { noCheckCanFail } from '../../series/assertions.ts';
import { testsExclusion } from '../../series/control-rules.ts';
import { type ControlledSum, controlledSum, type MakeControl } from '../../series/controls.ts';
import { isProven, noticesNothing, statedChecks, trySabotages } from '../../series/sabotages.ts';
import type { Reliance } from '../../series/work.ts';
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
  const counted = { ...sum, parts: sum.parts.filter((part) => !isExcused(part)) };
  const shown =
    report.only === undefined && (await abilityToFail(counted, around.reliance, plain, once(make)));
  return { ...report, tested: { ...tested, parts: sum.parts, ...shown } };
}

async function abilityToFail(
  sum: ControlledSum,
  reliance: readonly Reliance[] | undefined,
  plain: PlannedRun,
  make: MakeControl,
): Promise<Pick<Tested, 'cannotFail' | 'sabotages' | 'noticesNothing'>> {
  const { parts } = sum;
  if (reliance?.includes('progress') === true) return {};
  // Sabotages (runs that break a feature on purpose) are skipped with TLS, as they cannot change encrypted requests.
  if (reliance === undefined || hasFailure(parts) || plain.plan.clients.some(({ java }) => java?.tls))
    return (await noCheckCanFail(parts, plain, make)) ? { cannotFail: true } : {};
  const basis = { ...sum, reliance };
  const sabotages = await trySabotages(basis, (control) =>
    make({ ...plain, plan: { ...plain.plan, control } }),
  );
  // A test without checks may have failed in those runs only because it crashed. So it is also run without locks.
  const hasWorkingChecks = statedChecks(parts).length > 0 && isProven(parts, sabotages);
  if (!hasWorkingChecks && (await noCheckCanFail(parts, plain, make))) return { sabotages, cannotFail: true };
  return { sabotages, ...(noticesNothing(sabotages, basis) && { noticesNothing: true }) };
}

/** Caches the results of `make` by what the run breaks on purpose. All calls must be for the same plan and seed. */
function once(make: MakeControl): MakeControl {
  const made = new Map<Control | undefined, Promise<readonly PartOutcome[]>>();
  return (run) => made.getOrInsertComputed(run.plan.control, () => make(run));
}
