import { resolve } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import { loadText } from '../../../../scenarios/format/loader.ts';
import { ProcessWorker } from '../../../../scenarios/fuzz/campaign/process-worker.ts';
import type { ReportedError } from '../../../../scenarios/fuzz/campaign/report.ts';
import { drawnRun, type FuzzWorker } from '../../../../scenarios/fuzz/campaign/worker-jobs.ts';
import { PROFILE } from '../../../../scenarios/fuzz/generator/profiles.ts';
import type { CampaignReport } from '../../../../scenarios/stored/report.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { campaign } from '../../../support/scenarios/campaigns.ts';
import { campaignVerdict } from '../../../../scenarios/fuzz/kinds/verdict.ts';

/** Worker processes in which the leader of runs 1, 2 and 3 has a defect. */
const PLANTED = resolve('test/testdata/planted-runs.mjs');
const RUNS = 6;

/** Only the run that never ends gets little time, so that no other one counts as hung on a busy machine. */
function plantedWorker(): FuzzWorker {
  const limits = { timeoutMs: 0, heapMb: 128 };
  const worker = new ProcessWorker(limits, [], PLANTED);
  return {
    async *run(job) {
      for (const index of job.indexes) {
        limits.timeoutMs = index === 1 ? 500 : 600_000;
        yield* worker.run({ ...job, indexes: [index] });
      }
    },
    replay: (job) => worker.replay(job),
    shrink: (job) => worker.shrink(job),
    close: () => worker.close(),
  };
}

describe('a campaign with runs that hang, run out of memory or throw', () => {
  let report: CampaignReport;
  let files: ReadonlyMap<string, string>;
  const errorOf = (index: number): ReportedError =>
    defined(
      report.troubles.find((error) => error.index === index),
      'a run without a verdict',
    );

  beforeAll(async () => {
    ({ report, files } = await campaign({
      seed: '7',
      profile: 'quick',
      length: { runs: RUNS },
      createWorker: plantedWorker,
    }));
  });

  it('goes on to its end, and its verdict is an error', () => {
    expect(report).toMatchObject({ runs: RUNS, failures: [], interrupted: false });
    expect(campaignVerdict(report)).toBe('error');
  });

  it.each([
    [1, 'hung', 'stopped after 0.5 s'],
    [2, 'outOfMemory', 'memory'],
    [3, 'threw', 'planted'],
  ] as const)('reports run %i by its seed, because it %s', (index, kind, error) => {
    expect(errorOf(index)).toMatchObject({ kind, seed: `7/${index}` });
    expect(errorOf(index).error).toContain(error);
  });

  it('reports no other run', () => {
    expect(report.troubles.map(({ index }) => index)).toEqual([1, 2, 3]);
  });

  it.each([1, 2, 3])('writes the plan of run %i, which repeats the run with its seed', (index) => {
    const { file = '', seed } = errorOf(index);
    expect(file).toMatch(/^\.zabsim\/troubles\/[0-9a-f]{8}-(hung|out-of-memory|threw)\.yaml$/);
    const loaded = loadText(file, files.get(file) ?? '');
    const { plan: drawn } = drawnRun({
      draws: { profile: PROFILE.quick, strategy: 'random', seed: '7' },
      index,
    });
    const fingerprintOf = (plan: typeof drawn): string => runSimulation(plan, seed).fingerprint;
    expect(loaded.ok && fingerprintOf(loaded.plan)).toBe(fingerprintOf(drawn));
  });
});
