import { describe, expect, it } from 'vitest';
import type { QuorumPacket } from '../../../protocol/packets.ts';
import { releaseNamed, releaseOf, type Release } from '../../../protocol/release/release.ts';
import { makeZxid } from '../../../protocol/zxid.ts';
import { LearnerBench, newLeader, UPTODATE } from '../../support/protocol/learner-bench.ts';
import {
  commit,
  diskWith,
  proposal,
  snapshotOf,
  stepsOf,
  txnAt,
  txnsOf,
} from '../../support/protocol/server-bench.ts';
import { create } from '../../support/protocol/tree.ts';

const z = makeZxid;
const EPOCH = 2;
const DIFF: QuorumPacket = { type: 'DIFF', zxid: z(1, 4) };
const NEWLEADER = newLeader(EPOCH);
const ACK_OF_NEWLEADER = ['send', 'ACK', z(EPOCH, 0)];
const EPOCH_WRITTEN = ['writeEpoch', 'currentEpoch', EPOCH];

function release(name: string): Release {
  const named = releaseNamed(name);
  if ('unknown' in named) throw new TypeError(`no release ${name}`);
  return named;
}

/** A learner with the history (1, 1) … (1, 3), which is connected to the leader of epoch 2. */
const joined = (name: string): LearnerBench =>
  new LearnerBench({ durable: diskWith(txnsOf(1, 1, 3), 1), release: release(name) }).join(EPOCH);

/** It has received (1, 4), which is committed, (1, 5), which is not, and NEWLEADER. */
function withHistory(name: string): LearnerBench {
  const bench = joined(name);
  bench.receive(DIFF, proposal(txnAt(1, 4)), commit(z(1, 4)), proposal(txnAt(1, 5)), NEWLEADER);
  return bench;
}

describe('the order in which a learner handles NEWLEADER', () => {
  const names = new Map<unknown, string>([
    ['flushLog', 'flush'],
    ['writeSnapshot', 'snapshot'],
    ['writeEpoch', 'epoch'],
    ['send', 'ACK'],
  ]);

  it.each([
    ['repaired', ['flush', 'epoch', 'ACK']],
    ['ZOOKEEPER-3911', ['epoch', 'ACK']],
    ['ZOOKEEPER-4643', ['epoch', 'flush', 'ACK']],
    ['ZOOKEEPER-4646', ['epoch', 'flush', 'ACK']],
    ['3.4.9', ['snapshot', 'epoch', 'ACK']],
    ['3.4.14', ['epoch', 'ACK']],
    ['3.8.0', ['epoch', 'flush', 'ACK']],
    ['3.8.6', ['flush', 'epoch', 'ACK']],
    ['3.9.4', ['flush', 'epoch', 'ACK']],
  ])('is, in release %s, %j', (name, expected) => {
    const steps = withHistory(name)
      .takeSteps()
      .filter(([step, , zxid]) => step !== 'send' || zxid === z(EPOCH, 0));
    expect(steps.flatMap(([step]) => names.get(step) ?? [])).toEqual(expected);
  });
});

describe('the snapshot that a learner writes at NEWLEADER', () => {
  const SNAP: QuorumPacket = { type: 'SNAP', zxid: z(1, 4), snapshot: snapshotOf(txnsOf(1, 1, 4)) };

  it.each([
    ['3.4.9', DIFF, ['plain']],
    ['3.4.14', DIFF, []],
    ['3.5.2', DIFF, ['plain']],
    ['3.5.9', SNAP, ['plain']],
    ['3.5.10', SNAP, ['fsync']],
  ] as const)('in release %s after %o is %j', (name, packet, expected) => {
    const bench = joined(name);
    bench.receive(packet, NEWLEADER);
    const snapshots = bench.takeSteps().filter(([step]) => step === 'writeSnapshot');
    expect(snapshots.map(([, , how]) => how)).toEqual(expected);
  });
});

