import { ASYNC_SENDING, pairsIn } from '../../protocol/other-lines.ts';
import { z } from 'zod';
import { CONSTANTS, type Constants, type EnsembleConfig, type ServerSpec } from '../../protocol/config.ts';
import { MAX_SERVERS, type Sid, sid as toSid } from '../../protocol/ids.ts';
import { defaultOf, SETTING_NAMES, withDefaults } from '../../protocol/settings.ts';
import type { ServerRelease } from '../../sim/model/plan/plan.ts';
import type { Flow } from '../../sim/model/plan/text/flow.ts';
import { fileKey } from '../../sim/kernel/quantities.ts';
import { settingText } from '../../sim/model/plan/text/settings.ts';
import { block, item, type Lines, pair, pairs } from './lines.ts';
import { isReserved } from '../../sim/model/plan/new-client.ts';
import { numbered } from './names.ts';
import { port } from './parameters.ts';
import type { SourceLocation } from './source-location.ts';
import { settingKeys, settingsIn } from './settings.ts';
import { release } from './release.ts';
import { type NamedFiles, readEnsembleFile } from './zoo-cfg-files.ts';
import type { Launch } from './zoo-cfg/zoo-cfg.ts';
import { releaseOf } from '../../protocol/release/release.ts';

/**
 * The ensemble: a real zoo.cfg with the myid file of each server, or a list of servers with ZooKeeper's own names of
 * settings. Times have a unit; limits are in ticks.
 */
const file = z.string({ error: 'the path of a file, relative to this one' }).min(1);

const serverName = z.string({ error: 'a host name' }).regex(/^(?![0-9]+$)[A-Za-z0-9[:][A-Za-z0-9._:\]-]*$/, {
  error: 'a host name or address: letters, digits, `.`, `_`, `:` and `-`',
});

const server = z.union(
  [
    serverName,
    z.strictObject({
      name: serverName.describe('The host name.'),
      id: z
        .int()
        .min(0)
        .max(254)
        .optional()
        .describe('The server id (sid), as in `myid`. Default: its position in the list.'),
      role: z
        .enum(['participant', 'observer'])
        .optional()
        .describe('`participant` or `observer`. Default: `participant`.'),
      joins: z
        .literal(true)
        .optional()
        .describe('`true`: the server is not a member until a client adds it with `reconfig`.'),
      wildcard: z
        .literal(true)
        .optional()
        .describe(
          "`true`: in its own `zoo.cfg`, the server's line has `0.0.0.0` as the host, which matters with ZOOKEEPER-2164. With `reconfigEnabled`, the run is not shown.",
        ),
      group: z
        .int()
        .min(0)
        .optional()
        .describe(
          'Its group, for hierarchical quorums. If one server has a `group` or a `weight`, every participant needs a `group`.',
        ),
      weight: z
        .int()
        .min(0)
        .optional()
        .describe('The weight of its vote, for hierarchical quorums. Default: `1`.'),
      quorumPort: port.describe(
        'The port on which it accepts followers and observers as the leader. Default: `2888`.',
      ),
      electionPort: port.describe('The port for leader election. Default: `3888`.'),
      release: release
        .optional()
        .describe('The release with which this server starts. Default: that of the scenario.'),
      clientPort: z
        .int()
        .min(0)
        .max(65_535)
        .optional()
        .describe('The port for clients. With 0, clients cannot connect. Default: `2181`.'),
      clientAddress: z
        .string()
        .regex(/:\d+$/, { error: 'a host and a port, such as 0.0.0.0:2181' })
        .optional()
        .describe('The client address in `/zookeeper/config`, such as `0.0.0.0:2181`.'),
      secureClientAddress: z
        .string()
        .regex(/:\d+$/, { error: 'a host and a port, such as 0.0.0.0:2281' })
        .optional()
        .describe('The TLS address in `/zookeeper/config`, since 3.10.0. Clients still use `clientPort`.'),
    }),
  ],
  { error: 'a host name, or {name: …, role: observer}' },
);

