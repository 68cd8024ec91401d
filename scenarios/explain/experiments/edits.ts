/** What each remedy changes in a plan. `changes.ts` picks edits for an outage, and a chain of causes has its own. */
import { unreachable } from '../../../protocol/assert.ts';
import type { ServerSpec } from '../../../protocol/config.ts';
import { MAX_SERVERS, type Sid } from '../../../protocol/ids.ts';
import { behaviourOf } from '../../../protocol/release/behaviours.ts';
import { REPAIRED, withoutDefects } from '../../../protocol/release/release.ts';
import { definitionOf } from '../../../sim/model/catalogues/fault-kinds.ts';
import type { Target } from '../../../sim/model/catalogues/targets.ts';
import type { Activity, ClientPlan } from '../../../sim/model/plan/client-plan.ts';
import { withTimeline } from '../../../sim/model/plan/edit-plan.ts';
import { isRestart, type TimelineEntry } from '../../../sim/model/plan/fault-plan.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { type PlanEdit, MORE_CORES, RAISED } from '../../../sim/model/trace/chain.ts';
import { withoutDelay } from './delays.ts';

export const RESTART_MS = 1000;

/** A read-only server can open only local sessions. */
const LOCAL_SESSIONS = { localSessionsEnabled: true, localSessionsUpgradingEnabled: true };

/** Undefined if the plan cannot express the edit. */
export function planWithEdit(plan: RunPlan, edit: PlanEdit): RunPlan | undefined {
  const { ensemble } = plan;
  if ('client' in edit) {
    const clients = plan.clients.map((one) =>
      one.name === edit.client ? editedClient(one, edit, plan) : one,
    );
    if (edit.do === 'acceptReadOnly' && !ensemble.localSessionsEnabled)
      return { ...plan, clients, ensemble: { ...ensemble, ...LOCAL_SESSIONS } };
    if (edit.do !== 'session') return { ...plan, clients };
    const minSessionTimeout = Math.min(ensemble.minSessionTimeout, edit.ms);
    const maxSessionTimeout = Math.max(ensemble.maxSessionTimeout, edit.ms);
    return { ...plan, clients, ensemble: { ...ensemble, minSessionTimeout, maxSessionTimeout } };
  }
  if (edit.do === 'enable') {
    const needed = edit.setting === 'readOnlyModeEnabled' && LOCAL_SESSIONS;
    return { ...plan, ensemble: { ...ensemble, ...needed, [edit.setting]: true } };
  }
  if (edit.do === 'checkContainers')
    return { ...plan, ensemble: { ...ensemble, containerCheckIntervalMs: edit.ms } };
  if (edit.do === 'observersVote') {
    const grouped = ensemble.groups && [...ensemble.groups.values()].flat();
    // If there are groups, ZooKeeper refuses a voter that is in none.
    if (grouped && edit.sids.some((sid) => !grouped.includes(sid as Sid))) return undefined;
    const servers = ensemble.servers.map((server) =>
      edit.sids.includes(server.sid) ? { ...server, learnerType: 'PARTICIPANT' as const } : server,
    );
    return { ...plan, ensemble: { ...ensemble, servers } };
  }
  if (edit.do === 'raiseInitLimit')
    return { ...plan, ensemble: { ...ensemble, initLimit: RAISED * ensemble.initLimit } };
  if (edit.do === 'moreCores')
    return plan.cpu && { ...plan, cpu: { ...plan.cpu, cores: MORE_CORES * plan.cpu.cores } };
  if (edit.do === 'noDelay') return withoutDelay(plan, edit.of);
  if (edit.do === 'supervisor') return withSupervisor(plan);
  if (edit.do === 'moreVoters') return withMoreVoters(plan);
  // A server without a weight has the weight 1.
  return ensemble.groups && { ...plan, ensemble: { ...ensemble, weights: new Map() } };
}

function editedClient(
  client: ClientPlan,
  edit: Extract<PlanEdit, { client: string }>,
  plan: RunPlan,
): ClientPlan {
  if ('path' in edit) return { ...client, activities: client.activities.map((one) => editedStep(one, edit)) };
  if (edit.do === 'session') return { ...client, sessionTimeoutMs: edit.ms };
  if (edit.do === 'acceptReadOnly') return { ...client, canBeReadOnly: true };
  if (edit.do === 'balancedService') return { ...client, service: 'balanced' };
  if (edit.do === 'resolveAgain') {
    const { name = 'java', release = plan.release ?? REPAIRED } = client.library ?? {};
    const { issue } = behaviourOf('clientsResolveNamesOnce');
    return { ...client, library: { name, release: withoutDefects(release, [issue]) } };
  }
  if (edit.do === 'allServers') return { ...client, servers: plan.ensemble.servers.map(({ sid }) => sid) };
  return edit.do === 'syncReads' ? { ...client, reads: 'synced' } : { ...client, autoWatchReset: undefined };
}

