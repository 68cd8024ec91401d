/** Uses the jar with JUnit's own launcher. guide.test.ts uses it with Maven and Gradle. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { defined } from '../../../../protocol/assert.ts';
import { junitJar } from '../../../../scenarios/addons/java/clients/junit-jar.ts';
import { ownProgram } from '../../../../sim/addons/java/jvm/find-jdk.ts';
import { compile, JVM_OPTIONS } from '../../../../sim/addons/java/jvm/jdk.ts';
import { filesIn, newFolder } from '../../../support/reports/real-command-line.ts';
import { CURATOR, JUNIT, libraryJars } from './class-paths.ts';

const HERE = 'test/addons/java/clients/jar';
const JAVA = defined(ownProgram('java'), 'java');
const [REPOSITORY, CLASSES] = [newFolder(), newFolder()];
const LAUNCHER = [
  ...['console', 'engine', 'launcher', 'reporting'].map((name) => `junit-platform-${name}`),
  ...['junit-jupiter-engine', 'junit-jupiter-params', 'picocli', 'apiguardian-api'],
  ...['opentest4j-reporting-events', 'opentest4j-reporting-schema'],
].map((name) => `/usr/share/java/${name}.jar`);
const WITHOUT_ZOOKEEPER = [CLASSES, join(REPOSITORY, 'zabsim-junit.jar'), JUNIT, ...LAUNCHER].join(':');
const CLASS_PATH = `${WITHOUT_ZOOKEEPER}:${CURATOR['5.9.0']}`;
const IN_GRADLE = '-Dorg.gradle.test.worker=1';
const SLOTS = 'ensemble: { servers: 3 }\nclients: { worker: { count: 2, java: TimeSlots } }\nduration: 30s\n';

interface Options {
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly flags?: readonly string[];
  readonly classPath?: string;
  readonly input?: string;
}

function java(words: readonly string[], options: Options = {}) {
  const {
    cwd = newFolder({ 'slots.yaml': SLOTS }),
    flags = [],
    classPath = CLASS_PATH,
    input = '',
  } = options;
  const env = { ...process.env, LC_ALL: 'C.UTF-8', ...options.env };
  const all = [...JVM_OPTIONS, ...flags, '-cp', classPath, ...words];
  return spawnSync(JAVA, all, { cwd, env, input, encoding: 'utf8' });
}

const junit = (words: readonly string[], options?: Options) =>
  java(
    ['org.junit.platform.console.ConsoleLauncher', '--disable-banner', '--details=none', ...words],
    options,
  );

const check = (method: string, options?: Options) => junit(['-m', `shop.Checks#${method}`], options);

const reportIn = (output: string): string => defined(/^✘[^]*?^To repeat.*\n.*/m.exec(output)?.[0], output);
const found = (pattern: RegExp, text: string): string => defined(pattern.exec(text)?.[1], text);

let version = '';

beforeAll(async () => {
  const jar = await junitJar();
  version = jar.version;
  for (const [name, content] of jar.files)
    fs.writeFileSync(join(REPOSITORY, name.replace(`-${version}`, '')), content);
  const sources = ['Callers', 'Checks', 'Reader', '../TimeSlots'].map((name) => `${HERE}/${name}.java`);
  await compile(['--release', '11', '-cp', CLASS_PATH, '-d', CLASSES, ...sources]);
});

describe('the jar', () => {
  it('has classes for Java 11, licences, sources and Javadoc, in less than 10 MB', () => {
    const cwd = newFolder();
    const jars = ['', '-sources', '-javadoc'].map((kind) => join(REPOSITORY, `zabsim-junit${kind}.jar`));
    for (const jar of jars) execFileSync(join(JAVA, '../jar'), ['xf', jar], { cwd });
    const read = (path: string): Buffer => fs.readFileSync(join(cwd, path));
    expect(read('zabsim/Zabsim.class').readUInt16BE(6)).toBe(55);
    expect(read('META-INF/THIRD-PARTY-LICENSES').toString()).toContain('===== yaml =====');
    expect(read('zabsim/Sim.java')).toEqual(fs.readFileSync('sim/addons/java/clients/Sim.java'));
    expect(read('zabsim/Zabsim.html').toString()).toContain('stops at the first failure');
    // This limit only catches an accident, such as a packed dependency.
    expect(jars.reduce((bytes, jar) => bytes + fs.statSync(jar).size, 0)).toBeLessThan(10_000_000);
  });

  it('reads any text from JSON, writes it for YAML, and refuses a result that is cut off', async () => {
    const drawn = await fc.sample(fc.oneof(fc.string(), fc.string({ unit: 'binary' })), { numRuns: 300 });
    const texts = ['"] }\n#\\', '\b\f\r\t\u0000\u2028$1\\u0041', '\n"'.repeat(20_000), ...drawn];
    const lines = texts.map((text) => JSON.stringify({ before: text, text }));
    const input = [...lines, ...lines.map((line, index) => line.slice(0, -1 - (index % 20)))].join('\n');
    const answers = java(['zabsim.Callers'], { input }).stdout.trimEnd().split('\n');
    expect(answers.map((line): unknown => parse(line))).toEqual([...texts, ...texts.map(() => null)]);
  });
});

