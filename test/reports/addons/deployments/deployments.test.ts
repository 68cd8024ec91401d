import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import {
  compose,
  manifest,
  objectOf,
  objectsOf,
  serverLines,
  SERVING,
} from '../../../scenarios/addons/deployments/read/files.ts';
import { commandInFolder, type EndedInFolder } from '../../../support/reports/real-command-line.ts';

const zabsim = (line: string, text: string): Promise<EndedInFolder> =>
  commandInFolder(line.split(' '), { disk: { 'zk.yaml': text } });

describe('`zabsim check --strict`', () => {
  const unread = compose({}, { invented: 1 });
  const neverStarts = manifest({ container: { readinessProbe: SERVING } });

  it.each([
    ['a warning', 'zk.yaml', compose({ ZOO_AUTOPURGE_PURGEINTERVAL: 0 }), [0, 1]],
    ['a single server', 'zk.yaml', 'dataDir=/data\nclientPort=2181\n', [0, 0]],
    ['a part that is not read', 'zk.yaml --json', unread, [1, 1]],
    ['pods that wait for each other', 'zk.yaml', neverStarts, [1, 1]],
    ['an image that exits', 'zk.yaml', compose({}, { read_only: true }), [1, 1]],
    ['an error', 'zk.yaml', manifest({ set: { replicas: 1 } }), [2, 2]],
    ['a scenario that loses expectations', 'first --config zk.yaml', compose(), [0, 1]],
    ['a scenario whose ensemble is not read', 'first --config zk.yaml', unread, [1, 1]],
    ['a scenario whose ensemble never starts', 'first --config zk.yaml', neverStarts, [1, 1]],
  ])('has the right status for %s, as has the command without the flag', async (_, args, text, statuses) => {
    const [plain, strict] = [
      await zabsim(`check ${args}`, text),
      await zabsim(`check ${args} --strict`, text),
    ];
    expect([plain.status, strict.status]).toEqual(statuses);
    expect(strict.stdout).toBe(plain.stdout);
  });

  it('names the file that fails, and prints no tick', async () => {
    const { stdout, stderr } = await zabsim('check first zk.yaml --strict', neverStarts);
    expect(stderr).toContain('✘ zk.yaml: failed');
    expect(stdout).not.toContain('No error');
  });
});

