import { ErrorCode } from '../../../../protocol/errors.ts';
import type { Packet } from '../../../../protocol/packets.ts';
import { frameLength } from '../../../../protocol/wire/frame-length.ts';
import { fromMs, type Micros, micros } from '../../../kernel/time.ts';
import type { Party } from '../../../model/trace/party.ts';
import { TOLERANCE } from '../limits/process-clocks.ts';
import { grantedTimeout } from '../promises/sessions/handshakes.ts';
import type { CheckedProcess } from './process.ts';
import * as rules from './sessions-and-ephemerals.rules.ts';

const PROMISE = 'sessions-and-ephemerals';
/** zookeeper.nio.sessionlessCnxnTimeout. */
const SESSIONLESS_TIMEOUT = fromMs(10_000);
/** The expirer closes connections in buckets of that length, so one may outlive its timeout by this much. */
const EXPIRY_BUCKET = SESSIONLESS_TIMEOUT;
/** The server closes the connection after a reply with one of these. */
const LAST_REPLIES: readonly number[] = [ErrorCode.AUTHFAILED, ErrorCode.UNIMPLEMENTED];

/** Judges which connections of clients a server accepts, and why it closes one (NIOServerCnxnFactory). */
export class ConnectionLives {
  /** While this is false, the server may close any connection without another reason. */
  isServing = false;
  readonly server: CheckedProcess;
  /** The number of open connections from each host. */
  readonly #counts = new Map<string, number>();
  /** For each host, the connections that ended while the server wasn't reading them, and how long each may count. */
  readonly #abandoned = new Map<string, { readonly since: Micros; readonly limit: Micros }[]>();

  constructor(server: CheckedProcess) {
    this.server = server;
  }

  /** Returns how many connections the host had before. */
  count(host: string, change: 1 | -1): number {
    const before = this.#counts.get(host) ?? 0;
    this.#counts.set(host, before + change);
    return before;
  }

  /** A client has hung up unnoticed. The server may count the connection until its expirer must have closed it. */
  onAbandoned(host: string, timeout: Micros): void {
    const limit = micros(timeout + EXPIRY_BUCKET);
    this.#abandoned.getOrInsert(host, []).push({ since: this.server.now, limit });
  }

  /** An upper bound for the abandoned connections of this host that the server still counts. */
  mostAbandoned(host: string): number {
    const left = this.#abandoned
      .get(host)
      ?.filter(({ since, limit }) => !this.server.isOverdue(since, limit));
    if (left !== undefined) this.#abandoned.set(host, left);
    return left?.length ?? 0;
  }
}

export class ConnectionLife {
  /** The server may close the connection after this time without a packet. It is also the timeout of the session. */
  timeout = SESSIONLESS_TIMEOUT;
  readonly #all: ConnectionLives;
  readonly #client: Party;
  readonly #host: string;
  readonly #isOneTooMany: boolean;
  #mayBeClosed: boolean;
  #used: Micros;

  constructor(all: ConnectionLives, client: Party, host: string) {
    const { config, now } = all.server;
    this.#all = all;
    this.#client = client;
    this.#host = host;
    const limit = config.maxClientCnxns > 0 ? config.maxClientCnxns : Infinity;
    const open = all.count(host, 1);
    this.#isOneTooMany = open >= limit;
    this.#mayBeClosed = open + all.mostAbandoned(host) >= limit;
    this.#used = now;
  }

  /** The connection's session has ended, has moved, or was refused. */
  onSessionLeft(): void {
    this.#mayBeClosed = true;
  }

  /** `waits`: the server leaves the request in the socket for now, so it does not reset the connection's timeout. */
  onRead(packet: Packet, waits: boolean): void {
    const { server } = this.#all;
    const { maxClientCnxns: limit, juteMaxBuffer } = server.config;
    const client = this.#client;
    if (this.#isOneTooMany)
      server.fail(PROMISE, rules.tooManyConnections.with({ server: server.party, client, limit }), client);
    if (!waits) this.#used = server.now;
    if (packet.type === 'connectRequest')
      this.timeout = fromMs(grantedTimeout(packet.timeOut, server.config));
    else
      this.#mayBeClosed ||=
        packet.type !== 'request' || packet.body.op === 'closeSession' || frameLength(packet) > juteMaxBuffer;
  }

  onSent(packet: Packet): void {
    this.#used = this.#all.server.now;
    if (packet.type === 'reply') this.#mayBeClosed ||= LAST_REPLIES.includes(packet.err);
    else if (packet.type === 'connectResponse') this.#mayBeClosed ||= packet.timeOut <= 0;
  }

  /** `isUnread`: the server had stopped reading the connection, so it can't have seen the client hang up. */
  onClosed(isOwn: boolean, isUnread: boolean): void {
    const { server, isServing } = this.#all;
    const client = this.#client;
    this.#all.count(this.#host, -1);
    if (!isOwn && isUnread) this.#all.onAbandoned(this.#host, this.timeout);
    if (!isOwn || !isServing || this.#mayBeClosed) return;
    const idle = micros(server.now - this.#used);
    const violation = () => rules.closedWithoutCause.with({ server: server.party, client, idle });
    server.expect(PROMISE, idle >= this.timeout - TOLERANCE, violation, client);
  }
}
