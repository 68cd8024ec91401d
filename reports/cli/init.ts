/** `zabsim init`: the files with which a project starts. */
import { lstatSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writing } from '../../scenarios/io/whole-file.ts';
import { tableLines } from '../text/table.ts';
import { filesOf } from './created-files.ts';
import type { CommandLineDeps } from './deps.ts';
import { ExitStatus } from './exit-status.ts';

const SCENARIO = `# Run it with: npx zabsim run scenarios --strict
description: Three servers lose their leader while two clients write.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  ann: { session: 4s, does: [{ every: 200ms, from: 2s, create: '/ann-{n}' }] }
  ben: { session: 4s, does: [{ every: 200ms, from: 2s, create: '/ben-{n}' }] }
timeline:
  - { at: 5s, crash: leader, restartAfter: 3s }
duration: 15s
expect:
  # Under \`zabsim fuzz\`, a leader may also fall silent. Servers and clients then wait for their timeouts.
  - { outage: { atMost: 10s } }
`;

const TEST = `// Run it with: npx vitest run
/// <reference types="node" />
import { expect, it } from 'vitest';
import { type ClientFunction, constants, simulate } from 'zabsim';
import { faultsAround, fc } from 'zabsim/fast-check';
import 'zabsim/vitest';

// The code under test: replace it with your own. \`zk\` has the interface of npm's \`zookeeper\`.
const worker: ClientFunction = async (zk, { sleep, enter, leave }) => {
  zk.on('close', () => process.exit()); // The session has ended.
  const tryLock = () =>
    zk.create('/lock', '', constants.ZOO_EPHEMERAL).then(() => constants.ZOK, (error) => error.code);
  let answer;
  while ((answer = await tryLock()) === constants.ZNODEEXISTS) await sleep('500ms');
  // Delete the next line to see a failure: if the answer is lost, another worker may have the lock.
  if (answer !== constants.ZOK) process.exit(1);
  zk.on('connecting', () => process.exit(1)); // Without a connection, the session may expire unnoticed.
  enter('critical section', { overlap: '3s' }); // Zabsim checks that there are never two for longer.
  await sleep('5s');
  leave('critical section');
  zk.close(); // This deletes the lock.
};

it('lets one worker in at a time, whatever fails', { timeout: 120_000 }, async () => {
  const clients = { ann: worker, ben: worker };
  await fc.assert(
    fc.asyncProperty(faultsAround('scenarios/leader-crash.yaml', clients), async ({ plan, seed }) => {
      expect(await simulate(plan, { seed, clients, strict: true })).toKeepEveryPromise();
    }),
    { numRuns: 100 },
  );
});
`;

/** The text of a file of the user's project, if it exists. */
type Read = (name: string) => string | undefined;

/** npm and Corepack come with Node 24. pnpm and Corepack switch to the version in `packageManager`. */
const MANAGERS = [
  { name: 'npm', locks: ['package-lock.json'], setup: undefined, exec: 'npx' },
  { name: 'pnpm', locks: ['pnpm-lock.yaml'], setup: 'npm install --global pnpm', exec: 'pnpm exec' },
  { name: 'yarn', locks: ['yarn.lock'], setup: 'corepack enable', exec: 'yarn run' },
  { name: 'bun', locks: ['bun.lock', 'bun.lockb'], setup: 'npm install --global bun', exec: 'bun run' },
] as const;

/** The field `packageManager` decides, because a lock file may be left from another manager. */
function managerOf(read: Read): (typeof MANAGERS)[number] {
  const named = /"packageManager"\s*:\s*"(\w+)/.exec(read('package.json') ?? '')?.[1];
  const locked = MANAGERS.findLast(({ locks }) => locks.some((lock) => read(lock) !== undefined));
  return MANAGERS.find(({ name }) => name === named) ?? locked ?? MANAGERS[0];
}

/** A workflow that installs the project's packages, and then takes these steps. */
function workflow(title: string, read: Read, steps: readonly string[]): string {
  const { name, setup } = managerOf(read);
  const install = setup === undefined ? ['npm ci'] : [setup, `${name} install --frozen-lockfile`];
  return `# If a step fails, its log says how to repeat the failure in any checkout of this commit.
name: ${title}
on: [push, pull_request]
jobs:
  zabsim:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 24${name === 'npm' ? ', cache: npm' : ''} }
${[...install.map((command) => `run: ${command}`), ...steps].map((step) => `      - ${step}\n`).join('')}`;
}

