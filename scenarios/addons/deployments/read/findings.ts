/** Finds what lets the servers of a deployment start, and yet run out of memory, lose their data or lack a quorum. */
import { DEFAULT_VERSION } from '../../../../protocol/release/versions.ts';
import { cutList, grouped, listed } from '../../../../sim/kernel/numbers.ts';
import { type Problem, toProblem } from '../../../io/problem.ts';
import { risk } from '../../../format/zoo-cfg/risks.ts';
import { isLocal, isLoopback } from '../../../format/zoo-cfg/addresses.ts';
import { failing } from '../../../format/zoo-cfg/objections.ts';
import type { Place } from '../../../format/zoo-cfg/own-file.ts';
import { isIn, type Mount, type Platform } from './container.ts';
import { namespaceOf } from './objects.ts';
import { startOf } from './start-script.ts';
import { dataFoldersOf, type DeployedServer, settingOf } from './server.ts';

export const mebibytes = (bytes: number): number => Math.round(bytes / 2 ** 20);

/** The ids and addresses of the server lines. */
export const listedServers = ({
  lines,
}: Pick<DeployedServer, 'lines'>): readonly { id: string; host: string; ports: string[]; at: Place }[] =>
  lines.flatMap(({ text, at }) => {
    const [, id, host = '', ...ports] = /^\s*server\.(\d+)[\s=:]+([^:]*):?(\d*):?(\d*)/.exec(text) ?? [];
    return id === undefined ? [] : [{ id, host, ports, at }];
  });

export const isAt = ({ container }: DeployedServer, host: string): boolean =>
  !isLocal(host) && container.hosts.includes(host.replace(/\..*/, ''));

/** Only this id is shown. */
export const knownId = ({ myid }: DeployedServer): string | undefined => /^\d+$/.exec(myid?.text ?? '')?.[0];

/** The id that a simulation assumes: without a known `myid`, that of the server line that names the container. */
export const idOf = (server: DeployedServer): string | undefined =>
  server.assumed?.id ?? knownId(server) ?? listedServers(server).find(({ host }) => isAt(server, host))?.id;

export const serverFindings = (server: DeployedServer, isDocker: boolean): readonly Problem[] => [
  ...(server.exits === undefined ? [] : [risk('imageExits', server.container.image.at, server.exits)]),
  ...unwritableConfig(server),
  ...misplacedId(server),
  ...ownClientsOnly(server),
  ...lostFolders(server, isDocker),
  ...foldersOfNode(server),
  ...heapAboveLimit(server),
  ...noPurge(server),
  ...ignoredVariables(server),
];

/** A member of an ensemble exits without the file myid in its dataDir (QuorumPeerConfig.checkValidity). */
function misplacedId(server: DeployedServer): readonly Problem[] {
  const { myid, image } = server;
  const dataDir = settingOf(server, 'dataDir');
  if (!myid?.mishap || !image || !dataDir || listedServers(server).length < 2) return [];
  const message = `${image.title} ${myid.mishap}, but the server needs it in ${dataDir.text}, and does not start on a new volume`;
  return [risk('wrongId', dataDir.at, message)];
}

/** The loopback interface of a container is its own, so a published port or a Service does not lead there. */
function ownClientsOnly(server: DeployedServer): readonly Problem[] {
  const line = settingOf(server, `server.${idOf(server) ?? 1}`);
  const inLine = /^[^;]*;([^;]+):\d+\s*$/.exec(line?.text ?? '')?.[1];
  const address = line && inLine ? { ...line, text: inLine } : settingOf(server, 'clientPortAddress');
  if (!address?.text || !isLoopback(address.text)) return [];
  if (server.container.usesHostNetwork || settingOf(server, 'secureClientPort')) return [];
  const message = `the client port is bound to \`${address.text}\`, so no client outside of the container reaches it`;
  return [failing('clientPortAddress', toProblem(address.at, message, '0.0.0.0'))];
}

