import { defined } from '../../../../../protocol/assert.ts';
import type { Password } from '../../../../../protocol/client-packets.ts';
import { NO_SESSION, type SessionId } from '../../../../../protocol/ids.ts';
import type { Packet } from '../../../../../protocol/packets.ts';
import type { ServerSettings } from '../../../../../protocol/settings.ts';
import { makeZxid, type Zxid } from '../../../../../protocol/zxid.ts';
import type { Micros } from '../../../../kernel/time.ts';
import { isClient, type Party } from '../../../../model/trace/party.ts';
import { type EventHandlers, CheckerPart } from '../../checker.ts';
import * as rules from '../sessions-and-ephemerals.rules.ts';
import type { Violation } from '../../rule.ts';

export type SentConnectRequest = Extract<Packet, { type: 'connectRequest' }> & {
  readonly at: Micros;
  /** The timeout that its server must grant. */
  readonly granted: number;
  /** Why the server must not accept the request. */
  readonly reasonToRefuse?: ReasonToRefuse | undefined;
};

/** The client has seen more than the server, whose tree is at `lastZxid`, or the leader is closing the session. */
type ReasonToRefuse = { readonly lastZxid: Zxid } | 'closing';

export type ConnectResponse = Extract<Packet, { type: 'connectResponse' }>;

/** A session as the handshakes have shown it. */
export interface KnownSession {
  /** The password that the first client of the session got. */
  password: Password | undefined;
  /** The range of its timeouts, in ms. A client may ask for another one when it comes back. */
  shortest: number;
  longest: number;
  /** The clients that were given the session or have asked for it. */
  readonly users: Set<Party>;
  /** The epoch whose leader has proposed the session's closeSession, if any has. */
  closingInEpoch: number | undefined;
  /** By server: how many connect requests for the session have had no response. */
  readonly unanswered: Map<Party, number>;
}

