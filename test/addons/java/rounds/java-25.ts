/** The JDK for real servers and Java clients. `.ci/run` installs it. */
import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { basename, join } from 'node:path';
import { defined } from '../../../../protocol/assert.ts';
import { JVM_OPTIONS } from '../../../../sim/addons/java/jvm/jdk.ts';
import { builtOnce } from '../../../support/built-once.ts';

export const JAVA_25 = defined(process.env.JAVA_25_HOME, 'JAVA_25_HOME, the folder of a JDK of version 25');
export const DEBIANS_JDK = '/usr/lib/jvm/default-java';
export const DEBIANS_JAR = '/usr/share/java/zookeeper.jar';

function runQuickly(path: string, words: readonly string[]): string {
  const options = JVM_OPTIONS.map((option) => (basename(path) === 'java' ? option : `-J${option}`));
  return execFileSync(path, [...options, ...words], { encoding: 'utf8', stdio: 'pipe' });
}

export const runJdk = (program: string, ...words: readonly string[]): string =>
  runQuickly(join(JAVA_25, 'bin', program), words);

/** Compiles with Debian's older JDK, as most users do. */
export const runUsersJavac = (...words: readonly string[]): string =>
  runQuickly(join(DEBIANS_JDK, 'bin/javac'), words);

/** Returns the folder with the classes that javac writes for these arguments. */
const compiled = (...words: readonly string[]): string =>
  builtOnce(['javac', ...words], (folder) => runJdk('javac', '-d', folder, ...words));

/**
 * Returns the class path of Debian's ZooKeeper with these changes of Plant.java. The same changes have the same path,
 * so Zabsim weaves, checks and rewrites each build only once.
 */
export function planted(...changes: readonly string[]): string {
  const classes = builtOnce(['planted', ...changes], (folder) => {
    cpSync(compiled('test/addons/java/rounds/Planted.java'), folder, { recursive: true });
    runJdk(
      'java',
      '-cp',
      `${compiled('test/addons/java/rounds/Plant.java')}:${DEBIANS_JAR}`,
      'Plant',
      folder,
      ...changes,
    );
  });
  return `${classes}:${DEBIANS_JAR}`;
}
