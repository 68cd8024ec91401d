import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { newFolder } from '../../../support/reports/real-command-line.ts';
import { CURATOR, jarsOf, MOCKITO, SIM_SOURCE, libraryJars } from '../clients/class-paths.ts';
import { DEBIANS_JAR, runJdk } from './java-25.ts';

/**
 * The JUnit tests in scenarios/history are left out, because they compile only inside ZooKeeper's sources. So are the
 * copies of released classes, which must not change, the projects that have builds of their own, and the wrong
 * programs, which all have the same name. Kinds.java calls on purpose what the JDK 25 no longer has.
 */
const SOURCES = ['sim', 'test', 'scenarios/history/curator'].flatMap((folder) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.java') && !/^testdata\/(version-1|cases|wrong-programs)\//.test(name))
    .filter((name) => name !== 'addons/java/clients/seeded/Kinds.java')
    .map((name) => join(folder, name)),
);
/** The jar is built against junit-api.txt. With these, the compiler sees that it fits the real JUnit too. */
const PLATFORM = [
  'junit-platform-engine',
  'junit-platform-launcher',
  'junit-platform-commons',
  'apiguardian-api',
].map((name) => `/usr/share/java/${name}.jar`);
const SCHEDULER = 'sim/addons/java/jvm/scheduler';
/** These are programs as users write them. */
const isClient = (file: string): boolean =>
  /^(test\/addons\/(java\/clients|serve\/(programs|names))|sim\/addons\/java\/clients\/project|scenarios)\//.test(
    file,
  );

// The manifest of Debian's jar names a jar that its package does not install, which `path` would warn about.
const compile = (...words: readonly string[]): string =>
  runJdk('javac', '-Xlint:all,-path', '-Werror', '-proc:none', ...words);

// Zabsim ignores warnings, so that a user's newer JDK cannot fail on a new one.
it('our Java compiles without a warning', () => {
  const base = newFolder();
  const inBase = SOURCES.filter((file) => file.startsWith(SCHEDULER));
  const others = SOURCES.filter((file) => !inBase.includes(file) && !isClient(file));
  const patched = [
    `--patch-module=java.base=${base}`,
    '--add-exports=java.base/zabsim.scheduler=ALL-UNNAMED',
  ];
  expect(compile(`--patch-module=java.base=${SCHEDULER}`, '-d', base, ...inBase)).toBe('');
  expect(compile(...patched, '-cp', [DEBIANS_JAR, ...PLATFORM].join(':'), '-d', newFolder(), ...others)).toBe(
    '',
  );
});

it('the Java clients compile without a warning', async () => {
  const jars = [
    CURATOR['5.9.0'],
    libraryJars(/^(jackson|log4j|metrics-core)-/),
    await jarsOf(MOCKITO),
    ...PLATFORM,
    ...[
      'junit-jupiter-api',
      'junit-jupiter-params',
      'logback-classic',
      'logback-core',
      'jul-to-slf4j',
      'log4j-1.2',
    ].map((name) => `/usr/share/java/${name}.jar`),
  ];
  // Curator's jars lack the classes of their annotations, and Uncontrolled.java uses Unsafe on purpose.
  const options = ['-Xlint:-classfile', '-XDignore.symbol.file', '-cp', jars.join(':'), '-d', newFolder()];
  const json = 'sim/addons/java/servers/hooks/Json.java';
  const ofJar = SOURCES.filter((file) => file.startsWith('sim/addons/java/clients/junit/'));
  expect(compile(...options, SIM_SOURCE, json, ...ofJar, ...SOURCES.filter(isClient))).toBe('');
});
