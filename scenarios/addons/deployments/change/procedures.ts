/** The procedures from the old ensemble to the new one: the one that the files imply, and others. */
import { difference } from 'es-toolkit/array';
import { configText, type EnsembleConfig, type ServerSpec } from '../../../../protocol/config.ts';
import type { Sid } from '../../../../protocol/ids.ts';
import { versionIn } from '../../../../protocol/release/release.ts';
import { compareVersions, DEFAULT_VERSION } from '../../../../protocol/release/versions.ts';
import { changesMembers, changeTo, withMembers } from '../../../../sim/model/catalogues/zoo-cfg-change.ts';
import { groupBy } from '../../../../sim/kernel/groups.ts';
import { survivalOf } from '../../../format/zoo-cfg/survival.ts';
import { BY_HAND, findingMs, type Pace, paceOf } from '../../../downtime/plans.ts';
import { type Change, deployedAs, keptIn, onlyIn, sidsOf } from './change.ts';
import { isParallel, makesPause } from './platform/kubernetes-releases.ts';
import { furtherStops, heldBackIn, needsOwnRestart, redefinedIn, stoppedIn } from './platform/stops.ts';
import { dropsTrustedLog } from './side-effects.ts';

export interface ProcedureStep {
  /**
   * `apply`: the platform starts, stops and restarts the servers. `stepDown`: a restart that leaves the others time
   * for an election. `reconfig`: a client changes the members.
   */
  readonly does: 'apply' | 'start' | 'restart' | 'stepDown' | 'stop' | 'reconfig';
  /** In their order. */
  readonly servers: readonly Sid[];
  /** The zoo.cfg after the step. */
  readonly config: EnsembleConfig;
  readonly pace: Pace;
}

export interface Procedure {
  readonly id:
    | 'statefulSet'
    | 'workloads'
    | 'compose'
    | 'inTurn'
    | 'minReady'
    | 'leaderLast'
    | 'oneByOne'
    | 'reconfig'
    | 'stopFirst'
    | 'trustEmptySnapshot'
    | 'allAtOnce';
  readonly steps: readonly ProcedureStep[];
}

const together = ({ length }: readonly Sid[]): Pace => ({ ...BY_HAND, atOnce: length, waitFor: 'started' });

const step = (
  does: ProcedureStep['does'],
  servers: readonly Sid[],
  config: EnsembleConfig,
  pace = together(servers),
): readonly ProcedureStep[] => (servers.length === 0 ? [] : [{ does, servers, config, pace }]);

export const givenProcedure = (change: Change): Procedure =>
  statedProcedure(change) ?? usualProcedure(change);

/** A team can apply one workload after the other, but has no say between the pods of one. */
export const rollsByItself = (change: Change): boolean =>
  stoppedIn(change).some((sid) => (deployedAs(change.after, sid)?.container.pod?.replicas ?? 1) > 1);

/** Why the platform restarts the servers by itself, whatever the team states. Undefined if it does not. */
export function whyNotByHand(change: Change): string | undefined {
  const [forced] = furtherStops(change).filter(({ isAvoidable }) => !isAvoidable);
  if (forced !== undefined) return `Compose stops the servers when it creates ${forced.because} anew`;
  return (change.after.setup.update?.onDelete === false && !needsOwnRestart(change)) || rollsByItself(change)
    ? 'a StatefulSet replaces its pods by itself, unless its updateStrategy is OnDelete'
    : undefined;
}

function statedProcedure(change: Change): Procedure | undefined {
  const { restarts, pauseMs = BY_HAND.minReadyMs } = change.statement;
  if (restarts === undefined || whyNotByHand(change) !== undefined) return undefined;
  if (restarts === 'allAtOnce') return allAtOnce(change);
  const pace = { ...BY_HAND, leaderLast: restarts === 'leaderLast', minReadyMs: pauseMs };
  if (canReconfigure(change)) return reconfigProcedure(change, pace);
  return { id: pace.leaderLast ? 'leaderLast' : 'inTurn', steps: inTurn(change, pace) };
}