const constant = z.int({ error: 'a whole number' }).min(1, { error: 'at least 1' }).optional();
const constants = z
  .strictObject(
    Object.fromEntries(Object.entries(CONSTANTS).map(([name, text]) => [name, constant.describe(text)])),
  )
  .optional()
  .describe(
    'Internal sizes that no `zoo.cfg` can lower. With small ones, a short run reaches rare code paths.',
  );

const ownRelease = release.optional().describe('The same as `release` at the top level.');

const fromFile = z.strictObject({
  config: z
    .union([file, z.array(file).min(1)], { error: 'the path of a file, relative to this one' })
    .describe(
      'The path of a `zoo.cfg`, relative to the scenario file, or a list with one path for each server.',
    ),
  myid: z
    .record(z.string(), file, { error: 'a mapping from each host of the zoo.cfg to its myid file' })
    .optional()
    .describe(
      "With `config`: each server's `myid` file by its host or `host:quorumPort`, such as `{ zk1: zk1/myid }`, to compare with the `zoo.cfg`.",
    ),
  jvmFlags: z
    .string({ error: 'options of the JVM, such as -Djute.maxbuffer=4194304' })
    .optional()
    .describe('With `config`: options of the JVM, as in `JVMFLAGS`, such as `-Djute.maxbuffer=4194304`.'),
  release: ownRelease,
  ...settingKeys,
  constants,
});

const TOO_FEW = { error: 'at least one server' };
const TOO_MANY = { error: `at most ${MAX_SERVERS} servers, because their numbers go from 0 to 254` };

/** `servers: 3` stands for `[zk1, zk2, zk3]`. */
const numberedServers = (count: number): string[] => numbered('zk', count);

const inline = z.strictObject({
  servers: z
    .union(
      [
        z.array(server).min(1, TOO_FEW).max(MAX_SERVERS, TOO_MANY),
        z.int().min(1, TOO_FEW).max(MAX_SERVERS, TOO_MANY).transform(numberedServers),
      ],
      { error: 'a number of servers, or a list such as [zk1, zk2, zk3]' },
    )
    .describe(
      'A number (`3` is `[zk1, zk2, zk3]`), or a list with a host name or a mapping for each server.',
    ),
  observers: z
    .union([z.int().min(0).max(MAX_SERVERS, TOO_MANY), z.array(serverName).max(MAX_SERVERS, TOO_MANY)], {
      error: 'a number of further servers, or a list such as [zk4, zk5]',
    })
    .optional()
    .describe('With `servers`: a number of further servers without a vote, or a list of their names.'),
  release: ownRelease,
  ...settingKeys,
  constants,
});

export const ensemble = z
  .union([fromFile, inline], { error: '`config:` with a zoo.cfg, or `servers:` with a list of them' })
  .meta({ id: 'ensemble', description: 'The ZooKeeper servers and their settings.' });

export type FileEnsemble = z.output<typeof fromFile>;
type InlineEnsemble = z.output<typeof inline>;
type WrittenServer = z.output<typeof server>;

/** Reads the `ensemble:` of a scenario. Undefined after a problem that leaves no ensemble. */
export function readEnsemble(
  written: FileEnsemble | InlineEnsemble,
  location: SourceLocation,
  named: NamedFiles,
  { version, dataBytes }: Pick<Launch, 'version' | 'dataBytes'> = {},
): EnsembleConfig | undefined {
  const config =
    'config' in written
      ? readEnsembleFile(written, location, named, { version, dataBytes, ...launchOf(written) })
      : readInline(written, location);
  const opensGlobalSessions = version !== undefined && releaseOf(version).readOnlyServersMakeTxns;
  if (config?.readOnlyModeEnabled === true && !config.localSessionsEnabled && !opensGlobalSessions)
    location
      .at('readOnlyModeEnabled')
      .needlessKey(
        'read-only mode needs a further setting: without local sessions, a read-only server opens no session',
        '`localSessionsEnabled: true` in the ensemble; ephemeral znodes then need `localSessionsUpgradingEnabled: true`',
      );
  warnOfOtherLines(settingsIn(written).otherLines ?? '', location.at('otherLines'));
  const constants: Constants | undefined = written.constants;
  return config && { ...config, ...(constants && { constants }) };
}

