/** Draws short scenario files with steady writers and faults of every kind. */
import { loadText } from '../../../scenarios/format/loader.ts';
import type { RandomSource } from '../../../scenarios/fuzz/generator/random-source.ts';
import type { FaultKind } from '../../../sim/catalogues/fault-kinds.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';

export type Mapping = Readonly<Record<string, unknown>>;

/** By this time the first start is over, so no fault prolongs it. */
export const FIRST_FAULT_MS = 2000;
export const ms = (value: number): string => `${value}ms`;

const server = (r: RandomSource): string => r.oneOf(['leader', 'leader', 'any follower', 'majority', 'all']);
const anybody = (r: RandomSource): string =>
  r.chance(0.35) ? r.oneOf(['any client', 'clients']) : server(r);
const sides = (r: RandomSource): readonly string[] => [anybody(r), 'all'];
const time = (r: RandomSource): string => ms(r.ms(30, 4000));
/** One fault in three never ends. */
const ending = (r: RandomSource, key = 'for'): Mapping => (r.chance(1 / 3) ? {} : { [key]: time(r) });
const back = (r: RandomSource): Mapping => ending(r, 'restartAfter');

/** A fault that needs an earlier one brings it along. */
const FAULTS: Readonly<Record<FaultKind, (r: RandomSource) => readonly Mapping[]>> = {
  crash: (r) => [
    { crash: anybody(r), power: r.oneOf(['kept', 'lost']), ...(r.chance(0.2) ? { forGood: true } : back(r)) },
  ],
  deletePod: (r) => [{ deletePod: server(r), ...back(r) }],
  restart: (r) => [{ restart: anybody(r) }],
  rollout: (r) => [{ rollout: 'all', waitFor: r.oneOf(['serving', 'started']), ...back(r) }],
  pause: (r) => [{ pause: anybody(r), ...ending(r) }],
  resume: (r) => [{ pause: anybody(r) }, { resume: 'last struck' }],
  slowCpu: (r) => [{ slowCpu: server(r), stage: time(r), ...ending(r) }],
  partition: (r) => [{ partition: ['minority with leader', 'rest'], oneWay: r.chance(0.3), ...ending(r) }],
  bridge: (r) => [{ bridge: 'any server', ...ending(r) }],
  ring: (r) => [{ ring: 'all', ...ending(r) }],
  isolate: (r) => [{ isolate: anybody(r), ...ending(r) }],
  flap: (r) => [{ flap: sides(r), down: time(r), up: time(r), ...ending(r) }],
  hold: (r) => [{ hold: sides(r), oneWay: r.chance(0.3), ...ending(r) }],
  release: () => [{ hold: ['zk3', 'all'] }, { release: ['zk3', 'all'] }],
  clog: (r) => [{ clog: anybody(r), ...ending(r) }],
  swizzle: (r) => [{ swizzle: 'majority', within: '20ms', ...ending(r) }],
  link: (r) => [{ link: sides(r), latency: time(r), ...ending(r) }],
  disconnect: (r) => [{ disconnect: sides(r), told: r.oneOf(['both', 'first', 'nobody']) }],
  refuse: (r) => [{ refuse: server(r), ...ending(r) }],
  fullBacklog: (r) => [{ fullBacklog: server(r), ...ending(r) }],
  slowDisk: (r) => [{ slowDisk: server(r), fsync: time(r), ...ending(r) }],
  stallDisk: (r) => [{ stallDisk: server(r), ...ending(r) }],
  fullDisk: (r) => [{ fullDisk: server(r), ...ending(r) }],
  failWrites: (r) => [{ failWrites: server(r), ...ending(r) }],
  flipBit: (r) => [{ flipBit: server(r) }, { restart: 'last struck' }],
  loseSnapshot: (r) => [{ loseSnapshot: server(r), ...back(r) }],
  loseLog: (r) => [{ loseLog: server(r), ...back(r) }],
  wipe: (r) => [{ wipe: server(r), ...back(r) }],
  copyData: (r) => [
    { isolate: 'zk1', ...ending(r) },
    { copyData: 'zk2', source: 'zk1', ...back(r) },
  ],
  backup: (r) => [{ backup: server(r) }],
  restore: (r) => [{ backup: 'all' }, { restore: server(r), ...back(r) }],
  clock: (r) => [{ clock: server(r), ...r.oneOf([{ step: '-1h' }, { drift: '40%' }, { freeze: 'both' }]) }],
  flood: (r) => [{ flood: server(r), connections: 5, port: r.oneOf(['client', 'election']), ...ending(r) }],
  expire: () => [{ expire: 'any client' }],
  updateServerList: () => [{ updateServerList: 'any client', servers: [1] }],
  heal: (r) => [{ isolate: anybody(r) }, { heal: 'all' }],
};

