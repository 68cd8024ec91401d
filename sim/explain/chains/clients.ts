/** Selects the facts about a client's connection and session. */
import type { SessionId } from '../../../protocol/ids.ts';
import { Reason } from '../../../protocol/reasons.ts';
import { isConnected } from '../../judge/checkers/state/client-record.ts';
import { isIn } from '../../kernel/groups.ts';
import { fromMs, type Micros, micros, toMs } from '../../kernel/time.ts';
import { libraryOf } from '../../model/plan/client-plan.ts';
import type { Party } from '../../model/trace/party.ts';
import type { Outage } from '../../model/trace/result.ts';
import { eventFact, type Facts, faultFact } from '../facts/fact.ts';
import { ROLE_ENDS, type RunHistory } from '../history.ts';
import { waitForService, waitOfSession } from '../waits/waits.ts';
import { faultAmong, hindersForwarding, hindrance, isBetween, isBlocking, type PastFault } from './faults.ts';
import { joined, type Selection } from './selection.ts';
import { ofProcess, ofQuorum, ofRoleEnd } from './servers.ts';
import { ofConnectString, ofWait } from './waiting.ts';

/** The outage that the client was in at that time. It may be its own, or one of the whole ensemble. */
export const outageAt = ({ run, nameOf }: RunHistory, client: Party, at: Micros): Outage | undefined =>
  run.outages.findLast(
    ({ clients, fromMs: from, toMs: to = Infinity }) =>
      isIn(clients, nameOf(client)) && from <= toMs(at) && toMs(at) <= to,
  );

/** How the client lost its last connection, and what kept it from getting another by `at`. */
export function ofConnection(history: RunHistory, client: Party, at: Micros): Selection {
  if (history.isDown(client, at) || history.isPaused(client, at))
    return { facts: ofProcess(history, client, at) };
  const outage = outageAt(history, client, at);
  const connected = history.connectionOf(client, at);
  const lost = history.first('keeperState', {
    of: client,
    from: micros((connected?.at ?? -1) + 1),
    until: at,
  });
  const attached = connected && history.attachmentOf(connected.event.sessionId, connected.at);
  const until = lost?.at ?? at;
  const period = attached && {
    at: until,
    since: micros(Math.max(attached.at, until - fromMs(attached.event.timeOut))),
  };
  const isAway = lost !== undefined || connected === undefined;
  return {
    facts: [
      eventFact(lost),
      ...(attached && period && !outage?.limit ? ofServerOf(history, client, attached.party, period) : []),
      ...(isAway ? ofConnectString(history, client, at) : []),
    ],
    outage: outage?.limit && outage,
  };
}

/** The fault between the client and its server, or else what happened to that server. */
function ofServerOf(
  history: RunHistory,
  client: Party,
  server: Party,
  period: { at: Micros; since: Micros },
): Facts {
  const hitsClient = (one: PastFault): boolean =>
    (one.cause.id === 'brokenConnection' && isBetween(one, client, server)) ||
    (one.definition.actsOn === 'clients' && isIn(one.targets, client));
  const cut = faultAmong(history, period, hitsClient) ?? hindrance(history, client, server, period);
  const end = history.firstOf(ROLE_ENDS, { of: server, from: period.since, until: period.at });
  if (cut !== undefined && isBlocking(cut) && (end === undefined || cut.at <= end.at))
    return [faultFact(cut)];
  if (end !== undefined) return ofRoleEnd(history, server, end.at);
  const leader = history.last('elected', { of: server, until: period.at })?.event.leader ?? server;
  return [
    faultFact(cut ?? faultAmong(history, period, hindersForwarding(server, leader))),
    eventFact(history.last('socketFull', { of: server, from: period.since, until: period.at })),
    ...ofQuorum(history, period.at, server),
    ...ofProcess(history, leader, period.at),
  ];
}

