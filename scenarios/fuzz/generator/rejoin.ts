import type { Sid } from '../../../protocol/ids.ts';
import type { ClientPlan } from '../../../sim/model/plan/client-plan.ts';
import type { Target } from '../../../sim/model/catalogues/targets.ts';
import type { Fault } from '../../../sim/model/plan/fault-plan.ts';
import {
  ALL_SERVERS,
  at,
  crashOf,
  disconnectOf,
  dropOf,
  lasting,
  named,
  type TimedFault,
  when,
  pausedUntil,
} from './builders.ts';
import {
  type Burst,
  dealKinds,
  drawBurst,
  FIRST_CYCLE_MS,
  planter,
  READING_MS,
  settingsForBursts,
} from './bursts.ts';
import { create } from './clients.ts';
import { extraClient, repeated, type RunOutline } from './extra-clients.ts';
import { after, firstSince } from './moments.ts';
import type { RandomSource } from './random-source.ts';
import { drawLoss } from './relay.ts';
import type { RunSetup, Schedule } from './schedule.ts';

const MODES = ['DIFF', 'TRUNC', 'SNAP'] as const;
type Mode = (typeof MODES)[number];

const SNAP_COUNT = 20;
/** How long the victim is away: until the other servers have a leader, and their clients have found them again. */
const AWAY_MS = 3500;
/** The victim leaves this long after the beginning of an absence, so that it can flush the txns for a TRUNC. */
const LEAVING_MS = 100;
/** The times of the steps of a cycle, counted from its beginning. */
const MS = { first: 300, second: 900 + AWAY_MS, restart: 1900 + 2 * AWAY_MS, read: 3100 + 2 * AWAY_MS };
const CYCLE_MS = MS.read + READING_MS;

type Part = Pick<Schedule, 'clients' | 'faults'>;

/**
 * In each cycle one server, the victim, synchronizes twice. The first synchronization fails, and txns of a few kinds
 * arrive during the second. Then the victim restarts from its disk, and a client reads from it. DIFF, TRUNC and SNAP
 * are each the first synchronization of one cycle.
 */
export function rejoin(random: RandomSource, setup: RunSetup): Schedule {
  if (setup.servers.length === 1) return { ...setup, faults: [] };
  const dealt = dealKinds(random, MODES.length);
  const settings = {
    ...settingsForBursts(setup.settings, dealt.flat()),
    snapCount: SNAP_COUNT,
    snapshotSizeFactor: -1,
  };
  const outline = { ...setup, settings, durationMs: FIRST_CYCLE_MS + MODES.length * CYCLE_MS };
  const parts = random.shuffled(MODES).flatMap((mode, index) => {
    const prepareMs = FIRST_CYCLE_MS + index * CYCLE_MS;
    return drawCycle(random, outline, mode, {
      number: index + 1,
      kinds: dealt[index] ?? [],
      victim: random.oneOf(setup.servers).sid,
      prepareMs,
      atMs: prepareMs + MS.second + AWAY_MS + 5,
      gapMs: random.oneOf([0, 2, 10]),
      readMs: prepareMs + MS.read,
    });
  });
  return {
    ...outline,
    clients: [...setup.clients, planter(outline), ...parts.flatMap(({ clients }) => clients)],
    faults: parts.flatMap(({ faults }) => faults),
  };
}

function drawCycle(random: RandomSource, outline: RunOutline, first: Mode, burst: Burst): readonly Part[] {
  const { victim, prepareMs, number } = burst;
  const target = named([victim]);
  const second = random.oneOf<Mode>(['SNAP', ...MODES]);
  const atSync = (leftMs: number) => {
    const backMs = prepareMs + leftMs + AWAY_MS;
    const moment = { event: 'zabState', fields: { to: 'SYNCHRONIZATION' } } as const;
    return { ...firstSince(backMs, moment, 0), on: target[0] };
  };
  const decided = firstSince(
    prepareMs + MS.first + AWAY_MS,
    { event: 'syncDecision', fields: { learner: victim } },
    0,
  );
  const clients = drawBurst(random, outline, burst);
  const secondSync = atSync(MS.second);
  const restart = crashOf(random.chance(0.7) ? target : ALL_SERVERS, {
    ...drawLoss(random),
    restartAfterMs: 0,
  });
  const faults = [
    drawMishap(random, target, decided),
    ...random.some([noRetry(target, prepareMs + MS.second + LEAVING_MS - 1)], 0.7),
    // A power cut resets no connection, so without this the writer would notice it only when it sends its burst.
    at(prepareMs + MS.second + 2 * LEAVING_MS, dropOf(clients[0].name)),
    pausedUntil(clients[0].name, secondSync.afterMs, secondSync),
    lasting(random.ms(30, 300), when(secondSync, drawObstacle(random, target))),
    at(prepareMs + MS.restart, restart),
  ];
  return [
    absence(outline, { name: `early${number}`, victim, mode: first, atMs: prepareMs + MS.first }),
    absence(outline, { name: `late${number}`, victim, mode: second, atMs: prepareMs + MS.second }),
    { clients, faults },
  ];
}

