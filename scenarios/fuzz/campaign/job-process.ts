/** Talks to a worker. The package execa would do little of this, and would slow the start of each campaign. */
import { fork, type ChildProcess, type Serializable } from 'node:child_process';

/** Why a process gave no result. `killed`: a signal from outside has ended the process. */
export interface ProcessError {
  readonly kind: 'threw' | 'hung' | 'outOfMemory' | 'killed';
  readonly error: string;
}

export type ProcessReply<Result> = { readonly result: Result } | ProcessError;

/** Only this many characters at the end of standard error are kept. They hold Node's last error with its stack. */
const KEPT_STDERR = 8_000;

/**
 * A child process that does one job at a time, and notices when the job hangs or runs out of memory. The child sends
 * `{ result }`: once without a result when it is ready, and then for each job. After an error it must be ended.
 *
 * The child is a process and not a thread, because only a process has its own V8 flags, and because a process that
 * runs out of memory does not affect its parent.
 */
export class JobProcess<Job extends Serializable> {
  readonly #process: ChildProcess;
  readonly #ready: Promise<ProcessReply<undefined>>;
  #stderr = '';
  /** The replies that have arrived and that nobody has asked for yet. */
  readonly #replies: ProcessReply<unknown>[] = [];
  #onReply: () => void = () => undefined;

  constructor(entry: string, flags: readonly string[], heapMb: number) {
    this.#process = fork(entry, {
      execArgv: [...flags, `--max-old-space-size=${heapMb}`],
      // The child opens no connection. With this variable, Node would parse all certificates when it starts.
      env: { ...process.env, NODE_EXTRA_CA_CERTS: undefined },
      serialization: 'advanced',
      stdio: ['ignore', 'inherit', 'pipe', 'ipc'],
    });
    this.#process.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.#stderr = (this.#stderr + text).slice(-KEPT_STDERR);
    });
    this.#process.on('message', (reply: ProcessReply<unknown>) => this.#arrived(reply));
    this.#process.on('error', (error) => this.#arrived({ kind: 'threw', error: error.message }));
    // At the event `exit`, replies and a part of standard error may still be missing.
    this.#process.on('close', (code) => this.#arrived(this.#whyEnded(code)));
    this.#ready = this.#next(undefined);
  }

  /**
   * Sends the job and returns its first reply. Without a job, returns the next reply to the previous job. The timeout
   * begins when the process has loaded its program.
   */
  async reply<Result>(job: Job | undefined, timeoutMs: number): Promise<ProcessReply<Result>> {
    const ready = await this.#ready;
    if ('error' in ready) return ready;
    // If the job cannot be sent, the process has ended, and its event `close` says why.
    if (job !== undefined) this.#process.send(job, () => undefined);
    return this.#next(Math.min(timeoutMs, LONGEST_TIMER_MS));
  }

  /** Kills the process, whatever it is doing. */
  end(): Promise<void> {
    const { exitCode, signalCode } = this.#process;
    if (exitCode !== null || signalCode !== null) return Promise.resolve();
    return new Promise((resolve) => {
      this.#process.once('close', () => resolve());
      this.#process.kill('SIGKILL');
    });
  }

  #arrived(reply: ProcessReply<unknown>): void {
    this.#replies.push(reply);
    this.#onReply();
  }

  async #next<Result>(timeoutMs: number | undefined): Promise<ProcessReply<Result>> {
    if (this.#replies.length === 0) {
      const onTimeout = (ms: number): void =>
        this.#arrived({ kind: 'hung', error: `stopped after ${ms / 1000} s` });
      const timer = timeoutMs === undefined ? undefined : setTimeout(onTimeout, timeoutMs, timeoutMs);
      await new Promise<void>((resolve) => (this.#onReply = resolve));
      clearTimeout(timer);
    }
    return this.#replies.shift() as ProcessReply<Result>;
  }

  /** Finds in standard error why the process ended, because a process that is out of memory cannot send a message. */
  #whyEnded(code: number | null): ProcessError {
    const memory = /FATAL ERROR:.*(?:heap|memory).*/.exec(this.#stderr)?.[0];
    if (memory !== undefined) return { kind: 'outOfMemory', error: memory };
    const uncaught = /^\w*Error: (.*)$/m.exec(this.#stderr)?.[1];
    if (uncaught !== undefined) return { kind: 'threw', error: uncaught };
    return {
      kind: code === null ? 'killed' : 'threw',
      error: `the process ended (${code ?? 'by a signal'})`,
    };
  }
}

/** The longest delay of `setTimeout`. Node fires a timer with a longer delay at once. */
const LONGEST_TIMER_MS = 2 ** 31 - 1;
