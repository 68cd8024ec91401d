import { ConnectionTiming } from '../connection-timing.ts';
import { StaticHostProvider } from '../host-provider.ts';
import type { ClientLibrary } from './client-library.ts';
import { javaNameRules } from './name-rules.ts';
import { javaBatches, ONE_BATCH } from './watch-batches.ts';

/** ClientCnxn and StaticHostProvider. What releases do otherwise is in `protocol/release`. */
export const java: ClientLibrary = {
  title: "ZooKeeper's Java client",
  facts: {
    givesUp: 'after 4/3 T without a packet from a server; never before 3.9.3',
    leaves: 'after ⅔ T',
    connects: 'T/H',
    handshake: 'T/H',
    order: 'shuffled once, then in turn',
    pauses: 'up to 1 s before each attempt, and 1 s more when all were tried',
    resolves: 'before each attempt; **once for each handle** before 3.4.13, and in 3.5.0 to 3.5.4',
    unresolved:
      'the attempt fails. Releases that resolve once skip the name for good, and throw if none is left; **up to 3.4.10 they throw for any name**',
    pings: 'when it has sent nothing for T/3',
    watches: 'set again, in requests with 128 KiB of paths; **all in one request** up to 3.4.6, and in 3.5.0',
    afterExpiry: 'nothing: the application has to open another session',
    requests: 'pending requests fail; new requests fail at the next failed attempt to connect',
  },
  hosts: (servers, random) => new StaticHostProvider(servers, random),
  names: javaNameRules,
  timing: (sessionTimeoutMs, hosts) => new ConnectionTiming(sessionTimeoutMs, hosts),
  // ClientCnxnSocketNIO.cleanup and SendThread.startConnect.
  cleanupDelayMs: 100,
  maxConnectDelayMs: 1000,
  givesUp: 'when it hears nothing',
  repeatsDisconnected: true,
  waitingRequestsFail: 'with each attempt',
  pingsWhileWaiting: true,
  watchBatches: (release, limit) => (release.clientsRestoreWatchesAtOnce ? ONE_BATCH : javaBatches(limit)),
  reopens: false,
  canBeReadOnly: true,
  hasGetEphemerals: true,
  isJava: true,
  limitsReplies: true,
};

/** The Java client, with curator-framework's ConnectionStateManager and curator-client's ConnectionState around it. */
export const curator: ClientLibrary = {
  ...java,
  title: 'Curator',
  facts: {
    ...java.facts,
    givesUp: 'after T without a connection, whatever the release of ZooKeeper',
    afterExpiry: 'opens another session',
    requests: 'as with the Java client; its `RetryPolicy` then repeats them',
  },
  givesUp: 'when it is disconnected',
  reopens: true,
};
