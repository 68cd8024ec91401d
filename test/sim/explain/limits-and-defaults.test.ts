import { expect, it } from 'vitest';
import { commandInFolder } from '../../support/reports/real-command-line.ts';
import { fullSocket } from '../../support/sim/full-socket.ts';

/** The report of a scenario's run, on one line. */
async function reportOf(scenario: string): Promise<string> {
  const words = ['run', 'story.yaml', '--seed', '1'];
  const { stdout } = await commandInFolder(words, { disk: { 'story.yaml': scenario } });
  return stdout.replaceAll(/\s+/g, ' ');
}

it.each([
  ['the default of 3.10.0', 'release: 3.10.0', '7m'],
  ['a setting', 'containerMaxNeverUsedInterval: 2s', '70s'],
])(
  'a container that never had a child, and was deleted by %s, gets the edit that keeps it',
  async (_, setting, duration) => {
    const report = await reportOf(`ensemble: { servers: 1, ${setting} }
clients: { app: { session: 30s, does: [{ at: 2s, create: /locks, container: true }] } }
duration: ${duration}
expect: [{ znode: /locks }]`);
    expect(report).toMatch(
      /zk1 deleted the unused container.*--vary ensemble.containerMaxNeverUsedInterval=0s/,
    );
  },
);

it('a client that a full server refused gets the limit maxClientCnxns in its report', async () => {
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
  expect(report).toMatch(/maxClientCnxns|limit of ZooKeeper/);
});

it.each([
  ['3.9.7', true],
  ['3.7.0', false],
])(
  'on %s, a full socket gets learner.asyncSending as an edit only if that helps (%s)',
  async (release, helps) => {
    const report = await reportOf(
      fullSocket({
        release,
        expect: '{ answers: ok, to: get, client: reader, from: 3s, until: 5s, atLeast: 1 }',
      }),
    );
    expect(report.includes('ensemble.otherLines=learner.asyncSending=true')).toBe(helps);
  },
);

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
