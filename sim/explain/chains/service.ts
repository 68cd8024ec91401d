/** Selects the facts and spans of an outage, and of a slow request. */
import { needsTxn } from '../../../protocol/client-packets.ts';
import { isIn } from '../../kernel/groups.ts';
import { fromMs, micros } from '../../kernel/time.ts';
import { type Party, processOf } from '../../model/trace/party.ts';
import type { Outage } from '../../model/trace/result.ts';
import type { ClientCall } from '../code/znode-history.ts';
import { callFact, eventFact, type Facts, faultFact, requestFact } from '../facts/fact.ts';
import type { RunHistory } from '../history.ts';
import type { Recorded } from '../recording.ts';
import type { Span } from '../waits/critical-path.ts';
import { spanOf, waitForAnswer, waitForService, waitOfEnsemble } from '../waits/waits.ts';
import { ofConnection, ofSession, outageAt } from './clients.ts';
import { damageOf, faultAmong, hindrance, makesLag } from './faults.ts';
import { membersAt } from './quorum.ts';
import { joined, type Selection } from './selection.ts';
import { ofProcess, ofQuorum, ofTermEnd, setbacks } from './servers.ts';
import { ofWait } from './waiting.ts';

/** With `asked`, the wait is that client's, and includes its outages directly before and after this one. */
export function ofOutage(history: RunHistory, outage: Outage, asked?: Party): Selection {
  const client = asked ?? (outage.ensemble ? undefined : history.clientsNamed(outage.clients[0])[0]);
  const span = asked === undefined ? spanOf(outage) : wholeSpan(history, outage, asked);
  const onlyReads = history.run.readOutages.includes(outage);
  const wait =
    client === undefined ? waitOfEnsemble(history, outage) : waitForService(history, client, span, onlyReads);
  const own =
    outage.ensemble || client === undefined
      ? { facts: ofLeaders(history, spanOf(outage)) }
      : ofOneClient(history, outage, client);
  return joined({ outage }, ofWait(history, wait), own);
}

function ofOneClient(history: RunHistory, outage: Outage, client: Party): Selection {
  const told = history.last('keeperState', { of: client, until: micros(spanOf(outage).to - 1) });
  return outage.limit?.id === 'noNewSession' && told?.event.state === 'Expired'
    ? ofSession(history, told.event.sessionId, told.at)
    : ofConnection(history, client, micros(Math.round(fromMs(outage.fromMs + outage.ms / 2))));
}

/** Extends the outage by the client's adjoining outages, such as the time that it then needs to find a server. */
function wholeSpan({ run, nameOf }: RunHistory, outage: Outage, client: Party): Span {
  const all = run.readOutages.includes(outage) ? run.readOutages : run.outages;
  const own = all.filter(({ clients }) => isIn(clients, nameOf(client))).map(spanOf);
  let { from, to } = spanOf(outage);
  for (const later of own) if (later.from === to) to = later.to;
  for (const earlier of own.toReversed()) if (earlier.to === from) from = earlier.from;
  return { from, to };
}

/** What ended the last leader's term, what went wrong with the elections after it, and who led next. */
function ofLeaders(history: RunHistory, { from, to: until }: Span): Facts {
  const previous = history.last('established', { until: from });
  const next = history.last('established', { from, until });
  const start = micros(from + 1);
  const hasFailed = ({ party, at }: { party: Party; at: number }): boolean =>
    at < (history.last('elected', { of: next?.party, until })?.at ?? until) || party !== next?.party;
  const winner = history
    .all('elected', { from, until })
    .findLast((one) => one.party === one.event.leader && hasFailed(one));
  return [
    ...(previous
      ? [...ofProcess(history, previous.party, start), ...ofTermEnd(history, previous, until)]
      : []),
    eventFact(next),
    ...ofQuorum(history, start),
    ...(winner
      ? [eventFact(winner), ...ofProcess(history, winner.party, next?.at ?? micros(until - 1))]
      : []),
    ...setbacks(history, { since: from, at: micros(until - 1) }),
    ...ofSnapshotSync(history, { from, to: until }),
  ];
}

/** A learner that doesn't serve this long after its SNAP began has held up the ensemble. */
const SLOW_SYNC = fromMs(1000);

/** If a learner took long to get a whole snapshot: the leader's decision, and why the ensemble needed that learner. */
function ofSnapshotSync(history: RunHistory, { from, to: until }: Span): Facts {
  const isSlow = ({ at, event }: Recorded<'syncDecision'>): boolean =>
    event.mode === 'SNAP' &&
    !history.first('serving', { of: event.learner, from: at, until: micros(at + SLOW_SYNC) });
  const snap = history.all('syncDecision', { from, until }).findLast(isSlow);
  if (snap === undefined) return [];
  const down = membersAt(history, snap.at).voters.filter((voter) => history.isDown(voter, snap.at));
  const damage = faultFact(damageOf(history, [snap.event.learner], snap.at));
  return down.length === 0 && damage === undefined
    ? []
    : [eventFact(snap), damage, ...down.flatMap((voter) => ofProcess(history, voter, snap.at))];
}

export function ofSlowCall(history: RunHistory, call: ClientCall): Selection {
  const { invokedAt: since, endedAt: at = since, session } = call;
  const client = processOf(call.party);
  const halfway = micros(Math.round((since + at) / 2));
  const outage = outageAt(history, client, halfway);
  // A server answers a session's requests in order, so an open write holds up everything after it.
  const ahead = history
    .callsOf(client)
    .findLast((one) => one.index < call.index && needsTxn(one.body) && (one.endedAt ?? 0) > halfway);
  const server = history.attachmentOf(session, at)?.party ?? client;
  const waited = ofWait(history, waitForAnswer(history, call));
  const write = needsTxn(call.body) ? call : ahead;
  return joined({ facts: [callFact(call), requestFact(call)] }, waited, outage && ofOutage(history, outage), {
    facts: [
      write === ahead && ahead ? requestFact(ahead) : undefined,
      faultFact(hindrance(history, client, server, { at, since })),
      eventFact(history.last('socketFull', { of: server, from: since, until: at })),
      ...(write === undefined || waited.wait ? [] : ofVoters(history, { from: since, to: at })),
    ],
  });
}

/** The faults that held up voters. Real servers have no spans, so for a slow write these are all there is to show. */
function ofVoters(history: RunHistory, { from: since, to: at }: Span): Facts {
  const leader = history.leaderAt(at);
  if (leader === undefined) return [];
  return membersAt(history, at).voters.map((voter) =>
    faultFact(faultAmong(history, { at, since }, makesLag(voter, leader))),
  );
}
