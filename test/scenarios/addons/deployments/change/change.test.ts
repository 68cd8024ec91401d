import { describe, expect, it } from 'vitest';
import { commandInFolder, type EndedInFolder } from '../../../../support/reports/real-command-line.ts';
import { type Changes, compose, manifest, POD_LINES, serverLines, SERVING } from '../read/files.ts';

const cfg = (servers: number, ...lines: readonly string[]): string =>
  [
    'tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181',
    ...Array.from({ length: servers }, (_, index) => `server.${index + 1}=zk${index + 1}:2888:3888`),
    ...lines,
  ].join('\n');

/** A text that does not change is one path, which rehearses a plain restart. */
const withSeeds = (words: readonly string[]): readonly string[] =>
  words.includes('--seeds') ? words : ['--seeds', '1..1', ...words];

const downtime = (before: string, after: string, ...words: readonly string[]): Promise<EndedInFolder> =>
  commandInFolder(['downtime', 'old', '--to', before === after ? 'old' : 'new', ...withSeeds(words)], {
    disk: { old: before, new: after, cluster: 'kubernetes: 1.37\naccepts: [plainRestart]' },
  });

interface Procedure {
  readonly id: string;
  readonly troubles: readonly string[];
  readonly exposedMs: number;
  readonly steps: readonly { readonly does: string; readonly servers: readonly string[] }[];
  readonly leaders: readonly { readonly leader: string }[];
}

interface Answer {
  readonly verdict: string;
  readonly defect?: string;
  readonly reasons: readonly string[];
  readonly notRehearsed: readonly string[];
  readonly errors: readonly { readonly message: string }[];
  readonly given?: Procedure;
  readonly offered?: Procedure;
}

const answer = async (before: string, after: string, ...words: readonly string[]): Promise<Answer> =>
  JSON.parse((await downtime(before, after, '--json', ...words)).stdout) as Answer;

