import { PING_XID, type RequestBody } from '../../../../protocol/client-packets.ts';
import { errorName } from '../../../../protocol/errors.ts';
import type { SessionId } from '../../../../protocol/ids.ts';
import type { Micros } from '../../../kernel/time.ts';
import { requestText } from '../../../model/trace/packet-kinds.ts';
import type { Party } from '../../../model/trace/party.ts';
import { rule } from '../rule.ts';
import type { Operation } from '../state/client-record.ts';
import type { Words } from '../words.ts';

/** An operation was answered SESSIONMOVED. */
export interface SessionMove {
  readonly at: Micros;
  readonly operation: Operation;
}

const butStillOpen = ({ at, operation }: SessionMove, what: string, { operationText, when }: Words) => [
  `${operationText(operation)} was answered SESSIONMOVED ${when(at)}`,
  `but the server did not close the connection: ${what} ${when()}`,
];

export const unansweredAtSessionEnd = rule<{ client: Party; endedAt: Micros; unanswered: number }>(
  'unanswered-at-session-end',
  ({ client, endedAt, unanswered }, { who, when }) => [
    `the session of ${who(client)} ended ${when(endedAt)}`,
    `but the number of operations that were never answered is ${unanswered}`,
  ],
);

export const operationForgotten = rule<{ operation: Operation; later: number }>(
  'operation-forgotten',
  ({ operation, later }, { operationText }) => [
    `${operationText(operation)} was never answered`,
    `but the later operation ${later} was`,
  ],
);

export const unansweredAtDisconnection = rule<{ operation: Operation }>(
  'unanswered-at-disconnection',
  ({ operation }, { operationText, who, when }) => [
    `${who(operation.client)} was told Disconnected ${when()}`,
    `but ${operationText(operation)} had not failed`,
  ],
);

export const secondReply = rule<{ client: Party; xid: number }>(
  'second-reply',
  ({ client, xid }, { who, when }) => [
    `${who(client)} got a reply to its request ${xid} ${when()}`,
    'but that request had already been answered',
  ],
);

export const requestSkipped = rule<{
  client: Party;
  request: { readonly xid: number; readonly body: RequestBody; readonly server: Party; readonly at: Micros };
  replyXid: number;
}>(
  'request-skipped',
  ({ client, request: { xid, body, server, at }, replyXid }, { who, when }) => [
    `request ${xid} (${requestText(body)}) of ${who(client)} reached ${who(server)} ${when(at)}`,
    `but it had not completed when the client got ${replyXid === PING_XID ? 'a reply with the xid of a ping' : `the reply to the later request ${replyXid}`} ${when()}`,
  ],
  ({ replyXid }) => ({ byPing: replyXid < 0 }),
);

export const answerWithoutOperation = rule<{ client: Party; op: number; err: number }>(
  'answer-without-operation',
  ({ client, op, err }, { who, when }) => [
    `operation ${op} of ${who(client)} was answered ${errorName(err)} ${when()}`,
    'but there was no such operation, or it had already been answered',
  ],
  ({ err }) => ({ answer: errorName(err) }),
);

export const errorAgainstSession = rule<{
  operation: Operation;
  err: number;
  sessionId: SessionId;
  hasEnded: boolean;
}>(
  'error-against-session',
  ({ operation, err, sessionId, hasEnded }, { operationText, when, session }) => [
    `${operationText(operation)} failed with ${errorName(err)} ${when()}`,
    `but its application had ${hasEnded ? '' : 'not '}been told of the end of ${session(sessionId)}`,
  ],
  ({ err }) => ({ answer: errorName(err) }),
);

export const answeredOutOfOrder = rule<{ operation: Operation; later: number }>(
  'answered-out-of-order',
  ({ operation, later }, { operationText, when }) => [
    `${operationText(operation)} was answered ${when()}`,
    `but the later operation ${later} had already been answered`,
  ],
);

export const replyAfterMove = rule<{ move: SessionMove; xid: number }>(
  'reply-after-move',
  ({ move, xid }, words) => butStillOpen(move, `the client got the reply to request ${xid}`, words),
);

export const answerAfterMove = rule<{ move: SessionMove; operation: Operation; err: number }>(
  'answer-after-move',
  ({ move, operation, err }, words) =>
    butStillOpen(move, `${words.operationText(operation)} was answered ${errorName(err)}`, words),
);

export const impossibleCode = rule<{ operation: Operation; err: number; hasReply: boolean }>(
  'impossible-code',
  ({ operation, err, hasReply }, { operationText, when }) => [
    `${operationText(operation)} was answered ${errorName(err)} ${when()}`,
    hasReply
      ? 'but its server had no reason to reply so'
      : 'but no reply had come, and its library had no reason to say so',
  ],
  ({ err }) => ({ answer: errorName(err) }),
);

export const wrongAuthReply = rule<{ client: Party; scheme: string; err: number; expected: number }>(
  'wrong-auth-reply',
  ({ client, scheme, err, expected }, { who, when }) => [
    `${who(client)} was told ${errorName(err)} ${when()} for an identity of the scheme ${scheme}`,
    `but a server answers that request with ${errorName(expected)}`,
  ],
  ({ err }) => ({ answer: errorName(err) }),
);

export const wrongIdentities = rule<{ client: Party; seen: string; expected: string }>(
  'wrong-identities',
  ({ client, seen, expected }, { who, when }) => [
    `whoAmI of ${who(client)} was answered [${seen}] ${when()}`,
    `but its connection had the identities [${expected}]`,
  ],
);
