/**
 * The files and the command line that a server gets. They are made from the plan, so no folder or unknown key of a
 * user's zoo.cfg is in them.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { join } from 'node:path';
import {
  configText,
  electionAddress,
  type EnsembleConfig,
  quorumAddress,
} from '../../../../protocol/config.ts';
import type { Sid } from '../../../../protocol/ids.ts';
import { initialConfiguration, isStandaloneEnabled } from '../../../../protocol/membership.ts';
import { defaultOf, definitionOf, SETTING_NAMES, type SettingName } from '../../../../protocol/settings.ts';
import { knownRelease } from '../../../model/plan/plan-release.ts';
import type { Command, FileChange, JvmSetup } from '../../../model/plan/real-recording.ts';
import { DataFiles } from './data-files.ts';
import { isOtherKey, otherKeyOf, pairsIn } from '../../../../protocol/other-lines.ts';
import { standIns } from './credentials.ts';
import type { Lines, LockstepSettings } from '../plan/real-settings.ts';

export const LOG_FILE = 'zookeeper.log';
const DATA_DIR = 'data';

/** The name of a host comes from the user, so it is no part of a path. */
export const folderName = (sid: Sid): string => `server-${sid}`;

interface FolderOptions {
  readonly path?: string;
  readonly hasWildcards?: boolean;
  /** Without these, the server gets none of the `otherLines`. */
  readonly settings?: LockstepSettings;
  /** The plan's `statedSettings`. */
  readonly stated?: readonly SettingName[] | undefined;
}

/** The folder of one server, below that of its round. */
export class ServerFiles {
  readonly folder: string;
  /** It has the logs, the snapshots and the epochs. */
  readonly dataFolder: string;
  readonly #ensemble: EnsembleConfig;
  readonly #sid: Sid;
  readonly #data: DataFiles;
  /** ZooKeeper edits its zoo.cfg in a reconfiguration, so the file is only written when the plan changes it. */
  #written: JvmSetup | undefined;
  /** The folder as the JVM sees it from its working directory. */
  readonly #path: string;
  readonly #hasWildcards: boolean;
  readonly #settings: LockstepSettings | undefined;
  readonly #stated: readonly SettingName[];

  constructor(
    round: string,
    ensemble: EnsembleConfig,
    sid: Sid,
    { path = '.', hasWildcards = false, settings, stated = [] }: FolderOptions = {},
  ) {
    this.folder = join(round, folderName(sid));
    this.#ensemble = ensemble;
    this.#sid = sid;
    this.#path = path;
    this.#settings = settings;
    this.#stated = stated;
    this.#hasWildcards = hasWildcards;
    this.#data = new DataFiles((of) => join(round, folderName(of), DATA_DIR, 'version-2'), sid);
    this.dataFolder = join(this.folder, DATA_DIR, 'version-2');
    mkdirSync(this.dataFolder, { recursive: true });
    writeFileSync(join(this.folder, DATA_DIR, 'myid'), `${sid}\n`);
    // zkServer-initialize.sh writes this file, so that the servers of a new ensemble vote.
    if (!ensemble.dbAutocreate) writeFileSync(join(this.folder, DATA_DIR, 'initialize'), '');
  }

  hasZooCfgOf(setup: JvmSetup): boolean {
    return setup.config === this.#written?.config && setup.edition === this.#written.edition;
  }

  /** Writes the zoo.cfg. Returns the options for the JVM, and the arguments of ServerHooks. */
  prepare(
    setup: JvmSetup,
    properties: readonly string[],
  ): { readonly options: readonly string[]; readonly words: readonly string[] } {
    if (!this.hasZooCfgOf(setup)) this.#write(setup, properties);
    const own = [`zabsim.sid=${this.#sid}`, `zabsim.data=${join(this.#path, DATA_DIR)}`];
    const addresses = [...this.#ensemble.servers, ...setup.config.servers].flatMap((spec) => [
      quorumAddress(spec),
      electionAddress(spec),
    ]);
    return {
      options: [
        ...own,
        ...systemProperties(setup.config, this.#stated),
        ...properties,
        ...this.#prepareOtherLines(setup),
      ].map((property) => `-D${property}`),
      words: [`${this.#path}/zoo.cfg`, ...new Set(addresses)],
    };
  }

