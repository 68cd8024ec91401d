/** Names what can change a server's id, addresses, settings, data or number, and is on no list of the reader. */
import { type Problem, toProblem } from '../../../io/problem.ts';
import { isLocal } from '../../../format/zoo-cfg/addresses.ts';
import { withoutSecrets } from '../../../format/zoo-cfg/secrets.ts';
import { isIn, type Mount } from './container.ts';
import { bindsOwnAddress, idOf, isAt, listedServers, shareNetwork } from './findings.ts';
import { HARMLESS_PATH, PROGRAM_PATH } from './known.ts';
import { idsOfHelper, startOf } from './start-script.ts';
import { copyText, dataFoldersOf, type DeployedServer, placeOf } from './server.ts';
import type { Word } from './value.ts';

/** A part of a deployment that Zabsim hasn't read. */
export type UnreadPart = Word & Pick<Problem, 'unreadKind'>;

export const notRead = ({ text, at, unreadKind }: UnreadPart, wayForward: string): Problem => {
  const unread = withoutSecrets(text);
  return { ...toProblem(at, `not read: ${unread}`, wayForward), unread, ...(unreadKind && { unreadKind }) };
};

/** If the ensemble `isBroken`, its errors say more than a note on an address would. */
export const notReadOf = (servers: readonly DeployedServer[], isBroken: boolean): readonly Problem[] => [
  ...differingProfiles(servers),
  ...servers.flatMap((server) =>
    [
      ...unknownSettings(server),
      ...coveredMounts(server),
      ...unknownId(server),
      ...(isBroken ? [] : unknownAddresses(server, servers)),
    ].map((word) => notRead(word, copyText(server.container, server.image))),
  ),
];

/** These parts can replace what the image does by default. A stated zoo.cfg covers only those that write that file. */
export function unknownSettings(server: DeployedServer): readonly UnreadPart[] {
  const writers = [
    ...server.container.unknown.filter(isBuild),
    ...unknownMembers(server),
    ...server.unknownStart,
    ...unknownSource(server),
    ...unknownScripts(server),
    ...programMounts(server),
  ];
  return [
    ...server.container.unknown.filter((one) => !isBuild(one)),
    ...(server.isStated ? [] : writers),
    ...server.unknown,
    ...readOnlyData(server),
  ];
}

/** Compose's `build` makes the image, and with it the start script. */
const isBuild = ({ key }: Word): boolean => key === 'build';

/** Whether Zabsim knows the server's whitelist and ports for certain. Their defaults depend on the release. */
export const hasCertainSettings = (server: DeployedServer): boolean =>
  !server.mayBeOld && unknownSettings(server).length === 0;

function unknownMembers({
  hasUnknownMembers,
  assumed,
  image,
  container,
}: DeployedServer): readonly UnreadPart[] {
  if (!hasUnknownMembers || !image) return [];
  const instead = assumed ? `Zabsim assumes ${assumed.text}` : 'a simulation lacks all the others';
  const text = `the members in \`${image.list}\`; ${instead}`;
  return [{ text, at: placeOf(image.list, container), unreadKind: 'members' }];
}

/** `env` wins over `envFrom`, so such a source can only add to the variables that were read. */
const unknownSource = ({ container: { secretSource } }: DeployedServer): readonly Word[] =>
  secretSource ? [{ text: 'the further variables of this `envFrom`', at: secretSource.at }] : [];

function differingProfiles(servers: readonly DeployedServer[]): readonly Problem[] {
  const profiles = servers.map(({ container }) => container.profiles);
  const first = profiles.find(Boolean);
  if (first === undefined || profiles.every((one) => one?.text === first.text)) return [];
  const text = `which profiles are active; this server starts only with the profile ${first.text}`;
  return [
    notRead(
      { text, at: first.at },
      'the services that run: `docker compose --profile NAME config | zabsim check -`',
    ),
  ];
}

function unknownScripts({ container }: DeployedServer): readonly Word[] {
  const helpers = container.helpers.filter((helper) => !idsOfHelper(helper)).map(({ script }) => script);
  return [
    ...(startOf(container).isUnderstood
      ? []
      : [{ text: 'the command of the server', at: container.script.at }]),
    ...helpers.map(({ at }) => ({ text: 'what another container does to a volume of the server', at })),
  ];
}

const holdsData = (server: DeployedServer, path: string): boolean =>
  dataFoldersOf(server).some((folder) => isIn(path, folder));

const mountWord = ({ path, at, isReadOnly }: Mount): Word => ({
  text: `the ${isReadOnly ? 'read-only ' : ''}mount at ${path}`,
  at,
});

const readOnlyData = (server: DeployedServer): readonly Word[] =>
  server.container.mounts
    .filter(({ path, isReadOnly }) => isReadOnly && holdsData(server, path))
    .map(mountWord);

/** The mounts that may replace a program or a setting of the image. */
function programMounts(server: DeployedServer): readonly Word[] {
  const { mounts, files, script } = server.container;
  const isKnown = (path: string): boolean =>
    !path.includes('${') &&
    (!PROGRAM_PATH.test(path) ||
      HARMLESS_PATH.test(path) ||
      holdsData(server, path) ||
      isIn(path, server.ownFile ?? '') ||
      (files.has(path) && script.text.includes(path)));
  return mounts.filter(({ path, isEmpty }) => !isEmpty && !isKnown(path)).map(mountWord);
}

/** In a pod, it depends on the container runtime whether a volume that the image declares covers a mount above it. */
function coveredMounts(server: DeployedServer): readonly Word[] {
  const { container, image } = server;
  if (container.podHost === undefined) return [];
  const folders = dataFoldersOf(server);
  return (image?.volumes ?? []).flatMap((volume) => {
    const above = container.mounts.find(({ path, lasts }) => lasts && isIn(path, volume));
    const isMounted = container.mounts.some(({ path }) => isIn(volume, path));
    if (above === undefined || isMounted || !folders.some((folder) => isIn(volume, folder))) return [];
    return [
      {
        text: `whether the image's own volume at ${volume} covers this mount, so that its data do not last`,
        at: above.at,
      },
    ];
  });
}

function unknownId(server: DeployedServer): readonly Word[] {
  if (server.myid !== undefined || listedServers(server).length < 2) return [];
  return [{ text: 'the id in the file myid', at: server.container.image.at }];
}

/** The first address that does not certainly lead to its server stands for all. */
function unknownAddresses(server: DeployedServer, servers: readonly DeployedServer[]): readonly Word[] {
  const members = listedServers(server);
  const { hostname, redirected } = server.container;
  const isOneMachine = new Set(members.map(({ host }) => host).filter((host) => !isLocal(host))).size === 1;
  const unknown = members.find(({ id, host, ports }) => {
    const target = servers.find((one) => idOf(one) === id);
    if (target === undefined || redirected.includes(host)) return true;
    if (isLocal(host) || (target === server && host === hostname)) return false;
    const isBound = target === server && bindsOwnAddress(server);
    // If all members have one host, and publish their ports, that host is their machine. No container can bind it.
    const isMachine = isOneMachine && !isBound && !servers.some((one) => isAt(one, host));
    if (isMachine && ports.every((port) => target.container.publishedPorts?.includes(port))) return false;
    return !shareNetwork(server, target) || !target.container.answersTo({ host, ports, isBound });
  });
  if (unknown === undefined || members.length < 2) return [];
  const text = `where \`${unknown.host}\` leads; no service in the files gives server ${unknown.id} this address`;
  return [{ text, at: unknown.at }];
}
