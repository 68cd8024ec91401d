import type { ServerSpec } from '../../../protocol/config.ts';
import type { ClientPlan } from '../../../sim/plan/client-plan.ts';
import type { Target } from '../../../sim/catalogues/targets.ts';
import type { FaultKind } from '../../../sim/catalogues/fault-kinds.ts';
import type { Fault } from '../../../sim/plan/fault-plan.ts';
import type { LinkQuality } from '../../../sim/plan/environment-plan.ts';
import type { Distribution } from '../../../sim/kernel/distributions.ts';
import { ALL_SERVERS, crashOf } from './builders.ts';
import type { RandomSource } from './random-source.ts';
import type { EnsembleSettings } from './settings.ts';

/** What is known of a run when its faults are drawn. */
export interface FaultContext {
  readonly durationMs: number;
  readonly settings: EnsembleSettings;
  readonly clients: readonly ClientPlan[];
  /** The observers that never get a vote. */
  readonly observers: readonly ServerSpec[];
  /** Participants that may all be damaged for good: the others are still a quorum. */
  readonly expendable: readonly ServerSpec[];
  /** The server that many faults aim at. It often takes several faults at the same server to break a promise. */
  readonly favouredServer: Target | undefined;
  /** Every fault that may strike any server strikes this one. */
  readonly onlyTarget?: Target;
}

/** How often a fault or an event is about the favoured server. */
export const FAVOURED_SHARE = 0.4;

/** Undefined if the ensemble has no server that the fault may target. */
type DrawFault = (random: RandomSource, context: FaultContext) => Fault | undefined;

/**
 * One fault of each kind, drawn so that the run stays inside the fault model: faults that may cost a server data
 * that it had flushed target observers only. `loseLog` is outside of the model: a snapshot without the log that
 * completes it may hold a tree that never existed. The last three are ordinary kinds of fault that are drawn for a
 * purpose.
 */
