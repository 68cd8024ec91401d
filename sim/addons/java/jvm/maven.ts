/** Gets jars through the user's Maven, so that its mirrors, proxies and credentials apply. */
import { execFile } from 'node:child_process';
import * as fs from 'node:fs';
import { delimiter, dirname, join, resolve } from 'node:path';
import { promisify, stripVTControlCharacters } from 'node:util';
import { type Cache, INPUTS } from './cache.ts';
import { type Environment, IS_WINDOWS, pathFolders, variable } from './environment.ts';
import { withJava } from './find-jdk.ts';

/** The message says what is missing, and what to do. */
export class MavenError extends Error {}

export interface MavenOptions {
  readonly cache: Cache;
  /** Maven runs with the user's own variables and JDK, because that JDK may have the certificate of a mirror. */
  readonly env: Environment;
  /** The wrapper `mvnw` may be in this folder or above it. By default it is the working folder. */
  readonly folder?: string;
  readonly signal?: AbortSignal | undefined;
}

/** No part has a character that XML, a path or Maven's `${…}` would interpret. */
const COORDINATES = /^\w[\w.-]*:\w[\w.-]*:\w[\w.+-]*$/;
/** These versions mean other jars tomorrow, so a printed command would not repeat its run. */
const MOVING_VERSION = /:(?:LATEST|RELEASE)$/;
export const DEPENDENCY_PLUGIN = 'org.apache.maven.plugins:maven-dependency-plugin:3.8.1';
const GOAL = `${DEPENDENCY_PLUGIN}:build-classpath`;
/** Maven ends before the JVM's second compiler repays its work. The user's own options follow, so they win. */
const QUICK_START = '-XX:TieredStopAtLevel=1';

/**
 * Returns the jars of these artifacts and of all that they need at run time, in the order of Maven's class path. The
 * jars stay in Maven's local repository. Maven starts again only if one of them has changed or is gone.
 */
export async function mavenJars(
  artifacts: readonly string[],
  options: MavenOptions,
): Promise<readonly string[]> {
  const pom = pomOf(artifacts);
  const folder = await options.cache.folder([GOAL, pom], async (to) => {
    const [project, output] = [join(to, 'pom.xml'), join(to, 'class-path')];
    fs.writeFileSync(project, pom);
    await runMaven(
      [
        '--file',
        project,
        GOAL,
        '-DincludeScope=runtime',
        '-DoutputEncoding=UTF-8',
        `-Dmdep.outputFile=${output}`,
      ],
      options,
    );
    fs.writeFileSync(join(to, INPUTS), jarsListedIn(output).join('\n'));
  });
  return fs.readFileSync(join(folder, INPUTS), 'utf8').split('\n');
}

/** A project that depends on these artifacts. Throws MavenError unless each is GROUP:ARTIFACT:VERSION. */
export function pomOf(artifacts: readonly string[]): string {
  const byName = new Map<string, string>();
  for (const artifact of artifacts) {
    if (!COORDINATES.test(artifact) || MOVING_VERSION.test(artifact))
      throw new MavenError(
        `expected GROUP:ARTIFACT:VERSION with a fixed version, such as com.h2database:h2:2.3.232, but got ${JSON.stringify(artifact)}`,
      );
    const name = artifact.slice(0, artifact.lastIndexOf(':'));
    const earlier = byName.get(name) ?? artifact;
    if (earlier !== artifact)
      throw new MavenError(`a class path cannot have both ${earlier} and ${artifact}; leave one out`);
    byName.set(name, artifact);
  }
  return [
    '<project xmlns="http://maven.apache.org/POM/4.0.0">',
    `<modelVersion>4.0.0</modelVersion>${elementsOf('zabsim:class-path:1')}`,
    '<dependencies>',
    ...[...byName.values()].map((artifact) => `<dependency>${elementsOf(artifact)}</dependency>`),
    '</dependencies>',
    '</project>',
  ].join('\n');
}

/** The XML elements by which a POM names GROUP:ARTIFACT:VERSION. */
export function elementsOf(artifact: string): string {
  const [group, name, version] = artifact.split(':');
  return `<groupId>${group}</groupId><artifactId>${name}</artifactId><version>${version}</version>`;
}

