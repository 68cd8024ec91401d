import type { ServerSpec } from '../../protocol/config.ts';
import { type Sid, sid as toSid } from '../../protocol/ids.ts';
import { type NameOf, scenarioNames } from '../../sim/model/plan/text/names.ts';
import { isReserved } from '../../sim/model/plan/new-client.ts';
import { type Target, type Role, ROLE_WORDS } from '../../sim/model/catalogues/targets.ts';
import { nearestWord } from '../../sim/kernel/nearest-word.ts';
import { MAX_MISTAKES } from '../io/problem.ts';
import type { SourceLocation } from './source-location.ts';

/** Maps a word such as `leader` to its role. A role is resolved to processes when the fault is injected. */
const ROLES: ReadonlyMap<string, Target> = new Map(
  (Object.keys(ROLE_WORDS) as Role[]).map((kind) => [ROLE_WORDS[kind], { kind }]),
);
const CLIENT_TARGETS: ReadonlySet<Target['kind']> = new Set<Target['kind']>([
  'client',
  'anyClient',
  'clients',
  'anyHolder',
]);
/** These may be servers or clients. */
const OPEN_TARGETS: ReadonlySet<Target['kind']> = new Set<Target['kind']>([
  'lastStruck',
  'thatProcess',
  'rest',
  'site',
  'siteOfLeader',
]);

/** The words that name a server by its role, such as `leader`. */
export const ROLE_NAMES: readonly string[] = [...ROLES.keys()];

export const isOfClients = ({ kind }: Target): boolean => CLIENT_TARGETS.has(kind);
const isOfServers = ({ kind }: Target): boolean => !CLIENT_TARGETS.has(kind) && !OPEN_TARGETS.has(kind);

/**
 * Returns the names of a host, shortest first: `zk1`, `zk1.prod` and `zk1.prod.example.com`. A prefix is left out if
 * another host shares it, or if it is a number or a role. So an IP address has only one name.
 */
export function namesOfHost(host: string, hosts: readonly string[]): readonly string[] {
  const labels = host.split('.');
  const isName = (beginning: string): boolean =>
    !/^[0-9.]+$/.test(beginning) &&
    !isReserved(beginning) &&
    hosts.every((other) => other === host || !`${other}.`.startsWith(`${beginning}.`));
  const beginnings = labels.slice(1).map((_, index) => labels.slice(0, index + 1).join('.'));
  return [...beginnings.filter(isName), host];
}

/** Returns the servers with the shortest names of their hosts, so that reports do not repeat a shared domain. */
export function withShortHosts(servers: readonly ServerSpec[]): readonly ServerSpec[] {
  const hosts = servers.map(({ host }) => host);
  return servers.map((server) => ({ ...server, host: namesOfHost(server.host, hosts)[0] ?? server.host }));
}

/** `zk1`, `zk2` and so on. */
export const numbered = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, index) => `${prefix}${index + 1}`);

/** The kinds of target that a key of the file accepts. */
export interface Scope {
  readonly servers: boolean;
  readonly clients: boolean;
  readonly rest: boolean;
}
export const SERVERS: Scope = { servers: true, clients: false, rest: false };
export const CLIENTS: Scope = { servers: false, clients: true, rest: false };
export const ANY_PROCESS: Scope = { servers: true, clients: true, rest: false };
/** A group of a partition, or one side of a fault such as `link`. */
export const GROUP: Scope = { servers: true, clients: true, rest: true };

/** The clients that each name of the file stands for: one of this name, or `name-1` to `name-n`. */
export type ClientGroups = ReadonlyMap<string, readonly string[]>;

type Word = string | number;

/**
 * The names of servers and clients in a scenario. A server is called by its host name, with or without the domain, by
 * `host:quorumPort` if several share a host, or by its number; a client by its name.
 */
export class Names {
  readonly servers: readonly ServerSpec[];
  readonly clients: readonly string[];
  readonly javaClients: ReadonlySet<string>;
  readonly sites: readonly string[];
  readonly nameOf: NameOf;
  readonly #clientGroups: ClientGroups;
  readonly #clientSet: ReadonlySet<string>;
  readonly #sidByName = new Map<string, Sid>();

  constructor(
    servers: readonly ServerSpec[],
    clientGroups: ClientGroups,
    sites: readonly string[] = [],
    javaGroups: readonly string[] = [],
  ) {
    const hosts = servers.map(({ host }) => host);
    this.servers = withShortHosts(servers);
    this.clients = [...clientGroups.values()].flat();
    this.javaClients = new Set(javaGroups.flatMap((group) => clientGroups.get(group) ?? []));
    this.sites = sites;
    this.#clientGroups = clientGroups;
    this.#clientSet = new Set(this.clients);
    this.nameOf = scenarioNames(this.servers, this.clients);
    for (const { host, sid, quorumPort } of servers) {
      const isAlone = hosts.filter((other) => other === host).length === 1;
      for (const name of namesOfHost(host, hosts)) {
        this.#sidByName.set(`${name}:${quorumPort}`, sid);
        if (isAlone) this.#sidByName.set(name, sid);
      }
      this.#sidByName.set(String(sid), sid);
    }
  }

  serverNames(): readonly string[] {
    return this.servers.map((server) => this.nameOf(server.sid));
  }

