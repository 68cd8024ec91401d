/** The catalogue of images: how the start script of each one makes a zoo.cfg and the options of the JVM. */
import { compareVersions, versionNamed } from '../../../../protocol/release/versions.ts';
import { withoutSecrets } from '../../../format/zoo-cfg/secrets.ts';
import { bitnamiRefusal } from './bitnami-refusals.ts';
import { bitnamiSecurity, CONFLUENT_SECURITY } from './image-security.ts';
import { entriesOf, type Env, isYes, type ZooCfgLine, orUnset, settings } from './image-variables.ts';

export interface Image {
  readonly title: string;
  readonly repository: RegExp;
  /** The path of its zoo.cfg. */
  readonly config: string;
  /** A command that matches this runs the image's start script. */
  readonly start: RegExp;
  /** Its entrypoint makes the zoo.cfg before any command. */
  readonly preparesAnyCommand?: true;
  /** It writes its zoo.cfg at each start, also over a mounted one. */
  readonly overwrites?: true;
  /** It has Apache's distribution, whose jars include the provider of metrics for Prometheus from 3.6 on. */
  readonly hasPrometheus?: true;
  /** The folder for text logs that belongs to its user. */
  readonly logFolder?: string;
  /** The variable for `myid`, and its default. */
  readonly id: readonly [string, string?];
  /** The folder into which it writes `myid`, if the zoo.cfg can name another dataDir. */
  idFolder?(env: Env): string;
  /** It writes `myid` only if that folder is empty. */
  readonly needsEmptyFolder?: true;
  /** Docker gives each of these an anonymous volume, also below a folder that is mounted. */
  readonly volumes: readonly string[];
  /** The values that its Dockerfile sets. They are exported, and a default in a script does not count. */
  readonly presets?: Readonly<Record<string, string>>;
  /** The variables that it reads, apart from those that `lines` and `flags` ask for. */
  readonly alsoReads: RegExp;
  /** The variable with the servers. */
  readonly list: string;
  /** It adds its client port to each server line. */
  readonly addsClientPort?: true;
  /** Whether it may act on `NAME=value` in a way that `lines` does not show. */
  isUncertain(assignment: string, release: string): boolean;
  release(tag: string): string | undefined;
  lines(env: Env, release: string, names: readonly string[]): readonly ZooCfgLine[];
  flags(env: Env, release: string, hasOwnFile: boolean): string;
  /** Why the start script ends the container. */
  exits?(env: Env, hasOwnFile: boolean): string | undefined;
}

const pieces = (env: Env, name: string, separator: RegExp): string[] =>
  orUnset(env)(name)?.trim().split(separator) ?? [];

const isSince = (first: string, release: string): boolean => compareVersions(release, first) >= 0;

/** A tag with only a major version, such as `4`, names that version's first line. `3` could be any known release. */
const releaseOfTag = (tag: string): string | undefined => versionNamed(tag.replace(/^[4-9](?=$|-)/, '$&.0'));

/** ZooKeeper's own zkEnv.sh and zkServer.sh. The last option of a kind wins. */
export const scriptFlags = (env: Env, release: string): string =>
  [
    isSince('3.5.0', release) ? `-Xmx${orUnset(env)('ZK_SERVER_HEAP') ?? 1000}m` : '',
    env('SERVER_JVMFLAGS'),
    env('JVMFLAGS'),
  ].join(' ');

const SCRIPT_VARIABLES = 'ZK_(SERVER|CLIENT)_HEAP|ZOO_(LOG\\w+|CONF_DIR|NOEXEC|DATADIR_AUTOCREATE_DISABLE)';

/** These variables move the zoo.cfg, or keep a server from creating its folders. */
const CHANGES_START = /^ZOO_(CONF_(DIR|FILE)=(?!\/conf$)|DATADIR_AUTOCREATE_DISABLE=)/;

