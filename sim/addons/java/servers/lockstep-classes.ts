/** Compiles the hooks for the sealed JVM, and weaves them into each release. The results are cached. */
import * as fs from 'node:fs';
import type { JarDefaults } from '../plan/jar-defaults.ts';
import { delimiter, join } from 'node:path';
import { Cache } from '../jvm/cache.ts';
import { runJava } from '../jvm/jdk.ts';
import { compileFor, prepareJdk, prepareProgram, type PreparedProgram } from '../jvm/prepare.ts';
import { type Jars, javaSources, weave } from './installation.ts';
import type { ServerBuild } from '../../../model/plan/real-recording.ts';

/** All that a process needs to start a JVM for lockstep. It is plain data, so that workers can get it. */
export interface LockstepClasses {
  /** The version of the JDK. */
  readonly jdk: string;
  /** The options of the JVM, with its class path. */
  readonly options: readonly string[];
  /** The first is that of the ensemble. Each hash leaves out the hooks. */
  readonly releases: readonly (PreparedProgram & ServerBuild)[];
  /** For each release, the defaults in which it differs from the nearest one that Zabsim knows. */
  readonly defaults?: JarDefaults['defaults'];
  /** The system properties that the user gives each server. */
  readonly properties?: readonly string[];
  /** The same without secrets. Only these are recorded. */
  readonly shownProperties?: readonly string[];
}

/** `temporary` stands in for a cache that cannot be used. */
export async function lockstepClasses(
  jars: readonly Jars[],
  temporary: string,
  signal?: AbortSignal,
): Promise<LockstepClasses> {
  const cache = new Cache(temporary);
  const jdk = await prepareJdk(cache, signal);
  const hooks = await compileFor(jdk, javaSources('hooks', 'weaver', 'lockstep'), signal);
  const releases = [];
  for (const one of jars) {
    const program = await prepareProgram(jdk, one.entries, signal);
    const folder = await cache.folder([hooks, program.folder, program.hash], async (to) => {
      const release = await weave(one, { hooks, woven: join(to, 'woven.jar') }, signal);
      fs.writeFileSync(join(to, 'release'), release);
    });
    const release = fs.readFileSync(join(folder, 'release'), 'utf8');
    // Weaver.main writes this file.
    const hasNetty = fs.existsSync(join(folder, 'woven.jar.netty'));
    releases.push({
      ...program,
      release,
      hasNetty,
      folder,
      classPath: [join(folder, 'woven.jar'), ...one.entries],
    });
  }
  return { jdk: jdk.version, options: jdk.options, releases };
}

/** The methods that any of the releases has in these classes, as `preempt` names them. */
export async function methodsIn(
  { options, releases }: LockstepClasses,
  classNames: readonly string[],
  signal: AbortSignal,
): Promise<ReadonlySet<string>> {
  const outputs = releases.map(({ folder, classPath }) =>
    runJava(
      [...options, 'zabsim.host.MethodNames', folder, classPath.join(delimiter), classNames.join()],
      signal,
    ),
  );
  return new Set((await Promise.all(outputs)).flatMap((output) => output.split('\n')));
}
