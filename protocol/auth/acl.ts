/**
 * What the identities of a connection (its authInfo) permit it to do: ZooKeeperServer.checkACL,
 * PrepRequestProcessor.fixupACL, and ProviderRegistry with the two providers that a server has by default. Left out:
 * SASL, X.509, and providers that applications add.
 */
import type { Acl, Data, Id } from '../database/txn.ts';
import type { AuthenticationProvider } from './authentication-provider.ts';
import { digestAuthenticationProvider, isSuperUser } from './digest-authentication-provider.ts';
import { ipAuthenticationProvider } from './ip-authentication-provider.ts';

export const Perms = { READ: 1, WRITE: 2, CREATE: 4, DELETE: 8, ADMIN: 16 } as const;

const PROVIDERS: ReadonlyMap<string, AuthenticationProvider> = new Map([
  ['digest', digestAuthenticationProvider],
  ['ip', ipAuthenticationProvider],
]);

/** The identity that no ACL applies to. */
const SUPER: Id = { scheme: 'super', id: '' };

/**
 * The identities that an auth packet adds to a connection. Undefined if the server refuses it: the scheme is unknown.
 * @param superDigest the digest of the super user: `super:` and a hash
 */
export function authenticate(
  scheme: string,
  auth: Data,
  { remoteHost, superDigest }: { readonly remoteHost: string; readonly superDigest: string | undefined },
): readonly Id[] | undefined {
  const id = PROVIDERS.get(scheme)?.authenticate(auth, remoteHost);
  if (id === undefined) return undefined;
  return scheme === 'digest' && isSuperUser(id, superDigest) ? [SUPER, { scheme, id }] : [{ scheme, id }];
}

/** ServerCnxn.addAuthInfo, for several identities. */
export const union = (authInfo: readonly Id[], added: readonly Id[]): readonly Id[] => [
  ...authInfo,
  ...added.filter(({ scheme, id }) => !authInfo.some((known) => known.scheme === scheme && known.id === id)),
];

/** AuthUtil.getClientInfos: an identity as whoAmI shows it. */
export const clientInfo = ({ scheme, id }: Id): Id => ({
  scheme,
  id: PROVIDERS.get(scheme)?.userName(id) ?? '',
});

/**
 * Whether the ACL gives one of these permissions to a connection. An empty list permits everything.
 * PERF: nearly every ACL is for anyone, so such an entry is looked for first.
 */
export const permits = (acl: readonly Acl[], perms: number, authInfo: readonly Id[]): boolean =>
  acl.length === 0 ||
  acl.some((entry) => (entry.perms & perms) !== 0 && isAnyone(entry)) ||
  authInfo.some(
    (id) =>
      id.scheme === SUPER.scheme || acl.some((entry) => (entry.perms & perms) !== 0 && matches(id, entry)),
  );

const isAnyone = ({ scheme, id }: Id): boolean => scheme === 'world' && id === 'anyone';

const matches = ({ scheme, id }: Id, entry: Acl): boolean =>
  scheme === entry.scheme && PROVIDERS.get(scheme)?.matches(id, entry.id) === true;

/**
 * The list as it is stored: without duplicates, and with the identities of the connection in place of `auth` entries.
 * Undefined if it is invalid (INVALIDACL).
 */
export function fixupAcl(acl: readonly Acl[], authInfo: readonly Id[]): readonly Acl[] | undefined {
  if (acl.length === 1 && acl.every(isAnyone)) return acl;
  const unique = acl.filter((entry, at) => acl.findIndex((other) => isSame(entry, other)) === at);
  const fixed = unique.map((entry) => expand(entry, authInfo));
  return fixed.length === 0 || fixed.some((entries) => entries.length === 0) ? undefined : fixed.flat();
}

/** The entries that one entry stands for; none if it is invalid. */
function expand(entry: Acl, authInfo: readonly Id[]): readonly Acl[] {
  if (isAnyone(entry)) return [entry];
  if (entry.scheme !== 'auth') return PROVIDERS.get(entry.scheme)?.isValid(entry.id) === true ? [entry] : [];
  return authInfo
    .filter(({ scheme }) => PROVIDERS.get(scheme)?.isAuthenticated === true)
    .map(({ scheme, id }) => ({ perms: entry.perms, scheme, id }));
}

const isSame = (a: Acl, b: Acl): boolean => a.perms === b.perms && a.scheme === b.scheme && a.id === b.id;

/**
 * The list as a client sees it that may read a node but not change its ACL: `alice:x` instead of the hash
 * (FinalRequestProcessor, getACL).
 */
export const withoutDigests = (acl: readonly Acl[]): readonly Acl[] =>
  acl.map((entry) => (entry.scheme === 'digest' ? { ...entry, id: entry.id.replace(/:.*/g, ':x') } : entry));
