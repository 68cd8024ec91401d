import { describe, expect, it } from 'vitest';
import { withChainsOfHarm } from '../../../sim/run/explanations.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { zabsim } from '../../support/reports/small-scenarios.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

const INNOCENT = '{ at: 3s, clock: zk2, step: 1s }';

const story = (faults: string, servers = 3): string => `ensemble: { servers: ${servers}, tickTime: 500ms }
clients: { app: { session: 4s, does: [{ every: 500ms, from: 2s, create: /n-, sequential: true }] } }
timeline: [${faults}]
duration: 20s`;

/** The first finding, in one line. */
async function findingOf(text: string, flags = '--seed 1'): Promise<string> {
  const { stdout } = await zabsim(`run a.yaml ${flags}`, { disk: { 'a.yaml': text } });
  return stdout.slice(0, stdout.indexOf('\n\n')).replaceAll(/\s+/g, ' ');
}

describe('harm that no expectation is about', () => {
  const paused = story(`${INNOCENT}, { at: 5s, pause: app, for: 6s }`);

  it('has the chain of a lost session, and an edit that keeps the session', async () => {
    const finding = await findingOf(paused);
    expect(finding).toMatch(
      /^! Harm: The client lost its session\. Why 5\.0 s app was paused for 6\.0 s\. a\.yaml:3.* expired app's session.* keep the session.* --vary clients\.app\.session=8s/,
    );
    expect(finding).not.toContain('clock');
  });

  it.each(['--seed 1 --no-causes', '--seeds 1..2'])('has that chain also with %s', async (flags) => {
    const finding = await findingOf(paused, flags);
    expect(finding).toContain('5.0 s app was paused');
    expect(finding).not.toMatch(/clock|probably/i);
  });

  it('has its chain in JSON', async () => {
    const { stdout } = await zabsim('run a.yaml --seed 1 --json', { disk: { 'a.yaml': paused } });
    const [session] = (JSON.parse(stdout) as RunResult).expiredSessions;
    expect(session?.chain?.links.flatMap(({ fault }) => fault ?? [])).toEqual([1]);
  });

  it('counts the voters of an outage without an end', async () => {
    const text = story(`${INNOCENT}, { at: 17s, crash: [zk1, zk2] }`, 4);
    expect(await findingOf(text)).toMatch(
      /no service at the end.* zk1 and zk2 crashed.* no quorum of the 4 voters.* --vary ensemble\.servers=5/,
    );
  });

  it('takes a server that has exited at its start for stopped', async () => {
    const damage = '{ at: 5s, flipBit: [zk1, zk2], in: log }, { at: 8s, crash: all, restartAfter: 1s }';
    expect(await findingOf(story(damage), '--seed 1 --no-causes')).toMatch(
      /zk\d exited: CRC check failed.* no quorum of the 3 voters: zk1 and zk2 were down/,
    );
  });

  it('does not tell a standalone server that has lost its data to wait for others', async () => {
    const text = story('{ at: 5s, wipe: zk1 }, { at: 6s, restart: zk1 }', 1);
    expect(await findingOf(text, '--seed 1 --no-causes')).toMatch(/Data lost.* Next To accept it/);
  });
});

it.each([
  ['has passed', {}, true],
  ['is long', { events: 1_500_001 }, false],
] as const)('whether a run that %s is repeated for its harm', (_, change, isRepeated) => {
  const plan = planOf(story('{ at: 5s, pause: app, for: 6s }'));
  const result = withChainsOfHarm(plan, { ...runSimulation(plan, '1'), ...change });
  expect(result.expiredSessions.map(({ chain }) => chain !== undefined)).toEqual([isRepeated]);
});
