/**
 * The txns of a log file. Without autopurge a server keeps its logs for ever, so in a long run they are what takes
 * memory. A short file is an array. A long one has all but its newest txns packed.
 */
import { defined } from '../assert.ts';
import type { Txn } from '../database/txn.ts';
import { pack, type PackedTxns, unpack } from './packed-txns.ts';

/** What arrays and long files have in common. The first and the last txn and `slice` are cheap in both. */
export interface Records extends Iterable<Txn> {
  readonly length: number;
  at(index: number): Txn | undefined;
  /** A copy of the first txns. */
  slice(from: 0, until?: number): OwnRecords;
  some(condition: (txn: Txn) => boolean): boolean;
  filter(condition: (txn: Txn) => boolean): Txn[];
  map<Result>(resultOf: (txn: Txn) => Result): Result[];
}

/** Nobody else has these, so their owner may append to them. */
export interface OwnRecords extends Records {
  push(txn: Txn): void;
}

const LONGEST_ARRAY = 1024;
/** Blocks begin at the multiples of this zxid, so all servers have the same blocks, wherever their files begin. */
const BLOCK = 256;

/** Appends the txn. The result takes the place of `records`. */
export function appended(records: OwnRecords, txn: Txn): OwnRecords {
  const isTooLong = records.length >= LONGEST_ARRAY && !(records instanceof LongRecords);
  const longer = isTooLong ? new LongRecords([], records) : records;
  longer.push(txn);
  return longer;
}

class LongRecords implements OwnRecords {
  readonly #blocks: PackedTxns[];
  /** The txns after the blocks. */
  #newest: Txn[] = [];
  #first: Txn | undefined;
  length: number;

  constructor(blocks: PackedTxns[], newest: Iterable<Txn>) {
    this.#blocks = blocks;
    this.length = blocks.reduce((sum, { count }) => sum + count, 0);
    for (const txn of newest) this.push(txn);
  }

  push(txn: Txn): void {
    if ((txn.zxid & (BLOCK - 1)) === 0 && this.#newest.length > 0) {
      this.#blocks.push(packOnce(this.#newest));
      this.#newest = [];
    }
    this.#newest.push(txn);
    this.length++;
  }

  at(index: number): Txn | undefined {
    const position = index < 0 ? index + this.length : index;
    if (position === 0) return (this.#first ??= this.#txnAt(0));
    return position < 0 ? undefined : this.#txnAt(position);
  }

  slice(_: 0, until = this.length): OwnRecords {
    if (until <= 0) return [];
    const { blocks, txns, start } = this.#partWith(until - 1);
    return new LongRecords(this.#blocks.slice(0, blocks), txns.slice(0, until - start));
  }

  some(condition: (txn: Txn) => boolean): boolean {
    for (const txn of this) if (condition(txn)) return true;
    return false;
  }

  filter(condition: (txn: Txn) => boolean): Txn[] {
    const found: Txn[] = [];
    for (const txn of this) if (condition(txn)) found.push(txn);
    return found;
  }

  map<Result>(resultOf: (txn: Txn) => Result): Result[] {
    return Array.from(this, (txn) => resultOf(txn));
  }

  *[Symbol.iterator](): Generator<Txn> {
    for (const block of this.#blocks) yield* unpack(block);
    yield* this.#newest;
  }

  #txnAt(position: number): Txn | undefined {
    const { txns, start } = this.#partWith(position);
    return txns[position - start];
  }

  /** The block with this txn, or the newest txns; and how many blocks and txns come before. */
  #partWith(position: number): {
    readonly txns: readonly Txn[];
    readonly blocks: number;
    readonly start: number;
  } {
    let blocks = this.#blocks.length;
    let start = this.length - this.#newest.length;
    if (position >= start) return { txns: this.#newest, blocks, start };
    for (;;) {
      const block = defined(this.#blocks[--blocks], 'a block');
      start -= block.count;
      if (position >= start) return { txns: unpack(block), blocks, start };
    }
  }
}

/**
 * By the last txn of a block, for as long as some file has that txn unpacked. Servers and their disks share txn
 * objects, and so they share the bytes. Nothing but the memory of a run depends on this.
 */
const PACKED = new WeakMap<Txn, { readonly txns: readonly Txn[]; readonly block: PackedTxns }>();

function packOnce(txns: readonly Txn[]): PackedTxns {
  const last = defined(txns.at(-1), 'a txn');
  const known = PACKED.get(last);
  if (known?.txns.length === txns.length && known.txns.every((txn, index) => txn === txns[index]))
    return known.block;
  const block = pack(txns);
  if (txns.length === BLOCK) PACKED.set(last, { txns, block });
  return block;
}
