/** What Java clients need before a JVM starts. test/addons/java/clients runs them. */
import { join, relative } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { loadPlanSources } from '../../../../../scenarios/load/sources.ts';
import { loadText } from '../../../../../scenarios/format/loader.ts';
import { writeScenario } from '../../../../../scenarios/format/scenario.ts';
import { findJdk, jdkProgram, whyNoJdk, withJava } from '../../../../../sim/addons/java/jvm/find-jdk.ts';
import { entriesOf } from '../../../../../sim/addons/java/clients/client-classes.ts';
import { runSimulation } from '../../../../../sim/run/simulation.ts';
import { newFolder } from '../../../../support/reports/real-command-line.ts';
import { planOf } from '../../../../support/scenarios/scenario-text.ts';
import { DISK } from '../../../../../scenarios/io/files.ts';

const scenario = (client: string): string =>
  `ensemble: { servers: [zk1] }\nclients: { worker: { ${client} } }\nduration: 2s\n`;

describe('a scenario with Java clients', () => {
  it('is written as it was read, whatever the arguments are', async () => {
    await fc.assert(
      fc.property(fc.array(fc.string({ unit: 'grapheme' })), (args) => {
        const { clients, ...plan } = planOf(scenario(`count: 2, java: a.B$C, args: ${JSON.stringify(args)}`));
        expect(clients[1]?.java).toEqual({ main: 'a.B$C', args });
        expect(planOf(writeScenario({ ...plan, clients })).clients).toEqual(clients);
      }),
      { numRuns: 30 },
    );
  });

  it.each([
    ['java: Worker.java', 'the name of a class'],
    ['java: com/acme/Worker', 'the name of a class'],
    ['java: Worker, args: [{connectString}]', 'a text in quotes'],
    ['java: Worker, does: []', 'no `does` beside `java`'],
    ['java: Worker, library: kazoo', 'no `library` beside `java`'],
    ['args: [x]', 'only a Java client has arguments'],
  ])('is refused with `%s`', (client, words) => {
    const loaded = loadText('s.yaml', scenario(client));
    expect(JSON.stringify(!loaded.ok && loaded.problems)).toContain(words);
  });

  it('runs no code by itself, and gets no ✔', async () => {
    const text = scenario('java: Worker');
    const file = join(newFolder({ 's.yaml': text }), 's.yaml');
    await expect(loadPlanSources([file], { files: DISK })).rejects.toThrow('--class-path');
    expect(runSimulation(planOf(text), '1').outcome).toBe('notTested');
  });
});

it('a clock fault of another client is not tested', () => {
  const plan = planOf(`${scenario('')}timeline: [{ at: 1s, clock: worker, step: 5s }]`);
  expect(runSimulation(plan, '1').outcomes).toContainEqual(
    expect.objectContaining({ kind: 'fault', outcome: 'notTested' }),
  );
});

describe('a class path', () => {
  it('has the entries of its parts, in their order', async () => {
    const names = ['lib/b.JAR', 'lib/a.jar', 'lib/._a.jar', 'lib/a.pom', 'my classes/A.class'];
    const folder = newFolder(Object.fromEntries(names.map((name) => [name, ''])));
    const saved = newFolder({ path: `\uFEFF${folder}/lib/a.jar:${folder}/lib\r\n` });
    const parts = Object.entries({
      '': [],
      [`${folder}/lib/*`]: ['lib/a.jar', 'lib/b.JAR'],
      [`${folder}/my classes/`]: ['my classes'],
      [`@${saved}/path`]: ['lib/a.jar', 'lib'],
    });
    await fc.assert(
      fc.property(fc.array(fc.constantFrom(...parts)), (chosen) => {
        const entries = entriesOf([folder, ...chosen.map(([text]) => text)].join(':'));
        expect(entries.map((one) => relative(folder, one))).toEqual([
          '',
          ...chosen.flatMap(([, all]) => all),
        ]);
      }),
    );
  });

  it.each([
    [':', 'has no jar or folder'],
    ['.:nowhere', 'nowhere does not exist'],
    ['nowhere/*', 'nowhere does not exist'],
    ['@nowhere', 'nowhere does not exist'],
    ['@sim', 'sim cannot be read'],
  ])('`%s` is refused', (classPath, words) => {
    expect(() => entriesOf(classPath)).toThrow(words);
  });
});

describe('the JDK', () => {
  const jdks = {
    'all/old': '17.0.2',
    'all/a-newer': '26',
    'all/new': '25.0.1',
    'alone/old': '1.8.0',
    'home/.jdks/mac/Contents/Home': '25',
  };
  const files = Object.entries(jdks).flatMap(([path, version]) =>
    ['release', 'bin/java', 'bin/javac'].map(
      (file) => [`${path}/${file}`, `JAVA_VERSION="${version}"\n`] as const,
    ),
  );

  it.each([
    [{ JAVA_HOME: 'all/old' }, 'all/new'],
    [{ PATH: 'all/new/bin' }, 'all/new'],
    [{ JAVA_HOME: 'alone/old', JAVA_HOME_25_X64: 'all/new' }, 'all/new'],
    [{ HOME: 'home' }, 'home/.jdks/mac/Contents/Home'],
    [{ JAVA_HOME: 'all/new', JAVA_25_HOME: 'all/a-newer' }, 'all/a-newer'],
    [{ JAVA_HOME: 'all/new', JAVA_25_HOME: 'all/old' }, undefined],
  ])('with %o is %s', (variables, expected) => {
    const folder = newFolder(Object.fromEntries(files));
    const env = Object.entries(variables).map(([name, path]) => [name, join(folder, path)] as const);
    const found = findJdk(Object.fromEntries(env));
    expect(found && relative(folder, found)).toBe(expected);
  });

  it.each([
    ['all/old', ['all/new', 'all/old']],
    ['nowhere', ['all/new', 'all/new']],
  ])('with JAVA_HOME %s is %j for Zabsim and for Maven', (own, expected) => {
    const folder = newFolder(Object.fromEntries(files));
    const env = { JAVA_HOME: join(folder, own), JAVA_25_HOME: join(folder, 'all/new') };
    expect([jdkProgram('java', env), `${withJava(env).JAVA_HOME}/bin/java`]).toEqual(
      expected.map((jdk) => join(folder, jdk, 'bin/java')),
    );
  });

  it.each([
    ['all/old', 'Java 17.0.2'],
    ['runtime', 'Java 25.0.1 without javac'],
    ['nowhere', 'no JDK'],
  ])('is refused if JAVA_25_HOME is %s, which has %s', (path, found) => {
    const folder = newFolder({ ...Object.fromEntries(files), 'runtime/release': 'JAVA_VERSION="25.0.1"' });
    const env = { JAVA_HOME: join(folder, 'all/new'), JAVA_25_HOME: join(folder, path) };
    const reason = `a JDK 25, but JAVA_25_HOME is ${env.JAVA_25_HOME}, which has ${found}; install JDK 25 if you don't have it, and set JAVA_25_HOME to its folder`;
    expect(whyNoJdk(env)).toBe(reason);
    expect(() => jdkProgram('java', env)).toThrow(reason);
  });
});