describe('the cache', () => {
  const env = { XDG_CACHE_HOME: newFolder(), ZABSIM_PROGRESS: '' };
  /** The engine starts, and then refuses the check. */
  const start = (caches: string, cwd = newFolder()): string =>
    check('isTooShort', { cwd, env: { XDG_CACHE_HOME: caches, JAVA_25_HOME: '/nowhere' } }).stdout;

  it('may be empty when two test classes run at once, which both show their progress', () => {
    const parallel = [
      'enabled=true',
      'mode.default=concurrent',
      'config.strategy=fixed',
      'config.fixed.parallelism=2',
    ];
    const flags = parallel.map((setting) => `-Djunit.jupiter.execution.parallel.${setting}`);
    const { stdout, status } = junit(['-c', 'shop.Checks$First', '-c', 'shop.Checks$Second'], { env, flags });
    const [beforeFirstResult] = stdout.split('Every promise');
    for (const name of ['First', 'Second']) {
      expect(beforeFirstResult).toContain(`Zabsim, Checks$${name}.passes: preparing Java`);
      expect(stdout).toContain(`Checks$${name}.passes: Every promise was kept in all 2 runs.`);
    }
    expect(status).toBe(0);
  });

  it('is repaired if a file is damaged or missing', () => {
    const caches = newFolder();
    start(caches);
    const engine = join(caches, 'zabsim-engine', version, 'dist');
    const bundle = join(engine, 'bundle/junit.cjs');
    fs.writeFileSync(bundle, Buffer.alloc(fs.statSync(bundle).size));
    fs.rmSync(join(engine, 'bin'), { recursive: true });
    expect(start(caches)).toContain('Java clients need a JDK 25');
  });

  it('is not used if others can write it', () => {
    const [caches, cwd] = [newFolder(), newFolder()];
    fs.mkdirSync(join(caches, 'zabsim-engine'));
    fs.chmodSync(join(caches, 'zabsim-engine'), 0o777);
    expect(start(caches, cwd)).toContain('Java clients need a JDK 25');
    expect(fs.readdirSync(join(caches, 'zabsim-engine'))).toEqual([]);
    expect(fs.readdirSync(join(cwd, 'build/zabsim/engine'))).toEqual([version]);
  });
});

