/** The objects of a manifest, and how they find each other by names, namespaces and labels. */
import { isTrue } from './booleans.ts';
import { boundedValues, type Value } from './value.ts';
import type { Pod } from './container.ts';

/** The objects that a workload can refer to. */
export interface Manifest {
  /** The namespace into which the workload goes. Empty if the files do not tell it. */
  readonly namespace: string;
  readonly all: (kind: string) => readonly Value[];
  /** The keys of a ConfigMap. */
  readonly dataOf: (name: Value) => ReadonlyMap<string, Value> | undefined;
  readonly valueOf: ReturnType<typeof boundedValues>;
}

export const nameOf = (object: Value): string => object.get('metadata.name').text;
export const isKind = (object: Value, kind: string): boolean => object.get('kind').text === kind;
export const templateOf = (workload: Value): Value =>
  isKind(workload, 'Pod') ? workload : workload.get('spec.template');

export const containersIn = (workload: Value): readonly Value[] =>
  templateOf(workload).get('spec.containers').items;

export const sidecarsOf = ({ workload, container }: Pick<Pod, 'workload' | 'container'>): readonly Value[] =>
  containersIn(workload).filter((one) => one.get('name').text !== container.get('name').text);

export const namespaceOf = (object: Value): string => object.get('metadata.namespace').text;
const folderOf = ({ at }: Value): string => at.file.replace(/[^/\\]*$/, '');
export const objectsIn = (documents: readonly Value[]): readonly Value[] =>
  documents.flatMap((one) => (one.get('items').exists ? one.get('items').items : one));

/** An object without a namespace may be applied in any. Of several with one name, the nearest counts, or else none. */
function nearestTo(workload: Value, namesakes: readonly Value[] = []): Value | undefined {
  const space = namespaceOf(workload);
  const exact = namesakes.filter((one) => namespaceOf(one) === space);
  const visible =
    exact.length > 0 ? exact : namesakes.filter((one) => space === '' || namespaceOf(one) === '');
  const beside = visible.filter((one) => folderOf(one) === folderOf(workload));
  return (
    visible.findLast(({ at }) => at.file === workload.at.file) ??
    [beside, visible].find(({ length }) => length === 1)?.[0]
  );
}

/** `namespace` is that of a kustomization, which replaces those of the objects. */
export function manifestsOf(objects: readonly Value[], namespace?: string): (workload: Value) => Manifest {
  const kinds = new Map<string, Map<string, Value[]>>();
  const named = (kind: string) => kinds.getOrInsertComputed(kind, () => new Map<string, Value[]>());
  for (const one of objects)
    named(one.get('kind').text)
      .getOrInsertComputed(nameOf(one), () => [])
      .push(one);
  const valueOf = boundedValues();
  return (workload) => ({
    namespace: namespace ?? namespaceOf(workload),
    all: (kind) => [...named(kind).values()].flatMap((namesakes) => nearestTo(workload, namesakes) ?? []),
    dataOf: ({ text }) => nearestTo(workload, named('ConfigMap').get(text))?.get('data').entries,
    valueOf,
  });
}

/** Where a port of a Service leads. `targetPort` is the port itself by default, and may be a name in the container. */
export function targetOf(port: Value, container: Value | undefined): string {
  const target = port.get('targetPort').text || port.get('port').text;
  return container?.get('ports').itemNamed(target)?.get('containerPort').text ?? target;
}

export const publishesUnready = (service: Value): boolean =>
  isTrue(service.get('spec.publishNotReadyAddresses')) ||
  service.get('metadata.annotations').entries.get('service.alpha.kubernetes.io/tolerate-unready-endpoints')
    ?.text === 'true';

/** The only node on which the pods can run. */
export function nodeOf(workload: Value): string | undefined {
  const [pod, label] = [templateOf(workload).get('spec'), 'kubernetes.io/hostname'];
  const terms = pod.get(
    'affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms',
  ).items;
  const required = terms
    .flatMap((term) => term.get('matchExpressions').items)
    .filter((one) => terms.length === 1 && one.get('key').text === label && one.get('operator').text === 'In')
    .flatMap((one) => one.get('values').items);
  const named = pod.entries.get('nodeName') ?? pod.get('nodeSelector').entries.get(label);
  return (named ?? (required.length === 1 ? required[0] : undefined))?.text;
}

type Labels = ReadonlyMap<string, string>;

/** A StatefulSet gives each pod its name and its number as labels. */
export function labelsOf(workload: Value, pod?: string): Labels {
  const labels = new Map(
    [...templateOf(workload).get('metadata.labels').entries].map(([key, { text }]) => [key, text]),
  );
  if (pod === undefined || !isKind(workload, 'StatefulSet')) return labels;
  return labels
    .set('statefulset.kubernetes.io/pod-name', pod)
    .set('apps.kubernetes.io/pod-index', pod.replace(/^.*-/, ''));
}

export const hasLabels = (wanted: Value, labels: Labels): boolean =>
  [...wanted.entries].every(([key, { text }]) => labels.get(key) === text);

/** An empty selector selects all pods, and a missing one selects none. */
export function selects(selector: Value, workload: Value): boolean {
  const labels = labelsOf(workload);
  const holds = (rule: Value): boolean => {
    const [label, operator] = [labels.get(rule.get('key').text), rule.get('operator').text];
    const isFound = operator.endsWith('In')
      ? rule.get('values').items.some(({ text }) => text === label)
      : label !== undefined;
    return isFound !== operator.includes('Not');
  };
  return (
    selector.exists &&
    hasLabels(selector.get('matchLabels'), labels) &&
    selector.get('matchExpressions').items.every(holds)
  );
}
