import { definitionOf, isSimulated, type OwnKey, SETTING_NAMES, zooCfgKey } from './settings.ts';

/**
 * What a key of a zoo.cfg means for the simulation. A test compares the keys with the list of ZooKeeper's settings.
 */
type Use =
  /** The simulation does the same as a real ensemble. */
  | 'simulated'
  /** No client and no other server could notice a difference: logs, metrics, sizes of thread pools. */
  | 'no effect'
  /** A real ensemble may do something else. `instead` says what the simulation does. */
  | Difference
  /** ZooKeeper ignores it in a zoo.cfg. `write`: what has the intended effect. */
  | { readonly write: string };

interface Difference {
  readonly instead: string;
  readonly unless?: string;
  readonly only?: string;
  /** It changes who serves after a failure, or when. So a run without it does not show how long clients wait. */
  readonly decidesWaits?: true;
}

/** Real servers in lockstep get the user's line, if the value and the jars fit. */
interface PassedOn {
  readonly values: RegExp;
  /** The first release that Zabsim can run with it. */
  readonly since?: string;
  readonly needsNetty?: true;
  /** The line concerns clients. Servers get it only if a Java client has `tls`, or for a demand also `sasl`. */
  readonly forClients?: 'tls' | 'demand';
}

export interface ZooCfgKey {
  readonly use: Use;
  /**
   * What real servers in lockstep get for a key that is not simulated. With `replaced`, they get Zabsim's own folder or
   * stand-in. Without this column the key is withheld, so that no new row lets a file name a class, a path or a host.
   */
  readonly real?: PassedOn | 'replaced';
  /** QuorumPeerConfig refuses a value that is not of this type. */
  readonly type?: 'int' | 'long' | 'boolean';
}

const SIMULATED: ZooCfgKey = { use: 'simulated' };
const NO_EFFECT: ZooCfgKey = { use: 'no effect' };
/** Only the default value, `usual`, does what the simulation does. */
const unless = (usual: string, instead: string): ZooCfgKey => ({ use: { unless: usual, instead } });
/** Only this value makes a difference. */
const only = (value: string, instead: string): ZooCfgKey => ({ use: { only: value, instead } });
const always = (instead: string): ZooCfgKey => ({ use: { instead } });
const deciding = (use: Difference): ZooCfgKey => ({ use: { ...use, decidesWaits: true } });
const write = (right: string): ZooCfgKey => ({ use: { write: right } });
const int = (key: ZooCfgKey): ZooCfgKey => ({ ...key, type: 'int' });
const long = (key: ZooCfgKey): ZooCfgKey => ({ ...key, type: 'long' });
const boolean = (key: ZooCfgKey): ZooCfgKey => ({ ...key, type: 'boolean' });

const replaced = (key: ZooCfgKey): ZooCfgKey => ({ ...key, real: 'replaced' });
const passed = (key: ZooCfgKey, how: Partial<PassedOn> = {}): ZooCfgKey => ({
  ...key,
  real: { values: /^(-?[\d.]+|true|false|yes|no)$/i, ...how },
});

const SINCE_3_6 = { since: '3.6.0' };
const SINCE_3_7 = { since: '3.7.0' };
const QUORUM_TLS = { since: '3.5.5', needsNetty: true } as const;
const CLIENT_TLS = { since: '3.6.0', needsNetty: true, forClients: 'tls' } as const;
const DEMAND = { since: '3.7.0', forClients: 'demand' } as const;
/** Any other scheme needs a class of the user. */
const SCHEMES = { values: /^(sasl|x509|digest|ip)(,(sasl|x509|digest|ip))*$/ };
const WORD = { values: /^\w+$/ };
/** With any other value, a server would ask an authority, or watch files in real time. */
const ONLY_OFF = { values: /^false$/i };
/** Java 25 refuses older protocols, which the user's Java may accept. */
const PROTOCOLS = { values: /^TLS$|TLSv1\.[23]/ };
/** The stand-in keys are elliptic. Suites of TLS 1.3 fit any key. */
const CIPHER_SUITES = { values: /TLS_ECDHE_ECDSA_WITH_(AES|CHACHA)|^(TLS_(AES|CHACHA)\w+(,|$))+$/ };
const classes = (...names: readonly string[]): Pick<PassedOn, 'values'> => ({
  values: new RegExp(`^org.apache.zookeeper.server.(${names.join('|')})$`.replaceAll('.', '\\.')),
});

