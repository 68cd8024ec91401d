import type { Password } from '../../../protocol/client-packets.ts';
import { NO_SESSION, type SessionId } from '../../../protocol/ids.ts';
import type { Packet } from '../../../protocol/packets.ts';
import { formatZxid, type Zxid } from '../../../protocol/zxid.ts';
import { getOrAdd } from '../../kernel/get-or-add.ts';
import type { Micros } from '../../kernel/time.ts';
import { isClient, type Party } from '../../trace/party.ts';
import { type EventHandlers, type Finding, Rule } from '../checker.ts';
import { when } from '../context.ts';

export type ConnectRequest = Extract<Packet, { type: 'connectRequest' }> & {
  readonly at: Micros;
  /** Why the server must not accept it. */
  readonly obstacle?: string | undefined;
};
export type ConnectResponse = Extract<Packet, { type: 'connectResponse' }>;

/** What the handshakes have shown of a session. */
export interface KnownSession {
  /** What its first client got. */
  password: Password | undefined;
  /** The range of its timeouts, ms. A client may ask for another one when it comes back. */
  shortest: number;
  longest: number;
  /** Those who have got it or asked for it. */
  readonly users: Set<Party>;
  /** The leader of this epoch has proposed its closeSession. */
  closingInEpoch: number | undefined;
  /** By server: how many requests for it have had no response. */
  readonly unanswered: Map<Party, number>;
}

/** A client has one connection at a time, but a few requests on its earlier ones may still arrive. */
const MAX_REQUESTS = 8;

/**
 * Compares each connect response with its request (ZooKeeperServer.processConnectRequest). The trace does not name
 * connections, so a response is right if it suits any request that the server has got from this client since its last
 * response.
 */
export class Handshakes extends Rule {
  readonly handlers: EventHandlers = {
    delivered: (party, { from, packet }, at) => {
      if (packet.type === 'connectRequest')
        this.#onRequest(party, from, { at, obstacle: this.#obstacleTo(packet, party), ...packet });
      else if (packet.type === 'connectResponse') this.#onResponse(party, from, packet);
    },
    serving: (party, { epoch, lastZxid }) => void this.#serving.set(party, { epoch, lastZxid }),
    applied: (party, { txn }) => {
      const server = this.#serving.get(party);
      if (server !== undefined) server.lastZxid = txn.zxid;
    },
    stoppedServing: (party) => void this.#serving.delete(party),
    started: (party) => void this.#serving.delete(party),
    proposed: (_party, { epoch, txn }) => {
      const session = txn.body.type === 'closeSession' ? this.#sessions.get(txn.sessionId) : undefined;
      if (session !== undefined) session.closingInEpoch = epoch;
    },
  };
  readonly #serving = new Map<Party, { readonly epoch: number; lastZxid: Zxid }>();
  /** By client and server. */
  readonly #requests = new Map<Party, Map<Party, ConnectRequest[]>>();
  readonly #sessions = new Map<SessionId, KnownSession>();
  /** During the delivery of a connect response that accepts a session: the requests that it may answer. */
  answered: readonly ConnectRequest[] = [];

  of(id: SessionId): Readonly<KnownSession> | undefined {
    return this.#sessions.get(id);
  }

  /** The session has ended. */
  forget(id: SessionId): void {
    this.#sessions.delete(id);
  }

