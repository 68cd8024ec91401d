import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { extname, join, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import * as fc from 'fast-check';
import { expect, inject, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import { STOP_SIGNALS } from '../../../scenarios/io/signals.ts';
import { filesIn } from '../../support/reports/real-command-line.ts';

const MAIN = resolve('dist/bin/zabsim.cjs');
const SCENARIO = join(mkdtempSync(join(tmpdir(), 'zabsim-')), 'mine.yaml');
writeFileSync(
  SCENARIO,
  'name: mine\ndescription: A scenario.\nensemble: { servers: [a, b, c] }\nduration: 1s\n',
);

const REPORTS = '--junit r.xml --report html=r.html';

interface Command {
  readonly words: string;
  /** Whether the command has begun its work. */
  readonly hasBegun: (folder: string, stdout: string) => boolean;
  readonly status: number;
  readonly files: readonly string[];
  readonly prints: RegExp;
}

const COMMANDS = {
  run: {
    words: `run ${SCENARIO} --seeds 1..9999999 --json ${REPORTS} --report text=r.txt --report json=r.json`,
    hasBegun: (_folder, stdout) => stdout !== '',
    status: 130,
    files: ['r.html', 'r.json', 'r.txt', 'r.xml'],
    prints: /^(\{"scenario":.*\}\n)+$/,
  },
  fuzz: {
    words: `fuzz --seed 1 --time 1h --profile quick --jobs 1 --json --journal j.jsonl ${REPORTS}`,
    hasBegun: (folder) => existsSync(join(folder, 'j.jsonl')),
    status: 130,
    files: ['j.jsonl', 'r.html', 'r.xml', 'totals.jsonl'],
    prints: /^\{.*"interrupted":true.*"troubles":\[\].*\}\n$/,
  },
  serve: {
    words: 'serve --servers 1 --client-port 0 --control-port 0 --tape s.tape',
    hasBegun: (_folder, stdout) => stdout !== '',
    status: 0,
    files: ['s.tape'],
    prints: /^127\.0\.0\.1:\d+\n$/,
  },
} satisfies Record<string, Command>;

/** How a whole file of each kind ends. */
const ENDS: Readonly<Record<string, RegExp>> = {
  '.xml': /<\/testsuite>\n<\/testsuites>\n$/,
  '.html': /<\/(?:html|script)>\n$/,
  '.txt': /npx zabsim run .*\n$/,
  '.json': /\}\n$/,
  '.jsonl': /\}\n$/,
  '.tape': /,"end","\w+"\]\n$/,
};

/** The assertions hold at every moment, so a busy machine only changes which moment is tried. */
const MOMENTS = fc.record({ ms: fc.nat(600), isForGroup: fc.boolean() });

async function signalled(command: Command, signal: NodeJS.Signals, ms: number, isForGroup: boolean) {
  const folder = mkdtempSync(join(tmpdir(), 'zabsim-'));
  const program = spawn(process.execPath, [MAIN, ...command.words.split(' ')], {
    cwd: folder,
    detached: true,
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const pid = defined(program.pid, 'a process');
  const closed = once(program, 'close');
  let stdout = '';
  program.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text));
  await expect.poll(() => program.exitCode !== null || command.hasBegun(folder, stdout)).toBe(true);
  await setTimeout(ms);
  process.kill(isForGroup ? -pid : pid, signal);
  await closed;
  expect(() => process.kill(-pid, 0), 'a worker is left').toThrow('ESRCH');
  return { status: program.exitCode, stdout, files: filesIn(folder) };
}

type Case = readonly [name: keyof typeof COMMANDS, signal: NodeJS.Signals];

/** Each process costs a second, so only `npm run tool -- properties` tries every command with every signal. */
const CASES: readonly Case[] = inject('isFresh')
  ? (['run', 'fuzz', 'serve'] as const).flatMap((name) => STOP_SIGNALS.map((signal): Case => [name, signal]))
  : [
      ['run', 'SIGTERM'],
      ['fuzz', 'SIGTERM'],
      ['serve', 'SIGHUP'],
      ['serve', 'SIGINT'],
    ];

it.each(CASES)('zabsim %s leaves whole files after %s at any moment', async (name, signal) => {
  const command: Command = COMMANDS[name];
  const isWhole = fc.property(fc.noBias(MOMENTS), async ({ ms, isForGroup }) => {
    const { status, stdout, files } = await signalled(command, signal, ms, isForGroup);
    expect({ status, files: [...files.keys()] }).toEqual({ status: command.status, files: command.files });
    expect(stdout).toMatch(command.prints);
    for (const [file, text] of files)
      expect(text.slice(-400), file).toMatch(defined(ENDS[extname(file)], file));
  });
  await fc.assert(isWhole, { numRuns: inject('isFresh') ? 5 : 1, endOnFailure: true });
});
