import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Txn } from '../../../protocol/database/txn.ts';
import { syncFollower, type LeaderHistory, type SyncPlan } from '../../../protocol/leader/sync-follower.ts';
import { releaseOf, releaseWithIssue } from '../../../protocol/release/release.ts';
import { TxnLog } from '../../../protocol/storage/txn-log.ts';
import { makeZxid, NO_TXNS, type Zxid } from '../../../protocol/zxid.ts';
import { txnAt, txnsOf } from '../../support/protocol/server-bench.ts';

interface HistoryInit {
  readonly committedLog: readonly Txn[];
  /** The log on disk, oldest first. By default there is none. */
  readonly logged?: readonly Txn[];
  /** By default the last txn of the committed log. A leader whose epoch has no txns yet has (epoch, 0). */
  readonly last?: Zxid;
}

function historyOf({ committedLog, logged, last }: HistoryInit): LeaderHistory {
  const end = last ?? committedLog.at(-1)?.zxid ?? NO_TXNS;
  const log = new TxnLog([{ records: logged ?? [] }]);
  return {
    lastProcessedZxid: end,
    lastCommitted: end,
    committedLog,
    txnLogFrom: (zxid) => log.proposalsFrom(zxid, 0),
  };
}

/** `DIFF 2:5 | 2:4 2:5`: the first packet, then the zxids of the txns that follow. */
function textOf({ mode, packets }: SyncPlan): string {
  const name = (zxid: Zxid): string => `${Math.floor(zxid / 2 ** 32)}:${zxid % 2 ** 32}`;
  const [first, ...rest] = packets;
  if (mode === 'SNAP' || first === undefined) return `${mode}${packets.length === 0 ? '' : ' with packets'}`;
  const proposed = rest.flatMap((packet) => (packet.type === 'PROPOSAL' ? [packet.txn.zxid] : []));
  const committed = rest.flatMap((packet) => (packet.type === 'COMMIT' ? [packet.zxid] : []));
  expect([committed, rest.length]).toEqual([proposed, 2 * proposed.length]);
  const head = `${first.type} ${'zxid' in first ? name(first.zxid) : ''}`;
  return proposed.length === 0 ? head : `${head} | ${proposed.map(name).join(' ')}`;
}

const z = makeZxid;
/** A committed log that has dropped the first txns: (1, 3) … (1, 6), (2, 1), (2, 2). */
const TWO_EPOCHS = [...txnsOf(1, 3, 6), ...txnsOf(2, 1, 2)];
const ON_DISK = [...txnsOf(1, 1, 6), ...txnsOf(2, 1, 2)];

