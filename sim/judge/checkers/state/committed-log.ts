import type { Txn } from '../../../../protocol/database/txn.ts';
import {
  counterOf,
  epochOf,
  isEpochStart,
  makeZxid,
  nextZxid,
  NO_TXNS,
  type Zxid,
} from '../../../../protocol/zxid.ts';
import type { Party } from '../../../model/trace/party.ts';
import type { EventOf } from '../../../model/trace/trace-events.ts';
import { ForgottenHistory, Tail } from './forgetting.ts';
import { TraceReader, type EventHandlers } from '../trace-reader.ts';

/** The effect of a `proposed`, `committed` or `established` event on the committed log. */
export type LogChange =
  /** The event committed txns. */
  | 'extended'
  /** The event committed nothing that was not committed before. */
  | 'unchanged'
  /** A new leader's history lacks a committed txn. */
  | 'txnMissing'
  /** A commit does not follow the last one. */
  | 'outOfOrder'
  /** A txn was committed that no leader has proposed. */
  | 'notProposed'
  /** A second txn was proposed with the same zxid. */
  | 'zxidReused';

const NO_NEW_TXNS: readonly Txn[] = [];

/**
 * The one sequence of committed txns (G in the Zab paper), built only from what leaders report. A txn is committed
 * when its leader says so, or when it is in the initial history of an established leader.
 *
 * A zxid (e, c) identifies a whole history: the initial history of epoch e, followed by the leader's proposals up
 * to counter c. The `established` event names the last zxid of the initial history, here called the base of e.
 * Since an epoch has one leader and that leader leaves no gaps, "is a prefix of" needs no lists: walk from the
 * later zxid down the bases until the epochs are equal, then compare the counters. (e, 0), the position of a leader
 * that has proposed nothing yet, is the same history as the base of e. A learner's snapshot can have this zxid although
 * the leader was never established, so the base is also known from what a leader sends to its learners.
 *
 * A standalone server begins no epoch. It goes on from the last zxid on its disk, and so gives out the zxids of lost
 * proposals again.
 */
export class CommittedLog extends TraceReader {
  readonly handlers: EventHandlers = {
    proposed: (_party, { txn }) => this.#set(this.#propose(txn)),
    committed: (_party, { zxid }) => this.#set(this.#commit(zxid)),
    established: (_party, { epoch, lastZxid, standalone }) =>
      this.#set(standalone ? this.#resume(lastZxid) : this.#establish(epoch, lastZxid)),
    syncDecision: (party, { lastProcessedZxid }) => void this.#histories.set(party, lastProcessedZxid),
    newLeaderSent: (party, { epoch }) => this.#attempt(epoch, this.#histories.get(party)),
  };
  readonly #initialCounter: number;
  /** The epochs in which a standalone server has made the first txn. Such a server ignores initialCounter. */
  readonly #begunStandalone = new Set<number>();
  readonly #txns = new Tail<Txn>();
  /** The committed txns. Old ones may be dropped (see Horizon), but their zxids and positions stay known. */
  readonly txns: Pick<Tail<Txn>, 'first' | 'length' | 'get' | 'slice'> = this.#txns;
  /** During a `committed` or `established` event: the txns that it committed. */
  added: readonly Txn[] = [];
  /** Txns that were proposed and are not committed. */
  readonly #proposals = new Map<Zxid, Txn>();
  /** Proposals whose zxids a standalone server may give out again. Other servers may still have them in their logs. */
  readonly #abandoned = new Map<Zxid, Txn[]>();
  /** Where the history of each established leader ended before its epoch. */
  readonly #bases = new Map<number, Zxid>();
  /** Like `#bases`, for leaders that were perhaps never established. Learners may have a snapshot of their history. */
  readonly #attempts = new Map<number, Zxid>();
  /** The last txn that each leader had processed when it last decided what to send to a learner. */
  readonly #histories = new Map<Party, Zxid>();
  /** For each epoch: the index of its txn with counter c, minus c. */
  readonly #offsets = new Map<number, number>();
  /** For each epoch but the newest: its last committed txn. */
  readonly #ends = new Map<number, Zxid>();
  /** The zxid of the last committed txn. */
  last: Zxid = NO_TXNS;
  #newestEpoch = 0;
  /** The number of txns before the current event. */
  #length = 0;
  /** The effect of the current event. */
  change: LogChange = 'unchanged';
  /**
   * Two histories contradict each other. There is no single sequence any more, so checkers that compare with it
   * stop.
   */
  isForked = false;

