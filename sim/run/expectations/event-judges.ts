/** Judges the expectations that count events: of leaders, of any type, of watches and of sessions. */
import { isSessionOver, type KeeperState } from '../../../protocol/client-events.ts';
import type { RequestBody } from '../../../protocol/client-packets.ts';
import { WatchRegistrations } from '../../../protocol/client/watch-registrations.ts';
import type { SessionId } from '../../../protocol/ids.ts';
import { getOrAdd } from '../../kernel/get-or-add.ts';
import { duration } from '../../kernel/numbers.ts';
import { FOR_EVER } from '../../plan/plan-defaults.ts';
import { PROBE_KINDS, type ProbeKind } from '../../catalogues/health-probes.ts';
import type { Window, WindowAndCount } from '../../plan/text/expectations.ts';
import { matchesFields } from '../../trace/event-fields.ts';
import { definitionOf } from '../../trace/event-kinds.ts';
import { type Decision, held, notTested } from '../../trace/outcome.ts';
import { isServer, type Party } from '../../trace/party.ts';
import type { Outage } from '../../trace/result.ts';
import type { TraceEventType } from '../../trace/trace-events.ts';
import { EventCounter, isInWindow, msInWindow, TimeInState } from './event-counter.ts';
import type { EndOfRun, ExpectationOf, Judge } from './judge.ts';
import type { RunObserver } from './run-observer.ts';

/** Says at the end whether, and for how long, an event could have happened. */
type Chance = (end: EndOfRun) => Decision;

export const judgeLeader: Judge<'leader'> = (expectation, run) => {
  const counter = new EventCounter(expectation, run);
  const chance = whileRunning(expectation, run);
  run.on('established', expectation.server, (_, atMs) => counter.add(atMs));
  return (end) => {
    const isOpen = expectation.untilMs === FOR_EVER && end.outages.some(isUnnoticed);
    return counter.decide(isOpen ? UNNOTICED : chance(end));
  };
};

const UNNOTICED = notTested(
  'the scenario ended before the servers had noticed a failure; give it a longer duration',
);

function isUnnoticed({ ensemble, toMs, causes }: Outage): boolean {
  if (!ensemble || toMs !== undefined) return false;
  return causes.every(({ why }) => why === 'detection');
}

/**
 * These events also count after the scenario. Those of settling happen at no other time, and a server that exits then
 * shows what the scenario has done to it.
 */
const NO_HEALING: readonly TraceEventType[] = ['settlingBegan', 'settlingReached', 'endChecked', 'exited'];

export const judgeEvent: Judge<'event'> = (expectation, run) => {
  const { event: type, fields, server } = expectation;
  const counter = new EventCounter(expectation, run);
  const chance = chanceOfEvent(expectation, run);
  run.on(type, server, (event, atMs) => {
    if (matchesFields(event, fields)) counter.add(atMs, NO_HEALING.includes(type) ? false : run.hasEnded);
  });
  return (end) => counter.decide(chance(end));
};

/** These events need one of these probes. */
const PROBES_OF: Readonly<Partial<Record<TraceEventType, readonly ProbeKind[]>>> = {
  probeFailed: PROBE_KINDS,
  killed: ['startup', 'liveness'],
  ready: ['startup', 'readiness'],
  notReady: ['readiness'],
};

function chanceOfEvent(expectation: ExpectationOf<'event'>, run: RunObserver): Chance {
  const hasProbe = PROBES_OF[expectation.event]?.some((kind) => run.probes.some((probes) => probes[kind]));
  if (hasProbe === false) return () => notTested('the servers have no such probe');
  if (expectation.event === 'sessionExpired') return chanceOfExpiry(expectation, undefined, run);
  if (expectation.event === 'watchEvent') return whileWatching(expectation, run);
  // Faults and starts also happen to a server that is down.
  if (definitionOf(expectation.event).kind === 'faults') return atAnyTime(expectation, run);
  return whileRunning(expectation, run);
}

