/** The changes of a manifest's other objects that leave its servers alone. */
import type { DeployedServer } from '../../read/server.ts';
import { isTrue } from '../../read/booleans.ts';
import { hasLabels, isKind, labelsOf, nameOf, selects, targetOf, templateOf } from '../../read/objects.ts';
import type { Value } from '../../read/value.ts';
import { allServers, serversOf, type Version } from '../change.ts';
import { areDistinct, type Context, type ChangedField, fits, isAt, type FieldJudge } from './field.ts';
import { ACTS_ON_SERVERS, isNamedByServers, namesServer, notRun, selectsServer } from './neighbours.ts';
import { isPort } from './pod-judges.ts';

const versionsOf = ({ owner }: ChangedField): readonly Value[] =>
  [owner.old, owner.next].flatMap((one) => one ?? []);

const isOfKind = (field: ChangedField, kinds: RegExp): boolean =>
  field.of === 'object' && versionsOf(field).every((object) => kinds.test(object.get('kind').text));

// ------------------------------------------------------------------------------------------------ services

/** A port of a Service as what it does. */
function routeOf(port: Value, version: Version): string {
  const target = targetOf(port, serversOf(version)[0]?.container.pod?.container);
  const others = ['port', 'nodePort', 'appProtocol'].map((key) => port.get(key).text);
  return [target, port.get('protocol').text || 'TCP', ...others].join();
}

const SERVICE_PORT = {
  name: /^[a-z\d]([a-z\d-]*[a-z\d])?$/,
  port: true,
  targetPort: true,
  protocol: /^TCP$/,
} as const;

/** Kubernetes refuses several ports unless each has its own number and name (ValidateService). */
function areValid(ports: readonly Value[], isOld: (port: Value) => boolean): boolean {
  const names = ports.map((port) => port.get('name').text);
  return (
    ports.every((port) => isOld(port) || (fits(port, SERVICE_PORT) && isPort(port.get('port')))) &&
    areDistinct(ports.map((port) => port.get('port').text)) &&
    (ports.length === 1 || (areDistinct(names) && !names.includes('')))
  );
}

/** Each old port of a Service still leads to the same one, and keeps its name. */
const keepsPorts: FieldJudge = (field, { before, after }) => {
  if (!isOfKind(field, /^Service$/) || !isAt(field, 'object', /^spec\.ports(\.|$)/)) return false;
  const [olds = [], nexts = []] = versionsOf(field).map((service) => service.get('spec.ports').items);
  const oldNames = new Map(olds.map((port) => [routeOf(port, before), port.get('name').text]));
  const isOld = (port: Value): boolean => {
    const name = oldNames.get(routeOf(port, after));
    return (
      (name === '' || name === port.get('name').text) &&
      fits(port, { ...SERVICE_PORT, nodePort: true, appProtocol: true })
    );
  };
  return nexts.filter(isOld).length === olds.length && areValid(nexts, isOld);
};

/** A Service spells out a default, or gives the pods their names before they are ready. Clients use no such names. */
const changesNoRoute: FieldJudge = (field) => {
  if (!isOfKind(field, /^Service$/)) return false;
  const { path, old, next, owner } = field;
  if (path === 'spec.publishNotReadyAddresses')
    return isTrue(next) && owner.next?.get('spec.clusterIP').text === 'None';
  // These types only add a way to the address that the Service has.
  if (path === 'spec.type' && /^(NodePort|LoadBalancer)$/.test(next?.text ?? ''))
    return (old?.text ?? 'ClusterIP') === 'ClusterIP' && owner.next?.get('spec.clusterIP').text !== 'None';
  return (
    (!old || !next) && /^spec\.(type=ClusterIP|sessionAffinity=None)$/.test(`${path}=${(old ?? next)?.text}`)
  );
};

/** A Service with an address gives each new pod the variable NAME_PORT, which an image may take for a setting. */
function setsVariable(service: Value, context: Context): boolean {
  const prefixes = allServers(context).map(({ image }) => image?.id[0].split('_')[0]?.toLowerCase());
  return (
    service.get('spec.clusterIP').text !== 'None' &&
    [...prefixes, 'jmx', 'kafka-jmx'].some((prefix) => `${nameOf(service)}-`.startsWith(`${prefix}-`))
  );
}

