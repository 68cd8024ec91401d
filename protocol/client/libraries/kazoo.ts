import { assert } from '../../assert.ts';
import type { RandomSource } from '../../host.ts';
import { ConnectionTiming } from '../connection-timing.ts';
import { type HostProvider, type Lookup, type NextHost, shuffle } from '../host-provider.ts';
import type { ClientLibrary } from './client-library.ts';
import { NAME_RULES } from './name-rules.ts';

/** kazoo/protocol/connection.py, client.py and retry.py, with the default connection_retry. */
export const kazoo: ClientLibrary = {
  title: 'kazoo',
  facts: {
    givesUp: 'never',
    leaves: 'when a ping has no answer for T/3, **unless the application goes on sending**',
    connects: '**T**',
    handshake: 'T/H',
    order: 'shuffled for each pass',
    pauses: '0.1 s after the first pass, and **about twice as long after each further one**, up to an hour',
    resolves: 'before each pass',
    unresolved: 'skips the name in this pass',
    pings: 'when it has sent nothing for T/3, less up to 0.4 s',
    watches: '**lost**; each gets an event `NONE`. `DataWatch` and `ChildrenWatch` set theirs again',
    afterExpiry: 'opens another session',
    requests: 'pending requests fail; new requests wait for a connection',
  },
  hosts: (servers, random) => new ConnectLoop(servers, random),
  names: () => NAME_RULES.kazoo,
  timing: (sessionTimeoutMs, hosts, random) => new HeartbeatTiming(sessionTimeoutMs, hosts, random),
  cleanupDelayMs: 0,
  maxConnectDelayMs: 0,
  givesUp: 'never',
  repeatsDisconnected: false,
  waitingRequestsFail: 'with the session',
  pingsWhileWaiting: true,
  watchBatches: undefined,
  reopens: true,
  canBeReadOnly: true,
  limitsReplies: false,
};

/** KazooRetry, as KazooClient creates it for connections (_RETRY_COMPAT_DEFAULTS), ms. */
const FIRST_DELAY_MS = 100;
const MAX_DELAY_MS = 3_600_000;
const BACKOFF = 2;
/** Each pause is longer or shorter by up to this percentage. */
const MAX_JITTER_PERCENT = 40;

/** ConnectionHandler._connect_loop: a round through all servers. KazooRetry sleeps between two rounds. */
class ConnectLoop implements HostProvider {
  #servers: readonly string[];
  readonly #random: RandomSource;
  #round: readonly string[];
  #delayMs = FIRST_DELAY_MS;
  needsAddresses = true;

  constructor(servers: readonly string[], random: RandomSource) {
    this.#servers = servers;
    this.#random = random;
    this.#round = shuffle(servers, random);
  }

  get size(): number {
    return this.#servers.length;
  }

  next(): NextHost {
    const spinDelayMs = this.#round.length === 0 ? this.#newRound() : 0;
    const [address, ...others] = this.#round;
    assert(address !== undefined, 'a round has a server');
    this.#round = others;
    return { address, spinDelayMs };
  }

  /** ConnectionHandler._expand_client_hosts. */
  refresh({ addresses }: Lookup): string {
    this.#servers = addresses;
    this.#round = shuffle(addresses, this.#random);
    this.needsAddresses = false;
    return this.next().address;
  }

  /** "No host resolved" counts as a round that has failed. */
  pauseWithoutAddresses(): number {
    return this.#newRound();
  }

  #newRound(): number {
    this.needsAddresses = true;
    this.#round = shuffle(this.#servers, this.#random);
    const percent = 100 - MAX_JITTER_PERCENT + this.#random.int(2 * MAX_JITTER_PERCENT + 1);
    const sleepMs = Math.round((this.#delayMs * percent) / 100);
    this.#delayMs = Math.min(sleepMs * BACKOFF, MAX_DELAY_MS);
    return sleepMs;
  }

  /** KazooRetry.reset. */
  onConnected(): void {
    this.#delayMs = FIRST_DELAY_MS;
  }
}

/** A ping is sent this much earlier at least, and at most, ms. */
const MIN_PING_JITTER_MS = 10;
const MAX_PING_JITTER_MS = 400;

/**
 * ConnectionHandler._connect_attempt: the client pings when it has sent nothing for a while, and leaves the server if
 * the same time passes again without an answer. Each request that it sends begins this time anew, so that an
 * application that goes on sending keeps the client at a silent server.
 * Differs: any packet of the server counts as the answer to the ping.
 */
class HeartbeatTiming extends ConnectionTiming {
  readonly #random: RandomSource;
  readonly #askedTimeoutMs: number;
  #deadlineMs = 0;
  #isPingOutstanding = false;

  constructor(sessionTimeoutMs: number, hosts: number, random: RandomSource) {
    super(sessionTimeoutMs, hosts);
    this.#askedTimeoutMs = sessionTimeoutMs;
    this.#random = random;
  }

  override get connectTimeoutMs(): number {
    return this.#askedTimeoutMs;
  }

  override connectLeftMs(nowMs: number): number {
    return Math.floor(this.#askedTimeoutMs / this.hosts) - this.idleSendMs(nowMs);
  }

  override established(nowMs: number): void {
    this.#isPingOutstanding = false;
    this.sent(nowMs);
  }

  override sent(nowMs: number): void {
    super.sent(nowMs);
    const jitterMs = MIN_PING_JITTER_MS * (1 + this.#random.int(MAX_PING_JITTER_MS / MIN_PING_JITTER_MS));
    this.#deadlineMs = nowMs + Math.max(Math.floor(this.readTimeoutMs / 2) - jitterMs, jitterMs);
  }

  override pinged(nowMs: number): void {
    this.#isPingOutstanding = true;
    this.sent(nowMs);
  }

  override heard(nowMs: number): void {
    super.heard(nowMs);
    this.#isPingOutstanding = false;
  }

  override readLeftMs(nowMs: number): number {
    return this.#isPingOutstanding ? this.#deadlineMs - nowMs : Infinity;
  }

  override pingLeftMs(nowMs: number): number {
    return this.#deadlineMs - nowMs;
  }
}
