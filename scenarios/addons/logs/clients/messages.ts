/**
 * The messages of client libraries. Applications put any layout around them, so a pattern may match anywhere in a line.
 * The comment above each group names the source that it was checked against.
 */
import { FAILURE_IDS, type FailureId, failureIn, FAILURES } from './failures.ts';

/** `other` stands for the own words of an application, which do not tell its library. */
export type Library = 'java' | 'curator' | 'kafka' | 'zkClient' | 'kazoo' | 'c' | 'go' | 'other';

/**
 * - asks: the application creates a client.
 * - connects, established: an attempt to connect begins, or ends with a session.
 * - failed: a connection or an attempt ends. Without `failure`, the rest of the line or the next one tells why.
 * - cannotConnect: the same, but only an attempt, or a wait for one, can end so.
 * - lost: the application is told that the connection has ended.
 * - expired: a server says so. givenUp: the client stops waiting for one that could say so.
 * - stalled: the process has noticed that it stood still.
 * - note: the line changes no session.
 */
type Event =
  | 'asks'
  | 'connects'
  | 'established'
  | 'failed'
  | 'cannotConnect'
  | 'lost'
  | 'expired'
  | 'givenUp'
  | 'closed'
  | 'stalled'
  | 'note';

interface ClientMessage {
  readonly library: Library;
  /**
   * Its groups may be `id`, `server`, `hosts`, `asked`, `granted`, `ms`, `late`, `limit`, `release` and `code`, which
   * decides the event.
   */
  readonly pattern: RegExp;
  readonly event: Event;
  readonly failure?: FailureId;
  /** Other programs have the same words, so they count only if the line or an earlier one is about ZooKeeper. */
  readonly isVague?: true | undefined;
  /** The application may repeat this long after the library has logged it, when it has its next session already. */
  readonly isEcho?: true | undefined;
}

const ID = String.raw`(?<id>0x[\da-f]{1,16})`;
const SERVER = String.raw`(?<server>[^\s,]{1,300})`;
const CODE = String.raw`(?<code>[A-Za-z][A-Za-z_ -]{3,50})(?:\[-\d+\])?`;
const ZK = String.raw`(?:the |local )?(?:zoo ?keeper|zk)(?: ?(?:client|server|service|cluster|quorum|ensemble))?\b`;
const STATE = String.raw`\b(?:keeper)?state(?: ?[:=] ?| changed?(?: to| -|:) | is | now )`;
const IS = String.raw`:?(?: (?:is|was|has|had|been|got|now))*`;

type Row = readonly [
  pattern: string,
  event: Event,
  more?: Pick<ClientMessage, 'failure' | 'isVague' | 'isEcho'>,
];
const r = String.raw;
const ECHO = { isEcho: true } as const;
const VAGUE_ECHO = { isEcho: true, isVague: true } as const;