function unwritableConfig({
  image,
  writesConfig,
  container: { readOnlyRoot, mounts },
}: DeployedServer): readonly Problem[] {
  if (!image || !writesConfig || !readOnlyRoot || mounts.some(({ path }) => isIn(path, image.config)))
    return [];
  const message = `${image.title} cannot write ${image.config} on a read-only root (${readOnlyRoot.text}), and exits`;
  return [risk('readOnlyRoot', readOnlyRoot.at, message)];
}

function foldersOfNode(server: DeployedServer): readonly Problem[] {
  const mount = dataFoldersOf(server)
    .map((folder) => mountOf(server, folder, false))
    .find((one) => one?.isOnAnyNode);
  return mount
    ? [risk('dataOnNode', mount.at, `${mount.path} is a hostPath, and nothing ties each pod to one node`)]
    : [];
}

/** The default heap of an image is only a maximum, which a small ensemble may never reach. */
function heapAboveLimit(server: DeployedServer): readonly Problem[] {
  const { heap, image, release = DEFAULT_VERSION } = server;
  const { memoryLimit } = server.container;
  if (heap === undefined || memoryLimit === undefined || heap.bytes < memoryLimit.bytes) return [];
  const [wanted, limit] = [heap, memoryLimit].map(({ bytes }) => grouped(mebibytes(bytes)));
  const message = `the heap may grow to ${wanted} MiB, and the memory limit is ${limit} MiB`;
  const warning = risk('heapAboveLimit', memoryLimit.at, message);
  const usualFlags = image?.flags(() => undefined, release, false).toLowerCase();
  return [
    usualFlags?.includes(`-xmx${mebibytes(heap.bytes)}m`) ? warning : failing('heapAboveLimit', warning),
  ];
}

/** The innermost mount has the folder. ZooKeeper keeps its files in `version-2`. */
export function mountOf(
  { container, image }: DeployedServer,
  folder: string,
  isDocker: boolean,
): Mount | undefined {
  const anonymous = (isDocker ? (image?.volumes ?? []) : []).map((path) => ({
    path,
    at: container.image.at,
    lasts: false,
  }));
  const around = [...container.mounts, ...anonymous].filter(
    ({ path }) => path.includes('${') || isIn(path, `${folder}/version-2`),
  );
  return (
    container.mounts.find(({ path }) => path === '/') ??
    around.toSorted((a, b) => b.path.length - a.path.length)[0]
  );
}

function lostFolders(server: DeployedServer, isDocker: boolean): readonly Problem[] {
  const { mounts, image, hidden } = server.container;
  if (server.declined) {
    const isCertain = hidden === undefined && !mounts.some(({ lasts }) => lasts);
    return isCertain
      ? [risk('noLastingVolume', (mounts[0] ?? image).at, 'the servers have no volume that lasts')]
      : [];
  }
  const data = settingOf(server, 'dataDir')?.text ?? '';
  const logs = settingOf(server, 'dataLogDir')?.text ?? data;
  const isLost = (folder: string): boolean =>
    folder.startsWith('/') && mountOf(server, folder.replace(/\/$/, ''), isDocker)?.lasts !== true;
  const lost = [...new Set([data, logs])].filter(isLost);
  if (lost[0] === undefined) return [];
  const what = !isLost(data) ? 'the txn logs' : isLost(logs) ? 'the data' : 'the snapshots';
  const at = (mountOf(server, lost[0], false) ?? mounts.find(({ lasts }) => lasts) ?? image).at;
  return [risk('noLastingVolume', at, `${what} are in ${listed(lost)}, on no volume that lasts`)];
}

function noPurge(server: DeployedServer): readonly Problem[] {
  const interval = settingOf(server, 'autopurge.purgeInterval');
  if (server.declined || Number.parseInt(interval?.text ?? '', 10) > 0) return [];
  const at = (interval ?? server.lines[0] ?? server.container.image).at;
  return [risk('noPurge', at, `autopurge.purgeInterval is ${interval?.text ?? 'not set'}`)];
}

