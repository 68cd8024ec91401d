import fc from 'fast-check';
import { asTimeline } from '../../../sim/plan/chain.ts';
import type { Target } from '../../../sim/catalogues/targets.ts';
import type { Fault, Trigger } from '../../../sim/plan/fault-plan.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import { scenarioNames } from '../../../sim/plan/text/names.ts';
import { timeText } from '../../../sim/kernel/quantities.ts';
import type { ScenarioRun } from './scenarios.ts';
import { atEvent, crashOf, disconnectOf, lasting, type TimedFault, when } from './builders.ts';
import { learnerBehind, lostAnswers, slowServers } from './client-lag.ts';
import { beforeCalm, type ClientHabits, clientOf, type FaultPhase, timeOf } from './client-phase.ts';
import { firstSince } from './moments.ts';
import { WithoutNeedlessFaults } from './needless-faults.ts';
import { streamFault } from './stream-faults.ts';
import { definitionOf } from '../../../sim/catalogues/fault-kinds.ts';
import type { TraceEventType } from '../../../sim/trace/trace-events.ts';

/** More faults in one run hide each other more often than they add something. */
export const MAX_FAULTS = 5;
/** Too short for a session to expire. */
export const SHORT_MS = 300;
/** Half of the faults at a method of a fake come at one of its first calls, which are the least likely to be polls. */
const FIRST_CALLS = 10;

export type FaultBuilder = (target: readonly Target[], ms: number) => Fault;

/** What can happen to a client while it uses ZooKeeper. */
export const CLIENT_FAULTS = {
  pause: (target) => ({ kind: 'pause', target }),
  isolate: (target) => ({ kind: 'isolate', target }),
  crash: (target, ms) => crashOf(target, { restartAfterMs: ms }),
  disconnect: disconnectOf,
  expire: (target) => ({ kind: 'expire', target }),
} as const satisfies Readonly<Record<string, FaultBuilder>>;

/** The faults of servers that a client notices. */
export const SERVER_FAULTS = {
  crash: CLIENT_FAULTS.crash,
  pause: CLIENT_FAULTS.pause,
  isolate: CLIENT_FAULTS.isolate,
} as const satisfies Readonly<Record<string, FaultBuilder>>;

/** A fault may come just after one of these events. Mostly a request is on its way then, and its answer is lost. */
const EVENTS = ['invoked', 'invoked', 'invoked', 'answered', 'watchEvent', 'keeperState', 'entered'] as const;

/**
 * Runs of one plan with other faults and seeds. The faults are inside the fault model, and aim mostly at these clients
 * and the servers that they use. They shrink to fewer and shorter ones, or to none. The seed never shrinks. The last
 * `calmMs` of the fault phase have no drawn faults. Without clients, only servers fail.
 */
export function clientFaults(
  plan: RunPlan,
  targets: readonly string[],
  calmMs = 0,
  habits?: readonly ClientHabits[],
): fc.Arbitrary<ScenarioRun> {
  const lastMs = plan.durationMs - calmMs;
  if (lastMs <= 0)
    throw new RangeError(`the fault phase has to be longer than the option calm, ${timeText(calmMs)}`);
  const sessions = plan.clients.map(({ sessionTimeoutMs }) => sessionTimeoutMs);
  const sessionMs = sessions.length === 0 ? Infinity : Math.max(...sessions);
  const longestMs = Math.min(3 * sessionMs, Math.floor((2 * lastMs) / 3));
  const latestMs = calmMs === 0 ? lastMs : lastMs - longestMs;
  const clients = habits?.filter(({ usesZooKeeper }) => usesZooKeeper).map(({ name }) => name) ?? targets;
  const phase = { clients, habits, calmFromMs: calmMs === 0 ? undefined : lastMs, longestMs, latestMs };
  const names = plan.clients.map(({ name }) => name);
  const nameOf = scenarioNames(plan.ensemble.servers, names);
  const lag = <Part>(eighths: number, part: () => fc.Arbitrary<Part>): fc.Arbitrary<Part | undefined> =>
    clients.length === 0 ? fc.constant(undefined) : inEighths(eighths, part());
  const runs = fc
    .record({
      seed: fc.noShrink(fc.noBias(fc.nat({ max: 2 ** 31 - 1 }))),
      faults: fc.array(timedFault(phase), {
        minLength: 1,
        maxLength: MAX_FAULTS,
        size: 'max',
      }),
      // A new part belongs at the end, so that a seed of fast-check keeps drawing the parts before it.
      slow: lag(3, () => slowServers(plan, phase)),
      lost: lag(3, () => lostAnswers(phase)),
      behind: lag(1, () => learnerBehind(plan, phase)),
      cut: inEighths(1, powerCut(phase)),
      atFakes: faultsAtFakes(phase),
    })
    .map(({ seed, faults, slow, lost, behind, cut, atFakes }) => {
      const lags = [slow ?? [], lost ?? []].flat();
      const usual = lags.some(({ isAlone }) => isAlone) ? [] : faults.concat(cut ?? [], atFakes ?? []);
      const all = behind === undefined ? [...usual, ...lags.flatMap((one) => one.faults)] : [behind];
      const drawn = all.map((fault) => ({ ...fault, source: 'fuzz' }));
      const timeline = [...plan.timeline, ...asTimeline(drawn, nameOf)];
      return { plan: { ...plan, timeline }, seed: String(seed) };
    });
  return new WithoutNeedlessFaults(runs, plan.timeline.length);
}

