/** Explains why a server led, followed or looked for a leader, and why it gave up its role. */
import { isLeaderSilent, Reason } from '../../../protocol/reasons.ts';
import { fromMs, type Micros, micros } from '../../kernel/time.ts';
import type { Party } from '../../model/trace/party.ts';
import { candidatesOf, compareVotes, ELECTION_ENDS, reasonOfElection, whyBetter } from './election.ts';
import {
  damageOf,
  faultAmong,
  faultLink,
  hindrance,
  isBetween,
  isBlocking,
  isCutOff,
  isOfDisk,
  isOfProcess,
  type Period,
} from './faults.ts';
import { ROLE_ENDS, type RunHistory } from '../history.ts';
import { absenceLink, changeLink, eventLink } from '../links.ts';
import { type Answer, joined, type Questions, UNKNOWN } from '../question.ts';
import { lacksQuorum, membersAt } from './quorum.ts';
import type { Recorded } from '../recording.ts';
import { initLimitRule, rule, syncLimitRule } from '../rules.ts';
import { whyLeftOut, whyNoLeaderCame } from './standstill.ts';

/**
 * Explains the state of a server at a moment. The state that was `wanted` chooses the question. For example, a follower
 * that should be LOOKING has not noticed a fault yet, and one that should be LEADING has lost an election.
 */
export function whyRole(history: RunHistory, asked: Questions['role']): Answer {
  const { server, at, wanted } = asked;
  if (history.isDown(server, at)) return { asks: [{ about: 'process', party: server, at }] };
  const start = history.last('started', { of: server, until: at });
  const state = history.last('state', { of: server, from: start?.at, until: at });
  if (wanted === 'DOWN')
    return { links: [start && eventLink(history, start, `${history.nameOf(server)} started.`)] };
  const isObserver = membersAt(history, at, server).observers.includes(server);
  if (isObserver && start !== undefined && (wanted === 'LEADING' || wanted === 'FOLLOWING'))
    return {
      links: [eventLink(history, start, `${history.nameOf(server)} started as an observer.`)],
      rules: [rule('observerHasNoVote')],
    };
  if (history.isPaused(server, at)) return { asks: [{ about: 'process', party: server, at }] };
  const elected = history.last('elected', { of: server, from: start?.at, until: at });
  if (elected === undefined || state?.event.to === 'LOOKING' || !history.isServing(server, at))
    return whyLooking(history, server, at);
  if (wanted === 'LOOKING') return whyStays(history, server, at);
  if (wanted === 'LEADING' && isCutOff(history, server, elected.event.leader, at))
    return whyStays(history, server, at);
  return whyElected(history, elected);
}

/**
 * Explains why a running server did not serve. It tries these explanations in order:
 * 1. The server had no quorum.
 * 2. A synchronization took longer than initLimit.
 * 3. The servers chose a leader that could not lead, or this server could not join the leader.
 * 4. Nothing was wrong, and the election had not ended yet.
 */
function whyLooking(history: RunHistory, server: Party, at: Micros): Answer {
  if (lacksQuorum(history, at, server))
    return { rules: [rule('noLeaderNoService')], asks: [{ about: 'quorum', at, server }] };
  const name = history.nameOf(server);
  const start = history.last('started', { of: server, until: at });
  const left = history.last('stoppedServing', { of: server, from: start?.at, until: at });
  const from = micros(Math.max(left?.at ?? 0, start?.at ?? 0));
  const obstacle =
    whyNotSynchronized(history, from, at, server) ??
    whyNoLeaderCame(history, from, at) ??
    whyLeftOut(history, server, at);
  if (obstacle !== undefined) return obstacle;
  const serving = history.first('serving', { of: server, from: at });
  const later = serving && eventLink(history, serving, `${name} began to serve.`);
  if (left !== undefined)
    return { links: [later], rules: [rule('electionTakesTime')], asks: [{ about: 'roleEnd', server, at }] };
  return { links: [start && eventLink(history, start, `${name} started, and looked for a leader.`), later] };
}

/**
 * Explains a synchronization that took longer than initLimit, for example a large snapshot over a slow link. The leader
 * then drops that learner, or steps down if it lacks a quorum without it. Returns undefined if neither has happened in
 * the period. With `server`, only a synchronization of that learner or leader counts.
 */
