/** The added faults of the runs that are not among the fixed cases (cases.ts). */
import { chunk } from 'es-toolkit/array';
import { defined } from '../../../protocol/assert.ts';
import type { Target } from '../../../sim/model/catalogues/targets.ts';
import type { Trigger } from '../../../sim/model/plan/fault-plan.ts';
import { lasting, when } from '../generator/builders.ts';
import {
  built,
  CLIENT_FAULTS,
  MAX_FAULTS,
  POWER_CUTS,
  SERVER_FAULTS,
  SHORT_MS,
} from '../generator/client-faults.ts';
import {
  heldLearner,
  learnerRoles,
  maxDelayMs,
  maxHeldMs,
  slowDisks,
  slowLinks,
} from '../generator/client-lag.ts';
import type { RandomSource, Weights } from '../generator/random-source.ts';
import { aimedAt, delayOf, roomAfter, triggerAt, weightOf } from './aim.ts';
import { caseFaults } from './cases.ts';
import { type Injection, networkFault } from './network-faults.ts';
import { hasCode, lastMsOf, sessionMsOf, type Setting, stepsOf } from './setting.ts';
import { type Chain, STEP_FAULTS, type StepFault } from './step-faults.ts';
import type { CodeStep } from './steps.ts';
import { streamFault } from './stream-faults.ts';
import { type Draw, stretchedRuns } from './stretches.ts';

/**
 * The share of `scattered` runs in scenarios about servers, or about Java processes that talk to each other. No other
 * kind of run injects faults between such processes.
 */
const SCATTERED_SHARE = 0.7;

/** In every fourth turn, such a run has a bad network instead. */
const NETWORK_TURN = 4;

/** The kinds of random run take turns, so that a test with few runs has each of them. */
export function randomFaults(setting: Setting, random: RandomSource, turn?: number): readonly Chain[] {
  const stretched = stretchedRuns(setting);
  const turns = stretched.length === 0 ? TURNS : turnsWith(stretched);
  const planned = turn === undefined ? undefined : defined(turns[turn % turns.length], 'a kind of run');
  if (planned !== undefined && stretched.includes(planned)) return planned(setting, random);
  const hasStreams = setting.habits?.some(({ partners }) => partners.length > 0) === true;
  if ((hasStreams || !hasCode(setting.plan)) && random.chance(SCATTERED_SHARE))
    return (turn !== undefined && turn % NETWORK_TURN === NETWORK_TURN - 1 ? badNetwork : scattered)(
      setting,
      random,
    );
  const chains = (planned ?? random.oneOf(turns))(setting, random);
  return chains.length > 0 ? chains : scattered(setting, random);
}

/** After the first time, one of the runs that stretch work comes after this many others. */
const TURNS_PER_STRETCH = 5;

const turnsWith = (stretched: readonly Draw[]): readonly Draw[] => [
  ...stretched,
  ...chunk(TURNS, TURNS_PER_STRETCH).flatMap((others, index) => [
    ...others,
    defined(stretched[index % stretched.length], 'a kind of run'),
  ]),
];

const WEIGHTED_FAULTS: Weights<StepFault> = Object.values(STEP_FAULTS).map((fault) => [fault.weight, fault]);

function atSomeOf(
  steps: readonly CodeStep[],
  fault: StepFault,
  setting: Setting,
  random: RandomSource,
): readonly Chain[] {
  const suited = steps.map((step) => [weightOf(fault, step), step] as const).filter(([weight]) => weight > 0);
  const length = suited.length === 0 ? 0 : random.int(Math.ceil(fault.perRun / 2), fault.perRun);
  const chosen = Array.from({ length }, () => random.weighted(suited));
  return aimedAt(chosen, fault, setting, random);
}

/** A run has one or two kinds of fault, because more hide each other: a restart also repairs a lost watch. */
const atSteps: Draw = (setting, random) =>
  Array.from({ length: random.int(1, 2) }, () => random.weighted(WEIGHTED_FAULTS)).flatMap((fault) =>
    atSomeOf(stepsOf(setting), fault, setting, random),
  );

const only =
  (fault: StepFault): Draw =>
  (setting, random) =>
    atSomeOf(stepsOf(setting), fault, setting, random);

/** Repeats an observed case, and adds faults during the recovery. It prefers case 0, an expiry, as the hardest. */
const inRecovery =
  (faults: Weights<StepFault>): Draw =>
  (setting, random) => {
    const recoveries = setting.observations
      .slice(1)
      .flatMap(({ steps }, number) =>
        steps.length === 0 ? [] : [[number === 0 ? 6 : 1, { steps, number }] as const],
      );
    if (recoveries.length === 0) return [];
    const { number, steps } = random.weighted(recoveries);
    const first = caseFaults(number, setting, random) ?? [];
    return [...first, ...atSomeOf(steps, random.weighted(faults), setting, random)];
  };

/** Several clients are away at about the same time, as in a deployment, so each misses what happens to the others. */
const together: Draw = (setting, random) => {
  const { crash, pause, isolate } = CLIENT_FAULTS;
  const mostMs = Math.ceil(Math.min(0.6 * sessionMsOf(setting), lastMsOf(setting) / 4));
  const fromMs = random.int(Math.floor(mostMs / 2), Math.max(mostMs, lastMsOf(setting) - 2 * mostMs));
  const kinds = random.oneOf([[crash], [crash, pause], [crash, pause, isolate]]);
  return random.some(random.shuffled(setting.targets), 0.8).map((name) => {
    const kind = random.oneOf(kinds);
    const ms = random.int(kind === crash ? 1 : Math.ceil(mostMs / 2), mostMs);
    const atMs = fromMs + random.int(0, Math.floor(mostMs / 4));
    return [built(kind, { kind: 'client', name }, { kind: 'at', atMs }, ms)];
  });
};

