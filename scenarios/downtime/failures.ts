/** The usual failures of an ensemble, and which of them a given ensemble can have. */
import { type EnsembleConfig, isStandalone } from '../../protocol/config.ts';
import type { Sid } from '../../protocol/ids.ts';
import { createVerifier } from '../../protocol/quorum.ts';
import { candidatesOf } from '../format/first-leader.ts';
import { machinesOf, survivalOf } from '../format/zoo-cfg/survival.ts';

/** What happens to the servers. `killed`: only the process ends, so its peers are told at once. */
type Fate =
  | 'killed'
  | 'paused'
  | 'cutOff'
  | 'powerLost'
  | 'restartedInTurn'
  | 'evicted'
  | 'replacedInTurn'
  | 'diskHung'
  | 'diskFull';

export type FailureId =
  | 'leader-killed'
  | 'leader-paused'
  | 'leader-cut-off'
  | 'follower-killed'
  | 'follower-cut-off'
  | 'observer-cut-off'
  | 'site-lost'
  | 'minority-lost'
  | 'majority-lost'
  | 'rolling-restart'
  | 'drain'
  | 'rollout'
  | 'power-failure'
  | 'leader-disk-hung'
  | 'leader-disk-full'
  | 'election-disk-hung'
  | 'election-disk-full';

export interface Failure {
  readonly id: FailureId;
  readonly fate: Fate;
  readonly struck: readonly Sid[];
  /** The voter that leads when the failure begins. */
  readonly leader: Sid;
  /** Whether the other servers are a quorum, so that the service can return before the failed servers do. */
  readonly leavesQuorum: boolean;
  /** How long the fault lasts, if a comparison has fixed that for all its variants. See `faultMs`. */
  readonly forMs?: number | undefined;
}

export const isOfDisk = ({ fate }: Failure): boolean => fate === 'diskHung' || fate === 'diskFull';

/** Whether this is a failure in which the disk of a follower fails, and a restart of the leader forces an election. */
export const isAtElection = (failure: Failure): boolean =>
  isOfDisk(failure) && !failure.struck.includes(failure.leader);

type Row = readonly [FailureId, Fate, readonly Sid[]];

/**
 * The failures that this ensemble can have. Each of `sites` is a set of servers that fail together. If none is given,
 * the quorum groups or the shared machines are the sites.
 */
export function failuresOf(
  config: EnsembleConfig,
  sites: readonly (readonly Sid[])[],
  arePods = false,
): readonly Failure[] {
  const voters = byImportance(config);
  const [leader] = voters;
  if (leader === undefined) return [];
  const all = config.servers.map(({ sid }) => sid).sort((a, b) => a - b);
  const winner = dispensableWinner(config);
  // `--save` numbers its files in this order, so new rows come last.
  const rows: readonly Row[] = [
    ['leader-killed', 'killed', [leader]],
    ['leader-paused', 'paused', [leader]],
    ['leader-cut-off', 'cutOff', [leader]],
    ['follower-killed', 'killed', voters.slice(1).slice(-1)],
    ['follower-cut-off', 'cutOff', voters.slice(1).slice(-1)],
    ['observer-cut-off', 'cutOff', all.filter((sid) => !voters.includes(sid)).slice(0, 1)],
    ...siteRows(config, voters, sites.length > 0 ? sites : sitesOf(config)),
    ['rolling-restart', 'restartedInTurn', [...all.filter((sid) => sid !== leader), leader]],
    ['drain', 'evicted', arePods ? [leader] : []],
    // A StatefulSet replaces its pods from the highest number down, whichever leads.
    ['rollout', 'replacedInTurn', arePods ? all.toReversed() : []],
    ['power-failure', 'powerLost', all],
    ['leader-disk-hung', 'diskHung', [leader]],
    ['leader-disk-full', 'diskFull', [leader]],
    ['election-disk-hung', 'diskHung', winner],
    ['election-disk-full', 'diskFull', winner],
  ];
  const leaderIn = (id: FailureId, struck: readonly Sid[]): Sid | undefined => {
    const candidates = candidatesOf(config);
    // Losing a site costs most if the leader is in it, so a voter of that site is made the leader.
    if (id === 'site-lost') return voters.find((sid) => struck.includes(sid) && candidates.includes(sid));
    return id.startsWith('election') ? candidates[1] : undefined;
  };
  return rows
    .filter(([, , struck]) => struck.length > 0)
    .map(([id, fate, struck]) => ({
      id,
      fate,
      struck,
      leader: leaderIn(id, struck) ?? leader,
      leavesQuorum: hasQuorumWithout(config, struck),
    }));
}

/** The failure in which `count` voters lose power, the leader first. Undefined if there aren't that many. */
export function votersLost(config: EnsembleConfig, count: number): Failure | undefined {
  const struck = byImportance(config).slice(0, count);
  const [leader] = struck;
  if (leader === undefined || struck.length < count) return undefined;
  const leavesQuorum = hasQuorumWithout(config, struck);
  return {
    id: leavesQuorum ? 'minority-lost' : 'majority-lost',
    fate: 'powerLost',
    struck,
    leader,
    leavesQuorum,
  };
}

export const isOfVoters = ({ id }: Failure): boolean => id === 'minority-lost' || id === 'majority-lost';

function hasQuorumWithout(config: EnsembleConfig, absent: readonly Sid[]): boolean {
  const verifier = createVerifier(config);
  return verifier.containsQuorum(new Set([...verifier.votingMembers].filter((sid) => !absent.includes(sid))));
}

/** The voter that wins an election among equal histories. Empty if the other voters are no quorum without it. */
const dispensableWinner = (config: EnsembleConfig): readonly Sid[] =>
  candidatesOf(config)
    .slice(0, 1)
    .filter((best) => hasQuorumWithout(config, [best]));

/** Sorts the voters: first those that every quorum needs, then those with more weight, then those with higher sids. */
function byImportance(config: EnsembleConfig): readonly Sid[] {
  const verifier = createVerifier(config);
  const isSpare = (sid: Sid): number => Number(hasQuorumWithout(config, [sid]));
  return [...verifier.votingMembers].sort(
    (a, b) => isSpare(a) - isSpare(b) || verifier.weightOf(b) - verifier.weightOf(a) || b - a,
  );
}

function sitesOf(config: EnsembleConfig): readonly (readonly Sid[])[] {
  const isMember = (sid: Sid): boolean => config.servers.some((server) => server.sid === sid);
  const groups = [...(config.groups?.values() ?? [])].map((sids) => sids.filter(isMember));
  if (groups.length > 1) return groups;
  return machinesOf(config)
    .map(({ voters }) => voters)
    .filter(({ length }) => length > 1 && length < config.servers.length);
}

/**
 * Returns one failure for each site, in which that site loses power. Without sites, returns up to two failures: as many
 * voters lose power as a quorum can spare, and then one voter more.
 */
function siteRows(config: EnsembleConfig, voters: readonly Sid[], sites: readonly (readonly Sid[])[]): Row[] {
  if (sites.length > 0) return sites.map((site) => ['site-lost', 'powerLost', site]);
  if (isStandalone(config)) return [];
  const spare = survivalOf(config).servers;
  const rows: Row[] = [
    ['minority-lost', 'powerLost', voters.slice(0, spare)],
    ['majority-lost', 'powerLost', voters.slice(0, spare + 1)],
  ];
  return rows.filter(([, , struck]) => struck.length > 1);
}
