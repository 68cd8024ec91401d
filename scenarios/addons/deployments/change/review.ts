/** What the two files tell of a change without a run, and which parts of it no run has. */
import { isStandalone, type ServerSpec } from '../../../../protocol/config.ts';
import { createVerifier } from '../../../../protocol/quorum.ts';
import { versionIn } from '../../../../protocol/release/release.ts';
import { compareVersions, lineOf, DEFAULT_VERSION } from '../../../../protocol/release/versions.ts';
import { idOf, listedServers, mountOf } from '../read/findings.ts';
import { isKind } from '../read/objects.ts';
import { type Problem, toProblem } from '../../../io/problem.ts';
import { risk } from '../../../format/zoo-cfg/risks.ts';
import { separateQuorums } from '../../../format/zoo-cfg/separate-quorums.ts';
import { placeOf } from '../../../format/zoo-cfg/own-file.ts';
import { placed } from '../read/zoo-cfgs.ts';
import { type Change, deployedAs, imageOf, onlyIn, serversOf, sidsOf, type Version } from './change.ts';
import { accountOf } from './differences/account.ts';
import { afterStatement, type Fact, type Gaps, wordsFor, wordsForImages, wordsForUntold } from './gaps.ts';
import { movedData, type MovedData, withoutSnapshots } from './moved-data.ts';
import { serviceBlockers, showsInRuns } from './no-service.ts';
import { brokenChecks, doubtsAboutChecks } from './platform/checks.ts';
import { lostEntrances } from './platform/entrances.ts';
import { fixedFields, lostPeers, otherOwner } from './platform/hurdles.ts';
import { isParallel } from './platform/kubernetes-releases.ts';
import { movedProject } from './platform/moved-project.ts';
import { obstaclesOf, possibleObstacles } from './platform/obstacles.ts';
import { heldBackIn, leavesServersAlone } from './platform/stops.ts';
import { givenProcedure, votersOf } from './procedures.ts';
import { droppedLogs, newDefects, sideEffectsOf } from './side-effects.ts';
import { unequalServers } from './unequal-servers.ts';
import { untestedIn } from './untested.ts';

export interface Review {
  /** Why the new servers wouldn't run, or not as the ensemble that their lines describe. Nothing is run then. */
  readonly mistakes: readonly Problem[];
  /** What stops the change unless the operator does more than to apply the file. The runs assume that this is done. */
  readonly hurdles: readonly Problem[];
  /** One of the `hurdles` loses writes, or leaves them behind. No run shows that. */
  readonly losesWrites: boolean;
  /** With any of these, the change is not called safe. */
  readonly notRehearsed: readonly string[];
  /** Whether one of these is a part of the files, so that every procedure has it. */
  readonly hasUnrunParts: boolean;
  /** What the change does that no run shows, in whole sentences. */
  readonly sideEffects: readonly string[];
  readonly moved: MovedData;
  /** No server stops, and nothing that a server reads changes. Nothing is run then. */
  readonly isIdle: boolean;
  /** The lines of a statement that would remove some of `notRehearsed`. */
  readonly words: readonly string[];
  /** The names with which a statement's `accepts` would remove others. */
  readonly toAccept: readonly string[];
  /** Some of them are parts of this very change. */
  readonly needsReview: boolean;
}

