/** Prepares a JDK and class paths for the sealed JVM. The results are cached. */
import * as fs from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Cache, INPUTS, REWRITTEN, stampsOf } from './cache.ts';
import { jdkProgram, OLDEST_JAVA } from './find-jdk.ts';
import { compile, JavaFailed, javaFiles, runJava } from './jdk.ts';

export interface SealedJdk {
  readonly version: string;
  /** The options of the JVM, with its class path. */
  readonly options: readonly string[];
  readonly folder: string;
  readonly cache: Cache;
}

export interface PreparedProgram {
  readonly classPath: readonly string[];
  /** The hash of its classes. */
  readonly hash: string;
  /** A folder of the cache that belongs to exactly this class path. It gets the rewritten classes. */
  readonly folder: string;
}

/** This subfolder has the rewritten classes of each module besides java.base. */
const MODULES = 'modules';

const textOf = (file: string): string => fs.readFileSync(file, 'utf8');

export const patchedBy = (folder: string): readonly string[] => [
  `--patch-module=java.base=${join(folder, 'base')}`,
  '--add-exports=java.base/zabsim.scheduler=ALL-UNNAMED',
];

const optionsFor = (folder: string): readonly string[] => [
  ...patchedBy(folder),
  ...fs
    .readdirSync(join(folder, MODULES))
    .flatMap((module) => [
      `--patch-module=${module}=${join(folder, MODULES, module)}`,
      `--add-exports=java.base/zabsim.scheduler=${module}`,
    ]),
  '--add-opens=java.base/java.net=ALL-UNNAMED',
  // The JVM would warn of these in the log of whichever process comes first.
  '--enable-native-access=ALL-UNNAMED',
  '--sun-misc-unsafe-memory-access=allow',
  '-XX:+UnlockDiagnosticVMOptions',
  '-XX:-BytecodeVerificationRemote',
  // Identity hashes, finalizers and the texts of exceptions would depend on all that the JVM has done before.
  '-XX:+UnlockExperimentalVMOptions',
  '-XX:hashCode=2',
  '--finalization=disabled',
  '-XX:-OmitStackTraceInFastThrow',
  '-XX:-ShowCodeDetailsInExceptionMessages',
  // Nothing of the machine may reach a run. Programs size their pools of threads by the number of processors.
  '-XX:ActiveProcessorCount=2',
  // Math then calls StrictMath, whose last bits are the same on every processor.
  '-XX:-InlineMathNatives',
  '-Dline.separator=\n',
  '-Duser.language=en',
  '-Duser.country=US',
  '-Duser.timezone=UTC',
  `-Dzabsim.sharedClasses=${join(folder, REWRITTEN)}`,
  '-cp',
  join(folder, 'classes'),
];

const RULES_OF_SYSTEM: Partial<Record<NodeJS.Platform, readonly string[]>> = {
  darwin: ['unix', 'macos'],
  win32: ['windows'],
};

/** The files with the rules by which JdkRewriter changes the JDK of this system. */
export const rulesFor = (platform: NodeJS.Platform): readonly string[] =>
  ['changes', 'files', 'sockets', 'state', ...(RULES_OF_SYSTEM[platform] ?? ['unix'])].map((name) =>
    fileURLToPath(new URL(`host/jdk-${name}.txt`, import.meta.url)),
  );

/** The JDK lacks something that the scheduler relies on, which can happen with any version after 25. */
export class JdkMisfit extends Error {}

/** Compiles the scheduler, rewrites the JDK for it, and tests the result. Throws JdkMisfit if any of that fails. */
export async function prepareJdk(cache: Cache, signal?: AbortSignal): Promise<SealedJdk> {
  const about = await runJava(['--version'], signal);
  const [, version = ''] = about.split(/\s+/);
  const scheduler = javaFiles(new URL('scheduler', import.meta.url));
  const host = javaFiles(new URL('host', import.meta.url));
  const changes = rulesFor(process.platform);
  const key = [about, ...stampsOf(jdkProgram('java')), ...[...scheduler, ...host, ...changes].map(textOf)];
  try {
    const folder = await cache.folder(key, async (to) => {
      const [base, classes, copies] = [join(to, 'base'), join(to, 'classes'), join(to, MODULES)];
      await compile(
        [`--patch-module=java.base=${dirname(scheduler[0] ?? '')}`, '-d', base, ...scheduler],
        signal,
      );
      await compile([...patchedBy(to), '-d', classes, ...host], signal);
      // The rewriter must not load the copies that it has just written.
      await runJava(
        [...patchedBy(to), '-cp', classes, 'zabsim.host.JdkRewriter', copies, ...changes],
        signal,
      );
      fs.cpSync(join(copies, 'java.base'), base, { recursive: true });
      fs.rmSync(join(copies, 'java.base'), { recursive: true });
      await runJava([...optionsFor(to), 'zabsim.host.SelfTest', classes], signal);
    });
    return { version, options: optionsFor(folder), folder, cache };
  } catch (error) {
    if (!(error instanceof JavaFailed)) throw error;
    throw new JdkMisfit(
      `Zabsim's changes do not fit Java ${version} of ${jdkProgram('java')} (${error.message}); install Temurin ${OLDEST_JAVA}, and set JAVA_25_HOME to its folder`,
    );
  }
}

/**
 * Compiles sources that may use the scheduler, with further `flags` of the compiler. Returns a folder with their
 * classes and with `resources`.
 */
export const compileFor = (
  jdk: SealedJdk,
  sources: readonly string[],
  signal?: AbortSignal,
  resources: readonly (readonly [path: string, text: string])[] = [],
  flags: readonly string[] = [],
): Promise<string> =>
  jdk.cache.folder([jdk.folder, ...resources.flat(), ...flags, ...sources.map(textOf)], async (to) => {
    await compile([...patchedBy(jdk.folder), ...flags, '-d', to, ...sources], signal);
    for (const [path, text] of resources) {
      fs.mkdirSync(dirname(join(to, path)), { recursive: true });
      fs.writeFileSync(join(to, path), text);
    }
  });

export async function prepareProgram(
  jdk: SealedJdk,
  classPath: readonly string[],
  signal?: AbortSignal,
): Promise<PreparedProgram> {
  const folder = await jdk.cache.folder([jdk.folder, ...classPath.flatMap(stampsOf)], async (to) => {
    fs.writeFileSync(join(to, INPUTS), classPath.join('\n'));
    const words = ['-cp', join(jdk.folder, 'classes'), 'zabsim.host.ClassPathHash', join(to, INPUTS)];
    fs.writeFileSync(join(to, 'hash'), (await runJava(words, signal)).trim());
  });
  return { classPath, hash: textOf(join(folder, 'hash')), folder };
}
