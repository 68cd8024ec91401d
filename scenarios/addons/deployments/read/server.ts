/** Derives the settings with which the server in a container starts. Nothing is executed. */
import { DEFAULT_VERSION } from '../../../../protocol/release/versions.ts';
import { type Problem, toProblem } from '../../../io/problem.ts';
import type { Place } from '../../../format/zoo-cfg/own-file.ts';
import { IGNORE_OPTION, isRemovedOption } from '../../../format/zoo-cfg/removed-jvm-options.ts';
import { asRead, linesWithoutSecrets, withoutSecrets } from '../../../format/zoo-cfg/secrets.ts';
import type { Launch, StatedServers } from '../../../format/zoo-cfg/zoo-cfg.ts';
import { CONFIG_FILE, type Container, JVM_FILES, memoryLimitOf } from './container.ts';
import { SECURITY_VARIABLE } from './image-security.ts';
import type { Env, ZooCfgLine } from './image-variables.ts';
import { type Image, imageNamed, scriptFlags } from './images.ts';
import { HARMLESS_VARIABLE, KNOWN_FLAG, SETTING_VARIABLE, START_VARIABLE } from './known.ts';
import { type Myid, myidOf } from './myid.ts';
import { INHERITED_PATH, LOGIN_PATH } from './shell/programs.ts';
import { scriptsOf, type ServerVariables, variablesOf } from './server-variables.ts';
import { startOf } from './start-script.ts';
import { standInsFor } from './untold-settings.ts';
import { linesOf, unknownIn, type Word } from './value.ts';
import { FOLDERS } from '../../../format/zoo-cfg/conflicts.ts';

export interface DeployedServer {
  readonly container: Container;
  readonly image: Image | undefined;
  /** `release`, `myid` and `heap` are undefined if the file does not tell them. */
  readonly release: string | undefined;
  readonly myid?: Myid | undefined;
  readonly heap?: Container['memoryLimit'];
  /** Only the options for the heap and for ZooKeeper are kept, because others may have secrets. */
  readonly jvmFlags: string;
  /** The options from the files, with the superDigest, of which a run needs a stand-in. Never print them. */
  readonly flagsForRuns?: string;
  /** The lines of its zoo.cfg, each with the place that it comes from. None if it is `declined`. */
  readonly lines: readonly Word[];
  /** The path of the mounted zoo.cfg that it reads. */
  readonly ownFile: string | undefined;
  /** The unrecognized parts of the server's image, command and variables that could change its zoo.cfg. */
  readonly unknownStart: readonly Word[];
  /** The JVM options that the reader doesn't know or can't see, in words. */
  readonly unknown: readonly Word[];
  /** Neither its image nor the user gives its release, so it may have the defaults of any release. */
  readonly mayBeOld: boolean;
  /** The variables that look like settings, and that nothing reads. */
  readonly ignored: readonly string[];
  /** Its `lines` lack the servers, because the file does not tell them. */
  readonly hasUnknownMembers?: boolean;
  /** It is its command that gives it those unknown members. */
  readonly hasComputedMembers?: boolean;
  /** What a simulation takes in place of those members: its id, the assumption in words, and its whole zoo.cfg. */
  readonly assumed?: { readonly id: string; readonly text: string; readonly lines: readonly Word[] };
  /** Why the image does not start it. */
  readonly exits?: string | undefined;
  /** The start script of its image writes its zoo.cfg. */
  readonly writesConfig?: boolean;
  /** Its `lines` come from the team's statement. */
  readonly isStated?: boolean;
  readonly statedProbes?: StatedServers['probes'];
  /** Why the file does not tell the zoo.cfg. */
  readonly declined: Problem | undefined;
}

