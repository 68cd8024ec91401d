/** Derives the settings with which the server in a container starts. Nothing is executed. */
import { NEWEST } from '../../protocol/release/versions.ts';
import { type Problem, toProblem } from '../yaml/problem.ts';
import type { Place } from '../zoo-cfg/own-file.ts';
import { CONFIG_FILE, type Container, memoryLimitOf } from './container.ts';
import { type Image, imageNamed, type Line, scriptFlags } from './images.ts';
import { linesOf, unknownIn, type Word } from './value.ts';

export interface Server {
  readonly container: Container;
  readonly image: Image | undefined;
  /** Undefined, as the next two are, if the file does not tell. */
  readonly release: string | undefined;
  readonly myid: Word | undefined;
  readonly heap: Container['memoryLimit'];
  readonly jvmFlags: string;
  /** The lines of its zoo.cfg, each with the place that it comes from. None if it is `declined`. */
  readonly lines: readonly Word[];
  readonly hasOwnFile: boolean;
  /** The variables that look like settings, and that nothing reads. */
  readonly ignored: readonly string[];
  /** Why the file does not tell the zoo.cfg. */
  readonly declined: Problem | undefined;
}

const WRITES_CONFIG =
  /(>|\b(sed|cp|mv|tee|envsubst)\s)[^\n;&|]{0,300}(zoo\.cfg|zookeeper\.properties|\$\{?\w*(CONF|CFG))/;
const STARTS_SERVER = /zkServer\.sh|zookeeper-server-start/;
/** Confluent's chart replaces the server's own name in the list by 0.0.0.0, and changes nothing else. */
const OWN_NAME_REPLACED = /ZOOKEEPER_SERVERS=`echo \$ZOOKEEPER_SERVERS \| sed -e "\$ZK_FIX_HOST_REGEX"`/;

export function serverIn(container: Container, version: string | undefined): Server {
  const { env, script, files, preparation = '' } = container;
  const { image, release } = imageNamed(container.image.text);
  const scripts = `${script.text.replace(OWN_NAME_REPLACED, '')}\n${preparation}`;
  const assigned = new Set(scripts.match(/\b\w+(?==)/g));
  const asked = new Set(image?.id.slice(0, 1));
  const valueOf = (name: string): string | undefined => {
    asked.add(name);
    return assigned.has(name) || env.has(`${name}_FILE`) ? `\${${name}}` : env.get(name)?.text;
  };
  const isPlain = script.text.trim() === '';
  const isPrepared =
    isPlain ||
    image?.start.test(script.text) === true ||
    (image?.preparesAnyCommand === true && container.keepsEntrypoint && STARTS_SERVER.test(script.text));
  const maker = isPrepared ? image : undefined;
  const own = [...files].findLast(([path]) =>
    maker
      ? path === maker.config && !maker.overwrites
      : CONFIG_FILE.test(path) &&
        (isPlain ||
          (STARTS_SERVER.test(script.text) && (path === image?.config || script.text.includes(path)))),
  )?.[1];
  const assumed = version ?? release ?? NEWEST;
  const made = own
    ? linesOf(own)
    : lastOfEach(maker?.lines(valueOf, assumed, [...env.keys()]) ?? []).map(([text, name]) => ({
        text,
        at: (env.get(name) ?? container.image).at,
      }));
  const lines = made.map(({ text, at }) => ({
    text: withoutSecrets(text.replace(/\s*\n\s*/g, ' ').trimEnd()),
    at,
  }));
  const flags =
    maker?.flags(valueOf, assumed, own !== undefined) ??
    (script.text.includes('zkServer.sh') ? scriptFlags(valueOf, assumed) : '');
  const isScripted =
    WRITES_CONFIG.test(scripts) ||
    (own === undefined && (maker === undefined || isCovered(container, maker)));
  const declined = whyUnknown(container, image, lines, isScripted);
  const [idName = '', firstId] = maker?.id ?? [];
  const id = /myid/.test(scripts) ? undefined : (valueOf(idName) ?? firstId);
  const mentioned = new Set(
    [scripts, ...[...env.values(), ...files.values()].map(({ text }) => text)].join(' ').match(/\w+/g),
  );
  const isIgnored = (name: string): boolean =>
    /^(ZOO|ZOOKEEPER|ZK)_/.test(name) &&
    !asked.has(name) &&
    !mentioned.has(name) &&
    maker?.alsoReads.test(name) === false;
  return {
    container,
    image,
    release,
    myid:
      id === undefined || !/^\d+$/.test(id)
        ? undefined
        : { text: id, at: (env.get(idName) ?? container.image).at },
    heap: declined || hasJvmFile(container) ? undefined : heapOf(flags, container.image.at),
    jvmFlags: flags
      .split(/\s+/)
      .map((flag) => withoutSecrets(flag))
      .filter((flag) => flag !== '' && !unknownIn(flag))
      .join(' '),
    lines: declined ? [] : lines,
    hasOwnFile: own !== undefined,
    ignored: declined ? [] : [...env.keys()].filter(isIgnored),
    declined,
  };
}

/** Variables for extra lines are meant to replace the defaults. Two lines for one server stay, as they are a mistake. */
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
function heapOf(flags: string, at: Place): Server['heap'] {
  const last = flags.split(/\s+/).findLast((flag) => flag.includes('-Xmx') || flag.startsWith('${')) ?? '';
  return memoryLimitOf({ text: last.replace(/^["']?-Xmx|["']$/g, ''), at }, 1024);
}

const withoutSecrets = (setting: string): string =>
  setting.replace(/^([^=]*?(?:passw|secret|token|superDigest|credential)[^=:\s]*\s*[=:\s]).*/i, '$1(hidden)');

function whyUnknown(
  container: Container,
  image: Image | undefined,
  lines: readonly Word[],
  isScripted: boolean,
): Problem | undefined {
  const { name, script, hidden, exec } = container;
  const copy = `the zoo.cfg of a running server: \`${exec} cat ${image?.config ?? 'PATH/zoo.cfg'} | zabsim check -\``;
  if (isScripted && image === undefined && script.text.trim() === '')
    return toProblem(
      container.image.at,
      `Zabsim does not know how the image of ${name} makes its zoo.cfg`,
      copy,
    );
  if (isScripted)
    return toProblem(
      script.at,
      `a start script makes the zoo.cfg of ${name}, and Zabsim runs no script`,
      copy,
    );
  const line = lines.find(({ text }) => !/^\s*[#!]/.test(text) && unknownIn(text) !== undefined);
  const way = exec.startsWith('docker')
    ? `a file without variables: \`docker compose config | zabsim check -\`, or ${copy}`
    : copy;
  if (line)
    return toProblem(
      line.at,
      `the settings of ${name} are unknown, because the file does not tell \`${unknownIn(line.text) ?? ''}\``,
      way,
    );
  return (
    hidden &&
    toProblem(
      hidden.at,
      `the settings of ${name} are unknown, because this is defined outside of the file`,
      way,
    )
  );
}
