import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  closeSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';

/**
 * What only real processes show: full disks, closed pipes and Ctrl-C. After each test the user's files are
 * compared.
 */
const MAIN = resolve('dist/bin/zabsim.cjs');

const SCENARIO = `name: mine
description: A scenario of mine.
ensemble: { servers: [zk1, zk2, zk3] }
duration: 10s
`;

let folder = '';

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'zabsim-'));
  mkdirSync(join(folder, 'conf'));
  writeFileSync(join(folder, 'mine.yaml'), SCENARIO);
  writeFileSync(join(folder, 'conf', 'zoo.cfg'), 'tickTime=2000\n');
  return () => {
    expect(readFileSync(join(folder, 'mine.yaml'), 'utf8')).toBe(SCENARIO);
    expect(readFileSync(join(folder, 'conf', 'zoo.cfg'), 'utf8')).toBe('tickTime=2000\n');
  };
});

const wordsOf = (command: string): readonly string[] => [MAIN, ...command.split(' ')];

describe('on a full disk', () => {
  it('one line says that standard output cannot be written', () => {
    const full = openSync('/dev/full', 'w');
    const words = wordsOf('run mine.yaml --seed 1');
    const { status, stderr } = spawnSync(process.execPath, words, {
      cwd: folder,
      encoding: 'utf8',
      stdio: ['ignore', full, 'pipe'],
    });
    closeSync(full);
    expect(stderr).toBe('error: cannot write to standard output: no space left on the device\n');
    expect(status).toBe(2);
  });

  it.each(['junit', 'shiviz'])('one line says that a %s report cannot be written', (format) => {
    const { status, stderr } = run(`run mine.yaml --seed 1 --report ${format}=/dev/full`);
    expect(stderr).toBe('error: cannot write /dev/full: no space left on the device\n');
    expect(status).toBe(2);
  });
});

describe('a file of the user', () => {
  it.each([
    ['run mine.yaml --seed 1 --report text=mine.yaml', 'mine.yaml is not replaced'],
    ['run mine.yaml --seed 1 --report text=conf', 'cannot write conf: it is a folder'],
    ['check ./conf', 'has no scenario'],
  ])('is not touched by `%s`', (command, says) => {
    const { status, stdout, stderr } = run(command);
    expect(stderr).toContain(says);
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(readdirSync(folder).sort()).toEqual(['conf', 'mine.yaml']);
  });
});

describe('a closed pipe', () => {
  it('ends the command quietly', () => {
    const command = [process.execPath, ...wordsOf('run mine.yaml --seeds 1..100000 --json')].join(' ');
    const { stdout, stderr } = spawnSync('sh', ['-c', `${command} | head -1`], {
      cwd: folder,
      encoding: 'utf8',
    });
    expect(JSON.parse(stdout)).toMatchObject({ seed: '1' });
    expect(stderr).toBe('');
  });
});

describe('Ctrl-C', () => {
  it('before the first run ends the process at once', async () => {
    const pipe = join(folder, 'pipe.yaml');
    execFileSync('mkfifo', [pipe]);
    // Opens as soon as the command reads its scenario, which then never comes.
    let writer: FileHandle | undefined;
    const opened = open(pipe, 'w').then((file) => (writer = file));
    const hasBegun = (): boolean => writer !== undefined;
    const { status, signal, stdout, stderr } = await interrupted('run pipe.yaml --seed 1', hasBegun);
    await (await opened).close();
    expect({ stdout, stderr }).toEqual({ stdout: '', stderr: '' });
    // A shell reports a process that SIGINT has ended with the status 130.
    expect(signal ?? status).toBe('SIGINT');
  });

  it('during runs prints what was found, and completes the reports', async () => {
    const command = 'run mine.yaml --seeds 1..100000 --json --report junit=out.xml';
    const { status, stdout, stderr } = await interrupted(command, (printed) => printed !== '');
    const runs = stdout.trimEnd().split('\n');
    expect([status, stderr]).toEqual([130, expect.stringMatching(/^Interrupted after [\d,]+ runs?\.\n$/)]);
    for (const line of runs) expect(JSON.parse(line)).toMatchObject({ verdict: 'kept' });
    const report = readFileSync(join(folder, 'out.xml'), 'utf8');
    expect(report.match(/<testsuite name="mine/g)).toHaveLength(runs.length);
    expect(report.endsWith('</testsuites>\n')).toBe(true);
  });

  it('while workers start is not reported as a failure of theirs', async () => {
    const hasBegun = (): boolean => existsSync(join(folder, '.zabsim'));
    const { status, stdout } = await interrupted('fuzz --seed 1 --jobs 2 --json', hasBegun);
    expect(status).toBe(130);
    expect(JSON.parse(stdout)).toMatchObject({ interrupted: true, troubles: [] });
  });

  it('during a campaign prints its report, and leaves no worker process', async () => {
    const journal = join(folder, '.zabsim', 'campaign.jsonl');
    const hasRun = (): boolean =>
      existsSync(journal) && readFileSync(journal, 'utf8').includes('"kind":"run"');
    const { status, stdout } = await interrupted('fuzz --seed 1 --jobs 2 --time 10m --json', hasRun);
    expect(status).toBe(130);
    expect(JSON.parse(stdout)).toMatchObject({ interrupted: true, troubles: [] });
  });
});

interface Ended {
  readonly status: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly stdout: string;
  readonly stderr: string;
}

const run = (command: string): Ended =>
  spawnSync(process.execPath, wordsOf(command), { cwd: folder, encoding: 'utf8' });

const LOOK_MS = 20;

/** Interrupts a command as a terminal does: the signal goes to its workers too. `isTime` gets what it has printed. */
async function interrupted(command: string, isTime: (printed: string) => boolean): Promise<Ended> {
  const program = spawn(process.execPath, wordsOf(command), { cwd: folder, detached: true });
  const group = -defined(program.pid, 'a process');
  let stdout = '';
  let stderr = '';
  program.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text));
  program.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  const look = setInterval(() => {
    if (!isTime(stdout)) return;
    clearInterval(look);
    process.kill(group, 'SIGINT');
  }, LOOK_MS);
  const [status, signal] = (await once(program, 'close')) as [number | null, NodeJS.Signals | null];
  clearInterval(look);
  expect(() => process.kill(group, 0)).toThrow('ESRCH');
  return { status, signal, stdout, stderr };
}