/** The first row that matches decides. */
const TABLE: Readonly<Record<Library, readonly Row[]>> = {
  // zookeeper.c of 3.4.14 and 3.10.
  c: [
    [r`Initiating client connection, host=(?<hosts>\S*) sessionTimeout=(?<asked>\d+)`, 'asks'],
    [r`[Ii]nitiated connection to server \[?${SERVER}`, 'connects'],
    [
      r`session establishment complete on server \[?${SERVER}, sessionId=${ID}, negotiated timeout=(?<granted>\d+)`,
      'established',
    ],
    [r`zk retcode=-112, .{0,80}sessionId=${ID}`, 'expired'],
    [r`zk retcode=(?=.{0,200}exceeded timeout by (?<late>\d+)ms)`, 'failed', { failure: 'silent' }],
    [r`zk retcode=-?\d+, errno=`, 'failed'],
    [r`Exceeded deadline by (?<ms>\d{4,})ms`, 'stalled', { failure: 'stoodStill' }],
    [r`Exceeded deadline by (?<ms>\d+)ms`, 'stalled', { failure: 'lateThread' }],
    [r`Closing zookeeper sessionId=${ID}`, 'closed'],
    [r`Authentication scheme \S+ failed\. Connection closed`, 'failed', { failure: 'authFailed' }],
    [
      r`ZOO_ERROR@(?:getaddrs|resolve_hosts)@\d+: (?:getaddrinfo|could not resolve)`,
      'cannotConnect',
      { failure: 'unresolved' },
    ],
  ],
  // ZooKeeper, ClientCnxn, its sockets, KeeperException, WatchedEvent, the host providers and ZooKeeperSaslClient of
  // 3.4.14 to 3.10.0. Release 3.6 has the misprint "sever". The two last rows are those of Hadoop's JvmPauseMonitor and
  // HBase's Sleeper.
  java: [
    [r`Initiating client connection, connectString=(?<hosts>\S*) sessionTimeout=(?<asked>\d+)`, 'asks'],
    [
      r`Opening socket connection to server ${SERVER} Will not attempt to authenticate`,
      'connects',
      { failure: 'noSasl' },
    ],
    [r`Opening socket connection to server ${SERVER}`, 'connects'],
    [r`Socket connection established(?:, initiating| to )`, 'connects'],
    [
      r`Session establishment complete on server(?: ${SERVER}, session ?id = ${ID}(?:, negotiated timeout = (?<granted>\d+))?)?`,
      'established',
    ],
    [
      r`(?:SessionTimeoutException: Client session timed out, )?have not heard from server in (?<ms>\d+) ?ms(?: for session ?id ${ID})?`,
      'failed',
      { failure: 'silent' },
    ],
    [r`An exception was thrown while closing send thread for session ${ID}`, 'closed'],
    [r`Unable to reconnect to ZooKeeper service(?:, session ${ID})?`, 'expired'],
    [r`Unable to read additional data from server(?: sessionid ${ID})?`, 'failed', { failure: 'closed' }],
    [r`channel for sessionid ${ID} is lost`, 'failed', { failure: 'closed' }],
    [r`Session ${ID} for ser?ver ${SERVER}`, 'failed'],
    [r`Socket error occurred: ${SERVER}`, 'failed'],
    [r`Packet [Ll]en ?(?=-?\d+ (?:is )?out of range)`, 'failed'],
    [r`Unable to resolve address: ${SERVER}`, 'cannotConnect', { failure: 'unresolved' }],
    [r`StaticHostProvider\.(?:<init>|init|resolve\w*)\(`, 'cannotConnect', { failure: 'unresolved' }],
    [r`HostConnectionManager\.resolve\(`, 'cannotConnect', { failure: 'unresolved' }],
    [
      r`Failed to initialize DnsSrvHostProvider|No SRV records found for DNS name`,
      'cannotConnect',
      { failure: 'noSrvRecords' },
    ],
    [r`Couldn't instantiate [\w.]{0,200}ClientCnxnSocketNetty`, 'cannotConnect', { failure: 'noNetty' }],
    [r`Unable to canonicalize address (?=${SERVER} because)`, 'cannotConnect'],
    [r`Client will not use DIGEST-MD5`, 'cannotConnect', { failure: 'digestInFipsMode' }],
    [
      r`SASL authentication (?:with Zookeeper Quorum member failed|failed using login context)`,
      'failed',
      { failure: 'authFailed' },
    ],
    [r`ZooKeeperSaslClient(?:\$\d\.run|\.createSaslToken)\(`, 'failed', { failure: 'authFailed' }],
    [r`ClientCnxnSocketNetty.{0,60}(?:Exception caught|Unexpected throwable|future isn't success)`, 'failed'],
    [
      r`(?:Exception caught|Unexpected throwable|future isn't success)(?=.{0,60}ClientCnxnSocketNetty)`,
      'failed',
    ],
    [r`Session: ${ID} closed`, 'closed'],
    [r`WatchedEvent state:Expired type:None`, 'expired', ECHO],
    [r`WatchedEvent state:Disconnected type:None`, 'lost', ECHO],
    [r`WatchedEvent state:SyncConnected type:None`, 'established'],
    [r`WatchedEvent state:AuthFailed type:None`, 'note', { failure: 'authEvent' }],
    [r`SASL configuration failed`, 'note', { failure: 'noJaas' }],
    [r`Will not attempt to authenticate using SASL`, 'note', { failure: 'noSasl' }],
    [r`Connected to an old server; r-o mode will be unavailable`, 'note', { failure: 'oldServer' }],
    [r`(?:HostConnectionManager|DnsSrvHostProvider) initialized with|Server list updated: oldSize`, 'note'],
    [r`Connection has already been closed and reconnection is not allowed`, 'note'],
    [r`Client environment:zookeeper\.version=(?<release>\d\.\d\d?\.\d\d?)`, 'note'],
    [
      r`Client environment:|EventThread shut down|Got ping response for|Delaying connection after exhaustively`,
      'note',
    ],
    [r`Detected pause in JVM or host machine.{0,40} approximately (?<ms>\d+)ms`, 'stalled'],
    [r`We slept (?<ms>\d+)ms instead of (?<late>\d+)ms`, 'stalled'],
  ],
  // ConnectionState, ConnectionStateManager and CuratorFrameworkImpl of 2.12 and 5. Before 3.0, LOST only means that
  // the retries are used up.
  curator: [
    [r`State change: (?:RE)?CONNECTED`, 'established', { isVague: true }],
    [r`State change: SUSPENDED`, 'lost', { isVague: true }],
    [r`State change: LOST`, 'lost', { isVague: true, isEcho: true }],
    [r`Session expired event received`, 'expired', ECHO],
    [
      r`Session timeout has elapsed while SUSPENDED(?:.{0,60}Elapsed ms: (?<ms>\d+))?(?:.{0,120}Adjusted session timeout ms: (?<granted>\d+))?`,
      'givenUp',
    ],
    [
      r`Connection attempt unsuccessful after (?<ms>\d+) \(greater than max timeout(?: of (?<limit>\d+))?`,
      'givenUp',
    ],
    [
      r`Connection timed out for connection string \((?<hosts>[^)]*)\)(?: and timeout \((?<limit>\d+))?`,
      'cannotConnect',
      { failure: 'startTimeout' },
    ],
    [r`Invalid config event received`, 'note', { failure: 'noClientAddress' }],
    [r`There are no ConnectionStateListeners registered`, 'note'],
    [r`Background (?:operation )?retry gave up`, 'cannotConnect', ECHO],
    [r`ConnectionState\b.{0,30}Authentication failed`, 'note', { failure: 'authEvent' }],
  ],
  // kafka.zookeeper.ZooKeeperClient.
  kafka: [
    [r`Initializing a new session to (?<hosts>\S+?)\.?(?:\s|$)`, 'asks'],
    [
      r`Timed out waiting for connection while in state: CONNECTING`,
      'cannotConnect',
      { failure: 'startTimeout' },
    ],
    [r`node already exists and owner '`, 'note', { failure: 'nodeExists' }],
    [r`ZooKeeperClient.{0,60}Session expired`, 'expired', ECHO],
    [r`ZooKeeperClient.{0,60}Auth failed`, 'note', { failure: 'authEvent' }],
  ],
  // org.I0Itec.zkclient.ZkClient, which Kafka used up to 1.0, and Helix and Dubbo still have.
  zkClient: [
    [r`zookeeper state changed \(SyncConnected\)`, 'established'],
    [r`zookeeper state changed \(Disconnected\)`, 'lost'],
    [r`zookeeper state changed \(Expired\)`, 'expired', ECHO],
    [r`zookeeper state changed \(AuthFailed\)`, 'note', { failure: 'authEvent' }],
    [
      r`Unable to connect to zookeeper server (?:within timeout|'(?<hosts>[^']*)' with timeout)(?:(?::| of) (?<limit>\d+))?`,
      'cannotConnect',
      { failure: 'startTimeout' },
    ],
  ],
  // kazoo/protocol/connection.py, client.py and exceptions.py.
  kazoo: [
    [r`Connecting to (?<server>[^\s,]{1,300}:\d+)(?:, use_ssl|$)`, 'connects', { isVague: true }],
    [r`Zookeeper connection established, state`, 'established'],
    [r`negotiated session timeout: (?<granted>\d+)`, 'established'],
    [r`Connection dropped: (?=socket |outstanding )`, 'failed'],
    [r`\bConnectionDropped: (?=\(?'?socket )`, 'failed'],
    [r`Connection time-out: (?=socket )|Failed connecting to Zookeeper within`, 'cannotConnect'],
    [r`Cannot resolve (?<server>[^\s,]{1,300}): (?=\[Errno)`, 'cannotConnect', { failure: 'unresolved' }],
    [r`Session has expired`, 'expired', { isVague: true }],
    [r`Zookeeper session (?:lost|closed), state: EXPIRED_SESSION`, 'expired', ECHO],
    [r`Zookeeper session (?:lost|closed), state: CLOSED`, 'closed'],
    [r`Zookeeper connection lost`, 'lost'],
    [r`KazooTimeoutError: Connection time-out`, 'cannotConnect', { failure: 'startTimeout' }],
    [r`kazoo\.handlers\.threading\.KazooTimeoutError$`, 'note', { failure: 'slowAnswer' }],
    [r`AUTH_FAILED closing`, 'failed', { failure: 'authFailed' }],
  ],
  // conn.go and constants.go of go-zookeeper/zk, and of samuel/go-zookeeper, whose messages begin with a capital.
  go: [
    // People often replace a part of the id.
    [r`[Aa]uthenticated: id=(?:(?<id>-?\d{1,19})|[^,]{1,40}), timeout=(?<granted>\d+)`, 'established'],
    [r`[Aa]uthentication failed: zk: session has been expired`, 'expired'],
    [r`[Aa]uthentication failed: (?=EOF|read tcp|write tcp)`, 'cannotConnect', { isVague: true }],
    [r`[Rr]ecv loop terminated: `, 'failed'],
    [r`[Ff]ailed to connect to (?<server>[^\s,]{1,300}): (?=dial tcp)`, 'cannotConnect', { isVague: true }],
    [r`[Cc]onnected to (?<server>[^\s,]{1,300}:\d+)"?$`, 'connects', { isVague: true }],
  ],
  // Applications and further libraries, such as Pulsar, Solr, Flink, Dubbo, Hadoop, HBase, Mesos and ClickHouse. These
  // rows ignore case. They match only fixed words, so that an anonymized copy can keep what they match.
  other: [
    [r`Forcing ZooKeeper session \(sessionId=0\)`, 'cannotConnect', { failure: 'startTimeout' }],
    // ClickHouse ends its session whenever it loses its connection.
    [r`Forcing ZooKeeper session|${ZK} session reconnection timeout`, 'givenUp', ECHO],
    [r`Coordination::Exception: Session expired|DB::Exception: ZooKeeper session has`, 'givenUp', ECHO],
    [r`\b${ZK} (?:session|connection)${IS} expired|session (?:with|to) ${ZK}${IS} expired`, 'expired', ECHO],
    [r`\bsession${IS} expired|${STATE}Expired`, 'expired', VAGUE_ECHO],
    [r`\b${ZK}(?: connection)?${IS} (?:disconnected|suspended)|\b${ZK} connection${IS} lost`, 'lost', ECHO],
    [r`(?:disconnected|lost (?:the |its )?connection) (?:from|to|with) ${ZK}`, 'lost', ECHO],
    [
      r`connection (?:to|with) ${ZK}${IS} (?:lost|suspended)|Session disconnected\. Entering neutral`,
      'lost',
      ECHO,
    ],
    [r`${STATE}(?:Disconnected|SUSPENDED|LOST)`, 'lost', VAGUE_ECHO],
    [
      r`\b${ZK} not connected|time(?:d )?out (?:waiting (?:to connect|for connection)|connecting) to ${ZK}|not connect to ${ZK}(?=.{0,300} within \d)`,
      'cannotConnect',
      { failure: 'startTimeout' },
    ],
    [
      r`(?:not|can't|unable to|failed to|failed while) connect(?:ing)? (?:to|with) ${ZK}`,
      'cannotConnect',
      ECHO,
    ],
    [r`ZooKeeper [a-z]{3,12} failed after \d+ (?:attempts|retries)`, 'cannotConnect', ECHO],
    [
      r`\b(?=[zrctl])(?<!\b(?:not|until|never|if|when|be|no longer|yet|whether) (?:\w+ ){0,3})(?:${ZK}${IS} (?:re)?connected\b(?![:=?])|(?:re)?connected (?:to|with) ${ZK}|connection (?:to|with) ${ZK}${IS} (?:reconnected|re-?established))`,
      'established',
    ],
    [r`${STATE}(?:SyncConnected|RECONNECTED)`, 'established', { isVague: true }],
  ],
};

