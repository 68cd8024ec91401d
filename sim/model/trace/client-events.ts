import type { ClientEvent } from '../../../protocol/client-events.ts';
import { NO_SESSION } from '../../../protocol/ids.ts';
import { Reason } from '../../../protocol/reasons.ts';
import { formatZxid, NO_TXNS } from '../../../protocol/zxid.ts';
import { answeredRequest, requestName, resultText } from './call-words.ts';
import type { Definitions } from './event-definition.ts';
import { type Naming, sessionName, txnName } from './event-words.ts';
import { flag, number, optional, reply, request, text, words } from './field-types.ts';
import { withReason } from './reason-words.ts';
import type { EventOf } from './trace-events.ts';

/** A session can end in several ways that share a state, so the sentence goes by the reason too. */
function keeperStateText(
  { state, sessionId, server, reason }: Omit<EventOf<'keeperState'>, 'type'>,
  naming: Naming,
): string {
  const session = sessionName(naming, sessionId);
  const host = server.replace(/:\d+$/, '');
  const withSession = session === 'its session' ? '' : ` with ${session}`;
  switch (state) {
    case 'SyncConnected':
      return `connected to ${host}${withSession}`;
    case 'ConnectedReadOnly':
      return `connected read-only to ${host}${withSession}`;
    case 'Disconnected':
      if (reason === Reason.NO_CLIENT)
        return "couldn't create a ZooKeeper client: a host name didn't resolve";
      return `was disconnected${withReason(reason)}`;
    case 'Expired':
      if (reason === Reason.NOT_HEARD)
        return `gave up ${session} as expired: it hadn't heard from a server in time`;
      if (reason === Reason.NOT_BACK) return `lost ${session} without having reconnected`;
      return `was told that ${session} had expired`;
    case 'Closed':
      if (sessionId === NO_SESSION) return 'closed its client before it had a session';
      if (reason === Reason.ABANDONED || reason === Reason.REPLACED)
        return `abandoned ${session} without closing it`;
      if (reason === Reason.CLOSED_OFFLINE)
        return `closed its client, but no server confirmed the end of ${session}`;
      return `closed ${session}`;
    case 'AuthFailed':
      return 'got AuthFailed: the server refused its credentials';
  }
}

export const CLIENT_EVENTS: Definitions<ClientEvent> = {
  invoked: {
    fields: { op: number, body: request },
    kind: 'clients',
    isFrequent: true,
    // The number links the call to its answer, unless the answer can name the request.
    sentence: ({ op, body }, naming) =>
      `called ${requestName(body)}${naming.request ? '' : ` as operation ${op}`}`,
  },
  answered: {
    fields: {
      op: number,
      xid: number,
      err: number,
      sent: flag,
      zxid: number,
      sessionId: text,
      body: optional(reply),
    },
    kind: 'clients',
    isFrequent: true,
    sentence(answer, naming) {
      const request = naming.request?.(answer.op);
      const from = request === undefined ? `operation ${answer.op}` : answeredRequest(request, answer);
      return `got ${resultText(answer)} from ${from}${answer.zxid > NO_TXNS ? `, at ${formatZxid(answer.zxid)}` : ''}`;
    },
  },
  watchEvent: {
    fields: {
      eventType: words(['NodeCreated', 'NodeDeleted', 'NodeDataChanged', 'NodeChildrenChanged']),
      path: text,
      zxid: number,
      watches: number,
    },
    kind: 'clients',
    isFrequent: true,
    sentence({ eventType, path, zxid, watches }, naming) {
      const txn = zxid > NO_TXNS ? naming.txn?.(zxid) : undefined;
      const event = `the watch event ${eventType} ${path}${txn ? ` for ${txnName(naming, txn)}` : ''}`;
      return watches === 0 ? `had no watcher for ${event}` : `got ${event}`;
    },
  },
  keeperState: {
    fields: {
      state: words(['SyncConnected', 'ConnectedReadOnly', 'Disconnected', 'Expired', 'Closed', 'AuthFailed']),
      sessionId: text,
      server: text,
      reason: text,
    },
    kind: 'sessions',
    mattersTo: 'process',
    isNarrated: true,
    sentence: keeperStateText,
  },
};
