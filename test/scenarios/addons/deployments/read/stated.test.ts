/** A stated zoo.cfg gets every rule that a mounted one gets. */
import { expect, it } from 'vitest';
import { stringify } from 'yaml';
import { objectionOf } from '../../../../../scenarios/format/zoo-cfg/objections.ts';
import type { Problem } from '../../../../../scenarios/io/problem.ts';
import { commandInFolder } from '../../../../support/reports/real-command-line.ts';
import { compose, type Fields, objectOf, objectsOf, POD_LINES, RUOK, serverLines, SERVING } from './files.ts';

const SETTINGS = [
  'tickTime=2000',
  'initLimit=10',
  'syncLimit=5',
  'dataDir=/data',
  'autopurge.purgeInterval=1',
];
const START = 'exec /docker-entrypoint.sh zkServer.sh start-foreground';
/** Zabsim runs no script, so with this one it needs a statement. */
const WRITE = 'render > /conf/zoo.cfg; ';

/** Makes the files of one deployment, whose zoo.cfg is either mounted or written by a script. */
type Deployment = (isMounted: boolean) => { readonly zooCfg: string; readonly files: readonly string[] };

const inCompose =
  (rest: Fields | ((id: number) => Fields), env: Fields = {}, more = ''): Deployment =>
  (isMounted) => ({
    zooCfg: [...SETTINGS, ...serverLines().split(' ')].join('\n'),
    files: [
      compose({}, (id) => {
        const { volumes = [`data${id}:/data`], ...keys } = typeof rest === 'function' ? rest(id) : rest;
        return {
          environment: { ZOO_MY_ID: id, ...env },
          command: ['sh', '-c', (isMounted ? '' : WRITE) + START],
          volumes: [...(volumes as string[]), ...(isMounted ? ['./zoo.cfg:/conf/zoo.cfg'] : [])],
          ...keys,
        };
      }) + more,
    ],
  });

interface PodSet {
  readonly name?: string;
  readonly firstId?: number;
  readonly replicas?: number;
  readonly container?: Fields;
  readonly pod?: Fields;
}

const inPods =
  (sets: readonly PodSet[], lines = POD_LINES): Deployment =>
  (isMounted) => {
    const zooCfg = [...SETTINGS, ...lines].join('\n');
    const files = sets.map(({ name = 'zk', firstId = 1, replicas = 3, container, pod }) => {
      const script = `export ZOO_MY_ID=$((\${HOSTNAME##*-} + ${firstId})); ${isMounted ? '' : WRITE}${START}`;
      const mounted = isMounted ? [{ name: 'conf', mountPath: '/conf/zoo.cfg', subPath: 'zoo.cfg' }] : [];
      const volumeMounts = [{ name: 'data', mountPath: '/data' }, ...mounted];
      const objects = objectsOf({
        container: { command: ['bash', '-c', script], env: [], volumeMounts, ...container },
        pod: { volumes: [{ name: 'conf', configMap: { name: 'conf' } }], ...pod },
        set: { replicas },
      }).map((one) => (one.kind === 'StatefulSet' ? { ...one, metadata: { name } } : one));
      const map = objectOf('ConfigMap', 'conf', { data: { 'zoo.cfg': zooCfg } });
      return [...objects, ...(isMounted ? [map] : [])].map((one) => stringify(one)).join('---\n');
    });
    return { zooCfg, files };
  };

interface Checked {
  readonly problems: readonly Problem[];
  readonly warnings: readonly Problem[];
}

async function check(deployment: Deployment, isMounted: boolean) {
  const { zooCfg, files } = deployment(isMounted);
  const named = Object.fromEntries(files.map((text, index) => [`${index}.yaml`, text]));
  const { status, stdout } = await commandInFolder(
    ['check', ...Object.keys(named), '--json', '--statement', 'stated'],
    { disk: { ...named, 'zoo.cfg': zooCfg, stated: stringify(isMounted ? { accepts: [] } : { zooCfg }) } },
  );
  const { problems, warnings } = JSON.parse(stdout.split('\n')[0] ?? '') as Checked;
  const names = [...problems, ...warnings].map((one) => objectionOf(one)?.name ?? one.cause ?? one.message);
  return { status, findings: [...new Set(names)].toSorted() };
}

