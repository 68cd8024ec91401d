/** Explains why there was an outage, and why a request was slow. */
import { MORE_CORES } from '../../model/trace/chain.ts';
import { isRead, needsTxn } from '../../../protocol/client-packets.ts';
import { timeIn, type Obstacle, type Outage } from '../../model/trace/result.ts';
import { whyApart } from './apart.ts';
import type { ClientCall } from '../code/znode-history.ts';
import { latencyText, sum } from '../../kernel/numbers.ts';
import { fromMs, type Micros, toMs, micros } from '../../kernel/time.ts';
import { type Party, processOf } from '../../model/trace/party.ts';
import { outageAt } from './connection.ts';
import { faultAmong, faultLink, hindersForwarding, hindrance, isOfProcess, makesLag } from './faults.ts';
import { whySendBlocked } from './full-socket.ts';
import type { RunHistory } from '../history.ts';
import { callLink, eventLink, namesOf, requestOf, absenceLink, asCause } from '../links.ts';
import { type Answer, joined, type Questions, type Rule } from '../question.ts';
import { lacksQuorum, membersAt } from './quorum.ts';
import { whyNotSynchronized } from './role.ts';
import { rule } from '../rules.ts';
import { whyNoLeaderCame } from './standstill.ts';
import { whyWaited } from '../waits/causes.ts';
import type { Span } from '../waits/critical-path.ts';
import { type MeasuredWait, spanOf, waitForAnswer, waitForService, waitOfEnsemble } from '../waits/waits.ts';
import { isIn } from '../../kernel/groups.ts';

export function whyOutage(history: RunHistory, { outage, client: asked }: Questions['outage']): Answer {
  const client = asked ?? (outage.ensemble ? undefined : history.clientsNamed(outage.clients[0])[0]);
  const span = asked === undefined ? spanOf(outage) : wholeSpan(history, outage, asked);
  const onlyReads = history.run.readOutages.includes(outage);
  const wait =
    client === undefined ? waitOfEnsemble(history, outage) : waitForService(history, client, span, onlyReads);
  const beginning: Answer =
    outage.ensemble || client === undefined
      ? whyNoCommit(history, spanOf(outage), isMostlyElection(wait))
      : {
          asks: [
            { about: 'connection', client, at: micros(Math.round(fromMs(outage.fromMs + outage.ms / 2))) },
          ],
        };
  const apart =
    timeIn(outage, ...OF_SERVERS) >= MIN_SHARE * outage.ms ? whyApart(history, spanOf(outage)) : undefined;
  const gaveUp = client === undefined ? undefined : whyNoSession(history, outage, client);
  return joined({ outage }, apart, whyWaited(history, wait), gaveUp ?? beginning);
}

/** In these states, servers run and try to get together. */
const OF_SERVERS: readonly Obstacle[] = [
  'election',
  'synchronization',
  'oldAddress',
  'serverLooking',
  'detection',
  'noQuorum',
];

function whyNoSession(history: RunHistory, outage: Outage, client: Party): Answer | undefined {
  const { to: at } = spanOf(outage);
  const told = history.last('keeperState', { of: client, until: micros(at - 1) });
  if (outage.limit?.id !== 'noNewSession' || told?.event.state !== 'Expired') return undefined;
  const absence = { event: 'keeperState', of: client, from: told.at, until: at } as const;
  return {
    links: [
      asCause(
        'noNewSession',
        absenceLink(history, absence, `${history.nameOf(client)} had opened no new session.`),
      ),
    ],
    asks: [{ about: 'expiry', session: told.event.sessionId, at: told.at }],
  };
}

/** Whether at most half of the wait passed before an election could begin. If not, the rule on elections misleads. */
const isMostlyElection = (wait: MeasuredWait): boolean =>
  sum(['noQuorum', 'leaderSilent', 'followersSilent'], (why) => shareOf(wait, why)) <= 1 / 2;

/** Extends the outage by the client's adjoining outages, such as the time that it then needs to find a server. */
function wholeSpan({ run, nameOf }: RunHistory, outage: Outage, client: Party): Span {
  const all = run.readOutages.includes(outage) ? run.readOutages : run.outages;
  const own = all.filter(({ clients }) => isIn(clients, nameOf(client))).map(spanOf);
  let { from, to } = spanOf(outage);
  for (const later of own) if (later.from === to) to = later.to;
  for (const earlier of own.toReversed()) if (earlier.to === from) from = earlier.from;
  return { from, to };
}

