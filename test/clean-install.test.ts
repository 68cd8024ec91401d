import { spawn } from 'node:child_process';
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { BUILD_ID } from '../scenarios/io/build-id.ts';
import { runSimulation } from '../sim/run/simulation.ts';
import { VERSION } from '../sim/run/version.ts';
import { JAVA_25 } from './addons/java/rounds/java-25.ts';
import { registryVariables } from './support/extra-certificates.ts';
import { withOutput, withWholeToken } from './support/manual/console-blocks.ts';
import { commandsToRun } from './support/manual/documented-commands.ts';
import { exampleCommands, exampleFiles, exampleFolder, USER_PAGES } from './support/manual/examples.ts';
import { newFolder } from './support/reports/real-command-line.ts';
import { libraryPlan } from './support/scenarios/library-plan.ts';
import { startServer } from './support/scenarios/queue-servers.ts';
import { DEFECT, TUNED } from './tools/seeds/tuned.ts';
import { isNightly, itFor, matrix, seedCount } from './support/nightly.ts';
import { repeatIn } from './support/reports/tokens.ts';

const { devDependencies } = JSON.parse(readFileSync('package.json', 'utf8')) as {
  readonly devDependencies: Readonly<Record<'typescript' | 'vitest' | '@types/node', string>>;
};
const TYPESCRIPT = `typescript@${devDependencies.typescript}`;
const NODE_TYPES = `@types/node@${devDependencies['@types/node']}`;
const TOOLS = `vitest@${devDependencies.vitest} ${TYPESCRIPT} ${NODE_TYPES}`;
/** npx would look pnpm up in the registry for each command, so it is installed here. */
const PNPM_FOLDER = newFolder({ 'package.json': '{}' });
const PNPM = join(PNPM_FOLDER, 'node_modules/.bin/pnpm');
const TARBALL = `zabsim-${VERSION}.tgz`;
const COMMIT = 'git init -q && git add . && git -c user.name=a -c user.email=a@example.com commit -qm all';

const CURATOR = '/usr/share/java/curator-recipes.jar';
const JAVA_SCENARIO = `ensemble: { servers: 3 }
clients: { worker: { count: 2, java: example.Worker } }
duration: 180s
expect: [{ event: entered, atLeast: 2 }]`;

/** The test files that the manual shows. */
const EXAMPLE_TESTS = [...new Set(USER_PAGES.flatMap((page) => [...exampleFiles(page).keys()]))].filter(
  (name) => name.endsWith('.test.ts'),
);
const ALL_TESTS_PASSED = `${EXAMPLE_TESTS.length} passed (${EXAMPLE_TESTS.length})`;
/**
 * Two projects are compiled with each kind of module. By day, each project and each kind checks the declarations
 * of its libraries once. Those of the language never need that.
 */
const MODULES = ['nodenext', 'esnext --moduleResolution bundler'] as const;
const LIBRARY_CHECKS = matrix(MODULES, ['manual', 'zookeeper']);
const typeCheck = (module: string, project: 'manual' | 'zookeeper'): string => {
  const checksLibraries = LIBRARY_CHECKS.some(([one, other]) => one === module && other === project);
  return `npx tsc --noEmit --strict --skipDefaultLibCheck --skipLibCheck ${!checksLibraries} --module ${module}`;
};
/** A busy machine needs more than Vitest's default of 5 s. */
const PATIENT_VITEST = 'vitest run --testTimeout 600000';

/** The commands of the README that show a failure, and what they say. */
const README_FAILURES = [
  ['run paused-leader.yaml', 'No write was committed for'],
  ['run ZABSIM-1', 'on disk'],
  ['zabsim fuzz', 'To repeat this run (fingerprint'],
  ['zabsim replay', 'reproduced bit for bit'],
] as const;

const CODE_FOR_PACKAGE = `
  import type Package from 'zookeeper';
  import { type ClientFunction, ZooKeeper } from 'zabsim';
  const register = (zk: Package): Promise<string> => zk.create('/a', '', 1);
  const open = (Client: typeof Package): Package => new Client({ connect: 'zk1:2181' });
  export const alice: ClientFunction = (zk) => [register(zk), register(open(ZooKeeper))];
  export const isNotAny: 'multi' extends keyof ZooKeeper ? false : true = true;`;

/** The lines of a failed property that name its run, and the command that repeats it. */
const REPEAT_LINES = /\(fingerprint (\w+)\).*\n *(ZABSIM_REPEAT=.*)/;

/** With a new seed, the right lock of `init` now and then meets a known defect, such as ZOOKEEPER-1653. */
const fixSeed = (test: string, runs = 80): void =>
  writeFileSync(test, readFileSync(test, 'utf8').replace('runs: 80', `seed: 1, runs: ${runs}`));

