/** Lets a chosen server win the first election, as an operator would: by giving it the highest server id. */
import { z } from 'zod';
import { defined } from '../../protocol/assert.ts';
import type { EnsembleConfig } from '../../protocol/config.ts';
import type { Sid } from '../../protocol/ids.ts';
import { createVerifier } from '../../protocol/quorum.ts';
import { Names } from './names.ts';
import type { SourceLocation } from './source-location.ts';

export const firstLeader = z
  .string({ error: 'a server or a site' })
  .optional()
  .describe('The server, or the site, that wins the first election. It swaps its id with the highest voter.');

/** The voters that can lead, in the order in which they win elections if their histories are equal. */
export function candidatesOf(config: EnsembleConfig): readonly Sid[] {
  const verifier = createVerifier(config);
  return [...verifier.votingMembers].filter((sid) => verifier.weightOf(sid) > 0).sort((a, b) => b - a);
}

/** Swaps the sid of `leader` with that of the first candidate. The servers keep their order. */
export function ledBy(
  config: EnsembleConfig,
  leader: Sid,
): { ensemble: EnsembleConfig; renamed: (sid: Sid) => Sid } {
  const highest = defined(candidatesOf(config)[0], 'a voter');
  const renamed = (sid: Sid): Sid => (sid === leader ? highest : sid === highest ? leader : sid);
  const { servers, groups, weights } = config;
  const ensemble = {
    ...config,
    servers: servers.map((server) => ({ ...server, sid: renamed(server.sid) })),
    ...(groups && { groups: new Map([...groups].map(([group, sids]) => [group, sids.map(renamed)])) }),
    ...(weights && { weights: new Map([...weights].map(([sid, weight]) => [renamed(sid), weight])) }),
  };
  return { ensemble, renamed };
}

type WrittenSites = Readonly<Record<string, { readonly servers?: readonly (string | number)[] | undefined }>>;

export function withFirstLeader(
  config: EnsembleConfig,
  { firstLeader: word, sites = {} }: { firstLeader?: string | undefined; sites?: WrittenSites | undefined },
  location: SourceLocation,
): EnsembleConfig {
  if (word === undefined) return config;
  const names = new Names(config.servers, new Map());
  const isSite = Object.hasOwn(sites, word);
  const meant = (isSite ? (sites[word]?.servers ?? []) : [word]).map((server) => names.sidOf(server));
  const leader = candidatesOf(config).find((sid) => meant.includes(sid));
  // A number would mean another server after the swap.
  const hasNumbers = Object.values(sites).some(({ servers }) =>
    servers?.some((one) => /^\d+$/.test(`${one}`)),
  );
  if (leader !== undefined && !hasNumbers) return ledBy(config, leader).ensemble;
  if (hasNumbers) location.problem('`firstLeader` swaps server ids', 'names of servers in `sites`, not ids');
  else location.problem(`no voter is ${isSite ? 'in' : 'called'} \`${word}\``, 'a voter, or a site with one');
  return config;
}
