/**
 * Replaces the passwords in a plan with stand-ins: `alice:hunter2` becomes `alice:stand-in-3fa1`. Pages, tokens,
 * journals and failure files are all written from plans, so none of them gets the password. A stand-in is never
 * replaced again, so a saved plan loads unchanged and keeps its fingerprint.
 */
import { pick } from 'es-toolkit/object';
import {
  generateDigest,
  isSameUser,
  standInFor,
} from '../../protocol/auth/digest-authentication-provider.ts';
import type { Activity, ClientPlan } from '../../sim/model/plan/client-plan.ts';
import { hasJava, withOwnName } from '../../sim/model/plan/java-clients.ts';
import { valuesOf } from '../../sim/model/plan/plan-settings.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import {
  derivedLogin,
  EXAMPLES,
  HASH,
  passwordOf,
  STAND_IN,
  UNREAD,
  userOf,
  withoutSecretDigests,
  withTexts,
} from '../../sim/model/plan/public-logins.ts';
import { type Replace, withJavaTexts, withPasswordsIn } from './java-passwords.ts';
import { withoutSecrets } from './zoo-cfg/secrets.ts';

const DIGEST = new RegExp(`(?<![\\w.@-])[\\w.@-]+:${HASH.source}`, 'g');

/** With `{n}` in the credentials, this many repetitions still match the digests that a scenario spells out. */
const MATCHED_REPETITIONS = 100;

/** The parts of a plan before its passwords were replaced. They're kept outside the plan so that nothing saves them. */
const AS_WRITTEN = new WeakMap<RunPlan['clients'], Partial<RunPlan>>();

/** Replaces the passwords of each `auth` and of Java clients, and their digests in ACLs and in `superDigest`. */
export function withStandIns(written: RunPlan): RunPlan {
  const plan = withSuperUser(written);
  const standIns = new StandIns();
  const withJava = hasJava(plan) ? withJavaStandIns(plan.clients, written, standIns) : plan.clients;
  const clients = withJava.map((client) => standIns.inClient(client));
  const replaced = standIns.isEmpty
    ? plan
    : withTexts({ ...plan, clients }, (text) => standIns.inValue(text));
  const shown = hasJava(plan) ? withoutSecretDigests(replaced) : replaced;
  if (shown === plan) return plan;
  const hidden = { ...shown, clients: [...shown.clients] };
  AS_WRITTEN.set(hidden.clients, pick(plan, ['clients', 'ensemble', 'znodes', 'expectations']));
  return { ...hidden, description: standIns.inProse(hidden.description) };
}

/**
 * The plan with its real passwords, if `withStandIns` has replaced any. Up to 0.8.0, fingerprints depended on them, so
 * only this plan has the fingerprint of such a failure. Never write it anywhere.
 */
export function withPasswords(plan: RunPlan): RunPlan | undefined {
  const written = AS_WRITTEN.get(plan.clients);
  return written && { ...plan, ...written };
}

/** The stand-in for the credentials of one `auth`, for a text that's shown outside of any plan. */
export function publicCredentials(credentials: string): string {
  if (credentials === '' || STAND_IN.test(credentials) || EXAMPLES.has(credentials)) return credentials;
  return plainStandIn(credentials);
}

/** Whether a password, without its user, needs no stand-in. */
const isPublic = (password: string): boolean =>
  STAND_IN.test(password) || [...EXAMPLES].some((example) => example.endsWith(`:${password}`));

/** Like `publicCredentials`, for a password that a Java client gets. */
export const publicPassword: Replace = (password, user) =>
  isPublic(password) ? password : passwordOf(plainStandIn(user ? `${user}:${password}` : password));

/** Keeps the user name. Without a colon, the whole text may be a password. */
const plainStandIn = (credentials: string): string => derivedLogin(generateDigest(credentials));

/** Whether the text of a scenario may contain a secret, even in a comment or in a variant that the plan doesn't use. */
export const mayHaveSecrets = (text: string, plan: RunPlan): boolean =>
  AS_WRITTEN.has(plan.clients) || /\bauth\b(?!::)/.test(text) || withoutSecrets(text) !== text;

/**
 * The `superDigest` of a zoo.cfg has been replaced by a stand-in. If the scenario has that user's password, as in
 * `auth`, or the digest, as in an ACL, they are replaced to match.
 */
function withSuperUser(plan: RunPlan): RunPlan {
  const digests = [...valuesOf(plan, 'superDigest')].filter((digest) => digest !== '');
  if (digests.length === 0) return plan;
  const isReplaced = (digest: string): boolean => digests.includes(generateDigest(standInFor(digest)));
  return withTexts(plan, (text) => {
    if (!text.includes(':') || digests.includes(text) || digests.includes(generateDigest(text))) return text;
    if (isReplaced(generateDigest(text))) return standInFor(generateDigest(text));
    return isReplaced(text) ? generateDigest(standInFor(text)) : text;
  });
}

/** A password that can't be mistaken for a word such as `admin`, so it's replaced wherever a Java client gets it. */
const DISTINCT = /^(?=.*[a-z])(?=.*[\dA-Z]).{7,}$/s;

/**
 * Gives Java clients stand-ins too. A program may join a user and a password itself, so a password gets one stand-in
 * for all users. It's made for the user whose login or digest is in the plan, so that it still matches a `superDigest`
 * from a zoo.cfg, or the real password if other code has that compiled in.
 */
