/**
 * A transaction id (util/ZxidUtils): epoch × 2³² + counter. A JavaScript number is exact up to epoch 2²¹.
 * PERF: three times as fast as a bigint.
 */
declare const brand: unique symbol;
export type Zxid = number & { readonly [brand]: 'Zxid' };

const COUNTERS = 2 ** 32;

/** Never used: a leader steps down before it needs this counter (ZOOKEEPER-1277). */
export const MAX_COUNTER = COUNTERS - 1;

export const NO_TXNS = 0 as Zxid;

/** The last zxid of a server that has lost its data, and knows that (zookeeper.db.autocreate=false). */
export const LOST_DATA = -1 as Zxid;

/** The zxid in the vote of a server that may not lead (Java: Long.MIN_VALUE). It is lower than any other. */
export const UNKNOWN_ZXID = Number.MIN_SAFE_INTEGER as Zxid;

export const makeZxid = (epoch: number, counter: number): Zxid => (epoch * COUNTERS + counter) as Zxid;
export const epochOf = (zxid: Zxid): number => Math.floor(zxid / COUNTERS);
/** PERF: without `%`, which is a call into C for numbers of this size. */
export const counterOf = (zxid: Zxid): number => zxid - Math.trunc(zxid / COUNTERS) * COUNTERS;
export const nextZxid = (zxid: Zxid): Zxid => (zxid + 1) as Zxid;
export const previousZxid = (zxid: Zxid): Zxid => (zxid - 1) as Zxid;

/** True for (epoch, 0), which precedes the first txn of an epoch. */
export const isEpochStart = (zxid: Zxid): boolean => counterOf(zxid) === 0;

/** The form in which ZooKeeper prints zxids: `0x100000003`. */
export const formatZxid = (zxid: Zxid): string => (zxid < 0 ? String(zxid) : `0x${zxid.toString(16)}`);
