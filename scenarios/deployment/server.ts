/** Derives the settings with which the server in a container starts. Nothing is executed. */
import { NEWEST } from '../../protocol/release/versions.ts';
import { type Problem, toProblem } from '../yaml/problem.ts';
import type { Place } from '../zoo-cfg/own-file.ts';
import { CONFIG_FILE, type Container, memoryLimitOf } from './container.ts';
import { type Env, type Image, imageNamed, type Line, scriptFlags } from './images.ts';
import { linesOf, unknownIn, type Word } from './value.ts';

export interface Server {
  readonly container: Container;
  readonly image: Image | undefined;
  /** `release`, `myid` and `heap` are undefined if the file does not tell them. */
  readonly release: string | undefined;
  readonly myid?: Word | undefined;
  readonly heap?: Container['memoryLimit'];
  /** Only the options for the heap and for ZooKeeper are kept, because others may have secrets. */
  readonly jvmFlags: string;
  /** The lines of its zoo.cfg, each with the place that it comes from. None if it is `declined`. */
  readonly lines: readonly Word[];
  readonly hasOwnFile: boolean;
  /** The variables that look like settings, and that nothing reads. */
  readonly ignored: readonly string[];
  /** Why the image does not start it. */
  readonly exits?: string | undefined;
  /** Why the file does not tell the zoo.cfg. */
  readonly declined: Problem | undefined;
}

