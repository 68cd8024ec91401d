import type { KeeperState } from '../../../../protocol/client-events.ts';
import type { Txn } from '../../../../protocol/database/txn.ts';
import { NO_SESSION, type SessionId } from '../../../../protocol/ids.ts';
import { formatZxid, type Zxid } from '../../../../protocol/zxid.ts';
import type { Micros } from '../../../kernel/time.ts';
import type { Party } from '../../../model/trace/party.ts';
import { type Rule, rule, proposalRule } from '../rule.ts';
import type { Operation } from '../state/client-record.ts';
import { txnBodyText, type Words } from '../words.ts';

// ------------------------------------------------------------------------------------------ committed txns

/** Defines a rule about a committed txn. `but` says what contradicts the txn. */
const ofTxn = <Facts>(
  id: string,
  but: (facts: Facts & { txn: Txn }, words: Words) => string,
  traits?: Rule<Facts>['traits'],
): Rule<Facts & { txn: Txn }> =>
  proposalRule<Facts & { txn: Txn }>(
    id,
    (facts, words) => {
      const { zxid, body, sessionId } = facts.txn;
      return [
        `${formatZxid(zxid)} (${txnBodyText(body)} of ${words.session(sessionId)}) was committed ${words.when()}`,
        `but ${but(facts, words)}`,
      ];
    },
    traits,
  );

/** `closedBy` is undefined if the session has never been created. */
interface NotOpen {
  readonly closedBy: Zxid | undefined;
}

const notOpen = ({ txn, closedBy }: NotOpen & { txn: Txn }, { session }: Words): string =>
  `${session(txn.sessionId)} had ${closedBy === undefined ? 'never been created' : `been closed by ${formatZxid(closedBy)}`}`;

const byEnd = ({ closedBy }: NotOpen) => ({ closed: closedBy !== undefined });

export const createdTwice = ofTxn<unknown>(
  'session-created-twice',
  ({ txn }, { session }) => `${session(txn.sessionId)} already existed`,
);

export const txnWithoutSession = ofTxn<NotOpen>('txn-without-session', notOpen, byEnd);

export const lateCloseDeletes = ofTxn<NotOpen & { paths: readonly string[] }>(
  'late-close-deletes',
  (facts, words) => `${notOpen(facts, words)}, and yet it deletes ${facts.paths.join(', ')}`,
  byEnd,
);

export const requestsReordered = ofTxn<{ lastXid: number }>(
  'requests-reordered',
  ({ txn, lastXid }) =>
    `it is request ${txn.cxid} of the session, and request ${lastXid} took effect before it`,
);

export const missingNodeDeleted = ofTxn<{ path: string }>(
  'missing-node-deleted',
  ({ path }) => `it deletes ${path}, which no longer exists`,
);

export const foreignNodeDeleted = ofTxn<{ path: string }>(
  'foreign-node-deleted',
  ({ path }) => `it deletes ${path}, which is not an ephemeral of the session`,
);

export const ephemeralsKept = ofTxn<{ paths: readonly string[] }>(
  'ephemerals-kept',
  ({ paths }) => `it does not delete ${paths.join(', ')}`,
);

export const localEphemeral = ofTxn<{ path: string }>(
  'local-ephemeral',
  ({ path }) => `${path} would belong to a local session, which no other server knows`,
);

export const sequenceBroken = ofTxn<{ parent: string; number: number; previous: number }>(
  'sequence-broken',
  ({ parent, number, previous }) =>
    `it counts as create ${number} under ${parent} and the previous one counted as create ${previous}`,
);

export const impossibleTimeout = rule<{ zxid: Zxid; sessionId: SessionId; timeOut: number }>(
  'impossible-timeout',
  ({ zxid, sessionId, timeOut }, { session, when }) => [
    `${formatZxid(zxid)} gave ${session(sessionId)} a timeout of ${timeOut} ms ${when()}`,
    'but no server could grant its client that timeout',
  ],
);

// ------------------------------------------------------------------------------------------ closed sessions

interface AfterClose {
  readonly zxid: Zxid;
  readonly sessionId: SessionId;
  readonly closedBy: Zxid;
}

const butClosed = ({ sessionId, closedBy }: AfterClose, { session }: Words): string =>
  `but ${session(sessionId)} had been closed by ${formatZxid(closedBy)}`;

export const answerAfterClose = rule<AfterClose & { operation: Operation }>(
  'answer-after-close',
  (facts, words) => [
    `${words.operationText(facts.operation)} was answered OK ${words.when()} with zxid ${formatZxid(facts.zxid)}`,
    butClosed(facts, words),
  ],
);

export const pingAfterClose = rule<AfterClose & { client: Party }>('ping-after-close', (facts, words) => [
  `a ping of ${words.who(facts.client)} was answered ${words.when()} with zxid ${formatZxid(facts.zxid)}`,
  butClosed(facts, words),
]);

export const ephemeralOutlivesClose = rule<{
  operation: Operation;
  sessionId: SessionId;
  paths: readonly string[];
}>('ephemeral-outlives-close', ({ operation, sessionId, paths }, { operationText, when, session }) => [
  `${operationText(operation)} was answered OK ${when()}`,
  `but no committed txn had closed ${session(sessionId)}, which still owned ${paths.join(', ')}`,
]);