export const judgeWatch: Judge<'watch'> = (expectation, run) => {
  const counter = new EventCounter(expectation, run);
  const chance = whileWatching(expectation, run);
  run.onClient('watchEvent', expectation.client, ({ eventType, path }, atMs) => {
    if (eventType !== (expectation.eventType ?? eventType)) return;
    if (path === (expectation.path ?? path)) counter.add(atMs);
  });
  return (end) => counter.decide(chance(end));
};

export const judgeSession: Judge<'session'> = (expectation, run) => {
  if (expectation.state === 'Expired' && !expectation.heard) return judgeExpiries(expectation, run);
  const counter = new EventCounter(expectation, run);
  const chance = chanceOfState(expectation, run);
  run.onClient('keeperState', expectation.client, ({ state }, atMs) => {
    if (state === expectation.state) counter.add(atMs);
  });
  return (end) => counter.decide(chance(end));
};

function chanceOfState(expectation: ExpectationOf<'session'>, run: RunObserver): Chance {
  if (isConnected(expectation.state)) return atAnyTime(expectation, run);
  if (expectation.state === 'Disconnected') return whileConnected(expectation, run);
  // A client can still hear of a session that has expired before the window.
  const fromMs = expectation.heard ? 0 : expectation.fromMs;
  return whileInSession({ ...expectation, fromMs }, expectation.client, run);
}

/**
 * A session that the servers have expired was not kept, whether or not its client hears of that. It counts once, if the
 * expiry or the news of it is in the window. One that is lost only after the scenario counts against a limit too,
 * because healing ends no session.
 */
const judgeExpiries: Judge<'session'> = (expectation, run) => {
  const chance = chanceOfExpiry(expectation, expectation.client, run);
  const heard: { readonly sessionId: SessionId; readonly atMs: number }[] = [];
  run.onClient('keeperState', expectation.client, ({ state, sessionId }, atMs) => {
    if (state === 'Expired') heard.push({ sessionId, atMs });
  });
  return (end) => {
    const own = end.expiredSessions.filter(({ client }) => client === (expectation.client ?? client));
    const unheard = new Map(own.map(({ sessionId, atMs }) => [sessionId, atMs]));
    const times = heard.map(({ sessionId, atMs }) => {
      const expiredMs = unheard.get(sessionId) ?? atMs;
      unheard.delete(sessionId);
      return isInWindow(expectation, expiredMs) ? expiredMs : atMs;
    });
    const counter = new EventCounter(expectation, run);
    for (const atMs of [...times, ...unheard.values()].sort((a, b) => a - b))
      counter.add(atMs, counter.count < expectation.min && atMs >= run.endMs);
    return counter.decide(chance(end));
  };
};

// ------------------------------------------------------------------------------------------------ chances

const isConnected = (state: KeeperState): boolean => ['SyncConnected', 'ConnectedReadOnly'].includes(state);

const atAnyTime =
  (window: Window, run: RunObserver): Chance =>
  () => {
    const ms = msInWindow(window, 0, run.endMs);
    return held(`in ${duration(ms)} of the scenario`, { ms });
  };

/** A server that refuses to start has had its chance, so only a crash ends that time. */
function whileRunning(expectation: ExpectationOf<'leader' | 'event'>, run: RunObserver): Chance {
  const time = new TimeInState(expectation, run);
  for (const type of ['started', 'crashed', 'exited'] as const)
    run.on(type, expectation.server, (_, atMs, party) => {
      if (isServer(party)) time.set(party, type !== 'crashed', atMs);
    });
  const who = expectation.server === undefined ? 'every server' : 'the server';
  return () => time.chance('of the scenario', `${who} was down in that time`);
}

function whileConnected(expectation: ExpectationOf<'session'>, run: RunObserver): Chance {
  const time = new TimeInState(expectation, run);
  const owners = new Map<SessionId, Party>();
  run.onClient('keeperState', expectation.client, ({ state, sessionId }, atMs, party) => {
    owners.set(sessionId, party);
    time.set(sessionId, isConnected(state), atMs);
  });
  run.onClient('crashed', expectation.client, (_, atMs, party) => {
    for (const [sessionId, owner] of owners) if (owner === party) time.set(sessionId, false, atMs);
  });
  return () => time.chance('with a connection', 'the client had no connection in that time');
}

