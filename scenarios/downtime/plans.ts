/** Makes the plan in which one failure happens to an ensemble with its clients. */
import { ledBy } from '../format/first-leader.ts';
import { type EnsembleConfig, isStandalone } from '../../protocol/config.ts';
import type { Sid } from '../../protocol/ids.ts';
import { attemptsMs } from '../../sim/judge/checkers/recovery/majority-serves.ts';
import type { Activity, ClientPlan } from '../../sim/model/plan/client-plan.ts';
import { withTimeline } from '../../sim/model/plan/edit-plan.ts';
import type { Target } from '../../sim/model/catalogues/targets.ts';
import type { Fault, FaultOf, TimelineEntry, Trigger } from '../../sim/model/plan/fault-plan.ts';
import { newClient } from '../../sim/model/plan/new-client.ts';
import { FOR_EVER } from '../../sim/model/plan/plan-defaults.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import { grantedMs } from '../explain/experiments/other-settings.ts';
import { crashOf, named } from '../fuzz/generator/builders.ts';
import { type Failure, isAtElection, isOfDisk } from './failures.ts';
import type { StrandedLibrary } from './stranded-libraries.ts';
import { dataMs, readyMs, type Watched } from './watch.ts';
import type { PodRules } from '../format/ensemble-reader.ts';

/** What all runs of one table have in common. Only a deployment has rules for pods. */
export interface Setup extends PodRules {
  /** The release in the image of a Compose file or a manifest. A flag may have replaced it in the `plan`. */
  readonly imageRelease?: string | undefined;
  /** The ensemble and its environment, without clients and faults. */
  readonly plan: RunPlan;
  /** The session timeouts that clients ask for. Each has its own clients. */
  readonly sessionsMs: readonly number[];
  /** The number of clients for each session timeout, if a comparison has fixed that for all its variants. */
  readonly clients?: number;
  /** Only for a Kubernetes manifest: the client libraries that keep using the addresses of pods that were replaced. */
  readonly stranded?: readonly StrandedLibrary[];
  /** How long the first start of the pods takes. If they never start, or the run is cut off, `failedStart` is set. */
  readonly startsInMs?: number;
  readonly failedStart?: Watched;
  /** For a deployment: messages that name the simulation's assumptions, followed by the input that was not read. */
  readonly assumed?: readonly string[] | undefined;
  /** If the servers have different settings: the file whose settings all of them get. */
  readonly settingsOf?: string | undefined;
}

/** How many clients each session timeout gets: enough that almost every server has one. */
export const clientsPerTimeout = ({ servers }: EnsembleConfig): number => Math.max(12, 3 * servers.length);

const clientName = (timeout: number, index: number): string => `app${timeout + 1}-${index + 1}`;

const WRITER = 'writer';

/** The clients of a failure's run that have the session timeout with this index. The one writer has the first. */
export const clientNames = (ensemble: EnsembleConfig, timeout: number): readonly string[] => [
  ...Array.from({ length: clientsPerTimeout(ensemble) }, (_, index) => clientName(timeout, index)),
  ...(timeout === 0 ? [WRITER] : []),
];

/** In this time the servers elect their first leader, or all clients find a server. */
export const START_UP_MS = 3000;
/** A failure that leaves no quorum lasts at least this long. */
const REPAIR_MS = 30_000;
/** The time from the deletion of a pod until the server in the new pod starts. */
export const NEW_POD_MS = 5000;

export type Pace = Pick<FaultOf<'rollout'>, 'atOnce' | 'waitFor' | 'minReadyMs' | 'leaderLast'>;

export const BY_HAND: Pace = { atOnce: 1, waitFor: 'serving', minReadyMs: START_UP_MS, leaderLast: false };

export const paceOf = ({ update }: Setup): Pace =>
  update ? { ...BY_HAND, waitFor: 'ready', atOnce: update.atOnce, minReadyMs: update.minReadyMs } : BY_HAND;

/** Returns the plan with the DNS settings and the health probes of the Kubernetes manifest. */
export const podPlan = ({ plan, dns, supervisor }: Setup): RunPlan => ({
  ...plan,
  ...(dns && { dns }),
  ...(supervisor && { supervisor }),
});

/** How long servers may need to find a new pod: until the DNS cache expires, plus one attempt of `initLimit`. */
export const findingMs = ({ plan: { ensemble }, dns }: Setup): number =>
  (dns?.cacheMs ?? 0) + ensemble.initLimit * ensemble.tickTime;

