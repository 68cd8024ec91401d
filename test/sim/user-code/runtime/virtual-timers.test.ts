import { AsyncLocalStorage } from 'node:async_hooks';
import { once } from 'node:events';
import { connect } from 'node:net';
import timerPromises from 'node:timers/promises';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { withOwnLibrary } from '../../../../reports/api/index.ts';
import { errorOf } from '../plans.ts';
import { inClient, ONE_CLIENT } from './in-client.ts';
import { programs, runProgram } from './timer-programs.ts';
import { simulateOnce } from '../../../support/reports/simulate-once.ts';

const { setTimeout: keptDelay, setImmediate: keptYield } = timerPromises;
const keptTimeout = setTimeout;

const timeOf = (wait: () => Promise<unknown>): Promise<number> =>
  inClient(async () => {
    const began = performance.now();
    await wait();
    return Math.round(performance.now() - began);
  });

describe('a program of timers, signals and Promises', () => {
  it('has its callbacks in the order of real Node, with the same stores', async () => {
    const property = fc.property(programs, async (program) => {
      expect(await inClient(() => runProgram(program))).toEqual(await runProgram(program));
    });
    await fc.assert(property, { numRuns: 100, seed: 1 });
  });
});

describe('a timer of a client', () => {
  it.each<[string, () => Promise<unknown>]>([
    ['a kept setTimeout', () => new Promise((resolve) => keptTimeout(resolve, 3000))],
    ['a kept function of node:timers/promises', () => keptDelay(3000)],
    ['AbortSignal.timeout', () => once(AbortSignal.timeout(3000), 'abort')],
    ['AbortSignal.any', () => once(AbortSignal.any([AbortSignal.timeout(3000)]), 'abort')],
    ['the option signal', () => keptDelay(9000, 0, { signal: AbortSignal.timeout(3000) }).catch(() => 0)],
  ])('takes virtual time if it comes from %s', async (_way, wait) => {
    expect(await timeOf(wait)).toBe(3000);
  });

  it('starts again with refresh, before and after it has fired, but not after it was cleared', async () => {
    const times = await inClient(async (_zk, { sleep }) => {
      const [began, fired] = [performance.now(), [] as number[]];
      const timer = setTimeout(() => fired.push(Math.round(performance.now() - began)), 1000);
      for (const ms of [500, 2000, 2000]) await sleep(ms).then(() => timer.refresh());
      clearTimeout(timer);
      timer.refresh();
      await sleep(2000);
      return fired;
    });
    expect(times).toEqual([1500, 3500]);
  });

  it('that an interval sets with its own length comes before the next round, as in Node', async () => {
    const program = (): Promise<string[]> =>
      new Promise((resolve) => {
        const order: string[] = [];
        const timer = setInterval(() => {
          if (order.push('round') === 1) return void setTimeout(() => order.push('timeout'), 2);
          clearInterval(timer);
          resolve(order);
        }, 2);
      });
    expect(await inClient(program)).toEqual(await program());
  });

  it('drops the fraction of its delay, as in Node', async () => {
    const order = await inClient(async (_zk, { sleep }) => {
      const fired: number[] = [];
      for (const ms of [10.9, 10.1, 10]) setTimeout(() => fired.push(ms), ms);
      await sleep(20);
      return fired;
    });
    expect(order).toEqual([10.9, 10.1, 10]);
    expect(await timeOf(() => keptDelay(10.9))).toBe(10);
  });

  it('lets a loop over `await setImmediate()` reach the time that it polls for', async () => {
    const poll = async (): Promise<void> => {
      for (const until = performance.now() + 200; performance.now() < until;) await keptYield();
    };
    expect(await timeOf(poll)).toBe(200);
  });

  it('does not fire after the run', async () => {
    const late = vi.fn<() => void>();
    const alice = (): void => {
      keptTimeout(late, 1);
      setImmediate(late);
      process.exit();
    };
    await simulateOnce(ONE_CLIENT, { clients: { alice } });
    await keptDelay(1);
    expect(late).not.toHaveBeenCalled();
  });

  it('is virtual although the test has fake timers', async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    expect(await timeOf(() => new Promise((resolve) => setTimeout(resolve, 3000)))).toBe(3000);
  });

  it('is virtual after the watchdog has ended a loop that sets timers', async () => {
    const alice = (): void => {
      for (;;) clearTimeout(setTimeout(() => undefined, 5));
    };
    expect(await errorOf(simulateOnce(ONE_CLIENT, { clients: { alice }, busyLimit: '100ms' }))).toContain(
      'has computed',
    );
    expect(await timeOf(() => keptDelay(3000))).toBe(3000);
  });
});

describe('AsyncLocalStorage', () => {
  const storage = new AsyncLocalStorage<string>();

  it('keeps its store in the callback of a request', async () => {
    const store = await inClient(
      (zk) =>
        new Promise((resolve) => {
          storage.run('mine', () => zk.a_exists('/', false, () => resolve(storage.getStore())));
        }),
    );
    expect(store).toBe('mine');
  });

  it('keeps its store in the listeners of a socket', async () => {
    let store: string | undefined;
    const alice = withOwnLibrary(async ({ connectString, sleep }) => {
      await sleep('3s');
      const [host, port] = connectString.split(':');
      storage.run('mine', () => connect(Number(port), host, () => (store ??= storage.getStore())));
    });
    await simulateOnce(ONE_CLIENT, { clients: { alice } });
    expect(store).toBe('mine');
  });

  it('does not show the store that one client has entered to another', async () => {
    const seen: unknown[] = [];
    const client = (): void => {
      seen.push(storage.getStore());
      storage.enterWith('of a client');
    };
    await simulateOnce(ONE_CLIENT, { clients: { alice: client, bob: client }, controls: false });
    expect(seen).toEqual([undefined, undefined]);
  });
});
