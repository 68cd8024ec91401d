/**
 * Measures where the time of a wait went. It begins with the critical path of the event that ended the wait. A client's
 * path consists of its own attempts to connect. Where these had to fail, they are replaced by what the client was
 * really waiting for: first by the path of the server that had to come back, and then by the times that faults blocked.
 */
import { isConnected } from '../../judge/checkers/state/client-record.ts';
import type { ClientCall } from '../code/znode-history.ts';
import type { Scheduled } from '../../kernel/event-queue.ts';
import { groupBy, isIn } from '../../kernel/groups.ts';
import { sum } from '../../kernel/numbers.ts';
import { fromMs, type Micros, toMs, micros } from '../../kernel/time.ts';
import { isServer, type Party, processOf } from '../../model/trace/party.ts';
import type { Outage } from '../../model/trace/result.ts';
import type { Wait, WaitPart } from '../../model/trace/wait.ts';
import { faultAmong, isBlocking } from '../chains/faults.ts';
import type { RunHistory } from '../history.ts';
import type { Recorded } from '../recording.ts';
import {
  accepts,
  blockedStretches,
  momentIn,
  noQuorumAt,
  noServerAt,
  steadySpans,
  stoppedAt,
  whyUnusable,
} from './blocked.ts';
import { atBusyServer, workDuring } from './busy-servers.ts';
import { ATTEMPTS, criticalPath, lengthOf, type Span, type Stretch, within } from './critical-path.ts';
import { isRead } from '../../../protocol/client-packets.ts';
import { sendersIn } from './senders.ts';
import { hindered, wastedStretches } from './staying.ts';
import { lowerBound } from '../../kernel/lower-bound.ts';
import { hasReply } from '../../model/trace/answers.ts';

export interface MeasuredWait extends Span {
  readonly for: Wait['for'];
  readonly client?: Party | undefined;
  readonly isCutShort?: boolean;
  /** Oldest first, without gaps. */
  readonly stretches: readonly Stretch[];
}

/** Lays lists of stretches over each other, with later ones on top. Time that none covers gets the purpose `other`. */
function layered(span: Span, ...layers: readonly (readonly Stretch[])[]): Stretch[] {
  const unknown: Stretch = { ...span, purpose: { why: 'other' } };
  return layers.reduce<Stretch[]>((below, layer) => covered(below, within(span, layer)), [unknown]);
}

/** The times before, between and after these spans, which are in order. */
const gapsOf = (spans: readonly Span[]): Span[] =>
  [micros(-Infinity), ...spans.map(({ to }) => to)]
    .map((from, index) => ({ from, to: spans[index]?.from ?? micros(Infinity) }))
    .filter(({ from, to }) => from < to);

/** Lays `upper` over `lower`, of which only the parts in the gaps of `upper` remain. Both lists are sorted by time. */
function covered(lower: readonly Stretch[], upper: readonly Stretch[]): Stretch[] {
  const ends = lower.map(({ to }) => to);
  const indexAt = (at: Micros): number => lowerBound(ends, at);
  const left = gapsOf(upper).flatMap((gap) =>
    within(gap, lower.slice(indexAt(gap.from), indexAt(gap.to) + 1)),
  );
  return [...left, ...upper].toSorted((a, b) => a.from - b.from);
}

export const spanOf = ({ fromMs: from, ms }: Outage): Span => ({ from: fromMs(from), to: fromMs(from + ms) });

/** Outages are sampled, so the end of one may be noticed this much after the event that has caused it. */
const SAMPLED: Micros = fromMs(50);

type End = Pick<Recorded, 'party' | 'entry'>;

/**
 * Finds the event that ended an outage: a client got a connection, a server began to serve, a fault ended, or TCP got a
 * segment through. Of several between two samples, it takes the first whose critical path explains the wait.
 */
