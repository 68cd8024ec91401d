/** Finds out whether an event could have happened. If it could not, an expectation of its absence is not tested. */
import { isSessionOver, type KeeperState } from '../../../protocol/client-events.ts';
import type { RequestBody } from '../../../protocol/client-packets.ts';
import { WatchRegistrations } from '../../../protocol/client/watch-registrations.ts';
import type { SessionId, Sid } from '../../../protocol/ids.ts';
import { duration } from '../../kernel/numbers.ts';
import { FOR_EVER } from '../plan/plan-defaults.ts';
import { type Decision, held, notTested } from '../trace/outcome.ts';
import { isServer, type Party } from '../trace/party.ts';
import type { EndOfRun } from './definition.ts';
import { TimeInState } from './event-counter.ts';
import type { WatchEvents } from './kinds/watch.ts';
import type { RunObserver } from './run-observer.ts';
import { msInWindow, type Window, type WindowAndCount } from './window.ts';

/** Is called at the end of the run. Returns "held" and for how long the event was possible, or else "not tested". */
export type Chance = (end: EndOfRun) => Decision;

export const isConnected = (state: KeeperState): boolean =>
  ['SyncConnected', 'ConnectedReadOnly'].includes(state);

export const atAnyTime =
  (window: Window, run: RunObserver): Chance =>
  () => {
    const ms = msInWindow(window, 0, run.endMs);
    return held(`in ${duration(ms)} of the scenario`, { ms });
  };

/** The event is possible from the start of a server until its crash. A server that refuses to start counts as up. */
export function whileRunning(
  expectation: Window & { readonly server: Sid | undefined },
  run: RunObserver,
): Chance {
  const time = new TimeInState(expectation, run);
  for (const type of ['started', 'crashed', 'exited'] as const)
    run.on(type, expectation.server, (_, atMs, party) => {
      if (isServer(party)) time.set(party, type !== 'crashed', atMs);
    });
  const who = expectation.server === undefined ? 'every server' : 'the server';
  return () => time.chance('of the scenario', `${who} was down in that time`);
}

export function whileConnected(
  expectation: Window & { readonly client: string | undefined },
  run: RunObserver,
): Chance {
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

/** The event is possible while the client has a session. That outlasts a crash, until the servers expire it. */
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
 * Like `whileInSession`, but "not tested" if the scenario ends while a client with an open session is crashed, paused
 * or without service. That session may have survived only because Zabsim then ended all faults. This applies only to a
 * window without an end.
 */
export function chanceOfExpiry(window: Window, client: string | undefined, run: RunObserver): Chance {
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

/** The event is possible while a client has a watch for it. Watches are tracked as the client libraries do. */
export function whileWatching(wanted: WindowAndCount & Partial<WatchEvents>, run: RunObserver): Chance {
  const { client, eventType, path } = wanted;
  const time = new TimeInState(wanted, run);
  const watches = new Map<Party, WatchRegistrations>();
  const watchesOf = (party: Party): WatchRegistrations =>
    watches.getOrInsertComputed(party, () => new WatchRegistrations());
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
