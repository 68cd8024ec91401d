import { describe, expect, it } from 'vitest';
import { AssertionFailure } from '../../../protocol/assert.ts';
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import { BUILD_ID } from '../../../scenarios/io/build-id.ts';
import type { RecordedPlan } from '../../../sim/model/plan/plan.ts';
import { runSimulation, SimulationFailure } from '../../../sim/run/simulation.ts';
import { VERSION } from '../../../sim/run/version.ts';
import type { InFolder } from '../../support/reports/real-command-line.ts';
import {
  afterSteps,
  lastLine,
  planOfText,
  UNLUCKY,
  unluckySeeds,
  withCrashingSimulator,
  zabsim,
} from '../../support/reports/small-scenarios.ts';

const [BAD_SEED = ''] = unluckySeeds(9);

describe('the exit status', () => {
  const cases: readonly (readonly [what: string, words: string, outside: InFolder, status: number])[] = [
    ['a run that keeps all promises', 'run quiet.yaml --seed 1', {}, 0],
    ['a broken promise', `run unlucky.yaml --seed ${BAD_SEED}`, {}, 1],
    ['a missed expectation', 'run demanding.yaml --seed 1', {}, 1],
    ['a failed run among others', 'run unlucky.yaml --seeds 1..9', {}, 1],
    ['a missing scenario', 'run nothing --seed 1', {}, 2],
    ['an unknown option', 'run quiet.yaml --sed 1', {}, 2],
    ['an unknown command', 'rum first', {}, 2],
    ['no command at all', '', {}, 2],
    ['no scenario', 'run', {}, 2],
    ['an option without its value', 'run quiet.yaml --seed', {}, 2],
    ['a descending range', 'run quiet.yaml --seeds 9..1', {}, 2],
    ['an invalid range', 'run quiet.yaml --seeds ten', {}, 2],
    ['both a seed and a range', 'run quiet.yaml --seed 1 --seeds 1..2', {}, 2],
    ['an unknown report format', 'run quiet.yaml --seed 1 --report pdf=out', {}, 2],
    ['a report without a file', 'run quiet.yaml --seed 1 --report junit=', {}, 2],
    ['a report that cannot be written', 'run quiet.yaml --seed 1 --report text=quiet.yaml/a', {}, 2],
    ['a replay without a seed', 'replay quiet.yaml', {}, 2],
    ['a replay of a missing file', 'replay failure.yaml', {}, 2],
    ['a replay that reproduces the recorded run', 'replay found.yaml', recorded(), 1],
    [
      'a replay that differs from the recorded run',
      'replay found.yaml',
      recorded({ fingerprint: '1'.repeat(16) }),
      3,
    ],
    ['a replay of a run that another build recorded', 'replay found.yaml', recorded({ build: '0' }), 1],
    [
      'a replay of a run that an older build recorded',
      'replay found.yaml',
      recorded({ build: undefined }),
      1,
    ],
    [
      'a replay of a defect that has been fixed',
      'replay found.yaml --release repaired',
      recorded({ build: '0' }),
      0,
    ],
    [
      'an interrupt while a replay tries other seeds',
      'replay found.yaml --release repaired',
      {
        ...recorded({ build: '0' }),
        clockStepMs: 1000,
        interruptWhen: ({ stderr }) => stderr.includes('trying other seeds'),
      },
      130,
    ],
    ['a replay with its seed', 'replay quiet.yaml --seed 1', {}, 0],
    ['a replay with ZABSIM_SEED', 'replay quiet.yaml', { env: { ZABSIM_SEED: '4' } }, 0],
    ['a valid scenario', 'check quiet.yaml', {}, 0],
    ['an invalid scenario among valid ones', 'check quiet.yaml nothing', {}, 2],
    ['listing the library', 'list', {}, 0],
    ['printing the version', '--version', {}, 0],
    ['printing the help', '--help', {}, 0],
    ['printing the help of a command', 'run --help', {}, 0],
    ['an interrupt between two runs', 'run quiet.yaml --seeds 1..9', { interruptWhen: afterSteps(9) }, 130],
  ];
  it.each(cases)('after %s is right', async (_what, words, outside, status) => {
    const run = await zabsim(words, outside);
    expect(run.status, run.stderr).toBe(status);
  });

  it.each([new AssertionFailure('impossible'), new TypeError('oops')])(
    'after %s in Zabsim is 70',
    async (error) => {
      const run = await withCrashingSimulator(error, () => zabsim('run quiet.yaml --seed 1'));
      expect(run.status).toBe(70);
    },
  );
});

