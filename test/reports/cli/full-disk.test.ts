import { TUNED } from '../../tools/seeds/tuned.ts';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { extname, join, resolve } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, describe, expect, inject, it, vi } from 'vitest';
import type { ClientContext } from '../../../sim/user-code/context.ts';
import { toKeepEveryPromise } from '../../../reports/api/matchers/matchers.ts';
import { simulate } from '../../../reports/api/simulate.ts';
import { writePage } from '../../../reports/cli/browser.ts';
import type { ProcessDeps } from '../../../reports/cli/deps.ts';
import { OutputFile, writeWhole } from '../../../scenarios/io/whole-file.ts';
import { withRoomFor } from '../../support/reports/full-disk.ts';
import { filesIn, type Printed, realCommandLine } from '../../support/reports/real-command-line.ts';

const MAIN = resolve('dist/bin/zabsim.cjs');
const FOLDER = join(mkdtempSync(join(tmpdir(), 'zabsim-')), 'out');
const SCENARIO = join(FOLDER, '../mine.yaml');
writeFileSync(SCENARIO, 'name: mine\ndescription: A scenario.\nensemble: { servers: [a] }\nduration: 3s\n');

type Change = (deps: ProcessDeps, printed: Printed) => Partial<ProcessDeps>;

/** A user of `zabsim serve` who sends thirty commands, and then presses Ctrl-C. */
const thirtyCommands: Change = ({ stderr }) => {
  const user = new AbortController();
  const send = async (url: string): Promise<void> => {
    // The command ends by itself if its tape cannot be written.
    for (let count = 0; count < 30; count++)
      await fetch(`${url}/faults`, { method: 'DELETE' }).then((response) => response.text());
  };
  const write = (text: string): void => {
    stderr.write(text);
    const url = /^control: (.*)$/m.exec(text)?.[1];
    const interrupt = (): void => user.abort();
    if (url !== undefined) send(url).then(interrupt, interrupt);
  };
  return { stderr: { ...stderr, write }, interruptSignal: () => user.signal };
};

/** The page goes where the program puts it, which is below HOME or TMPDIR. */
const realPage: Change = ({ pages }) => ({ pages: { ...pages, writeTemporary: writePage } });

const asItIs: Change = () => ({});

/** The scenario is saved before its runs, which would only take time here. */
const withoutRuns: Change = () => ({
  interruptSignal: () => AbortSignal.abort(),
});

const REPORTS = '--junit @/r.xml --report html=@/r.html';
const LOGS = 'logs test/testdata/logs/recorded/all-killed-3.5.10';

/** `@` is the folder of the files. */
const COMMANDS: readonly (readonly [name: string, words: string, change: Change])[] = [
  ['run', `run ${SCENARIO} --seeds 1..2 ${REPORTS} --report text=@/r.txt --report json=@/r.json`, asItIs],
  ['a trace', `run ${SCENARIO} --seed 1 --report shiviz=@/r.log`, asItIs],
  ['run --save', 'run --swarm --seed 7 --save @/s.yaml', withoutRuns],
  ['view', `view ${SCENARIO} --no-open`, realPage],
  [
    'fuzz',
    // No run of a new process ends within 1 ms, so each run counts as hung and gets a file.
    `fuzz --seed 7 --runs 2 --jobs 1 --run-timeout 1ms --profile quick --journal @/j.jsonl --failures @/f ${REPORTS}`,
    asItIs,
  ],
  ['merge', `merge test/testdata/version-1/9105d272/report.json ${REPORTS}`, asItIs],
  ['serve', 'serve --servers 1 --client-port 0 --control-port 0 --tape @/s.tape', thirtyCommands],
  [
    'hunt',
    `hunt --seed 1 --failures @ -- sh -c ${process.execPath}\ttest/testdata/hunted-program.mjs;false`,
    asItIs,
  ],
  ['logs', `${LOGS} --report html=@/r.html --neutral @/n`, asItIs],
  ['logs --save', `${LOGS} --save @/s.yaml`, withoutRuns],
];

/**
 * Times, ports, session ids, hashes and the bytes of clients differ between two runs of a command. So do the commands
 * that name a file only if there is one.
 */
const steady = (text: string): string =>
  text
    .replace(/^ +Next +npx zabsim run .*\n/gm, '')
    .replace(/npx zabsim [^<\n]*|"[A-Za-z\d+/=]{12,}"|zabsim-\w{6}\b|\b[\da-f]{8,}\b|\d[\d.]*/g, '#');

const GROWING = ['.jsonl', '.tape'];

async function outcomeOf(words: string, change: Change, bytes: number | undefined) {
  rmSync(FOLDER, { recursive: true, force: true });
  mkdirSync(FOLDER);
  vi.stubEnv('HOME', FOLDER).stubEnv('TMPDIR', FOLDER);
  const run = () => realCommandLine(words.replaceAll('@', FOLDER).split(' '), change);
  const { status, stdout, stderr } = await (bytes === undefined ? run() : withRoomFor(bytes, run));
  const files = [...filesIn(FOLDER)];
  const sizes = files.map(([, text]) => Buffer.byteLength(text));
  const findings = stdout.split('\n').filter((line) => line.startsWith('✘'));
  return {
    status,
    stderr,
    findings,
    sizes,
    files: new Map(files.map(([name, text]) => [steady(name), steady(text)])),
  };
}

