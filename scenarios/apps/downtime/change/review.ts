/** What the two files tell of a change without a run, and which parts of it no run has. */
import { isStandalone, type ServerSpec } from '../../../../protocol/config.ts';
import type { Sid } from '../../../../protocol/ids.ts';
import { createVerifier } from '../../../../protocol/quorum.ts';
import { versionIn } from '../../../../protocol/release/release.ts';
import { compareVersions, lineOf, NEWEST } from '../../../../protocol/release/versions.ts';
import { SETTING_NAMES } from '../../../../protocol/settings.ts';
import { listed } from '../../../../sim/kernel/numbers.ts';
import { idOf, listedServers, mountOf } from '../../../format/deployment/findings.ts';
import { isKind } from '../../../format/deployment/objects.ts';
import { type Problem, toProblem } from '../../../io/problem.ts';
import { hazard } from '../../../format/zoo-cfg/hazards.ts';
import { separateQuorums } from '../../../format/zoo-cfg/separate-quorums.ts';
import { type OwnFile, placeOf } from '../../../format/zoo-cfg/own-file.ts';
import { endsContainer, placed } from '../../../format/deployment/zoo-cfgs.ts';
import {
  type Change,
  deployedAs,
  fileOf,
  imageOf,
  onlyIn,
  serversOf,
  sidsOf,
  type Version,
} from './change.ts';
import { accountOf } from './differences/account.ts';
import { movedData, type MovedData } from './moved-data.ts';
import { heldBackIn, redefinedIn, votersOf } from './routes.ts';
import { droppedLogs, sideEffectsOf } from './side-effects.ts';

export interface Review {
  /** Why the new file is not the ensemble that its server lines describe. Nothing is run then. */
  readonly mistakes: readonly Problem[];
  /** What stops the change unless the operator does more than to apply the file. The runs assume that this is done. */
  readonly hurdles: readonly Problem[];
  /** With any of these, the change is not called safe. */
  readonly notRehearsed: readonly string[];
  /** Whether one of these is a part of the files, so that every route has it. */
  readonly hasUnrunParts: boolean;
  /** What the change does that no run shows, in whole sentences. */
  readonly sideEffects: readonly string[];
  readonly moved: MovedData;
}

export function review(change: Change): Review {
  const { before, after } = change;
  const hurdles = [
    ...fixedFields(change),
    ...mixedFolders(change),
    ...suddenTls(change),
    ...halfLostData(before),
  ];
  const inFile = (problems: readonly Problem[]): readonly Problem[] =>
    after.deployment ? placed(problems, after.deployment) : problems;
  const sideEffects = sideEffectsOf(change);
  const moved = movedData(change);
  const { open, conditions } = accountOf(change);
  const unrun = [
    ...sideEffects.flatMap(({ doubt }) => doubt ?? []),
    ...open,
    ...surgingPods(change),
    ...staleTemplates(change).map(
      ({ host }) => `the start of ${host} from the old template, because of \`partition\``,
    ),
    ...otherImage(change),
    ...(moved.isUnknown
      ? ['the move of the data to other folders or volumes; a server without its files starts empty']
      : []),
  ];
  return {
    moved,
    hasUnrunParts: unrun.length > 0,
    sideEffects: [...new Set([...sideEffects.map(({ text }) => text), ...conditions])],
    mistakes: [...mistakesOf(after), ...unlistedPods(change), ...inFile(droppedLogs(change))],
    hurdles: inFile(hurdles),
    notRehearsed: [
      ...new Set([
        ...unrun,
        ...twoQuorums(change),
        ...leavingQuorum(change),
        ...laterNames(change),
        ...unequalServers(change),
        ...[before, after]
          .flatMap(({ deployment }) => deployment?.notRead ?? [])
          .map(({ message }) => message),
        ...before.conflicts.map(({ message }) => message),
      ]),
    ],
  };
}

function mistakesOf({ conflicts, warnings, deployment }: Version): readonly Problem[] {
  const found = [
    ...conflicts.filter(({ cause }) => cause),
    ...warnings.filter(
      (one) => one.cause === 'twoQuorums' || one.cause === 'sharedPort' || endsContainer(one),
    ),
  ];
  const servers = deployment?.servers ?? [];
  const extra = servers.find((one) => idOf(one) === undefined && listedServers(one).length < servers.length);
  if (found.length > 0 || extra === undefined || servers.length === 1) return [...new Set(found)];
  return [hazard('wrongId', extra.container.countAt, `${extra.container.name} is in no server line`)];
}

