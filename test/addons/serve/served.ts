import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';

const ZABSIM = 'dist/bin/zabsim.cjs';

/** `zabsim serve` as a process of its own, on free ports. */
export class Served {
  readonly connectString: string;
  readonly controlUrl: string;
  readonly #process: ChildProcess;

  private constructor(process: ChildProcess, connectString: string, controlUrl: string) {
    this.#process = process;
    this.connectString = connectString;
    this.controlUrl = controlUrl;
  }

  static async start(...options: readonly string[]): Promise<Served> {
    const free = ['--client-port', '0', '--control-port', '0'];
    const serve = spawn(process.execPath, [ZABSIM, 'serve', ...free, ...options]);
    const messages: string[] = [];
    const errors = createInterface(serve.stderr).on('line', (line) => messages.push(line));
    const [connectString] = (await Promise.race([
      once(createInterface(serve.stdout), 'line'),
      once(serve, 'exit').then(() => [undefined]),
    ])) as readonly (string | undefined)[];
    if (connectString === undefined) throw new Error(messages.join('\n'));
    while (!messages.some((line) => line.startsWith(CONTROL))) await once(errors, 'line');
    const control = messages.find((line) => line.startsWith(CONTROL)) ?? '';
    return new Served(serve, connectString, control.slice(CONTROL.length));
  }

  get pid(): number {
    return this.#process.pid ?? 0;
  }

  get ports(): readonly number[] {
    return this.connectString.split(',').map((address) => Number(address.split(':')[1]));
  }

  async control(method: string, path: string, body?: object): Promise<unknown> {
    const response = await fetch(this.controlUrl + path, {
      method,
      ...(body !== undefined && { body: JSON.stringify(body) }),
    });
    const answer = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: ${answer}`);
    return JSON.parse(answer);
  }

  /** Crashes the server to which the only client is connected. */
  async crashServerOfClient(): Promise<void> {
    const [session] = (await this.control('GET', '/sessions')) as readonly { readonly server: string }[];
    if (session === undefined) throw new Error('the client has no session');
    const { servers } = (await this.control('GET', '/state')) as State;
    const server = servers.find(({ name }) => session.server.startsWith(`${name}:`));
    await this.control('POST', '/faults', { crash: server?.name, restartAfter: '3s' });
  }

  /** Returns the exit status. */
  async stop(): Promise<number | null> {
    if (this.#process.exitCode !== null) throw new Error(`zabsim has ended with ${this.#process.exitCode}`);
    this.#process.kill('SIGINT');
    const [status] = (await once(this.#process, 'exit')) as [number | null];
    return status;
  }
}

const CONTROL = 'control: ';

interface State {
  readonly servers: readonly { readonly name: string; readonly port: number }[];
}
