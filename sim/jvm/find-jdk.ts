/** Looks for a JDK that the sealed JVM can use, beside the one with which a project is built. */
import * as fs from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { OLDEST_JAVA } from './prepare.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** The packages of Linux, macOS and Homebrew put their JDKs into these folders. */
const SYSTEM_FOLDERS = ['/usr/lib/jvm', '/Library/Java/JavaVirtualMachines', '/opt/homebrew/opt'];
/** The same for SDKMAN, IntelliJ and Gradle, below the home folder. */
const USER_FOLDERS = ['.sdkman/candidates/java', '.jdks', 'Library/Java/JavaVirtualMachines', '.gradle/jdks'];
const BUNDLES = ['', 'Contents/Home', 'libexec/openjdk.jdk/Contents/Home'];

/**
 * Returns the folder of a JDK. JAVA_25_HOME decides if it is set. Otherwise the oldest usable version wins, because
 * Zabsim was tested with that one. GitHub's setup-java sets variables such as JAVA_HOME_25_X64.
 */
export function findJdk(env: Environment): string | undefined {
  const { JAVA_25_HOME: named = '', JAVA_HOME: own = '', PATH: path = '', HOME: home = homedir() } = env;
  const inUse = [own, ...path.split(delimiter).map(jdkOfCommands)].filter((folder) => folder !== '');
  const parents = [...inUse.map(dirname), ...USER_FOLDERS.map((one) => join(home, one)), ...SYSTEM_FOLDERS];
  const ofActions = Object.entries(env).flatMap(([name, value]) =>
    name.startsWith('JAVA_HOME_') ? (value ?? []) : [],
  );
  return (named === '' ? [...inUse, ...ofActions, ...parents.flatMap(foldersIn)] : [named])
    .flatMap((folder) => BUNDLES.map((inner) => join(folder, inner)))
    .filter((folder) => fs.existsSync(join(folder, 'bin', 'javac')) && versionOf(folder) >= OLDEST_JAVA)
    .sort((a, b) => versionOf(a) - versionOf(b))[0];
}

const jdkOfCommands = (folder: string): string =>
  orElse('', () => dirname(dirname(fs.realpathSync(join(folder, 'java')))));

const foldersIn = (parent: string): readonly string[] =>
  orElse([], () => fs.readdirSync(parent).sort()).map((name) => join(parent, name));

/** Every JDK since 9 has the file `release`, so none has to be started. */
function versionOf(jdk: string): number {
  const release = orElse('', () => fs.readFileSync(join(jdk, 'release'), 'utf8'));
  return Number(/^JAVA_VERSION="(\d+)/m.exec(release)?.[1] ?? 0);
}

function orElse<Value>(fallback: Value, read: () => Value): Value {
  try {
    return read();
  } catch {
    return fallback;
  }
}