/** A part that this many of eight runs have. It shrinks to nothing. */
const inEighths = <Part>(weight: number, arbitrary: fc.Arbitrary<Part>): fc.Arbitrary<Part | undefined> =>
  fc.oneof(
    { withCrossShrink: true },
    { weight: 8 - weight, arbitrary: fc.constant(undefined) },
    { weight, arbitrary },
  );

const server = fc.constantFrom<Target>(
  { kind: 'leader' },
  { kind: 'anyServer' },
  { kind: 'majority' },
  { kind: 'allServers' },
);

/** Machines of servers lose their power: nobody is told, and writes that no fsync has covered are lost. */
export const POWER_CUTS = (['all', 'some', 'torn'] as const).map(
  (lose): FaultBuilder =>
    (target, ms) =>
      crashOf(target, { power: 'lost', lose, restartAfterMs: ms }),
);

/** Most power cuts strike all servers, because one that keeps running gives the others what they have lost. */
function powerCut(phase: FaultPhase): fc.Arbitrary<TimedFault> {
  const target = fc.oneof(server, fc.constant<Target>({ kind: 'allServers' }));
  return withTimes(fc.record({ target, kind: fc.constantFrom(...POWER_CUTS) }), phase);
}

/**
 * Strikes a process just before or just after it calls a shared fake. Each method has the same chance, and calls are
 * counted from the start, because a program may do its work in a few seconds and then only poll.
 */
function faultsAtFakes(phase: FaultPhase): fc.Arbitrary<readonly TimedFault[] | undefined> {
  const calls = new Map<string, number>();
  for (const [method, times] of phase.habits?.flatMap(({ fakeCalls = {} }) => Object.entries(fakeCalls)) ??
    [])
    calls.set(method, (calls.get(method) ?? 0) + times);
  if (calls.size === 0) return fc.constant(undefined);
  const { pause, crash, isolate } = CLIENT_FAULTS;
  const ofMethods = [...calls].map(([method, times]) =>
    fc
      .record({
        event: fc.constantFrom('fakeCalling', 'fakeCalled'),
        count: fc.oneof(...[times, Math.min(times, FIRST_CALLS)].map((max) => fc.integer({ min: 1, max }))),
        kind: fc.constantFrom<FaultBuilder>(pause, pause, crash, crash, isolate),
        ms: fc.oneof(lengthOf(phase), fc.constant(phase.longestMs)),
      })
      .map(({ event, count, kind, ms }) => {
        const trigger = { ...firstSince(0, { event, fields: { method } }, 0), count };
        return built(kind, { kind: 'thatProcess' }, beforeCalm(trigger, ms, phase), ms);
      }),
  );
  return inEighths(6, fc.array(fc.oneof(...ofMethods), { minLength: 1, maxLength: 2 }));
}

