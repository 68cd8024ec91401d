import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { writeToken } from '../../../scenarios/explain/replay/token.ts';
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import { readToken } from '../../../scenarios/stored/token.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { zabsim } from '../../support/reports/small-scenarios.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

const stored = (name: string): string =>
  readFileSync(`test/testdata/version-1/untimed-steps/${name}`, 'utf8');
const [SCENARIO, TOKEN] = [stored('mine.yaml'), stored('token.txt').trim()];
const FINGERPRINT = '3b2f133213d7e147';

async function jsonOf(words: string, scenario = SCENARIO) {
  const disk = { 'mine.yaml': scenario, 'served.tape': stored('served.tape') };
  const { stdout } = await zabsim(`${words.replace('npx zabsim ', '')} --json --no-causes`, { disk });
  return JSON.parse(stdout) as { fingerprint: string; replay: string; outcome: string };
}

describe('a step without `at`, which Zabsim 0.8.0 ran before the client had a session', () => {
  const token = readToken(TOKEN);
  it.each([
    ['the released build', TOKEN],
    ['another build', writeToken({ ...token, recorded: { ...token.recorded, build: '00000000' } })],
  ])('keeps its run in a token of %s, and in the token that the replay prints', async (_, word) => {
    const first = await jsonOf(`replay ${word}`);
    const second = await jsonOf(first.replay);
    expect([first.fingerprint, second.fingerprint]).toEqual([FINGERPRINT, FINGERPRINT]);
  });

  it('keeps its run in a tape', async () => {
    expect((await jsonOf('replay served.tape')).fingerprint).toBe('9629990e4fdf5da0');
  });

  it('waits in a new token', async () => {
    const { fingerprint, replay } = await jsonOf('run mine.yaml --seed 1', SCENARIO.replace('v1', 'v2'));
    expect((await jsonOf(replay, SCENARIO.replace('v1', 'v2'))).fingerprint).toBe(fingerprint);
  });

  it('waits in the replay of a new token, after the user has deleted `at: 0s`', async () => {
    const timed = await jsonOf('run mine.yaml --seed 1', SCENARIO.replace('create', 'at: 0s, create'));
    expect([timed.outcome, (await jsonOf(timed.replay)).outcome]).toEqual(['failed', 'held']);
  });
});

it.each(['full', 'brief', 'byHand'] as const)(
  'a scenario written in the layout %s keeps apart steps that wait and steps at the start',
  (layout) => {
    const batch = 'every: 1s, times: 2, get: /';
    const plan = planOf(
      SCENARIO.replace('create: /late', `at: 2s, create: /late }, { from: 2s, ${batch} }, { ${batch}`),
    );
    const again = planOf(writeScenario(plan, '', layout));
    const steps = again.clients.flatMap(({ activities }) => activities);
    expect(steps.map((step) => step.waitsForSession)).toEqual([true, undefined, undefined, true]);
    expect(runSimulation(again, '1').fingerprint).toBe(runSimulation(plan, '1').fingerprint);
  },
);