/** The fault that spoils the first synchronization, once the leader has chosen DIFF, TRUNC or SNAP. */
function drawMishap(
  random: RandomSource,
  target: readonly Target[],
  decided: ReturnType<typeof firstSince>,
): TimedFault {
  const soon = { ...decided, delayMs: random.ms(1, 15) };
  return random.weighted([
    [3, lasting(random.ms(5, 100), when(decided, { kind: 'failWrites', target }))],
    [1, lasting(random.ms(5, 100), when(soon, { kind: 'fullDisk', target }))],
    [1, when(soon, disconnectOf(target))],
    [2, when(soon, crashOf(target, { ...drawLoss(random), restartAfterMs: 0 }))],
  ]);
}

/** Pauses the victim until its next absence, because a retry would usually repair what the failed sync has left. */
const noRetry = (target: readonly Target[], untilMs: number): TimedFault => ({
  trigger: { ...after({ event: 'roundStarted' }, 1, 0), on: target[0], beforeMs: untilMs },
  fault: { kind: 'pause', target },
  ending: { kind: 'until', atMs: untilMs },
});

/** A fault that prolongs a sync, which is otherwise shorter than a burst. A slow leader sends a fuzzy SNAP. */
const drawObstacle = (random: RandomSource, target: readonly Target[]): Fault =>
  random.oneOf<Fault>([
    { kind: 'stallDisk', target },
    { kind: 'hold', between: [ALL_SERVERS, target], oneWay: true },
    { kind: 'slowCpu', target: ALL_SERVERS, stage: { kind: 'uniform', minMs: 0, maxMs: 20 } },
  ]);

interface Absence {
  /** The name of the client that writes meanwhile. */
  readonly name: string;
  readonly victim: Sid;
  readonly mode: Mode;
  readonly atMs: number;
}

/**
 * Keeps the victim away so that it then needs this mode of synchronization. It is paused and not crashed, so its memory
 * keeps what a failed synchronization has left there.
 *
 * - DIFF: it misses a few txns.
 * - TRUNC: it alone flushes a few txns, and the others lose power.
 * - SNAP: the others take a snapshot and restart, which is cheaper than writing 500 txns to evict those that it lacks.
 */
function absence(outline: RunOutline, { name, victim, mode, atMs }: Absence): Part {
  const servers = outline.servers.map(({ sid }) => sid).filter((sid) => sid !== victim);
  const target = named([victim]);
  const others = named(servers);
  const leftMs = atMs + LEAVING_MS;
  const backMs = atMs + AWAY_MS;
  // The others may have to elect a leader before they can write.
  const startMs = mode === 'TRUNC' ? atMs - 100 : leftMs + 600;
  const timing = { startMs: startMs + 110, everyMs: 1, untilMs: backMs };
  const writes = repeated(create('/{client}-{n}'), timing, mode === 'SNAP' ? SNAP_COUNT + 4 : 2);
  const client: ClientPlan = { ...extraClient(name, outline, [writes]), servers, startMs };
  const ofMode = {
    DIFF: [],
    TRUNC: [
      lasting(LEAVING_MS + 1, at(atMs, { kind: 'stallDisk', target: others })),
      at(leftMs, crashOf(others, { power: 'lost', lose: 'all', restartAfterMs: 0 })),
    ],
    SNAP: [at(startMs + 400, crashOf(others, { restartAfterMs: 0 }))],
  };
  const faults = [
    lasting(backMs - leftMs, at(leftMs, { kind: 'pause', target })),
    at(leftMs, disconnectOf(target)),
    ...ofMode[mode],
    at(backMs, { kind: 'restart', target: ALL_SERVERS }),
  ];
  return { clients: [client], faults };
}
