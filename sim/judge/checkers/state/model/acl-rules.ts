/**
 * The rules of access control (ZooKeeperServer.checkACL, PrepRequestProcessor.fixupACL, and the providers `digest` and
 * `ip`). The checkers have their own copy, so that a mistake in the protocol shows. They share only the hash of a
 * password and its stand-in, the syntax of IP addresses and the ranges of IPv6 with it.
 */
import {
  generateDigest,
  isSameUser,
  isSuperUser,
} from '../../../../../protocol/auth/digest-authentication-provider.ts';
import { ipAuthenticationProvider } from '../../../../../protocol/auth/ip-authentication-provider.ts';
import type { AuthRequest } from '../../../../../protocol/client-packets.ts';
import type { Acl, Id } from '../../../../../protocol/database/txn.ts';

/** ZooDefs.Perms. */
export const Perms = { READ: 1, WRITE: 2, CREATE: 4, DELETE: 8, ADMIN: 16 } as const;

/** The identities of a client after an accepted auth request. `known` always includes the client's IP address. */
export function withIdentity(
  known: readonly Id[],
  { scheme, auth }: Pick<AuthRequest, 'scheme' | 'auth'>,
  superDigest: string | undefined,
): readonly Id[] {
  if (scheme !== 'digest' || auth === null) return known;
  const id = generateDigest(new TextDecoder().decode(auth));
  if (known.some((other) => other.scheme === scheme && other.id === id)) return known;
  return [...known, ...(isSuperUser(id, superDigest) ? [{ scheme: 'super', id: '' }] : []), { scheme, id }];
}

/** Whether the ACL gives one of these permissions to one of these identities. An empty ACL permits everything. */
export function permits(acl: readonly Acl[], perms: number, identities: readonly Id[]): boolean {
  for (const entry of acl) if ((entry.perms & perms) !== 0 && isFor(entry, identities)) return true;
  return acl.length === 0 || identities.some(({ scheme }) => scheme === 'super');
}

function isFor(entry: Acl, identities: readonly Id[]): boolean {
  if (entry.scheme === 'world') return entry.id === 'anyone';
  const matches = entry.scheme === 'ip' ? isInRange : isSameUser;
  return identities.some(({ scheme, id }) => scheme === entry.scheme && matches(id, entry.id));
}

const IPV4 = /^\d+(?:\.\d+){3}$/;

/** IPAuthenticationProvider.matches. */
function isInRange(address: string, range: string): boolean {
  const [network = '', bits = '32'] = range.split('/');
  if (!IPV4.test(address) || !IPV4.test(network)) return ipAuthenticationProvider.matches(address, range);
  const prefixOf = (text: string): number =>
    Math.floor(text.split('.').reduce((sum, byte) => 256 * sum + Number(byte), 0) / 2 ** (32 - Number(bits)));
  return prefixOf(address) === prefixOf(network);
}

/**
 * The ACL that a node gets if a request asks for `requested`: without duplicates, and with the client's users in place
 * of each entry of the scheme `auth`. Undefined if the request has to fail with INVALIDACL.
 */
export function storedAcl(requested: readonly Acl[], identities: readonly Id[]): readonly Acl[] | undefined {
  const stored: Acl[] = [];
  for (const [index, entry] of requested.entries()) {
    if (requested.findIndex((other) => isSameEntry(entry, other)) < index) continue;
    const entries = entry.scheme === 'auth' ? forUsers(entry, identities) : isValid(entry) ? [entry] : [];
    if (entries.length === 0) return undefined;
    stored.push(...entries);
  }
  return stored.length === 0 ? undefined : stored;
}

/** Whether this ACL, if valid, is stored unchanged for any client: it has no duplicates and no `auth` entry. */
export const isStoredAsItIs = (acl: readonly Acl[]): boolean =>
  acl.every(
    (entry, index) =>
      entry.scheme !== 'auth' && acl.findIndex((other) => isSameEntry(entry, other)) === index,
  );

export const isSameEntry = (a: Acl, b: Acl): boolean =>
  a.perms === b.perms && a.scheme === b.scheme && a.id === b.id;

const forUsers = ({ perms }: Acl, identities: readonly Id[]): readonly Acl[] =>
  identities.flatMap(({ scheme, id }) => (scheme === 'digest' ? [{ perms, scheme, id }] : []));

function isValid({ scheme, id }: Id): boolean {
  switch (scheme) {
    case 'world':
      return id === 'anyone';
    // The id must have two parts, `user:hash`. Java's split ignores empty parts at the end.
    case 'digest':
      return /^[^:]*:[^:]+:*$/.test(id);
    default:
      return scheme === 'ip' && ipAuthenticationProvider.isValid(id);
  }
}

/** The ACL that getACL shows to a client that may not change the ACL: `alice:x`. */
export const withoutHashes = (acl: readonly Acl[]): readonly Acl[] =>
  acl.map((entry) => (entry.scheme === 'digest' ? { ...entry, id: entry.id.replace(/:.*/g, ':x') } : entry));