function endOf(history: RunHistory, span: Span, client?: Party): End | undefined {
  const late = { from: micros(span.to - SAMPLED), until: micros(span.to + 1) };
  const isOwn = (party: Party): boolean => client === undefined || party === client || isServer(party);
  const connected = history.last('keeperState', {
    ...late,
    of: client,
    where: ({ state }) => isConnected(state),
  });
  if (connected !== undefined) return connected;
  const resent = (history.run.retransmissions ?? []).flatMap((entry): End[] => {
    const { at, site } = entry;
    const isLate = late.from <= at && at <= late.until;
    return isLate && site !== undefined && isOwn(site.from) && isOwn(site.to)
      ? [{ party: site.to, entry }]
      : [];
  });
  const ends = [
    history.lastOf(['resumed', 'faultEnded', ...SERVING], late),
    resent.at(-1),
    history.last('answered', { ...late, of: client }),
    // Requests that got no reply are an outage too. That outage ends before the next answered request is sent.
    history.first('answered', { of: client, from: span.to, where: hasReply }),
  ].filter((one) => one !== undefined);
  return (
    ends.find(({ entry }) =>
      isKnown(layered(span, criticalPath(history, entry, span), sampling(entry, span))),
    ) ?? ends[0]
  );
}

const sampling = (end: Scheduled | undefined, { to }: Span): Stretch[] =>
  end === undefined || to - end.at > SAMPLED ? [] : [{ from: end.at, to, purpose: { why: 'sampling' } }];

/**
 * The critical path of a client, traced from each of its connections back to the previous one, because it needed them
 * all. A single path could stray to another client's request, since servers work in batches. Example: one fsync serves
 * the new session of alice and a write of bob, and bob's came first.
 */
function ownPath(history: RunHistory, { client, end }: Waiting, span: Span): Stretch[] {
  if (end === undefined) return [];
  const connections = history.all('connected', { of: client, from: span.from, until: end.at });
  const ends = [...connections.map(({ entry }) => entry), end];
  const legs = ends.flatMap((entry, index) =>
    criticalPath(history, entry, { ...span, from: ends[index - 1]?.at ?? span.from }),
  );
  return [...legs, ...sampling(end, span)];
}

/** The stretches until a server served again. Empty if the ensemble has needed no new leader in that time. */
function untilServing(history: RunHistory, span: Span): Stretch[] {
  const established = history.last('established', { from: span.from, until: span.to });
  const serving = established && history.first('serving', { from: established.at, until: span.to });
  return criticalPath(history, serving?.entry, span);
}

const withoutQuorum = (history: RunHistory, span: Span): Stretch[] =>
  blockedStretches(history, span, (at) => noQuorumAt(history, at));

const SERVING = ['serving', 'servingReadOnly'] as const;

/** The stretches in which every server that the client could use was still looking for its leader or joining it. */
function untilJoined(history: RunHistory, client: Party, span: Span): Stretch[] {
  const { servers = [] } = history.clientPlan(client) ?? {};
  return steadySpans(history, span).flatMap((piece) => {
    const at = momentIn(piece);
    const usable = servers.filter((server) => whyUnusable(history, server, client, at) === undefined);
    if (usable.some((server) => accepts(history, server, client, at))) return [];
    const [first] = usable
      .flatMap((of) =>
        SERVING.flatMap((type) => history.recorded(type, { of }).find((one) => one.at >= at) ?? []),
      )
      .filter((one) => accepts(history, one.party, client, one.at))
      .toSorted((a, b) => a.at - b.at);
    if (usable.length > 0) history.needs({ until: first?.at });
    return criticalPath(history, first?.entry, piece);
  });
}

interface Waiting {
  readonly client: Party;
  /** The entry of the event queue that has ended the wait. */
  readonly end: Scheduled | undefined;
  /** Whether a server in read-only mode would do. The client then does not wait for a quorum. */
  readonly onlyReads?: boolean;
  /** The client stands for all, so it does not matter if it was down itself for a while. */
  readonly isForAll?: boolean;
}

