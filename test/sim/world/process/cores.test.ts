import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { EventQueue } from '../../../../sim/kernel/event-queue.ts';
import { sum } from '../../../../sim/kernel/numbers.ts';
import { micros, toMs } from '../../../../sim/kernel/time.ts';
import { Cores, Thread } from '../../../../sim/world/process/cores.ts';

function machine(count: number, speed = 1) {
  const queue = new EventQueue();
  const cores = new Cores({ cores: count, speed }, queue, { from: 1, to: 1 });
  const done: { name: string; ms: number }[] = [];
  const give = (thread: Thread, name: string, cost: number, lane = 0): void =>
    cores.run(
      thread,
      () => cost,
      () => done.push({ name, ms: toMs(queue.now) }),
      lane,
    );
  const drain = (): typeof done => {
    while (queue.runNext());
    return done;
  };
  return { queue, cores, done, give, drain };
}

describe('the cores of a server', () => {
  it('do a job that fits into the slice at once, without an event', () => {
    const { queue, done, give } = machine(4);
    give(new Thread(), 'read', 30);
    expect(done).toEqual([{ name: 'read', ms: 0 }]);
    expect(queue.size).toBe(0);
  });

  it.each([
    { threads: 1, cores: 1, speed: 1, ms: 100 },
    { threads: 1, cores: 4, speed: 1, ms: 100 },
    { threads: 4, cores: 4, speed: 1, ms: 100 },
    { threads: 8, cores: 4, speed: 1, ms: 200 },
    { threads: 1, cores: 0.5, speed: 1, ms: 200 },
    { threads: 1, cores: 1, speed: 2, ms: 50 },
  ])('need $ms ms for $threads threads with 100 ms of work, with $cores cores at the speed $speed', (row) => {
    const { give, drain } = machine(row.cores, row.speed);
    for (let index = 0; index < row.threads; index++) give(new Thread(), 'work', 100_000);
    expect(drain().at(-1)?.ms).toBe(row.ms);
  });

  it('let a thread with little work pass one with much', () => {
    const { give, drain } = machine(1);
    give(new Thread(), 'list', 50_000);
    give(new Thread(), 'ping', 20);
    expect(drain()).toEqual([
      { name: 'ping', ms: 1 },
      { name: 'list', ms: 50 },
    ]);
  });

  it('let the connections of a thread take turns', () => {
    const { give, drain } = machine(1);
    const thread = new Thread();
    for (const name of ['a1', 'a2', 'a3', 'a4']) give(thread, name, 5000, 1);
    give(thread, 'b', 5000, 2);
    expect(drain().map(({ name }) => name)).toEqual(['a1', 'a2', 'b', 'a3', 'a4']);
  });

  it('do no work while the process is paused', () => {
    const { queue, cores, give, drain } = machine(1);
    give(new Thread(), 'work', 10_000);
    cores.setPaused(true);
    queue.schedule(micros(100_000), () => cores.setPaused(false));
    expect(drain()).toEqual([{ name: 'work', ms: 110 }]);
  });

  it('owe nothing after the process has died', () => {
    const { cores, give, drain } = machine(1);
    const thread = new Thread();
    give(thread, 'old', 1e6);
    cores.clear();
    give(thread, 'new', 2500);
    expect(drain().at(-1)).toEqual({ name: 'new', ms: 3 });
  });

  it('do each job once, keep the order of a thread, and never do more than they can', async () => {
    const jobs = fc.array(fc.record({ thread: fc.nat(5), cost: fc.nat(5000) }), {
      minLength: 1,
      size: 'medium',
    });
    await fc.assert(
      fc.property(fc.constantFrom(0.1, 1, 2, 4), jobs, (count, given) => {
        const { give, drain } = machine(count);
        const threads = Array.from({ length: 6 }, () => new Thread());
        given.forEach(({ thread, cost }, index) => give(threads[thread] ?? new Thread(), `${index}`, cost));
        const done = drain().map(({ name, ms }) => ({ index: Number(name), ms, ...given[Number(name)] }));
        const byThread = (all: readonly { index: number; thread?: number }[]) =>
          Object.groupBy(all, ({ thread }) => thread ?? NaN);
        expect(byThread(done)).toMatchObject(byThread(given.map((job, index) => ({ index, ...job }))));
        for (const [place, { ms }] of done.entries())
          expect(sum(done.slice(0, place + 1), ({ cost = 0 }) => cost)).toBeLessThan(
            (ms + 1) * 1000 * count + 1,
          );
      }),
    );
  });
});
