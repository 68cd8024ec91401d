import { z } from 'zod';
import { sum } from '../../sim/kernel/numbers.ts';
import { CLIENT_NAME, DEFAULT_SESSION_MS, isReserved } from '../../sim/model/plan/new-client.ts';
import { defined } from '../../protocol/assert.ts';
import { CLIENT_LIBRARIES, LIBRARY_NAMES } from '../../protocol/client/libraries/libraries.ts';
import { clientAddress, type EnsembleConfig } from '../../protocol/config.ts';
import type { Sid } from '../../protocol/ids.ts';
import type { ClientPlan, LibraryPlan } from '../../sim/model/plan/client-plan.ts';
import { withDefault } from '../../sim/model/catalogues/parameters.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import type { NameOf } from '../../sim/model/plan/text/names.ts';
import { sizeText, timeText } from '../../sim/kernel/quantities.ts';
import { activity, activityWords, MAX, readActivity } from './activities.ts';
import { releaseOfClient } from '../../sim/model/plan/plan-release.ts';
import { belowChroot, checkConnectString, CONNECT_STRING, withoutChroot } from './connect-string.ts';
import { type Fields, keysOf, readFields, writeFields } from './fields.ts';
import { JAVA_KEYS, javaLines, readJava } from './java-client.ts';
import { block, item, type Lines, pair, pairs } from './lines.ts';
import { type ClientGroups, type Names, numbered } from './names.ts';
import { flag, serverRef } from './parameters.ts';
import type { Problem } from '../io/problem.ts';
import type { SourceLocation } from './source-location.ts';
import { release } from './release.ts';
import { size } from './yaml/quantities.ts';

/** The `clients:` of a scenario. What they do is in `activities.ts`. */

const XID = { error: 'a number from 1 to 4294967295' };
const BUFFER = { error: 'a size of at least 4KiB and below 2048MiB' };
/** A flag that turns `false` into undefined, because a plan leaves out the options that are off. */
const isOn = flag.transform((isOn) => isOn || undefined);

/** A client library: `kazoo`, or `{ java: 3.5.7 }`. Only the Java client and Curator, which uses it, take a release. */
export const library = z.union(
  [z.enum(LIBRARY_NAMES), z.strictObject({ java: release }), z.strictObject({ curator: release })],
  { error: `${LIBRARY_NAMES.join(', ')}, or a release such as { java: 3.5.7 }` },
);

interface Options extends Omit<ClientPlan, 'name' | 'servers' | 'activities' | 'code' | 'java'> {
  readonly count: number | undefined;
}
const OPTIONS: Fields<Options> = {
  address: {
    type: z.string({ error: 'an IP address' }),
    description: 'The IP address of its machine, for ACLs and `maxClientCnxns`. Clients may share one.',
  },
  sessionTimeoutMs: {
    key: 'session',
    type: 'time',
    default: DEFAULT_SESSION_MS,
    description: 'The session timeout that it asks for. Default: `10s`.',
  },
  newSessionTimeoutMs: {
    key: 'newSessionTimeout',
    type: 'time',
    description:
      'How long the client tries to get a new session, as in ZooKeeper 3.10.0. `0s` means 4/3 of `session`. Default: no limit.',
  },
  library: {
    type: library,
    description: "Its client library. Default: the scenario's, or `java`.",
    read: readLibrary,
    write: ({ name, release }) => (release === undefined ? name : { [name]: release }),
  },
  reads: withDefault(
    ['local', 'synced'],
    'local',
    '`synced`: the server catches up with the leader before each read. Default: `local`.',
  ),
  canBeReadOnly: {
    type: isOn,
    description: '`true`: it also connects to a read-only server. Default: `false`.',
  },
  autoWatchReset: {
    key: 'disableAutoWatchReset',
    type: flag.transform((isOff) => (isOff ? false : undefined)),
    description: '`true`: it does not set its watches again on a new connection. Default: `false`.',
    write: (isEnabled) => (isEnabled ? undefined : true),
  },
  juteMaxBuffer: {
    type: size.pipe(
      z
        .number()
        .min(4096, BUFFER)
        .max(2 ** 31 - 1, BUFFER),
    ),
    description: 'Its own `jute.maxbuffer`: the longest reply that it accepts. Default: that of the servers.',
    write: (bytes) => sizeText(bytes),
  },
  ...CONNECT_STRING,
  firstXid: {
    type: z
      .int()
      .min(1, XID)
      .max(2 ** 32 - 1, XID),
    description: "The xid of the client's first request. Xids wrap around after 2³¹ − 2. Default: `1`.",
  },
  afterExpiry: {
    type: z.enum(['reopen', 'stop']).transform((word) => (word === 'stop' ? word : undefined)),
    description:
      'What the client does when its session has expired: `reopen` opens a new session, and `stop` ends its work. Default: `reopen`.',
  },
  restartAfterExitMs: {
    type: 'time',
    description:
      'A supervisor restarts its code this long after an uncaught error, or an exit with a status other than 0. Default: never.',
  },
  count: {
    type: z.int().min(1, { error: 'one client or more' }).max(MAX, { error: 'at most 10000 clients' }),
    description: 'Makes several equal clients: `crowd: { count: 2 }` gives `crowd-1` and `crowd-2`.',
  },
  external: {
    type: isOn,
    description: '`true`: a real client of `zabsim serve` takes its place. Default: `false`.',
  },
  startMs: withDefault('time', 0, 'When the client connects. Default: `0s`.'),
};

