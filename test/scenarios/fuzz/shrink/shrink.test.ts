import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { loadText } from '../../../../scenarios/format/loader.ts';
import { writeScenario } from '../../../../scenarios/format/scenario.ts';
import { keyOf, shrinkPlan } from '../../../../scenarios/fuzz/shrink/shrink.ts';
import { drawSwarm } from '../../../../scenarios/fuzz/swarm.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { libraryPlan } from '../../../support/scenarios/library-plan.ts';

const SEEDS = ['1', '2', '3', '4', '5', '6', '7', '8'];

/** As if a run failed if it has a fault of this kind and a client that does something. */
const neededBy = ({ timeline }: RunPlan) => timeline[Math.floor(timeline.length / 2)]?.fault.kind ?? 'heal';
const failsWith =
  (kind: string) =>
  (plan: RunPlan): boolean =>
    (plan.timeline.length === 0 ? kind === 'heal' : plan.timeline.some(({ fault }) => fault.kind === kind)) &&
    plan.clients.some(({ activities }) => activities.length > 0);

const always = (): boolean => true;

describe('A failing plan is shrunk', () => {
  it.each(SEEDS)('to the one fault and the one client that it needs (seed %s)', (seed) => {
    const { plan } = drawSwarm(seed);
    const shrunk = shrinkPlan({ plan, fails: failsWith(neededBy(plan)), hasBudget: always });
    expect(shrunk.isMinimal).toBe(true);
    expect(shrunk.plan.timeline.length).toBeLessThanOrEqual(1);
    expect(shrunk.plan.clients).toHaveLength(1);
    expect(shrunk.plan.clients[0]?.activities).toHaveLength(1);
    expect(failsWith(neededBy(plan))(shrunk.plan)).toBe(true);
  });

  it('to a plan that can be written to a scenario file and loaded again', () => {
    for (const seed of SEEDS) {
      const { plan } = drawSwarm(seed);
      const { plan: smallest } = shrinkPlan({ plan, fails: failsWith(neededBy(plan)), hasBudget: always });
      const loaded = loadText('shrunk.yaml', writeScenario(smallest));
      expect('problems' in loaded ? loaded.problems : []).toEqual([]);
      expect(loaded.ok && writeScenario(loaded.plan)).toBe(writeScenario(smallest));
    }
  });

  it('in the same way every time', () => {
    const { plan } = drawSwarm('5');
    const [first, second] = [1, 2].map(() =>
      shrinkPlan({ plan, fails: failsWith(neededBy(plan)), hasBudget: always }),
    );
    expect(second?.plan).toEqual(first?.plan);
    expect(second?.attempts).toBe(first?.attempts);
  });

  it('without a longer fault phase, a client that has lost all its operations, or a plan that is tried twice', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.array(fc.boolean(), { maxLength: 60, size: 'max' }), (seed, answers) => {
        const { plan } = drawSwarm(String(seed));
        const busy = plan.clients.filter(({ activities }) => activities.length > 0).map(({ name }) => name);
        const tried: RunPlan[] = [];
        const fails = (smaller: RunPlan): boolean => answers[tried.push(smaller) - 1] ?? false;
        shrinkPlan({ plan, fails, hasBudget: () => tried.length < 150 });
        expect(tried.filter(({ durationMs }) => durationMs > plan.durationMs)).toEqual([]);
        const clients = tried.flatMap((one) => one.clients).filter(({ name }) => busy.includes(name));
        expect(clients.filter(({ activities }) => activities.length === 0)).toEqual([]);
        expect(new Set(tried.map(keyOf)).size).toBe(tried.length);
      }),
      { numRuns: 5 },
    );
  });

  it('to no more than the drawn fault phase, even if a longer one would have a rounder length', () => {
    const plan = { ...drawSwarm('1').plan, durationMs: 9_193 };
    const fails = ({ durationMs }: RunPlan): boolean => durationMs >= plan.durationMs;
    expect(shrinkPlan({ plan, fails, hasBudget: always }).plan.durationMs).toBe(9_193);
  });

  it('to a client with an operation, even if the failure only needs its session', () => {
    const { plan } = drawSwarm('1');
    const { clients } = shrinkPlan({ plan, fails: (one) => one.clients.length > 0, hasBudget: always }).plan;
    expect(clients.map(({ activities }) => activities.length)).toEqual([1]);
  });

  it('in its first attempt to the faults that were injected, and to the second of the failure', () => {
    const plan = libraryPlan('test/testdata/drawn-failures/ZOOKEEPER-4394.yaml');
    const injected = new Map(plan.timeline.slice(0, 1).map(({ text }) => [text, []]));
    const courseOf = () => ({ brokenAtMs: plan.durationMs - 2_000, injected });
    let left = 1;
    const { plan: cut } = shrinkPlan({ plan, fails: always, courseOf, hasBudget: () => left-- > 0 });
    expect(cut.durationMs).toBe(Math.floor(plan.durationMs / 1_000) * 1_000 - 1_000);
    expect(cut.timeline.filter(({ text }) => !injected.has(text))).toEqual([]);
    expect(plan.timeline.length).toBeGreaterThan(cut.timeline.length);
  });

  it('only as long as there is time, and only to plans that failed', () => {
    const { plan } = drawSwarm('3');
    const fails = failsWith(neededBy(plan));
    let left = 5;
    const shrunk = shrinkPlan({ plan, fails, hasBudget: () => left-- > 0 });
    expect(shrunk.isMinimal).toBe(false);
    expect(shrunk.attempts).toBe(5);
    expect(fails(shrunk.plan)).toBe(true);
  });
});
