import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { DEFECT, TUNED } from '../../../tools/seeds/tuned.ts';

/** The built program in its own process. */
const MAIN = resolve('dist/bin/zabsim.cjs');
const KILLER = pathToFileURL('test/testdata/killed-process.mjs').href;
const RUNS = 8;
// The defect shows in many runs and is quickly shrunk, so that failures are written before the process is killed.
const CAMPAIGN = [
  '--runs',
  String(RUNS),
  '--seed',
  TUNED.failsAtOnce,
  '--profile',
  'quick',
  '--release',
  DEFECT,
];

interface Ended {
  readonly status: number | null;
  readonly signal: string | null;
  readonly report: unknown;
}

/** Runs until the end, or until the journal has so many runs. */
function zabsim(folder: string, words: readonly string[], killedAfter?: number): Promise<Ended> {
  expect(existsSync(MAIN), 'run "npm run build" first').toBe(true);
  const flags = killedAfter === undefined ? [] : ['--import', KILLER];
  const command = [
    ...flags,
    MAIN,
    'fuzz',
    '--json',
    '--shrink-time',
    '10m',
    '--run-timeout',
    '20m',
    ...words,
  ];
  const program = spawn(process.execPath, command, {
    cwd: folder,
    env: { ...process.env, KILLED_AFTER: String(killedAfter) },
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  let stdout = '';
  program.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text));
  return new Promise((done) => {
    program.on('close', (status, signal) => {
      const report = status === null ? undefined : (JSON.parse(stdout) as object);
      done({ status, signal, report: { ...report, seconds: 0, runsPerSecond: 0 } });
    });
  });
}

const runsIn = (folder: string): readonly string[] =>
  readFileSync(join(folder, '.zabsim/campaign.jsonl'), 'utf8')
    .split('\n')
    .filter((line) => line.includes('"kind":"run"'));

const failuresIn = (folder: string): readonly string[] => readdirSync(join(folder, '.zabsim/failures'));

describe('a campaign that is killed', () => {
  it('keeps what it found on disk, and gives the report of an uninterrupted campaign when it is resumed', async () => {
    const [undisturbed, killed] = [1, 2].map(() => mkdtempSync(join(tmpdir(), 'zabsim-'))) as [
      string,
      string,
    ];
    const whole = await zabsim(undisturbed, [...CAMPAIGN, '--jobs', '2']);
    expect(whole).toMatchObject({ status: 1, report: { runs: RUNS, troubles: [] } });

    // With one worker, a failure is shrunk and written before the next run.
    const dead = await zabsim(killed, [...CAMPAIGN, '--jobs', '1'], RUNS / 2);
    expect(dead.signal).toBe('SIGKILL');
    expect(runsIn(killed)).toHaveLength(RUNS / 2);
    expect(failuresIn(killed).length).toBeGreaterThan(0);

    const resumed = await zabsim(killed, ['--resume', '--jobs', '1']);
    expect(resumed).toEqual(whole);
    expect(failuresIn(killed)).toEqual(failuresIn(undisturbed));
    expect(readdirSync(join(killed, '.zabsim')).sort()).toEqual([
      'campaign.jsonl',
      'failures',
      'totals.jsonl',
    ]);
  });
});
