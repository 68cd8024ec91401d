/** The differences in the variables, files and image of each server that no run has. */
import { isDeepStrictEqual } from 'node:util';
import { DEFAULT_VERSION } from '../../../../../protocol/release/versions.ts';
import { definitionOf, SETTING_NAMES } from '../../../../../protocol/settings.ts';
import { rowOf } from '../../../../../protocol/zoo-cfg-keys.ts';
import { PROBE_KINDS } from '../../../../../sim/model/catalogues/health-probes.ts';
import { idOf } from '../../read/findings.ts';
import { DESCRIBING_VARIABLE } from '../../read/known.ts';
import type { DeployedServer } from '../../read/server.ts';
import { SECRET_NAME } from '../../../../format/zoo-cfg/secrets.ts';
import { type Change, changedVariables, keysOf, serverNamed, serversOf } from '../change.ts';
import { LOG_SETTINGS } from './field.ts';
import { type Account, isUserPort, judged } from './judgement.ts';
import { isHarmlessOption, JVM_VARIABLE } from './jvm-options.ts';
import { judgeHeap } from './resources.ts';

export function accountOfContainers(change: Change): Account & { readonly hasOtherImage: boolean } {
  const { before, after } = change;
  const pairs = serversOf(after).flatMap((next) => {
    const old = serverNamed(before, next.container.name);
    return old ? [[old, next] as const] : [];
  });
  const heaps = judged(pairs, [(pair) => judgeHeap(...pair)]);
  return {
    open: [
      ...pairs.flatMap((pair) =>
        [inVariables(...pair), inMountedFiles(...pair), inImage(...pair, change)].flat(),
      ),
      ...heaps.left.map(() => 'the size of the heap'),
    ],
    conditions: heaps.conditions,
    hasOtherImage: pairs.some((pair) => inImage(...pair, change).length > 0),
  };
}

/** These only change what is logged. */
const LOG_VARIABLE =
  /^(TZ|BITNAMI_DEBUG|ZOO_LOG_LEVEL|ZOO_LOG4J_PROP|ZOOKEEPER_(LOG4J_ROOT|TOOLS_LOG4J)_LOGLEVEL)$/;

/** Such a variable describes a container. No image reads it, but the user's script or probe may. */
function onlyDescribes(name: string, { image, container: { script, pod, files } }: DeployedServer): boolean {
  const probes = PROBE_KINDS.map((kind) => pod?.container.get(`${kind}Probe`).canonical ?? '');
  const texts = [script, ...files.values()].map(({ text }) => text);
  return (
    image !== undefined &&
    DESCRIBING_VARIABLE.test(name) &&
    ![...texts, ...probes].some((text) => text.includes(name))
  );
}

/** Bitnami's script writes the lines for Prometheus itself, and the server exits if their port is taken. */
function opensMetrics(
  name: string,
  { container: { env, usesHostNetwork, pod }, lines }: DeployedServer,
): boolean {
  const port = env.get('ZOO_PROMETHEUS_METRICS_PORT_NUMBER')?.text ?? '7000';
  const adminPort = env.get('ZOO_ADMIN_SERVER_PORT_NUMBER')?.text ?? '8080';
  const isAlone =
    !usesHostNetwork && (pod?.workload.get('spec.template.spec.containers').items.length ?? 1) === 1;
  return (
    /^ZOO_(ENABLE_PROMETHEUS_METRICS|PROMETHEUS_METRICS_PORT_NUMBER)$/.test(name) &&
    /^(yes|no|true|false)$/.test(env.get('ZOO_ENABLE_PROMETHEUS_METRICS')?.text ?? 'no') &&
    isAlone &&
    isUserPort(port) &&
    port !== adminPort &&
    !lines.some(({ text }) => text.split(/\D+/).includes(port))
  );
}

const RUN_OPTIONS = SETTING_NAMES.flatMap((name) => definitionOf(name).inZooKeeper.property ?? []);

/** The runs have the option, or lines.ts judges it. */
function isSetting(word: string): boolean {
  const [, property = '', key] = /^-D((?:zookeeper\.([^=]+))|[^=]+)=/.exec(word) ?? [];
  return (
    RUN_OPTIONS.includes(property) ||
    (key !== undefined && rowOf(key) !== undefined && !SECRET_NAME.test(key))
  );
}

