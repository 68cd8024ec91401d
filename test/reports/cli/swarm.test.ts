import { describe, expect, it } from 'vitest';
import { drawSwarm } from '../../../scenarios/fuzz/swarm.ts';
import { zabsim } from '../../support/reports/small-scenarios.ts';

/** Drawn runs differ much in their cost, so these tests interrupt where the run does not matter. */
const WITHOUT_RUN = { interruptWhen: () => true };

const drawnBy = (seed: string): Readonly<Record<string, string>> =>
  Object.fromEntries(drawSwarm(seed).options);

describe('zabsim run --swarm', () => {
  it('runs the plan that the seed draws, and prints what was drawn and the command that reproduces it', async () => {
    const run = await zabsim('run --swarm --seed 7 --timeline');
    expect(run.status).toBe(0);
    expect(run.stdout).toContain('npx zabsim run --swarm --seed 7');
    expect(run.stdout).toMatch(new RegExp(`servers +${drawnBy('7').servers}`));
  });

  it('draws another plan for each seed of a range, and prints what was drawn with --json', async () => {
    const run = await zabsim('run --swarm --seeds 7..8 --json');
    const lines = run.stdout.trimEnd().split('\n');
    expect(drawnBy('7')).not.toEqual(drawnBy('8'));
    expect(lines.map((line) => JSON.parse(line) as unknown)).toMatchObject(
      ['7', '8'].map((seed) => ({ seed, drawn: drawnBy(seed) })),
    );
  });

  it('saves the drawn plan as a scenario file that contains the command to run it', async () => {
    const run = await zabsim('run --swarm --seed 7 --save drawn.yaml', WITHOUT_RUN);
    expect(run.files.get('drawn.yaml')).toContain('name: swarm');
    expect(run.files.get('drawn.yaml')).toContain('npx zabsim run drawn.yaml --seed 7');
  });

  it("says that the seed of a campaign's run draws another run, and names the command for that one", async () => {
    const run = await zabsim('run --swarm --seed 17/25', WITHOUT_RUN);
    expect(run.stderr).toMatch(/^note: .*: npx zabsim fuzz --seed 17 --only 25\n$/);
    expect((await zabsim('run --swarm --seed 17', WITHOUT_RUN)).stderr).toBe('');
  });

  it('keeps --release in the command for the run of a campaign, also if the seed is in ZABSIM_SEED', async () => {
    const run = await zabsim('run --swarm --release 3.4.13', {
      ...WITHOUT_RUN,
      env: { ZABSIM_SEED: '17/25' },
    });
    expect(run.stderr).toMatch(/^note: .*: npx zabsim fuzz --seed 17 --only 25 --release 3\.4\.13\n$/);
  });

  it('saves the release of --release', async () => {
    const run = await zabsim('run --swarm --seed 7 --save drawn.yaml --release 3.4.13', WITHOUT_RUN);
    expect(run.files.get('drawn.yaml')).toContain('release: 3.4.13');
    expect(run.stdout).toContain('npx zabsim run --swarm --seed 7 --release 3.4.13');
  });

  it.each([
    [['run'], 'no scenario is given'],
    [['run', 'first', '--swarm'], '--swarm generates a scenario itself'],
    [['run', 'first', '--save', 'x.yaml'], '--save can only be used with --swarm'],
    [['run', '--swarm', '--seeds', '1..3', '--save', 'x.yaml'], '--save writes one scenario'],
  ])('refuses %j', async (words, message) => {
    const run = await zabsim(words);
    expect(run.status).toBe(2);
    expect(run.stderr).toContain(message);
  });

  it('refuses a file that cannot be written', async () => {
    const run = await zabsim('run --swarm --seed 7 --save quiet.yaml/drawn.yaml');
    expect(run.status).toBe(2);
    expect(run.stderr).toContain('cannot write quiet.yaml/drawn.yaml: a part of the path is not a folder');
  });
});
