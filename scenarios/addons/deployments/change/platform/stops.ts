/** Works out which servers the platform stops when it gets the new file. */
import { resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { intersection } from 'es-toolkit/array';
import type { Sid } from '../../../../../protocol/ids.ts';
import { isTrue } from '../../read/booleans.ts';
import { type Container, textsOf } from '../../read/container.ts';
import { hashedPartOf } from '../../read/normal-service.ts';
import { waitsForDeletion } from '../../read/operation.ts';
import type { DeployedServer } from '../../read/server.ts';
import type { Value } from '../../read/value.ts';
import { type Change, deployedAs, keptIn, serversOf, sidsOf, type Version } from '../change.ts';
import { servicesOf } from '../documents.ts';

/** A platform replaces a container whose definition has changed. A mounted file is no part of that. */
export const redefinedIn = ({ before, after }: Change): readonly Sid[] =>
  keptIn(before.ensemble, after.ensemble).filter(
    (sid) => deployedAs(before, sid)?.container.revision !== deployedAs(after, sid)?.container.revision,
  );

/** The pods below the `partition` of a StatefulSet keep their template. */
export const heldBackIn = ({ after }: Change): readonly Sid[] =>
  sidsOf(after.ensemble).slice(0, after.setup.update?.partition ?? 0);

/** Compose takes a link and a shared namespace for such a dependency too, as `docker compose config` shows. */
function restartsWith(service: Value): readonly string[] {
  const stated = service.get('depends_on').entries;
  const implied = [
    ...service.get('links').items.map(({ text }) => text.replace(/:.*/, '')),
    ...['network_mode', 'ipc', 'pid'].flatMap(
      (key) => /^service:(.*)/.exec(service.get(key).text)?.[1] ?? [],
    ),
  ];
  return [
    ...[...stated].flatMap(([name, how]) => (isTrue(how.get('restart')) ? name : [])),
    ...implied.filter((name) => !stated.has(name)),
  ];
}

/** Compose leaves an external network alone, so only its name counts (reconcileNetworks). */
function networkOf({ deployment }: Version, name: string): string {
  const network = deployment?.project?.get('networks').entries.get(name);
  const external = network?.get('external');
  if (!network?.entries.size || external === undefined) return '{}';
  const isExternal = isTrue(external) || external.entries.size > 0;
  return isExternal ? network.get('name').text || external.get('name').text || name : network.canonical;
}

/** A server that Compose stops for the sake of something else. */
export interface FurtherStop {
  readonly sid: Sid;
  /** The service or the network that is created anew. */
  readonly because: string;
  /** `up --no-deps` for one server at a time avoids this stop. */
  readonly isAvoidable: boolean;
}

/** This mirrors planStopDependents and planRecreateNetworks of Compose. */
export function furtherStops({ before, after }: Change): readonly FurtherStop[] {
  const [olds, nexts] = [servicesOf(before), servicesOf(after)];
  const isReplaced = (name: string): boolean => {
    const [old, next] = [olds.get(name), nexts.get(name)];
    return old !== undefined && next !== undefined && hashedPartOf(old) !== hashedPartOf(next);
  };
  const servers = serversOf(after).map(({ container }) => container.name);
  return keptIn(before.ensemble, after.ensemble).flatMap((sid) => {
    const { definition, networks = [] } = deployedAs(after, sid)?.container ?? {};
    const had = deployedAs(before, sid)?.container.networks ?? [];
    return [
      ...networks
        .filter((name) => had.includes(name) && networkOf(before, name) !== networkOf(after, name))
        .map((name) => ({ sid, because: `the network ${name}`, isAvoidable: false })),
      ...(definition ? restartsWith(definition) : [])
        .filter(isReplaced)
        .map((name) => ({ sid, because: name, isAvoidable: servers.includes(name) })),
    ];
  });
}

/** The servers of both files that the platform stops by itself, from the highest number down. */
export function stoppedIn(change: Change): readonly Sid[] {
  const isReplaced = (sid: Sid): boolean => {
    const workload = deployedAs(change.after, sid)?.container.pod?.workload;
    return !heldBackIn(change).includes(sid) && !(workload && waitsForDeletion(workload));
  };
  const all = [...redefinedIn(change).filter(isReplaced), ...furtherStops(change).map(({ sid }) => sid)];
  return intersection(keptIn(change.before.ensemble, change.after.ensemble), all);
}

export const namesOfStopped = (change: Change): readonly string[] =>
  stoppedIn(change).flatMap((sid) => deployedAs(change.before, sid)?.container.name ?? []);

/** The platform has nothing to do for any server. A server then reads what has changed only after a restart by hand. */
export const needsOwnRestart = (change: Change): boolean =>
  change.after.deployment !== undefined &&
  redefinedIn(change).length + furtherStops(change).length === 0 &&
  sidsOf(change.before.ensemble).join() === sidsOf(change.after.ensemble).join();

const inputsOf = ({ env, files }: Pick<Container, 'env' | 'files'>): readonly unknown[] => [
  textsOf(env),
  textsOf(files),
];

const readBy = ({ container, lines }: DeployedServer): readonly unknown[] => [
  container.name,
  lines.map(({ text }) => text),
  container.boundFiles?.(),
  container.preparation,
  [container, ...container.helpers].map(inputsOf),
];

/** Both sides name one file, however they spell its path. */
export const hasOneFile = ({ before, after }: Change): boolean =>
  resolve(before.path) === resolve(after.path);

/**
 * No server stops, and nothing that a server reads changes. So there is nothing to run, unless the user names one path
 * twice, which asks for a plain restart.
 */
export const leavesServersAlone = (change: Change): boolean =>
  !hasOneFile(change) &&
  needsOwnRestart(change) &&
  change.before.release === change.after.release &&
  isDeepStrictEqual(
    new Set(serversOf(change.before).map(readBy)),
    new Set(serversOf(change.after).map(readBy)),
  );