describe('a failure', () => {
  it('is printed once with its message, line, fault and page, and is repeated in another folder', () => {
    const { stdout, status } = check('failsAfterAFault');
    const report = reportIn(stdout);
    expect(report).toMatch(
      /^✘ Checks.failsAfterAFault: the reader gave up[^]*Added faults: [^]*Reader.java:\d+/,
    );
    expect(stdout.match(/Added faults|To repeat/g)).toHaveLength(2);
    expect(report).toContain('for good');
    expect(stdout).not.toContain('npx');
    expect(stdout).not.toContain('\u001b');
    expect(fs.readFileSync(new URL(found(/page: (.*)/, report)), 'utf8')).toContain('the reader gave up');
    expect(fs.readFileSync(found(/log: (.*)/, report), 'utf8')).toContain('INFO ClientCnxn');
    expect(fs.readFileSync(found(/AssertionError: .* or (.*)\)/, stdout), 'utf8')).toBe(`${report}\n`);

    const again = check('failsAfterAFault', { flags: [found(/(-Dzabsim.repeat=.*)/, report)] });
    const evidence = (text: string): string =>
      found(/(✘.*)/, text) + found(/(Steps [^]*)The run as a page/, text);
    const fingerprint = found(/To repeat this run \((fingerprint \w{16})\)/, report);
    expect(again.stdout).toContain(`This is the same failure, in the same run as recorded: ${fingerprint}.`);
    expect(evidence(again.stdout)).toBe(evidence(report));
    expect([status, again.status, again.stderr]).toEqual([1, 1, '']);
  });

  it('is repeated by the value of 0.6.0, which cannot prove that it is the same', () => {
    const value = found(/-Dzabsim.repeat=(\w+:[\d/]+):z/, check('failsAtOnce').stdout);
    const { stdout, status } = check('failsAtOnce', { flags: [`-Dzabsim.repeat=${value}`] });
    expect([status, stdout]).toEqual([
      1,
      expect.stringMatching(/in the repeated run 1\/0\. Zabsim cannot tell/),
    ]);
  });

  it('without any fault has 30 lines at most, with the calls of the fake, where Gradle shows them', () => {
    const { stdout, stderr } = check('failsAtOnce', { flags: [IN_GRADLE] });
    const report = reportIn(stderr);
    expect(report).toMatch(
      /invoice 27 was sent twice[^]*It needs no added fault[^]*FakeMailer.send\(Checks.java/,
    );
    expect(report).toMatch(/send\(27\)[^]*send\(27\)[^]*run\.html[^]*ZABSIM_REPEAT=\w+:1\/0:z\S+ gradle/);
    expect(report.split('\n').length).toBeLessThanOrEqual(30);
    expect(stdout).not.toContain('To repeat');
  });
});

describe('a saved failure', () => {
  const env = { ZABSIM_REGRESSIONS: '' };
  const method = (name: string, mode = 'impatient'): string =>
    `@org.junit.jupiter.api.Test void ${name}() { Checks.reader("${mode}").runs(Integer.getInteger("runs")).check(); }`;

  /** Compiles the module's only class, and runs one method from a folder outside of the module. */
  async function testIn(
    module: string,
    type: string,
    methods: string,
    name: string,
    runs = 1,
  ): Promise<string> {
    const [source, classes] = [join(newFolder(), `${type}.java`), join(module, 'target/test-classes')];
    fs.rmSync(classes, { recursive: true, force: true });
    fs.writeFileSync(source, `package shop; class ${type} { ${methods} }`);
    await compile(['--release', '11', '-cp', CLASS_PATH, '-d', classes, source]);
    const options = { env, flags: [`-Druns=${runs}`], classPath: `${classes}:${CLASS_PATH}` };
    return junit(['-m', `shop.${type}#${name}`], options).stdout;
  }

  it('is in its module, follows a rename, and is reported if it is damaged or its test is deleted', async () => {
    const module = newFolder({ 'pom.xml': '' });
    const saved = () =>
      [...filesIn(join(module, '.zabsim')).keys()].map((name) => join(module, '.zabsim', name));
    const other = method('other', 'patient');
    await testIn(module, 'First', method('reads') + other, 'reads', 50);
    expect(await testIn(module, 'First', method('reads') + other, 'other')).not.toContain('saved failure');

    const FOLLOWED = /now belongs to this check[^]*replays this failure first/;
    expect(await testIn(module, 'First', method('polls') + other, 'polls')).toMatch(FOLLOWED);
    expect(await testIn(module, 'Second', method('polls') + other, 'polls')).toMatch(FOLLOWED);

    const [path = ''] = saved();
    expect(await testIn(module, 'Second', other, 'other')).toContain(`${path} is an orphan`);
    fs.truncateSync(path, 20);
    expect(await testIn(module, 'Second', method('polls', 'patient'), 'polls')).toContain(
      `AssertionError: The saved failure ${path} can't be replayed`,
    );
  });

  it('of 0.8.0 is replayed', () => {
    const cwd = newFolder();
    fs.cpSync('test/testdata/saved-by-0.8.0/from-java', join(cwd, '.zabsim/regressions'), {
      recursive: true,
    });
    const { stdout } = check('failsAfterAFault', { cwd, env });
    expect(stdout).toContain('The test replays this failure first');
    expect(check('isTooShort', { cwd, env }).stdout).not.toContain('orphan');
  });
});

