/**
 * Pure work of Node's thread pool, in virtual time: `zlib`, the callback forms of `node:crypto`, and `crypto.subtle`.
 * The result is computed at once, and reaches the code after a delay from the seed. So jobs end in different orders in
 * different runs, as they do in the pool.
 */
import crypto from 'node:crypto';
import type { Method } from './replacements.ts';
import { callSubtle } from './subtle-thread.ts';
import type { RunningCode } from './virtual-process.ts';

type CurrentCode = () => RunningCode | undefined;

/** A job takes up to this long, whatever its size, because computing takes no virtual time elsewhere either. */
const MAX_JOB_MS = 1;

function afterJob({ process, jobRandom }: RunningCode, done: () => void): void {
  process.setTimer(jobRandom.unit() * MAX_JOB_MS, done);
}

/** The native object behind a stream of `zlib`. */
interface ZlibHandle {
  init: Method;
  write: Method;
  onerror: Method;
  readonly writeSync: Method;
}

/** Is called from Node's constructor of the handle. Every function and stream of `zlib` works through such a handle. */
export function adoptZlib(resource: object, currentCode: CurrentCode): void {
  const handle = resource as ZlibHandle;
  const { init, write } = handle;
  let onWritten: Method | undefined;
  handle.init = (...args) => {
    onWritten = args.find((arg): arg is Method => typeof arg === 'function');
    return init.apply(handle, args);
  };
  handle.write = (...args) => {
    const code = currentCode();
    if (code === undefined) return write.apply(handle, args);
    const failure = writeNow(handle, args);
    afterJob(code, () => (failure === undefined ? onWritten?.call(handle) : handle.onerror(...failure)));
    return undefined;
  };
}

/** Returns the arguments for `onerror` if the write has failed. */
function writeNow(handle: ZlibHandle, args: readonly unknown[]): readonly unknown[] | undefined {
  const { onerror } = handle;
  let failure: readonly unknown[] | undefined;
  handle.onerror = (...given) => (failure = given);
  handle.writeSync(...args);
  handle.onerror = onerror;
  return failure;
}

/** These functions of `node:crypto` use the pool only if they get a callback. */
const WITH_OPTIONAL_CALLBACK =
  'randomBytes randomInt sign verify diffieHellman encapsulate decapsulate'.split(' ');

/** The functions of `node:crypto` that can use the pool: those above, and those with a twin such as `scryptSync`. */
export const CRYPTO_JOBS: readonly string[] = Object.keys(crypto).filter(
  (name) => WITH_OPTIONAL_CALLBACK.includes(name) || `${name}Sync` in crypto,
);

/** Returns the replacements for `CRYPTO_JOBS`. They compute with the functions that `node:crypto` has now. */
export function cryptoJobs(currentCode: CurrentCode): Readonly<Record<string, Method>> {
  const replacement = (name: string): Method => {
    const real = Reflect.get(crypto, name) as Method;
    const compute = (Reflect.get(crypto, `${name}Sync`) as Method | undefined) ?? real;
    // A proxy keeps the properties that `promisify` reads.
    return new Proxy(real, {
      apply: (_real, self, args: unknown[]) => {
        const code = currentCode();
        const callback = args.at(-1);
        if (code === undefined || typeof callback !== 'function') return real.apply(self, args);
        const answer = answerOf(name, () => compute(...args.slice(0, -1)));
        afterJob(code, () => (callback as Method)(...answer));
        return undefined;
      },
    });
  };
  return Object.fromEntries(CRYPTO_JOBS.map((name) => [name, replacement(name)]));
}

/** The arguments for the callback. As in Node, a wrong argument throws, and any other error goes to the callback. */
function answerOf(name: string, compute: () => unknown): readonly unknown[] {
  try {
    const result = compute();
    if (name !== 'generateKeyPair') return [null, result];
    const { publicKey, privateKey } = result as Record<'publicKey' | 'privateKey', unknown>;
    return [null, publicKey, privateKey];
  } catch (error) {
    if (['TypeError', 'RangeError'].includes((error as Error).name)) throw error;
    return [error];
  }
}

/** These methods of `crypto.subtle` do not use the pool in any version of Node. */
const SUBTLE_WITHOUT_JOB = ['constructor', 'importKey', 'getPublicKey'];

export const SUBTLE = Object.getPrototypeOf(crypto.subtle) as object;
export const SUBTLE_JOBS: readonly string[] = Object.getOwnPropertyNames(SUBTLE).filter(
  (name) => !SUBTLE_WITHOUT_JOB.includes(name),
);

const isSecretKey = (key: unknown): key is crypto.webcrypto.CryptoKey =>
  (key as { readonly type?: string }).type === 'secret';

/** The arguments for `importKey` that make the same kind of key from seeded bytes. ChaCha20 keys state no length. */
function seededLike({ algorithm, extractable, usages }: crypto.webcrypto.CryptoKey): readonly unknown[] {
  const { length = 256 } = algorithm as { readonly length?: number };
  return ['raw-secret', crypto.randomBytes(Math.ceil(length / 8)), algorithm, extractable, usages];
}

/** `exportKey` takes no time, because only some versions of Node use the pool for it, and only for some formats. */
export function subtleJobs(
  currentCode: CurrentCode,
  outside: <T>(work: () => T) => T,
): Readonly<Record<string, Method>> {
  const replacement =
    (name: string): Method =>
    (...args) =>
      new Promise((resolve, reject) => {
        const code = currentCode();
        let answer = callSubtle(name, args, outside);
        if (name === 'generateKey' && 'value' in answer && isSecretKey(answer.value))
          answer = callSubtle('importKey', seededLike(answer.value), outside);
        const settle = (): void => ('error' in answer ? reject(answer.error) : resolve(answer.value));
        if (code === undefined || name === 'exportKey') settle();
        else afterJob(code, settle);
      });
  return Object.fromEntries(SUBTLE_JOBS.map((name) => [name, replacement(name)]));
}
