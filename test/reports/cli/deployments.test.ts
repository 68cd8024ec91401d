import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { compose, manifest } from '../../scenarios/deployment/files.ts';
import { commandInFolder, type EndedInFolder } from '../../support/reports/real-command-line.ts';

const zabsim = (line: string, text: string): Promise<EndedInFolder> =>
  commandInFolder(line.split(' '), { disk: { 'zk.yaml': text } });

describe('`zabsim check` with a deployment', () => {
  it('reads the standard input, and gives the line, the harm and the remedy', () => {
    const input = compose({ ZOO_AUTOPURGE_PURGEINTERVAL: 0 });
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      ['dist/reports/cli/main.js', 'check', '-'],
      { input, encoding: 'utf8' },
    );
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
      const { status, stdout } = await zabsim(`run first --seed 1 --config zk.yaml${flag}`, manifest());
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

  it('has no such rows for a Compose file', async () => {
    const rows = await rowsOf(compose());
    expect(['leader-killed', 'drain', 'rollout'].map((id) => rows.has(id))).toEqual([true, false, false]);
  });
});