/** Explains what ended the last leader's service, and what went wrong with later leaders. `whyWaited` does the rest. */
function whyNoCommit(history: RunHistory, { from, to: until }: Span, wasElection: boolean): Answer {
  const next = history.last('established', { from, until });
  const text = next && `${history.nameOf(next.party)} became the leader of epoch ${next.event.epoch}.`;
  const links = [next && eventLink(history, next, text ?? '')];
  const late = whyNotSynchronized(history, from, until);
  if (late !== undefined) {
    // A slow synchronization stops the writes only because other voters are missing too.
    const down = membersAt(history, micros(from + 1)).voters.filter((one) =>
      history.isDown(one, micros(from + 1)),
    );
    return joined(
      { links, asks: down.map((party) => ({ about: 'process', party, at: micros(from + 1) })) },
      late,
    );
  }
  const standstill = whyNoLeaderCame(history, from, micros(until - 1));
  if (standstill !== undefined) return joined({ links }, standstill);
  // At the first start, the servers that are still missing only take their usual time.
  if (from > 0 && lacksQuorum(history, micros(from + 1)))
    return { links, asks: [{ about: 'quorum', at: micros(from + 1), onlyFaults: true }] };
  const leader = history.leaderAt(from);
  if (leader === undefined) return { links };
  if (next === undefined) {
    const fault = faultAmong(history, { at: micros(from + 1) }, (one) => isOfProcess(one, leader));
    const asked = history.isDown(leader, micros(until - 1))
      ? ({ about: 'process', party: leader, at: micros(until - 1) } as const)
      : ({ about: 'quorum', at: micros(from + 1), server: leader } as const);
    return fault ? { links: [faultLink(fault)], rules: [rule('writeNeedsLeader')] } : { asks: [asked] };
  }
  const [first] = [leader, ...next.event.acks]
    .flatMap(
      (of) =>
        history.first('stoppedServing', { of, from, until }) ??
        history.lastOf(['crashed', 'exited'], { of, from, until }) ??
        [],
    )
    .toSorted((a, b) => a.at - b.at);
  const answer: Answer = {
    links,
    rules: [wasElection ? rule('electionTakesTime') : undefined],
    asks: [first && { about: 'roleEnd', server: first.party, at: first.at }],
  };
  return joined(answer, lostSuccessor(history, from, next.at));
}

/** Explains an election whose winner crashed in that time, so that another was needed. Undefined if there was none. */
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
  const wait = waitForAnswer(history, call);
  const waited = whyWaited(history, wait);
  return joined({ wait: waited.wait }, whyLate(history, call), waited, { rules: slowPartRules(wait) });
}

const SLOW_PARTS = {
  disk: rule('writeWaitsForDisks', 'Use faster disks, with one of its own for each transaction log.', {
    do: 'noDelay',
    of: 'disks',
  }),
  link: rule('linksAddUp', 'Use faster links, or a quorum that is close together.', {
    do: 'noDelay',
    of: 'network',
  }),
  cores: rule('workQueues', `Give each server ${MORE_CORES} times as many cores.`, { do: 'moreCores' }),
  threads: rule('threadsAddUp', 'Give the servers CPU time that no other program takes.', {
    do: 'noDelay',
    of: 'cpu',
  }),
};

/** Disks, links, threads or servers get a rule and a remedy only if they took at least this share of the wait. */
const MIN_SHARE = 1 / 3;

/** The rules for those of disks, links and threads that have taken a large share of the wait. */
const slowPartRules = (wait: MeasuredWait): Rule[] =>
  Object.entries(SLOW_PARTS).flatMap(([why, cited]) => (shareOf(wait, why) >= MIN_SHARE ? cited : []));

const shareOf = ({ stretches, from, to }: MeasuredWait, why: string): number =>
  sum(stretches, (one) => (one.purpose.why === why ? one.to - one.from : 0)) / (to - from);

function whyLate(history: RunHistory, call: ClientCall): Answer {
  const { invokedAt: since, endedAt: at = since, body, session } = call;
  const client = processOf(call.party);
  const links = [
    callLink(
      history,
      call,
      `${requestOf(history, call)} was answered after ${latencyText(toMs(micros(at - since)))}.`,
    ),
  ];
  const halfway = micros(Math.round((since + at) / 2));
  const outage = outageAt(history, client, halfway);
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
    whySendBlocked(history, server, halfway) ??
      whySlowCommit(history, call, server) ?? {
        links: [faultLink(hindrance(history, client, server, { at, since }))],
      },
  );
}

/** Explains a slow write by faults of the leader, of the voters, or of the client's server. Undefined for a read. */
function whySlowCommit(history: RunHistory, call: ClientCall, server: Party): Answer | undefined {
  const { invokedAt: since, endedAt: at = since, answer, body } = call;
  if (!needsTxn(body)) return undefined;
  const proposed = history.first('proposed', { from: since, where: ({ txn }) => txn.zxid === answer?.zxid });
  const committed = history.first('committed', { from: since, where: ({ zxid }) => zxid === answer?.zxid });
  if (proposed === undefined || committed === undefined) return undefined;
  const { party: leader, event } = committed;
  const took = micros(committed.at - proposed.at);
  if (took < (at - since) / 2) {
    const fault = faultAmong(history, { at, since }, hindersForwarding(server, leader));
    return fault && { links: [faultLink(fault)], rules: [rule('writeNeedsLeader')] };
  }
  // Any majority can commit, so a fault of a voter whose ACK came too late has also delayed the commit.
  const { voters } = membersAt(history, committed.at);
  const down = voters.filter((voter) => history.isDown(voter, committed.at));
  const faults = voters
    .filter((voter) => !down.includes(voter))
    .map((voter) => faultAmong(history, { at: committed.at, since: proposed.at }, makesLag(voter, leader)));
  // If the run has measured waits, their breakdown already shows this delay, so the link is left out.
  const hasParts = history.run.retransmissions !== undefined;
  const text = `${history.nameOf(leader)} had waited ${latencyText(toMs(took))} until ${namesOf(history, event.acks)} had logged that write.`;
  return {
    links: [...faults.map(faultLink), hasParts ? undefined : eventLink(history, committed, text)],
    asks: faults.some(Boolean) ? down.map((party) => ({ about: 'process', party, at: committed.at })) : [],
  };
}