/** The zoo.cfg of a container has its secrets hidden, so their change does not show there. */
const secretsAmong = (texts: readonly string[]): readonly string[] =>
  texts.filter((text) => SECRET_NAME.test(text));

/** The words of a variable that become neither a line of the zoo.cfg nor a setting or a harmless option of the JVM. */
function unrunWords(server: DeployedServer): (name: string) => readonly string[] {
  const { container, image, release = DEFAULT_VERSION, writesConfig, jvmFlags } = server;
  const { env } = container;
  const lines = writesConfig ? image?.lines((name) => env.get(name)?.text, release, [...env.keys()]) : [];
  const written = new Set(lines?.map(([, name]) => name));
  const isJudged = (name: string, word: string): boolean =>
    (isSetting(word) && jvmFlags.includes(word)) ||
    (JVM_VARIABLE.test(name) && isHarmlessOption(word, server)) ||
    (/^(ZOO_HEAP_SIZE|ZK_SERVER_HEAP)$/.test(name) && /^[1-9]\d*$/.test(word) && server.heap !== undefined);
  return (name) => {
    const words = env.get(name)?.text.match(/\S+/g) ?? [];
    return written.has(name)
      ? secretsAmong(words.map((word) => `${name}=${word}`))
      : words.filter((word) => !isJudged(name, word));
  };
}

function inVariables(old: DeployedServer, next: DeployedServer): readonly string[] {
  const [oldWords, newWords] = [unrunWords(old), unrunWords(next)];
  const isSameId = (name: string): boolean => name === next.image?.id[0] && idOf(old) === idOf(next);
  const isHarmless = (name: string): boolean =>
    LOG_VARIABLE.test(name) ||
    (onlyDescribes(name, old) && onlyDescribes(name, next)) ||
    opensMetrics(name, next);
  // A script that nobody has read may take anything from any variable.
  if (old.isStated ?? next.isStated)
    return changedVariables(old.container, next.container).map((name) => `the variable ${name}`);
  return keysOf(old.container.env, next.container.env)
    .filter((name) => !isHarmless(name) && !isSameId(name))
    .filter((name) => !isDeepStrictEqual(oldWords(name), newWords(name)))
    .map((name) => `the variable ${name}`);
}

function inMountedFiles(old: DeployedServer, next: DeployedServer): readonly string[] {
  const unrunLines = ({ container, ownFile }: DeployedServer, path: string): readonly string[] => {
    const lines = container.files.get(path)?.text.split('\n') ?? [];
    return path === ownFile ? secretsAmong(lines) : lines;
  };
  const [oldBound = new Map<string, string>(), newBound = oldBound] = [old, next].map(({ container }) =>
    container.boundFiles?.(),
  );
  const isChanged = (path: string): boolean =>
    old.container.files.has(path) || next.container.files.has(path)
      ? !isDeepStrictEqual(unrunLines(old, path), unrunLines(next, path))
      : oldBound.get(path) !== newBound.get(path);
  return keysOf(old.container.files, next.container.files, oldBound, newBound)
    .filter((path) => !LOG_SETTINGS.test(path) && isChanged(path))
    .map((path) => `the file ${path}`);
}

/** What the name of an image says beside its registry and its version, such as its JVM. */
const variantOf = (name: string): string =>
  name
    .replace(/^(docker\.io\/)?(library\/)?/, '')
    .replace(/:(latest|v?\d+(\.\d+)*)(?=-|$)/, '')
    .replace(/-r\d+$/, '');

/** A run has the release of an image, but not its maker or its JVM. The team may say that two images are alike. */
function inImage(old: DeployedServer, next: DeployedServer, { statement }: Change): readonly string[] {
  const names = [old, next].map(({ container }) => container.image.text);
  if (names[0] === names[1] || names.every((name) => statement.servers?.releases?.has(name))) return [];
  const isKnown = old.image !== undefined && old.image === next.image;
  if ((old.isStated ?? next.isStated) && !isKnown)
    return ['the image, which may have a part of the start script'];
  const isOtherBuild =
    old.release !== undefined && old.release === next.release && new Set(names.map(variantOf)).size > 1;
  return isOtherBuild || old.image !== next.image ? ['the image, apart from its release'] : [];
}
