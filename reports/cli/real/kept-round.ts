import { join } from 'node:path';
import { classOptionsOf } from '../../../sim/plan/java-clients.ts';
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import { runToEnd } from '../../../scenarios/io/run-to-end.ts';
import { SHORT_SLICE } from '../../../scenarios/apps/real/observation.ts';
import type { RecordedRound } from '../../../scenarios/apps/real/rounds.ts';
import { pageWith, runRequest } from '../../formats/page-file.ts';
import { TraceReader } from '../../formats/trace/trace-entry.ts';
import { traceText } from '../../formats/trace/trace-formats.ts';
import { realCommand } from '../../text/reproduce.ts';
import { filesOf } from '../created-files.ts';
import type { CommandLineDeps } from '../deps.ts';
import type { RealOptions } from './servers.ts';
import { SCENARIO_FILE } from '../../../scenarios/apps/real/round-folder.ts';

/** Adds the scenario, the page and the trace to the folder of a kept round. */
export async function fillKeptRound(
  deps: CommandLineDeps,
  { plan, round }: RecordedRound,
  folder: string,
  { zookeeper, property, realTime }: RealOptions,
): Promise<void> {
  const files = filesOf(deps);
  const { seed } = round.observed.result;
  const scenario = join(folder, SCENARIO_FILE);
  const run = { scenario, seed, plan };
  const header = `On real servers: ${realCommand({ scenario, seed, zookeeper, property, realTime, ...classOptionsOf(plan.java) })}`;
  files.write(scenario, writeScenario(plan, header));
  files.write(join(folder, 'page.html'), pageWith(deps.pages.built(), [runRequest({ ...run, real: round })]));
  const file = files.open(join(folder, 'trace.txt'), 'replace');
  const trace = new TraceReader(new Map([[traceText(plan, (text) => file.write(text)), () => true]]));
  const reading = { sinks: [trace], messages: trace, checkers: false };
  const ended = await runToEnd(
    { ...run, options: reading, eventsPerSlice: SHORT_SLICE },
    deps.interruptSignal(),
  );
  trace.finish();
  if (ended === undefined) file.discard();
  else file.close();
}
