import type { ServerSpec } from '../../../protocol/config.ts';
import { sid as toSid, type Sid } from '../../../protocol/ids.ts';
import type { LearnerType } from '../../../protocol/packets.ts';
import { type RandomSource, randomFor, type Weights } from './random-source.ts';
import type { RunDraft } from './draft.ts';
import type { Topology } from './topology.ts';

/** The roles of the members. Other servers may be up too: they follow the leader without a vote. */
export type MemberRoles = ReadonlyMap<Sid, LearnerType>;

export interface Reconfig {
  /** The new roles. Undefined: the server is removed. */
  readonly changes: ReadonlyMap<Sid, LearnerType | undefined>;
  /** All members, if the request lists the whole membership instead of the changes. */
  readonly members?: MemberRoles | undefined;
}

/** A reconfiguration as the operator has planned it. */
export interface PlannedReconfig extends Reconfig {
  /** When the operator first asks for it. */
  readonly atMs: number;
  /** The members before and after it, if all earlier ones have succeeded. */
  readonly from: MemberRoles;
  readonly to: MemberRoles;
  /** This server gets another quorum port. If it leads, it has to hand over to another one. */
  readonly movedServer: Sid | undefined;
}

/** ZooKeeper refuses a configuration with fewer voters, because these ensembles keep standaloneEnabled=true. */
const MIN_VOTERS = 2;
const MAX_RECONFIGS = 5;
/** Reconfigurations start this late, because the first leader must first give the configuration its version. */
export const FIRST_RECONFIG_MS = 800;

/** An ensemble of one server has no configuration that could change. */
export const hasReconfigs = ({ reconfigs, participants }: RunDraft): boolean =>
  reconfigs !== undefined && participants >= MIN_VOTERS;

/** The server zk`n`, with the id `n` and the usual ports. */
export const numberedServer = (n: number, learnerType: LearnerType): ServerSpec => ({
  sid: toSid(n),
  host: `zk${n}`,
  quorumPort: 2888,
  electionPort: 3888,
  clientPort: 2181,
  learnerType,
});

/** Servers that are not members at the start of the run. `first` is the id of the first of them. */
export function joiningServers({ reconfigs = 0 }: RunDraft, first: number): readonly ServerSpec[] {
  const random = randomFor('joining servers', reconfigs);
  return Array.from({ length: random.oneOf([1, 2, 2]) }, (_, i) => ({
    ...numberedServer(first + i, drawRole(random)),
    joins: true,
  }));
}

const drawRole = (random: RandomSource): LearnerType => (random.chance(0.8) ? 'PARTICIPANT' : 'OBSERVER');

/** Plans the reconfigurations of a run. Each one assumes that all earlier ones have succeeded. */
export function reconfigsOf(draft: RunDraft, servers: readonly ServerSpec[]): readonly PlannedReconfig[] {
  if (!hasReconfigs(draft)) return [];
  const random = randomFor('reconfigs', draft.reconfigs ?? 0);
  const drawTimes = draft.schedule.kind === 'reshuffle' ? drawSpacedTimes : drawAnyTimes;
  let to = firstMembers(servers);
  return drawTimes(random, draft.durationMs).map((atMs) => {
    const from = to;
    const onlyMoves = random.chance(0.15);
    const changes = new Map(
      onlyMoves ? [] : (random.chance(0.5) ? drawNewRoles : drawChanges)(random, from, servers),
    );
    to = after({ changes }, from);
    const movedServer = onlyMoves || random.chance(0.1) ? drawMovedServer(random, to) : undefined;
    if (movedServer !== undefined) changes.set(movedServer, 'PARTICIPANT');
    return { changes, ...(random.chance(0.25) && { members: to }), atMs, from, to, movedServer };
  });
}

const drawMovedServer = (random: RandomSource, members: MemberRoles): Sid =>
  random.chance(0.7) ? likelyLeader(members) : random.oneOf(withRole(members, 'PARTICIPANT'));

/** Requests are seconds or milliseconds apart. */
function drawAnyTimes(random: RandomSource, durationMs: number): readonly number[] {
  let nextMs = random.int(FIRST_RECONFIG_MS, Math.max(FIRST_RECONFIG_MS, Math.floor(durationMs / 3)));
  return Array.from({ length: random.int(1, MAX_RECONFIGS) }, () => {
    const atMs = Math.min(nextMs, durationMs - 1);
    nextMs += random.chance(0.35) ? random.ms(1, 100) : random.ms(200, Math.floor(durationMs / 4));
    return atMs;
  });
}

/** One request or two, with time for faults before and after each. */
const drawSpacedTimes = (random: RandomSource, durationMs: number): readonly number[] =>
  [0.35, ...random.some([0.7], 0.2)].map((share) => Math.floor(share * durationMs));

