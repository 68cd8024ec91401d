/** The fields of a server's pod that are known to be harmless. The judges check only a part of what Kubernetes does. */
import { differenceBy } from 'es-toolkit/array';
import { isKind, nameOf, namespaceOf } from '../../read/objects.ts';
import { amountOf } from '../../read/quantity.ts';
import type { Value } from '../../read/value.ts';
import { serversOf } from '../change.ts';
import {
  areDistinct,
  type Context,
  type ChangedField,
  fits,
  isAt,
  type FieldJudge,
  LOG_SETTINGS,
  onlyGets,
  PLAIN_KEY,
  SCRATCH_FOLDER,
} from './field.ts';

const POD = 'spec.template.spec.';

/** The path below the pod's `spec`, or that in the container. It is empty for any other field. */
const inPod = ({ of, path }: ChangedField): string =>
  of === 'container' ? path : of === 'workload' && path.startsWith(POD) ? path.slice(POD.length) : '';

const setting = (field: ChangedField): string => `${inPod(field)}=${field.next?.text ?? ''}`;

/** The first only changes what Kubernetes reports. It stores the others, although they are empty. */
const WITHOUT_EFFECT = /^(terminationMessagePolicy="\w+"|(securityContext|affinity)=\{\})$/;

const hasNoEffect: FieldJudge = (field) =>
  [field.old, field.next].every((one) => !one || WITHOUT_EFFECT.test(`${inPod(field)}=${one.canonical}`));

/** A pod with a secret of its own no longer gets those of its ServiceAccount. */
const pullsImage: FieldJudge = (field) =>
  ((/^imagePullPolicy=(Always|IfNotPresent|)$/.test(setting(field)) && field.old?.text !== 'Never') ||
    (/^imagePullSecrets(\.|$)/.test(inPod(field)) &&
      onlyGets(field, `${POD}imagePullSecrets`, (item) => fits(item, { name: /^[a-z\d.-]+$/ })))) &&
  'The runs assume that each node can pull the image with the new policy and secrets.';

const USUAL_GRACE_SECONDS = 30;

const graceOf = (workload: Value | undefined): number => {
  const value = workload?.get(`${POD}terminationGracePeriodSeconds`);
  return value?.exists ? amountOf(value) : USUAL_GRACE_SECONDS;
};

/** A server may take longer to stop, or serves a little longer before it is told to. */
const stopsLater: FieldJudge = (field, { after }) => {
  const { owner } = field;
  if (inPod(field) === 'terminationGracePeriodSeconds') return graceOf(owner.next) >= graceOf(owner.old);
  if (inPod(field) !== 'lifecycle.preStop.exec.command' || field.old !== undefined) return false;
  const command = field.next?.items.map(({ text }) => text).join(' ') ?? '';
  const [, seconds] = /^(?:(?:\/bin\/)?(?:ba)?sh -c )?(?:\/bin\/)?sleep (\d+)$/.exec(command) ?? [];
  return serversOf(after).every(({ container }) => Number(seconds) < graceOf(container.pod?.workload));
};

/** The ports of a container only give names, unless they have a `hostPort` (validateContainerPorts). */
const namesMorePorts: FieldJudge = (field) => {
  if (!isAt(field, 'container', /^ports(\.|$)/)) return false;
  const [olds = [], nexts = []] = [field.owner.old, field.owner.next].map((one) => one?.get('ports').items);
  const keyOf = (port: Value): string =>
    ['name', 'containerPort', 'hostPort', 'hostIP'].map((key) => port.get(key).text).join() +
    (port.get('protocol').text || 'TCP');
  const keys = {
    name: /^(?=.*[a-z])(?!.{16})[a-z\d]+(-[a-z\d]+)*$/,
    containerPort: true,
    protocol: /^TCP$/,
  } as const;
  return (
    differenceBy(olds, nexts, keyOf).length === 0 &&
    differenceBy(nexts, olds, keyOf).every((port) => fits(port, keys) && isPort(port.get('containerPort'))) &&
    areDistinct(nexts.map((port) => port.get('name').text).filter(Boolean))
  );
};

export const isPort = ({ text }: Value): boolean => /^[1-9]\d{0,4}$/.test(text) && Number(text) <= 65_535;

const hasWeight = (term: Value): boolean => /^([1-9]\d?|100)$/.test(term.get('weight').text);
const SELECTOR = { matchLabels: true, matchExpressions: true } as const;
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';

/** No item of these lists takes a node away from the scheduler. */
const PREFERENCES: Readonly<Record<string, (item: Value) => boolean>> = {
  [`affinity.podAntiAffinity.${PREFERRED}`]: (term) =>
    hasWeight(term) &&
    term.get('podAffinityTerm.topologyKey').exists &&
    fits(term, { weight: true, podAffinityTerm: { labelSelector: SELECTOR, topologyKey: true } }),
  [`affinity.nodeAffinity.${PREFERRED}`]: (term) =>
    hasWeight(term) && fits(term, { weight: true, preference: { matchExpressions: true } }),
  topologySpreadConstraints: (rule) =>
    ['maxSkew', 'topologyKey', 'whenUnsatisfiable'].every((key) => rule.get(key).exists) &&
    fits(rule, {
      maxSkew: /^[1-9]\d*$/,
      topologyKey: true,
      whenUnsatisfiable: /^ScheduleAnyway$/,
      labelSelector: SELECTOR,
    }),
  // Kubernetes adds tolerations for a node that has failed only if the pod has none for those keys.
  tolerations: (toleration) =>
    /^(?!node\.kubernetes\.io\/)./.test(toleration.get('key').text) &&
    !(toleration.get('operator').text === 'Exists' && toleration.get('value').exists) &&
    fits(toleration, {
      key: true,
      value: true,
      operator: /^(Equal|Exists)$/,
      effect: /^(Prefer)?NoSchedule$/,
    }),
};