/** The official script has got these variables after the first builds of those releases. */
const LATE_VARIABLES = [
  [/^ZOO_CFG_EXTRA=/, /^3\.(3\.\d|4\.(\d|1[0-3])|5\.[0-7]|6\.0)$/],
  [/^ZOO_AUTOPURGE_/, /^3\.(3\.\d|4\.(\d|1[0-2])|5\.[0-3])$/],
  [/^ZOO_MAX_CLIENT_CNXNS=/, /^3\.[34]\.\d$/],
] as const;

/** docker-entrypoint.sh. */
const OFFICIAL: Image = {
  title: 'the official image',
  repository: /(^|library\/|^docker\.\w+\/|^31z4\/|^(amd|arm)\w+\/)zookeeper$/,
  config: '/conf/zoo.cfg',
  start: /docker-entrypoint\.sh/,
  preparesAnyCommand: true,
  hasPrometheus: true,
  logFolder: '/logs',
  id: ['ZOO_MY_ID', '1'],
  idFolder: (env) => env('ZOO_DATA_DIR') ?? '/data',
  list: 'ZOO_SERVERS',
  volumes: ['/data', '/datalog'],
  presets: {
    ZOO_CONF_DIR: '/conf',
    ZOO_DATA_DIR: '/data',
    ZOO_DATA_LOG_DIR: '/datalog',
    ZOO_LOG_DIR: '/logs',
    ZOO_TICK_TIME: '2000',
    ZOO_INIT_LIMIT: '5',
    ZOO_SYNC_LIMIT: '2',
    ZOO_AUTOPURGE_PURGEINTERVAL: '0',
    ZOO_AUTOPURGE_SNAPRETAINCOUNT: '3',
    ZOO_MAX_CLIENT_CNXNS: '60',
    ZOO_STANDALONE_ENABLED: 'true',
    ZOO_ADMINSERVER_ENABLED: 'true',
  },
  alsoReads: new RegExp(`^(${SCRIPT_VARIABLES}|ZOO_(USER|DATA_DIR|DATA_LOG_DIR))$`),
  isUncertain: (assignment, release) =>
    CHANGES_START.test(assignment) ||
    LATE_VARIABLES.some(([name, releases]) => name.test(assignment) && releases.test(release)),
  release: releaseOfTag,
  lines(env, release) {
    const words = (name: string): ZooCfgLine[] => pieces(env, name, /\s+/).map((word) => [word, name]);
    const [isModern, servers] = [isSince('3.5.0', release), words('ZOO_SERVERS')];
    const table = `DATA_DIR:dataDir=/data DATA_LOG_DIR:dataLogDir=/datalog TICK_TIME:tickTime=2000 INIT_LIMIT:initLimit=5
      SYNC_LIMIT:syncLimit=2 MAX_CLIENT_CNXNS:maxClientCnxns=60 AUTOPURGE_SNAPRETAINCOUNT:autopurge.snapRetainCount=3
      AUTOPURGE_PURGEINTERVAL:autopurge.purgeInterval=0 ${
        isModern
          ? `STANDALONE_ENABLED:standaloneEnabled=true ADMINSERVER_ENABLED:admin.enableServer=true
            4LW_COMMANDS_WHITELIST:4lw.commands.whitelist`
          : `${isSince('3.4.14', release) ? '' : 'PORT'}:clientPort=2181`
      }`;
    const alone: ZooCfgLine[] =
      isModern && servers.length === 0 ? [['server.1=localhost:2888:3888;2181', '']] : [];
    return [...settings('ZOO_', table, env), ...alone, ...servers, ...words('ZOO_CFG_EXTRA')];
  },
  flags: scriptFlags,
};

/** zookeeper-env.sh. */
const BITNAMI_VARIABLES =
  `TLS_(CLIENT|QUORUM)_(ENABLE|(KEY|TRUST)STORE_(FILE|TYPE|PASSWORD)) TLS_(QUORUM_)?CLIENT_AUTH
  (TLS_|ADMIN_SERVER_|PROMETHEUS_METRICS_)?PORT_NUMBER ENABLE_(ADMIN_SERVER|PROMETHEUS_METRICS|AUTH|QUORUM_AUTH)
  (CLIENT|QUORUM_LEARNER)_(USER|PASSWORD) (QUORUM_)?SERVER_(USERS|PASSWORDS) ADMIN_SERVER_ADDRESS HC_TIMEOUT FIPS_MODE
  PEER_TYPE DATA_LOG_DIR SERVER_ID CONF_FILE`.replace(/\s+/g, '|');

