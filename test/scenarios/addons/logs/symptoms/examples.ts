/** For each row of the table of symptoms, an entry that shows it. The entries are made up after the source. */
export const EXAMPLES: Readonly<Record<string, string>> = {
  diskFull: 'Unable to load database on disk\njava.io.IOException: No space left on device',
  diskError:
    'Unexpected exception, exiting abnormally\njava.io.FileNotFoundException: /data/version-2/log.1 (Read-only file system)',
  threadsForbidden:
    'Failed to start thread "VM Thread" - pthread_create failed (EPERM) for attributes: stacksize: 1024k\n# There is insufficient memory for the Java Runtime Environment to continue.',
  noThreads: 'java.lang.OutOfMemoryError: unable to create new native thread',
  outOfMemory: 'Thread Thread[main,5,main] died\njava.lang.OutOfMemoryError: Java heap space',
  killedForMemory: 'Reason: OOMKilled',
  noMemoryForJvm: 'Could not reserve enough space for 4194304KB object heap',
  openFiles: 'Error accepting new connection: Too many open files',
  wrongJava: 'java.lang.NoSuchMethodError: java.nio.ByteBuffer.flip()Ljava/nio/ByteBuffer;',
  noJava: 'Error: JAVA_HOME is not set and java could not be found in PATH.',
  jvmOption: "Unrecognized VM option 'UseConcMarkSweepGC'",
  noMainClass: 'Error: Could not find or load main class org.apache.zookeeper.server.quorum.QuorumPeerMain',
  strayArgument: 'Error: Could not find or load main class Xmx1g',
  noJetty:
    'Unable to load jetty, not starting JettyAdminServer\njava.lang.NoClassDefFoundError: org/eclipse/jetty/Server',
  noNetty:
    "Unexpected exception, exiting abnormally\njava.io.IOException: Couldn't instantiate org.apache.zookeeper.server.NettyServerCnxnFactory. SSL/TLS support requires Netty; please add netty-handler\nCaused by: java.lang.NoClassDefFoundError: io/netty/channel/ChannelHandler",
  purgeOverflow: 'autopurge.purgeInterval set to -1702967296ms',
  connectionsShed: 'Shed 3 out of 10 connections (25%)',
  missingClass:
    'Unexpected exception, exiting abnormally\njava.lang.NoClassDefFoundError: com/codahale/metrics/Reservoir',
  noMyid:
    'Invalid config, exiting abnormally\norg.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Error processing zoo.cfg\nCaused by: java.lang.IllegalArgumentException: /data/myid file is missing',
  badMyid:
    'Invalid config, exiting abnormally\norg.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Error processing zoo.cfg\nCaused by: java.lang.IllegalArgumentException: serverid null is not a number',
  myidNotListed:
    'Unexpected exception, exiting abnormally\njava.lang.RuntimeException: My id 6 not in the peer list',
  sameMyid:
    'We got a connection request from a server with our own ID. This should be either a configuration error, or a bug.',
  badServerLine:
    'Invalid config, exiting abnormally\norg.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Error processing zoo.cfg\nCaused by: java.lang.IllegalArgumentException: zk1:2888 does not have the form host:port or host:port:port',
  unresolvedLine:
    'Invalid config, exiting abnormally\norg.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Error processing zoo.cfg\nCaused by: java.lang.IllegalArgumentException: Address unresolved: zk1:3888 ',
  noConfig:
    'Invalid config, exiting abnormally\norg.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Error processing zoo.cfg\nCaused by: java.lang.IllegalArgumentException: conf/zoo.cfg file is missing',
  badArguments:
    'Invalid arguments, exiting abnormally\njava.lang.NumberFormatException: For input string: "zoo.cfg"',
  adminPort:
    'Unable to start AdminServer, exiting abnormally\nCaused by: java.net.BindException: Address already in use',
  portInUse: 'Unexpected exception, exiting abnormally\njava.net.BindException: Address already in use',
  foreignAddress:
    'Exception while listening\njava.net.BindException: Cannot assign requested address (Bind failed)',
  ownName: 'Exception while listening\njava.net.SocketException: Unresolved address',
  listenerClosed: 'Exception while listening\njava.net.SocketException: Socket closed',
  noListener:
    "As I'm leaving the listener thread, I won't be able to participate in leader election any longer: zk1:3888",
  noPermission:
    'Unable to access datadir, exiting abnormally\norg.apache.zookeeper.server.persistence.FileTxnSnapLog$DatadirException: Cannot write to data directory /data/version-2',
  noDataDir: 'Missing data directory /data/version-2, automatic data directory creation is disabled',
  foldersMixed:
    'Unexpected exception, exiting abnormally\na.SnapDirContentCheckException: Snapshot directory has log files. Check if dataLogDir and dataDir configuration is correct.',
  badConfig:
    'Invalid config, exiting abnormally\norg.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Error processing zoo.cfg\nCaused by: java.lang.IllegalArgumentException: initLimit is not set',
  alreadyRunning: 'Starting zookeeper ... already running as process 812.',
  failedToStart: 'Starting zookeeper ... FAILED TO START',
  noStatus: 'Error contacting service. It is probably not running.',
  plainOnTlsPort:
    'Exception caught\nio.netty.handler.ssl.NotSslRecordException: not an SSL/TLS record: 72756f6b',
  certificateName: 'Failed to verify hostname: 10-0-0-1.zk',
  certificateExpired: 'Caused by: java.security.cert.CertificateExpiredException: NotAfter: Mon Jan 01',
  certificateUntrusted: 'javax.net.ssl.SSLHandshakeException: PKIX path building failed',
  certificateRejected:
    'Unexpected exception, tries=3, connecting to zk2:2888\njavax.net.ssl.SSLHandshakeException: Received fatal alert: certificate_unknown',
  noCertificate: 'Exception caught\njavax.net.ssl.SSLHandshakeException: Empty client certificate chain',
  keyStore:
    'Failed to create key manager\njava.io.IOException: Keystore was tampered with, or password was incorrect',
  tlsNeedsNetty:
    "Unexpected exception, exiting abnormally\njava.lang.UnsupportedOperationException: SSL isn't supported in NIOServerCnxn",
  tlsSignature: 'Exception caught\njavax.net.ssl.SSLHandshakeException: Received fatal alert: decrypt_error',
  tlsAlert: 'Exception caught\njavax.net.ssl.SSLHandshakeException: Received fatal alert: handshake_failure',
  tlsAbandoned: 'Exception caught\njavax.net.ssl.SSLHandshakeException: Remote host terminated the handshake',
  tlsHandshake: 'Exception caught\njavax.net.ssl.SSLHandshakeException: General SSLEngine problem',
  tlsNothingInCommon: 'Exception caught\njavax.net.ssl.SSLHandshakeException: no cipher suites in common',
  unsuccessfulHandshake: 'Unsuccessful handshake with session 0x0',
  kerberos: 'Client failed to SASL authenticate: javax.security.sasl.SaslException: GSS initiate failed',
  jaas: "Unexpected exception, exiting abnormally\njava.io.IOException: No JAAS configuration section named 'Server' was found",
  digestInFipsMode: 'QuorumLearner will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled.',
  quorumPassword:
    'Failed to authenticate using SASL\njavax.security.sasl.SaslException: DIGEST-MD5: digest response format violation. Mismatched response.',
  quorumSasl:
    'Exception handling connection\njavax.security.sasl.SaslException: Learner not trying to authenticate and authentication is required',
  clientAuth: 'cnxn.saslServer is null: cnxn object did not initialize its saslServer properly.',
  olderEpoch:
    'Unable to load database on disk\njava.io.IOException: The current epoch, 1, is older than the last zxid, 8589934593',
  epochFiles:
    'Unable to load database on disk\njava.io.IOException: The accepted epoch, 9 is less than the current epoch, a',
  trustedEmpty: 'No snapshot found, but there are log entries. This should only be allowed during upgrading.',
  noSnapshot:
    'Unable to load database on disk\njava.io.IOException: No snapshot found, but there are log entries. Something is broken!',
  noValidSnapshot:
    'Unable to load database on disk\njava.io.IOException: Not able to find valid snapshots in /data/version-2',
  znodeTooLong:
    'problem reading snap file /data/version-2/snapshot.1\njava.io.IOException: Unreasonable length = 3000000',
  badSnapshot: 'problem reading snap file /data/version-2/snapshot.1\njava.io.EOFException',
  recordTooLong: 'Unable to load database on disk\njava.io.IOException: Unreasonable length = 6559049',
  badLogHeader:
    'Unable to load database on disk\njava.io.IOException: Transaction log: /data/version-2/log.1 has invalid magic number 0 != 1514884167',
  noPing:
    'Exception when following the leader\njava.lang.IllegalArgumentException\n\tat java.util.concurrent.ThreadPoolExecutor.<init>(T)',
  damagedLog: 'Unable to load database on disk\njava.io.IOException: CRC check failed',
  partialTxn: 'Last transaction was partial.',
  emptyLogDeleted: 'Delete empty tail log file to recover from corruption file: log.1',
  shortFile:
    'Unexpected exception, exiting abnormally\njava.io.EOFException\n\tat a.FileHeader.deserialize(F)\n\tat a.FileTxnLog$FileTxnIterator.init(F)',
  logDoesNotFit:
    'Unable to load database on disk\njava.io.IOException: Failed to process transaction type: 1 error: KeeperErrorCode = NoNode for /a',
  cannotLoad: 'Unable to load database on disk\njava.io.IOException: something new',
  txnOrder: 'Current zxid 4294967298 is <= 4294967298 for 1',
  digestMismatch: 'Message:Digests are not matching. Value is Zxid. Value:4294967298',
  commitOutOfOrder: 'Committing zxid 0x100000003 but next pending txn 0x100000002',
  cannotTruncate: 'Not able to truncate the log 0x100000002',
  followerAhead:
    'Unexpected exception in LearnerHandler:\njava.io.IOException: Follower is ahead of the leader',
  olderLeader:
    'Exception when following the leader\njava.io.IOException: Leaders epoch, 4 is less than accepted epoch, 7',
  slowSnapshot: 'Too busy to snap, skipping',
  purgeFailed: 'Error occurred while purging.',
  textOnClientPort: 'Exception causing close of session 0x0: Len error 1195725856',
  healthCheck: 'Processing ruok command from /127.0.0.1:59644',
  tlsOnPlainPort: 'Close of session 0x0\njava.io.IOException: Len error 369295617',
  requestTooLong: 'Exception causing close of session 0x1: Len error 1200000',
  strayOnElectionPort: 'Exception reading or writing challenge: java.io.EOFException',
  releasesDiffer: 'Invalid server id: -65536',
  strayOnQuorumPort:
    'Unexpected exception in LearnerHandler: \njava.io.EOFException\n\tat a.LearnerHandler.run(LearnerHandler.java:468)',
  packetTooLong: 'Exception when following the leader\njava.io.IOException: Unreasonable length = 3000000',
  notWhitelisted: 'ruok is not executed because it is not in the whitelist.',
  maxClientCnxns: 'Too many connections from /10.0.0.1 - max is 60',
  maxCnxns: 'Error accepting new connection: Too many connections max allowed is 100',
  clientAhead:
    'Refusing session request for client /10.0.0.1:1 as it has seen zxid 0x3528 our last zxid is 0xba',
  unknownRequest: 'Received packet at server of unknown type 19',
  reconfigDisabled: 'Reconfig operation requested but reconfig feature is disabled.',
  quota: 'Quota exceeded: /app count=11 limit=10',
  stranger: 'Invalid server id: 4 ',
  peerName: 'Cannot open channel to 2 at election address zk2:3888\njava.net.UnknownHostException: zk2',
  name: 'java.net.UnknownHostException: zk2: Name or service not known',
  syncTimeout:
    'Exception when following the leader\njava.net.SocketTimeoutException: Read timed out\n\tat a.Learner.syncWithLeader(L)',
  noSyncedQuorum:
    'Shutdown called\njava.lang.Exception: shutdown Leader! reason: Waiting for a quorum of followers, only synced with sids: [1]',
  noFollowers:
    'Unexpected exception\njava.lang.InterruptedException: Timeout while waiting for epoch from quorum',
  rollover:
    'Severe unrecoverable error, from thread : ProcessThread\na.XidRolloverException: zxid lower 32 bits have rolled over',
  lostQuorum:
    'Shutdown called\njava.lang.Exception: shutdown Leader! reason: Not sufficient followers synced, only synced with sids: [3]',
  leaderPortClosed:
    'Unexpected exception, tries=0, connecting to zk2:2888\njava.net.ConnectException: Connection refused',
  reconfig: 'Exception when following the leader\njava.lang.Exception: changes proposed in reconfig',
  earlyAck: 'NEWLEADER ACK from sid: 1 is from a different epoch - current 0x200000000 received 0x100000005',
  leaderSilent: 'Exception when following the leader\njava.net.SocketTimeoutException: Read timed out',
  leaderLost: 'Exception when following the leader\njava.io.EOFException',
  learnerSilent: 'Closing connection to peer due to transaction timeout.',
  learnerLost: '******* GOODBYE /10.0.0.1:1 ********',
  peerRefuses:
    'Cannot open channel to 2 at election address zk2:3888\njava.net.ConnectException: Connection refused',
  peerUnreachable:
    'Cannot open channel to 2 at election address zk2:3888\njava.net.NoRouteToHostException: No route to host',
  noVotes: 'Notification time out: 60000',
  muteNetty:
    'Exception caught\njava.lang.NullPointerException\n\tat org.apache.zookeeper.server.NettyServerCnxnFactory$CnxnChannelHandler.channelActive(NettyServerCnxnFactory.java:258)',
  notServing: 'Exception causing close of session 0x0: ZooKeeperServer not running',
  readOnly: 'Read-only server started',
  peerLost: 'Interrupted while waiting for message on queue\njava.lang.InterruptedException',
  smallerId: 'Have smaller server identifier, so dropping the connection: (2, 1)',
  fewServers: 'No server failure will be tolerated. You need at least 3 servers.',
  zxidGap: 'Got zxid 0x100000001 expected 0x1',
  fullSync: 'Unhandled scenario for peer sid: 2 fall back to use snapshot',
  roleEnded: 'shutdown called\njava.lang.Exception: shutdown Follower',
  clientLeft:
    'Unexpected exception\norg.apache.zookeeper.server.ServerCnxn$EndOfStreamException: Unable to read additional data from client, it probably closed the socket',
  cancelledKey: 'Unexpected Exception: \njava.nio.channels.CancelledKeyException',
  userError:
    'Got user-level KeeperException when processing sessionid:0x1 type:create Error:KeeperErrorCode = NodeExists for /a',
  oldClient: 'Connection request from old client /10.0.0.1:1; will be dropped if server is in r-o mode',
  noMaxCnxns: 'maxCnxns is not configured, using default value 0.',
  jmx: 'Failed to register with JMX\njavax.management.InstanceAlreadyExistsException: a',
  exitedNormally: 'Exiting JVM with code 0',
  slowFsync: 'fsync-ing the write ahead log in SyncThread:1 took 2243ms which will',
  syncDefect:
    'Exception when following the leader\njava.lang.NullPointerException\n\tat a.Learner.syncWithLeader(L)',
  jvmPause: 'Detected pause in JVM or host machine (eg GC): pause of approximately 4000 ms',
  expired: 'Expiring session 0x1, timeout of 4000ms exceeded',
  cannotFollow: 'Exception when following the leader\njava.lang.ArithmeticException: / by zero',
  threadDied: 'Severe unrecoverable error, from thread : SyncThread:1\njava.lang.IllegalStateException',
  exited: 'Exiting JVM with code 12',
  cgroups:
    'java.lang.NullPointerException\n\tat java.base/jdk.internal.platform.cgroupv2.CgroupV2Subsystem.getInstance(A.java:1)',
  jvmCrash: '# A fatal error has been detected by the Java Runtime Environment:',
  ownNameAsLeader:
    'Unexpected exception\njava.io.IOException: Leader failed to initialize any of the following sockets: [zk-1.zk:2888]',
  noQuorumPort:
    'Unexpected exception\njava.io.IOException: Leader failed to initialize any of the following sockets: [zk-1.zk/10.0.0.1:2888]',
  noLogFile:
    'log4j:ERROR setFile(null,true) call failed.\njava.io.FileNotFoundException: /logs/zk.log (Permission denied)',
  dataDirUnusable: 'Unable to access datadir, exiting abnormally',
  txnGap: 'Committed proposal cached out of order: 0x100000009 is not the next proposal of 0x100000004',
  snapshotAhead:
    'Highest txn zxid 0x4 is not covering the snapshot digest zxid 0x9, which might lead to inconsistent state',
  missingAcl: 'ERROR: ACL not available for long 7',
  unknownLeader: "Couldn't find the leader with id = 4",
  syncThrottled: 'too many concurrent sync.',
  standalone: 'Either no config or no quorum defined in config, running in standalone mode',
  missedProposal: 'Got zxid 0x200000009 expected 0x200000004',
  truncated: 'Truncating log to get in sync with the leader 0x100000004',
  newElectionPort: 'Restarting Leader Election',
  startNotice: 'Empty contextPath',
  noAppender:
    'log4j:WARN No appenders could be found for logger (org.apache.zookeeper.server.ZooKeeperServer).',
  serviceEnded: 'zookeeper.service: Main process exited, code=exited, status=2/INVALIDARGUMENT',
  imageCheck: 'Command [dub path /var/lib/zookeeper/log writable] FAILED !',
};