export const FAULT_KINDS = Object.keys(FAULTS) as readonly FaultKind[];

/** The entries of one fault, between two times. */
function entriesOf(random: RandomSource, kind: FaultKind, fromMs: number, untilMs: number): Mapping[] {
  const firstMs = random.int(fromMs, untilMs - 2);
  const secondMs = random.int(firstMs + 1, untilMs - 1);
  return FAULTS[kind](random).map((fault, index) => ({ at: ms(index === 0 ? firstMs : secondMs), ...fault }));
}

function drawWriter(random: RandomSource, everyMs: number): Mapping {
  return {
    session: ms(random.ms(600, 4000)),
    ...(random.chance(0.2) && { servers: [random.oneOf(['zk1', 'zk3'])] }),
    does: [
      { everySession: true, create: '/a', data: 'new' },
      { every: ms(everyMs), from: '1500ms', set: '/a', data: '{client}-{n}' },
      { every: '700ms', from: '1500ms', get: '/a', watch: random.chance(0.7) },
    ],
  };
}

/** A ring of three servers cuts no link. */
const drawEnsemble = (random: RandomSource, kinds: readonly FaultKind[]): Mapping => ({
  servers: kinds.includes('ring') || random.chance(0.1) ? 5 : 3,
  tickTime: ms(random.oneOf([200, 300, 500])),
  syncLimit: random.oneOf([2, 5]),
});

/** Half of the faults are of these kinds, because most outages and lost sessions of users come from them. */
const COMMON: readonly FaultKind[] = ['crash', 'pause', 'isolate', 'slowDisk', 'link'];

/** A scenario without expectations. One fault in three comes in its last 400 ms. */
export function drawScenario(random: RandomSource): Mapping {
  const endMs = random.int(2500, 6000);
  const kinds = Array.from({ length: random.oneOf([1, 1, 2, 3]) }, () =>
    random.oneOf(random.chance(0.5) ? COMMON : FAULT_KINDS),
  );
  const names = random.oneOf([['alice'], ['alice', 'bob']]);
  return {
    ensemble: drawEnsemble(random, kinds),
    clients: Object.fromEntries(names.map((name) => [name, drawWriter(random, random.oneOf([50, 100]))])),
    timeline: kinds.flatMap((kind) =>
      entriesOf(random, kind, random.chance(1 / 3) ? endMs - 400 : FIRST_FAULT_MS, endMs),
    ),
    duration: ms(endMs),
  };
}

/** A scenario for the code of the clients `one` and `two`, with a fault before 3 s. */
export const drawScenarioForCode = (random: RandomSource, kind: FaultKind): Mapping => ({
  ensemble: drawEnsemble(random, [kind]),
  clients: { alice: drawWriter(random, 400), one: {}, two: {} },
  timeline: entriesOf(random, kind, FIRST_FAULT_MS, 3000),
  duration: '5500ms',
});

/** The scenario as YAML, with one line for each fault and each expectation. */
export function textOf(scenario: Mapping): string {
  const flow = (value: unknown): string => ` ${JSON.stringify(value)}\n`;
  const block = (value: unknown): string =>
    Array.isArray(value) ? `\n${value.map((item) => `  -${flow(item)}`).join('')}` : flow(value);
  return Object.entries(scenario)
    .map(([key, value]) => `${key}:${block(value)}`)
    .join('');
}

export function load(scenario: Mapping): RunPlan {
  const loaded = loadText('drawn.yaml', textOf(scenario));
  if (loaded.ok) return loaded.plan;
  throw new Error(`the file is refused: ${loaded.problems.map(({ message }) => message).join('; ')}`);
}
