/** Explains why a session has expired, or why it has not. */
import type { SessionId } from '../../../protocol/ids.ts';
import { Reason } from '../../../protocol/reasons.ts';
import { isConnected } from '../../judge/checkers/state/client-record.ts';
import { timeText } from '../../kernel/quantities.ts';
import { fromMs, type Micros, toMs, micros } from '../../kernel/time.ts';
import type { ChainLink } from '../../model/trace/chain.ts';
import type { Party } from '../../model/trace/party.ts';
import { faultAmong, faultLink, hindrance, isBlocking } from './faults.ts';
import type { RunHistory } from '../history.ts';
import { absenceLink, eventLink, timeOf } from '../links.ts';
import { type Answer, joined, type Questions, type Rule, UNKNOWN } from '../question.ts';
import type { Recorded } from '../recording.ts';
import { rule } from '../rules.ts';
import { whyWaited } from '../waits/causes.ts';
import { waitOfSession } from '../waits/waits.ts';
import { libraryOf } from '../../model/plan/client-plan.ts';

interface Session {
  readonly id: SessionId;
  readonly client: Party;
  readonly name: string;
  readonly opening: Recorded<'keeperState'>;
  readonly timeoutMs: number;
}

function sessionOf(history: RunHistory, id: SessionId): Session | undefined {
  const opening = history.openingOf(id);
  const timeoutMs = history.attachmentOf(id, micros(Infinity))?.event.timeOut;
  if (opening === undefined || timeoutMs === undefined) return undefined;
  return { id, client: opening.party, name: history.nameOf(opening.party), opening, timeoutMs };
}

/** Explains a session timeout that differs from the one that the client asked for. `UNKNOWN` if they are equal. */
function negotiation(history: RunHistory, { id, name, opening, timeoutMs }: Session): Answer {
  const askedMs = history.askedTimeoutOf(id) ?? timeoutMs;
  if (askedMs === timeoutMs) return UNKNOWN;
  const limit = askedMs > timeoutMs ? 'maxSessionTimeout' : 'minSessionTimeout';
  const text = `${name} asked for a session timeout of ${timeText(askedMs)}, and got ${timeText(timeoutMs)}, the ${limit}.`;
  const remedy = `${askedMs > timeoutMs ? 'Raise' : 'Lower'} ${limit} to ${timeText(askedMs)} on all servers.`;
  return {
    links: [eventLink(history, opening, text)],
    rules: [rule('timeoutIsNegotiated', remedy, { do: 'session', client: name, ms: askedMs })],
  };
}

export function whyExpired(history: RunHistory, { session: id, at }: Questions['expiry']): Answer {
  const session = sessionOf(history, id);
  if (session === undefined) return UNKNOWN;
  const { client, name, timeoutMs } = session;
  const isOfSession = ({ sessionId }: { readonly sessionId: SessionId }): boolean => sessionId === id;
  const told = history.first('keeperState', {
    until: at,
    where: (one) => isOfSession(one) && one.state === 'Expired',
  });
  const decided = history.last('sessionExpired', {
    until: micros(Math.min(at, history.endOf(id))),
    where: isOfSession,
  });
  const links = afterwards(history, session, told, decided?.at ?? history.endOf(id), at);
  const silenceBefore = (to: Micros, ms = timeoutMs): Answer =>
    whyWaited(history, waitOfSession(history, client, { from: micros(Math.max(0, to - fromMs(ms))), to }));
  if (decided !== undefined) {
    const text = `${history.nameOf(decided.party)} expired the session of ${name}, after ${timeText(timeoutMs)} of silence.`;
    const hasCrashed = history.first('crashed', { of: client, from: session.opening.at, until: decided.at });
    return joined(
      hasCrashed ? UNKNOWN : cutTimeout(history, session),
      {
        links: [eventLink(history, decided, text), ...links],
        rules: [hasCrashed ? undefined : silenceRule(history, session, decided.at)],
        asks: [
          hasCrashed
            ? { about: 'process', party: client, at: hasCrashed.at }
            : { about: 'connection', client, at: decided.at },
        ],
      },
      hasCrashed ? UNKNOWN : silenceBefore(decided.at),
    );
  }
  const plan = history.clientPlan(client);
  const isCurator = plan !== undefined && libraryOf(plan).givesUp === 'when it is disconnected';
  if (told?.event.reason === Reason.NOT_HEARD)
    return joined(
      cutTimeout(history, session),
      {
        links,
        rules: [rule(isCurator ? 'curatorGivesUp' : 'clientGivesUp')],
        asks: [{ about: 'connection', client, at: told.at }],
      },
      silenceBefore(told.at, isCurator ? timeoutMs : (4 * timeoutMs) / 3),
    );
  const period = { at: micros(Math.min(at, history.endOf(id))), since: session.opening.at };
  const takeover = faultAmong(
    history,
    period,
    ({ cause, targets }) => cause.id === 'sessionTakenOver' && targets.includes(client),
  );
  if (takeover !== undefined || told === undefined) return { links: [faultLink(takeover), ...links] };
  return {
    links,
    rules: [history.plan.ensemble.localSessionsEnabled ? rule('localSession') : undefined],
    asks: [{ about: 'connection', client, at: told.at }],
  };
}