describe('a defect of Zabsim', () => {
  it('is reported with the seed, the virtual time, the last events and the command that reproduces it', async () => {
    const failure = new SimulationFailure({
      seed: '1',
      atMs: 1234.5,
      lastEvents: ['1.234s server 1 elected leader=3'],
      cause: new AssertionFailure('zxid is missing'),
    });
    const run = await withCrashingSimulator(failure, () => zabsim('run quiet.yaml --seed 1'));
    expect(run.status).toBe(70);
    expect(run.stdout).toBe('');
    expect(run.stderr).toContain('zxid is missing');
    expect(run.stderr).toContain('seed 1, virtual time 1234.5 ms');
    expect(run.stderr).toContain('  1.234s server 1 elected leader=3');
    expect(lastLine(run.stderr)).toBe('npx zabsim run quiet.yaml --seed 1');
  });

  it('ends the command after the results so far have been printed', async () => {
    const run = await withCrashingSimulator(
      new AssertionFailure('impossible'),
      () => zabsim('run quiet.yaml --seeds 1..9'),
      2,
    );
    expect(run.status).toBe(70);
    expect(run.stdout).toContain('2 of 9 seeds (1..9), then stopped');
    expect(run.stderr).toContain('npx zabsim run quiet.yaml --seed 3');
  });
});

describe('an interrupt', () => {
  it('during a run prints the timeline so far, without a verdict', async () => {
    const run = await zabsim('run first --seed 1', { interruptWhen: afterSteps(5) });
    expect(run.status).toBe(130);
    expect(run.stdout).toContain('leads epoch 1');
    expect(run.stdout).toMatch(/Interrupted after [\d.]+ s of virtual time: nothing is proven\./);
    expect(lastLine(run.stdout)).toBe('npx zabsim run first --seed 1');
  });

  it('is checked for between the slices of a run, which otherwise goes on to its end', async () => {
    let checks = 0;
    const run = await zabsim('run first --seed 1 --json', { interruptWhen: () => ++checks < 0 });
    expect(checks).toBeGreaterThan(6);
    expect(run.status).toBe(0);
    expect(JSON.parse(run.stdout)).toMatchObject({ verdict: 'kept' });
  });

  it('between two runs prints the summary of those that ended, and completes the report files', async () => {
    // The command reads the clock once at its start, and three times for each of these runs.
    const run = await zabsim('run quiet.yaml --seeds 1..9 --report junit=out.xml', {
      interruptWhen: afterSteps(7),
    });
    expect(run.status).toBe(130);
    expect(run.stdout).toContain('2 of 9 seeds (1..9), then stopped');
    expect(run.files.get('out.xml')?.match(/<testsuite name="quiet/g)).toHaveLength(2);
  });

  it.each([4, 5, 6, 7])('after %i steps reports only runs that ended', async (steps) => {
    const run = await zabsim('run quiet.yaml --seeds 1..9 --report junit=out.xml', {
      interruptWhen: afterSteps(steps),
    });
    const ended = run.files.get('out.xml')?.match(/<testsuite name="quiet/g)?.length;
    expect(run.status).toBe(130);
    expect(run.stdout).toContain(`${ended} of 9 seeds (1..9), then stopped`);
  });
});

describe('bad input', () => {
  it('is reported with file, line, column, what was expected and the nearest valid word', async () => {
    const run = await zabsim('run frist --seed 1');
    expect(run.stderr).toBe(
      'frist:1:1: error: no scenario `frist` in the library\n' +
        '  expected: a scenario file, or a name that `zabsim list` shows\n' +
        '  did you mean first?\n',
    );
  });

  it('in one scenario keeps all scenarios from running', async () => {
    const run = await zabsim('run quiet.yaml nothing --seed 1');
    expect(run.status).toBe(2);
    expect(run.stdout).toBe('');
  });

  it.each(['run nothing', 'run quiet.yaml --sed 1', 'run quiet.yaml --seeds x', 'replay quiet.yaml'])(
    'does not print a stack trace (%s)',
    async (words) => {
      const run = await zabsim(words);
      expect(run.stderr).not.toBe('');
      expect(run.stderr).not.toMatch(/^\s+at /m);
    },
  );

  it('in the name of an option is answered with the nearest option', async () => {
    const run = await zabsim('run quiet.yaml --sed 1');
    expect(run.stderr).toContain('Did you mean --seed?');
  });

  it('that is only doubtful is a warning, and the scenario runs', async () => {
    const disk = {
      'mine.yaml':
        'name: mine\ndescription: Mine.\nensemble: { config: zoo.cfg }\nduration: 1s\nexpect: [{ live: true }]\n',
      'zoo.cfg': 'tickTme=500\ndataDir=/zk\nclientPort=2181\n',
    };
    const run = await zabsim('run mine.yaml --seed 1', { disk });
    expect(run.status, run.stderr).toBe(0);
    expect(run.stderr).toMatch(/^zoo\.cfg:1:1: warning: .*`tickTme`[^]*\n {2}did you mean tickTime\?\n/);
  });
});

/** A folder with the failure file `found.yaml`. */
function recorded(changes: Partial<RecordedPlan> = {}): InFolder {
  const plan = planOfText(UNLUCKY);
  const { seed, fingerprint } = runSimulation(plan, BAD_SEED);
  const record = { seed, promise: 'watches', version: VERSION, build: BUILD_ID, fingerprint, ...changes };
  return { disk: { 'found.yaml': writeScenario({ ...plan, recorded: record }) } };
}