/** The clients for all session timeouts. `activitiesOf` gets a client's index in the returned list. */
export function clientsOf(
  { plan, sessionsMs, clients: length = clientsPerTimeout(plan.ensemble) }: Setup,
  startMs: number,
  activitiesOf: (index: number) => readonly Activity[],
): readonly ClientPlan[] {
  return sessionsMs.flatMap((sessionTimeoutMs, timeout) =>
    Array.from({ length }, (_, index) => ({
      ...newClient(clientName(timeout, index), plan),
      sessionTimeoutMs,
      startMs,
      activities: activitiesOf(timeout * length + index),
    })),
  );
}

/**
 * How long the fault lasts, or undefined if the failed servers stay away or are restarted at once. A paused leader
 * resumes soon after the followers have given it up, because it does most harm while clients still look for a server.
 */
export function faultMs({ fate, leavesQuorum, forMs }: Failure, config: EnsembleConfig): number | undefined {
  if (forMs !== undefined) return forMs;
  const silenceMs = isStandalone(config) ? undefined : config.syncLimit * config.tickTime;
  if (fate === 'restartedInTurn' || fate === 'replacedInTurn') return undefined;
  if (fate === 'evicted') return leavesQuorum ? undefined : NEW_POD_MS;
  if (fate === 'paused' && silenceMs !== undefined) return silenceMs + 2000;
  return leavesQuorum ? undefined : Math.max(REPAIR_MS, 2 * (silenceMs ?? 0));
}

/** The plan for one failure. `patience` multiplies the time that the run leaves for the service to return. */
export function planOf(setup: Setup, failure: Failure, patience: number): RunPlan {
  const { ensemble: led, renamed } = isAtElection(failure)
    ? { ensemble: setup.plan.ensemble, renamed: (sid: Sid) => sid }
    : ledBy(setup.plan.ensemble, failure.leader);
  const ensemble = { ...led, servers: led.servers.toSorted((a, b) => a.sid - b.sid) };
  // A probe may kill a server whose disk has failed, and a supervisor starts one again that has exited.
  const plan = { ...(replacesPods(failure) || isOfDisk(failure) ? podPlan(setup) : setup.plan), ensemble };
  // A server that starts before its peer caches the failed lookup of that peer's name for some time.
  const namesMs = 2 * (plan.dns?.negativeCacheMs ?? 0);
  // `startsInMs` was measured with one seed. With another, each pod may just miss a probe and wait for the next.
  const podsMs = plan.supervisor
    ? (setup.startsInMs ?? 0) + ensemble.servers.length * readyMs(plan.supervisor)
    : 0;
  const upMs = START_UP_MS + namesMs + podsMs;
  const struck = failure.struck.map(renamed);
  // The server that would win an election must be a follower here, so it is down while the others elect a leader.
  const handover = isAtElection(failure)
    ? [entry({ kind: 'at', atMs: upMs }, crash(named(struck), 'kept', START_UP_MS))]
    : [];
  const startMs =
    upMs + handover.length * (2 * START_UP_MS + dataMs(plan) + namesMs + readyMs(plan.supervisor));
  const faultAtMs = startMs + START_UP_MS;
  const readers = clientsOf({ ...setup, plan }, startMs, () => [requests(faultAtMs, false)]);
  const writer = readers
    .slice(0, 1)
    .map((one) => ({ ...one, name: WRITER, activities: [requests(faultAtMs, true)] }));
  const clients = [...readers, ...writer];
  const forMs = faultMs(failure, ensemble);
  // Elections may fail for a long time and still succeed, so they get the deadline of the promise `majority-serves`.
  const electingMs = isAtElection(failure) ? attemptsMs(plan, 1) : 0;
  const durationMs =
    faultAtMs + SPREAD_MS + (forMs ?? 0) + electingMs + patience * recoveryMs(setup, failure);
  const timeline = timelineOf(
    setup,
    { ...failure, struck, leader: renamed(failure.leader) },
    faultAtMs,
    forMs,
  );
  return withTimeline({ ...plan, name: failure.id, clients, durationMs }, [...handover, ...timeline]);
}

/** The kind of fault that makes the disk hang or fill up in this failure. */
const diskFaultOf = ({ fate }: Failure): 'stallDisk' | 'fullDisk' =>
  fate === 'diskHung' ? 'stallDisk' : 'fullDisk';

const replacesPods = ({ fate }: Failure): boolean => fate === 'evicted' || fate === 'replacedInTurn';