export function whyNotSynchronized(
  history: RunHistory,
  from: Micros,
  until: Micros,
  server?: Party,
): Answer | undefined {
  const { nameOf } = history;
  const gaveUp = history.last('state', {
    from,
    until,
    where: ({ reason }) => reason.startsWith(Reason.LEADER_TIMEOUT),
  });
  const dropped = history.last('learnerDropped', {
    from,
    until,
    where: ({ learner, reason }) => learner === server && reason === Reason.LEARNER_SILENT,
  });
  const end = dropped && !history.isServing(dropped.event.learner, micros(dropped.at - 1)) ? dropped : gaveUp;
  const elected = end && history.last('elected', { of: end.party, until: micros(end.at - 1) });
  const sync =
    end &&
    history.last('syncDecision', {
      of: end.party,
      from: elected?.at,
      until: end.at,
      where: ({ learner }) => learner === (server ?? learner) || server === end.party,
    });
  if (end === undefined || sync === undefined) return undefined;
  const { learner, mode } = sync.event;
  const period = { at: end.at, since: sync.at };
  const fault = hindrance(history, end.party, learner, period, [end.party, learner]);
  return {
    links: [
      faultLink(fault ?? (mode === 'SNAP' ? damageOf(history, [learner], sync.at) : undefined)),
      eventLink(
        history,
        sync,
        `${nameOf(end.party)} began to send ${nameOf(learner)} ${mode === 'SNAP' ? 'a snapshot of all data' : 'the txns that it lacked'}.`,
      ),
      eventLink(
        history,
        end,
        `${nameOf(end.party)} gave up, because ${nameOf(learner)} had not finished within initLimit.`,
      ),
    ],
    rules: [initLimitRule(history.configOf(end.party, end.at), fault === undefined || !isBlocking(fault))],
  };
}

/**
 * Explains why a server still had its role. Either it had not noticed a fault yet, because it waits for syncLimit, or
 * its leader still had a majority. A fault that the leader has survived, such as a short pause, is named too, because
 * the user has probably expected it to end the role.
 */
export function whyStays(history: RunHistory, server: Party, at: Micros): Answer {
  const elected = history.last('elected', { of: server, until: at });
  if (elected === undefined || !history.isServing(server, at))
    return { asks: [{ about: 'role', server, at }] };
  const { leader } = elected.event;
  const name = history.nameOf(server);
  const absence = { event: 'stoppedServing', of: server, from: elected.at, until: at } as const;
  const limit = syncLimitRule(history.configOf(server, at));
  const unnoticed = absenceLink(
    history,
    absence,
    `${name} had not noticed that yet, and still ${leader === server ? 'led' : 'served'}.`,
  );
  if (lacksQuorum(history, at, server))
    return { links: [unnoticed], rules: [limit], asks: [{ about: 'quorum', at, server }] };
  if (leader !== server && history.isDown(leader, at))
    return { links: [unnoticed], rules: [limit], asks: [{ about: 'process', party: leader, at }] };
  const fault = leader === server ? undefined : hindrance(history, server, leader, { at });
  if (fault !== undefined && isBlocking(fault))
    return { links: [faultLink(fault), unnoticed], rules: [limit] };
  if (leader !== server)
    return { links: [absenceLink(history, absence, `${name} still followed ${history.nameOf(leader)}.`)] };
  const survived = faultAmong(
    history,
    { at, since: elected.at },
    (one) =>
      isOfProcess(one, server) ||
      (isBlocking(one) &&
        one.definition.actsOn === 'network' &&
        membersAt(history, at).voters.every((other) => other === server || isBetween(one, server, other))),
  );
  const disk = faultAmong(history, { at, since: elected.at }, (one) => isOfDisk(one, server));
  return {
    links: [
      faultLink(survived ?? disk),
      absenceLink(history, absence, `${name} still led, with a majority.`),
    ],
    rules: [survived ? limit : undefined, rule('leaderStays'), disk && rule('majorityIsEnough')],
  };
}

/**
 * Explains why the server of this event has chosen that leader. There are four cases:
 * 1. The server has won. It is compared with the best other candidate.
 * 2. It has voted for the winner. The winner is compared with it.
 * 3. It has voted for the winner, lost its role later, and found the same leader again, for example after a restart.
 * 4. It had no part in the victory, for example because it was down, and has found the leader afterwards.
 */