/** Warns of those `otherLines` that only real servers obey. */
function warnOfOtherLines(lines: string, location: SourceLocation): void {
  const keys = [...pairsIn(lines).keys()];
  const ignored = keys.filter((key) => key !== ASYNC_SENDING);
  if (ignored.length === 0) return;
  const which =
    ignored.length === keys.length ? 'these lines have' : `except for ${ASYNC_SENDING}, these lines have`;
  location.onlyForRealServers(`${which} no effect in the simulation`);
}

/** Returns the JVM flags and the settings that the scenario itself gives its servers, on top of any zoo.cfg. */
export const launchOf = (written: FileEnsemble | InlineEnsemble): Launch => ({
  jvmFlags: 'config' in written ? written.jvmFlags : undefined,
  settings: settingsIn(written),
});

/** Adds `observers` to `servers`. An observer that `servers` lists too keeps its place; the others are appended. */
function withObservers({ servers, observers = 0 }: InlineEnsemble): readonly WrittenServer[] {
  const observer = (server: WrittenServer): WrittenServer => ({ ...optionsOf(server), role: 'observer' });
  if (typeof observers === 'number')
    return [
      ...servers,
      ...numberedServers(servers.length + observers)
        .slice(servers.length)
        .map(observer),
    ];
  const listed = servers.map(optionsOf);
  return [
    ...listed.map((server) => (observers.includes(server.name) ? observer(server) : server)),
    ...observers.filter((name) => !listed.some((server) => server.name === name)).map(observer),
  ];
}

function readInline(written: InlineEnsemble, location: SourceLocation): EnsembleConfig | undefined {
  const all = withObservers(written);
  if (all.length > MAX_SERVERS) {
    location.at('observers').problem(`there are ${all.length} servers with these`, TOO_MANY.error);
    return undefined;
  }
  const servers = readServers(all, location.at('servers'));
  if (!servers.some((server) => server.learnerType === 'PARTICIPANT')) {
    location
      .at('servers')
      .problem('observers without participants', 'at least one server that is no observer');
    return undefined;
  }
  const config: EnsembleConfig = {
    ...withDefaults(settingsIn(written)),
    ...readGroups(all, servers, location.at('servers')),
    servers,
  };
  // `pointless` lets a generated file through, because stored failures may have such limits.
  if (config.minSessionTimeout > config.maxSessionTimeout) {
    location
      .at('minSessionTimeout' in written ? 'minSessionTimeout' : 'maxSessionTimeout')
      .pointless('minSessionTimeout is above maxSessionTimeout', 'a minimum below the maximum');
  }
  return config;
}

const DEFAULT_PORTS = { quorumPort: 2888, electionPort: 3888, clientPort: 2181 };

type ServerOptions = Exclude<WrittenServer, string>;

const optionsOf = (server: WrittenServer): ServerOptions =>
  typeof server === 'string' ? { name: server } : server;

function readServers(written: readonly WrittenServer[], location: SourceLocation): readonly ServerSpec[] {
  const servers: ServerSpec[] = [];
  for (const [index, entry] of written.entries()) {
    const { name, id, role, joins, wildcard, clientAddress, secureClientAddress, ...ports } =
      optionsOf(entry);
    const server: ServerSpec = {
      sid: toSid(id ?? index + 1),
      host: name,
      quorumPort: ports.quorumPort ?? DEFAULT_PORTS.quorumPort,
      electionPort: ports.electionPort ?? DEFAULT_PORTS.electionPort,
      clientPort: ports.clientPort ?? DEFAULT_PORTS.clientPort,
      learnerType: role === 'observer' ? 'OBSERVER' : 'PARTICIPANT',
      ...(joins && { joins }),
      ...(wildcard && { wildcard }),
      ...(clientAddress !== undefined && { clientAddress }),
      ...(secureClientAddress !== undefined && { secureClientAddress }),
    };
    checkUnique(server, servers, location.at(index));
    servers.push(server);
  }
  return servers;
}

