/** Decides which of the `otherLines` the real servers of a run get. */
import { inLockstep, isAllowed, pairsIn } from '../../../../protocol/other-lines.ts';
import { compareVersions } from '../../../../protocol/release/versions.ts';
import { hasEffect, rowOf } from '../../../../protocol/zoo-cfg-keys.ts';
import type { JavaMain, Security } from '../../../model/plan/client-plan.ts';
import { valuesOf } from '../../../model/plan/plan-settings.ts';
import type { RunPlan } from '../../../model/plan/plan.ts';
import type { ServerBuild } from '../../../model/plan/real-recording.ts';
import { ONLY_IN_LOCKSTEP } from '../../../model/plan/server-traits.ts';

type Plan = Pick<RunPlan, 'ensemble' | 'timeline' | 'tape' | 'clients' | 'control'>;
export type Lines = ReadonlyMap<string, string>;

export const isOn = (lines: Lines, key: string): boolean => lines.get(key)?.toLowerCase() === 'true';
export const hasTls = (lines: Lines): boolean => isOn(lines, 'sslQuorum') || isOn(lines, 'portUnification');
export const hasSasl = (lines: Lines): boolean => isOn(lines, 'quorum.auth.enableSasl');
export const hasClientTls = (lines: Lines): boolean =>
  lines.has('secureClientPort') || isOn(lines, 'client.portUnification');

/** What a report says of the `otherLines` of a run. */
export interface SettingsOfRun {
  /** The keys that some server gets. */
  readonly passedOn: readonly string[];
  readonly withheld: readonly { readonly key: string; readonly why: string }[];
  /** The keys that are withheld because no Java client has `tls` or `sasl`. They cannot matter to the run. */
  readonly unused?: readonly string[];
  /** The properties of the stand-ins that the user has not stated. */
  readonly assumed: readonly string[];
}

const TLS_FACTS = ['names', 'issuer', 'trusts', 'expires'];

/** A line that one of the builds cannot run is withheld from all servers, because it would divide them. */
export class LockstepSettings {
  readonly #plan: Plan;
  readonly #builds: readonly ServerBuild[] | undefined;
  readonly #files: readonly Lines[];
  readonly #credentials: readonly Lines[];
  /** The Java clients that have `tls` or `sasl`. */
  readonly #secured: readonly JavaMain[];

  /** Without `builds`, the servers are not in lockstep. */
  constructor(plan: Plan, builds: readonly ServerBuild[] | undefined) {
    this.#plan = plan;
    this.#builds = builds;
    this.#files = [...valuesOf(plan, 'otherLines')].map(pairsIn);
    this.#credentials = [...valuesOf(plan, 'credentials')].map(pairsIn);
    this.#secured = plan.clients.flatMap(({ java }) => (java && (java.tls ?? java.sasl) ? [java] : []));
  }