describe('syncFollower', () => {
  const rows: readonly (readonly [string, Zxid, HistoryInit, string])[] = [
    // Both histories end with the same txn.
    ['with the same history', z(2, 2), { committedLog: TWO_EPOCHS }, 'DIFF 2:2'],
    [
      'with the same history if the epoch has no txns yet',
      z(3, 0),
      { committedLog: TWO_EPOCHS, last: z(3, 0) },
      'DIFF 3:0',
    ],
    ['without txns if the leader has none either', NO_TXNS, { committedLog: [] }, 'DIFF 0:0'],
    // The learner is ahead.
    ['that is ahead in the same epoch', z(2, 4), { committedLog: TWO_EPOCHS }, 'TRUNC 2:2'],
    ['that is ahead in a later epoch', z(3, 1), { committedLog: TWO_EPOCHS }, 'TRUNC 2:2'],
    [
      'that is ahead if the new epoch has no txns yet',
      z(2, 4),
      { committedLog: TWO_EPOCHS, last: z(3, 0) },
      'TRUNC 2:2',
    ],
    [
      'that is ahead if the committed log is empty',
      z(2, 4),
      { committedLog: [], last: z(2, 2) },
      'TRUNC 2:2',
    ],
    // The learner’s history ends within the committed log.
    [
      'that ends with the oldest txn in the committed log',
      z(1, 3),
      { committedLog: TWO_EPOCHS },
      'DIFF 2:2 | 1:4 1:5 1:6 2:1 2:2',
    ],
    ['that lacks one txn', z(2, 1), { committedLog: TWO_EPOCHS }, 'DIFF 2:2 | 2:2'],
    [
      'that lacks no txn if the new epoch has none yet',
      z(2, 2),
      { committedLog: TWO_EPOCHS, last: z(3, 0) },
      'DIFF 2:2',
    ],
    [
      'that ends with txns that the leader never had',
      z(1, 9),
      { committedLog: [...txnsOf(1, 3, 6), txnAt(1, 20)] },
      'TRUNC 1:6 | 1:20',
    ],
    [
      'that ends with txns that the leader never had, if it has none later in their epoch',
      z(1, 9),
      { committedLog: TWO_EPOCHS },
      'SNAP',
    ],
    ['that ends at the start of an epoch', z(2, 0), { committedLog: TWO_EPOCHS }, 'DIFF 2:2 | 2:1 2:2'],
    // The learner’s history ends before the committed log.
    [
      'that ends earlier if the log on disk has the txns between',
      z(1, 1),
      { committedLog: TWO_EPOCHS, logged: ON_DISK },
      'DIFF 2:2 | 1:2 1:3 1:4 1:5 1:6 2:1 2:2',
    ],
    ['that ends earlier if there is no log on disk', z(1, 1), { committedLog: TWO_EPOCHS }, 'SNAP'],
    [
      'that ends earlier if the log on disk begins later',
      z(1, 1),
      { committedLog: TWO_EPOCHS, logged: ON_DISK.slice(1) },
      'SNAP',
    ],
    [
      'that ends earlier if there is a gap between the two logs',
      z(1, 1),
      { committedLog: txnsOf(1, 5, 6), logged: txnsOf(1, 1, 3) },
      'SNAP',
    ],
    [
      'that ends earlier if the log on disk ends where the committed log begins',
      z(1, 1),
      { committedLog: txnsOf(1, 3, 4), logged: txnsOf(1, 1, 3) },
      'DIFF 1:4 | 1:2 1:3 1:4',
    ],
    [
      'that ends earlier, with txns that the leader never had',
      z(1, 5),
      { committedLog: txnsOf(1, 8, 9), logged: [...txnsOf(1, 1, 4), ...txnsOf(1, 7, 9)] },
      'TRUNC 1:4 | 1:7 1:8 1:9',
    ],
    [
      'that ends earlier, with txns that the leader never had, if it has none later in their epoch',
      z(1, 5),
      { committedLog: txnsOf(2, 2, 3), logged: [...txnsOf(1, 1, 4), ...txnsOf(2, 1, 3)] },
      'SNAP',
    ],
    [
      'that ends earlier, at the start of an epoch',
      z(2, 0),
      { committedLog: txnsOf(2, 2, 3), logged: [...txnsOf(1, 1, 4), ...txnsOf(2, 1, 3)] },
      'DIFF 2:3 | 2:1 2:2 2:3',
    ],
    // No DIFF or TRUNC is possible.
    ['without txns', NO_TXNS, { committedLog: txnsOf(1, 1, 4), logged: txnsOf(1, 1, 4) }, 'SNAP'],
    [
      'without txns if the leader has none but has started an epoch',
      NO_TXNS,
      { committedLog: [], last: z(1, 0) },
      'SNAP',
    ],
    ['that has led an epoch without txns', z(3, 0), { committedLog: TWO_EPOCHS }, 'SNAP'],
  ];

  it.each(rows.map(([learner, ...row]) => [row[2], learner, ...row] as const))(
    'sends %s to a learner %s',
    (expected, _, peerLastZxid, history) => {
      expect(textOf(syncFollower(peerLastZxid, historyOf(history)))).toBe(expected);
    },
  );

  it('sends DIFF to every learner that ends within the committed log in releases with ZOOKEEPER-1154', () => {
    const release = releaseWithIssue('ZOOKEEPER-1154');
    const history = historyOf({ committedLog: TWO_EPOCHS });
    expect(textOf(syncFollower(z(1, 9), history))).toBe('SNAP');
    expect(textOf(syncFollower(z(1, 9), history, release))).toBe('DIFF 2:2 | 2:1 2:2');
    expect(textOf(syncFollower(z(1, 5), history, release))).toBe('DIFF 2:2 | 1:6 2:1 2:2');
    expect(textOf(syncFollower(z(2, 4), history, release))).toBe('TRUNC 2:2');
  });

  it('sends DIFF across a gap between the two logs in releases with ZOOKEEPER-2418', () => {
    const history = historyOf({ committedLog: txnsOf(1, 5, 6), logged: txnsOf(1, 1, 3) });
    expect(textOf(syncFollower(z(1, 1), history, releaseOf('3.5.10')))).toBe('DIFF 1:6 | 1:2 1:3 1:5 1:6');
    expect(textOf(syncFollower(z(1, 1), history, releaseOf('3.6.0')))).toBe('SNAP');
  });

  it('sends SNAP to every learner if the committed log is empty in releases with ZOOKEEPER-2832', () => {
    const history = historyOf({ committedLog: [], last: z(2, 2) });
    const release = releaseWithIssue('ZOOKEEPER-2832');
    expect(textOf(syncFollower(z(2, 4), history, release))).toBe('SNAP');
    expect(textOf(syncFollower(z(2, 2), history, release))).toBe('DIFF 2:2');
  });

  it.each([
    ['TRUNC 1:6 | 2:1 2:2', 'ends with txns that the leader never had', z(1, 9)],
    ['TRUNC 1:6 | 2:1 2:2', 'ends at the start of an epoch', z(2, 0)],
    ['TRUNC 2:2', 'has led an epoch without txns', z(3, 0)],
    ['DIFF 2:2 | 2:1 2:2', 'lacks two txns', z(1, 6)],
    ['SNAP', 'lacks txns that are only in the log on disk', z(1, 2)],
  ])('sends %s in release 3.4.14 if the learner %s', (expected, _, peerLastZxid) => {
    const history = historyOf({ committedLog: TWO_EPOCHS, logged: ON_DISK });
    expect(textOf(syncFollower(peerLastZxid, history, releaseOf('3.4.14')))).toBe(expected);
  });

  it('sends each txn once, even if it is in both logs', () => {
    const plan = syncFollower(z(1, 1), historyOf({ committedLog: TWO_EPOCHS, logged: ON_DISK }));
    const zxids = plan.packets.flatMap((packet) => (packet.type === 'PROPOSAL' ? [packet.txn.zxid] : []));
    expect(zxids).toEqual([...new Set(zxids)]);
  });

  it.each([
    ['DIFF', z(2, 1), z(2, 2)],
    ['TRUNC', z(2, 9), z(2, 2)],
    ['SNAP', NO_TXNS, z(2, 2)],
  ] as const)('reports with %s where the learner’s history will end', (mode, peerLastZxid, currentZxid) => {
    const plan = syncFollower(peerLastZxid, historyOf({ committedLog: TWO_EPOCHS }));
    expect(plan).toMatchObject({ mode, currentZxid, minCommittedLog: z(1, 3), maxCommittedLog: z(2, 2) });
  });

  it('does not assume that a snapshot includes committed txns that are not applied yet', () => {
    const history = { ...historyOf({ committedLog: TWO_EPOCHS }), lastProcessedZxid: z(2, 1) };
    expect(syncFollower(NO_TXNS, history)).toMatchObject({ mode: 'SNAP', currentZxid: z(2, 1) });
  });
});