/** Maven also lists dependencies that are no jars, such as a POM or a native library. */
function jarsListedIn(file: string): readonly string[] {
  const listed = fs.existsSync(file) ? fs.readFileSync(file, 'utf8').trim().split(delimiter) : [];
  const jars = listed.filter((path) => path.endsWith('.jar'));
  if (jars.length === 0)
    throw new MavenError('Maven has listed no jar; check its options in MAVEN_ARGS and MAVEN_OPTS');
  return jars;
}

/** Runs the user's Maven with these arguments. Throws MavenError with Maven's reason if that fails. */
export async function runMaven(
  words: readonly string[],
  { env, signal, folder = process.cwd() }: MavenOptions,
): Promise<void> {
  // By default Maven only warns of a wrong checksum, and remembers for a day that an artifact was missing.
  const flags = ['--batch-mode', '--quiet', '--strict-checksums', '--update-snapshots'];
  const { script, cwd } = findMaven(env, folder);
  const { program, args, variables } = commandOf(script, [...flags, ...words]);
  try {
    await promisify(execFile)(program, args, {
      cwd,
      shell: IS_WINDOWS,
      env: { ...withJava(env), ...variables, MAVEN_OPTS: `${QUICK_START} ${env.MAVEN_OPTS ?? ''}` },
      signal,
      maxBuffer: Infinity,
    });
  } catch (error) {
    signal?.throwIfAborted();
    const { stdout = '', stderr = '', message } = error as Error & { stdout?: string; stderr?: string };
    throw new MavenError(
      `Maven could not get the jars; check the coordinates, your network and the mirrors in ~/.m2/settings.xml. Maven says:\n  ${reasonIn(`${stdout}\n${stderr}`) || message}`,
    );
  }
}

const SCRIPT_ENDING = IS_WINDOWS ? '.cmd' : '';

/** An installed Maven comes first, because a wrapper may download one. Old wrappers run only in their project. */
function findMaven(env: Environment, folder: string): { readonly script: string; readonly cwd: string } {
  const home = variable(env, 'MAVEN_HOME');
  const installed = [...pathFolders(env), ...(home === undefined ? [] : [join(home, 'bin')])]
    .map((one) => resolve(one, `mvn${SCRIPT_ENDING}`))
    .find((file) => fs.existsSync(file));
  if (installed !== undefined) return { script: installed, cwd: folder };
  const wrapper = wrapperFrom(folder, fs.statSync(folder).uid);
  if (wrapper !== undefined) return { script: wrapper, cwd: dirname(wrapper) };
  throw new MavenError(
    'mvn is not on the PATH; install Maven (Debian and Ubuntu: apt install maven; macOS: brew install maven), set MAVEN_HOME, or work in a project that has mvnw',
  );
}

/** The wrapper must belong to the owner of the project, because anybody can put a script into a folder like /tmp. */
function wrapperFrom(folder: string, owner: number): string | undefined {
  const wrapper = join(folder, `mvnw${SCRIPT_ENDING}`);
  if (fs.existsSync(wrapper) && fs.lstatSync(wrapper).uid === owner) return wrapper;
  return dirname(folder) === folder ? undefined : wrapperFrom(dirname(folder), owner);
}

interface Command {
  readonly program: string;
  readonly args: readonly string[];
  readonly variables?: Environment;
}

function commandOf(script: string, words: readonly string[]): Command {
  if (IS_WINDOWS) return forCmd([script, ...words]);
  // A wrapper that was committed on Windows is often not executable.
  const isExecutable = (fs.statSync(script).mode & fs.constants.S_IXUSR) !== 0;
  return isExecutable ? { program: script, args: words } : { program: '/bin/sh', args: [script, ...words] };
}

/** Only cmd.exe runs a .cmd file. No quotes keep it from expanding a `%` in a path, but it expands no value twice. */
function forCmd(words: readonly string[]): Command {
  const entries = words.map((word, index) => [`ZABSIM_WORD_${index}`, word] as const);
  const program = entries.map(([name]) => `"%${name}%"`).join(' ');
  return { program, args: [], variables: Object.fromEntries(entries) };
}

/** Maven's errors end with general advice, which is left out. Its start script fails without any `[ERROR]`. */
function reasonIn(output: string): string {
  const [text = ''] = stripVTControlCharacters(output).split('-> [Help');
  return text
    .slice(Math.max(0, text.indexOf('[ERROR]')))
    .replace(/\[ERROR\]|Failed to execute goal .*zabsim:class-path:jar:1:?/g, '')
    .trim()
    .replace(/\s*\n\s*/g, '\n  ');
}
