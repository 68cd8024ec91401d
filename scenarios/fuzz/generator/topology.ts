import { defined } from '../../../protocol/assert.ts';
import { DEFAULT_CONFIG, type EnsembleConfig, type ServerSpec } from '../../../protocol/config.ts';
import { type Sid, sid } from '../../../protocol/ids.ts';
import { createVerifier } from '../../../protocol/quorum.ts';
import { type RandomSource, randomFor } from './random-source.ts';
import type { RunDraft } from './draft.ts';
import { firstMembers, hasReconfigs, joiningServers, likelyLeader, numberedServer } from './reconfigs.ts';

/** The servers, and how they form quorums if a plain majority is not enough. */
export type Topology = Pick<EnsembleConfig, 'servers' | 'groups' | 'weights'>;

export function topologyOf(draft: RunDraft): Topology {
  const topology = numberedFromOne(draft);
  return draft.serverIds === undefined ? topology : renumbered(topology, randomFor('ids', draft.serverIds));
}

/** Ids that include the limits of a signed byte, because the first byte of a session id is the id of its server. */
const EDGE_SIDS = [0, 0, 1, 2, 3, 4, 5, 9, 10, 11, 16, 17, 100, 126, 127, 128, 128, 129, 200, 253, 254, 254];

/** Gives the servers other ids. The voters keep their order, and observers and joining servers may get any id. */
function renumbered(topology: Topology, random: RandomSource): Topology {
  const { servers } = topology;
  const drawn = [...new Set(random.shuffled(EDGE_SIDS))].slice(0, servers.length);
  const voters = servers.filter(({ learnerType, joins }) => learnerType === 'PARTICIPANT' && !joins).length;
  const numbers = [...drawn.slice(0, voters).toSorted((a, b) => a - b), ...drawn.slice(voters)];
  return withSids(topology, (old) => sid(defined(numbers[old - 1], 'a number for each server')));
}

export const withSids = ({ servers, groups, weights }: Topology, sidOf: (old: Sid) => Sid): Topology => ({
  servers: servers.map((one) => ({ ...one, sid: sidOf(one.sid) })),
  ...(groups && { groups: new Map([...groups].map(([group, members]) => [group, members.map(sidOf)])) }),
  ...(weights && { weights: new Map([...weights].map(([old, weight]) => [sidOf(old), weight])) }),
});

function numberedFromOne(draft: RunDraft): Topology {
  const { participants, observers, groups } = draft;
  const servers = Array.from({ length: participants + observers }, (_, i) =>
    numberedServer(i + 1, i < participants ? 'PARTICIPANT' : 'OBSERVER'),
  );
  // A reconfiguration cannot change groups.
  if (hasReconfigs(draft)) return { servers: [...servers, ...joiningServers(draft, servers.length + 1)] };
  const isGrouped = groups !== undefined && participants >= 3;
  return isGrouped
    ? { servers, ...drawGroups(randomFor('groups', groups), servers.slice(0, participants)) }
    : { servers };
}

/** Puts every participant in one group. A group with only weights of 0 has no vote, so the first has a weight. */
function drawGroups(
  random: RandomSource,
  participants: readonly ServerSpec[],
): { readonly groups: ReadonlyMap<number, readonly Sid[]>; readonly weights: ReadonlyMap<Sid, number> } {
  const count = random.int(1, Math.min(3, participants.length));
  const groups = new Map<number, Sid[]>();
  const weights = new Map<Sid, number>();
  for (const [index, { sid }] of participants.entries()) {
    const group = 1 + (index % count);
    groups.set(group, [...(groups.get(group) ?? []), sid]);
    weights.set(sid, random.int(index === 0 ? 1 : 0, 3));
  }
  return { groups, weights };
}

/**
 * As many voters as possible without which the others are still a quorum, whichever of these configurations applies.
 * @param configurations the first configuration, and those that a reconfiguration may create
 */
export function drawExpendable(
  random: RandomSource,
  servers: readonly ServerSpec[],
  configurations: readonly Topology[],
): readonly ServerSpec[] {
  const verifiers = configurations.map((one) => createVerifier({ ...DEFAULT_CONFIG, ...one }));
  const voters = servers.filter(({ sid }) => verifiers.some(({ votingMembers }) => votingMembers.has(sid)));
  const expendable: ServerSpec[] = [];
  // The loss of the leader is the hardest one, so the server that leads first is often tried first.
  const leader = random.chance(0.3) ? likelyLeader(firstMembers(servers)) : undefined;
  const candidates = random
    .shuffled(voters)
    .toSorted((a, b) => Number(b.sid === leader) - Number(a.sid === leader));
  for (const candidate of candidates) {
    const left = voters.filter((server) => server !== candidate && !expendable.includes(server));
    const sids = new Set(left.map(({ sid }) => sid));
    if (verifiers.every((verifier) => verifier.containsQuorum(sids))) expendable.push(candidate);
  }
  return expendable;
}