/** What each library puts before the name of an error. These rows come last, because the others tell more. */
const BEFORE_CODE: readonly (readonly [Library, string, Row[2]?])[] = [
  // Servers quote the message of a KeeperException after these words.
  ['java', r`KeeperErrorCode = (?<!(?:Error:|type: \d+ error: )KeeperErrorCode = )`],
  ['java', r`KeeperException[$+](?!\w+: KeeperErrorCode)`],
  // zkCli has words of its own (CliWrapperException), which a path follows.
  [
    'java',
    r`^(?=(?:Node|Ephemerals|Acl is|Insufficient perm|Authentication is|Arguments are|version No)[a-z ]{3,25}: /)`,
  ],
  ['kazoo', r`kazoo\.exceptions\.`],
  ['go', r`\bzk: `],
  ['c', r`zookeeper_\w+ returned error: -(?!7 )\d+ (?:- )?`],
  ['other', r`(?:Coordination::Exception: |Zookeeper::Exceptions::|zkclient\.exception\.Zk)`],
  ['other', r`Exception: (?=[A-Z_]+\[-\d+\])`],
  ['other', r`\bcode ?[:=] ?(?=\w+ ?(?:[^\w ]|$))`, { isVague: true }],
];

const messageOf = (library: Library, [pattern, event, more]: Row): ClientMessage => ({
  library,
  pattern: new RegExp(pattern, library === 'other' ? 'i' : ''),
  event,
  ...more,
});
const rowsOf = (library: Library): ClientMessage[] => TABLE[library].map((row) => messageOf(library, row));
export const CLIENT_MESSAGES: readonly ClientMessage[] = [
  ...(Object.keys(TABLE) as Library[]).filter((library) => library !== 'other').flatMap(rowsOf),
  ...BEFORE_CODE.filter(([library]) => library !== 'other').map(codeRow),
  ...rowsOf('other'),
  ...BEFORE_CODE.filter(([library]) => library === 'other').map(codeRow),
];

