/** The differences in the variables, files and image of each server that no run has. */
import { isDeepStrictEqual } from 'node:util';
import { NEWEST } from '../../../../../protocol/release/versions.ts';
import { definitionOf, SETTING_NAMES } from '../../../../../protocol/settings.ts';
import { idOf } from '../../../../format/deployment/findings.ts';
import type { Server } from '../../../../format/deployment/server.ts';
import { SECRET_NAME } from '../../../../format/zoo-cfg/secrets.ts';
import { type Change, keysOf, serversOf } from '../change.ts';

export const openOfContainers = ({ before, after }: Change): readonly string[] =>
  serversOf(after).flatMap((next) => {
    const old = serversOf(before).find(({ container }) => container.name === next.container.name);
    return old ? [...inVariables(old, next), ...inMountedFiles(old, next), ...inImage(old, next)] : [];
  });

const HARMLESS_VARIABLE = /^(TZ|BITNAMI_DEBUG|ZOO_LOG_LEVEL|ZOO_LOG4J_PROP|ZOOKEEPER_LOG4J_ROOT_LOGLEVEL)$/;

const RUN_OPTIONS = [
  'zookeeper.4lw.commands.whitelist',
  ...SETTING_NAMES.flatMap((name) => definitionOf(name).inZooKeeper.property ?? []),
].map((property) => `-D${property}=`);

/** The zoo.cfg of a container has its secrets hidden, so their change does not show there. */
const secretsAmong = (texts: readonly string[]): readonly string[] =>
  texts.filter((text) => SECRET_NAME.test(text));

/** The words of a variable that become neither a line of the zoo.cfg nor a simulated option of the JVM. */
function unrunWords(server: Server): (name: string) => readonly string[] {
  const { container, image, release = NEWEST, writesConfig, jvmFlags } = server;
  const { env } = container;
  const lines = writesConfig ? image?.lines((name) => env.get(name)?.text, release, [...env.keys()]) : [];
  const written = new Set(lines?.map(([, name]) => name));
  const isRun = (word: string): boolean =>
    RUN_OPTIONS.some((one) => word.startsWith(one)) && jvmFlags.includes(word);
  return (name) => {
    const words = env.get(name)?.text.match(/\S+/g) ?? [];
    return written.has(name)
      ? secretsAmong(words.map((word) => `${name}=${word}`))
      : words.filter((word) => !isRun(word));
  };
}

/** The JVM needs memory beside its heap, so only this share of a limit counts as room. */
const MOST_HEAP = 0.75;

const hasRoomForMoreHeap = (old: Server, { heap, container }: Server): boolean =>
  heap !== undefined &&
  heap.bytes > (old.heap?.bytes ?? Infinity) &&
  heap.bytes <= MOST_HEAP * (container.memoryLimit?.bytes ?? 0);

/** The JVM does not start if -Xms is above -Xmx, so only an equal one goes with it. */
const withoutHeap = (name: string, words: readonly string[]): readonly string[] =>
  words.filter((word) =>
    /^(ZOO_HEAP_SIZE|ZK_SERVER_HEAP)$/.test(name)
      ? !/^\d+$/.test(word)
      : !(/^-Xm[sx]\d+[mMgG]$/.test(word) && words.includes(word.replace('-Xms', '-Xmx'))),
  );

function inVariables(old: Server, next: Server): readonly string[] {
  const [oldWords, newWords] = [unrunWords(old), unrunWords(next)];
  const isSameId = (name: string): boolean => name === next.image?.id[0] && idOf(old) === idOf(next);
  const isOnlyMoreHeap = (name: string): boolean =>
    hasRoomForMoreHeap(old, next) &&
    isDeepStrictEqual(withoutHeap(name, oldWords(name)), withoutHeap(name, newWords(name)));
  return keysOf(old.container.env, next.container.env)
    .filter((name) => !HARMLESS_VARIABLE.test(name) && !isSameId(name))
    .filter((name) => !isDeepStrictEqual(oldWords(name), newWords(name)) && !isOnlyMoreHeap(name))
    .map((name) => `the variable ${name}`);
}

function inMountedFiles(old: Server, next: Server): readonly string[] {
  const unrunLines = ({ container, ownFile }: Server, path: string): readonly string[] => {
    const lines = container.files.get(path)?.text.split('\n') ?? [];
    return path === ownFile ? secretsAmong(lines) : lines;
  };
  return keysOf(old.container.files, next.container.files)
    .filter((path) => !isDeepStrictEqual(unrunLines(old, path), unrunLines(next, path)))
    .map((path) => `the file ${path}`);
}

/** A run has the release of an image, but not its maker or its JVM. */
function inImage(old: Server, next: Server): readonly string[] {
  const isOtherBuild =
    old.release !== undefined &&
    old.release === next.release &&
    old.container.image.text !== next.container.image.text;
  return isOtherBuild || old.image !== next.image ? ['the image, apart from its release'] : [];
}
