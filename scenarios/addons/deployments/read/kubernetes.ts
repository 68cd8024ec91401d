/** Finds the pods of a manifest, with their names, variables, files and mounts. */
import { flagOf, flagsForTexts, isTrue, textsForFlags } from './booleans.ts';
import { withReferences } from './command-words.ts';
import {
  CONFIG_FILE,
  type Container,
  type Address,
  normalPath,
  MAX_CONTAINERS,
  type Mount,
  type Platform,
  serverTest,
  startsZooKeeper,
} from './container.ts';
import { mayHoldData, POD, POD_CONTAINER, POD_VOLUME, unknownKeys, WORKLOAD } from './known.ts';
import { KUSTOMIZATION_TEXT } from './forms.ts';
import { readKustomizations } from './kustomization.ts';
import { limitsOfPod } from './limits.ts';
import {
  containersIn,
  hasLabels,
  isKind,
  labelsOf,
  type Manifest,
  manifestsOf,
  nameOf,
  nodeOf,
  objectsIn,
  publishesUnready,
  sidecarsOf,
  templateOf,
} from './objects.ts';
import { normalWorkload } from './normal-workload.ts';
import { risksOf } from './pod-risks.ts';
import type { Value, Word } from './value.ts';

const KINDS =
  /\bkind"?: *["']?(StatefulSet|Deployment|ReplicationController|Pod|Service|ConfigMap|PodDisruptionBudget|HorizontalPodAutoscaler|LimitRange|Kustomization)\b/;

/** Other objects, such as Secrets, are not even parsed unless they are in a list. */
export const READ_KINDS = new RegExp(`${KINDS.source}|${KUSTOMIZATION_TEXT.source}`, 'm');

/** `companions` are the documents in the other files of the command. */
export function readManifest(
  documents: readonly Value[],
  companions: readonly Value[],
  names?: readonly string[],
): Platform {
  const [own, others] = [objectsIn(documents), objectsIn(companions)];
  const { namespace, ...overlays } = readKustomizations(others);
  const manifestOf = manifestsOf([...own, ...others], namespace);
  const all = (kind: string, objects = own): Value[] => objects.filter((one) => isKind(one, kind));
  const controllers = (objects = own): Value[] => [
    ...all('StatefulSet', objects),
    ...all('Deployment', objects),
    ...all('ReplicationController', objects),
  ];
  const owners = new Map<Container, Value>();
  const podsIn = (workloads: readonly Value[], isServer = serverTest(names)): Container[] =>
    workloads.flatMap((workload) => {
      if (owners.size > MAX_CONTAINERS) return [];
      const manifest = manifestOf(workload);
      const server = containersIn(workload).find((one) => isServer(containerOf(one, workload, manifest)));
      const pods = server
        ? podsOf(workload, manifest, (pod) => containerOf(server, workload, manifest, pod))
        : [];
      for (const pod of pods) owners.set(pod, workload);
      return pods;
    });
  // `kubectl get all` prints the pods of a controller too, so single pods count only if there is none.
  let containers: readonly Container[] = podsIn(controllers());
  if (containers.length === 0) containers = podsIn(all('Pod'));
  const map = all('ConfigMap').find((one) => one.get('data').entries.has('zoo.cfg'));
  if (containers.length === 0 && map) {
    const workload = all('StatefulSet').find((one) => nameOf(one) === nameOf(map)) ?? map;
    containers = podsOf(workload, manifestOf(map), () => onlyFiles(map, manifestOf(map)));
  }
  if (containers.length === 0) containers = podsIn(controllers(), startsZooKeeper);
  const sets = new Set(all('StatefulSet').map(nameOf));
  return {
    containers,
    ...overlays,
    neighbours: () => podsIn(controllers(others).filter((one) => !sets.has(nameOf(one)))),
    wouldRun: (host) => sets.has(/^([^.]+)-\d+(\.|$)/.exec(host)?.[1] ?? ''),
    findings: (members) =>
      [...new Set(members.flatMap((one) => owners.get(one) ?? []))].flatMap((one) =>
        risksOf(one, manifestOf(one), members.length),
      ),
  };
}

/** A ConfigMap without its pods tells the settings, and nothing about the image or the volumes. */
const onlyFiles = (map: Value, manifest: Manifest): Container => ({
  ...containerOf(map, map, manifest),
  pod: undefined,
  files: map.get('data').entries,
  unknown: [{ text: 'the pods that use this ConfigMap', at: map.at }],
  mounts: [{ path: '/', at: map.at, lasts: true }],
});

