/** Works out what a probe meets at each port of a server's container. */
import { prometheusPortOf } from '../../../format/zoo-cfg/metrics.ts';
import { hostIn } from '../../../../protocol/config.ts';
import { hasFeature } from '../../../../protocol/release/features.ts';
import { compareVersions, DEFAULT_VERSION } from '../../../../protocol/release/versions.ts';
import { isLoopback, isWildcard } from '../../../format/zoo-cfg/addresses.ts';
import { dropsWithoutQuorum } from '../../../format/zoo-cfg/known-defects.ts';
import { enablesAdminServer, lacksAdminOptIn } from '../../../format/zoo-cfg/own-ports.ts';
import { type OwnFile, propertyOf, tlsSocketOf } from '../../../format/zoo-cfg/own-file.ts';
import type { Container } from './container.ts';
import { idOf } from './findings.ts';
import { templateOf } from './objects.ts';
import { type DeployedServer, settingOf } from './server.ts';
import { notUnderstood } from './shell/system.ts';
import { OWN_HOST } from './shell/text-programs.ts';

interface Listener {
  /** `client` is a client port without TLS. */
  readonly speaks: 'client' | 'tls' | 'http' | 'unknown';
  readonly port: string;
  /** The address to which it is bound. Undefined for all addresses. */
  readonly address?: string | undefined;
}

export interface ProbedServer {
  readonly container: Container;
  readonly listeners: readonly Listener[];
  /** All other ports are closed. */
  readonly hasNoOthers?: boolean;
  /** Without a quorum, it closes each connection to its client port without an answer. */
  readonly isMuteWithoutQuorum?: boolean;
  /** Set if the AdminServer is off only because the release needs it switched on: its port, and how to open that. */
  readonly adminOptIn?: { readonly port: string; readonly hint: string } | undefined;
}

/** `file` is the zoo.cfg of the server. */
export function probedServer(server: DeployedServer, file: OwnFile): ProbedServer {
  const { container, image } = server;
  const spec = container.pod && templateOf(container.pod.workload).get('spec');
  const hasSidecar =
    spec !== undefined &&
    (spec.get('containers').items.length > 1 ||
      spec.get('initContainers').items.some((one) => one.get('restartPolicy').exists));
  return {
    container,
    listeners: [
      ...clientListeners(server, file),
      ...adminListeners(server, file),
      ...otherPorts(server, file).map((port) => ({ speaks: 'unknown', port }) as const),
    ],
    hasNoOthers: image !== undefined && !container.usesHostNetwork && !hasSidecar,
    isMuteWithoutQuorum: dropsWithoutQuorum(file),
    adminOptIn: adminOptInOf(server, file),
  };
}

/** The line of the server in its own zoo.cfg. A standalone server has only one. */
export const memberOf = (
  server: DeployedServer,
  { config }: OwnFile,
): OwnFile['config']['servers'][number] | undefined =>
  config.servers.find(({ sid }) => String(sid) === idOf(server)) ?? config.servers[0];

/** QuorumPeerConfig.setupClientPort takes the address of the server line, or else those of the two keys. */
function clientListeners(server: DeployedServer, file: OwnFile): readonly Listener[] {
  const member = memberOf(server, file);
  const port = Number(file.lines.get('clientPort')?.value);
  const address = file.lines.get('clientPortAddress')?.value;
  const plain: readonly Listener[] =
    member?.clientAddress === undefined
      ? port > 0
        ? [{ speaks: 'client', port: String(port), address }]
        : []
      : [{ speaks: 'client', port: String(member.clientPort), address: hostIn(member.clientAddress) }];
  const tls = tlsSocketOf(file, member);
  return tls ? [...plain, { speaks: 'tls', port: String(tls.port), address: tls.host }] : plain;
}

// ------------------------------------------------------------------------------------------------ the AdminServer

const USUAL_ADMIN_PORT = '8080';

/** The variables of Bitnami's and Confluent's image for each setting. The catalogue of images leaves them out. */
const ADMIN_VARIABLES = {
  enableServer: ['ZOO_ENABLE_ADMIN_SERVER', 'ZOOKEEPER_ADMIN_ENABLE_SERVER'],
  serverPort: ['ZOO_ADMIN_SERVER_PORT_NUMBER', 'ZOOKEEPER_ADMIN_SERVER_PORT'],
  serverAddress: ['ZOO_ADMIN_SERVER_ADDRESS', 'ZOOKEEPER_ADMIN_SERVER_ADDRESS'],
  commandURL: ['ZOOKEEPER_ADMIN_COMMAND_URL'],
} as const;

type AdminKey = keyof typeof ADMIN_VARIABLES;

const variableFor = ({ image }: DeployedServer, key: AdminKey): string =>
  ADMIN_VARIABLES[key].find((name) => image?.alsoReads.test(name)) ?? '';

const adminSetting = (server: DeployedServer, key: AdminKey): string | undefined =>
  settingOf(server, `admin.${key}`)?.text ??
  server.container.env.get(variableFor(server, key))?.text ??
  new RegExp(`-Dzookeeper\\.admin\\.${key}=(\\S*)`).exec(server.jvmFlags)?.[1];

/** Bitnami's newer builds switch the AdminServer off, and bind it to 127.0.0.1. A tag does not tell its build. */
const isBitnami = (server: DeployedServer): boolean => variableFor(server, 'enableServer').startsWith('ZOO_');

const isTooOld = ({ release = DEFAULT_VERSION }: DeployedServer): boolean =>
  compareVersions(release, '3.5.0') < 0;