/** ValidateStatefulSetUpdate allows only some fields to change. */
function fixedFields({ before, after }: Change): readonly Problem[] {
  const [old, next] = [before, after].map(({ deployment }) => deployment?.servers[0]?.container);
  if (old?.immutable === undefined || next?.immutable === undefined || old.name !== next.name) return [];
  const keys = Object.keys({ ...old.immutable, ...next.immutable });
  const changed = keys.filter((key) => old.immutable?.[key] !== next.immutable?.[key]);
  const message = `Kubernetes refuses to change ${listed(changed)} of a StatefulSet`;
  const remedy = 'a new StatefulSet; `kubectl delete --cascade=orphan` keeps the pods of the old one';
  return changed
    .slice(0, 1)
    .map((key) => toProblem(next.pod?.workload.get('spec').get(key).at ?? next.countAt, message, remedy));
}

const valueOf = ({ files }: Version, key: string): string | undefined => files[0].lines.get(key)?.value;

function foldersOf(version: Version): readonly [snapshots: string, logs: string] {
  const [data = '', logs = data] = ['dataDir', 'dataLogDir'].map((key) =>
    valueOf(version, key)?.replace(/\/+$/, ''),
  );
  return [data, logs];
}

/** FileTxnSnapLog.checkSnapDir exists since 3.4.12 and 3.5.4. */
function mixedFolders({ before, after }: Change): readonly Problem[] {
  const [old, next] = [before, after].map((version) => new Set(foldersOf(version)).size);
  if (old !== 1 || next !== 2 || losesData(before)) return [];
  const version = versionIn(after.release) ?? NEWEST;
  const effect =
    compareVersions(version, lineOf(version) === '3.5' ? '3.5.4' : '3.4.12') >= 0
      ? 'exits with "Snapshot directory has log files"'
      : 'starts without their txns';
  return [
    toProblem(
      placeOf(after.files[0], 'dataLogDir'),
      `the txn logs get a folder of their own, and a server whose old logs are still in dataDir ${effect}`,
      'log.* moved to version-2 in dataLogDir while each server is stopped, after a copy of its data',
    ),
  ];
}

/** A server accepts both kinds of connection only with portUnification (QuorumCnxManager.Listener). */
function suddenTls({ before, after }: Change): readonly Problem[] {
  const isOn = (key: string): readonly boolean[] =>
    [before, after].map((one) => valueOf(one, key) === 'true');
  if (
    new Set(isOn('sslQuorum')).size === 1 ||
    isOn('portUnification').every(Boolean) ||
    isStandalone(before.config)
  )
    return [];
  return [
    toProblem(
      placeOf(after.files[0], 'sslQuorum'),
      'sslQuorum changes, and a server without portUnification refuses the connections of those with the other value',
      'three changes: portUnification=true, then sslQuorum, then portUnification=false',
    ),
  ];
}

/** For snapshots and txn logs: whether a new pod lacks them. `docker compose up` keeps even anonymous volumes. */
function lostFolders(version: Version): readonly boolean[] {
  const { deployment, warnings } = version;
  const [server] = deployment?.form === 'manifest' ? deployment.servers : [];
  const isKnown = server !== undefined && warnings.some(({ cause }) => cause === 'noLastingVolume');
  return foldersOf(version).map((folder) => isKnown && mountOf(server, folder, false)?.lasts !== true);
}

export const losesData = (version: Version): boolean => lostFolders(version).every(Boolean);

/** The runs have pods that lose all their files, but none that lose only one kind. */
const halfLostData = (version: Version): readonly Problem[] =>
  new Set(lostFolders(version)).size === 1
    ? []
    : version.warnings.filter(({ cause }) => cause === 'noLastingVolume');

/** A new pod below the partition gets the old template (newVersionedStatefulSetPod). */
function staleTemplates(change: Change): readonly ServerSpec[] {
  const { before, after } = change;
  if (revisionOf(before) === revisionOf(after)) return [];
  const stale = onlyIn(after.ensemble, before.ensemble).filter((sid) => heldBackIn(change).includes(sid));
  return after.config.servers.filter(({ sid }) => stale.includes(sid));
}

const revisionOf = (version: Version): string => serversOf(version)[0]?.container.revision ?? '';

