/** Reads a user's class path, and prepares it for the sealed JVM. The results are cached. */
import * as fs from 'node:fs';
import { basename, delimiter, dirname, join, resolve } from 'node:path';
import type { ClassOptions } from '../../../model/plan/java-clients.ts';
import { Cache, stampsOf } from '../jvm/cache.ts';
import { compile, JavaFailed } from '../jvm/jdk.ts';
import {
  compileFor,
  prepareJdk,
  prepareProgram,
  type PreparedProgram,
  type SealedJdk,
} from '../jvm/prepare.ts';
import { COVERAGE_OPTION } from '../jvm/sealed-jvm.ts';
import { LIBRARY_CLASS } from '../../../model/trace/java-evidence.ts';
import { nearestWord } from '../../../kernel/nearest-word.ts';
import { JavaClientsError } from '../servers/errors.ts';
import { javaSources } from '../servers/installation.ts';
import { buildOptionsIn, buildOptionsText } from './build-options.ts';
import { splitClassPath } from '../jvm/class-path.ts';

/** Mockito 5 would attach an agent, which cannot change the classes of only one process. These plugins need none. */
const MOCKITO_PLUGINS = [
  [
    'mockito-extensions/org.mockito.plugins.MockMaker',
    'org.mockito.internal.creation.bytebuddy.ByteBuddyMockMaker',
  ],
  [
    'mockito-extensions/org.mockito.plugins.MemberAccessor',
    'org.mockito.internal.util.reflection.ReflectionMemberAccessor',
  ],
] as const;

/** Zabsim's own classes come with these resources. */
export const OWN_RESOURCES = [
  ...MOCKITO_PLUGINS,
  ['META-INF/services/javax.management.remote.JMXConnectorProvider', 'zabsim.LocalJmx'],
  ['META-INF/services/javax.management.remote.JMXConnectorServerProvider', 'zabsim.LocalJmx'],
] as const;

/** All that a process needs to start a JVM for Java clients. It is plain data, so that workers can get it. */
export interface ClientClasses extends ClassOptions {
  /** The version of the JDK. */
  readonly jdk: string;
  readonly options: readonly string[];
  /** The `-D` words that the user's build has for each process. */
  readonly properties: readonly string[];
  /** Its hash leaves out Zabsim's own classes. */
  readonly program: PreparedProgram;
}

/**
 * `temporary` stands in for a cache that cannot be used. The jars of `libraries` follow the class path, and the folder
 * of `compileOwn` comes before it.
 */
export async function clientClasses(
  classPath: string | undefined,
  temporary: string,
  signal?: AbortSignal,
  libraries: readonly string[] = [],
  compileOwn = (jdk: SealedJdk) => compileFor(jdk, ownSources(), signal, OWN_RESOURCES),
): Promise<ClientClasses> {
  const given = [...(classPath === undefined ? [] : entriesOf(classPath)), ...libraries];
  const { properties, access } = buildOptionsIn(buildOptionsText(process.env));
  const jdk = await prepareJdk(new Cache(temporary), signal);
  const own = await compileOwn(jdk);
  const entries = await withSourcesCompiled(jdk, own, given, signal).catch(blameClassPath);
  const { hash } = await prepareProgram(jdk, entries, signal).catch(blameClassPath);
  // PERF: each check of a test adds a new folder without classes, and should find those that others have rewritten.
  const code = await prepareProgram(jdk, entries.filter(mayHaveClasses), signal);
  const jacoco = access.filter((word) => word.startsWith(`${COVERAGE_OPTION}agent=`));
  const folder = await jdk.cache.folder([own, code.folder, code.hash, LIBRARY_CLASS.source, ...jacoco], () =>
    Promise.resolve(),
  );
  const program = { hash, folder, classPath: [own, ...entries] };
  const folders = entries.filter((entry) => fs.statSync(entry).isDirectory()).join(delimiter);
  // Transform.java may need these properties before any process has started.
  const options = [
    `-Dzabsim.libraries=${LIBRARY_CLASS.source}`,
    `-Dzabsim.folders=${folders}`,
    ...access,
    ...jdk.options,
  ];
  return { classPath, jdk: jdk.version, options, properties, program };
}

