/** Selects the facts about processes and servers: why one was down, and how roles changed. */
import { groupBy, isIn } from '../../kernel/groups.ts';
import { type Micros, micros } from '../../kernel/time.ts';
import { isServer, type Party } from '../../model/trace/party.ts';
import type { EventOf } from '../../model/trace/trace-events.ts';
import { eventFact, type Facts, faultFact, requestFact } from '../facts/fact.ts';
import { ROLE_ENDS, type RunHistory } from '../history.ts';
import type { Recorded } from '../recording.ts';
import { damageOf, faultAmong, hindrance, isOfDisk, isOfProcess, type Period } from './faults.ts';
import { cutBetween, groupAt, stuckDisk } from './quorum.ts';

/** What stopped, paused or slowed the process. Empty if it ran normally at that time. */
export function ofProcess(history: RunHistory, party: Party, at: Micros): Facts {
  if (!history.isDown(party, at))
    return [faultFact(faultAmong(history, { at }, (one) => isOfProcess(one, party)))];
  const end = history.lastOf(['crashed', 'exited'], { of: party, until: at });
  const held = history.last('heldBack', { of: party, from: end?.at, until: at });
  return [eventFact(held), ...(end ? ofEnd(history, end) : [])];
}

/** The fault, probe or error that ended a process, or else just the end. */
function ofEnd(history: RunHistory, end: Recorded<'crashed' | 'exited'>): Facts {
  const { party, at, event } = end;
  if (event.type === 'exited') {
    const ofDisk = faultAmong(
      history,
      end,
      (one) => isOfDisk(one, party) && one.definition.harm === 'mayExit',
    );
    return [eventFact(end), faultFact(ofDisk ?? damageOf(history, [party], at) ?? lastHit(history, end))];
  }
  const moment = { of: party, from: at, until: at };
  const cause =
    history.last('killed', moment) ?? history.last('codeEnded', { ...moment, where: ({ error }) => !!error });
  if (cause !== undefined || event.isExit) return [eventFact(cause ?? end)];
  return [faultFact(lastHit(history, end)) ?? eventFact(end)];
}

/** The fault that stopped or restarted the process, or changed its files, around its last run. */
function lastHit(history: RunHistory, { party, at, event }: Recorded<'crashed' | 'exited'>) {
  // A server that exits while it starts was stopped, by the fault that matters, before that start.
  const before = event.type === 'exited' ? 'crashed' : 'started';
  const since = history.last(before, { of: party, until: micros(at - 1) })?.at ?? micros(0);
  return faultAmong(
    history,
    { at, since },
    ({ definition, targets }) =>
      definition.lasts === 'never' && ['process', 'data'].includes(definition.actsOn) && isIn(targets, party),
  );
}

/** What kept each missing voter away from `server`, or from the largest group. Empty if there was a quorum. */
export function ofQuorum(history: RunHistory, at: Micros, server?: Party): Facts {
  const { voters, together, viewpoint, isQuorum } = groupAt(history, at, server);
  if (isQuorum) return [];
  const ofMissing = voters
    .filter((voter) => !together.includes(voter))
    .flatMap((voter) =>
      history.isDown(voter, at) || history.isPaused(voter, at)
        ? ofProcess(history, voter, at)
        : faultFact(
            stuckDisk(history, voter, at) ??
              (viewpoint === undefined ? undefined : cutBetween(history, viewpoint, voter, at)),
          ),
    );
  return [...ofMissing, ...ofMembers(history, at)];
}

/** The last reconfiguration, which decided who the voters are. Empty if they're still those of the zoo.cfg. */
function ofMembers(history: RunHistory, until: Micros): Facts {
  const call = history.changes.findLast(({ at, txn }) => at <= until && txn.type === 'reconfig')?.call;
  if (call === undefined) return [];
  return [requestFact(call), eventFact(history.first('reconfigured', { from: call.invokedAt, until }))];
}

/** The last end of the server's role by `at`, and the faults that hit the server or its leader before that. */
export function ofRoleEnd(history: RunHistory, server: Party, at: Micros): Facts {
  const end = history.lastOf(ROLE_ENDS, { of: server, until: at });
  if (end === undefined) return [];
  if (end.event.type !== 'stoppedServing') return ofProcess(history, server, end.at);
  const elected = history.last('elected', { of: server, until: micros(end.at - 1) });
  const leader = elected?.event.leader ?? server;
  const leaderCrash = history.lastOf(['crashed', 'exited'], { of: leader, from: elected?.at, until: end.at });
  const leaderEnd = history.last('stoppedServing', {
    of: leader,
    from: history.last('established', { until: end.at })?.at,
    until: end.at,
  });
  return [
    eventFact(end),
    faultFact(hindrance(history, server, leader, { at: end.at }, [server, leader])),
    ...ofProcess(history, leader, leaderCrash?.at ?? end.at),
    ...ofQuorum(history, end.at, leader),
    eventFact(leaderEnd),
  ];
}