/** The pods of a StatefulSet are numbered. A service that leads to a single pod is a name of that pod. */
function podsOf(
  workload: Value,
  { all, namespace }: Manifest,
  containerIn: (pod?: string) => Container,
): readonly Container[] {
  const replicas = workload.get('spec.replicas');
  const count = replicasOf(workload);
  const first = Number(workload.get('spec.ordinals.start').text) || 0;
  const pod = templateOf(workload).get('spec');
  const scalers = all('HorizontalPodAutoscaler')
    .filter((one) => one.get('spec.scaleTargetRef.name').text === nameOf(workload))
    .map(({ at }) => ({ text: 'the number of pods, which this object changes', at }));
  const allServices = all('Service').filter((one) => one.get('spec.selector').entries.size > 0);
  return Array.from({ length: count }, (_, index) => {
    const isNumbered = isKind(workload, 'StatefulSet') || count > 1;
    const name = isNumbered ? `${nameOf(workload)}-${first + index}` : nameOf(workload);
    const fixedName = ['StatefulSet', 'Pod'].some((kind) => isKind(workload, kind)) ? name : undefined;
    const [hostname, domain] = isKind(workload, 'StatefulSet')
      ? [name, workload.get('spec.serviceName').text]
      : [pod.get('hostname').text || fixedName, pod.get('subdomain').text];
    const selecting = allServices.filter((one) =>
      hasLabels(one.get('spec.selector'), labelsOf(workload, name)),
    );
    const services = selecting.filter(
      (one) => count === 1 || !hasLabels(one.get('spec.selector'), labelsOf(workload)),
    );
    const naming = selecting.filter(
      (one) => hostname !== undefined && nameOf(one) === domain && isHeadless(one),
    );
    const container = containerIn(fixedName);
    return {
      ...container,
      unknown: [
        ...container.unknown,
        ...scalers,
        ...textsForFlags(selecting, 'spec.publishNotReadyAddresses'),
      ],
      helpers: container.helpers.map((helper) => ({ ...helper, hostname })),
      name,
      hostname,
      answersTo: (address) =>
        [
          ...naming.filter((one) => isNameOf(`${hostname ?? ''}.${nameOf(one)}`, namespace, address)),
          ...services.filter((one) => isNameOf(nameOf(one), namespace, address) && forwards(one, address)),
        ].some((one) => !address.isUnready || publishesUnready(one)),
      hosts: [name, pod.get('hostname').text, ...services.map(nameOf)],
      podHost: `${name}.${workload.get('spec.serviceName').text}.`,
      countAt: replicas.at,
      exec: `kubectl exec ${fixedName ?? `${isKind(workload, 'Deployment') ? 'deploy' : 'rc'}/${nameOf(workload)}`} --`,
      ...(replicas.exists && !/^\d+$/.test(replicas.text) && { hidden: replicas }),
    };
  });
}

function replicasOf(workload: Value): number {
  const { text } = workload.get('spec.replicas');
  return /^\d+$/.test(text) ? Math.min(Number(text), MAX_CONTAINERS + 1) : 1;
}

const isHeadless = (service: Value): boolean => service.get('spec.clusterIP').text === 'None';

/** The search path of a pod adds the namespace and the domain of the cluster to a name. */
function isNameOf(name: string, namespace: string, { host }: Address): boolean {
  const rest = host.startsWith(name)
    ? /^(?:\.([\w-]+)(?:\.svc(?:\.cluster\.local\.?)?)?)?$/.exec(host.slice(name.length))
    : null;
  return rest !== null && (rest[1] === undefined || ['', rest[1]].includes(namespace));
}

/** A service with an address of its own passes on only the ports that it lists. */
const forwards = (service: Value, { ports, isBound }: Address): boolean =>
  isHeadless(service) ||
  (!isBound &&
    ports.every((port) => service.get('spec.ports').items.some((one) => one.get('port').text === port)));

