import { describe, expect, it } from 'vitest';
import { lastLine, zabsim } from '../../support/reports/small-scenarios.ts';
import { repeatIn } from '../../support/reports/tokens.ts';

const withFaults = (faults: string, rest = 'duration: 12s', files: Record<string, string> = {}) => ({
  disk: {
    ...files,
    'one.yaml': `ensemble: { servers: 3, tickTime: 500ms }
clients: { app: { session: 8s, does: [{ at: 2s, create: /a }, { every: 200ms, from: 3s, set: /a, data: '{n}' }] } }
timeline: [${faults}]
${rest}`,
  },
});
const expecting = (entry: string, duration = '12s'): string => `duration: ${duration}\nexpect: [${entry}]`;
const WIPE = '{ at: 5s, wipe: all, restartAfter: 1s }';
const LOSS = withFaults(WIPE);
const NO_TARGET = withFaults('{ at: 10ms, crash: leader }');
const RUN = 'run one.yaml --seed 1 --no-causes';

describe('lost data', () => {
  it('count as failed in the summary of several scenarios', async () => {
    const { status, stdout } = await zabsim('run one.yaml quiet.yaml --seed 1', LOSS);
    expect([status, stdout]).toEqual([1, expect.stringContaining('✘ 2 scenarios: 1 failed, 1 passed.')]);
  });

  it('fail the run, with the number of writes and a command that fails again', async () => {
    const { status, stdout } = await zabsim(RUN, LOSS);
    expect([status, stdout]).toEqual([1, expect.stringMatching(/^✘ Data lost.*went on without \d+ writes/)]);
    const again = await zabsim(repeatIn(stdout).words, LOSS);
    expect([again.status, lastLine(again.stdout)]).toEqual([1, expect.stringMatching(/^the same failure/)]);
  });

  it('pass with the line that the report prints', async () => {
    const [, line = ''] = /add to `expect`: (.*)/.exec((await zabsim(RUN, LOSS)).stdout) ?? [];
    expect((await zabsim(RUN, withFaults(WIPE, expecting(line)))).status).toBe(0);
  });

  it('fail a campaign around the scenario', async () => {
    const { status, stdout } = await zabsim('fuzz one.yaml --runs 2 --seed 1 --json', LOSS);
    expect([status, JSON.parse(stdout)]).toMatchObject([1, { outcome: 'failed' }]);
  });
});

describe('a promise that a known defect breaks', () => {
  const hung = (rest: string) => ({
    disk: {
      'one.yaml': `ensemble: { servers: 3, tickTime: 500ms }
clients: { app: { does: [{ at: 2s, create: /a }, { every: 1s, from: 8s, get: /a }] } }
timeline: [{ at: 5s, stallDisk: zk2 }, { at: 6s, crash: zk3, restartAfter: 2s }]
${rest}`,
    },
  });
  const statusWith = async (rest: string): Promise<number> => (await zabsim(RUN, hung(rest))).status;

  it('fails the run, which passes with the release that the report prints', async () => {
    const { status, stdout } = await zabsim('run one.yaml --seed 1', hung('duration: 90s'));
    expect([status, stdout]).toEqual([1, expect.stringContaining('majority-serves was broken by ZABSIM-49')]);
    const [, release = ''] = /With --release "?([^" ]+?)"?, this seed keeps/.exec(stdout) ?? [];
    expect(await statusWith(`duration: 90s\nrelease: '${release}'`)).toBe(0);
  });

  it('may be expected, but not by the name of another promise', async () => {
    expect(await statusWith(expecting('{ promise: majority-serves, is: broken }', '90s'))).toBe(0);
    expect(await statusWith(expecting('{ promise: atomicity, is: broken }', '90s'))).toBe(1);
  });
});

describe('what is not tested', () => {
  const CRASH = '{ at: 5s, crash: [leader, follower] }';

  it.each([
    ['a fault without a target', NO_TARGET],
    [
      'a state that only healing brings',
      withFaults('{ at: 5s, crash: zk1 }', expecting('{ server: zk1, state: FOLLOWING }')),
    ],
    ['a leader that only the start has had', withFaults(CRASH, expecting('{ leader: any }'))],
    [
      'a limit that ends before the fault',
      withFaults(CRASH, expecting('{ latency: writes, atMost: 1s, until: 4s }')),
    ],
    ['a latency of hours', withFaults('', expecting('{ latency: writes, atMost: 500m }'))],
    [
      'an outage of hours',
      withFaults('{ at: 5s, crash: leader }', expecting('{ outage: { atMost: 500m } }')),
    ],
  ])('is red as "not shown": %s', async (_, files) => {
    const { status, stdout } = await zabsim(RUN, files);
    expect([status, stdout]).toEqual([1, expect.stringMatching(/^\? Not shown: /)]);
  });

  it('differs from a failure in JSON', async () => {
    const [open, failed] = [await zabsim(`${RUN} --json`, NO_TARGET), await zabsim(`${RUN} --json`, LOSS)];
    expect(JSON.parse(open.stdout)).toMatchObject({
      verdict: 'failed',
      outcome: 'notTested',
      notShown: true,
    });
    expect(JSON.parse(failed.stdout)).toMatchObject({ verdict: 'failed', outcome: 'failed' });
    expect(JSON.parse(failed.stdout)).not.toHaveProperty('notShown');
  });

  it.each(['run one.yaml', 'run one.yaml --seeds 1..3', 'fuzz one.yaml --runs 3 --seed 1'])(
    'stays red if no run of `%s` tests it',
    async (words) => {
      const { status, stdout } = await zabsim(words, NO_TARGET);
      expect([status, stdout]).toEqual([1, expect.stringMatching(/^\? Not shown: /)]);
    },
  );

  it('is left to the other shards of a campaign', async () => {
    const { status, stdout } = await zabsim('fuzz --runs 1 --seed 1 --shard 2/2 --json');
    expect([status, JSON.parse(stdout)]).toMatchObject([0, { outcome: 'notTested' }]);
  });
});

