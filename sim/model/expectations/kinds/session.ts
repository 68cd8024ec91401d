import type { KeeperState } from '../../../../protocol/client-events.ts';
import type { SessionId } from '../../../../protocol/ids.ts';
import {
  atAnyTime,
  type Chance,
  chanceOfExpiry,
  isConnected,
  whileConnected,
  whileInSession,
} from '../chances.ts';
import { counted } from '../../../kernel/numbers.ts';
import { failed } from '../../trace/outcome.ts';
import type { Definition, Judge } from '../definition.ts';
import { EventCounter } from '../event-counter.ts';
import type { RunObserver } from '../run-observer.ts';
import { sentenceOf, sentenceOfAny } from '../sentences.ts';
import { DURING, isInWindow, type WindowAndCount } from '../window.ts';

export interface SessionStates extends WindowAndCount {
  readonly client: string | undefined;
  readonly state: KeeperState;
  readonly heard?: boolean | undefined;
}

const judge: Judge<SessionStates> = (expectation, run) => {
  if (expectation.state === 'Expired' && !expectation.heard) return judgeExpiries(expectation, run);
  const counter = new EventCounter(expectation, run);
  const chance = chanceOfState(expectation, run);
  run.onClient('keeperState', expectation.client, ({ state }, atMs) => {
    if (state === expectation.state) counter.add(atMs);
  });
  const isOfStart = expectation.state === 'SyncConnected';
  return (end) => (isOfStart ? counter.decideBeyondStart(chance(end)) : counter.decide(chance(end)));
};

function chanceOfState(expectation: SessionStates, run: RunObserver): Chance {
  if (isConnected(expectation.state)) return atAnyTime(expectation, run);
  if (expectation.state === 'Disconnected') return whileConnected(expectation, run);
  // A client can still hear of a session that has expired before the window.
  const fromMs = expectation.heard ? 0 : expectation.fromMs;
  return whileInSession({ ...expectation, fromMs }, expectation.client, run);
}

/**
 * Counts the sessions that the servers have expired, whether or not their clients hear of it. Each session counts once,
 * if it expires in the window or its client hears of it there. An expiry after the scenario also counts against a
 * maximum, because ending the faults cannot have caused it.
 */
const judgeExpiries: Judge<SessionStates> = (expectation, run) => {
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
    const decision = counter.decide(chance(end));
    const silent = [...unheard.values()].filter((atMs) => isInWindow(expectation, atMs)).length;
    if (counter.count <= expectation.max || decision.outcome !== 'failed' || silent === 0) return decision;
    return failed(
      `${decision.why}; that counts ${counted(silent, 'expiry', 'expiries')} that the client never heard of`,
    );
  };
};

export const session: Definition<SessionStates> = {
  description: 'State changes that a client saw.',
  keys: {
    state: {
      key: 'session',
      type: ['SyncConnected', 'ConnectedReadOnly', 'Disconnected', 'Expired', 'Closed', 'AuthFailed'],
      is: 'required',
    },
    client: { type: 'clients' },
    heard: { type: 'flag', description: 'An expiry counts only when the client hears of it.' },
    ...DURING,
  },
  isCounted: true,
  sentence(wanted) {
    const sees = `sees the session state ${wanted.state}`;
    return wanted.client === undefined
      ? sentenceOfAny('client', sees, wanted)
      : sentenceOf(wanted.client, sees, wanted);
  },
  judge,
};