const NO_TLS = 'connections have no TLS';
const NO_AUTHENTICATION = 'clients need no authentication';
const ONE_THREAD = 'one thread answers the requests of all clients';

/**
 * `name.*` stands for all keys that begin with `name.` and have no row of their own. Those of `settings.ts` have none
 * either.
 */
const OTHER_KEYS: Readonly<Record<string, ZooCfgKey>> & Partial<Record<OwnKey, never>> = {
  // the ensemble
  'server.*': SIMULATED,
  'group.*': SIMULATED,
  'weight.*': SIMULATED,
  dynamicConfigFile: SIMULATED,
  version: unless('0', 'the configuration of the ensemble has version 0'),
  peerType: NO_EFFECT, // The server lines decide.
  oraclePath: deciding({ instead: 'there is no oracle' }),
  observerMasterPort: passed(
    int(deciding({ unless: '0', instead: 'observers connect to the leader' })),
    SINCE_3_6,
  ),
  'observerMaster.sizeLimit': passed(NO_EFFECT, SINCE_3_6),
  'follower.skipLearnerRequestToNextProcessor': NO_EFFECT, // Only for the learners of an observer master.
  'multiAddress.enabled': boolean(deciding({ only: 'true', instead: 'each server has one address' })),
  'multiAddress.reachabilityCheckEnabled': boolean(NO_EFFECT),
  'multiAddress.reachabilityCheckTimeoutMs': int(NO_EFFECT),

  // times
  electionAlg: NO_EFFECT, // Only one value is valid.
  quorumCnxnTimeoutMs: deciding({
    unless: '-1',
    instead: 'election connections have a timeout of syncLimit ticks',
  }),
  'quorum.cnxn.threads.size': passed(int(NO_EFFECT)),
  maxTimeToWaitForEpoch: write('leader.maxTimeToWaitForEpoch'),
  'observer.reconnectDelayMs': passed(
    deciding({ unless: '0', instead: 'an observer connects to the leader at once' }),
    SINCE_3_6,
  ),
  tcpKeepAlive: only('true', 'connections between servers are not probed'),
  clientTcpKeepAlive: only('true', 'connections to clients are not probed'),
  'nio.sessionlessCnxnTimeout': unless('10000', 'a connection without a session is closed after 10 s'),

  // disks
  dataDir: replaced(NO_EFFECT),
  dataLogDir: replaced(NO_EFFECT),
  // Snappy unpacks native code outside of the server's folder.
  'snapshot.compression.method': passed(unless('', 'snapshots are not compressed'), {
    ...SINCE_3_6,
    values: /^(gz)?$/,
  }),
  'serializeLastProcessedZxid.enabled': NO_EFFECT,
  'datadir.autocreate': NO_EFFECT,
  syncEnabled: boolean(only('false', 'observers write a log and snapshots')),
  'observer.syncEnabled': only('false', 'observers write a log and snapshots'),
  'fsync.warningthresholdms': NO_EFFECT,

  // requests
  'commitProcessor.numWorkerThreads': always(ONE_THREAD),
  'commitProcessor.maxReadBatchSize': passed(unless('-1', ONE_THREAD), SINCE_3_6),
  'commitProcessor.maxCommitBatchSize': passed(unless('1', ONE_THREAD), SINCE_3_6),
  'commitProcessor.shutdownTimeout': NO_EFFECT,
  leaderServes: passed(deciding({ only: 'no', instead: 'the leader has clients too' })),
  forward_learner_requests_to_commit_processor_disabled: only(
    'true',
    "the leader's commit processor sees the requests of learners; the release ZABSIM-6 has the difference",
  ),
  'learner.asyncSending': passed(SIMULATED, { since: '3.6.3' }),
  'learner.closeSocketAsync': passed(NO_EFFECT, SINCE_3_7), // To close a simulated connection takes no time.
  'leader.closeSocketAsync': passed(NO_EFFECT, SINCE_3_7),
  'leader.ackLoggingFrequency': NO_EFFECT,
  forceSnapshotSync: deciding({
    only: 'true',
    instead: 'a learner gets a snapshot only if txns are not enough',
  }),
  'leader.maxConcurrentSnapSyncs': passed(
    unless('10', 'any number of observers synchronize at the same time'),
    SINCE_3_6,
  ),
  maxConcurrentSnapSyncs: write('leader.maxConcurrentSnapSyncs'),
  'leader.maxConcurrentDiffSyncs': passed(
    unless('100', 'any number of observers synchronize at the same time'),
    SINCE_3_6,
  ),
  maxConcurrentDiffSyncs: write('leader.maxConcurrentDiffSyncs'),
  request_throttle_max_requests: passed(unless('0', 'requests are not throttled'), SINCE_3_6),
  requestThrottleLimit: write('request_throttle_max_requests'),
  request_throttle_stall_time: passed(NO_EFFECT, SINCE_3_6), // These need request_throttle_max_requests.
  requestThrottleStallTime: write('request_throttle_stall_time'),
  request_throttle_drop_stale: passed(NO_EFFECT, SINCE_3_6),
  requestThrottleDropStale: write('request_throttle_drop_stale'),
  request_stale_latency_check: passed(NO_EFFECT, SINCE_3_6),
  requestStaleLatencyCheck: write('request_stale_latency_check'),
  request_stale_connection_check: passed(NO_EFFECT, SINCE_3_6),
  requestStaleConnectionCheck: write('request_stale_connection_check'),
  'request_throttler.shutdownTimeout': NO_EFFECT,
  // The checkers do not know the error THROTTLEDOP.
  throttled_op_wait_time: unless('0', 'no request is refused because it had to wait'),
  throttledOpWaitTime: write('throttled_op_wait_time'),
  largeRequestThreshold: passed(unless('-1', 'large requests have no limit of their own'), SINCE_3_6),
  largeRequestMaxBytes: passed(NO_EFFECT, SINCE_3_6), // It needs largeRequestThreshold.
  'jute.maxbuffer.extrasize': always('packets between servers have the usual limit'),
  'closeSessionTxn.enabled': only('false', 'the txn that closes a session lists its ephemeral znodes'),
  'digest.enabled': NO_EFFECT,
  emulate353TTLNodes: only('true', 'znodes with a ttl are as in 3.5.4 and later'),
  'test.allowDiscontinuousProposals': only('true', 'a server accepts no txns behind a gap'),

  // clients
  clientPort: SIMULATED,
  clientPortAddress: NO_EFFECT,
  secureClientPort: passed(int(always(NO_TLS)), { ...CLIENT_TLS, values: /^[1-9]\d{0,4}$/ }),
  secureClientPortAddress: NO_EFFECT,
  clientPortListenBacklog: int(unless('-1', '51 connections can wait to be accepted')),
  maxCnxns: passed(unless('0', 'only the connections of one host are limited'), SINCE_3_6),
  connection_throttle_tokens: passed(
    deciding({ unless: '0', instead: 'connections are not throttled' }),
    SINCE_3_6,
  ),
  connectionMaxTokens: write('connection_throttle_tokens'),
  'connection_throttle_*': passed(NO_EFFECT, SINCE_3_6), // These need connection_throttle_tokens.
  connectionTokenFillTime: write('connection_throttle_fill_time'),
  connectionTokenFillCount: write('connection_throttle_fill_count'),
  connectionFreezeTime: write('connection_throttle_freeze_time'),
  connectionDropIncrease: write('connection_throttle_drop_increase'),
  connectionDropDecrease: write('connection_throttle_drop_decrease'),
  connectionDecreaseRatio: write('connection_throttle_decrease_ratio'),
  serverCnxnFactory: passed(
    only(
      'org.apache.zookeeper.server.NettyServerCnxnFactory',
      'servers accept connections as NIOServerCnxnFactory does',
    ),
    { ...SINCE_3_6, needsNetty: true, ...classes('NettyServerCnxnFactory', 'NIOServerCnxnFactory') },
  ),

  // security
  enableEagerACLCheck: only('true', 'only the leader checks the ACLs of writes'),
  sessionRequireClientSASLAuth: passed(only('true', NO_AUTHENTICATION), DEMAND),
  'enforce.auth.enabled': passed(only('true', NO_AUTHENTICATION), DEMAND),
  'enforce.auth.schemes': passed(NO_EFFECT, { ...DEMAND, ...SCHEMES }),
  sslQuorum: passed(boolean(only('true', NO_TLS)), QUORUM_TLS),
  sslQuorumReloadCertFiles: passed(boolean(NO_EFFECT), ONLY_OFF),
  portUnification: passed(boolean(NO_EFFECT), QUORUM_TLS),
  'quorum.auth.enableSasl': passed(boolean(only('true', 'servers do not authenticate each other'))),
  'quorum.auth.serverRequireSasl': passed(boolean(NO_EFFECT)), // These need quorum.auth.enableSasl.
  'quorum.auth.learnerRequireSasl': passed(boolean(NO_EFFECT)),
  'quorum.auth.learner.saslLoginContext': replaced(NO_EFFECT),
  'quorum.auth.server.saslLoginContext': replaced(NO_EFFECT),
  'quorum.auth.*': NO_EFFECT,
  // These need TLS or authentication, which other keys turn on.
  'ssl.quorum.keyStore.*': replaced(NO_EFFECT),
  'ssl.quorum.trustStore.*': replaced(NO_EFFECT),
  'ssl.quorum.client.keyStore.*': replaced(NO_EFFECT),
  'ssl.quorum.server.trustStore.*': replaced(NO_EFFECT),
  'ssl.quorum.protocol': passed(NO_EFFECT, PROTOCOLS),
  'ssl.quorum.enabledProtocols': passed(NO_EFFECT, PROTOCOLS),
  'ssl.quorum.ciphersuites': passed(NO_EFFECT, CIPHER_SUITES),
  'ssl.quorum.clientAuth': passed(NO_EFFECT, WORD),
  'ssl.quorum.hostnameVerification': passed(NO_EFFECT),
  'ssl.quorum.clientHostnameVerification': passed(NO_EFFECT),
  'ssl.quorum.allowReverseDnsLookup': passed(NO_EFFECT),
  'ssl.quorum.handshakeDetectionTimeoutMillis': passed(NO_EFFECT),
  'ssl.quorum.crl': passed(NO_EFFECT, ONLY_OFF),
  'ssl.quorum.ocsp': passed(NO_EFFECT, ONLY_OFF),
  'ssl.keyStore.*': replaced(NO_EFFECT),
  'ssl.trustStore.*': replaced(NO_EFFECT),
  'ssl.client.keyStore.*': replaced(NO_EFFECT),
  'ssl.server.trustStore.*': replaced(NO_EFFECT),
  'ssl.protocol': passed(NO_EFFECT, { ...CLIENT_TLS, ...PROTOCOLS }),
  'ssl.enabledProtocols': passed(NO_EFFECT, { ...CLIENT_TLS, ...PROTOCOLS }),
  'ssl.ciphersuites': passed(NO_EFFECT, { ...CLIENT_TLS, ...CIPHER_SUITES }),
  'ssl.clientAuth': passed(NO_EFFECT, { ...CLIENT_TLS, ...WORD }),
  'ssl.hostnameVerification': passed(NO_EFFECT, CLIENT_TLS),
  // A server sees its clients come from addresses that have no names.
  'ssl.clientHostnameVerification': passed(NO_EFFECT, { ...CLIENT_TLS, ...ONLY_OFF }),
  'ssl.crl': passed(NO_EFFECT, { ...CLIENT_TLS, ...ONLY_OFF }),
  'ssl.ocsp': passed(NO_EFFECT, { ...CLIENT_TLS, ...ONLY_OFF }),
  'ssl.*': NO_EFFECT,
  'client.portUnification': passed(NO_EFFECT, CLIENT_TLS),
  'client.*': NO_EFFECT,
  'sasl.serverconfig': replaced(NO_EFFECT),
  'sasl.*': NO_EFFECT,
  'kerberos.*': NO_EFFECT,
  'authProvider.*': passed(
    NO_EFFECT,
    classes('auth.SASLAuthenticationProvider', 'auth.X509AuthenticationProvider'),
  ),
  authProvider: NO_EFFECT,
  'DigestAuthenticationProvider.enabled': only('false', 'clients can use the scheme digest'),
  'DigestAuthenticationProvider.digestAlg': unless('SHA1', 'digests are made with SHA1'),
  'IPAuthenticationProvider.*': NO_EFFECT,
  'SASLAuthenticationProvider.*': NO_EFFECT,
  'X509AuthenticationProvider.*': NO_EFFECT,
  superUser: NO_EFFECT,
  ensembleAuthName: NO_EFFECT,
  allowSaslFailedClients: NO_EFFECT,
  letAnySaslUserDoX: NO_EFFECT,
  requireKerberosConfig: NO_EFFECT,
  'security.auth_to_local': NO_EFFECT,
  'fips-mode': passed(NO_EFFECT),

  // the process
  '4lw.commands.whitelist': NO_EFFECT, // Only `zabsim serve` obeys it.
  'admin.*': NO_EFFECT,
  'audit.*': NO_EFFECT,
  'jvm.pause.monitor': boolean(NO_EFFECT),
  'jvm.pause.info-threshold.ms': long(NO_EFFECT),
  'jvm.pause.warn-threshold.ms': long(NO_EFFECT),
  'jvm.pause.sleep.time.ms': long(NO_EFFECT),
  'messageTracker.*': NO_EFFECT,
  'metricsProvider.*': NO_EFFECT,
  'netty.*': passed(NO_EFFECT, SINCE_3_6),
  advancedFlowControlEnabled: write('netty.advancedFlowControl.enabled'),
  'outstandingHandshake.limit': write('netty.server.outstandingHandshake.limit'),
  'nio.*': NO_EFFECT,
  'pathStats.*': NO_EFFECT,
  intBufferStartingSizeBytes: NO_EFFECT,
  maxResponseCacheSize: NO_EFFECT,
  maxGetChildrenResponseCacheSize: NO_EFFECT,
  watchManagerName: NO_EFFECT,
  watcherCleanThreadsNum: NO_EFFECT,
  watcherCleanThreshold: NO_EFFECT,
  watcherCleanIntervalInSeconds: NO_EFFECT,
  maxInProcessingDeadWatchers: NO_EFFECT,
  bitHashCacheSize: NO_EFFECT,
};