const cutTimeout = (history: RunHistory, session: Session): Answer | undefined =>
  (history.askedTimeoutOf(session.id) ?? 0) > session.timeoutMs ? negotiation(history, session) : undefined;

/** A remedy proposes a session timeout that is this many times as long as the client was away. */
const MARGIN = 1.5;

/** The rule for an expiry. It advises a longer timeout only if the client has reconnected during the fault phase. */
function silenceRule(history: RunHistory, { client, name, timeoutMs }: Session, expiredAt: Micros): Rule {
  const back = history.nextConnectionOf(client, expiredAt, fromMs(history.plan.durationMs));
  if (back === undefined || history.hasCode(client)) return rule('silenceExpires');
  const ms = 1000 * Math.ceil((MARGIN * (toMs(micros(back.at - expiredAt)) + timeoutMs)) / 1000);
  const limit = ms > history.plan.ensemble.maxSessionTimeout ? ' and maxSessionTimeout' : '';
  const text = `Raise the session timeout of ${name}${limit} to ${timeText(ms)}. But then the ephemeral znodes of a dead client stay longer.`;
  return {
    ...rule('silenceExpires'),
    remedy: { text, edit: { do: 'session', client: name, ms }, fitsFault: true },
  };
}

/** The links for when the library told the client of the expiry, and whether the client opened another session. */
function afterwards(
  history: RunHistory,
  { client, name, id }: Session,
  told: Recorded<'keeperState'> | undefined,
  endedAt: Micros,
  until: Micros,
): readonly (ChainLink | undefined)[] {
  if (told === undefined) {
    const isWaiting =
      history.hasCode(client) &&
      history.endOf(id) < until &&
      history.connectionOf(client, until)?.event.sessionId === id &&
      history.first('crashed', { of: client, from: history.openingOf(id)?.at, until }) === undefined;
    const absence = {
      event: 'keeperState',
      of: client,
      with: { state: 'Expired' },
      from: endedAt,
      until,
    } as const;
    return [
      isWaiting ? absenceLink(history, absence, `${name} had not been told of the expiry.`) : undefined,
    ];
  }
  const next = history.nextConnectionOf(client, told.at, until);
  const learned =
    told.event.reason === Reason.NOT_HEARD
      ? `${name} gave its session up, because no server had answered`
      : `${name} was told that its session had expired`;
  if (next !== undefined) return [eventLink(history, told, `${learned}, and opened another.`)];
  const absence = {
    event: 'keeperState',
    of: client,
    with: { state: 'SyncConnected' },
    from: told.at,
    until,
    at: told.at,
  } as const;
  const isFinal = until > told.at && history.hasCode(client);
  return [
    isFinal
      ? absenceLink(history, absence, `${learned}, and opened no other.`)
      : eventLink(history, told, `${learned}.`),
  ];
}

export function whyAlive(history: RunHistory, { session: id, at }: Questions['survival']): Answer {
  const session = sessionOf(history, id);
  if (session === undefined) return UNKNOWN;
  return uncommittedExpiry(history, session, at) ?? whyNotExpired(history, session, at);
}

