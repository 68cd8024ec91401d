/** Runs tests of each kind with `zabsim.seeds`. seeded-builds.test.ts does that with Maven and Gradle. */
import { spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import { junitJar } from '../../../../scenarios/addons/java/clients/junit-jar.ts';
import { ownProgram } from '../../../../sim/addons/java/jvm/find-jdk.ts';
import { compile, javaFiles, JVM_OPTIONS } from '../../../../sim/addons/java/jvm/jdk.ts';
import { filesIn, newFolder } from '../../../support/reports/real-command-line.ts';
import { jacocoAgent } from './build-tools.ts';
import { CURATOR, jarsOf, libraryJars, MOCKITO } from './class-paths.ts';

const DISK = { 'pom.xml': '', 'src/note.txt': 'as committed' };
const project = newFolder(DISK);
let classPath: string;
let all: string;

function launch(
  seeds: string,
  names: readonly string[],
  flags: readonly string[] = [],
  cwd = newFolder(DISK),
): string {
  const options = [...JVM_OPTIONS, '-ea', '-Dshop.region=north', `-Dzabsim.seeds=${seeds}`, ...flags];
  const words = [
    ...options,
    '-cp',
    `${classPath}:src`,
    'Launcher',
    ...names.map((name) => `shop.Kinds$${name}`),
  ];
  const env = { ...process.env, LC_ALL: 'C.UTF-8', SHOP_SHELVES: '3', ZABSIM_PROGRESS: '0' };
  const ended = spawnSync(defined(ownProgram('java'), 'java'), words, { cwd, env, encoding: 'utf8' });
  return ended.stdout + ended.stderr;
}

/** What was printed for a method, up to its one entry. */
function reportOf(method: string, output = all): string {
  const reports = output.split(/(?<=^ENTRY .*\n)/m).filter((one) => one.includes(`ENTRY ${method} `));
  expect(reports, output).toHaveLength(1);
  return reports.join();
}

beforeAll(async () => {
  const { version, files } = await junitJar();
  const [jar, classes] = [join(newFolder(), 'zabsim-junit.jar'), newFolder()];
  fs.writeFileSync(jar, defined(files.get(`zabsim-junit-${version}.jar`), 'the jar'));
  const junit = await jarsOf(
    'org.junit.jupiter:junit-jupiter:5.14.4',
    'org.junit.vintage:junit-vintage-engine:5.14.4',
    'org.junit.platform:junit-platform-launcher:1.14.4',
    MOCKITO,
  );
  classPath = [classes, jar, junit, CURATOR['5.9.0'], libraryJars(/epoll|unix-common/)].join(':');
  const sources = [
    ...javaFiles(new URL('seeded/', import.meta.url)),
    'test/addons/java/clients/TimeSlots.java',
  ];
  await compile(['--release', '11', '-cp', classPath, '-d', classes, ...sources]);
  all = launch(
    '1..10',
    ['Overflowing', 'Wrong', 'Right', 'Unfit', 'Story', 'Untidy', 'Sizes', 'OldSuite', 'Checking'],
    [],
    project,
  );
});

const RIGHT = [
  'hasNewStaticFields',
  'changesOnlyCopiesOfFiles',
  'getsTheSettingsOfTheBuild',
  'seesTheClockMove',
  'knowsTheNamesOfThreads',
  'hashesTheMethodOfALambda',
  'hashesItsFolder',
  'readsBeans',
  'outlivesAnotherThread',
  'isRepeated',
];

describe('a right test', () => {
  it.each([...RIGHT, 'catchesOverflow', 'step2', 'holdsForAll', 'sleeps[0]'])('%s passes', (method) => {
    expect(reportOf(method)).toMatch(/^✔ .* passed with all 10 seeds[^]* SUCCESSFUL$/m);
  });

  it('leaves the files of the project as they are', () => {
    expect(Object.fromEntries([...filesIn(project)].filter(([path]) => !path.startsWith('target/')))).toEqual(
      DISK,
    );
    expect(fs.existsSync(join(project, 'data'))).toBe(false);
  });

  it('has the same fingerprint in another JVM, order and folder, and with JaCoCo', async () => {
    const names = RIGHT.toReversed().map(
      (method) => `Right#${method}${method.endsWith('Files') ? '(java.nio.file.Path)' : ''}`,
    );
    const again = launch('1..10', names, [`-javaagent:${await jacocoAgent()}`]);
    expect(RIGHT.map((method) => reportOf(method, again))).toEqual(RIGHT.map((method) => reportOf(method)));
  });
});

describe('a wrong test', () => {
  it.each([
    [
      'losesAnUpdate',
      /failed with \d of 10 seeds, first with \d+\.\n.*same run.*\n.*expected: <80>.*\n.*Kinds.java:\d+/,
    ],
    ['waitsForEver', /It hangs: each of[^]*"second" waits to lock .*, which main holds/],
    ['waitsBesideATimer', /after 600.0 s[^]*zabsim.timeout[^]*"main" waits on a CountDownLatch/],
    ['failsForOneValue', /\[2\] 3: .*expected: <0>[^]*may not fit/],
    ['timesOut', /timed out after 30 seconds\n +at shop.Kinds\$Wrong.timesOut/],
    ['exits', /ended its JVM with the status 0/],
    ['failsAfterHarmlessObstacles', /failed with \d of 10 seeds/],
    ['readsTheRealMachine', /does not repeat[^]*does not control java.lang.ProcessHandle.info/],
    ['step3', /failed with \d of 10 seeds[^]*Story#step1\+step2\+step3" "-Dzabsim.seeds=junit:\d+:z\S+"\n/],
    ['passesByItself', /the door is open/],
    ['sleeps[1]', /test timed out[^]*"Time-limited test" sleeps[^]*-Dtest=shop.Kinds\?OldSuite"/],
    ['holdsForOne', /expected: <1> but was: <2>[^]*Sizes#holdsForOne/],
  ])('%s fails', (method, text) => {
    expect(reportOf(method)).toMatch(text);
    expect(reportOf(method)).toMatch(/ FAILED\n$/);
  });

  it('fails with some seeds if it only sleeps for a thread without any preemption point', () => {
    expect(launch('1..200', ['Hasty'])).toMatch(/failed with \d+ of 200 seeds[^]*"worker" is runnable/);
  });

  it('shows the threads and the log from before its teardown, and has the rest in a file', () => {
    const report = reportOf('losesAnUpdate');
    expect(report).toMatch(/"guard" waits on a CountDownLatch[^]* 90\.\d+ s {2}the shop {2}\[2Jopens\nAll/);
    expect(fs.readFileSync(defined(/its log: (.*)/.exec(report)?.[1], report), 'utf8')).toMatch(
      /91\.\d+ s {2}closed/,
    );
  });
});

it.each([
  ['startsAProcess', 'cannot run here: it starts another process'],
  ['waitsForAProcess', 'cannot run here: it starts another process'],
  ['waitsForTheCollector', 'cannot run here: it calls System.gc'],
  ['watchesFiles', 'cannot run here: it needs a WatchService'],
  ['usesEpoll', "cannot run here: it needs Netty's native transport"],
  ['mocksAnEnum', "cannot run here: it needs Mockito's inline mocks"],
  ['stopsAThread', 'cannot run here: the JDK 25 refuses Thread.stop'],
  ['mocksAStaticMethod', "cannot run here: it needs Mockito's static mocks"],
  ['suspendsAThread', 'cannot run here: the JDK 25 has no method java.lang.Thread.suspend'],
  ['asksTheSecurityManager', 'cannot run here: the JDK 25 has no security manager'],
  ['callsAnotherHost', 'cannot run here: it needs stock.invalid'],
])('the test %s fails, since it was not tested, and is told how to skip it', (method, text) => {
  expect(reportOf(method)).toContain(text);
  expect(reportOf(method)).toMatch(/assumeFalse[^]* FAILED\n$/);
});

it.each([
  ['skipsWhatCannotRun', 'was skipped'],
  ['isDisabled', 'was skipped: out of stock'],
  ['assumesTooMuch', 'it is Sunday'],
])('the test %s neither passes nor fails', (method, text) => {
  expect(reportOf(method)).toContain(text);
  expect(reportOf(method)).toMatch(/ ABORTED\n$/);
});

it('a test that calls Zabsim.check makes its own runs', () => {
  expect(reportOf('callsZabsim')).toMatch(/`mutual-exclusion` was not tested[^]*-Dzabsim.seed=1"\n.* FAILED/);
});

describe('a build', () => {
  it('without seeds runs its tests as always', () => {
    expect(launch('', ['Unfit#startsAProcess'])).toBe('ENTRY startsAProcess SUCCESSFUL\n');
  });

  it.each([
    ['9..1', [], /zabsim.seeds is "9..1". Expected .*1\.\.100.\n.* FAILED/],
    ['1', ['-Dzabsim.timeout=5'], /zabsim.timeout is "5". Expected a time.*\n.* FAILED/],
  ])('with the seeds %s and %j fails with the reason', (seeds, flags, text) => {
    expect(launch(seeds, ['Story#step1'], flags)).toMatch(text);
  });
});