/** If the server lines stand in the template, the old one has none for a new pod (QuorumPeer.start). */
const unlistedPods = (change: Change): readonly Problem[] =>
  staleTemplates(change).flatMap(({ sid, host }) => {
    const { name, pod } = deployedAs(change.after, sid)?.container ?? {};
    if (pod === undefined || !revisionOf(change.after).includes(host)) return [];
    return toProblem(
      pod.workload.get('spec.updateStrategy.rollingUpdate.partition').at,
      `${name} is below the partition, so it gets the old template, which has no server line for it`,
      `a partition of at most ${change.before.ensemble.servers.length}`,
    );
  });

/** The default strategy of a Deployment starts the new pod while the old one still runs, with the same id. */
const surgingPods = ({ after }: Change): readonly string[] =>
  serversOf(after).flatMap(({ container: { pod } }) => {
    if (pod === undefined || !isKind(pod.workload, 'Deployment')) return [];
    const strategy = pod.workload.get('spec.strategy');
    const stopsFirst =
      strategy.get('type').text === 'Recreate' || /^0%?$/.test(strategy.get('rollingUpdate.maxSurge').text);
    return stopsFirst ? [] : ['an old and a new pod of one server side by side; set the strategy Recreate'];
  });

/** The runs have no failure beside the change, and with one, these quorums could each elect a leader. */
function twoQuorums({ before, after }: Change): readonly string[] {
  const sides = before.config.reconfigEnabled ? undefined : separateQuorums(before.files[0], after.files[0]);
  if (!sides?.flat().every((sid) => sidsOf(after.config).includes(sid))) return [];
  const [old, next] = sides.map((sids) => sids.join(', '));
  return [
    `a failure during the change: the old file has a quorum (${old}) that shares no server with one of the new (${next})`,
  ];
}

/** A quorum acknowledges writes that the other servers do not have yet. In the runs, no server lags. */
const leavingQuorum = ({ before, after }: Change): readonly string[] =>
  createVerifier(before.ensemble).containsQuorum(
    new Set(onlyIn(before.ensemble, after.ensemble).filter((sid) => votersOf(before.ensemble).includes(sid))),
  )
    ? ['a server that lags: those that leave are a quorum, so only they may have the last writes']
    : [];

/** Names that come earlier only help the pods to find each other. */
const laterNames = ({ before: { setup: old }, after: { setup: next } }: Change): readonly string[] =>
  old.dns?.onlyReady === next.dns?.onlyReady || (next.dns !== undefined && next.dns.onlyReady !== true)
    ? []
    : ['the change of how pods get their names; it holds at once, so it can stop this rollout too'];

const otherImage = ({ before, after }: Change): readonly string[] =>
  imageOf(before) !== imageOf(after) && (before.release === undefined || after.release === undefined)
    ? ['the new image, because a tag tells no release; give --release and --to-release']
    : [];

/** A server that differs in one of these accepts what the others cannot read, or drops them too soon. */
const AGREED = [
  'juteMaxBuffer',
  'extendedTypesEnabled',
  'tickTime',
  'skipACL',
  'localSessionsEnabled',
] as const;

/** In the runs, all old servers are alike, and so are all that get a new definition. The others stay as they were. */
function unequalServers(change: Change): readonly string[] {
  const { before, after } = change;
  const redefined = redefinedIn(change);
  const stays = (sid: Sid): boolean =>
    redefined.length > 0 && !redefined.includes(sid) && sidsOf(before.ensemble).includes(sid);
  const isLikeFirst = (version: Version, sid: Sid, model: Version): boolean =>
    deployedAs(version, sid)?.release === serversOf(model)[0]?.release &&
    haveSameSettings(fileOf(version, sid), model.files[0]);
  const differs = (version: Version): boolean =>
    version.warnings.some(({ cause }) => cause === 'membersDiffer') ||
    version.files.some(({ config }) =>
      AGREED.some((name) => config[name] !== version.files[0].config[name]),
    ) ||
    (version === after && sidsOf(after.ensemble).some(stays)
      ? !sidsOf(after.ensemble).every((sid) => isLikeFirst(after, sid, stays(sid) ? before : after))
      : new Set(serversOf(version).map(({ release }) => release)).size > 1 ||
        !version.files.every((file) => haveSameSettings(file, version.files[0])));
  return [before, after]
    .filter(differs)
    .map(({ path }) => `the differences between the servers of ${path}; all run as the first one`);
}

const haveSameSettings = (one: OwnFile, other: OwnFile): boolean =>
  SETTING_NAMES.every((name) => one.config[name] === other.config[name]);
