import type { EnsembleConfig, ServerSpec } from '../../../protocol/config.ts';
import type { Sid } from '../../../protocol/ids.ts';
import { fieldsOfEvent } from '../trace/event-fields.ts';
import { isServer, partySid } from '../trace/party.ts';
import { asTimeline } from './chain.ts';
import type { Activity, ClientPlan, OperationPlan } from './client-plan.ts';
import type { Target } from '../catalogues/targets.ts';
import {
  isRestart,
  type Ending,
  type Fault,
  type TimelineEntry,
  type Trigger,
  type When,
  sidesOf,
} from './fault-plan.ts';
import type { RunPlan } from './plan.ts';
import { partyNamesOf } from './text/names.ts';

/**
 * The plan with only these servers. Faults that aim at a removed server are removed too, and so is what
 * groups, reconfigurations and other zoo.cfg files say about it. A client that knew only removed servers now knows all.
 * Undefined if the result would be no ensemble, because no participant with a weight is left.
 */
export function withServers(plan: RunPlan, servers: readonly ServerSpec[]): RunPlan | undefined {
  const { ensemble, serverReleases, sites, startLater } = plan;
  const left = servers.map(({ sid }) => sid);
  const isRemoved = ({ sid }: { readonly sid: Sid }): boolean => !left.includes(sid);
  const isVoter = ({ sid, learnerType, joins }: ServerSpec): boolean =>
    learnerType === 'PARTICIPANT' && !joins && ensemble.weights?.get(sid) !== 0;
  if (!servers.some(isVoter)) return undefined;
  const clients = plan.clients.map((client) => {
    const known = client.servers.filter((sid) => left.includes(sid));
    const activities = client.activities.flatMap((activity) => {
      const operation = withoutMembers(activity.operation, left);
      return operation === undefined ? [] : [{ ...activity, operation }];
    });
    return { ...client, servers: known.length === 0 ? left : known, activities };
  });
  const smaller = {
    ...plan,
    ensemble: { ...ensemble, servers, ...groupsWith(ensemble, left) },
    clients,
    timeline: plan.timeline.map((entry) => ({
      ...entry,
      fault: withListed(entry.fault, (sid) => (left.includes(sid) ? sid : undefined)),
    })),
    clocks: plan.clocks.filter((clock) => !isRemoved(clock)),
    ...(sites && {
      sites: sites.map((site) => ({ ...site, servers: site.servers.filter((sid) => left.includes(sid)) })),
    }),
    ...(startLater && { startLater: startLater.filter((sid) => left.includes(sid)) }),
    ...(serverReleases && { serverReleases: serverReleases.filter((server) => !isRemoved(server)) }),
  };
  return withoutTargets(smaller, (target) => target.kind === 'server' && isRemoved(target));
}

/** The groups and weights of only these servers. A group that has lost all its servers is gone. */
function groupsWith(
  { groups, weights }: EnsembleConfig,
  left: readonly Sid[],
): Pick<EnsembleConfig, 'groups' | 'weights'> {
  const smaller = [...(groups ?? [])].map(
    ([group, sids]) => [group, sids.filter((sid) => left.includes(sid))] as const,
  );
  return {
    ...(groups && { groups: new Map(smaller.filter(([, sids]) => sids.length > 0)) }),
    ...(weights && { weights: new Map([...weights].filter(([sid]) => left.includes(sid))) }),
  };
}

/** Replaces the servers in a fault's lists, such as `members`. A server without a substitute is dropped. */
function withListed(fault: Fault, substituteOf: (sid: Sid) => Sid | undefined): Fault {
  const listOf = (sids: readonly Sid[]): readonly Sid[] => [
    ...new Set(sids.flatMap((sid) => substituteOf(sid) ?? [])),
  ];
  if (fault.kind === 'updateServerList') return { ...fault, servers: listOf(fault.servers) };
  if (!isRestart(fault)) return fault;
  const { members, observers, lines } = fault;
  return {
    ...fault,
    ...(members && { members: listOf(members) }),
    ...(observers && { observers: listOf(observers) }),
    ...(lines && { lines: lines.flatMap((line) => listOf([line.sid]).map((sid) => ({ ...line, sid }))) }),
  };
}

/** Keeps only the servers `left` in a reconfig operation. Returns undefined if it then names no server. */
function withoutMembers(operation: OperationPlan, left: readonly Sid[]): OperationPlan | undefined {
  if (operation.op !== 'reconfig') return operation;
  const { add, remove, members, ...others } = operation;
  const only = (list: string | undefined): string | undefined =>
    list
      ?.split(',')
      .filter((one) => left.some((sid) => /^(?:server\.)?(\d+)/.exec(one)?.[1] === String(sid)))
      .join(',');
  const lists = Object.entries({ add: only(add), remove: only(remove), members: only(members) });
  const named = lists.filter(([, list]) => list !== undefined && list !== '');
  return named.length === 0 ? undefined : { ...others, ...Object.fromEntries(named) };
}