/** What happens if the new file is simply applied. A zoo.cfg tells no order, so it gets that of a StatefulSet. */
function usualProcedure(change: Change): Procedure {
  const [from, to] = [change.before.ensemble, change.after.ensemble];
  const { deployment, setup } = change.after;
  const [added, removed] = [onlyIn(to, from), onlyIn(from, to).toReversed()];
  const all = [...added, ...removed, ...replacedIn(change)];
  if (deployment?.form === 'compose' && !needsOwnRestart(change))
    return { id: 'compose', steps: step('apply', all, to) };
  if (setup.update?.onDelete === false)
    return { id: 'statefulSet', steps: step('apply', all, to, paceOf(setup)) };
  const [first = [], ...later] = wavesOf(change);
  if (first.length > 0) {
    const waves = [[...added, ...removed, ...first], ...later];
    const paceIn = (wave: readonly Sid[]): Pace => ({ ...together(wave), waitFor: 'ready', minReadyMs: 0 });
    return { id: 'workloads', steps: waves.flatMap((wave) => step('apply', wave, to, paceIn(wave))) };
  }
  const stop = step('stop', removed, to);
  if (deployment === undefined && canReconfigure(change)) {
    const { start, reconfig, restart } = reconfigSteps(change, BY_HAND);
    return {
      id: stop.length > 0 ? 'stopFirst' : 'reconfig',
      steps: [...start, ...stop, ...reconfig, ...restart],
    };
  }
  const pace = setup.update ? paceOf(setup) : BY_HAND;
  return {
    id: 'inTurn',
    steps: [...step('start', added, to), ...stop, ...step('restart', keptIn(from, to), to, pace)],
  };
}

/**
 * No controller waits for another, so all changed workloads replace their first pods together. Differs: a workload
 * waits here for the others before its next pod, and makes no pause.
 */
function wavesOf(change: Change): readonly (readonly Sid[])[] {
  const workloadOf = (sid: Sid) => deployedAs(change.after, sid)?.container.pod?.workload;
  if (new Set(sidsOf(change.after.ensemble).map(workloadOf)).size < 2) return [];
  const redefined = redefinedIn(change);
  if (stoppedIn(change).length === 0) return [];
  const placeOf = (sid: Sid): number =>
    redefined.filter((other) => workloadOf(other) === workloadOf(sid)).indexOf(sid);
  return [...groupBy(redefined, placeOf).values()];
}

function replacedIn(change: Change): readonly Sid[] {
  if (!needsOwnRestart(change)) return stoppedIn(change);
  return difference(sidsOf(change.after.ensemble), heldBackIn(change)).toReversed();
}

const canReconfigure = ({ before: { ensemble: from, files }, after: { ensemble: to } }: Change): boolean =>
  files[0].isDistributed &&
  from.reconfigEnabled &&
  to.reconfigEnabled &&
  changesMembers(changeTo(to, [from]));

function reconfigSteps(
  { before, after }: Change,
  pace: Pace,
): Record<'start' | 'reconfig' | 'restart', readonly ProcedureStep[]> {
  const [from, to] = [before.ensemble, after.ensemble];
  const needsRestart =
    after.deployment !== undefined ||
    before.release !== after.release ||
    changeTo(to, [from]).settings !== undefined;
  return {
    start: step('start', onlyIn(to, from), withMembers(to, from), pace),
    reconfig: step('reconfig', sidsOf(to), to),
    restart: step('restart', needsRestart ? keptIn(from, to) : [], to, pace),
  };
}

/** The procedures to try if the given one is unsafe. Those that keep any two quorums overlapping come first. */
export function otherProcedures(change: Change): readonly Procedure[] {
  const { before, after } = change;
  const [from, to] = [before.ensemble, after.ensemble];
  const pauseMs = Math.ceil(findingMs(after.setup) / 10_000) * 10_000;
  const pace: Pace = { ...BY_HAND, leaderLast: true, ...(after.setup.dns && { minReadyMs: pauseMs }) };
  if (canReconfigure(change)) return [reconfigProcedure(change, pace)];
  const stages = stagesOf(from, to);
  const given = givenProcedure(change);
  const slower = { atOnce: 1, minReadyMs: pauseMs + (after.setup.update?.minReadyMs ?? 0) };
  const procedures: readonly (Procedure | false)[] = [
    stages.length > 1 && {
      id: 'oneByOne',
      steps: stages.flatMap((stage, index) => carefully(stages[index - 1] ?? from, stage, pace)),
    },
    given.id === 'statefulSet' &&
      !(isParallel(after.setup) && makesPause(change.statement) === false) && {
        id: 'minReady',
        steps: given.steps.map((one) => ({ ...one, pace: { ...one.pace, ...slower } })),
      },
    { id: 'leaderLast', steps: inTurn(change, pace) },
    !needsSnapshot(before.release) &&
      needsSnapshot(after.release) &&
      !dropsTrustedLog(after.release) &&
      !to.trustEmptySnapshot && {
        id: 'trustEmptySnapshot',
        steps: carefully(from, { ...to, trustEmptySnapshot: true }, pace),
      },
    allAtOnce(change),
  ];
  // If Compose has to stop all servers, no procedure that keeps some of them running exists.
  const isForced = furtherStops(change).some(({ isAvoidable }) => !isAvoidable);
  return isForced ? [] : procedures.filter((procedure) => procedure !== false);
}

