/** Finds the servers that look for their data in another place after the change. */
import type { Sid } from '../../../../protocol/ids.ts';
import { normalPath } from '../../../format/deployment/container.ts';
import { mountOf } from '../../../format/deployment/findings.ts';
import { nameOf } from '../../../format/deployment/objects.ts';
import { type Server, settingOf } from '../../../format/deployment/server.ts';
import type { Value } from '../../../format/deployment/value.ts';
import { type Change, deployedAs, fileOf, sidsOf, type Version } from './change.ts';
import { documentsOf } from './differences/fields.ts';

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
}

export function movedData({ before, after }: Change): MovedData {
  const [old, next] = [foldersIn(before), foldersIn(after)];
  const used = new Set([...old.values()].flat().map(({ place }) => place));
  const moved = [...next].filter(([sid, folders]) =>
    old
      .get(sid)
      ?.some(({ owner, place }, index) => owner !== folders[index]?.owner || place !== folders[index].place),
  );
  const emptied = moved.filter(([sid, folders]) =>
    folders.every(
      ({ owner, place, beginsEmpty }) =>
        beginsEmpty && !used.has(place) && owner === old.get(sid)?.[0]?.owner,
    ),
  );
  return { emptied: emptied.map(([sid]) => sid), isUnknown: moved.length > emptied.length };
}

/** The folders of each server for snapshots and for txn logs. */
function foldersIn(version: Version): ReadonlyMap<Sid, readonly Folder[]> {
  const [project] = version.deployment?.form === 'compose' ? documentsOf(version).values : [];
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

function folderAt(path: string, server: Server | undefined, project: Value | undefined): Folder {
  const owner = [project?.get('name').text, server?.container.name].join();
  const mount = server && mountOf(server, path, project !== undefined);
  if (server === undefined || mount === undefined) return { owner, place: path, beginsEmpty: false };
  const { pod, mounts, helpers } = server.container;
  const written = pod?.container.get('volumeMounts').items[mounts.indexOf(mount)];
  const name = written?.get('name').text;
  const claim = pod?.workload.get('spec.volumeClaimTemplates').items.find((one) => nameOf(one) === name);
  const volume = pod?.workload
    .get('spec.template.spec.volumes')
    .items.find((one) => one.get('name').text === name);
  const source = claim ? name : (volume?.canonical ?? mount.shared);
  const isCreated = claim
    ? !['dataSource', 'dataSourceRef', 'selector', 'volumeName'].some(
        (key) => claim.get('spec').get(key).exists,
      )
    : project?.get('volumes').entries.get(mount.shared ?? '')?.entries.size === 0;
  return {
    owner,
    place: normalPath([source, written?.get('subPath').text, path.slice(mount.path.length)].join('/')),
    beginsEmpty: isCreated && helpers.length === 0,
  };
}
