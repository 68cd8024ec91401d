import type { SessionId } from '../../../protocol/ids.ts';
import type { Micros } from '../../kernel/time.ts';
import type { Party } from '../../trace/party.ts';
import { rule } from '../rule.ts';
import { roundedMs } from '../words.ts';

interface OfConnection {
  readonly server: Party;
  readonly client: Party;
}

interface OfSession {
  readonly server: Party;
  readonly sessionId: SessionId;
}

export const connectionKept = rule<OfConnection & { after: 'role' | 'reconnect' }>(
  'connection-kept',
  ({ server, client, after }, { who, when }) => [
    `${who(server)} kept a connection of ${who(client)} open ${when()}`,
    after === 'role' ? 'but its role had ended' : 'but it had given the session to a newer connection',
  ],
  ({ after }) => ({ after }),
);

export const readOnlyTookSession = rule<OfSession>(
  'read-only-server-took-session',
  ({ server, sessionId }, { who, when, session }) => [
    `${who(server)} accepted ${session(sessionId)} in read-only mode ${when()}`,
    'but that is none of its local sessions, and without a leader it cannot keep another one alive',
  ],
);

export const notThrottled = rule<OfConnection & { outstanding: number; limit: number }>(
  'not-throttled',
  ({ server, client, outstanding, limit }, { who, when }) => [
    `${who(server)} went on reading from ${who(client)} ${when()}`,
    `but it had ${outstanding} requests without a reply, and its share of globalOutstandingLimit is ${limit}`,
  ],
);

interface OfSilence {
  readonly client: Party;
  readonly silence: Micros;
  readonly limit: Micros;
}

export const pingedLate = rule<OfSilence>('pinged-late', ({ client, silence, limit }, { who, when }) => [
  `${who(client)} had sent nothing for ${roundedMs(silence)} ${when()}`,
  `but its ping was due after ${roundedMs(limit)}`,
]);

export const replyRefused = rule<{ client: Party; length: number; limit: number }>(
  'reply-refused',
  ({ client, length, limit }, { who, when }) => [
    `${who(client)} left its server ${when()} because a reply had ${length} bytes`,
    `but it accepts up to ${limit}`,
  ],
);

export const notUpgraded = rule<OfSession>('session-not-upgraded', ({ server, sessionId }, { who, when }) => [
  `${who(server)} answered a request that creates an ephemeral znode ${when()}`,
  `but it had not made the local session ${sessionId} a global one`,
]);

export const closingClientReconnected = rule<{ client: Party; closedAt: Micros }>(
  'closing-client-reconnected',
  ({ client, closedAt }, { who, when }) => [
    `${who(client)} connected again ${when()}`,
    `but it had sent its closeSession ${when(closedAt)}`,
  ],
);
