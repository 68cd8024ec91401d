import { createRequire } from 'node:module';
import { performance as imported } from 'node:perf_hooks';
import timerPromises from 'node:timers/promises';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import * as loadedEarlier from '../../../../reports/api/index.ts';
import { ONE_CLIENT } from './in-client.ts';

/** Jest uses the same library as Vitest, and fakes all this. It also fakes `nextTick`, which Vitest refuses here. */
function useFakeTimersOfJest(): void {
  const timers = ['Timeout', 'Interval', 'Immediate'].flatMap((kind) => [`set${kind}`, `clear${kind}`]);
  const toFake = [...timers, 'Date', 'Intl', 'performance', 'hrtime', 'queueMicrotask', 'Temporal'];
  vi.useFakeTimers({ toFake } as Parameters<typeof vi.useFakeTimers>[0]);
  onTestFinished(() => void vi.useRealTimers());
}

/** Loads a further copy of Zabsim, as Jest does for each test file. */
function loadAnew(): typeof loadedEarlier {
  const require = createRequire(import.meta.url);
  const api = require('../../../../dist/bundle/api.cjs') as typeof loadedEarlier;
  for (const path of Object.keys(require.cache))
    if (/[/\\]dist[/\\]bundle[/\\]/.test(path)) Reflect.deleteProperty(require.cache, path);
  return api;
}

/** Waits in every way, and returns what the clocks then show. */
async function seenWith({ simulate }: typeof loadedEarlier): Promise<unknown> {
  let seen: unknown;
  const alice: loadedEarlier.ClientFunction = async (_zk, { report }) => {
    await new Promise<void>((resolve) => queueMicrotask(resolve));
    await new Promise((resolve) => process.nextTick(resolve));
    await new Promise((resolve) => setImmediate(resolve));
    await new Promise((resolve) => setTimeout(resolve, 1000));
    await timerPromises.setTimeout(1000);
    const day = new Intl.DateTimeFormat('en', { dateStyle: 'short', timeStyle: 'medium' }).format();
    seen = [
      Date.now(),
      String(new Date()),
      day,
      performance.now(),
      imported.now(),
      process.hrtime(),
      String(Temporal.Now.instant()),
      performance.mark('a').startTime,
    ];
    report('done');
  };
  await simulate(ONE_CLIENT, { seed: 1, clients: { alice }, controls: false });
  return seen;
}

describe('a run under fake timers', () => {
  it.each([
    ['after', () => loadedEarlier],
    ['before', loadAnew],
  ])('is the same as without them, if they were installed %s Zabsim was loaded', async (_when, load) => {
    const usual = await seenWith(loadedEarlier);
    useFakeTimersOfJest();
    const api = load();
    expect(await seenWith(api)).toEqual(usual);
    vi.useRealTimers();
    expect(await seenWith(api)).toEqual(usual);
  });

  it('leaves the fake timers of the test as they were', async () => {
    useFakeTimersOfJest();
    const [began, fired] = [Date.now(), vi.fn<() => void>()];
    setTimeout(fired, 10);
    await seenWith(loadedEarlier);
    expect(fired).not.toHaveBeenCalled();
    vi.advanceTimersByTime(10);
    expect([fired.mock.calls.length, Date.now() - began]).toEqual([1, 10]);
  });
});
