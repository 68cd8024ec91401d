/** What Learner.syncWithLeader and Learner.shutdown leave behind in each release. */
import { describe, expect, it } from 'vitest';
import { configText } from '../../../protocol/config.ts';
import { sid } from '../../../protocol/ids.ts';
import type { QuorumPacket } from '../../../protocol/packets.ts';
import { DEFAULT_RELEASE, releaseOf } from '../../../protocol/release/release.ts';
import { makeZxid } from '../../../protocol/zxid.ts';
import { LearnerBench, newLeader, UPTODATE } from '../../support/protocol/learner-bench.ts';
import {
  type BenchInit,
  commit,
  diskWith,
  proposal,
  snapshotOf,
  txnAt,
  txnsOf,
} from '../../support/protocol/server-bench.ts';
import { serverSpecs } from '../../support/sim/plans.ts';

const z = (counter: number) => makeZxid(1, counter);
const NEWLEADER = newLeader(1);
const DIFF: QuorumPacket = { type: 'DIFF', zxid: z(3) };
const TRUNC: QuorumPacket = { type: 'TRUNC', zxid: z(2) };
const SNAP: QuorumPacket = { type: 'SNAP', zxid: z(4), snapshot: snapshotOf(txnsOf(1, 1, 4)) };
const OBSERVER = { sid: 4, servers: serverSpecs(3, 1) };

const committed = (counter: number): QuorumPacket[] => [proposal(txnAt(1, counter)), commit(z(counter))];

/** A learner with the history (1, 1) … (1, 3), which has handled these packets. */
function after(version: string, packets: readonly QuorumPacket[], init: BenchInit = {}): LearnerBench {
  const release = version === 'repaired' ? DEFAULT_RELEASE : releaseOf(version);
  const bench = new LearnerBench({ durable: diskWith(txnsOf(1, 1, 3), 1), release, ...init }).join(1);
  bench.receive(...packets);
  bench.settle();
  return bench;
}

describe('a learner that loses its leader before NEWLEADER', () => {
  it.each([
    ['repaired', 'drops', 'TRUNC'],
    ['3.9.7', 'keeps', 'TRUNC'],
    ['3.4.10', 'keeps', 'TRUNC'],
    ['3.4.9', 'drops', 'TRUNC'],
    ['3.9.7', 'drops', 'SNAP'],
    ['3.6.2', 'keeps', 'SNAP'],
  ] as const)('in %s %s the tree of its %s', (version, what, first) => {
    const bench = after(version, first === 'SNAP' ? [SNAP, ...committed(5)] : [TRUNC, ...committed(3)]);
    bench.closed(bench.connection);
    expect(bench.ended).toMatchObject([{ isTreeUnsaved: what === 'drops' }]);
  });
});

describe('the committed log of a learner that gets a txn after a TRUNC', () => {
  it.each([
    ['repaired', [1, 2, 3]],
    ['3.9.4', [1, 2, 3]],
    ['3.8.6', [1, 2]],
  ])('has in %s the txns %j', (version, counters) => {
    const { database } = after(version, [TRUNC, ...committed(3), NEWLEADER]).context;
    expect(database.lastProcessedZxid).toBe(z(3));
    expect(database.committedLog.toArray().map(({ zxid }) => zxid)).toEqual(counters.map(z));
  });
});

describe('a learner whose DIFF has a gap', () => {
  it.each([
    ['3.9.4', 'leaves its leader', 1],
    ['3.9.2', 'goes on', 0],
    ['3.4.14', 'goes on', 0],
  ])('in %s %s', (version, _, ends) => {
    expect(after(version, [DIFF, ...committed(4), ...committed(6)]).ended).toHaveLength(ends);
  });
});

describe('an observer that is informed of a reconfiguration while it synchronizes', () => {
  const data = new TextEncoder().encode(configText({ version: z(5), servers: OBSERVER.servers }));
  const txn = txnAt(1, 5, { type: 'reconfig', path: '/zookeeper/config', data, version: -1 });
  const packets: QuorumPacket[] = [
    DIFF,
    { type: 'INFORM', txn: txnAt(1, 4) },
    { type: 'INFORMANDACTIVATE', txn, designatedLeader: sid(3) },
    { type: 'INFORM', txn: txnAt(1, 6) },
  ];

  it.each(['repaired', '3.9.3'])('accepts the next txn in %s', (version) => {
    expect(after(version, packets, OBSERVER).ended).toEqual([]);
  });

  it('takes the next txn for a gap in 3.9.7', () => {
    expect(after('3.9.7', packets, OBSERVER).ended).toMatchObject([
      { reason: 'proposal 0x100000006 after 0x100000004' },
    ]);
  });
});

describe('a learner that gets a DIFF', () => {
  it('writes its own members into /zookeeper/config again', () => {
    const bench = after('repaired', []);
    const { database, membership, host } = bench.context;
    database.tree.setConfig('what a client has set');
    bench.advance(100);
    bench.receive(DIFF);
    const node = database.tree.getNode('/zookeeper/config');
    expect(new TextDecoder().decode(node?.data ?? undefined)).toBe(configText(membership.current));
    expect(node?.mtime).toBe(host.wallMs);
  });
});

describe('a learner whose leader is silent for syncLimit ticks', () => {
  it.each([
    ['3.6.3', 'NEWLEADER', 'leaves it'],
    ['3.6.2', 'NEWLEADER', 'waits'],
    ['3.4.9', 'NEWLEADER', 'waits'],
    ['3.6.2', 'UPTODATE', 'leaves it'],
  ])('in %s after %s %s', (version, last, what) => {
    const bench = after(version, [DIFF, NEWLEADER, ...(last === 'UPTODATE' ? [UPTODATE] : [])]);
    bench.advance(bench.context.syncLimitMs + 1);
    expect(bench.ended).toHaveLength(what === 'waits' ? 0 : 1);
  });

  it('in 3.6.2 leaves it after an UPTODATE that has come late', () => {
    const bench = after('3.6.2', [DIFF, NEWLEADER], { config: { initLimit: 50 } });
    bench.advance(bench.context.syncLimitMs + 1);
    bench.receive(UPTODATE);
    bench.advance(bench.context.syncLimitMs + 1);
    expect(bench.ended).toHaveLength(1);
  });
});
