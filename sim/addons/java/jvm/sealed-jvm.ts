import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { REWRITTEN } from './cache.ts';
import { jdkProgram } from './find-jdk.ts';
import { IS_WINDOWS } from './environment.ts';
import { type JvmCommand, Relay } from './relay.ts';
import { JVM_ENVIRONMENT, JVM_OPTIONS } from './jdk.ts';
import type { PreparedProgram } from './prepare.ts';
import { jvmStopper, throwIfStopped } from '../../../io/stopping.ts';
import { removeUnlessStopped } from './remove-folder.ts';

const [ERRORS, TEMPORARY] = ['jvm.log', 'tmp'];

const OPTIONS = [
  '-Xmx2g',
  // The second compiler takes the current thread for a constant, which it is not in Machine.run.
  '-XX:TieredStopAtLevel=1',
  // PERF: this is the JDK's default. A lower threshold costs a short run as much as it saves a long one.
  '-XX:CompileThresholdScaling=1',
  ...(process.platform === 'linux' ? ['-XX:+UseTransparentHugePages'] : []),
  // Standard output has the answers.
  '-XX:+DisplayVMOutputToStderr',
  '-Xlog:disable',
  // Each JDK trusts other certificates, and takes long to read them.
  '-Djavax.net.ssl.trustStore=NONE',
  `-Djava.io.tmpdir=${TEMPORARY}`,
];

/** The JVM is gone. If a thread was `stuck`, the message is its name. `refused` is a call that must not be made. */
export class JvmFailure extends Error {
  readonly kind: 'ended' | 'stuck' | 'refused';
  readonly frames: readonly string[];
  /** The id of the process, if it is known. */
  readonly process: number | undefined;

  constructor(kind: JvmFailure['kind'], message: string, frames: readonly string[] = [], process?: number) {
    super(message);
    this.kind = kind;
    this.frames = frames;
    this.process = process;
  }
}

/** An option that begins so makes the JVM count coverage for JaCoCo. */
export const COVERAGE_OPTION = '-Dzabsim.jacoco.';

export type ThreadDump = Readonly<{
  name: string;
  state: string;
  holds: readonly string[];
  stack: readonly string[];
}>;

/** One JVM that runs processes in virtual time, one run after the other. It starts with the first turn. */
export class SealedJvm {
  readonly #words: readonly string[];
  readonly #folder: string;
  readonly #properties: readonly string[];
  /** Each new JVM gets these requests first. */
  readonly #programs: string;
  #pipes: Pipes | Relay | undefined;
  /** Requests wait for the next turn, so that a turn needs one write. */
  #requests = '';

  /**
   * `options` are those of a SealedJdk, and `folder` is the working folder of all processes. Each process gets the `-D`
   * words of `properties` before its own.
   */
  constructor(
    options: readonly string[],
    programs: readonly PreparedProgram[],
    folder: string,
    properties: readonly string[] = [],
  ) {
    const paths = programs.map((one) => [join(one.folder, REWRITTEN), ...one.classPath]);
    this.#programs = paths.map((all) => `program ${all.map(encodeURIComponent).join(' ')}\n`).join('');
    this.#words = [...OPTIONS, ...options, 'zabsim.host.Host'];
    this.#folder = folder;
    this.#properties = properties;
  }

