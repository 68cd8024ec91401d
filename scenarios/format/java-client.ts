/** The keys of a client that is a Java program. */
import { z } from 'zod';
import { pairsIn } from '../../protocol/other-lines.ts';
import type { TextValue } from '../../protocol/setting-definition.ts';
import { definitionOf } from '../../protocol/settings.ts';
import type { ClientPlan, JavaMain, Texts, Security } from '../../sim/model/plan/client-plan.ts';
import { withJavaTexts, withPasswordsIn } from './java-passwords.ts';
import { block, type Lines, pairs } from './lines.ts';
import type { SourceLocation } from './source-location.ts';
import { publicPassword } from './stand-ins.ts';

const JAVA_CLASS = { error: 'the name of a class, such as com.acme.Worker' };
const text = z.union([z.string(), z.int(), z.boolean()], {
  error: "a text in quotes, such as '{connectString}'",
});
const texts = (example: string) =>
  z.record(z.string(), text, { error: `names with texts, such as { ${example} }` }).optional();

const USER = { error: 'the name of a user, such as alice' };
const CREDENTIALS = definitionOf('credentials').value as TextValue;

export const JAVA_KEYS = {
  java: z
    .string(JAVA_CLASS)
    .regex(/^(?!.*\.(java|class|jar)$)[^\s./\\;[]+(\.[^\s./\\;[]+)*$/, JAVA_CLASS)
    .optional()
    .describe('Makes it a Java client, which runs the `main` of this class from `--class-path`.'),
  args: z
    .array(text, { error: 'a list of arguments' })
    .optional()
    .describe('The arguments of `main`. Zabsim replaces `{connectString}`, `{name}` and `{n}` in them.'),
  properties: texts("zk: '{connectString}'").describe(
    'Its system properties, with the placeholders of `args`.',
  ),
  env: texts("POD: '{name}'").describe(
    'Its environment variables, such as `{ MODE: fast }`, with the placeholders of `args`.',
  ),
  files: texts("app.properties: 'id={n}'").describe(
    'Files to write into its working folder before its first start, as `path: content`, with the placeholders of `args`.',
  ),
  folder: z
    .enum(['shared', 'own'])
    .optional()
    .describe('`own`: it has a working folder that no other client sees. Default: `shared`.'),
  tls: z
    .boolean({ error: 'true or false' })
    .optional()
    .describe('`true`: it connects to real servers with TLS.'),
  sasl: z
    .string(USER)
    .regex(/^[A-Za-z][\w-]{0,63}$/, USER)
    .optional()
    .describe('It logs in to real servers as this user, with DIGEST-MD5.'),
  credentials: z
    .string({ error: CREDENTIALS.expected })
    .regex(CREDENTIALS.pattern, { error: CREDENTIALS.expected })
    .optional()
    .describe('Describes the test certificate and password that Zabsim generates for `tls` and `sasl`.'),
};

type Written = z.output<z.ZodObject<typeof JAVA_KEYS>>;

/** The only keys allowed beside `java`. There, `session` only says how long random faults have to last. */
const KEYS_WITH_JAVA = [
  ...Object.keys(JAVA_KEYS),
  'count',
  'servers',
  'chroot',
  'address',
  'start',
  'session',
  'restartAfterExit',
];
const KEYS_OF_TEXTS = ['properties', 'env', 'files'] as const;

type Refusal = readonly [names: RegExp, message: string, expected: string];
const NO_NAME: Refusal = [/^$|[=\p{Cc}]/u, 'this is no name', 'a name without `=` and control characters'];
/** Refuses braces in a name, because replacing a placeholder there could produce a forbidden name. */
const NO_BRACES: Refusal = [
  /\{/,
  'texts such as {name} are replaced only in the value',
  'a name without braces',
];
const NO_CODE = ['a scenario cannot add code', 'the code in `--class-path`'] as const;

const REFUSALS: Record<(typeof KEYS_OF_TEXTS)[number], readonly Refusal[]> = {
  properties: [
    NO_NAME,
    NO_BRACES,
    [/^(zabsim\.(?!may(Catch|Throw|Exit)\.)|user\.dir$)/, 'Zabsim sets this property', 'another name'],
    [/^java\.(home|(class|library)\.path|(ext|endorsed)\.dirs|system\.class\.loader)$/, ...NO_CODE],
    [/^(sun\.boot\.|jdk\.module\.|loader\.path$)/, ...NO_CODE],
  ],
  env: [
    NO_NAME,
    NO_BRACES,
    [/^(CLASSPATH|LOADER_PATH|LD_PRELOAD|LD_LIBRARY_PATH)$/, ...NO_CODE],
    [/^(JAVA_TOOL|JDK_JAVA|_JAVA)_OPTIONS$/, 'a process has no options of its own JVM', '`properties`'],
  ],
  files: [
    [
      /(^|\/)\.{0,2}(\/|$)|[\\\p{Cc}]/u,
      'this is no file in the working folder',
      'a relative path without `.` and `..`, such as conf/app.properties',
    ],
    [/^.{201}/, 'this path is too long', 'at most 200 characters'],
    [/\.(class|jar|so|dylib)$/i, ...NO_CODE],
  ],
};

export function readJava(
  written: Written,
  client: SourceLocation,
): Pick<ClientPlan, 'java' | 'external' | 'code'> {
  const { java: main, args = [], folder } = written;
  if (main === undefined) {
    for (const key of Object.keys(written).filter((one) => one in JAVA_KEYS)) {
      const what = key === 'args' ? 'arguments' : `\`${key}\``;
      client.at(key).keyProblem(`only a Java client has ${what}`, '`java` too');
    }
    return {};
  }
  for (const key of Object.keys(written).filter((one) => !KEYS_WITH_JAVA.includes(one)))
    client.at(key).keyProblem('a Java program decides this by itself', `no \`${key}\` beside \`java\``);
  let java: JavaMain = { main, args: args.map(String), ...(folder === 'own' && { folder }) };
  for (const key of KEYS_OF_TEXTS) {
    const all = readTexts(written[key], REFUSALS[key], client.at(key));
    if (Object.keys(all).length > 0) java = { ...java, [key]: all };
  }
  java = { ...java, ...readSecurity(written, client) };
  checkFolders(new Set(Object.keys(java.files ?? {})), client.at('files'));
  warnOfStandIns(java, client.at('java'));
  return { java, external: true, code: [] };
}

/** A stand-in can't open a key store, for example, so the user has to know which values the program doesn't get. */
function warnOfStandIns(java: JavaMain, location: SourceLocation): void {
  const names = new Set<string>();
  withJavaTexts(java, (name, text) => {
    // A password from `--vary` is a stand-in already.
    if (text.includes('stand-in-') || withPasswordsIn(name, text, publicPassword) !== text)
      names.add(`\`${name || 'args'}\``);
    return text;
  });
  if (names.size > 0)
    location.warning(
      `the program gets stand-ins for the passwords in ${[...names].join(', ')}`,
      '`{ZABSIM_SECRET_NAME}` where it needs the real one, which Zabsim then reads from that environment variable',
    );
}

function readSecurity({ tls, sasl, credentials }: Written, client: SourceLocation): Security {
  for (const fact of pairsIn(credentials ?? '').keys()) {
    const isOfSasl = ['mechanism', 'login'].includes(fact);
    if (isOfSasl ? sasl === undefined : tls !== true)
      client
        .at('credentials')
        .keyProblem(`\`${fact}\` has no effect`, isOfSasl ? '`sasl` too' : '`tls: true` too');
  }
  return { ...(tls && { tls }), ...(sasl && { sasl }), ...(credentials && { credentials }) };
}

function readTexts(written: Written['env'], refusals: readonly Refusal[], location: SourceLocation): Texts {
  const entries = Object.entries(written ?? {});
  for (const [name] of entries) {
    const refusal = refusals.find(([names]) => names.test(name));
    if (refusal !== undefined) location.at(name).keyProblem(refusal[1], refusal[2]);
  }
  return Object.fromEntries(entries.map(([name, value]) => [name, String(value)]));
}

function checkFolders(paths: ReadonlySet<string>, files: SourceLocation): void {
  for (const path of paths)
    if ([...path.matchAll(/\//g)].some(({ index }) => paths.has(path.slice(0, index))))
      files.at(path).keyProblem('a folder of this path is a file already', 'another path');
}

/** Writes names and values as JSON strings, which are valid YAML and keep any text on one line. */
const textLines = (all: Texts = {}): Lines =>
  Object.entries(all).map((entry) => entry.map((one) => JSON.stringify(one)).join(': '));

export const javaLines = (java: JavaMain): Lines => [
  ...pairs({ java: java.main, args: java.args.length > 0 ? java.args : undefined, folder: java.folder }),
  ...pairs({ tls: java.tls, sasl: java.sasl, credentials: java.credentials }),
  ...KEYS_OF_TEXTS.flatMap((key) => block(key, textLines(java[key]))),
];
