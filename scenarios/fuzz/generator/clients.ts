import type { DataPlan } from '../../../sim/model/catalogues/parameters.ts';
import type { Activity, ClientPlan, OperationPlan, Repeat } from '../../../sim/model/plan/client-plan.ts';
import { type RandomSource, randomFor } from './random-source.ts';
import type { ClientDraft } from './draft.ts';
import { drawOperation } from './operations.ts';
import { TEXT, Values } from './values.ts';
import type { RunOutline } from './extra-clients.ts';

export const CLIENT_NAMES = ['alice', 'bob', 'carol', 'dave', 'erin', 'frank', 'grace', 'heidi'];
const TOP = ['/a', '/b', '/c'];
const PATHS = [...TOP, '/a/x', '/a/y', '/b/z'];
const SHORT_LIVED = ['/x', '/y'];

/** What applications use ZooKeeper for. */
const WORKLOADS = {
  entries: (random) => [create('/{client}-{n}'), setAny(random), get(random, false)],
  /** Znodes that are created and deleted again and again. */
  toggles: (random) => {
    const path = random.oneOf(SHORT_LIVED);
    return [
      create(path, { ephemeral: random.chance(0.5) }),
      remove(path),
      { op: 'exists', path: random.oneOf(SHORT_LIVED), watch: random.chance(0.7) },
    ];
  },
  /** Each client waits for znodes that another one creates. */
  barriers: () => [{ op: 'exists', path: '/ready-{n}', watch: true }, create('/ready-{n}')],
  registers: (random) => [createAny(random), setAny(random), get(random, false)],
  counters: (random) => [setAny(random), setIfVersion(random), get(random, false)],
  locks: () => [
    create('/a'),
    create('/a/lock-', { ephemeral: true, sequential: true }),
    { op: 'getChildren', path: '/a', watch: true },
  ],
  members: (random) => [
    create('/b'),
    create(`/b/{client}`, { ephemeral: true }),
    { op: 'exists', path: `/b/${random.oneOf(CLIENT_NAMES)}`, watch: true },
  ],
  queue: () => [
    create('/c'),
    create('/c/item-', { sequential: true }),
    { op: 'getChildren', path: '/c', watch: true },
    { op: 'delete', path: '/c/item-000000000{n}', version: -1 },
  ],
  transactions: (random) => [createAny(random), multi(random), multi(random)],
  watches: (random) => [
    createAny(random),
    get(random, true),
    setAny(random),
    removeAny(random),
    exists(random),
  ],
  reads: (random) => [get(random, false), exists(random), { op: 'sync', path: '/' }, setAny(random)],
  watchers: (random) => [
    get(random, true),
    exists(random),
    { op: 'getChildren', path: random.oneOf(TOP), watch: true },
  ],
} as const satisfies Record<string, (random: RandomSource) => readonly OperationPlan[]>;
export type WorkloadName = keyof typeof WORKLOADS;
export const WORKLOAD_NAMES = Object.keys(WORKLOADS) as WorkloadName[];

export function clientOf(
  { workload, requests, firstXid, subSeed }: ClientDraft,
  index: number,
  { servers, durationMs, settings: { tickTime } }: RunOutline,
): ClientPlan {
  const random = randomFor('client', subSeed);
  const operations = withRareOperations(WORKLOADS[workload](random), subSeed);
  const known = random.chance(0.7) ? servers : random.shuffled(servers).slice(0, random.int(1, 2));
  const firstMs = random.int(0, 2000);
  const times = Math.max(1, Math.round(requests / operations.length));
  const activities = operations.map((operation) => drawActivity(random, operation, times, durationMs));
  const closeMs = random.int(Math.floor(durationMs / 2), durationMs - 1);
  const close = once(closeMs, { op: 'close' });
  // Servers grant from 2 to 20 ticks, whatever a client asks for.
  const sessionTimeoutMs = tickTime * random.oneOf([2, 3, 6, 10, 20]) + random.oneOf([0, 0, 0, -1, 1]);
  const isSynced = random.chance(0.2);
  const all = random.chance(0.1) ? [...activities, close] : activities;

  const late = randomFor('late', subSeed);
  const lateMs = late.chance(0.25) ? late.int(0, Math.floor(durationMs / 2)) : 0;
  const startMs = firstMs + lateMs;
  return {
    name: CLIENT_NAMES[index] ?? `client${index + 1}`,
    servers: known.map((server) => server.sid),
    sessionTimeoutMs,
    reads: late.chance(0.25) || isSynced ? 'synced' : 'local',
    // The fuzzer's rates of detection were measured with clients that stop after an expiry.
    afterExpiry: 'stop',
    startMs,
    // Every client creates the shared znodes, because any single client may find no server at first.
    activities: [
      ...TOP.map((path) => once(startMs, create(path))),
      ...all.map((one) => ({ ...one, startMs: Math.min(one.startMs + lateMs, durationMs - 1) })),
    ],
    ...(late.chance(0.04) && { autoWatchReset: false }),
    ...(firstXid !== undefined && { firstXid }),
  };
}