  /** Ends all processes. */
  beginRun(): void {
    this.#closeFiles();
    removeUnlessStopped(join(this.#folder, TEMPORARY));
    fs.mkdirSync(join(this.#folder, TEMPORARY));
    this.#requests = 'run\n';
  }

  /** Removes what processes have written into the working folder, which a later run must not find. */
  removeFiles(): void {
    this.#closeFiles();
    for (const name of fs.readdirSync(this.#folder))
      if (![ERRORS, TEMPORARY].includes(name)) removeUnlessStopped(join(this.#folder, name));
  }

  /** Windows cannot remove a file that a process of the last run still has open. */
  #closeFiles(): void {
    if (IS_WINDOWS) this.#pipes?.exchange('release\n');
  }

  /** Replaces the process with this id. The words are `-D` properties, a main class and its arguments. */
  start(id: number, program: number, words: readonly string[]): void {
    const all = [...this.#properties, ...words];
    this.#requests += `start ${id} ${program} ${all.map(encodeURIComponent).join(' ')}\n`;
  }

  /** The process gets SIGTERM in its next turn. */
  terminate(id: number): void {
    this.#requests += `terminate ${id}\n`;
  }

  /** Releases the files and locks of a process that has died. */
  end(id: number): void {
    this.#requests += `end ${id}\n`;
  }

  /** The process finds the other one in Machine.observed. */
  observe(id: number, other: number): void {
    this.#requests += `observe ${id} ${other}\n`;
  }

  /** The process gets the line from Machine.nextCommand. */
  send(id: number, line: string): void {
    this.#requests += `send ${id} ${line}\n`;
  }

  /** Calls Machine.turn with these numbers. Returns the reports, and then the next alarm with a `;`. */
  turn(id: number, numbers: readonly number[]): string {
    return this.#ask(`turn ${id} ${numbers.join(' ')}`);
  }

  /** Calls Host.ring. Each process has the numbers of a Timers.java, and the answer has an alarm for each. */
  ring(quietMicros: number, processes: readonly (readonly number[])[]): string {
    return this.#ask(`ring ${quietMicros} ${processes.map((numbers) => numbers.join()).join(' ')}`);
  }

  /** Calls Host.advance with these numbers. */
  advance(id: number, numbers: readonly number[]): string {
    return this.#ask(`advance ${id} ${numbers.join(' ')}`);
  }

  /** The threads of a process between two turns. None of them runs for this. */
  threads(id: number): readonly ThreadDump[] {
    const lines = this.#ask(`threads ${id}`).split('\n').slice(0, -1);
    return lines.map((line) => {
      const [name = '', state = '', holds = '', ...stack] = line.split(' ').map(decodeURIComponent);
      return { name, state, holds: holds === '' ? [] : holds.split(','), stack };
    });
  }

  #startJvm(): Pipes | Relay {
    this.#requests = this.#programs + this.#requests;
    const command: JvmCommand = {
      program: jdkProgram('java'),
      words: [...JVM_OPTIONS, `-Dzabsim.owner=${process.pid}`, ...this.#words],
      // Folder.java has to recognize this folder in a canonical path, so it must have no short name of Windows.
      cwd: fs.realpathSync.native(this.#folder),
      env: JVM_ENVIRONMENT,
      errors: join(this.#folder, ERRORS),
    };
    return IS_WINDOWS ? new Relay(command) : new Pipes(command);
  }

  #ask(request: string): string {
    throwIfStopped();
    this.#pipes ??= this.#startJvm();
    const answer = this.#pipes.exchange(`${this.#requests}${request}\n`);
    this.#requests = '';
    if (answer.endsWith(';') && !answer.startsWith('!')) return answer;
    this.close();
    throwIfStopped();
    const [, id, kind, message = ''] = /^!(\S+) (\w+) (.*)/.exec(answer) ?? [];
    if (kind === 'stuck' || kind === 'refused')
      throw new JvmFailure(kind, message, answer.split('\n').slice(1, -1), Number(id));
    const errors = fs.readFileSync(join(this.#folder, ERRORS), 'utf8');
    throw new JvmFailure('ended', /^Exception .*|^Error.*|^.*Error: .*/m.exec(errors)?.[0] ?? 'it has ended');
  }

  /** A later run starts another JVM. */
  close(): void {
    if (this.#words.some((word) => word.startsWith(COVERAGE_OPTION))) this.#pipes?.exchange('coverage\n');
    this.#pipes?.close();
    this.#pipes = undefined;
  }
}

/**
 * A JVM whose standard input and output are named pipes. Node can wait for those without its event loop, which it
 * cannot for the pipes of a child. So a run of Java code is as synchronous as a simulated one.
 */
class Pipes {
  readonly #child: ChildProcess;
  readonly #requests: number;
  readonly #answers: number;
  readonly #buffer = Buffer.allocUnsafe(2 ** 16);

  constructor({ program, words, cwd, env, errors: log }: JvmCommand) {
    const [requests, answers] = [namedPipe(cwd), namedPipe(cwd)];
    const errors = fs.openSync(log, 'w');
    // A process group of its own keeps Ctrl-C from the JVM, so that Zabsim decides how the run ends.
    this.#child = spawn(program, words, {
      cwd,
      env,
      stdio: [requests.reader, answers.writer, errors],
      detached: true,
    });
    // A JVM that could not be started gives no answer.
    this.#child.on('error', () => undefined).unref();
    const { pid } = this.#child;
    if (pid !== undefined) {
      jvmStopper?.onStarted(pid);
      this.#child.on('exit', () => jvmStopper?.onEnded(pid));
    }
    for (const ofChild of [requests.reader, answers.writer, errors]) fs.closeSync(ofChild);
    this.#requests = requests.writer;
    this.#answers = answers.reader;
  }

  /** Returns the answer without its last line break, or a part of it if the JVM has ended. */
  exchange(request: string): string {
    let answer = '';
    try {
      for (let at = 0; at < request.length;)
        at += fs.writeSync(this.#requests, request.slice(at), null, 'latin1');
    } catch {
      return answer;
    }
    for (let count; (count = fs.readSync(this.#answers, this.#buffer)) > 0;) {
      answer += this.#buffer.toString('latin1', 0, count);
      if (this.#buffer[count - 1] === NEW_LINE && answer.endsWith(';\n')) return answer.slice(0, -1);
    }
    return answer;
  }

  close(): void {
    this.#child.kill('SIGKILL');
    fs.closeSync(this.#requests);
    fs.closeSync(this.#answers);
  }
}

const NEW_LINE = 10;

/** Opening one end would wait for the other, unless the pipe is open for both meanwhile. */
function namedPipe(folder: string): { readonly reader: number; readonly writer: number } {
  const path = join(folder, 'pipe');
  const { status, error, stderr } = spawnSync('mkfifo', [path], { encoding: 'utf8' });
  if (status !== 0)
    throw new JvmFailure(
      'ended',
      `mkfifo failed: ${error?.message ?? stderr.trim()}. Zabsim needs that program on the PATH, and a TMPDIR that allows FIFOs`,
    );
  const both = fs.openSync(path, 'r+');
  const ends = { reader: fs.openSync(path, 'r'), writer: fs.openSync(path, 'w') };
  fs.closeSync(both);
  fs.rmSync(path);
  return ends;
}
