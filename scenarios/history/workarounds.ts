/** Decides which workarounds fit a run. A defect can show in a run to which its workaround does not apply. */
import type { OpName } from '../../protocol/client-packets.ts';
import type { Circumstance, Premise } from '../../protocol/release/premise.ts';
import { exactName, factsOf, REPAIRED } from '../../protocol/release/release.ts';
import type { FaultTraits } from '../../sim/model/catalogues/fault-definition.ts';
import { definitionOf } from '../../sim/model/catalogues/fault-kinds.ts';
import { changesMembers } from '../../sim/model/catalogues/zoo-cfg-change.ts';
import type { ClientPlan } from '../../sim/model/plan/client-plan.ts';
import { isRestart } from '../../sim/model/plan/fault-plan.ts';
import { changesRoles, valuesOf } from '../../sim/model/plan/plan-settings.ts';
import { allFaults, type RunPlan } from '../../sim/model/plan/plan.ts';

/** The defects whose workaround fits this plan. */
export const withFittingWorkaround = (defects: readonly string[], plan: RunPlan): readonly string[] =>
  defects.filter((issue) => {
    const { workaround, premise } = factsOf(issue);
    return workaround !== undefined && (premise === undefined || has(plan, premise));
  });

function has(plan: RunPlan, premise: Premise): boolean {
  if (typeof premise === 'string') return CIRCUMSTANCES[premise](plan);
  if ('setting' in premise) return valuesOf(plan, premise.setting).has(premise.is);
  if ('operation' in premise) return mayRequest(plan, premise.operation);
  return [...valuesOf(plan, 'otherLines')].some((lines) =>
    lines.split(' ').some((line) => line.startsWith(`${premise.line}=`)),
  );
}

const CIRCUMSTANCES: Readonly<Record<Circumstance, (plan: RunPlan) => boolean>> = {
  otherServers: ({ ensemble }) => ensemble.servers.length > 1,
  observers: (plan) =>
    plan.ensemble.servers.some(({ learnerType }) => learnerType === 'OBSERVER') ||
    changesRoles(plan) ||
    mayRequest(plan, 'reconfig'),
  releaseChanges: changesRelease,
  membersChange: (plan) =>
    allFaults(plan).some(({ fault }) => changesMembers(fault)) || mayRequest(plan, 'reconfig'),
  writeFails: (plan) => hasFault(plan, ({ effect }) => effect === 'failsWrites' || effect === 'fails'),
  diskHangs: (plan) =>
    hasFault(
      plan,
      ({ actsOn, effect }) => ['disk', 'calls'].includes(actsOn) && ['suspends', 'slows'].includes(effect),
    ),
  dataDamaged: (plan) => hasFault(plan, ({ harm }) => harm === 'damagesData'),
  linkFails: (plan) => hasFault(plan, ({ actsOn }) => actsOn === 'network'),
  namesChange: ({ dns }) => dns !== undefined,
};

const hasFault = (plan: RunPlan, fits: (traits: FaultTraits) => boolean): boolean =>
  allFaults(plan).some(({ fault }) => fits(definitionOf(fault.kind)));

/** Whether a restart names another release than one that servers begin with. */
export function changesRelease(plan: RunPlan): boolean {
  const first = plan.ensemble.servers.map(
    ({ sid }) => plan.serverReleases?.find((own) => own.sid === sid)?.release ?? plan.release ?? REPAIRED,
  );
  const later = allFaults(plan).flatMap(({ fault }) => (isRestart(fault) ? (fault.release ?? []) : []));
  return later.some((name) => first.some((other) => exactName(other) !== exactName(name)));
}

function mayRequest(plan: RunPlan, op: OpName): boolean {
  if (op === 'reconfig' && !valuesOf(plan, 'reconfigEnabled').has(true)) return false;
  return plan.tape !== undefined || plan.clients.some((client) => maySend(client, op));
}

/** Whether a client may send this operation. A live program may send any, as the plan does not list its requests. */
const maySend = ({ activities, code = [], java, external }: ClientPlan, op: OpName): boolean =>
  (java ?? external) !== undefined ||
  activities.some(({ operation }) => operation.op === op) ||
  code.some(({ actions }) => actions.some((action) => action.do === 'submit' && action.body.op === op));