describe('a learner with ZOOKEEPER-3911', () => {
  it('acknowledges NEWLEADER first, and logs the txns after UPTODATE', () => {
    const bench = withHistory('ZOOKEEPER-3911');
    expect(bench.takeSteps()).toEqual([EPOCH_WRITTEN, ACK_OF_NEWLEADER]);
    expect(bench.context.database.lastProcessedZxid).toBe(z(1, 3));
    bench.receive(UPTODATE);
    expect(bench.takeSteps()).toEqual([
      ACK_OF_NEWLEADER,
      ['appendTxn', z(1, 4)],
      ['appendTxn', z(1, 5)],
      ['flushLog'],
      ['send', 'ACK', z(1, 4)],
      ['send', 'ACK', z(1, 5)],
    ]);
    expect(bench.context.database.lastProcessedZxid).toBe(z(1, 4));
  });
});

describe('a learner with ZOOKEEPER-4643', () => {
  it('writes the epoch before the history that belongs to it', () => {
    const bench = withHistory('ZOOKEEPER-4643');
    expect(bench.takeSteps()).toEqual([
      EPOCH_WRITTEN,
      ['appendTxn', z(1, 4)],
      ['flushLog'],
      ACK_OF_NEWLEADER,
    ]);
  });
});

describe('a learner with ZOOKEEPER-4646', () => {
  it('acknowledges NEWLEADER before the fsync has finished', () => {
    const bench = withHistory('ZOOKEEPER-4646');
    bench.finishDisk();
    bench.runStages();
    expect(bench.host.disk).toHaveLength(1);
    expect(stepsOf(bench.host.take())).toEqual([
      EPOCH_WRITTEN,
      ['appendTxn', z(1, 4)],
      ['flushLog'],
      ACK_OF_NEWLEADER,
    ]);
  });

  it('does not acknowledge NEWLEADER if its log could not be written', () => {
    const bench = withHistory('ZOOKEEPER-4646');
    bench.finishDisk();
    bench.failDisk();
    expect(bench.takeSteps()).not.toContainEqual(ACK_OF_NEWLEADER);
    expect(bench.ended).toMatchObject([{ reason: 'the log cannot be written' }]);
  });
});

describe('a learner with ZOOKEEPER-4394', () => {
  it('loses its leader if a txn is committed that was proposed before NEWLEADER', () => {
    const bench = withHistory('ZOOKEEPER-4394');
    bench.settle();
    bench.receive(commit(z(1, 5)));
    const what = 'COMMIT of 0x100000005 without a proposal';
    expect(bench.eventsOf('protocolError')).toEqual([{ type: 'protocolError', what }]);
    expect(bench.ended).toMatchObject([{ reason: what }]);
  });

  it('logs uncommitted txns at NEWLEADER, and acknowledges them after UPTODATE', () => {
    const bench = withHistory('ZOOKEEPER-4394');
    expect(bench.takeSteps()).toEqual([
      ['appendTxn', z(1, 4)],
      ['appendTxn', z(1, 5)],
      ['flushLog'],
      EPOCH_WRITTEN,
      ACK_OF_NEWLEADER,
    ]);
    bench.receive(UPTODATE, commit(z(1, 5)));
    expect(bench.takeSteps()).toEqual([ACK_OF_NEWLEADER, ['send', 'ACK', z(1, 5)]]);
    expect([bench.context.database.lastProcessedZxid, bench.ended]).toEqual([z(1, 5), []]);
  });

  it('accepts the COMMIT of such a txn if a later proposal has arrived', () => {
    const bench = withHistory('ZOOKEEPER-4394');
    bench.settle();
    bench.receive(proposal(txnAt(2, 1)), commit(z(1, 5)), UPTODATE);
    bench.settle();
    expect([bench.context.database.lastProcessedZxid, bench.ended]).toEqual([z(1, 5), []]);
  });
});

