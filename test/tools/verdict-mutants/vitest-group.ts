import { fork } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Result, Trial, TrialRunner } from './trial.ts';

/** Maps absolute paths to instrumented code. */
type Codes = Readonly<Record<string, string>>;

const CRASHED: Result = { end: 'crashed' };

async function exchange(socket: Socket, trial: Trial): Promise<Result> {
  socket.write(`${JSON.stringify(trial)}\n`);
  const lines = createInterface(socket);
  const [line] = (await once(lines, 'line')) as [string];
  lines.close();
  return JSON.parse(line) as Result;
}

/** The worker gets its trials through a socket, because Vitest uses the worker's own channel. */
function start(codes: Codes) {
  const path = join(tmpdir(), 'trials');
  const server = createServer((socket) => socket.on('error', () => undefined)).listen(path);
  const child = fork(new URL('vitest-process.ts', import.meta.url), {
    detached: true,
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    env: { ...process.env, SOCKET_OF_TRIALS: path },
  });
  // If the message is lost, then the process has ended, and `crashed` says so.
  child.send(codes, () => undefined);
  const connected = once(server, 'connection') as Promise<[Socket]>;
  return { server, child, connected, crashed: once(child, 'exit').then(() => CRASHED) };
}

/** Runs Vitest in a process group, so that one signal ends an endless loop and the programs that tests have started. */
export class VitestGroup implements TrialRunner {
  readonly #codes: Codes;
  #running: ReturnType<typeof start> | undefined;

  constructor(codes: Codes) {
    this.#codes = codes;
  }

  run(trial: Trial, limitMs: number): Promise<Result> {
    const { connected, crashed } = (this.#running ??= start(this.#codes));
    const answered = connected.then(([socket]) => exchange(socket, trial)).catch(() => CRASHED);
    const late = new Promise<Result>((resolve) => setTimeout(resolve, limitMs, { end: 'late' }).unref());
    return Promise.race([answered, crashed, late]);
  }

  stop(): void {
    if (this.#running === undefined) return;
    const { server, child } = this.#running;
    this.#running = undefined;
    server.close();
    if (child.pid !== undefined && child.connected) process.kill(-child.pid, 'SIGKILL');
  }
}
