import { readdirSync, readFileSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { DEFAULT_CONFIG } from '../../../../../protocol/config.ts';
import { sid } from '../../../../../protocol/ids.ts';
import { releaseOf } from '../../../../../protocol/release/release.ts';
import { JuteWriter } from '../../../../../protocol/wire/jute-writer.ts';
import { scanLogFile } from '../../../../../protocol/wire/txn-log-codec.ts';
import { makeZxid, NO_TXNS } from '../../../../../protocol/zxid.ts';
import type { FileChange } from '../../../../../sim/model/plan/real-recording.ts';
import { DataFiles } from '../../../../../sim/addons/java/servers/data-files.ts';
import { newFolder } from '../../../../support/reports/real-command-line.ts';
import { txn } from '../../../../support/sim/worlds.ts';
import {
  writeLogHeader,
  writeLogRecord,
  writeSnapshotFile,
} from '../../../../support/protocol/file-writers.ts';

const LOG = 'log.100000001';
const PREALLOCATED = 2 ** 20;
const LAST = makeZxid(1, 3);

function logOf(count: number): Uint8Array {
  const to = new JuteWriter();
  writeLogHeader(to);
  for (let counter = 1; counter <= count; counter++) writeLogRecord(to, txn(makeZxid(1, counter)));
  return to.take();
}

/** Server 1 has three txns, and server 2 has one. */
function twoServers(): { folder: string; change: (change: FileChange) => ReturnType<DataFiles['change']> } {
  const snapshot = new JuteWriter();
  writeSnapshotFile(snapshot, { zxid: NO_TXNS, sessions: new Map(), nodes: [] });
  const folders = [3, 1].map((count) => {
    const folder = newFolder({ acceptedEpoch: '1', currentEpoch: '1' });
    writeFileSync(join(folder, 'snapshot.0'), snapshot.written);
    writeFileSync(join(folder, LOG), logOf(count));
    truncateSync(join(folder, LOG), PREALLOCATED);
    return folder;
  });
  const files = new DataFiles((of) => folders[of - 1] ?? '', sid(1));
  return {
    folder: folders[0] ?? '',
    change: (change) => files.change(change, DEFAULT_CONFIG, releaseOf('3.9.4')),
  };
}

describe('the files of a real server', () => {
  it.each<[FileChange, object]>([
    [{ kind: 'wipe' }, { lastZxid: NO_TXNS, epoch: 0, refuses: false }],
    [{ kind: 'loseLog' }, { lastZxid: NO_TXNS, epoch: 1, refuses: false }],
    [{ kind: 'loseSnapshot' }, { refuses: true }],
    [{ kind: 'flipBit snapshot' }, { refuses: true }],
    [{ kind: 'flipBit log', draw: 0.5 }, { refuses: true }],
    [
      { kind: 'copyData', source: sid(2) },
      { lastZxid: makeZxid(1, 1), refuses: false },
    ],
  ])('tell what a restart finds before and after %j', (damage, after) => {
    const { change } = twoServers();
    expect(change(damage)).toMatchObject({ what: damage.kind, before: LAST, beforeEpoch: 1, ...after });
  });

  it('come back from a backup with their preallocated length', () => {
    const { folder, change } = twoServers();
    change({ kind: 'backup' });
    change({ kind: 'wipe' });
    expect(readdirSync(folder)).toEqual([]);
    expect(change({ kind: 'restore' })).toMatchObject({ before: NO_TXNS, lastZxid: LAST });
    expect(statSync(join(folder, LOG)).size).toBe(PREALLOCATED);
  });

  it('get a flipped bit in the newest whole snapshot while another one is being written', () => {
    const { folder, change } = twoServers();
    writeFileSync(join(folder, 'snapshot.100000002'), '');
    expect(change({ kind: 'flipBit snapshot' })).toMatchObject({ refuses: true });
  });

  it('report no damage if there is nothing to damage', () => {
    const { change } = twoServers();
    change({ kind: 'wipe' });
    expect(change({ kind: 'flipBit log', draw: 0 })).toBeUndefined();
  });

  it('have zeros after a cut, and lose a file that has no end', () => {
    const { folder, change } = twoServers();
    change({ kind: 'cut', files: [{ file: LOG, end: logOf(2).length }, { file: 'snapshot.0' }] });
    const log = readFileSync(join(folder, LOG));
    expect([log.length, scanLogFile(log).starts.length, scanLogFile(log).end]).toEqual([
      PREALLOCATED,
      2,
      'zeros',
    ]);
    expect(readdirSync(folder)).not.toContain('snapshot.0');
  });

  it('yield exactly the complete records of a log that ends anywhere', async () => {
    const whole = logOf(5);
    const ends = [1, 2, 3, 4, 5].map((count) => logOf(count).length);
    await fc.assert(
      fc.property(fc.nat(whole.length), (length) => {
        const { records } = scanLogFile(whole.subarray(0, length)).file;
        expect(records).toHaveLength(ends.filter((end) => end <= length).length);
      }),
    );
  });
});
