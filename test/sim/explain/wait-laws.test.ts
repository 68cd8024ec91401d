/** Holds the explanations of waits in random scenarios, with up to three faults of any kind, against two laws. */
import { expect, it } from 'vitest';
import { stringify } from 'yaml';
import { randomFor } from '../../../scenarios/fuzz/generator/random-source.ts';
import { sum } from '../../../sim/kernel/numbers.ts';
import type { Chain } from '../../../sim/model/trace/chain.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { seedCount } from '../../support/nightly.ts';
import { explained } from '../../support/scenarios/explained.ts';
import { drawScenario, type Mapping } from '../../tools/passes/draw.ts';

const SEEDS = Array.from({ length: seedCount({ always: 60, nightly: 600 }) }, (_, index) => index + 1);
/** The further runs of one scenario may cost so many events. */
const COST = 100_000;

/** Nobody depends on this client, so its pause cannot matter. */
const BYSTANDER = 'bystander';

/** The scenario lasts long enough for most waits to end, and any wait misses an expectation. */
function withLimits(seed: number): Mapping {
  const drawn = drawScenario(randomFor('waits', seed));
  return {
    ...drawn,
    duration: '10s',
    clients: { ...(drawn.clients as Mapping), [BYSTANDER]: { session: '30s' } },
    timeline: [...(drawn.timeline as Mapping[]), { at: '1900ms', pause: BYSTANDER, for: '20ms' }],
    expect: [
      { outage: { atMost: '100ms' }, client: 'alice' },
      { session: 'Expired', client: 'alice', times: 0 },
      { latency: 'writes', client: 'alice', atMost: '50ms', from: '2s' },
      { outage: { atMost: '100ms' } },
    ],
  };
}

const results = SEEDS.map(
  (seed) => explained(stringify(withLimits(seed)), String(seed), { left: COST }).result,
);

const chainsOf = (result: RunResult): Chain[] => result.expectations.flatMap(({ chain }) => chain ?? []);
const faultsOf = ({ links }: Chain): number[] => links.flatMap(({ fault }) => fault ?? []);
const hasEvent = ({ links }: Chain, type: string): boolean => links.some(({ proof }) => proof.event === type);
const outageOf = ({ outage }: Chain, result: RunResult) => outage && result[outage.of][outage.index];

/** Whether the chain is about an outage that has ended, a session that has expired in silence, or a late answer. */
function isOfEndedWait(chain: Chain, result: RunResult, index: number): boolean {
  if (index === 1)
    return hasEvent(chain, 'sessionExpired') && chain.links.every(({ cause }) => cause !== 'crash');
  if (index === 2)
    return (
      result.latency.writes !== undefined &&
      result.latency.writes.worstMs > 50 &&
      chain.links.every(({ text }) => !/CONNECTIONLOSS|no answer/.test(text))
    );
  const isStillAway =
    index === 0 &&
    result.outages.some(({ clients, toMs }) => clients.includes('alice') && toMs === undefined);
  return outageOf(chain, result)?.toMs !== undefined && !isStillAway;
}

it('the named parts cover at least 90 % of each wait that ends', () => {
  const waits = results.flatMap((result) =>
    result.expectations.flatMap(({ chain, text }, index) => {
      if (chain === undefined || !isOfEndedWait(chain, result, index)) return [];
      const { parts = [], ms = 1 } = chain.wait ?? {};
      const share = sum(parts, (part) => (part.why === 'other' ? 0 : part.ms)) / ms;
      return { seed: result.seed, text, share };
    }),
  );
  expect(waits.filter(({ share }) => share < 0.9 || share > 1.0001)).toEqual([]);
  expect(waits.length).toBeGreaterThan(SEEDS.length / 2);
});

it('a fault that cannot matter is never named', () => {
  const named = results.flatMap((result) =>
    chainsOf(result)
      .flatMap(faultsOf)
      .map((fault) => `${result.seed}: ${result.faults[fault]?.text}`),
  );
  expect(named.filter((text) => text.includes(BYSTANDER))).toEqual([]);
  expect(named.length).toBeGreaterThan(SEEDS.length / 2);
});
