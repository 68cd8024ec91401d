/** The real Java client beside a round. It reads the clock of the round, and reaches each server through a relay. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { delimiter, join } from 'node:path';
import { createInterface } from 'node:readline';
import { jdkProgram } from '../../../sim/addons/java/jvm/find-jdk.ts';
import { compile, JVM_ENVIRONMENT, JVM_OPTIONS } from '../../../sim/addons/java/jvm/jdk.ts';
import type { Launcher } from '../../../sim/addons/java/servers/launcher.ts';
import { hostsFile } from '../../../sim/addons/java/servers/server-files.ts';
import type { ClientDraw } from './draw.ts';

const SOURCE = 'test/tools/incidents/JavaClient.java';
const UNRESOLVED = '/<unresolved>';
/** The servers serve by then. */
const START_MS = 2000;
/** The clock of the client goes on for this long without being told the time. The round tells it as often. */
const TICK_MS = 50;

/** What the watcher of the client was told. */
export interface ClientState {
  readonly state: string;
  readonly id: string;
  readonly timeoutMs: number;
  readonly atMs: number;
}

/** Compiles the client into the folder, and returns its class path. */
export async function compileClient({ hooked: [release] }: Launcher, folder: string): Promise<string> {
  await compile(['-d', folder, '-cp', release.classPath, SOURCE]);
  return [release.classPath, folder].join(delimiter);
}

/** The client port of one server, under an address that stays when the server restarts. */
class Relay {
  port = 0;
  readonly #address: string;
  readonly #portFile: string;
  readonly #server = createServer((socket) => this.#onClient(socket));
  readonly #pipes = new Set<readonly [from: Socket, to: Socket]>();
  #isCut = false;

  constructor(folder: string, sid: number) {
    // hostsFile gives the hosts these addresses.
    this.#address = `127.1.0.${sid}`;
    this.#portFile = join(folder, `server-${sid}`, 'client-port');
    // If another process has taken the port meanwhile, the next update tries again.
    this.#server.on('error', () => undefined);
  }

  async open(): Promise<void> {
    await once(this.#server.listen(0, this.#address), 'listening');
    this.port = (this.#server.address() as AddressInfo).port;
  }

  /** The port of a server that is down refuses connections. A link that is cut carries nothing. */
  update(isCut: boolean): void {
    const isUp = this.#target() !== undefined;
    if (isUp && !this.#server.listening) this.#server.listen(this.port, this.#address);
    if (!isUp && this.#server.listening) this.#server.close();
    if (isCut === this.#isCut) return;
    this.#isCut = isCut;
    for (const [from, to] of this.#pipes)
      if (isCut) from.unpipe(to).pause();
      else from.pipe(to);
  }

  close(): void {
    this.#server.close();
    for (const [from] of this.#pipes) from.destroy();
  }

  #target(): number | undefined {
    if (!existsSync(this.#portFile)) return undefined;
    const [pid = 0, port] = readFileSync(this.#portFile, 'utf8').split(' ').map(Number);
    try {
      // The port of a process that has ended may belong to another one by now.
      if (pid > 0) process.kill(pid, 0);
      return port;
    } catch {
      return undefined;
    }
  }

  #onClient(client: Socket): void {
    const port = this.#target();
    // An attempt while the link is cut never reaches the server.
    if (this.#isCut) return void client.on('error', () => undefined).resume();
    if (port === undefined) return void client.resetAndDestroy();
    const server = connect(port, '127.0.0.1');
    for (const pipe of [[client, server] as const, [server, client] as const]) {
      const [from, to] = pipe;
      this.#pipes.add(pipe);
      from.on('error', () => to.destroy());
      from.setNoDelay().pipe(to);
    }
  }
}

interface ClientInit {
  readonly classPath: string;
  /** The folder of the round. */
  readonly folder: string;
  readonly hosts: readonly string[];
  readonly draw: ClientDraw;
}

export class JavaClient {
  readonly states: ClientState[] = [];
  readonly #init: ClientInit;
  readonly #relays: readonly Relay[];
  #jvm: ChildProcess | undefined;
  #hasStarted = false;
  #isPaused = false;
  #told = { atMs: 0, realMs: 0 };

  constructor(init: ClientInit) {
    this.#init = init;
    this.#relays = init.hosts.map((_, index) => new Relay(init.folder, index + 1));
  }

  /** Resolves when the JVM waits for its start. */
  async launch(): Promise<void> {
    const { classPath, folder, hosts, draw } = this.#init;
    await Promise.all(this.#relays.map((relay) => relay.open()));
    // On Java 14 and later, a client of 3.4 looks up such names (ZOOKEEPER-3779).
    writeFileSync(join(folder, 'hosts'), hostsFile(hosts).replace(/ (zk\d+)$/gm, ` $1 $1${UNRESOLVED}`));
    const servers = this.#relays.map(({ port }, index) => `${hosts[index]}:${port}`).join();
    const words = ['-Djdk.net.hosts.file=hosts', '-cp', classPath, 'zabsim.JavaClient', servers];
    const log = openSync(join(folder, 'client.log'), 'w');
    const jvm = spawn(jdkProgram('java'), [...JVM_OPTIONS, ...words, String(draw.sessionMs)], {
      cwd: folder,
      env: { ...JVM_ENVIRONMENT, TZ: 'UTC' },
      stdio: ['pipe', 'pipe', log],
    });
    closeSync(log);
    this.#jvm = jvm;
    jvm.stdin?.on('error', () => undefined);
    await new Promise((resolve, reject) => {
      jvm.on('close', () => reject(new Error('The Java client has ended before its start.')));
      if (jvm.stdout === null) return;
      createInterface(jvm.stdout).on('line', (line) => {
        if (line.startsWith('{"type":"state"')) this.states.push(JSON.parse(line) as ClientState);
        else resolve(undefined);
      });
    });
  }

  /** Carries out the fault of the client, and tells it the time. */
  onTime(atMs: number): void {
    const { fault } = this.#init.draw;
    const lasts = fault !== undefined && atMs >= fault.atMs && atMs < fault.atMs + fault.forMs;
    for (const relay of this.#relays) relay.update(lasts && fault.kind === 'isolate');
    const isPaused = lasts && fault.kind === 'pause';
    const realMs = performance.now();
    const rate = Math.min(1, Math.max(0.01, (atMs - this.#told.atMs) / (realMs - this.#told.realMs)));
    this.#told = { atMs, realMs };
    if (!isPaused) this.#jvm?.stdin?.write(`clock ${atMs} ${rate} ${atMs + TICK_MS}\n`);
    if (isPaused !== this.#isPaused) this.#jvm?.kill(isPaused ? 'SIGSTOP' : 'SIGCONT');
    this.#isPaused = isPaused;
    if (this.#hasStarted || atMs < START_MS) return;
    this.#hasStarted = true;
    this.#jvm?.stdin?.write('start\n');
  }

  /** The log, with the usual port instead of those of the relays. Its times count from 1970. */
  get log(): string {
    const ports = new RegExp(`:(?:${this.#relays.map(({ port }) => port).join('|')})\\b`, 'g');
    return readFileSync(join(this.#init.folder, 'client.log'), 'utf8')
      .replace(ports, ':2181')
      .replaceAll(UNRESOLVED, '');
  }

  close(): void {
    this.#jvm?.kill('SIGKILL');
    for (const relay of this.#relays) relay.close();
  }
}
