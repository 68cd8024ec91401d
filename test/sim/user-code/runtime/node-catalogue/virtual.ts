/** The parts of Node that follow virtual time or the seed. Each table has its own kind of proof in the test. */
import { Console } from 'node:console';
import crypto from 'node:crypto';
import { once } from 'node:events';
import os from 'node:os';
import type { EventLoopUtilization } from 'node:perf_hooks';
import { PassThrough, Readable, type Transform } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import timers from 'node:timers/promises';
import v8 from 'node:v8';
import vm from 'node:vm';
import zlib from 'node:zlib';
import { call, construct, nameOf, type Probes, valueAt, withCallback } from './names.ts';

type Limiter = () => Promise<unknown>;
interface ZipEntry {
  readonly modified: Date;
}

const { subtle } = crypto;
const DATA = Buffer.from('zookeeper');
const hex = (bytes: unknown): string => Buffer.from(bytes as ArrayBuffer).toString('hex');
const msOfDay = (time: unknown): number =>
  Temporal.PlainTime.from(time as Temporal.PlainTime)
    .since('00:00')
    .total('milliseconds');
const IN_CONTEXT = '(Date.now() + new Date().getTime() + Temporal.Now.instant().epochMilliseconds) / 3';
const TIME_FORMAT = { timeStyle: 'medium', hourCycle: 'h23' } as const;

/** Each probe reads a clock in ms, which must advance with virtual time. */
export const CLOCKS: Probes<number | Promise<number>> = {
  'Date: now': () => (Date.now() + new Date().getTime() + Date.parse(Date())) / 3,
  'Temporal.Now: instant zonedDateTimeISO': (path) => (call(path) as Temporal.Instant).epochMilliseconds,
  'Temporal.Now: plainDateTimeISO plainTimeISO': (path) => msOfDay(call(path)),
  'Intl.DateTimeFormat.prototype: format': () => msOfDay(new Intl.DateTimeFormat('en', TIME_FORMAT).format()),
  'Intl.DateTimeFormat.prototype: formatToParts': () =>
    Number(new Intl.DateTimeFormat('en', TIME_FORMAT).formatToParts().at(-1)?.value) * 1000,
  'performance: now': () => performance.now(),
  'performance: mark': () => performance.mark('a').startTime,
  'performance: measure': () => performance.measure('a').duration,
  'performance: nodeTiming': () => performance.nodeTiming.duration,
  'performance: toJSON': () => (performance.toJSON() as typeof performance).nodeTiming.idleTime,
  'PerformanceMark; node:perf_hooks: PerformanceMark': (path) =>
    (construct(path, 'a') as PerformanceMark).startTime,
  'performance: eventLoopUtilization; node:perf_hooks: eventLoopUtilization': (path) =>
    (call(path) as EventLoopUtilization).idle,
  'process: hrtime': () => (process.hrtime()[0] * 1000 + Number(process.hrtime.bigint()) / 1e6) / 2,
  'process: uptime; node:os: uptime': (path) => Number(call(path)) * 1000,
  'node:os: cpus': () => os.cpus()[0]?.times.idle ?? performance.now(),
  'Event CustomEvent MessageEvent CloseEvent ErrorEvent': (path) => (construct(path, 'a') as Event).timeStamp,
  AbortController: async () => {
    const controller = new AbortController();
    const aborted = once(controller.signal, 'abort');
    controller.abort();
    return ((await aborted) as [Event])[0].timeStamp;
  },
  'File; node:buffer: File': (path) => (construct(path, [], 'a') as File).lastModified,
  FormData: () => {
    const form = new FormData();
    form.append('a', new Blob([]));
    return (form.get('a') as File).lastModified;
  },
  'node:zlib: ZipEntry': (path) => (call(`${path}.createSync`, 'a', DATA) as ZipEntry).modified.getTime(),
  'node:zlib: ZipBuffer': (path) => {
    const empty = Buffer.concat([...(call('node:zlib.createZipArchiveSync', []) as Iterable<Buffer>)]);
    const zip = construct(path, empty) as { addSync(name: string, data: Buffer): ZipEntry };
    return zip.addSync('a', DATA).modified.getTime();
  },
  // Inside a context, the locale and the time zone are the machine's.
  'node:vm: runInNewContext': () => Number(vm.runInNewContext(IN_CONTEXT)),
  'node:vm: createContext runInContext': () => Number(vm.runInContext(IN_CONTEXT, vm.createContext())),
  'node:vm: Script': () => Number(new vm.Script(IN_CONTEXT).runInNewContext()),
  'node:vm: createScript': (path) => Number((call(path, IN_CONTEXT) as vm.Script).runInNewContext()),
};

