import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ProcessWorker } from '../../../../scenarios/fuzz/campaign/process-worker.ts';
import { PROFILE } from '../../../../scenarios/fuzz/generator/profiles.ts';
import type { FuzzOutcome } from '../../../../scenarios/stored/failures.ts';

const PLANTED = 'test/testdata/planted-process.mjs';

const draws = { profile: PROFILE.default, strategy: 'random', seed: '7' } as const;

describe('a worker', () => {
  /** On a busy machine, even a short run may take long. */
  const LONG_MS = 600_000;
  const limits = { timeoutMs: LONG_MS, heapMb: 64 };
  let worker: ProcessWorker;
  beforeEach(() => {
    limits.timeoutMs = LONG_MS;
    worker = new ProcessWorker(limits, [], PLANTED);
  });
  afterEach(() => worker.close());

  async function run(...indexes: number[]): Promise<readonly FuzzOutcome[]> {
    const outcomes: FuzzOutcome[] = [];
    for await (const outcome of worker.run({ kind: 'run', draws, indexes })) {
      outcomes.push(outcome);
      // Only the run that never ends gets little time.
      limits.timeoutMs = indexes[outcomes.length] === 1 ? 500 : LONG_MS;
    }
    return outcomes;
  }

  it.each([
    [1, 'hung', 'stopped after 0.5 s'],
    [2, 'outOfMemory', 'memory'],
    [3, 'threw', 'planted'],
    [4, 'threw', 'the process ended (7)'],
    [8, 'threw', 'the process ended (by a signal)'],
  ])(
    'reports that run %i %s in the middle of a batch, and makes the next batch',
    async (index, kind, error) => {
      expect(await run(5, 6, index, 10)).toMatchObject([
        { index: 5, kind: 'kept' },
        { index: 6, kind: 'kept' },
        { index, seed: `7/${String(index)}`, kind, error: expect.stringContaining(error) as string },
      ]);
      limits.timeoutMs = LONG_MS;
      expect(await run(5)).toMatchObject([{ index: 5, kind: 'kept' }]);
    },
  );

  it('makes all batches in the same process', async () => {
    expect([...(await run(5, 6)), ...(await run(10))].map(({ events }) => events)).toEqual([1, 2, 3]);
  });

  it('makes a run again in a new process if the old one is killed from outside', async () => {
    expect(await run(5, 9, 10)).toMatchObject([
      { index: 5, kind: 'kept', events: 1 },
      { index: 9, kind: 'kept', events: 1 },
      { index: 10, kind: 'kept', events: 2 },
    ]);
  });

  it('can be closed while an answer of its process is on the way', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'zabsim-'));
    const answered = join(folder, 'answered');
    vi.stubEnv('ZABSIM_ANSWERED', answered);
    try {
      await run(5);
      void run(7);
      await setImmediate();
      // Nothing that arrives is read in this loop, so the answer is read only after the process was killed.
      const giveUpMs = performance.now() + LONG_MS;
      while (!existsSync(answered) && performance.now() < giveUpMs);
      await worker.close();
    } finally {
      vi.unstubAllEnvs();
      rmSync(folder, { recursive: true });
    }
  });

  it('says so if the search for the responsible defects runs out of time, and gives no plan if shrinking does', async () => {
    limits.timeoutMs = 500;
    const job = { kind: 'shrink', draws, index: 1, promise: 'x', timeMs: 1 } as const;
    expect(await worker.shrink(job)).toEqual({
      unexplained: 'the search ran out of time (stopped after 0.5 s); give a longer --run-timeout',
    });
  });
});