describe('the change of a zoo.cfg', () => {
  it.each([2, 3, 5])(
    'is tried with each of %i voters as the leader, and is safe for a setting',
    async (count) => {
      const { verdict, given } = await answer(cfg(count), cfg(count, 'maxClientCnxns=100'));
      expect([verdict, given?.leaders.length]).toEqual(['safe', count]);
    },
  );

  it('leaves three servers without a spare while each loads its data', async () => {
    const exposedMs = async (...words: string[]): Promise<number> =>
      (await answer(cfg(3), cfg(3), ...words)).given?.exposedMs ?? NaN;
    expect(await exposedMs()).toBeLessThan(3000);
    expect(await exposedMs('--data', '1GB', '--sessions', '30s')).toBeGreaterThan(6000);
  });

  it('from three servers to five splits the ensemble, unlike the procedure that is saved beside it', async () => {
    const { status, stdout, folder } = await downtime(cfg(3), cfg(5), '--save', '.');
    expect([status, stdout]).toEqual([
      1,
      expect.stringMatching(/^✘ .* two servers lead[^]*Instead: change one voter/),
    ]);
    const run = async (file: string): Promise<unknown> =>
      JSON.parse((await commandInFolder(['run', file, '--seed', '1', '--json'], { folder })).stdout);
    expect(await run('change.yaml')).toHaveProperty('splitBrains');
    expect(await run('instead.yaml')).toMatchObject({ outcome: 'held', sessionsExpired: 0 });
  });

  it.each([
    ['from a standalone server to three', cfg(0), cfg(3), 'lostWrites', 'oneByOne', []],
    ['from five servers to three', cfg(5), cfg(3), 'noQuorum', 'oneByOne', []],
    ['to other ports', cfg(3), cfg(3).replaceAll('888', '889'), 'noEnd', 'allAtOnce', ['noQuorum']],
  ])('%s is unsafe, and gets a better procedure', async (_, before, after, trouble, id, troubles) => {
    const { given, offered } = await answer(before, after);
    expect(given?.troubles).toContain(trouble);
    expect(offered).toMatchObject({ id, troubles });
  });

  it('is not called safe if a whole quorum leaves at once', async () => {
    expect(await answer(cfg(3), cfg(0))).toMatchObject({
      verdict: 'unsafe',
      notRehearsed: [expect.stringContaining('a server that lags')],
    });
  });

  it('from three servers to two loses the quorum, which counts as in any other change', async () => {
    expect((await answer(cfg(3), cfg(2))).given?.troubles).toEqual(['noQuorum']);
  });

  it.each([
    ['oraclePath=/oracle', [], 1],
    ['maxClientCnxns=100', ['--strict'], 0],
  ])('to %s with %j has the status %i', async (line, words, status) => {
    expect(await downtime(cfg(0), cfg(0, line), ...words)).toMatchObject({ status });
  });

  it('by reconfig never ends if the second of two servers is stopped first', async () => {
    const dynamic = 'reconfigEnabled=true\nstandaloneEnabled=false';
    const { reasons, offered } = await answer(cfg(2, dynamic), cfg(1, dynamic));
    expect(reasons.join()).toContain('needs a quorum of the old members');
    expect(offered).toMatchObject({ troubles: [], steps: [{ does: 'reconfig' }, { does: 'stop' }] });
  });

  it('names the defect that stops an upgrade, and the setting with which it ends', async () => {
    const found = await answer(cfg(0), cfg(0), '--release', '3.4.14', '--to-release', '3.6.3');
    expect(found).toMatchObject({ defect: 'ZOOKEEPER-3056', offered: { id: 'trustEmptySnapshot' } });
  });

  it.each([
    [cfg(2).replace('zk2', 'other'), 'the move of server 2'],
    [cfg(2).replace('2181', '2182'), 'the new client port'],
    [cfg(2).replace('/data', '/other'), 'the move of the data'],
    [cfg(2, 'oraclePath=/secret'), 'the change of oraclePath'],
  ])('is not called safe if part %# of it is in no run', async (after, gap) => {
    expect(await answer(cfg(2), after)).toMatchObject({
      verdict: 'unknown',
      notRehearsed: [expect.stringContaining(gap)],
    });
  });
});

const pods = ({ set, ...rest }: Changes = {}): string =>
  manifest({ ...rest, set: { podManagementPolicy: 'Parallel', minReadySeconds: 40, ...set } });
const UPGRADE = { container: { image: 'zookeeper:3.8.5' } };
const ON_CLUSTER = ['--statement', 'cluster'];
const asking = (command: string): Changes => ({
  container: { readinessProbe: { exec: { command: ['sh', '-c', command] } } },
});
const alone = (replicas: number): string =>
  pods({ set: { replicas } }).replace(POD_LINES.join(' '), POD_LINES[0] ?? '');

