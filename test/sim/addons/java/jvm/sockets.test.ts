/** The sockets of the sealed JVM, beside those of the kernel. */
import { once } from 'node:events';
import * as fs from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { hostname, networkInterfaces } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { Cache } from '../../../../../sim/addons/java/jvm/cache.ts';
import { javaFiles } from '../../../../../sim/addons/java/jvm/jdk.ts';
import { compileFor, prepareJdk, prepareProgram } from '../../../../../sim/addons/java/jvm/prepare.ts';
import { SealedJvm } from '../../../../../sim/addons/java/jvm/sealed-jvm.ts';
import { runJdk } from '../../../../addons/java/rounds/java-25.ts';
import { newFolder } from '../../../../support/reports/real-command-line.ts';
import { Mirror, type Report } from './sockets/mirror.ts';

const SOURCES = [
  ...javaFiles(new URL('sockets/', import.meta.url)),
  'test/sim/addons/java/jvm/programs/Sealed.java',
];
const START = 1e15;
const MAX_TURNS = 5000;

const REFUSED = 'ConnectException: Connection refused';
const RESET = 'SocketException: Connection reset';
const BROKEN = 'SocketException: Broken pipe';
const IN_USE = 'BindException: Address already in use';

let classes: string;
let keys: string;
let jvm: SealedJvm;

function newKeys(): string {
  const file = join(newFolder(), 'keys');
  const key = '-genkeypair -keyalg EC -groupname secp256r1 -dname CN=test -ext san=dns:localhost,dns:mirror';
  const store = '-startdate 2000/01/01 -validity 36500 -storetype JKS -storepass password -keypass password';
  runJdk('keytool', ...`${key} ${store}`.split(' '), '-keystore', file);
  return `-Dkeys=${fs.readFileSync(file, 'hex')}`;
}

beforeAll(async () => {
  const jdk = await prepareJdk(new Cache(newFolder()));
  classes = await compileFor(jdk, SOURCES);
  keys = newKeys();
  jvm = new SealedJvm(jdk.options, [await prepareProgram(jdk, [classes])], newFolder());
  return () => jvm.close();
});

function run(name: string, host = 'mirror', seed = 1, port = 0): { answer: string; reports: Report[] } {
  const mirror = new Mirror();
  const reports: Report[] = [];
  jvm.beginRun();
  jvm.start(1, 0, [keys, `-Dport=${port}`, 'sockets.Sealed', name, host]);
  for (let turn = 0, at = 0; turn < MAX_TURNS && at < Infinity; turn++) {
    for (const line of mirror.advanceTo(at)) jvm.send(1, line);
    const lines = jvm.turn(1, [at, START + at, 1e6 * seed + turn, 100]).split('\n');
    const alarm = Number.parseInt(lines.pop() ?? '');
    for (const line of lines) {
      if (!line.startsWith('{')) return { answer: line.replace(/^= /, ''), reports };
      const report = JSON.parse(line) as Report;
      reports.push(report);
      mirror.onReport(report);
    }
    at = Math.min(mirror.nextAt, alarm < 0 ? Infinity : alarm);
  }
  throw new Error(`${name} does not end: ${JSON.stringify(jvm.threads(1))}`);
}

describe('a virtual socket', () => {
  const CASES = Object.entries({
    'Streams.close': `7 | -1 | -1 | done | ${BROKEN}`,
    'Streams.reset': `7 | ${RESET} | ${RESET} | ${BROKEN} | ${BROKEN}`,
    'Streams.halfClose': `-1 | done | done | 7 | 7 | ${BROKEN}`,
    'Streams.timeouts':
      'SocketTimeoutException: Accept timed out | SocketTimeoutException: Read timed out | true',
    'Streams.refusal': `${REFUSED} | ${REFUSED}`,
    'Streams.closeDuringARead': 'SocketException: Socket closed | -1',
    'Streams.interruptOfAVirtualThread': 'SocketException: Closed by interrupt | -1',
    'Streams.writesOfAllSizes': 'true',
    'Streams.urgentByte': '7',
    'Streams.portsOfBothEnds': 'true | true',
    'Streams.addressInUse': `${IN_USE} | ${IN_USE} | done | done`,
    'Streams.sharedPort': 'true | true',
    'Streams.options':
      'false | true | -1 | false | true | 65535 | IllegalArgumentException: Invalid send/receive buffer size',
    'Nio.closeWithUnreadBytes': `2 | 1 | done | ${RESET} | ${RESET}`,
    'Nio.closeWithoutUnreadBytes': '2 | 2 | done | -1 | -1',
    'Nio.writeAfterAReset': 'IOException: Connection reset by peer | IOException: Broken pipe | -1',
    'Nio.closedPort': `null | 1 | done | 0 | ClosedChannelException | ${RESET}`,
    'Nio.refusal': `false | 1 | 8 | ${REFUSED}`,
    'Nio.selections':
      '0 | 0 | IllegalArgumentException: Negative timeout; 8 | 1 | 0 | 1; 1 | 5; 1 | 4; 0 | 0',
    'Nio.wakeUps': '0; 0; 0 | 0 | true',
    'Nio.interruptedRead': 'ClosedByInterruptException | true | -1',
    'Nio.slowReader': 'held back | 1',
    'Nio.severalBuffers': '600000 | true',
    'Nio.transferOfAFile': 'true',
    'Nio.busyLoops': '1',
    'Nio.pipes': '0 | 3 | 1 | done | 3 | -1 | IOException: Broken pipe',
    'Http.client': '1 300000 | 1 300000',
    'Http.urlConnection': '1 300000 | 1 300000',
    'Http.tls': '1 300000 | 1 300000; 2 300000 | 2 300000',
  });
  const names = CASES.map(([name]) => name);
  let kernel: readonly string[];
  beforeAll(
    () => void (kernel = runJdk('java', keys, '-cp', classes, 'sockets.Cases', ...names).split('\n')),
  );

  it.each(CASES)(
    'does what that of the kernel does, on loopback and over the network: %s',
    (name, answer) => {
      expect(kernel[names.indexOf(name)], 'the kernel').toBe(answer);
      const first = run(name);
      for (const seed of [2, 3])
        for (const host of ['localhost', 'mirror']) expect(run(name, host, seed).answer, host).toBe(answer);
      expect(run(name), 'the same seed').toEqual({ answer, reports: first.reports });
    },
  );

  it.each([
    ['localhost', ['listenLocally']],
    ['shop', ['listen', 'unlisten']],
    ['mirror', ['listen', 'connect', 'unlisten', 'send', 'close']],
  ])('tells the network only what it needs for ten writes to %s', (host, types) => {
    const { answer, reports } = run('Virtual.smallWrites', host);
    expect([answer, reports.map(({ type }) => type)]).toEqual(['00010203040506070809', types]);
  });
});