/** Each probe must take one second of virtual time. */
export const WAITS: Probes<Promise<unknown>> = {
  'setTimeout setInterval; node:timers: setTimeout setInterval': (path) =>
    new Promise((resolve) => void call(path, resolve, 1000)),
  'clearTimeout clearInterval; node:timers: clearTimeout clearInterval': (path) =>
    new Promise((resolve) => {
      call(path, setTimeout(resolve, 10));
      setTimeout(resolve, 1000);
    }),
  'setImmediate queueMicrotask; node:timers: setImmediate; process: nextTick': (path) =>
    new Promise((resolve) => void call(path, () => setTimeout(resolve, 1000))),
  'clearImmediate; node:timers: clearImmediate': (path) =>
    new Promise((resolve) => {
      call(path, setImmediate(resolve));
      setTimeout(resolve, 1000);
    }),
  'node:timers.promises: setTimeout': () => timers.setTimeout(1000),
  'node:timers.promises: setInterval': () => timers.setInterval(1000).next(),
  'node:timers.promises: setImmediate': () => timers.setImmediate().then(() => timers.setTimeout(1000)),
  'node:timers.promises: scheduler': () => timers.scheduler.yield().then(() => timers.scheduler.wait(1000)),
  'AbortSignal: timeout': () => once(AbortSignal.timeout(1000), 'abort'),
  'node:util: debounce': (path) => (call(path, () => 0, 1000) as Limiter)(),
  'node:util: throttle': (path) => {
    const limited = call(path, () => 0, 1, 500) as Limiter;
    return limited().then(limited).then(limited);
  },
};

const exportedKey = async (name: string, more: object, usage: crypto.webcrypto.KeyUsage): Promise<string> => {
  const key = await subtle.generateKey({ name, length: 256, ...more }, true, [usage]);
  return hex(await subtle.exportKey('raw', key));
};

/** Each probe must return the same value for the same seed, and another one for another seed. */
export const RANDOMS: Probes = {
  'Math: random': () => [Math.random(), vm.runInNewContext('Math.random()') as unknown],
  'crypto: randomUUID; node:crypto: randomUUID randomUUIDv7': (path) => call(path),
  'crypto: getRandomValues; node:crypto: getRandomValues randomFillSync': (path) =>
    hex(call(path, Buffer.alloc(9))),
  'node:crypto: randomBytes pseudoRandomBytes prng rng': async (path) => [
    call(path, 9),
    await withCallback(path, 9),
  ],
  'node:crypto: randomInt': async (path) => [call(path, 1e9), await withCallback(path, 1e9)],
  'node:crypto: randomFill': (path) => withCallback(path, Buffer.alloc(9)),
  'node:crypto: generateKeySync': () => crypto.generateKeySync('hmac', { length: 128 }).export(),
  'node:crypto: generateKey': async (path) =>
    ((await withCallback(path, 'aes', { length: 128 })) as crypto.KeyObject).export(),
  // Key pairs are in `WARNS`.
  'crypto.subtle: generateKey': async () => [
    await exportedKey('AES-GCM', {}, 'encrypt'),
    await exportedKey('HMAC', { hash: 'SHA-256' }, 'sign'),
  ],
};

