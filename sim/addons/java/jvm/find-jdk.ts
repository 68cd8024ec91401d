/** The one place that decides which JDK runs. */
import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { orElse } from '../../../kernel/errors.ts';
import { type Environment, IS_WINDOWS, pathFolders, variable } from './environment.ts';
import { foldersIn, installedJdks, textOf } from './installed-jdks.ts';

/**
 * The sealed JVM needs a `new` JDK. What runs on any JDK takes the user's `own`, from JAVA_HOME or else from the PATH,
 * because it then behaves as the user's other programs do.
 */
export type JdkKind = 'new' | 'own';

/** The first one with java.lang.classfile that gets long support. */
export const OLDEST_JAVA = 25;

export const GET_NEW_JDK = 'install a JDK 25, and set JAVA_25_HOME to its folder';

const EXE = IS_WINDOWS ? '.exe' : '';

/** On macOS and in Homebrew, the JDK is inside of a bundle. */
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

function ownProgram(name: string, env: Environment): string | undefined {
  const home = variable(env, 'JAVA_HOME');
  const folders = home === undefined ? pathFolders(env) : [join(home, 'bin')];
  const program = folders.map((folder) => resolve(folder, name + EXE)).find((file) => fs.existsSync(file));
  return program === undefined ? undefined : behindStub(program, name, env);
}

/** Every Mac has /usr/bin/java. It only starts the JDK that /usr/libexec/java_home names, and there may be none. */
function behindStub(program: string, name: string, env: Environment): string | undefined {
  const finder = join(program, '../../libexec/java_home');
  if (!fs.existsSync(finder)) return program;
  const home = orElse('', () => execFileSync(finder, { env, encoding: 'utf8', stdio: 'pipe' }).trim());
  const real = join(home, 'bin', name);
  return home !== '' && fs.existsSync(real) ? real : undefined;
}

/**
 * Returns the folder of a new JDK. JAVA_25_HOME decides if it is set. Otherwise the oldest usable version wins, because
 * Zabsim was tested with that one.
 */
export function findJdk(env: Environment): string | undefined {
  const named = variable(env, 'JAVA_25_HOME');
  return (named === undefined ? candidates(env) : [named])
    .flatMap((folder) => BUNDLES.map((inner) => join(folder, inner)))
    .filter((folder) => fs.existsSync(join(folder, 'bin', `javac${EXE}`)) && versionOf(folder) >= OLDEST_JAVA)
    .sort((a, b) => versionOf(a) - versionOf(b))[0];
}

/** Engine.java sets ZABSIM_TEST_JDK. GitHub's setup-java sets variables such as JAVA_HOME_25_X64. */
function candidates(env: Environment): readonly string[] {
  const valuesOf = (names: readonly string[]): string[] => names.flatMap((name) => variable(env, name) ?? []);
  const inUse = [...valuesOf(['ZABSIM_TEST_JDK', 'JAVA_HOME']), ...pathFolders(env).flatMap(jdkOfCommands)];
  return [
    ...inUse,
    ...valuesOf(Object.keys(env).filter((name) => /^JAVA(?:_HOME_|\d+_HOME$)/.test(name))),
    ...inUse.map(dirname).flatMap(foldersIn),
    ...installedJdks(env).filter(isAbsolute),
  ];
}

const jdkOfCommands = (folder: string): readonly string[] =>
  orElse([], () => [dirname(dirname(fs.realpathSync(join(folder, `java${EXE}`))))]);

/** Every JDK since 9 has the file `release`, so none has to be started. */
const versionOf = (jdk: string): number =>
  Number(/^JAVA_VERSION="(\d+)/m.exec(textOf(join(jdk, 'release')))?.[1] ?? 0);
