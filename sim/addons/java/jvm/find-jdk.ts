/** The one place that decides which JDK runs. */
import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { orElse } from '../../../kernel/errors.ts';
import { type Environment, IS_WINDOWS, pathFolders, variable } from './environment.ts';
import { foldersIn, installedJdks, textOf } from './installed-jdks.ts';

/** The first long-term release with java.lang.classfile. */
export const OLDEST_JAVA = 25;

const GET_JDK = `install JDK ${OLDEST_JAVA} if you don't have it, and set JAVA_25_HOME to its folder`;

const EXE = IS_WINDOWS ? '.exe' : '';

/** On macOS and in Homebrew, the JDK is inside of a bundle. */
const BUNDLES = ['', 'Contents/Home', 'libexec/openjdk.jdk/Contents/Home'];

/** The path of a program in the JDK that `findJdk` returns. Call `whyNoJdk` first to give the user a better error. */
export function jdkProgram(name: 'java' | 'javac', env: Environment = process.env): string {
  const jdk = findJdk(env);
  if (jdk === undefined) throw new Error(`Zabsim needs ${whyNoJdk(env)}`);
  return resolve(jdk, 'bin', name + EXE);
}

/**
 * Returns undefined if there is a usable JDK. Otherwise returns text to follow the word "need", such as
 * "a JDK 25, but JAVA_25_HOME is /opt/jdk, which has Java 17.0.2; install JDK 25 if …".
 */
export function whyNoJdk(env: Environment): string | undefined {
  return findJdk(env) === undefined
    ? `a JDK ${OLDEST_JAVA}, but ${whatWasFound(env)}; ${GET_JDK}`
    : undefined;
}

function whatWasFound(env: Environment): string {
  const named = variable(env, 'JAVA_25_HOME');
  const [newest] = searchedFolders(env)
    .filter((folder) => versionOf(folder) > 0)
    .sort((a, b) => versionOf(b) - versionOf(a));
  const java = newest && `Java ${releaseOf(newest)}${hasCompiler(newest) ? '' : ' without javac'}`;
  if (named !== undefined) return `JAVA_25_HOME is ${named}, which has ${java ?? 'no JDK'}`;
  return java === undefined ? 'none was found' : `the newest found is ${java} in ${newest}`;
}

/** The variables for a tool that looks for Java by itself. They stay as they are if it will find one. */
export const withJava = (env: Environment): Environment =>
  ownProgram('java', env) === undefined ? { ...env, JAVA_HOME: findJdk(env) ?? env.JAVA_HOME } : env;

/** The path of a program of the user's default Java, of any version: the one in JAVA_HOME, or else on the PATH. */
export function ownProgram(name: 'java' | 'javac', env: Environment = process.env): string | undefined {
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
 * Returns the folder of a JDK of version 25 or later. JAVA_25_HOME decides if it is set. Otherwise the oldest usable
 * version wins, because Zabsim was tested with that one.
 */
export function findJdk(env: Environment): string | undefined {
  return searchedFolders(env)
    .filter((folder) => hasCompiler(folder) && versionOf(folder) >= OLDEST_JAVA)
    .sort((a, b) => versionOf(a) - versionOf(b))[0];
}

function searchedFolders(env: Environment): readonly string[] {
  const named = variable(env, 'JAVA_25_HOME');
  return (named === undefined ? candidates(env) : [named]).flatMap((folder) =>
    BUNDLES.map((inner) => join(folder, inner)),
  );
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

const hasCompiler = (jdk: string): boolean => fs.existsSync(join(jdk, 'bin', `javac${EXE}`));

/** Such as `25.0.2`. Every JDK since 9 has the file `release`, so none has to be started. */
const releaseOf = (jdk: string): string | undefined =>
  /^JAVA_VERSION="(\d[\w.+-]*)/m.exec(textOf(join(jdk, 'release')))?.[1];

const versionOf = (jdk: string): number => Number.parseInt(releaseOf(jdk) ?? '0');
