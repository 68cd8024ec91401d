/** Finds the pods of a manifest, and what can take several of them away at once. */
import type { Problem } from '../yaml/problem.ts';
import { hazard } from '../zoo-cfg/hazards.ts';
import {
  CONFIG_FILE,
  type Container,
  memoryLimitOf,
  MOST_CONTAINERS,
  type Platform,
  runsZooKeeper,
} from './container.ts';
import { boundedValues, type Value, type Word } from './value.ts';

/** Other objects, such as Secrets, are not even parsed unless they are in a list. */
export const READ_KINDS =
  /\bkind"?: *["']?(StatefulSet|Deployment|Pod|Service|ConfigMap|PodDisruptionBudget)\b/;

interface Manifest {
  readonly all: (kind: string) => readonly Value[];
  /** The keys of a ConfigMap. */
  readonly dataOf: (name: Value) => ReadonlyMap<string, Value> | undefined;
  readonly valueOf: ReturnType<typeof boundedValues>;
}

const nameOf = (object: Value): string => object.get('metadata.name').text;
const isKind = (object: Value, kind: string): boolean => object.get('kind').text === kind;
const templateOf = (workload: Value): Value =>
  isKind(workload, 'Pod') ? workload : workload.get('spec.template');

export function readManifest(documents: readonly Value[]): Platform {
  const objects = documents.flatMap((one) => (one.get('items').exists ? one.get('items').items : one));
  const all = (kind: string): Value[] => objects.filter((one) => isKind(one, kind));
  const maps = new Map(all('ConfigMap').map((one) => [nameOf(one), one.get('data').entries]));
  const manifest: Manifest = { all, dataOf: ({ text }) => maps.get(text), valueOf: boundedValues() };
  const owners = new Map<Container, Value>();
  const add = (workload: Value, container: Container | undefined): void => {
    if (container === undefined || owners.size > MOST_CONTAINERS) return;
    for (const pod of podsOf(workload, container, manifest)) owners.set(pod, workload);
  };
  // `kubectl get all` prints the pods of a controller too, so single pods count only if there is none.
  for (const workloads of [[...all('StatefulSet'), ...all('Deployment')], all('Pod')])
    for (const workload of owners.size > 0 ? [] : workloads) {
      const containers = templateOf(workload).get('spec.containers').items;
      add(workload, containers.map((one) => containerOf(one, workload, manifest)).find(runsZooKeeper));
    }
  const map =
    owners.size > 0 ? undefined : all('ConfigMap').find((one) => one.get('data').entries.has('zoo.cfg'));
  if (map)
    add(all('StatefulSet').find((one) => nameOf(one) === nameOf(map)) ?? map, onlyFiles(map, manifest));
  const sets = new Set(all('StatefulSet').map(nameOf));
  return {
    containers: [...owners.keys()],
    wouldRun: (host) => sets.has(/^([^.]+)-\d+(\.|$)/.exec(host)?.[1] ?? ''),
    findings: (members) =>
      [...new Set(members.flatMap((one) => owners.get(one) ?? []))].flatMap((one) => risksOf(one, manifest)),
  };
}

/** A ConfigMap without its pods tells the settings, and nothing about the image or the volumes. */
const onlyFiles = (map: Value, manifest: Manifest): Container => ({
  ...containerOf(map, map, manifest),
  files: map.get('data').entries,
  mounts: [{ path: '/', at: map.at, lasts: true }],
});

/** The pods of a StatefulSet are numbered. A service that leads to a single pod is a name of that pod. */
function podsOf(workload: Value, container: Container, { all }: Manifest): readonly Container[] {
  const replicas = workload.get('spec.replicas');
  const count = /^\d+$/.test(replicas.text) ? Math.min(Number(replicas.text), MOST_CONTAINERS + 1) : 1;
  const first = Number(workload.get('spec.ordinals.start').text) || 0;
  const services = all('Service').filter((one) => count === 1 && selects(one.get('spec.selector'), workload));
  return Array.from({ length: count }, (_, index) => {
    const isNumbered = isKind(workload, 'StatefulSet') || count > 1;
    const name = isNumbered ? `${nameOf(workload)}-${first + index}` : nameOf(workload);
    return {
      ...container,
      name,
      hosts: [name, templateOf(workload).get('spec.hostname').text, ...services.map(nameOf)],
      podHost: `${name}.${workload.get('spec.serviceName').text}.`,
      countAt: replicas.at,
      exec: `kubectl exec ${isKind(workload, 'Deployment') ? `deploy/${nameOf(workload)}` : name} --`,
      ...(replicas.exists && !/^\d+$/.test(replicas.text) && { hidden: replicas }),
    };
  });
}

function selects(selector: Value, workload: Value): boolean {
  const labels = templateOf(workload).get('metadata.labels').entries;
  return [...selector.entries].every(([key, { text }]) => labels.get(key)?.text === text);
}

