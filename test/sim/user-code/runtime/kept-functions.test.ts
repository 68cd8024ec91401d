import { randomInt } from 'node:crypto';
import os from 'node:os';
import { describe, expect, it } from 'vitest';
import { inClient } from './in-client.ts';

/** What a module keeps when it's loaded. */
function keep() {
  const [now, instant, uptime] = [Date.now.bind(Date), Temporal.Now.instant.bind(null), os.uptime];
  const [bigint, draw] = [process.hrtime.bigint.bind(null), randomInt];
  const clocks = () => [now(), instant().epochMilliseconds, uptime() * 1000, Number(bigint()) / 1e6];
  return { clocks, draw: () => draw(1e9) };
}

describe('a function that a module has kept while it was loaded during a run', () => {
  it('follows the time and the seed of each later run', async () => {
    const kept = await inClient(() => Promise.resolve(keep()));
    const [seen, expected] = [kept, keep()].map(({ clocks, draw }) =>
      inClient((_zk, { sleep }) => sleep('3s').then(() => [...clocks(), draw()]), 2),
    );
    expect(await seen).toEqual(await expected);
  });

  it('is real outside of runs', async () => {
    const kept = await inClient(() => Promise.resolve(keep()));
    const [before, seen, after] = [keep().clocks(), kept.clocks(), keep().clocks()];
    expect(seen.map((ms, index) => ms >= Number(before[index]) && ms <= Number(after[index]))).not.toContain(
      false,
    );
  });
});

it("Node's clocks and gauges are real again after a run", async () => {
  await inClient((_zk, { sleep }) => sleep('15s'));
  const [wallMs, sinceStartMs] = [Date.now(), performance.now()];
  expect(Temporal.Now.instant().epochMilliseconds).toBeGreaterThanOrEqual(wallMs);
  expect(Object.hasOwn(new File([], 'a'), 'lastModified')).toBe(false);
  expect(new Event('a').timeStamp).toBeGreaterThanOrEqual(sinceStartMs);
  expect(performance.mark('a').startTime).toBeGreaterThanOrEqual(sinceStartMs);
  expect(process.cpuUsage().user).toBeGreaterThan(0);
});
