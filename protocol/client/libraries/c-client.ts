import { defined } from '../../assert.ts';
import type { RandomSource } from '../../host.ts';
import { ConnectionTiming } from '../connection-timing.ts';
import { type HostProvider, type Lookup, type NextHost, shuffle } from '../host-provider.ts';
import type { ClientLibrary } from './client-library.ts';
import { NAME_RULES } from './name-rules.ts';
import { ONE_BATCH } from './watch-batches.ts';

/** zookeeper.c and addrvec.c, since 3.5. */
export const cClient: ClientLibrary = {
  title: "ZooKeeper's C client",
  facts: {
    givesUp: 'never',
    leaves: 'after ⅔ T',
    connects: '⅔ T',
    handshake: 'the rest of the same ⅔ T',
    order: 'shuffled once, then **every second one**',
    pauses: 'T/60 at the end of the list',
    resolves:
      'whenever it wakes up; **it may leave its server** if there are more addresses than before, and does if that of the server is gone',
    unresolved: 'skips the name; `zookeeper_init` fails if none resolves',
    pings: 'when it has sent nothing for T/3, and no request waits for its answer',
    watches: 'set again, **all in one request**',
    afterExpiry: 'nothing: the application has to open another session',
    requests: 'pending requests fail; new requests fail at the next failed attempt to connect',
  },
  hosts: (servers, random) => new AddressVector(servers, random, (timeoutMs) => timeoutMs / 60),
  names: () => NAME_RULES.c,
  timing: (sessionTimeoutMs, hosts) => new InterestTiming(sessionTimeoutMs, hosts),
  cleanupDelayMs: 0,
  maxConnectDelayMs: 0,
  givesUp: 'never',
  repeatsDisconnected: false,
  waitingRequestsFail: 'with each attempt',
  pingsWhileWaiting: false,
  // send_set_watches never got the Java client's fix for ZOOKEEPER-706.
  watchBatches: () => ONE_BATCH,
  reopens: false,
  canBeReadOnly: true,
  limitsReplies: false,
};

/**
 * node-zk.cpp of 7.3.0. Its `yield` sets no timer for the pause, so the one of the last attempt ends it.
 * Before the first session it is 1 s here. The servers of a run start with its clients, and code with a long timeout
 * would miss much of the run.
 */
export const npmZookeeper: ClientLibrary = {
  ...cClient,
  title: "npm's `zookeeper`",
  facts: { ...cClient.facts, pauses: 'T/3 at the end of the list (here 1 s before its first session)' },
  hosts: (servers, random) =>
    new AddressVector(servers, random, (timeoutMs, hasSession) => (hasSession ? timeoutMs / 3 : 1000)),
  canBeReadOnly: false,
};

/** At the end of the list, ms. */
type Pause = (sessionTimeoutMs: number, hasSession: boolean) => number;

/**
 * addrvec_t and zoo_cycle_next_server. Until its first session, the client takes one server after another. Later each
 * failure moves to the next server (handle_error), and the next attempt moves on once more, so that it skips every
 * second server.
 */
class AddressVector implements HostProvider {
  readonly needsAddresses = true;
  readonly #random: RandomSource;
  #servers: readonly string[];
  readonly #pauseMs: Pause;
  #hasSession = false;
  #next = 0;
  /** addrs_new and addrs_old: the servers that it has not tried since its list has changed. Empty once it connects. */
  #untried: readonly string[];
  #hasTried = false;

  constructor(servers: readonly string[], random: RandomSource, pauseMs: Pause) {
    this.#random = random;
    this.#pauseMs = pauseMs;
    this.#servers = shuffle(servers, random);
    this.#untried = this.#servers;
  }

  get size(): number {
    return this.#servers.length;
  }

  next(sessionTimeoutMs: number): NextHost {
    const isAtEnd = this.#hasTried && this.#next >= this.size;
    if (this.#hasTried) this.#take();
    this.#hasTried = true;
    return {
      address: this.#cycle(),
      spinDelayMs: isAtEnd ? Math.floor(this.#pauseMs(sessionTimeoutMs, this.#hasSession)) : 0,
    };
  }

  /**
   * update_addrs. If the list has grown from m to n addresses, the client moves to a new one with the chance 1 − m/n,
   * to spread the load.
   * Differs: it always tries the new addresses before the old ones. If the list has shrunk, the C client draws that.
   */
  refresh({ addresses, known, server }: Lookup): string {
    const before = this.size;
    const now = addresses.length;
    if (known.length === before && now === before) return server;
    this.#servers = shuffle(addresses, this.#random);
    this.#next = 0;
    this.#untried = [];
    if (known.includes(server) && (now <= before || this.#random.int(now) < before)) return server;
    const isOld = (address: string): number => Number(known.includes(address));
    this.#untried = this.#servers.toSorted((a, b) => isOld(a) - isOld(b));
    return this.#cycle();
  }

  /** Differs: the thread of the C client may look the names up again without any pause. */
  pauseWithoutAddresses(sessionTimeoutMs: number): number {
    return Math.floor(this.#pauseMs(sessionTimeoutMs, this.#hasSession));
  }

  /** zoo_cycle_next_server. */
  #cycle(): string {
    const [untried, ...others] = this.#untried;
    this.#untried = others;
    return untried ?? this.#take();
  }

  /** addrvec_next. */
  #take(): string {
    if (this.#next >= this.size) this.#next = 0;
    return defined(this.#servers[this.#next++], 'the next server');
  }

  /** finalize_session_establishment. */
  onConnected(): void {
    this.#untried = [];
    this.#hasSession = true;
  }
}

/** zookeeper_interest: one time limit covers the TCP connection and the handshake. */
class InterestTiming extends ConnectionTiming {
  override get connectTimeoutMs(): number {
    return this.readTimeoutMs;
  }

  override dialled(nowMs: number): void {
    super.reached(nowMs);
  }

  override reached(_nowMs: number): void {
    // The time goes on from the beginning of the attempt.
  }

  override pingLeftMs(nowMs: number): number {
    return Math.floor(this.sessionTimeoutMs / 3) - this.idleSendMs(nowMs);
  }
}