function editedStep(step: Activity, edit: Extract<PlanEdit, { path: string }>): Activity {
  const { operation, repeat } = step;
  if (!('path' in operation) || operation.path.replaceAll('{client}', edit.client) !== edit.path) return step;
  const isWatch = operation.op === 'addWatch' || ('watch' in operation && operation.watch);
  switch (edit.do) {
    case 'addWatch':
      return isWatch
        ? { ...step, operation: { op: 'addWatch', path: operation.path, recursive: false } }
        : step;
    case 'everySession':
      return repeat.kind === 'once' && (isWatch || operation.op === 'create')
        ? { ...step, everySession: true }
        : step;
    case 'ephemeral':
      // An ephemeral znode can't also be a container or have a TTL.
      return operation.op === 'create'
        ? { ...step, operation: { ...operation, ephemeral: true, container: undefined, ttlMs: undefined } }
        : step;
    case 'persistent':
      return operation.op === 'create' ? { ...step, operation: { ...operation, ephemeral: false } } : step;
    default:
      return unreachable(edit.do, 'editedStep');
  }
}

/**
 * Adds voters up to the next odd number. Returns undefined if the plan also names its members elsewhere, for example in
 * groups or restarts, because new lines in its zoo.cfg would then not be enough.
 */
function withMoreVoters(plan: RunPlan): RunPlan | undefined {
  const { servers, groups, reconfigEnabled } = plan.ensemble;
  const [model] = servers;
  const namesMembers = plan.timeline.some(({ fault }) => isRestart(fault) && fault.members !== undefined);
  // Added voters would be on neither side of a partition, and in no rollout. They would help only for that reason.
  const sparesThem = plan.timeline.some(
    ({ fault }) => definitionOf(fault.kind).targetKind === 'groups' || fault.kind === 'rollout',
  );
  if (
    model === undefined ||
    groups !== undefined ||
    reconfigEnabled ||
    namesMembers ||
    sparesThem ||
    changesRelease(plan)
  )
    return undefined;
  const last = Math.max(...servers.map(({ sid }) => sid));
  const added = (votersIn(plan) % 2 === 0 ? [last + 1] : [last + 1, last + 2]).map((sid): ServerSpec => ({
    ...model,
    sid: sid as Sid,
    host: `voter-${String(sid)}`,
    learnerType: 'PARTICIPANT',
  }));
  if (added.some(({ sid }) => sid >= MAX_SERVERS)) return undefined;
  const all = [...servers, ...added];
  const clients = plan.clients.map((client) =>
    client.servers.length === servers.length ? { ...client, servers: all.map(({ sid }) => sid) } : client,
  );
  return { ...plan, clients, ensemble: { ...plan.ensemble, servers: all } };
}

const votersIn = ({ ensemble }: RunPlan): number =>
  ensemble.servers.filter(({ learnerType }) => learnerType === 'PARTICIPANT').length;

export const isServerTarget = ({ kind }: Target): boolean =>
  !['client', 'clients', 'anyClient', 'anyHolder', 'site', 'siteOfLeader'].includes(kind);

/** Adds a supervisor that restarts crashed servers. It cannot help after a power cut or a stop by an operator. */
export function withSupervisor(plan: RunPlan): RunPlan {
  const timeline = plan.timeline.map((entry): TimelineEntry => {
    const { fault } = entry;
    if (fault.kind !== 'crash' || fault.power === 'lost' || !fault.target.every(isServerTarget)) return entry;
    return {
      ...entry,
      fault: { ...fault, restartAfterMs: Math.min(fault.restartAfterMs ?? Infinity, RESTART_MS) },
    };
  });
  return {
    ...withTimeline(plan, timeline),
    supervisor: { ...plan.supervisor, restartAfterMs: RESTART_MS, onlyKilled: undefined },
  };
}

/** Whether a restart changes the release. More voters or a supervisor would then only keep the old one running. */
export const changesRelease = ({ timeline }: RunPlan): boolean =>
  timeline.some(({ fault }) => isRestart(fault) && fault.release !== undefined);
