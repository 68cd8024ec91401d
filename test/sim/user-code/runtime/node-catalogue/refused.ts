/**
 * The parts of Node that can't run in virtual time. Zabsim stops the run where it can't go on. Where stopping would
 * break programs that follow the manual, the run warns instead (`WARNS`), or only the manual does (`UNNOTICED`).
 */
import { spawn, spawnSync } from 'node:child_process';
import crypto from 'node:crypto';
import dgram from 'node:dgram';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import type net from 'node:net';
import { createHistogram } from 'node:perf_hooks';
import readline from 'node:readline';
import { DatabaseSync } from 'node:sqlite';
import { PassThrough } from 'node:stream';
import timers from 'node:timers/promises';
import vm from 'node:vm';
import { Worker } from 'node:worker_threads';
import { call, construct, type Probes, valueAt, withCallback } from './names.ts';

/** What a probe has opened. The test closes it after the run. */
export const opened: (() => unknown)[] = [];

/** A server of the test's own, so that a probe has something to connect to. */
export const server = http.createServer((_request, response) => response.end());
const ownUrl = (): string => `http://127.0.0.1:${(server.address() as net.AddressInfo).port}/`;

/** Waits for a client of a server that the probe starts on this machine. */
function serve(made: unknown): Promise<unknown> {
  const own = (made as net.Server).listen(0, '127.0.0.1');
  opened.push(() => own.close());
  return once(own, 'connection');
}

function receive(port: unknown): Promise<unknown> {
  opened.push(() => (port as MessagePort).close());
  return once(port as EventTarget, 'message');
}

/** A module with one empty function. */
const EMPTY_WASM = Buffer.from('0061736d01000000010401600000030201000a040102000b', 'hex');
const wasmResponse = (): Response =>
  new Response(EMPTY_WASM, { headers: { 'content-type': 'application/wasm' } });

/** Each probe awaits something that needs the event loop, and must stop the run with a `ClientCodeError`. */
export const STOPS: Probes<Promise<unknown>> = {
  'node:fs': () => withCallback('node:fs.readFile', import.meta.filename),
  'node:fs/promises': () => fs.promises.readFile(import.meta.filename),
  'node:zlib: ZipFile': (path) =>
    (call(`${path}.open`, import.meta.filename) as Promise<unknown>).catch(String),
  // `cluster.fork` starts a child process.
  'node:child_process node:cluster': () => once(spawn(process.execPath, ['--version']), 'exit'),
  // A socket to a server of the ensemble is virtual, as `virtual-socket.test.ts` shows.
  'node:net node:tls node:http node:https node:http2': (path) => serve(call(`${path}.createServer`)),
  // These are the parts of `node:http` and `node:tls`.
  'node:_http_agent node:_http_client node:_http_common node:_http_incoming node:_http_outgoing node:_http_server':
    () => serve(http.createServer()),
  'node:_tls_common node:_tls_wrap': () => serve(call('node:tls.createServer')),
  'node:dgram': () => {
    const socket = dgram.createSocket('udp4').bind(0, '127.0.0.1');
    opened.push(() => socket.close());
    return once(socket, 'message');
  },
  'node:dns': () => withCallback('node:dns.lookup', 'localhost'),
  'node:dns/promises': () => call('node:dns/promises.lookup', 'localhost') as Promise<unknown>,
  'node:worker_threads': () => once(new Worker('', { eval: true, execArgv: [] }), 'exit'),
  'MessageChannel MessagePort': () => {
    const { port1, port2 } = new MessageChannel();
    port1.postMessage(1);
    return receive(port2);
  },
  BroadcastChannel: () => receive(new BroadcastChannel('catalogue')),
  'Atomics: waitAsync': async () =>
    Atomics.waitAsync(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1).value,
  'WebAssembly: compile instantiate': (path) => call(path, EMPTY_WASM) as Promise<unknown>,
  'WebAssembly: compileStreaming instantiateStreaming': (path) =>
    call(path, wasmResponse()) as Promise<unknown>,
  'node:vm: measureMemory': () => vm.measureMemory(),
};

/** These get no answer. The run stops as in `STOPS`, unless their own connect timeout of 10 s fails them first. */
export const UNANSWERED: Probes<Promise<unknown>> = {
  fetch: () => fetch(ownUrl()),
  WebSocket: () => once(new WebSocket(ownUrl()), 'open'),
};