/** The time in which the service usually returns. */
function recoveryMs(setup: Setup, failure: Failure): number {
  const { plan, sessionsMs, supervisor } = setup;
  const { ensemble } = plan;
  const { fate, struck, leavesQuorum } = failure;
  const restartMs = 2 * START_UP_MS + dataMs(plan);
  if (fate === 'restartedInTurn') return struck.length * restartMs;
  const podMs = NEW_POD_MS + findingMs(setup) + readyMs(supervisor) + paceOf(setup).minReadyMs;
  if (replacesPods(failure)) return struck.length * (podMs + restartMs);
  if (fate === 'killed' && leavesQuorum) return restartMs;
  const sessionMs = grantedMs(Math.max(...sessionsMs), ensemble);
  const isSilent = leavesQuorum && fate !== 'paused';
  return restartMs + Math.max(sessionMs, isSilent ? ensemble.syncLimit * ensemble.tickTime : 0);
}

/** The seed draws the moment of the failure from this period, so that it falls on any part of a tick. */
const SPREAD_MS = 2000;

/** All servers are assumed to have logged the last write after this time. */
const QUIET_MS = 500;

function soonAfter(fromMs: number): Trigger {
  const interval = { kind: 'uniform', minMs: 1, maxMs: SPREAD_MS } as const;
  return { kind: 'every', interval, fromMs, untilMs: fromMs + SPREAD_MS + 1000, times: 1 };
}

/**
 * Keeps a client busy until the failure begins, so that every timeout runs from that moment. Later requests are not
 * needed: the outages of a run say when a request could have been served.
 */
function requests(faultAtMs: number, writes: boolean): Activity {
  const interval = { kind: 'constant', ms: writes ? 50 : 500 } as const;
  return {
    startMs: faultAtMs - 500,
    repeat: { kind: 'every', interval, untilMs: faultAtMs + SPREAD_MS, times: FOR_EVER },
    operation: writes ? WRITE : READ,
  };
}

export const WRITE = { op: 'setData', path: '/', data: { kind: 'text', text: '{n}' }, version: -1 } as const;
const READ = { op: 'exists', path: '/', watch: false } as const;

function timelineOf(
  setup: Setup,
  failure: Failure,
  atMs: number,
  forMs: number | undefined,
): readonly TimelineEntry[] {
  const { id, fate, leavesQuorum, struck } = failure;
  const trigger = soonAfter(atMs);
  const servers = named(struck);
  // Real servers do not always elect the highest sid, so the fault targets the role of leader where it can.
  const target: readonly Target[] =
    (id.startsWith('leader') || id === 'drain') && leavesQuorum ? [{ kind: 'leader' }] : servers;
  const ending = forMs === undefined ? undefined : ({ kind: 'for', ms: forMs } as const);
  switch (fate) {
    case 'killed':
      return [entry(trigger, crash(target, 'kept', forMs))];
    case 'powerLost':
      return [entry(trigger, crash(target, 'lost', forMs))];
    case 'paused':
      return [{ ...entry(trigger, { kind: 'pause', target }), ending }];
    case 'cutOff':
      return [{ ...entry(trigger, { kind: 'isolate', target }), ending }];
    case 'diskHung':
    case 'diskFull': {
      const fault = { kind: diskFaultOf(failure), target } as const;
      // The disk fails after the last write, because a write could remove the server before the election.
      if (isAtElection(failure))
        return [
          entry(soonAfter(atMs + SPREAD_MS + QUIET_MS), fault),
          entry(
            { kind: 'then', delayMs: QUIET_MS },
            { kind: 'restart', target: [{ kind: 'leader' }], onlyIfDown: false },
          ),
        ];
      // A server that could not write has exited, or has lost a thread. So it is restarted once its disk has space.
      const restart =
        fate === 'diskFull' && forMs !== undefined
          ? [entry({ kind: 'then', delayMs: forMs + 1 }, { kind: 'restart', target, onlyIfDown: false })]
          : [];
      return [{ ...entry(trigger, fault), ending }, ...restart];
    }
    case 'restartedInTurn':
      return [entry(trigger, { kind: 'rollout', target, ...BY_HAND })];
    case 'evicted':
      return [entry(trigger, { kind: 'deletePod', target, restartAfterMs: NEW_POD_MS })];
    case 'replacedInTurn':
      return [entry(trigger, { kind: 'rollout', target, ...paceOf(setup), restartAfterMs: NEW_POD_MS })];
  }
}

export const entry = (trigger: Trigger, fault: Fault): TimelineEntry => ({
  trigger,
  fault,
  ending: undefined,
  text: '',
  source: 'zabsim downtime',
});

export const crash = (
  target: readonly Target[],
  power: 'kept' | 'lost',
  restartAfterMs?: number,
): FaultOf<'crash'> =>
  crashOf(target, {
    power,
    lose: power === 'lost' ? 'some' : 'none',
    ...(restartAfterMs !== undefined && { restartAfterMs }),
  });
