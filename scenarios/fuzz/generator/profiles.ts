import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { Weights } from './random-source.ts';
import type { WorkloadName } from './clients.ts';
import { SEQUENCES, type SequenceName } from './fault-sequences.ts';
import { ALL_FAULTS, DATA_FAULTS, DISKS, NETWORK, PROCESSES } from './fault-weights.ts';
import type { RunKind } from './run-kinds.ts';
import { SINGLE_FAULTS, type SingleFaultName } from './faults.ts';

/** The names of the built-in profiles. */
export const PROFILES = [
  'quick',
  'default',
  'disk',
  'clocks',
  'sessions',
  'elections',
  'recovery',
  'reconfig',
  'features',
  'restarts',
  'swarm',
] as const;
export type ProfileName = (typeof PROFILES)[number];

export type ActionKind = SingleFaultName | SequenceName;
export const ACTION_KINDS = [...SINGLE_FAULTS, ...Object.keys(SEQUENCES)] as readonly ActionKind[];

type KindWeights = Readonly<Partial<Record<ActionKind, number>>>;

/**
 * What the runs of a campaign are like. The fields have the names of the keys of a profile file (README.md). Shares are
 * percentages. In a list of weighted values the simplest comes first, because runs shrink to it.
 */
export interface Profile {
  readonly participants: Weights<number>;
  readonly observers: Weights<number>;
  /** Share of runs whose quorums are formed by groups and weights. */
  readonly groups: number;
  /** Share of runs whose server ids are drawn from 0 to 254, with gaps, instead of counted from 1. */
  readonly serverIds: number;
  /** The length of the fault phase, in ms. */
  readonly duration: readonly [min: number, max: number];
  /** The largest number of drawn clients. */
  readonly clients: number;
  /** The fewest and the most requests of one client. */
  readonly requests: readonly [min: number, max: number];
  readonly workloads: readonly WorkloadName[];
  /** The largest number of drawn actions. An action is one entry of the timeline, or a sequence of entries. */
  readonly actions: number;
  /** Every run has one of these kinds of fault. Most cause elections, without which a run tests little. */
  readonly core: KindWeights;
  /** How many other kinds of fault a run has. Some defects show only when most kinds are absent. */
  readonly kinds: Weights<number>;
  readonly faults: KindWeights;
  /** The weight of faults that end at a fixed time. All other ways to end have a weight of 27 together. */
  readonly timedEndings: number;
  /** Share of runs with drawn limits. The others have ZooKeeper's defaults. */
  readonly limits: number;
  /** A run with drawn limits has one of these tick times, in ms. */
  readonly tickTime: readonly number[];
  readonly snapCount: readonly number[];
  /** The longest session that servers grant. Clients that ask for more get less. */
  readonly maxSessionTicks: readonly number[];
  /** Share of runs with drawn limits in which the counter of zxids is near its end. */
  readonly lastZxids: number;
  /** Share of clients whose xids are near their end. */
  readonly lastXids: number;
  /** Share of runs with drawn network, disks, threads and clocks. In the other runs these are fast and right. */
  readonly world: number;
  /** Share of runs at whose end all faults end and all servers are restarted. */
  readonly lastRestarts: number;
  /** Share of runs in which a server starts for the first time when the others have a history. */
  readonly lateStarts: number;
  /** Share of runs at whose end the faults of a quorum end first, while the other servers keep theirs. */
  readonly lastingFaults: number;
  /** Share of runs in which a stall repeats, for about as long as a limit of the servers. */
  readonly stalls: number;
  /** Share of runs whose servers are pods, with addresses that change. */
  readonly dns: number;
  /** Share of runs on real servers with a fault in one call to a file or a socket. They ignore all other keys. */
  readonly calls: number;
  /** Share of runs in which links, disks and processes have priorities. */
  readonly priorities: number;
  /** Share of runs that lose a quorum for good. */
  readonly quorumLosses: number;
  /** Share of runs in which an operator changes the members of the ensemble. */
  readonly reconfigs: number;
  /** Share of runs with a rare feature, such as local sessions, quotas or read-only mode. */
  readonly features: number;
  /** Share of runs in which ZooKeeper's constants are small. */
  readonly constants: number;
  /** Share of runs with two further clients that use every operation. */
  readonly explorers: number;
  /** Share of runs with a further client that writes much. */
  readonly load: number;
  readonly stories: Readonly<Partial<Record<RunKind, number>>>;
  /** Whether step rules are checked. If this is missing, a campaign checks them only for the repaired model. */
  readonly steps?: 'judged' | 'ignored';
  readonly ignoredRules?: RunPlan['ignoredRules'];
}