const WRITES_CONFIG =
  /(>|\b(sed|cp|mv|tee|envsubst)\s)[^\n;&|]{0,300}(zoo\.cfg|zookeeper\.properties|\$\{?\w*(CONF|CFG))/;
const SERVER_FLAG = /^-(Xm|Dzookeeper\.|Djute\.|Dnetworkaddress\.|Dsun\.net\.inetaddr\.)/;
const STARTS_SERVER = /zkServer\.sh|zookeeper-server-start/;

export const keyOf = ({ text }: Word): string => text.trim().split(/[\s=:]/, 1)[0] ?? '';

/** The line of a setting that counts, with its value as the text. */
export function settingOf({ lines }: Pick<DeployedServer, 'lines'>, key: string): Word | undefined {
  const line = lines.findLast((one) => keyOf(one) === key);
  return line && { text: line.text.replace(/^\s*[^\s=:]+[\s=:]*/, ''), at: line.at };
}

/** Those of dataDir and dataLogDir that are set. */
export const dataFoldersOf = (server: DeployedServer): readonly string[] =>
  FOLDERS.flatMap((key) => settingOf(server, key)?.text ?? []);

export const lacksZooCfg = ({ declined, hasUnknownMembers }: DeployedServer): boolean =>
  declined !== undefined || hasUnknownMembers === true;

/** A stated zoo.cfg counts only if the files don't tell the server's own. */
export function serverIn(given: Container, launch: Launch): DeployedServer {
  const container = launch.ignoresCpuLimits ? { ...given, cpuLimit: undefined } : given;
  const derived = serverWith(container, launch);
  const zooCfg = launch.stated?.zooCfg;
  return typeof zooCfg === 'object' && lacksZooCfg(derived)
    ? serverWith(container, launch, linesOf(zooCfg))
    : derived;
}

/** Reads a server. `statedLines` take the place of its mounted zoo.cfg, or of the one that its image writes. */
export function serverWith(
  container: Container,
  { version, stated = {}, jvmFlags = '' }: Launch,
  statedLines?: readonly Word[],
): DeployedServer {
  const { image, release: tagged } = imageNamed(container.image.text);
  const release = stated.releases?.get(container.image.text) ?? tagged ?? stated.releases?.get('*');
  const maker = image && runsStartScript(container, image) ? image : undefined;
  const mounted = mountedFile(container, image, maker);
  const own = container.files.get(mounted ?? '');
  const variables = variablesOf(container);
  const { valueOf, unread, uncertain } = variables;
  const assumed = version ?? release ?? DEFAULT_VERSION;
  const given = statedLines ?? (own && linesOf(own));
  const { made, untold, ...members } =
    maker && !given ? madeLines(container, maker, assumed, variables) : NO_LINES;
  const lines = withSecretsHidden(
    given ?? made.map(([text, name]) => ({ text, at: placeOf(name, container) })),
  );
  const isScripted =
    WRITES_CONFIG.test(scriptsOf(container)) || (!own && (!maker || isCovered(container, maker)));
  const isReleaseAssumed = (version ?? release) === undefined;
  // The official image has a client port of its own only up to 3.4.
  const needsTag = isReleaseAssumed && !lines.some(({ text }) => /clientPort|;\d/i.test(text));
  const declined = statedLines
    ? undefined
    : isScripted
      ? scriptProblem(container, image)
      : unknownPart(container, image, needsTag ? [...lines, container.image] : lines);
  const server = {
    ...{ container, image, release, declined, statedProbes: stated.probes },
    ...(statedLines ? { isStated: true, ownFile: undefined } : { ownFile: mounted }),
    mayBeOld: isReleaseAssumed && image === undefined,
  };
  if (declined) return { ...server, lines: [], jvmFlags: '', ignored: [], unknown: [], unknownStart: [] };
  const hasOwnFile = own !== undefined || isScripted;
  const byScript = container.script.text.includes('zkServer.sh') ? scriptFlags(valueOf, assumed) : '';
  const ofFiles = flagsIn(maker?.flags(valueOf, assumed, hasOwnFile) ?? byScript);
  const flags = [...ofFiles, ...flagsIn(jvmFlags)];
  // A variable that the image only checks still has no effect, so this comes before `exits`.
  const unused = unread();
  return {
    ...server,
    lines,
    ...members,
    myid: myidOf(container, maker, settingOf({ lines }, 'dataDir')?.text ?? '', valueOf),
    heap: hasJvmFile(container) ? undefined : heapOf(flags, container.image.at),
    jvmFlags: flags.filter(isServerFlag).map(withoutSecrets).join(' '),
    flagsForRuns: ofFiles
      .filter((flag) => isServerFlag(flag) || decidesJavaStart(flag))
      .map(asRead)
      .join(' '),
    exits: (container.secretSource ?? container.hidden) ? undefined : maker?.exits?.(valueOf, hasOwnFile),
    writesConfig: maker !== undefined && !hasOwnFile,
    // The team's own script may read any variable.
    ignored: maker && !isScripted ? unused.filter((name) => isIgnored(name, container, maker, lines)) : [],
    unknownStart: [
      ...untold,
      ...unknownStart(container, image, mounted),
      ...unknownVariables(container, image, assumed, unused),
      ...uncertain(),
    ],
    unknown: [
      ...(hasJvmFile(container)
        ? [{ text: `the mounted ${JVM_FILES.join(' or ')}`, at: container.image.at }]
        : []),
      ...unknownFlags(ofFiles, container),
      ...(maker || byScript ? [] : flagsForOwnScript(container)),
    ],
  };
}

const isServerFlag = (flag: string): boolean => SERVER_FLAG.test(flag) && !unknownIn(flag);

const decidesJavaStart = (flag: string): boolean => isRemovedOption(flag) || IGNORE_OPTION.test(flag);

const flagsIn = (text: string): readonly string[] => text.match(/(?:(?<==)"[^"]*"|(?<==)'[^']*'|\S)+/g) ?? [];

function withSecretsHidden(lines: readonly Word[]): readonly Word[] {
  const shown = linesWithoutSecrets(lines.map(({ text }) => text.replace(/[\r\n]/g, ' ')));
  return lines.map(({ at }, index) => ({ text: shown[index] ?? '', at }));
}

export const placeOf = (name: string, { env, image }: Container): Place => (env.get(name) ?? image).at;

interface MadeLines extends Pick<DeployedServer, 'hasUnknownMembers' | 'hasComputedMembers'> {
  readonly made: readonly ZooCfgLine[];
  /** The variables whose values are not in the lines, in words. */
  readonly untold: readonly Word[];
}

const NO_LINES: MadeLines = { made: [], untold: [] };

/** Returns the lines that the start script of the image writes. */
function madeLines(
  container: Container,
  maker: Image,
  release: string,
  { valueOf, isUntold, mayBeSetUnseen }: ServerVariables,
): MadeLines {
  const { list } = maker;
  const names = [...startOf(container).variables.keys()];
  const mayLack = (name: string): boolean =>
    SECURITY_VARIABLE.test(name) || (name.startsWith('ZOO_CFG_') && !container.env.has(name));
  const unknown = new Set([list, ...variablesOfUnknown(maker.lines(valueOf, release, names))]);
  const standIns = standInsFor(
    [...unknown].filter((name) => !mayLack(name) && isUntold(name)),
    container,
  );
  const env: Env = (name) => (standIns.has(name) ? standIns.get(name)?.value : valueOf(name));
  const all = lastOfEach(maker.lines(env, release, names));
  const lacking = all.filter(([text, name]) => mayLack(name) && unknownIn(withoutSecrets(text)));
  const hasUnknownMembers = mayBeSetUnseen(list) || unknownIn(env(list) ?? valueOf(list) ?? '') !== undefined;
  return {
    made: all.filter((line) => !lacking.includes(line)),
    hasUnknownMembers,
    hasComputedMembers: hasUnknownMembers && (standIns.has(list) || mayBeSetUnseen(list)),
    untold: [
      ...[...standIns.values()].map(({ note }) => note),
      ...lacking.map(([, name]) => ({ text: `the variable \`${name}\``, at: placeOf(name, container) })),
    ],
  };
}

/** The value of a secret is never needed, so a line with an unknown secret is known. */
function variablesOfUnknown(lines: readonly ZooCfgLine[]): readonly string[] {
  const shown = linesWithoutSecrets(lines.map(([text]) => text));
  return lines.filter((_, index) => unknownIn(shown[index] ?? '')).map(([, name]) => name);
}

/** A variable that asks for the port that the server has anyway misleads nobody. */
const isIgnored = (name: string, { env }: Container, maker: Image, lines: readonly Word[]): boolean =>
  SETTING_VARIABLE.test(name) &&
  name !== maker.id[0] &&
  !maker.alsoReads.test(name) &&
  !(name === 'ZOO_PORT' && env.get(name)?.text === settingOf({ lines }, 'clientPort')?.text);

/** The file that a command passes to the server. */
const namedFile = (container: Container): string | undefined =>
  /(?:start-foreground|server-start\S*) +["']?([^\s"';&]+)/.exec(
    startOf(container).line ?? container.script.text,
  )?.[1];

function unknownStart(
  container: Container,
  image: Image | undefined,
  ownFile: string | undefined,
): readonly Word[] {
  const named = namedFile(container);
  return [
    ...(image || container.image.text === '' ? [] : ['how this image starts its server']),
    ...(named === undefined || named === (ownFile ?? image?.config)
      ? []
      : ['the zoo.cfg that the command names']),
  ].map((text) => ({ text, at: container.image.at }));
}

function unknownVariables(
  container: Container,
  image: Image | undefined,
  release: string,
  unread: readonly string[],
): readonly Word[] {
  const { env, script } = container;
  const exported = new Map(
    [...startOf(container).variables].filter(
      ([name, text]) =>
        name !== 'HOSTNAME' && ![INHERITED_PATH, LOGIN_PATH].includes(text) && text !== env.get(name)?.text,
    ),
  );
  const unused = new Set([...unread, ...exported.keys()]);
  return [...env, ...[...exported].map(([name, text]) => [name, { text, at: script.at }] as const)]
    .filter(
      ([name, { text }]) =>
        ((unused.has(name) || START_VARIABLE.test(name)) && !HARMLESS_VARIABLE.test(name)) ||
        image?.isUncertain(`${name}=${text}`, release),
    )
    .map(([name, { at }]) => ({ text: `the variable \`${name}\``, at }));
}

/** Only the variable is named, because a word in it may be a part of a secret. */
function unknownFlags(flags: readonly string[], { env, script }: Container): readonly Word[] {
  const flag = flags.find(
    (one) => !KNOWN_FLAG.test(one) || (SERVER_FLAG.test(one) && unknownIn(withoutSecrets(one))),
  );
  if (flag === undefined) return [];
  const [name, { at }] = [...env].find(([, { text }]) => text.includes(flag.replace(/^-Xmx|m$/g, ''))) ?? [
    'the command',
    script,
  ];
  return [{ text: `an option of the JVM in ${name}`, at }];
}

/** Zabsim can't tell whether an unknown start script passes these ZooKeeper options on to the JVM. */
const flagsForOwnScript = ({ env }: Container): readonly Word[] =>
  [...env]
    .filter(
      ([name, { text }]) =>
        SETTING_VARIABLE.test(name) && /-D(zookeeper|jute)\.(?!log\.|root\.logger)/.test(text),
    )
    .map(([name, { at }]) => ({ text: `an option of the JVM in ${name}`, at }));

const runsStartScript = ({ script: { text }, keepsEntrypoint }: Container, image: Image): boolean =>
  text.trim() === '' ||
  image.start.test(text) ||
  (image.preparesAnyCommand === true && keepsEntrypoint && STARTS_SERVER.test(text));

/** The path of the mounted zoo.cfg that the server reads. `maker` is the image, if its start script runs. */
function mountedFile(container: Container, image?: Image, maker?: Image): string | undefined {
  const { files } = container;
  const { text } = container.script;
  if (maker?.overwrites) return undefined;
  const named = namedFile(container) ?? '';
  if (files.get(named)?.isBlock) return named;
  if (maker) return files.has(maker.config) ? maker.config : undefined;
  const isRead = (path: string): boolean =>
    text.trim() === '' || (STARTS_SERVER.test(text) && (path === image?.config || text.includes(path)));
  return [...files].findLast(([path]) => CONFIG_FILE.test(path) && isRead(path))?.[0];
}

/** Extra lines are meant to replace the defaults. Two lines for one server stay, as they are a mistake. */
const lastOfEach = (lines: readonly ZooCfgLine[]): readonly ZooCfgLine[] => [
  ...new Map(
    lines.map((line) => [line[0].startsWith('server.') ? line[0] : line[0].replace(/=.*/, ''), line]),
  ).values(),
];

/** A volume at the folder of the zoo.cfg is filled by an init container, if there is one. */
const isCovered = ({ mounts, preparation = '' }: Container, { config }: Image): boolean =>
  /\bconf/.test(preparation) &&
  mounts.some(({ path }) => config.replace(/\/[^/]*$/, '') === path || config === path);

const hasJvmFile = ({ files, mounts }: Container): boolean =>
  [...files.keys(), ...mounts.map(({ path }) => path)].some((path) =>
    JVM_FILES.some((name) => path.endsWith(`/${name}`)),
  );

/** The last -Xmx counts. A variable after it may have another one. */
function heapOf(flags: readonly string[], at: Place): DeployedServer['heap'] {
  const last = flags.findLast((flag) => flag.includes('-Xmx') || flag.startsWith('${')) ?? '';
  return memoryLimitOf({ text: last.replace(/^["']?-Xmx|["']$/g, ''), at });
}

export const WHOLE_FILE = 'the whole file: `docker compose config | zabsim check -`';

export const copyText = ({ exec }: Container, image: Image | undefined): string =>
  `the zoo.cfg of a running server: \`${exec} cat ${image?.config ?? 'PATH/zoo.cfg'} | zabsim check -\``;

/** The reader has followed the whole command up to its server, and nothing in it writes a zoo.cfg. */
const skipsStartScript = (container: Container, image: Image): boolean =>
  startOf(container).line !== undefined &&
  !runsStartScript(container, image) &&
  !WRITES_CONFIG.test(scriptsOf(container));

function scriptProblem(container: Container, image: Image | undefined): Problem {
  const { name, script } = container;
  if (image && skipsStartScript(container, image))
    return toProblem(
      script.at,
      `the command of ${name} skips the start script of its image, which writes the zoo.cfg`,
      `a command that calls that script, or ${copyText(container, image)}`,
    );
  const [at, message] =
    image === undefined && script.text.trim() === ''
      ? [container.image.at, `Zabsim does not know how the image of ${name} makes its zoo.cfg`]
      : [script.at, `a start script makes the zoo.cfg of ${name}, and Zabsim runs no script`];
  return toProblem(at, message, copyText(container, image));
}

function unknownPart(
  container: Container,
  image: Image | undefined,
  needed: readonly Word[],
): Problem | undefined {
  const { name, hidden, exec } = container;
  const word = needed.find(({ text }) => !/^\s*[#!]/.test(text) && unknownIn(text) !== undefined);
  const why = word
    ? `the file does not tell \`${unknownIn(word.text) ?? ''}\``
    : 'this is defined outside of the file';
  const filled = exec.startsWith('docker') ? `${WHOLE_FILE}, or ` : 'the files of its ConfigMaps too, or ';
  // Replicas without a list of servers most likely get it from their Secret.
  const lacksList =
    (container.pod?.replicas ?? 1) > 1 && needed.filter(({ text }) => /^\s*server\./.test(text)).length < 2;
  const at = (word ?? hidden ?? (lacksList ? container.secretSource : undefined))?.at;
  return (
    at &&
    toProblem(at, `the settings of ${name} are unknown, because ${why}`, filled + copyText(container, image))
  );
}