describe('a learner with ZABSIM-10', () => {
  const synced = (name: string): LearnerBench => {
    const bench = withHistory(name);
    bench.settle();
    return bench;
  };
  const ends = ({ context }: LearnerBench): readonly number[] => [
    context.storage.log.lastZxid,
    context.database.lastProcessedZxid,
  ];

  it('has a tree that is behind its log between NEWLEADER and UPTODATE', () => {
    const bench = synced('ZABSIM-10');
    expect(ends(bench)).toEqual([z(1, 4), z(1, 3)]);
    bench.receive(UPTODATE);
    expect(ends(bench)).toEqual([z(1, 4), z(1, 4)]);
  });

  it.each(['repaired', 'ZOOKEEPER-4394'])('differs from one with %s', (name) => {
    expect(synced(name).context.database.lastProcessedZxid).toBe(z(1, 4));
  });
});

describe('a learner with ZOOKEEPER-4685', () => {
  it('acknowledges txns before NEWLEADER', () => {
    expect(withHistory('ZOOKEEPER-4685').takeSteps()).toEqual([
      ['appendTxn', z(1, 4)],
      ['flushLog'],
      ['send', 'ACK', z(1, 4)],
      EPOCH_WRITTEN,
      ACK_OF_NEWLEADER,
    ]);
  });
});

describe('a learner of 3.8.0, which has four of these', () => {
  it('acknowledges NEWLEADER before the txns if its disk is slow', () => {
    const bench = withHistory('3.8.0');
    bench.finishDisk();
    expect(bench.takeSteps()).toEqual([
      EPOCH_WRITTEN,
      ['appendTxn', z(1, 4)],
      ['appendTxn', z(1, 5)],
      ['flushLog'],
      ACK_OF_NEWLEADER,
      ['send', 'ACK', z(1, 4)],
      ['send', 'ACK', z(1, 5)],
    ]);
  });

  it('acknowledges NEWLEADER after the txns if its disk is fast', () => {
    const bench = withHistory('3.8.0');
    bench.finishDisk();
    bench.finishDisk();
    expect(bench.takeSteps().slice(-3)).toEqual([
      ['send', 'ACK', z(1, 4)],
      ['send', 'ACK', z(1, 5)],
      ACK_OF_NEWLEADER,
    ]);
  });

  it('does not acknowledge txns twice', () => {
    const bench = withHistory('3.8.0');
    bench.settle();
    bench.host.take();
    bench.receive(UPTODATE);
    expect(bench.takeSteps()).toEqual([ACK_OF_NEWLEADER]);
  });
});

describe('a learner with ZOOKEEPER-4925', () => {
  it('logs and applies the txns of a DIFF, but does not add them to its committed log', () => {
    const bench = withHistory('ZOOKEEPER-4925');
    bench.settle();
    bench.receive(UPTODATE, commit(z(1, 5)));
    bench.settle();
    const { database, storage } = bench.context;
    expect([storage.log.lastZxid, database.lastProcessedZxid]).toEqual([z(1, 5), z(1, 5)]);
    expect(database.committedLog.toArray().map(({ zxid }) => zxid)).toEqual([
      z(1, 1),
      z(1, 2),
      z(1, 3),
      z(1, 5),
    ]);
    expect(bench.ended).toEqual([]);
  });

  it('accepts proposals with a gap between them', () => {
    const bench = joined('ZOOKEEPER-4925');
    bench.receive(DIFF, proposal(txnAt(1, 4)), proposal(txnAt(1, 6)));
    expect([bench.eventsOf('protocolError'), bench.ended]).toEqual([[], []]);
  });
});

/** A follower whose disk is writing the first of three committed txns. */
function withQueuedTxns(name: string): LearnerBench {
  const learner = new LearnerBench({ durable: diskWith(txnsOf(1, 1, 3), 1), release: release(name) }).serve(
    EPOCH,
  );
  for (const counter of [1, 2, 3]) {
    learner.receive(proposal(txnAt(EPOCH, counter)), commit(z(EPOCH, counter)));
    learner.runStages();
  }
  learner.host.take();
  return learner;
}

/** The end of its log when it leaves its leader, and when its disk is idle again. */
function logEndsOf(learner: LearnerBench): readonly number[] {
  learner.learner.shutdown('the test');
  const atOnce = learner.context.storage.log.lastZxid;
  learner.settle();
  return [atOnce, learner.context.storage.log.lastZxid];
}