describe('the change of a deployment', () => {
  it('takes the pace of the StatefulSet, and gets a slower one', async () => {
    const updateStrategy = { rollingUpdate: { maxUnavailable: 2 } };
    const { given, offered } = await answer(
      pods(),
      pods({ ...UPGRADE, set: { updateStrategy } }),
      ...ON_CLUSTER,
    );
    expect(given?.troubles).toContain('noQuorum');
    expect(offered).toMatchObject({ id: 'minReady', troubles: [] });
  });

  it('leaves out the pods below a partition', async () => {
    const { given } = await answer(
      pods(),
      pods({ ...UPGRADE, set: { updateStrategy: { rollingUpdate: { partition: 2 } } } }),
    );
    expect(given?.steps).toMatchObject([{ servers: ['zk-2'] }]);
  });

  it('stops at a pod that is never ready, and loses all pods if an operator goes on', async () => {
    const { reasons, offered } = await answer(
      pods(),
      pods(asking('echo ruok | nc localhost 2181 | grep imok')),
    );
    expect(reasons.join()).toMatch(
      /did not come to zk-1 and zk-0.*whitelist.*3 servers will be out of service/,
    );
    expect(offered).toBeUndefined();
  });

  it('gets no check mark with a probe that is not read', async () => {
    const text = pods(asking('/own/check.sh'));
    const { status, stdout } = await downtime(text, text, ...ON_CLUSTER);
    expect([status, stdout]).toEqual([
      1,
      expect.stringMatching(/^\? [^✔]*not read: the readinessProbe[^✔]*$/),
    ]);
  });

  it('loses the data of a pod without a volume', async () => {
    const text = alone(1).replaceAll('mountPath: /data', 'mountPath: /unused');
    expect((await answer(text, text)).given?.troubles).toContain('lostWrites');
  });

  it('depends on the DNS if an old release has to look up its own name', async () => {
    const text = pods({ container: { image: 'zookeeper:3.4.13' } }).replaceAll(';2181', '');
    expect((await answer(text, text)).reasons.join()).toContain('under its own name');
    const full = text.replaceAll('.peers:', '.peers.default.svc.cluster.local:');
    expect(await answer(full, full, ...ON_CLUSTER)).toMatchObject({ verdict: 'safe', reasons: [] });
  });

  it('replaces all changed containers of Compose at once', async () => {
    const found = await answer(compose(), compose({}, { image: 'zookeeper:3.9.4' }));
    expect(found).toMatchObject({
      given: { troubles: ['noQuorum'] },
      offered: { id: 'leaderLast', troubles: [] },
    });
  });

  it('never gets a server back that calls itself 0.0.0.0 in 3.5.7', async () => {
    const text = compose({}, (id) => ({
      image: 'zookeeper:3.5.7',
      environment: { ZOO_MY_ID: id, ZOO_SERVERS: serverLines().replace(`zk${id}`, '0.0.0.0') },
    }));
    expect(await answer(text, text)).toMatchObject({ verdict: 'unsafe', defect: 'ZOOKEEPER-2164' });
  });
});

describe('the answer', () => {
  const told = async (...given: Parameters<typeof downtime>): Promise<string> =>
    (await downtime(...given)).stdout.replace(/\s+/g, ' ');

  it('is unsafe with a harm that only the new file has, and only counts the old warnings', async () => {
    const limited = (memory: string): string =>
      pods({ others: [], container: { resources: { limits: { memory } } } });
    const { stdout, stderr } = await downtime(limited('8Gi'), limited('256Mi'));
    expect(stdout).toMatch(/^✘ .* the heap may grow[^]*hold only if[^]*It ends[^]*Not shown: 1 warning/);
    expect(stderr.match(/warning: \w+ \w+/g)).toEqual(['warning: the heap']);
  });

  it('has lost writes if all servers get new volumes at once, and a command for one at a time', async () => {
    const text = `${compose()}volumes: { data1, data2, data3, log1, log2, log3 }`;
    expect(await told(text, text.replace(/(data|log)\d/g, 'new-$&'))).toMatch(
      /Writes are lost.*That had no problem.*up -d --no-deps zk3/,
    );
  });

  it('does not rule out a loss if a quorum gets new volumes', async () => {
    const text = `${compose()}volumes: { data1, data2, data3, log1, log2, log3 }`;
    expect(await told(text, text.replace(/(data|log)[12]/g, 'new-$&'))).toMatch(/can be lost, because/);
  });

  it('counts a lost quorum also if the new groups survive no failure', async () => {
    expect((await answer(cfg(3), cfg(3, 'group.1=1:2', 'group.2=3'))).offered?.troubles).toContain(
      'noQuorum',
    );
  });

  it('claims nothing about writes if the data move, and tells that no spare is left', async () => {
    expect(await told(cfg(2), cfg(2).replace('/data', '/other'))).toMatch(
      /unknown whether writes are lost.*Even after the change, one failure/,
    );
  });

  it('names the releases, OnDelete, a missing probe, and the pause that helps', async () => {
    const text = pods({
      set: { minReadySeconds: 0, updateStrategy: { type: 'OnDelete' } },
      container: { readinessProbe: undefined },
    });
    expect(await told(text, text.replace('3.8.4', '3.9.3'), '--data', '900MB')).toMatch(
      /old \(3.8.4\) to new \(3.9.3\).*each timeout anew.*Instead: [^.]*pause of 40 s.*OnDelete.*no readiness probe/,
    );
  });

  it('names the DNS cache if servers wait at an old address', async () => {
    const text = pods({
      set: { minReadySeconds: 0 },
      container: { readinessProbe: { ...SERVING, periodSeconds: 5, timeoutSeconds: 5 } },
    });
    expect(await told(text, text, '--seeds', '3..3')).toContain('the DNS cache of a JVM');
  });

  it('saves a reconfig in which nobody loses a session', async () => {
    const dynamic = 'reconfigEnabled=true';
    const { folder } = await downtime(cfg(3, dynamic), cfg(4, dynamic), '--save', '.');
    const { stdout } = await commandInFolder(['run', 'change.yaml', '--seed', '1'], { folder });
    expect(stdout).toMatch(/^✔ /);
    expect(stdout).not.toMatch(/\d sessions? expired|lost (a|its) session/);
  });

  it('leaves open whether a first start with too many events ends', async () => {
    const slow = pods({
      env: [{ name: 'ZOO_TICK_TIME', value: '100' }],
      container: { readinessProbe: { tcpSocket: { port: 2181 }, initialDelaySeconds: 36_000 } },
    });
    const { reasons, notRehearsed } = await answer(slow, pods());
    expect(reasons.join()).not.toContain('never ends');
    expect(notRehearsed.join()).toContain('its run had too many events');
  });
});

