/** Finds what keeps a new container from starting beside the rest of its file. */
import { prometheusPort } from '../../../../format/zoo-cfg/metrics.ts';
import { isTrue } from '../../read/booleans.ts';
import { containersIn, isKind, nameOf, namespaceOf, sidecarsOf, templateOf } from '../../read/objects.ts';
import { amountOf } from '../../read/quantity.ts';
import { type DeployedServer, settingOf } from '../../read/server.ts';
import type { Value } from '../../read/value.ts';
import { type Problem, toProblem } from '../../../../io/problem.ts';
import { type Change, serversOf, type Version } from '../change.ts';
import { documentsOf, servicesOf } from '../documents.ts';
import { byPublishedPort, publishedOf } from './entrances.ts';
import { redefinedIn, stoppedIn } from './stops.ts';

/** An obstacle that the old file has too may be void for a reason that no file shows, unless it is certain. */
export function obstaclesOf(change: Change): readonly Problem[] {
  const foundIn = (version: Version, finders: readonly Finder[]): readonly Problem[] =>
    finders.flatMap((find) =>
      serversOf(version)
        .flatMap((server) => find(server, version))
        .slice(0, 1),
    );
  const old = [
    ...foundIn(change.before, [takenPort, takenHostPort]),
    ...(redefinedIn(change).length === 0 ? foundIn(change.before, [outOfRange, missingKey]) : []),
  ].map(({ message }) => message);
  return foundIn(change.after, [outOfRange, missingKey, takenPort, takenHostPort]).filter(
    ({ message }) => !old.includes(message),
  );
}

type Finder = (server: DeployedServer, version: Version) => readonly Problem[];

// ------------------------------------------------------------------------------------------------ Kubernetes

/** The objects of this kind that may be in the namespace of the server. */
const objectsBeside = (
  { container: { pod } }: DeployedServer,
  version: Version,
  kind: string,
): readonly Value[] =>
  documentsOf(version).objects.filter((object) => {
    const spaces = [object, pod?.workload ?? object].map(namespaceOf);
    return isKind(object, kind) && (spaces[0] === spaces[1] || spaces.includes(''));
  });

const containersOf = ({ container: { pod } }: DeployedServer): readonly Value[] =>
  ['initContainers', 'containers'].flatMap((key) =>
    pod ? templateOf(pod.workload).get('spec').get(key).items : [],
  );

/** The admission plugin LimitRanger refuses the pod, after the controller has deleted the old one. */
const outOfRange: Finder = (server, version) =>
  objectsBeside(server, version, 'LimitRange').flatMap((range) =>
    range.get('spec.limits').items.flatMap((rule) => {
      const containers = /^(Container|Pod)$/.test(rule.get('type').text) ? containersOf(server) : [];
      const amounts = containers.flatMap((one) =>
        ['limits', 'requests'].flatMap((key) => [...one.get('resources').get(key).entries]),
      );
      return amounts.flatMap(([resource, amount]) => {
        const [max, min] = ['max', 'min'].map((key) => rule.get(key).entries.get(resource));
        const isLow = rule.get('type').text === 'Container' && amountOf(amount) < amountOf(min);
        const bound =
          amountOf(amount) > amountOf(max) ? `at most ${max?.text}` : isLow && `at least ${min?.text}`;
        const message = `the LimitRange ${nameOf(range)} forbids this amount of ${resource}, so a pod that is deleted is not created again`;
        return bound === false ? [] : toProblem(amount.at, message, bound);
      });
    }),
  );

/** The kubelet starts no container that lacks a key (makeEnvironmentVariables, MakePayload). */
const missingKey: Finder = (server, version) => {
  const { pod } = server.container;
  const ofVariables = containersOf(server)
    .flatMap((one) => one.get('env').items)
    .flatMap((entry) => [
      { kind: 'ConfigMap', source: entry.get('valueFrom.configMapKeyRef') },
      { kind: 'Secret', source: entry.get('valueFrom.secretKeyRef') },
    ])
    .map(({ kind, source }) => ({ kind, source, key: source.get('key') }));
  const ofVolumes = (pod ? templateOf(pod.workload).get('spec.volumes').items : []).flatMap((volume) => {
    const source = volume.get('configMap');
    return source.get('items').items.map((item) => ({ kind: 'ConfigMap', source, key: item.get('key') }));
  });
  return [...ofVariables, ...ofVolumes].flatMap(({ kind, source, key }) => {
    if (!key.exists || isTrue(source.get('optional'))) return [];
    const owners = objectsBeside(server, version, kind).filter(
      (one) => nameOf(one) === source.get('name').text,
    );
    const hasKey = (owner: Value): boolean =>
      ['data', 'stringData', 'binaryData'].some((part) => owner.get(part).entries.has(key.text));
    const message = `the ${kind} ${source.get('name').text} lacks the key ${key.text}, so a new pod cannot start`;
    return owners.length === 0 || owners.some(hasKey)
      ? []
      : toProblem(key.at, message, 'that key, or `optional: true`');
  });
};

