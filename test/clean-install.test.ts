import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { BUILD_ID } from '../scenarios/io/build-id.ts';
import { runSimulation } from '../sim/run/simulation.ts';
import { commandsToRun } from './support/manual/documented-commands.ts';
import { exampleFiles, exampleFolder, USER_PAGES } from './support/manual/examples.ts';
import { libraryPlan } from './support/scenarios/library-plan.ts';
import { startServer } from './support/scenarios/queue-servers.ts';

const { devDependencies } = JSON.parse(readFileSync('package.json', 'utf8')) as {
  readonly devDependencies: Readonly<Record<'typescript' | 'vitest' | '@types/node', string>>;
};
const TYPESCRIPT = `typescript@${devDependencies.typescript}`;
const NODE_TYPES = `@types/node@${devDependencies['@types/node']}`;

/** The test files that the manual shows. */
const EXAMPLE_TESTS = [...new Set(USER_PAGES.flatMap((page) => [...exampleFiles(page).keys()]))].filter(
  (name) => name.endsWith('.test.ts'),
);
const ALL_TESTS_PASSED = `${EXAMPLE_TESTS.length} passed (${EXAMPLE_TESTS.length})`;
/** A busy machine needs more than Vitest's default of 5 s. */
const PATIENT_VITEST = 'vitest run --testTimeout 600000';

const CODE_FOR_PACKAGE = `
  import type Package from 'zookeeper';
  import { type ClientFunction, ZooKeeper } from 'zabsim';
  const register = (zk: Package): Promise<string> => zk.create('/a', '', 1);
  const open = (Client: typeof Package): Package => new Client({ connect: 'zk1:2181' });
  export const alice: ClientFunction = (zk) => [register(zk), register(open(ZooKeeper))];
  export const isNotAny: 'multi' extends keyof ZooKeeper ? false : true = true;`;

/** The lines of a failed property that name its run, and the command that repeats it. */
const REPEAT_LINES = /\(fingerprint (\w+)\).*\n +(ZABSIM_REPEAT=.*)/;

/** What GitHub fills in. */
const withWorkflowValues = (command: string): string =>
  command.replaceAll('${{ github.run_number }}', '7').replaceAll('${{ matrix.shard }}', '2');

interface Ended {
  readonly status: number | null;
  readonly output: string;
}

/**
 * Runs a command line in a shell, without the environment of this test runner. Commands that draw a seed get
 * this one. The output is without colours, because Vitest colours its own in CI, also in a pipe.
 */
function shell(folder: string, command: string): Promise<Ended> {
  const env = Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(VITEST|NODE_ENV|npm_|ZABSIM|GITHUB_)/i.test(name)),
  );
  const child = spawn(command, {
    cwd: folder,
    env: { ...env, ZABSIM_SEED: '7', ZABSIM_PROGRESS: '0' },
    shell: true,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => (output += text));
  return new Promise((resolve, reject) => {
    child
      .on('error', reject)
      .on('close', (status) => resolve({ status, output: stripVTControlCharacters(output) }));
  });
}

async function succeed(folder: string, command: string): Promise<string> {
  const { status, output } = await shell(folder, command);
  expect(status, `${command}\n${output}`).toBe(0);
  return output;
}

/** A stored scenario as a failure file of this build, which needs today's fingerprint. */
function failureFile(): string {
  const [file, seed, promise] = ['test/testdata/deleted-log.yaml', '1/10', 'nothing-committed-lost'];
  const { version, fingerprint } = runSimulation(libraryPlan(file), seed, { slices: false });
  const recorded = { seed, promise, version, build: BUILD_ID, fingerprint };
  return `${readFileSync(file, 'utf8')}recorded: ${JSON.stringify(recorded)}\n`;
}

