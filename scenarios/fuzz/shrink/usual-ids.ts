import { sid as toSid, type Sid } from '../../../protocol/ids.ts';
import type { OperationPlan } from '../../../sim/plan/client-plan.ts';
import { withSubstitutes, withTimeline } from '../../../sim/plan/edit-plan.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import type { TryPlan } from './passes.ts';

type NewSid = (old: Sid) => Sid;

/** Gives zk3 the id 3, and so on. Then an unusual id in a shrunk plan tells that the failure may need it. */
export function usualIds(plan: () => RunPlan, attempt: TryPlan): void {
  const { servers } = plan().ensemble;
  const usual = new Map(servers.map(({ sid, host }) => [sid, Number(/^zk(\d+)$/.exec(host)?.[1])]));
  const ids = new Set([...usual.values()].filter(Number.isInteger));
  // Two servers may be on one host, or on hosts with other names.
  if (ids.size === servers.length) attempt(renumbered(plan(), (old) => toSid(usual.get(old) ?? old)));
}

function renumbered(plan: RunPlan, newSid: NewSid): RunPlan {
  const { ensemble, sites, startLater, serverReleases } = plan;
  const { groups, weights } = ensemble;
  const withSid = <Owner extends { readonly sid: Sid }>(one: Owner): Owner => ({
    ...one,
    sid: newSid(one.sid),
  });
  const other: RunPlan = {
    ...plan,
    ensemble: {
      ...ensemble,
      servers: ensemble.servers.map(withSid),
      ...(groups && { groups: new Map([...groups].map(([group, sids]) => [group, sids.map(newSid)])) }),
      ...(weights && { weights: new Map([...weights].map(([sid, weight]) => [newSid(sid), weight])) }),
    },
    clocks: plan.clocks.map(withSid),
    clients: plan.clients.map((client) => ({
      ...client,
      servers: client.servers.map(newSid),
      activities: client.activities.map((one) => ({ ...one, operation: inReconfig(one.operation, newSid) })),
    })),
    ...(sites && { sites: sites.map((site) => ({ ...site, servers: site.servers.map(newSid) })) }),
    ...(startLater && { startLater: startLater.map(newSid) }),
    ...(serverReleases && { serverReleases: serverReleases.map(withSid) }),
  };
  const timeline = plan.timeline.map((entry) => withSubstitutes(entry, newSid));
  return withTimeline(other, timeline);
}

/** The id at the beginning of each item of a list: `server.4=…,server.5=…` or `4,5`. */
const LISTED_ID = /(?<=(?:^|,)(?:server\.)?)\d+/g;

function inReconfig(operation: OperationPlan, newSid: NewSid): OperationPlan {
  if (operation.op !== 'reconfig') return operation;
  const lists = (['add', 'remove', 'members'] as const).flatMap((key) => {
    const list = operation[key]?.replace(LISTED_ID, (id) => String(newSid(Number(id) as Sid)));
    return list === undefined ? [] : [[key, list] as const];
  });
  return { ...operation, ...Object.fromEntries(lists) };
}