function ignoredVariables({ ignored, container, image, ownFile }: DeployedServer): readonly Problem[] {
  const first = container.env.get(ignored[0] ?? '');
  if (first === undefined || image === undefined) return [];
  const message = `${image.title} ignores ${cutList(ignored, 6)}${ownFile ? ', as a zoo.cfg is mounted' : ''}`;
  return [risk('ignoredVariable', first.at, message)];
}

export function sharedFolders(
  servers: readonly DeployedServer[],
  isDocker: boolean,
  key: 'dataDir' | 'dataLogDir',
): readonly Problem[] {
  const volumes = servers.map((server) => {
    const folder = settingOf(server, key)?.text ?? '';
    const mount = mountOf(server, folder, isDocker);
    return mount?.shared ? mount.shared + folder.slice(mount.path.length) : undefined;
  });
  const [cause, what] =
    key === 'dataDir' ? (['sharedDataDir', 'data'] as const) : (['sharedLogDir', 'txn logs'] as const);
  return servers.flatMap(({ container }, index) => {
    const first = servers[volumes.indexOf(volumes[index])]?.container ?? container;
    if (volumes[index] === undefined || first === container) return [];
    const message = `${container.name} has the same volume for its ${what} as ${first.name}`;
    return [risk(cause, (container.mounts[0] ?? container.image).at, message)];
  });
}

/** Each container has a loopback interface and ports of its own, unless it uses the network of its machine. */
export const localMistakes = (servers: readonly DeployedServer[]): readonly Problem[] =>
  servers.flatMap((server, index) => {
    const { name, usesHostNetwork, unknown } = server.container;
    const [members, own] = [listedServers(server), knownId(server)];
    const peer = members.find(({ id, host }) => id !== own && isLocal(host));
    if (peer === undefined || own === undefined || members.length < 2 || unknown.length > 0) return [];
    if (!usesHostNetwork)
      return [
        risk(
          'localAddress',
          peer.at,
          `${name} looks for server ${peer.id} at \`${peer.host}\`, which is its own container`,
        ),
      ];
    const port = settingOf(server, 'clientPort');
    const isTaken =
      port && servers.slice(0, index).some((one) => settingOf(one, 'clientPort')?.text === port.text);
    return isTaken
      ? [risk('sharedPort', port.at, `${name} has the client port of another server on its machine`)]
      : [];
  });

export const wrongIds = (servers: readonly DeployedServer[]): readonly Problem[] =>
  servers.flatMap((server) => {
    const message = whyIdIsWrong(server, servers);
    return message && server.myid ? risk('wrongId', server.myid.at, message) : [];
  });

function whyIdIsWrong(server: DeployedServer, servers: readonly DeployedServer[]): string | undefined {
  const { container, myid, image } = server;
  const members = listedServers(server);
  if (myid === undefined || members.length === 0) return undefined;
  if (knownId(server) === undefined)
    return `${image?.id[0] ?? 'the id'} is not a number, and goes into the file myid as it is`;
  if (members.length < 2) return undefined;
  const twin = servers.slice(0, servers.indexOf(server)).find((one) => one.myid?.text === myid.text);
  if (twin)
    return `${container.name} has the id ${myid.text}, as ${twin.container.name} has; ${image?.title ?? ''} takes it from ${image?.id[0] ?? ''}`;
  const line = members.find(({ id }) => id === myid.text);
  const other = line && !isAt(server, line.host) ? servers.find((one) => isAt(one, line.host)) : undefined;
  if (line && !other) return undefined;
  return `${container.name} has the id ${myid.text}, which ${other ? `is that of ${other.container.name}` : 'no server line has'}`;
}

/**
 * A server binds the address of its own line (QuorumCnxManager.Listener, Leader). A host that the lines of several
 * containers share is their machine, whose addresses no container on a bridge network has.
 */
