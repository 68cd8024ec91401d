import { describe, expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import type { EnsembleConfig } from '../../../protocol/config.ts';
import { makeZxid } from '../../../protocol/zxid.ts';
import { toMs } from '../../../sim/kernel/time.ts';
import { Ensemble } from '../../support/sim/ensemble.ts';
import { partition, REST, serverTarget } from '../../support/sim/faults.ts';
import { clientPlan, constant, ensembleOf, runPlan, serverSpecs } from '../../support/sim/plans.ts';
import { createNode } from '../../support/sim/requests.ts';

const z = makeZxid;

/** Server 3 leads, client k uses server k + 1, and all servers have /old with zxid (1, 2). */
function ledBy3(release: string, config: Partial<EnsembleConfig> = {}): Ensemble {
  const servers = serverSpecs(3);
  const clients = servers.map((server) => clientPlan(`c${server.sid}`, [server]));
  const ensemble = new Ensemble(runPlan(ensembleOf(servers, config), { clients, release }));
  ensemble.untilServing();
  expect(ensemble.leader.sid).toBe(3);
  ensemble.connect(2);
  ensemble.request(2, createNode('/old'));
  ensemble.forMs(100);
  return ensemble;
}

/** Waits for a server's next election. Returns the zxid that it votes with, and whether its tree has this path. */
function votedWith(ensemble: Ensemble, id: number, path: string): readonly unknown[] {
  const server = ensemble.server(id);
  const rounds = ensemble.events('roundStarted', server.party).length;
  ensemble.until(() => ensemble.events('roundStarted', server.party).length > rounds);
  return [server.peer?.view.lastProcessedZxid, server.peer?.znode(path) !== undefined];
}

describe('a leader that has stepped down with a txn that only it has logged', () => {
  const deposed = (release: string): Ensemble => {
    const ensemble = ledBy3(release);
    ensemble.inject(partition([[serverTarget(3)], [REST]]));
    ensemble.submit(2, createNode('/alone'));
    return ensemble;
  };

  it('votes with the zxid of that txn', () => {
    expect(votedWith(deposed('repaired'), 3, '/alone')).toEqual([z(1, 3), true]);
  });

  it('votes with the zxid that it has applied, although its log is longer (ZOOKEEPER-2845)', () => {
    const ensemble = deposed('ZOOKEEPER-2845');
    expect(votedWith(ensemble, 3, '/alone')).toEqual([z(1, 2), false]);
    const { party } = ensemble.server(3);
    expect(ensemble.events('logFlushed', party).at(-1)).toMatchObject({ zxid: z(1, 3) });
  });
});

describe('a follower that cannot log a txn that it has applied', () => {
  const failing = (release: string): Ensemble => {
    const ensemble = ledBy3(release);
    const target = [serverTarget(1)];
    ensemble.inject({ kind: 'slowDisk', target, fsync: constant(50), throughput: undefined });
    ensemble.inject({ kind: 'fullDisk', target });
    ensemble.request(2, createNode('/unlogged'));
    return ensemble;
  };

  it('loads its tree from the disk again, and votes with that zxid', () => {
    const ensemble = failing('repaired');
    expect(votedWith(ensemble, 1, '/unlogged')).toEqual([z(1, 2), false]);
    expect(ensemble.events('reloaded', ensemble.server(1).party)).toHaveLength(1);
  });

  it('keeps its tree, and votes with a zxid that is not on its disk (ZABSIM-4)', () => {
    const ensemble = failing('ZABSIM-4');
    expect(votedWith(ensemble, 1, '/unlogged')).toEqual([z(1, 3), true]);
    expect(ensemble.events('reloaded')).toEqual([]);
  });

  it('does not find the txn in a snapshot either', () => {
    const ensemble = ledBy3('repaired', { snapCount: 2, maxBatchSize: 1 });
    const target = [serverTarget(1)];
    ensemble.inject({ kind: 'slowDisk', target, fsync: constant(50), throughput: undefined });
    for (const path of ['/logged', '/also', '/unlogged']) ensemble.request(2, createNode(path));
    const { party } = ensemble.server(1);
    ensemble.until(() => ensemble.events('snapshotStarted', party).at(-1)?.zxid === z(1, 5));
    ensemble.forMs(60);
    ensemble.inject({ kind: 'failWrites', target });
    expect(votedWith(ensemble, 1, '/unlogged')).toEqual([z(1, 4), false]);
  });
});

describe('a follower that loses its leader while its disk is busy', () => {
  /** The time in ms from the end of the follower's role until it looks for a leader. */
  const pause = (release: string): number => {
    const ensemble = ledBy3(release);
    const { party } = ensemble.server(1);
    const target = [serverTarget(1)];
    ensemble.inject({ kind: 'slowDisk', target, fsync: constant(300), throughput: undefined });
    ensemble.request(2, createNode('/slow'));
    const before = ensemble.all.length;
    ensemble.server(3).crash('none', false);
    ensemble.until(() => ensemble.records('roundStarted', party, before).length > 0);
    const [ended, looks] = (['stoppedServing', 'roundStarted'] as const).map((type) =>
      toMs(defined(ensemble.records(type, party, before)[0], type).at),
    );
    return defined(looks, 'roundStarted') - defined(ended, 'stoppedServing');
  };

  it('waits for the disk before it looks for a leader', () => {
    expect(pause('repaired')).toBeGreaterThan(250);
  });

  it('does not wait for the disk (ZOOKEEPER-4712)', () => {
    expect(pause('ZOOKEEPER-4712')).toBeLessThan(1);
  });
});