interface Project {
  readonly files: readonly (readonly [name: string, text: string, purpose: string])[];
  /** What the user has yet to install, as sentences. */
  readonly needs: readonly string[];
}

function nodeProject(read: Read): Project {
  const [manifest, { name, exec }] = [read('package.json'), managerOf(read)];
  // In a CommonJS package, the settings of `tsc --init` allow `import` only in an .mts file.
  const isCommonJs = manifest !== undefined && !/"type"\s*:\s*"module"/.test(manifest);
  const ending = isCommonJs && read('test/lock.test.ts') === undefined ? 'mts' : 'ts';
  const steps = [`run: ${exec} zabsim run scenarios --seeds 1..20 --strict`, `run: ${exec} vitest run`];
  const missing = ['vitest', '@types/node'].filter((one) => manifest?.includes(`"${one}"`) !== true);
  return {
    files: [
      ['scenarios/leader-crash.yaml', SCENARIO, `a scenario: ${exec} zabsim run scenarios --strict`],
      [`test/lock.test.${ending}`, TEST, `a property over faults: ${exec} vitest run`],
      ['.github/workflows/zabsim.yml', workflow('zabsim', read, steps), 'runs both on GitHub'],
    ],
    needs: missing.length === 0 ? [] : [`Install what the test needs: ${name} add -D ${missing.join(' ')}`],
  };
}

const SETUP_JAVA = `uses: actions/setup-java@v5
        with:
          distribution: temurin
          # Zabsim needs 25. The last version builds your project.
          java-version: |
            25
            17`;

const DEPENDENCIES = [
  ['org.apache.curator', 'curator-recipes'],
  ['org.junit.jupiter', 'junit-jupiter'],
] as const;

const source = (path: string): string =>
  readFileSync(new URL(`../../sim/java-clients/${path}`, import.meta.url), 'utf8');

function javaProject(read: Read): Project {
  const gradle = read('build.gradle.kts') ?? read('build.gradle');
  const [build, tool] = [read('pom.xml') ?? gradle, read('gradlew') === undefined ? 'gradle' : './gradlew'];
  // Without --info, Gradle does not print the message of a failure.
  const command = gradle !== undefined && build === gradle ? `${tool} test --info` : 'mvn -B test';
  const job = workflow('zabsim-java', read, [SETUP_JAVA, `run: ${command}`]);
  return {
    files: [
      ['src/test/java/zabsim/Sim.java', source('Sim.java'), 'what a program tells Zabsim'],
      ['src/test/java/zabsim/Zabsim.java', source('project/Zabsim.java'), 'starts Zabsim from a test'],
      ['src/test/java/example/Worker.java', source('project/Worker.java'), 'a program with a lock'],
      ['src/test/java/example/WorkerTest.java', source('project/WorkerTest.java'), `its test: ${command}`],
      ['.github/workflows/zabsim-java.yml', job, 'runs it on GitHub'],
    ],
    needs: DEPENDENCIES.filter(([, name]) => build?.includes(name) !== true).map(
      (names) => `The test needs ${names.join(':')} among the dependencies of your build.`,
    ),
  };
}

export function initProject(deps: CommandLineDeps, folder: string, { java }: { java?: true }): ExitStatus {
  const files = filesOf(deps);
  const project = (java ? javaProject : nodeProject)((name) => files.read(join(folder, name)));
  const rows = project.files.map(([name, text, purpose]) => {
    const path = join(folder, name);
    // A link counts as a file, also if it leads nowhere.
    if (writing(path, () => lstatSync(path, { throwIfNoEntry: false })) !== undefined)
      return ['kept', path, 'it exists already, and was not changed'];
    files.write(path, text);
    return ['wrote', path, purpose];
  });
  const next = project.needs.length === 0 ? [] : ['', ...project.needs];
  deps.stdout.write(`${[...tableLines(rows), ...next].join('\n')}\n`);
  return ExitStatus.PASSED;
}