describe('`zabsim check` with a deployment', () => {
  it('reads the standard input, and gives the line, the harm and the remedy', () => {
    const input = compose({ ZOO_AUTOPURGE_PURGEINTERVAL: 0 });
    const { status, stdout, stderr } = spawnSync(process.execPath, ['dist/bin/zabsim.cjs', 'check', '-'], {
      input,
      encoding: 'utf8',
    });
    expect(stderr).toMatch(/-:7:\d+: warning: autopurge.*\n {2}harm: service down.*\n {2}remedy: /);
    expect([status, stdout]).toEqual([0, expect.stringContaining('ZooKeeper 3.9.3 starts an ensemble of 3')]);
  });

  it('does not call a manifest with too few replicas an ensemble', async () => {
    const { status, stdout } = await zabsim('check zk.yaml', manifest({ set: { replicas: 1 } }));
    expect([status, stdout]).toEqual([
      2,
      'zk.yaml: this is a Kubernetes manifest whose members cannot all run: see the errors.\n',
    ]);
  });

  it('says so if the tag does not tell the release', async () => {
    const { stdout } = await zabsim('check zk.yaml', compose({}, { image: 'zookeeper:latest' }));
    expect(stdout).toContain('The file does not tell the release');
  });

  it('prints the zoo.cfg of each server', async () => {
    const { stdout } = await zabsim('check zk.yaml --print', manifest());
    expect(stdout.match(/^# .*/gm)).toEqual(
      [0, 1, 2].map((n) => `# zk-${n}: myid ${n + 1}; options of the JVM: -Xmx1000m`),
    );
    expect(stdout).toContain('\nsyncLimit=2\n');
  });

  it('has the containers in its JSON', async () => {
    const { stdout } = await zabsim('check zk.yaml --json', compose({}, { mem_limit: '2g' }));
    const first = { name: 'zk1', release: '3.9.3', myid: 1, heapMiB: 1000, memoryLimitMiB: 2048 };
    expect(JSON.parse(stdout)).toMatchObject({
      form: 'compose',
      mode: 'distributed',
      containers: [first, {}, {}],
    });
  });

  it.each(['check zk.yaml', 'check zk.yaml --print'])(
    'keeps control characters out of `%s`',
    async (line) => {
      const { stdout, stderr } = await zabsim(
        line,
        compose({ ZOO_DATA_DIR: '/a\u001b[2J' }, { image: 'zookeeper:\u001b[2J' }),
      );
      expect(stdout).toContain('[2J');
      expect(stdout + stderr).not.toContain('\u001b');
    },
  );
});

describe('a deployment in a simulation', () => {
  it.each([
    ['', 'release 3.8.4'],
    [' --release 3.9.1', 'release 3.9.1'],
  ])(
    'gives `--config` its servers and the release of its tag, unless another is named%s',
    async (flag, release) => {
      const { status, stdout } = await zabsim(
        `run first --seed 1 --timeline --config zk.yaml${flag}`,
        manifest(),
      );
      expect([status, stdout]).toEqual([
        0,
        expect.stringContaining(`syncLimit 2 · ${release}\nservers: zk-0 (1)`),
      ]);
    },
  );

  it('is no scenario', async () => {
    const { status, stderr } = await zabsim('run zk.yaml', compose());
    expect([status, stderr]).toEqual([2, expect.stringMatching(/this is a Compose file\n.*`--config`/)]);
  });

  interface Row {
    readonly id: string;
    readonly everybodyMs: { readonly median: number };
    readonly decidedBy: readonly { readonly setting: string }[];
  }
  const rowsOf = async (text: string): Promise<ReadonlyMap<string, Row>> => {
    const { stdout } = await zabsim('downtime zk.yaml --json --seeds 1..3', text);
    return new Map((JSON.parse(stdout) as { failures: Row[] }).failures.map((row) => [row.id, row]));
  };

  it('has rows for a drain, which costs an election, and for a rollout, which waits for the DNS cache', async () => {
    const rows = await rowsOf(manifest());
    expect(rows.get('drain')?.everybodyMs.median).toBeGreaterThan(200);
    expect(rows.get('drain')?.everybodyMs.median).toBeLessThan(1000);
    expect(rows.get('rollout')?.decidedBy.map(({ setting }) => setting)).toContain('dnsCache');
  });

  it('names the libraries that never come back after all pods were replaced', async () => {
    const { stdout } = await zabsim('downtime zk.yaml --seeds 1..1', manifest());
    expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(
      /never come back .*: ZooKeeper's Java client .*3\.4\.12.*; go-zookeeper\. Curator .* may not/,
    );
  });

  it('has no such rows for a Compose file', async () => {
    const rows = await rowsOf(compose());
    expect(['leader-killed', 'drain', 'rollout'].map((id) => rows.has(id))).toEqual([true, false, false]);
  });
});

describe('a deployment of which a part is not read', () => {
  const text = compose({}, { build: '.' });

  it('gets no check mark, and no word about what it survives', async () => {
    const { status, stdout } = await zabsim('check zk.yaml first', text);
    expect([status, stdout]).toEqual([1, expect.not.stringMatching(/✔|survives|goes on/)]);
    const json: unknown = JSON.parse((await zabsim('check zk.yaml --json', text)).stdout);
    expect(json).not.toHaveProperty('survives');
    expect(json).toHaveProperty('notRead.length', 1);
  });

  it('runs with `--config`, which says what it has assumed', async () => {
    const { status, stderr } = await zabsim('run first --seed 1 --config zk.yaml', text);
    expect([status, stderr]).toEqual([1, expect.stringMatching(/has assumed[^]*not read: `build`/)]);
  });
});

it('`downtime` says that it assumes right ids if one is no number, and refuses an id that is written twice', async () => {
  const { stdout } = await zabsim('downtime zk.yaml --json --seeds 1..1', compose({ ZOO_MY_ID: 'a' }));
  expect(JSON.parse(stdout)).toMatchObject({ assumed: [expect.stringContaining('the id')] });
  expect((await zabsim('downtime zk.yaml', compose({ ZOO_MY_ID: 1 }))).status).toBe(2);
});

it('a stack without any volume gets one line instead of warnings', async () => {
  const { stdout, stderr } = await zabsim(
    'check zk.yaml',
    compose({ ZOO_AUTOPURGE_PURGEINTERVAL: 0 }, { volumes: [] }),
  );
  expect([stdout, stderr]).toEqual([expect.stringContaining('suits development only'), '']);
});

describe('the files of one command', () => {
  const disk = {
    'k8s/a.yaml': stringify(objectOf('ConfigMap', 'own', { data: { ZOO_TICK_TIME: '400' } })),
    'k8s/b.yaml': manifest({ container: { envFrom: [{ configMapRef: { name: 'own' } }] } }),
  };

  it.each([
    'check k8s',
    'check k8s/a.yaml k8s/b.yaml',
    'check k8s/a.yaml,k8s/b.yaml',
    'run first --seed 1 --config k8s --timeline',
  ])('are read together by `%s`', async (line) => {
    const { status, stdout } = await commandInFolder(line.split(' '), { disk });
    expect([status, stdout]).toEqual([0, expect.stringMatching(/tickTime +(400|0\.4 s)/)]);
  });

  it.each([
    [
      objectOf('Kustomization', 'all', { patches: ['more.yaml'] }),
      /not read: `patches`[^]*kubectl kustomize/,
    ],
    [
      objectOf('HorizontalPodAutoscaler', 'a', { spec: { scaleTargetRef: { name: 'zk' } } }),
      /not read: the number/,
    ],
    [objectOf('ConfigMap', 'own', {}), /defined outside of the file/],
  ])('are not read if one may change the others (%#)', async (object, words) => {
    const { stderr } = await commandInFolder(['check', 'k8s'], {
      disk: { ...disk, 'k8s/c.yaml': stringify(object) },
    });
    expect(stderr).toMatch(words);
  });

  it('may each have one member', async () => {
    const fileOf = (id: number): string => {
      const env = [
        { name: 'ZOO_MY_ID', value: `${id}` },
        { name: 'ZOO_SERVERS', value: serverLines() },
      ];
      const items = objectsOf({ env, container: { command: undefined }, set: { replicas: 1 } });
      return stringify({ apiVersion: 'v1', items }).replace(/: (zk|peers)$/gm, `: zk${id}`);
    };
    const members = Object.fromEntries([1, 2, 3].map((id) => [`k8s/${id}.yaml`, fileOf(id)]));
    const { stdout } = await commandInFolder(['check', 'k8s'], { disk: members });
    expect(stdout.match(/survives the failure of 1/g)).toHaveLength(3);
  });
});

it('`zabsim check` shows the client port of each server, the lines that differ, and the allowed words', async () => {
  const text = compose({}, (id) => ({
    image: 'bitnami/zookeeper:3.9.3',
    environment: {
      ...{ ALLOW_ANONYMOUS_LOGIN: 'yes', ZOO_SERVER_ID: id, ZOO_PORT_NUMBER: 12_180 + id },
      ZOO_SERVERS: 'zk1:2888:3888,zk2:2888:3888,zk3:2888:3888',
    },
  }));
  const { stdout, stderr } = await zabsim('check zk.yaml', text);
  expect(stdout).toMatch(/zk1 .* 12181 .*\n.*zk2 .* 12182 .*\n.*zk3 .* 12183 [^]*words: mntr and srvr\./);
  expect(stderr).toContain('server 2 has the client port 12181, but it listens at 12182');
});