// ------------------------------------------------------------------------------------------------ ports

/** The JMX exporter and Jolokia take their port from the option, and open it before `main` runs. */
const PORT_OF_AGENT =
  /-javaagent:[^=\s]{1,300}=(?:[\w.]{1,50}:|port=)?(\d+)|jmxremote(?:\.rmi)?\.port=(\d+)/g;

/** The ports that other parts of the JVM or of its pod have, with the words for their owners. */
export function portsBeside(server: DeployedServer): ReadonlyMap<string, string> {
  const { env, pod } = server.container;
  const ofAgents = [...env.values()].flatMap(({ text }) =>
    [...text.matchAll(PORT_OF_AGENT)].map(([, agent, jmx]) => agent ?? jmx ?? ''),
  );
  const ofSidecars = (pod ? sidecarsOf(pod) : []).flatMap((one) =>
    one.get('ports').items.map((port) => port.get('containerPort').text),
  );
  return new Map([
    ...[...ofAgents, env.get('JMXPORT')?.text ?? ''].map(
      (port) => [port, 'JMX or an agent of the JVM'] as const,
    ),
    ...ofSidecars.map((port) => [port, 'another container of the pod'] as const),
  ]);
}

/** QuorumPeerMain.runFromConfig ends with "Cannot boot MetricsProvider". */
const takenPort: Finder = (server, version) => {
  const { env } = server.container;
  const ofImage = isTrue(env.get('ZOO_ENABLE_PROMETHEUS_METRICS'))
    ? env.get('ZOO_ENABLE_PROMETHEUS_METRICS')
    : undefined;
  const provider = settingOf(server, 'metricsProvider.className');
  const cause = provider?.text.endsWith('.PrometheusMetricsProvider') ? provider : ofImage;
  const portOfImage = env.get('ZOO_PROMETHEUS_METRICS_PORT_NUMBER')?.text ?? (ofImage && '7000');
  const { port = '' } = prometheusPort(
    version.files[0].version,
    (key) => settingOf(server, key)?.text ?? (key.endsWith('.httpPort') ? portOfImage : undefined),
  );
  const owner = cause && portsBeside(server).get(port);
  if (cause === undefined || owner === undefined) return [];
  const message = `the metrics need port ${port}, which this file gives to ${owner}, so the server exits`;
  return [toProblem(cause.at, message, 'another port for one of them')];
};

/** In a swarm, the containers may run on several machines. */
const takenHostPort: Finder = ({ container: { definition, mayBeInSwarm, pod } }, version) => {
  if (pod !== undefined || mayBeInSwarm === true) return [];
  const running = [...servicesOf(version).values()].filter((service) => !service.get('profiles').exists);
  const all = byPublishedPort(running);
  return definition.get('ports').items.flatMap((port) => {
    const number = publishedOf(port);
    const message = `port ${number} of the machine is published twice, so one of the containers cannot start`;
    return number && (all.get(number)?.length ?? 0) > 1
      ? toProblem(port.at, message, 'a port of its own')
      : [];
  });
};

// ------------------------------------------------------------------------------------------------ what no file tells

/** What may be an obstacle too, as the files do not tell. */
export function possibleObstacles(change: Change): readonly string[] {
  const { before, after } = change;
  const resourcesIn = (version: Version): string =>
    serversOf(version)
      .flatMap(({ container }) => containersIn(container.definition))
      .map((one) => one.get('resources').canonical)
      .join();
  const quota = serversOf(after).flatMap((server) => objectsBeside(server, after, 'ResourceQuota'))[0];
  return [
    ...(stoppedIn(change).length > 0 && before.warnings.some(({ cause }) => cause === 'dataOnNode')
      ? ['whether each new pod comes to the node whose hostPath has its data']
      : []),
    ...(quota && resourcesIn(before) !== resourcesIn(after)
      ? [`whether the ResourceQuota ${nameOf(quota)} admits the new pods`]
      : []),
  ];
}