function timedFault(phase: FaultPhase): fc.Arbitrary<TimedFault> {
  const ofServer = fc.record({ target: server, kind: fc.constantFrom(...Object.values(SERVER_FAULTS)) });
  const ofClients = ofClientsIn(phase).map((arbitrary) => ({ weight: 3, arbitrary }));
  return withTimes(ofClients.length === 0 ? ofServer : fc.oneof(...ofClients, ofServer), phase);
}

interface Injection {
  readonly target: Target;
  readonly kind: FaultBuilder;
}

/** The faults of single clients, and those between clients that talk to each other. */
function ofClientsIn({ clients, habits }: FaultPhase): readonly fc.Arbitrary<Injection>[] {
  const aimed = (names: readonly string[], kind: fc.Arbitrary<FaultBuilder>): fc.Arbitrary<Injection> =>
    fc.record({ target: clientOf({ clients: names }), kind });
  // A process without a session can fail in the same ways as a server.
  const kinds = (hasSession: boolean): fc.Arbitrary<FaultBuilder> =>
    fc.constantFrom(...Object.values(hasSession ? CLIENT_FAULTS : SERVER_FAULTS));
  if (habits === undefined) return clients.length === 0 ? [] : [aimed(clients, kinds(true))];
  const single = habits.map(({ name, usesZooKeeper }) => aimed([name], kinds(usesZooKeeper)));
  const between = habits
    .filter(({ partners }) => partners.length > 0)
    .map((one) => aimed([one.name], streamFault(one)));
  return [single, between].filter(({ length }) => length > 0).map((family) => fc.oneof(...family));
}

function withTimes(injection: fc.Arbitrary<Injection>, phase: FaultPhase): fc.Arbitrary<TimedFault> {
  return fc
    .record({ injection, trigger: triggerOf(phase), ms: lengthOf(phase) })
    .map(({ injection: { target, kind }, trigger, ms }) =>
      built(kind, target, beforeCalm(trigger, ms, phase), ms),
    );
}

/** A fault that lasts ends after `ms`. A crash has that time in itself, and the other faults have no length. */
export function built(build: FaultBuilder, target: Target, trigger: Trigger, ms: number): TimedFault {
  const timed = when(trigger, build([target], ms));
  return definitionOf(timed.fault.kind).lasts === 'always' ? lasting(ms, timed) : timed;
}

/** A fault comes at a drawn time, or at the next event of a client after that time. */
function triggerOf(phase: FaultPhase): fc.Arbitrary<Trigger> {
  const time = timeOf(phase);
  const atTime = time.map((atMs) => ({ kind: 'at', atMs }) as const);
  const atEvents = awaitedIn(phase).map(({ events, clients }) =>
    fc
      .record({
        event: fc.constantFrom(...events),
        on: clientOf({ clients }),
        count: fc.integer({ min: 1, max: 3 }),
        afterMs: time,
        delayMs: fc.constantFrom(0, 1, 2, 3, 5, 10),
      })
      .map(atEvent),
  );
  if (atEvents.length === 0) return atTime;
  return fc.oneof({ weight: atEvents.length, arbitrary: atTime }, ...atEvents);
}

/** The events that a fault may wait for, with the clients that can have them. */
function awaitedIn({ clients, habits }: FaultPhase) {
  const groups = habits?.map((one) => ({ events: eventsOf(one), clients: [one.name] })) ?? [
    { events: EVENTS, clients },
  ];
  return groups.filter((group) => group.events.length > 0 && group.clients.length > 0);
}

const eventsOf = ({ usesZooKeeper, entersSections, partners }: ClientHabits): readonly TraceEventType[] => [
  ...EVENTS.filter((event) => (event === 'entered' ? entersSections : usesZooKeeper)),
  ...(partners.length > 0 ? (['bytesSent', 'bytesSent'] as const) : []),
];

/** Half of them last for long, because a session has to expire before most recipes go wrong. */
export const lengthOf = ({ longestMs }: Pick<FaultPhase, 'longestMs'>): fc.Arbitrary<number> =>
  fc.oneof(fc.integer({ min: 1, max: longestMs }), fc.integer({ min: 1, max: SHORT_MS }));
