/** The logins and digests that a plan may contain, because they're no secret: examples and stand-ins. */
import { generateDigest, standInFor } from '../../../protocol/auth/digest-authentication-provider.ts';
import { valuesOf } from './plan-settings.ts';
import type { RunPlan } from './plan.ts';

/** The credentials in the fuzzer's plans and in the built-in scenarios. They're public, so they stay as they are. */
export const EXAMPLES = new Set(['ann:secret', 'ann:guessed', 'ben:secret', 'super:test', 'alice:secret']);

export const STAND_IN = /^([^:]*:)?stand-in-[\da-f]{1,4}\+*(-\{n\}|-\d+)?$/;
const STAND_IN_PASSWORDS = /stand-in-[\da-f]{1,4}\+*(?:-\d+)?/g;

/** The stand-in for schemes other than `digest`. Servers ignore or refuse their credentials without reading them. */
export const UNREAD = 'stand-in-0';

/** The hash in a digest: SHA-1 in Base64. */
export const HASH = /[A-Za-z\d+/]{27}=/g;
const WHOLE_DIGEST = new RegExp(`^[^:]*:${HASH.source}$`);

export const isDigest = (text: string): boolean => WHOLE_DIGEST.test(text);
export const userOf = (credentials: string): string => credentials.replace(/:.*/s, '');
export const passwordOf = (credentials: string): string => credentials.replace(/^[^:]*:/, '');

/** For a login without a colon, ZooKeeper takes the whole text as the user name, so that name is the secret. */
export const lacksUser = (digest: string): boolean => generateDigest(userOf(digest)) === digest;

/** The login that stands for a digest in every plan. It keeps 16 bits of the digest. */
export const derivedLogin = (digest: string): string =>
  lacksUser(digest) ? passwordOf(standInFor(digest)) : standInFor(digest);

/** Applies `change` to all strings in plain objects and arrays. A part without a change isn't copied. */
export function withTexts<Value>(value: Value, change: (text: string) => string): Value {
  if (typeof value === 'string') return change(value) as Value;
  const isList = Array.isArray(value);
  if (!isList && (typeof value !== 'object' || value?.constructor !== Object)) return value;
  let copy: object | undefined;
  for (const [key, item] of Object.entries(value as object)) {
    const changed: unknown = withTexts(item, change);
    if (!Object.is(changed, item)) Reflect.set((copy ??= isList ? [...value] : { ...value }), key, changed);
  }
  return (copy ?? value) as Value;
}

/** The stand-ins and digests that a plan mentions anywhere, such as in an `auth`, an ACL or a program's arguments. */
export class PlanLogins {
  readonly #passwords = new Set<string>();
  readonly #hashes = new Set<string>();

  constructor(plan: RunPlan) {
    withTexts(plan, (text) => {
      for (const password of text.match(STAND_IN_PASSWORDS) ?? []) this.#passwords.add(password);
      for (const hash of text.match(HASH) ?? []) this.#hashes.add(hash);
      return text;
    });
  }

  hasDigest(digest: string): boolean {
    return this.#hashes.has(passwordOf(digest));
  }

  hasLogin(login: string): boolean {
    return this.#passwords.has(passwordOf(login)) || this.hasDigest(generateDigest(login));
  }

  /** The example, or the stand-in of this plan, that has this digest. */
  publicLoginOf(digest: string): string | undefined {
    const user = userOf(digest);
    const logins = [...this.#passwords].flatMap((password) => [`${user}:${password}`, password]);
    return [...EXAMPLES, ...logins].find((login) => generateDigest(login) === digest);
  }
}

/**
 * Replaces the digests in a plan's ACLs and `superDigest` by those of stand-ins. Use it for a plan whose passwords
 * only client code knows: a saved digest would let anybody guess the password offline.
 */
export function withoutSecretDigests(plan: RunPlan): RunPlan {
  const digests = [...valuesOf(plan, 'superDigest'), ...aclIdsIn(plan)].filter(isDigest);
  if (digests.length === 0) return plan;
  const known = new PlanLogins(plan);
  return digests
    .filter((digest) => known.publicLoginOf(digest) === undefined && !isOfStandIn(digest))
    .reduce((hidden, digest) => {
      const standIn = generateDigest(derivedLogin(digest));
      IS_OF_STAND_IN.set(standIn, true);
      return withTexts(hidden, (text) => text.replaceAll(digest, () => standIn));
    }, plan);
}

function aclIdsIn(value: unknown): readonly string[] {
  if (Array.isArray(value)) return value.flatMap(aclIdsIn);
  if (typeof value !== 'object' || value?.constructor !== Object) return [];
  const { scheme, id } = value as { readonly scheme?: unknown; readonly id?: unknown };
  return scheme === 'digest' && typeof id === 'string' ? [id] : aclIdsIn(Object.values(value));
}

const IS_OF_STAND_IN = new Map<string, boolean>();

/** A saved plan must load unchanged, and only trying all 65,536 stand-ins tells their digests from secret ones. */
const isOfStandIn = (digest: string): boolean =>
  IS_OF_STAND_IN.getOrInsertComputed(digest, () => {
    const user = userOf(digest);
    for (let bits = 0; bits < 2 ** 16; bits++)
      if (generateDigest(`${user}:stand-in-${bits.toString(16)}`) === digest) return true;
    return false;
  });