const BITNAMI_DATA = '/bitnami/zookeeper/data';

/** libzookeeper.sh. */
const BITNAMI: Image = {
  title: "Bitnami's image",
  repository: /(^|\/)bitnami(legacy|secure)?\/zookeeper$/,
  config: '/opt/bitnami/zookeeper/conf/zoo.cfg',
  start: /entrypoint\.sh.{0,200}\/run\.sh|^\S*\/run\.sh/,
  hasPrometheus: true,
  id: ['ZOO_SERVER_ID', '1'],
  idFolder: () => BITNAMI_DATA,
  needsEmptyFolder: true,
  list: 'ZOO_SERVERS',
  addsClientPort: true,
  volumes: [],
  alsoReads: new RegExp(`^(${SCRIPT_VARIABLES}|ZOO_(${BITNAMI_VARIABLES})(_FILE)?)$`),
  isUncertain: (assignment, release) =>
    CHANGES_START.test(assignment) ||
    assignment.startsWith('ZOO_DATA_DIR=') ||
    // Newer builds override this option with ZOO_FIPS_MODE or its default.
    /^(SERVER_)?JVMFLAGS=.*fips-mode=false|^ZOO_FIPS_MODE=.*\$\{/s.test(assignment) ||
    (assignment.startsWith('ZOO_CFG_') && !isSince('3.8.0', release)),
  // The tag of a line that still gets releases does not tell which of them Bitnami has built last.
  release: (tag) => (/^3\.[89](?!\.)/.test(tag) ? undefined : releaseOfTag(tag)),
  lines(given, _release, names) {
    const env: Env = (name) =>
      name.endsWith('_ENABLED') && !given(name)?.includes('${')
        ? String(isYes(given(name)))
        : orUnset(given)(name);
    const table = `:dataDir=${BITNAMI_DATA} DATA_LOG_DIR:dataLogDir PORT_NUMBER:clientPort=2181 TICK_TIME:tickTime=2000
      INIT_LIMIT:initLimit=10 SYNC_LIMIT:syncLimit=5 MAX_SESSION_TIMEOUT:maxSessionTimeout=40000 PRE_ALLOC_SIZE:preAllocSize=65536
      SNAPCOUNT:snapCount=100000 MAX_CNXNS:maxCnxns=0 MAX_CLIENT_CNXNS:maxClientCnxns=60 AUTOPURGE_INTERVAL:autopurge.purgeInterval=0
      AUTOPURGE_RETAIN_COUNT:autopurge.snapRetainCount=3 RECONFIG_ENABLED:reconfigEnabled LISTEN_ALLIPS_ENABLED:quorumListenOnAllIPs
      4LW_COMMANDS_WHITELIST:4lw.commands.whitelist=srvr,mntr PEER_TYPE:peerType`;
    // The script writes no line for a single server.
    const entries = entriesOf(withoutSecrets(env('ZOO_SERVERS') ?? ''));
    const servers = entries.map((entry, index): ZooCfgLine => {
      const [address, id = index + 1] = entry.split('::');
      return [`server.${id}=${address};${env('ZOO_PORT_NUMBER') ?? 2181}`, 'ZOO_SERVERS'];
    });
    const own = names.filter((name) => name.startsWith('ZOO_CFG_'));
    return [
      ...settings('ZOO_', table, env),
      ...(servers.length > 1 ? servers : []),
      ...bitnamiSecurity(given, 'ZOO_TLS_CLIENT_ENABLE', 'ZOO_TLS_QUORUM_ENABLE'),
      ...own.map((name): ZooCfgLine => [
        `${name.slice('ZOO_CFG_'.length).replaceAll('_', '.')}=${given(name) ?? ''}`,
        name,
      ]),
      ...bitnamiSecurity(given, 'ZOO_ENABLE_AUTH', 'ZOO_ENABLE_QUORUM_AUTH'),
    ];
  },
  flags(env, release, hasOwnFile) {
    const flags = scriptFlags(env, release);
    if (hasOwnFile) return flags;
    const size = orUnset(env)('ZOO_HEAP_SIZE') ?? 1024;
    const hasHeap = (env('JVMFLAGS')?.match(/-Xm[sx]/g) ?? []).length > 1;
    const fips = env('ZOO_FIPS_MODE') ? `-Dzookeeper.fips-mode=${isYes(env('ZOO_FIPS_MODE'))}` : '';
    return `${flags} ${fips} ${hasHeap ? '' : `-Xmx${size}m -Xms${size}m`} -Dzookeeper.electionPortBindRetry=0`;
  },
  exits: bitnamiRefusal,
};

/** For each line of Confluent's platform: from which patch on it has which ZooKeeper (confluentinc/common, pom.xml). */
const CONFLUENT_RELEASES: Readonly<Record<string, Readonly<Record<number, string>>>> = {
  '3.3': { 0: '3.4.8', 1: '3.4.10' },
  '4.0': { 0: '3.4.10' },
  '4.1': { 0: '3.4.10' },
  '5.0': { 0: '3.4.13' },
  '5.1': { 0: '3.4.13' },
  '5.2': { 0: '3.4.13', 5: '3.4.14' },
  '5.3': { 0: '3.4.14' },
  '5.4': { 0: '3.5.6', 2: '3.5.7', 3: '3.5.8' },
  '5.5': { 0: '3.5.7', 1: '3.5.8' },
  '6.0': { 0: '3.5.8' },
  '6.1': { 0: '3.5.8', 3: '3.5.9', 15: '3.8.3' },
  '6.2': { 0: '3.5.9', 14: '3.8.3' },
  '7.0': { 0: '3.6.3', 13: '3.8.3', 15: '3.8.4' },
  '7.1': { 0: '3.6.3', 11: '3.8.3', 13: '3.8.4' },
  '7.2': { 0: '3.6.3', 9: '3.8.3', 11: '3.8.4' },
  '7.3': { 0: '3.6.3', 7: '3.8.3', 9: '3.8.4' },
  '7.4': { 0: '3.6.3', 4: '3.8.3', 6: '3.8.4' },
  '7.5': { 0: '3.6.4', 3: '3.8.3', 5: '3.8.4', 15: '3.8.6' },
  '7.6': { 0: '3.8.3', 2: '3.8.4', 12: '3.8.6' },
  '7.7': { 0: '3.8.4', 10: '3.8.6' },
  '7.8': { 0: '3.8.4', 9: '3.8.6' },
  '7.9': { 0: '3.8.4', 8: '3.8.6' },
};

function confluentRelease(tag: string): string | undefined {
  const [, line = '', patch] = /^(\d+\.\d+)\.(\d+)/.exec(tag) ?? [];
  const steps = Object.entries(CONFLUENT_RELEASES[line] ?? {});
  return versionNamed(steps.findLast(([first]) => Number(first) <= Number(patch))?.[1] ?? '');
}

const CONFLUENT_VARIABLES =
  `(LOG4J|TOOLS)_\\w+ ADMIN_(ENABLE_SERVER|SERVER_(ADDRESS|PORT)|IDLE_TIMEOUT|COMMAND_URL)
  (CLIENT|SERVER)_CNXN_SOCKET TRACE_FILE`.replace(/\s+/g, '|');

/** zookeeper.properties.template. */
const CONFLUENT: Image = {
  title: "Confluent's image",
  repository: /(^|\/)confluentinc\/cp-zookeeper$/,
  config: '/etc/kafka/zookeeper.properties',
  start: /\/etc\/confluent\/docker\/(run|configure)/,
  overwrites: true,
  id: ['ZOOKEEPER_SERVER_ID'],
  list: 'ZOOKEEPER_SERVERS',
  volumes: ['/var/lib/zookeeper/data', '/var/lib/zookeeper/log'],
  alsoReads: new RegExp(`^(ZOOKEEPER_(${CONFLUENT_VARIABLES})|EXTRA_ARGS|KAFKA_JVM_PERFORMANCE_OPTS)$`),
  isUncertain: (assignment) =>
    /^(EXTRA_ARGS|KAFKA_(JMX|JVM_PERFORMANCE|LOG4J)_OPTS)=.*-(Xmx|Djute|Dzookeeper)/s.test(assignment),
  release: confluentRelease,
  lines(env) {
    const numbered = (name: string, key: string): ZooCfgLine[] =>
      pieces((one) => withoutSecrets(env(one) ?? ''), name, /;/).map((piece, index) => [
        `${key}.${index + 1}=${piece.trim()}`,
        name,
      ]);
    const servers = numbered('ZOOKEEPER_SERVERS', 'server');
    const table = `:dataDir=/var/lib/zookeeper/data :dataLogDir=/var/lib/zookeeper/log CLIENT_PORT:clientPort
      SECURE_CLIENT_PORT:secureClientPort CLIENT_PORT_ADDRESS:clientPortAddress TICK_TIME:tickTime
      ${servers.length > 0 ? 'INIT_LIMIT:initLimit=10 SYNC_LIMIT:syncLimit=5' : 'INIT_LIMIT:initLimit SYNC_LIMIT:syncLimit'}
      MIN_SESSION_TIMEOUT:minSessionTimeout MAX_SESSION_TIMEOUT:maxSessionTimeout AUTOPURGE_PURGE_INTERVAL:autopurge.purgeInterval
      AUTOPURGE_SNAP_RETAIN_COUNT:autopurge.snapRetainCount MAX_CLIENT_CNXNS:maxClientCnxns PRE_ALLOC_SIZE:preAllocSize
      GLOBAL_OUTSTANDING_LIMIT:globalOutstandingLimit SNAP_COUNT:snapCount FORCE_SYNC:forceSync SYNC_ENABLED:syncEnabled
      FSYNC_WARNING_THRESHOLDMS:fsync.warningthresholdms CNX_TIMEOUT:cnxTimeout ELECTION_ALG:electionAlg LEADER_SERVES:leaderServes
      QUORUM_LISTEN_ON_ALL_IPS:quorumListenOnAllIPs SKIP_ACL:skipACL JUTE_MAX_BUFFER:jute.maxbuffer`;
    return [
      ...settings('ZOOKEEPER_', `${table} ${CONFLUENT_SECURITY}`, env),
      ...servers,
      ...numbered('ZOOKEEPER_GROUPS', 'group'),
      ...numbered('ZOOKEEPER_WEIGHTS', 'weight'),
    ];
  },
  flags: (env) => `${orUnset(env)('KAFKA_HEAP_OPTS') ?? '-Xmx512M -Xms512M'} ${env('KAFKA_OPTS') ?? ''}`,
  exits(env) {
    if (!env('ZOOKEEPER_CLIENT_PORT') && !env('ZOOKEEPER_SECURE_CLIENT_PORT'))
      return "Confluent's image exits without ZOOKEEPER_CLIENT_PORT or ZOOKEEPER_SECURE_CLIENT_PORT";
    return env('ZOOKEEPER_SERVERS') && !env('ZOOKEEPER_SERVER_ID')
      ? "with ZOOKEEPER_SERVERS, Confluent's image exits without ZOOKEEPER_SERVER_ID"
      : undefined;
  },
};

/** `release` is undefined if the tag does not tell it, as `latest` does not. */
export function imageNamed(name: string): {
  readonly image?: Image | undefined;
  readonly release?: string | undefined;
} {
  const [, repository = '', tag = ''] = /^([^@]*?)(?::([^:/@]*))?(?:@.*)?$/.exec(name) ?? [];
  const image = [OFFICIAL, BITNAMI, CONFLUENT].find((one) => one.repository.test(repository));
  return { image, release: image?.release(tag) };
}