const DATA = Buffer.from('zookeeper');
const EC = crypto.generateKeyPairSync('ec', { namedCurve: 'P-256' });
const RSA = crypto.generateKeyPairSync('rsa', { modulusLength: 1024 });
const OAEP = RSA.publicKey.toCryptoKey({ name: 'RSA-OAEP', hash: 'SHA-1' }, true, ['encrypt', 'wrapKey']);
const SECRET = crypto.createSecretKey(DATA).toCryptoKey({ name: 'HMAC', hash: 'SHA-1' }, true, ['sign']);
const ECDSA = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
const { subtle } = crypto;

const kemKey = (): crypto.webcrypto.CryptoKey =>
  crypto
    .generateKeyPairSync('ml-kem-768')
    .publicKey.toCryptoKey('ML-KEM-768', true, ['encapsulateBits', 'encapsulateKey']);

function inSqlite(query: (database: DatabaseSync) => unknown): unknown {
  using database = new DatabaseSync(':memory:');
  return query(database);
}

const QUERIES = ['run', 'get', 'all', 'iterate'] as const;

/** Each probe gets a real value, and the run must go on with a warning about each of these calls. */
export const WARNS: Readonly<Record<string, readonly [calls: string, probe: (path: string) => unknown]>> = {
  // With `asProcess`, these three follow the seed, as `as-process.test.ts` shows.
  'process: pid': ['process.pid', () => process.pid],
  'node:os: hostname': ['os.hostname()', (path) => call(path)],
  'node:os: networkInterfaces': ['os.networkInterfaces()', (path) => call(path)],
  'node:crypto: generateKeyPairSync': ['crypto.generateKeyPairSync()', (path) => call(path, 'ed25519')],
  'node:crypto: generateKeyPair': [
    'crypto.generateKeyPairSync()',
    (path) => withCallback(path, 'ed25519', {}),
  ],
  'node:crypto: generatePrimeSync': ['crypto.generatePrimeSync()', (path) => call(path, 16)],
  'node:crypto: generatePrime': ['crypto.generatePrimeSync()', (path) => withCallback(path, 16)],
  'node:crypto: encapsulate': ['crypto.encapsulate()', (path) => call(path, RSA.publicKey)],
  'node:crypto: publicEncrypt': ['crypto.publicEncrypt()', (path) => call(path, RSA.publicKey, DATA)],
  'node:crypto: sign': ['crypto.sign()', (path) => call(path, 'sha256', DATA, EC.privateKey)],
  'node:crypto: createSign Sign': [
    'sign.sign()',
    (path) =>
      (call(path, 'sha256') as crypto.Sign).sign({
        key: RSA.privateKey,
        padding: crypto.constants.RSA_PKCS1_PSS_PADDING,
      }),
  ],
  'node:crypto: createECDH ECDH': [
    'ecdh.generateKeys()',
    (path) => (call(path, 'prime256v1') as crypto.ECDH).generateKeys(),
  ],
  'node:crypto: createDiffieHellman': [
    'crypto.createDiffieHellman() diffieHellman.generateKeys()',
    () => crypto.createDiffieHellman(512).generateKeys(),
  ],
  'node:crypto: DiffieHellman': ['crypto.DiffieHellman()', (path) => construct(path, 512)],
  'node:crypto: createDiffieHellmanGroup getDiffieHellman DiffieHellmanGroup': [
    'diffieHellman.generateKeys()',
    (path) => (call(path, 'modp14') as crypto.DiffieHellman).generateKeys(),
  ],
  'crypto.subtle: generateKey': ['subtle.generateKey()', () => subtle.generateKey(ECDSA, true, ['sign'])],
  'crypto.subtle: sign': [
    'subtle.sign()',
    () => subtle.sign(ECDSA, EC.privateKey.toCryptoKey(ECDSA, true, ['sign']), DATA),
  ],
  'crypto.subtle: encrypt': ['subtle.encrypt()', () => subtle.encrypt('RSA-OAEP', OAEP, DATA)],
  'crypto.subtle: wrapKey': ['subtle.wrapKey()', () => subtle.wrapKey('raw', SECRET, OAEP, 'RSA-OAEP')],
  'crypto.subtle: encapsulateBits': [
    'crypto.generateKeyPairSync() subtle.encapsulateBits()',
    (path) => call(path, 'ML-KEM-768', kemKey()),
  ],
  'crypto.subtle: encapsulateKey': [
    'crypto.generateKeyPairSync() subtle.encapsulateKey()',
    (path) => call(path, 'ML-KEM-768', kemKey(), 'HKDF', false, ['deriveBits']),
  ],
  'URL: createObjectURL': [
    'URL.createObjectURL()',
    () => URL.revokeObjectURL(URL.createObjectURL(new Blob([]))),
  ],
  // The run warns about the call that sets the measurement up, so it misses one that was set up before the run.
  'performance: timerify': ['performance.timerify()', (path) => call(path, () => 0)],
  'node:perf_hooks: timerify': ['perf_hooks.timerify()', (path) => call(path, () => 0)],
  'node:perf_hooks: createSlidingWindowHistogram': [
    'perf_hooks.createSlidingWindowHistogram()',
    (path) => call(path, { chunks: 1, chunkDuration: 1000 }),
  ],
  'node:perf_hooks: createHistogram importHistogram': [
    'histogram.recordDelta()',
    () => createHistogram().recordDelta(),
  ],
  // The run reads the text of each query. It misses a default, view or trigger that was defined before the run.
  'node:sqlite': [
    ['database.exec()', ...QUERIES.flatMap((name) => [`statement.${name}()`, `tagStore.${name}()`])].join(
      ' ',
    ),
    () =>
      inSqlite((database) => {
        const answers = [];
        database.exec('CREATE TABLE a (b DEFAULT CURRENT_TIMESTAMP)');
        for (const name of QUERIES) answers.push(database.prepare("SELECT datetime('now')")[name]());
        for (const name of QUERIES) answers.push(database.createTagStore()[name]`SELECT random() % 9`);
        return answers;
      }),
  ],
};