export function whyElected(history: RunHistory, elected: Recorded<'elected'>): Answer {
  const { party: server, at, event } = elected;
  const { nameOf } = history;
  const name = nameOf(server);
  const leaderName = nameOf(event.leader);
  // A follower may end the election before the winner does, so the search goes on until a leader is established.
  const won = history.last('elected', {
    of: event.leader,
    until: micros(Math.max(at, history.first('established', { from: at })?.at ?? at)),
    where: ({ leader, round }) => leader === event.leader && round === event.round,
  });
  if (won === undefined) return { links: [eventLink(history, elected, `${name} followed ${leaderName}.`)] };
  const votes = [...ELECTION_ENDS, 'voteChanged' as const]
    .flatMap((type) => history.all(type, { until: won.at }))
    .toSorted((a, b) => a.at - b.at);
  const victoryLink = (reason = reasonOfElection(votes, event, nameOf)) =>
    eventLink(history, won, `${leaderName} won the election, because ${reason}.`);
  if (server === event.leader) return { links: [victoryLink()], rules: [rule('newestWins')] };

  const start = history.last('started', { of: server, until: at });
  const left = history.lastOf(ROLE_ENDS, { of: server, until: at });
  const whyItLeft = left && ({ about: 'roleEnd', server, at: left.at } as const);
  const joinLinks = [
    start !== undefined && start.at > won.at ? eventLink(history, start, `${name} started.`) : undefined,
    eventLink(history, elected, `${name} found that leader, and followed it.`),
  ];
  const candidates = candidatesOf(votes, event);
  const winner = candidates.get(event.leader)?.own;
  const { own, agreedAt } = candidates.get(server) ?? {};
  if (winner === undefined || own === undefined || agreedAt === undefined)
    return {
      links: [eventLink(history, won, `${leaderName} was elected without ${name}.`), ...joinLinks],
      rules: [rule('joinsTheLeader'), left ? undefined : rule('electionDoesNotWait')],
      asks: [whyItLeft],
    };

  const isBeaten = compareVotes(winner, own) > 0;
  const victory = victoryLink(isBeaten ? whyBetter(winner, own, nameOf) : undefined);
  const order = isBeaten ? rule('newestWins') : undefined;
  const hasRejoined = history.lastOf(ELECTION_ENDS, {
    of: server,
    from: micros(agreedAt + 1),
    until: micros(at - 1),
  });
  if (hasRejoined !== undefined)
    return { links: [victory, ...joinLinks], rules: [rule('joinsTheLeader'), order], asks: [whyItLeft] };
  // If the server was away earlier, that explains why its history is older, but not why its number is lower.
  const isBehind = own.peerEpoch < winner.peerEpoch || own.zxid < winner.zxid;
  return { links: [victory], rules: [order], asks: [isBehind ? whyItLeft : undefined] };
}

/** A reconfiguration ends a role within half a tick of its commit. So one that is older than this is not the cause. */
const TICKS_AFTER_RECONFIG = 1;

/**
 * Explains the last end of the server's role up to that time. The server may have crashed, used up its zxids, been
 * reconfigured, stepped down as the leader, or lost its leader.
 */
export function whyLeft(history: RunHistory, { server, at: until }: Questions['roleEnd']): Answer {
  const end = history.lastOf(ROLE_ENDS, { of: server, until });
  if (end === undefined) return UNKNOWN;
  const { at, event } = end;
  if (event.type !== 'stoppedServing') return { asks: [{ about: 'process', party: server, at }] };
  const config = history.configOf(server, at);
  const elected = history.last('elected', { of: server, until: micros(at - 1) });
  const leader = elected?.event.leader ?? server;
  const name = history.nameOf(server);
  const text =
    leader === server
      ? `${name} stopped leading: ${event.reason}.`
      : `${name} left its leader ${history.nameOf(leader)}: ${event.reason}.`;
  const links = [eventLink(history, end, text)];
  if (event.reason === Reason.ZXID_ROLLOVER) return { links, rules: [rule('zxidRollover')] };
  const reconfig = history.changes.findLast(
    (change) =>
      change.txn.type === 'reconfig' &&
      change.at <= at &&
      change.at >= at - fromMs(TICKS_AFTER_RECONFIG * config.tickTime),
  );
  if (reconfig !== undefined)
    return { links: [changeLink(history, reconfig), ...links], rules: [rule('reconfigMovesRoles')] };
  // A server gives up after syncLimit ticks without a packet, and a leader checks that only twice in a tick. So the
  // fault must have been active within the last syncLimit + 1 ticks.
  const period = {
    at,
    since: micros(Math.max(elected?.at ?? 0, at - fromMs((config.syncLimit + 1) * config.tickTime))),
  };
  const hasWaited = isLeaderSilent(event.reason) || event.reason === Reason.TOO_FEW_FOLLOWERS;
  const why =
    leader === server
      ? whySteppedDown(history, server, period)
      : whyLostLeader(history, server, leader, period);
  const asked = why.asks?.[0]?.about;
  // If the leader's own role has ended, the link "the learner left its leader" is shown only after a timeout.
  if (asked === 'roleEnd' && !hasWaited) return why;
  const hasTimedOut = isLeaderSilent(event.reason) || (hasWaited && asked === undefined);
  return joined({ links, rules: [hasTimedOut ? syncLimitRule(config) : undefined] }, why);
}

