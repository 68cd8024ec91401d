/**
 * One kind of stall, again and again, for about as long as one of the servers' own limits. Most end before anybody
 * gives up. All that has waited then happens at once, so events coincide that are usually far apart.
 */
import type { NumberValue } from '../../../protocol/setting-definition.ts';
import { definitionOf, SETTING_NAMES } from '../../../protocol/settings.ts';
import type { Target } from '../../../sim/model/catalogues/targets.ts';
import type { ClientPlan } from '../../../sim/model/plan/client-plan.ts';
import type { Fault } from '../../../sim/model/plan/fault-plan.ts';
import { ALL_SERVERS, at, crashOf, disconnectOf, lasting, LEADER } from './builders.ts';
import { create, once, set } from './clients.ts';
import type { RunDraft } from './draft.ts';
import { extraClient, type RunOutline } from './extra-clients.ts';
import { randomFor, type RandomSource, type Weights } from './random-source.ts';
import type { Schedule } from './schedule.ts';
import type { EnsembleSettings } from './settings.ts';

/** Later stalls would only repeat the earlier ones. */
const LAST_MS = 12_000;
/** By this time, the first leader usually serves. */
const FIRST_LEADER_MS = 900;
const CONNECT_MS = 300;
/** A longer burst would make its run far dearer than others. The profile key `load` reaches larger limits. */
const MAX_BURST = 30;

const ANY_SERVER: readonly Target[] = [{ kind: 'anyServer' }];

/** The first fault lasts, and the second happens when it begins. The leader weighs most, as it has most timers. */
const STALLS: Weights<readonly [Fault, Fault?]> = [
  [3, [{ kind: 'pause', target: LEADER }]],
  [1, [{ kind: 'pause', target: ANY_SERVER }]],
  [1, [{ kind: 'stallDisk', target: ANY_SERVER }]],
  [1, [{ kind: 'hold', between: [ANY_SERVER, ALL_SERVERS], oneWay: true }]],
  [1, [{ kind: 'isolate', target: [{ kind: 'anyClient' }] }, disconnectOf([{ kind: 'lastStruck' }])]],
];

interface Stall {
  readonly atMs: number;
  readonly ms: number;
}

export function stallsOf({ stalls }: RunDraft, outline: RunOutline): Pick<Schedule, 'faults' | 'clients'> {
  if (stalls === undefined) return { faults: [], clients: [] };
  const random = randomFor('stalls', stalls);
  const [fault, first] = random.weighted(STALLS);
  const times = drawTimes(random, outline);
  const victims = times.flatMap((stall, index) => drawVictim(random, outline, stall, index));
  return {
    faults: [
      ...times.flatMap(({ atMs, ms }) => [lasting(ms, at(atMs, fault)), ...(first ? [at(atMs, first)] : [])]),
      ...victims.map(({ crash }) => crash),
    ],
    clients: [
      ...victims.map(({ client }) => client),
      ...(random.chance(0.5) ? [drawBursts(random, outline, times)] : []),
    ],
  };
}

function drawTimes(random: RandomSource, { settings, durationMs }: RunOutline): readonly Stall[] {
  const { tickTime, syncLimit } = settings;
  const limits = new Set([
    ...limitsOf(settings, 'ms'),
    ...limitsOf(settings, 'ticks').map((ticks) => ticks * tickTime),
  ]);
  // Other faults are long enough to end a role, so only one run in four goes beyond syncLimit.
  const longestMs = Math.max(syncLimit * tickTime, random.chance(0.25) ? durationMs / 2 : 0);
  const thresholds = [...limits].filter((ms) => tickTime <= ms && ms <= longestMs);
  const stalls: Stall[] = [];
  for (let atMs = random.int(500, 1500); atMs < Math.min(durationMs, LAST_MS);) {
    const ms = Math.ceil((random.oneOf(thresholds) * random.int(70, 110)) / 100);
    stalls.push({ atMs, ms });
    atMs += ms + random.int(200, 1500);
  }
  return stalls;
}

/** A client with an ephemeral znode that dies so early that its session is due during the stall, if there is time. */
function drawVictim(random: RandomSource, outline: RunOutline, { atMs, ms }: Stall, index: number) {
  const { minSessionTimeout, tickTime } = outline.settings;
  const diesMs = atMs + random.int(0, ms) - minSessionTimeout - Math.floor(tickTime / 2);
  if (diesMs < FIRST_LEADER_MS || diesMs >= outline.durationMs) return [];
  const name = `victim${index + 1}`;
  const startMs = diesMs - CONNECT_MS;
  const client: ClientPlan = {
    ...extraClient(name, outline, [once(startMs, create('/{client}', { ephemeral: true }))]),
    sessionTimeoutMs: minSessionTimeout,
    startMs,
  };
  return { client, crash: at(diesMs, crashOf([{ kind: 'client', name }], { forGood: true })) };
}

/** A client that begins each stall with as many writes as a limit counts, give or take one. */
function drawBursts(random: RandomSource, outline: RunOutline, stalls: readonly Stall[]): ClientPlan {
  const { settings, durationMs: untilMs } = outline;
  const limits = [...limitsOf(settings, 'count'), ...Object.values(settings.constants ?? {}).map(Number)];
  const limit = random.oneOf([2, ...limits.filter((count) => count > 2 && count <= MAX_BURST)]);
  const bursts = stalls.map(({ atMs }) => {
    const times = limit + random.int(-1, 1);
    const repeat = { kind: 'backToBack', inFlight: times, untilMs, times } as const;
    return { startMs: atMs, repeat, operation: set('/') };
  });
  return extraClient('burster', outline, bursts);
}

/** The values of all settings of this type. */
const limitsOf = (settings: EnsembleSettings, type: NumberValue['type']): readonly number[] =>
  SETTING_NAMES.filter((name) => definitionOf(name).value.type === type).map((name) =>
    Number(settings[name]),
  );