/** Operations that few applications use. They change no znode, so they cannot disturb other clients. */
const RARE_OPERATIONS = [
  'getACL',
  'addWatch',
  'addWatch',
  'removeWatches',
  'checkWatches',
  'multiRead',
  'getAllChildrenNumber',
  'getEphemerals',
] as const;

/** For a few clients, replaces some operations by rare ones. Adding them instead would make runs longer. */
function withRareOperations(operations: readonly OperationPlan[], subSeed: number): readonly OperationPlan[] {
  const random = randomFor('rare operations', subSeed);
  if (!random.chance(0.12)) return operations;
  const values = new Values(random, { parents: TOP, paths: PATHS, edges: 0, acls: 0 });
  return operations.map((one) =>
    random.chance(0.5) ? drawOperation(random.oneOf(RARE_OPERATIONS), values) : one,
  );
}

export const once = (startMs: number, operation: OperationPlan): Activity => ({
  startMs,
  repeat: { kind: 'once' },
  operation,
});

function drawActivity(
  random: RandomSource,
  operation: OperationPlan,
  times: number,
  durationMs: number,
): Activity {
  const startMs = random.int(500, Math.max(501, Math.floor(durationMs / 4)));
  return { startMs, repeat: drawRepeat(random, times, startMs, durationMs), operation };
}

function drawRepeat(random: RandomSource, times: number, startMs: number, untilMs: number): Repeat {
  if (random.chance(0.15)) return { kind: 'backToBack', inFlight: random.int(1, 8), untilMs, times };
  // In a burst, requests come much closer together than if they were spread over the whole run.
  const meanMs = Math.max(2, Math.floor((untilMs - startMs) / times / random.oneOf([1, 1, 4, 20])));
  const interval = random.chance(0.5)
    ? ({ kind: 'exponential', minMs: 1, meanMs } as const)
    : ({ kind: 'constant', ms: meanMs } as const);
  return { kind: 'every', interval, untilMs, times };
}

export function create(
  path: string,
  {
    ephemeral = false,
    sequential = false,
  }: { readonly ephemeral?: boolean; readonly sequential?: boolean } = {},
): Extract<OperationPlan, { op: 'create' }> {
  return { op: 'create', path, data: TEXT, ephemeral, sequential };
}

function createAny(random: RandomSource): OperationPlan {
  const data: DataPlan = random.chance(0.1) ? { kind: 'size', bytes: random.int(1, 20_000) } : TEXT;
  return { ...create(random.oneOf(PATHS)), data };
}

export const set = (path: string, version = -1): Extract<OperationPlan, { op: 'setData' }> => ({
  op: 'setData',
  path,
  data: TEXT,
  version,
});
const setAny = (random: RandomSource): OperationPlan => set(random.oneOf(TOP));
const setIfVersion = (random: RandomSource): OperationPlan => set(random.oneOf(TOP), random.int(0, 5));
export const remove = (path: string): OperationPlan => ({ op: 'delete', path, version: -1 });
const removeAny = (random: RandomSource): OperationPlan => remove(random.oneOf(PATHS));
const get = (random: RandomSource, watch: boolean): OperationPlan => ({
  op: 'getData',
  path: random.oneOf(PATHS),
  watch,
});
const exists = (random: RandomSource): OperationPlan => ({
  op: 'exists',
  path: random.oneOf(PATHS),
  watch: random.chance(0.5),
});

function multi(random: RandomSource): OperationPlan {
  const check: OperationPlan = {
    op: 'check',
    path: random.oneOf(TOP),
    version: random.oneOf([-1, -1, 0, 3]),
  };
  return {
    op: 'multi',
    ops: [setAny(random), check, random.chance(0.5) ? create('/a/m-{client}-{n}') : removeAny(random)],
  };
}
