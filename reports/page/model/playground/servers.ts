import { listed } from '../../../../sim/kernel/numbers.ts';
import type { Party } from '../../../../sim/model/trace/party.ts';
import { type Lane, type Segment, segmentAt } from '../lanes.ts';
import type { RecordedRun } from '../recorded-run.ts';

/** A server of the playground at one moment. */
export interface ServerCondition {
  readonly party: Party;
  readonly name: string;
  readonly role: Role;
  readonly epoch: number;
  readonly isCutOff: boolean;
}

/** `elected` and `joining`: the election is over, but the server does not serve clients yet. */
export type Role = 'leader' | 'follower' | 'elected' | 'joining' | 'looking' | 'paused' | 'down';

export function roleOf(segment: Segment | undefined): Role {
  if (segment === undefined || segment.role === 'DOWN') return 'down';
  if (segment.isPaused) return 'paused';
  const serves = segment.phase === 'BROADCAST';
  if (segment.role === 'LEADING') return serves ? 'leader' : 'elected';
  if (segment.role === 'FOLLOWING') return serves ? 'follower' : 'joining';
  return 'looking';
}

export function serversAt(
  run: RecordedRun,
  lanes: readonly Lane[],
  moment: number,
): readonly ServerCondition[] {
  const isCutOff = (party: Party): boolean =>
    run.events.findLast(
      ({ at, event }) =>
        at <= moment &&
        (event.type === 'fault' || event.type === 'faultEnded') &&
        event.kind === 'isolate' &&
        event.struck.includes(party),
    )?.event.type === 'fault';
  return lanes
    .filter(({ kind }) => kind === 'server')
    .map((lane) => ({
      party: lane.party,
      name: lane.name,
      role: roleOf(segmentAt(lane, moment)),
      epoch: segmentAt(lane, moment)?.epoch ?? 0,
      isCutOff: isCutOff(lane.party),
    }));
}

const isWell = ({ role, isCutOff }: ServerCondition): boolean =>
  role !== 'down' && role !== 'paused' && !isCutOff;

const isMajority = (some: readonly ServerCondition[], all: readonly ServerCondition[]): boolean =>
  some.length * 2 > all.length;

/**
 * The leader and its followers, with the leader first. Empty if they are no majority. A server may consider itself the
 * leader and lead nobody, for example right after a long pause.
 */
export function workingQuorum(servers: readonly ServerCondition[]): readonly ServerCondition[] {
  const well = servers.filter(isWell);
  const followersOf = (leader: ServerCondition): readonly ServerCondition[] =>
    well.filter(({ role, epoch }) => (role === 'follower' || role === 'joining') && epoch === leader.epoch);
  const groups = well
    .filter(({ role }) => role === 'leader')
    .map((leader) => [leader, ...followersOf(leader)]);
  return groups.find((group) => isMajority(group, servers)) ?? [];
}

/** The state of the ensemble in one sentence. `before` has the servers just before the last fault. */
export function headlineOf(before: readonly ServerCondition[], now: readonly ServerCondition[]): string {
  const well = now.filter(isWell);
  if (well.length === 0) return 'No quorum: no server is left.';
  if (!isMajority(well, now))
    return `No quorum: ${listed(well.map(({ name }) => name))} alone is no majority.`;
  const [previous, leader] = [before, now].map((servers) => workingQuorum(servers)[0]?.name);
  if (leader === undefined) return leaderlessHeadline(well);
  if (leader === previous) return `${leader} is still the leader.`;
  if (previous !== undefined) return `${leader} has taken over from ${previous}.`;
  return isMajority(before.filter(isWell), before)
    ? `${leader} leads.`
    : `There is a quorum again, and ${leader} leads.`;
}

function leaderlessHeadline(well: readonly ServerCondition[]): string {
  if (well.every(({ role }) => role === 'follower'))
    return 'The leader is gone, and the others have not noticed yet.';
  const stale = well.find(({ role }) => role === 'leader');
  return stale === undefined
    ? 'The servers are electing a leader.'
    : `${stale.name} considers itself the leader, but has no quorum.`;
}

/** What a click does to a server. */
export interface Action {
  readonly label: string;
  readonly meaning: string;
  /** As in a scenario file, without its time. Undefined if the action is impossible now. */
  readonly fault: string | undefined;
  /** The action undoes an earlier fault. */
  readonly repairs: boolean;
  /** The action is for all servers, whichever server has the button. */
  readonly isForAll?: true;
}

/** The three things that can go wrong, by the labels of their buttons. */
export const FAULT_MEANINGS = {
  Crash: 'The process dies. Its connections close, so the others notice it at once.',
  Pause: 'The process stands still, as in a long garbage collection. The others hear only silence.',
  'Cut off': 'The process runs on, but the network carries nothing to it or from it.',
} as const;

const harm = (label: keyof typeof FAULT_MEANINGS, fault: string | undefined): Action => ({
  label,
  meaning: FAULT_MEANINGS[label],
  fault,
  repairs: false,
});

const repair = (label: string, meaning: string, fault: string): Action => ({
  label,
  meaning,
  fault,
  repairs: true,
});

/** The three buttons of a server. The button of an active fault becomes its repair, so that no button moves. */
export const actionsFor = ({ name, role, isCutOff }: ServerCondition): readonly Action[] => [
  role === 'down'
    ? repair('Restart', 'The process starts again, with what is on its disk.', `restart: ${name}`)
    : harm('Crash', `crash: ${name}`),
  role === 'paused'
    ? repair('Resume', 'The process goes on where it stood.', `resume: ${name}`)
    : harm('Pause', role === 'down' ? undefined : `pause: ${name}`),
  isCutOff
    ? { ...repair('Reconnect all', 'The network works again, for all servers.', 'heal: all'), isForAll: true }
    : harm('Cut off', `isolate: ${name}`),
];