const KEY_PAIR = crypto.generateKeyPairSync('ed25519');
const EXCHANGE = crypto.generateKeyPairSync('x25519');
const GCM = { name: 'AES-GCM', iv: new Uint8Array(12) };
const HKDF = { name: 'HKDF', hash: 'SHA-256', salt: DATA, info: DATA };
const AES = await subtle.generateKey({ name: 'AES-GCM', length: 128 }, true, [
  'encrypt',
  'decrypt',
  'wrapKey',
  'unwrapKey',
]);
const HMAC = await subtle.generateKey({ name: 'HMAC', hash: 'SHA-256' }, true, ['sign', 'verify']);
const SECRET = await subtle.importKey('raw', DATA, 'HKDF', false, ['deriveBits', 'deriveKey']);
const WRAPPED = await subtle.wrapKey('raw', AES, AES, GCM);
const ARGON = { message: DATA, nonce: DATA, parallelism: 1, tagLength: 8, memory: 8, passes: 1 };

/** The input for a function or stream of `zlib`: compressed data if it decompresses. */
function inputOf(path: string): Buffer {
  if (/inflateRaw/i.test(path)) return zlib.deflateRawSync(DATA);
  if (/inflate/i.test(path)) return zlib.deflateSync(DATA);
  if (/unzip/i.test(path)) return zlib.gzipSync(DATA);
  if (/brotliDe/i.test(path)) return zlib.brotliCompressSync(DATA);
  return /zstdDe/i.test(path) ? zlib.zstdCompressSync(DATA) : DATA;
}

const piped = (path: string, stream: unknown): Promise<Buffer> =>
  buffer(Readable.from([inputOf(path)]).pipe(stream as Transform));

const ZLIB_STREAMS =
  'Deflate Inflate Gzip Gunzip DeflateRaw InflateRaw Unzip BrotliCompress BrotliDecompress ZstdCompress ZstdDecompress';

/** Each probe is a job of the thread pool. It must give Node's result, after a virtual delay that follows the seed. */
export const JOBS: Probes<Promise<unknown>> = {
  [`node:zlib: ${ZLIB_STREAMS}`]: (path) => piped(path, construct(path)),
  [`node:zlib: ${ZLIB_STREAMS.replaceAll(/\w+/g, 'create$&')}`]: (path) => piped(path, call(path)),
  [`node:zlib: ${ZLIB_STREAMS.replaceAll(/\b\w/g, (first) => first.toLowerCase())}`]: (path) =>
    withCallback(path, inputOf(path)),
  'CompressionStream DecompressionStream; node:stream/web: CompressionStream DecompressionStream': (path) => {
    const input = path.includes('Decompression') ? zlib.gzipSync(DATA) : DATA;
    return buffer(ReadableStream.from([input]).pipeThrough(construct(path, 'gzip') as TransformStream));
  },
  'node:crypto: scrypt': (path) => withCallback(path, DATA, DATA, 8, { N: 2 }),
  'node:crypto: pbkdf2': (path) => withCallback(path, DATA, DATA, 1, 8, 'sha256'),
  'node:crypto: hkdf': (path) => withCallback(path, 'sha256', DATA, DATA, DATA, 8),
  'node:crypto: argon2': (path) => withCallback(path, 'argon2id', ARGON),
  'node:crypto: checkPrime': (path) => withCallback(path, 7n),
  'node:crypto: diffieHellman': (path) => withCallback(path, EXCHANGE),
  // The algorithms with a random part are in `WARNS`, also for `subtle`.
  'node:crypto: sign': (path) => withCallback(path, null, DATA, KEY_PAIR.privateKey),
  'node:crypto: verify': (path) => withCallback(path, null, DATA, KEY_PAIR.publicKey, DATA),
  'node:crypto: decapsulate': (path) =>
    withCallback(path, EXCHANGE.privateKey, Buffer.alloc(32, 9)).catch(String),
  'crypto.subtle: digest': () => subtle.digest('SHA-256', DATA),
  'crypto.subtle: encrypt': () => subtle.encrypt(GCM, AES, DATA),
  'crypto.subtle: decrypt': () => subtle.decrypt(GCM, AES, WRAPPED),
  'crypto.subtle: sign': () => subtle.sign('HMAC', HMAC, DATA),
  'crypto.subtle: verify': () => subtle.verify('HMAC', HMAC, DATA, DATA),
  'crypto.subtle: deriveBits': () => subtle.deriveBits(HKDF, SECRET, 64),
  'crypto.subtle: deriveKey': async () =>
    (await subtle.deriveKey(HKDF, SECRET, { name: 'AES-GCM', length: 128 }, true, ['encrypt'])).type,
  'crypto.subtle: wrapKey': () => subtle.wrapKey('raw', AES, AES, GCM),
  'crypto.subtle: unwrapKey': async () =>
    (await subtle.unwrapKey('raw', WRAPPED, AES, GCM, 'AES-GCM', true, ['encrypt'])).type,
  'crypto.subtle: decapsulateBits decapsulateKey': (path) =>
    (call(path, 'ML-KEM-768', AES, DATA) as Promise<unknown>).catch(() => 'refused'),
};