  passedOn(lines: Lines): Lines {
    return new Map([...lines].filter(([key, value]) => this.#whyWithheld(key, value) === undefined));
  }

  get summary(): SettingsOfRun {
    const withheld = new Map<string, string>();
    const unused = new Set<string>();
    for (const [key, value] of this.#files.flatMap((lines) => [...lines])) {
      const why = this.#whyWithheld(key, value);
      if (why === undefined || isDefault(key, value)) continue;
      if (why === UNUSED) unused.add(key);
      else withheld.set(key, why);
    }
    const logins = this.#secured.filter((java) => this.securityOf(java).sasl !== undefined);
    const [usesTls, usesSasl] = [this.#usesTls, this.#usesSasl];
    return {
      passedOn: [...new Set(this.#files.flatMap((lines) => [...this.passedOn(lines).keys()]))],
      withheld: [...withheld].map(([key, why]) => ({ key, why })),
      ...(unused.size > 0 && { unused: [...unused] }),
      assumed: [
        usesTls && !this.#states('names') && 'both host name and address in each certificate',
        usesTls && !this.#anyoneStates('issuer', 'trusts') && 'one trusted authority',
        usesTls && !this.#anyoneStates('expires') && 'no expiry',
        this.runs(hasSasl) && !this.#states('mechanism') && 'DIGEST-MD5',
        logins.some(({ credentials = '' }) => !pairsIn(credentials).has('mechanism')) &&
          'DIGEST-MD5 for clients',
        logins.some(({ properties }) => properties?.[FIPS_MODE] === undefined) && 'clients without FIPS mode',
        usesSasl && !this.#anyoneStates('login') && 'one password',
      ].filter((words) => words !== false),
    };
  }

  /** Undefined if the servers use all that the plan states of their credentials. */
  get whyCredentialsAreIgnored(): string | undefined {
    if (this.#credentials.every(({ size }) => size === 0)) return undefined;
    if (this.#builds === undefined) return ONLY_IN_LOCKSTEP;
    if (this.#states(...TLS_FACTS) && !this.#usesTls) return 'no server runs with sslQuorum=true';
    if (!this.#states('mechanism', 'login') || this.#usesSasl) return undefined;
    return this.#whyNoSasl(this.#builds) ?? 'no server runs with quorum.auth.enableSasl=true';
  }

  /** A client connects without what the run cannot give it. */
  securityOf(java: JavaMain): Security {
    const { tls, sasl, credentials } = java;
    return {
      ...(tls && this.#whyNoClientTls === undefined && { tls }),
      ...(sasl !== undefined && this.#whyNoLogin(java) === undefined && { sasl }),
      ...(credentials !== undefined && { credentials }),
    };
  }

  /** The keys of Java clients that have no effect in this run. */
  get unmetSettings(): ReadonlyMap<'tls' | 'sasl', string> {
    const unmet = new Map<'tls' | 'sasl', string>();
    for (const java of this.#secured) {
      const [noTls, noLogin] = [this.#whyNoClientTls, this.#whyNoLogin(java)];
      if (java.tls && noTls !== undefined) unmet.set('tls', noTls);
      if (java.sasl !== undefined && noLogin !== undefined) unmet.set('sasl', noLogin);
    }
    return unmet;
  }

  /** The users whom the servers know. */
  get users(): readonly string[] {
    return [...new Set(this.#secured.flatMap((java) => this.securityOf(java).sasl ?? []))];
  }

  /** Whether some Java client uses TLS or SASL. */
  get securesClients(): boolean {
    return this.users.length > 0 || this.#whyNoClientTls === undefined;
  }

  /** The first secureClientPort that some server gets. */
  get securePort(): number | undefined {
    const [port] = this.#files.flatMap((lines) => this.passedOn(lines).get('secureClientPort') ?? []);
    return port === undefined ? undefined : Number(port);
  }

  /** Whether some server gets such lines at some time. */
  runs(has: (lines: Lines) => boolean): boolean {
    return this.#files.some((lines) => has(this.passedOn(lines)));
  }

  #states(...facts: readonly string[]): boolean {
    return this.#credentials.some((stated) => facts.some((fact) => stated.has(fact)));
  }

  #anyoneStates(...facts: readonly string[]): boolean {
    const ofClients = this.#secured.map(({ credentials = '' }) => pairsIn(credentials));
    return this.#states(...facts) || ofClients.some((stated) => facts.some((fact) => stated.has(fact)));
  }

  get #usesTls(): boolean {
    return this.runs(hasTls) || this.#whyNoClientTls === undefined;
  }

  get #usesSasl(): boolean {
    return this.runs(hasSasl) || this.users.length > 0;
  }

  /** A demand depends on this, so it must not ask for all lines. */
  get #whyNoClientTls(): string | undefined {
    if (this.#builds === undefined) return ONLY_IN_LOCKSTEP;
    const reasons = this.#files
      .flatMap((lines) => [...lines])
      .filter((line) => hasClientTls(new Map([line])))
      .map(([key, value]) => this.#whyWithheld(key, value));
    if (reasons.includes(undefined)) return undefined;
    return reasons[0] ?? 'no server has a secureClientPort or client.portUnification=true';
  }

  #whyNoLogin({ credentials = '' }: JavaMain): string | undefined {
    if (this.#builds === undefined) return ONLY_IN_LOCKSTEP;
    // A server such as 3.4.14 does not tell why it closes a connection, so no report could name a wrong password.
    if (this.#builds.some(({ release }) => compareVersions(release, '3.6.0') < 0))
      return 'Zabsim runs it from ZooKeeper 3.6.0 on';
    return pairsIn(credentials).get('mechanism') === 'Kerberos' ? NO_KERBEROS : undefined;
  }

  #whyWithheld(key: string, value: string): string | undefined {
    const real = rowOf(key)?.real;
    if (typeof real !== 'object') return 'otherLines cannot set it';
    const forClients = isProvider('X509', key, value) ? 'tls' : real.forClients;
    if (forClients && !this.#secured.some(({ tls }) => tls ?? forClients === 'demand')) return UNUSED;
    if (!isAllowed(key, value)) return 'Zabsim cannot run this value';
    const builds = this.#builds;
    if (builds === undefined) return ONLY_IN_LOCKSTEP;
    if (builds.some(({ release }) => inLockstep(key, value, release) === 'withheld'))
      return `Zabsim runs it from ZooKeeper ${real.since} on`;
    if (real.needsNetty && builds.some(({ hasNetty }) => !hasNetty))
      return 'these jars lack parts of Netty; name a release, as in --zookeeper 3.9';
    const { servers } = this.#plan.ensemble;
    if (OWN_PORTS.includes(key) && new Set(servers.map(({ host }) => host)).size < servers.length)
      return 'several servers on one host would open this port';
    if (isProvider('X509', key, value)) return this.#whyNoClientTls;
    if (forClients === 'tls') return this.#whyNoSecurePort(builds);
    if (forClients === 'demand') return this.#whyNoDemand();
    return key.startsWith('quorum.auth.') ? this.#whyNoSasl(builds) : undefined;
  }

  /**
   * Why the servers can't offer TLS to clients: NIOServerCnxnFactory.configure refuses it. Since 3.10.0, a secure port
   * gets Netty unless the file names a factory (ServerCnxnFactory.createFactory), but a unified port doesn't.
   */
  #whyNoSecurePort(builds: readonly ServerBuild[]): string | undefined {
    if (this.#plan.control !== undefined) return 'a control run cannot change encrypted requests';
    const choosesNetty = builds.every(({ release }) => compareVersions(release, '3.10.0') >= 0);
    const hasNetty = (lines: Lines): boolean =>
      lines.get('serverCnxnFactory')?.includes('.Netty') ??
      (choosesNetty && !isOn(lines, 'client.portUnification'));
    return this.#files.filter(hasClientTls).every(hasNetty)
      ? undefined
      : 'TLS for clients needs serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory';
  }

  /** A client must not be refused because the run lacks what it has asked for. */
  #whyNoDemand(): string | undefined {
    if (this.unmetSettings.size > 0) return 'a client runs without its `tls` or `sasl`';
    const runsTls = this.#whyNoClientTls === undefined;
    return this.#files.every((lines) => knowsDemandedSchemes(lines, runsTls))
      ? undefined
      : 'the servers have no provider for a scheme that it demands';
  }

  /**
   * A zoo.cfg does not tell the mechanism. DIGEST-MD5 is assumed only where that guess cannot be what fails the run.
   */
  #whyNoSasl(builds: readonly ServerBuild[]): string | undefined {
    if (this.#credentials.some((stated) => stated.get('mechanism') === 'Kerberos')) return NO_KERBEROS;
    if (!this.#files.every(isWholeSasl)) return 'no server would start with these lines';
    if (this.#states('mechanism', 'login')) return undefined;
    // SecurityUtils.createSaslClient refuses DIGEST-MD5 in FIPS mode, which is then the default.
    const refusesByDefault = builds.some(({ release }) => compareVersions(release, '3.9.4') >= 0);
    const refuses = (lines: Lines): boolean =>
      lines.has('fips-mode') ? isOn(lines, 'fips-mode') : refusesByDefault;
    return this.#files.filter(hasSasl).some(refuses)
      ? 'FIPS mode allows only Kerberos, which is not run; if you use passwords, state `credentials: mechanism=DIGEST-MD5`'
      : undefined;
  }
}

/** A server does the same without such a line. */
function isDefault(key: string, value: string): boolean {
  const use = rowOf(key)?.use;
  return typeof use === 'object' && 'instead' in use && isAllowed(key, value) && !hasEffect(value, use);
}

export const FIPS_MODE = 'zookeeper.fips-mode';
const OWN_PORTS = ['observerMasterPort', 'secureClientPort'];
const UNUSED = 'no Java client asks for it';
const NO_KERBEROS = 'Kerberos is not run';

/**
 * QuorumPeerConfig.parseProperties refuses other lines. A scenario with them only gets a warning, and must still run.
 */
const isWholeSasl = (lines: Lines): boolean =>
  isOn(lines, 'quorum.auth.learnerRequireSasl')
    ? hasSasl(lines)
    : !isOn(lines, 'quorum.auth.serverRequireSasl');

const isProvider = (kind: 'SASL' | 'X509', key: string, value: string): boolean =>
  key.startsWith('authProvider.') &&
  value === `org.apache.zookeeper.server.auth.${kind}AuthenticationProvider`;

/** Otherwise AuthenticationHelper.validateConfiguredProperties ends the server. A secure port brings x509. */
function knowsDemandedSchemes(lines: Lines, runsTls: boolean): boolean {
  const has = (kind: 'SASL' | 'X509'): boolean =>
    [...lines].some(([key, value]) => isProvider(kind, key, value));
  if (isOn(lines, 'sessionRequireClientSASLAuth')) return has('SASL');
  if (!isOn(lines, 'enforce.auth.enabled')) return true;
  const known = [
    'ip',
    'digest',
    has('SASL') && 'sasl',
    runsTls && (has('X509') || lines.has('secureClientPort')) && 'x509',
  ];
  return (lines.get('enforce.auth.schemes') ?? '').split(',').every((scheme) => known.includes(scheme));
}

export const lockstepSettingsOf = (plan: RunPlan): LockstepSettings =>
  new LockstepSettings(plan, plan.real?.lockstep?.builds);
