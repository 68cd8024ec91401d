import { expect, it } from 'vitest';
import { drawSwarm } from '../../../../scenarios/fuzz/swarm.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import type { ChainLink } from '../../../../sim/model/trace/chain.ts';
import { withChainsOfHarm } from '../../../../sim/run/explanations.ts';
import { seedCount } from '../../../support/nightly.ts';
import { observe, wrongSentences } from '../../../support/reports/outage-sentences.ts';
import { planOf } from '../../../support/scenarios/scenario-text.ts';

/** `planted` replaces fields of each link that's a fault. */
function wrongIn(plan: RunPlan, seed: string, planted: Partial<ChainLink> = {}): string {
  const { result: plain, seen } = observe(plan, seed);
  const result = withChainsOfHarm(plan, plain, 'all');
  const outages = result.outages.map(({ chain, ...outage }) => ({
    ...outage,
    chain: chain && { ...chain, links: chain.links.map((link) => ({ ...link, ...planted })) },
  }));
  return wrongSentences(plan, { ...result, outages }, seen).join();
}

it.each(Array.from({ length: seedCount({ always: 3, nightly: 50 }) }, (_, index) => String(index + 1)))(
  'what a report says about the outages of the random run %s agrees with its trace',
  (seed) => {
    expect(wrongIn(drawSwarm(seed).plan, seed)).toBe('');
  },
);

it('the check of outage sentences objects to a wrong name or time', () => {
  const plan = planOf(`ensemble: { servers: 3 }
clients: { alice: { servers: [zk3] } }
timeline: [{ at: 5s, pause: leader, for: 3s }]
duration: 12s`);
  expect(wrongIn(plan, '1')).toBe('');
  expect(wrongIn(plan, '1', { text: 'zk1 was paused.' })).toContain('not as in the trace');
  expect(wrongIn(plan, '1', { atMs: 5001 })).toContain('not as in the trace');
});