const DRAW_FAULT = {
  crash: drawCrash,
  restart: () => ({ kind: 'restart', target: ALL_SERVERS }),
  pause: (random, context) => ({ kind: 'pause', target: serversOrClient(random, context) }),
  resume: () => ({ kind: 'resume', target: ALL_SERVERS }),
  slowCpu: (random, context) => {
    const maxMs = random.ms(2, context.settings.tickTime / 4);
    const stage: Distribution = { kind: 'uniform', minMs: 0, maxMs };
    return { kind: 'slowCpu', target: servers(random, context), stage };
  },
  partition: (random, context) => {
    const groups = [serversOrClient(random, context), [{ kind: 'rest' } as const]];
    return { kind: 'partition', groups, oneWay: random.chance(0.35) };
  },
  bridge: (random) => ({
    kind: 'bridge',
    target: [{ kind: random.oneOf(['leader', 'anyServer'] as const) }],
  }),
  ring: () => ({ kind: 'ring', target: ALL_SERVERS }),
  isolate: (random, context) => ({ kind: 'isolate', target: serversOrClient(random, context) }),
  flap: (random, context) => {
    const longestMs = 4 * context.settings.tickTime;
    const [downMs, upMs] = [random.ms(20, longestMs), random.ms(20, longestMs)];
    return { kind: 'flap', between: twoSides(random, context), downMs, upMs };
  },
  hold: (random, context) => ({
    kind: 'hold',
    between: twoSides(random, context),
    oneWay: random.chance(0.4),
  }),
  release: () => ({ kind: 'release', between: [ALL_SERVERS, ALL_SERVERS] }),
  clog: (random, context) => ({ kind: 'clog', target: serversOrClient(random, context) }),
  swizzle: (random, context) => {
    const withinMs = random.ms(50, 3 * context.settings.tickTime);
    return {
      kind: 'swizzle',
      target: random.chance(0.5) ? ALL_SERVERS : servers(random, context),
      withinMs,
    };
  },
  link: (random, context) => ({
    kind: 'link',
    between: twoSides(random, context),
    oneWay: random.chance(0.3),
    ...drawLinkChange(random, context),
  }),
  disconnect: (random, context) => {
    const told = random.oneOf(['both', 'both', 'first', 'nobody'] as const);
    return { kind: 'disconnect', between: twoSides(random, context), told };
  },
  refuse: (random, context) => ({ kind: 'refuse', target: servers(random, context), port: drawPort(random) }),
  fullBacklog: (random, context) => ({
    kind: 'fullBacklog',
    target: servers(random, context),
    port: drawPort(random),
  }),
  slowDisk: (random, context) => {
    const isThrottled = random.chance(0.3);
    return {
      kind: 'slowDisk',
      target: disks(random, context),
      fsync: isThrottled ? undefined : { kind: 'constant', ms: random.ms(20, 2 * context.settings.tickTime) },
      throughput: isThrottled ? random.ms(5_000, 1_000_000) : undefined,
    };
  },
  stallDisk: (random, context) => ({ kind: 'stallDisk', target: disks(random, context) }),
  fullDisk: (random, context) => ({ kind: 'fullDisk', target: servers(random, context) }),
  failWrites: (random, context) => ({ kind: 'failWrites', target: servers(random, context) }),
  flipBit: (random, context) => {
    const target = expendableServer(random, context);
    return target && { kind: 'flipBit', target, in: random.oneOf(['log', 'snapshot'] as const) };
  },
  loseSnapshot: dataFault('loseSnapshot'),
  wipe: dataFault('wipe'),
  copyData: (random, context) => {
    const target = observer(random, context);
    const source: Target = { kind: 'anyFollower' };
    return target && { kind: 'copyData', target, source, restartAfterMs: drawRestart(random, context) };
  },
  backup: (random, context) => {
    const target = observer(random, context);
    return target && { kind: 'backup', target };
  },
  restore: dataFault('restore'),
  clock: drawClock,
  flood: (random) => ({
    kind: 'flood',
    target: [{ kind: 'anyServer' }],
    connections: random.int(5, 90),
    sessions: random.chance(0.5),
    port: random.chance(0.8) ? 'client' : 'election',
  }),
  expire: (random, context) => ({
    kind: 'expire',
    target: client(random, context),
    ...(random.chance(0.2) && { password: 'wrong' }),
  }),
  heal: () => ({ kind: 'heal' }),
  /** Several machines lose power at once, with what they had not flushed, and soon have it back. */
  powerCut: drawPowerCut,
  /** A machine never comes back. */
  lossForGood: (random, context) => {
    const target = expendableServer(random, context);
    return target && lossForGood(target);
  },
  /** A client loses its connection and has to find another server. */
  dropClient: (random, { clients }) => ({
    kind: 'disconnect',
    between: [[{ kind: 'client', name: random.oneOf(clients).name }], ALL_SERVERS],
    told: random.oneOf(['both', 'both', 'first'] as const),
  }),
} satisfies Record<DrawnKind | 'powerCut' | 'lossForGood' | 'dropClient', DrawFault>;

type DrawnKind = Exclude<FaultKind, 'deletePod' | 'rollout' | 'loseLog' | 'updateServerList'>;
export type SingleFaultName = keyof typeof DRAW_FAULT;
export const SINGLE_FAULTS = Object.keys(DRAW_FAULT) as readonly SingleFaultName[];

export const drawFault = (
  name: SingleFaultName,
  random: RandomSource,
  context: FaultContext,
): Fault | undefined => DRAW_FAULT[name](random, context);

export const lossForGood = (target: readonly Target[]): Fault =>
  crashOf(target, { lose: 'all', power: 'lost', forGood: true });

function servers(random: RandomSource, { favouredServer, onlyTarget }: FaultContext): readonly Target[] {
  if (onlyTarget !== undefined) return [onlyTarget];
  if (favouredServer !== undefined && random.chance(FAVOURED_SHARE)) return [favouredServer];
  return [
    random.weighted<Target>([
      [4, { kind: 'leader' }],
      [3, { kind: 'anyFollower' }],
      [3, { kind: 'anyServer' }],
      [2, { kind: 'minority' }],
      [2, { kind: 'minorityWithLeader' }],
      [1, { kind: 'majority' }],
      [1, { kind: 'followers' }],
      [1, { kind: 'observers' }],
      [1, { kind: 'allServers' }],
      [1, { kind: 'lastStruck' }],
    ]),
  ];
}

/** Machines often share their storage. */
const disks = (random: RandomSource, context: FaultContext): readonly Target[] =>
  random.chance(0.4)
    ? [{ kind: random.oneOf(['allServers', 'followers', 'majority'] as const) }]
    : servers(random, context);

const client = (random: RandomSource, { clients }: FaultContext): readonly Target[] => [
  random.chance(0.2) ? { kind: 'anyClient' } : { kind: 'client', name: random.oneOf(clients).name },
];

