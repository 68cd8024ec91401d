import { cpSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { defined } from '../../../../../protocol/assert.ts';
import type { Txn } from '../../../../../protocol/database/txn.ts';
import { sid } from '../../../../../protocol/ids.ts';
import { JuteWriter } from '../../../../../protocol/wire/jute-writer.ts';
import { WireError } from '../../../../../protocol/wire/wire-error.ts';
import { readDataFolders } from '../../../../../scenarios/addons/logs/files/data-folders.ts';
import { findSources } from '../../../../../scenarios/addons/logs/files/sources.ts';
import type { DataReport } from '../../../../../scenarios/addons/logs/data/data-report.ts';
import { dataLines } from '../../../../../reports/addons/logs/text/data-text.ts';
import type { Known } from '../../../../../scenarios/addons/logs/data/examine.ts';
import { summaryOf, withoutSnappy } from '../../../../../scenarios/addons/logs/data/snapshot.ts';
import { txnsIn } from '../../../../../scenarios/addons/logs/data/txn-log.ts';
import { PLAIN } from '../../../../../reports/text/layout/colours.ts';
import { fault, incidentWith, outage } from '../made-up-incident.ts';
import { readLogFile, writeLogHeader, writeLogRecord } from '../../../../support/protocol/file-writers.ts';

const DATA = 'test/testdata/logs/data';
const KILLED = `${DATA}/leader-killed`;
const STYLE = { columns: 100, palette: PLAIN };
const [ONE, TWO, THREE] = ['zk1/data/version-2', 'zk2/data/version-2', 'zk3/datalog/version-2'];
const truth = JSON.parse(readFileSync(`${KILLED}/truth.json`, 'utf8')) as Record<
  'lastAnswerBefore' | 'firstAnswerAfter',
  number
>;

async function read(paths: readonly string[], known: Known = {}): Promise<DataReport> {
  const report = await readDataFolders(findSources(paths).dataFolders, known, {
    signal: new AbortController().signal,
  });
  return defined(report, 'a report');
}

type Plant = (root: string) => void;

function planted(...plants: readonly Plant[]): Promise<DataReport> {
  const root = mkdtempSync(join(tmpdir(), 'data-'));
  cpSync(KILLED, root, { recursive: true });
  for (const plant of plants) plant(root);
  return read([root]);
}

const remove =
  (path: string): Plant =>
  (root) =>
    rmSync(join(root, path), { recursive: true });
const edit =
  (path: string, change: (bytes: Uint8Array) => Uint8Array | string): Plant =>
  (root) =>
    writeFileSync(join(root, path), change(readFileSync(join(root, path))));
const flip = (path: string, at: number): Plant => edit(path, (bytes) => bytes.with(at, ~(bytes[at] ?? 0)));
const rewrite = (path: string, change: (txn: Txn) => Txn | []): Plant =>
  edit(path, (bytes) => {
    const to = new JuteWriter();
    writeLogHeader(to);
    for (const txn of [...readLogFile(bytes).records].flatMap(change)) writeLogRecord(to, txn);
    return to.written;
  });
const LOG = `${ONE}/log.100000086`;
const without = (zxid: number): Plant => rewrite(LOG, (txn) => (txn.zxid === zxid ? [] : txn));

const verdictOf = ({ sameHistory, lost, differences }: DataReport): string =>
  [
    `same: ${sameHistory}`,
    `lost: ${lost}`,
    ...differences.map(({ kind, first, txns }) => `${kind} ${txns} from ${first}`),
  ].join(', ');

describe('the data folders of real servers', () => {
  it('give a report whose beginning the manual shows', async () => {
    const lines = dataLines(await read([KILLED]), STYLE);
    expect(readFileSync('reports/manual/logs.md', 'utf8')).toContain(lines.slice(0, 3).join('\n'));
    expect(lines.join('\n')).toMatchInlineSnapshot(`
      "The data folders
        ✔ All servers have the same history (229 txns compared).
        ✔ These files show no loss of anything that a quorum had.

                  epoch  snapshot     logged txns  last zxid
        server 1  2      0x100000084  229          0x20000003c
        server 2  2      0x200000000  229          0x20000003c
        server 3  2      0x10000004f  229          0x20000003c

        last write before (UTC)              first write after                    gap
        2026-12-25 03:35:15.800 0x1000000a9  2026-12-25 03:35:16.371 0x200000001  0.571 s

        Sessions at 2026-12-25 03:35:21 UTC: 2 with 40 s and 1 with 12 s. Load before that: 15 writes/s,
        of 118 B on average. Data: about 6.1 KiB in 10 znodes."
    `);
  });

  it('give no report if the signal aborts', async () => {
    const { dataFolders } = findSources([KILLED]);
    expect(await readDataFolders(dataFolders, {}, { signal: AbortSignal.abort() })).toBeUndefined();
  });

  it.each([0, 5.5, -8])(
    'have the writes that the client saw around an outage, in logs at UTC + %d h',
    async (hours) => {
      const [from, to] = [
        truth.lastAnswerBefore + hours * 3_600_000,
        truth.firstAnswerAfter + hours * 3_600_000,
      ];
      const leaders = [{ sid: sid(2), epoch: 2, from: to - 50, to: to + 5000 }];
      const incident = incidentWith({ leaders, outages: [outage(from, to, fault('crash', 3, from))] });
      const { writeGaps, measuredAt } = await read([KILLED], { incident });
      expect(writeGaps).toMatchObject([{ outage: 0 }]);
      expect(Date.parse(writeGaps[0]?.lastBefore.at ?? '')).toBeCloseTo(truth.lastAnswerBefore, -2);
      expect(Date.parse(writeGaps[0]?.firstAfter.at ?? '')).toBeCloseTo(truth.firstAnswerAfter, -2);
      expect(Date.parse(measuredAt ?? '')).toBe(truth.lastAnswerBefore);
    },
  );

  it.each([
    ['lone-proposal', [''], 'same: yes, lost: no, dropped 1 from 0x10000000d'],
    ['lone-proposal', ['zk1', 'zk3'], 'same: unknown, lost: unknown, doubtful 1 from 0x10000000d'],
    ['wiped-voter', ['zk1', 'zk2', 'zk3'], 'same: no, lost: unknown, doubtful 10 from 0x10000000d'],
    ['wiped-voter', ['zk1', 'zk2-before', 'zk3'], 'same: no, lost: yes, lost 10 from 0x10000000d'],
    ['leader-killed', ['zk1'], 'same: unknown, lost: unknown'],
    ['leader-killed', ['zk1', 'zk2', 'zk3/data'], 'same: unknown, lost: unknown'],
    ['leader-killed', ['zk3/datalog'], 'same: unknown, lost: unknown'],
  ])('of %s %j say %s', async (name, folders, verdict) => {
    expect(verdictOf(await read(folders.map((folder) => join(DATA, name, folder))))).toBe(verdict);
  });
});

describe('a planted difference', () => {
  it.each<[string, Plant[], string]>([
    [
      'another txn with the same zxid',
      [
        rewrite(LOG, (txn) =>
          txn.zxid === 0x200000005 ? { ...txn, body: { type: 'delete', path: '/a' } } : txn,
        ),
      ],
      'same: no, lost: unknown, conflict 1 from 0x200000005',
    ],
    ['a txn missing within an epoch', [without(0x100000090)], 'same: no, lost: no, hole 1 from 0x100000090'],
    [
      'the first txn of an epoch missing',
      [without(0x200000001)],
      'same: no, lost: no, hole 1 from 0x200000001',
    ],
    [
      'the last txn of an epoch missing',
      [without(0x1000000a9)],
      'same: no, lost: unknown, diverged 1 from 0x1000000a9',
    ],
    [
      'a txn missing before the newest snapshot',
      [rewrite(`${ONE}/log.100000001`, (txn) => (txn.zxid === 0x100000020 ? [] : txn))],
      'same: no, lost: no, hole 1 from 0x100000020',
    ],
    [
      'a log without digests',
      [rewrite(LOG, ({ sessionId, cxid, zxid, time, body }) => ({ sessionId, cxid, zxid, time, body }))],
      'same: yes, lost: no',
    ],
    ['a server that is behind', [remove(`${THREE}/log.200000001`)], 'same: yes, lost: no'],
    ['half a record at the end', [edit(LOG, (bytes) => bytes.fill(0, 9000))], 'same: yes, lost: no'],
    ['purged files', [remove(`${TWO}/log.100000001`), remove(`${TWO}/snapshot.0.gz`)], 'same: yes, lost: no'],
    ['no myid', [1, 2, 3].map((n) => remove(`zk${n}/data/myid`)), 'same: yes, lost: no'],
    [
      'a dataLogDir in another place',
      [(root) => renameSync(join(root, 'zk3/datalog'), join(root, 'txns'))],
      'same: yes, lost: no',
    ],
    ['a flipped byte in a log', [flip(`${THREE}/log.100000051`, 100)], 'same: unknown, lost: unknown'],
    ['a wrong length in a log', [flip(LOG, 25)], 'same: unknown, lost: unknown'],
    ['zeros within a log', [edit(LOG, (bytes) => bytes.fill(0, 4096, 8192))], 'same: unknown, lost: unknown'],
  ])('is judged: %s', async (_, plants, verdict) => {
    expect(verdictOf(await planted(...plants))).toBe(verdict);
  });

  it('in snapshots and epochs is named, and an older snapshot is used', async () => {
    const { problems, servers } = await planted(
      flip(`${ONE}/snapshot.100000084`, 3500),
      edit(`${TWO}/snapshot.200000000.gz`, (bytes) => bytes.subarray(0, 200)),
      edit(`${TWO}/currentEpoch`, () => '1\r\n'),
    );
    expect(problems.map((text) => text.replace(/.*\//, ''))).toEqual([
      'snapshot.100000084 is damaged: CRC corruption',
      'snapshot.200000000.gz is damaged: unexpected end of file',
      'currentEpoch is older than the last zxid, so the server may refuse to start',
    ]);
    expect(servers.map(({ snapshot }) => snapshot)).toEqual(['0x100000000', '0x1000000a9', '0x10000004f']);
  });
});

describe.each<[string, (pieces: Uint8Array[]) => Promise<unknown>]>([
  [
    `leader-killed/${THREE}/log.200000001`,
    async (pieces) => [...txnsIn(await Promise.resolve(pieces))].map(({ zxid }) => zxid),
  ],
  [`leader-killed/${ONE}/snapshot.100000084`, summaryOf],
  [`wiped-voter/${ONE}/snapshot.10000000c.snappy`, (pieces) => summaryOf(withoutSnappy(pieces))],
])('the reader of %s', (path, parse) => {
  const file = new Uint8Array(readFileSync(join(DATA, path)));
  const offset = fc.nat(file.length - 1);

  it('gives the same result wherever the pieces end', async () => {
    const whole = await parse([file]);
    const property = fc.property(fc.array(offset), async (cuts) => {
      const starts = [0, ...cuts.toSorted((a, b) => a - b)];
      expect(await parse(starts.map((start, index) => file.subarray(start, starts[index + 1])))).toEqual(
        whole,
      );
    });
    await fc.assert(property, { numRuns: 40 });
  });

  it('throws nothing but WireError if a byte is wrong', async () => {
    const property = fc.property(offset, fc.nat(255), async (at, byte) => {
      const outcome = await parse([file.with(at, byte)]).catch((error: unknown) => error);
      expect(outcome instanceof Error && !(outcome instanceof WireError)).toBe(false);
    });
    await fc.assert(property);
  });
});
