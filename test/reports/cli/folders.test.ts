import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import {
  commandInFolder,
  filesIn,
  newFolder,
  realCommandLine,
} from '../../support/reports/real-command-line.ts';
import { withShortTokens } from '../../../scenarios/explain/replay/token.ts';

const SERVER = 'ensemble: { servers: 1 }\nduration: 5s\n';
const PASSES = `${SERVER}clients: { app: {} }\n`;
const FAILS = `${SERVER}expect: [{ znode: /missing }]\n`;
const DISK = {
  'all/b.yml': FAILS,
  'all/a.yaml': PASSES,
  'all/deep/c.yaml': PASSES,
  'all/compose.yaml': 'name: app\nservices: {}\n',
  'all/notes.txt': FAILS,
  'all/.zabsim/old.yaml': FAILS,
  'all/node_modules/other.yaml': FAILS,
};

const zabsim = (command: string, disk: Readonly<Record<string, string>> = DISK) =>
  commandInFolder(command.split(' '), { disk });

describe('zabsim run with a folder', () => {
  it('gives a pass one line and a failure its report, and ends with one summary', async () => {
    const { status, stdout } = await zabsim('run all --seed 1');
    expect(stdout).toMatch(/^✔ all\/a.yaml: No promise was broken\..*\n\nall\/b.yml\n✘/);
    expect(withShortTokens(stdout).split('\n').slice(-6)).toEqual([
      expect.stringContaining('✔ all/deep/c.yaml: No promise was broken.'),
      '',
      '✘ 3 scenarios: 1 failed, 2 passed.',
      expect.stringMatching(/^To repeat this run \(fingerprint \w{16}\):$/),
      'npx zabsim replay all/b.yml:1:z…',
      '',
    ]);
    expect(status).toBe(1);
  });

  it('names the YAML files that are no scenarios', async () => {
    expect((await zabsim('run all --seed 1')).stderr.match(/^note: .*/gm)).toEqual([
      'note: skipped files that are not scenarios: all/compose.yaml',
    ]);
  });

  it.each([
    'extend: a.yaml',
    'Extends: a.yaml',
    'extend: [a]',
    'extend: paused-leader',
    'ensembel: {}',
    'durration: 3s',
  ])('reports a file with only the misspelled key in `%s`, instead of skipping it', async (text) => {
    const { status, stderr } = await zabsim('run all', { ...DISK, 'all/typo.yaml': `${text}\n` });
    expect([status, stderr]).toEqual([2, expect.stringContaining('all/typo.yaml:1:1: error')]);
  });

  it.each(['pipeline', 'migration', 'extensions'])(
    "skips another tool's file with the key `%s`",
    async (key) => {
      const { stderr } = await zabsim('check all', { ...DISK, 'all/other.yaml': `${key}: 1\n` });
      expect(stderr).toMatch(/skipped files that are not scenarios: .*all\/other\.yaml/);
    },
  );

  it.each([
    ['--verbose', 3],
    ['--path /a', 3],
    ['--bail', 1],
  ])('with %s prints %i whole reports', async (option, reports) => {
    const { stdout } = await zabsim(`run all --seed 1 ${option}`);
    expect(stdout.match(/ promises? kept\b/g)).toHaveLength(reports);
  });

  it('with --bail starts no run after the first that fails, and says what is left', async () => {
    const { stdout } = await zabsim('run all --seeds 1..3 --bail');
    expect(stdout).toContain('all/b.yml: 1 of 3 seeds (1..3), then stopped');
    expect(stdout).toContain('✘ 3 scenarios: 1 failed, 1 passed, 1 not run to the end.');
  });

  it('has no tick for scenarios that an interrupt has kept from running', async () => {
    const { status, stdout } = await commandInFolder(['run', 'all/a.yaml', 'all/deep', '--seed', '1'], {
      disk: DISK,
      interruptWhen: (printed) => printed.stdout.includes('a.yaml'),
    });
    expect([status, stdout]).toEqual([130, expect.stringContaining('? 2 scenarios: 1 passed, 1 not run')]);
  });

  it('is not led in a circle by a link', async () => {
    const folder = newFolder({ 'all/a.yaml': PASSES });
    symlinkSync('.', join(folder, 'all/again'));
    const { stdout } = await realCommandLine(['check', folder]);
    expect(stdout.trimEnd().split('\n')).toHaveLength(1);
  });
});

describe('zabsim check with a folder', () => {
  it('checks each scenario, and sums up', async () => {
    const { status, stdout } = await zabsim('check all');
    expect([status, stdout]).toEqual([
      0,
      expect.stringMatching(/^(all\/.*: valid.*\n){3}✔ No error in 3 files/),
    ]);
  });

  it.each([
    ['a misspelled key', 'ensembel: { servers: 1 }\nduration: 1s\n'],
    ['broken YAML', 'name: [\n'],
    ['nothing', ''],
  ])('does not skip a file with %s', async (_, text) => {
    const { status, stdout } = await zabsim('check all', { ...DISK, 'all/d.yaml': text });
    expect([status, stdout]).toEqual([2, expect.stringContaining('✘ Errors in 1 of 4 files.')]);
  });

  it.each([
    ['check all', 'the folder all has no scenario'],
    ['view all', 'it is a folder'],
  ])('%s says what is wrong with a folder', async (command, message) => {
    const { status, stderr } = await zabsim(command, { 'all/notes.txt': '' });
    expect([status, stderr]).toEqual([2, expect.stringContaining(message)]);
  });
});

