import { execFileSync, spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import {
  chownSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { defined } from '../../../protocol/assert.ts';
import { howToInstall, type Need } from '../debian-packages.ts';

/** A URL has to encode its slash. */
export const PASSWORD = 'tell/nobody';

export type ServerKind = 'redis' | 'postgres';

/** A real server on loopback, with a folder of its own. */
export interface TestServer {
  /** With the password. */
  readonly url: string;
  /** Ends it at once, as a crash does. */
  kill(): Promise<void>;
  /** To all of its processes. */
  signal(signal: 'SIGSTOP' | 'SIGCONT'): void;
  start(data: 'kept' | 'lost'): Promise<void>;
  remove(): Promise<void>;
}

interface Program {
  readonly need: Need;
  readonly url: (password: string, port: number) => string;
  readonly create: (data: string, user: User) => void;
  readonly words: (data: string, port: number) => readonly string[];
  readonly ready: string;
  readonly crash: NodeJS.Signals;
}

type User = Readonly<{ uid?: number; gid?: number }>;

/** Debian keeps the programs of PostgreSQL out of PATH. */
function postgresProgram(name: string): string {
  const root = '/usr/lib/postgresql';
  const paths = (existsSync(root) ? readdirSync(root) : []).map((version) =>
    join(root, version, 'bin', name),
  );
  return paths.findLast((path) => existsSync(path)) ?? name;
}

const programOf = (kind: ServerKind): Program =>
  kind === 'redis'
    ? {
        need: ['redis-server', 'redis-server'],
        url: (password, port) => `redis://:${password}@127.0.0.1:${port}`,
        create: () => undefined,
        words: (data, port) => [
          ...['--bind', '127.0.0.1', '--port', String(port), '--requirepass', PASSWORD],
          ...['--dir', data, '--appendonly', 'yes', '--save', ''],
        ],
        ready: 'Ready to accept connections',
        crash: 'SIGKILL',
      }
    : {
        need: [postgresProgram('postgres'), 'postgresql'],
        url: (password, port) => `postgres://zabsim:${password}@127.0.0.1:${port}/postgres`,
        create(data, user) {
          const file = join(data, '..', 'password');
          writeFileSync(file, PASSWORD);
          const words = ['-D', data, '-U', 'zabsim', '-A', 'scram-sha-256', '--pwfile', file, '--no-sync'];
          execFileSync(postgresProgram('initdb'), [...words, '--no-locale', '-E', 'UTF8'], {
            ...user,
            cwd: data,
          });
        },
        words: (data, port) => ['-D', data, '-h', '127.0.0.1', '-p', String(port), '-k', '', '-F'],
        ready: 'ready to accept connections',
        // After SIGKILL, the processes of its connections would live on.
        crash: 'SIGQUIT',
      };

/** PostgreSQL refuses to run as root. */
function userOfServer(): User {
  if (process.getuid?.() !== 0) return {};
  const id = (flag: string): number => Number(execFileSync('id', [flag, 'nobody'], { encoding: 'utf8' }));
  return { uid: id('-u'), gid: id('-g') };
}

/** Only on Linux. */
export const childrenOf = (pid: number): readonly number[] =>
  (readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? []).map(Number);

/** Rejects if the wanted port is taken. */
export async function freePort(wanted = 0): Promise<number> {
  const server = createServer().listen(wanted, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

function whenReady(child: ChildProcess, ready: string): Promise<void> {
  let log = '';
  return new Promise((resolve, reject) => {
    child.on('error', reject).on('close', () => reject(new Error(`the server has ended:\n${log}`)));
    for (const stream of [child.stdout, child.stderr])
      stream?.setEncoding('utf8').on('data', (text: string) => (log += text).includes(ready) && resolve());
  });
}

/** Throws if the server is not installed. */
export async function startServer(kind: ServerKind): Promise<TestServer> {
  const program = programOf(kind);
  const [command] = program.need;
  if (spawnSync(command, ['--version']).status !== 0)
    throw new Error(howToInstall('The tests of the queue need:', [program.need]));
  const user = userOfServer();
  const own = (path: string): void => chownSync(path, user.uid ?? -1, user.gid ?? -1);
  // Another user cannot enter the temporary folder of the tests.
  const folder = mkdtempSync(`/tmp/zabsim-${kind}-`);
  own(folder);
  const data = join(folder, 'data');
  const port = await freePort();
  let child: ChildProcess | undefined;
  const server: TestServer = {
    url: program.url(encodeURIComponent(PASSWORD), port),
    async start(what) {
      if (what === 'lost') {
        rmSync(data, { recursive: true, force: true });
        mkdirSync(data);
        own(data);
        program.create(data, user);
      }
      child = spawn(command, program.words(data, port), { ...user, cwd: folder });
      await whenReady(child, program.ready);
    },
    signal(signal) {
      const pid = defined(child?.pid, 'a server');
      for (const one of [pid, ...childrenOf(pid)]) process.kill(one, signal);
    },
    async kill() {
      if (child?.kill(program.crash) === true) await once(child, 'close');
    },
    async remove() {
      await server.kill();
      rmSync(folder, { recursive: true, force: true });
    },
  };
  await server.start('lost');
  return server;
}
