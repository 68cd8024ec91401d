/** Puts the stops on servers and in order, and makes the plan. */
import { partition } from 'es-toolkit/array';
import { assert } from '../../../../protocol/assert.ts';
import { generateDigest } from '../../../../protocol/auth/digest-authentication-provider.ts';
import { sid } from '../../../../protocol/ids.ts';
import type { Activity, ClientPlan } from '../../../../sim/model/plan/client-plan.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { loadText } from '../../../format/loader.ts';
import { withKnownSettings } from '../servers/fit-plan.ts';
import { requestId } from '../servers/transcript.ts';
import { movedTo, operation, unknownIn } from './forms.ts';
import { type Actor, commonStops, CREDENTIALS, singleStops, type StopStep, type Stop } from './stops.ts';

/** In the order of their sids. Of two voters with the same history, the second always wins. */
export const ROLES = ['follower', 'leader', 'observer'] as const;

export interface StopPlace {
  readonly role: (typeof ROLES)[number];
  readonly isAfterRestart: boolean;
}

export interface PlacedStop extends Stop, StopPlace {
  /** The znode below which it works. */
  readonly folder: string;
}

const PLACES: readonly StopPlace[] = [false, true].flatMap((isAfterRestart) =>
  ROLES.map((role) => ({ role, isAfterRestart })),
);

/**
 * An operation that one of the releases does not know costs the connection. So it keeps only one stop, at which a guest
 * asks for it.
 */
export function stopsFor(releases: readonly string[]): readonly PlacedStop[] {
  const isKnown = ({ steps }: Stop): boolean =>
    steps.every((step) => unknownIn(step.operation, releases) === undefined);
  const all = commonStops();
  const unknown = new Map(
    all.toReversed().map((stop) => [unknownIn(stop.operation, releases), stop.operation]),
  );
  unknown.delete(undefined);
  const questions = [...unknown.values()].map((form): Stop => ({
    operation: form,
    condition: 'which some releases lack',
    steps: [{ by: 'guest', operation: form }],
  }));
  const [common, single] = [all.filter(isKnown), [...singleStops().filter(isKnown), ...questions]];
  return PLACES.flatMap((place, turn) =>
    [...common, ...single.filter((_, at) => at % PLACES.length === turn)].map((stop) => ({
      ...stop,
      ...place,
    })),
  ).map((stop, at) => inFolder(stop, `/stop-${at + 1}`));
}

function inFolder(stop: Stop & StopPlace, folder: string): PlacedStop {
  const steps = stop.steps.map((step) => ({ ...step, operation: movedTo(folder, step.operation) }));
  return { ...stop, folder, steps, operation: movedTo(folder, stop.operation) };
}

/** No two requests may race. So these are many times as long as a request, a handshake and an election take here. */
const PAUSE_MS = { step: 25, wait: 3000, election: 15_000 };

const frame = (restartMs: number, durationMs: number): string => `name: tour
description: Clients make one request at a time. In a pause, all servers restart.
ensemble:
  servers: [zk1, zk2, { name: zk3, role: observer }]
  tickTime: 2s
  snapCount: 1000
  reconfigEnabled: true
  extendedTypesEnabled: true
  enforceQuota: true
  containerCheckInterval: 1s
  superDigest: '${generateDigest(CREDENTIALS.admin)}'
network: { latency: 100us }
disks: { fsync: 100us }
timeline: [{ at: ${restartMs}ms, crash: all, restartAfter: 100ms }]
duration: ${durationMs}ms
`;

export interface ComparedRequest extends StopPlace, StopStep {
  readonly id: string;
  /** Missing for the requests with which a session begins and ends. */
  readonly stop: PlacedStop | undefined;
}

export interface RequestList {
  readonly plan: RunPlan;
  /** In order of time. */
  readonly requests: readonly ComparedRequest[];
  /** The moments at which the trees are compared: before the restart, and at the end. */
  readonly restsMs: readonly [number, number];
}

/** The plan has only the settings that all of the releases know. */
export function requestListOf(stops: readonly PlacedStop[], releases: readonly string[]): RequestList {
  const schedule = new Schedule();
  const [late, early] = partition(stops, (stop) => stop.isAfterRestart);
  schedule.pause(PAUSE_MS.election);
  for (const stop of early) schedule.add(stop, stop.steps, false);
  schedule.closeUsers();
  const restMs = schedule.pause(PAUSE_MS.wait);
  const restartMs = schedule.pause(PAUSE_MS.wait);
  schedule.pause(PAUSE_MS.election);
  for (const stop of early)
    schedule.add(
      stop,
      stop.steps.filter((step) => step.isRepeated),
      true,
    );
  for (const stop of late) schedule.add(stop, stop.steps, true);
  const endMs = schedule.pause(PAUSE_MS.wait);
  const loaded = loadText('tour.yaml', frame(restartMs, schedule.pause(PAUSE_MS.wait)));
  assert(loaded.ok, 'the frame of the API comparison is valid');
  const ensemble = releases.reduce(withKnownSettings, loaded.plan.ensemble);
  const clients = [...schedule.clients.values()];
  return {
    plan: { ...loaded.plan, ensemble, clients, release: releases[0], idleFaults: undefined },
    requests: schedule.requests,
    restsMs: [restMs, endMs],
  };
}

/** The admins keep their sessions over the restart. Users close theirs before it. */
function clientName(by: Actor, { role, isAfterRestart }: StopPlace, stop?: PlacedStop): string {
  if (by === 'guest') return `guest-at-${stop?.folder.slice(1)}`;
  return `${by === 'user' && isAfterRestart ? 'later-user' : by}-on-${role}`;
}

class Schedule {
  readonly clients = new Map<string, ClientPlan & { readonly activities: Activity[] }>();
  readonly requests: ComparedRequest[] = [];
  #nowMs = 0;

  /** Returns the time at its end. */
  pause(ms: number): number {
    return (this.#nowMs += ms);
  }

  add(stop: PlacedStop, steps: readonly StopStep[], isAfterRestart: boolean): void {
    const place = { role: stop.role, isAfterRestart };
    for (const step of steps) {
      const name = clientName(step.by, place, stop);
      const auth = operation('auth', { credentials: CREDENTIALS[step.by] });
      if (!this.clients.has(name)) this.#ask(name, { by: step.by, operation: auth }, place);
      this.#ask(name, step, place, stop);
    }
  }

  closeUsers(): void {
    for (const place of PLACES) {
      const name = clientName('user', place);
      if (this.clients.has(name)) this.#ask(name, { by: 'user', operation: operation('close') }, place);
    }
  }

  #ask(name: string, step: StopStep, place: StopPlace, stop?: PlacedStop): void {
    const { activities } = this.clients.getOrInsertComputed(name, () => ({
      name,
      servers: [sid(ROLES.indexOf(place.role) + 1)],
      address: '10.0.0.1',
      sessionTimeoutMs: 40_000,
      reads: 'local' as const,
      afterExpiry: 'stop' as const,
      startMs: this.#nowMs - PAUSE_MS.wait,
      activities: [],
    }));
    const startMs = this.pause(step.waits ? PAUSE_MS.wait : PAUSE_MS.step);
    activities.push({ startMs, repeat: { kind: 'once' }, operation: step.operation });
    this.requests.push({ ...step, ...place, stop, id: requestId(name, activities.length) });
  }
}
