/**
 * How long a server's CPU works on its data, in ms at the speed 1. The rates were fitted to ZooKeeper 3.9.7 on the
 * machine of `CPU_COSTS`: with 30 MB in 30,000 and in 1,500,000 znodes, and with 400 MB in 20,000 and in 500,000. All
 * releases get them. `npm run tool -- real-data` checks them.
 */
import { type DataAmount, NO_DATA } from '../../../protocol/storage/data-amount.ts';
import { STAT_BYTES } from '../../../protocol/storage/sizes.ts';
import type { CpuPlan, StatedDataPlan } from './environment-plan.ts';

const MIB = 2 ** 20;

/** How much a server loads per ms. The rate for txns covers reading a txn from the log and adding a znode. */
const LOADED = { znodes: 280, bytes: 0.16 * MIB, txns: 100 };
const SERIALIZED = { znodes: 370, bytes: 1.5 * MIB };
/** How much of a SNAP a learner loads per ms. It beats LOADED: the JVM is warm, and no checksum is computed. */
const RECEIVED = { znodes: 310, bytes: 0.26 * MIB };
/** The kernel takes this long to find room for each whole MiB of a large file. */
const CACHING_MS = 3.7;

const msAt = (rates: typeof SERIALIZED, { znodes, bytes }: DataAmount): number =>
  znodes / rates.znodes + bytes / rates.bytes;

/** FileTxnSnapLog.restore: deserializes a snapshot, and replays the txns after it. */
export const loadingMs = (amount: DataAmount): number => msAt(LOADED, amount) + amount.txns / LOADED.txns;

/** FileSnap.serialize. */
export const serializingMs = (amount: DataAmount): number =>
  msAt(SERIALIZED, amount) + Math.floor(amount.bytes / MIB) * CACHING_MS;

/** In a SNAP the learner deserializes while the leader serializes, and it is the slower of the two. */
export const snapMs = (amount: DataAmount): number => msAt(RECEIVED, amount);

/** How much the scenario's `data`, which only cost time, add to each snapshot. */
export const amountOfStated = (data: StatedDataPlan | undefined): DataAmount =>
  data === undefined
    ? NO_DATA
    : { bytes: data.bytes + data.znodes * STAT_BYTES, znodes: data.znodes, txns: 0 };

/** How fast one thread of a server works. With less than one core, it can't run all the time. */
export const threadSpeed = (cpu: CpuPlan | undefined): number =>
  cpu === undefined ? 1 : cpu.speed * Math.min(1, cpu.cores);
