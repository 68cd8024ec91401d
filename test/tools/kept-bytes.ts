/**
 * Prints how many bytes a run keeps for each txn, with checkers, disks and everything else:
 * `node --expose-gc test/tools/kept-bytes.ts FILE FROM UNTIL`, with two virtual times in seconds.
 */
import { getHeapSpaceStatistics } from 'node:v8';
import { defined } from '../../protocol/assert.ts';
import { loadScenario } from '../../scenarios/format/loader.ts';
import { fromMs } from '../../sim/kernel/time.ts';
import { Simulation } from '../../sim/run/simulation.ts';
import type { TraceSink } from '../../sim/model/trace/trace-events.ts';
import { DISK } from '../../scenarios/io/files.ts';

const [file = '', from, until] = process.argv.slice(2);
const loaded = loadScenario(file, DISK);
if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));

let txns = 0;
const counter: TraceSink = {
  onEvent(_at, _party, { type }) {
    if (type === 'committed') txns++;
  },
};
const simulation = new Simulation(loaded.plan, '1', { sinks: [counter] });

/** Compiled code does not count. */
function measureAt(seconds: number): { readonly bytes: number; readonly txns: number } {
  simulation.advanceTo(fromMs(1000 * seconds));
  const collect = defined(globalThis.gc, 'the flag --expose-gc');
  // The second collection frees the bytes of the arrays that the first one has found.
  collect();
  collect();
  const spaces = getHeapSpaceStatistics().filter(({ space_name }) => !space_name.startsWith('code'));
  const heap = spaces.reduce((sum, { space_used_size }) => sum + space_used_size, 0);
  return { bytes: heap + process.memoryUsage().arrayBuffers, txns };
}

const first = measureAt(Number(from));
const second = measureAt(Number(until));
const count = second.txns - first.txns;
console.log(JSON.stringify({ txns: count, bytesPerTxn: Math.round((second.bytes - first.bytes) / count) }));