describe('a check', () => {
  it('fails if something was not tested, also without a locale', () => {
    const { stdout } = check('isTooShort', { env: { LC_ALL: 'C' } });
    expect(stdout).toMatch(/^FAILED [^]*not tested in any of 2 runs[^]*-Dzabsim\.seed=1[^]*AssertionError/m);
  });

  it('gets a longer duration by default if its deadline needs one, also in the repeat of a failure', () => {
    const { stdout } = check('hasALongDeadline');
    expect(reportIn(stdout)).toContain('did not reach `done` within 150');
    const again = check('hasALongDeadline', { flags: [found(/(-Dzabsim.repeat=.*)/, stdout)] });
    expect(again.stdout).toContain('This is the same failure, in the same run as recorded');
    expect(
      found(
        /^duration: (.*)/m,
        fs.readFileSync(found(/log: (.*)run.log/, again.stdout) + 'failure.yaml', 'utf8'),
      ),
    ).toBe('6m');
  });

  it('refuses the id of a defect that does not exist, and suggests one', () => {
    expect(check('allowsAnUnknownDefect').stdout).toMatch(
      /IllegalStateException: "curator\/nul-path" is not .*did you mean curator\/null-path\?/,
    );
  });

  it('fails if it passes even in a control run, and says what to change', () => {
    expect(reportIn(check('cannotFail').stdout)).toMatch(
      /did not fail even in a control run.*let the clients/,
    );
  });

  it.each<[string, Options, RegExp]>([
    ['Node', { env: { ZABSIM_NODE: '/nowhere' } }, /Zabsim needs Node .* \/nowhere is none; install it/],
    ['a JDK 25', { env: { JAVA_25_HOME: '/nowhere' } }, /Java clients need a JDK 25.*; install JDK 25/],
    ['its scenario', { cwd: newFolder() }, /slots\.yaml/],
    [
      'a library',
      { classPath: `${WITHOUT_ZOOKEEPER}:${libraryJars(/^zookeeper-/)}` },
      /is missing; add its jar/,
    ],
    ['time for faults', {}, /slots\.yaml lasts/],
    ['its own repeat', { env: { ZABSIM_REPEAT: '00000000:7/3' } }, /zabsim\.repeat is of another test/],
    ['a valid repeat', { env: { ZABSIM_REPEAT: '7' } }, /zabsim\.repeat must be as a failed test prints it/],
  ])('that lacks %s says so, also where Gradle shows it', (_, options, sentence) => {
    const { stdout, stderr } = check('isTooCalm', { ...options, flags: [IN_GRADLE] });
    expect(found(/IllegalStateException: (.*)/, stdout)).toMatch(sentence);
    expect(found(/✘ Checks.isTooCalm: (.*)/, stderr)).toMatch(sentence);
  });

  it.each([
    '.nvm/versions/node/v26.1.0',
    'Library/Application Support/fnm/node-versions/v26.1.0/installation',
    'moved/installs/nodejs/26.1.0',
  ])('passes over an old Node in PATH, finds that in %s, and tells it the JDK of the test', (folder) => {
    const [old, managed] = ['node', `${folder}/bin/node`];
    const home = newFolder({
      [old]: '#!/bin/sh\necho v24.11.0',
      [managed]: '#!/bin/sh\necho v26.1.0; test -x "${ZABSIM_TEST_JDK:?}/bin/java" && exit 24',
    });
    for (const node of [old, managed]) fs.chmodSync(join(home, node), 0o755);
    const ofMachine = { NVM_DIR: '', FNM_DIR: '', XDG_DATA_HOME: '' };
    const env = { ...ofMachine, HOME: home, PATH: home, ASDF_DATA_DIR: join(home, 'moved') };
    expect(check('isTooShort', { env }).stdout).toContain(
      'engine has ended with status 24, and without a result',
    );
  });
});