export function review(change: Change): Review {
  const { untold, statement } = change;
  const isIdle = leavesServersAlone(change);
  const { open, conditions, questions, hasOtherImage } = accountOf(change);
  const ofServers = isIdle || untold ? NOTHING : reviewOfServers(change, questions);
  const move = movedProject(change);
  const ofData = [...otherOwner(change), ...move.errors];
  const unrun = [...open, ...ofServers.unrun];
  const gaps = afterStatement(change, {
    facts: [...ofServers.facts, ...move.questions.map(toFact), ...(isIdle ? unseenFiles(change) : [])],
    differences: [...unrun, ...ofServers.differences],
  });
  const facts = gaps.facts.map(({ message }) => message);
  const isImageOpen = gaps.differences.length > 0 && (hasOtherImage || ofServers.hasUnknownImage);
  const untested = isIdle ? [] : untestedIn(change);
  const lost = lostEntrances(change);
  const losesClients = statement.clients === 'unchanged';
  return {
    isIdle,
    moved: ofServers.moved,
    losesWrites: ofData.length > 0 || ofServers.losesWrites,
    hasUnrunParts: [...gaps.differences, ...facts].some((gap) =>
      [...unrun, ...ofServers.questions].includes(gap),
    ),
    sideEffects: [...new Set([...ofServers.sideEffects, ...conditions])],
    mistakes: [...(change.errors ?? []), ...ofServers.mistakes],
    hurdles: [
      ...fixedFields(change),
      ...ofData,
      ...obstaclesOf(change),
      ...(ofServers.mistakes.some(({ cause }) => cause === 'failingCheck') ? [] : brokenChecks(change)),
      ...ofServers.hurdles,
      ...(losesClients ? lost : []),
    ],
    notRehearsed: [
      ...untested.map(({ text }) => text),
      ...new Set(
        isIdle
          ? []
          : untold?.map(
              ({ file, line, message }) => `the restart of the servers, because ${message} (${file}:${line})`,
            ),
      ),
      ...facts.filter((gap) => ofServers.questions.includes(gap)),
      ...gaps.differences,
      ...facts.filter((gap) => !ofServers.questions.includes(gap)),
    ],
    words: [
      ...(isIdle ? [] : wordsForUntold(change)),
      ...(isImageOpen ? wordsForImages(change) : []),
      ...wordsFor(gaps.facts),
      ...(lost.length > 0 && !losesClients ? ['clients: unchanged # they keep their connect strings'] : []),
    ],
    toAccept: untested.map(({ name }) => name),
    needsReview: gaps.differences.length > 0,
  };
}

const toFact = (message: string): Fact => ({ message });

interface OfServers
  extends
    Pick<Gaps, 'differences'>,
    Pick<Review, 'mistakes' | 'hurdles' | 'sideEffects' | 'moved' | 'losesWrites'> {
  readonly facts: readonly Fact[];
  readonly hasUnknownImage: boolean;
  /** Those of the `facts` that a side effect brings. */
  readonly questions: readonly string[];
  /** The differences that every procedure has. */
  readonly unrun: readonly string[];
}

const NOTHING: OfServers = {
  ...{ facts: [], differences: [], questions: [], unrun: [], mistakes: [], hurdles: [], sideEffects: [] },
  moved: { emptied: [], isUnknown: false },
  losesWrites: false,
  hasUnknownImage: false,
};

/** What follows from the zoo.cfg of the servers, and from their restart. */
function reviewOfServers(change: Change, unknownsOfLines: readonly string[]): OfServers {
  const { before, after } = change;
  const inFile = (problems: readonly Problem[]): readonly Problem[] =>
    after.deployment ? placed(problems, after.deployment) : problems;
  const [sideEffects, moved] = [sideEffectsOf(change), movedData(change)];
  const checks = doubtsAboutChecks(change);
  const [mixed, halfLost] = [mixedFolders(change), halfLostData(before)];
  const questions = [
    ...sideEffects.flatMap(({ question }) => question ?? []),
    ...unknownsOfLines,
    ...checks.facts,
    ...possibleObstacles(change),
  ];
  const isInTurn = givenProcedure(change).steps.some(
    ({ does, pace }) => does === 'restart' && pace.waitFor !== 'started',
  );
  return {
    moved,
    questions,
    hasUnknownImage: hasUnknownImage(change),
    losesWrites: halfLost.length > 0 || (mixed.length > 0 && !checksFolders(after)),
    sideEffects: sideEffects.map(({ text }) => text),
    mistakes: [...mistakesOf(change), ...unlistedPods(change), ...inFile(droppedLogs(change))],
    hurdles: [
      ...inFile([
        ...mixed,
        ...suddenTls(change),
        ...halfLost,
        ...newDefects(change).filter(({ cause }) => cause),
      ]),
      ...withoutSnapshots(change),
      ...stuckPod(change),
      ...(isInTurn ? lostPeers(change) : []),
    ],
    facts: [
      ...questions.map(toFact),
      ...[before, after].flatMap(({ deployment }) => deployment?.notRead ?? []),
    ],
    unrun: [
      ...checks.differences,
      ...surgingPods(change),
      ...staleTemplates(change).map(
        ({ host }) => `the start of ${host} from the old template, because of \`partition\``,
      ),
      ...(hasUnknownImage(change)
        ? ['the new image, because a tag tells no release; give --release and --to-release']
        : []),
      ...(moved.isUnknown
        ? ['the move of the data to other folders or volumes; a server without its files starts empty']
        : []),
    ],
    differences: [
      ...[twoQuorums, leavingQuorum, laterNames, unequalServers].flatMap((find) => find(change)),
      ...before.conflicts.map(({ message }) => message),
    ],
  };
}

