import { configText, type EnsembleConfig, hostIn, type ServerSpec } from '../../../protocol/config.ts';
import type { SettingName } from '../../../protocol/settings.ts';
import type { Sid } from '../../../protocol/ids.ts';
import type { Problem } from '../../io/problem.ts';
import { addressOf, isLocal, isWildcard, machineOf } from './addresses.ts';
import type { Secrets } from './secrets.ts';

export type Place = Pick<Problem, 'file' | 'line' | 'column'>;

/** The zoo.cfg of one server. */
export interface OwnFile {
  readonly file: string;
  readonly config: EnsembleConfig;
  /** False for a standalone server. */
  readonly isDistributed: boolean;
  /** The last line of each key, including the lines of the dynamic configuration file. */
  readonly lines: ReadonlyMap<string, { readonly value: string; readonly at: Place }>;
  readonly secrets: Secrets;
  /** The servers to which this file may belong. A zoo.cfg does not name its own server. */
  readonly owners: readonly Sid[];
  /** The version of ZooKeeper that reads the file. */
  readonly version: string;
  /** The keys that only later releases know. They are not in `lines`. */
  readonly ignoredKeys: readonly string[];
  /** The system properties `zookeeper.*` among the options of the JVM. */
  readonly flags: ReadonlyMap<string, string>;
  /** The simulated system properties that a line or an option of the JVM sets, even to their default. */
  readonly statedSettings: readonly SettingName[];
  /** How long the JVM remembers an address, if one of its options says so. */
  readonly dnsCacheMs?: number | undefined;
  readonly fourLetterWords: readonly string[];
}

/** The system property `zookeeper.KEY`. A line of the file replaces an option of the JVM. */
export const propertyOf = ({ lines, flags }: OwnFile, key: string): string | undefined =>
  lines.get(key)?.value ?? flags.get(`zookeeper.${key}`);

export type OwnFiles = readonly [OwnFile, ...OwnFile[]];

/** The position of the key's line. If the file lacks the key, line 0 stands for the whole file. */
export const placeOf = ({ file, lines }: OwnFile, key: string): Place =>
  lines.get(key)?.at ?? { file, line: 0, column: 0 };

/** The server to which the file belongs. Undefined unless there is exactly one candidate. */
export const ownerOf = ({ owners }: OwnFile): Sid | undefined =>
  owners.length === 1 ? owners[0] : undefined;

/** The client port of the file's own server, if it has one. The simulation has no TLS, so a secure port will do. */
export function clientPortOf(file: OwnFile): number | undefined {
  const line = file.config.servers.find(({ sid }) => sid === ownerOf(file));
  if (line?.clientAddress !== undefined) return line.clientPort;
  if (line?.secureClientAddress !== undefined && !file.lines.has('clientPort')) return line.clientPort;
  const written = file.lines.get('clientPort') ?? file.lines.get('secureClientPort');
  return written && Number(written.value);
}

/** The TLS port of a server, from its line or else from the two keys (QuorumPeerConfig.setupSecureClientPort). */
export function tlsSocketOf(
  { lines }: OwnFile,
  server: ServerSpec | undefined,
): { readonly host: string | undefined; readonly port: number } | undefined {
  const inLine = server?.secureClientAddress;
  if (inLine !== undefined) return { host: hostIn(inLine), port: Number(inLine.split(':').at(-1)) };
  const port = Number(lines.get('secureClientPort')?.value);
  return port > 0 ? { host: lines.get('secureClientPortAddress')?.value, port } : undefined;
}

/** Whether the file gives some server a TLS port for clients. */
export const hasClientTls = (file: OwnFile): boolean =>
  file.config.servers.some((server) => tlsSocketOf(file, server) !== undefined);

/**
 * Narrows down to which server each file belongs. A file may show that by its client port, or by 0.0.0.0 in one server
 * line. If there is a file for each server, the remaining files go to the remaining servers in order of sid.
 */
export function withOwners(files: OwnFiles): OwnFiles {
  const told = files.map(toldOwner);
  const certain = told.map((sid) => (told.indexOf(sid) === told.lastIndexOf(sid) ? sid : undefined));
  const ensembles = files.filter(({ isDistributed }) => isDistributed).map(sidsOf);
  const all = [[...new Set(ensembles.flat())], ...ensembles].find(({ length }) => length === files.length);
  const left = (all ?? []).filter((sid) => !certain.includes(sid)).sort((a, b) => a - b);
  const narrowed = files.map((file, index) => {
    const owner = certain[index] ?? left.shift();
    return owner === undefined ? file : { ...file, owners: [owner] };
  });
  return [narrowed[0] ?? files[0], ...narrowed.slice(1)];
}

const sidsOf = ({ config }: OwnFile): readonly Sid[] => config.servers.map(({ sid }) => sid);

function toldOwner(file: OwnFile): Sid | undefined {
  if (!file.isDistributed) return undefined;
  const wildcards = file.config.servers.filter(({ host }) => isWildcard(host));
  return ownerOf(file) ?? (wildcards.length === 1 ? wildcards[0]?.sid : undefined);
}

/** The name by which the other servers reach a server. Its own file may have 0.0.0.0 instead. */
export function hostOf(sid: Sid, files: OwnFiles): string | undefined {
  const hosts = files
    .filter(({ isDistributed }) => isDistributed)
    .flatMap(({ config }) => config.servers.filter((server) => server.sid === sid).map(({ host }) => host));
  return hosts.find((host) => !isLocal(host)) ?? hosts.find((host) => !isWildcard(host)) ?? hosts[0];
}

/** The server that has 0.0.0.0 in its own line of this file, if other servers are on other machines. */
export function wildcardOwner(file: OwnFile, files: OwnFiles): Sid | undefined {
  const { servers } = file.config;
  const own = servers.find(({ sid, host }) => isWildcard(host) && file.owners.includes(sid));
  return own && servers.some(({ sid }) => !shareMachine(own.sid, sid, files)) ? own.sid : undefined;
}

/** Whether two servers certainly run on the same machine. False if the files do not tell. */
export function shareMachine(one: Sid, other: Sid, files: OwnFiles): boolean {
  const here = hostOf(one, files);
  const there = hostOf(other, files);
  return here !== undefined && there !== undefined && machineOf(here) === machineOf(there);
}

/**
 * The servers, groups and weights by their keys, in one spelling. A server listens on all addresses of its machine if
 * its own line has 0.0.0.0, so that line gets the name that the others use. Client addresses are left out,
 * because a server only uses its own.
 */
export function membersOf(file: OwnFile, files: OwnFiles): ReadonlyMap<string, string> {
  if (!file.isDistributed) return new Map();
  const servers = file.config.servers.map((server) => {
    const { sid, host } = server;
    const isOwn = isLocal(host) && file.owners.some((owner) => shareMachine(owner, sid, files));
    const name = (isOwn ? hostOf(sid, files) : undefined) ?? host;
    return { ...server, host: addressOf(name), clientAddress: undefined, secureClientAddress: undefined };
  });
  const lines = configText({ ...file.config, servers })
    .split('\n')
    .slice(0, -1);
  return new Map(lines.map((line) => [line.slice(0, line.indexOf('=')), line]));
}
