/** The words for the procedures of `zabsim downtime --to`, and for their steps. */
import type { Sid } from '../../../protocol/ids.ts';
import { type Change, deployedAs, sidsOf } from '../../../scenarios/addons/deployments/change/change.ts';
import {
  givenProcedure,
  rollsByItself,
  type Procedure,
  type ProcedureStep,
  votersOf,
} from '../../../scenarios/addons/deployments/change/procedures.ts';
import {
  isParallel,
  makesPause,
} from '../../../scenarios/addons/deployments/change/platform/kubernetes-releases.ts';
import { needsOwnRestart } from '../../../scenarios/addons/deployments/change/platform/stops.ts';
import { BY_HAND, type Pace } from '../../../scenarios/downtime/plans.ts';
import { listed } from '../../../sim/kernel/numbers.ts';
import { scenarioNames } from '../../../sim/model/plan/text/names.ts';
import { withServersOf } from '../../../sim/model/catalogues/zoo-cfg-change.ts';
import { seconds } from '../../text/downtime/failure-titles.ts';

export const namesIn = ({ before, after }: Change): ((sid: Sid) => string) =>
  scenarioNames(withServersOf(before.ensemble, after.ensemble).servers, []);

export const PROCEDURE_WORDS: Readonly<Record<Procedure['id'], string>> = {
  statefulSet: 'the update of the StatefulSet',
  workloads: '`kubectl apply`, which updates all changed workloads at once',
  compose: '`docker compose up -d --remove-orphans`',
  inTurn: 'one server after the other',
  stopFirst: 'stop the removed servers, and then `reconfig`',
  reconfig: '`reconfig` while all servers run',
  minReady: 'one pod at a time, with a longer minReadySeconds',
  leaderLast: 'restart one server at a time, and the leader last',
  oneByOne: 'change one voter at a time',
  trustEmptySnapshot: 'upgrade with snapshot.trust.empty=true',
  allAtOnce: 'restart all servers together',
};

/** A pause beyond the usual one may be what helps, so it belongs to the name of a procedure. */
export function procedureText({ id, steps }: Procedure): string {
  const pauseMs = Math.max(...steps.map(({ pace }) => pace.minReadyMs));
  if (id === 'minReady') return `${PROCEDURE_WORDS[id]} (${pauseMs / 1000})`;
  const hasPause = id !== 'statefulSet' && pauseMs > BY_HAND.minReadyMs;
  return PROCEDURE_WORDS[id] + (hasPause ? `, with a pause of ${seconds(pauseMs)} after each server` : '');
}

const WAITS = { ready: 'is ready', serving: 'serves', started: 'runs', nothing: 'is stopped' };

function paceText({ atOnce, waitFor, minReadyMs, leaderLast }: Pace, count: number): string {
  if (atOnce >= count && waitFor === 'started' && count > 1) return ', all at once.';
  const order =
    count === 1 ? '' : `, ${atOnce === 1 ? 'one' : atOnce} at a time${leaderLast ? ', the leader last' : ''}`;
  return `${order}. Wait until ${count === 1 ? 'it' : 'each'} ${WAITS[waitFor]}${minReadyMs > 0 ? `, and ${seconds(minReadyMs)} more` : ''}.`;
}

export function stepText({ does, servers, config, pace }: ProcedureStep, change: Change): string {
  const names = (sids: readonly Sid[]): string => listed(sids.map(namesIn(change)));
  if (does === 'stop') return `Stop ${names(servers)}.`;
  if (does === 'stepDown')
    return `Restart ${names(servers)} slowly, so that another server leads${paceText(pace, servers.length)}`;
  if (does === 'reconfig') return 'Run `reconfig -members` with the new server lines.';
  const observers = sidsOf(config).filter((sid) => !votersOf(config).includes(sid));
  const isFinal = votersOf(config).join() === votersOf(change.after.ensemble).join();
  const own = servers.some((sid) => !sidsOf(config).includes(sid))
    ? ', and the line of the server itself'
    : '';
  const file = isFinal
    ? 'the new file'
    : `the voters ${names(votersOf(config))}${observers.length > 0 ? `, and ${names(observers)} observing` : ''}${own}`;
  if (does !== 'apply')
    return `${does === 'start' ? 'Start' : 'Restart'} ${names(servers)} with ${file}${paceText(pace, servers.length)}`;
  const verbOf = (sid: Sid): string =>
    !sidsOf(config).includes(sid)
      ? 'remove'
      : sidsOf(change.before.ensemble).includes(sid)
        ? 'replace'
        : 'create';
  const parts = [...new Set(servers.map(verbOf))].map(
    (verb) => `${verb} ${names(servers.filter((sid) => verbOf(sid) === verb))}`,
  );
  return `Let it ${parts.join('; ')}${paceText(pace, servers.length)}`;
}

/** How a user restarts one server with its new definition. */
function byHandText({ steps }: Procedure, change: Change): readonly string[] {
  const { after } = change;
  const sid = steps.find(({ does }) => does === 'restart')?.servers[0];
  if (sid === undefined) return [];
  const given = deployedAs(after, sid)?.container.name ?? '';
  const name = /^\w[\w.-]*$/.test(given) ? given : 'NAME';
  if (after.deployment?.form === 'compose')
    return [
      `Replace each container by itself, as in \`docker compose up -d --no-deps ${needsOwnRestart(change) ? '--force-recreate ' : ''}${name}\`.`,
    ];
  if (after.setup.update === undefined && !rollsByItself(change))
    return givenProcedure(change).id === 'workloads' ? ['Apply each workload by itself.'] : [];
  const strategy = after.setup.update?.onDelete
    ? 'With the updateStrategy OnDelete, Kubernetes replaces no pod.'
    : 'Set updateStrategy to OnDelete.';
  return [`${strategy} Delete each pod yourself, as in \`kubectl delete pod ${name}\`.`];
}

const PAUSE_NEEDS_RELEASE =
  'The pause needs Kubernetes 1.34 or later. With podManagementPolicy Parallel, older releases ignore minReadySeconds.';

export function stepLines(procedure: Procedure, change: Change): readonly string[] {
  const { steps } = procedure;
  return [
    ...byHandText(procedure, change),
    ...(procedure.id === 'minReady' && isParallel(change.after.setup) && !makesPause(change.statement)
      ? [PAUSE_NEEDS_RELEASE]
      : []),
    ...steps.map((step, index) => `${steps.length > 1 ? `${index + 1}. ` : ''}${stepText(step, change)}`),
  ];
}
