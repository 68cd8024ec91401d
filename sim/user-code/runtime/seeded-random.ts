/** Makes `Math.random` and the random functions of `node:crypto` and of the global `crypto` follow the seed. */
import crypto from 'node:crypto';
import { isAnyArrayBuffer } from 'node:util/types';
import { realOf } from './forwarders.ts';

/** The deprecated names of `randomBytes`. */
export const RANDOM_BYTES_ALIASES: readonly string[] = ['pseudoRandomBytes', 'prng', 'rng'];

/** The random functions of `node:crypto`, such as `randomUUID` and `randomFill`. */
export const CRYPTO_RANDOMS: readonly string[] = [
  ...Object.keys(crypto).filter((name) => name.startsWith('random')),
  'generateKeySync',
];

export const WEB_CRYPTO = Object.getPrototypeOf(crypto.webcrypto) as object;
export const WEB_RANDOMS: readonly string[] = ['randomUUID', 'getRandomValues'];

/** The range of `randomInt` must be below this number, which is that of six bytes. */
const INT_RANGE = 2 ** 48;

/** `cryptoJobs` adds the callback forms. Wrong arguments go to Node's function, so that it throws its own error. */
export function randomMethods(unit: () => number): readonly (readonly [object, Record<string, unknown>])[] {
  const { randomInt, randomFillSync } = crypto;
  const realKey = realOf(crypto.generateKeySync);
  const fill = <T extends NodeJS.ArrayBufferView>(array: T, offset?: number, size?: number): T => {
    const bytes = bytesOf(array, offset, size);
    if (bytes === undefined) return randomFillSync(array, offset, size);
    for (const index of bytes.keys()) bytes[index] = Math.floor(unit() * 256);
    return array;
  };
  const randomBytes = (size: number): Buffer => fill(Buffer.alloc(size));
  const randomUUID = (): string => uuidOf(4, randomBytes(16).toString('hex'));
  const randomUUIDv7 = (): string =>
    uuidOf(7, Date.now().toString(16).padStart(12, '0') + randomBytes(10).toString('hex'));
  const seededInt = (first: number, second?: number): number => {
    const [min, max] = second === undefined ? [0, first] : [first, second];
    const isValid = [min, max].every(Number.isSafeInteger) && max > min && max - min < INT_RANGE;
    return isValid ? min + (randomBytes(6).readUIntBE(0, 6) % (max - min)) : randomInt(min, max);
  };
  const generateKeySync: typeof realKey = (...args) =>
    crypto.createSecretKey(randomBytes(realKey(...args).symmetricKeySize ?? 0));
  return [
    [Math, { random: unit }],
    [crypto, { randomUUID, randomBytes, randomInt: seededInt, randomFillSync: fill, generateKeySync }],
    [crypto, 'randomUUIDv7' in crypto ? { randomUUIDv7 } : {}],
    // `getRandomValues` of `node:crypto` needs no replacement, because it calls the global one.
    [crypto.webcrypto, { randomUUID, getRandomValues: (array: Uint8Array) => fill(array) }],
  ];
}

/** Call this after `randomBytes` has been replaced. */
export const randomBytesAliases = (): Readonly<Record<string, unknown>> =>
  Object.fromEntries(
    RANDOM_BYTES_ALIASES.filter((name) => name in crypto).map((name) => [name, crypto.randomBytes]),
  );

/** A UUID has the given digits, except for those of its version and its variant. */
const uuidOf = (version: number, hex: string): string =>
  hex.replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12})$/, `$1-$2-${version}$3-8$4-$5`);

/** The bytes that `randomFillSync` fills, if its arguments are valid. `offset` and `size` count elements. */
function bytesOf(array: unknown, offset = 0, size?: number): Uint8Array | undefined {
  const view = isAnyArrayBuffer(array) ? new DataView(array) : array;
  if (!ArrayBuffer.isView(view)) return undefined;
  const { BYTES_PER_ELEMENT: width = 1 } = view as { readonly BYTES_PER_ELEMENT?: number };
  const start = offset * width;
  const end = size === undefined ? view.byteLength : (offset + size) * width;
  const isInside = start >= 0 && start <= end && end <= view.byteLength;
  return isInside ? new Uint8Array(view.buffer, view.byteOffset + start, end - start) : undefined;
}