/** Of voters with the same history, the one with the highest id is elected. */
export const likelyLeader = (members: MemberRoles): Sid =>
  toSid(Math.max(...withRole(members, 'PARTICIPANT')));

export const firstMembers = (servers: readonly ServerSpec[]): MemberRoles =>
  new Map(servers.filter(({ joins }) => joins !== true).map((one) => [one.sid, one.learnerType]));

function after({ changes, members }: Reconfig, before: MemberRoles): MemberRoles {
  if (members !== undefined) return members;
  const changed = [...before, ...changes].filter(
    ([sid]) => !changes.has(sid) || changes.get(sid) !== undefined,
  );
  return new Map(changed as readonly (readonly [Sid, LearnerType])[]);
}

export const withRole = (members: MemberRoles, role: LearnerType): readonly Sid[] =>
  [...members].flatMap(([sid, one]) => (one === role ? [sid] : []));

/**
 * Changes many servers at once, so that a quorum of the old members and one of the new members need not overlap.
 * Servers without a vote usually get one, and the leader usually keeps its vote.
 */
function drawNewRoles(
  random: RandomSource,
  members: MemberRoles,
  servers: readonly ServerSpec[],
): Reconfig['changes'] {
  const leader = likelyLeader(members);
  const share = random.oneOf([0, 0.5, 1]);
  const drawNewRole = (sid: Sid): LearnerType | undefined => {
    const losesVote = members.get(sid) === 'PARTICIPANT' && sid !== leader ? share : 0.15;
    return random.chance(losesVote)
      ? random.oneOf(['OBSERVER', 'OBSERVER', undefined] as const)
      : 'PARTICIPANT';
  };
  const roles = servers.map(({ sid }) => [sid, drawNewRole(sid)] as const);
  const changes = new Map(roles.filter(([sid, role]) => members.get(sid) !== role));
  const isAllowed = withRole(after({ changes }, members), 'PARTICIPANT').length >= MIN_VOTERS;
  return changes.size > 0 && isAllowed ? changes : drawChanges(random, members, servers);
}

/** A server joins, leaves, takes the place of another one, or gets or loses its vote. */
function drawChanges(
  random: RandomSource,
  members: MemberRoles,
  servers: readonly ServerSpec[],
): Reconfig['changes'] {
  const voters = withRole(members, 'PARTICIPANT');
  const observers = withRole(members, 'OBSERVER');
  const others = servers.map(({ sid }) => sid).filter((sid) => !members.has(sid));
  const canJoin = others.length > 0;
  const canLeave = voters.length > MIN_VOTERS;
  const canRise = observers.length > 0;
  type Change = readonly [Sid, LearnerType | undefined];
  const choices: Weights<() => readonly Change[]> = [
    [canJoin ? 4 : 0, () => [[random.oneOf(others), drawRole(random)]]],
    [
      canJoin ? 4 : 0,
      () => [
        [random.oneOf(others), 'PARTICIPANT'],
        [random.oneOf(voters), undefined],
      ],
    ],
    [canLeave ? 3 : 0, () => [[random.oneOf([...members.keys()]), undefined]]],
    [canLeave ? 2 : 0, () => [[random.oneOf(voters), 'OBSERVER']]],
    [canRise ? 8 : 0, () => [[random.oneOf(observers), 'PARTICIPANT']]],
    // All servers keep their roles, and only the version is new.
    [1, () => [[random.oneOf(voters), 'PARTICIPANT']]],
  ];
  return new Map(random.weighted(choices)());
}

/**
 * The first configuration, and all configurations to which these reconfigurations may lead. Each reconfiguration may
 * fail, take effect after a later one, or take effect twice.
 */
export function possibleConfigurations(first: Topology, reconfigs: readonly Reconfig[]): readonly Topology[] {
  if (reconfigs.length === 0) return [first];
  const { servers } = first;
  const found = new Map<string, readonly ServerSpec[]>();
  const open = [firstMembers(servers)];
  for (let members = open.pop(); members !== undefined; members = open.pop()) {
    const configuration = withRoles(servers, members);
    const key = configuration.map(({ sid, learnerType }) => `${sid} ${learnerType}`).join();
    const isRefused = withRole(members, 'PARTICIPANT').length < MIN_VOTERS;
    if (found.has(key) || isRefused) continue;
    found.set(key, configuration);
    for (const reconfig of reconfigs) open.push(after(reconfig, members));
  }
  return [...found.values()].map((servers) => ({ servers }));
}

const withRoles = (servers: readonly ServerSpec[], members: MemberRoles): readonly ServerSpec[] =>
  servers.flatMap((server) => {
    const learnerType = members.get(server.sid);
    return learnerType === undefined ? [] : [{ ...server, learnerType }];
  });
