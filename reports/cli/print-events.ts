/**
 * Prints every event of a run as one line: the fingerprint up to and including the event, then the event.
 * `zabsim doctor` runs this script on several versions of Node: `node print-events.cjs SCENARIO SEED RELEASE
 * CONFIG`. An empty RELEASE or CONFIG stands for that of the scenario.
 */
import { once } from 'node:events';
import { defined } from '../../protocol/assert.ts';
import { loadPlanSources } from '../../scenarios/load/sources.ts';
import { hashEvent, isHashed } from '../../sim/model/trace/event-fields.ts';
import { Fingerprint } from '../../sim/model/trace/fingerprint.ts';
import { Simulation } from '../../sim/run/simulation.ts';
import type { TraceSink } from '../../sim/model/trace/trace-events.ts';
import { formatTraceEvent } from '../../sim/model/trace/trace-format.ts';
import { loadInputFiles } from './input-files.ts';

const EVENTS_PER_SLICE = 2_000;

async function printEvents([scenario = '', seed = '', release = '', config = '']: string[]): Promise<void> {
  const files = await loadInputFiles();
  const overrides = { ...(release !== '' && { release }), ...(config !== '' && { config }) };
  const { sources } = await loadPlanSources([scenario], { ...overrides, files, variants: 'warn' });
  const { plan } = defined(sources[0], 'the source of the plan').planOf(seed);

  const fingerprint = new Fingerprint();
  let text = '';
  const printer: TraceSink = {
    onEvent(at, party, event) {
      if (isHashed(event.type)) hashEvent(fingerprint, at, party, event);
      text += `${fingerprint.hex()} ${formatTraceEvent(at, party, event)}\n`;
    },
  };
  const simulation = new Simulation(plan, seed, { checkers: false, sinks: [printer] });
  for (let isOver = false; !isOver;) {
    isOver = simulation.advance(EVENTS_PER_SLICE) !== undefined;
    if (!process.stdout.write(text)) await once(process.stdout, 'drain');
    text = '';
  }
}

void printEvents(process.argv.slice(2));
