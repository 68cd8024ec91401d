import { MAX_SERVERS } from '../../../protocol/ids.ts';
import { sum } from '../../../sim/kernel/numbers.ts';
import { numbered } from '../names.ts';
import { type Guess, isMapping, itemsOf, mappingOf } from './guess.ts';
import { isAmong, SITE } from './usual-words.ts';

export const siteKeyOf = (process: unknown): string | undefined =>
  Object.keys(mappingOf(process)).find((key) => isAmong(key.replace(/s$/, ''), SITE));

const countOf = (value: unknown): number =>
  typeof value === 'number' ? Math.max(0, Math.min(value, MAX_SERVERS)) : itemsOf(value).length;

function serverNames({ servers, observers }: Guess): unknown[] {
  const listed = itemsOf(servers).map((server) => mappingOf(server).name ?? server);
  const count = countOf(servers) + (Array.isArray(observers) ? 0 : countOf(observers));
  return [...new Set([...listed, ...numbered('zk', count).slice(listed.length), ...itemsOf(observers)])];
}

/** Assigns servers to zones: round robin if the zones have only names, and the next N to a zone with a number N. */
function withServers(zones: unknown, servers: unknown[]): (readonly [string, Guess])[] {
  if (isMapping(zones))
    return Object.entries(zones).map(([name, zone]) => {
      const site = isMapping(zone) ? { ...zone } : { servers: zone };
      if (typeof site.servers === 'number') site.servers = servers.splice(0, site.servers);
      return [name, site];
    });
  const names = Array.isArray(zones)
    ? zones.filter((name) => typeof name === 'string')
    : numbered('zone', countOf(zones));
  return names.map((name, turn) => [
    name,
    { servers: servers.filter((_, index) => index % names.length === turn) },
  ]);
}

/** Translates guessed zones into `sites`. Each client needs a site, so a client without one goes into the first. */
export function meantSites(zones: unknown, file: Guess): Guess {
  const ensemble = mappingOf(file.ensemble);
  const counted = sum(Object.values(mappingOf(zones)), countOf);
  const sites = new Map(withServers(zones, serverNames({ servers: counted, ...ensemble })));
  const place = (list: string, name: unknown, process: unknown, usual?: string): void => {
    if ([...sites.values()].some((other) => itemsOf(other[list]).includes(name))) return;
    // A group of clients may name several sites, and is then spread over them.
    for (const site of [mappingOf(process)[siteKeyOf(process) ?? ''] ?? usual].flat())
      if (typeof site === 'string')
        sites.set(site, { ...sites.get(site), [list]: [...itemsOf(sites.get(site)?.[list]), name] });
  };
  for (const server of itemsOf(ensemble.servers)) place('servers', mappingOf(server).name, server);
  for (const [name, client] of Object.entries(mappingOf(file.clients)))
    place('clients', name, client, [...sites.keys()][0]);
  return Object.fromEntries(sites);
}
