import { generatedInputs } from '../../scenarios/explain/replay/token-plan.ts';
import type { Row } from '../../scenarios/downtime/table.ts';
import { runToEnd } from '../../scenarios/io/run-to-end.ts';
import { downtimeOverview, type WorstRun } from '../formats/overview/downtime-overview.ts';
import { overviewPage } from '../formats/page-file.ts';
import { runRequest } from '../formats/page-request.ts';
import type { DowntimeTable } from '../text/downtime/downtime-table.ts';
import { describedPlan } from '../text/downtime/failure-titles.ts';
import type { DowntimeResult } from '../text/downtime/downtime-verdict.ts';
import { repeatOfRun } from '../text/run/run-token.ts';
import type { CommandLineDeps } from './deps.ts';

/** Makes the runs that the page of `zabsim downtime --report` needs, and returns a function that writes the page. */
export async function preparePage(
  deps: CommandLineDeps,
  table: DowntimeTable,
): Promise<(result: DowntimeResult) => string> {
  const worstRuns = new Map<Row, WorstRun>();
  for (const row of table.rows) worstRuns.set(row, await worstRun(row, table, deps.interruptSignal()));
  return (result) => overviewPage(deps.pages.built(), downtimeOverview(result, worstRuns));
}

/**
 * Returns the row's worst run for the page. A row has no scenario file, so its replay command contains the whole plan.
 * The run is made once more for its fingerprint, because the runs of the table may have ended early. After an
 * interrupt, the row still opens its run, but has no command.
 */
async function worstRun(row: Row, { setup }: DowntimeTable, signal: AbortSignal): Promise<WorstRun> {
  const plan = describedPlan(row, setup);
  const run = { scenario: row.failure.id, plan, seed: row.worstSeed };
  const result = await runToEnd({ ...run, options: { slices: false } }, signal);
  return {
    request: runRequest(run),
    repeat: result && repeatOfRun({ plan, result, inputs: () => generatedInputs(plan) }),
  };
}