/** Explains a session that the present leader has expired, but whose closeSession it has not committed yet. */
function uncommittedExpiry(
  history: RunHistory,
  { id, client, name }: Session,
  at: Micros,
): Answer | undefined {
  const decided = history.last('sessionExpired', { until: at, where: ({ sessionId }) => sessionId === id });
  if (decided === undefined || history.closedAt(id) <= at) return undefined;
  const period = { from: decided.at, until: at };
  const proposed = history.first('proposed', {
    ...period,
    where: ({ txn }) => txn.sessionId === id && txn.body.type === 'closeSession',
  });
  if (proposed === undefined || history.first('established', period) !== undefined) return undefined;
  const text = `${history.nameOf(decided.party)} expired the session of ${name}, but had not committed its end by ${timeOf(at)}.`;
  const outage = history.run.outages.findLast(
    (one) => one.ensemble && one.fromMs <= toMs(at) && toMs(at) <= (one.toMs ?? Infinity),
  );
  return {
    links: [eventLink(history, decided, text)],
    rules: [rule('expiryIsWrite')],
    asks: [{ about: 'connection', client, at: decided.at }, outage && { about: 'outage', outage }],
  };
}

function whyNotExpired(history: RunHistory, session: Session, at: Micros): Answer {
  const { id, client, name, timeoutMs, opening } = session;
  const away = lastAbsence(history, session, at);
  const alive = { event: 'sessionExpired', with: { sessionId: id }, from: opening.at, until: at } as const;
  if (away === undefined) {
    const text = `${name} had kept its connection, and its session.`;
    return { links: [absenceLink(history, alive, text)], rules: [rule('pingsKeepSession')] };
  }
  const back = history.first('keeperState', {
    of: client,
    from: micros(Math.max(away.at, opening.at) + 1),
    until: at,
    where: ({ state, sessionId }) => isConnected(state) && sessionId === id,
  });
  const timeout = timeText(timeoutMs);
  const end = back
    ? eventLink(
        history,
        back,
        `${name} was connected again, and still had its session, whose timeout is ${timeout}.`,
      )
    : absenceLink(history, alive, `The session of ${name} had not expired: its timeout is ${timeout}.`);
  const until = back?.at ?? at;
  const isOverdue = until - away.at > fromMs(timeoutMs);
  const leader = isOverdue ? history.last('established', { from: away.at, until }) : undefined;
  const lacksLeader =
    leader !== undefined || (isOverdue && !history.isServing(history.leaderAt(until) ?? 0, until));
  const isRaised = (history.askedTimeoutOf(id) ?? Infinity) < timeoutMs;
  return joined(isRaised ? negotiation(history, session) : undefined, away.why, {
    links: [leader && eventLink(history, leader, `${history.nameOf(leader.party)} became the leader.`), end],
    rules: [rule(lacksLeader ? 'onlyLeaderExpires' : 'sessionOutlivesConnection')],
    asks: [lacksLeader ? { about: 'quorum', at: micros(away.at + fromMs(timeoutMs)) } : undefined],
  });
}

/** When and why the client last crashed, was cut off or paused, or lost its connection. Undefined if it never did. */
function lastAbsence(
  history: RunHistory,
  { id, client, opening }: Session,
  until: Micros,
): { readonly at: Micros; readonly why: Answer } | undefined {
  const from = opening.at;
  const crash = history.first('crashed', { of: client, from, until });
  if (crash !== undefined)
    return { at: crash.at, why: { asks: [{ about: 'process', party: client, at: crash.at }] } };
  const server = history.attachmentOf(id, until)?.party;
  const fault =
    server === undefined ? undefined : hindrance(history, client, server, { at: until, since: from });
  const lost = history.last('keeperState', {
    of: client,
    from,
    until,
    where: ({ state }) => state === 'Disconnected',
  });
  const first =
    lost &&
    history.first('keeperState', {
      of: client,
      from: micros((history.connectionOf(client, lost.at)?.at ?? 0) + 1),
    });
  if (fault !== undefined && isBlocking(fault) && fault.endedAt >= (first?.at ?? 0))
    return { at: fault.at, why: { links: [faultLink(fault)] } };
  return first && { at: first.at, why: { asks: [{ about: 'connection', client, at: first.at }] } };
}
