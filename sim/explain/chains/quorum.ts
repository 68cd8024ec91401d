/** Tells which voters could work together at some moment, and whether they were a quorum. */
import { initialConfiguration } from '../../../protocol/membership.ts';
import { createVerifier } from '../../../protocol/quorum.ts';
import type { Micros } from '../../kernel/time.ts';
import { type Party, partySid } from '../../model/trace/party.ts';
import { membersOf } from '../../model/trace/event-words.ts';
import type { RunHistory } from '../history.ts';
import { closesPort, faultAmong, isBetween, isBlocking, isOfDisk, type PastFault } from './faults.ts';

interface Members {
  readonly voters: readonly Party[];
  readonly observers: readonly Party[];
}

/**
 * The voters and observers at that time, from the last reconfiguration, or else from the zoo.cfg. Servers may disagree
 * about them during a change, so `server` selects whose view counts.
 */
export function membersAt(history: RunHistory, until: Micros, server?: Party): Members {
  const reconfigured = history.last('reconfigured', { of: server, until });
  return reconfigured?.event ?? membersOf(initialConfiguration(history.configOf(server, until)));
}

const isStopped = (history: RunHistory, server: Party, at: Micros): boolean =>
  history.isDown(server, at) || history.isPaused(server, at);

export const stuckDisk = (history: RunHistory, server: Party, at: Micros): PastFault | undefined =>
  faultAmong(history, { at }, (fault) => isBlocking(fault) && isOfDisk(fault, server));

/**
 * Finds the fault that keeps two servers apart. A closed port refuses only new connections, so it does not count while
 * both servers still serve over their old ones. A broken connection does not count, because they can open another.
 */
export function cutBetween(history: RunHistory, one: Party, other: Party, at: Micros): PastFault | undefined {
  const isClosed = (fault: PastFault): boolean =>
    one !== other &&
    closesPort(fault, one, other) &&
    closesPort(fault, other, one) &&
    !(history.isServing(one, at) && history.isServing(other, at));
  return faultAmong(
    history,
    { at },
    (fault) =>
      isBlocking(fault) &&
      fault.cause.id !== 'brokenConnection' &&
      (isBetween(fault, one, other) || isClosed(fault)),
  );
}

/** The voters that one server can work with. This is no group of a zoo.cfg. */
interface Group extends Members {
  /** The voters that run, have a working disk, and can reach `viewpoint`. */
  readonly together: readonly Party[];
  /** The server from whose view the group is formed. Undefined if no voter works, and `together` is then empty. */
  readonly viewpoint: Party | undefined;
  readonly isQuorum: boolean;
}

/** Finds the group around this server. Without a server, it finds a group that is a quorum, or else the largest. */
export function groupAt(history: RunHistory, at: Micros, server?: Party): Group {
  const members = membersAt(history, at, server);
  const { groups, weights, servers } = history.configOf(server, at);
  const voting = servers.map((spec) => ({
    ...spec,
    learnerType: members.voters.includes(spec.sid) ? ('PARTICIPANT' as const) : ('OBSERVER' as const),
  }));
  const verifier = createVerifier({
    servers: voting,
    ...(groups && { groups }),
    ...(weights && { weights }),
  });
  const working = members.voters.filter(
    (one) => !isStopped(history, one, at) && !stuckDisk(history, one, at),
  );
  const groupOf = (viewpoint: Party | undefined): Group => {
    const together = working.filter(
      (one) => viewpoint !== undefined && !cutBetween(history, viewpoint, one, at),
    );
    const isQuorum = groups
      ? verifier.containsQuorum(new Set(together.map(partySid)))
      : together.length > members.voters.length / 2;
    return { ...members, viewpoint, together, isQuorum };
  };
  const all = (server === undefined ? working : [server]).map(groupOf);
  return (
    all.find(({ isQuorum }) => isQuorum) ??
    all.toSorted((a, b) => b.together.length - a.together.length)[0] ??
    groupOf(undefined)
  );
}

export const lacksQuorum = (history: RunHistory, at: Micros, server?: Party): boolean =>
  !groupAt(history, at, server).isQuorum;

/** The voters that are stopped, stuck or out of reach for this server, or else for the one with the largest group. */
export function missingVoters(history: RunHistory, at: Micros, server?: Party): readonly Party[] {
  const { voters, together } = groupAt(history, at, server);
  return voters.filter((one) => !together.includes(one));
}