/** A claim replaces the volume with its name. The kind of a volume matters only if it may hold data. */
function unknownPartsOf(container: Value, workload: Value): readonly Word[] {
  const pod = templateOf(workload).get('spec');
  const claims = new Set(workload.get('spec.volumeClaimTemplates').items.map(nameOf));
  const volumes = new Map(pod.get('volumes').items.map((one) => [one.get('name').text, one]));
  const ofMount = (mount: Value): readonly Word[] => {
    const name = mount.get('name').text;
    if (claims.has(name)) return [];
    const volume = volumes.get(name);
    if (volume === undefined) return [{ text: `the volume \`${name}\`, which the pod lacks`, at: mount.at }];
    return mayHoldData(mount.get('mountPath').text) ? unknownKeys(volume, POD_VOLUME) : [];
  };
  return [
    ...(isKind(workload, 'Pod') ? [] : unknownKeys(workload.get('spec'), WORKLOAD)),
    ...unknownKeys(pod, POD),
    ...unknownKeys(container, POD_CONTAINER),
    ...container.get('volumeMounts').items.flatMap(ofMount),
    ...['hostNetwork', 'setHostnameAsFQDN'].flatMap((key) => textsForFlags([pod], key)),
    ...textsForFlags([container], 'securityContext.readOnlyRootFilesystem'),
    ...textsForFlags(container.get('volumeMounts').items, 'readOnly'),
    ...textsForFlags([...volumes.values()], 'persistentVolumeClaim.readOnly'),
    ...textsForFlags(container.get('envFrom').items, 'configMapRef.optional'),
    ...flagsForTexts(container),
  ];
}

const wordsOf = (container: Value): readonly string[] =>
  [...container.get('command').items, ...container.get('args').items].map(({ text }) => text);

function sharedFolders(server: Value, other: Value): readonly string[] {
  const keyOf = (mount: Value): string =>
    ['name', 'subPath', 'subPathExpr', 'mountPath'].map((key) => normalPath(mount.get(key).text)).join('\n');
  const others = new Set(other.get('volumeMounts').items.map(keyOf));
  return server
    .get('volumeMounts')
    .items.filter((mount) => others.has(keyOf(mount)))
    .map((mount) => mount.get('mountPath').text);
}

function containerOf(container: Value, workload: Value, manifest: Manifest, podName?: string): Container {
  const pod = templateOf(workload).get('spec');
  const volumes = new Map(pod.get('volumes').items.map((one) => [one.get('name').text, one]));
  const claims = new Set(workload.get('spec.volumeClaimTemplates').items.map(nameOf));
  const mountsOf = (one: Value) =>
    one.get('volumeMounts').items.map((mount) => ({ mount, volume: volumes.get(mount.get('name').text) }));
  const filesIn = (one: Value) =>
    new Map(mountsOf(one).flatMap(({ mount, volume }) => (volume ? filesOf(mount, volume, manifest) : [])));
  const scriptOf = (one: Value): string => {
    const command = wordsOf(one).join(' ');
    const named = [...filesIn(one)].filter(([path]) => !CONFIG_FILE.test(path) && command.includes(path));
    return [command, ...named.map(([, { text }]) => text)].join('\n');
  };
  const processOf = (one: Value, { at }: Value) => {
    const variables = variablesOf(one, fieldsOf(workload, manifest, podName), manifest);
    const valueOf = (name: string): string | undefined =>
      variables.env.has(name) ? manifest.valueOf(name, variables.env.get(name)?.text) : undefined;
    const command = wordsOf(one).map((word) => withReferences(word, valueOf));
    return { ...variables, command, script: { text: scriptOf(one), at }, files: filesIn(one) };
  };
  const writtenBy = (one: Value): string[] =>
    mountsOf(one)
      .filter(
        ({ mount, volume }) => !isReadOnly(mount, volume) && !mount.get('mountPath').text.endsWith('/logs'),
      )
      .map(({ mount }) => mount.get('name').text);
  const written = new Set(writtenBy(container));
  const limits = limitsOfPod(container, workload, manifest);
  return {
    name: nameOf(workload),
    pod: { workload, container, replicas: replicasOf(workload) },
    definition: normalWorkload(workload),
    revision: templateOf(normalWorkload(workload)).canonical,
    hosts: [],
    answersTo: () => false,
    redirected: pod
      .get('hostAliases')
      .items.flatMap((one) => one.get('hostnames').items.map(({ text }) => text)),
    ...limits,
    unknown: [...unknownPartsOf(container, workload), ...limits.unknown],
    helpers: [...pod.get('initContainers').items, ...sidecarsOf({ workload, container })]
      .filter((one) => writtenBy(one).some((name) => written.has(name)))
      .map((one) => ({ ...processOf(one, one), sharedFolders: sharedFolders(container, one) })),
    image: container.get('image'),
    countAt: workload.at,
    ...processOf(container, container.get(container.get('command').exists ? 'command' : 'args')),
    preparation: pod.get('initContainers').items.map(scriptOf).join('\n'),
    keepsEntrypoint: !container.get('command').exists,
    mounts: mountsOf(container).map(({ mount, volume }) =>
      mountFrom(mount, claims.has(mount.get('name').text) ? undefined : volume, workload),
    ),
    readOnlyRoot: flagOf(container.get('securityContext'), 'readOnlyRootFilesystem'),
    exec: '',
  };
}

