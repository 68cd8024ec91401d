/** Runs the programs of the JDK. */
import { type ChildProcess, execFile } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { IS_WINDOWS } from './environment.ts';
import { jdkProgram } from './find-jdk.ts';

/** These variables could give a JVM agents or open ports that belong to the user's own programs. */
const JVM_VARIABLES = ['JAVA_TOOL_OPTIONS', '_JAVA_OPTIONS', 'JDK_JAVA_OPTIONS', 'CLASSPATH'];
export const JVM_ENVIRONMENT: NodeJS.ProcessEnv = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !JVM_VARIABLES.includes(name))),
  // On Linux, the locale decides which names a file can have, and the language of the system's errors.
  LC_ALL: 'C.UTF-8',
  LANGUAGE: undefined,
};

/** Most JVMs run for seconds, so they need less CPU with one compiler for hot code only, and one collector thread. */
export const JVM_OPTIONS = [
  '-XX:TieredStopAtLevel=1',
  '-XX:CompileThresholdScaling=5',
  '-XX:+UseSerialGC',
  '-XX:-UsePerfData',
];

/** Editors and file managers leave other files in a folder, such as `.DS_Store` and `._Host.java`. */
export const javaFiles = (folder: URL): readonly string[] =>
  readdirSync(folder)
    .filter((name) => /^\w+\.java$/.test(name))
    .sort()
    .map((name) => join(fileURLToPath(folder), name));

/** Starts the compiler through `java`, so that it gets JVM_OPTIONS too. */
export const compile = (words: readonly string[], signal?: AbortSignal): Promise<string> =>
  runJava(
    [
      '-m',
      'jdk.compiler/com.sun.tools.javac.Main',
      '-nowarn',
      '-encoding',
      'UTF-8',
      '-proc:none',
      '-XDstringConcat=inline',
      ...words,
    ],
    signal,
  );

/** A program of the JDK has failed. The message has the first lines of its own. */
export class JavaFailed extends Error {
  /** The program has refused a file of the user, such as a damaged jar, which no other JDK would read either. */
  readonly isBadInput: boolean;

  constructor(message: string, exitStatus?: unknown) {
    super(message);
    this.isBadInput = exitStatus === BAD_INPUT;
  }
}

/** EX_DATAERR of sysexits.h. ClassPathHash.java exits with it. */
const BAD_INPUT = 65;

/** All output of a program is in its pipes when it exits. This is ample time to read it. */
const DRAIN_MS = 2000;

/** The first JVM under Wine starts Wine's desktop, which inherits the pipes and would keep them open for ever. */
function closePipesAfterExit(child: ChildProcess): void {
  const close = (): void => [child.stdout, child.stderr].forEach((pipe) => pipe?.destroy());
  child.on('exit', () => setTimeout(close, DRAIN_MS).unref());
}

export async function runJava(words: readonly string[], signal?: AbortSignal): Promise<string> {
  try {
    const java = jdkProgram('java');
    const running = promisify(execFile)(java, [...JVM_OPTIONS, ...words], { env: JVM_ENVIRONMENT, signal });
    if (IS_WINDOWS) closePipesAfterExit(running.child);
    return (await running).stdout;
  } catch (error) {
    signal?.throwIfAborted();
    const {
      stderr: all = '',
      message,
      code,
    } = error as Error & { readonly stderr?: string; readonly code?: unknown };
    const stderr = all.replace(/^.* VM warning: .*/gm, '');
    // The compiler quotes the wrong line, and marks the place below it.
    const [ofCompiler] = /^.*\r?\n.*\r?\n[ \t]*\^/.exec(stderr) ?? [];
    throw new JavaFailed(ofCompiler ?? (stderr.trim() || message).split(/\s*\n\s*/, 2).join(' '), code);
  }
}