const serversOrClient = (random: RandomSource, context: FaultContext): readonly Target[] =>
  random.chance(0.8) ? servers(random, context) : client(random, context);

const twoSides = (
  random: RandomSource,
  context: FaultContext,
): readonly [readonly Target[], readonly Target[]] => [
  serversOrClient(random, context),
  random.chance(0.6) ? ALL_SERVERS : servers(random, context),
];

const named = (server: ServerSpec | undefined): readonly Target[] | undefined =>
  server && [{ kind: 'server', sid: server.sid }];

function dataFault(kind: 'loseSnapshot' | 'wipe' | 'restore'): DrawFault {
  return (random, context) => {
    const target = observer(random, context);
    return target && { kind, target, restartAfterMs: drawRestart(random, context) };
  };
}

const observer = (random: RandomSource, { observers }: FaultContext): readonly Target[] | undefined =>
  named(random.anyOf(observers));

const expendableServer = (
  random: RandomSource,
  { expendable, observers }: FaultContext,
): readonly Target[] | undefined => named(random.anyOf([...expendable, ...observers]));

/** Undefined: it stays down until something starts it. */
const drawRestart = (random: RandomSource, { settings: { tickTime } }: FaultContext): number | undefined =>
  random.oneOf([0, 10, 100, tickTime, tickTime, 2 * tickTime, undefined]);

const drawPort = (random: RandomSource): 'election' | 'quorum' | 'client' | 'all' =>
  random.oneOf(['election', 'quorum', 'client', 'all'] as const);

/** After a few effects or writes, as there are not many between an append and its fsync. */
function drawCrashPoint(
  random: RandomSource,
): { readonly afterEffects: number } | { readonly afterWrites: number } {
  const unit = random.oneOf(['effects', 'writes'] as const);
  const count = random.ms(1, 12);
  return unit === 'effects' ? { afterEffects: count } : { afterWrites: count };
}

function drawCrash(random: RandomSource, context: FaultContext): Fault {
  const after = random.chance(0.6) ? drawCrashPoint(random) : {};
  const power = random.chance(0.4) ? 'lost' : 'kept';
  return crashOf(random.chance(0.9) ? servers(random, context) : client(random, context), {
    lose: power === 'lost' ? random.oneOf(['none', 'some', 'torn', 'all'] as const) : 'none',
    power,
    restartAfterMs: drawRestart(random, context),
    ...after,
  });
}

function drawPowerCut(random: RandomSource, { settings: { tickTime } }: FaultContext): Fault {
  const target = random.weighted<Target>([
    [3, { kind: 'majority' }],
    [3, { kind: 'allServers' }],
    [2, { kind: 'minorityWithLeader' }],
    [1, { kind: 'leader' }],
    [1, { kind: 'followers' }],
  ]);
  const after = random.chance(0.3) ? drawCrashPoint(random) : {};
  return crashOf([target], {
    lose: random.oneOf(['all', 'all', 'some', 'torn'] as const),
    power: 'lost',
    restartAfterMs: random.oneOf([0, 10, 100, tickTime]),
    ...after,
  });
}

const drawLinkChange = (
  random: RandomSource,
  { settings: { tickTime } }: FaultContext,
): Partial<LinkQuality> =>
  random.oneOf<Partial<LinkQuality>>([
    { latency: { kind: 'uniform', minMs: 1, maxMs: random.ms(5, tickTime) } },
    { jitter: { kind: 'exponential', minMs: 0, meanMs: random.ms(2, 200) } },
    { loss: random.oneOf([0.02, 0.1, 0.3, 0.7]) },
    { bursts: { everyMs: 2 * tickTime, forMs: random.ms(20, tickTime), loss: 1 } },
    { bandwidth: random.ms(2_000, 500_000) },
  ]);

function drawClock(random: RandomSource, context: FaultContext): Fault {
  const clock = { kind: 'clock', target: servers(random, context) } as const;
  const sign = (): number => random.oneOf([-1, 1]);
  const step = (): Fault => ({ ...clock, stepMs: sign() * random.ms(10, 3_600_000) });
  return random.oneOf([
    step,
    () => ({ ...clock, driftPpm: sign() * random.ms(10, 100_000) }),
    () => ({ ...clock, freeze: random.oneOf(['wall', 'both'] as const) }),
    step,
  ])();
}