/** What GitHub fills in. */
const withWorkflowValues = (command: string): string =>
  command.replaceAll('${{ github.run_number }}', '7').replaceAll('${{ matrix.shard }}', '2');

/** npx takes half a second to find this file. The tests of the workflows show that it does. */
const withoutNpx = (command: string): string => command.replaceAll('npx zabsim', 'node_modules/.bin/zabsim');

/** npm would ask the registry again for what an earlier install has just got. */
const FEW_REQUESTS = { npm_config_prefer_offline: 'true', npm_config_audit: 'false' };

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
  const ofRegistry = command.includes('npm ') ? { ...registryVariables(), ...FEW_REQUESTS } : {};
  const child = spawn(command, {
    cwd: folder,
    env: { ...env, ...ofRegistry, JAVA_HOME: JAVA_25, ZABSIM_SEED: '7', ZABSIM_PROGRESS: '0' },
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

async function installQuietly(folder: string, command: string): Promise<void> {
  expect(await succeed(folder, command)).not.toMatch(/warn|error/i);
}

/** A stored scenario as a failure file of this build, which needs today's fingerprint. */
function failureFile(): string {
  const [file, seed, promise] = ['test/testdata/deleted-log.yaml', '1/10', 'nothing-committed-lost'];
  const { version, fingerprint } = runSimulation(libraryPlan(file), seed, { slices: false });
  const recorded = { seed, promise, version, build: BUILD_ID, fingerprint };
  return `${readFileSync(file, 'utf8')}recorded: ${JSON.stringify(recorded)}\n`;
}

/** Makes a repository of the working tree, so that changes are tested before they are committed. */
async function commitWorkingTree(folder: string): Promise<void> {
  const names = await succeed('.', 'git ls-files -z --cached --others --exclude-standard');
  for (const name of names.split('\0').filter(existsSync)) cpSync(name, join(folder, name));
  await succeed(folder, COMMIT);
}

/** Commits a project, and clones it to a place where no clone of Zabsim is beside it. */
async function freshCheckout(project: string): Promise<string> {
  const checkout = newFolder();
  writeFileSync(join(project, '.gitignore'), 'node_modules\n.zabsim\n');
  await succeed(project, `${COMMIT} && git clone -q . ${checkout}`);
  return checkout;
}

const stepsIn = (project: string): readonly string[] =>
  readFileSync(join(project, '.github/workflows/zabsim.yml'), 'utf8').match(/(?<=- run: ).*/g) ?? [];

/** Installs the packed package as its users do, and runs every example of the documentation there. */
describe('the packed package', () => {
  const home = newFolder();
  const [clone, app] = [join(home, 'zabsim'), join(home, 'app')];
  const tarball = join(app, TARBALL);
  const project = join(home, 'try-zabsim');
  const commands = exampleCommands('README.md');
  const [makeProject = '', pack = '', install = '', ...uses] = commands.slice(
    commands.indexOf('npm cit') + 1,
  );
  let firstRun = '';

  // The README's own commands pack and install. `app` is a copy of that project, with a compiler.
  beforeAll(async () => {
    await commitWorkingTree(clone);
    firstRun = await succeed(clone, 'npm ci && npm start');
    await succeed(clone, `${makeProject} && ${pack}`);
    await installQuietly(project, install);
    await succeed(home, `cp -RP ${project} ${app}`);
    await installQuietly(app, `npm install --save-dev ${TOOLS}`);
    await succeed(PNPM_FOLDER, 'npm install pnpm@12.32.0');
  });

  /** Gives a folder what npm has installed in `app`, because a copy is much faster than another install. */
  async function withPackages(folder: string): Promise<string> {
    await succeed(app, `cp -RP node_modules package.json package-lock.json ${TARBALL} ${folder}`);
    return folder;
  }

  it('does what the README shows, in order, with only the files and packages that it names', async () => {
    const outputs = new Map<string, string>();
    for (const [name, text] of exampleFiles('README.md')) writeFileSync(join(project, name), text);
    // The project `real` runs the commands that need Maven.
    for (const command of uses.filter((line) => !line.includes('--zookeeper'))) {
      const whole = withWholeToken(command, [...outputs.values()].join('\n'));
      const { status, output } = await shell(project, `${whole} 2>&1`);
      outputs.set(command, output);
      const failure = README_FAILURES.find(([words]) => command.includes(words));
      expect(status, `${command}\n${output}`).toBe(failure === undefined ? 0 : 1);
      expect(output).toContain(failure?.[1] ?? '');
    }
    expect(withOutput('README.md', (command) => outputs.get(command) ?? '')).toBe(
      readFileSync('README.md', 'utf8'),
    );
  });

  describe('installed with npm', () => {
    let folder = '';
    beforeAll(async () => {
      folder = await withPackages(exampleFolder());
      writeFileSync(join(folder, 'found.yaml'), failureFile());
    });

    it.each(commandsToRun())('does what the documentation says of %s', async (command, expected) => {
      if (expected.before !== undefined) await succeed(folder, expected.before);
      const { status, output } = await shell(folder, withoutNpx(withWorkflowValues(command)));
      expect(output).toMatch(expected.prints);
      expect(status, output).toBe(expected.status ?? 0);
    });

    // The test of `init` has run with this Vitest, and all tests run with pnpm and Vitest 5.
    if (isNightly())
      it('passes the tests of the manual', async () => {
        expect(await succeed(folder, `npx ${PATIENT_VITEST}`)).toContain(ALL_TESTS_PASSED);
      });

    it.each(MODULES)('has types for --module %s', async (module) => {
      await succeed(folder, `${typeCheck(module, 'manual')} --target es2022 ${EXAMPLE_TESTS.join(' ')}`);
    });

    it.each(["import { simulate } from 'zabsim';", "const { simulate } = require('zabsim');"])(
      'can be loaded with %s',
      async (load) => {
        const file = load.startsWith('import') ? 'load.mjs' : 'load.cjs';
        writeFileSync(join(folder, file), `${load}\nconsole.log(simulate('first', { seed: 1 }).verdict);`);
        expect(await succeed(folder, `node ${file}`)).toBe('kept\n');
      },
    );
  });

  /** The tests for each package manager. `folder` is a project in which `init` has run. */
  function itDoesEveryJob(manager: 'npm' | 'pnpm', folder: string): void {
    const exec = manager === 'npm' ? 'npx' : `${PNPM} exec`;
    const itWith = itFor(manager);

    it('has a test that compiles with the settings of `tsc --init`', async () => {
      const listed = await succeed(folder, `${exec} tsc --init && ${exec} tsc --noEmit --listFiles`);
      expect(listed).toContain('test/lock.test.');
    });

    itWith('pnpm', 'finds a defect with `fuzz`, and repeats it from its log', async () => {
      const seed = TUNED.failsAtOnce;
      const options = `--profile quick --release ${DEFECT}`;
      const found = await shell(
        folder,
        `${exec} zabsim fuzz --runs 1 --seed ${seed} --shrink-time 1ms ${options}`,
      );
      expect([found.status, found.output]).toEqual([1, expect.stringContaining(`zabsim replay ${seed}/0`)]);
      const again = await shell(folder, `${exec} zabsim ${repeatIn(found.output).words.join(' ')}`);
      expect([again.status, again.output]).toEqual([1, expect.stringContaining('reproduced bit for bit')]);
    });

    itWith('npm', 'shows a lost write on real servers', async () => {
      const { output } = await shell(folder, `${exec} zabsim history ZABSIM-1 --real --seed 1`);
      expect(output).toMatch(/^✘ Data lost\..* in the only round.* The write to \/order was lost/ms);
    });

    itWith('pnpm', 'runs the Java client of `init --java`', async () => {
      await succeed(folder, `${exec} zabsim init --java`);
      const [sim, worker] = ['src/test/java/zabsim/Sim.java', 'src/test/java/example/Worker.java'];
      expect(readFileSync(join(folder, sim), 'utf8')).toBe(
        readFileSync('sim/addons/java/clients/Sim.java', 'utf8'),
      );
      await succeed(folder, `javac -cp ${CURATOR} -d classes ${sim} ${worker}`);
      writeFileSync(join(folder, 'java.yaml'), JAVA_SCENARIO);
      await succeed(folder, `${exec} zabsim run java.yaml --class-path classes:${CURATOR}`);
    });

    itWith('pnpm', 'builds the jar for a Java project', async () => {
      const project = newFolder({ 'build.gradle': 'plugins { id "java" }' });
      await succeed(folder, `${exec} zabsim init --java ${project}`);
      const [jar] =
        /zabsim-repository.*\.jar/.exec(readFileSync(join(project, 'build.gradle'), 'utf8')) ?? [];
      await succeed(project, `javap -cp ${jar} zabsim.Zabsim`);
    });
  }

  describe('committed in a CommonJS project with npm', () => {
    beforeAll(async () => {
      await succeed(app, 'npx zabsim init');
      fixSeed(join(app, 'test/lock.test.mts'));
    });

    it('passes the workflow of `init` in a fresh checkout, and repeats a failure from the log alone', async () => {
      const ci = await freshCheckout(app);
      expect(stepsIn(ci)).toEqual(['npm ci', 'npx zabsim run scenarios --seeds 1..20', 'npx vitest run']);
      // npm would also find a file outside of the project in its cache, which a new runner does not have.
      expect(readFileSync(join(ci, 'package-lock.json'), 'utf8')).toContain(`"resolved": "file:${TARBALL}"`);
      for (const step of stepsIn(ci)) await succeed(ci, step);

      const test = 'test/lock.test.mts';
      const right = readFileSync(join(ci, test), 'utf8');
      writeFileSync(join(ci, test), right.replace(/(?<=Delete the next line.*\n).*\n/, ''));
      const checkout = await freshCheckout(ci);
      const failed = await shell(ci, 'npx vitest run');
      const [, fingerprint, command = ''] = REPEAT_LINES.exec(failed.output) ?? [];
      expect([failed.status, fingerprint], failed.output).toEqual([1, expect.any(String)]);

      await withPackages(checkout);
      const again = await shell(checkout, command);
      expect(again.output).toContain('mutual-exclusion');
      expect([again.status, REPEAT_LINES.exec(again.output)?.[1]], again.output).toEqual([1, fingerprint]);
      writeFileSync(join(checkout, test), right);
      await succeed(checkout, command);
    });

    it('has no module that names a source map', async () => {
      expect(await shell(app, 'grep -rl sourceMappingURL node_modules/zabsim/dist')).toEqual({
        status: 1,
        output: '',
      });
    });

    itDoesEveryJob('npm', app);
  });

  describe('committed in a project of ES modules with pnpm', () => {
    const folder = newFolder({ 'package.json': '{ "type": "module" }' });
    beforeAll(async () => {
      cpSync(tarball, join(folder, TARBALL));
      await succeed(folder, `${PNPM} add -D ./${TARBALL} ${TOOLS} && ${PNPM} exec zabsim init`);
    });

    it('passes the workflow of `init` in a fresh checkout', async () => {
      const ci = await freshCheckout(folder);
      // The project with npm makes all runs of this test, and of the scenarios.
      const test = join(ci, 'test/lock.test.ts');
      const runs = seedCount({ always: 10, nightly: 100 });
      fixSeed(test, runs);
      const [setup, ...steps] = stepsIn(ci);
      expect([setup, steps.length]).toEqual(['npm install --global pnpm', 3]);
      const seeds = `--seeds 1..${seedCount({ always: 2, nightly: 20 })}`;
      for (const step of steps)
        await succeed(ci, step.replace(/^pnpm/, PNPM).replace('--seeds 1..20', seeds));
    });

    itDoesEveryJob('pnpm', folder);
  });

  describe('built by npm from a git URL', () => {
    const folder = newFolder({ 'package.json': '{}' });
    beforeAll(async () => {
      await succeed(folder, `npm install --save-dev git+file://${clone}`);
    });

    it('has the same files as the tarball, byte for byte', async () => {
      await succeed(folder, `diff -rq -x node_modules node_modules/zabsim ${app}/node_modules/zabsim`);
    });

    it('passes the scenario of `init` and a campaign, without any other package', async () => {
      await succeed(
        folder,
        'npx zabsim init && npx zabsim run scenarios --strict && npx zabsim fuzz --runs 1',
      );
    });
  });

  it("has types that fit the declarations of npm's zookeeper", async () => {
    const folder = await withPackages(newFolder());
    // Without its install script, the package has its declarations but not its addon.
    await installQuietly(folder, 'npm pkg set type=module && npm install --ignore-scripts zookeeper@7.4.2');
    // The declarations must not need Vitest, which is optional.
    rmSync(join(folder, 'node_modules/vitest'), { recursive: true });
    writeFileSync(join(folder, 'typed.ts'), CODE_FOR_PACKAGE);
    for (const module of MODULES)
      await succeed(folder, `${typeCheck(module, 'zookeeper')} --types node typed.ts`);
  });

  it('works with pnpm and Vitest 4', async () => {
    const folder = exampleFolder();
    writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
    await installQuietly(
      folder,
      `${PNPM} add --save-dev vitest@4.1.12 ${TYPESCRIPT} ${NODE_TYPES} ${tarball}`,
    );
    expect(await succeed(folder, `${PNPM} ${PATIENT_VITEST}`)).toContain(ALL_TESTS_PASSED);
    await succeed(
      folder,
      `${PNPM} tsc --noEmit --strict --skipDefaultLibCheck --target es2022 --module nodenext my-lock.test.ts`,
    );
    expect(await succeed(folder, `${PNPM} zabsim list`)).toContain('majority-lost');
  });

  it.each([
    ['redis', 'ioredis'],
    ['postgres', 'pg'],
  ] as const)('says what a queue in %s needs, and uses it when that is installed', async (kind, driver) => {
    const folder = await withPackages(newFolder());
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

  it('runs the first scenario in a clone after npm ci && npm start', () => {
    expect(firstRun).toContain('npx zabsim run first --seed 1');
  });
});