function reconfigProcedure(change: Change, pace: Pace): Procedure {
  const [from, to] = [change.before.ensemble, change.after.ensemble];
  const { start, reconfig, restart } = reconfigSteps(change, pace);
  return {
    id: 'reconfig',
    steps: [...start, ...reconfig, ...step('stop', onlyIn(from, to), to), ...restart],
  };
}

function allAtOnce({ before: { ensemble: from }, after: { ensemble: to } }: Change): Procedure {
  const [stop, start] = [step('stop', onlyIn(from, to), to), step('start', onlyIn(to, from), to)];
  return { id: 'allAtOnce', steps: [...stop, ...step('restart', keptIn(from, to), to), ...start] };
}

/** If some containers have a new definition, the others need no restart. */
function inTurn(change: Change, pace: Pace): readonly ProcedureStep[] {
  const [from, to] = [change.before.ensemble, change.after.ensemble];
  const redefined = redefinedIn(change);
  return carefully(from, to, pace, redefined.length > 0 ? redefined : keptIn(from, to));
}

/** Only these releases can be told to start with txn logs and no snapshot, as 3.4 does. */
export const needsSnapshot = (release: string | undefined): boolean =>
  compareVersions(versionIn(release) ?? DEFAULT_VERSION, '3.5.6') >= 0;

/**
 * A server follows no leader that its file lacks. So those that leave are stopped first, or, if the quorum still needs
 * them, restarted first, which ends their lead.
 */
function carefully(
  from: EnsembleConfig,
  to: EnsembleConfig,
  pace: Pace,
  kept = keptIn(from, to),
): readonly ProcedureStep[] {
  const removed = onlyIn(from, to);
  const start = step('start', onlyIn(to, from), to, { ...pace, waitFor: 'started', leaderLast: false });
  const [restart, stop] = [step('restart', kept, to, pace), step('stop', removed, to)];
  const areSpare = votersOf(from).filter((sid) => removed.includes(sid)).length < survivalOf(from).servers;
  return areSpare
    ? [...stop, ...start, ...restart]
    : [...step('stepDown', removed, from, pace), ...start, ...restart, ...stop];
}

export const votersOf = ({ servers }: Pick<EnsembleConfig, 'servers'>): readonly Sid[] =>
  sidsOf({ servers: servers.filter(({ learnerType }) => learnerType === 'PARTICIPANT') });

/** Files of which each has one voter more or less than the one before. The last is the new one. */
function stagesOf(from: EnsembleConfig, to: EnsembleConfig): readonly EnsembleConfig[] {
  if (from.groups !== undefined || to.groups !== undefined) return [to];
  const [old, next] = [votersOf(from), votersOf(to)];
  const changed = [...difference(next, old), ...difference(old, next).toReversed()];
  return changed.map((_, index) => {
    const isLater = ({ sid }: ServerSpec): boolean => changed.indexOf(sid) > index;
    const servers = [...to.servers.filter((one) => !isLater(one)), ...from.servers.filter(isLater)];
    return { ...to, servers: servers.sort((a, b) => a.sid - b.sid) };
  });
}

/** The members as `reconfig -members` takes them. */
export const membersText = (config: EnsembleConfig): string =>
  configText({
    ...config,
    servers: config.servers.map((one) => ({ ...one, clientAddress: `0.0.0.0:${one.clientPort}` })),
  })
    .split('\n')
    .slice(0, -1)
    .join(',');
