/** server/auth/DigestAuthenticationProvider: a user name and the SHA-1 of user name and password. */
import type { AuthenticationProvider } from './authentication-provider.ts';
import { sha1 } from '@noble/hashes/legacy.js';

/** `alice:secret` → `alice:` and the hash of the whole text in Base64. */
export function generateDigest(idPassword: string): string {
  const [user = ''] = idPassword.split(':', 1);
  return `${user}:${sha1(new TextEncoder().encode(idPassword)).toBase64()}`;
}

/**
 * The credentials that stand for a secret digest in plans, which people share: `super:stand-in-3fa1`. They keep 16 bits
 * of it, enough to tell two digests apart, and too few to find the password.
 */
export function standInFor(digest: string): string {
  const [user = ''] = digest.split(':', 1);
  const [high = 0, low = 0] = sha1(new TextEncoder().encode(digest));
  return `${user}:stand-in-${(256 * high + low).toString(16)}`;
}

/**
 * Differs: a digest also matches that of its stand-in, because a user's program sends the real password while the
 * scenario around it has the stand-in.
 */
export const isSameUser = (a: string, b: string): boolean =>
  a === b || (a.startsWith(b.slice(0, b.indexOf(':') + 1)) && (standsFor(a, b) || standsFor(b, a)));

const standsFor = (standIn: string, digest: string): boolean =>
  generateDigest(standInFor(digest)) === standIn;

export const isSuperUser = (id: string, superDigest = ''): boolean =>
  superDigest !== '' && isSameUser(id, superDigest);

/** Accepts every password, because nothing but ACLs knows the users. */
export const digestAuthenticationProvider: AuthenticationProvider = {
  isAuthenticated: true,
  authenticate: (auth) => (auth === null ? undefined : generateDigest(new TextDecoder().decode(auth))),
  // Java's split drops empty parts at the end.
  isValid: (aclId) => aclId.replace(/:+$/, '').split(':').length === 2,
  matches: isSameUser,
  userName: (id) => id.slice(0, id.indexOf(':')),
};
