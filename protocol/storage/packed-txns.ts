/**
 * Txns as bytes, to save memory: a setData with a few bytes of data takes less than 30.
 * This is no format of ZooKeeper. Each field is written as its difference from the same field of the txn before, and
 * nothing here knows the types of txns.
 */
import type { Txn } from '../database/txn.ts';

export interface PackedTxns {
  readonly count: number;
  readonly bytes: Uint8Array;
  /** Texts, long data and the names of fields. `bytes` has their indexes. */
  readonly table: readonly unknown[];
}

/** Each value begins with a number: its kind, plus KINDS times what the comment says. */
const Kind = {
  /** As in the txn before. */
  SAME: 0,
  /** How much greater than in the txn before. */
  ABOVE: 1,
  /** Eight bytes follow. */
  NUMBER: 2,
  /** How many bytes follow. */
  DATA: 3,
  /** How many items follow. */
  ARRAY: 4,
  /** The index of its names. The fields follow. */
  OBJECT: 5,
  /** Its index. */
  IN_TABLE: 6,
} as const;
const KINDS = 8;
const MAX_ABOVE = 2 ** 24;
/** Longer data are not copied, because many txns may share them. */
const MAX_DATA = 64;

type Fields = Readonly<Record<string | number, unknown>>;
const fieldsOf = (value: unknown): Fields =>
  typeof value === 'object' && value !== null && !(value instanceof Uint8Array) ? (value as Fields) : {};

export function pack(txns: readonly Txn[]): PackedTxns {
  const packer = new Packer();
  for (const [index, txn] of txns.entries()) packer.write(txn, txns[index - 1]);
  return { count: txns.length, bytes: new Uint8Array(packer.bytes), table: packer.table };
}

/** Equal txns, but not the same objects. */
export function unpack(packed: PackedTxns): Txn[] {
  const unpacker = new Unpacker(packed);
  const txns: Txn[] = [];
  while (txns.length < packed.count) txns.push(unpacker.read(txns.at(-1)) as Txn);
  return txns;
}

const areSame = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && a.every((name, index) => name === b[index]);

class Packer {
  readonly bytes: number[] = [];
  readonly table: unknown[] = [];
  readonly #indexes = new Map<unknown, number>();
  readonly #names: { readonly names: readonly string[]; readonly index: number }[] = [];
  readonly #number = new DataView(new ArrayBuffer(8));

  write(value: unknown, before: unknown): void {
    if (Object.is(value, before)) this.#head(Kind.SAME, 0);
    else if (typeof value === 'number') this.#writeNumber(value, before);
    else if (typeof value !== 'object' || value === null) this.#head(Kind.IN_TABLE, this.#indexOf(value));
    else if (value instanceof Uint8Array) this.#writeData(value);
    else if (Array.isArray(value)) this.#writeArray(value, fieldsOf(before));
    else this.#writeObject(fieldsOf(value), fieldsOf(before));
  }

  #writeNumber(value: number, before: unknown): void {
    const above = Number.isSafeInteger(value) && Number.isSafeInteger(before) ? value - Number(before) : 0;
    // Adding the difference to -1 would give 0 instead of -0.
    if (above > 0 && above <= MAX_ABOVE && !Object.is(value, -0)) return this.#head(Kind.ABOVE, above);
    this.#head(Kind.NUMBER, 0);
    this.#number.setFloat64(0, value);
    for (let i = 0; i < 8; i++) this.bytes.push(this.#number.getUint8(i));
  }

  #writeData(data: Uint8Array): void {
    if (data.length > MAX_DATA) return this.#head(Kind.IN_TABLE, this.#indexOf(data));
    this.#head(Kind.DATA, data.length);
    for (const byte of data) this.bytes.push(byte);
  }

  #writeArray(items: readonly unknown[], before: Fields): void {
    this.#head(Kind.ARRAY, items.length);
    for (const [index, item] of items.entries()) this.write(item, before[index]);
  }

  #writeObject(fields: Fields, before: Fields): void {
    const names = Object.keys(fields);
    this.#head(Kind.OBJECT, this.#indexOfNames(names));
    for (const name of names) this.write(fields[name], before[name]);
  }

  /** There are only a few lists of names. */
  #indexOfNames(names: readonly string[]): number {
    for (const known of this.#names) if (areSame(known.names, names)) return known.index;
    const index = this.table.push(names) - 1;
    this.#names.push({ names, index });
    return index;
  }

  #indexOf(value: unknown): number {
    let index = this.#indexes.get(value);
    if (index === undefined) this.#indexes.set(value, (index = this.table.push(value) - 1));
    return index;
  }

  /** Seven bits in each byte. The eighth says that another byte follows. */
  #head(kind: number, detail: number): void {
    let left = kind + KINDS * detail;
    for (; left >= 0x80; left >>>= 7) this.bytes.push(0x80 | (left & 0x7f));
    this.bytes.push(left);
  }
}

class Unpacker {
  readonly #packed: PackedTxns;
  readonly #view: DataView;
  #at = 0;

  constructor(packed: PackedTxns) {
    this.#packed = packed;
    this.#view = new DataView(packed.bytes.buffer);
  }

  read(before: unknown): unknown {
    const head = this.#head();
    const detail = Math.floor(head / KINDS);
    switch (head % KINDS) {
      case Kind.SAME:
        return before;
      case Kind.ABOVE:
        return Number(before) + detail;
      case Kind.NUMBER:
        return this.#view.getFloat64(this.#skip(8));
      case Kind.DATA:
        return this.#packed.bytes.slice(this.#skip(detail), this.#at);
      case Kind.ARRAY:
        return Array.from({ length: detail }, (_, index) => this.read(fieldsOf(before)[index]));
      case Kind.OBJECT:
        return this.#readObject(detail, fieldsOf(before));
      default:
        return this.#packed.table[detail];
    }
  }

  #readObject(index: number, before: Fields): Fields {
    const names = this.#packed.table[index] as readonly string[];
    const fields: Record<string, unknown> = {};
    for (const name of names) fields[name] = this.read(before[name]);
    return fields;
  }

  #head(): number {
    let head = 0;
    for (let shift = 0, byte = 0x80; byte >= 0x80; shift += 7) {
      byte = this.#view.getUint8(this.#skip(1));
      head |= (byte & 0x7f) << shift;
    }
    return head;
  }

  /** Returns where the skipped bytes begin. */
  #skip(count: number): number {
    this.#at += count;
    return this.#at - count;
  }
}