const HIDDEN_PART = 'a part of a server that stands in another file';

/** These files may have changed a server, although the given ones have not. */
const unseenFiles = ({ before, after }: Change): readonly Fact[] =>
  [before, after].flatMap(({ deployment }) => [
    ...(deployment?.notRead ?? []).filter(
      ({ unreadKind }) => deployment?.isMerged === true || unreadKind === 'servers',
    ),
    ...(deployment?.form === 'compose' && deployment.servers.some(({ container }) => container.hidden)
      ? [{ message: `not read: ${HIDDEN_PART}`, unread: HIDDEN_PART }]
      : []),
  ]);

/** With OrderedReady, updateStatefulSet waits for a pod that is not ready, also if its template has been repaired. */
function stuckPod({ repaired = [], after }: Change): readonly Problem[] {
  const { setup, deployment } = after;
  const container = deployment?.servers.at(-1)?.container;
  if (repaired.length === 0 || !container || setup.update?.onDelete !== false || isParallel(setup)) return [];
  const message =
    'a pod of the old file cannot become ready, and with podManagementPolicy OrderedReady, Kubernetes does not replace it';
  return [
    toProblem(container.countAt, message, '`kubectl delete pod` for that pod, once the new file is applied'),
  ];
}

function mistakesOf(change: Change): readonly Problem[] {
  const { conflicts, warnings, deployment } = change.after;
  const found = [
    ...conflicts.filter(({ cause }) => cause),
    ...warnings.filter(({ cause }) => cause === 'twoQuorums'),
    ...serviceBlockers(change).filter((one) => !showsInRuns(one)),
  ];
  const servers = deployment?.servers ?? [];
  const extra = servers.find((one) => idOf(one) === undefined && listedServers(one).length < servers.length);
  if (found.length > 0 || extra === undefined || servers.length === 1) return [...new Set(found)];
  return [risk('wrongId', extra.container.countAt, `${extra.container.name} is in no server line`)];
}

const valueOf = ({ files }: Version, key: string): string | undefined => files[0].lines.get(key)?.value;

function foldersOf(version: Version): readonly [snapshots: string, logs: string] {
  const [data = '', logs = data] = ['dataDir', 'dataLogDir'].map((key) =>
    valueOf(version, key)?.replace(/\/+$/, ''),
  );
  return [data, logs];
}

/** FileTxnSnapLog.checkSnapDir exists since 3.4.12 and 3.5.4. */
function checksFolders({ release }: Version): boolean {
  const version = versionIn(release) ?? DEFAULT_VERSION;
  return compareVersions(version, lineOf(version) === '3.5' ? '3.5.4' : '3.4.12') >= 0;
}

function mixedFolders({ before, after }: Change): readonly Problem[] {
  const [old, next] = [before, after].map((version) => new Set(foldersOf(version)).size);
  if (old !== 1 || next !== 2 || losesData(before)) return [];
  const effect = checksFolders(after)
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

/**
 * For snapshots and txn logs: whether a new container lacks them. `docker compose up` keeps even anonymous volumes, but
 * a swarm gives each new task new ones.
 */
function lostFolders(version: Version): readonly boolean[] {
  const { deployment, warnings } = version;
  const [server] = serversOf(version);
  const isKnown = server !== undefined && warnings.some(({ cause }) => cause === 'noLastingVolume');
  const isDocker = deployment?.form === 'compose';
  return foldersOf(version).map((folder) => {
    const mount = isKnown ? mountOf(server, folder, isDocker) : undefined;
    const keepsAnonymous = isDocker && !server?.container.isInSwarm;
    return (
      isKnown && (keepsAnonymous ? mount === undefined || mount.isEmpty === true : mount?.lasts !== true)
    );
  });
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

const hasUnknownImage = ({ before, after }: Change): boolean =>
  imageOf(before) !== imageOf(after) && (before.release === undefined || after.release === undefined);
