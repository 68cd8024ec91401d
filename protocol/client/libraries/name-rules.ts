/** The catalogue of how client libraries turn the names of a connect string into addresses. */
import type { Release } from '../../release/release.ts';

export interface NameRules {
  /**
   * When it looks the names up.
   * - `never again`: when the application creates the client. It keeps these addresses in all later sessions.
   * - `each handle`: when a handle is created. Only a new handle, with a new session, finds a new address.
   * - `each pass`: before each pass through its servers.
   * - `each attempt`: it looks one name up before each attempt to connect, and takes one of its addresses.
   * - `all the time`: whenever its thread wakes up, also while it is connected.
   */
  readonly looksUp: 'never again' | 'each handle' | 'each pass' | 'each attempt' | 'all the time';
  /** What must resolve when the application creates the client. Otherwise the application gets an error. */
  readonly needs: 'every name' | 'one name' | 'no name';
  /** Whether it runs in a JVM, whose InetAddress caches the results of lookups. */
  readonly isCached: boolean;
  /** Older releases of the library are not simulated. They fail after a lookup that finds less than `needs`. */
  readonly older?: { readonly needs: 'every name' | 'one name'; readonly does: string };
}

export const NAME_RULES = {
  /** StaticHostProvider.resolve. */
  java: { looksUp: 'each attempt', needs: 'no name', isCached: true },
  /** The constructor of StaticHostProvider skips a name that does not resolve. */
  javaBefore2184: { looksUp: 'each handle', needs: 'one name', isCached: true },
  /** That constructor throws UnknownHostException. */
  javaBefore1576: { looksUp: 'each handle', needs: 'every name', isCached: true },
  /** update_addrs, which zookeeper_init and zookeeper_interest call, and resolve_hosts of 3.8. See ZOOKEEPER-3723. */
  c: {
    looksUp: 'all the time',
    needs: 'one name',
    isCached: false,
    older: { needs: 'every name', does: 'the C client before 3.5.8 fails if one name does not resolve' },
  },
  /** ConnectionHandler._expand_client_hosts. In 2.8.0, _connect_loop returns STOP_CONNECTING for an empty list. */
  kazoo: {
    looksUp: 'each pass',
    needs: 'no name',
    isCached: false,
    older: { needs: 'one name', does: 'kazoo before 2.9.0 stops for good if no name resolves' },
  },
  /** DNSHostProvider.Init, which only Connect calls. */
  go: { looksUp: 'never again', needs: 'every name', isCached: false },
} as const satisfies Readonly<Record<string, NameRules>>;

export function javaNameRules(release: Release): NameRules {
  if (!release.clientsResolveNamesOnce) return NAME_RULES.java;
  return release.clientsNeedEveryName ? NAME_RULES.javaBefore1576 : NAME_RULES.javaBefore2184;
}

/** Whether the library can go on after a lookup with `all` results, of which `found` are addresses. */
export const isEnough = ({ needs }: Pick<NameRules, 'needs'>, found: number, all: number): boolean =>
  needs === 'every name' ? found === all : found > 0;

/** Whether a handle keeps the addresses that it has found first. */
export const keepsAddresses = ({ looksUp }: NameRules): boolean =>
  looksUp === 'never again' || looksUp === 'each handle';
