import { sid as toSid, type Sid } from '../../../protocol/ids.ts';
import type { OperationPlan } from '../../../sim/model/plan/client-plan.ts';
import { withSubstitutes, withTimeline } from '../../../sim/model/plan/edit-plan.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { TryPlan } from './passes.ts';
import { withSids } from '../generator/topology.ts';

type NewSid = (old: Sid) => Sid;

/** Gives zk3 the id 3, and so on. Then an unusual id in a shrunk plan tells that the failure may need it. */
export function usualIds(plan: () => RunPlan, attempt: TryPlan): void {
  const { servers } = plan().ensemble;
  const usual = new Map(servers.map(({ sid, host }) => [sid, Number(/^zk(\d+)$/.exec(host)?.[1])]));
  const ids = new Set([...usual.values()].filter(Number.isInteger));
  // Two servers may be on one host, or on hosts with other names.
  if (ids.size === servers.length) attempt(renumbered(plan(), (old) => toSid(usual.get(old) ?? old)));
}

/** Calls the servers zk1, zk2 and so on, with those ids. Servers that were removed have left gaps. */
export function usualNames(plan: () => RunPlan, attempt: TryPlan): void {
  const { servers } = plan().ensemble;
  const hosts = servers.map(({ host }) => host);
  if (new Set(hosts.filter((host) => /^zk\d+$/.test(host))).size < servers.length) return;
  const newSid: NewSid = (old) => toSid(servers.findIndex(({ sid }) => sid === old) + 1);
  const newHost = (old: string): string => `zk${hosts.indexOf(old) + 1}`;
  attempt(renumbered(renamed(plan(), newHost), newSid));
}

function renamed(plan: RunPlan, newHost: (old: string) => string): RunPlan {
  const inText = (text: string): string => text.replace(/\bzk\d+\b/g, newHost);
  const servers = plan.ensemble.servers.map((server) => ({
    ...server,
    host: newHost(server.host),
    ...(server.clientAddress !== undefined && { clientAddress: inText(server.clientAddress) }),
  }));
  return { ...plan, ensemble: { ...plan.ensemble, servers }, clients: withReconfigs(plan, inText) };
}

function renumbered(plan: RunPlan, newSid: NewSid): RunPlan {
  const { ensemble, sites, startLater, serverReleases } = plan;
  const withSid = <Owner extends { readonly sid: Sid }>(one: Owner): Owner => ({
    ...one,
    sid: newSid(one.sid),
  });
  const withIds = (list: string): string =>
    list.replace(LISTED_ID, (id) => String(newSid(Number(id) as Sid)));
  const other: RunPlan = {
    ...plan,
    ensemble: { ...ensemble, ...withSids(ensemble, newSid) },
    clocks: plan.clocks.map(withSid),
    clients: withReconfigs(plan, withIds).map((one) => ({ ...one, servers: one.servers.map(newSid) })),
    ...(sites && { sites: sites.map((site) => ({ ...site, servers: site.servers.map(newSid) })) }),
    ...(startLater && { startLater: startLater.map(newSid) }),
    ...(serverReleases && { serverReleases: serverReleases.map(withSid) }),
  };
  const timeline = plan.timeline.map((entry) => withSubstitutes(entry, newSid));
  return withTimeline(other, timeline);
}

/** The id at the beginning of each item of a list: `server.4=…,server.5=…` or `4,5`. */
const LISTED_ID = /(?<=(?:^|,)(?:server\.)?)\d+/g;

/** The clients, with `change` applied to each list of servers in their reconfigurations. */
const withReconfigs = ({ clients }: RunPlan, change: (list: string) => string): RunPlan['clients'] =>
  clients.map((client) => ({
    ...client,
    activities: client.activities.map((one) => ({ ...one, operation: inReconfig(one.operation, change) })),
  }));

function inReconfig(operation: OperationPlan, change: (list: string) => string): OperationPlan {
  if (operation.op !== 'reconfig') return operation;
  const lists = (['add', 'remove', 'members'] as const).flatMap((key) => {
    const list = operation[key];
    return list === undefined ? [] : [[key, change(list)] as const];
  });
  return { ...operation, ...Object.fromEntries(lists) };
}