/** A session outlasts a crash of its client, until the servers expire it. */
export function whileInSession(window: Window, client: string | undefined, run: RunObserver): Chance {
  const changes: { readonly sessionId: string; readonly atMs: number; readonly isOpen?: boolean }[] = [];
  run.onClient('keeperState', client, ({ state, sessionId }, atMs) => {
    if (state !== 'Disconnected') changes.push({ sessionId, atMs, isOpen: isConnected(state) });
  });
  return ({ expiredSessions }) => {
    const time = new TimeInState(window, run);
    const own = expiredSessions.filter((session) => session.client === (client ?? session.client));
    for (const { sessionId, atMs, isOpen = false } of changes.concat(own).sort((a, b) => a.atMs - b.atMs))
      time.set(sessionId, isOpen, atMs);
    return time.chance('with a session', 'there was no session in that time');
  };
}

/**
 * A session is not known to last if its client is silent when the scenario ends, because only healing may save it. That
 * matters only to a window without an end.
 */
function chanceOfExpiry(window: Window, client: string | undefined, run: RunObserver): Chance {
  const chance = whileInSession(window, client, run);
  if (window.untilMs !== FOR_EVER) return chance;
  const open = new Map<string, Party>();
  const orphans = new Set<string>();
  run.onClient('keeperState', client, ({ state, sessionId }, _atMs, party) => {
    if (isConnected(state)) open.set(sessionId, party);
    if (isSessionOver(state)) open.delete(sessionId);
  });
  run.onClient('crashed', client, (_, _atMs, party) => {
    for (const [sessionId, owner] of open) if (owner === party) orphans.add(sessionId);
  });
  return (end) => {
    for (const { sessionId } of end.expiredSessions) open.delete(sessionId);
    const isAtRisk = [...open].some(([sessionId, owner]) => orphans.has(sessionId) || run.silent.has(owner));
    if (!isAtRisk) return chance(end);
    return notTested(
      'the scenario ended before the session of a silent client could expire; give it a longer duration',
    );
  };
}

/** Follows the watches of clients as their libraries do. */
function whileWatching(
  wanted: WindowAndCount & Partial<Pick<ExpectationOf<'watch'>, 'client' | 'eventType' | 'path'>>,
  run: RunObserver,
): Chance {
  const { client, eventType, path } = wanted;
  const time = new TimeInState(wanted, run);
  const watches = new Map<Party, WatchRegistrations>();
  const watchesOf = (party: Party): WatchRegistrations =>
    getOrAdd(watches, party, () => new WatchRegistrations());
  const update = (party: Party, atMs: number): void =>
    time.set(party, watchesOf(party).awaits(eventType, path), atMs);
  const forget = (party: Party, atMs: number): void => {
    watches.delete(party);
    update(party, atMs);
  };
  let mostEvents = 0;
  run.onRequest(client, ({ party, body, answer, atMs }) => {
    if (answer === undefined) return;
    mostEvents += eventsOf(body);
    watchesOf(party).onAnswer(body, answer.err);
    update(party, atMs);
  });
  run.onClient('watchEvent', client, (event, atMs, party) => {
    watchesOf(party).materialize(event.eventType, event.path);
    update(party, atMs);
  });
  run.onClient('crashed', client, (_, atMs, party) => forget(party, atMs));
  run.onClient('keeperState', client, ({ state }, atMs, party) => {
    if (isSessionOver(state)) forget(party, atMs);
  });
  return () => {
    const chance = time.chance('with such a watch', 'no watch that gives such an event was set in that time');
    if (chance.outcome !== 'held' || mostEvents > wanted.max) return chance;
    return notTested('a watch fires only once, and too few were set to pass that limit');
  };
}

/** How many events the watch of a request can give. */
function eventsOf(body: RequestBody): number {
  if (body.op === 'addWatch') return Infinity;
  return Number('watch' in body && body.watch);
}
