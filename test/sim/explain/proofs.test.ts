/** Holds the chains of random scenarios against their traces. */
import { expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import { randomFor } from '../../../scenarios/fuzz/generator/random-source.ts';
import { toMs } from '../../../sim/kernel/time.ts';
import { partyNames } from '../../../sim/model/plan/party-names.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import type { Proof } from '../../../sim/model/trace/chain.ts';
import type { TraceRecord } from '../../../sim/model/trace/trace.ts';
import { seedCount } from '../../support/nightly.ts';
import { CLAIMS } from '../../tools/passes/claims.ts';
import { drawScenario, load, type Mapping } from '../../tools/passes/draw.ts';
import { Facts } from '../../tools/passes/facts.ts';

/** Nobody depends on this client, and it neither writes nor has a watch. */
const BYSTANDER = 'bystander';
const SEEDS = Array.from({ length: seedCount({ always: 25, nightly: 500 }) }, (_, index) => index + 1);

/** A random scenario with its false claims as expectations, and with a fault that cannot matter to any of them. */
function withFalseClaims(seed: number): Mapping {
  const drawn = drawScenario(randomFor('chains', seed));
  const random = randomFor('chains/claims', seed);
  const facts = new Facts(load(drawn), String(seed));
  const context = { random, facts, longer: facts, ...random.oneOf(facts.clients) };
  const claims = Object.values(CLAIMS).flatMap((write) => write(context));
  return {
    ...drawn,
    clients: { ...(drawn.clients as Mapping), [BYSTANDER]: { session: '30s' } },
    timeline: [...(drawn.timeline as Mapping[]), { at: '2100ms', pause: BYSTANDER, for: '300ms' }],
    expect: claims.flatMap(([truth, written]) => (truth === 'false' ? [written] : [])),
  };
}

function chainsOf(seed: number) {
  const plan = load(withFalseClaims(seed));
  const trace: TraceRecord[] = [];
  const result = runSimulation(plan, String(seed), {
    sinks: [{ onEvent: (at, party, event) => trace.push({ at, party, event }) }],
  });
  const nameOf = partyNames(plan);
  const holds = ({ event: type, who, atMs, index }: Proof): boolean => {
    const { at, party, event } = defined(trace[index], 'the event of a link');
    return event.type === type && toMs(at) === atMs && nameOf(party) === (who ?? nameOf(party));
  };
  const links = result.expectations.flatMap(({ chain }, index) => {
    const wanted = plan.expectations[index];
    // An expectation about all clients is about the bystander too.
    const isOfAll =
      wanted !== undefined &&
      (wanted.kind === 'event' || ('client' in wanted && wanted.client === undefined));
    return (chain?.links ?? []).map((link, place, all) => ({
      ...link,
      seed,
      isOfAll,
      of: wanted?.text,
      isInOrder: (all[place - 1]?.proof.index ?? 0) <= link.proof.index,
    }));
  });
  const innocent = result.faults.findIndex(({ text }) => text.includes(BYSTANDER));
  return links.map((link) => ({
    ...link,
    isProven: holds(link.proof),
    isInnocent: link.fault === innocent && !link.isOfAll,
  }));
}

it('each link is the trace event at its position, links are in trace order, and a fault that cannot matter is never named', () => {
  const links = SEEDS.flatMap(chainsOf);
  expect(
    links.filter(({ isProven, isInOrder, isInnocent }) => !isProven || !isInOrder || isInnocent),
  ).toEqual([]);
  expect(links.filter(({ fault }) => fault !== undefined).length).toBeGreaterThan(SEEDS.length);
});