describe('a txn that is not logged yet when a follower leaves its leader', () => {
  it('is in the tree already', () => {
    const { context } = withQueuedTxns('repaired');
    expect([context.storage.log.lastZxid, context.database.lastProcessedZxid]).toEqual([
      z(EPOCH, 1),
      z(EPOCH, 3),
    ]);
  });

  it('is logged at once', () => {
    expect(logEndsOf(withQueuedTxns('repaired'))).toEqual([z(EPOCH, 3), z(EPOCH, 3)]);
  });

  it('is logged later in releases with ZOOKEEPER-4712', () => {
    expect(logEndsOf(withQueuedTxns('ZOOKEEPER-4712'))).toEqual([z(EPOCH, 1), z(EPOCH, 3)]);
  });

  it.each(['ZOOKEEPER-4541', 'ZOOKEEPER-4541,ZOOKEEPER-4712'])(
    'is never logged in releases with %s',
    (issues) => {
      expect(logEndsOf(withQueuedTxns(issues))).toEqual([z(EPOCH, 1), z(EPOCH, 1)]);
    },
  );

  it('is logged after txns of the next role in releases with ZOOKEEPER-4712', () => {
    const learner = withQueuedTxns('ZOOKEEPER-4712');
    learner.learner.shutdown('the test');
    learner.context.storage.append(txnAt(3, 1));
    learner.settle();
    const zxids = learner.context.storage.log.files.flatMap(({ records }) => records.map(({ zxid }) => zxid));
    expect(zxids.slice(3)).toEqual([z(2, 1), z(3, 1), z(2, 2), z(2, 3)]);
  });
});

describe('the tree after a TRUNC', () => {
  const txns = [txnAt(1, 1, create('/kept', 1)), txnAt(1, 2, create('/cut', 2))];
  const truncated = (name: string): LearnerBench => {
    const durable = { ...diskWith(txns, 1), snapshots: [snapshotOf([]), snapshotOf(txns)] };
    const learner = new LearnerBench({ durable, release: release(name) }).join(EPOCH);
    learner.receive({ type: 'TRUNC', zxid: z(1, 1) });
    learner.settle();
    return learner;
  };
  const hasCut = ({ context }: LearnerBench): boolean => context.database.tree.getNode('/cut') !== undefined;

  it('does not include the truncated txns', () => {
    expect(hasCut(truncated('repaired'))).toBe(false);
  });

  it('includes truncated txns from a newer snapshot in releases with ZOOKEEPER-4837', () => {
    const learner = truncated('ZOOKEEPER-4837');
    expect([hasCut(learner), learner.context.database.lastProcessedZxid]).toEqual([true, z(1, 1)]);
    expect([learner.ended, learner.context.storage.log.lastZxid]).toEqual([[], z(1, 1)]);
  });
});

describe('a TRUNC during a snapshot that has outlived its role (ZABSIM-7)', () => {
  it('waits until the snapshot is on disk', () => {
    const learner = joined('3.9.5');
    learner.context.snapshots.start();
    learner.receive({ type: 'TRUNC', zxid: z(1, 2) });
    learner.runStages();
    expect(stepsOf(learner.host.take())).toEqual([['writeSnapshot', z(1, 3), 'plain']]);
    learner.finishDisk();
    expect(stepsOf(learner.host.take())).toEqual([['truncateLog', z(1, 2)]]);
  });
});

describe('a version of ZooKeeper', () => {
  it('has the behaviours of its generation', () => {
    const named = (version: string): readonly boolean[] => {
      const of = releaseOf(version);
      return [
        of.newLeaderAckedBeforeLogging,
        of.newLeaderAckedBeforeFlush,
        of.epochWrittenBeforeHistory,
        of.pendingTxnsForgottenAtNewLeader,
      ];
    };
    expect(named('3.5.9')).toEqual([true, false, true, false]);
    expect(named('3.5.10')).toEqual([false, true, true, true]);
    expect(named('3.9.2')).toEqual([false, false, false, true]);
    expect(named('3.9.3')).toEqual([false, false, false, false]);
  });
});