/** With this many holds, a learner is behind during most writes of a run. */
const MAX_HOLDS = 60;

/**
 * A learner falls behind again and again, so its clients read data that other clients have already replaced. Such a run
 * has no other added faults. If one of them ended a session, the held learner would keep that client connected, and
 * even correct code would stay in a section for longer than its `overlap`.
 */
const learnerBehind: Draw = (setting, random) => {
  const { ensemble, clients } = setting.plan;
  if (setting.targets.length === 0) return [];
  // Code with its own library may ask for any timeout.
  const sessions = clients.map(({ external, sessionTimeoutMs }) =>
    external === true ? ensemble.minSessionTimeout : Math.min(sessionTimeoutMs, ensemble.maxSessionTimeout),
  );
  const mostMs = Math.min(longestMsOf(setting), maxHeldMs(ensemble, Math.min(...sessions)));
  const ms = random.int(Math.ceil(0.75 * mostMs), mostMs);
  // Between two holds, the learner has a quarter of their length to catch up.
  const interval = { kind: 'constant', ms: Math.ceil(1.25 * ms) } as const;
  const untilMs = lastMsOf(setting) - ms;
  const fromMs = random.int(0, Math.max(0, untilMs - MAX_HOLDS * interval.ms));
  const trigger: Trigger = { kind: 'every', interval, fromMs, untilMs, times: MAX_HOLDS };
  return [[lasting(ms, when(trigger, heldLearner(random.oneOf(learnerRoles(ensemble)))))]];
};

const longestMsOf = (setting: Setting): number =>
  Math.max(1, Math.floor(Math.min(3 * sessionMsOf(setting), (2 * lastMsOf(setting)) / 3)));

/** Any faults of any processes, to find what no expert has thought of. Half of the faults are long. */
const scattered: Draw = (setting, random) =>
  Array.from({ length: random.int(1, MAX_FAULTS) }, () => {
    const isOfClient = setting.targets.length > 0 && random.chance(hasCode(setting.plan) ? 0.6 : 0.3);
    const [build, target] = isOfClient ? ofClient(setting, random) : ofServers(setting, random);
    const ms = random.int(1, Math.min(longestMsOf(setting), random.oneOf([SHORT_MS, Infinity])));
    return [built(build, target, anyTrigger(ms, setting, random), ms)];
  });

/** A bad network needs time to do harm, and other faults would hide what it does. */
const badNetwork: Draw = (setting, random) =>
  Array.from({ length: random.int(1, 2) }, () => {
    const [build, target] = networkFault(setting, random);
    const ms = random.int(Math.ceil(longestMsOf(setting) / 4), longestMsOf(setting));
    return [built(build, target, anyTrigger(ms, setting, random), ms)];
  });

/** The order of the kinds of random run. Faults that the first fixed cases lack come first. */
const TURNS: readonly Draw[] = [
  only(STEP_FAULTS.absence),
  atSteps,
  learnerBehind,
  inRecovery([[1, STEP_FAULTS.expiredSession]]),
  together,
  inRecovery([[1, STEP_FAULTS.lostRequest]]),
  only(STEP_FAULTS.slowWrite),
  scattered,
  atSteps,
  badNetwork,
  atSteps,
  scattered,
  inRecovery(WEIGHTED_FAULTS),
  atSteps,
  learnerBehind,
  atSteps,
  scattered,
  badNetwork,
  together,
  badNetwork,
];

/** A fault of one client. A process that does not use ZooKeeper gets the same kinds of fault as a server. */
function ofClient({ targets, habits }: Setting, random: RandomSource): Injection {
  const name = random.oneOf(targets);
  const own = habits?.find((client) => client.name === name);
  const target: Target = { kind: 'client', name };
  if (own !== undefined && own.partners.length > 0 && random.chance(0.5))
    return [streamFault(own, random), target];
  return [random.oneOf(Object.values(own?.usesZooKeeper === false ? SERVER_FAULTS : CLIENT_FAULTS)), target];
}

/** A fault of servers. Most power cuts hit all, because a server that stays up restores what the others lost. */
function ofServers(setting: Setting, random: RandomSource): Injection {
  const { plan, targets } = setting;
  const all: Target = { kind: 'allServers' };
  const target = random.oneOf<Target>([{ kind: 'leader' }, { kind: 'anyServer' }, { kind: 'majority' }, all]);
  const slow = random.oneOf([slowDisks, slowLinks])(random.int(1, maxDelayMs(plan.ensemble)));
  return random.weighted<Injection>([
    [6, [random.oneOf(Object.values(SERVER_FAULTS)), target]],
    [hasCode(setting.plan) ? 1 : 3, [random.oneOf(POWER_CUTS), random.oneOf([target, all])]],
    [targets.length === 0 ? 0 : 1, [() => slow, all]],
  ]);
}

/** A drawn time, or a moment just after a step of any client. */
function anyTrigger(ms: number, setting: Setting, random: RandomSource): Trigger {
  const step = random.chance(0.5) ? random.anyOf(stepsOf(setting)) : undefined;
  const occurrence = random.anyOf(
    step?.occurrences.filter(({ atMs }) => roomAfter(atMs, setting) >= ms) ?? [],
  );
  if (step === undefined || occurrence === undefined)
    return {
      kind: 'at',
      atMs: random.int(0, Math.max(0, lastMsOf(setting) - (setting.calmMs > 0 ? ms : 1))),
    };
  const idleMs = Math.min(occurrence.idleMs, roomAfter(occurrence.atMs, setting) - ms);
  return triggerAt(step, occurrence, delayOf(step, idleMs, [0, 1, 2, 3, 5, 10], random), ms, setting);
}
