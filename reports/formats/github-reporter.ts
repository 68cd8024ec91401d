import { counted, cutList, grouped, sum } from '../../sim/kernel/numbers.ts';
import { type Reporter, summingReporter } from '../text/run/reporter.ts';
import { SeedsSummary } from '../text/seeds/seeds-summary.ts';
import type { JobReport } from './github.ts';

/** The most releases that the summary names. There may be many, since each known defect's scenario has its own. */
const MAX_RELEASES = 3;

/** Reports the findings of all scenarios at the end. */
export const githubReporter = (write: (report: JobReport) => void): Reporter =>
  summingReporter(SeedsSummary, (summaries) => {
    const runs = sum(summaries, (one) => one.runs);
    const passed = runs - sum(summaries, ({ failed }) => failed);
    const reserved = summaries.some(({ verdict }) => verdict.untested.length > 0)
      ? ', but not everything was tested'
      : '';
    const releases = [...new Set(summaries.flatMap(({ release }) => release ?? []))];
    write({
      title: `zabsim run: ${grouped(passed)} of ${counted(runs, 'run')} passed${reserved}`,
      text: [
        ...(releases.length === 0 ? [] : [`Tested on ${cutList(releases, MAX_RELEASES)}.`]),
        ...summaries.map(({ countText }) => countText),
      ],
      findings: summaries.flatMap(({ findings }) => findings).filter(({ kind }) => kind !== 'held'),
    });
  });