/** Compares each connect response with the request on its connection (ZooKeeperServer.processConnectRequest). */
export class Handshakes extends CheckerPart {
  readonly handlers: EventHandlers = {
    packets: ['connectRequest', 'connectResponse'],
    delivered: (party, { from, connection, packet }, at) => {
      if (packet.type === 'connectRequest')
        this.#onRequest(party, from, connection, {
          at,
          granted: grantedTimeout(packet.timeOut, this.context.zooCfgs.of(party)),
          reasonToRefuse: this.#whyRefuse(packet, party),
          ...packet,
        });
      else if (packet.type === 'connectResponse') this.#onResponse(party, from, connection, packet);
    },
    // A standalone server stays in its epoch, although it may have lost a closeSession with its last process.
    established: (party, { epoch, standalone }) => {
      this.#led.set(party, epoch);
      if (standalone) for (const session of this.#sessions.values()) session.closingInEpoch = undefined;
    },
    proposed: (_party, { epoch, txn }) => {
      const session = txn.body.type === 'closeSession' ? this.#sessions.get(txn.sessionId) : undefined;
      if (session !== undefined) session.closingInEpoch = epoch;
    },
  };
  /** By server: the last epoch that it has led. */
  readonly #led = new Map<Party, number>();
  /** The requests without a response, by client and connection. */
  readonly #requests = new Map<Party, Map<number, SentConnectRequest>>();
  readonly #sessions = new Map<SessionId, KnownSession>();
  /** During the delivery of a connect response that accepts a session: the request that it answers. */
  answered: SentConnectRequest | undefined;

  of(id: SessionId): Readonly<KnownSession> | undefined {
    return this.#sessions.get(id);
  }

  /** The session has ended. */
  forget(id: SessionId): void {
    this.#sessions.delete(id);
  }

  /** Checks the timeout in a committed createSession. The client may get its response before or after the commit. */
  onCreated(id: SessionId, timeOut: number, zxid: Zxid): void {
    const session = this.#session(id, timeOut);
    const isPossible = this.context.zooCfgs.used.some(
      (config) => grantedTimeout(timeOut, config) === timeOut,
    );
    this.expect(isPossible && this.#isGranted(session, timeOut), () => [
      { zxids: [zxid], sessions: [id] },
      rules.impossibleTimeout.with({ zxid, sessionId: id, timeOut }),
    ]);
    widen(session, timeOut);
  }

  /**
   * Why the server must refuse this request, if it must. It may accept a closing session in two cases. With local
   * sessions, it need not ask the leader. And a learner remembers only the newest request for each session
   * (Learner.pendingRevalidations), so the leader's late answer to an older one may accept it, even for another client.
   */
  #whyRefuse(
    { lastZxidSeen, sessionId }: Omit<SentConnectRequest, 'at' | 'granted'>,
    party: Party,
  ): ReasonToRefuse | undefined {
    const server = this.context.servers.service(party);
    if (server === undefined) return undefined;
    if (lastZxidSeen > server.lastZxid) return { lastZxid: server.lastZxid };
    const session = this.#sessions.get(sessionId);
    const isClosing = session?.closingInEpoch === server.epoch && (session.unanswered.get(party) ?? 0) === 0;
    return isClosing && !this.context.zooCfgs.wasOn('localSessionsEnabled') ? 'closing' : undefined;
  }

  #onRequest(server: Party, client: Party, connection: number, request: SentConnectRequest): void {
    const requests = this.#requests.getOrInsertComputed(client, () => new Map<number, SentConnectRequest>());
    // A client reads only from its newest connection. A flood or a hijacker has many connections at once.
    if (isClient(client)) for (const older of requests.keys()) if (older < connection) requests.delete(older);
    requests.set(connection, request);
    const session = this.#sessions.get(request.sessionId);
    if (session === undefined) return;
    widen(session, request.granted);
    countUnanswered(session, server, 1);
    session.users.add(client);
  }

  #onResponse(client: Party, server: Party, connection: number, response: ConnectResponse): void {
    const request = this.#requests.get(client)?.get(connection);
    this.#requests.get(client)?.delete(connection);
    this.answered = response.timeOut > 0 ? request : undefined;
    if (response.timeOut <= 0) return;
    const { sessionId, passwd, timeOut } = response;
    const session = this.#session(sessionId, timeOut);
    session.password ??= passwd;
    countUnanswered(session, server, -1);
    session.users.add(client);
    if (request !== undefined) {
      const violation = this.#wrongIn(client, server, request, response, session);
      this.expect(violation === undefined, () => [
        { from: request.at, sessions: [sessionId], parties: [client] },
        defined(violation, 'a violation'),
      ]);
    }
    widen(session, timeOut);
  }

  #wrongIn(
    client: Party,
    server: Party,
    request: SentConnectRequest,
    { sessionId, passwd, timeOut, readOnly }: ConnectResponse,
    session: KnownSession,
  ): Violation | undefined {
    const facts = { client, server, request };
    const { reasonToRefuse, lastZxidSeen } = request;
    const isOld = !asksForNew(request);
    if (sessionId === NO_SESSION || (isOld && sessionId !== request.sessionId))
      return rules.otherSessionGiven.with({ ...facts, given: sessionId });
    if (isOld && request.passwd !== session.password) return rules.wrongPasswordAccepted.with(facts);
    if (reasonToRefuse === 'closing') return rules.closingSessionAccepted.with(facts);
    if (reasonToRefuse !== undefined && !this.#mayHaveCaughtUp(server, lastZxidSeen))
      return rules.clientAheadAccepted.with({ ...facts, seen: lastZxidSeen, ...reasonToRefuse });
    if (isOld && passwd !== session.password) return rules.passwordChanged.with(facts);
    if (readOnly === true && request.readOnly !== true) return rules.readOnlyUnasked.with(facts);
    const expected = request.granted;
    if (expected !== timeOut) return rules.wrongTimeout.with({ ...facts, granted: timeOut, expected });
    if (this.#isGranted(session, timeOut)) return undefined;
    return rules.timeoutUnlikeTxn.with({ ...facts, granted: timeOut, created: session.shortest });
  }

  /** Whether the timeout fits those seen for the session. With local sessions any fits: a restart may reuse an id. */
  #isGranted({ shortest, longest }: KnownSession, timeOut: number): boolean {
    if (this.context.zooCfgs.wasOn('localSessionsEnabled')) return true;
    return shortest <= timeOut && timeOut <= longest;
  }

  /** Whether the server may have reached `lastZxidSeen` before a thread that the trace hides read the request. */
  #mayHaveCaughtUp(server: Party, lastZxidSeen: Zxid): boolean {
    const { traits, servers } = this.context;
    // Leader.startZkServer moves the tree to the start of the epoch only after the server has begun to serve.
    const isCovered = lastZxidSeen <= makeZxid(this.#led.get(server) ?? 0, 0);
    return (
      traits.hidesThreads &&
      (isCovered || (servers.service(server)?.lastZxid ?? lastZxidSeen) >= lastZxidSeen)
    );
  }

  #session(id: SessionId, timeOut: number): KnownSession {
    return this.#sessions.getOrInsertComputed(id, () => ({
      password: undefined,
      shortest: timeOut,
      longest: timeOut,
      users: new Set(),
      closingInEpoch: undefined,
      unanswered: new Map(),
    }));
  }
}

const asksForNew = ({ sessionId }: SentConnectRequest): boolean => sessionId === NO_SESSION;

/** The count stops at 0, because the request that opens a session has no id yet and was not counted. */
function countUnanswered({ unanswered }: KnownSession, server: Party, change: 1 | -1): void {
  unanswered.set(server, Math.max(0, (unanswered.get(server) ?? 0) + change));
}

function widen(session: KnownSession, timeOut: number): void {
  session.shortest = Math.min(session.shortest, timeOut);
  session.longest = Math.max(session.longest, timeOut);
}

/** The timeout that a server must grant to a client that asks for this one. */
export const grantedTimeout = (
  timeOut: number,
  { minSessionTimeout, maxSessionTimeout }: ServerSettings,
): number => Math.min(Math.max(timeOut, minSessionTimeout), maxSessionTimeout);
