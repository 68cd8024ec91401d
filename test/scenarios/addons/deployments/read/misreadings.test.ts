import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { commandInFolder } from '../../../../support/reports/real-command-line.ts';
import { type Changes, compose, type Fields, manifest, objectsOf, POD_LINES, read, told } from './files.ts';

async function checked(disk: Readonly<Record<string, string>>): Promise<string> {
  const { stdout, stderr } = await commandInFolder(['check', '.'], { disk });
  return stderr + stdout;
}

const single = (image: string, environment: Fields, rest?: Fields): string =>
  stringify({ services: { zk: { image, environment, ...rest } } });
const causes = (text: string): readonly string[] => told(text).map((one) => one.replace(/:.*/s, ''));
const SURVIVES = 'It survives the failure of 1';

describe('a list of servers that the variables lack', () => {
  const starting = (script: string): string =>
    manifest({
      container: {
        env: [],
        command: [
          'bash',
          '-c',
          `${script}\nexport ZOO_MY_ID=$((\${HOSTNAME##*-}+1))\nexec /docker-entrypoint.sh zkServer.sh start-foreground`,
        ],
      },
    });
  const exported = `export ZOO_SERVERS="${POD_LINES.join(' ')}"`;

  it('is read from a plain script', async () => {
    expect(await checked({ 'zk.yaml': starting(exported) })).toContain(SURVIVES);
  });

  it.each([
    ['a branch', starting(`if [ -f /data/myid ]; then ${exported}; fi`)],
    ['the image', starting(exported.replace('export ', ''))],
    ['another script', starting('source /settings.sh')],
    ['a Secret', manifest({ container: { env: [], envFrom: [{ secretRef: { name: 'a' } }] } })],
    ['the shell of the user', single('bitnami/zookeeper:3.9.3', { ZOO_SERVERS: '${LIST}' })],
  ])('is unknown if %s decides', async (_, text) => {
    const answer = await checked({ 'zk.yaml': text });
    expect(answer).toMatch(/(is|are) unknown/);
    expect(answer).not.toMatch(/standalone|single server|survives|are not in one/);
  });

  it("is not read, and no error, if Bitnami's replicas get it from a Secret", async () => {
    const env = [{ name: 'ZOO_SERVERS', valueFrom: { secretKeyRef: { name: 'a', key: 'b' } } }];
    const zk = manifest({ container: { image: 'bitnami/zookeeper:3.9.3', command: undefined, env } });
    const { status, stdout, stderr } = await commandInFolder(['check', 'zk'], { disk: { zk } });
    expect([status, stderr]).toEqual([1, expect.stringContaining('not read: the members in `ZOO_SERVERS`')]);
    expect(stderr + stdout).not.toMatch(/standalone|single server/);
  });
});

describe('a kustomization', () => {
  const inProd = manifest({
    env: [{ name: 'ZOO_SERVERS', value: POD_LINES.join(' ').replaceAll('peers', 'peers.prod.svc') }],
  });
  it.each([
    ['namespace: prod\ncommonLabels: { team: a }', SURVIVES],
    ['namespace: test', 'not read: where `zk-0.peers.prod.svc` leads'],
    ['patches:\n- path: more.yaml', 'not read: `patches`'],
  ])('with %j gives "%s"', async (keys, answer) => {
    expect(
      await checked({
        'zk.yaml': inProd,
        'kustomization.yaml': `resources:\n  # ours\n  - zk.yaml\n${keys}`,
      }),
    ).toContain(answer);
  });

  it.each([
    ['namePrefix: a-', true],
    ['patches: [{ path: more.yaml }]', false],
  ])('with %j leaves the finding about a volume: %s', async (key, isTold) => {
    const text = manifest({ container: { volumeMounts: [{ name: 'data', mountPath: '/data' }] } });
    const answer = await checked({ 'zk.yaml': text, 'kustomization.yaml': `resources: [zk.yaml]\n${key}` });
    expect(answer.includes('no volume that lasts')).toBe(isTold);
  });
});