export const revived = rule<{ server: Party; sessionId: SessionId; askedAt: Micros; closedAt: Micros }>(
  'session-revived',
  ({ server, sessionId, askedAt, closedAt }, { who, when, session }) => [
    `${who(server)} accepted ${session(sessionId)}, for which it was asked ${when(askedAt)}`,
    `but the end of that session had been committed ${when(closedAt)}`,
  ],
);

// ------------------------------------------------------------------------------------------ handshakes

/** A server has accepted a connect request. */
export interface Handshake {
  readonly client: Party;
  readonly server: Party;
  readonly request: { readonly at: Micros; readonly sessionId: SessionId; readonly timeOut: number };
}

/** Defines a rule about a handshake. `parts` gives the details of the request, and what the server did. */
const ofHandshake = <Facts>(
  id: string,
  parts: (facts: Facts & Handshake, words: Words) => readonly [asked: string, did: string],
): Rule<Facts & Handshake> =>
  rule<Facts & Handshake>(
    id,
    (facts, words) => {
      const { client, server, request } = facts;
      const { who, when, session } = words;
      const [asked, did] = parts(facts, words);
      const what = request.sessionId === NO_SESSION ? 'a new session' : session(request.sessionId);
      return [
        `${who(client)} asked ${who(server)} for ${what}${asked} ${when(request.at)}`,
        `but the server ${did} ${when()}`,
      ];
    },
    ({ request }) => ({ newSession: request.sessionId === NO_SESSION }),
  );

export const otherSessionGiven = ofHandshake<{ given: SessionId }>(
  'other-session-given',
  ({ given }, { session }) => ['', `gave it ${session(given)}`],
);

export const wrongPasswordAccepted = ofHandshake<unknown>('wrong-password-accepted', () => [
  ' with a wrong password',
  'accepted it',
]);

export const clientAheadAccepted = ofHandshake<{ seen: Zxid; lastZxid: Zxid }>(
  'client-ahead-accepted',
  ({ seen, lastZxid }) => [
    '',
    `accepted it, although the client had seen ${formatZxid(seen)}, and the server had been at ${formatZxid(lastZxid)} when it was asked,`,
  ],
);

export const closingSessionAccepted = ofHandshake<unknown>('closing-session-accepted', () => [
  '',
  'accepted it, although its leader had proposed to close that session,',
]);

export const passwordChanged = ofHandshake<unknown>('password-changed', () => [
  '',
  'gave it another password than before',
]);

export const readOnlyUnasked = ofHandshake<unknown>('read-only-unasked', () => [
  ' at a read-write server',
  'accepted it in read-only mode',
]);

export const wrongTimeout = ofHandshake<{ granted: number; expected: number }>(
  'wrong-timeout',
  ({ request, granted, expected }) => [
    ` with a timeout of ${request.timeOut} ms`,
    `granted ${granted} ms instead of ${expected} ms`,
  ],
);

export const timeoutUnlikeTxn = ofHandshake<{ granted: number; created: number }>(
  'timeout-unlike-txn',
  ({ request, granted, created }) => [
    ` with a timeout of ${request.timeOut} ms`,
    `granted ${granted} ms, unlike the createSession with ${created} ms,`,
  ],
);

// ------------------------------------------------------------------------------------------ the client library

interface Reconnection {
  readonly client: Party;
  readonly server: Party;
  readonly askedAt: Micros;
}

export const oldZxidClaimed = rule<Reconnection & { claimed: Zxid; seen: Zxid }>(
  'old-zxid-claimed',
  ({ client, server, askedAt, claimed, seen }, { who, when }) => [
    `${who(client)} told ${who(server)} that it had seen ${formatZxid(claimed)} ${when(askedAt)}`,
    `but its application had got an answer with ${formatZxid(seen)}`,
  ],
);

export const sessionReplaced = rule<Reconnection & { sessionId: SessionId }>(
  'session-replaced',
  ({ client, server, askedAt, sessionId }, { who, when, session }) => [
    `${who(client)} asked ${who(server)} for another session ${when(askedAt)}`,
    `but its application had not been told of the end of ${session(sessionId)}`,
  ],
);

export const disconnectionNotReported = rule<{ client: Party; state: KeeperState }>(
  'disconnection-not-reported',
  ({ client, state }, { who, when }) => [
    `${who(client)} told its application ${state} ${when()}`,
    'but had not told it of the loss of its last connection',
  ],
  ({ state }) => ({ state }),
);

export const wrongState = rule<{ client: Party; state: KeeperState; expected: KeeperState }>(
  'wrong-state',
  ({ client, state, expected }, { who, when }) => [
    `${who(client)} told its application ${state} ${when()}`,
    `but the connect response that it had got means ${expected}`,
  ],
  ({ state, expected }) => ({ state, expected }),
);

export const livingSessionRefused = rule<{ operation: Operation; sessionId: SessionId }>(
  'living-session-refused',
  ({ operation, sessionId }, { operationText, when, session }) => [
    `a server answered ${operationText(operation)} with SESSIONEXPIRED ${when()}`,
    `but no leader had begun to close ${session(sessionId)}`,
  ],
);
