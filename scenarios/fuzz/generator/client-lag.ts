/** Faults that break no server and no session, but make clients learn things late or never. */
import fc from 'fast-check';
import type { EnsembleConfig } from '../../../protocol/config.ts';
import type { Target } from '../../../sim/catalogues/targets.ts';
import type { Fault, Trigger, When } from '../../../sim/plan/fault-plan.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import { ALL_SERVERS, atEvent, disconnectOf, lasting, later, type TimedFault, when } from './builders.ts';
import { beforeCalm, clientOf, type FaultPhase, timeOf } from './client-phase.ts';

export interface Lag {
  readonly faults: readonly TimedFault[];
  /** Whether the run has none of the usual faults. A lag shrinks to this. */
  readonly isAlone: boolean;
}

/**
 * The longest time that an fsync or a packet takes on a slow disk or link. What is under way when the fault ends is
 * still slow, and counts against the deadlines of the code, so this has to be little.
 */
export const maxDelayMs = ({ tickTime }: EnsembleConfig): number => Math.min(100, Math.ceil(tickTime / 4));

export const slowDisks = (ms: number): Fault => ({
  kind: 'slowDisk',
  target: ALL_SERVERS,
  fsync: { kind: 'constant', ms },
});

export const slowLinks = (ms: number): Fault => ({
  kind: 'link',
  between: [[{ kind: 'followers' }], ALL_SERVERS],
  oneWay: false,
  latency: { kind: 'constant', ms },
});

export const STALLED_DISKS: Fault = { kind: 'stallDisk', target: ALL_SERVERS };

/** A follower or observer hears nothing from its leader, and goes on answering reads. */
export const heldLearner = (kind: 'anyFollower' | 'anyObserver'): Fault => ({
  kind: 'hold',
  between: [[{ kind: 'leader' }], [{ kind }]],
  oneWay: true,
});

export const learnerRoles = ({ servers }: EnsembleConfig): readonly ('anyFollower' | 'anyObserver')[] =>
  servers.some(({ learnerType }) => learnerType === 'OBSERVER')
    ? ['anyFollower', 'anyObserver']
    : ['anyFollower'];

/**
 * The longest time for which a learner is held. The learner keeps its leader, and its clients keep their sessions: a
 * client pings after a third of its timeout, and the leader asks for the pings after half a tick, which is at most a
 * quarter of the timeout.
 */
export const maxHeldMs = ({ tickTime, syncLimit }: EnsembleConfig, sessionMs: number): number =>
  Math.ceil(Math.min(sessionMs, syncLimit * tickTime) / 4);

const mostlyNotAlone = fc.oneof({ withCrossShrink: true }, fc.constant(true), {
  weight: 9,
  arbitrary: fc.constant(false),
});

/** Recipes create most, and a create does the most harm if it is repeated. */
const WRITES = ['create', 'create', 'create', 'set', 'delete', 'writes'] as const;

/** A trigger counts up to this many requests from the start, because some code does all its work at once. */
const MAX_REQUESTS = 16;

const upTo = (max: number): fc.Arbitrary<number> => fc.noBias(fc.integer({ min: 1, max }));

type RequestTrigger = Extract<Trigger, When> & { readonly on: Target };

/** One request of a client: one of its first, or one of the next after a drawn time. */
const requestOf = (phase: FaultPhase, operations: readonly string[]): fc.Arbitrary<RequestTrigger> =>
  fc
    .record({
      on: clientOf(phase),
      operation: fc.constantFrom(...operations),
      moment: fc.oneof(
        fc.record({ afterMs: fc.constant(0), count: fc.oneof(upTo(3), upTo(MAX_REQUESTS)) }),
        fc.record({ afterMs: timeOf(phase), count: upTo(3) }),
      ),
    })
    .map(({ on, operation, moment }) => ({
      ...atEvent({ event: 'invoked', fields: { operation }, ...moment }),
      on,
    }));

/**
 * All servers are slow. Mostly that begins with a write, and the client loses its connection before the answer can
 * come. A read without a `sync` may then miss the write.
 */
