import { z } from 'zod';
import { nearestWord } from '../../sim/kernel/nearest-word.ts';
import { counted } from '../../sim/kernel/numbers.ts';
import type { SitePlan } from '../../sim/model/plan/environment-plan.ts';
import { CLIENT_NAME, isReserved } from '../../sim/model/plan/new-client.ts';
import type { NameOf } from '../../sim/model/plan/text/names.ts';
import { timeText } from '../../sim/kernel/quantities.ts';
import { delay } from './yaml/quantities.ts';
import { block, type Lines, pair } from './lines.ts';
import { listOf, type Names } from './names.ts';
import { serverList } from './parameters.ts';
import type { SourceLocation } from './source-location.ts';

/** The `sites:` of a scenario. */
const MAX_SITES = 100;

const site = z.strictObject({
  servers: serverList.optional(),
  clients: z
    .array(z.string(), { error: 'a list of clients' })
    .optional()
    .describe('Clients and groups. A group that several sites list is spread over them in turn.'),
  latency: z
    .record(z.string(), delay, { error: 'a mapping from other sites to times, such as { west: 35ms }' })
    .optional()
    .describe('Another site → what is added to the latency between the two: half of what ping shows.'),
});

const siteOrServers = z.union(
  [site, serverList.transform((servers): z.output<typeof site> => ({ servers }))],
  {
    error:
      'a list of servers, or a mapping such as { servers: [zk1, zk2], clients: [app], latency: { west: 35ms } }',
  },
);

export const sites = z
  .record(z.string().regex(CLIENT_NAME, { error: 'a name: letters, digits, `_` and `-`' }), siteOrServers, {
    error: 'a mapping from names to sites',
  })
  .refine((all) => Object.keys(all).length <= MAX_SITES, { error: `at most ${MAX_SITES} sites` })
  .describe(
    "The servers and clients of each data centre or zone. A fault can have a site's name as its target.",
  );

type WrittenSites = z.output<typeof sites>;

/** From a latency of `limitMs` on, clients could not connect. */
export function readSites(
  written: WrittenSites,
  names: Names,
  limitMs: number,
  location: SourceLocation,
): readonly SitePlan[] {
  /** Maps the name of a server or client to its site. */
  const placed = new Map<string, string>();
  const plans = Object.entries(written).map(([name, { servers = [], clients = [], latency = {} }]) => {
    const here = location.at(name);
    const place = (process: string, at: SourceLocation): void => {
      const other = placed.get(process);
      if (other !== undefined) at.problem(`${process} is in the site ${other} already`, 'each in one site');
      placed.set(process, name);
    };
    checkName(name, names, here);
    checkLatencies(name, written, limitMs, here.at('latency'));
    return {
      name,
      servers: servers.flatMap((word, index) => {
        const sid = names.readServer(word, here.at('servers', index));
        if (sid !== undefined) place(names.nameOf(sid), here.at('servers', index));
        return sid ?? [];
      }),
      clients: clients.flatMap((word, index) => {
        const group = shareOf(word, name, written, names, here.at('clients', index));
        for (const client of group) place(client, here.at('clients', index));
        return group;
      }),
      latencyMs: latency,
    };
  });
  // A process in no site would have no added latency to any site, so the results would be too good.
  const unplaced = [...names.serverNames(), ...names.clients].find((name) => !placed.has(name));
  if (unplaced !== undefined && location.problems.length === 0)
    location.pointlessKey(`${unplaced} is in no site`, 'every server and every client in one of the sites');
  return plans;
}

/**
 * The clients of a group that are in this site. The sites that list a group take turns: with `app` in east and west,
 * `app-1` and `app-3` are in east, and `app-2` is in west.
 */
function shareOf(
  word: string,
  site: string,
  written: WrittenSites,
  names: Names,
  location: SourceLocation,
): readonly string[] {
  const group = names.groupOf(word);
  if (group === undefined) return names.readClients(word, location);
  const sharing = Object.keys(written).filter((name) => written[name]?.clients?.includes(word));
  const share = group.filter((_, index) => sharing[index % sharing.length] === site);
  if (share.length === 0)
    location.problem(
      `\`${word}\` has only ${counted(group.length, 'client')} for ${sharing.length} sites`,
      `a \`count\` of at least ${sharing.length}, or fewer sites`,
    );
  return share;
}

function checkName(name: string, names: Names, location: SourceLocation): void {
  if (isReserved(name))
    location.keyProblem(`a site can't be called \`${name}\``, 'a name that is not a role');
  else if (names.sidOf(name) !== undefined || names.isClient(name))
    location.keyProblem(`\`${name}\` is a server or a client already`, 'another name');
}

function checkLatencies(
  name: string,
  written: WrittenSites,
  limitMs: number,
  location: SourceLocation,
): void {
  const all = Object.keys(written);
  const others = all.filter((other) => other !== name);
  for (const [other, ms] of Object.entries(written[name]?.latency ?? {})) {
    const at = location.at(other);
    const back = Object.entries(written[other]?.latency ?? {}).find(([to]) => to === name)?.[1] ?? ms;
    if (other === name)
      at.keyProblem('it is this site itself', 'another site; `network` has the latency within one');
    else if (!others.includes(other))
      at.keyProblem(
        `there is no site \`${other}\``,
        others.length === 0 ? 'another site' : listOf(others),
        nearestWord(other, others),
      );
    else if (back !== ms && all.indexOf(other) < all.indexOf(name))
      at.problem(
        `the site ${other} has ${timeText(back)} for the way back`,
        'the same latency in both directions',
      );
    else if (ms >= limitMs)
      at.pointless('the sites are too far apart for clients to connect', `less than ${limitMs}ms`);
  }
}

export const siteLines = (plans: readonly SitePlan[] = [], nameOf: NameOf): Lines =>
  block(
    'sites',
    plans.map(({ name, servers, clients, latencyMs }) =>
      pair(name, {
        servers: servers.map(nameOf),
        clients,
        latency: Object.fromEntries(Object.entries(latencyMs).map(([other, ms]) => [other, timeText(ms)])),
      }),
    ),
  );
