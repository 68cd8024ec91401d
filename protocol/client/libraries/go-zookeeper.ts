import { ConnectionTiming } from '../connection-timing.ts';
import { StaticHostProvider } from '../host-provider.ts';
import type { ClientLibrary } from './client-library.ts';
import { NAME_RULES } from './name-rules.ts';
import { goBatches } from './watch-batches.ts';

/** conn.go and dnshostprovider.go. */
export const goZookeeper: ClientLibrary = {
  title: 'go-zookeeper',
  facts: {
    givesUp: 'never',
    leaves: 'after ⅔ T',
    connects: '1 s',
    handshake: '**6⅔ T**',
    order: 'shuffled once, then in turn',
    pauses: '1 s when all were tried',
    resolves: '**once**, and not even for a new session',
    unresolved: '**`Connect` returns an error**',
    pings: 'every T/3',
    watches: 'set again, in requests of at most 128 KiB',
    afterExpiry: 'opens another session; the channels of the watches are closed',
    requests: 'sent requests fail at once; unsent requests fail when all servers were tried',
  },
  // DNSHostProvider is the same as StaticHostProvider.
  hosts: (servers, random) => new StaticHostProvider(servers, random),
  names: () => NAME_RULES.go,
  timing: (sessionTimeoutMs, hosts) => new TickerTiming(sessionTimeoutMs, hosts),
  cleanupDelayMs: 0,
  maxConnectDelayMs: 0,
  givesUp: 'never',
  repeatsDisconnected: false,
  waitingRequestsFail: 'when all servers were tried',
  pingsWhileWaiting: true,
  watchBatches: (_release, limit) => goBatches(limit),
  reopens: true,
  canBeReadOnly: false,
  limitsReplies: false,
};

/** Conn.connectTimeout. */
const CONNECT_TIMEOUT_MS = 1000;

class TickerTiming extends ConnectionTiming {
  #nextTickMs = 0;

  override get connectTimeoutMs(): number {
    return CONNECT_TIMEOUT_MS;
  }

  /** Conn.authenticate. */
  override connectLeftMs(nowMs: number): number {
    return 10 * this.readTimeoutMs - this.idleSendMs(nowMs);
  }

  /** Conn.sendLoop creates the ticker. */
  override established(nowMs: number): void {
    this.#nextTickMs = nowMs + this.#pingIntervalMs;
  }

  override pinged(nowMs: number): void {
    this.#nextTickMs = nowMs + this.#pingIntervalMs;
  }

  override pingLeftMs(nowMs: number): number {
    return this.#nextTickMs - nowMs;
  }

  get #pingIntervalMs(): number {
    return Math.floor(this.readTimeoutMs / 2);
  }
}
