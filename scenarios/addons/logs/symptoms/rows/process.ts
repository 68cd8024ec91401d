/** Symptoms of the machine, the JVM, the configuration and the start of a server. */
import { PROCEDURES } from '../../../../../sim/model/catalogues/procedures.ts';
import { DISK_FULL } from '../../messages/exceptions.ts';
import { effect, fatal, harmless, trouble } from '../row.ts';

/** What a machine lacks can show in any message, so these rows come first. */
export const MACHINE = {
  // PurgeTxnLog.purge keeps the newest snapshots, and only since 3.6 the newest valid ones.
  diskFull: fatal(
    'fullDisk',
    DISK_FULL.map((words) => `~${words}`),
    'had a full disk',
    `${PROCEDURES.cleanUp} autopurge.purgeInterval cleans up regularly.{..3.5.10: Before 3.6, copy the data folders first: both take snapshots that the full disk has cut off for good ones, and may delete the last good one (ZOOKEEPER-3231).}`,
  ),
  diskError: fatal(
    'failWrites',
    '~Input/output error | ~Read-only file system | ~只读文件系统 | ~Stale file handle | ~Structure needs cleaning',
    'could not use its disk',
    'The file system failed, or is mounted read-only. Look at the kernel log (dmesg) and the volume of dataDir and dataLogDir.',
  ),
};

const NO_MAIN_CLASS = '~Could not find or load main class | ~找不到或无法加载主类';

