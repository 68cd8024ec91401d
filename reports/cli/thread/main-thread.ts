/**
 * A command blocks its event loop while it waits for Zabsim's deterministic JVM, so it can neither receive a signal nor
 * show progress. Such a command therefore runs in a worker thread, and the main thread does both for it.
 */
import { once } from 'node:events';
import { SHARE_ENV, Worker } from 'node:worker_threads';
import { builtProgram } from '../../../scenarios/io/built-files.ts';
import { STOP_SIGNALS } from '../../../scenarios/io/signals.ts';
import { ifPossible } from '../../../sim/kernel/errors.ts';
import type { Output } from '../deps.ts';
import { nodeDeps } from '../node-deps.ts';
import { showProgress } from '../progress.ts';
import { Flag, type FromCommand, HEARTBEAT_MS, type ThreadData } from './messages.ts';

/** How long the JVMs may still work for the reports after an interrupt. That leaves 2 s of 5 s for cleaning up. */
const GRACE_MS = 3000;

/** Starts the built program of this name again in a thread, with the same arguments, and returns its exit status. */
export const runInThread = (program: string): Promise<number> => new MainThread(program).status();

const withoutWrite = ({ isTty, columns }: Output): Omit<Output, 'write'> => ({ isTty, columns });

class MainThread {
  readonly #deps = nodeDeps();
  readonly #flags = new Int32Array(
    new SharedArrayBuffer(Object.keys(Flag).length * Int32Array.BYTES_PER_ELEMENT),
  );
  readonly #command: Worker;
  readonly #jvms = new Set<number>();
  /** Each message from the command resets this display, so it appears only while the command is blocked. */
  #progress = showProgress(this.#deps);
  #grace: NodeJS.Timeout | undefined;

  constructor(program: string) {
    const { stdout, stderr } = this.#deps;
    const zabsim: ThreadData = {
      flags: this.#flags,
      stdout: withoutWrite(stdout),
      stderr: withoutWrite(stderr),
    };
    this.#command = new Worker(builtProgram(program), {
      argv: process.argv.slice(2),
      env: SHARE_ENV,
      workerData: { zabsim },
    });
    this.#command.on('message', (message: FromCommand) => this.#onMessage(message));
    for (const signal of STOP_SIGNALS) process.on(signal, () => this.#onSignal(signal));
    // These deps listen to no OS signal, so their interrupt means that writing to standard output has failed.
    this.#deps.interruptSignal().addEventListener('abort', () => this.#interrupt('SIGPIPE'));
  }

  async status(): Promise<number> {
    const timer = setInterval(() => {
      if (this.#jvms.size > 0) this.#progress.update(() => 'waiting for Java  (Ctrl-C: stop and report)');
    }, HEARTBEAT_MS);
    try {
      const [status] = (await once(this.#command, 'exit')) as [number];
      return status;
    } finally {
      clearInterval(timer);
      clearTimeout(this.#grace);
      this.#progress.clear();
    }
  }

  #onMessage(message: FromCommand): void {
    this.#progress.clear();
    this.#progress = showProgress(this.#deps);
    if (message.kind === 'write') this.#deps[message.stream].write(message.text);
    if (message.kind === 'jvmEnded') this.#jvms.delete(message.pid);
    if (message.kind === 'jvmStarted') this.#jvms.add(message.pid);
    if (Atomics.load(this.#flags, Flag.JVMS_STOPPED) === 1) this.#killJvms();
  }

  /** Forwards the signal. Until the command catches interrupts it has nothing to finish, so the process ends. */
  #onSignal(signal: NodeJS.Signals): void {
    if (Atomics.load(this.#flags, Flag.LISTENS) === 1) this.#interrupt(signal);
    else process.removeAllListeners(signal).kill(process.pid, signal);
  }

  #interrupt(signal: NodeJS.Signals): void {
    this.#command.postMessage(signal);
    this.#grace ??= setTimeout(() => this.#stopJvms(), GRACE_MS).unref();
  }

  #stopJvms(): void {
    Atomics.store(this.#flags, Flag.JVMS_STOPPED, 1);
    if (this.#jvms.size === 0) return;
    this.#progress.clear();
    this.#deps.stderr.write('note: Java was stopped, so the reports lack what it had not finished\n');
    this.#killJvms();
  }

  #killJvms(): void {
    // A JVM may just have ended.
    for (const pid of this.#jvms) ifPossible(() => process.kill(pid, 'SIGKILL'));
    this.#jvms.clear();
  }
}