const NOON = 1e12 + 10 * 3600_000;
const TEMPORAL_TEXTS = {
  Instant: '2001-09-09T12:00Z',
  ZonedDateTime: '2001-09-09T12:00[UTC]',
  Duration: 'P2Y',
  PlainYearMonth: '2001-09-01[u-ca=gregory]',
  PlainMonthDay: '2001-09-20[u-ca=gregory]',
} as Readonly<Record<string, string | undefined>>;

/**
 * Each probe gets no locale in a run whose locale is Turkish, and must return what it returns outside of the run with
 * that locale. `virtual-locale.test.ts` covers the default locale and the time zone, which need other processes.
 */
export const LOCALIZED: Readonly<Record<string, (path: string, locale?: string) => unknown>> = {
  'Intl: Collator DateTimeFormat DurationFormat ListFormat NumberFormat PluralRules RelativeTimeFormat Segmenter':
    (path, locale) => (construct(path, locale) as Intl.Collator).resolvedOptions().locale,
  'Intl: DisplayNames': (_path, locale) => new Intl.DisplayNames(locale, { type: 'region' }).of('DE'),
  'Date.prototype: toLocaleString toLocaleDateString toLocaleTimeString': (path, locale) =>
    (valueAt(path) as Date['toLocaleString']).call(new Date(NOON), locale, { timeZone: 'UTC' }),
  'Temporal: Instant ZonedDateTime Duration PlainDate PlainTime PlainDateTime PlainYearMonth PlainMonthDay': (
    path,
    locale,
  ) => {
    const value = call(
      `${path}.from`,
      TEMPORAL_TEXTS[nameOf(path)] ?? '2001-09-09T12:00',
    ) as Temporal.Instant;
    return value.toLocaleString(locale, path.endsWith('ZonedDateTime') ? {} : { timeZone: 'UTC' });
  },
  'Number BigInt': (path, locale) => (call(path, 1234) as number).toLocaleString(locale),
  String: (_path, locale) => [
    'I'.toLocaleLowerCase(locale),
    'i'.toLocaleUpperCase(locale),
    'ça'.localeCompare('cz', locale),
  ],
  'navigator: language': (_path, locale) => locale ?? navigator.language,
  'navigator: languages': (_path, locale) => locale ?? navigator.languages.join(),
};

async function timedOnConsole(method: 'timeEnd' | 'timeLog'): Promise<string> {
  const output = new PassThrough();
  const own = new Console(output);
  own.time('a');
  await timers.setTimeout(1500);
  own[method]('a');
  return String(output.read());
}