export function slowServers({ ensemble, clients }: RunPlan, phase: FaultPhase): fc.Arbitrary<Lag> {
  const max = maxDelayMs(ensemble);
  const delay = fc.noBias(fc.integer({ min: Math.ceil(max / 5), max }));
  const halfSessionMs = Math.min(...clients.map(({ sessionTimeoutMs }) => sessionTimeoutMs)) / 2;
  return fc
    .record({
      isAlone: mostlyNotAlone,
      fault: fc.oneof(delay.map(slowDisks), delay.map(slowLinks), fc.constant(STALLED_DISKS)),
      start: fc.oneof(
        timeOf(phase).map((atMs) => ({ kind: 'at', atMs }) as const),
        { weight: 3, arbitrary: requestOf(phase, WRITES) },
      ),
      delayMs: fc.constantFrom(1, 2, 5),
      length: upTo(phase.longestMs),
    })
    .map(({ isAlone, fault, start, delayMs, length }) => {
      const ms = fault === STALLED_DISKS ? Math.min(length, Math.ceil(halfSessionMs)) : length;
      const trigger = beforeCalm(start, Math.max(ms, delayMs), phase);
      const loss = start.kind === 'when' ? [later(delayMs, disconnectOf([start.on]))] : [];
      return { isAlone, faults: [lasting(ms, when(trigger, fault)), ...loss] };
    });
}

/** The connection breaks this long after the request. The longer time is enough for a write between distant sites. */
const UNANSWERED_MS = [20, 300] as const;

/** Few requests of a client matter, so a run loses the answers to up to this many of them. */
const MAX_LOST_ANSWERS = 8;

/** The servers carry out some requests of one client, which loses its connection instead of getting each answer. */
export const lostAnswers = (phase: FaultPhase): fc.Arbitrary<Lag> =>
  fc
    .record({
      isAlone: mostlyNotAlone,
      request: requestOf(phase, ['create', 'set', 'delete', 'writes', 'writes', 'writes', 'all', 'all']),
      counts: fc.noBias(
        fc.uniqueArray(upTo(MAX_REQUESTS), { minLength: 1, maxLength: MAX_LOST_ANSWERS, size: 'max' }),
      ),
      ms: fc.constantFrom(...UNANSWERED_MS),
    })
    .map(({ isAlone, request, counts, ms }) => ({
      isAlone,
      faults: counts
        .toSorted((a, b) => a - b)
        .flatMap((count) => [
          {
            trigger: beforeCalm({ ...request, count }, ms, phase),
            fault: { kind: 'hold', between: [ALL_SERVERS, [request.on]], oneWay: true },
            ending: { kind: 'untilNext' },
          },
          later(ms, disconnectOf([request.on])),
        ]),
    }));

/** With this many repetitions, most writes of a short run meet a learner that is behind. */
const MAX_HOLDS = 40;

/**
 * A learner is behind, so its clients read what other clients have already replaced. That happens at one write, or
 * again and again to any learner. A run has no other drawn faults then: a held learner would keep a client connected
 * whose session they have ended, and right code would stay in a section for longer than its `overlap`.
 */
export function learnerBehind({ ensemble, clients }: RunPlan, phase: FaultPhase): fc.Arbitrary<TimedFault> {
  // Code with its own library may ask for any timeout.
  const sessions = clients.map(({ external, sessionTimeoutMs }) =>
    external === true ? ensemble.minSessionTimeout : Math.min(sessionTimeoutMs, ensemble.maxSessionTimeout),
  );
  const max = Math.max(1, Math.min(phase.longestMs, maxHeldMs(ensemble, Math.min(...sessions))));
  return fc
    .record({
      role: fc.constantFrom(...learnerRoles(ensemble)),
      ms: fc.noBias(fc.integer({ min: Math.ceil(max / 2), max })),
      start: fc.oneof(requestOf(phase, ['writes']), {
        weight: 3,
        arbitrary: fc.record({ fromMs: fc.oneof(fc.constant(0), timeOf(phase)), times: upTo(MAX_HOLDS) }),
      }),
    })
    .map(({ role, ms, start }) => {
      const trigger = 'kind' in start ? beforeCalm(start, ms, phase) : repeatedly(start, ms, phase);
      return lasting(ms, when(trigger, heldLearner(role)));
    });
}

/** Between two holds of this length, the learner has a quarter of that time to catch up. */
const repeatedly = (
  { fromMs, times }: { readonly fromMs: number; readonly times: number },
  ms: number,
  { calmFromMs, latestMs }: FaultPhase,
): Trigger => ({
  kind: 'every',
  interval: { kind: 'constant', ms: Math.ceil(1.25 * ms) },
  fromMs,
  untilMs: calmFromMs === undefined ? latestMs : calmFromMs - ms,
  times,
});
