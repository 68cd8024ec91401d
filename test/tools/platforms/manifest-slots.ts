/** The parts of a manifest that a drawn change can edit. The first word of a path names the object. */
import type { Filling, Slots } from './changes.ts';

const SERVERS = [1, 2, 3].map((id) => `server.${id}=zk-${id - 1}.peers:2888:3888;2181`).join(' ');
const MEMBERS = { name: 'ZOO_SERVERS', value: SERVERS };
const PURGE = { name: 'ZOO_AUTOPURGE_PURGEINTERVAL', value: '1' };
const SETS_ID =
  'export ZOO_MY_ID=$((${HOSTNAME##*-} + 1)); exec /docker-entrypoint.sh zkServer.sh start-foreground';
const podName = (fieldRef: object): object => ({ name: 'POD_NAME', valueFrom: { fieldRef } });
const PORT = { tcpSocket: { port: 2181 } };
const ADMIN = { port: 8080, path: '/commands/ruok' };
const mounts = (more: object): object[] =>
  ['data', 'datalog'].map((path) => ({ name: 'data', mountPath: `/${path}`, subPath: path, ...more }));
const claim = (storage: string, more: object = {}, ofSpec: object = {}): object[] => [
  {
    ...more,
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } }, ...ofSpec },
  },
];
const LABELS = { app: 'zk' };

export const MANIFEST_SLOTS: Slots = {
  'container.image': ['zookeeper:3.9.3', 'docker.io/zookeeper:3.9.3', 'zookeeper:3.9.4'],
  'container.imagePullPolicy': [undefined, 'IfNotPresent', 'Always'],
  'container.env': [
    [MEMBERS, PURGE],
    [PURGE, MEMBERS],
    [MEMBERS, PURGE, { name: 'TZ' }],
    [MEMBERS, PURGE, { name: 'TZ', value: '' }],
    [MEMBERS, PURGE, podName({ fieldPath: 'metadata.name' })],
    [MEMBERS, PURGE, podName({ fieldPath: 'metadata.name', apiVersion: 'v1' })],
  ],
  'container.ports': [
    undefined,
    [],
    [{ containerPort: 2181 }],
    [{ containerPort: 2181, protocol: 'TCP' }],
    [{ containerPort: 2181, name: 'client' }],
  ],
  'container.resources': [
    undefined,
    {},
    { requests: { cpu: 0.5, memory: '2Gi' } },
    { requests: { cpu: '500m', memory: '2048Mi' } },
    { requests: { cpu: '500m', memory: 2_147_483_648 } },
    { requests: { cpu: 1, memory: '2Gi' } },
    { requests: { cpu: '1000m', memory: '2Gi' }, limits: {} },
  ],
  'container.readinessProbe': [
    PORT,
    { ...PORT, periodSeconds: 10, timeoutSeconds: 1, initialDelaySeconds: 0 },
    { ...PORT, failureThreshold: 3, successThreshold: 1 },
    { ...PORT, periodSeconds: 5 },
    { httpGet: ADMIN },
    { httpGet: { ...ADMIN, scheme: 'HTTP' } },
  ],
  'container.volumeMounts': [mounts({}), mounts({ readOnly: false }), mounts({}).reverse()],
  'container.securityContext': [undefined, {}, { privileged: false }],
  'container.terminationMessagePolicy': [undefined, 'File', 'FallbackToLogsOnError'],
  'container.terminationMessagePath': [undefined, '/dev/termination-log'],
  'container.tty': [undefined, false],
  'pod.terminationGracePeriodSeconds': [undefined, 30, 60],
  'pod.restartPolicy': [undefined, 'Always'],
  'pod.dnsPolicy': [undefined, 'ClusterFirst'],
  'pod.schedulerName': [undefined, 'default-scheduler'],
  'pod.hostNetwork': [undefined, false],
  'pod.enableServiceLinks': [undefined, true, false],
  'pod.securityContext': [undefined, {}, { fsGroup: 1000 }],
  'pod.affinity': [undefined, {}],
  'pod.nodeSelector': [undefined, {}, { disk: 'ssd' }],
  'pod.tolerations': [undefined, [], [{ key: 'db', operator: 'Exists' }]],
  'pod.volumes': [
    undefined,
    [{ name: 'notes', configMap: { name: 'notes' } }],
    [{ name: 'notes', configMap: { name: 'notes', defaultMode: 420 } }],
    [{ name: 'notes', configMap: { name: 'notes', defaultMode: 493 } }],
    [{ name: 'notes', emptyDir: {} }],
    [{ name: 'notes' }],
  ],
  'template.annotations': [undefined, {}, { 'checksum/config': 'a' }, { 'checksum/config': 'b' }],
  'template.labels': [LABELS, { ...LABELS, tier: 'data' }],
  'template.creationTimestamp': [undefined, null],
  'set.annotations': [undefined, { owner: 'data' }],
  'spec.minReadySeconds': [undefined, 0],
  'spec.revisionHistoryLimit': [undefined, 10, 3],
  'spec.podManagementPolicy': [undefined, 'OrderedReady', 'Parallel'],
  'spec.updateStrategy': [
    undefined,
    { type: 'RollingUpdate' },
    { type: 'RollingUpdate', rollingUpdate: { partition: 1 } },
    { type: 'RollingUpdate', rollingUpdate: { partition: 2 } },
    { type: 'OnDelete', rollingUpdate: null },
  ],
  'spec.volumeClaimTemplates': [
    claim('1Gi'),
    claim('1024Mi'),
    claim('1Gi', { apiVersion: 'v1', kind: 'PersistentVolumeClaim' }),
    claim('1Gi', {}, { volumeMode: 'Filesystem' }),
    claim('2Gi'),
  ],
  'map.data': [{ owner: 'data' }, { owner: 'platform' }],
  'service.publishNotReadyAddresses': [true, false],
};

export function manifestWith(filling: Filling): readonly object[] {
  const part = (name: string): object =>
    Object.fromEntries(
      [...filling].flatMap(([path, value]) =>
        path.startsWith(`${name}.`) ? [[path.slice(name.length + 1), value]] : [],
      ),
    );
  const container = { name: 'server', command: ['bash', '-c', SETS_ID], ...part('container') };
  const template = { metadata: part('template'), spec: { containers: [container], ...part('pod') } };
  return [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'notes' }, ...part('map') },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'peers' },
      spec: { clusterIP: 'None', selector: LABELS, ports: [{ port: 2181 }], ...part('service') },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name: 'zk', ...part('set') },
      spec: {
        serviceName: 'peers',
        replicas: 3,
        selector: { matchLabels: LABELS },
        template,
        ...part('spec'),
      },
    },
  ];
}