function codeRow([library, before, more = {}]: (typeof BEFORE_CODE)[number]): ClientMessage {
  return messageOf(library, [before + CODE, 'note', more]);
}

const anyOf = (flags: string): RegExp =>
  new RegExp(
    CLIENT_MESSAGES.filter(({ pattern }) => pattern.flags === flags)
      .map(({ pattern }) => pattern.source.replaceAll(/\(\?<\w+>/g, '(?:'))
      .join('|'),
    flags,
  );
/** PERF: nearly all lines are no client's, and cost only the first two of these tests. */
const OF_LIBRARY = anyOf('');
const KEY_WORD = /keeper|zk|expired|state|neutral|code ?[:=]|Exception: /i;
const OF_APPLICATION = anyOf('i');

type Sense = Pick<ClientMessage, 'event' | 'failure' | 'isEcho'>;

/** Returns undefined if the name is not that of an error of ZooKeeper. */
function senseOfCode(name: string): Sense | undefined {
  const code = name.toLowerCase().replaceAll(/[^a-z]/g, '');
  if (/^session(?:hasbeen)?expired/.test(code)) return { event: 'expired', ...ECHO };
  if (/^conne(?:$|ction(?:loss|closed))|^couldnotconnect/.test(code))
    return { event: 'cannotConnect', ...ECHO };
  const failure = FAILURE_IDS.find((id) => FAILURES[id].code?.test(code));
  if (failure === undefined) return undefined;
  return FAILURES[failure].severity === 'fatal'
    ? { event: 'failed', failure, ...ECHO }
    : { event: 'note', failure };
}

/** What a line of a client says. */
export interface Said extends Pick<ClientMessage, 'library' | 'event' | 'isVague' | 'isEcho'> {
  readonly failure?: FailureId | undefined;
  /** The line from the first word of the message on. */
  readonly words: string;
  /** Of the words of an application, only those that a row has matched. */
  readonly fixedWords?: string | undefined;
  readonly id?: string | undefined;
  readonly server?: string | undefined;
  readonly hosts?: string | undefined;
  readonly askedMs?: number | undefined;
  readonly grantedMs?: number | undefined;
  /** The length of a silence, a stall, or a wait for a connection. */
  readonly ms?: number | undefined;
  /** By how much a C client has missed its timeout, or for how long HBase wanted to sleep. */
  readonly lateMs?: number | undefined;
  /** The longest time for which a wrapper waits for a connection. */
  readonly limitMs?: number | undefined;
  readonly release?: string | undefined;
}

/** Longer numbers are no times: the protocol has 32 bits for a timeout, and no process stands still for 30 years. */
const numberOf = (digits: string | undefined): number | undefined =>
  digits === undefined || digits.length > 12 ? undefined : Number(digits);

const timeoutOf = (digits: string | undefined): number | undefined =>
  Number(digits) > 0 ? numberOf(digits) : undefined;

/** Only so many characters of a line are read, so that no line costs much. */
export const MAX_TEXT = 2000;
const MAX_CLAUSE = 80;
/** Where a line has the server or the connect string, if its message lacks them. */
const SERVER_NEARBY = /(?<=Socket |SendThread\()\[?([\w.:-]{1,300}:\d+)/;
const HOSTS_NEARBY =
  /(?:quorum=|(?:keeper|instance| to) )([\w.-]{1,200}:\d{2,5}(?:,[\w.-]{1,200}:\d{2,5}){0,9})/i;

/** The words of an application begin after its layout, which mostly ends with a dash, a colon or a bracket. */
function startOfClause(text: string, index: number): number {
  const before = text.slice(Math.max(0, index - MAX_CLAUSE), index);
  return index - (/(?<=^|[-:\])] |")[A-Za-z][\w ,.']*$/.exec(before)?.[0].length ?? 0);
}

/** Any error may stand around an echo, so only those count that plainly tell why an attempt has failed. */
function reasonIn(words: string, isEcho = false): FailureId | undefined {
  const id = failureIn(words);
  return !isEcho || id === 'refused' || id === 'unresolved' ? id : undefined;
}

export function saidIn(line: string): Said | undefined {
  const text = line.slice(0, MAX_TEXT);
  if (!OF_LIBRARY.test(text) && !(KEY_WORD.test(text) && OF_APPLICATION.test(text))) return undefined;
  for (const message of CLIENT_MESSAGES) {
    const found = message.pattern.exec(text);
    if (found === null) continue;
    const { id, server: named, hosts, asked, granted, ms, late, limit, release, code } = found.groups ?? {};
    const sense = code === undefined ? message : senseOfCode(code);
    if (sense === undefined) continue;
    const { library, isVague } = message;
    const { event, failure, isEcho } = sense;
    const words = text.slice(library === 'other' ? startOfClause(text, found.index) : found.index);
    const isFailure = event === 'failed' || event === 'cannotConnect';
    const server =
      (named === 'null' ? undefined : named) ?? (isFailure ? SERVER_NEARBY.exec(text)?.[1] : undefined);
    return {
      library,
      event,
      isVague,
      isEcho,
      failure: failure ?? (isFailure ? reasonIn(words, isEcho) : undefined),
      words,
      fixedWords: library === 'other' ? found[0] : undefined,
      // The Go client writes the id as a signed decimal number.
      id: id && `0x${BigInt.asUintN(64, BigInt(id)).toString(16)}`,
      // Java writes `name/address:port`, and kazoo `name(address):port`.
      server: server?.replace(/^\/|\/.*(?=:\d)|\(.*\)|[.:\]]+$/g, ''),
      hosts:
        hosts ??
        (event === 'cannotConnect' && (isEcho || library === 'other')
          ? HOSTS_NEARBY.exec(text)?.[1]
          : undefined),
      askedMs: timeoutOf(asked),
      grantedMs: timeoutOf(granted),
      ms: numberOf(ms),
      lateMs: numberOf(late),
      limitMs: timeoutOf(limit),
      release,
    };
  }
  return undefined;
}