describe('the command that repeats a run', () => {
  function adviceIn(root: string, module: string, flags: readonly string[] = []): string {
    const { stdout } = junit(['-m', 'zabsim.Callers#plain'], { cwd: join(root, module), flags });
    return stdout
      .replace(root, 'ROOT')
      .replace(/\w{8}:7/, 'ID:7')
      .trim();
  }

  it('names each kind of test', () => {
    const { stdout } = junit(['-c', 'zabsim.Callers'], { cwd: newFolder({ 'pom.xml': '' }) });
    expect(stdout.match(/(?<=mvn test "-Dtest=).*(?=" "-Dzabsim.repeat=\w{8}:7\/3)/g)?.toSorted()).toEqual([
      '*#inherited',
      'zabsim.Callers#dynamic',
      'zabsim.Callers#inAnotherThread',
      'zabsim.Callers#parameterized',
      'zabsim.Callers#plain',
      'zabsim.Callers?Inner#nested',
    ]);
  });

  it('lets Maven pass a module without the test only if it has to build siblings too', () => {
    const root = newFolder({ 'pom.xml': '<module>app</module>', 'app/pom.xml': '', 'core/classes/a': '' });
    const classPath = `${CLASS_PATH}:${root}/core/classes`;
    expect(junit(['-m', 'zabsim.Callers#plain'], { cwd: join(root, 'app'), classPath }).stdout).toContain(
      'mvn test -pl app -am "-Dsurefire.failIfNoSpecifiedTests=false"',
    );
  });

  it("names Maven's wrapper and a module, but no build that does not list the module", () => {
    const pom = "<module>all/Bob's</module><!-- <module>other</module> -->";
    const root = newFolder({ 'pom.xml': pom, mvnw: '', "all/Bob's/pom.xml": '', 'other/pom.xml': '' });
    fs.chmodSync(join(root, 'mvnw'), 0o755);
    const end = '"-Dtest=zabsim.Callers#plain" "-Dzabsim.repeat=ID:7/3"';
    expect(adviceIn(root, "all/Bob's")).toBe(
      `To repeat this run, in ROOT:\n  ./mvnw test -pl "all/Bob's" ${end}\nIn cmd.exe, write .\\mvnw.`,
    );
    expect(adviceIn(root, 'other')).toBe(`To repeat this run:\n  mvn test ${end}`);
  });

  it("names Gradle's module and task, also beside a pom", () => {
    const root = newFolder({ 'settings.gradle.kts': '', 'app/pom.xml': '' });
    const task = `-Dorg.gradle.internal.worker.tmpdir=${root}/app/build/tmp/slowTest/work`;
    expect(adviceIn(root, 'app', [IN_GRADLE, task, '-Dzabsim.hasScript=true'])).toBe(
      'To repeat this run, in ROOT:\n  gradle -p app slowTest --rerun --tests zabsim.Callers.plain "-Dzabsim.repeat=ID:7/3"',
    );
    expect(adviceIn(root, 'app', [IN_GRADLE, task])).toContain(
      'To repeat this run, in ROOT:\n  ZABSIM_REPEAT=ID:7/3 gradle -p app slowTest --rerun --tests zabsim.Callers.plain\nOn Windows, set',
    );
  });
});

describe('no process remains', () => {
  /** The text is empty if the process has ended. */
  function about(pid: string, file: 'status' | 'cmdline'): string {
    try {
      return fs.readFileSync(`/proc/${pid}/${file}`, 'utf8');
    } catch {
      return '';
    }
  }
  const commandsOf = (pids: readonly string[]): string => pids.map((pid) => about(pid, 'cmdline')).join('');
  const below = (parent: string): readonly string[] =>
    fs
      .readdirSync('/proc')
      .filter((pid) => /^\d/.test(pid) && about(pid, 'status').includes(`PPid:\t${parent}\n`))
      .flatMap((child) => [child, ...below(child)]);

  it.each([
    ['killed', 'zabsim.host.Host', {}],
    ['left by Maven', 'zabsim.host.Host', {}],
    ['interrupted', 'zabsim.host.Host', {}],
    ['killed', 'jdk.compiler/com.sun.tools.javac.Main', { XDG_CACHE_HOME: newFolder() }],
  ])('if the test is %s while %s runs', async (how, program, caches) => {
    const env = { ...process.env, ...caches };
    const options = [...JVM_OPTIONS, '-cp', CLASS_PATH];
    const tool = how === 'left by Maven' ? [...options, 'shop.Checks$Tool', JAVA] : [];
    const test = spawn(JAVA, [...tool, ...options, 'shop.Checks', 'surefirebooter'], {
      cwd: newFolder(),
      env,
    });
    onTestFinished(() => void test.kill('SIGKILL'));
    const slowly = { interval: 250 };
    await expect.poll(() => commandsOf(below(String(test.pid))), slowly).toContain(program);
    const started = below(String(test.pid));
    if (how === 'interrupted') test.stdin.write('\n');
    else test.kill('SIGKILL');
    await expect.poll(() => commandsOf(started), slowly).toBe('');
  });
});
