import { once } from 'node:events';
import { describe, expect, it } from 'vitest';
import { inClient } from './in-client.ts';

type Arguments = readonly unknown[];

function measured(args: Arguments): unknown {
  performance.mark('early', { startTime: 10 });
  performance.mark('late', { startTime: 25 });
  try {
    const entry = performance.measure('m', ...(args as [string]));
    return [entry.startTime, entry.duration, entry.detail as unknown];
  } catch (error) {
    return String(error);
  }
}

describe('`performance` in client code', () => {
  it.each<unknown[]>([
    ['early', 'late'],
    [undefined, 'late'],
    [{ detail: 7 }, 'late'],
    [{ start: 'early', end: 40, detail: 7 }],
    [{ start: 'early', duration: 3 }],
    [{ end: 'late', duration: 3 }],
    [{ end: 'late' }],
    [{ start: 1, end: 2, duration: 1 }],
    [{ start: 1 }, 'late'],
    ['missing'],
  ])('measures from %j to %j as Node does', async (...args) => {
    expect(await inClient(() => Promise.resolve(measured(args)))).toEqual(measured(args));
  });

  it.each([['begun'], [{ start: 'begun' }]])('measures from %j to the virtual present', async (from) => {
    const { duration } = await inClient(async (_zk, { sleep }) => {
      performance.mark('begun');
      await sleep('3s');
      return performance.measure('m', from as string);
    });
    expect(duration).toBeCloseTo(3000);
  });

  it("knows a mark that was set before the run, but not an earlier run's mark", async () => {
    performance.mark('loaded');
    await inClient(() => Promise.resolve(performance.mark('of a run')));
    const seen = await inClient(() =>
      Promise.resolve([measured(['loaded', 'late']), measured(['of a run'])]),
    );
    expect(seen).toEqual([[0, 25, null], expect.stringContaining('has not been set')]);
  });

  it('notifies a PerformanceObserver', async () => {
    const names = await inClient(async () => {
      const { promise, resolve } = Promise.withResolvers<PerformanceObserverEntryList>();
      const observer = new PerformanceObserver(resolve);
      observer.observe({ entryTypes: ['mark'] });
      performance.mark('seen');
      const list = await promise;
      observer.disconnect();
      return list.getEntries().map(({ name }) => name);
    });
    expect(names).toEqual(['seen']);
  });
});

describe('a timestamp in client code', () => {
  it('stays at the time at which the event or file was created', async () => {
    const ages = await inClient(async (_zk, { sleep }) => {
      const [event] = (await once(AbortSignal.timeout(1000), 'abort')) as [Event];
      const file = new File([], 'a');
      await sleep('2s');
      return [Math.round(performance.now() - event.timeStamp), Date.now() - file.lastModified];
    });
    expect(ages).toEqual([2000, 2000]);
  });

  it('is the given one if a file gets `lastModified`', async () => {
    expect(await inClient(() => Promise.resolve(new File([], 'a', { lastModified: 5 }).lastModified))).toBe(
      5,
    );
  });
});