const DEFAULT: Profile = {
  participants: [
    [12, 3],
    [6, 5],
    [1, 1],
    [1, 2],
    [1, 4],
  ],
  observers: [
    [12, 0],
    [4, 1],
    [1, 2],
  ],
  groups: 5,
  serverIds: 25,
  duration: [5_000, 10_000],
  clients: 4,
  requests: [4, 40],
  workloads: [
    'entries',
    'registers',
    'counters',
    'locks',
    'members',
    'toggles',
    'barriers',
    'queue',
    'transactions',
    'watches',
    'reads',
    'watchers',
  ],
  actions: 30,
  // Each of these makes servers elect.
  core: { crash: 3, powerCut: 3, overthrow: 4, isolate: 1, partition: 1 },
  kinds: [
    [1, 1],
    [3, 2],
    [3, 4],
    [2, 8],
    [1, 16],
  ],
  faults: ALL_FAULTS,
  timedEndings: 0,
  limits: 90,
  tickTime: [200, 200, 500, 1000],
  snapCount: [100_000, 4, 10, 30, 1000],
  maxSessionTicks: [20],
  lastZxids: 6,
  lastXids: 2,
  world: 60,
  lastRestarts: 30,
  lateStarts: 0,
  lastingFaults: 0,
  stalls: 0,
  dns: 8,
  calls: 0,
  priorities: 0,
  quorumLosses: 0,
  reconfigs: 3,
  features: 5,
  constants: 40,
  explorers: 20,
  load: 3,
  stories: { mixed: 59, calm: 15, relay: 18, churn: 8 },
};

/** These changes leave a profile with only its drawn clients and actions. */
export const NO_ADDITIONS: Partial<Profile> = {
  stories: { mixed: 1 },
  explorers: 0,
  load: 0,
  lateStarts: 0,
  lastingFaults: 0,
  stalls: 0,
  dns: 0,
  calls: 0,
};

