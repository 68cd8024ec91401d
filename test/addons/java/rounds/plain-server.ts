/** A real server on loopback, without hooks and with real files. ZK_CLASSPATH selects another release than Debian's. */
import { type ChildProcess, spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import zookeeper from 'node-zookeeper-client';
import { expect, onTestFinished } from 'vitest';
import { newFolder } from '../../../support/reports/real-command-line.ts';

const HOST = '127.0.0.1';
const CLASSPATH =
  process.env.ZK_CLASSPATH ?? '/usr/share/java/slf4j-simple.jar:/usr/share/java/zookeeper.jar';
export const JVM = [
  '-Xmx128m',
  '-XX:TieredStopAtLevel=1',
  '-XX:+UseSerialGC',
  '-XX:-UsePerfData',
  '-cp',
  CLASSPATH,
];
/** An empty server counts its root twice, /zookeeper, and the two children of that. */
const OWN_ZNODES = 5;
/** Linux gives outgoing connections higher ports, so a server finds its own free after a restart. */
let nextPort = randomInt(10_000, 30_000);

export async function freePort(): Promise<number> {
  const port = nextPort++;
  const probe = createServer().listen(port, HOST);
  const isFree = await once(probe, 'listening').then(
    () => true,
    () => false,
  );
  await new Promise((resolve) => probe.close(resolve));
  return isFree ? port : freePort();
}

export class PlainServer {
  dataDir = newFolder();
  dataLogDir: string | undefined = newFolder();
  /** Further lines of the zoo.cfg. */
  settings: readonly string[] = [];
  /** What the last process has logged. */
  log = '';
  readonly address: string;
  readonly port: number;
  #process: ChildProcess | undefined;

  private constructor(port: number, address: string) {
    [this.port, this.address] = [port, address];
    onTestFinished(() => this.stop());
  }

  static async create(): Promise<PlainServer> {
    return new PlainServer(await freePort(), `${HOST}:${await freePort()}:${await freePort()}`);
  }

  get snapshots(): string {
    return join(this.dataDir, 'version-2');
  }

  get logs(): string {
    return join(this.dataLogDir ?? this.dataDir, 'version-2');
  }

  setId(sid: number): void {
    writeFileSync(join(this.dataDir, 'myid'), String(sid));
  }

  start(...flags: readonly string[]): this {
    const lines = [
      'tickTime=2000',
      'initLimit=15',
      'syncLimit=15',
      'preAllocSize=64',
      'admin.enableServer=false',
      `clientPortAddress=${HOST}`,
      `clientPort=${this.port}`,
      `dataDir=${this.dataDir}`,
      this.dataLogDir === undefined ? '' : `dataLogDir=${this.dataLogDir}`,
      ...this.settings,
    ];
    const config = join(newFolder({ 'zoo.cfg': lines.join('\n') }), 'zoo.cfg');
    const java = ['java', ...JVM, ...flags, 'org.apache.zookeeper.server.quorum.QuorumPeerMain', config];
    this.log = '';
    this.#process = spawn('setpriv', ['--pdeathsig', 'KILL', ...java]).on(
      'close',
      () => (this.#process = undefined),
    );
    this.#process.stderr?.setEncoding('utf8').on('data', (piece: string) => (this.log += piece));
    return this;
  }

  async stop(): Promise<void> {
    if (this.#process === undefined) return;
    this.#process.kill('SIGKILL');
    await once(this.#process, 'close');
  }

  /** Waits until the server serves or has exited. Returns its answer to `srvr`, which is empty after an exit. */
  async status(): Promise<string> {
    let answer = '';
    await expect
      .poll(async () => {
        answer = this.#process === undefined ? '' : await this.#srvr();
        return this.#process === undefined || answer.includes('Node count');
      })
      .toBe(true);
    return answer;
  }

  /** A starting server may leave a connection unanswered, so it is given up, and `status` asks again. */
  #srvr(): Promise<string> {
    const socket = connect({ port: this.port, host: HOST, signal: AbortSignal.timeout(5000) });
    socket.write('srvr');
    return text(socket).catch(() => '');
  }

  /** Returns undefined if the server exits. */
  async znodes(): Promise<number | undefined> {
    const count = /Node count: (\d+)/.exec(await this.status())?.[1];
    return count === undefined ? undefined : Number(count) - OWN_ZNODES;
  }

  /** Creates znodes until there are so many, and tries again if a busy machine breaks the connection. */
  async fill(count: number, bytes = 1): Promise<void> {
    await this.status();
    await expect.poll(() => this.#tryToFill(count, bytes)).toBe(true);
  }

  async #tryToFill(count: number, bytes: number): Promise<boolean> {
    const client = zookeeper.createClient(`${HOST}:${this.port}`, { sessionTimeout: 40_000 });
    client.connect();
    const writes = Array.from({ length: count }, (_, index) => {
      client.create(`/n${index}`, zookeeper.CreateMode.PERSISTENT, () => undefined);
      return new Promise((resolve) => client.setData(`/n${index}`, Buffer.alloc(bytes), resolve));
    });
    const errors = await Promise.all(writes);
    client.close();
    return !errors.some(Boolean);
  }
}
