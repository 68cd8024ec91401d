import { describe, expect, it } from 'vitest';
import { assert } from '../../../../protocol/assert.ts';
import { withFairLimits } from '../../../../scenarios/fuzz/around-scenario/fair-limits.ts';
import { loadText } from '../../../../scenarios/format/loader.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';

const USUAL = { ensemble: 'servers: 3, tickTime: 500ms', limit: 'outage: { atMost: 4s }', ownFaults: 0 };
const SLOW = { ensemble: 'servers: 3, tickTime: 500ms, syncLimit: 14' };
const OF_READS = { limit: 'outage: { atMost: 4s }, of: reads' };
const OF_ANN = { limit: 'outage: { atMost: 4s }, client: ann' };

/** The outcome of the limit in a plain run, and in a campaign. */
function outcomes(timeline: readonly string[], changes: Partial<typeof USUAL> = {}): readonly unknown[] {
  const { ensemble, limit, ownFaults } = { ...USUAL, ...changes };
  const loaded = loadText(
    'limits',
    `ensemble: { ${ensemble} }
clients: { ann: { session: 10s }, ben: { session: 2s } }
timeline: [${timeline.map((entry) => `{ ${entry} }`).join(', ')}]
duration: 30s
expect: [{ ${limit} }]`,
  );
  assert(loaded.ok, 'the scenario has a mistake');
  const plain = runSimulation(loaded.plan, '1');
  return [plain, withFairLimits(loaded.plan, ownFaults, plain)].map((result) => {
    const { outcome } = result.outcomes.find(({ kind }) => kind === 'expectation') ?? {};
    expect(result.expectations[0]?.met).toBe(outcome !== 'failed');
    return outcome;
  });
}

const MAJORITY = 'at: 3s, crash: majority, restartAfter: 6s';
const TWO = ['at: 3s, crash: zk1, restartAfter: 9s', 'at: 4s, crash: zk2, restartAfter: 6s'];
const FAILOVER = 'at: 15s, pause: leader, for: 12s';

describe('a missed limit on outages', () => {
  it.each([
    ['the majority is down', [MAJORITY], {}],
    ['all disks stall', ['at: 3s, stallDisk: all, for: 6s'], {}],
    ['the links of the majority are held', ['at: 3s, clog: majority, for: 6s'], {}],
    ['two added faults overlap', TWO, {}],
    ['an added fault overlaps with a written one', TWO, { ownFaults: 1 }],
    [
      'a written crash has no restart',
      ['at: 3s, crash: zk1', 'at: 9s, pause: zk2, for: 5s'],
      { ownFaults: 1 },
    ],
    ['the quorum is gone at the end', ['at: 29s, pause: all, for: 9s'], {}],
    ['the quorum is gone in the last moment', ['at: 29995ms, pause: all, for: 9s'], {}],
    ['its client is cut off', ['at: 3s, isolate: ann, for: 6s'], OF_ANN],
    ['no server can answer reads', [MAJORITY], OF_READS],
    ['the links of the leader lose most packets', ['at: 3s, link: [leader, all], loss: 70%, for: 20s'], {}],
    [
      'two partitions leave no quorum',
      ['at: 3s, partition: [zk1, rest], for: 7s', 'at: 4s, partition: [zk2, rest], for: 5s'],
      {},
    ],
    ['its client has no quorum', [MAJORITY], OF_ANN],
  ])('is not tested if %s', (_, timeline, changes) => {
    expect(outcomes(timeline, changes)).toEqual(['failed', 'notTested']);
  });

  it.each([
    ['the failover is too slow', [FAILOVER], SLOW],
    ['only the links of the leader are held', [FAILOVER.replace('pause', 'clog')], SLOW],
    ['a partition leaves a quorum', ['at: 15s, partition: [leader, rest], for: 12s'], SLOW],
    [
      'that failover comes after a lossy time',
      ['at: 3s, link: [leader, all], loss: 20%, for: 5s', FAILOVER],
      SLOW,
    ],
    ['that failover is open at the end', ['at: 29s, pause: leader, for: 12s'], SLOW],
    ['the quorum was gone in another outage', [MAJORITY, FAILOVER], SLOW],
    ['the quorum was gone for a moment of it', [FAILOVER, 'at: 16s, stallDisk: all, for: 100ms'], SLOW],
    ['all disks are only slow', [FAILOVER, 'at: 15s, slowDisk: all, fsync: 20ms, for: 9s'], SLOW],
    [
      'the clients are cut off only from each other',
      [FAILOVER, 'at: 15s, partition: [ann, ben], for: 9s'],
      SLOW,
    ],
    ['one of two clients is cut off', [FAILOVER, 'at: 15s, isolate: ann, for: 9s'], SLOW],
    [
      'another client than its own is cut off',
      [FAILOVER, 'at: 15s, isolate: ben, for: 9s'],
      { ...SLOW, ...OF_ANN },
    ],
    [
      'two of five servers fail',
      ['at: 3s, crash: zk1', FAILOVER],
      { ensemble: SLOW.ensemble.replace('3', '5') },
    ],
    ['the scenario itself takes the majority', [MAJORITY], { ownFaults: 1 }],
    ['two written faults overlap', TWO, { ownFaults: 2 }],
    ['one of two servers fails', TWO.slice(1), { ensemble: 'servers: 2, tickTime: 500ms' }],
    [
      'the other of the two has been restarted',
      ['at: 2s, crash: zk1', 'at: 3s, restart: zk1', 'at: 9s, crash: zk2, restartAfter: 6s'],
      { ensemble: 'servers: 2, tickTime: 500ms', ownFaults: 2 },
    ],
    ['the recovery alone takes longer', [MAJORITY], { limit: 'outage: { atMost: 100ms }' }],
  ])('fails if %s', (_, timeline, changes) => {
    expect(outcomes(timeline, changes)).toEqual(['failed', 'failed']);
  });
});

it('lets a limit hold that is met despite a lost quorum', () => {
  expect(outcomes(['at: 3s, pause: all, for: 300ms'])).toEqual(['held', 'held']);
});
