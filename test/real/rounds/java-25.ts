/** The JDK for the tests of lockstep. `.ci/run` installs it. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { defined } from '../../../protocol/assert.ts';
import { newFolder } from '../../support/reports/real-command-line.ts';

export const JAVA_25 = defined(process.env.JAVA_25_HOME, 'JAVA_25_HOME, the folder of a JDK of version 25');
export const DEBIANS_JAR = '/usr/share/java/zookeeper.jar';

export const runJdk = (program: string, ...words: readonly string[]): string =>
  execFileSync(join(JAVA_25, 'bin', program), words, { encoding: 'utf8', stdio: 'pipe' });

/** Returns the class path of Debian's ZooKeeper with these changes of Plant.java. */
export function planted(...changes: readonly string[]): string {
  const folder = newFolder();
  runJdk('javac', '--release', '11', '-d', folder, 'test/real/rounds/Planted.java');
  runJdk('java', '-cp', DEBIANS_JAR, 'test/real/rounds/Plant.java', folder, ...changes);
  return `${folder}:${DEBIANS_JAR}`;
}
