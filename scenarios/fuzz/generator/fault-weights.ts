/** How often profiles draw each kind of fault, by groups. */
import type { SequenceName } from './fault-sequences.ts';
import type { SingleFaultName } from './faults.ts';

export const PROCESSES = {
  crash: 4,
  powerCut: 3,
  overthrow: 3,
  restart: 1,
  pause: 3,
  resume: 1,
  slowCpu: 1,
  lossForGood: 1,
} as const;
export const NETWORK = {
  partition: 3,
  bridge: 1,
  ring: 1,
  isolate: 3,
  flap: 1,
  hold: 2,
  release: 1,
  clog: 2,
  swizzle: 1,
  link: 2,
  disconnect: 3,
  refuse: 1,
  fullBacklog: 1,
  heal: 1,
} as const;
export const DISKS = { slowDisk: 3, stallDisk: 3, fullDisk: 2, failWrites: 2, flipBit: 2 } as const;
/** These faults destroy data, so they target observers only. */
export const DATA_FAULTS = { loseSnapshot: 1, wipe: 1, copyData: 1, backup: 1, restore: 1 } as const;
const CLIENTS = { flood: 1, expire: 2, dropClient: 3, standstill: 2, handover: 2 } as const;
export const ALL_FAULTS = {
  ...PROCESSES,
  ...NETWORK,
  ...DISKS,
  powerCutDuringFlush: 2,
  ...DATA_FAULTS,
  ...CLIENTS,
  clock: 2,
} as const satisfies Readonly<Record<SingleFaultName | SequenceName, number>>;
