import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ProcessWorker } from '../../../../reports/cli/fuzz/process-worker.ts';
import { PROFILE } from '../../../../scenarios/fuzz/generator/profiles.ts';
import type { FuzzOutcome } from '../../../../scenarios/fuzz/run-one.ts';
import { drawRunSpec } from '../../../../scenarios/fuzz/search/search.ts';

const PLANTED = pathToFileURL('test/testdata/planted-process.mjs');

describe('a worker', () => {
  /** On a busy machine, even a short run may take long. */
  const LONG_MS = 60_000;
  const limits = { timeoutMs: LONG_MS, heapMb: 64 };
  let worker: ProcessWorker;
  beforeEach(() => {
    limits.timeoutMs = LONG_MS;
    worker = new ProcessWorker(limits, [], PLANTED);
  });
  afterEach(() => worker.close());

  const run = (index: number): Promise<FuzzOutcome> =>
    worker.run({ kind: 'run', spec: drawRunSpec(PROFILE.default, 'random', '7', index), learns: false });

  it.each([
    [1, 'hung', 'stopped after 0.5 s'],
    [2, 'outOfMemory', 'memory'],
    [3, 'threw', 'planted'],
    [4, 'threw', 'the process ended (7)'],
  ])('reports that run %i %s, and makes the next run', async (index, kind, error) => {
    if (kind === 'hung') limits.timeoutMs = 500;
    expect(await run(index)).toMatchObject({
      index,
      seed: `7/${String(index)}`,
      kind,
      error: expect.stringContaining(error) as string,
    });
    limits.timeoutMs = LONG_MS;
    expect(await run(5)).toMatchObject({ index: 5, kind: 'kept' });
  });

  it('makes several runs in the same process', async () => {
    expect(await run(5)).toMatchObject({ index: 5, kind: 'kept' });
    expect(await run(6)).toMatchObject({ index: 6, kind: 'kept' });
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

  it('returns nothing if shrinking does not end', async () => {
    limits.timeoutMs = 500;
    const spec = drawRunSpec(PROFILE.default, 'random', '7', 1);
    const job = { kind: 'shrink', spec, promise: 'x', timeMs: 1 } as const;
    expect(await worker.shrink(job)).toBeUndefined();
  });
});