/**
 * Explains why a leader gave up. It looks for a pause of the leader, then for a lost quorum, for voters that have
 * restarted, and for a fault of the last follower that it dropped. If it dropped none, its disk may have been stuck.
 */
function whySteppedDown(history: RunHistory, server: Party, period: Required<Period>): Answer {
  const own = faultAmong(history, period, (fault) => isOfProcess(fault, server) && isBlocking(fault));
  if (own !== undefined) return { links: [faultLink(own)] };
  const dropped = history.last('learnerDropped', { of: server, from: period.since, until: period.at });
  const at = [period.at, dropped?.at ?? period.at].find((one) => lacksQuorum(history, one, server));
  if (at !== undefined) return { asks: [{ about: 'quorum', at, server }] };
  const gone = membersAt(history, period.at, server).voters.flatMap(
    (of) => history.last('crashed', { of, from: period.since, until: period.at }) ?? [],
  );
  if (gone.length > 0)
    return { asks: gone.map(({ party, at: end }) => ({ about: 'process', party, at: end })) };
  if (dropped === undefined)
    return {
      links: [
        faultLink(faultAmong(history, period, (fault) => isOfDisk(fault, server) && isBlocking(fault))),
      ],
    };
  const { learner } = dropped.event;
  return { links: [faultLink(hindrance(history, server, learner, period, [learner]))] };
}

/**
 * Explains why a learner left its leader. If the leader's role had ended too, the chain goes on with that end. But a
 * cut between the two that still lasts takes priority, because the learner could not have noticed the leader's end.
 */
function whyLostLeader(history: RunHistory, server: Party, leader: Party, period: Required<Period>): Answer {
  const ofLeader = history.lastOf(ROLE_ENDS, { of: leader, from: period.since, until: period.at });
  const fault = hindrance(history, server, leader, period, [server]);
  const isFaultFirst =
    fault !== undefined &&
    isBlocking(fault) &&
    isBetween(fault, server, leader) &&
    fault.endedAt >= period.at;
  if (ofLeader !== undefined && !isFaultFirst)
    return { asks: [{ about: 'roleEnd', server: leader, at: ofLeader.at }] };
  return { links: [faultLink(fault)] };
}

/**
 * Explains why there was an election before this leader was established. The cause is the end of the previous leader's
 * role. If that role has not ended, the cause is the server of the new quorum that gave up its old role last. The first
 * leader of a run has no predecessor, so the answer says why it has won.
 */
export function whyNewLeader(history: RunHistory, established: Recorded<'established'>): Answer {
  const { party: server, at, event } = established;
  const before = history.last('established', { until: micros(at - 1) });
  const links = [
    eventLink(history, established, `${history.nameOf(server)} became the leader of epoch ${event.epoch}.`),
  ];
  if (before === undefined) {
    const elected = history.last('elected', { of: server, until: at });
    return joined({ links }, elected && whyElected(history, elected));
  }
  const left = [...new Set([before.party, ...event.acks])]
    .flatMap((of) => history.lastOf(ROLE_ENDS, { of, from: before.at, until: at }) ?? [])
    .toSorted((a, b) => a.at - b.at);
  const decisive = left.find(({ party }) => party === before.party) ?? left.at(-1);
  return { links, asks: [decisive && { about: 'roleEnd', server: decisive.party, at: decisive.at }] };
}
