import { describe, expect, it } from 'vitest';
import { DataTree } from '../../../protocol/database/data-tree.ts';
import { readSnapshotFile } from '../../../protocol/wire/snapshot-codec.ts';
import { WireError } from '../../../protocol/wire/wire-error.ts';
import { makeZxid } from '../../../protocol/zxid.ts';
import { fromHex, toHex, vector, written } from '../../support/protocol/wire.ts';
import {
  readLogFile,
  writeLogHeader,
  writeLogRecord,
  writeSnapshotFile,
} from '../../support/protocol/file-writers.ts';

const LOG = vector('file log.1');
const SNAPSHOT = vector('file snapshot.2');
const ZXID = makeZxid(0, 2);

describe('a log file', () => {
  const { records } = readLogFile(fromHex(LOG));

  it('has the bytes of ZooKeeper', () => {
    expect(records.map(({ body }) => body)).toMatchObject([{ path: '/1' }, { path: '/2' }]);
    const bytes = written((to) => {
      writeLogHeader(to);
      for (const txn of records) writeLogRecord(to, txn);
    });
    expect(toHex(bytes)).toBe(LOG);
  });

  it.each([
    ['at its end', LOG, { records, isCut: true }],
    ['where preallocated space begins', `${LOG}${'00'.repeat(100)}`, { records }],
    ['at a record without an end', LOG.slice(0, -2), { records: records.slice(0, 1), isTorn: true }],
    [
      'at a record that was not written completely',
      `${LOG.slice(0, -2)}0000`,
      { records: records.slice(0, 1), isTorn: true },
    ],
    ['in its header', LOG.slice(0, 30), { records: [], isTorn: true }],
  ])('ends %s', (_, digits, file) => {
    expect(readLogFile(fromHex(digits))).toEqual(file);
  });

  it.each([
    ['another magic number', `00${LOG.slice(2)}`],
    ['a wrong checksum', LOG.replace('c16f0e72', 'c16f0e73')],
  ])('is refused because of %s', (_, digits) => {
    expect(() => readLogFile(fromHex(digits))).toThrow(WireError);
  });
});

describe('a snapshot file', () => {
  const snapshot = readSnapshotFile(fromHex(SNAPSHOT), ZXID);

  it('restores the tree that the txns of ZooKeeper have made', () => {
    const { records } = readLogFile(fromHex(LOG));
    expect(snapshot.end).toEqual({ zxid: ZXID, digest: records.at(-1)?.digest });
    expect(DataTree.load(snapshot, { watchFired: () => undefined }).digest).toBe(snapshot.end?.digest);
  });

  it('is read as it was written', () => {
    const bytes = written((to) => writeSnapshotFile(to, snapshot));
    expect(readSnapshotFile(bytes, ZXID)).toEqual(snapshot);
  });
});
