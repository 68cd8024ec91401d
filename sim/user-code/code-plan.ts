import { nearestWord } from '../kernel/nearest-word.ts';
import { isBuiltIn } from '../judge/checkers/promise-names.ts';
import type { ClientPlan } from '../model/plan/client-plan.ts';
import { CLIENT_NAME, isReserved, newClient } from '../model/plan/new-client.ts';
import type { RunPlan } from '../model/plan/plan.ts';
import { withoutSecretDigests } from '../model/plan/public-logins.ts';
import { type ClientFunction, hasOwnLibrary } from './client-function.ts';
import type { EndChecks } from './end-checks.ts';
import type { OwnChecks } from './reports.ts';

export interface UserCode {
  readonly clients: Readonly<Record<string, ClientFunction>>;
  readonly checks?: OwnChecks;
  readonly endChecks?: EndChecks;
  /** Called for each name of a client that may be misspelt. */
  readonly onWarning: (message: string) => void;
}

/**
 * Returns the plan with these clients marked as running code. A client that the plan already has keeps its settings,
 * and the other clients are added. Digests get stand-ins, because the code may log in with their passwords.
 * Throws TypeError if the name of a client or of a check cannot be used.
 */
export function withCode(
  plan: RunPlan,
  { clients: codes, checks = {}, endChecks = {}, onWarning }: UserCode,
): RunPlan {
  const names = Object.keys(codes);
  for (const name of names) {
    checkClientName(name, plan);
    const warning = checkSpelling(name, names, plan);
    if (warning !== undefined) onWarning(warning);
    if (typeof codes[name] !== 'function')
      throw new TypeError(
        `clients: \`${name}\` is not a function; expected { ${name}: async (zk) => { … } }`,
      );
  }
  for (const name of Object.keys(checks))
    if (isBuiltIn(name))
      throw new TypeError(`checks: Zabsim has a promise \`${name}\` itself; expected another name`);
  const atEnd = Object.keys(endChecks);
  for (const name of atEnd) {
    if (isBuiltIn(name) || Object.hasOwn(checks, name))
      throw new TypeError(
        `endChecks: there is another promise or check \`${name}\`; expected a name of its own`,
      );
    if (typeof endChecks[name] !== 'function')
      throw new TypeError(`endChecks: \`${name}\` is not a function; expected (reports, znodes) => { … }`);
  }
  const known = new Set(plan.clients.map(({ name }) => name));
  return withoutSecretDigests({
    ...plan,
    clients: [
      ...plan.clients,
      ...names.filter((name) => !known.has(name)).map((name) => newClient(name, plan)),
    ].map((client) => runningCode(client, codes[client.name])),
    ownChecks: Object.keys(checks),
    endChecks: atEnd.length === 0 ? undefined : atEnd.map((check) => ({ check })),
  });
}

function checkClientName(name: string, { ensemble }: RunPlan): void {
  const isServer = ensemble.servers.some(({ host }) => host === name);
  if (CLIENT_NAME.test(name) && !isReserved(name) && !isServer) return;
  throw new TypeError(
    `clients: a client can't be called ${JSON.stringify(name)}; expected letters, digits, \`_\` and \`-\`, and neither a role nor a server`,
  );
}

/** A name with fewer letters is similar to almost any other short name. */
const MIN_SUGGESTED_LENGTH = 3;

/**
 * Compares a new name with the clients of the scenario, because a misspelt name adds a client, and the faults of the
 * scenario then miss the code. Throws if the name has the letters of a known name in another order, or if the similar
 * client would have nothing to do. Otherwise names such as `reader` and `leader` may be intended, and get a warning.
 */
function checkSpelling(name: string, withCode: readonly string[], { clients }: RunPlan): string | undefined {
  const known = clients.map((client) => client.name);
  if (known.includes(name)) return undefined;
  const others = known.filter((other) => !withCode.includes(other) && stemOf(other) !== stemOf(name));
  const meant = nearestWord(name, others);
  if (meant === undefined || meant.length < MIN_SUGGESTED_LENGTH) return undefined;
  const message = `clients: the scenario has no client \`${name}\`; did you mean \`${meant}\`? If it is another client, list it in the scenario too`;
  const isIdle = clients.some((client) => client.name === meant && client.activities.length === 0);
  if (isIdle || lettersOf(name) === lettersOf(meant)) throw new TypeError(message);
  return message;
}

/** Removes the suffix that numbers similar clients: `worker2`, `worker-b` and `workerB` all give `worker`. */
const stemOf = (name: string): string => name.replace(/[-_]?\d+|[-_][a-z]$|[-_]?[A-Z]$/g, '');
const lettersOf = (name: string): string => name.toLowerCase().split('').sort().join('');

const runningCode = (client: ClientPlan, code: ClientFunction | undefined): ClientPlan =>
  code === undefined
    ? client
    : {
        ...client,
        activities: [],
        code: [],
        ...(client.java && { java: undefined }),
        external: hasOwnLibrary(code) || undefined,
        ...(client.library === undefined && !hasOwnLibrary(code) && NPM),
      };

/** `zk` connects and reconnects as npm's `zookeeper` does, unless the scenario names another library. */
const NPM: Partial<ClientPlan> = { library: { name: 'npm' }, canBeReadOnly: undefined };