const ASKS_RUOK = { healthcheck: { test: 'echo ruok | nc localhost 2181 | grep imok' } };
const HEALTHY = '{ condition: service_healthy }';
const WAITING_APP = `  app: { image: app, depends_on: { zk1: ${HEALTHY}, zk2: ${HEALTHY}, zk3: ${HEALTHY} } }\n`;
const EAST_AND_WEST = ['east-0', 'east-1', 'west-0'].map(
  (pod, index) => `server.${index + 1}=${pod}.peers:2888:3888;2181`,
);

it.each<[string, Deployment, number, string?]>([
  ['sound services', inCompose({}), 0],
  ['a healthcheck that always fails', inCompose(ASKS_RUOK, {}, WAITING_APP), 1, 'failingCheck'],
  ['forceSync=no in JVMFLAGS', inCompose({}, { JVMFLAGS: '-Dzookeeper.forceSync=no' }), 1, 'noFsync'],
  ['a heap above the limit', inCompose({ mem_limit: '1g' }, { JVMFLAGS: '-Xmx2g' }), 1, 'heapAboveLimit'],
  ['an unknown JVM option', inCompose({}, { JVMFLAGS: '-Dother=1' }), 1, 'an option of the JVM in JVMFLAGS'],
  ['an unknown key', inCompose({ runtime: 'other' }), 1, '`runtime`'],
  [
    'read-only data',
    inCompose((id) => ({ volumes: [`data${id}:/data:ro`] })),
    1,
    'the read-only mount at /data',
  ],
  ['one volume for all servers', inCompose({ volumes: ['data:/data'] }), 2, 'sharedDataDir'],
  ['one id for all servers', inCompose({}, { ZOO_MY_ID: 1 }), 2, 'wrongId'],
  ['sound pods', inPods([{}]), 0],
  ['a refused probe', inPods([{ container: { livenessProbe: RUOK } }]), 1, 'refusedProbe'],
  ['pods that wait for each other', inPods([{ container: { readinessProbe: SERVING } }]), 1, 'orderedStart'],
  ['pods on the host network', inPods([{ pod: { hostNetwork: true } }]), 1, '`hostNetwork`'],
  [
    'two StatefulSets in two files',
    inPods(
      [
        { name: 'east', replicas: 2 },
        { name: 'west', firstId: 3, replicas: 1 },
      ],
      EAST_AND_WEST,
    ),
    0,
  ],
])(
  '`check` finds the same with a stated zoo.cfg as with a mounted one for %s',
  async (_, deployment, status, name) => {
    const expected = { status, findings: name ? [name] : [] };
    expect([await check(deployment, true), await check(deployment, false)]).toEqual([expected, expected]);
  },
);

const OWN_IMAGE = { image: 'example/kafka:1.0.2', command: ['bin/zookeeper-server-start.sh', 'my.cfg'] };

it.each<[string, Deployment, string]>([
  [
    'a probe that an old release passes',
    inPods([{ container: { ...OWN_IMAGE, livenessProbe: RUOK } }]),
    'the livenessProbe, whose word is in no whitelist of the file',
  ],
  [
    'a healthcheck that an old release passes',
    inCompose({ ...OWN_IMAGE, ...ASKS_RUOK }, {}, WAITING_APP),
    'healthcheck',
  ],
  [
    'ZooKeeper options that its script may pass on',
    inCompose(OWN_IMAGE, { KAFKA_OPTS: '-Dzookeeper.forceSync=no' }),
    'an option of the JVM in KAFKA_OPTS',
  ],
])(
  'with a stated zoo.cfg and an unknown image, `check` reports %s as not tested',
  async (_, deployment, name) => {
    expect(await check(deployment, false)).toEqual({ status: 1, findings: [name] });
  },
);