interface Unnoticed {
  readonly names: string;
  /** The words with which "What is not virtual" in the manual names these parts. */
  readonly manual: string;
  /** Returns whether it got the real thing. */
  readonly probe: () => unknown;
}

const REAL_PPID = process.ppid;
const EARLIER_CONTEXT = vm.createContext();
const ENCRYPTED = { type: 'pkcs8', format: 'pem', cipher: 'aes-128-cbc', passphrase: 'a' } as const;

/** Zabsim neither stops nor warns at these, because most uses don't change a run. The manual has to name them. */
export const UNNOTICED: readonly Unnoticed[] = [
  {
    names: 'node:fs node:child_process; Storage localStorage; Atomics: wait; node:zlib: zipFiles',
    manual: 'synchronous calls',
    probe: () =>
      fs.statSync(import.meta.filename).isFile() &&
      spawnSync(process.execPath, ['--version']).status === 0 &&
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1) === 'timed-out',
  },
  {
    names: 'node:ffi node:wasi; process: dlopen binding _linkedBinding',
    manual: 'native code',
    probe: () => Number(call('process.binding', 'os') !== undefined) === 1,
  },
  {
    names: `node:inspector node:inspector/promises node:trace_events node:repl node:test node:test/reporters node:tty;
      process: ppid report stdin openStdin moduleLoadList getActiveResourcesInfo _getActiveRequests _getActiveHandles
        _debugProcess _debugEnd _kill reallyExit execve;
      node:async_hooks: executionAsyncId triggerAsyncId;
      node:v8: getHeapSnapshot getHeapStatistics getHeapSpaceStatistics getHeapCodeStatistics getCppHeapStatistics
        writeHeapSnapshot queryObjects GCProfiler startCpuProfile startHeapProfile`,
    manual: 'the real process',
    probe: () => process.ppid === REAL_PPID && valueAt('process.report') !== undefined,
  },
  {
    names: 'node:readline node:readline/promises',
    manual: '`crlfDelay`',
    probe: async () => {
      const [input, lines] = [new PassThrough(), new Array<string>()];
      readline.createInterface({ input, crlfDelay: 10_000 }).on('line', (line) => lines.push(line));
      input.write('a\r');
      await timers.setTimeout(11_000);
      input.write('\n');
      await timers.setTimeout(1);
      return lines.length === 1;
    },
  },
  {
    names: 'node:crypto: KeyObject',
    manual: 'with a passphrase',
    probe: () => EC.privateKey.export(ENCRYPTED) !== EC.privateKey.export(ENCRYPTED),
  },
  {
    names: 'node:vm: compileFunction',
    manual: 'in which the run has executed no script',
    probe: () => {
      const now = vm.compileFunction('return Date.now()', [], {
        parsingContext: EARLIER_CONTEXT,
      }) as () => number;
      return now() !== Date.now();
    },
  },
];