/** The learner's log after a DIFF or TRUNC. */
function carryOut(plan: SyncPlan, log: readonly Zxid[]): readonly Zxid[] {
  const result = [...log];
  for (const packet of plan.packets) {
    if (packet.type === 'TRUNC') while ((result.at(-1) ?? 0) > packet.zxid) result.pop();
    if (packet.type === 'PROPOSAL') result.push(packet.txn.zxid);
  }
  return result;
}

/**
 * Two histories that are possible in Zab. They start with the same txns. Then the learner may have more txns of the
 * same epoch, and the leader may have txns of later epochs.
 */
const histories = fc
  .record({
    common: fc.array(fc.nat(3), { minLength: 1, maxLength: 4 }),
    tail: fc.nat(3),
    rest: fc.array(fc.nat(3), { maxLength: 3 }),
    kept: fc.integer({ min: 1, max: 12 }),
    isLogged: fc.boolean(),
  })
  .map(({ common, tail, rest, kept, isLogged }) => {
    const shared = common.flatMap((count, at) => txnsOf(at + 1, 1, count));
    const lastShared = common.length;
    const end = common.at(-1) ?? 0;
    const own = rest.flatMap((count, at) => txnsOf(lastShared + 1 + at, 1, count));
    const leader = [...shared, ...own];
    const learner = [...shared, ...txnsOf(lastShared, end + 1, end + tail)].map((txn) => txn.zxid);
    const history = { committedLog: leader.slice(-kept), ...(isLogged && { logged: leader }) };
    return { history: historyOf(history), leader: leader.map((txn) => txn.zxid), learner };
  });

describe('for any two histories', () => {
  it('DIFF and TRUNC give the learner the log of its leader', async () => {
    await fc.assert(
      fc.property(histories, ({ history, leader, learner }) => {
        const plan = syncFollower(learner.at(-1) ?? NO_TXNS, history);
        fc.pre(plan.mode !== 'SNAP');
        expect(carryOut(plan, learner)).toEqual(leader);
        expect(plan.currentZxid).toBe(leader.at(-1) ?? NO_TXNS);
      }),
      { numRuns: 1000 },
    );
  });

  it('SNAP is only sent if the learner is too far behind, or its last txn is unknown to the leader', async () => {
    await fc.assert(
      fc.property(histories, ({ history, leader, learner }) => {
        const last = learner.at(-1) ?? NO_TXNS;
        const plan = syncFollower(last, history);
        const first = history.committedLog[0]?.zxid ?? NO_TXNS;
        fc.pre(plan.mode === 'SNAP');
        const isTooOld = last < first && history.txnLogFrom(last).length === 0;
        const isForked = !leader.includes(last);
        expect(isTooOld || isForked).toBe(true);
      }),
    );
  });
});
