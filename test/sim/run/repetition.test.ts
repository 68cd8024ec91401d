import { describe, expect, it } from 'vitest';
import { fromMs, toMs } from '../../../sim/kernel/time.ts';
import { Explanations } from '../../../sim/run/explanations.ts';
import { Repetition } from '../../../sim/run/repetition.ts';
import { runSimulation, Simulation } from '../../../sim/run/simulation.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';
import { atOnce } from '../../../sim/kernel/sliced.ts';
import { explainHarm, runToEnd } from '../../../scenarios/io/run-to-end.ts';

function runOf(faults: string) {
  const plan = planOf(`ensemble: { servers: 3, tickTime: 500ms }
clients: { app: { session: 8s, does: [{ every: 500ms, from: 2s, set: / }] } }
timeline: [${faults}]
duration: 20s
expect: [{ leader: any }]`);
  return { run: { plan, seed: '1' }, result: runSimulation(plan, '1') };
}

describe('the repetition that explains outages', () => {
  it('stops soon after the fault has ended, and notices a lookup beyond that', () => {
    const { run, result } = runOf('{ at: 3s, pause: leader, for: 5s }');
    const history = atOnce(new Repetition(run, result, false).past(fromMs(4000)));
    expect(toMs(history.run.endedAt)).toBeGreaterThanOrEqual(8000);
    expect(toMs(history.run.endedAt)).toBeLessThan(10_000);
    history.first('paused');
    history.last('established', { until: fromMs(5000) });
    expect(history.hasLookedAhead).toBe(false);
    history.last('established');
    expect(history.hasLookedAhead).toBe(true);
  });

  it.each([
    '{ at: 3s, crash: leader, restartAfter: 9s }',
    '{ at: 3s, crash: leader }, { at: 15s, restart: all }',
    '{ at: 3s, isolate: leader, for: 14s }, { at: 19s, clock: zk1, step: 1s }',
    '{ at: 3s, crash: all, restartAfter: 2s }',
  ])('gives the chains of a whole repetition after %s', (faults) => {
    const { run, result } = runOf(faults);
    const whole = new Explanations(run, result);
    // An expectation makes it repeat the whole run.
    for (const expectation of run.plan.expectations) whole.ofExpectation(expectation);
    const explained = atOnce(new Explanations(run, result).ofHarm(result));
    expect(explained.outages.some(({ chain }) => chain !== undefined)).toBe(true);
    expect(explained).toEqual(atOnce(whole.ofHarm(result)));
  });
});

describe('a long repetition', () => {
  const BUSY = `ensemble: { servers: 3, tickTime: 500ms }
clients: { app: { does: [{ every: 10ms, from: 2s, set: / }] } }
timeline: [{ at: 7s, crash: all }]
duration: 13s
`;

  it('for a missed expectation takes several slices, and gives the same result', () => {
    const plan = planOf(`${BUSY}expect: [{ outage: { atMost: 1s } }]`);
    const simulation = new Simulation(plan, '1');
    let slices = 1;
    while (simulation.advance(Infinity, { mayPause: true }) === undefined) slices++;
    expect(slices).toBeGreaterThan(1);
    expect(simulation.advance(0)).toEqual(runSimulation(plan, '1'));
  });

  it('for a missed expectation ends when the command is interrupted, and keeps the verdict', async () => {
    const plan = planOf(`${BUSY}expect: [{ outage: { atMost: 1s } }]`);
    const interrupt = new AbortController();
    const run = {
      scenario: 'busy',
      plan,
      seed: '1',
      eventsPerSlice: Infinity,
      onSlice: () => interrupt.abort(),
    };
    const [expectation] = (await runToEnd(run, interrupt.signal))?.expectations ?? [];
    expect(expectation?.met).toBe(false);
    expect(expectation?.chain).toBeUndefined();
  });

  it('for an outage ends when the command is interrupted, and keeps the result of the run', async () => {
    const plan = planOf(BUSY);
    const run = { plan, result: runSimulation(plan, '1') };
    expect(await explainHarm(run, 'all', AbortSignal.abort())).toBe(run.result);
    const { outages } = await explainHarm(run, 'all', new AbortController().signal);
    expect(outages[0]?.chain).toBeDefined();
  });
});
