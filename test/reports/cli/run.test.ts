import { describe, expect, it } from 'vitest';
import { BUILD_ID } from '../../../scenarios/io/build-id.ts';
import { VERSION } from '../../../sim/run/version.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { SHIVIZ_HEADER } from '../../../reports/formats/trace/shiviz.ts';
import type { InFolder } from '../../support/reports/real-command-line.ts';
import {
  lastLine,
  QUIET,
  unluckySeeds,
  withCrashingSimulator,
  zabsim,
} from '../../support/reports/small-scenarios.ts';

const seedsIn = (stdout: string): string[] =>
  stdout
    .trimEnd()
    .split('\n')
    .map((line) => (JSON.parse(line) as RunResult).seed);

describe('the seed', () => {
  it('can be any text', async () => {
    const run = await zabsim(['run', 'quiet.yaml', '--json', '--seed', 'night of the 3rd']);
    expect(seedsIn(run.stdout)).toEqual(['night of the 3rd']);
    expect(run.stderr).toBe('');
  });

  it('is ZABSIM_SEED if none is given', async () => {
    const run = await zabsim('run quiet.yaml --json', { env: { ZABSIM_SEED: '99' } });
    expect(seedsIn(run.stdout)).toEqual(['99']);
  });

  it('on the command line takes precedence over ZABSIM_SEED', async () => {
    const run = await zabsim('run quiet.yaml --json --seed 1', { env: { ZABSIM_SEED: '99' } });
    expect(seedsIn(run.stdout)).toEqual(['1']);
  });

  it('is drawn and printed on standard error if there is none, or an empty one', async () => {
    const run = await zabsim('run quiet.yaml --json', { env: { ZABSIM_SEED: '' }, drawnSeed: 'drawn-7' });
    expect(run.stderr).toBe('seed drawn-7 (random; give --seed drawn-7 to run it again)\n');
    expect(seedsIn(run.stdout)).toEqual(['drawn-7']);
  });

  it('is part of the command in the last line, which ends with the fingerprint', async () => {
    const run = await zabsim(['run', 'quiet.yaml', '--seed', "it's"]);
    expect(lastLine(run.stdout)).toMatch(
      /^npx zabsim run quiet\.yaml --seed "it's" {2}# fingerprint [\da-f]{16}$/,
    );
  });

  it('is joined to its option with = if it begins with a dash', async () => {
    const run = await zabsim('run quiet.yaml --seed=-1');
    expect(lastLine(run.stdout)).toContain('run quiet.yaml --seed=-1');
  });
});

describe('--json', () => {
  it('prints one object per run, each on one line, and nothing else on standard output', async () => {
    const run = await zabsim('run quiet.yaml demanding.yaml --seeds 1..3 --json --trace');
    expect(seedsIn(run.stdout)).toEqual(['1', '2', '3', '1', '2', '3']);
    expect(run.stderr).toMatch(/0\.\d{6}s {2}\w+ +voted for /);
  });

  it('prints the scenario as the user named it', async () => {
    const run = await zabsim('run ./mine.yaml --seed 1 --json', { disk: { 'mine.yaml': QUIET } });
    expect(JSON.parse(run.stdout)).toMatchObject({ scenario: './mine.yaml' });
  });

  it('prints the elapsed time of the run', async () => {
    const run = await zabsim('run quiet.yaml --seed 1 --json', { clockStepMs: 2.25 });
    expect(JSON.parse(run.stdout)).toMatchObject({ wallMs: 4.5 });
  });
});

