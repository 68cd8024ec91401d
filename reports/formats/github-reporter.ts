import { stateOfPromise } from '../../sim/trace/result.ts';
import { PLAIN } from '../text/colours.ts';
import type { JobFinding, JobReport } from './github.ts';
import { meaningTexts } from '../text/harm-text.ts';
import { causeLines } from '../text/history/broken-by-text.ts';
import { counted, grouped } from '../../sim/kernel/numbers.ts';
import { untestedLines } from '../text/outcome-text.ts';
import type { Reporter } from '../text/reporter.ts';
import { nextCommands } from '../text/reproduce.ts';
import type { RunRecord } from '../text/run-record.ts';
import { SeedsSummary } from '../text/seeds-summary.ts';
import { getOrAdd } from '../../sim/kernel/get-or-add.ts';

/** Reports all runs at the end. Each broken promise and each missed expectation of a scenario is one finding. */
export function githubReporter(write: (report: JobReport) => void): Reporter {
  const summaries: SeedsSummary[] = [];
  /** The finding of the first run that failed for each reason, with the number of such runs. */
  const failures = new Map<string, { readonly finding: JobFinding; runs: number }>();
  let [runs, passed] = [0, 0];
  return {
    beginScenario: (...scenario) => void summaries.push(new SeedsSummary(...scenario)),
    onRun(record) {
      const { plan, result } = record;
      summaries.at(-1)?.add({ plan, result });
      runs++;
      if (result.verdict === 'kept') passed++;
      for (const finding of findingsIn(record)) {
        const key = `${result.scenario} ${finding.subject}`;
        getOrAdd(failures, key, () => ({ finding, runs: 0 })).runs++;
      }
    },
    endScenario(verdict) {
      const summary = summaries.at(-1);
      if (summary !== undefined) summary.verdict = verdict;
    },
    end() {
      const style = { columns: Infinity, palette: PLAIN };
      const untested = summaries.flatMap(untestedFindings);
      const reserved = summaries.some((summary) => summary.verdict.untested.length > 0)
        ? ', but not everything was tested'
        : '';
      write({
        title: `zabsim run: ${grouped(passed)} of ${counted(runs, 'run')} passed${reserved}`,
        text: summaries.map((summary) => summary.text(style).join('\n')),
        findings: [...failures.values()]
          .map(({ finding, runs }) => {
            const more = runs === 1 ? '' : `, and in ${counted(runs - 1, 'more run')}`;
            return { ...finding, summary: finding.summary + more };
          })
          .concat(untested),
      });
    },
  };
}

/** What was not tested is a finding only with --strict. */
const untestedFindings = ({ verdict, command }: SeedsSummary): readonly JobFinding[] =>
  (verdict.failsStrict ? verdict.untested : []).map((part) => ({
    subject: part.name,
    summary: 'fails with --strict',
    evidence: untestedLines([part]),
    reproduce: command,
  }));

function findingsIn(record: RunRecord): readonly JobFinding[] {
  const { result, real } = record;
  const { scenario, seed, release, promises, expectations } = result;
  const commands = nextCommands(record);
  const where =
    real === undefined ? `in ${scenario} with seed ${seed}` : `in ${scenario} on ZooKeeper ${real.release}`;
  const failed = promises.filter((promise) => ['broken', 'unknown'].includes(stateOfPromise(promise)));
  return [
    ...failed.map(({ name, evidence = [], unknown, brokenBy, ...promise }) => ({
      subject: name,
      summary: unknown === undefined ? `broken ${where}` : `unknown ${where}: ${unknown}`,
      evidence: [...meaningTexts(promise), ...evidence],
      cause: causeLines([name], brokenBy, release),
      ...commands,
    })),
    ...expectations
      .filter(({ met }) => !met)
      .map(({ text, seen }) => ({
        subject: text,
        summary: `missed ${where}`,
        evidence: seen === undefined ? [] : [`seen instead: ${seen}`],
        ...commands,
      })),
  ];
}