  sidOf(word: Word): Sid | undefined {
    return this.#sidByName.get(String(word));
  }

  readServer(word: Word, location: SourceLocation): Sid | undefined {
    const sid = this.sidOf(word);
    if (sid !== undefined) return sid;
    if (this.#clientSet.has(String(word)))
      location.problem(`\`${word}\` is a client, not a server`, listOf(this.serverNames()));
    else this.#reportUnknown('server', word, () => this.serverNames(), location);
    return undefined;
  }

  /** Leaves out the words that name no server. */
  readServers(words: readonly Word[], location: SourceLocation): Sid[] {
    return words.flatMap((word, index) => this.readServer(word, location.at(index)) ?? []);
  }

  readClient(word: string, location: SourceLocation): string | undefined {
    if (this.#clientSet.has(word)) return word;
    this.#reportUnknown('client', word, () => this.clients, location);
    return undefined;
  }

  /** One client, or all that a name with a `count` stands for. */
  readClients(word: string, location: SourceLocation): readonly string[] {
    const group = this.#clientGroups.get(word);
    if (group !== undefined) return group;
    return this.readClient(word, location) === undefined ? [] : [word];
  }

  /** The clients that a name with a `count` stands for, unless a single client has this name too. */
  groupOf(word: Word): readonly string[] | undefined {
    return this.#clientSet.has(String(word)) ? undefined : this.#clientGroups.get(String(word));
  }

  isClient(word: string): boolean {
    return this.#clientSet.has(word) || this.#clientGroups.has(word);
  }

  readTarget(word: Word, scope: Scope, location: SourceLocation): Target | undefined {
    const target = this.#targetOf(word);
    const known = (): readonly string[] => this.#wordsIn(scope);
    if (target === undefined) {
      this.#reportUnknown(nounOf(scope), word, known, location);
    } else if (isOfClients(target) && !scope.clients) {
      location.problem(`\`${word}\` is a client`, listOf(known()));
    } else if (isOfServers(target) && !scope.servers) {
      location.problem(`\`${word}\` is a server`, listOf(known()));
    } else if (target.kind === 'rest' && !scope.rest) {
      location.problem(
        '`rest` has a meaning only in a fault with sides, such as `partition` or `link`',
        listOf(known()),
      );
    } else if (target.kind === 'siteOfLeader' && this.sites.length === 0) {
      location.problem('the scenario has no `sites`', '`leader`, or `sites` with the servers of each');
    } else {
      return target;
    }
    return undefined;
  }

  #targetOf(word: Word): Target | undefined {
    const name = String(word);
    const sid = this.sidOf(word);
    if (ROLES.has(name)) return ROLES.get(name);
    if (sid !== undefined) return { kind: 'server', sid };
    if (this.sites.includes(name)) return { kind: 'site', name };
    // `follower` means `any follower`. That word is not reserved, so a client with such a name takes precedence.
    return this.#clientSet.has(name) ? { kind: 'client', name } : ROLES.get(`any ${name}`);
  }

  #wordsIn(scope: Scope): readonly string[] {
    const roles = [...ROLES].filter(
      ([word, role]) =>
        (word !== 'rest' || scope.rest) &&
        (role.kind !== 'siteOfLeader' || this.sites.length > 0) &&
        (!isOfClients(role) || scope.clients) &&
        (!isOfServers(role) || scope.servers),
    );
    return [
      ...(scope.servers ? this.serverNames() : []),
      ...(scope.clients ? this.clients : []),
      ...this.sites,
      ...roles.map(([word]) => word),
    ];
  }

  #reportUnknown(
    noun: string,
    word: Word,
    candidates: () => readonly string[],
    location: SourceLocation,
  ): void {
    const group = this.#clientGroups.get(String(word));
    if (group !== undefined) {
      const first = group[0] ?? '';
      const last = group.at(-1) ?? first;
      location.problem(
        `\`${word}\` stands for ${group.length} clients`,
        `one of \`${first}\` to \`${last}\``,
        first,
      );
      return;
    }
    const message = `there is no ${noun} \`${word}\``;
    // After many problems, skip the search for a similar name: it would go through all clients for each mistake.
    if (location.problems.length >= MAX_MISTAKES) return location.problem(message, `a ${noun}`);
    const known = candidates();
    const expected = known.length === 0 ? `a ${noun}, and there is none` : listOf(known);
    location.problem(message, expected, nearestWord(String(word), known));
  }
}

const nounOf = ({ servers, clients }: Scope): string =>
  servers ? (clients ? 'server, client or role' : 'server or role') : 'client or role';

export function listOf(words: readonly string[]): string {
  if (words.length === 1) return `\`${words.join('')}\``;
  // `client-1` is enough to show how a thousand clients are called.
  const shown = words.length > MAX_LISTED ? words.filter((word) => !/-([2-9]|\d\d+)$/.test(word)) : words;
  return `one of ${shown.map((word) => `\`${word}\``).join(', ')}`;
}
const MAX_LISTED = 100;

/** The rest of a problem with an unknown word: what is expected, and the word that may be meant. */
export const insteadOf = (word: string, known: readonly string[]): [string, string | undefined] => [
  listOf(known),
  nearestWord(word, known),
];

/** A placeholder for the sid of an unknown server, so that compilation can go on after reporting the problem. */
export const NO_SERVER = toSid(-1);
