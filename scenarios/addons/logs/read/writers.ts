/** Finds which program and which server wrote an entry. */
import { type Sid, sid as sidFrom } from '../../../../protocol/ids.ts';
import { groupBy } from '../../../../sim/kernel/groups.ts';
import { type Meaning, USUAL_SIZE } from '../facts.ts';
import type { Head } from './layout.ts';
import type { Origin, PendingFact, Stream } from './stream.ts';

/** The number 0 in the name of a processor is no id, because a standalone server has it whatever its id is. */
const SID_IN_THREAD = /myid=(\d{1,15})\]|(?:SyncThread:|Processor:|LearnerSender:|\(sid:)([1-9]\d{0,14})/;

/** Joins the beginnings of messages into a pattern whose only group is the id that follows them. */
const idAfter = (...starts: readonly RegExp[]): RegExp =>
  new RegExp(`^(?:${starts.map(({ source }) => source).join('|')})(\\d{1,15})`);

/** The messages in which a server gives its own id. Many also have a peer's id, which must not count. */
const SID_IN_TEXT = idAfter(
  /Starting quorum peer, myid=/,
  /PrepRequestProcessor \(sid:(?!0)/,
  /fsync-ing the write ahead log in SyncThread:(?!0)/,
  /(?:New election|Receive new notification message|Sending new notification)\. My id = */,
  /I am an? (?:participant|observer): /,
  /About to leave FLE instance.{0,80}my id=/,
  /Sending Notification: .{0,120}\(recipient\), (?=\d+ \(myid\))/,
  /(?:Connection broken|Send worker leaving|Exception when using channel).{0,50}my id = /,
  /(?:Have (?:smaller|larger) server|startConnection|Listener thread|(?:Interrupting )?(?:Send|Recv)Worker).{0,70}myId: ?/,
  /Have smaller server.{0,50}\(\d{1,15}, /,
  /(?:Severe unrecoverable error, from thread :|Exception occurred from thread) (?:QuorumPeer\[myid=|(?:SyncThread|\w+Processor):(?!0))/,
  /(?=\d{1,15} (?:is accepting connections|setQuorumVerifier called|Received version:))/,
);

/** The exceptions with which a server refuses to start. Its log often has no other line with an id. */
const SID_IN_EXCEPTION = idAfter(
  /(?:Caused by: )?(?:[\w.$]{1,120}: )?(?:My id (?=\d+ not in the peer list)|No QuorumServer correspoding to myid |No QuorumServer corresponding to myid |(?:secure )?client address for this server \(id = )/,
);

/** Anonymized copies must keep the words of these patterns, or they'd lose the id. */
export const SID_PATTERNS: readonly RegExp[] = [SID_IN_TEXT, SID_IN_EXCEPTION];

function idInException(lines: readonly string[]): string | undefined {
  for (const line of lines) {
    const found = line.startsWith('at ') ? null : SID_IN_EXCEPTION.exec(line);
    if (found) return found[1];
  }
  return undefined;
}

/**
 * The id in the thread's name goes before `myid`. Where several servers share a process, a thread may inherit the
 * `myid` of another server. `more` has the lines below the message, such as its exception.
 */
export function sidOf({ thread = '', myid = '', text }: Head, more: readonly string[] = []): Sid | undefined {
  const inThread = SID_IN_THREAD.exec(thread);
  const digits =
    inThread?.[1] ??
    inThread?.[2] ??
    (/^\d{1,15}$/.test(myid)
      ? myid
      : ((SID_IN_TEXT.exec(text) ?? SID_IN_EXCEPTION.exec(text))?.[1] ?? idInException(more)));
  return digits === undefined ? undefined : sidFrom(Number(digits));
}

const OF_SERVER =
  /zookeeper\.server\.|\bz\.s(?:erver)?\.|Quorum(?:Peer|Cnx)|FastLeaderElection|LearnerHandler|ZooKeeperServer|ServerC[nx]{2}|FileTxn|SyncThread:|PrepRequestProcessor|SessionTracker/;
/**
 * Lines from the packages of other programs are ignored. Hadoop, for example, has a JvmPauseMonitor with the same
 * words.
 */
const OF_OTHERS =
  /^(?:(?:org\.apache\.(?!z)|o\.a\.(?!z)|org\.(?!a)|com\.|io\.|net\.|kafka\.)(?!.*zookeeper\.))/;
/**
 * A message with one of these meanings shows a ZooKeeper server. Words such as `Starting server` could be any
 * program's.
 */
const ONLY_IN_SERVERS = new Set<Meaning['type']>([
  'role',
  'vote',
  'election',
  'noVotes',
  'noChannel',
  'peerLost',
  'leaderLost',
  'learnerLost',
  'established',
  'noData',
  'slowFsync',
  'expired',
  'release',
  'firstTxn',
  'sync',
  'threadDied',
]);

export const isOfOtherProgram = ({ logger = '' }: Head): boolean => OF_OTHERS.test(logger);

/** What zkServer.sh and the scripts of the images of Bitnami and Confluent print before the server starts. */
const OF_SCRIPT =
  /ZooKeeper JMX enabled by default|^zookeeper \d\d:\d\d:\d\d\.\d\d |===> Launching zookeeper/;
export const isOfScript = (line: string): boolean => OF_SCRIPT.test(line);

export const isOfClient = ({ logger = '', thread = '' }: Head): boolean =>
  logger.includes('ClientCnxn') || thread.includes('-SendThread');

export const isOfServer = (head: Head, meaning: Meaning | undefined): boolean =>
  sidOf(head) !== undefined ||
  OF_SERVER.test(`${head.logger ?? ''} ${head.thread ?? ''}`) ||
  (meaning !== undefined &&
    (ONLY_IN_SERVERS.has(meaning.type) || head.myid !== undefined || head.text.includes('ZooKeeper')));

/** The path without what rotation and compression add: `zk1.log.2.gz`, `zk1-2024-01-31.0.log`, Kubernetes' `0.log`. */
const unrotated = (path: string): string =>
  path
    .replaceAll('\\', '/')
    .replace(/\.(?:log|out|txt|json|gz|bz2|xz|zst)(?![a-z])[^/]*$/, '')
    .replace(/[._-]?20\d\d-?\d\d-?\d\d[\d._T-]*$/, '')
    .replace(/_[\da-f-]{36}\/[^/]+\/\d+$/, '');

/** Streams with the same name form a family, which belongs to one server unless its entries say otherwise. */
export const nameOf = ({ path, name }: Pick<Origin, 'path' | 'name'>): string =>
  name === '' ? unrotated(path) : `${unrotated(path)}/${unrotated(name)}`;

/** `zk2`, `zookeeper-2`, `zoo2_1` and `zk2/logs/zookeeper` have the number 2. */
export function numberInName(name: string, mayBeBare = true): number | undefined {
  const parts = name.split('/').slice(-3).reverse();
  const afterWord = /(?:zk|zoo|keeper|server|node|host)[._-]?(\d{1,3})(?![\da-z]|[.-]\d+[.-]\d)/i;
  // A bare number counts only in the name of the file, because one in a folder's name could be that of a ticket.
  const found = parts
    .map(
      (part, index) =>
        afterWord.exec(part) ??
        (index === 0 && mayBeBare ? /^\D*(\d{1,3})(?![\da-z])\D*$/i.exec(part) : null),
    )
    .find((match) => match !== null);
  return found === undefined ? undefined : Number(found[1]);
}

const namedIn = (stream: Stream): Sid[] => [...stream.activity.keys()].filter((sid) => sid !== undefined);

export const sidsOf = (stream: Stream): Sid[] => (stream.sid === undefined ? namedIn(stream) : [stream.sid]);

/** Several servers have one name in an export, and some of their lines have no id. */
export const isAmbiguous = (stream: Stream): boolean =>
  stream.origin.isCollected && namedIn(stream).length > 1 && stream.activity.has(undefined);

const OF_LEADER = new Set<Meaning['type']>([
  'learner',
  'learnerLost',
  'learnerClosed',
  'ackTimeout',
  'gaveUp',
  'established',
  'expired',
]);

/**
 * Assigns the facts of a stream in which several servers are mixed. A fact without an id belongs to the only server
 * that has used its thread, or else to the leader if only leaders log it, or else to nobody.
 */
function assignMixed(facts: readonly PendingFact[]): void {
  const byThread = new Map<string | undefined, Sid | undefined>();
  for (const { thread, sid } of facts)
    if (sid !== undefined && thread !== undefined && thread !== 'main' && !thread.includes('Worker'))
      byThread.set(thread, byThread.has(thread) && byThread.get(thread) !== sid ? undefined : sid);
  let leader: Sid | undefined;
  for (const fact of facts) {
    const { meaning, thread } = fact;
    fact.sid ??= byThread.get(thread);
    if (meaning.type === 'role' && meaning.role === 'LEADING') leader = fact.sid;
    if (OF_LEADER.has(meaning.type) || thread?.startsWith('LearnerCnxAcceptor')) fact.sid ??= leader;
    // The thread of a LearnerHandler stays with its leader, because it may outlive the election of the next leader.
    if (meaning.type === 'learner' && thread !== undefined) byThread.set(thread, fact.sid);
  }
  assignStarts(facts);
}

/**
 * The first line of a start belongs to the next server that starts in its thread, because `myid` is read only later.
 */
function assignStarts(facts: readonly PendingFact[]): void {
  let next: PendingFact | undefined;
  for (const fact of facts.toReversed()) {
    if (fact.meaning.type !== 'started') continue;
    if (fact.sid !== undefined) next = fact;
    else if (next !== undefined && next.thread === fact.thread) [fact.sid, next] = [next.sid, undefined];
  }
}

/**
 * Assigns the facts of a stream in which the logs of several servers follow each other. A line between two lines of one
 * server belongs to that server too.
 */
function assignInBlocks(facts: readonly PendingFact[]): void {
  let last: Sid | undefined;
  let between: PendingFact[] = [];
  for (const fact of facts) {
    if (fact.sid === undefined) between.push(fact);
    else {
      if (last === undefined || last === fact.sid) for (const other of between) other.sid = fact.sid;
      [last, between] = [fact.sid, []];
    }
  }
  for (const other of between) other.sid = last;
}

/** The servers that the streams name as peers. None of them wrote these streams, because no server is its own peer. */
const peersOf = (streams: readonly Stream[]): Sid[] =>
  streams.flatMap(({ facts }) => facts.flatMap(({ meaning }) => ('peer' in meaning ? [meaning.peer] : [])));

/**
 * Gives each stream and each fact its server: by the ids in the lines, or else by the name of the file, or else as the
 * first member that has no log yet. Returns the streams whose server is a guess, or unknown.
 */
export function assignServers(streams: readonly Stream[]): Stream[] {
  for (const stream of streams) {
    const named = namedIn(stream);
    if (named.length === 1) stream.sid = named[0];
    if (named.length > 1 && stream.switches === named.length && !stream.origin.isCollected)
      assignInBlocks(stream.facts);
    if (named.length > 1) assignMixed(stream.facts);
  }
  const families = groupBy(streams, ({ origin }) => nameOf(origin));
  assignByNames(families);
  const guessed = [...families.values()].filter((family) => family.flatMap(sidsOf).length === 0);
  const named = streams.filter((stream) => sidsOf(stream).length > 0);
  const members = new Set(
    named
      .flatMap(({ facts }) => facts.flatMap(({ meaning }) => (meaning.type === 'vote' ? [meaning.from] : [])))
      .concat(peersOf(named)),
  );
  const logged = new Set(named.flatMap(sidsOf));
  for (const family of guessed) {
    const taken = new Set([...logged, ...peersOf(family)]);
    // If the other logs show a whole ensemble, no further server is made up.
    const further =
      members.size >= USUAL_SIZE
        ? []
        : Array.from({ length: taken.size + 1 }, (_, index) => sidFrom(index + 1));
    const sid = [...members, ...further].find((candidate) => !taken.has(candidate));
    if (sid !== undefined) logged.add(sid);
    for (const stream of family) stream.sid = sid;
  }
  for (const { sid, facts } of streams) for (const fact of facts) fact.sid ??= sid;
  return guessed.flat();
}

/** The number of a container tells nothing if other hosts have the same one, as `zookeeper-1` of Compose. */
function withoutSharedContainer(name: string, names: readonly string[]): string {
  const container = name.slice(0, name.lastIndexOf('@') + 1);
  const isShared = names.some((other) => other !== name && other.startsWith(container));
  return isShared ? name.slice(container.length) : name;
}

/**
 * Takes the id from the number in a name, if that number differs from the id by the same amount wherever both are
 * known.
 */
function assignByNames(families: ReadonlyMap<string, readonly Stream[]>): void {
  const names = [...families.keys()].filter((name) => name.includes('@'));
  const all = [...families].map(([name, streams]) => ({
    streams,
    // The number of a single file may be that of a ticket or an example, unless a word such as `zk` comes before it.
    number: numberInName(withoutSharedContainer(name, names), families.size > 1),
    sids: [...new Set(streams.flatMap(sidsOf))],
  }));
  const differences = new Set(
    all.flatMap(({ number, sids }) =>
      number === undefined || sids.length > 1 ? [] : sids.map((sid) => sid - number),
    ),
  );
  // Without a known id, names that count from 0 get 1 added, as the usual charts do for the pods of Kubernetes.
  const [difference = all.some(({ number }) => number === 0) ? 1 : 0] = differences;
  for (const { streams, number, sids } of all) {
    const byName = sidFrom(number === undefined || differences.size > 1 ? -1 : number + difference);
    const sid = sids[0] ?? (byName < 0 || peersOf(streams).includes(byName) ? undefined : byName);
    if (sids.length <= 1) for (const stream of streams) stream.sid = sid;
  }
}
