/** The one place that decides which JDK runs. */
import * as fs from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';

export type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The sealed JVM needs a `new` JDK. What runs on any JDK takes the user's `own`, from JAVA_HOME or else from the PATH,
 * because it then behaves as the user's other programs do.
 */
export type JdkKind = 'new' | 'own';

/** The first one with java.lang.classfile that gets long support. */
export const OLDEST_JAVA = 25;

export const GET_NEW_JDK = 'install a JDK 25, and set JAVA_25_HOME to its folder';

const EXE = process.platform === 'win32' ? '.exe' : '';

/** The packages of Linux, macOS and Homebrew put their JDKs into these folders. */
const SYSTEM_FOLDERS = ['/usr/lib/jvm', '/Library/Java/JavaVirtualMachines', '/opt/homebrew/opt'];
/** The same for SDKMAN, IntelliJ and Gradle, below the home folder. */
const USER_FOLDERS = ['.sdkman/candidates/java', '.jdks', 'Library/Java/JavaVirtualMachines', '.gradle/jdks'];
const BUNDLES = ['', 'Contents/Home', 'libexec/openjdk.jdk/Contents/Home'];

/** The path of a program of the JDK of that kind. If there is none, the other kind stands in. */
export function jdkProgram(
  name: 'java' | 'javac',
  kind: JdkKind = 'new',
  env: Environment = process.env,
): string | undefined {
  const hasOwn = ownProgram('java', env) !== undefined && ownProgram('javac', env) !== undefined;
  const jdk = kind === 'own' && hasOwn ? undefined : findJdk(env);
  if (jdk !== undefined) return resolve(jdk, 'bin', name + EXE);
  return hasOwn ? ownProgram(name, env) : undefined;
}

/** The variables for a tool that looks for Java by itself. They stay as they are if it will find one. */
export const withJava = (env: Environment): Environment =>
  ownProgram('java', env) === undefined ? { ...env, JAVA_HOME: findJdk(env) ?? env.JAVA_HOME } : env;

function ownProgram(
  name: string,
  { JAVA_HOME: home = '', PATH: path = '' }: Environment,
): string | undefined {
  const folders = home === '' ? path.split(delimiter) : [join(home, 'bin')];
  return folders.map((folder) => resolve(folder, name + EXE)).find((file) => fs.existsSync(file));
}

/**
 * Returns the folder of a new JDK. JAVA_25_HOME decides if it is set. Otherwise the oldest usable version wins, because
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
    .filter((folder) => fs.existsSync(join(folder, 'bin', `javac${EXE}`)) && versionOf(folder) >= OLDEST_JAVA)
    .sort((a, b) => versionOf(a) - versionOf(b))[0];
}

const jdkOfCommands = (folder: string): string =>
  orElse('', () => dirname(dirname(fs.realpathSync(join(folder, `java${EXE}`)))));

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
