/** Projects of users with the jar. Maven and Gradle run only where they are the subject. */
import { spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import { junitJar } from '../../../../scenarios/addons/java/clients/junit-jar.ts';
import { JVM_OPTIONS } from '../../../../sim/addons/java/jvm/jdk.ts';
import { commandInFolder, filesIn, newFolder } from '../../../support/reports/real-command-line.ts';
import { CURATOR, jarsOf, JUNIT, MOCKITO } from './class-paths.ts';

const SOURCES = resolve('test/addons/java/clients/build');
const GRADLE = join(defined(process.env.GRADLE_HOME, 'GRADLE_HOME'), 'bin/gradle');
const QUICK = JVM_OPTIONS.join(' ');

interface Ended {
  readonly status: number | null;
  readonly output: string;
}

function start(cwd: string, program: string, ...words: readonly string[]): Ended {
  const env = { ...process.env, LC_ALL: 'C.UTF-8', MAVEN_OPTS: `${process.env.MAVEN_OPTS ?? ''} ${QUICK}` };
  const { status, stdout, stderr } = spawnSync(program, words, { cwd, env, encoding: 'utf8' });
  return { status, output: stdout + stderr };
}

const java = (cwd: string, ...words: readonly string[]): Ended =>
  start(cwd, 'java', ...JVM_OPTIONS, ...words);

function expectEnd({ status, output }: Ended, expected: number, text: string | RegExp = ''): void {
  expect(output).toMatch(text);
  expect(status, output).toBe(expected);
}

function javac(cwd: string, ...words: readonly string[]): void {
  expectEnd(java(cwd, 'com.sun.tools.javac.Main', '-proc:none', '-g', '-parameters', ...words), 0);
}

let libraries: string;
beforeAll(async () => {
  const { version, files } = await junitJar();
  const [jar, runner] = [join(newFolder(), 'zabsim-junit.jar'), newFolder()];
  fs.writeFileSync(jar, defined(files.get(`zabsim-junit-${version}.jar`), 'the jar'));
  javac(runner, '-d', '.', `${SOURCES}/Runner.java`);
  libraries = [jar, runner, CURATOR['5.9.0'], JUNIT].join(':');
});

/** A copy of a case, whose test makes so many runs. */
function copyOf(name: string, runs = 1): string {
  const files = [...filesIn(`test/testdata/cases/java-projects/${name}`)];
  return newFolder(
    Object.fromEntries(files.map(([path, text]) => [path, text.replace(/runs\(\d+\)/, `runs(${runs})`)])),
  );
}

function testWithoutTool(project: string, test: string, ...jars: readonly string[]): Ended {
  const classPath = ['target/test-classes', ...jars, libraries].join(':');
  const sources = [...filesIn(project).keys()].filter((path) => path.endsWith('.java'));
  javac(project, '-cp', classPath, '-d', 'target/test-classes', ...sources);
  return java(project, '-ea', '-cp', classPath, 'Runner', ...`example.${test}`.split('#'));
}

async function initialized(folder: string): Promise<string> {
  const { status, stderr } = await commandInFolder(['init', '--java'], { folder });
  expect(status, stderr).toBe(0);
  return folder;
}

const maven = async (project: string): Promise<Ended> =>
  start(await initialized(project), 'mvn', '-B', '-q', 'test', '-Dtest=WorkerTest');

/** Adds a statement to the start of the worker's main method. */
function addToWorker(project: string, statement: string): void {
  const path = join(project, 'src/test/java/example/Worker.java');
  const text = fs.readFileSync(path, 'utf8');
  expect(text).toContain('void main');
  fs.writeFileSync(path, text.replace(/void main.*\{/, `$& ${statement}`));
}

/** Fails unless the build has given this property, and no other, besides those that each process has. */
const assertOnly = (name: string): string => `
  var names = new java.util.TreeSet<>(System.getProperties().stringPropertyNames());
  names.removeIf(one -> one.matches("(java|sun|os|user|file|line|path|native|std.*|zabsim|io.netty)[.].*"));
  assert names.equals(java.util.Set.of("${name}")) : names;`;

const PASSED = /Test\.\w+: Every promise was kept/;

describe('the project', () => {
  it('idle-http-client passes', () => {
    expectEnd(testWithoutTool(copyOf('idle-http-client'), 'WorkerTest#passes'), 0, PASSED);
  });

  it('mockito passes', async () => {
    expectEnd(testWithoutTool(copyOf('mockito'), 'WorkerTest#passes', await jarsOf(MOCKITO)), 0, PASSED);
  });

  it.each([
    ['spring-boot', 'spring-boot-starter'],
    ['spring-web', 'spring-boot-starter-web'],
  ])('%s passes', async (name, starter) => {
    const jars = await jarsOf(`org.springframework.boot:${starter}:3.5.16`);
    expectEnd(testWithoutTool(copyOf(name), 'AppTest#passes', jars), 0, PASSED);
  });

  it('shared-fake fails, and is told that its processes share nothing', () => {
    expectEnd(testWithoutTool(copyOf('shared-fake'), 'WorkerTest#mustNotPassSilently'), 1, 'share nothing');
  });

  it('debugger fails with the line of its bug, which gets no name of a defect', () => {
    const ended = testWithoutTool(copyOf('debugger', 10), 'WorkerTest#oneWorkerAtATime');
    expectEnd(ended, 1, /Worker\.java:2\d/);
    expect(ended.output).not.toContain('curator/lock-of-old-session');
  });

  it("test-property gets its property from Surefire, and none of Surefire's own", async () => {
    const project = copyOf('test-property');
    addToWorker(project, assertOnly('billing.lock'));
    expectEnd(await maven(project), 0, PASSED);
    const stored = [...filesIn(join(project, 'target/zabsim')).values()];
    expect(stored.join()).not.toContain('billing.lock');
  });

  it("module-service finds its provider on Surefire's module path", async () => {
    expectEnd(await maven(copyOf('module-service')), 0, PASSED);
  });

  it('jacoco passes with its agent, which counts the runs', async () => {
    const project = copyOf('jacoco');
    expectEnd(await maven(project), 0, PASSED);
    expect(fs.readFileSync(join(project, 'target/site/jacoco/jacoco.csv'), 'utf8')).toMatch(
      /,Billing,\d+,[1-9]/,
    );
  });

  it("gradle-repeat gets a property and an open package from Gradle, and none of Gradle's own", async () => {
    const project = await initialized(copyOf('gradle-repeat'));
    // The worker of this case does not step down, which the first run finds.
    const worker = join(project, 'src/test/java/example/Worker.java');
    const stepDown = 'if (!state.isConnected()) System.exit(1);';
    fs.writeFileSync(
      worker,
      fs.readFileSync(worker, 'utf8').replace(/\/\/ The worker should stop.*/, stepDown),
    );
    fs.appendFileSync(
      join(project, 'build.gradle.kts'),
      `tasks.test {
        systemProperty("billing.lock", "/lock")
        jvmArgs("--add-opens", "java.base/jdk.internal.ref=ALL-UNNAMED")
      }`,
    );
    addToWorker(project, assertOnly('billing.lock'));
    addToWorker(
      project,
      'assert Object.class.getModule().isOpen("jdk.internal.ref", Worker.class.getModule());',
    );
    const words = ['--no-daemon', `-Dorg.gradle.jvmargs=${QUICK}`, 'test', '--tests', '*.WorkerTest'];
    expectEnd(start(project, GRADLE, ...words), 0, PASSED);
  });
});

describe('a test in Kotlin', () => {
  const project = newFolder();
  let classPath: string;
  const test = (name: string): Ended =>
    java(project, '-ea', '-cp', classPath, 'Runner', 'CoroutinesTest', name);

  // Gradle has Kotlin's compiler and libraries for its own scripts.
  beforeAll(() => {
    const lib = join(fs.realpathSync(GRADLE), '../../lib');
    const kotlin = fs.readdirSync(lib).filter((name) => /^kotlin(-stdlib|x-coroutines)/.test(name));
    classPath = ['test-classes', ...kotlin.map((name) => join(lib, name)), libraries].join(':');
    const compiler = [
      '-cp',
      `${lib}/*`,
      'org.jetbrains.kotlin.cli.jvm.K2JVMCompiler',
      '-no-stdlib',
      '-no-reflect',
    ];
    expectEnd(
      java(project, ...compiler, '-cp', classPath, '-d', 'test-classes', `${SOURCES}/CoroutinesTest.kt`),
      0,
    );
  });

  it('passes with lambdas, a shared fake and cancelled coroutines', () => {
    const ended = test('sends each invoice');
    expectEnd(ended, 0, 'CoroutinesTest.sends each invoice: Every promise was kept');
    expect(ended.output).not.toContain('CancellationException');
  });

  it('fails with an assertion in a coroutine that nobody awaits', () => {
    expectEnd(
      test('fails in a coroutine that nobody awaits'),
      1,
      /the invoice is lost[^]*CoroutinesTest\.kt:\d+/,
    );
  });

  it('is refused with the remedy if its lambda uses a field', () => {
    expectEnd(test('uses a field'), 1, 'Copy a value into a local variable');
  });
});
