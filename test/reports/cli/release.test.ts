import { describe, expect, it } from 'vitest';
import { runSimulation } from '../../../sim/run/simulation.ts';
import {
  lastLine,
  planOfText,
  QUIET,
  withCrashingSimulator,
  zabsim,
} from '../../support/reports/small-scenarios.ts';
import { libraryPlan } from '../../support/scenarios/library-plan.ts';
import { tokenIn } from '../../support/reports/tokens.ts';

/** Clients of 3.4 need longer to find a server. */
const LONGER = QUIET.replace('duration: 2s', 'duration: 4s');
const OF_3_9_4 = { disk: { 'mine.yaml': `${LONGER}release: 3.9.4\n` } };
const OLD = 'run quiet.yaml --seed 1 --release 3.4.13';

describe('zabsim run --release', () => {
  it.each(['3.4.13', 'ZOOKEEPER-1419', '3.4.13,ZOOKEEPER-1419', 'repaired'])(
    'runs %s instead of the release of the scenario',
    async (release) => {
      const run = await zabsim(`run mine.yaml --seed 1 --json --release ${release}`, OF_3_9_4);
      expect(run.status).toBe(0);
      expect(JSON.parse(run.stdout)).toMatchObject({ release });
    },
  );

  it('keeps the release of the scenario if none is given', async () => {
    const run = await zabsim('run mine.yaml --seed 1 --json', OF_3_9_4);
    expect(JSON.parse(run.stdout)).toMatchObject({ release: '3.9.4' });
  });

  it('keeps the release that a server has of its own', async () => {
    const text = QUIET.replace('slave01', '{ name: slave01, release: 3.4.13 }');
    const run = await zabsim('run mine.yaml --seed 1 --release 3.9.4 --json', {
      disk: { 'mine.yaml': text },
    });
    const [own, replaced] = [text, QUIET].map(
      (each) => runSimulation({ ...planOfText(each), release: '3.9.4' }, '1').fingerprint,
    );
    expect(own).not.toBe(replaced);
    expect(JSON.parse(run.stdout)).toMatchObject({ release: '3.9.4', fingerprint: own });
  });

  it.each([
    ['3.4.99', 'did you mean 3.4.14?'],
    ['3.7.99-1', 'did you mean 3.7.2?'],
    ['ZOKEEPR-1419', 'did you mean ZOOKEEPER-1419?'],
    ['3.4.13,', 'not ``'],
  ])('refuses %j before anything runs, and suggests the nearest release', async (release, says) => {
    const run = await withCrashingSimulator(new Error('nothing may run'), () =>
      zabsim(`run quiet.yaml --seed 1 --release ${release}`),
    );
    expect(run).toMatchObject({ status: 2, stdout: '' });
    expect(run.stderr).toContain(says);
  });

  it('is printed above the timeline and in the command that reproduces the run', async () => {
    const run = await zabsim(`${OLD} --timeline`, { disk: { 'quiet.yaml': LONGER } });
    expect(run.stdout).toMatch(/^seed 1 · zoo.cfg: .* · release 3\.4\.13$/m);
    expect(lastLine(run.stdout)).toContain(`npx zabsim ${OLD}  # fingerprint`);
  });

  it('is printed with the version that it was taken for, if that is not the same text', async () => {
    const run = await zabsim('run quiet.yaml --seed 1 --release 3.8 --timeline');
    expect(run.stdout).toMatch(/ · release 3\.8 \(3\.8\.8\)$/m);
    expect(lastLine(run.stdout)).toContain('--release 3.8 ');
  });

  it('is printed in the command that repeats many seeds', async () => {
    const run = await zabsim('run quiet.yaml --seeds 1..3 --release 3.4.13');
    expect(lastLine(run.stdout)).toBe('npx zabsim run quiet.yaml --seeds 1..3 --release 3.4.13');
  });

  it('is part of the token that repeats the first failed seed', async () => {
    const run = await zabsim('run demanding.yaml --seeds 1..3 --release 3.4.13');
    expect(tokenIn(run.stdout)).toMatchObject({ release: '3.4.13', recorded: { seed: '1' } });
  });

  it('is printed in the command below an interrupted run and below a defect of Zabsim', async () => {
    const interrupted = await zabsim(OLD, { interruptWhen: () => true });
    expect(lastLine(interrupted.stdout)).toContain('--seed 1 --release 3.4.13');
    const crashed = await withCrashingSimulator(new TypeError('oops'), () => zabsim(OLD));
    expect(lastLine(crashed.stderr)).toContain('--seed 1 --release 3.4.13');
  });

  it('is a field of --json', async () => {
    const run = await zabsim(`${OLD} --json --report junit=a.xml`);
    expect(JSON.parse(run.stdout)).toMatchObject({ release: '3.4.13' });
    expect(run.files.get('a.xml')).toContain('<property name="release" value="3.4.13"/>');
  });
});

describe('a run with an older release', () => {
  it('differs from that of the repaired model if the release behaves differently', () => {
    const plan = libraryPlan('watches');
    const [today, then] = [plan, { ...plan, release: '3.4.3' }].map((each) => runSimulation(each, '1'));
    expect(then?.release).toBe('3.4.3');
    expect(today?.release).toBe('repaired');
    expect(then?.fingerprint).not.toBe(today?.fingerprint);
  });

  it('is that of the repaired model if the release has its old name, `default`', () => {
    const plan = libraryPlan('watches');
    const [today, byName] = [plan, { ...plan, release: 'repaired' }].map((each) => runSimulation(each, '1'));
    expect(byName?.fingerprint).toBe(today?.fingerprint);
  });
});
