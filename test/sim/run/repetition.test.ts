import { describe, expect, it } from 'vitest';
import { fromMs, toMs } from '../../../sim/kernel/time.ts';
import { Explanations } from '../../../sim/run/explanations.ts';
import { Repetition } from '../../../sim/run/repetition.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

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
    const history = new Repetition(run, result, false).past(fromMs(4000));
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
    '{ at: 3s, pause: leader, for: 4s }, { at: 16s, clock: zk1, step: 1s }',
    '{ at: 3s, crash: all, restartAfter: 2s }',
  ])('gives the chains of a whole repetition after %s', (faults) => {
    const { run, result } = runOf(faults);
    const whole = new Explanations(run, result);
    // An expectation makes it repeat the whole run.
    for (const expectation of run.plan.expectations) whole.ofExpectation(expectation);
    const explained = new Explanations(run, result).ofHarm(result);
    expect(explained.outages.some(({ chain }) => chain !== undefined)).toBe(true);
    expect(explained).toEqual(whole.ofHarm(result));
  });
});
