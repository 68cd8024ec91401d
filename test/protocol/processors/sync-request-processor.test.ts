import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { EnsembleConfig } from '../../../protocol/config.ts';
import { SyncRequestProcessor } from '../../../protocol/processors/sync-request-processor.ts';
import { counterOf, makeZxid, NO_TXNS, type Zxid } from '../../../protocol/zxid.ts';
import { ServerBench, stepsOf, txnAt } from '../../support/protocol/server-bench.ts';

const z = makeZxid;

class Bench extends ServerBench {
  /** Counters of the txns that were passed on. */
  readonly next: number[] = [];
  /** Reasons that were reported with notifyStopping. */
  readonly stopping: string[] = [];
  readonly processor: SyncRequestProcessor;
  #submitted = 0;

  constructor(config: Partial<EnsembleConfig> = {}, random = (): number => 0) {
    super({ config, random: { int: random } });
    this.processor = new SyncRequestProcessor(
      this.context,
      ({ zxid }) => void this.next.push(counterOf(zxid)),
      (reason) => void this.stopping.push(reason),
    );
  }

  submit(count: number): void {
    for (let i = 0; i < count; i++) this.processor.processRequest(txnAt(1, ++this.#submitted));
  }

  /** Counters of the last txn in each log file but the newest. */
  get rolledAt(): readonly number[] {
    const steps = stepsOf(this.host.effects).filter(([step]) => step === 'appendTxn' || step === 'rollLog');
    return steps.flatMap(([step], at) => (step === 'rollLog' ? [counterOf(steps[at - 1]?.[1] as Zxid)] : []));
  }

  get steps(): readonly (readonly unknown[])[] {
    return stepsOf(this.host.take());
  }
}

describe('a txn', () => {
  it('is passed on when it is durable', () => {
    const bench = new Bench();
    bench.submit(1);
    bench.runStages();
    expect([bench.steps, bench.next]).toEqual([[['appendTxn', z(1, 1)], ['flushLog']], []]);
    bench.finishDisk();
    expect(bench.next).toEqual([1]);
  });

  it('is flushed together with the other queued txns', () => {
    const bench = new Bench();
    bench.submit(3);
    bench.runStages();
    expect(bench.steps.filter(([step]) => step === 'flushLog')).toHaveLength(1);
    bench.finishDisk();
    expect(bench.next).toEqual([1, 2, 3]);
  });

  it('is written and flushed after the current flush if it arrives during a flush', () => {
    const bench = new Bench();
    bench.submit(1);
    bench.runStages();
    bench.submit(2);
    bench.runStages();
    expect(bench.steps).toEqual([['appendTxn', z(1, 1)], ['flushLog']]);
    bench.finishDisk();
    bench.runStages();
    expect(bench.steps).toEqual([['appendTxn', z(1, 2)], ['appendTxn', z(1, 3)], ['flushLog']]);
    bench.finishDisk();
    expect(bench.next).toEqual([1, 2, 3]);
  });

  it.each([
    ['only after a flush if it is the first one of its epoch', z(2, 1), false],
    ['at once otherwise', z(1, 4), true],
  ])('begins a new log file %s', (_, zxid, isAppended) => {
    const bench = new Bench({ snapCount: 4 });
    bench.submit(3);
    bench.processor.processRequest({ ...txnAt(1, 4), zxid });
    bench.runStages();
    expect(bench.rolledAt).toEqual([3]);
    expect(bench.steps.some(([, appended]) => appended === zxid)).toBe(isAppended);
  });

  it('is flushed with the next batch if the current one is full', () => {
    const bench = new Bench({ maxBatchSize: 2 });
    bench.submit(3);
    bench.runStages();
    bench.finishDisk();
    expect(bench.next).toEqual([1, 2]);
    bench.runStages();
    bench.finishDisk();
    expect(bench.next).toEqual([1, 2, 3]);
  });
});

describe('a txn that arrives less than flushDelay after the last flush', () => {
  const FLUSH_DELAY = { flushDelay: 20, maxWriteQueuePollTime: 5 };
  /** One txn was flushed at 20 ms. */
  const flushed = (config: Partial<EnsembleConfig> = {}): Bench => {
    const bench = new Bench({ ...FLUSH_DELAY, ...config });
    bench.advance(20);
    bench.submit(1);
    bench.settle();
    expect(bench.next).toEqual([1]);
    return bench;
  };
  const submitAt = (bench: Bench, ...times: readonly number[]): void => {
    for (const ms of times) {
      bench.advance(ms - bench.host.elapsedMs);
      bench.submit(1);
      bench.settle();
    }
  };

  it('is flushed when no other txn has arrived for maxWriteQueuePollTime', () => {
    const bench = flushed();
    submitAt(bench, 21, 24);
    bench.advance(4);
    bench.settle();
    expect(bench.next).toEqual([1]);
    bench.advance(1);
    bench.settle();
    expect(bench.next).toEqual([1, 2, 3]);
  });

  it('is flushed after flushDelay if other txns keep arriving', () => {
    const bench = flushed();
    submitAt(bench, 24, 28, 32, 36);
    bench.advance(3);
    bench.settle();
    expect(bench.next).toEqual([1]);
    bench.advance(1);
    bench.settle();
    expect(bench.next).toEqual([1, 2, 3, 4, 5]);
  });

  it('is flushed as soon as the batch is full', () => {
    const bench = flushed({ maxBatchSize: 2 });
    submitAt(bench, 21, 22);
    expect(bench.next).toEqual([1, 2, 3]);
  });

  it('is flushed at a shutdown', () => {
    const bench = flushed();
    submitAt(bench, 21);
    bench.host.take();
    bench.processor.shutdown();
    bench.advance(20);
    expect(bench.steps).toEqual([['flushLog']]);
  });

  it('is flushed at the end of a role that the processor outlives (ZOOKEEPER-4712)', () => {
    const bench = flushed();
    submitAt(bench, 21);
    bench.processor.keepRunning();
    bench.settle();
    expect(bench.next).toEqual([1, 2]);
  });
});

describe('a log file', () => {
  const rolledAt = (snapCount: number, random: () => number, txns: number): readonly number[] => {
    const bench = new Bench({ snapCount }, random);
    bench.submit(txns);
    bench.settle();
    return bench.rolledAt;
  };

  it('ends when it has more txns than half of snapCount plus a random part of the other half', () => {
    expect(rolledAt(10, () => 0, 18)).toEqual([6, 12, 18]);
    expect(rolledAt(10, () => 4, 20)).toEqual([10, 20]);
  });

  it('always has between snapCount/2 and snapCount txns', async () => {
    const draws = fc.array(fc.nat(), { minLength: 1, maxLength: 10 });
    await fc.assert(
      fc.property(fc.integer({ min: 2, max: 30 }), draws, (snapCount, list) => {
        let nth = 0;
        const int = (bound: number): number => (list[nth++ % list.length] ?? 0) % bound;
        const bench = new Bench({ snapCount }, () => int(Math.max(1, Math.floor(snapCount / 2))));
        bench.submit(200);
        bench.settle();
        const distances = bench.rolledAt.map((at, i, all) => at - (all[i - 1] ?? 0));
        expect(distances.length).toBeGreaterThan(0);
        for (const distance of distances) {
          expect(distance).toBeGreaterThan(Math.floor(snapCount / 2));
          expect(distance).toBeLessThanOrEqual(snapCount);
        }
      }),
    );
  });

  it('counts the txns that the server has logged in its last role', () => {
    const bench = new Bench({ snapCount: 10 });
    bench.submit(4);
    bench.settle();
    const next = new SyncRequestProcessor(
      bench.context,
      () => undefined,
      () => undefined,
    );
    for (const counter of [5, 6]) next.processRequest(txnAt(2, counter));
    bench.settle();
    expect(bench.rolledAt).toEqual([6]);
  });

  it.each([
    ['half of snapSizeLimit', { preAllocSize: 0, snapSizeLimit: 1000 }, [10, 20]],
    ['one txn, if files are preallocated beyond snapSizeLimit', { snapSizeLimit: 1000 }, [1, 2, 3]],
    ['snapCount, if there is no snapSizeLimit', { snapSizeLimit: 0 }, []],
  ])('ends after %s', (_, config, expected) => {
    const bench = new Bench(config);
    bench.submit(22);
    bench.settle();
    expect(bench.rolledAt.slice(0, 3)).toEqual(expected);
  });

  it('ends with the txn that exceeds the limit, and a snapshot starts', () => {
    const bench = new Bench({ snapCount: 2 });
    bench.submit(3);
    bench.runStages();
    expect(bench.steps).toEqual([
      ['appendTxn', z(1, 1)],
      ['appendTxn', z(1, 2)],
      ['rollLog'],
      ['appendTxn', z(1, 3)],
      ['flushLog'],
      ['writeSnapshot', NO_TXNS, 'plain'],
    ]);
  });
});

describe('a shutdown', () => {
  it('logs and flushes the queued txns, then passes them on', () => {
    const bench = new Bench();
    bench.submit(2);
    bench.processor.shutdown();
    expect(bench.steps).toEqual([['appendTxn', z(1, 1)], ['appendTxn', z(1, 2)], ['flushLog']]);
    bench.settle();
    expect([bench.next, bench.steps]).toEqual([[1, 2], []]);
  });

  it('passes on the txns of the current flush too', () => {
    const bench = new Bench();
    bench.submit(1);
    bench.runStages();
    bench.submit(1);
    bench.processor.shutdown();
    bench.finishDisk();
    expect(bench.next).toEqual([1]);
    bench.finishDisk();
    expect(bench.next).toEqual([1, 2]);
  });

  it('flushes nothing if no txn is queued', () => {
    const bench = new Bench();
    bench.processor.shutdown();
    expect(bench.steps).toEqual([]);
  });
});

describe('a failed write', () => {
  it('stops the processor, which reports it and logs and passes on nothing more', () => {
    const bench = new Bench();
    bench.submit(1);
    bench.runStages();
    bench.submit(1);
    bench.failDisk();
    bench.submit(1);
    bench.settle();
    bench.processor.shutdown();
    expect([bench.next, bench.steps, bench.stopping]).toEqual([
      [],
      [['appendTxn', z(1, 1)], ['flushLog'], ['rollLog']],
      ['the log cannot be written'],
    ]);
    expect(bench.context.storage.log.lastZxid).toBe(z(0, 0));
  });

  it('is not reported if the processor has been shut down', () => {
    const bench = new Bench();
    bench.submit(1);
    bench.runStages();
    bench.processor.shutdown();
    bench.failDisk();
    expect([bench.next, bench.stopping]).toEqual([[], []]);
  });
});
