/**
 * The functions whose real clock or randomness lies in native code, where Zabsim can't replace it: in OpenSSL, SQLite
 * or Node itself. They keep working in a run, and the run warns about each call whose result may differ next time.
 */
import crypto, { type KeyObject } from 'node:crypto';
import perfHooks from 'node:perf_hooks';
import { URL } from 'node:url';
import { orElse } from '../../kernel/errors.ts';
import { type Replacements, rewritten } from './replacements.ts';
import { SUBTLE } from './thread-pool.ts';

export interface RealSource {
  /** What precedes the function's name in a warning. */
  readonly owner: string;
  readonly of: object;
  readonly names: readonly string[];
  /** Whether this call gets a real value. By default, every call does. */
  readonly isReal?: (args: readonly unknown[], self: unknown) => boolean;
  /** Continues the sentence "…, which". */
  readonly does: string;
  readonly advice: string;
}

const OPENSSL = {
  does: "draws OpenSSL's random numbers",
  advice:
    "Create keys before the run, and don't let the code depend on the bytes of a signature or ciphertext",
};
const TIMING = { does: 'reads the real clock', advice: 'Measure with `performance.now()` instead' };
const SQL = {
  does: "reads SQLite's clock or random numbers",
  advice: 'Bind `Date.now()` or `Math.random()` as a parameter instead',
};

const field = (of: unknown, name: string): unknown => Reflect.get(Object(of) as object, name);

/** EdDSA and RSA with PKCS #1 padding are the only signatures without a random part. */
function isRandomSignature(key: unknown): boolean {
  const given = (field(key, 'key') instanceof crypto.KeyObject ? field(key, 'key') : key) as KeyObject;
  const type =
    given instanceof crypto.KeyObject ? given : orElse(undefined, () => crypto.createPrivateKey(given));
  const isPss = field(key, 'padding') === crypto.constants.RSA_PKCS1_PSS_PADDING;
  return isPss || !/^(?:rsa|ed25519|ed448)$/.test(type?.asymmetricKeyType ?? '');
}

const algorithmName = (algorithm: unknown): string => String(field(algorithm, 'name') ?? algorithm);
const isRandomAlgorithm = (algorithm: unknown): boolean =>
  /^(?:ECDSA|RSA-PSS|RSA-OAEP|ML-)/i.test(algorithmName(algorithm));

const inOpenssl = (owner: string, of: object, names: string, isReal?: RealSource['isReal']): RealSource => ({
  owner,
  of,
  names: names.split(' '),
  ...(isReal && { isReal }),
  ...OPENSSL,
});

/** The callback forms, such as `generateKeyPair`, call the synchronous ones during a run. */
export const REAL_FUNCTIONS: readonly RealSource[] = [
  inOpenssl('crypto', crypto, 'generateKeyPairSync generatePrimeSync encapsulate publicEncrypt'),
  inOpenssl('crypto', crypto, 'createDiffieHellman', ([prime]) => typeof prime === 'number'),
  inOpenssl('crypto', crypto, 'sign', ([, , key]) => isRandomSignature(key)),
  { owner: 'perf_hooks', of: perfHooks, names: ['timerify'], ...TIMING },
  {
    owner: 'perf_hooks',
    of: perfHooks,
    names: ['createSlidingWindowHistogram'],
    isReal: ([options]) => field(options, 'chunkDuration') !== undefined,
    ...TIMING,
  },
  {
    owner: 'URL',
    of: URL,
    names: ['createObjectURL'],
    does: 'returns a random URL',
    advice: "Don't let the code depend on the text of the URL",
  },
];

const prototypeOf = (object: object): object => Object.getPrototypeOf(object) as object;

/** Matches SQL that calls a random function, or a date function without a date. */
const REAL_SQL =
  /\brandom(?:blob)?\s*\(|\bcurrent_(?:time|date|timestamp)\b|'now'|\b(?:date|time|datetime|julianday|unixepoch)\s*\(\s*(?:'subsec\w*'\s*)?\)|\bstrftime\s*\(\s*'[^']*'\s*\)/i;

function sqliteMethods(): readonly RealSource[] {
  const database = new (process.getBuiltinModule('node:sqlite').DatabaseSync)(':memory:');
  const source = (
    owner: string,
    of: object,
    names: readonly string[],
    sqlOf: (first: unknown, self: unknown) => unknown,
  ): RealSource => ({
    owner,
    of: prototypeOf(of),
    names,
    isReal: ([first], self) => REAL_SQL.test(String(sqlOf(first, self))),
    ...SQL,
  });
  const queries = ['run', 'get', 'all', 'iterate'];
  const sources = [
    source('database', database, ['exec'], (sql) => sql),
    source('statement', database.prepare('SELECT 1'), queries, (_first, self) => field(self, 'sourceSQL')),
    source('tagStore', database.createTagStore(), queries, (parts) => parts),
  ];
  database.close();
  return sources;
}

/** Methods need no forwarder, because modules don't keep them. The first run looks up their classes. */
let realMethods: readonly RealSource[] | undefined;

const findMethods = (): readonly RealSource[] => [
  inOpenssl('crypto', crypto, 'DiffieHellman', ([prime]) => typeof prime === 'number'),
  inOpenssl('diffieHellman', crypto.DiffieHellman.prototype, 'generateKeys'),
  inOpenssl('diffieHellman', crypto.DiffieHellmanGroup.prototype, 'generateKeys'),
  inOpenssl('ecdh', crypto.ECDH.prototype, 'generateKeys'),
  inOpenssl('sign', crypto.Sign.prototype, 'sign', ([key]) => isRandomSignature(key)),
  inOpenssl('subtle', SUBTLE, 'encapsulateBits encapsulateKey'),
  inOpenssl('subtle', SUBTLE, 'generateKey', ([of]) => !/^(?:AES|[HK]MAC|ChaCha)/i.test(algorithmName(of))),
  inOpenssl('subtle', SUBTLE, 'sign encrypt', ([algorithm]) => isRandomAlgorithm(algorithm)),
  inOpenssl('subtle', SUBTLE, 'wrapKey', (args) => isRandomAlgorithm(args[3])),
  { owner: 'performance', of: prototypeOf(perfHooks.performance), names: ['timerify'], ...TIMING },
  {
    owner: 'histogram',
    of: prototypeOf(perfHooks.createHistogram({ figures: 1 })),
    names: ['recordDelta'],
    ...TIMING,
  },
  // Node can be built without SQLite.
  ...orElse([], sqliteMethods),
];

export const realSources = (): readonly RealSource[] => [
  ...REAL_FUNCTIONS,
  ...(realMethods ??= findMethods()),
];

/** Returns the wrappers that call `onRealCall` before each call that gets a real value. */
export function realSourceMethods(
  onRealCall: (name: string, source: RealSource) => void,
): readonly Replacements[] {
  return realSources().flatMap((source) =>
    source.names.map((name) =>
      rewritten(source.of, [name], (args, self) => {
        if (source.isReal?.(args, self) ?? true) onRealCall(`${source.owner}.${name}()`, source);
        return args;
      }),
    ),
  );
}
