/** Finds the servers that look for their data in another place after the change. */
import type { Sid } from '../../../../protocol/ids.ts';
import { normalPath } from '../read/container.ts';
import { mountOf } from '../read/findings.ts';
import { nameOf } from '../read/objects.ts';
import { type DeployedServer, settingOf } from '../read/server.ts';
import type { Value } from '../read/value.ts';
import { type Problem, toProblem } from '../../../io/problem.ts';
import { type Change, deployedAs, fileOf, sidsOf, type Version } from './change.ts';
import { needsSnapshot } from './procedures.ts';

export interface MovedData {
  /** These start without snapshots and txn logs. */
  readonly emptied: readonly Sid[];
  /** The files do not tell what some other server finds in its new place. */
  readonly isUnknown: boolean;
}

interface Folder {
  /** The project and the container. */
  readonly owner: string;
  /** The volume, and the path in it. */
  readonly place: string;
  /** The platform creates the volume empty, and only the server writes to it. */
  readonly beginsEmpty: boolean;
  /** It is a folder of the machine, and the official image makes its user the owner (docker-entrypoint.sh). */
  readonly isWritable?: boolean;
}

export function movedData({ before, after, statement }: Change): MovedData {
  // Each server gets the data from the others, so it does not matter whether somebody has filled its new folder.
  const isInTurn = statement.restarts !== undefined && statement.restarts !== 'allAtOnce';
  const [old, next] = [foldersIn(before), foldersIn(after)];
  const used = new Set([...old.values()].flat().map(({ place }) => place));
  const moved = [...next].filter(([sid, folders]) =>
    old
      .get(sid)
      ?.some(({ owner, place }, index) => owner !== folders[index]?.owner || place !== folders[index].place),
  );
  const emptied = moved.filter(([sid, folders]) =>
    folders.every(
      ({ owner, place, beginsEmpty, isWritable }) =>
        (beginsEmpty || (isInTurn && isWritable === true)) &&
        !used.has(place) &&
        owner === old.get(sid)?.[0]?.owner,
    ),
  );
  return { emptied: emptied.map(([sid]) => sid), isUnknown: moved.length > emptied.length };
}

/** FileTxnSnapLog.restore refuses txn logs without a snapshot. */
export function withoutSnapshots({ before, after }: Change): readonly Problem[] {
  const [old, next] = [foldersIn(before), foldersIn(after)];
  const [sid] = [...next].flatMap(([one, [snapshots, logs]]) => {
    const [oldSnapshots, oldLogs] = old.get(one) ?? [];
    return snapshots?.beginsEmpty && snapshots.place !== oldSnapshots?.place && logs?.place === oldLogs?.place
      ? one
      : [];
  });
  const container = sid === undefined ? undefined : deployedAs(after, sid)?.container;
  if (container === undefined || !needsSnapshot(after.release) || after.config.trustEmptySnapshot) return [];
  const message = `${container.name} gets an empty volume for its snapshots and keeps its txn logs, so it exits with "No snapshot found, but there are log entries"`;
  return [
    toProblem(container.countAt, message, 'a copy of the snapshots, or a new volume for the txn logs too'),
  ];
}

/** The folders of each server for snapshots and for txn logs. */
function foldersIn(version: Version): ReadonlyMap<Sid, readonly Folder[]> {
  const project = version.deployment?.project;
  return new Map(
    sidsOf(version.ensemble).map((sid, index) => {
      const server = deployedAs(version, sid) ?? version.deployment?.servers[index];
      const [data = '', logs = data] = ['dataDir', 'dataLogDir'].map((key) =>
        server ? settingOf(server, key)?.text.trim() : fileOf(version, sid).lines.get(key)?.value,
      );
      return [sid, [data, logs].map((path) => folderAt(normalPath(path), server, project))];
    }),
  );
}

function folderAt(path: string, server: DeployedServer | undefined, project: Value | undefined): Folder {
  const owner = [project?.get('name').text, server?.container.name].join();
  const mount = server && mountOf(server, path, project !== undefined);
  if (server === undefined || mount === undefined) return { owner, place: path, beginsEmpty: false };
  const { pod, mounts, helpers } = server.container;
  const written = pod?.container.get('volumeMounts').items[mounts.indexOf(mount)];
  const name = written?.get('name').text;
  const claim = pod?.workload.get('spec.volumeClaimTemplates').items.find((one) => nameOf(one) === name);
  const volume = pod?.workload.get('spec.template.spec.volumes').itemNamed(name);
  // An anonymous volume is found again by its path.
  const source = claim ? name : (volume?.canonical ?? mount.shared ?? `${owner}:${mount.path}`);
  const isCreated = claim
    ? !['dataSource', 'dataSourceRef', 'selector', 'volumeName'].some(
        (key) => claim.get('spec').get(key).exists,
      )
    : project !== undefined && isCreatedBy(project, mount.shared);
  return {
    owner,
    place: normalPath([source, written?.get('subPath').text, path.slice(mount.path.length)].join('/')),
    beginsEmpty: isCreated && helpers.length === 0,
    isWritable:
      /^[./~]/.test(mount.shared ?? '') &&
      server.image?.preparesAnyCommand === true &&
      server.container.command.length === 0 &&
      !server.container.definition.get('user').exists,
  };
}

/** `docker compose config` prints the name that Compose gives a volume. Any other name may be in use already. */
const isCreatedBy = (project: Value, name: string | undefined): boolean =>
  [...project.get('volumes').entries].some(([key, volume]) => {
    const usual = { name: `${project.get('name').text}_${key}`, driver: 'local' };
    const isPlain = [...volume.entries].every(([option, { text }]) =>
      Object.entries(usual).some((pair) => pair.join() === [option, text].join()),
    );
    return isPlain && [key, usual.name].includes(name ?? '');
  });