function withJavaStandIns(clients: RunPlan['clients'], written: RunPlan, standIns: StandIns): ClientPlan[] {
  const logins = written.clients.flatMap(({ name, activities }) =>
    activities.flatMap(({ operation }) =>
      operation.op === 'auth' ? [operation.credentials.replaceAll('{client}', () => name)] : [],
    ),
  );
  const digests: string[] = [];
  withTexts(written, (text) => (digests.push(...(text.match(DIGEST) ?? [])), text));
  const users = new Set([...digests, ...logins].filter((one) => one.includes(':')).map(userOf));
  const isInPlan = (login: string): boolean =>
    logins.includes(login) || digests.some((digest) => isSameUser(digest, generateDigest(login)));
  const passwords = new Set(logins.map(passwordOf).filter((one) => one !== '' && !isPublic(one)));

  const inClients = (change: (name: string, text: string, replace: Replace) => string): ClientPlan[] =>
    clients.map((client) => {
      const replace: Replace = (template, stated) => {
        // A replayed variant already has a stand-in instead of its password, so map that back to the password.
        const given = withOwnName(template, client.name);
        const password = [...passwords].find((one) => publicPassword(one) === given) ?? given;
        if (isPublic(password)) return template;
        const own = stated ? [withOwnName(stated, client.name)] : [];
        const all = [...own, ...users];
        passwords.add(password);
        return standIns.share(password, all.find((user) => isInPlan(`${user}:${password}`)) ?? own[0], all);
      };
      const { java } = client;
      return java
        ? { ...client, java: withJavaTexts(java, (name, text) => change(name, text, replace)) }
        : client;
    });

  // The first pass collects the passwords, so that the second also finds them where no name tells.
  inClients(withPasswordsIn);
  return inClients((name, text, replace) => {
    const login = /^([^:]+):(.+)$/s.exec(text);
    if (login?.[2] !== undefined && isInPlan(text)) return `${login[1]}:${replace(login[2], login[1])}`;
    if (name === '' && passwords.has(text) && !users.has(text)) return replace(text);
    return [...passwords]
      .filter((password) => DISTINCT.test(password))
      .sort((a, b) => b.length - a.length)
      .reduce((all, one) => all.replaceAll(one, () => replace(one)), withPasswordsIn(name, text, replace));
  });
}

const hashOf = (credentials: string): string => generateDigest(credentials).replace(/^.*:/s, '');
const numbered = (template: string, n: number): string => template.replaceAll('{n}', String(n));

/** The stand-ins of one plan. */
class StandIns {
  readonly #byCredentials = new Map<string, string>();
  readonly #byHash = new Map<string, string>();
  readonly #taken = new Set<string>();
  isEmpty = true;

  inClient(client: ClientPlan): ClientPlan {
    return { ...client, activities: client.activities.map((one) => this.#inActivity(one, client.name)) };
  }

  /** Returns the stand-in for a password without a user name. It's derived from `owner`, and shared by `users`. */
  share(password: string, owner: string | undefined, users: readonly string[]): string {
    let standIn = this.#byCredentials.get(password);
    if (standIn === undefined) {
      standIn = publicPassword(password, owner);
      while ([...this.#byCredentials.values()].includes(standIn)) standIn += '+';
      this.#byCredentials.set(password, standIn);
    }
    for (const user of users) this.#taken.add(this.#add(`${user}:${password}`, `${user}:${standIn}`));
    this.isEmpty = false;
    return standIn;
  }

  /** Replaces a value that equals some `user:password`, and the hashes within any value. */
  inValue(text: string): string {
    const whole = text.includes(':') ? this.#byCredentials.get(text) : undefined;
    return whole ?? text.replace(HASH, (hash) => this.#byHash.get(hash) ?? hash);
  }

  inProse(text: string): string {
    return [...this.#byCredentials]
      .filter(([credentials]) => credentials.includes(':'))
      .reduce((prose, [credentials, standIn]) => prose.replaceAll(credentials, () => standIn), text);
  }

  #inActivity(activity: Activity, client: string): Activity {
    const { operation, repeat, everySession } = activity;
    if (operation.op !== 'auth' || STAND_IN.test(operation.credentials)) return activity;
    const template = operation.credentials.replaceAll('{client}', () => client);
    const given = repeat.kind === 'once' && !everySession ? numbered(template, 1) : template;
    if (given === '' || EXAMPLES.has(given)) return activity;
    this.isEmpty = false;
    const credentials = operation.scheme === 'digest' ? this.#standInOf(given) : UNREAD;
    return { ...activity, operation: { ...operation, credentials } };
  }

  #standInOf(credentials: string): string {
    const hasUser = credentials.includes(':');
    const known = this.#byCredentials.get(credentials);
    if (known !== undefined) return known;
    let standIn = plainStandIn(credentials);
    // Two passwords of one user share their 16 bits once in 65,536 times, and a wrong password must stay wrong.
    while (this.#taken.has(standIn)) standIn += '+';
    this.#taken.add(standIn);
    if (!credentials.includes('{n}')) return this.#add(credentials, standIn);
    const template = /^[^:]*:.*\{n\}/s.test(credentials) || !hasUser ? `${standIn}-{n}` : standIn;
    for (let n = 1; n <= MATCHED_REPETITIONS; n++) this.#add(numbered(credentials, n), numbered(template, n));
    return this.#add(credentials, template);
  }

  #add(credentials: string, standIn: string): string {
    this.#byCredentials.set(credentials, standIn);
    this.#byHash.set(hashOf(credentials), hashOf(standIn));
    return standIn;
  }
}