export const START = {
  // The JVM then speaks of memory, whatever error pthread_create has given. So these two rows come before those.
  threadsForbidden: fatal(
    'wrongRuntime',
    '~pthread_create failed (EPERM)',
    'was not allowed to start a thread',
    'This is no lack of memory. The seccomp profile of an old container runtime forbids clone3, which glibc 2.34 and later use. Upgrade the runtime, as to Docker 20.10.10, or take an image with an older glibc.',
    { overrules: ['noThreads', 'noMemoryForJvm'] },
  ),
  noThreads: fatal(
    'outOfMemory',
    '~unable to create new native thread | ~unable to create native thread | ~pthread_create failed (EAGAIN)',
    'could not start another thread',
    'This is not the heap. Raise the limit on processes (ulimit -u, pids.max of the container), or leave more memory outside of the heap.',
    { overrules: ['noMemoryForJvm'] },
  ),
  outOfMemory: fatal(
    'outOfMemory',
    '~OutOfMemoryError',
    'ran out of memory',
    'All znodes, watches and waiting requests must fit into the heap (-Xmx). Restart the server, because it may run on without the thread.{ensemble: If the data is small, look for a scanner on the ports between the servers.}',
  ),
  killedForMemory: fatal(
    'outOfMemory',
    '~OOMKilled | ~Out of memory: Kill',
    'was killed, because its container or machine had no memory left',
    'Keep -Xmx well below the limit, because the JVM needs memory outside of its heap too.',
  ),
  noMemoryForJvm: fatal(
    'outOfMemory',
    '~Could not reserve enough space | ~insufficient memory for the Java Runtime | ~Cannot allocate memory',
    'did not get the memory for its JVM',
    'Lower -Xmx and -Xms, or give the machine or container more memory.',
  ),
  openFiles: trouble(
    'openFiles',
    '~Too many open files | ~打开的文件过多',
    'had too many open files, so it could not accept connections or open files',
    'Raise the limit of the process (ulimit -n), and look for clients that do not close their connections.',
  ),
  wrongJava: fatal(
    'wrongRuntime',
    [
      '~UnsupportedClassVersionError | ~Unsupported major.minor version',
      '~NoSuchMethodError + ~java.nio.ByteBuffer',
    ],
    'was built for a newer Java than it runs on',
    'Use a newer JVM, or a build for this one. {3.10.0..:Since 3.10.0, ZooKeeper needs Java 17. }JAVA_HOME decides which JVM zkServer.sh starts.',
  ),
  noJava: fatal(
    'wrongRuntime',
    'JAVA_HOME is not set | ~java: command not found | ~java: not found | ~java: No such file',
    'found no Java',
    'Install a JVM, and set JAVA_HOME for the user that starts the server.',
  ),
  cgroups: fatal(
    'wrongRuntime',
    '~NullPointerException + ~CgroupV2Subsystem | ~CgroupInfo.getMountPoint',
    'has a JVM that fails on the control groups of its container',
    'This is a defect of the JVM, which shows after an upgrade of Docker or the kernel. Use an image with a current JVM, or set -XX:-UseContainerSupport together with -Xmx.',
  ),
  jvmCrash: fatal(
    'crash',
    '~fatal error has been detected by the Java Runtime',
    'ended, because its JVM crashed',
    'The file hs_err_pid*.log tells where. Check that the image and the native libraries are built for this processor.',
  ),
  jvmOption: fatal(
    'wrongRuntime',
    '~Unrecognized VM option | ~Could not create the Java Virtual Machine | ~Invalid maximum heap size | ~Error opening zip file or JAR manifest',
    'could not start its JVM',
    'Check JVMFLAGS, SERVER_JVMFLAGS and conf/java.env for options or agents that this JVM does not have.',
  ),
  noMainClass: fatal(
    'wrongRuntime',
    `${NO_MAIN_CLASS} + ~org.apache. | ~QuorumPeerMain`,
    'did not find its own classes',
    'Since 3.5.5, only the archive with -bin in its name has them; the other one is the source code. Otherwise check the class path, also for spaces.',
  ),
  strayArgument: fatal(
    'wrongRuntime',
    NO_MAIN_CLASS,
    'did not start, because Java took a stray argument for its main class',
    'Look for that word in JVMFLAGS, SERVER_JVMFLAGS and conf/java.env: a comment, a quotation mark, an option without its dash, or a path with a space.',
  ),
  noJetty: harmless(
    'routine',
    'Unable to load jetty + not starting JettyAdminServer | ~NoClassDefFoundError',
    'runs without the AdminServer, because Jetty is missing',
    'Set admin.enableServer=false if you do not need it.',
  ),
  noNetty: fatal(
    'wrongRuntime',
    'SSL/TLS support requires Netty + .NettyServerCnxnFactory',
    "can't open its TLS port, because it can't load Netty",
    "Put the Netty jars from the release's lib folder on the class path. Since 3.10.0, a program that embeds the server must depend on Netty itself.",
  ),
  missingClass: fatal(
    'wrongRuntime',
    '~NoClassDefFoundError | ~ClassNotFoundException | ~NoSuchMethodError | ~NoSuchFieldError | ~UnsatisfiedLinkError',
    'lacks a class or library that it needs',
    'A jar is missing, or jars of two releases are mixed. {3.6.0..:Since 3.6, a server needs metrics-core and snappy-java. }Check also the names of classes in zoo.cfg.',
  ),
  noMyid: fatal(
    'wrongId',
    'myid file is missing',
    'has no file myid',
    `Check that dataDir is the folder that you mean. ${PROCEDURES.findFolders} If the file is still missing, write the number N of its line server.N into the file myid, directly in dataDir.`,
  ),
  badMyid: fatal(
    'wrongId',
    'serverid + is not a number',
    'has no number in its file myid',
    'The file must hold only the number N of its line server.N, without spaces or a byte order mark. "null" means that it is empty.',
  ),
  myidNotListed: fatal(
    'wrongId',
    'not in the peer list',
    'cannot start, because its myid is not in its list of servers',
    'Compare the file myid with the lines server.N in zoo.cfg, or in the dynamic configuration file if there is one.',
  ),
  sameMyid: trouble(
    'wrongId',
    'a server with our own ID',
    'was contacted by a server with its own id',
    'Two servers have the same myid, or the address of another server leads to this one.',
  ),
  badServerLine: fatal(
    'badConfig',
    'does not have the form + host:port | server_config',
    'cannot read a line server.N',
    'Write server.N=host:2888:3888, with nothing after it. A client port follows after a semicolon, but only since 3.5.',
  ),
  unresolvedLine: fatal(
    'badConfig',
    'Address unresolved',
    'cannot read the address in a line server.N',
    'Look for a space or a comment at the end of the line, and for a port that is no number.',
  ),
  noConfig: fatal(
    'badConfig',
    [
      'file is missing + Error processing | Invalid config | QuorumPeerConfig | VerifyingFileFactory',
      '~zoo.cfg: No such file',
    ],
    'did not find its configuration file',
    'Copy conf/zoo_sample.cfg to conf/zoo.cfg, or correct the path. Check dynamicConfigFile too.',
  ),
  badArguments: fatal(
    'badConfig',
    'Invalid arguments, exiting abnormally',
    'was started with wrong arguments',
    'Give only the path of zoo.cfg. With two or more arguments, the server takes the first one for a port.',
  ),
  adminPort: trouble(
    'cannotBind',
    'Problem starting AdminServer | Unable to start AdminServer',
    'could not start its AdminServer',
    'Usually another program has port 8080. Set admin.serverPort to a free port, or admin.enableServer=false.{ensemble: A standalone server exits; a member of an ensemble goes on without it.}',
  ),
  portInUse: fatal(
    'cannotBind',
    '~Address already in use | ~Port already in use | ~地址已在使用',
    'could not open a port, because it is in use',
    'Find the process that has it (ss -ltnp): often this server still runs. Servers on one machine each need their own client, {ensemble:quorum, election, }admin and JMX ports.',
  ),
  foreignAddress: fatal(
    'cannotBind',
    '~Cannot assign requested address | ~无法指定被请求的地址 + ~BindException',
    'could not open its port, because the address is not one of its machine',
    'Check clientPortAddress.{ensemble: Behind NAT, in a cloud or in a container, set quorumListenOnAllIPs=true, or put a local address into its own line server.N.}',
  ),
  ownNameAsLeader: fatal(
    'unresolved',
    "Couldn't bind to | Leader failed to initialize any",
    'could not lead, because it cannot resolve its own name',
    'Check the name in its own line server.N, and restart the server once it resolves. In Kubernetes, the headless service needs publishNotReadyAddresses. With quorumListenOnAllIPs=true, it opens the port without the name.',
    // InetSocketAddress.toString has a slash and an IP address only if the name has resolved.
    { only: /(?:bind to |sockets: \[)[\w.-]{1,253}(?:\/<unresolved>)?:\d/ },
  ),
  ownName: fatal(
    'unresolved',
    ['Exception while listening + ~UnresolvedAddress', '~SocketException: Unresolved address'],
    'could not open its port for other servers, because it cannot resolve its own name',
    'Check the name in its own line server.N. In Kubernetes, the headless service needs publishNotReadyAddresses. Restart the server once the name resolves.',
  ),
  noQuorumPort: fatal(
    'cannotBind',
    "Couldn't bind to | Leader failed to initialize any",
    'could not lead, because it could not open its quorum port',
    'The first port in its own line server.N must be free, and the address must be one of its machine. Otherwise set quorumListenOnAllIPs=true.',
  ),
  listenerClosed: harmless(
    'routine',
    [
      'Exception while listening | Exception while accepting follower + ~Socket closed | ~Socket is closed',
      'while shutting down acceptor',
    ],
    'closed one of its ports',
    'It does so when it stops, or ends its role as the leader.',
  ),
  noListener: fatal(
    'cannotBind',
    "Exception while listening | As I'm leaving the listener thread | Leaving listener thread for address",
    'could not listen on its election port',
    'Check the address in its own line server.N, and restart the server. electionPortBindRetry sets how often it tries.',
  ),
  noLogFile: trouble(
    'unknown',
    '~call failed + ~setFile( | ~openFile(',
    'could not open the file for its own messages',
    'It goes on without it. Check the path and the owner of ZOO_LOG_DIR.',
  ),
  noPermission: fatal(
    'noPermission',
    '~Permission denied | ~AccessDeniedException | ~权限不够 | Cannot write to data directory | Cannot write to snap directory | FAILED TO WRITE PID',
    'may not use one of its files, folders or ports',
    'Check the owner and the mount of dataDir, dataLogDir and the folder of the logs. A start as root leaves files that its own user cannot write. In Kubernetes, set fsGroup.',
  ),
  noDataDir: fatal(
    'badConfig',
    'Missing data directory | Missing snap directory | directory is missing at',
    'has no data folder, and may not create one',
    `A path is wrong, or a volume is missing. ${PROCEDURES.findFolders} Run zkServer-initialize.sh only for a server that never had data: it deletes myid, and with --force all data.`,
  ),
  foldersMixed: fatal(
    'badConfig',
    'Log directory has snapshot files | Snapshot directory has log files',
    'found transaction logs in dataDir, or snapshots in dataLogDir',
    PROCEDURES.sortFiles,
  ),
  dataDirUnusable: fatal(
    'noPermission',
    'Unable to create data directory | Unable to create snap directory | Unable to access datadir',
    'could not create or use its data folder',
    'Its user must be allowed to write dataDir and dataLogDir; in Kubernetes, set fsGroup. A disk that is full or read-only has the same effect, also that of Docker Desktop.',
  ),
  badConfig: fatal(
    'badConfig',
    'Invalid config, exiting abnormally | ~QuorumPeerConfig$ConfigException',
    'exited, because its configuration is not valid',
    '`zabsim check zoo.cfg` names the line.',
    { isGeneric: true },
  ),
  imageCheck: fatal(
    'badConfig',
    '~dub ensure | ~dub path + ~FAILED',
    "was not started, because a check of Confluent's image failed",
    'Set the variable that the line names, or let the user of the container (uid 1000) write that folder.',
    { only: / (?:ZOOKEEPER_|\/var\/lib\/zookeeper)/ },
  ),
  alreadyRunning: trouble(
    'cannotStart',
    'already running as process',
    'was not started, because its pid file names a running process',
    'If that process is not ZooKeeper, delete zookeeper_server.pid in dataDir.',
  ),
  failedToStart: effect(
    'cannotStart',
    'FAILED TO START | SERVER DID NOT START',
    'ended right after zkServer.sh had started it',
    'The reason is in logs/zookeeper-*.out; `zkServer.sh start-foreground` prints it. Often port 8080 is in use, or the archive is the one without -bin.',
  ),
  noStatus: effect(
    'unknown',
    'Error contacting service',
    'did not tell zkServer.sh its status',
    'It is down, {ensemble:has no leader, }or does not allow the command srvr. Its log tells which: logs/zookeeper-*.out, or zookeeper.out.',
  ),
};
