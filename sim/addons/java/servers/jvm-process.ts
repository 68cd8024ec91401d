import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Command } from '../../../model/plan/real-recording.ts';
import type { RoundClock } from './round-clock.ts';
import { jdkProgram } from '../jvm/find-jdk.ts';
import { JVM_ENVIRONMENT, JVM_OPTIONS } from '../jvm/jdk.ts';
import { commandLine, LOG_FILE } from './server-files.ts';

export interface JvmListener {
  /** Gets the lines of JSON that the JVM writes, from its start until it is killed. */
  onReport(line: string): void;
  /** The round cannot go on. */
  onFailure(reason: string): void;
}

/**
 * One JVM. It is launched, waits for its start, runs, and ends.
 *
 * No JVM outlives Zabsim, even if Zabsim is killed. A running JVM ends when its standard input does. A stopped one
 * cannot, so a shell waits beside it and kills it when that shell's standard input ends.
 */
export class JvmProcess {
  /** Settles when the JVM waits for its start, or has ended. */
  readonly ready: Promise<void>;
  readonly ended: Promise<void>;
  readonly #child: ChildProcess;
  readonly #listener: JvmListener;
  /** The reports that came before the start. Undefined after it. */
  #early: string[] | undefined = [];
  #isReady = false;
  #isKilled = false;
  #hasEnded = false;
  /** The clock waits for this key while the JVM works on the stated data, unless the JVM is stopped. */
  readonly #work = { isBusy: false };
  #guard: ChildProcess | undefined;
  readonly #clock: RoundClock;
  /** The real times at which the JVM was told the time, and has not answered yet. */
  #toldAt: number[] = [];

  /** `words` follow the options of every JVM. */
  constructor(folder: string, words: readonly string[], clock: RoundClock, listener: JvmListener) {
    this.#clock = clock;
    this.#listener = listener;
    const log = openSync(join(folder, LOG_FILE), 'a');
    // A process group of its own keeps Ctrl-C from the JVM, so that Zabsim decides how the round ends.
    const child = spawn(jdkProgram('java'), [...JVM_OPTIONS, ...words], {
      cwd: folder,
      env: JVM_ENVIRONMENT,
      stdio: ['pipe', 'pipe', log],
      detached: true,
    });
    closeSync(log);
    this.#child = child;
    // A write to a JVM that has ended fails, and `close` follows.
    child.stdin?.on('error', () => undefined);
    child.on('error', ({ message }) => listener.onFailure(`Java could not be started: ${message}`));
    this.ended = new Promise((resolve) => {
      child.on('close', (code, signal) => {
        this.#onEnded(code, signal);
        resolve();
      });
    });
    this.ready = new Promise((resolve) => {
      void this.ended.then(resolve);
      if (child.stdout !== null)
        createInterface(child.stdout).on('line', (line) => this.#onLine(line, resolve));
    });
  }

  get isWaiting(): boolean {
    return this.#early !== undefined && !this.#isKilled;
  }

  send(command: Command): void {
    const early = command[0] === 'start' ? this.#early : undefined;
    if (early !== undefined) {
      this.#early = undefined;
      this.#clock.setCold(this, true);
      this.tellTime();
    }
    this.#child.stdin?.write(`${commandLine(command)}\n`);
    for (const line of early ?? []) this.#report(line);
  }

  /** The round waits for the answer of a running JVM, and for one that was started before it was ready. */
  tellTime(): void {
    if (this.#early !== undefined || this.#guard !== undefined || this.#isOver) return;
    this.#clock.await(this);
    this.#toldAt.push(performance.now());
    this.send(['clock', ...this.#clock.reading]);
  }

  stop(): void {
    const script = 'read -r resumed || kill -KILL "$0"';
    this.#guard ??= spawn('/bin/sh', ['-c', script, String(this.#child.pid)], {
      stdio: ['pipe', 'ignore', 'ignore'],
      detached: true,
    });
    this.#guard.on('error', ({ message }) =>
      this.#listener.onFailure(`A shell could not be started: ${message}`),
    );
    this.#guard.stdin?.on('error', () => undefined);
    this.#child.kill('SIGSTOP');
    this.#toldAt = this.#toldAt.map(() => NaN);
    this.#releaseClock();
  }

  continue(): void {
    this.#dismissGuard();
    this.#setBusy(this.#work.isBusy);
    this.tellTime();
    this.#child.kill('SIGCONT');
  }

  /** No report follows. */
  kill(): void {
    this.#isKilled = true;
    this.#releaseClock();
    this.#child.kill('SIGKILL');
  }

  #onLine(line: string, onReady: () => void): void {
    if (line === '{"type":"ready"}') {
      this.#isReady = true;
      onReady();
    } else if (line === '{"type":"pong"}') this.#onPong();
    else if (line === '{"type":"busy"}') this.#setBusy(true);
    else if (line === '{"type":"idle"}') this.#setBusy(false);
    else if (line.startsWith('{"type":"failed"'))
      this.#listener.onFailure((JSON.parse(line) as { reason: string }).reason);
    // The JVM writes its own warnings to standard output too.
    else if (line.startsWith('{"type":') && line.endsWith('}')) this.#report(line);
  }

  #report(line: string): void {
    if (line.startsWith('{"type":"serve"')) this.#clock.setCold(this, false);
    if (this.#early !== undefined) this.#early.push(line);
    else if (!this.#isKilled) this.#listener.onReport(line);
  }

  #onEnded(code: number | null, signal: string | null): void {
    this.#hasEnded = true;
    this.#releaseClock();
    this.#dismissGuard();
    if (this.#isKilled) return;
    if (code === null) this.#listener.onFailure(`Something else has ended a JVM, with ${signal}`);
    else this.#report(JSON.stringify({ type: 'exited', code }));
  }

  #setBusy(isBusy: boolean): void {
    this.#work.isBusy = isBusy;
    if (isBusy && this.#guard === undefined && !this.#isOver) this.#clock.await(this.#work);
    else this.#clock.release(this.#work);
  }

  #releaseClock(): void {
    this.#clock.release(this);
    this.#clock.release(this.#work);
  }

  #dismissGuard(): void {
    this.#guard?.stdin?.end('\n');
    this.#guard = undefined;
  }

  get #isOver(): boolean {
    return this.#isKilled || this.#hasEnded;
  }

  /** The delay of an answer that a pause has held up says nothing about the machine. */
  #onPong(): void {
    const delay = performance.now() - (this.#toldAt.shift() ?? NaN);
    if (!this.#isReady) return;
    if (!Number.isNaN(delay)) this.#clock.onDelay(delay);
    if (this.#toldAt.length === 0) this.#clock.release(this);
  }

  /** Why the JVM has ended before it waited for its start. Undefined if it has not. */
  get earlyError(): string | undefined {
    if (this.#isReady) return undefined;
    const reports = (this.#early ?? []).map((line) => JSON.parse(line) as { readonly message?: string });
    return reports.findLast(({ message }) => message !== undefined)?.message ?? `see its ${LOG_FILE}`;
  }
}