/** How the server came to the role that it had at that time. */
export function ofRole(history: RunHistory, server: Party, at: Micros): Facts {
  if (history.isDown(server, at)) return ofProcess(history, server, at);
  const elected = history.last('elected', { of: server, until: at });
  const leader = elected?.event.leader ?? server;
  const isServing = history.isServing(server, at);
  const ownVote = history.last('voteChanged', {
    of: server,
    until: at,
    where: (vote) => vote.leader === server,
  });
  return [
    isServing || leader === server ? eventFact(elected) : undefined,
    eventFact(history.last('established', { until: at })),
    faultFact(hindrance(history, server, leader, { at }, [server])),
    ...ofProcess(history, leader, at),
    ...ofQuorum(history, at, server),
    ...ofRoleEnd(history, server, at),
    leader === server || !isServing ? undefined : eventFact(ownVote),
    elected && faultFact(faultAmong(history, { at: elected.at }, ({ targets }) => targets.some(isServer))),
    ...(isServing ? [] : ofJoining(history, server, at)),
  ];
}

/** What a running server that doesn't serve has been through since it started or last served. */
export function ofJoining(history: RunHistory, server: Party, at: Micros): Facts {
  const since = history.lastOf(['started', 'stoppedServing'], { of: server, until: at })?.at;
  const byLeader = {
    from: since,
    until: at,
    where: ({ learner }: { readonly learner: Party }) => learner === server,
  };
  const host = history.plan.ensemble.servers.find(({ sid }) => sid === server)?.host;
  const missesServer = (failed: EventOf<'connectFailed'>): boolean =>
    isOfName(failed) && failed.address.startsWith(`${host}:`);
  return [
    eventFact(history.last('servingReadOnly', { of: server, from: since, until: at })),
    // The first attempt to synchronize is shown, and later ones only count as repetitions of its end.
    eventFact(history.first('syncDecision', byLeader)),
    ...history.all('learnerDropped', byLeader).map((one) => eventFact(one)),
    eventFact(history.last('connectFailed', { from: since, until: at, where: missesServer })),
    ...setbacks(history, { since, at }, server),
    faultFact(damageOf(history, [server], at)),
  ];
}

/** The election that made this leader: what ended the previous leader's term, and the winning vote. */
export function ofNewLeader(history: RunHistory, established: Recorded<'established'>): Facts {
  const { party, at } = established;
  const previous = history.last('established', { until: micros(at - 1) });
  return [
    eventFact(established),
    ...(previous ? ofTermEnd(history, previous, at) : []),
    eventFact(history.last('elected', { of: party, until: at })),
  ];
}

/** What ended a leader's term: its own role end, or else the first follower that left it. */
export function ofTermEnd(
  history: RunHistory,
  { party, at: from, event }: Recorded<'established'>,
  until: Micros,
): Facts {
  const end =
    history.firstOf(ROLE_ENDS, { of: party, from, until }) ?? history.last('stoppedServing', { from, until });
  const left = history.all('stoppedServing', { from, until: end?.at }).filter((one) => one.party !== party);
  const last = left.findLast((one) => isIn<Party>(event.acks, one.party)) ?? left.at(-1);
  const isPaused = end !== undefined && last !== undefined && history.isPaused(party, last.at);
  const first = isPaused ? last : end;
  return first ? ofRoleEnd(history, first.party, first.at) : [];
}

/** The events that keep a server from joining an ensemble, the most telling first. */
const SETBACKS = [
  ...(['exited', 'killed', 'deadlock', 'handshakeRefused', 'writeFailed', 'heldBack'] as const),
  ...(['connectFailed', 'state', 'learnerDropped'] as const),
];

/** The last kinds of setback that servers had in the period, each for one server and with its repetitions. */
export function setbacks(history: RunHistory, { since: from, at: until }: Period, of?: Party): Facts {
  return SETBACKS.flatMap((type) => {
    const all = history
      .all(type, { of, from, until })
      .filter((one) => isServer(one.party) && isSetback(history, one));
    const reasonOf = ({ event }: Recorded): unknown => ('reason' in event ? event.reason : '');
    return [...groupBy(all.toReversed(), reasonOf).values()]
      .slice(0, MAX_REASONS)
      .flatMap((same) => same.filter(({ party }) => party === same[0].party).map((one) => eventFact(one)));
  });
}

const MAX_REASONS = 2;

/** Whether the attempt failed because a host name didn't resolve, or resolved to an old address. */
export const isOfName = ({ reason }: EventOf<'connectFailed'>): boolean =>
  reason === 'unresolved' || reason === 'oldAddress';

function isSetback(history: RunHistory, { event, party, at }: Recorded): boolean {
  if (event.type === 'connectFailed') return isOfName(event);
  if (event.type === 'learnerDropped')
    return !history.isServing(event.learner, at) && !history.isDown(event.learner, at);
  if (event.type !== 'state') return true;
  // A role in which the server served ends with a `stoppedServing` event that has the same reason.
  const from = history.last('elected', { of: party, until: at })?.at;
  const hasServed = history.first('serving', { of: party, from, until: at }) !== undefined;
  return event.to === 'LOOKING' && event.from !== 'LOOKING' && !hasServed;
}
