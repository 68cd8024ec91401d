/** The subjects `outage` and `delay`: why there was no service, or only a slow one. */
import { isRead, needsTxn } from '../../protocol/client-packets.ts';
import type { ClientCall } from '../evidence/znode-history.ts';
import { latencyText } from '../kernel/numbers.ts';
import { fromMs, type Micros, toMs } from '../kernel/time.ts';
import { type Party, processOf } from '../trace/party.ts';
import type { Outage } from '../trace/result.ts';
import { outageAt } from './connection.ts';
import { faultAmong, faultLink, hindrance, isBetween, isOfDisk, isOfProcess } from './faults.ts';
import type { RunHistory } from './history.ts';
import { callLink, eventLink, namesOf, requestOf } from './links.ts';
import { type Answer, joined, type Questions } from './question.ts';
import { lacksQuorum, membersAt } from './quorum.ts';
import { whyNotSynchronized } from './role.ts';
import { rule } from './rules.ts';
import { whyNoLeaderCame } from './standstill.ts';

export function whyOutage(history: RunHistory, { outage }: Questions['outage']): Answer {
  const [from, until] = [fromMs(outage.fromMs), fromMs(outage.fromMs + outage.ms)];
  const middle = Math.round((from + until) / 2);
  const [client] = history.clientsNamed(outage.clients[0]);
  if (!outage.ensemble && client !== undefined)
    return { outage, asks: [{ about: 'connection', client, at: middle }] };
  // An outage without an end is explained by what still keeps it up.
  const moments = outage.toMs === undefined ? [until - 1, middle, from + 1] : [middle, from + 1, until - 1];
  return joined({ outage }, whyNoCommit(history, outage, moments));
}

function whyNoCommit(history: RunHistory, outage: Outage, moments: readonly Micros[]): Answer {
  const [from, until] = [fromMs(outage.fromMs), fromMs(outage.fromMs + outage.ms)];
  const next = history.last('established', { from, until });
  const links = [
    next &&
      eventLink(
        history,
        next,
        `${history.nameOf(next.party)} became the leader of epoch ${next.event.epoch}.`,
      ),
  ];
  const at = moments.find((one) => lacksQuorum(history, one));
  const late = whyNotSynchronized(history, from, until);
  if (late !== undefined) {
    // A slow synchronization stops the writes only because other voters are missing too.
    const down = membersAt(history, from + 1).voters.filter((one) => history.isDown(one, from + 1));
    const missing = down.map((party) => ({ about: 'process', party, at: from + 1 }) as const);
    return joined({ links, asks: at === undefined ? missing : [{ about: 'quorum', at }] }, late);
  }
  const standstill = whyNoLeaderCame(history, from, until - 1);
  if (standstill !== undefined) return joined({ links }, standstill);
  if (at !== undefined) return { links, asks: [{ about: 'quorum', at }] };
  const leader = history.leaderAt(from);
  if (leader === undefined) return { links };
  if (next === undefined) {
    const fault = faultAmong(history, { at: from + 1 }, (one) => isOfProcess(one, leader));
    const asked = history.isDown(leader, until - 1)
      ? ({ about: 'process', party: leader, at: until - 1 } as const)
      : ({ about: 'quorum', at: from + 1, server: leader } as const);
    return fault ? { links: [faultLink(fault)], rules: [rule('writeNeedsLeader')] } : { asks: [asked] };
  }
  const first = [leader, ...next.event.acks]
    .flatMap(
      (of) => history.lastOf(['stoppedServing', 'crashed', 'exited'], { of, from, until: next.at }) ?? [],
    )
    .toSorted((a, b) => a.at - b.at)[0];
  const waited = history.first('stoppedServing', { of: next.party, from, until: next.at });
  const ends =
    waited && waited.at - from >= fromMs(history.plan.ensemble.tickTime) ? [waited] : first ? [first] : [];
  const answer: Answer = {
    links,
    rules: [ends[0] === waited && waited !== first ? undefined : rule('electionTakesTime')],
    asks: ends.map(({ party, at: endedAt }) => ({ about: 'roleEnd', server: party, at: endedAt })),
  };
  return joined(answer, lostSuccessor(history, from, next.at));
}

/** Undefined unless a server has won an election in that time and then crashed, so that another one was needed. */
function lostSuccessor(history: RunHistory, from: Micros, until: Micros): Answer | undefined {
  const won = history
    .all('elected', { from, until })
    .find(({ party, event }) => party === event.leader && history.isDown(party, until));
  return (
    won && {
      links: [eventLink(history, won, `${history.nameOf(won.party)} won the election.`)],
      asks: [{ about: 'process', party: won.party, at: until }],
    }
  );
}

export function whySlow(history: RunHistory, { call }: Questions['delay']): Answer {
  const { invokedAt: since, endedAt: at = since, body, session } = call;
  const client = processOf(call.party);
  const links = [
    callLink(
      history,
      call,
      `${requestOf(history, call)} was answered after ${latencyText(toMs(at - since))}.`,
    ),
  ];
  const outage = outageAt(history, client, Math.round((since + at) / 2));
  if (outage !== undefined) return { links, asks: [{ about: 'outage', outage }] };
  const server = history.attachmentOf(session, at)?.party;
  if (server === undefined) return { links };
  const ahead = history
    .callsOf(client)
    .findLast(
      (one) =>
        one !== call &&
        one.session === session &&
        needsTxn(one.body) &&
        one.invokedAt <= since &&
        (one.endedAt ?? 0) > (since + at) / 2,
    );
  if (isRead(body) && ahead !== undefined)
    return {
      links,
      rules: [rule('inOrder', 'Read through a session of its own.')],
      asks: [{ about: 'delay', call: ahead }],
    };
  return joined(
    { links },
    whySlowCommit(history, call, server) ?? {
      links: [faultLink(hindrance(history, client, server, { at, since }))],
    },
  );
}

/** Undefined unless the call is a write that has spent most of its time between the leader and its quorum. */
function whySlowCommit(history: RunHistory, call: ClientCall, server: Party): Answer | undefined {
  const { invokedAt: since, endedAt: at = since, answer, body } = call;
  if (!needsTxn(body)) return undefined;
  const proposed = history.first('proposed', { from: since, where: ({ txn }) => txn.zxid === answer?.zxid });
  const committed = history.first('committed', { from: since, where: ({ zxid }) => zxid === answer?.zxid });
  if (proposed === undefined || committed === undefined) return undefined;
  const { party: leader, event } = committed;
  const took = committed.at - proposed.at;
  if (took < (at - since) / 2) {
    const fault = faultAmong(
      history,
      { at, since },
      (one) => isBetween(one, server, leader) || isOfProcess(one, leader) || isOfDisk(one, server),
    );
    return fault && { links: [faultLink(fault)], rules: [rule('writeNeedsLeader')] };
  }
  const faults = event.acks.map((voter) =>
    faultAmong(
      history,
      { at: committed.at, since: proposed.at },
      (one) => isOfDisk(one, voter) || isOfProcess(one, voter) || isBetween(one, voter, leader),
    ),
  );
  const text = `${history.nameOf(leader)} had waited ${latencyText(toMs(took))} until ${namesOf(history, event.acks)} had logged that write.`;
  return {
    links: [...faults.map(faultLink), eventLink(history, committed, text)],
    rules: [rule('writeWaitsForDisks')],
  };
}
