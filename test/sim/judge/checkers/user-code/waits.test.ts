import { delay } from 'es-toolkit/promise';
import { describe, expect, it } from 'vitest';
import type { ClientFunction } from '../../../../../reports/api/index.ts';
import { candidate, evidenceOf, later, never, run } from './waiting-code.ts';

describe('waiting clients', () => {
  it('are named in a result that is kept, but not those that have finished', async () => {
    const place: unknown = expect.stringMatching(/(waits\.test|waiting-code)\.ts:\d+:\d+$/);
    const { verdict, waiting } = await run({
      alice: candidate,
      bob: later(candidate),
      carol: (_zk, { sleep }) => sleep('1m'),
    });
    expect(verdict).toBe('kept');
    expect(waiting).toMatchObject([
      {
        client: 'bob',
        for: 'its watch on /queue/n-0000000000 (an ephemeral of alice)',
        place,
      },
      { client: 'carol', for: expect.stringMatching(/^a timer that ends at 6\d\.\d+ s$/) as unknown, place },
    ]);
    expect(waiting?.[0]?.sinceMs).toBeGreaterThan(3000);
  });

  it('are named in the evidence of other checks, as they were at that moment', async () => {
    const bob: ClientFunction = async (zk, { sleep, useToken }) => {
      await sleep('2s');
      useToken('store', 2);
      useToken('store', 1);
      await zk.create('/never', '', 0);
    };
    const result = await run({ alice: never, bob });
    expect(evidenceOf(result)).toMatch(/for its watch on the creation of \/never, at LINE$/m);
    expect(result.waiting).toEqual([]);
  });

  it("don't wait for a library's timer, even if it's their newest one", async () => {
    const { waiting } = await run({
      alice: async (_zk, { sleep }) => {
        await Promise.all([sleep('1m'), delay(45_000)]);
      },
    });
    expect(waiting?.[0]?.for).toMatch(/^a timer that ends at 6\d\.\d+ s$/);
  });

  it('that poll are said to poll, without a guess at what would end their wait', async () => {
    const result = await run({
      cy: async (zk, { sleep, within }) => {
        within('8s', 'passed');
        while ((await zk.get_children('/', false)).length !== 9) await sleep('500ms');
      },
    });
    expect(evidenceOf(result)).toMatch(/cy has polled \/ since [\d.]+ s, with \d+ requests, at LINE$/m);
  });

  it('have polled only since the znode went', async () => {
    const { waiting } = await run({
      alice: async (zk, { sleep }) => {
        for (;;) {
          await zk.pathExists('/a', false);
          await sleep('300ms');
        }
      },
      bob: async (zk, { sleep }) => {
        await zk.create('/a', '', 0);
        await sleep('5s');
        await zk.delete_('/a', -1);
      },
    });
    expect(waiting?.[0]?.for).toBe('/a');
    expect(waiting?.[0]?.polls).toBeGreaterThan(2);
    expect(waiting?.[0]?.sinceMs).toBeGreaterThan(5000);
  });
});
