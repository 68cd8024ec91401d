/** `check` and `downtime --to` apply or refuse each flag, and their outputs agree with their exit status. */
import { describe, expect, it } from 'vitest';
import { cfg } from '../../../scenarios/addons/deployments/change/changes.ts';
import { compose } from '../../../scenarios/addons/deployments/read/files.ts';
import { commandInFolder, type Outside } from '../../../support/reports/real-command-line.ts';

const single = (lines = ''): string => `dataDir=/data\nclientPort=2181\n${lines}`;

const disk = {
  'zoo.cfg': single(),
  'keep-alive.cfg': single('tcpKeepAlive=true'),
  'four.cfg': cfg('server.4=zk4:2888:3888'),
  'three.cfg': cfg(),
  'compose.yaml': compose({}, { mem_limit: '2g', cpus: 0.5 }),
  's.yaml': 'ensemble: { servers: 3 }\nduration: 1s',
  release: 'release: 3.4.6',
  restart: 'accepts: [plainRestart]',
};

const zabsim = (line: string, outside?: Outside) => commandInFolder(line.split(' '), { disk, ...outside });

it.each([
  ['check compose.yaml --config zoo.cfg', '--config replaces the ensemble of a scenario'],
  ['check s.yaml --config zoo.cfg --jvm-flags -Dzookeeper.forceSync=no', 'set `ensemble.jvmFlags`'],
  ['check zoo.cfg --print', '--print needs a Compose file'],
  ['check zoo.cfg --statement release', 'release:1:10: error: `release` describes the containers'],
  ['downtime zoo.cfg --statement release', '`--release` instead'],
  ['downtime zoo.cfg --to keep-alive.cfg --statement release', '`--release` instead'],
])('`%s` is refused, because a part of it would have no effect', async (line, message) => {
  expect(await zabsim(line)).toMatchObject({
    status: 2,
    stdout: '',
    stderr: expect.stringContaining(message) as string,
  });
});

it('`check` shows the CPU limit in its table and its JSON', async () => {
  expect((await zabsim('check compose.yaml')).stdout).toMatch(/CPU limit\nzk1 .* 0\.5\n/);
  expect((await zabsim('check compose.yaml --json')).stdout).toContain('"cpuLimit":0.5');
});

it('`check --jvm-flags` sets the heap, and `--print` shows it', async () => {
  const { status, stdout, stderr } = await zabsim('check compose.yaml --print --jvm-flags -Xmx4g');
  expect([status, stdout, stderr]).toEqual([
    1,
    expect.stringContaining('-Xmx4g'),
    expect.stringContaining('the heap may grow to 4,096 MiB'),
  ]);
});

describe('`downtime --to` shows one result in its headline, its JSON and its exit status', () => {
  async function viewsOf(words: string, outside?: () => Outside) {
    const line = `downtime ${words} --seeds 1..1`;
    const [text, json] = [await zabsim(line, outside?.()), await zabsim(`${line} --json`, outside?.())];
    expect(json.status).toBe(text.status);
    return { status: text.status, mark: text.stdout[0], ...(JSON.parse(json.stdout) as object) };
  }

  it.each([
    [
      'zoo.cfg --to ./zoo.cfg',
      { status: 1, mark: '?', verdict: 'unknown', toState: ['accepts:', '  - plainRestart'] },
    ],
    ['zoo.cfg --to zoo.cfg --statement restart', { status: 0, mark: '✔', verdict: 'safe' }],
    ['zoo.cfg --to zoo.cfg --release 3.9.2 --to-release 3.9.3', { status: 0, mark: '✔', verdict: 'safe' }],
    ['zoo.cfg --to keep-alive.cfg --strict', { status: 1, mark: '✘', verdict: 'safe', failsStrict: true }],
  ])('for `%s`', async (words, expected) => expect(await viewsOf(words)).toMatchObject(expected));

  it('after Ctrl-C before any run has ended', async () => {
    expect(await viewsOf('zoo.cfg --to keep-alive.cfg', () => ({ interruptWhen: () => true }))).toMatchObject(
      {
        status: 130,
        mark: '?',
        verdict: 'unknown',
        interrupted: true,
        toState: [],
      },
    );
  });

  it('after Ctrl-C once a run has lost the quorum', async () => {
    // On a terminal, the progress line names the leader of each run. zk1 leads the first run, and zk4 the last.
    const outside: Outside = {
      isTty: true,
      clockStepMs: 1000,
      interruptWhen: ({ stderr }) => stderr.includes('leader zk4'),
    };
    const { status, stdout } = await zabsim('downtime four.cfg --to three.cfg --seeds 1..1 --json', outside);
    expect({ status, ...(JSON.parse(stdout) as object) }).toMatchObject({
      status: 130,
      verdict: 'unsafe',
      interrupted: true,
      given: { troubles: ['noQuorum'] },
    });
  });
});
