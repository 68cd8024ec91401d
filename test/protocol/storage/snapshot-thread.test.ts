import { describe, expect, it } from 'vitest';
import { releaseWithIssue } from '../../../protocol/release/release.ts';
import { makeZxid } from '../../../protocol/zxid.ts';
import { diskWith, ServerBench, stepsOf, txnAt } from '../../support/protocol/server-bench.ts';
import { create } from '../../support/protocol/tree.ts';

const z = makeZxid;
/** More nodes than a snapshot reads in one step. */
const CREATES = Array.from({ length: 200 }, (_, at) => txnAt(1, at + 1, create(`/n${at}`, at + 1)));
const ignore = (): void => undefined;
const bench = (): ServerBench => new ServerBench({ durable: diskWith(CREATES, 1) });

describe('a snapshot in the background', () => {
  it('is read in several steps, and has the zxid at which it began', () => {
    const { host, context } = bench();
    context.snapshots.start();
    let steps = 0;
    while (host.woken.delete('SnapshotThread')) {
      steps++;
      context.stages.onStage('SnapshotThread');
    }
    expect(steps).toBeGreaterThan(2);
    expect(stepsOf(host.effects)).toEqual([['writeSnapshot', z(1, 200), 'plain']]);
    expect(host.events.map((event) => event.type)).toEqual(['snapshotStarted', 'snapshotTaken']);
  });

  it.each([
    [3, 0, ['/a']],
    [5, 1, ['/a', '/b']],
  ])(
    'that begins at point %i of a multi has the counter %i in its name, and shows %j',
    (point, counter, paths) => {
      const { context, host } = new ServerBench({
        durable: diskWith([], 1),
        config: { constants: { snapshotInsideTxn: point } },
        release: releaseWithIssue('ZABSIM-7'),
      });
      context.snapshots.start();
      context.database.apply(txnAt(1, 1, { type: 'multi', txns: [create('/a', 1), create('/b', 2)] }));
      context.stages.onStage('SnapshotThread');
      context.storage.onWritten('snapshot');
      const snapshot = context.storage.snapshots.at(-1);
      expect(host.events[0]).toEqual({ type: 'snapshotStarted', zxid: counter === 0 ? 0 : z(1, counter) });
      expect(snapshot?.nodes.map(({ path }) => path).filter((path) => /^\/.$/.test(path))).toEqual(paths);
    },
  );

  it('is written when the log has all txns that it may show', () => {
    const server = bench();
    const { context } = server;
    context.snapshots.start();
    const txn = txnAt(1, 201, create('/new', 201));
    context.database.apply(txn);
    context.storage.append(txn);
    expect(server.takeSteps()).toEqual([['appendTxn', z(1, 201)]]);
    context.storage.flush(ignore, ignore);
    expect(server.takeSteps()).toEqual([['flushLog'], ['writeSnapshot', z(1, 200), 'plain']]);
  });

  it('is written at once in releases with ZABSIM-7', () => {
    const server = new ServerBench({ durable: diskWith(CREATES, 1), release: releaseWithIssue('ZABSIM-7') });
    server.context.snapshots.start();
    server.context.database.apply(txnAt(1, 201, create('/new', 201)));
    expect(server.takeSteps()).toEqual([['writeSnapshot', z(1, 200), 'plain']]);
  });

  it('does not start while another one is running', () => {
    const { host, context } = bench();
    context.snapshots.start();
    context.snapshots.start();
    expect(host.events.filter((event) => event.type === 'snapshotStarted')).toHaveLength(1);
  });

  it('can start after the previous one has ended', () => {
    const server = bench();
    for (let i = 0; i < 2; i++) {
      server.context.snapshots.start();
      server.settle();
    }
    expect(stepsOf(server.host.effects)).toHaveLength(2);
  });

  it('is not written if it is aborted', () => {
    const server = bench();
    server.context.snapshots.start();
    server.context.snapshots.abort();
    server.settle();
    expect(stepsOf(server.host.effects)).toEqual([]);
  });
});

describe('while a snapshot is running in the background', () => {
  it('another one in the foreground waits until it is on disk', () => {
    const server = bench();
    server.context.snapshots.start();
    server.context.snapshots.take({ fsync: true }, () => undefined);
    server.runStages();
    expect(stepsOf(server.host.effects)).toEqual([['writeSnapshot', z(1, 200), 'plain']]);
    server.finishDisk();
    expect(stepsOf(server.host.effects).slice(1)).toEqual([['writeSnapshot', z(1, 200), 'fsync']]);
  });

  it('it shows the tree at its start, even if the server gets another tree', () => {
    const server = bench();
    server.context.snapshots.start();
    server.context.database.clear();
    server.settle();
    const written = server.host.effects.flatMap((effect) =>
      effect.kind === 'write' && effect.change[0] === 'writeSnapshot' ? [effect.change[1].nodes.length] : [],
    );
    expect(written).toEqual([expect.toSatisfy((znodes: number) => znodes > 200)]);
  });
});

describe('a snapshot in the foreground', () => {
  it('is read in one step, and calls back when it is on disk', () => {
    const server = bench();
    const taken: number[] = [];
    server.context.snapshots.take({ fsync: true }, (snapshot) => void taken.push(snapshot.zxid));
    expect([stepsOf(server.host.effects), taken]).toEqual([[['writeSnapshot', z(1, 200), 'fsync']], []]);
    server.finishDisk();
    expect(taken).toEqual([z(1, 200)]);
  });
});
