import { JavaClientsError } from '../servers/errors.ts';
import { IS_WINDOWS } from '../jvm/environment.ts';
import type { JavaMain } from '../../../model/plan/client-plan.ts';
import { withOwnName } from '../../../model/plan/java-clients.ts';

interface Client extends JavaMain {
  readonly name: string;
  readonly connectString: string;
}

/**
 * The words with which SealedJvm starts a process of a client. `settings` become properties that begin with `zabsim.`,
 * and so do the folder, the variables and the files, which ProcessState.java takes from there.
 */
export function startWords(client: Client, settings: Readonly<Record<string, unknown>>): readonly string[] {
  const { name, connectString, main, args, properties = {}, env = {}, files = {} } = client;
  const filled = (text: string): string =>
    withOwnName(text, name)
      .replaceAll('{connectString}', () => connectString)
      .replaceAll(/\{(ZABSIM_SECRET_\w+)\}/g, (_, variable: string) => secretIn(variable, name))
      .replaceAll(/\p{Surrogate}/gu, '\uFFFD');
  const own = { ...settings, folder: folderOf(client) };
  const refusal = refusalOf(name, client);
  if (refusal !== undefined) throw new JavaClientsError(refusal);
  return [
    ...[
      ...definitions('', { ...(env.TZ !== undefined && { 'user.timezone': env.TZ }), ...properties }),
      ...definitions('zabsim.env.', env),
      ...Object.entries(files).flatMap(([path, text], at) =>
        definitions(`zabsim.file.${at}.`, { path, text }),
      ),
    ].map(filled),
    ...definitions('zabsim.', own),
    'zabsim.ClientProcess',
    main,
    ...args.map(filled),
  ];
}

/** A real password from Zabsim's environment. The prefix keeps a stranger's token from reading other variables. */
function secretIn(variable: string, client: string): string {
  const secret = process.env[variable];
  if (secret !== undefined) return secret;
  throw new JavaClientsError(
    `the Java client ${client} needs a secret: set the environment variable ${variable}`,
  );
}

const definitions = (prefix: string, values: Readonly<Record<string, unknown>>): readonly string[] =>
  Object.entries(values).map(([key, value]) => `-D${prefix}${key}=${String(value)}`);

/** jdk-windows.txt cannot keep a process from changing real files. */
export const NEEDS_PRIVATE_FOLDER = 'which needs a private folder; on Windows, run it in WSL';

/** Why this system cannot run the client, if it cannot. */
export const refusalOf = (name: string, client: JavaMain): string | undefined =>
  IS_WINDOWS && folderOf(client) !== 'SHARED'
    ? `the client ${name} has \`folder: own\`, properties, variables or files, ${NEEDS_PRIVATE_FOLDER}`
    : undefined;

/** A kind of Folder.java. Any setting may name a path, such as that of a log, so a client with settings is confined. */
function folderOf({ folder, properties, env, files }: JavaMain): string {
  if (folder === 'own') return 'OWN';
  return (properties ?? env ?? files) === undefined ? 'SHARED' : 'CONFINED';
}
