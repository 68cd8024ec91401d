import { withSharedTexts } from '../page/attached-runs.ts';
import type { LogsPage } from '../page/logs-page.ts';
import type { Overview } from '../page/overview/overview.ts';
import type { RunRequest } from '../page/run-request.ts';
import type { Reporter, Write } from '../text/run/reporter.ts';
import { defectLists } from './overview/known-defects.ts';
import { MAX_ROWS, runsOf, withRuns } from './overview/parts.ts';
import { runRequest } from './page-request.ts';

/** Replaces the content of the element of the page that has this id. */
function withData(page: string, id: 'runs' | 'overview', data: unknown): string {
  // Escape `<`, which JSON has only inside strings, because `</script` in a string would end the element.
  const json = JSON.stringify(data).replaceAll('<', '\\u003c');
  return page.replace(
    new RegExp(`(<script type="application/json" id="${id}">)[^<]*`),
    (_, start: string) => start + json,
  );
}

/** Writes runs into the built page, which simulates them when it is opened. `zabsim logs` passes its data instead. */
export const pageWith = (page: string, runs: readonly RunRequest[] | LogsPage): string =>
  withData(page, 'runs', runs);

/** Writes an overview into the built page, with the runs that its rows open. */
export function overviewPage(page: string, overview: Overview<RunRequest>): string {
  const runs = runsOf(overview);
  const numbers = new Map(runs.map((run, index) => [run, index]));
  const numbered = withRuns(overview, (run) => numbers.get(run));
  const isReal = runs.some(({ real }) => real !== undefined);
  const lists = [...defectLists(numbered, isReal), ...numbered.lists];
  return withData(pageWith(page, withSharedTexts(runs)), 'overview', { ...numbered, lists });
}

/**
 * Writes the page of one run. If a scenario ran several times on real servers, the page has the first rounds that
 * failed or differed from the simulator, or else the first round.
 */
export function pageReporter(write: Write, page: string): Reporter {
  const failed: RunRequest[] = [];
  let first: RunRequest | undefined;
  return {
    onRun({ plan, result, real, ofOtherSeeds }) {
      const run = { ...result, plan, real, ofOtherSeeds };
      const isNotable = result.verdict !== 'kept' || real?.folder !== undefined;
      if (isNotable && failed.length < MAX_ROWS) failed.push(runRequest(run));
      first ??= runRequest(run);
    },
    onInterrupted(run) {
      first ??= runRequest(run);
    },
    end: () => write(pageWith(page, failed.length > 0 || first === undefined ? failed : [first])),
  };
}