describe('a right scenario is not red by luck', () => {
  /** One of the followers is down, so no seed tests both pauses. */
  const EACH = withFaults(
    '{ at: 5s, crash: any follower }, { at: 6s, pause: zk1, for: 100ms }, { at: 6s, pause: zk2, for: 100ms }',
  );

  it('if each fault strikes with some seed', async () => {
    expect((await zabsim(RUN, EACH)).status).toBe(1);
    expect((await zabsim('run one.yaml --seeds 1..10', EACH)).status).toBe(0);
  });

  it('if Zabsim has drawn the seed', async () => {
    const { status, stderr } = await zabsim('run one.yaml --no-causes', EACH);
    expect([status, stderr]).toEqual([0, expect.stringContaining('others were tried')]);
  });

  it('if nothing runs into a fault, which only a strict run minds', async () => {
    const unused = withFaults('{ at: 5s, refuse: leader, for: 1s }');
    const [usual, strict] = [await zabsim(RUN, unused), await zabsim(`${RUN} --strict`, unused)];
    expect([usual.status, usual.stdout]).toEqual([
      0,
      expect.stringMatching(/^! Caution: Nothing ran into the fault/),
    ]);
    expect([strict.status, strict.stdout]).toEqual([1, expect.stringMatching(/^✘ .*A strict run fails/s)]);
    expect((await zabsim('run one.yaml --seeds 1..2 --strict', unused)).status).toBe(1);
    const again = await zabsim(repeatIn(strict.stdout).words, unused);
    expect([again.status, lastLine(again.stdout)]).toEqual([1, expect.stringMatching(/^the same failure/)]);
  });
});

it('the scenario of a defect fails, and passes without the defect, although its write then never succeeds', async () => {
  const statusOf = async (words: string): Promise<number> =>
    (await zabsim(`run ZABSIM-1 --seed 1 --no-causes ${words}`)).status;
  expect([await statusOf(''), await statusOf('--release repaired')]).toEqual([1, 0]);
});

describe('--config', () => {
  const members = ['a', 'b', 'c'].map((host, index) => `server.${index + 11}=${host}:2888:3888`);
  const lines = ['tickTime=2000', 'initLimit=10', 'syncLimit=5', 'dataDir=/d', 'clientPort=2181', ...members];
  const statusWith = async (fault: string, entry: string, ...more: string[]): Promise<number> => {
    const files = withFaults(fault, expecting(entry, '20s'), { 'zoo.cfg': [...lines, ...more].join('\n') });
    return (await zabsim(`${RUN} --config zoo.cfg`, files)).status;
  };

  it("keeps the times and the expectations of the user's scenario", async () => {
    const [pause, kept] = ['{ at: 5s, pause: app, for: 7s }', '{ session: Expired, client: app, times: 0 }'];
    expect(await statusWith(pause, kept)).toBe(0);
    expect(await statusWith(pause, kept, 'maxSessionTimeout=4000')).toBe(1);
  });

  it('expects of a substitute what the scenario expects of its server', async () => {
    expect(await statusWith('{ at: 5s, crash: zk1 }', '{ event: crashed, on: zk1 }')).toBe(0);
    expect(await statusWith('{ at: 5s, crash: zk1 }', '{ event: crashed, on: zk2 }')).toBe(1);
  });

  it('does not show a campaign that leaves out a setting which decides the waits', async () => {
    const statusOf = async (rest: string): Promise<number> => {
      const files = withFaults('', rest, { 'zoo.cfg': [...lines, 'quorumCnxnTimeoutMs=500'].join('\n') });
      return (await zabsim('fuzz one.yaml --config zoo.cfg --runs 1 --seed 1', files)).status;
    };
    expect(await statusOf('duration: 12s')).toBe(1);
    expect(await statusOf('duration: 12s\nmayLeaveOut: [quorumCnxnTimeoutMs]')).toBe(0);
  });

  it('says that a scenario of the library loses expectations', async () => {
    const files = { disk: { 'zoo.cfg': lines.join('\n') } };
    const { stderr } = await zabsim('run majority-lost --config zoo.cfg --seed 1 --no-causes', files);
    expect(stderr).toMatch(/majority-lost runs without \d+ expectations/);
  });
});

it('the seed of a run of a campaign gets a note, because it gives another run here', async () => {
  expect((await zabsim('run quiet.yaml --seed 17/3')).stderr).toContain('fuzz quiet.yaml --seed 17 --only 3');
});

it('a restart that stops a process again and again gets a note, and a single one does not', async () => {
  const hasNote = async (fault: string): Promise<boolean> =>
    (await zabsim(RUN, withFaults(fault))).stdout.includes('onlyIfDown');
  expect([await hasNote('{ every: 3s, restart: all }'), await hasNote('{ at: 3s, restart: all }')]).toEqual([
    true,
    false,
  ]);
});