/** The settings that servers obey. Some are only options of the JVM. */
const ownKeys = SETTING_NAMES.filter(isSimulated).map((name): readonly [string, ZooCfgKey] => {
  const { value, inZooKeeper } = definitionOf(name);
  const { property = '' } = inZooKeeper;
  const key = zooCfgKey(inZooKeeper);
  const option = `-D${property}=${value.type === 'flag' ? 'true' : '…'}, an option of the JVM`;
  return key === undefined ? [property, write(option)] : [key, SIMULATED];
});

export const ZOO_CFG_KEYS: ReadonlyMap<string, ZooCfgKey> = new Map([
  ...ownKeys,
  ...Object.entries(OTHER_KEYS),
]);

const FAMILIES = [...ZOO_CFG_KEYS.keys()].filter((name) => name.endsWith('*'));

/** The row of a setting: its own, or that of its family. */
export function rowOf(key: string): ZooCfgKey | undefined {
  const family = FAMILIES.find((name) => key.startsWith(name.slice(0, -1)));
  return ZOO_CFG_KEYS.get(key) ?? (family === undefined ? undefined : ZOO_CFG_KEYS.get(family));
}

/** Whether a real ensemble does something else with this value than the simulation. */
export function hasEffect(value: string, use: { readonly unless?: string; readonly only?: string }): boolean {
  const isValue = (other: string | undefined): boolean => value.toLowerCase() === other?.toLowerCase();
  return !isValue(use.unless) && (use.only === undefined || isValue(use.only));
}

export function decidesWaits(key: string, value: string): boolean {
  const { use } = rowOf(key) ?? {};
  return typeof use === 'object' && 'decidesWaits' in use && hasEffect(value, use);
}