export const client = z
  .strictObject({
    servers: z
      .union([z.array(serverRef).min(1), z.string().transform((one) => [one])], {
        error: 'a server, or a list of servers',
      })
      .optional()
      .describe('The servers in its connect string. Default: all.'),
    ...keysOf(OPTIONS),
    does: z
      .array(activity, { error: 'a list of operations' })
      .optional()
      .describe('A list of operations. Default: nothing.'),
    ...JAVA_KEYS,
  })
  .meta({ id: 'client' });

export const clientName = z.string().regex(CLIENT_NAME, { error: 'a name: letters, digits, `_` and `-`' });

type WrittenClient = z.output<typeof client> & { readonly session?: unknown; readonly count?: unknown };
type WrittenClients = Readonly<Record<string, WrittenClient>>;

interface WrittenScenario {
  readonly clients?: WrittenClients | undefined;
  readonly library?: z.output<typeof library> | undefined;
  readonly duration: number;
}

/** Reads the clients in the order of the file, because that order gives them their party numbers in the trace. */
export function readClients(
  { clients: written = {}, library, duration: durationMs }: WrittenScenario,
  config: EnsembleConfig,
  names: Names,
  clients: SourceLocation,
): ClientPlan[] {
  const groups = clientGroups(written);
  return Object.entries(written).flatMap(([name, own]) => {
    const client = own.java === undefined ? { library, ...own } : own;
    const location = clients.at(name);
    checkName(name, groups, names, location);
    const { count: _, ...options } = readFields(OPTIONS, client, names, location);
    const { sessionTimeoutMs, external, startMs } = options;
    if (client.session !== undefined) checkSession(sessionTimeoutMs, config, location.at('session'));
    if (external && client.does !== undefined)
      location
        .at('does')
        .keyProblem('the program behind an external client decides what it does', 'no `does` here');
    checkLibrary(options, location);
    checkConnectString(options, location);
    if (options.restartAfterExitMs === 0)
      location.at('restartAfterExit').problem('a restart takes time', 'a time above zero, such as 1s');
    checkTtls(client, config, location);
    if (startMs >= durationMs) location.at('start').problem(...afterTheEnd(startMs, durationMs));
    const limits = { startMs, durationMs, juteMaxBuffer: config.juteMaxBuffer };
    const plan = {
      ...options,
      ...readJava(own, location),
      servers: readServers(client.servers, names, location),
      activities: (client.does ?? [])
        .map((activity, index) => readActivity(activity, limits, location.at('does', index)))
        .map((one) => ({ ...one, operation: belowChroot(one.operation, options.chroot) })),
    };
    return (groups.get(name) ?? []).map((name) => ({ name, ...plan }));
  });
}

function readLibrary(written: z.output<typeof library>): LibraryPlan {
  if (typeof written === 'string') return { name: written };
  if ('java' in written) return { name: 'java', release: written.java };
  return { name: 'curator', release: written.curator };
}

