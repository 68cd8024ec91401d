/** Finds the addresses at which clients reach the old ensemble, and no longer reach the new one. */
import { listed } from '../../../../../sim/kernel/numbers.ts';
import { hasLabels, isKind, labelsOf, nameOf, targetOf } from '../../read/objects.ts';
import type { Value } from '../../read/value.ts';
import { type Problem, toProblem } from '../../../../io/problem.ts';
import { placeOf } from '../../../../format/zoo-cfg/own-file.ts';
import { type Change, serversOf, type Version } from '../change.ts';
import { documentsOf } from '../documents.ts';
import { groupBy } from '../../../../../sim/kernel/groups.ts';

const PUBLISHED = /^(?:(?:127\.0\.0\.1|0\.0\.0\.0):)?(?:(\d{0,5}):)?(\d{1,5})$/;

/** The port of the machine. It is empty if Docker chooses one, and undefined for a form that is not read here. */
export function publishedOf({ text }: Value): string | undefined {
  const found = PUBLISHED.exec(text);
  return found === null ? undefined : (found[1] ?? '');
}

export const byPublishedPort = (
  services: readonly Value[],
): ReadonlyMap<string | undefined, readonly Value[]> =>
  groupBy(
    services.flatMap((service) => service.get('ports').items),
    publishedOf,
  );

const clientPortsOf = ({ config }: Version): readonly string[] => [
  ...new Set(config.servers.map(({ clientPort }) => String(clientPort))),
];

/** The ports of the machine that lead to a client port. */
const publishedEntrances = (version: Version): readonly string[] =>
  serversOf(version)
    .flatMap(({ container }) => container.definition.get('ports').items)
    .flatMap(({ text }) => {
      const [, published = '', target = ''] = PUBLISHED.exec(text) ?? [];
      return published !== '' && clientPortsOf(version).includes(target) ? published : [];
    });

/** The ports of a Service that lead to a client port. */
function entrancesOf(service: Value, version: Version): readonly string[] {
  const selector = service.get('spec.selector');
  const pod = serversOf(version).find(
    ({ container: { pod: its, name } }) =>
      its && selector.entries.size > 0 && hasLabels(selector, labelsOf(its.workload, name)),
  )?.container.pod;
  // The name of a headless Service leads to all ports of its pods.
  if (pod === undefined || service.get('spec.clusterIP').text === 'None')
    return pod ? clientPortsOf(version) : [];
  return service
    .get('spec.ports')
    .items.filter((port) => clientPortsOf(version).includes(targetOf(port, pod.container)))
    .map((port) => port.get('port').text);
}

const KEEP = 'the old address beside the new one, until all clients have that';

/** `kubectl apply` keeps a Service that the new file lacks. */
function lostServices({ before, after }: Change): readonly Problem[] {
  const servicesIn = (version: Version) =>
    documentsOf(version).objects.filter((one) => isKind(one, 'Service'));
  return servicesIn(before).flatMap((old) => {
    const next = servicesIn(after).find((one) => nameOf(one) === nameOf(old)) ?? old;
    const lost = entrancesOf(old, before).filter((port) => !entrancesOf(next, after).includes(port));
    const message = `the Service ${nameOf(old)} no longer passes ${listed(lost)} on to a client port`;
    return lost.length === 0 ? [] : toProblem(next.get('spec').at, message, KEEP);
  });
}

/** A client that keeps its connect string then finds no server at all. */
export function lostEntrances(change: Change): readonly Problem[] {
  const { before, after } = change;
  const [container] = serversOf(after).map((server) => server.container);
  const [old, next] = [before, after].map(publishedEntrances);
  if (container && old?.length && !old.some((port) => next?.includes(port))) {
    const message = `the machine no longer passes ${listed([...new Set(old)])} on to a client port`;
    return [toProblem(container.definition.get('ports').at, message, KEEP)];
  }
  if (old?.length || clientPortsOf(before).some((port) => clientPortsOf(after).includes(port)))
    return lostServices(change);
  const message = `no server has the client port ${listed(clientPortsOf(before))} any more`;
  return [toProblem(container?.image.at ?? placeOf(after.files[0], 'clientPort'), message, KEEP)];
}