const onlyPreferences: FieldJudge = (field) =>
  field.of === 'workload' &&
  Object.entries(PREFERENCES).some(
    ([path, isPreference]) =>
      `${inPod(field)}.`.startsWith(`${path}.`) && onlyGets(field, POD + path, isPreference),
  );

/** `runAsNonRoot` needs a numeric user, and the official image needs its capabilities if it starts as root. */
const haveOwnUser = ({ after }: Context): boolean =>
  serversOf(after).every(({ container: { pod } }) => {
    const users = [pod?.container, pod?.workload.get('spec.template.spec')].map((one) =>
      one?.get('securityContext.runAsUser'),
    );
    return /^[1-9]\d*$/.test(users.find((user) => user?.exists)?.text ?? '');
  });

/** A key with an unknown prefix may ask a webhook for a sidecar. */
const mayHaveOtherContainers = (template: Value): boolean =>
  template.get('spec.containers').items.length > 1 ||
  template.get('spec.initContainers').items.length > 0 ||
  ['labels', 'annotations'].some((kind) =>
    [...template.get(`metadata.${kind}`).entries.keys()].some((key) => !PLAIN_KEY.test(key)),
  );

/** A server needs none of these rights. Another container of its pod may need those that the pod loses. */
const dropsRights: FieldJudge = (field, context) => {
  const template = field.of === 'workload' ? field.owner.next?.get('spec.template') : undefined;
  if (template && mayHaveOtherContainers(template)) return false;
  const UNNEEDED =
    /^(automountServiceAccountToken=false|enableServiceLinks=false|securityContext\.(allowPrivilegeEscalation=false|privileged=false|fsGroupChangePolicy=OnRootMismatch))$/;
  const hasOwnScript = serversOf(context.after).some(({ container }) =>
    /kubectl|serviceaccount|_SERVICE_(HOST|PORT)|\bsudo\b/.test(container.revision + container.script.text),
  );
  if (hasOwnScript || field.owner.next?.get('securityContext.privileged').text === 'true') return false;
  if (UNNEEDED.test(setting(field))) return true;
  // See bitnami/containers, issue 63497.
  if (setting(field) === 'securityContext.seccompProfile.type=RuntimeDefault')
    return 'The runs assume that the seccomp profile of the container runtime allows clone3. With an old runtime, the JVM cannot start its threads.';
  const needsUser =
    setting(field) === 'securityContext.runAsNonRoot=true' ||
    (isAt(field, 'container', /^securityContext\.capabilities\.drop$/) &&
      onlyGets(field, field.path, ({ text }) => /^[A-Z_]+$/.test(text)));
  return needsUser && haveOwnUser(context);
};

const defines = ({ siblings, after }: Context, kind: string, name: string | undefined): boolean =>
  serversOf(after).every(({ container: { pod } }) =>
    siblings.some(
      (object) =>
        isKind(object, kind) &&
        nameOf(object) === name &&
        pod &&
        namespaceOf(object) === namespaceOf(pod.workload),
    ),
  );

/** No pod is created while its class or its account is missing. An old one may have had rights that the pod needs. */
const namesOwnObject: FieldJudge = (field, context) => {
  const { old, next } = field;
  if (field.of !== 'workload' || old !== undefined) return false;
  if (inPod(field) === 'serviceAccountName') return defines(context, 'ServiceAccount', next?.text);
  const priority = context.siblings.find((one) => isKind(one, 'PriorityClass') && nameOf(one) === next?.text);
  return inPod(field) === 'priorityClassName' && amountOf(priority?.get('value')) > 0;
};

/** A pod gets an empty folder for its logs, or the settings of its log from a ConfigMap of the file. */
const mountsLogs: FieldJudge = (field, context) =>
  /^(volumes|volumeMounts)(\.|$)/.test(inPod(field)) &&
  serversOf(context.after).every(({ container: { pod, files } }) => {
    const volumes = pod?.workload.get(`${POD}volumes`).items ?? [];
    const mounts = pod?.container.get('volumeMounts').items ?? [];
    const isForLogs = (mount: Value): boolean => {
      const path = mount.get('mountPath').text;
      const volume = volumes.find((one) => one.get('name').text === mount.get('name').text);
      if (volume === undefined || !fits(mount, { name: true, mountPath: true, subPath: true })) return false;
      if (SCRATCH_FOLDER.test(path)) return volume.get('emptyDir').canonical === '{}';
      return (
        LOG_SETTINGS.test(path) &&
        files.has(path) &&
        defines(context, 'ConfigMap', volume.get('configMap.name').text)
      );
    };
    const isUsedForLogs = (volume: Value): boolean => {
      const own = mounts.filter((mount) => mount.get('name').text === volume.get('name').text);
      return own.length > 0 && own.every(isForLogs);
    };
    return field.of === 'container'
      ? onlyGets(field, 'volumeMounts', isForLogs) &&
          areDistinct(mounts.map((one) => one.get('mountPath').text))
      : onlyGets(field, `${POD}volumes`, isUsedForLogs) &&
          areDistinct(volumes.map((one) => one.get('name').text));
  });

export const POD_JUDGES: readonly FieldJudge[] = [
  hasNoEffect,
  pullsImage,
  stopsLater,
  namesMorePorts,
  onlyPreferences,
  dropsRights,
  namesOwnObject,
  mountsLogs,
];