const MAX_CLIENTS = 100_000;
/** All Java processes of a run share one JVM, with a heap of 2 GB. */
const MAX_JAVA_PROCESSES = 4000;

/** Says whether the counts of all clients together are within the limits. */
export function checkClientCount(written: WrittenClients, location: SourceLocation): boolean {
  const areWithin = (
    most: number,
    what: string,
    clients: readonly WrittenClient[],
    marks: Partial<Problem> = {},
  ): boolean => {
    const total = sum(clients, ({ count = 1 }) => Number(count));
    if (total > most) location.markedKeyProblem(`there are ${total} ${what}`, `at most ${most}`, marks);
    return total <= most;
  };
  const all = Object.values(written);
  const inJava = all.filter(({ java }) => java !== undefined);
  return (
    areWithin(MAX_CLIENTS, 'clients', all) &&
    areWithin(MAX_JAVA_PROCESSES, 'Java processes for one JVM', inJava, { exceedsJvm: true })
  );
}

/** The clients that each name of the file stands for: one, or `count` of them. */
export const clientGroups = (written: WrittenClients): ClientGroups =>
  new Map(
    Object.entries(written).map(([name, { count }]) => [
      name,
      count === undefined ? [name] : numbered(`${name}-`, Number(count)),
    ]),
  );

export const afterTheEnd = (ms: number, durationMs: number): [message: string, expected: string] => [
  `${timeText(ms)} is after the end of the fault phase`,
  `a time before ${timeText(durationMs)}, the duration`,
];

function checkName(name: string, groups: ClientGroups, names: Names, location: SourceLocation): void {
  if (isReserved(name)) {
    location.keyProblem(`a client can't be called \`${name}\``, 'a name that is not a role');
  } else if (names.sidOf(name) !== undefined) {
    location.keyProblem(`\`${name}\` is a server already`, 'another name');
  }
  // Finds a clash of names: the `count` of `a` gives the name `a-1`, and a single client is also called `a-1`.
  const twice = groups.get(name)?.find((client) => client !== name && groups.get(client)?.[0] === client);
  if (twice !== undefined)
    location.keyProblem(`one of them is \`${twice}\`, which is another client's name`, 'another name');
}

function readServers(written: WrittenClient['servers'], names: Names, client: SourceLocation): Sid[] {
  if (written === undefined) {
    const reachable = names.servers.filter((server) => server.clientPort > 0);
    if (reachable.length === 0)
      client.keyProblem('no server has a client port', '`clientPort=` in the zoo.cfg');
    return reachable.map((server) => server.sid);
  }
  const sids: Sid[] = [];
  for (const [index, word] of written.entries()) {
    const location = client.at('servers', index);
    const sid = names.readServer(word, location);
    if (sid === undefined) continue;
    const server = names.servers.find((candidate) => candidate.sid === sid);
    if (server?.clientPort === 0) {
      location.problem(`no client can reach ${clientAddress(server)}`, 'a server with a client port');
    } else if (sids.includes(sid)) {
      location.problem(`\`${word}\` is in the list already`, 'each server once');
    }
    sids.push(sid);
  }
  return sids;
}

/** Refuses options that the client's library lacks, and `afterExpiry: stop` if the library reopens its session. */
function checkLibrary(
  { library, afterExpiry, canBeReadOnly, juteMaxBuffer, newSessionTimeoutMs }: Omit<Options, 'count'>,
  client: SourceLocation,
): void {
  const name = library?.name ?? 'java';
  if (afterExpiry === 'stop' && CLIENT_LIBRARIES[name].reopens)
    client.at('afterExpiry').keyProblem(`${name} opens a new session by itself`, '`java` or `c`');
  if (canBeReadOnly === true && !CLIENT_LIBRARIES[name].canBeReadOnly)
    client.at('canBeReadOnly').keyProblem(`${name} never uses read-only servers`, 'another library');
  if (newSessionTimeoutMs !== undefined && name !== 'java')
    client.at('newSessionTimeout').keyProblem(`${name} has no timeout for a new session`, '`java`');
  if (juteMaxBuffer !== undefined && !CLIENT_LIBRARIES[name].limitsReplies)
    client.at('juteMaxBuffer').keyProblem(`${name} has no jute.maxbuffer`, '`java` or `curator`');
}

