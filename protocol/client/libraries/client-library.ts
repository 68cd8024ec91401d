import type { Release } from '../../release/release.ts';
import type { RandomSource } from '../../host.ts';
import type { ConnectionTiming } from '../connection-timing.ts';
import type { HostProvider } from '../host-provider.ts';
import type { NameRules } from './name-rules.ts';
import type { WatchBatches } from './watch-batches.ts';

/** In what client libraries differ: rules that the client obeys, and what the documentation says of them. */
export interface ClientLibrary {
  readonly title: string;
  readonly facts: LibraryFacts;
  /** The order in which it tries the servers, and its pauses. */
  hosts(servers: readonly string[], random: RandomSource): HostProvider;
  /** When it resolves names. Only the Java client depends on the release. */
  names(release: Release): NameRules;
  /** When it pings, and when it leaves a server. */
  timing(sessionTimeoutMs: number, hosts: number, random: RandomSource): ConnectionTiming;
  /** From the loss of a connection until its requests fail, ms. */
  readonly cleanupDelayMs: number;
  /** Once it has reached a server, it sleeps for a random time below this before each attempt to connect, ms. */
  readonly maxConnectDelayMs: number;
  /** Whether it gives up its session, although no server has told it that the session has expired. */
  readonly givesUp: 'never' | 'when it hears nothing' | 'when it is disconnected';
  /** Whether Disconnected is recorded again after each failed attempt to connect. */
  readonly repeatsDisconnected: boolean;
  /** When requests fail that the application submits while there is no connection. */
  readonly waitingRequestsFail: 'with each attempt' | 'when all servers were tried' | 'with the session';
  /** Whether it also pings while a request waits for its answer. */
  readonly pingsWhileWaiting: boolean;
  /**
   * How it splits its watches over requests when it restores them on a new connection. Undefined for a library that
   * doesn't restore them. `limit` replaces the library's own size limit, if it has one.
   */
  readonly watchBatches: ((release: Release, limit: number | undefined) => WatchBatches) | undefined;
  /** Whether it opens a new session when one has expired. Otherwise the application has to. */
  readonly reopens: boolean;
  /** Whether it can connect to a read-only server. */
  readonly canBeReadOnly: boolean;
  /** Its API has getEphemerals, in the releases that know the request. */
  readonly hasGetEphemerals?: true;
  /** It's ZooKeeper's Java client, or wraps it, so the client's release decides how it treats chroots and names. */
  readonly isJava?: true;
  /** Whether it refuses replies that are longer than jute.maxbuffer. */
  readonly limitsReplies: boolean;
}

/** A row of the table in the documentation. T is the session timeout, and H the number of servers. */
export interface LibraryFacts {
  readonly givesUp: string;
  readonly leaves: string;
  readonly connects: string;
  readonly handshake: string;
  readonly order: string;
  readonly pauses: string;
  readonly resolves: string;
  readonly unresolved: string;
  readonly pings: string;
  readonly watches: string;
  readonly afterExpiry: string;
  readonly requests: string;
}

/** ClientCnxnSocket.packetLen. The client's `own` jute.maxbuffer holds as it is in every release. */
export function longestReply(
  library: ClientLibrary,
  release: Release,
  ofServers: number,
  own?: number,
): number {
  if (!library.limitsReplies) return Infinity;
  return own ?? (release.clientsAcceptLongReplies ? 4 : 1) * ofServers;
}