afterEach(() => vi.unstubAllEnvs());

describe.runIf(process.platform === 'linux')('if the disk is full at any byte', () => {
  it.each(COMMANDS)(
    'every file of %s is whole or absent, and the status tells',
    async (_name, words, change) => {
      const whole = await outcomeOf(words, change, undefined);
      expect(whole.status, whole.stderr).not.toBe(2);
      // The length of a file varies a little, so the byte lies safely inside one of them.
      const inside = fc.constantFrom(...whole.sizes).chain((size) => fc.nat(Math.floor(size * 0.95)));
      const isHonest = fc.property(fc.noBias(inside), async (bytes) => {
        const { status, stderr, findings, files } = await outcomeOf(words, change, bytes);
        for (const [name, text] of files) {
          const all = whole.files.get(name) ?? `no file ${name}`;
          // A file that grows ends with a whole line.
          const end = GROWING.includes(extname(name)) ? all.indexOf('\n', text.length - 1) + 1 : all.length;
          expect(text === all.slice(0, end), name).toBe(true);
        }
        expect(stderr).toMatch(/^error: cannot write .*: no space left on the device.*\n$(?![^])/m);
        expect([status, findings]).toEqual([2, whole.findings]);
      });
      await fc.assert(isHonest, { numRuns: inject('isFresh') ? 40 : 2, endOnFailure: true });
    },
  );

  it('an older report survives, and the other reports are written', async () => {
    const words = [
      'run',
      SCENARIO,
      '--junit',
      `${FOLDER}-a.xml`,
      '--report',
      `html=${FOLDER}-a.html`,
      '--seed',
    ];
    await realCommandLine([...words, '1']);
    const page = readFileSync(`${FOLDER}-a.html`, 'utf8');
    const { status, stdout } = await withRoomFor(100_000, () => realCommandLine([...words, '2']));
    expect([status, stdout]).toEqual([2, expect.stringContaining('--seed 2')]);
    expect(readFileSync(`${FOLDER}-a.html`, 'utf8') === page).toBe(true);
    expect(readFileSync(`${FOLDER}-a.xml`, 'utf8')).toMatch(/\(seed 2\).*<\/testsuites>\n$/s);
  });

  it('a matcher shows its evidence, and says that the run was not saved', async () => {
    const enters = (_zk: unknown, { enter, sleep }: ClientContext): Promise<void> => {
      enter('lock');
      return sleep('500ms');
    };
    const result = await simulate(SCENARIO, { seed: 1, clients: { alice: enters, bob: enters } });
    const isHonest = fc.property(fc.nat(300), async (bytes) => {
      const folder = mkdtempSync(join(tmpdir(), 'zabsim-'));
      const message = await withRoomFor(bytes, () =>
        Promise.resolve(toKeepEveryPromise.call({ folder }, result).message()),
      );
      expect(message).toMatch(/mutual-exclusion.*was not saved: cannot write .*: no space left/s);
      expect(filesIn(folder).size).toBe(0);
    });
    await fc.assert(isHonest, { numRuns: 3 });
  });
});

it('standard output that is cut short in its last write ends the command with status 2', () => {
  const shell = ['-c', 'ulimit -f 1; exec "$@" > "$0"', `${FOLDER}.txt`, process.execPath, MAIN, '--help'];
  const { status, stderr } = spawnSync('sh', shell, { encoding: 'utf8' });
  expect(stderr).toMatch(/^error: cannot write to standard output: no space left on the device.*\n$/);
  expect(status).toBe(2);
});

it.runIf(process.platform === 'linux')(
  'a file beyond `ulimit -f` is an error also after a whole file was written',
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'zabsim-'));
    writeWhole(join(folder, 'first'), 'text');
    const file = new OutputFile(join(folder, 'first'), 'append');
    const grow = (): Promise<void> => Promise.resolve().then(() => file.write('x'.repeat(100)));
    await expect(withRoomFor(10, grow)).rejects.toThrow('no space left');
  },
);

it.runIf(process.platform === 'linux')('a failure that cannot be saved keeps its known defect', () => {
  const words =
    `fuzz --only 3 --seed ${TUNED.readme} --release 3.4.13 --jobs 1 --failures ${FOLDER}-unsaved`.split(' ');
  const shell = ['-c', 'ulimit -f 1; exec "$@"', 'sh', process.execPath, MAIN, ...words];
  const { stdout } = spawnSync('sh', shell, { encoding: 'utf8', cwd: tmpdir() });
  expect(stdout).toContain('was broken by ZOOKEEPER-3911');
  expect(stdout).not.toContain('report this as a defect');
});