function stretchesOfClient(history: RunHistory, waiting: Waiting, span: Span): Stretch[] {
  const { client, onlyReads } = waiting;
  const needsQuorum = onlyReads !== true || history.clientPlan(client)?.canBeReadOnly !== true;
  const outages = (needsQuorum ? history.run.outages : [])
    .filter(({ ensemble }) => ensemble)
    .map(spanOf)
    .filter(({ from, to }) => from < span.to && to > span.from);
  const own = ownPath(history, waiting, span);
  const ofLeader = outages.flatMap((outage) => untilServing(history, outage));
  const ofConnectString = blockedStretches(history, span, (at) => noServerAt(history, client, at));
  return layered(
    span,
    hindered(history, client, span),
    own.filter(({ purpose }) => purpose.why !== 'other'),
    wastedStretches(history, client, own, span),
    own.flatMap((one) => atBusyServer(history, one)),
    untilJoined(history, client, span),
    // While the client waits for a dead address, it does not matter how soon another server is back.
    own.filter(({ purpose }) => purpose.why === 'connect' && purpose.who === client),
    // While the ensemble has no leader, the connect string of one client does not explain the wait of all.
    ...(waiting.isForAll === true ? [ofConnectString, ofLeader] : [ofLeader, ofConnectString]),
    outages.flatMap((outage) => withoutQuorum(history, outage)),
    waiting.isForAll === true ? [] : blockedStretches(history, span, (at) => stoppedAt(history, client, at)),
  );
}

/**
 * The entry of the client's next attempt to connect or change of state, which may come after the wait has ended. If the
 * run ends before there is one, this returns the client's last such entry.
 */
function nextAttempt(history: RunHistory, of: Party, from: Micros): Scheduled | undefined {
  return (history.firstOf(ATTEMPTS, { of, from }) ?? history.lastOf(ATTEMPTS, { of, until: from }))?.entry;
}

/** Measures an outage of the ensemble. It lasts until the first client finds a server, so it is that client's wait. */
export function waitOfEnsemble(history: RunHistory, outage: Outage): MeasuredWait {
  const span = spanOf(outage);
  const end = outage.toMs === undefined ? undefined : endOf(history, span);
  // A client that is down itself waits for nothing.
  const waiting = outage.clients
    .flatMap((name) => history.clientsNamed(name))
    .find((one) => stoppedAt(history, one, micros(span.to - 1)) === undefined);
  const client = end !== undefined && history.clientPlan(end.party) !== undefined ? end.party : waiting;
  const onlyReads = history.run.readOutages.includes(outage);
  const stretches =
    client === undefined
      ? layered(
          span,
          criticalPath(history, end?.entry, span),
          untilServing(history, span),
          withoutQuorum(history, span),
        )
      : stretchesOfClient(
          history,
          { client, end: end?.entry ?? nextAttempt(history, client, span.to), onlyReads, isForAll: true },
          span,
        );
  return { for: 'service', ...span, stretches, isCutShort: outage.toMs === undefined };
}

/** Measures a span in which the client had no service. The client may have had none after the span either. */
export function waitForService(
  history: RunHistory,
  client: Party,
  span: Span,
  onlyReads: boolean,
): MeasuredWait {
  const end = endOf(history, span, client)?.entry ?? nextAttempt(history, client, span.to);
  const goesOn = ({ clients, fromMs: from, toMs: to = Infinity }: Outage): boolean =>
    isIn(clients, history.nameOf(client)) && from < toMs(span.to) && toMs(micros(span.to + 1)) < to;
  return {
    for: 'service',
    client,
    ...span,
    isCutShort: history.run[onlyReads ? 'readOutages' : 'outages'].some(goesOn),
    stretches: stretchesOfClient(history, { client, end, onlyReads }, span),
  };
}

/**
 * Measures the span without contact after which a session expired. It usually begins with the last ping, before the
 * fault. The time from that ping to the fault gets the purpose `sinceLastSign`.
 */