const afterMarks = (read: () => readonly PerformanceEntry[]) => (): readonly string[] => {
  performance.mark('a');
  performance.measure('b', 'a');
  return read().map(({ name }) => name);
};

v8.setFlagsFromString('--expose-gc');
const collectGarbage = vm.runInNewContext('gc') as () => void;
v8.setFlagsFromString('--no-expose-gc');

/** A `WeakRef` to an object that nothing else refers to, after a full garbage collection in a later turn. */
async function isKeptAlive(): Promise<boolean> {
  const ref = new WeakRef({});
  await timers.setTimeout(1);
  // Node releases the targets that a job has touched when its tick queue is done.
  call('process._tickCallback');
  collectGarbage();
  return ref.deref() !== undefined;
}

const IN_UTC = 'getDate getDay getFullYear getHours getMilliseconds getMinutes getMonth getSeconds';
const SETTERS = 'setDate setFullYear setHours setMilliseconds setMinutes setMonth setSeconds';
const onDate = (path: string, ...args: readonly unknown[]): unknown =>
  Reflect.apply(valueAt(path) as () => unknown, new Date(0), args);
const isLikeUtc = (path: string): boolean => onDate(path, 2) === onDate(path.replace(/\.(.et)/, '.$1UTC'), 2);

/** Each probe must return this value in every run, on every machine. */
export const FIXED: Readonly<Record<string, readonly [value: unknown, probe: (path: string) => unknown]>> = {
  'performance: timeOrigin': [Date.UTC(2026, 0), () => performance.timeOrigin],
  'Temporal.Now: plainDateISO': ['2026-01-01', () => String(Temporal.Now.plainDateISO())],
  'Temporal.Now: timeZoneId': ['UTC', () => Temporal.Now.timeZoneId()],
  'Date: parse': [0, () => Date.parse('1970-01-01T00:00')],
  [`Date.prototype: ${IN_UTC} ${SETTERS}`]: [true, isLikeUtc],
  'Date.prototype: getYear': [70, onDate],
  'Date.prototype: setYear': [0, (path) => onDate(path, 70)],
  'Date.prototype: getTimezoneOffset': [0, onDate],
  'Date.prototype: toDateString': ['Thu Jan 01 1970', onDate],
  'Date.prototype: toString toTimeString': [
    true,
    (path) => String(onDate(path)).endsWith('00:00:00 GMT+0000 (Coordinated Universal Time)'),
  ],
  'console: time timeEnd': ['a: 1.500s\n', () => timedOnConsole('timeEnd')],
  'console: timeLog': ['a: 1.500s\n', () => timedOnConsole('timeLog')],
  'performance: getEntries': [['a', 'b'], afterMarks(() => performance.getEntries())],
  'performance: getEntriesByName': [['b'], afterMarks(() => performance.getEntriesByName('b'))],
  'performance: getEntriesByType': [['a'], afterMarks(() => performance.getEntriesByType('mark'))],
  'performance: clearMarks': [['b'], afterMarks(() => (performance.clearMarks(), performance.getEntries()))],
  'performance: clearMeasures': [
    ['a'],
    afterMarks(() => (performance.clearMeasures('b'), performance.getEntries())),
  ],
  'process: cpuUsage threadCpuUsage': [{ user: 0, system: 0 }, (path) => call(path)],
  'process: resourceUsage': [0, () => process.resourceUsage().userCPUTime],
  'process: memoryUsage': [
    [2 ** 26, 2 ** 24],
    () => [process.memoryUsage.rss(), process.memoryUsage().heapUsed],
  ],
  'process: availableMemory; node:os: freemem': [0.5, (path) => Number(call(path)) / os.totalmem()],
  'node:os: loadavg': [[0, 0, 0], () => os.loadavg()],
  WeakRef: [true, isKeptAlive],
};
