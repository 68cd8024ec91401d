import { spawnSync } from 'node:child_process';
import { appendFileSync, readdirSync, readFileSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { describe, expect, inject, it } from 'vitest';
import { listenOnFreePort } from '../../support/free-port.ts';
import {
  commandInFolder,
  type InFolder,
  newFolder,
  realCommandLine,
} from '../../support/reports/real-command-line.ts';
import { outcomeOf } from '../../support/scenarios/campaigns.ts';

const zabsim = (line: string, outside: InFolder = {}) => commandInFolder(line.split(' '), outside);
const INTERRUPTED = { interrupt: AbortSignal.abort() };

describe('a JUnit report', () => {
  it('is written by `zabsim run --junit` as by `--report junit=`', async () => {
    const junitOf = async (flag: string) => {
      const { status, files } = await zabsim(`run first --seed 1 ${flag}j.xml`);
      return { status, xml: files.get('j.xml')?.replace(/ time="[^"]*"/g, '') };
    };
    const short = await junitOf('--junit ');
    expect(short.xml).toContain('<testsuite name="first (seed 1)"');
    expect(short).toEqual(await junitOf('--report junit='));
  });

  it.each(['run first', 'fuzz'])(
    'has an error if `%s` is stopped before a run has ended',
    async (command) => {
      const { files, stdout } = await zabsim(`${command} --seed 1 --junit j.xml`, INTERRUPTED);
      expect(files.get('j.xml')).toMatch(/tests="1" failures="0" errors="1".*othing is proven/s);
      expect(stdout).not.toContain('✔');
    },
  );

  it('skips its test if a shard has no run to make', async () => {
    const { status, files, stdout } = await zabsim('fuzz --seed 1 --runs 2 --shard 3/3 --junit j.xml');
    expect(files.get('j.xml')).toContain('tests="1" failures="0" errors="0" skipped="1"');
    expect([status, stdout]).toEqual([0, expect.stringContaining('! Nothing is proven.')]);
  });
});

describe('a command is refused before its first run', () => {
  it.each([
    ['run first --report junit=@/a.x --report json=@/./a.x', 'a.x is given for two reports'],
    ['run first --junit @/a.x --report json=@/link', 'a.x is the same file'],
    ['run --swarm --save @/a.x --report text=@/link', 'is given for --report and for --save'],
    ['fuzz --journal @/a.x --junit @/link', 'is given for --report and for --journal'],
    ['run first --junit @/a.x --report text=@/file/b', 'a part of the path is not a folder'],
    ['fuzz --journal @/a.x --failures @/file/b', 'give another folder with --failures'],
    ['logs @/missing.log --save @/file/b', 'a part of the path is not a folder'],
    ['fuzz --resume --journal @', 'it is a folder'],
    ['fuzz --runs 1 --jobs 999999999', 'Expected at most 1024'],
    ['worker --jobs 1025', 'Expected at most 1024'],
  ])('%s: %s', async (line, says) => {
    const folder = newFolder();
    writeFileSync(join(folder, 'file'), '');
    symlinkSync('a.x', join(folder, 'link'));
    const { status, stdout, stderr } = await realCommandLine(line.replaceAll('@', folder).split(' '));
    expect({ status, stdout, stderr }).toEqual({
      status: 2,
      stdout: '',
      stderr: expect.stringContaining(says) as string,
    });
    expect(readdirSync(folder).sort()).toEqual(['file', 'link']);
  });
});

it('`zabsim serve` keeps an older tape if its port is in use', async () => {
  const [folder, other] = [newFolder(), createServer()];
  const port = String(await listenOnFreePort(other));
  writeFileSync(join(folder, 'a.tape'), '{"zabsimTape":1}');
  const words = ['--client-port', '0', '--control-port', port, '--tape', join(folder, 'a.tape')];
  const { status } = await realCommandLine(['serve', ...words]);
  other.close();
  expect([status, readdirSync(folder)]).toEqual([2, ['a.tape']]);
  expect(readFileSync(join(folder, 'a.tape'), 'utf8')).toBe('{"zabsimTape":1}');
});

it('--resume reads a journal that is larger than its heap', async () => {
  // The runs take 160 MB. The program itself takes 25 MB, and V8 needs as much again to collect garbage in time.
  const [RUNS, RUN_BYTES, HEAP_MB] = [10_000, 16_000, 64];
  const journal = join(newFolder(), 'big.jsonl');
  const { files } = await zabsim(`fuzz --seed 7 --runs ${RUNS} --journal j`, INTERRUPTED);
  const lineOf = (index: number): string =>
    `${JSON.stringify({ kind: 'run', ms: 1, outcome: outcomeOf(index, { coverage: { TRUNC: 1, 'fault: crash': 1, ['x'.repeat(RUN_BYTES)]: 1 } }) })}\n`;
  writeFileSync(journal, files.get('j') ?? '');
  // A hole takes no room on the disk. It reads as zeros, like blocks that a power cut has lost. The larger one
  // makes the journal longer than a string can be.
  truncateSync(journal, inject('isFresh') ? 2 ** 29 : 2 ** 23);
  appendFileSync(journal, `\n${Array.from({ length: RUNS }, (_, index) => lineOf(index)).join('')}`);
  const words = [
    'dist/bin/zabsim.cjs',
    'fuzz',
    '--resume',
    '--json',
    '--journal',
    journal,
    '--failures',
    `${journal}-failures`,
  ];
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [`--max-old-space-size=${HEAP_MB}`, ...words],
    {
      encoding: 'utf8',
    },
  );
  expect(status, stderr).toBe(0);
  expect(JSON.parse(stdout)).toMatchObject({ runs: RUNS, coverage: { TRUNC: RUNS }, interrupted: false });
});
