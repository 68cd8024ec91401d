/** Finds what lets the servers of a deployment start, and yet run out of memory, lose their data or lack a quorum. */
import { cutList, grouped, listed } from '../../sim/kernel/numbers.ts';
import type { Problem } from '../yaml/problem.ts';
import { hazard } from '../zoo-cfg/hazards.ts';
import { isLocal } from '../zoo-cfg/addresses.ts';
import { isIn, type Mount, type Platform } from './container.ts';
import type { Server } from './server.ts';
import type { Word } from './value.ts';

export const mebibytes = (bytes: number): number => Math.round(bytes / 2 ** 20);

/** The line of a setting that counts, with its value as the text. */
function settingOf({ lines }: Server, key: string): Word | undefined {
  const line = lines.findLast(({ text }) => text.trim().split(/[\s=:]/, 1)[0] === key);
  return line && { text: line.text.replace(/^\s*[^\s=:]+[\s=:]*/, ''), at: line.at };
}

/** The ids and hosts of the server lines. */
export const listedServers = ({ lines }: Server): readonly { id: string; host: string }[] =>
  lines.flatMap(({ text }) => {
    const [, id, host = ''] = /^\s*server\.(\d+)[\s=:]+([^:]*)/.exec(text) ?? [];
    return id === undefined ? [] : [{ id, host }];
  });

export const isAt = ({ container }: Server, host: string): boolean =>
  !isLocal(host) && container.hosts.includes(host.replace(/\..*/, ''));

/** If a script sets `myid`, the id is taken from the server line that names the container. */
export const idOf = (server: Server): string | undefined =>
  server.myid?.text ?? listedServers(server).find(({ host }) => isAt(server, host))?.id;

export const serverFindings = (server: Server, isDocker: boolean): readonly Problem[] => [
  ...(server.exits === undefined ? [] : [hazard('imageExits', server.container.image.at, server.exits)]),
  ...lostFolders(server, isDocker),
  ...heapAboveLimit(server),
  ...noPurge(server),
  ...ignoredVariables(server),
];

function heapAboveLimit({ heap, container: { memoryLimit } }: Server): readonly Problem[] {
  if (heap === undefined || memoryLimit === undefined || heap.bytes < memoryLimit.bytes) return [];
  const [wanted, limit] = [heap, memoryLimit].map(({ bytes }) => grouped(mebibytes(bytes)));
  return [
    hazard(
      'heapAboveLimit',
      memoryLimit.at,
      `the heap may grow to ${wanted} MiB, and the memory limit is ${limit} MiB`,
    ),
  ];
}

/** The innermost mount has the folder. ZooKeeper keeps its files in `version-2`. */
function mountOf({ container, image }: Server, folder: string, isDocker: boolean): Mount | undefined {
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

function lostFolders(server: Server, isDocker: boolean): readonly Problem[] {
  const { mounts, image, hidden } = server.container;
  if (server.declined) {
    const isCertain = hidden === undefined && !mounts.some(({ lasts }) => lasts);
    return isCertain
      ? [hazard('noLastingVolume', (mounts[0] ?? image).at, 'the servers have no volume that lasts')]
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
  return [hazard('noLastingVolume', at, `${what} are in ${listed(lost)}, on no volume that lasts`)];
}

function noPurge(server: Server): readonly Problem[] {
  const interval = settingOf(server, 'autopurge.purgeInterval');
  if (server.declined || Number(interval?.text) > 0) return [];
  const at = (interval ?? server.lines[0] ?? server.container.image).at;
  return [hazard('noPurge', at, `autopurge.purgeInterval is ${interval?.text ?? 'not set'}`)];
}

function ignoredVariables({ ignored, container, image, hasOwnFile }: Server): readonly Problem[] {
  const first = container.env.get(ignored[0] ?? '');
  if (first === undefined || image === undefined) return [];
  const message = `${image.title} ignores ${cutList(ignored, 6)}${hasOwnFile ? ', as a zoo.cfg is mounted' : ''}`;
  return [hazard('ignoredVariable', first.at, message)];
}

/** Servers that cannot run as the file has them. */
export function ensembleMistakes(servers: readonly Server[], isDocker: boolean): readonly Problem[] {
  const volumeOf = (server: Server): string | undefined => {
    const folder = settingOf(server, 'dataDir')?.text ?? '';
    const mount = mountOf(server, folder, isDocker);
    return mount?.shared ? mount.shared + folder.slice(mount.path.length) : undefined;
  };
  return servers.flatMap((server, index) => {
    const { container, myid, image } = server;
    const [earlier, members] = [servers.slice(0, index), listedServers(server)];
    const at = (myid ?? container.image).at;
    const sharer = earlier.find((one) => volumeOf(one) !== undefined && volumeOf(one) === volumeOf(server));
    if (sharer)
      return [
        hazard(
          'sharedDataDir',
          container.mounts[0]?.at ?? at,
          `${container.name} has the same volume for its data as ${sharer.container.name}`,
        ),
      ];
    if (members.length < 2) return [];
    const twin = myid && earlier.find((one) => one.myid?.text === myid.text);
    if (twin)
      return [
        hazard(
          'wrongId',
          at,
          `${container.name} has the id ${myid.text}, as ${twin.container.name} has; ${image?.title ?? ''} takes it from ${image?.id[0] ?? ''}`,
        ),
      ];
    const line = members.find(({ id }) => id === myid?.text);
    const other = line && !isAt(server, line.host) ? servers.find((one) => isAt(one, line.host)) : undefined;
    if (myid === undefined || (line && !other)) return [];
    return [
      hazard(
        'wrongId',
        at,
        `${container.name} has the id ${myid.text}, which ${other ? `is that of ${other.container.name}` : 'no server line has'}`,
      ),
    ];
  });
}

/** The members that nothing runs. A host in another domain than the running ones may be in another cluster. */
export function missingMembers(servers: readonly Server[], platform: Platform): readonly Problem[] {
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
    hazard(
      'missingMembers',
      first.container.countAt,
      `only ${members.length - missing.length} of the ${members.length} members can run: the file does not start ${hosts}`,
    ),
  ];
}

/** The name of a service resolves only in its own networks. */
export function separateNetworks(servers: readonly Server[]): readonly Problem[] {
  const misses = (one: Server, other: Server): boolean =>
    listedServers(one).some(({ host }) => !host.includes('.') && isAt(other, host)) &&
    one.container.networks?.every((name) => other.container.networks?.includes(name) === false) === true;
  const cutOff = servers.map((one) => ({ one, others: servers.filter((other) => misses(one, other)) }));
  const [worst] = cutOff.sort((a, b) => b.others.length - a.others.length);
  if (worst === undefined || worst.others.length === 0) return [];
  const { name, countAt } = worst.one.container;
  const others = listed(worst.others.map(({ container }) => container.name));
  return [hazard('separateNetworks', countAt, `${name} shares no network with ${others}`)];
}

/** Replicas without a list of servers look like an ensemble, but each has its own data. */
export function separateReplicas(servers: readonly Server[]): readonly Problem[] {
  const alone = servers.filter(
    (one) =>
      !one.declined &&
      one.image !== undefined &&
      listedServers(one).length < 2 &&
      !settingOf(one, 'dynamicConfigFile'),
  );
  const twin = alone.find((one, index) => one.container.countAt === alone[index + 1]?.container.countAt);
  return twin
    ? [
        hazard(
          'twoQuorums',
          twin.container.countAt,
          'the replicas have no list of servers, so each is a standalone server with data of its own',
        ),
      ]
    : [];
}
