import { counted, cutList, grouped, sum } from '../../sim/kernel/numbers.ts';
import { interruptedAfter, type Reporter, runsIn, type RunsResult } from '../text/run/runs-result.ts';
import type { JobReport } from './github.ts';

/** The most releases that the summary names. There may be many, since each known defect's scenario has its own. */
const MAX_RELEASES = 3;

/** Reports the findings of all scenarios at the end. */
export const githubReporter = (write: (report: JobReport) => void): Reporter => ({
  end(result) {
    const { scenarios, end } = result;
    const runs = runsIn(result);
    const failed = sum(scenarios, (one) => one.failed);
    const releases = [...new Set(scenarios.flatMap(({ release }) => release ?? []))];
    write({
      title: `zabsim run: ${grouped(runs - failed)} of ${counted(runs, 'run')} passed${reservationOf(result, failed)}`,
      text: [
        ...(end === 'interrupted' ? [interruptedAfter(runs)] : []),
        ...(releases.length === 0 ? [] : [`Tested on ${cutList(releases, MAX_RELEASES)}.`]),
        ...scenarios.map(({ countText }) => countText),
      ],
      findings: scenarios.flatMap(({ findings }) => findings).filter(({ kind }) => kind !== 'held'),
    });
  },
});

/** What the count of passed runs leaves out. */
function reservationOf({ end, scenarios }: RunsResult, failed: number): string {
  if (end === 'interrupted') return ', then it was interrupted';
  if (scenarios.some(({ verdict }) => verdict.untested.length > 0)) return ', but not everything was tested';
  return end === 'failed' && failed === 0 ? ', but together they fail with --strict' : '';
}