/** The life of a session up to `at`: how it ended, or else what happened to its client while it lived on. */
export function ofSession(history: RunHistory, session: SessionId, at: Micros): Selection {
  const opening = history.openingOf(session);
  const attached = history.attachmentOf(session, opening?.at ?? at);
  if (opening === undefined || attached === undefined) return {};
  const { party: client } = opening;
  const isOwn = ({ sessionId }: { readonly sessionId: SessionId }): boolean => sessionId === session;
  const told = history.first('keeperState', {
    until: at,
    where: (one) => isOwn(one) && one.state === 'Expired',
  });
  const expiry = history.last('sessionExpired', {
    until: micros(Math.min(at, history.endOf(session))),
    where: isOwn,
  });
  const end = expiry ?? told;
  const crash = history.first('crashed', { of: client, from: opening.at, until: end?.at ?? at });
  const { timeOut } = attached.event;
  const showsTimeout = end === undefined || (history.askedTimeoutOf(session) ?? timeOut) !== timeOut;
  const facts = [eventFact(expiry), showsTimeout ? eventFact(attached) : undefined, eventFact(told)];
  if (crash !== undefined)
    return {
      facts: [...facts, ...ofProcess(history, client, crash.at), ...leaderChanges(history, crash.at, at)],
    };
  if (end === undefined) return { facts: [...facts, ...ofAbsence(history, client, opening.at, at)] };
  const silentMs = expiry ? timeOut : silenceOf(history, client, told?.event.reason) * timeOut;
  const span = { from: micros(Math.max(0, end.at - fromMs(silentMs))), to: end.at };
  return joined(
    { facts: expiry ? facts : [eventFact(told), ...facts] },
    ofConnection(history, client, end.at),
    silentMs > 0 ? ofWait(history, waitOfSession(history, client, span)) : undefined,
  );
}

/** After how many session timeouts without a reply the library gave its session up. 0 if a server ended it. */
function silenceOf(history: RunHistory, client: Party, reason: string | undefined): number {
  const plan = history.clientPlan(client);
  if (reason !== Reason.NOT_HEARD) return 0;
  return plan !== undefined && libraryOf(plan).givesUp === 'when it is disconnected' ? 1 : 4 / 3;
}

/** A new leader restarts the timeout of every session, and without a leader no session expires. */
const leaderChanges = (history: RunHistory, from: Micros, until: Micros): Facts => [
  eventFact(history.last('established', { from, until })),
  ...history
    .all('stoppedServing', { from, until })
    .slice(0, 1)
    .flatMap(({ at }) => ofQuorum(history, at)),
  ...ofQuorum(history, until),
];

/** The last time that a client with a live session was away, and its return. */
function ofAbsence(history: RunHistory, client: Party, since: Micros, at: Micros): Facts {
  const fault = faultAmong(history, { since, at }, ({ targets }) => isIn(targets, client));
  const lost = history.last('keeperState', {
    of: client,
    from: since,
    until: at,
    where: ({ state }) => state === 'Disconnected',
  });
  const from = fault?.at ?? lost?.at;
  return [
    faultFact(fault),
    ...((lost && ofConnection(history, client, lost.at).facts) ?? []),
    lost && eventFact(history.nextConnectionOf(client, lost.at, at)),
    ...(from === undefined ? [] : leaderChanges(history, from, at)),
  ];
}

/** Why the client had no usable session at that time. Undefined if it was connected. */
export function ofUnserved(
  history: RunHistory,
  client: Party | undefined,
  at: Micros,
  onlyReads = false,
): Selection | undefined {
  if (client === undefined) return undefined;
  const state = history.last('keeperState', { of: client, until: at })?.event;
  if (state?.state === 'Expired') return ofSession(history, state.sessionId, at);
  const isAway =
    state === undefined ||
    !isConnected(state.state) ||
    history.isDown(client, at) ||
    history.isPaused(client, at);
  if (!isAway) return undefined;
  const wait = waitForService(history, client, { from: awaySince(history, client, at), to: at }, onlyReads);
  return joined(ofWait(history, wait), ofConnection(history, client, at));
}

/** When the client lost its last connection, or else when it started. */
function awaySince(history: RunHistory, of: Party, until: Micros): Micros {
  const connected = history.connectionOf(of, until);
  if (connected === undefined) return micros(Math.min(until, fromMs(history.clientPlan(of)?.startMs ?? 0)));
  return history.first('keeperState', { of, from: micros(connected.at + 1), until })?.at ?? until;
}
