import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { Horizon } from '../../../sim/judge/checkers/state/horizon.ts';
import { fromMs } from '../../../sim/kernel/time.ts';
import { Simulation } from '../../../sim/run/simulation.ts';
import type { TraceEvent } from '../../../sim/model/trace/trace-events.ts';
import { replaceMethod } from '../../support/sim/planted/planted.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

const SCENARIO = 'test/testdata/steady-writes.yaml';

/** What a run makes for each setData. Whoever keeps an old state of the tree keeps its data. */
function objectsIn(event: TraceEvent): readonly (object | null | undefined)[] {
  if (event.type === 'invoked' && event.body.op === 'setData') return [event.body, event.body.data];
  if (event.type === 'proposed' && event.txn.body.type === 'setData') return [event.txn, event.txn.body];
  return event.type === 'answered' ? [event.body, event.body?.stat] : [];
}

async function collectGarbage(): Promise<void> {
  // A WeakRef keeps its object until the end of the task that has made it.
  await setImmediate();
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
}

describe('a long run', () => {
  it('keeps no request, txn, data or Stat of old writes', async () => {
    const old: WeakRef<object>[] = [];
    const onEvent = (at: number, _: number, event: TraceEvent): void => {
      if (at > fromMs(2200) && at < fromMs(2400))
        for (const object of objectsIn(event)) if (object) old.push(new WeakRef(object));
    };
    const plan = planOf(readFileSync(SCENARIO, 'utf8'));
    const simulation = new Simulation(plan, '1', { sinks: [{ onEvent }] });
    // As if the run were long already.
    const remove = replaceMethod(
      Horizon,
      'isDue',
      (original) => (self, steps) => original(self, 1e6 + steps),
    );
    try {
      simulation.advanceTo(fromMs(3600));
    } finally {
      remove();
    }
    await collectGarbage();
    expect(old.length).toBeGreaterThan(1000);
    expect(old.filter((object) => object.deref() !== undefined)).toHaveLength(0);
    expect(simulation.advance(1)).toBeUndefined();
  });

  // It takes ten seconds. Packed logs and checksums take about 40 bytes, and an entry in a map about as much again.
  it('keeps less than 70 bytes for each txn', () => {
    const command = ['--expose-gc', '--no-flush-bytecode', 'test/tools/kept-bytes.ts', SCENARIO, '15', '45'];
    const output = String(execFileSync(process.execPath, command));
    const { txns, bytesPerTxn } = JSON.parse(output) as { txns: number; bytesPerTxn: number };
    expect(txns).toBeGreaterThan(30_000);
    expect(bytesPerTxn).toBeLessThan(70);
  });
});
