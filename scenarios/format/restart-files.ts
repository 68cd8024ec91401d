/** Reads the files of `restart: zk1, config: new.cfg`. */
import type { EnsembleConfig, ServerSpec } from '../../protocol/config.ts';
import { versionIn } from '../../protocol/release/release.ts';
import { compareVersions, DEFAULT_VERSION } from '../../protocol/release/versions.ts';
import { definitionOf, SETTING_NAMES, zooCfgKey } from '../../protocol/settings.ts';
import {
  changesZooCfg,
  changeTo,
  membersAfter,
  withMembers,
  withServersOf,
  withSettings,
  ZOO_CFG_CHANGE,
} from '../../sim/model/catalogues/zoo-cfg-change.ts';
import { readZooCfgChange } from './faults.ts';
import { Names } from './names.ts';
import type { SourceLocation } from './source-location.ts';
import { type NamedFiles, readZooCfg } from './zoo-cfg-files.ts';
import { isWildcard } from './zoo-cfg/addresses.ts';
import type { OwnFile } from './zoo-cfg/own-file.ts';
import type { Launch } from './zoo-cfg/zoo-cfg.ts';
import { joinedLines } from '../../protocol/other-lines.ts';

type Fields = Readonly<Record<string, unknown>>;

/**
 * Replaces the `config` of each timeline entry with the inline keys that make the same change. Servers that only these
 * files list are added to the ensemble, and run from the start unless the scenario has them in `startLater`.
 */
export function readRestartFiles<Entry extends object>(
  timeline: readonly Entry[],
  first: EnsembleConfig,
  location: SourceLocation,
  { named, launch }: { readonly named: NamedFiles; readonly launch: Launch },
): { readonly timeline: readonly Entry[]; readonly ensemble: EnsembleConfig } {
  if (!timeline.some((entry) => 'config' in entry)) return { timeline, ensemble: first };
  let { version } = launch;
  const files = (timeline as readonly Fields[]).map((entry, index) => {
    if (typeof entry.release === 'string') version = versionIn(entry.release);
    const file = readFile(entry, location.at(index), named, { ...launch, version });
    return file && { ...file, servers: file.servers.map((server) => withKnownHost(server, first)) };
  });
  const read = files.filter((file) => file !== undefined);
  const ensemble = read.reduce(withServersOf, first);
  const earlier = [ensemble, ...read, ...inlineFiles(timeline, ensemble, location)];
  const entries = timeline.map((entry, index) => {
    const { config: path, ...rest } = entry as Fields;
    const file = files[index];
    if (file === undefined) return path === undefined ? entry : { ...rest, members: [] };
    for (const member of file.servers) checkHost(member, ensemble, location.at(index, 'config'));
    checkClientPorts(file, ensemble, location.at(index, 'config'));
    const { lines, ...change } = changeTo(file, earlier);
    return {
      ...rest,
      ...change,
      members: file.servers.map(({ sid }) => sid),
      ...(lines && { lines: lines.map(({ sid, ...line }) => ({ name: sid, ...line })) }),
    };
  });
  return { timeline: entries as Entry[], ensemble };
}

function readFile(
  entry: Fields,
  location: SourceLocation,
  named: NamedFiles,
  { version, jvmFlags, settings }: Launch,
): EnsembleConfig | undefined {
  if (typeof entry.config !== 'string') return undefined;
  for (const key of Object.keys(ZOO_CFG_CHANGE))
    if (key in entry && key !== 'settings')
      location.at(key).needlessKey('the members are those of the file', `\`config\` or \`${key}\``);
  const isNewer = version !== undefined && compareVersions(version, DEFAULT_VERSION) > 0;
  const read = readZooCfg(entry.config, named, { version: isNewer ? version : undefined, jvmFlags });
  if ('reason' in read) {
    const message = `can't read the zoo.cfg \`${read.file}\`: ${read.reason}`;
    location.at('config').problem(message, 'the path of a zoo.cfg, relative to this file');
    return undefined;
  }
  location.problems.push(...read.problems);
  if (read.own === undefined) return undefined;
  // Read the file again as its ZooKeeper release does, which ignores newer settings. Problems found now are only
  // warnings, because an earlier Zabsim ran such files.
  const asRelease = readZooCfg(entry.config, named, { version, jvmFlags });
  const known = 'reason' in asRelease ? undefined : asRelease;
  location.warnings.push(...(known?.problems ?? []));
  const own = entry.settings as Launch['settings'];
  const config = known?.config ?? read.own.config;
  const otherLines = joinedLines(`${settings?.otherLines ?? ''} ${config.otherLines}`, own?.otherLines);
  return withSettings(config, { ...keptProperties(read.own, settings), ...own, otherLines });
}

/** Replaces the host 0.0.0.0 with the server's name in the ensemble, because the other servers still use that name. */
function withKnownHost(server: ServerSpec, { servers }: EnsembleConfig): ServerSpec {
  const { host } = servers.find(({ sid }) => sid === server.sid) ?? server;
  return isWildcard(server.host) && !isWildcard(host) ? { ...server, host, wildcard: true } : server;
}

/** Returns the scenario's system properties. Like JVM options, they stay unless the new file sets them. */
function keptProperties({ lines }: OwnFile, settings: Launch['settings'] = {}): Launch['settings'] {
  const kept = SETTING_NAMES.filter((name) => {
    const source = definitionOf(name).inZooKeeper;
    return name in settings && source.key === undefined && !lines.has(zooCfgKey(source) ?? '');
  });
  return Object.fromEntries(kept.map((name) => [name, settings[name]]));
}

/** The zoo.cfgs that inline changes give, which a later file must undo. `readFault` reports their mistakes. */
function inlineFiles(
  timeline: readonly object[],
  ensemble: EnsembleConfig,
  location: SourceLocation,
): readonly EnsembleConfig[] {
  const names = new Names(ensemble.servers, new Map());
  return timeline.filter(changesZooCfg).map((entry) => {
    const change = readZooCfgChange(entry, names, location.muted());
    return withMembers(withSettings(ensemble, change.settings), membersAfter(ensemble, change, ensemble));
  });
}

/** Warns if the file changes a client port. Skips shared hosts, where one file does not tell the others' ports. */
function checkClientPorts(file: EnsembleConfig, { servers }: EnsembleConfig, location: SourceLocation): void {
  const alone = servers.filter(({ host }) => servers.filter((other) => other.host === host).length === 1);
  for (const { sid, host, clientPort } of alone) {
    const port = file.servers.find((server) => server.sid === sid)?.clientPort ?? clientPort;
    if (port === clientPort) continue;
    const message = `a restart cannot move a client port, so ${host} keeps ${clientPort} instead of ${port}`;
    return location.warning(message, 'the same client port');
  }
}

/** Refuses a file that moves a sid to another host. The host 0.0.0.0 and a name without its domain are no move. */
function checkHost({ sid, host }: ServerSpec, { servers }: EnsembleConfig, location: SourceLocation): void {
  const before = servers.find((server) => server.sid === sid)?.host ?? host;
  if (isWildcard(host) || `${host}.`.startsWith(`${before}.`) || before.startsWith(`${host}.`)) return;
  location.problem(
    `server.${sid} is on ${host} in this file, and on ${before} before`,
    'the same host for the same number; a new machine needs a new number',
  );
}
