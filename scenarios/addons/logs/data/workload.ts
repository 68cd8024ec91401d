import type { TxnBody } from '../../../../protocol/database/txn.ts';
import type { SessionId } from '../../../../protocol/ids.ts';
import { JuteReader } from '../../../../protocol/wire/jute-reader.ts';
import { OpCode } from '../../../../protocol/wire/op-codes.ts';
import { txn as txnCodec } from '../../../../protocol/wire/txn-codec.ts';
import { WireError } from '../../../../protocol/wire/wire-error.ts';
import { groupBy } from '../../../../sim/kernel/groups.ts';
import type { SnapshotSummary } from './snapshot.ts';
import { HEADER_BYTES, intAt, type LoggedTxn } from './txn-log.ts';
import { sum } from '../../../../sim/kernel/numbers.ts';

/** What clients did with an ensemble. */
export interface Workload {
  /** The number of sessions for each timeout, the most frequent timeout first. */
  readonly sessions: readonly { readonly timeoutMs: number; readonly count: number }[];
  readonly load: { readonly writesPerSecond: number; readonly bytesPerWrite: number } | undefined;
  /** The size that an uncompressed snapshot would have. */
  readonly size: { readonly znodes: number; readonly bytes: number } | undefined;
}

export const byTimeout = (timeouts: Iterable<number>): Workload['sessions'] =>
  [...groupBy([...timeouts], (timeout) => timeout)]
    .map(([timeoutMs, { length }]) => ({ timeoutMs, count: length }))
    .toSorted((a, b) => b.count - a.count || a.timeoutMs - b.timeoutMs);

/** The load is averaged over this time, which evens out bursts and still shows the load just before an outage. */
const LOAD_WINDOW_MS = 60_000;
/** The bytes of a znode in a snapshot besides its path and data: their lengths, the key of its ACL, and its stat. */
const ZNODE_BYTES = 76;

export type ReadSnapshot = SnapshotSummary & { readonly zxid: number };

/** Measures the sessions at a moment, the load in the minute before it, and the size of the data at the end. */
export class WorkloadMeter {
  readonly #at: number;
  readonly #sessions: Map<SessionId, number>;
  readonly #newest: ReadSnapshot | undefined;
  /** The sizes of the znodes that were created after the newest snapshot. */
  readonly #created = new Map<string, number>();
  #deleted = 0;
  #firstAt = Infinity;
  #writes = 0;
  #bytes = 0;

  /** `earlier` is a snapshot from before the time `at`, and supplies the sessions that the txns do not create. */
  constructor(at: number, earlier: ReadSnapshot | undefined, newest: ReadSnapshot | undefined) {
    this.#at = at;
    this.#sessions = new Map(earlier?.sessions);
    this.#newest = newest;
  }

  add(txn: LoggedTxn): void {
    const { zxid, time, type, bytes } = txn;
    if (zxid > (this.#newest?.zxid ?? Infinity)) for (const change of changesOf(txn)) this.#apply(change);
    if (time > this.#at) return;
    this.#firstAt = Math.min(this.#firstAt, time);
    if (type === OpCode.createSession)
      this.#sessions.set(new JuteReader(bytes).sessionId(), intAt(bytes, HEADER_BYTES));
    if (type === OpCode.closeSession) this.#sessions.delete(new JuteReader(bytes).sessionId());
    if (time <= this.#at - LOAD_WINDOW_MS) return;
    this.#writes++;
    for (const change of changesOf(txn)) if ('data' in change) this.#bytes += change.data?.length ?? 0;
  }

  #apply(change: TxnBody): void {
    if (change.type === 'delete' || change.type === 'deleteContainer') {
      if (!this.#created.delete(change.path)) this.#deleted++;
    } else if ('data' in change && ('acl' in change || this.#created.has(change.path))) {
      this.#created.set(change.path, ZNODE_BYTES + change.path.length + (change.data?.length ?? 0));
    }
  }

  get workload(): Workload {
    const seconds = Math.max(1, Math.min(LOAD_WINDOW_MS, this.#at - this.#firstAt) / 1000);
    const load = {
      writesPerSecond: Number((this.#writes / seconds).toPrecision(2)),
      bytesPerWrite: Math.round(this.#bytes / Math.max(1, this.#writes)),
    };
    return {
      sessions: byTimeout(this.#sessions.values()),
      load: this.#firstAt === Infinity ? undefined : load,
      size: this.#size(),
    };
  }

  /** The size is an estimate, because the sizes of the snapshot's single znodes are not kept. */
  #size(): Workload['size'] {
    if (this.#newest === undefined) return undefined;
    const { znodes, bytes } = this.#newest;
    const kept = Math.max(1, znodes - this.#deleted);
    const added = sum(this.#created.values());
    return {
      znodes: kept + this.#created.size,
      bytes: Math.round((bytes * kept) / Math.max(1, znodes)) + added,
    };
  }
}

/**
 * Returns no changes for a failed multi, or for a txn that the codec does not know, such as one from before release
 * 3.4.
 */
function changesOf({ type, bytes }: LoggedTxn): readonly TxnBody[] {
  if (type === OpCode.closeSession) return [];
  try {
    const { body } = txnCodec.read(new JuteReader(bytes));
    if (body.type !== 'multi') return [body];
    return body.txns.some((part) => part.type === 'error') ? [] : body.txns;
  } catch (error) {
    if (error instanceof WireError) return [];
    throw error;
  }
}
