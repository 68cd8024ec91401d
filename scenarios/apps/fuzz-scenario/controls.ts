/** Makes the control runs when a campaign has ended. Each shard makes its own, and the workers of a queue make none. */
import type { PlannedRun } from '../../../sim/plan/plan.ts';
import { AT_END } from '../../../sim/plan/java-clients.ts';
import { CONTROLS, nextControl, testsExclusion, withControls } from '../../../sim/run/controls.ts';
import { type PartOutcome, rankOf, worstOutcome } from '../../../sim/trace/outcome.ts';
import type { CampaignReport } from '../../fuzz/campaign/report.ts';
import type { TestedPart } from '../../fuzz/campaign/tested.ts';
import { drawAround, plainPlanOf } from './draw.ts';

type OutcomesOf = (control: PlannedRun) => Promise<readonly PartOutcome[]>;

export async function controlled(report: CampaignReport, outcomesOf: OutcomesOf): Promise<CampaignReport> {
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
  const cannotFail = report.only === undefined && (await noCheckCanFail(parts, plain, outcomesOf));
  return { ...report, tested: { ...tested, parts, ...(cannotFail && { cannotFail }) } };
}

/** Whether Java code that has passed with these parts also passes if its processes cannot coordinate. */
export const noCheckCanFail = async (
  parts: readonly PartOutcome[],
  plain: PlannedRun,
  outcomesOf: OutcomesOf,
): Promise<boolean> => restsOnAssertions(parts, plain) && (await passesControls(plain, outcomesOf));

const OF_ASSERTIONS: readonly string[] = ['code-survives', AT_END];

/** Each check of Sim and each expectation has a witness of its own. One process has nobody to coordinate with. */
function restsOnAssertions(parts: readonly PartOutcome[], { plan }: PlannedRun): boolean {
  if (plan.expectations.length > 0 || plan.clients.filter(({ java }) => java).length < 2) return false;
  if (worstOutcome(parts) !== 'held') return false;
  return parts.every(
    ({ kind, name, remark }) => kind !== 'check' || remark === true || OF_ASSERTIONS.includes(name),
  );
}

/** A control that could not be made has no parts, and shows nothing. */
async function passesControls(plain: PlannedRun, outcomesOf: OutcomesOf): Promise<boolean> {
  for (const control of CONTROLS) {
    const parts = await outcomesOf({ ...plain, plan: { ...plain.plan, control } });
    const ofCode = parts.filter(({ kind }) => kind === 'check' || kind === 'clients');
    if (ofCode.length === 0 || worstOutcome(ofCode) !== 'held') return false;
  }
  return true;
}