describe('data on a hostPath', () => {
  const onNode = (pod: Fields, replicas: number): Changes => ({
    pod: { volumes: [{ name: 'data', hostPath: { path: '/srv' } }], ...pod },
    set: { replicas, volumeClaimTemplates: [{ metadata: { name: 'datalog' } }] },
    env: replicas === 1 ? [{ name: 'ZOO_SERVERS', value: '' }] : [],
  });
  it.each([
    ['stay behind if a pod can move', onNode({ nodeSelector: { disk: 'ssd' } }, 3), ['dataOnNode']],
    ['last if the pod has one node', onNode({ nodeSelector: { 'kubernetes.io/hostname': 'a' } }, 1), []],
    ['are shared by the pods of one node', onNode({ nodeName: 'a' }, 3), ['sharedDataDir', 'sharedDataDir']],
  ])('%s', (_, changes, found) => {
    expect(causes(manifest(changes))).toEqual(found);
  });
});

it('a read-only root ends the container, unless the folder of the zoo.cfg is mounted', () => {
  expect(causes(compose({}, { read_only: true }))).toEqual(['readOnlyRoot']);
  expect(causes(compose({}, { read_only: true, tmpfs: ['/conf'] }))).toEqual([]);
});

it.each([
  ['zookeeper', 'JVMFLAGS', 'KAFKA_OPTS'],
  ['bitnami/zookeeper', 'SERVER_JVMFLAGS', 'JAVA_OPTS'],
  ['bitnami/zookeeper', 'ZOO_TLS_CLIENT_KEYSTORE_FILE', 'ZOO_TLS_KEYSTORE_FILE'],
  ['bitnami/zookeeper', 'ZOO_SERVER_PASSWORDS_FILE', 'ZOO_ENABLE_METRICS'],
  ['confluentinc/cp-zookeeper', 'ZOOKEEPER_ADMIN_SERVER_PORT', 'ZOOKEEPER_ADMIN_PORT'],
])('%s reads %s, and ignores %s', (image, known, ignored) => {
  expect(read(single(image, { [known]: '1', [ignored]: '1' }))?.deployment?.servers[0]?.ignored).toEqual([
    ignored,
  ]);
});

describe('containers that name their machine', () => {
  const ZOO_SERVERS = [1, 2, 3].map((id) => `server.${id}=192.0.2.7:288${id}:388${id};2181`).join(' ');
  const env = { ZOO_SERVERS, ZOO_CFG_EXTRA: 'quorumListenOnAllIPs=true' };
  const published = (id: number): Fields => ({
    ports: [`288${id}:288${id}`, { target: 3880 + id, published: 3880 + id }],
  });

  it.each([
    ['fail with it', compose(env, published), 'It stops if the machine 192.0.2.7 fails'],
    ['must publish their ports', compose(env), 'not read: where'],
    ['cannot bind its address', compose({ ZOO_SERVERS }, published), 'cannot listen on `192.0.2.7`'],
    ['cannot share a client port in its network', compose(env, { network_mode: 'host' }), 'listens at'],
  ])('%s', async (_, text, answer) => {
    expect(await checked({ 'zk.yaml': text })).toContain(answer);
  });

  it.each([
    ['their server lines', env],
    [
      'clientPort',
      {
        ZOO_SERVERS: ZOO_SERVERS.replaceAll(';2181', ''),
        ZOO_CFG_EXTRA: `${env.ZOO_CFG_EXTRA} clientPort=2181`,
      },
    ],
  ])('can be simulated, although they have the same port in %s', async (_, variables) => {
    const disk = {
      'zk.yaml': compose(variables, published),
      'story.yaml':
        'ensemble: { config: zk.yaml }\nclients: { ann: { does: [{ at: 2s, create: /a }] } }\nduration: 4s',
    };
    const { status } = await commandInFolder(['run', 'story.yaml', '--seed', '1'], {
      disk,
    });
    expect(status).toBe(0);
    expect(new Set(read(disk['zk.yaml'])?.config?.servers.map(({ clientPort }) => clientPort)).size).toBe(3);
  });
});

it('equal StatefulSets in two namespaces are two ensembles', () => {
  const items = ['prod', 'test'].flatMap((namespace) =>
    objectsOf().map((one) => ({ ...one, metadata: { ...(one.metadata as Fields), namespace } })),
  );
  expect(told(JSON.stringify({ apiVersion: 'v1', items }, undefined, 2))).toEqual([
    expect.stringContaining('with prod/zk-0, and are left out: test/zk-0'),
  ]);
});