export function foreignAddress(servers: readonly DeployedServer[]): readonly Problem[] {
  return servers.flatMap((server) => {
    const { usesHostNetwork, redirected, hostname, unknown } = server.container;
    const members = listedServers(server);
    const own = members.find(({ id }) => id === knownId(server));
    if (!own || usesHostNetwork || unknown.length > 0 || !bindsOwnAddress(server)) return [];
    const { host, at } = own;
    const isOwn = isLocal(host) || isAt(server, host) || [hostname, ...redirected].includes(host);
    const isShared = members.filter((one) => one.host === host).length > 1;
    if (isOwn || !isShared || server.container.answersTo({ ...own, isBound: true })) return [];
    const message = `a container cannot listen on \`${host}\`, the address of its machine`;
    const expected = "0.0.0.0 and the container's ports in its own line, or quorumListenOnAllIPs=true";
    return [failing('quorumListenOnAllIPs', toProblem(at, message, expected))];
  });
}

export const bindsOwnAddress = (server: DeployedServer): boolean =>
  settingOf(server, 'quorumListenOnAllIPs')?.text.toLowerCase() !== 'true';

/** The members that nothing runs. A host in another domain than the running ones may be in another cluster. */
export function missingMembers(servers: readonly DeployedServer[], platform: Platform): readonly Problem[] {
  const [first] = servers;
  if (first === undefined) return [];
  const members = listedServers(first);
  // Compose also gives a container names such as `project-zk1-1`.
  const isRun = ({ id, host }: (typeof members)[number]): boolean =>
    servers.some(
      (one) =>
        isAt(one, host) ||
        (idOf(one) === id &&
          (isLocal(host) || !platform.wouldRun(host) || host.includes(one.container.name))),
    );
  const domainOf = (host: string): string => (isLocal(host) ? '' : host.replace(/^[^.]*/, ''));
  const domains = new Set(members.filter(isRun).map(({ host }) => domainOf(host)));
  const missing = members.filter(
    (one) =>
      !isRun(one) && !isLocal(one.host) && domains.has(domainOf(one.host)) && platform.wouldRun(one.host),
  );
  if (missing.length === 0) return [];
  const hosts = cutList(
    missing.map(({ host }) => host.replace(/\..*/, '')),
    4,
  );
  return [
    risk(
      'missingMembers',
      first.container.countAt,
      `only ${members.length - missing.length} of the ${members.length} members can run: the file does not start ${hosts}`,
    ),
  ];
}

export const spaceOf = ({ container: { pod } }: DeployedServer): string =>
  pod ? namespaceOf(pod.workload) : '';

export const shareNetwork = (one: DeployedServer, other: DeployedServer): boolean =>
  one.container.networks?.some((name) => other.container.networks?.includes(name)) ?? true;

/** The name of a service resolves only in its own networks. */
export function separateNetworks(servers: readonly DeployedServer[]): readonly Problem[] {
  const misses = (one: DeployedServer, other: DeployedServer): boolean =>
    listedServers(one).some(({ host }) => !host.includes('.') && isAt(other, host)) &&
    !one.container.knowsOtherNames &&
    !other.container.knowsOtherNames &&
    !shareNetwork(one, other);
  const cutOff = servers.map((one) => ({ one, others: servers.filter((other) => misses(one, other)) }));
  const [worst] = cutOff.sort((a, b) => b.others.length - a.others.length);
  if (worst === undefined || worst.others.length === 0) return [];
  const { name, countAt } = worst.one.container;
  const others = listed(worst.others.map(({ container }) => container.name));
  return [risk('separateNetworks', countAt, `${name} shares no network with ${others}`)];
}

/** Replicas without a list of servers look like an ensemble, but each has its own data. A script may add the list. */
export function separateReplicas(servers: readonly DeployedServer[]): readonly Problem[] {
  const alone = servers.filter(
    (one) =>
      !one.declined &&
      !one.hasUnknownMembers &&
      one.image !== undefined &&
      startOf(one.container).isUnderstood &&
      listedServers(one).length < 2 &&
      !settingOf(one, 'dynamicConfigFile'),
  );
  const twin = alone.find((one, index) => one.container.countAt === alone[index + 1]?.container.countAt);
  return twin
    ? [
        risk(
          'twoQuorums',
          twin.container.countAt,
          'the replicas have no list of servers, so each is a standalone server with data of its own',
        ),
      ]
    : [];
}