describe('`zabsim downtime`', () => {
  it.each([
    ['Snapshot directory has log files', cfg(0), cfg(0, 'dataLogDir=/logs')],
    ['without portUnification', cfg(2), cfg(2, 'sslQuorum=true')],
    ['each is a standalone server', alone(1), alone(3)],
    ['only 1 of the 3 members', pods(), pods({ set: { replicas: 1 } })],
    ['refuses to change podManagementPolicy', alone(1), alone(1).replace('Parallel', 'OrderedReady')],
  ])('reads "%s" from the two files', async (message, before, after) => {
    const { verdict, errors } = await answer(before, after);
    expect([verdict, errors[0]?.message]).toEqual(['unsafe', expect.stringContaining(message)]);
  });

  it.each([
    ['two files of one kind', compose(), []],
    ['initLimit is `x`', cfg(3, 'initLimit=x'), []],
    ['15 at most', cfg(16), []],
    ['gets the new number 7', cfg(3).replace('server.3', 'server.7'), []],
    ['cannot be used with', cfg(3), ['--site', 'zk1']],
    ['needs --to and --real', cfg(3), ['--credentials', 'names=hosts']],
    ['3.44', cfg(3), ['--to-release', '3.44']],
  ])('refuses a change with "%s"', async (message, after, words) => {
    const { status, stderr } = await downtime(cfg(3), after, ...words);
    expect([status, stderr]).toEqual([2, expect.stringContaining(message)]);
  });

  it('fails its table if a probe is not read', async () => {
    const disk = { zk: alone(1).replace('tcpSocket', 'grpc') };
    const { status, stderr } = await commandInFolder(['downtime', 'zk', '--seeds', '1..1'], { disk });
    expect([status, stderr]).toEqual([1, expect.stringContaining('- "the readinessProbe"')]);
  });

  it('says first that the ensemble of its table never starts', async () => {
    const disk = { zk: manifest(asking('zkServer.sh status')) };
    const { status, stdout } = await commandInFolder(['downtime', 'zk', '--seeds', '1..1'], { disk });
    expect([status, stdout]).toEqual([
      1,
      expect.stringMatching(
        /^zk: the first start .* never ends.\n.*OrderedReady[^]*\n✘ zk fails: .*first-start/,
      ),
    ]);
  });
});