/** test/clean-install.test.ts runs the test and the steps of the workflow in a new project. */
describe('zabsim init', () => {
  it('writes a scenario that passes, a test and a workflow', async () => {
    const { folder, files } = await zabsim('init', {});
    expect([...files.keys()]).toEqual([
      '.github/workflows/zabsim-nightly.yml',
      '.github/workflows/zabsim.yml',
      'scenarios/leader-crash.yaml',
      'test/lock.test.ts',
    ]);
    expect((await commandInFolder(['run', 'scenarios', '--seed', '1'], { folder })).status).toBe(0);
  });

  it('with --java and no build file copies Sim.java, and says how to get the jar', async () => {
    const { files, stdout } = await zabsim('init --java', {});
    expect(Object.fromEntries(files)).toEqual({
      'src/test/java/zabsim/Sim.java': readFileSync('sim/addons/java/clients/Sim.java', 'utf8'),
      'src/test/java/example/Worker.java': readFileSync(
        'sim/addons/java/clients/project/Worker.java',
        'utf8',
      ),
    });
    expect(stdout).toContain('in a folder with a pom.xml or a build.gradle');
  });

  it.each([
    [{}, 'npm ci'],
    [{ 'package.json': '{ not JSON' }, 'npm ci'],
    [{ 'pnpm-lock.yaml': '' }, 'pnpm install'],
    [{ 'yarn.lock': '', 'package-lock.json': '' }, 'yarn install'],
    [{ 'bun.lockb': '' }, 'bun install'],
    [{ 'package.json': '{ "packageManager": "pnpm@10.0.0" }', 'yarn.lock': '' }, 'pnpm install'],
    [{ 'package.json': '{ "packageManager": "npm@11.0.0" }', 'yarn.lock': '' }, 'npm ci'],
  ])('beside %j writes a workflow with `%s`', async (disk, install) => {
    expect((await zabsim('init', disk)).files.get('.github/workflows/zabsim.yml')).toContain(
      `- run: ${install}`,
    );
  });

  it('names the packages that the test still needs', async () => {
    const disk = { 'package.json': '{ "devDependencies": { "vitest": "4" } }', 'pnpm-lock.yaml': '' };
    expect((await zabsim('init', disk)).stdout).toContain(': pnpm add -D @types/node\n');
  });

  it.each([
    [{ 'package.json': '{ "type": "module" }' }, 'test/lock.test.ts'],
    [{ 'package.json': '{}' }, 'test/lock.test.mts'],
    [{ 'package.json': '{}', 'test/lock.test.ts': 'of an earlier release' }, 'test/lock.test.ts'],
  ])('beside %j leaves one test, %s', async (disk, test) => {
    const { files } = await zabsim('init', disk);
    expect([...files.keys()].filter((name) => name.startsWith('test/'))).toEqual([test]);
  });

  it('changes no file that exists, and writes the others', async () => {
    const { files, stdout } = await zabsim('init app', { 'app/test/lock.test.ts': 'mine' });
    expect([files.size, files.get('app/test/lock.test.ts')]).toEqual([4, 'mine']);
    expect(stdout).toMatch(/^kept +app\/test\/lock.test.ts/m);
  });
});

describe('zabsim init below the top of a checkout', () => {
  const WORKFLOW = '.github/workflows/zabsim.yml';

  interface Step {
    readonly run?: string;
    readonly with?: object;
    readonly 'working-directory'?: string;
  }

  async function stepsWith(disk: Readonly<Record<string, string>>): Promise<readonly Step[]> {
    const { files } = await zabsim('init packages/a', { '.git': '', ...disk });
    return (parse(files.get(WORKFLOW) ?? '') as { jobs: { zabsim: { steps: Step[] } } }).jobs.zabsim.steps;
  }

  const commandsIn = (steps: readonly Step[]): readonly string[] =>
    steps.flatMap((step) =>
      step.run === undefined ? [] : `${step['working-directory'] ?? '.'}: ${step.run}`,
    );

  it('writes the workflow at the top, where GitHub reads it', async () => {
    const top = newFolder({ '.git': '', 'packages/a/package.json': '{}' });
    const { stdout } = await commandInFolder(['init'], { folder: join(top, 'packages/a') });
    expect([...filesIn(top).keys()].filter((name) => name.includes('.github'))).toEqual([
      '.github/workflows/zabsim-nightly.yml',
      '.github/workflows/zabsim.yml',
    ]);
    expect(stdout).toMatch(/^wrote +\.\.\/\.\.\/\.github\/workflows\/zabsim.yml/m);
  });

  it('installs and tests in the package if that has its own lock file', async () => {
    const steps = await stepsWith({ 'packages/a/package-lock.json': '', 'yarn.lock': '' });
    expect(commandsIn(steps)).toEqual([
      'packages/a: npm ci',
      'packages/a: npx zabsim run scenarios --seeds 1..20',
      'packages/a: npx vitest run',
    ]);
    expect(steps[1]?.with).toMatchObject({ 'cache-dependency-path': 'packages/a/package-lock.json' });
  });

  it('installs a workspace beside its lock file, and with its package manager', async () => {
    const steps = await stepsWith({ 'packages/a/package.json': '{}', 'pnpm-lock.yaml': '' });
    expect(commandsIn(steps)).toEqual([
      '.: npm install --global pnpm',
      '.: pnpm install --frozen-lockfile',
      'packages/a: pnpm exec zabsim run scenarios --seeds 1..20',
      'packages/a: pnpm exec vitest run',
    ]);
  });

  it('gives a second package a workflow of its own, and no package two', async () => {
    const { folder } = await zabsim('init packages/a', { '.git': '' });
    for (const name of ['b', 'a', 'b']) await commandInFolder(['init', `packages/${name}`], { folder });
    expect([...filesIn(join(folder, '.github/workflows')).keys()]).toEqual([
      'zabsim-nightly-packages-b.yml',
      'zabsim-nightly.yml',
      'zabsim-packages-b.yml',
      'zabsim.yml',
    ]);
  });
});
