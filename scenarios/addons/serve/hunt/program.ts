/** Runs the user's program. Packages such as execa end neither its children, nor the program if Zabsim is killed. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { ifPossible } from '../../../../sim/kernel/errors.ts';
import { reasonOf } from '../../../io/files.ts';
import { UsageError } from '../../../io/errors.ts';

/** Only this many characters at the end of the output are kept, because a program may print without end. */
const KEPT_OUTPUT = 2 ** 20;
/** The program has this long to clean up between SIGTERM and SIGKILL. */
const GRACE_MS = 2000;
/** This shell script kills a process group when its standard input ends, which happens even if Zabsim is killed. */
const GUARD = 'read line; kill -s KILL -- "-$0"';

/** A report shows this much of the output. The log file has the rest. */
const EXCERPT_LINES = 12;
const EXCERPT_WIDTH = 200;

/** The lines of a program's output that are not blank. */
export const outputLines = (output: string): readonly string[] =>
  output.split('\n').filter((line) => line.trim() !== '');

/** The beginning of a line, without the escape sequences of a terminal. */
export const shortened = (line: string): string => stripVTControlCharacters(line.slice(0, EXCERPT_WIDTH));

export const lastOutputLines = (output: string): readonly string[] =>
  outputLines(output).slice(-EXCERPT_LINES).map(shortened);

/** An exit status, or the name of the signal that has ended a process. */
export type ProgramStatus = number | string;

/** The user's program. It runs in a process group of its own, so that its child processes can be ended with it. */
export class Program {
  /** Resolves when the program's first process has ended. */
  readonly ended: Promise<unknown>;
  readonly #closed: Promise<unknown>;
  readonly #child: ChildProcess;
  readonly #pid: number;
  readonly #guard: ChildProcess;
  readonly #guardEnded: Promise<unknown>;
  #output = '';

  private constructor(child: ChildProcess, pid: number) {
    this.#child = child;
    this.#pid = pid;
    this.#guard = spawn('/bin/sh', ['-c', GUARD, String(pid)], {
      detached: true,
      stdio: ['pipe', 'ignore', 'ignore'],
    });
    this.#guardEnded = once(this.#guard, 'exit');
    this.ended = once(child, 'exit');
    this.#closed = once(child, 'close');
    for (const stream of [child.stdout, child.stderr])
      stream?.setEncoding('utf8').on('data', (text: string) => {
        this.#output += text;
        if (this.#output.length > 2 * KEPT_OUTPUT) this.#output = this.output;
      });
  }

  /** The words are not passed through a shell. Rejects with UsageError if there is no such program. */
  static async start([file = '', ...words]: readonly string[], env: NodeJS.ProcessEnv): Promise<Program> {
    if (process.platform === 'win32')
      throw new UsageError('`zabsim hunt` needs process groups; on Windows, run it in WSL');
    if (file === '') throw new UsageError('the name of the program is empty');
    try {
      const child = spawn(file, words, { env, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
      if (child.pid !== undefined) return new Program(child, child.pid);
      throw (await once(child, 'error'))[0];
    } catch (error) {
      const hint = /[\s=]/.test(file) ? `; for a line of the shell, write: zabsim hunt -- sh -c '…'` : '';
      throw new UsageError(`cannot start \`${file}\`: ${reasonOf(error)}${hint}`);
    }
  }

  /** Undefined while the program runs. */
  get status(): ProgramStatus | undefined {
    return this.#child.exitCode ?? this.#child.signalCode ?? undefined;
  }

  /** Standard output and standard error together. */
  get output(): string {
    return this.#output.slice(-KEPT_OUTPUT);
  }

  /** Ends all processes of the group that still run. */
  async stop(): Promise<void> {
    // This fails if no process of the group is left.
    ifPossible(() => process.kill(-this.#pid, 'SIGTERM'));
    await Promise.race([this.#closed, setTimeout(GRACE_MS, undefined, { ref: false })]);
    this.#guard.stdin?.destroy();
    await Promise.all([this.#guardEnded, this.ended]);
    // A process that has left the group may still hold the pipes open.
    this.#child.stdout?.destroy();
    this.#child.stderr?.destroy();
  }
}