function containerOf(container: Value, workload: Value, manifest: Manifest): Container {
  const pod = templateOf(workload).get('spec');
  const volumes = new Map(pod.get('volumes').items.map((one) => [one.get('name').text, one]));
  const claims = new Set(workload.get('spec.volumeClaimTemplates').items.map(nameOf));
  const mountsOf = (one: Value) =>
    one.get('volumeMounts').items.map((mount) => ({ mount, volume: volumes.get(mount.get('name').text) }));
  const filesIn = (one: Value) =>
    new Map(mountsOf(one).flatMap(({ mount, volume }) => (volume ? filesOf(mount, volume, manifest) : [])));
  const scriptOf = (one: Value): string => {
    const command = [...one.get('command').items, ...one.get('args').items].map(({ text }) => text).join(' ');
    const named = [...filesIn(one)].filter(([path]) => !CONFIG_FILE.test(path) && command.includes(path));
    return [command, ...named.map(([, { text }]) => text)].join('\n');
  };
  return {
    name: nameOf(workload),
    hosts: [],
    image: container.get('image'),
    countAt: workload.at,
    ...variablesOf(container, workload, manifest),
    script: {
      text: scriptOf(container),
      at: container.get(container.get('command').exists ? 'command' : 'args').at,
    },
    preparation: pod.get('initContainers').items.map(scriptOf).join('\n'),
    keepsEntrypoint: !container.get('command').exists,
    files: filesIn(container),
    mounts: mountsOf(container).map(({ mount, volume }) => {
      const isClaimed = claims.has(mount.get('name').text);
      const isTemporary = !isClaimed && ['emptyDir', 'ephemeral'].some((key) => volume?.entries.has(key));
      const shared =
        isClaimed || mount.get('subPathExpr').exists
          ? ''
          : volume?.get('persistentVolumeClaim.claimName').text;
      return {
        path: mount.get('mountPath').text,
        at: (isTemporary ? (volume ?? mount) : mount).at,
        lasts: !isTemporary,
        shared: shared && `${shared}/${mount.get('subPath').text}`,
      };
    }),
    memoryLimit: memoryLimitOf(container.get('resources.limits.memory'), 1000),
    exec: '',
  };
}

/** The files of a ConfigMap at their paths. A Secret, or a ConfigMap that the manifest lacks, may have a zoo.cfg. */
function filesOf(mount: Value, volume: Value, { dataOf }: Manifest): (readonly [string, Word])[] {
  if (!['configMap', 'secret', 'projected'].some((key) => volume.get(key).exists)) return [];
  const [folder, part] = [mount.get('mountPath').text.replace(/\/$/, ''), mount.get('subPath').text];
  const data = dataOf(volume.get('configMap.name'));
  const path = part === '' ? `${folder}/zoo.cfg` : folder;
  if (data === undefined)
    return part !== '' || folder.endsWith('/conf')
      ? [[path, { text: `\${${volume.get('name').text}}`, at: volume.at }]]
      : [];
  const items = volume
    .get('configMap.items')
    .items.map((one) => [one.get('path').text, data.get(one.get('key').text)] as const);
  return (items.length > 0 ? items : [...data]).flatMap(([name, file]) =>
    file === undefined || (part !== '' && part !== name)
      ? []
      : [[part === '' ? `${folder}/${name}` : folder, file] as const],
  );
}

function variablesOf(
  container: Value,
  workload: Value,
  { dataOf, valueOf }: Manifest,
): Pick<Container, 'env' | 'hidden'> {
  const env = new Map<string, Word>();
  const sources = container.get('envFrom').items;
  for (const source of sources)
    for (const [name, word] of dataOf(source.get('configMapRef.name')) ?? [])
      env.set(source.get('prefix').text + name, word);
  for (const entry of container.get('env').items) {
    const [name, from] = [entry.get('name').text, entry.get('valueFrom')];
    const stored = dataOf(from.get('configMapKeyRef.name'))?.get(from.get('configMapKeyRef.key').text);
    const isNamespace = from.get('fieldRef.fieldPath').text === 'metadata.namespace';
    const namespace = isNamespace ? workload.get('metadata.namespace').text || 'NAMESPACE' : undefined;
    const written = entry
      .get('value')
      .text.replace(/\$\((\w+)\)/g, (_, other: string) => valueOf(other, env.get(other)?.text));
    env.set(name, stored ?? { text: from.exists ? valueOf(name, namespace) : written, at: entry.at });
  }
  return { env, hidden: sources.find((source) => dataOf(source.get('configMapRef.name')) === undefined) };
}

function risksOf(workload: Value, { all }: Manifest): readonly Problem[] {
  const pod = templateOf(workload).get('spec');
  if (!pod.exists) return [];
  const hasBudget = all('PodDisruptionBudget').some((one) =>
    selects(one.get('spec.selector.matchLabels'), workload),
  );
  const pins =
    Number(workload.get('spec.replicas').text) > 1
      ? []
      : ['nodeName', 'nodeSelector', 'affinity.nodeAffinity'];
  const isSpread = ['affinity.podAntiAffinity', 'topologySpreadConstraints', ...pins].some(
    (key) => pod.get(key).exists,
  );
  const service = all('Service').find((one) => nameOf(one) === workload.get('spec.serviceName').text);
  const annotation = service
    ?.get('metadata.annotations')
    .entries.get('service.alpha.kubernetes.io/tolerate-unready-endpoints');
  const isPublished = [service?.get('spec.publishNotReadyAddresses'), annotation].some(
    (one) => one?.text === 'true',
  );
  const hasProbe = pod.get('containers').items.some((one) => one.get('readinessProbe').exists);
  return [
    ...(hasBudget
      ? []
      : [
          hazard('noDisruptionBudget', workload.at, 'no PodDisruptionBudget in this file covers the servers'),
        ]),
    ...(isSpread ? [] : [hazard('mayShareNode', pod.at, 'the pods have no anti-affinity')]),
    ...(service && hasProbe && !isPublished
      ? [
          hazard(
            'notReadyUnpublished',
            service.get('spec').at,
            `the service ${nameOf(service)} lacks publishNotReadyAddresses`,
          ),
        ]
      : []),
  ];
}
