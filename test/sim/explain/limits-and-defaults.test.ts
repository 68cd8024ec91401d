import { expect, it } from 'vitest';
import { commandInFolder } from '../../support/reports/real-command-line.ts';
import { fullSocket } from '../../support/sim/full-socket.ts';

/** The report of a scenario's run, on one line. */
async function reportOf(scenario: string): Promise<string> {
  const words = ['run', 'story.yaml', '--seed', '1', '--no-causes'];
  const { stdout } = await commandInFolder(words, { disk: { 'story.yaml': scenario } });
  return stdout.replaceAll(/\s+/g, ' ');
}

it.each([
  [
    'the default of 3.10.0',
    'release: 3.10.0',
    '7m',
    /never had a child.*after 5m.*default of ZooKeeper 3.10.0.*-Dznode/,
  ],
  [
    'a setting',
    'containerMaxNeverUsedInterval: 2s',
    '70s',
    /never had a child.*after 2s \(\w+\)\. With -Dznode/,
  ],
])(
  'explains that a container without any child was deleted because of %s',
  async (_, setting, duration, rule) => {
    const report = await reportOf(`ensemble: { servers: 1, ${setting} }
clients: { app: { session: 30s, does: [{ at: 2s, create: /locks, container: true }] } }
duration: ${duration}
expect: [{ znode: /locks }]`);
    expect(report).toMatch(rule);
    expect(report).not.toContain('last child');
  },
);

it('dates a refusal for maxClientCnxns while the server was full, not in the pause after that', async () => {
  const report = await reportOf(`ensemble: { servers: 3, syncLimit: 12, maxClientCnxns: 4 }
firstLeader: zk3
clients:
  old: { servers: [zk1], address: 10.1.1.1, session: 6s, does: [{ at: 3s, create: /lock, ephemeral: true }] }
  new: { count: 2, servers: [zk1], address: 10.1.1.1, session: 4s, start: 6s }
  other: { servers: [zk2], does: [{ at: 3s, create: /other }] }
timeline:
  - { at: 5s, stallDisk: all, for: 22s }
  - { at: 14s, disconnect: [old, zk1] }
duration: 34s
expect: [{ znode: /lock, exists: false }]`);
  // The disks work again at 27 s, and zk1 then answers the abandoned attempts at once.
  expect(Number(/([\d.]+) s \S+ could not connect: zk1 already had 4/.exec(report)?.[1])).toBeLessThan(27);
});

it('says where learner.asyncSending goes when it advises that setting', async () => {
  const scenario = fullSocket({
    expect: '{ answers: ok, to: get, client: reader, from: 3s, until: 5s, atLeast: 1 }',
  });
  expect(await reportOf(scenario)).toContain('to the zoo.cfg, or to `ensemble.otherLines`');
});

it.each([
  ['3.7.0', 'true', 'upgrade to 3.7.1 or later, because 3.7.0 ignores'],
  ['3.9.7', 'yes', 'change learner.asyncSending to `true`'],
])("on %s with learner.asyncSending=%s, doesn't advise adding that line", async (release, value, advice) => {
  const report = await reportOf(
    fullSocket({
      release,
      ensemble: `servers: 3, otherLines: learner.asyncSending=${value}`,
      expect: '{ answers: ok, to: get, client: reader, from: 3s, until: 5s, atLeast: 1 }',
    }),
  );
  expect(report).toContain(advice);
  expect(report).not.toContain('add learner.asyncSending');
});

it.each([
  ['learner.asyncSending=true', []],
  ['leaderServes=no', ['these lines have no effect in the simulation']],
  [
    'leaderServes=no learner.asyncSending=true',
    ['except for learner.asyncSending, these lines have no effect in the simulation'],
  ],
])('warns only of the otherLines that simulated servers ignore: %s', async (lines, messages) => {
  const disk = { 'story.yaml': `ensemble: { servers: 3, otherLines: ${lines} }\nduration: 1s` };
  const { stderr } = await commandInFolder(['check', 'story.yaml'], { disk });
  expect(stderr.match(/(?<=warning: ).*/g) ?? []).toEqual(messages);
});
