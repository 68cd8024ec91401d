import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { scenarios } from '../../../../reports/api/fast-check.ts';
import { simulate } from '../../../../reports/api/index.ts';
import '../../../../reports/api/vitest.ts';

it('keeps every promise during any faults', async () => {
  const keepsAll = fc.property(scenarios('quick'), ({ plan, seed }) => {
    expect(simulate(plan, { seed })).toKeepEveryPromise();
  });
  await fc.assert(keepsAll, { numRuns: 20, seed: 1 });
});

it('answers again after it has recovered', async () => {
  const recovers = fc.property(scenarios('recovery'), ({ plan, seed }) => {
    expect(simulate(plan, { seed })).toKeepPromise('liveness');
  });
  await fc.assert(recovers, { numRuns: 10, seed: 1 });
});