  #otherLinesOf({ config }: JvmSetup): Lines {
    return this.#settings?.passedOn(pairsIn(config.otherLines)) ?? new Map();
  }

  /** Writes the stand-ins that the lines need, and returns their system properties. */
  #prepareOtherLines(setup: JvmSetup): readonly string[] {
    const lines = this.#otherLinesOf(setup);
    const users = this.#settings?.users ?? [];
    // A TLS port in a server line starts Netty too.
    const hasTlsLine = setup.config.servers.some((one) => one.secureClientAddress !== undefined);
    if (lines.size === 0 && users.length === 0) return hasTlsLine ? NETTY_PROPERTIES : [];
    const host = this.#ensemble.servers.find(({ sid }) => sid === this.#sid)?.host ?? '';
    const files = standIns(host, setup.config.credentials, lines, users);
    for (const { name, text } of files) writeFileSync(join(this.folder, name), text);
    return [...NETTY_PROPERTIES, ...files.map(({ property, name }) => `${property}=${this.#path}/${name}`)];
  }

  /** Returns the report of a damage. */
  change(
    change: FileChange,
    { config, release }: JvmSetup,
    ofEnsemble: string | undefined,
  ): string | undefined {
    const damage = this.#data.change(change, config, knownRelease(release ?? ofEnsemble));
    return damage && JSON.stringify({ type: 'damaged', ...damage });
  }

  /** If only settings change, the file keeps the `dynamicConfigFile` that ZooKeeper has written there. */
  #write(setup: JvmSetup, properties: readonly string[]): void {
    const file = join(this.folder, 'zoo.cfg');
    const keepsMembers =
      this.#written?.config.reconfigEnabled === true && this.#written.edition === setup.edition;
    const text = keepsMembers
      ? withLines(readFileSync(file, 'utf8'), settingLines(setup.config, this.#sid))
      : this.#zooCfgOf(setup);
    // A line would replace the system property of its key, but `--property` has the last word.
    const lines = [...this.#otherLinesOf(setup)].filter(([key]) =>
      properties.every((property) => otherKeyOf(property.replace(/=.*/s, '')) !== key),
    );
    writeFileSync(file, withOtherLines(text, new Map(lines)));
    this.#written = setup;
  }

  #zooCfgOf({ edition, config }: JvmSetup): string {
    const servers = config.servers.map((spec) =>
      this.#hasWildcards && spec.wildcard && spec.sid === this.#sid ? { ...spec, host: '0.0.0.0' } : spec,
    );
    return `# Edition ${edition}\n${zooCfg({ ...config, servers }, this.#sid, join(this.#path, DATA_DIR))}`;
  }
}

export const commandLine = (command: Command): string =>
  command.map((word) => (word instanceof Uint8Array ? word.toBase64() : word)).join(' ');

/** Nobody reads the metrics, and their counters would take most of the preemptions of a thread in lockstep. */
const NO_METRICS = 'metricsProvider.className=org.apache.zookeeper.metrics.impl.NullMetricsProvider';

/** Netty's native code would reach the real network. */
const NETTY_PROPERTIES = [
  'io.netty.transport.noNative=true',
  'io.netty.noUnsafe=true',
  'io.netty.handler.ssl.noOpenSsl=true',
];

const UNITS = { KiB: 1024, hours: 3_600_000 };

export function zooCfg(config: EnsembleConfig, sid: Sid, dataDir = DATA_DIR): string {
  const self = config.servers.find((server) => server.sid === sid);
  const members = configText(initialConfiguration(config, sid)).split('\n').slice(0, -1);
  const keys = settingLines(config, sid);
  // ZooKeeper needs a client port here, but the hooks open a free one instead.
  const clientPort =
    self?.clientAddress === undefined
      ? [`clientPort=${self?.clientPort === 0 ? 2181 : self?.clientPort}`]
      : [];
  return [`dataDir=${dataDir}`, ...clientPort, ...keys, NO_METRICS, ...members, ''].join('\n');
}

function settingLines(config: EnsembleConfig, sid: Sid): readonly string[] {
  const settings = { ...config, standaloneEnabled: isStandaloneEnabled(config, sid) };
  return SETTING_NAMES.flatMap((name) => {
    const { key } = definitionOf(name).inZooKeeper;
    return key === undefined ? [] : [`${key}=${valueOf(settings, name)}`];
  });
}

/** Replaces the lines of the text that have the keys of these. */
const withLines = (text: string, lines: readonly string[]): string =>
  text.replace(/^([^=\n]+=).*/gm, (old, key: string) => lines.find((line) => line.startsWith(key)) ?? old);

const withOtherLines = (text: string, lines: Lines): string =>
  text.replace(/^([^=\n]+)=.*\n/gm, (old, key: string) => (isOtherKey(key) ? '' : old)) +
  [...lines].map(([key, value]) => `${key}=${value}\n`).join('');

export const FIXED_PROPERTIES = [
  'zookeeper.admin.enableServer=false',
  'zookeeper.jmx.log4j.disable=true',
  'zookeeper.4lw.commands.whitelist=isro',
  // This check would send ICMP to the hosts.
  'zookeeper.multiAddress.reachabilityCheckEnabled=false',
];

/** A setting at Zabsim's default is passed only if it's `stated`, so that servers otherwise use their own default. */
export function systemProperties(
  config: EnsembleConfig,
  stated: readonly SettingName[] = [],
): readonly string[] {
  const changed = SETTING_NAMES.flatMap((name) => {
    const { property } = definitionOf(name).inZooKeeper;
    const isOpen =
      config[name] === undefined || (config[name] === defaultOf(name, config) && !stated.includes(name));
    return property === undefined || isOpen ? [] : [`${property}=${valueOf(config, name)}`];
  });
  return [...FIXED_PROPERTIES, ...changed];
}

function valueOf(config: EnsembleConfig, name: SettingName): string {
  const value = config[name];
  const { unit, on = 'true', off = 'false' } = definitionOf(name).inZooKeeper;
  if (typeof value === 'boolean') return value ? on : off;
  // Only releases that read a unit get an interval that isn't whole hours (`takesPurgeInterval`).
  if (unit === 'hours' && Number(value) % UNITS.hours !== 0) return `${value}ms`;
  return String(typeof value === 'number' && unit !== undefined ? Math.ceil(value / UNITS[unit]) : value);
}

/** With this file (jdk.net.hosts.file), a JVM looks up no name in the DNS. No socket is opened to these addresses. */
export function hostsFile(hosts: readonly string[]): string {
  const names = [...new Set(hosts)].filter(
    (host) => isIP(host.replace(/^\[|\]$/g, '')) === 0 && host !== 'localhost',
  );
  return ['127.0.0.1 localhost', ...names.map((name, index) => `127.1.0.${index + 1} ${name}`), ''].join(
    '\n',
  );
}