/** Nobody can have used a new Service yet. An old one counts only if it leads to other pods, and to no proxy. */
const isOtherService: FieldJudge = (field, context) => {
  if (!isOfKind(field, /^Service$/)) return false;
  const services = versionsOf(field);
  if (services.some((one) => isNamedByServers(nameOf(one), context) || setsVariable(one, context)))
    return false;
  const { old, next } = field.owner;
  if (old !== undefined || next === undefined)
    return services.every((one) => !selectsServer(one, context) && !namesServer(one.get('spec'), context));
  const keys = {
    selector: true,
    ports: true,
    clusterIP: /^None$/,
    type: /^(ClusterIP|NodePort|LoadBalancer)$/,
    publishNotReadyAddresses: true,
  } as const;
  return fits(next.get('spec'), keys) && areValid(next.get('spec.ports').items, () => false);
};

// ------------------------------------------------------------------------------------------------ other objects

const onlyWatches: FieldJudge = (field) =>
  isOfKind(field, /^(ServiceMonitor|PodMonitor|PrometheusRule)$/) &&
  'The runs assume that the cluster knows the kinds of the Prometheus Operator.';

/** These do nothing until a pod names them. A class that is the default for all pods does. */
const isUnusedByServers: FieldJudge = (field, context) => {
  const isNew = field.owner.old === undefined;
  if (isNew && isOfKind(field, /^(ServiceAccount|PriorityClass)$/))
    return !isTrue(field.next?.get('globalDefault'));
  if (!isOfKind(field, /^(ConfigMap|Secret)$/)) return false;
  // A client may get its list of servers from it, and the values of a Secret are not read.
  if (namesServer(field.old, context) || (field.old && isOfKind(field, /^Secret$/))) return false;
  const names = versionsOf(field).map((object) => JSON.stringify(nameOf(object)));
  const isUsed = (name: string) => (server: DeployedServer) =>
    server.container.pod?.workload.canonical.includes(name) ?? true;
  // pod-judges.ts and containers.ts judge what a server gets from a new ConfigMap.
  return (
    (isNew && isOfKind(field, /^ConfigMap$/)) ||
    names.every((name) => !allServers(context).some(isUsed(name)))
  );
};

/** With any of these, a pod could take a node, a port or a volume from a server, or act through Kubernetes. */
const REACHES_OUT =
  /"(affinity|priorityClassName|serviceAccount(Name)?|host(Network|PID|Path|Port)|persistentVolumeClaim|privileged)":/;

/** A Service or a budget of the servers would count a pod with their labels as one of them. */
function passesForServer(workload: Value, context: Context): boolean {
  const isShared = (selector: Value): boolean =>
    selects(selector, workload) &&
    allServers(context).some(({ container: { pod } }) => pod && selects(selector, pod.workload));
  return context.siblings.some((object) =>
    isKind(object, 'Service')
      ? hasLabels(object.get('spec.selector'), labelsOf(workload)) && selectsServer(object, context)
      : isShared(object.get('spec.selector')),
  );
}

const isOtherWorkload: FieldJudge = (field, context) => {
  if (!isOfKind(field, /^(Deployment|StatefulSet)$/) || namesServer(field.old, context)) return false;
  const workloads = versionsOf(field);
  const isApart = (workload: Value): boolean =>
    !isNamedByServers(nameOf(workload), context) &&
    allServers(context).every(
      ({ container }) => container.pod && nameOf(container.pod.workload) !== nameOf(workload),
    ) &&
    ![REACHES_OUT, ACTS_ON_SERVERS].some((pattern) => pattern.test(templateOf(workload).canonical)) &&
    !passesForServer(workload, context);
  return workloads.every(isApart) && notRun(workloads.map(nameOf)[0] ?? '');
};

export const OBJECT_JUDGES: readonly FieldJudge[] = [
  keepsPorts,
  changesNoRoute,
  isOtherService,
  onlyWatches,
  isUnusedByServers,
  isOtherWorkload,
];
