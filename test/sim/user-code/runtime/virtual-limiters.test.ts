import util from 'node:util';
import { describe, expect, it } from 'vitest';
import { type ClientFunction, simulate } from '../../../../reports/api/index.ts';
import { planOf } from '../plans.ts';
import { inClient } from './in-client.ts';

interface Limiter {
  (): Promise<number>;
  readonly pendingCount: number;
  cancel(): void;
  unref(): Limiter;
}

/** @types/node doesn't have these two yet, and neither did the first releases of Node 26. */
const { throttle, debounce } = util as unknown as {
  readonly throttle: (fn: () => number, limit: number, interval: number, options?: object) => Limiter;
  readonly debounce: (fn: () => number, wait: number) => Limiter;
};

const now = (): number => performance.now();

/** The times at which the calls have run, from the first call on. */
async function timesOf(limited: Limiter, calls: number): Promise<number[]> {
  const startMs = now();
  const times = await Promise.all(Array.from({ length: calls }, limited));
  return times.map((ms) => Math.round(ms - startMs));
}

describe.skipIf(!('throttle' in util))('a throttled or debounced function', () => {
  it.each([
    ['fixed windows', {}],
    ['a rolling window', { strict: true }],
  ])('keeps its rate in virtual time with %s', async (_name, options) => {
    const times = await inClient(() => timesOf(throttle(now, 2, 1000, options), 5));
    expect(times).toEqual([0, 0, 1000, 1000, 2000]);
  });

  it('keeps its rate right after the client has refreshed a timer that had fired', async () => {
    const times = await inClient(async (_zk, { sleep }) => {
      const timer = setTimeout(now, 1);
      await sleep(2);
      timer.refresh();
      return timesOf(throttle(now, 1, 1000), 2);
    });
    expect(times).toEqual([0, 1000]);
  });

  it('drops calls only until the virtual interval is over', async () => {
    const outcomes = await inClient(async (_zk, { sleep }) => {
      const limited = throttle(now, 1, 5000, { overflow: 'drop' });
      const attempt = (): Promise<string> =>
        limited().then(
          () => 'ran',
          () => 'dropped',
        );
      return [await attempt(), await sleep(4999).then(attempt), await sleep(1).then(attempt)];
    });
    expect(outcomes).toEqual(['ran', 'dropped', 'ran']);
  });

  it.each([
    ['throttled', () => throttle(now, 1, 1000), [0, 1000]],
    ['debounced', () => debounce(now, 1000), [1000, 1000]],
  ])('that a module has %s starts afresh in each client and run', async (_name, create, expected) => {
    const limited = create();
    const seen: number[][] = [];
    const worker: ClientFunction = async (_zk, { report, sleep }) => {
      seen.push(await timesOf(limited, 2));
      report('done');
      // The run ends while calls are still pending.
      for (;;) await Promise.all([limited(), sleep(1)]);
    };
    const plan = planOf('ensemble: { servers: 1 }\nclients: { ann: {}, ben: {} }\nduration: 5s');
    const options = { seed: 1, clients: { ann: worker, ben: worker }, controls: false };
    const first = await simulate(plan, options);
    expect((await simulate(plan, options)).fingerprint).toBe(first.fingerprint);
    expect(seen).toEqual([expected, expected, expected, expected]);
  });

  it("gives a client the state and methods of its own copy, and leaves the test's copy alone", async () => {
    const limited = throttle(now, 1, 3_600_000);
    const { cancel } = limited as { readonly cancel: () => void };
    const waiting = [limited(), limited()].at(-1)?.catch(String);
    const counts = await inClient(async () => {
      const calls = Promise.allSettled([limited(), limited(), limited()]);
      const before = limited.pendingCount;
      cancel();
      await calls;
      return [before, limited.pendingCount];
    });
    expect([counts, limited.pendingCount, limited.unref() === limited]).toEqual([[2, 0], 1, true]);
    cancel();
    expect(await waiting).toContain('AbortError');
  });

  it('rejects the calls of a client if its signal aborted before the run', async () => {
    const controller = new AbortController();
    const limited = throttle(now, 1, 1000, { signal: controller.signal });
    controller.abort();
    expect(await inClient(() => limited().catch(String))).toContain('AbortError');
  });

  it("leaves the real time to Node's timer lists, which outlive the run", async () => {
    const startOf = (timer: NodeJS.Timeout): number => (
      clearTimeout(timer),
      Number(Reflect.get(timer, '_idleStart'))
    );
    const before = startOf(setTimeout(now, 1));
    const during = await inClient((_zk, { sleep }) => sleep('15s').then(() => startOf(setTimeout(now, 1))));
    expect(during).toBeGreaterThanOrEqual(before);
    expect(during).toBeLessThanOrEqual(startOf(setTimeout(now, 1)));
  });
});