  constructor(initialCounter: number) {
    super();
    this.#initialCounter = initialCounter;
  }

  /** The zxid of an epoch's first txn. */
  firstOf(epoch: number): Zxid {
    return makeZxid(epoch, this.#begunStandalone.has(epoch) ? 1 : this.#initialCounter + 1);
  }

  /** The committed txn with exactly this zxid. Throws if that txn is too old and has been forgotten. */
  committed(zxid: Zxid): Txn | undefined {
    const txn = this.#txns.get(this.#indexOf(zxid));
    if (txn?.zxid === zxid) return txn;
    if (this.isForgotten(zxid)) throw new ForgottenHistory(zxid);
    return undefined;
  }

  /** Whether a txn with exactly this zxid is committed, and forgotten. */
  isForgotten(zxid: Zxid): boolean {
    const index = this.#indexOf(zxid);
    if (index < 0 || index >= this.#txns.first || zxid < this.firstOf(epochOf(zxid))) return false;
    return zxid <= (this.#ends.get(epochOf(zxid)) ?? this.last);
  }

  /** Whether the txn at the zxid of an answer is that of its request. A forgotten txn is older than the request. */
  hasTxnOf({ sessionId, xid, zxid }: EventOf<'answered'>): boolean {
    const txn = this.isForgotten(zxid) ? undefined : this.committed(zxid);
    return txn?.sessionId === sessionId && txn.cxid === xid;
  }

  forgetBefore(zxid: Zxid): void {
    this.#txns.forgetBefore(this.#indexOf(zxid));
  }

  /** The txn that was proposed with this zxid, committed or not. */
  proposed(zxid: Zxid): Txn | undefined {
    return this.committed(zxid) ?? this.#proposals.get(zxid);
  }

  /** The txns that were proposed with this zxid before a standalone server started without them. */
  abandoned(zxid: Zxid): readonly Txn[] {
    return this.#abandoned.get(zxid) ?? [];
  }

  /** The number of txns in the history that ends in `zxid`; undefined if one of them is not committed. */
  positionOf(zxid: Zxid): number | undefined {
    const last = this.#lastTxnOf(zxid);
    if (last === NO_TXNS) return 0;
    return this.#isCommitted(last) ? this.#indexOf(last) + 1 : undefined;
  }

  /** Whether the history that ends in `shorter` is a prefix of the one that ends in `longer`. */
  isPrefix(shorter: Zxid, longer: Zxid): boolean {
    const end = this.#lastTxnOf(shorter);
    if (end === NO_TXNS) return true;
    let zxid = this.#lastTxnOf(longer);
    while (epochOf(zxid) > epochOf(end)) {
      const base = this.#baseOf(epochOf(zxid));
      if (base === undefined) return false;
      zxid = this.#lastTxnOf(base);
    }
    return epochOf(zxid) === epochOf(end) && end <= zxid;
  }

  /** The last committed txn of the history that ends in `zxid`. */
  lastCommittedIn(zxid: Zxid): Zxid {
    let last = this.#lastTxnOf(zxid);
    while (last > NO_TXNS && this.positionOf(last) === undefined) {
      const epoch = epochOf(last);
      const end = epochOf(this.last) === epoch ? this.last : this.#ends.get(epoch);
      if (end !== undefined && end < last) return end;
      const base = this.#baseOf(epoch);
      if (base === undefined) return NO_TXNS;
      last = this.#lastTxnOf(base);
    }
    return last < NO_TXNS ? NO_TXNS : last;
  }

  #isCommitted(zxid: Zxid): boolean {
    return this.#txns.get(this.#indexOf(zxid))?.zxid === zxid || this.isForgotten(zxid);
  }

  #set(change: LogChange): void {
    this.change = change;
    this.added = this.#length === this.#txns.length ? NO_NEW_TXNS : this.#txns.slice(this.#length);
    this.#length = this.#txns.length;
    if (change !== 'extended' && change !== 'unchanged') this.isForked = true;
  }

  #propose(txn: Txn): LogChange {
    if (this.#isCommitted(txn.zxid) || this.#proposals.has(txn.zxid)) return 'zxidReused';
    this.#proposals.set(txn.zxid, txn);
    return 'unchanged';
  }

  #commit(zxid: Zxid): LogChange {
    if (this.#isCommitted(zxid)) return 'unchanged';
    if (zxid !== nextZxid(this.last) && !this.#isFirstOfEpoch(zxid)) return 'outOfOrder';
    return this.#append(zxid) ? 'extended' : 'notProposed';
  }

  #isFirstOfEpoch(zxid: Zxid): boolean {
    const base = this.#baseOf(epochOf(zxid));
    return zxid === this.firstOf(epochOf(zxid)) && base !== undefined && this.#lastTxnOf(base) === this.last;
  }

  #attempt(epoch: number, base: Zxid | undefined): void {
    if (base !== undefined && epochOf(base) < epoch) this.#attempts.set(epoch, base);
  }