export function waitOfSession(history: RunHistory, client: Party, span: Span): MeasuredWait {
  const all = stretchesOfClient(history, { client, end: nextAttempt(history, client, span.to) }, span);
  const fault = faultAmong(
    history,
    { since: span.from, at: span.to },
    (one) => isBlocking(one) && isIn(one.targets, client),
  );
  const [first] = all;
  const isConnectedAtFirst = isConnected(
    history.last('keeperState', { of: client, until: span.from })?.event.state ?? 'Disconnected',
  );
  const faultAt =
    first?.purpose.why === 'untilFault'
      ? first.to
      : isConnectedAtFirst && first?.purpose.why === 'serverSilent'
        ? fault?.at
        : undefined;
  const beforeFault: Stretch = {
    from: span.from,
    to: faultAt ?? span.from,
    purpose: { why: 'sinceLastSign', who: client },
  };
  const stretches = layered(span, all, [beforeFault]);
  return { for: 'session', client, ...span, stretches };
}

export function waitForAnswer(history: RunHistory, call: ClientCall): MeasuredWait {
  const client = processOf(call.party);
  const span = { from: call.invokedAt, to: call.endedAt ?? call.invokedAt };
  const answered = history.last('answered', { of: client, from: span.to, until: span.to });
  const waiting = { client, end: answered?.entry, onlyReads: isRead(call.body) };
  return { for: 'answer', client, ...span, stretches: stretchesOfClient(history, waiting, span) };
}

/** A wait is not reported if at least this share of it has no known purpose, because its parts would mislead. */
const MAX_UNKNOWN = 0.1;

const isKnown = (stretches: readonly Stretch[]): boolean =>
  sum(
    stretches.filter(({ purpose }) => purpose.why === 'other'),
    lengthOf,
  ) <
  MAX_UNKNOWN * sum(stretches, lengthOf);

/** Makes the `Wait` for reports, in which all stretches with the same purpose are added up to one part. */
export function waitOf(
  history: RunHistory,
  { stretches, client, isCutShort, ...measured }: MeasuredWait,
): Wait | undefined {
  const { nameOf, run } = history;
  if (run.retransmissions === undefined || !isKnown(stretches)) return undefined;
  const groups = groupBy(stretches, ({ purpose }) => JSON.stringify(purpose));
  const parts = [...groups.values()].map((same): WaitPart => {
    const { why, who, peer, setting, ...more } = same[0].purpose;
    return {
      why,
      fromMs: toMs(same[0].from),
      ms: toMs(micros(sum(same, lengthOf))),
      ...(who !== undefined && { who: nameOf(who) }),
      ...(peer !== undefined && { peer: nameOf(peer) }),
      ...(setting && { setting }),
      ...(why === 'cores' && who !== undefined && { work: workDuring(history, who, same) }),
      ...(who !== undefined && sendersOf(history, who, same)),
      ...(isCutShort && same.at(-1) === stretches.at(-1) && { isCutShort }),
      ...more,
    };
  });
  const whose = client === undefined ? {} : { client: nameOf(client) };
  return {
    for: measured.for,
    ...whose,
    fromMs: toMs(measured.from),
    ms: toMs(lengthOf(measured)),
    ...(isCutShort && { isCutShort }),
    parts,
  };
}

/** A queue at a server that's shorter than this isn't worth the search for its senders. */
const MIN_QUEUED = fromMs(5);

/** For time in a server's queue, the clients that filled the queue. A single request is no queue. */
function sendersOf(
  history: RunHistory,
  server: Party,
  same: readonly [Stretch, ...Stretch[]],
): Pick<WaitPart, 'senders'> {
  const [{ from, purpose }] = same;
  if (
    !['cores', 'threads', 'disk'].includes(purpose.why) ||
    !isServer(server) ||
    sum(same, lengthOf) < MIN_QUEUED
  )
    return {};
  const span = { from, to: same.at(-1)?.to ?? from };
  const senders = sendersIn(history, server, span, purpose.why === 'disk').filter(({ times }) => times > 1);
  return senders.length === 0 ? {} : { senders };
}