  /** A createSession is committed. Its client gets the response before or after that. */
  onCreated(id: SessionId, timeOut: number, zxid: Zxid): void {
    const session = this.#session(id, timeOut);
    this.expect(timeOut === this.#limited(timeOut) && this.#isGranted(session, timeOut), () => [
      { zxids: [zxid], sessions: [id] },
      `${formatZxid(zxid)} gave session ${id} a timeout of ${timeOut} ms ${when(this.context.now)}`,
      'but no server could grant its client that timeout',
    ]);
    widen(session, timeOut);
  }

  /**
   * A server with local sessions may accept a session without asking the leader. A learner remembers only the newest
   * request for each session (Learner.pendingRevalidations). So the leader's late answer to an older request may accept
   * a newer one, even of another client.
   */
  #obstacleTo({ lastZxidSeen, sessionId }: Omit<ConnectRequest, 'at'>, party: Party): string | undefined {
    const server = this.#serving.get(party);
    if (server === undefined) return undefined;
    if (lastZxidSeen > server.lastZxid)
      return `the client had seen ${formatZxid(lastZxidSeen)}, and the server was at ${formatZxid(server.lastZxid)}`;
    const session = this.#sessions.get(sessionId);
    const isClosing = session?.closingInEpoch === server.epoch && (session.unanswered.get(party) ?? 0) === 0;
    return isClosing && !this.context.plan.ensemble.localSessionsEnabled
      ? 'its leader had proposed to close that session'
      : undefined;
  }

  #onRequest(server: Party, client: Party, request: ConnectRequest): void {
    const requests = this.#requestsOf(client, server);
    if (requests.push(request) > MAX_REQUESTS) requests.shift();
    const session = this.#sessions.get(request.sessionId);
    if (session === undefined) return;
    widen(session, this.#limited(request.timeOut));
    countUnanswered(session, server, 1);
    session.users.add(client);
  }

  #onResponse(client: Party, server: Party, response: ConnectResponse): void {
    const waiting = this.#requestsOf(client, server);
    // Outsiders have many connections at once.
    const requests = isClient(client) ? waiting.splice(0) : waiting;
    this.answered = [];
    if (response.timeOut <= 0) return;
    const { sessionId, passwd, timeOut } = response;
    const naming = requests.filter((request) => request.sessionId === sessionId);
    this.answered = naming.length > 0 ? naming : requests.filter(asksForNew);
    const session = this.#session(sessionId, timeOut);
    session.password ??= passwd;
    countUnanswered(session, server, -1);
    session.users.add(client);
    const request = this.answered.at(-1) ?? (isClient(client) ? requests.at(-1) : undefined);
    if (request !== undefined) this.#suits(client, server, request, response, session);
    widen(session, timeOut);
  }

  #suits(
    client: Party,
    server: Party,
    request: ConnectRequest,
    response: ConnectResponse,
    session: KnownSession,
  ): void {
    const wrong = this.#wrongIn(response, request, session);
    this.expect(wrong === undefined, (): Finding => {
      const what = asksForNew(request) ? 'a new session' : `session ${request.sessionId}`;
      return [
        { from: request.at, sessions: [response.sessionId], parties: [client] },
        `${this.who(client)} asked ${this.who(server)} for ${what}${wrong?.asked} ${when(request.at)}`,
        `but the server ${wrong?.answer} ${when(this.context.now)}`,
      ];
    });
  }

  #wrongIn(
    { sessionId, passwd, timeOut, readOnly }: ConnectResponse,
    request: ConnectRequest,
    session: KnownSession,
  ): { readonly asked: string; readonly answer: string } | undefined {
    const { answered } = this;
    if (answered.length === 0 || sessionId === NO_SESSION)
      return { asked: '', answer: `gave it session ${sessionId}` };
    if (!asksForNew(request) && answered.every((each) => each.passwd !== session.password))
      return { asked: ' with a wrong password', answer: 'accepted it' };
    if (answered.every(({ obstacle }) => obstacle !== undefined))
      return { asked: '', answer: `accepted it, although ${request.obstacle},` };
    if (!asksForNew(request) && passwd !== session.password)
      return { asked: '', answer: 'gave it another password than before' };
    if (readOnly === true && answered.every((each) => each.readOnly !== true))
      return { asked: ' at a read-write server', answer: 'accepted it in read-only mode' };
    const asked = ` with a timeout of ${request.timeOut} ms`;
    if (answered.every((each) => this.#limited(each.timeOut) !== timeOut))
      return { asked, answer: `granted ${timeOut} ms instead of ${this.#limited(request.timeOut)} ms` };
    if (!this.#isGranted(session, timeOut))
      return {
        asked,
        answer: `granted ${timeOut} ms, unlike the createSession with ${session.shortest} ms,`,
      };
    return undefined;
  }

  /** The id of a local session may come again after its server has restarted. */
  #isGranted({ shortest, longest }: KnownSession, timeOut: number): boolean {
    if (this.context.plan.ensemble.localSessionsEnabled) return true;
    return shortest <= timeOut && timeOut <= longest;
  }

  /** The timeout that a server must grant to a client that asks for this one. */
  #limited(timeOut: number): number {
    const { minSessionTimeout, maxSessionTimeout } = this.context.plan.ensemble;
    return Math.min(Math.max(timeOut, minSessionTimeout), maxSessionTimeout);
  }

  #session(id: SessionId, timeOut: number): KnownSession {
    return getOrAdd(this.#sessions, id, () => ({
      password: undefined,
      shortest: timeOut,
      longest: timeOut,
      users: new Set(),
      closingInEpoch: undefined,
      unanswered: new Map(),
    }));
  }

  #requestsOf(client: Party, server: Party): ConnectRequest[] {
    const byServer = getOrAdd(this.#requests, client, () => new Map<Party, ConnectRequest[]>());
    return getOrAdd(byServer, server, () => []);
  }
}

const asksForNew = ({ sessionId }: ConnectRequest): boolean => sessionId === NO_SESSION;

/** The count stops at 0, because the request that opens a session has no id yet and was not counted. */
function countUnanswered({ unanswered }: KnownSession, server: Party, change: 1 | -1): void {
  unanswered.set(server, Math.max(0, (unanswered.get(server) ?? 0) + change));
}

function widen(session: KnownSession, timeOut: number): void {
  session.shortest = Math.min(session.shortest, timeOut);
  session.longest = Math.max(session.longest, timeOut);
}
