import type { Txn } from '../database/txn.ts';
import { NO_TXNS, type Zxid } from '../zxid.ts';
import type { DurableState } from './durable-state.ts';
import { validSnapshots } from './snapshot.ts';

/** The disk of a server as plain data, for readers. */
export interface StorageView {
  readonly acceptedEpoch: number | undefined;
  readonly currentEpoch: number | undefined;
  /** The zxids of the valid snapshots, oldest first. */
  readonly snapshots: readonly Zxid[];
  /** All txns in the log, oldest first. */
  readonly log: readonly Txn[];
  /** Txns after this one are written but not flushed, so a crash may destroy them. */
  readonly flushedZxid: Zxid;
}

/** `flushedZxid`: by default everything is flushed. */
export function viewOfDisk(
  { acceptedEpoch, currentEpoch, snapshots, logs }: DurableState,
  flushedZxid?: Zxid,
): StorageView {
  const files = logs.map(({ records }) => records.slice(0));
  let log: readonly Txn[] | undefined;
  return {
    acceptedEpoch,
    currentEpoch,
    snapshots: validSnapshots(snapshots).map(({ zxid }) => zxid),
    // PERF: most readers want something else, and long logs have to be unpacked.
    get log() {
      return (log ??= files.flatMap((records) => [...records]));
    },
    flushedZxid: flushedZxid ?? files.findLast(({ length }) => length > 0)?.at(-1)?.zxid ?? NO_TXNS,
  };
}