/** `volume` is undefined if each pod has a claim of its own. */
function mountFrom(mount: Value, volume: Value | undefined, workload: Value): Mount {
  const isTemporary =
    volume?.entries.size === 1 || ['emptyDir', 'ephemeral'].some((key) => volume?.entries.has(key));
  const [folder = '', node] = [volume?.get('hostPath.path').text, nodeOf(workload)];
  const source =
    folder && node ? `/${node}${normalPath(folder)}` : volume?.get('persistentVolumeClaim.claimName').text;
  const shared = mount.get('subPathExpr').exists ? '' : source;
  return {
    path: normalPath(mount.get('mountPath').text),
    isEmpty: isTemporary,
    isReadOnly: isReadOnly(mount, volume),
    isOnAnyNode: folder !== '' && node === undefined,
    at: (isTemporary || folder ? (volume ?? mount) : mount).at,
    lasts: !isTemporary,
    shared: shared && `${shared}/${mount.get('subPath').text}`,
  };
}

const hasFiles = (volume?: Value): boolean =>
  ['configMap', 'secret', 'projected'].some((key) => volume?.get(key).exists);

const isReadOnly = (mount: Value, volume?: Value): boolean =>
  hasFiles(volume) ||
  [mount, volume?.get('persistentVolumeClaim')].some((one) => isTrue(one?.get('readOnly')));

/** The files of a ConfigMap at their paths. A Secret, or a ConfigMap that the manifest lacks, may have a zoo.cfg. */
function filesOf(mount: Value, volume: Value, { dataOf }: Manifest): (readonly [string, Word])[] {
  if (!hasFiles(volume)) return [];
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

/** The values that a `fieldRef` can ask for, as far as the file tells them. */
const fieldsOf = (
  workload: Value,
  { namespace }: Manifest,
  pod?: string,
): ReadonlyMap<string, string | undefined> =>
  new Map([
    ['metadata.name', pod],
    ['metadata.namespace', namespace || 'NAMESPACE'],
    ...[...labelsOf(workload, pod)].map(([key, text]) => [`metadata.labels['${key}']`, text] as const),
  ]);

function variablesOf(
  container: Value,
  fields: ReturnType<typeof fieldsOf>,
  { dataOf, valueOf }: Manifest,
): Pick<Container, 'env' | 'hidden' | 'secretSource'> {
  const env = new Map<string, Word>();
  const sources = container.get('envFrom').items;
  for (const source of sources)
    for (const [name, word] of dataOf(source.get('configMapRef.name')) ?? [])
      env.set(source.get('prefix').text + name, word);
  for (const entry of container.get('env').items) {
    const [name, from] = [entry.get('name').text, entry.get('valueFrom')];
    const stored = dataOf(from.get('configMapKeyRef.name'))?.get(from.get('configMapKeyRef.key').text);
    const field = fields.get(from.get('fieldRef.fieldPath').text);
    const written = entry
      .get('value')
      .text.replace(/\$\((\w+)\)/g, (_, other: string) => valueOf(other, env.get(other)?.text));
    env.set(
      name,
      stored ?? {
        text: from.exists ? valueOf(name, field) : written,
        at: entry.at,
        isComputed: from.exists || written !== entry.get('value').text,
      },
    );
  }
  const missing = sources.filter((source) => dataOf(source.get('configMapRef.name')) === undefined);
  const isNeeded = (source: Value): boolean =>
    !source.get('secretRef').exists && !flagOf(source, 'configMapRef.optional');
  return { env, hidden: missing.find(isNeeded), secretSource: missing.find((source) => !isNeeded(source)) };
}