  #baseOf(epoch: number): Zxid | undefined {
    return this.#bases.get(epoch) ?? this.#attempts.get(epoch);
  }

  #establish(epoch: number, lastZxid: Zxid): LogChange {
    if (epochOf(lastZxid) >= epoch || lastZxid < NO_TXNS) return 'notProposed';
    if (!this.#bases.has(epoch)) this.#bases.set(epoch, lastZxid);
    // A leader may get the last ACK of its NEWLEADER only after the next leader was established, because the
    // learner that sent it has moved on. That is harmless if the history is committed: the old leader can commit
    // nothing more.
    if (epoch < this.#newestEpoch && this.positionOf(lastZxid) !== undefined) return 'unchanged';
    this.#newestEpoch = Math.max(this.#newestEpoch, epoch);
    return this.#commitHistory(lastZxid);
  }

  /** A standalone server has started with the history that ends in `lastZxid`. */
  #resume(lastZxid: Zxid): LogChange {
    const epoch = epochOf(lastZxid);
    if (isEpochStart(lastZxid) && !this.#offsets.has(epoch)) this.#begunStandalone.add(epoch);
    for (const [zxid, txn] of this.#proposals) {
      if (epochOf(zxid) !== epoch || zxid <= lastZxid) continue;
      this.#abandoned.getOrInsertComputed(zxid, () => []).push(txn);
      this.#proposals.delete(zxid);
    }
    return this.#commitHistory(lastZxid);
  }

  #commitHistory(lastZxid: Zxid): LogChange {
    if (!this.isPrefix(this.last, lastZxid)) return 'txnMissing';
    return this.#extendTo(lastZxid) ? 'extended' : 'notProposed';
  }

  /**
   * Appends the txns between the last committed one and `zxid`. The committed log must be a prefix of the history
   * that ends in `zxid`.
   */
  #extendTo(zxid: Zxid): boolean {
    const runs: (readonly [first: Zxid, last: Zxid])[] = [];
    let end = this.#lastTxnOf(zxid);
    while (end !== this.last) {
      const epoch = epochOf(end);
      const isSameEpoch = epochOf(this.last) === epoch;
      runs.push([isSameEpoch ? nextZxid(this.last) : this.firstOf(epoch), end]);
      if (isSameEpoch) break;
      const base = this.#baseOf(epoch);
      if (base === undefined) return false;
      end = this.#lastTxnOf(base);
    }
    for (const [first, last] of runs.reverse())
      for (let next = first; next <= last; next = nextZxid(next)) if (!this.#append(next)) return false;
    return true;
  }

  #append(zxid: Zxid): boolean {
    const txn = this.#proposals.get(zxid);
    if (txn === undefined) return false;
    this.#proposals.delete(zxid);
    const epoch = epochOf(zxid);
    if (!this.#offsets.has(epoch)) {
      this.#offsets.set(epoch, this.txns.length - counterOf(zxid));
      if (this.last > NO_TXNS) this.#ends.set(epochOf(this.last), this.last);
    }
    this.#txns.push(txn);
    this.last = zxid;
    return true;
  }

  /** The zxid of the last txn in a history: (e, 0) is no txn and stands for the base of e. */
  #lastTxnOf(zxid: Zxid): Zxid {
    let last = zxid;
    while (last > NO_TXNS && last < this.firstOf(epochOf(last))) {
      const base = this.#baseOf(epochOf(last));
      if (base === undefined || base >= last) return last;
      last = base;
    }
    return last;
  }

  /** Where a committed txn with this zxid is in `txns`; −1 if its epoch has none. */
  #indexOf(zxid: Zxid): number {
    const offset = this.#offsets.get(epochOf(zxid));
    return offset === undefined ? -1 : offset + counterOf(zxid);
  }
}
