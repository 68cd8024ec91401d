/**
 * Reads configurations as text, as QuorumPeerConfig.parseDynamicConfig does. `configText` writes them. Left out:
 * several addresses of one server, the oracle.
 */
import { delimitedHost, type ServerSpec } from './config.ts';
import { ErrorCode, errorName } from './errors.ts';
import { sid, type Sid } from './ids.ts';
import type { Configuration } from './membership.ts';
import type { LearnerType } from './packets.ts';
import { hasFeature } from './release/features.ts';
import { NEWEST } from './release/versions.ts';
import type { Zxid } from './zxid.ts';

/** Why a text is no configuration: a client that sends it with a reconfig gets this error. */
export class ConfigException extends Error {
  override readonly name = 'ConfigException';
  readonly code: ErrorCode;

  /** By default, as for every exception in Java that is no ConfigException. */
  constructor(code: ErrorCode = ErrorCode.MARSHALLINGERROR) {
    super(errorName(code));
    this.code = code;
  }
}

const badArguments = (): ConfigException => new ConfigException(ErrorCode.BADARGUMENTS);

/**
 * Parses a configuration as a server of `release` does, or throws a ConfigException.
 * Differs: only a leader that prepares a reconfig passes its release, so every learner can read a TLS port. A real one
 * before 3.10.0 drops its leader at that proposal, so such a run is "not tested".
 */
export function parseDynamicConfig(text: string, standaloneEnabled = false, release = NEWEST): Configuration {
  const properties = propertiesIn(text);
  const valuesOf = (prefix: string): readonly Entry[] =>
    [...properties]
      .filter(([key]) => key.startsWith(prefix))
      .map(([key, value]) => [parseLong(key.slice(key.indexOf('.') + 1)), value]);
  if ([...properties.keys()].some((key) => !/^(server\.|group|weight|version$)/.test(key)))
    throw badArguments();
  const version = properties.get('version') ?? '0';
  if (!/^[0-9a-f]+$/i.test(version)) throw new ConfigException();
  const servers = valuesOf('server.').map(([id, address]) => parseServer(sid(id), address, release));
  const voters = servers
    .filter(({ learnerType }) => learnerType === 'PARTICIPANT')
    .map((server) => server.sid);
  const groups = valuesOf('group');
  const weights = valuesOf('weight');
  const hierarchy =
    groups.length === 0 && weights.length === 0 ? undefined : parseHierarchy(groups, weights, voters);
  // Observers without a quorum.
  if (voters.length < (standaloneEnabled ? 2 : 1) && servers.length > voters.length)
    throw new ConfigException();
  return { version: Number.parseInt(version, 16) as Zxid, servers, ...hierarchy };
}

/** QuorumPeer.configFromString, for what another server has sent. Undefined: it is ignored. */
export function configFromString(text: string): Configuration | undefined {
  try {
    return parseDynamicConfig(text);
  } catch (error) {
    if (error instanceof ConfigException) return undefined;
    throw error;
  }
}

/** Properties.load, without escapes. */
const propertiesIn = (text: string): ReadonlyMap<string, string> =>
  new Map(
    text.split(/[\r\n]+/).flatMap((line) => {
      const [, key, value = ''] = /^\s*([^#!\s=:][^\s=:]*)\s*[=:]?\s*(.*)$/.exec(line) ?? [];
      return key === undefined ? [] : [[key, value] as const];
    }),
  );

type Entry = readonly [number, string];

/** QuorumHierarchical.parse: every voter is in exactly one group, and every other member of a group has a weight. */
function parseHierarchy(
  groupLines: readonly Entry[],
  weightLines: readonly Entry[],
  voters: readonly Sid[],
): Required<Pick<Configuration, 'groups' | 'weights'>> {
  const groups = new Map(
    groupLines.map(([group, members]) => [
      group,
      split(members, ':').map((member) => sid(parseLong(member))),
    ]),
  );
  const weights = new Map(weightLines.map(([id, weight]) => [sid(id), parseLong(weight)]));
  const members = [...groups.values()].flat();
  if (new Set(members).size < members.length || voters.some((voter) => !members.includes(voter)))
    throw badArguments();
  if (members.some((member) => !voters.includes(member) && !weights.has(member))) throw new ConfigException();
  return { groups, weights };
}

// ------------------------------------------------------------------------------------------------ one server

/** QuorumServer.initializeWithAddressString: `zk5:2888:3888:observer;2181`, and since 3.10.0 also `…;2181;2281`. */
export function parseServer(id: Sid, text: string, release = NEWEST): ServerSpec {
  const [server = '', client = '', ...more] = split(text, ';');
  const [host = '', quorumPort, electionPort, role, ...others] = hostAndPort(server);
  if (more.length > 0 && !hasFeature(release, 'tlsPortsInLines')) throw badArguments();
  // With four parts or more, ZooKeeper silently ignores all after the second.
  const [secure] = more.length === 1 ? more : [];
  if (others.length > 0 || quorumPort === undefined || electionPort === undefined) throw badArguments();
  if (server.includes('|') || quorumPort === electionPort) throw badArguments();
  return {
    sid: id,
    host,
    quorumPort: parsePort(quorumPort),
    electionPort: parsePort(electionPort),
    learnerType: parseRole(role),
    ...(client === '' ? { clientPort: 0 } : parseClientAddress(client)),
    ...(secure !== undefined && { secureClientAddress: parseClientAddress(secure).clientAddress }),
  };
}

function parseClientAddress(text: string): Pick<ServerSpec, 'clientPort' | 'clientAddress'> {
  const [port = '', host = '0.0.0.0', ...more] = hostAndPort(text).toReversed();
  if (more.length > 0) throw badArguments();
  const clientPort = parsePort(port);
  return { clientPort, clientAddress: `${delimitedHost(host)}:${clientPort}` };
}

function parseRole(text = 'participant'): LearnerType {
  const role = text.trim().toUpperCase();
  if (role !== 'PARTICIPANT' && role !== 'OBSERVER') throw badArguments();
  return role;
}

/** ConfigUtils.getHostAndPort. An IPv6 address is in brackets. */
function hostAndPort(text: string): readonly string[] {
  const [all = '', host] = /^\[([^\]]*)\]:?/.exec(text) ?? [];
  return host === undefined ? split(text, ':') : [host, ...split(text.slice(all.length), ':')];
}

/** Integer.parseInt, and the constructor of InetSocketAddress, which refuses other numbers. */
function parsePort(text: string): number {
  if (!/^[+-]?\d+$/.test(text)) throw badArguments();
  const port = Number(text);
  if (port < 0 || port > 65_535) throw new ConfigException();
  return port;
}

/** Long.parseLong. */
export function parseLong(text: string): number {
  if (!/^[+-]?\d+$/.test(text)) throw new ConfigException();
  return Number(text);
}

/** String.split in Java, which leaves out empty parts at the end. */
function split(text: string, separator: string): readonly string[] {
  const parts = text.split(separator);
  while (parts.length > 1 && parts.at(-1) === '') parts.pop();
  return parts;
}