/** The plan with only these clients. Faults that aim at a removed client are removed too. */
export function withClients(plan: RunPlan, clients: readonly ClientPlan[]): RunPlan {
  const names = new Set(clients.map(({ name }) => name));
  const sites = plan.sites?.map((site) => ({
    ...site,
    clients: site.clients.filter((name) => names.has(name)),
  }));
  return withoutTargets(
    { ...plan, clients, ...(sites && { sites }) },
    (target) => target.kind === 'client' && !names.has(target.name),
  );
}

/** Returns the plan with this timeline, and regenerates the `text` of each entry. */
export function withTimeline(plan: RunPlan, timeline: readonly TimelineEntry[]): RunPlan {
  return { ...plan, timeline: asTimeline(timeline, partyNamesOf(plan)) };
}

export const withEntry = (plan: RunPlan, index: number, change: Partial<TimelineEntry>): RunPlan =>
  withTimeline(
    plan,
    replaced(plan.timeline, index, (entry) => ({ ...entry, ...change })),
  );

export const withClient = (plan: RunPlan, index: number, change: Partial<ClientPlan>): RunPlan => ({
  ...plan,
  clients: replaced(plan.clients, index, (client) => ({ ...client, ...change })),
});

export const withActivity = (
  plan: RunPlan,
  clientIndex: number,
  index: number,
  change: (activity: Activity) => Activity,
): RunPlan => ({
  ...plan,
  clients: replaced(plan.clients, clientIndex, (client) => ({
    ...client,
    activities: replaced(client.activities, index, change),
  })),
});

const replaced = <T>(items: readonly T[], index: number, change: (item: T) => T): readonly T[] =>
  items.map((item, at) => (at === index ? change(item) : item));

/** Maps each group of targets of a fault, such as the sides of a partition. Most faults have one group. */
export function mapTargets(
  fault: Fault,
  change: (targets: readonly Target[], side: number) => readonly Target[],
): Fault {
  if (fault.kind === 'heal') return fault;
  if (fault.kind === 'partition') return { ...fault, groups: fault.groups.map(change) };
  if ('between' in fault)
    return { ...fault, between: [change(fault.between[0], 0), change(fault.between[1], 1)] };
  return { ...fault, target: change(fault.target, 0) };
}

/** The entry with other servers in its targets, and in the events that it waits for. */
export function withSubstitutes(entry: TimelineEntry, substituteOf: (sid: Sid) => Sid): TimelineEntry {
  const target = (one: Target): Target =>
    one.kind === 'server' ? { ...one, sid: substituteOf(one.sid) } : one;
  const when = (one: When): Pick<When, 'fields' | 'on'> => ({
    fields: fieldsWithSubstitutes(one, substituteOf),
    on: one.on && target(one.on),
  });
  const moment = <Moment extends Trigger | Ending | undefined>(one: Moment): Moment =>
    one !== undefined && 'event' in one ? { ...one, ...when(one) } : one;
  const fault = mapTargets(withListed(entry.fault, substituteOf), (targets) => targets.map(target));
  return {
    ...entry,
    trigger: moment(entry.trigger),
    ending: moment(entry.ending),
    fault: fault.kind === 'copyData' ? { ...fault, source: target(fault.source) } : fault,
  };
}

/** The fields of an event, with a substitute for each server that they name. */
export function fieldsWithSubstitutes(
  { event, fields }: Pick<When, 'event' | 'fields'>,
  substituteOf: (sid: Sid) => Sid,
): When['fields'] {
  const kinds = fieldsOfEvent(event);
  const substituted = Object.entries(fields).map(([name, value]) => {
    const isOfServer = kinds.get(name) === 'server' || kinds.get(name) === 'party';
    return [name, isOfServer && isServer(Number(value)) ? substituteOf(partySid(Number(value))) : value];
  });
  return Object.fromEntries(substituted) as When['fields'];
}

type IsRemoved = (target: Target) => boolean;

const withoutTargets = (plan: RunPlan, isRemoved: IsRemoved): RunPlan =>
  withTimeline(
    plan,
    plan.timeline.flatMap((entry) => {
      const fault = withoutRemoved(entry.fault, isRemoved);
      const waitsForRemoved = [entry.trigger, entry.ending].some((moment) => isAbout(moment, isRemoved));
      return fault === undefined || waitsForRemoved ? [] : [{ ...entry, fault }];
    }),
  );

/** Returns the fault without the removed targets, or undefined if too few targets are left for it. */
function withoutRemoved(fault: Fault, isRemoved: IsRemoved): Fault | undefined {
  const left = mapTargets(fault, (targets) => targets.filter((target) => !isRemoved(target)));
  if (left.kind === 'partition') {
    const groups = left.groups.filter((group) => group.length > 0);
    return groups.length < 2 ? undefined : { ...left, groups };
  }
  const lacksSource = left.kind === 'copyData' && isRemoved(left.source);
  return lacksSource || sidesOf(left).some((side) => side.length === 0) ? undefined : left;
}

const isAbout = (moment: Trigger | Ending | undefined, isRemoved: IsRemoved): boolean =>
  moment !== undefined && 'on' in moment && moment.on !== undefined && isRemoved(moment.on);