function checkUnique(server: ServerSpec, earlier: readonly ServerSpec[], location: SourceLocation): void {
  if (isReserved(server.host))
    location.problem(`a server can't be called \`${server.host}\``, 'a name that is not a role');
  const neighbours = earlier.filter((other) => other.host === server.host);
  const shared = [...portsOf(server)].find((port) => neighbours.some((other) => portsOf(other).has(port)));
  if (neighbours.some((other) => other.quorumPort === server.quorumPort)) {
    location.problem(`there are two servers \`${server.host}\``, 'a different name for each server');
  } else if (shared !== undefined) {
    location.problem(
      `two servers of \`${server.host}\` have the port ${shared}`,
      'different ports for each server',
    );
  }
  if (earlier.some((other) => other.sid === server.sid))
    location.problem(
      `there are two servers with the number ${server.sid}`,
      'a different `id` for each server',
    );
}

/** The ports on which a server listens. A client port of 0 means that it has none. */
const portsOf = ({ quorumPort, electionPort, clientPort }: ServerSpec): ReadonlySet<number> =>
  new Set([quorumPort, electionPort, clientPort].filter((port) => port > 0));

/** Quorums are hierarchical as soon as one server has a group or a weight, as in zoo.cfg. */
function readGroups(
  written: readonly WrittenServer[],
  servers: readonly ServerSpec[],
  location: SourceLocation,
): Pick<EnsembleConfig, 'groups' | 'weights'> {
  const options = written.map(optionsOf);
  if (!options.some(({ group, weight }) => group !== undefined || weight !== undefined)) return {};
  const groups = new Map<number, Sid[]>();
  const weights = new Map<Sid, number>();
  for (const [index, { sid, host, learnerType }] of servers.entries()) {
    const { group, weight } = options[index] ?? {};
    if (group !== undefined) {
      groups.set(group, [...(groups.get(group) ?? []), sid]);
      if (weight !== undefined) weights.set(sid, weight);
    } else if (learnerType === 'PARTICIPANT') {
      location.at(index).problem(`\`${host}\` is not in a group`, 'a `group` for every participant');
    }
  }
  return { groups, weights };
}

/** Lists the servers in the scenario file itself, even if they came from a zoo.cfg. */
export function ensembleLines(config: EnsembleConfig, releases: readonly ServerRelease[] = []): Lines {
  const servers = config.servers.map((server, index) => serverWords(server, index, config, releases));
  const areNames = servers.every((words) => typeof words === 'string');
  const settings = SETTING_NAMES.filter((name) => config[name] !== defaultOf(name, config));
  return block('ensemble', [
    ...(areNames ? [pair('servers', servers)] : block('servers', servers.map(item))),
    ...settings.map((name) => pair(fileKey(name), settingText(name, config))),
    ...pairs({ constants: config.constants && inOrder(config.constants) }),
  ]);
}

const inOrder = (constants: Constants): Constants =>
  Object.fromEntries(Object.keys(CONSTANTS).map((name) => [name, constants[name as keyof Constants]]));

function serverWords(
  server: ServerSpec,
  index: number,
  { groups, weights }: EnsembleConfig,
  releases: readonly ServerRelease[],
): Flow {
  const { sid, host, learnerType } = server;
  const words = {
    id: sid === index + 1 ? undefined : sid,
    role: learnerType === 'OBSERVER' ? 'observer' : undefined,
    group: [...(groups ?? [])].find(([, members]) => members.includes(sid))?.[0],
    weight: groups && weights?.get(sid),
    quorumPort: unless(DEFAULT_PORTS.quorumPort, server.quorumPort),
    electionPort: unless(DEFAULT_PORTS.electionPort, server.electionPort),
    joins: server.joins,
    wildcard: server.wildcard,
    clientPort: unless(DEFAULT_PORTS.clientPort, server.clientPort),
    clientAddress: server.clientAddress,
    secureClientAddress: server.secureClientAddress,
    release: releases.find((other) => other.sid === sid)?.release,
  };
  const isPlain = Object.values(words).every((value) => value === undefined);
  return isPlain ? host : { name: host, ...words };
}

const unless = (usual: number, value: number): number | undefined => (value === usual ? undefined : value);