/** Suggests a class of a folder: one with the same name in another package, or else one with a similar name. */
export function missingClassText(name: string, classPath: readonly string[]): string {
  const names = classPath
    .filter((entry) => fs.statSync(entry, { throwIfNoEntry: false })?.isDirectory() === true)
    .flatMap((folder) => fs.readdirSync(folder, { recursive: true, encoding: 'utf8' }))
    .filter((path) => path.endsWith('.class') && !path.startsWith('zabsim/'))
    .map((path) => path.slice(0, -'.class'.length).replaceAll('/', '.'))
    .sort();
  const simple = (full: string): string | undefined => full.split(/[.$]/).at(-1);
  const meant = names.find((other) => simple(other) === simple(name)) ?? nearestWord(name, names);
  const suggestion = meant === undefined ? '' : `, or did you mean ${meant}?`;
  return `the class ${name} is missing; add its jar or folder to the class path${suggestion}`;
}

/** The sealed JVM needs only these classes of the jar. */
const OF_SETUP = /\b(Setup|Simulation|Description)\.java$/;

const ownSources = (): readonly string[] => [
  ...javaSources('hooks', 'lockstep', '../clients', '../clients/fakes'),
  ...javaSources('../clients/junit').filter((file) => OF_SETUP.test(file)),
];

function blameClassPath(error: unknown): never {
  throw error instanceof JavaFailed ? new JavaClientsError(`--class-path: ${error.message}`) : error;
}

const mayHaveClasses = (entry: string): boolean =>
  !fs.statSync(entry).isDirectory() ||
  fs.readdirSync(entry, { withFileTypes: true }).some((one) => !one.isFile() || one.name.endsWith('.class'));

const isSource = (entry: string): boolean => entry.endsWith('.java') && fs.statSync(entry).isFile();

/** Frameworks such as Spring read the names of parameters. Sources that lie in a jar must not be compiled too. */
const COMPILER_FLAGS = ['-g', '-parameters', '-Xlint:none', '-sourcepath', ''];

/**
 * Compiles all `.java` files of a class path together, against its other entries and `Sim` in `own`. Their classes take
 * the place of the first file.
 */
async function withSourcesCompiled(
  jdk: SealedJdk,
  own: string,
  entries: readonly string[],
  signal?: AbortSignal,
): Promise<readonly string[]> {
  const sources = entries.filter(isSource);
  if (sources.length === 0) return entries;
  const others = entries.filter((entry) => !isSource(entry));
  const key = [own, ...COMPILER_FLAGS, ...sources, ...sources.map(textOf), ...others.flatMap(stampsOf)];
  const folder = await jdk.cache.folder(key, async (to) => {
    const against = [own, ...others].join(delimiter);
    await compile([...COMPILER_FLAGS, '-cp', against, '-d', join(to, 'classes'), ...sources], signal);
  });
  return others.toSpliced(entries.findIndex(isSource), 0, join(folder, 'classes'));
}

/**
 * Reads a class path as `java` does: `lib/*` stands for the jars in `lib`. `@FILE` stands for the class path in that
 * file. Differs: the jars are sorted, an empty entry is ignored, and a missing one is an error.
 */
export function entriesOf(classPath: string): readonly string[] {
  const entries = splitClassPath(classPath)
    .flatMap((entry) =>
      entry.startsWith('@') ? splitClassPath(read(entry.slice(1), textOf).trim()) : [entry],
    )
    .flatMap((entry) => (basename(entry) === '*' ? read(dirname(entry), jarsIn) : [entry]));
  if (entries.length === 0)
    throw new JavaClientsError("--class-path has no jar or folder; expected one like 'target/classes:lib/*'");
  for (const entry of entries) read(entry, (path) => fs.accessSync(path, fs.constants.R_OK));
  return entries.map((entry) => resolve(entry));
}

const textOf = (file: string): string => fs.readFileSync(file, 'utf8');

const jarsIn = (folder: string): readonly string[] =>
  fs
    .readdirSync(folder)
    .filter((name) => /\.(jar|JAR)$/.test(name) && !name.startsWith('._'))
    .sort()
    .map((name) => join(folder, name));

function read<Content>(path: string, reader: (path: string) => Content): Content {
  try {
    return reader(path);
  } catch {
    const fault = fs.existsSync(path) ? 'cannot be read' : 'does not exist';
    throw new JavaClientsError(`--class-path: ${path} ${fault}; build your project, or correct the path`);
  }
}
