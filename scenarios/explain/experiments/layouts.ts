/** Edits that change which servers vote, where they run, and which of them leads. */
import { definitionOf } from '../../../sim/model/catalogues/fault-kinds.ts';
import { timeText } from '../../../sim/kernel/quantities.ts';
import { isRestart } from '../../../sim/model/plan/fault-plan.ts';
import { candidatesOf } from '../../format/first-leader.ts';
import { type Candidate, type Clues, setting } from './clues.ts';
import { flowText } from './trials.ts';

/** The voters of a site, and all its servers, by name. */
interface Site {
  readonly name: string;
  readonly servers: string[];
  readonly voters: string[];
}

const TOPIC = 'voters';
/** An ensemble survives the loss of any one site only if it has at least this many. */
const MIN_SITES = 3;

/** Ways to keep a quorum through the same faults, the cheapest first. */
export function quorumEdits(clues: Clues): readonly Candidate[] {
  const weights = clues.entries('ensemble.servers').filter(({ value }) => 'weight' in value);
  const edits = [
    weights.map(({ key }) => `${key}.weight=null`),
    spreadVoters(clues),
    votingObservers(clues),
    moreVoters(clues),
  ];
  return edits.filter(({ length }) => length > 0).map((vary) => ({ vary, topic: TOPIC }));
}

/** Lets each other site have the first leader, starting with the site of the client that waited. */
export function firstLeaders({ plan, failure }: Clues): readonly Candidate[] {
  const voters = candidatesOf(plan.ensemble);
  const isOfVictim = (clients: readonly string[]): number =>
    Number(clients.includes(failure.victims[0] ?? ''));
  return (plan.sites ?? [])
    .filter(({ servers }) => servers.some((sid) => voters.includes(sid) && sid !== voters[0]))
    .filter(({ servers }) => servers.every((sid) => sid !== voters[0]))
    .toSorted((a, b) => isOfVictim(b.clients) - isOfVictim(a.clients))
    .map(({ name }) => setting({ firstLeader: name }));
}

/** Lets the client that waited use only the servers of its own site. */
export const nearServers = (clues: Clues): readonly Candidate[] =>
  clues.clients(clues.failure.victims).flatMap(({ key, plan: client }) => {
    const site = clues.plan.sites?.find(({ clients }) => clients.includes(client.name));
    if (site === undefined || client.servers.every((sid) => site.servers.includes(sid))) return [];
    const near = sitesOf(clues).find(({ name }) => name === site.name)?.servers;
    return setting({ [`${key}.servers`]: flowText(near) });
  });

function votingObservers(clues: Clues): readonly string[] {
  const { servers } = clues.plan.ensemble;
  const roles = clues.entries('ensemble.servers').filter(({ value }) => value.role === 'observer');
  if (clues.at('ensemble.observers') === undefined) return roles.map(({ key }) => `${key}.role=null`);
  return ['ensemble.observers=null', `ensemble.servers=${flowText(servers.map(({ host }) => host))}`];
}

/** The sites of the plan. With only two, a third one is added, which has no servers yet. */
function sitesOf({ plan: { sites = [], ensemble } }: Clues): Site[] {
  const own = sites.map(({ name, servers: sids }) => {
    const servers = ensemble.servers.filter(({ sid }) => sids.includes(sid));
    const voters = servers.filter(({ learnerType }) => learnerType === 'PARTICIPANT');
    return { name, servers: servers.map(({ host }) => host), voters: voters.map(({ host }) => host) };
  });
  const used = own.filter(({ servers }) => servers.length > 0);
  return own.length === MIN_SITES - 1 ? [...own, { name: 'third', servers: [], voters: [] }] : used;
}

const byVoters = (sites: readonly Site[]): Site[] =>
  sites.toSorted((a, b) => a.voters.length - b.voters.length);

function place(server: string, site: Site | undefined): void {
  site?.servers.push(server);
  site?.voters.push(server);
}

/**
 * Moves voters out of the largest site until no site has half of them. Moving the majority to the site that survives
 * would pass too, but only this one scenario.
 */
function spreadVoters(clues: Clues): readonly string[] {
  const sites = sitesOf(clues);
  const count = sites.flatMap(({ voters }) => voters).length;
  for (let moves = 0; moves < count && sites.length >= MIN_SITES; moves++) {
    const [smallest, ...larger] = byVoters(sites);
    const largest = larger.at(-1);
    if (largest === undefined || 2 * largest.voters.length < count) return siteEdits(clues, sites);
    const moved = largest.voters.pop() ?? '';
    largest.servers.splice(largest.servers.indexOf(moved), 1);
    place(moved, smallest);
  }
  return [];
}

/** Adds voters up to the next odd number, each in the site that has the fewest. */
function moreVoters(clues: Clues): readonly string[] {
  const { ensemble, timeline } = clues.plan;
  const written = clues.at('ensemble.servers');
  // New voters would be on neither side of a partition, and in no rollout or upgrade. Only that would help.
  const sparesThem = timeline.some(
    ({ fault }) =>
      definitionOf(fault.kind).targetKind === 'groups' ||
      fault.kind === 'rollout' ||
      (isRestart(fault) && (fault.release ?? fault.members) !== undefined),
  );
  if (written === undefined || sparesThem || ensemble.groups !== undefined) return [];
  const { length } = ensemble.servers;
  const added = (candidatesOf(ensemble).length % 2 === 0 ? [1] : [1, 2]).map((nth) => `zk${length + nth}`);
  const sites = sitesOf(clues);
  for (const server of added) place(server, byVoters(sites)[0]);
  const isCount = typeof written === 'number' && written === length;
  const own: unknown[] = Array.isArray(written)
    ? written
    : ensemble.servers.map(({ host }) => host).slice(0, Number(written));
  const servers = isCount ? length + added.length : flowText([...own, ...added]);
  return [`ensemble.servers=${servers}`, ...siteEdits(clues, sites)];
}

/** The edits that give the sites these servers. A new site is as far from the others as they are from each other. */
function siteEdits(clues: Clues, sites: readonly Site[]): readonly string[] {
  const old = sitesOf(clues);
  const planned = clues.plan.sites ?? [];
  const farthestMs = Math.max(0, ...planned.flatMap(({ latencyMs }) => Object.values(latencyMs)));
  const latency = Object.fromEntries(planned.map(({ name }) => [name, timeText(farthestMs)]));
  return sites.flatMap(({ name, servers }, index) => {
    if (servers.join() === old[index]?.servers.join()) return [];
    const written = clues.at(`sites.${name}`);
    if (written === undefined)
      return `sites.${name}=${flowText(farthestMs > 0 ? { servers, latency } : servers)}`;
    return `sites.${name}${Array.isArray(written) ? '' : '.servers'}=${flowText(servers)}`;
  });
}
