import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { drawSwarm } from '../../../scenarios/fuzz/swarm.ts';
import { withExplanation } from '../../../scenarios/explain/experiments/explain.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { Chain, ChainLink } from '../../../sim/model/trace/chain.ts';
import type { Outage } from '../../../sim/model/trace/result.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';
import { judge, type Judgement, observe } from './judge.ts';

/** A small budget keeps the test short. The outages that it leaves untested make no claim. */
const EVENTS = 60_000;

function judged(plan: RunPlan, seed: string, change = (outage: Outage): Outage => outage): Judgement {
  const { result: suspected, seen } = observe(plan, seed);
  const result = withExplanation(plan, suspected, { left: EVENTS });
  return judge(plan, { ...result, outages: result.outages.map(change) }, seen);
}

it('what a report says about the outages of a random run agrees with the trace and with further runs', async () => {
  let statements = 0;
  await fc.assert(
    fc.property(fc.nat(), (seed) => {
      const { counts, failures } = judged(drawSwarm(String(seed)).plan, String(seed));
      statements += counts.faults + counts.remedies;
      expect(failures).toEqual([]);
    }),
    { numRuns: 10, endOnFailure: true },
  );
  expect(statements).toBeGreaterThan(0);
});

describe('the judge objects to', () => {
  const plan = planOf(`
name: test
description: A follower is slow, and then the leader pauses.
ensemble: { servers: [zk1, zk2, zk3] }
clients: { alice: { servers: [zk3] } }
timeline: [{ at: 3s, slowDisk: zk1, fsync: 2ms, for: 1s }, { at: 5s, pause: leader, for: 3s }]
duration: 12s`);
  const failuresWith = (change: (chain: Chain) => Partial<Chain>): string =>
    judged(plan, '1', ({ chain, ...outage }) => ({
      ...outage,
      chain: chain && { ...chain, ...change(chain) },
    })).failures.join();
  const withFault = (change: Partial<ChainLink>): string =>
    failuresWith(({ links }) => ({
      links: links.map((link) => (link.fault === 1 ? { ...link, ...change } : link)),
    }));

  it('nothing in the true report', () => {
    expect(withFault({})).toBe('');
  });

  it('a fault that is innocent', () => {
    expect(withFault({ fault: 0, tested: 'needed' })).toContain('is as long without the fault 0');
  });

  it('a remedy that does not help', () => {
    const remedy = {
      text: 'Raise initLimit from 10 to 20.',
      tried: { seeds: 3, failed: 0, failedBefore: 3 },
    };
    expect(failuresWith(() => ({ remedies: [remedy] }))).toContain('is as long with "Raise initLimit');
  });

  it('a wrong name or time', () => {
    expect(withFault({ text: 'zk1 was paused.' })).toContain('not as in the trace');
    expect(withFault({ atMs: 5001 })).toContain('not as in the trace');
  });
});