/** Installs the packed package as its users do, and runs every example of the documentation there. */
describe('the packed package', () => {
  let tarball = '';

  beforeAll(async () => {
    const folder = mkdtempSync(join(tmpdir(), 'zabsim-pack-'));
    const packed = await succeed('.', `npm pack --silent --ignore-scripts --pack-destination ${folder}`);
    tarball = join(folder, packed.trim());
  });

  /** A project with the files of the examples, and the package. */
  async function project(type: 'module' | 'commonjs', install: string): Promise<string> {
    const folder = exampleFolder();
    writeFileSync(join(folder, 'package.json'), JSON.stringify({ name: 'example', private: true, type }));
    const output = await succeed(folder, `${install} ${tarball}`);
    expect(output).not.toMatch(/warn|error/i);
    return folder;
  }

  describe('installed with npm', () => {
    let folder = '';
    beforeAll(async () => {
      folder = await project(
        'commonjs',
        `npm install --save-dev vitest@${devDependencies.vitest} ${TYPESCRIPT} ${NODE_TYPES}`,
      );
      writeFileSync(join(folder, 'found.yaml'), failureFile());
    });

    it.each(commandsToRun())('does what the documentation says of %s', async (command, expected) => {
      if (expected.before !== undefined) await succeed(folder, expected.before);
      const { status, output } = await shell(folder, withWorkflowValues(command));
      expect(output).toMatch(expected.prints);
      expect(status, output).toBe(expected.status ?? 0);
    });

    it('passes the tests of the manual', async () => {
      expect(await succeed(folder, `npx ${PATIENT_VITEST}`)).toContain(ALL_TESTS_PASSED);
    });

    it.each(['nodenext', 'esnext --moduleResolution bundler'])(
      'has types for --module %s',
      async (module) => {
        await succeed(
          folder,
          `npx tsc --noEmit --strict --target es2022 --skipLibCheck false --module ${module} ${EXAMPLE_TESTS.join(' ')}`,
        );
      },
    );

    it.each(["import { simulate } from 'zabsim';", "const { simulate } = require('zabsim');"])(
      'can be loaded with %s',
      async (load) => {
        const file = load.startsWith('import') ? 'load.mjs' : 'load.cjs';
        writeFileSync(join(folder, file), `${load}\nconsole.log(simulate('first', { seed: 1 }).verdict);`);
        expect(await succeed(folder, `node ${file}`)).toBe('kept\n');
      },
    );
  });

  it('starts a project with `init`, and repeats a failure of its CI in a fresh checkout, from the log alone', async () => {
    const [ci = '', checkout = ''] = ['ci', 'checkout'].map((name) => mkdtempSync(join(tmpdir(), name)));
    const steps = (): readonly string[] =>
      readFileSync(join(ci, '.github/workflows/zabsim.yml'), 'utf8').match(/(?<=- run: ).*/g) ?? [];
    await succeed(ci, `npm init -y && npm install --save-dev ${tarball} vitest@${devDependencies.vitest}`);
    await succeed(ci, 'npx zabsim init');
    expect(steps()).toEqual(['npm ci', 'npx zabsim run scenarios --seeds 1..20 --strict', 'npx vitest run']);
    for (const step of steps()) await succeed(ci, step);

    const test = 'test/lock.test.ts';
    const right = readFileSync(join(ci, test), 'utf8');
    writeFileSync(join(ci, test), right.replace(/(?<=Delete the next line.*\n).*\n/, ''));
    const commit = 'git -c user.name=a -c user.email=a@example.com commit -qm broken';
    await succeed(ci, `git init -q && git add package*.json scenarios test .github && ${commit}`);
    const failed = await shell(ci, 'npx vitest run');
    const [, fingerprint, command = ''] = REPEAT_LINES.exec(failed.output) ?? [];
    expect([failed.status, fingerprint], failed.output).toEqual([1, expect.any(String)]);

    await succeed(checkout, `git clone -q ${ci} . && npm ci`);
    const again = await shell(checkout, command);
    expect(again.output).toContain('mutual-exclusion');
    expect([again.status, REPEAT_LINES.exec(again.output)?.[1]], again.output).toEqual([1, fingerprint]);
    writeFileSync(join(checkout, test), right);
    await succeed(checkout, command);

    await succeed(checkout, 'npx zabsim init --java');
    const copy = readFileSync(join(checkout, 'src/test/java/zabsim/Sim.java'), 'utf8');
    expect(copy).toBe(readFileSync('sim/real/clients/Sim.java', 'utf8'));
  });

  it("has types that fit the declarations of npm's zookeeper", async () => {
    // Without its install script, the package has its declarations but not its addon.
    const folder = await project(
      'module',
      `npm install --ignore-scripts zookeeper@7.3.0 ${TYPESCRIPT} ${NODE_TYPES}`,
    );
    writeFileSync(join(folder, 'typed.ts'), CODE_FOR_PACKAGE);
    for (const module of ['nodenext', 'esnext --moduleResolution bundler'])
      await succeed(folder, `npx tsc --noEmit --strict --types node --module ${module} typed.ts`);
  });

  it('works with pnpm and Vitest 5', async () => {
    const pnpm = 'npx --yes pnpm@10.34.10';
    const folder = await project(
      'module',
      `${pnpm} add --save-dev vitest@5.1.2 ${TYPESCRIPT} @types/node@22`,
    );
    expect(await succeed(folder, `${pnpm} ${PATIENT_VITEST}`)).toContain(ALL_TESTS_PASSED);
    await succeed(folder, `${pnpm} tsc --noEmit --strict --target es2022 --module nodenext my-lock.test.ts`);
    expect(await succeed(folder, `${pnpm} zabsim list`)).toContain('majority-lost');
  });

  it.each([
    ['redis', 'ioredis'],
    ['postgres', 'pg'],
  ] as const)('says what a queue in %s needs, and uses it when that is installed', async (kind, driver) => {
    const folder = await project('module', 'npm install --save-dev');
    const server = await startServer(kind);
    onTestFinished(() => server.remove());
    const fuzz = `npx zabsim fuzz --runs 5 --queue ${server.url}`;
    const refused = await shell(folder, fuzz);
    const install = `npm install bullmq@6 ${driver}`;
    expect(refused).toEqual({ status: 2, output: expect.stringContaining(install) as string });
    await succeed(folder, install);
    const worker = `node_modules/.bin/zabsim worker --jobs 1 --queue ${server.url}`;
    const output = await succeed(folder, `${worker} & ${fuzz}; status=$?; kill $!; wait; exit $status`);
    expect(output).toContain('Every promise was kept in all 5 runs');
    expect(output).toContain('Stopped after 5 runs');
  });

  it('runs the first scenario in a clone after npm ci && npm start', async () => {
    const folder = join(mkdtempSync(join(tmpdir(), 'zabsim-clone-')), 'zabsim');
    mkdirSync(folder);
    await succeed('.', `git archive HEAD | tar -x -C ${folder}`);
    expect(await succeed(folder, 'npm ci && npm start')).toContain('npx zabsim run first --seed 1');
  });
});
