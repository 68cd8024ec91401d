import { hasEffect, rowOf, type ZooCfgKey, ZOO_CFG_KEYS } from '../../../protocol/zoo-cfg-keys.ts';
import { definitionOf, SETTING_NAMES } from '../../../protocol/settings.ts';
import { nearestWord } from '../../../sim/kernel/nearest-word.ts';
import { quotedKey } from './java-text.ts';
import { type ProblemList, FILE_START } from './problem.ts';
import type { Property } from './properties.ts';
import { neededRelease, type Rules } from './rules.ts';
import type { Settings } from './settings.ts';
import { isOtherKey, otherKeyOf } from '../../../protocol/other-lines.ts';

const NUMBERED = ['server', 'group', 'weight'];

/** The keys that may be suggested in place of an unknown key. */
const SETTINGS = [...ZOO_CFG_KEYS].flatMap(([name, { use }]) =>
  name.endsWith('*') || (typeof use === 'object' && 'write' in use) ? [] : [name],
);

/** Leaves out the keys that only later releases know, with a warning for each: the release of `rules` ignores them. */
export function knownTo(
  rules: Rules,
  properties: readonly Property[],
  problemList: ProblemList,
): readonly Property[] {
  return properties.filter(({ key, keyAt }) => {
    const needed = neededRelease(key, rules);
    if (needed !== undefined)
      problemList.warning(
        keyAt,
        `ZooKeeper ${rules.version} ignores \`${key}\``,
        `ZooKeeper ${needed} or later`,
      );
    return needed === undefined;
  });
}

/** Warns about each setting that does not have its effect in the simulation. */
export function checkKeys(
  properties: readonly Property[],
  settings: Settings,
  problemList: ProblemList,
): void {
  for (const key of new Set(properties.map((property) => property.key))) {
    const row = rowOf(key);
    if (row === undefined) {
      // A misspelling of a required key has already been reported by `refuseMissing`, so it gets no second message.
      if (!settings.isRefused(key)) warnOfUnknown(key, settings, problemList);
    } else checkKey(key, row, settings, problemList);
  }
}

/** A setting that QuorumPeerConfig reads from the file has no effect as an option of the JVM. */
export function checkFlags(settings: Settings, problemList: ProblemList): void {
  for (const [name, value] of settings.flags) {
    const key = name.replace(/^zookeeper\./, '');
    const { use } = rowOf(key) ?? {};
    const isOwn = SETTING_NAMES.some((setting) => definitionOf(setting).inZooKeeper.key === key);
    if (isOwn)
      problemList.warning(
        FILE_START,
        `ZooKeeper ignores -D${name}=${value}`,
        `\`${key}=${value}\` in the zoo.cfg`,
      );
    else if (typeof use === 'object' && 'instead' in use && hasEffect(value, use))
      problemList.note(
        FILE_START,
        `-D${name}=${value} has no effect in the simulation: ${use.instead}`,
        otherKeyOf(name) !== undefined,
        use.decidesWaits && key,
      );
  }
}

function checkKey(key: string, { use, type }: ZooCfgKey, settings: Settings, problemList: ProblemList): void {
  if (type === 'int' || type === 'long') settings.int(key, 0, 'a whole number', type);
  if (type === 'boolean') settings.flag(key, false);
  if (typeof use === 'string') return;
  const position = settings.keyPosition(key);
  if ('write' in use) {
    problemList.warning(position, `ZooKeeper ignores \`${key}\` in a zoo.cfg`, use.write);
    return;
  }
  const value = settings.text(key) ?? '';
  if (use.only === 'no' && /^(false|off|0)$/i.test(value))
    settings.warn(key, `${key}=${value} has no effect`, '`no`');
  if (!hasEffect(value, use)) return;
  problemList.note(
    position,
    `${key}=${value} has no effect in the simulation: ${use.instead}`,
    isOtherKey(key),
    use.decidesWaits && key,
  );
}

/** ZooKeeper turns an unknown key into an unused Java property, so that a typing error has no effect. */
function warnOfUnknown(key: string, settings: Settings, problemList: ProblemList): void {
  const position = settings.keyPosition(key);
  const meant = nearestNumbered(key) ?? withoutPrefix(key) ?? nearestWord(key, SETTINGS);
  if (meant === undefined) {
    problemList.warning(
      position,
      `${quotedKey(key)} has no effect in the simulation: it is not a known setting`,
      '',
    );
  } else {
    const message = `${quotedKey(key)} is not a ZooKeeper setting; ZooKeeper ignores it silently`;
    if (meant.startsWith('server.')) problemList.obstacle(meant, position, message, 'a server line', meant);
    else problemList.warning(position, message, 'a ZooKeeper setting', meant);
  }
}

/** `sever.1` and `server1` both mean `server.1`. */
function nearestNumbered(key: string): string | undefined {
  const parts = /^([a-zA-Z]+)\.?([0-9]+)$/.exec(key);
  const word = parts?.[1] === undefined ? undefined : nearestWord(parts[1], NUMBERED);
  return word === undefined ? undefined : `${word}.${parts?.[2] ?? ''}`;
}

/** In a zoo.cfg, the name of a Java property is written without its `zookeeper.`, because ZooKeeper adds it. */
function withoutPrefix(key: string): string | undefined {
  const rest = key.replace(/^zookeeper\./, '');
  return rest !== key && rowOf(rest) !== undefined ? rest : undefined;
}
