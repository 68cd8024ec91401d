/** Files of the transaction log (FileTxnLog). */
import type { Txn } from '../database/txn.ts';
import type { LogFile } from '../storage/durable-state.ts';
import { adler32 } from './adler32.ts';
import { JuteReader } from './jute-reader.ts';
import { txn } from './txn-codec.ts';
import { EndOfBytes, WireError } from './wire-error.ts';

export const LOG_MAGIC = 0x5a4b4c47;
/** `B`, the last byte of each record. */
export const END_OF_RECORD = 0x42;

export function readLogHeader(from: JuteReader): void {
  if (from.int() !== LOG_MAGIC) throw new WireError('this is no transaction log');
  from.int();
  from.long();
}

interface ScannedLog {
  readonly file: LogFile;
  /** Where each record begins. */
  readonly starts: readonly number[];
  /** What follows the last record: preallocated space, nothing, or an incomplete record. */
  readonly end: 'zeros' | 'cut' | 'torn';
}

/** Reads all records, also those after one with a wrong checksum. Throws a WireError if the file is no log. */
export function scanLogFile(bytes: Uint8Array): ScannedLog {
  const records: Txn[] = [];
  const starts: number[] = [];
  let badRecord: number | undefined;
  const scanned = (end: ScannedLog['end']): ScannedLog => {
    const ending = { zeros: {}, cut: { isCut: true }, torn: { isTorn: true } }[end];
    return { file: { records, ...ending, ...(badRecord !== undefined && { badRecord }) }, starts, end };
  };
  const from = new JuteReader(bytes);
  try {
    readLogHeader(from);
    while (!from.isAtEnd) {
      const start = from.position;
      const checksum = from.long();
      const entry = from.buffer() ?? NOTHING;
      if (entry.length === 0) return scanned('zeros');
      if (from.byte() !== END_OF_RECORD) return scanned('torn');
      if (adler32(entry) !== checksum) badRecord ??= records.length;
      records.push(txn.read(new JuteReader(entry)));
      starts.push(start);
    }
    return scanned('cut');
  } catch (error) {
    if (badRecord !== undefined || error instanceof EndOfBytes) return scanned('torn');
    throw error;
  }
}

const NOTHING = new Uint8Array();