/** Servers refuse znodes with a TTL unless zookeeper.extendedTypesEnabled is set. */
function checkTtls(
  { does = [] }: WrittenClient,
  { extendedTypesEnabled }: EnsembleConfig,
  client: SourceLocation,
): void {
  if (extendedTypesEnabled) return;
  for (const [index, activity] of does.entries()) {
    if ('ttl' in activity && activity.ttl !== undefined)
      client
        .at('does', index, 'ttl')
        .warning(
          'the servers will refuse it (UNIMPLEMENTED)',
          '`extendedTypesEnabled: true` in the ensemble',
        );
  }
}

/** Whatever a client asks for, servers grant a timeout between minSessionTimeout and maxSessionTimeout. */
function checkSession(asked: number, config: EnsembleConfig, location: SourceLocation): void {
  const { minSessionTimeout: min, maxSessionTimeout: max } = config;
  if (asked <= 0 || !Number.isInteger(asked)) {
    location.problem('a session timeout has whole milliseconds', 'a time above zero, such as 10s');
  } else if (asked < min || asked > max) {
    const granted = timeText(asked < min ? min : max);
    const expected = `${timeText(min)} to ${timeText(max)} (2 to 20 ticks unless the config says otherwise)`;
    location.warning(`the servers will grant ${granted} instead of ${timeText(asked)}`, expected);
  }
}

// ---------------------------------------------------------------------------------------------- writing

/**
 * The client as a file has it. The paths of its activities include the chroot, so the key is left out. Only if the
 * chroot itself changes the run (ZABSIM-61), it stays, and the paths lose it.
 */
function asWritten(plan: RunPlan, client: ClientPlan): ClientPlan {
  const { chroot, activities } = client;
  if (chroot === undefined || activities.length === 0) return client;
  if (!releaseOfClient(plan, client).chrootBreaksRemoveAllWatches) return { ...client, chroot: undefined };
  return {
    ...client,
    activities: activities.map((one) => ({ ...one, operation: withoutChroot(one.operation, chroot) })),
  };
}

export const clientLines = (plan: RunPlan, nameOf: NameOf, isByHand = false): Lines => {
  const { ensemble, clients, durationMs } = plan;
  const reachable = ensemble.servers.filter(({ clientPort }) => clientPort > 0).map(({ sid }) => sid);
  return block(
    'clients',
    groupsOf(clients, isByHand).flatMap(({ client: planned, name, count }) => {
      const client = asWritten(plan, planned);
      const { servers, activities, java } = client;
      const lines = [
        ...pairs({
          count,
          servers: servers.join() === reachable.join() ? undefined : servers.map(nameOf),
          ...writeFields(OPTIONS, { ...client, count }, nameOf),
          ...(java && { external: undefined }),
        }),
        ...(java ? javaLines(java) : []),
        ...block(
          'does',
          activities.map((activity) => item(activityWords(activity, client, durationMs, nameOf, !isByHand))),
        ),
      ];
      return lines.length === 0 ? [pair(name, {})] : block(name, lines);
    }),
  );
};

interface Entry {
  readonly name: string;
  readonly client: ClientPlan;
  readonly count: number | undefined;
}

/**
 * Folds equal clients into one entry with a `count`. By default only external ones are folded, of which `zabsim serve`
 * adds up to 1,000, because tokens have the hash of the text with all others spelt out.
 */
function groupsOf(clients: readonly ClientPlan[], foldsAll: boolean): readonly Entry[] {
  const entries: Entry[] = [];
  for (let index = 0; index < clients.length; index += entries.at(-1)?.count ?? 1) {
    const client = defined(clients[index], 'a client');
    const name = client.name.replace(/-1$/, '');
    let count = 0;
    while (
      (foldsAll || client.external === true) &&
      isTwin(clients[index + count], client, `${name}-${count + 1}`)
    )
      count++;
    entries.push(count > 1 ? { name, client, count } : { name: client.name, client, count: undefined });
  }
  return entries;
}

const isTwin = (client: ClientPlan | undefined, of: ClientPlan, name: string): boolean =>
  client?.name === name && JSON.stringify({ ...client, name: '' }) === JSON.stringify({ ...of, name: '' });