describe('a process', () => {
  it.each([
    ['knows the hosts of its run', 'Virtual.names', 'shop/10.1.0.3 | MIRROR./10.1.0.1 | mirror | 10.1.0.2'],
    ['finds a host as the client 3.4.13 does', 'Virtual.nameFromAText', 'mirror/10.1.0.1'],
    [
      'has an interface with its address',
      'Virtual.interfaces',
      '[eth0, lo] | [/10.1.0.3/16 [/10.1.255.255]] | true | false | 02420a010003',
    ],
    ['reaches only a host that answers', 'Virtual.reachable', 'true | false'],
    [
      "tells its own timeout from the kernel's",
      'Virtual.silence',
      'SocketTimeoutException: Connect timed out | ConnectException: Connection timed out',
    ],
    [
      'is reached only at the address that it has bound',
      'Virtual.bindAddresses',
      '[localhost]; [shop, mirror]; [localhost, shop, mirror]; BindException: Cannot assign requested address',
    ],
    [
      'sometimes writes and reads more than a segment in parts',
      'Virtual.longParts',
      '[1460, 1461] [1, 1460, 1461]',
    ],
    ['never splits a segment', 'Virtual.shortParts', '[1460] [1460]'],
    [
      'drops idle and unread connections of HttpURLConnection',
      'Http.droppedConnections',
      '1 | done | 2 | done | 3',
    ],
  ])('%s', (_, name, answer) => {
    expect(run(name).answer).toBe(answer);
  });

  const place: unknown = expect.stringMatching(/sockets\.Virtual\..*\(Virtual\.java:\d+\)/);

  it.each([
    ['udp', 'UDP'],
    ['unixSocket', 'a Unix socket'],
    ['asynchronousChannel', 'an asynchronous channel'],
    ['factory', 'a SocketImplFactory'],
  ])('gets an exception for %s, reports it, and goes on', (name, address) => {
    expect(run(`Virtual.${name}`)).toEqual({
      answer: `SocketException: Zabsim does not simulate ${address}`,
      reports: [{ type: 'unreachable', why: 'unsupported', address, place }],
    });
  });

  async function realPort(host?: string): Promise<number> {
    const server = createServer((socket) => socket.destroy()).listen(0, host);
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    return (server.address() as AddressInfo).port;
  }

  const ofMachine = Object.values(networkInterfaces())
    .flatMap((all) => all ?? [])
    .filter(({ family, address }) => family === 'IPv4' && !/^10\.1\.0\.[1-4]$/.test(address));

  it.each(ofMachine)(
    'is refused at a real port of this machine, and reports that once: %#',
    async ({ address }) => {
      const port = await realPort(address);
      const why = address.startsWith('127.') ? 'nobodyListens' : 'foreign';
      expect(run('Virtual.realPort', address, 1, port)).toEqual({
        answer: REFUSED,
        reports: [{ type: 'unreachable', why, address: `${address}:${port}`, place }],
      });
    },
  );

  it.skipIf(hostname() === 'localhost')(
    'does not find the name of this machine, and reports that once',
    async () => {
      expect(run('Virtual.realPort', hostname(), 1, await realPort())).toEqual({
        answer: `UnknownHostException: ${hostname()}`,
        reports: [{ type: 'unreachable', why: 'unknownHost', address: hostname(), place }],
      });
    },
  );
});