/** Undefined unless the file shows that the AdminServer runs, with its commands at the usual path. */
export function adminPortOf(server: DeployedServer, version: string): string | undefined {
  const isOnByDefault = !isBitnami(server) && !hasFeature(version, 'adminServerIsOptIn');
  const isOn = /^(true|yes)$/.test(adminSetting(server, 'enableServer') ?? String(isOnByDefault));
  return isOn && !isTooOld(server) && adminSetting(server, 'commandURL') === undefined
    ? (adminSetting(server, 'serverPort') ?? USUAL_ADMIN_PORT)
    : undefined;
}

function adminOptInOf(server: DeployedServer, { version }: OwnFile): ProbedServer['adminOptIn'] {
  const value = adminSetting(server, 'enableServer');
  if (isBitnami(server) || !lacksAdminOptIn(version, value)) return undefined;
  return {
    port: adminSetting(server, 'serverPort') ?? USUAL_ADMIN_PORT,
    hint: `the AdminServer of ${version} needs admin.enableServer=true${value === undefined ? '' : ` instead of \`${value}\``}`,
  };
}

/** Where the AdminServer listens, or may listen. Bitnami's script turns its variable into admin.enableServer. */
function adminListeners(server: DeployedServer, file: OwnFile): readonly Listener[] {
  const byScript = isBitnami(server) && server.writesConfig === true;
  const enabled = adminSetting(server, 'enableServer');
  const isOn = byScript && enabled !== 'false' ? enabled !== 'no' : enablesAdminServer(file.version, enabled);
  if (isTooOld(server) || !isOn) return [];
  const [port, address] = [adminPortOf(server, file.version), adminSetting(server, 'serverAddress')];
  const isPlain = port !== undefined && propertyOf(file, 'admin.forceHttps')?.toLowerCase() !== 'true';
  const possible = [
    adminSetting(server, 'serverPort') ?? USUAL_ADMIN_PORT,
    propertyOf(file, 'admin.serverPort') ?? '0',
    ...(isBitnami(server) && !byScript ? [USUAL_ADMIN_PORT] : []),
  ];
  const usual = isBitnami(server) ? LOOPBACK_OR_ALL : undefined;
  return [
    ...(isPlain ? [{ speaks: 'http', port, address: address ?? usual } as const] : []),
    ...possible
      .filter((one) => one !== '0' && !(isPlain && one === port))
      .map((one) => ({ speaks: 'unknown', port: one }) as const),
  ];
}

// ------------------------------------------------------------------------------------------------ other ports

const USUAL_METRICS_PORT = '7000';

/** The ports between servers, that of the metrics, and each number that an option for JMX or an agent may mean. */
function otherPorts(server: DeployedServer, file: OwnFile): readonly string[] {
  const { env } = server.container;
  const member = file.isDistributed ? memberOf(server, file) : undefined;
  const hasMetrics =
    propertyOf(file, 'metricsProvider.className') !== undefined ||
    /^(yes|true|1|\$.*)$/i.test(env.get('ZOO_ENABLE_PROMETHEUS_METRICS')?.text ?? '');
  const metricsPort =
    file.lines.get(prometheusPortOf(file).key)?.value ?? env.get('ZOO_PROMETHEUS_METRICS_PORT_NUMBER')?.text;
  const options = [...env].flatMap(([name, { text }]) => {
    if (name.includes('JMX')) return text;
    return /FLAGS|OPTS|ARGS/.test(name) ? text.split(/\s+/).filter((word) => /agent|jmx/.test(word)) : [];
  });
  return [
    ...(member ? [member.quorumPort, member.electionPort].map(String) : []),
    ...[file.lines.get('observerMasterPort')?.value ?? []].flat(),
    ...(hasMetrics ? [metricsPort ?? USUAL_METRICS_PORT] : []),
    ...options.flatMap((text) => text.match(/\$\{|\d+/g) ?? []),
  ];
}

// ------------------------------------------------------------------------------------------------ connections

/** The host that stands for the address of a pod, to which the kubelet connects. */
export const POD_ADDRESS = 'pod.invalid';
/** The address of a port that is bound to 127.0.0.1 or to all addresses; the file does not tell which. */
const LOOPBACK_OR_ALL = 'loopback-or-all.invalid';
const LOCAL_HOSTS = ['localhost', '127.0.0.1', '0.0.0.0'];

/** The name of a service of Compose leads to its container. In a swarm, it leads there only once that is healthy. */
const isOwnName = (host: string, container: Container): boolean =>
  [OWN_HOST, POD_ADDRESS, container.hostname].includes(host) ||
  (container.pod === undefined &&
    !container.isInSwarm &&
    container.answersTo({ host, ports: [], isBound: false }));

/** What answers at this address. Undefined if the connection is refused. Throws NotUnderstood. */
export function connect(
  host: string,
  port: string,
  { container, listeners, hasNoOthers }: ProbedServer,
): Exclude<Listener['speaks'], 'unknown'> | undefined {
  const isLocal = LOCAL_HOSTS.includes(host);
  if (!/^[1-9]\d*$/.test(port) || !(isLocal || isOwnName(host, container))) notUnderstood();
  const listener = listeners.find((one) => one.port === port);
  if (listener?.speaks === 'unknown') notUnderstood();
  if (listener && accepts(listener, host)) return listener.speaks;
  const isClosed = hasNoOthers === true && listeners.every((one) => /^\d+$/.test(one.port));
  return isClosed ? undefined : notUnderstood();
}

/** A port that is bound to the loopback interface is closed at the container's own address, and the other way round. */
function accepts({ address }: Listener, host: string): boolean {
  const isLocal = LOCAL_HOSTS.includes(host);
  if (address === undefined || isWildcard(address)) return true;
  if (address === LOOPBACK_OR_ALL) return isLocal || notUnderstood();
  if (isLoopback(address)) return LOCAL_HOSTS.includes(address) ? isLocal : notUnderstood();
  return host === POD_ADDRESS ? notUnderstood() : !isLocal;
}