const WRITES_CONFIG =
  /(>|\b(sed|cp|mv|tee|envsubst)\s)[^\n;&|]{0,300}(zoo\.cfg|zookeeper\.properties|\$\{?\w*(CONF|CFG))/;
const STARTS_SERVER = /zkServer\.sh|zookeeper-server-start/;
/** Confluent's chart replaces the server's own name in the list by 0.0.0.0, and changes nothing else. */
const OWN_NAME_REPLACED = /ZOOKEEPER_SERVERS=`echo \$ZOOKEEPER_SERVERS \| sed -e "\$ZK_FIX_HOST_REGEX"`/;

/** `version` replaces the release of the tag. */
export function serverIn(container: Container, version: string | undefined): Server {
  const { image, release } = imageNamed(container.image.text);
  const maker = image && runsStartScript(container, image) ? image : undefined;
  const own = mountedFile(container, image, maker);
  const { valueOf, unread } = variablesOf(container);
  const placeOf = (name: string): Place => (container.env.get(name) ?? container.image).at;
  const assumed = version ?? release ?? NEWEST;
  const made = own ? [] : lastOfEach(maker?.lines(valueOf, assumed, [...container.env.keys()]) ?? []);
  const lines = (own ? linesOf(own) : made.map(([text, name]) => ({ text, at: placeOf(name) }))).map(
    ({ text, at }) => ({ text: withoutSecrets(text.replaceAll('\n', ' ')), at }),
  );
  const isScripted =
    WRITES_CONFIG.test(scriptsOf(container)) || (!own && (!maker || isCovered(container, maker)));
  // The official image has a client port of its own only up to 3.4.
  const needsTag = version === undefined && !lines.some(({ text }) => /clientPort|;\d/i.test(text));
  const declined = isScripted
    ? scriptProblem(container, image)
    : unknownPart(container, image, needsTag ? [...lines, container.image] : lines);
  const server = { container, image, release, hasOwnFile: own !== undefined, declined };
  if (declined) return { ...server, lines: [], jvmFlags: '', ignored: [] };
  const byScript = container.script.text.includes('zkServer.sh') ? scriptFlags(valueOf, assumed) : '';
  const flags = (maker?.flags(valueOf, assumed, own !== undefined) ?? byScript).split(/\s+/);
  const id = maker && myidOf(container, valueOf(maker.id[0]), maker.id[1]);
  return {
    ...server,
    lines,
    myid: maker && id !== undefined ? { text: id, at: placeOf(maker.id[0]) } : undefined,
    heap: hasJvmFile(container) ? undefined : heapOf(flags, container.image.at),
    jvmFlags: flags
      .filter((flag) => /^-(Xm|Dzookeeper\.|Djute\.)/.test(flag) && !unknownIn(flag))
      .map(withoutSecrets)
      .join(' '),
    exits: maker?.exits?.(valueOf),
    ignored: unread().filter(
      (name) => /^(ZOO|ZOOKEEPER|ZK)_/.test(name) && maker?.alsoReads.test(name) === false,
    ),
  };
}

const scriptsOf = ({ script, preparation = '' }: Container): string =>
  `${script.text.replace(OWN_NAME_REPLACED, '')}\n${preparation}`;

const runsStartScript = ({ script: { text }, keepsEntrypoint }: Container, image: Image): boolean =>
  text.trim() === '' ||
  image.start.test(text) ||
  (image.preparesAnyCommand === true && keepsEntrypoint && STARTS_SERVER.test(text));

/** The mounted zoo.cfg that the server reads. `maker` is the image, if its start script runs. */
function mountedFile({ files, script: { text } }: Container, image?: Image, maker?: Image): Word | undefined {
  if (maker) return maker.overwrites ? undefined : files.get(maker.config);
  const isRead = (path: string): boolean =>
    text.trim() === '' || (STARTS_SERVER.test(text) && (path === image?.config || text.includes(path)));
  return [...files].findLast(([path]) => CONFIG_FILE.test(path) && isRead(path))?.[1];
}

/** A variable is unknown if a script sets it. `unread` lists those that neither the image nor a script uses. */
function variablesOf(container: Container): {
  readonly valueOf: Env;
  readonly unread: () => readonly string[];
} {
  const { env, files } = container;
  const scripts = scriptsOf(container);
  const assigned = new Set(scripts.match(/\b\w+(?==)/g));
  const read = new Set(
    [scripts, ...[...env.values(), ...files.values()].map(({ text }) => text)].join(' ').match(/\w+/g),
  );
  const valueOf: Env = (name) => {
    read.add(name);
    return assigned.has(name) || env.has(`${name}_FILE`) ? `\${${name}}` : env.get(name)?.text;
  };
  return { valueOf, unread: () => [...env.keys()].filter((name) => !read.has(name)) };
}

/** The id is unknown if a file `myid` may exist already, because the images keep such a file. */
function myidOf(
  container: Container,
  value: string | undefined,
  fallback: string | undefined,
): string | undefined {
  const { mounts } = container;
  if ([scriptsOf(container), ...mounts.map(({ path }) => path)].some((text) => text.includes('myid')))
    return undefined;
  const id = value ?? (mounts.some(({ shared = '' }) => /^[./~$]/.test(shared)) ? undefined : fallback);
  return /^\d+$/.test(id ?? '') ? id : undefined;
}

/** Extra lines are meant to replace the defaults. Two lines for one server stay, as they are a mistake. */
const lastOfEach = (lines: readonly Line[]): readonly Line[] => [
  ...new Map(
    lines.map((line) => [line[0].startsWith('server.') ? line[0] : line[0].replace(/=.*/, ''), line]),
  ).values(),
];

/** A volume at the folder of the zoo.cfg is filled by an init container, if there is one. */
const isCovered = ({ mounts, preparation = '' }: Container, { config }: Image): boolean =>
  /\bconf/.test(preparation) &&
  mounts.some(({ path }) => config.replace(/\/[^/]*$/, '') === path || config === path);

/** zkEnv.sh runs these scripts, which can set any option of the JVM. */
const hasJvmFile = ({ files, mounts }: Container): boolean =>
  [...files.keys(), ...mounts.map(({ path }) => path)].some((path) =>
    /\/(java\.env|zookeeper-env\.sh)$/.test(path),
  );

/** The last -Xmx counts. A variable after it may have another one. */
function heapOf(flags: readonly string[], at: Place): Server['heap'] {
  const last = flags.findLast((flag) => flag.includes('-Xmx') || flag.startsWith('${')) ?? '';
  return memoryLimitOf({ text: last.replace(/^["']?-Xmx|["']$/g, ''), at }, 1024);
}

const withoutSecrets = (setting: string): string =>
  setting.replace(
    /^([^=]{0,200}?(?:passw|secret|token|superDigest|credential)[^=:\s]{0,200}[=:\s]).*/i,
    '$1(hidden)',
  );

const copyText = ({ exec }: Container, image: Image | undefined): string =>
  `the zoo.cfg of a running server: \`${exec} cat ${image?.config ?? 'PATH/zoo.cfg'} | zabsim check -\``;

function scriptProblem(container: Container, image: Image | undefined): Problem {
  const { name, script } = container;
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
  const filled = exec.startsWith('docker')
    ? 'the whole file: `docker compose config | zabsim check -`, or '
    : '';
  const at = (word ?? hidden)?.at;
  return (
    at &&
    toProblem(at, `the settings of ${name} are unknown, because ${why}`, filled + copyText(container, image))
  );
}