export const PROFILE: Readonly<Record<ProfileName, Profile>> = {
  // Most people use only this profile, so it also has more of the faults that the others specialise in.
  default: {
    ...DEFAULT,
    core: { ...DEFAULT.core, standstill: 3, handover: 1, powerCutDuringFlush: 2 },
    groups: 8,
    lateStarts: 8,
    lastingFaults: 8,
    stalls: 30,
    calls: 15,
    reconfigs: 10,
    features: 25,
    explorers: 15,
    stories: {
      mixed: 30,
      calm: 10,
      relay: 11,
      churn: 7,
      aimed: 16,
      tour: 10,
      reshuffle: 14,
      rolling: 1,
      deposed: 5,
      stutter: 1,
      wanderer: 2,
      fuzzy: 2,
      rejoin: 1,
      drill: 30,
    },
  },
  quick: {
    ...DEFAULT,
    duration: [3_000, 6_000],
    clients: 2,
    requests: [3, 15],
    actions: 12,
    explorers: 5,
    load: 0,
  },
  disk: {
    ...DEFAULT,
    requests: [8, 60],
    core: { crash: 3, powerCut: 4, powerCutDuringFlush: 3, overthrow: 1 },
    faults: {
      ...DISKS,
      ...DATA_FAULTS,
      crash: 4,
      powerCut: 2,
      overthrow: 2,
      restart: 1,
      slowCpu: 1,
      lossForGood: 1,
    },
    tickTime: [200, 200, 500],
    snapCount: [100_000, 4, 4, 10],
    lastRestarts: 70,
    explorers: 10,
    stories: { mixed: 80, relay: 5, churn: 15 },
  },
  clocks: {
    ...DEFAULT,
    duration: [4_000, 12_000],
    workloads: ['members', 'locks', 'registers'],
    core: { clock: 1 },
    faults: { clock: 6, pause: 4, slowCpu: 2, crash: 2, isolate: 1, clog: 1 },
    lastRestarts: 0,
    explorers: 0,
    stories: { mixed: 1 },
  },
  sessions: {
    ...DEFAULT,
    // A client that has lost its server takes a second to find another one.
    duration: [6_000, 14_000],
    clients: 8,
    requests: [8, 50],
    workloads: [
      'locks',
      'locks',
      'members',
      'members',
      'toggles',
      'barriers',
      'watches',
      'watchers',
      'transactions',
      'reads',
    ],
    core: { standstill: 5, handover: 4, dropClient: 1 },
    faults: {
      expire: 5,
      dropClient: 3,
      hold: 4,
      clog: 2,
      refuse: 2,
      stallDisk: 5,
      slowDisk: 3,
      crash: 2,
      pause: 2,
      isolate: 2,
      flood: 1,
    },
    // With shorter ticks, most sessions expire before their clients have found another server.
    tickTime: [500, 1000, 1000],
    maxSessionTicks: [20, 4, 2],
    lastXids: 10,
    lastRestarts: 0,
    stories: { mixed: 85, calm: 3, wanderer: 12 },
  },
  elections: {
    ...DEFAULT,
    participants: [
      [3, 3],
      [4, 5],
      [1, 4],
    ],
    observers: [
      [1, 0],
      [1, 1],
      [1, 2],
    ],
    groups: 15,
    clients: 3,
    // After a power cut, servers with different histories vote at the same time.
    core: { ...DEFAULT.core, powerCut: 7 },
    faults: { ...NETWORK, ...PROCESSES, lossForGood: 10 },
    tickTime: [200, 200, 500],
    lastRestarts: 0,
    explorers: 0,
    load: 0,
    stories: { mixed: 74, calm: 2, relay: 6, deposed: 8, stutter: 10 },
  },
  recovery: {
    ...DEFAULT,
    participants: [
      [12, 3],
      [1, 5],
    ],
    clients: 3,
    requests: [20, 100],
    workloads: ['entries', 'entries', 'registers', 'locks', 'members', 'transactions'],
    core: { crash: 3, powerCut: 4, overthrow: 4 },
    faults: {
      crash: 3,
      powerCut: 5,
      overthrow: 5,
      partition: 2,
      isolate: 1,
      slowDisk: 3,
      stallDisk: 3,
      disconnect: 2,
      slowCpu: 2,
      hold: 1,
      fullDisk: 1,
      lossForGood: 1,
    },
    tickTime: [200, 200, 500],
    snapCount: [100_000, 4, 4, 10],
    world: 80,
    lastRestarts: 70,
    explorers: 10,
    stories: { mixed: 30, relay: 28, churn: 10, deposed: 32 },
  },
  reconfig: {
    ...DEFAULT,
    participants: [
      [12, 3],
      [1, 2],
      [1, 4],
      [2, 5],
    ],
    observers: [
      [2, 0],
      [3, 1],
      [2, 2],
    ],
    clients: 2,
    lastRestarts: 15,
    reconfigs: 100,
    explorers: 0,
    load: 0,
    stories: { mixed: 15, reshuffle: 80, rolling: 5 },
  },
  features: { ...DEFAULT, clients: 2, lastRestarts: 50, features: 100, explorers: 40 },
  // These kinds of run depend on their timing, which a slow network or disk usually spoils.
  restarts: {
    ...DEFAULT,
    participants: [[1, 3]],
    observers: [
      [4, 0],
      [1, 1],
    ],
    groups: 0,
    clients: 1,
    requests: [2, 6],
    tickTime: [1000, 2000],
    lastZxids: 0,
    world: 10,
    stories: { fuzzy: 1, rejoin: 1 },
  },
  /**
   * The profile of `zabsim run --swarm`. It has a little of everything, and larger runs: more servers, more time and
   * more clients.
   */
  swarm: {
    ...DEFAULT,
    participants: [
      [10, 3],
      [1, 1],
      [1, 2],
      [3, 4],
      [6, 5],
      [1, 6],
      [2, 7],
      [1, 8],
      [1, 9],
    ],
    observers: [
      [10, 0],
      [4, 1],
      [2, 2],
      [1, 3],
      [1, 4],
    ],
    groups: 12,
    duration: [8_000, 60_000],
    clients: 8,
    requests: [2, 30],
    actions: 15,
    core: ALL_FAULTS,
    timedEndings: 2,
    limits: 100,
    tickTime: [200, 500, 1000, 2000, 2000],
    world: 100,
    lastRestarts: 0,
    quorumLosses: 2,
    stories: { mixed: 90, calm: 5, relay: 5 },
  },
};
