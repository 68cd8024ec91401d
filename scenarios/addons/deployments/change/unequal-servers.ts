/** Tells which settings each server has in the runs, if the servers of a file differ. */
import { difference, intersection } from 'es-toolkit/array';
import type { Sid } from '../../../../protocol/ids.ts';
import { SETTING_NAMES } from '../../../../protocol/settings.ts';
import type { OwnFile } from '../../../format/zoo-cfg/own-file.ts';
import { type Change, deployedAs, fileOf, serversOf, sidsOf, type Version } from './change.ts';
import { redefinedIn } from './platform/stops.ts';

/** A server that differs in one of these accepts what the others cannot read, or drops them too soon. */
const AGREED = [
  'juteMaxBuffer',
  'extendedTypesEnabled',
  'tickTime',
  'skipACL',
  'localSessionsEnabled',
] as const;

const isLikeFirst = (version: Version, sid: Sid, model: Version): boolean =>
  deployedAs(version, sid)?.release === serversOf(model)[0]?.release &&
  haveSameSettings(fileOf(version, sid), model.files[0]);

/** The servers that keep their definition while others get a new one. */
function stayingIn(change: Change): readonly Sid[] {
  const redefined = redefinedIn(change);
  const kept = intersection(sidsOf(change.before.ensemble), sidsOf(change.after.ensemble));
  return redefined.length === 0 ? [] : difference(kept, redefined);
}

/** The servers that already have what this change gives to others. */
export function changedEarlier(change: Change): readonly Sid[] {
  const { before, after } = change;
  return stayingIn(change).filter(
    (sid) => !isLikeFirst(before, sid, before) && isLikeFirst(before, sid, after),
  );
}

/** In the runs, a server has the settings of the first old one, or else those of the first new one. */
export function unequalServers(change: Change): readonly string[] {
  const { before, after } = change;
  const [staying, earlier] = [stayingIn(change), changedEarlier(change)];
  const modelOf = (version: Version, sid: Sid): Version =>
    earlier.includes(sid) ? after : staying.includes(sid) ? before : version;
  const differs = (version: Version): boolean =>
    version.warnings.some(({ cause }) => cause === 'membersDiffer') ||
    version.files.some(({ config }) =>
      AGREED.some((name) => config[name] !== version.files[0].config[name]),
    ) ||
    (staying.length > 0
      ? !sidsOf(version.ensemble).every((sid) => isLikeFirst(version, sid, modelOf(version, sid)))
      : new Set(serversOf(version).map(({ release }) => release)).size > 1 ||
        !version.files.every((file) => haveSameSettings(file, version.files[0])));
  return [before, after]
    .filter(differs)
    .map(({ path }) => `the differences between the servers of ${path}; all run as the first one`);
}

const haveSameSettings = (one: OwnFile, other: OwnFile): boolean =>
  SETTING_NAMES.every((name) => one.config[name] === other.config[name]);
