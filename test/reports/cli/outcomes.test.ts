import { expect, it } from 'vitest';
import { lastLine, zabsim } from '../../support/reports/small-scenarios.ts';
import { repeatIn } from '../../support/reports/tokens.ts';

const withFaults = (faults: string) => ({
  disk: {
    'one.yaml': `ensemble: { servers: 3 }
clients: { app: { does: [{ at: 2s, create: /a }, { every: 200ms, from: 3s, set: /a, data: '{n}' }] } }
timeline: [${faults}]
duration: 12s`,
  },
});
const LOSS = withFaults('{ at: 5s, wipe: all, restartAfter: 1s }');

it('the summary of several scenarios names and counts those that lost data', async () => {
  const { status, stdout } = await zabsim('run one.yaml quiet.yaml --seed 1', LOSS);
  expect([status, lastLine(stdout)]).toEqual([0, '! 2 scenarios: 2 passed (1 with harm).']);
  expect(stdout).toContain('! one.yaml: Harm: Data lost.');
});

it('a strict run with lost data counts the writes, and prints a command that fails again', async () => {
  const { status, stdout } = await zabsim('run one.yaml --seed 1 --strict', LOSS);
  expect(status).toBe(1);
  expect(stdout).toMatch(/went on without \d+ writes/);
  const again = await zabsim(repeatIn(stdout).words, LOSS);
  expect([again.status, lastLine(again.stdout)]).toEqual([
    1,
    expect.stringMatching(/^the same failure.*--strict/),
  ]);
});

it('a fault that strikes with only some seeds is tested', async () => {
  const faults = withFaults(
    '{ at: 5s, crash: any follower, restartAfter: 1s }, { at: 5500ms, pause: zk1, for: 100ms }',
  );
  const { status, stdout } = await zabsim('run one.yaml --seeds 1..10 --strict', faults);
  expect([status, stdout]).toEqual([
    0,
    expect.stringMatching(/^Faults +In \d runs?, .*No (effect of|target for)/m),
  ]);
});

it('a restart that stops a process again and again gets a note, and a single one does not', async () => {
  const hasNote = async (fault: string): Promise<boolean> =>
    (await zabsim('run one.yaml --seed 1 --no-causes', withFaults(fault))).stdout.includes('onlyIfDown');
  expect([await hasNote('{ every: 3s, restart: all }'), await hasNote('{ at: 3s, restart: all }')]).toEqual([
    true,
    false,
  ]);
});

it('a campaign without a run is not tested, and fails only if strict', async () => {
  const words = 'fuzz --runs 1 --seed 1 --shard 2/2 --json';
  const { status, stdout } = await zabsim(words);
  expect([status, JSON.parse(stdout)]).toMatchObject([0, { outcome: 'notTested' }]);
  expect((await zabsim(`${words} --strict`)).status).toBe(1);
});