describe('zabsim run --seeds', () => {
  it('prints one summary and the command that repeats it if all runs pass', async () => {
    const run = await zabsim('run quiet.yaml --seeds 1..20');
    expect(run.stdout).toMatch(/^✔ All 20 runs passed[^]*quiet.yaml: 20 seeds \(1..20\): 0 failed/);
    expect(run.stdout).not.toContain('Promises');
    expect(run.stdout.split('\n').length).toBeLessThan(15);
    expect(lastLine(run.stdout)).toBe('npx zabsim run quiet.yaml --seeds 1..20');
  });

  it('counts the runs in which a fault had no target or was never triggered, which one run names too', async () => {
    const timeline = '[{ at: 0s, crash: leader }, { when: { event: sessionExpired }, crash: slave01 }]';
    const disk = { 'idle.yaml': `${QUIET}timeline: ${timeline}\n` };
    const many = await zabsim('run idle.yaml --seeds 1..3', { disk });
    expect(many.stdout.replaceAll('\n', ' ')).toMatch(
      /^\? Not shown: the fault `crash: leader` \(it found no target\)/,
    );
    expect(many.stdout.replace(/\s+/g, ' ')).toMatch(
      /In 3 runs, .*No target for crash: leader.*The event of `when` never came for crash: slave01/,
    );
    const one = await zabsim('run idle.yaml --seed 1', { disk });
    expect(one.stdout).toMatch(/`crash: slave01` \(its\s+moment never came/);
  });

  const failing = unluckySeeds(20);

  it('prints a finding once, with its seeds, and ends with the command for the first of them', async () => {
    const [first, second] = failing;
    const run = await zabsim(`run unlucky.yaml --seeds 1..${second}`);
    expect(run.stdout.match(/^✘ .*/gm)).toEqual([expect.stringContaining('missed a watch event')]);
    expect(run.stdout).toContain(`2 of ${second} (seeds ${first}, ${second})`);
    expect(lastLine(run.stdout)).toContain(`npx zabsim replay unlucky.yaml:${first}:z`);
  });

  it('with --verbose prints one report for runs that failed in the same way, and only the commands for the others', async () => {
    const run = await zabsim(`run unlucky.yaml --seeds 1..${failing[4]} --verbose`);
    expect(run.stdout.match(/^Clients /gm)).toHaveLength(1);
    for (const seed of failing.slice(1, 5))
      expect(run.stdout).toContain(`npx zabsim replay unlucky.yaml:${seed}:z`);
  });

  it('shows progress on a terminal after two seconds, and clears it at the end', async () => {
    const run = await zabsim('run quiet.yaml --seeds 1..20 --json', {
      isTty: true,
      clockStepMs: 60,
    });
    expect(run.stderr).toMatch(/quiet\.yaml {2}\d+ of 20 seeds/);
    expect(run.stderr.endsWith('\r\u001b[2K')).toBe(true);
    expect(seedsIn(run.stdout)).toHaveLength(20);
  });

  it('shows how far a single long run is', async () => {
    const run = await zabsim('run first --seed 1', { isTty: true, clockStepMs: 2000 });
    expect(run.stderr).toMatch(/first {2}[\d.]+ s of [\d.]+ s {2}\(Ctrl-C: stop and report\)/);
    expect(run.stderr.endsWith('\r\u001b[2K')).toBe(true);
  });

  it.each<[string, InFolder]>([
    ['to a pipe', { isTty: false }],
    ['in CI', { isTty: true, env: { CI: 'true' } }],
  ])('writes lines of progress %s, after twice the time each', async (_where, outside) => {
    const run = await zabsim('run quiet.yaml --seeds 1..40 --json', { ...outside, clockStepMs: 200 });
    expect(run.stderr).toMatch(/^(quiet\.yaml {2}\d+ of 40 seeds\n){4}$/);
  });

  it('shows progress during further runs, however short each of them is', async () => {
    const run = await zabsim('run paused-leader --seed 1', { clockStepMs: 30_000 });
    expect(run.stderr).toContain('paused-leader  trying edits, run 1\n');
  });

  it('makes no further runs with --no-causes, and guesses no cause', async () => {
    const run = await zabsim('run first --seed 1 --no-causes', { clockStepMs: 30_000 });
    expect(run.stderr).not.toContain('trying edits');
    expect(run.stdout).toContain('No write was committed from');
    expect(run.stdout).not.toMatch(/because\s+slave02/);
  });

  it.each<[string, InFolder]>([
    ['with ZABSIM_PROGRESS=0', { isTty: true, clockStepMs: 60, env: { ZABSIM_PROGRESS: '0' } }],
    ['in the first two seconds', { isTty: true, clockStepMs: 1 }],
  ])('shows no progress %s', async (_where, outside) => {
    const run = await zabsim('run quiet.yaml --seeds 1..20 --json', outside);
    expect(run.stderr).toBe('');
  });
});

describe('--report', () => {
  it('writes a file for each given format, in addition to the report on standard output', async () => {
    const run = await zabsim(
      'run quiet.yaml --seed 1 --report json=a.json --report junit=b.xml --report text=c.txt'.split(' '),
    );
    expect(run.stdout).toMatch(/^✔ /);
    expect(JSON.parse(run.files.get('a.json') ?? '')).toMatchObject({ seed: '1', verdict: 'kept' });
    expect(run.files.get('b.xml')).toContain('<testsuite name="quiet.yaml (seed 1)"');
    expect(run.files.get('c.txt')).toContain('npx zabsim run quiet.yaml --seed 1');
  });

  it('refuses a file that cannot be written before anything runs', async () => {
    const run = await zabsim('run quiet.yaml --seed 1 --report text=quiet.yaml/out');
    expect(run.stderr).toBe('error: cannot write quiet.yaml/out: a part of the path is not a folder\n');
    expect(run.stdout).toBe('');
  });
});

describe('the report', () => {
  const escape = '\u001b[';
  it.each<[string, InFolder, boolean]>([
    ['has colours if FORCE_COLOR is set', { env: { FORCE_COLOR: '1' } }, true],
    ['has no colours if it is piped', {}, false],
    ['has no colours on a terminal if NO_COLOR is set', { isTty: true, env: { NO_COLOR: '1' } }, false],
  ])('%s', async (_when, outside, coloured) => {
    const run = await zabsim('run quiet.yaml --seed 1', outside);
    expect(run.stdout.includes(escape)).toBe(coloured);
  });
});

describe('zabsim', () => {
  it('list prints a table of names and titles', async () => {
    const run = await zabsim('list');
    expect(run.stdout).toMatch(/^first {2,}[A-Z].*\.$/m);
    expect(run.stdout).toMatch(/^power-cut {2,}[A-Z].*\.$/m);
  });

  it('check prints what a scenario contains, and runs nothing', async () => {
    const run = await withCrashingSimulator(new Error('check must not run anything'), () =>
      zabsim('check demanding.yaml'),
    );
    expect(run.stdout).toBe('demanding.yaml: valid, 3 servers, 1 client, 0 faults, 1 expectation\n');
  });

  it('--version prints the version as its first word, and then the build', async () => {
    const run = await zabsim('--version');
    expect(run.stdout).toBe(`${VERSION} (build ${BUILD_ID})\n`);
  });

  it.each([
    ['-h', 'run, fuzz, replay'],
    ['run -h', '--seed --seeds'],
  ])('%s is short', async (words, text) => {
    const { status, stdout } = await zabsim(words);
    expect([status, stdout]).toEqual([0, expect.stringContaining(text)]);
    expect(stdout.split('\n').length).toBeLessThan(15);
  });

  it('--help lists the commands and the exit statuses', async () => {
    const run = await zabsim('--help');
    for (const word of ['run', 'replay', 'check', 'list', '130']) expect(run.stdout).toContain(word);
    expect(run.stderr).toBe('');
  });
});

describe('--trace', () => {
  it('prints every event on one line, before the report', async () => {
    const run = await zabsim('run quiet.yaml --seed 1 --trace');
    const lines = run.stdout.split('\n');
    expect(lines[0]).toMatch(/^ {3}0\.\d{6}s {2}\S/);
    expect(run.stdout).toMatch(/^ {3}0\.100000s {2}master01 +started$/m);
    expect(lines.filter((line) => /^ +\d+\.\d{6}s {2}\S+ +applied /.test(line))).toHaveLength(
      // Each server applies a session and a write of Alice, and the same of the client of settling.
      3 * 4,
    );
  });

  it('prints JSON lines with --trace=json', async () => {
    const run = await zabsim('run quiet.yaml --seed 1 --trace=json');
    const lines = run.stdout.split('\n').filter((line) => line.startsWith('{'));
    expect(run.stdout.startsWith('{')).toBe(true);
    expect(lines.map((line) => JSON.parse(line) as unknown)).toContainEqual(
      expect.objectContaining({ atMs: 100, party: 'master01', type: 'started' }),
    );
  });

  it('does not take the word after it as its value', async () => {
    const run = await zabsim('run --trace quiet.yaml --seed 1');
    expect(run.status).toBe(0);
  });
});

/** An earlier log for ShiViz, which a new one may replace. */
const EARLIER = `${SHIVIZ_HEADER.join('\n')}\n`;

describe('--trace-only', () => {
  it('prints the trace of these servers, kinds and times, also without --trace', async () => {
    const run = await zabsim('run quiet.yaml --seed 1 --trace-only master01,election');
    const lines = run.stdout.split('\n').filter((line) => /^ +\d+\.\d{6}s/.test(line));
    expect(lines.length).toBeGreaterThan(1);
    expect(
      lines.filter(
        (line) =>
          !/master01 .*(?:initialMessage|vote|elect|lead|follower|round|LOOKING|FOLLOWING|LEADING)/.test(
            line,
          ),
      ),
    ).toEqual([]);
  });

  it('refuses an unknown word before anything runs or is written', async () => {
    const words = [
      'run',
      'quiet.yaml',
      '--seed',
      '1',
      '--report',
      'shiviz=run.log',
      '--trace-only',
      'master1',
    ];
    const run = await zabsim(words, { disk: { 'run.log': EARLIER } });
    expect(run).toMatchObject({ status: 2, stdout: '' });
    expect(run.files.get('run.log')).toBe(EARLIER);
    expect(run.stderr).toContain('error: --trace-only does not know "master1"; did you mean master01?');
  });
});

describe('--report shiviz', () => {
  it('writes a log of all runs, and prints no trace', async () => {
    const run = await zabsim('run quiet.yaml --seeds 1..2 --report shiviz=run.log');
    const lines = run.files.get('run.log')?.split('\n') ?? [];
    expect(lines.slice(0, 3)).toEqual([
      String.raw`(?<time>\S+) (?<host>\S+) (?<clock>\{\S*\}) (?<event>.*)`,
      '=== (?<trace>.*) ===',
      '=== quiet.yaml, seed 1 ===',
    ]);
    expect(lines).toContain('=== quiet.yaml, seed 2 ===');
    expect(run.stdout).not.toContain('process started');
  });
});
