/** Decides which of the `otherLines` the real servers of a run get. */
import { inLockstep, isAllowed, pairsIn } from '../../protocol/other-lines.ts';
import { compareVersions } from '../../protocol/release/versions.ts';
import { hasEffect, rowOf } from '../../protocol/zoo-cfg-keys.ts';
import { valuesOf } from './plan-settings.ts';
import type { RunPlan } from './plan.ts';
import type { ServerBuild } from './real-recording.ts';

type Plan = Pick<RunPlan, 'ensemble' | 'timeline' | 'tape'>;
export type Lines = ReadonlyMap<string, string>;

export const isOn = (lines: Lines, key: string): boolean => lines.get(key)?.toLowerCase() === 'true';
export const hasTls = (lines: Lines): boolean => isOn(lines, 'sslQuorum') || isOn(lines, 'portUnification');
export const hasSasl = (lines: Lines): boolean => isOn(lines, 'quorum.auth.enableSasl');

/** What a report says of the `otherLines` of a run. */
export interface SettingsOfRun {
  /** The keys that some server gets. */
  readonly passedOn: readonly string[];
  readonly withheld: readonly { readonly key: string; readonly why: string }[];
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

  /** Without `builds`, the servers are not in lockstep. */
  constructor(plan: Plan, builds: readonly ServerBuild[] | undefined) {
    this.#plan = plan;
    this.#builds = builds;
    this.#files = [...valuesOf(plan, 'otherLines')].map(pairsIn);
    this.#credentials = [...valuesOf(plan, 'credentials')].map(pairsIn);
  }

  passedOn(lines: Lines): Lines {
    return new Map([...lines].filter(([key, value]) => this.#whyWithheld(key, value) === undefined));
  }

  get summary(): SettingsOfRun {
    const withheld = new Map<string, string>();
    for (const [key, value] of this.#files.flatMap((lines) => [...lines])) {
      const why = this.#whyWithheld(key, value);
      if (why !== undefined && !isDefault(key, value)) withheld.set(key, why);
    }
    return {
      passedOn: [...new Set(this.#files.flatMap((lines) => [...this.passedOn(lines).keys()]))],
      withheld: [...withheld].map(([key, why]) => ({ key, why })),
      assumed: [
        this.runs(hasTls) && !this.#states('names') && 'both host name and address in each certificate',
        this.runs(hasTls) && !this.#states('issuer', 'trusts') && 'one trusted authority',
        this.runs(hasTls) && !this.#states('expires') && 'no expiry',
        this.runs(hasSasl) && !this.#states('mechanism') && 'DIGEST-MD5',
        this.runs(hasSasl) && !this.#states('login') && 'one password',
      ].filter((words) => words !== false),
    };
  }

  /** Undefined if the servers use all that the plan states of their credentials. */
  get whyCredentialsAreIgnored(): string | undefined {
    if (this.#credentials.every(({ size }) => size === 0)) return undefined;
    if (this.#builds === undefined) return ONLY_IN_LOCKSTEP;
    if (this.#states(...TLS_FACTS) && !this.runs(hasTls)) return 'no server runs with sslQuorum=true';
    if (!this.#states('mechanism', 'login') || this.runs(hasSasl)) return undefined;
    return this.#whyNoSasl(this.#builds) ?? 'no server runs with quorum.auth.enableSasl=true';
  }

  /** Whether some server gets such lines at some time. */
  runs(has: (lines: Lines) => boolean): boolean {
    return this.#files.some((lines) => has(this.passedOn(lines)));
  }

  #states(...facts: readonly string[]): boolean {
    return this.#credentials.some((stated) => facts.some((fact) => stated.has(fact)));
  }

  #whyWithheld(key: string, value: string): string | undefined {
    const real = rowOf(key)?.real;
    if (typeof real !== 'object') return 'otherLines cannot set it';
    if (!isAllowed(key, value)) return 'Zabsim cannot run this value';
    const builds = this.#builds;
    if (builds === undefined) return ONLY_IN_LOCKSTEP;
    if (builds.some(({ release }) => inLockstep(key, value, release) === 'withheld'))
      return `Zabsim runs it from ZooKeeper ${real.since} on`;
    if (real.needsNetty && builds.some(({ hasNetty }) => !hasNetty))
      return 'these jars lack parts of Netty; name a release, as in --zookeeper 3.9';
    const { servers } = this.#plan.ensemble;
    if (key === 'observerMasterPort' && new Set(servers.map(({ host }) => host)).size < servers.length)
      return 'several servers on one host would open this port';
    return key.startsWith('quorum.auth.') ? this.#whyNoSasl(builds) : undefined;
  }

  /**
   * A zoo.cfg does not tell the mechanism. DIGEST-MD5 is assumed only where that guess cannot be what fails the run.
   */
  #whyNoSasl(builds: readonly ServerBuild[]): string | undefined {
    if (this.#credentials.some((stated) => stated.get('mechanism') === 'Kerberos'))
      return 'Kerberos is not run';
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

const ONLY_IN_LOCKSTEP = 'that needs real servers in lockstep: --real, with Java 25';

/**
 * QuorumPeerConfig.parseProperties refuses other lines. A scenario with them only gets a warning, and must still run.
 */
const isWholeSasl = (lines: Lines): boolean =>
  isOn(lines, 'quorum.auth.learnerRequireSasl')
    ? hasSasl(lines)
    : !isOn(lines, 'quorum.auth.serverRequireSasl');

export const lockstepSettingsOf = (plan: RunPlan): LockstepSettings =>
  new LockstepSettings(plan, plan.real?.lockstep?.builds);

/**
 * A scenario that counts refusals is about TLS or SASL. Without these it tells another story, and tests no expectation.
 */
export function whyNoHandshakes(plan: RunPlan): string | undefined {
  if (!plan.expectations.some((wish) => wish.kind === 'event' && wish.event === 'handshakeRefused'))
    return undefined;
  if (plan.real?.lockstep === undefined) return ONLY_IN_LOCKSTEP;
  return lockstepSettingsOf(plan).runs((lines) => hasTls(lines) || hasSasl(lines))
    ? undefined
    : 'no server runs with TLS or SASL';
}
