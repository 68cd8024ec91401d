/** Compares variants, for `zabsim run` and `zabsim downtime`, and writes the reports. */
import { uniqBy } from 'es-toolkit/array';
import type { PlanSource } from '../../scenarios/load/sources.ts';
import { availableParallelism } from 'node:os';
import {
  compare,
  type CompareOptions,
  type Comparison,
  type Subject,
} from '../../scenarios/compare/compare.ts';
import { RunsAhead } from '../../scenarios/fuzz/kinds/runs-ahead.ts';
import { counted, grouped } from '../../sim/kernel/numbers.ts';
import { VERSION } from '../../sim/run/version.ts';
import { comparisonCsv, comparisonJson } from '../formats/comparison-rows.ts';
import { junitReporter } from '../formats/junit.ts';
import { comparisonOverview } from '../formats/overview/comparison-overview.ts';
import { overviewPage } from '../formats/page-file.ts';
import { answerOf, comparisonText, headlineOf } from '../text/commands/comparison-text.ts';
import { PLAIN } from '../text/layout/colours.ts';
import { findingsOfRecord } from '../text/run/run-record.ts';
import { TimelineRecorder } from '../text/timeline/timeline-recorder.ts';
import type { CommandLineDeps } from './deps.ts';
import { ExitStatus } from './exit-status.ts';
import { DEFAULT_LIMITS, type ReportFile } from './option-values.ts';
import type { OpenReport } from './outputs.ts';
import { withProgress } from './progress.ts';
import type { RunOptions } from './run-options.ts';
import { tableStyle, writeForGithub } from './terminal-output.ts';

type Flags = Pick<RunOptions, 'seeds' | 'strict' | 'jobs' | 'java' | 'json' | 'verbose'> &
  Pick<CompareOptions, 'fails'> & { readonly command: string };

/** The title of a variant's row: `syncLimit=2 layout=five`. */
export const variantTitle = (choices: readonly string[]): string =>
  choices.map((choice) => choice.replace(/^ensemble\./, '')).join(' ');

const OF_SINGLE_RUNS = ['seed', 'bail', 'timeline', 'path', 'trace', 'trace=json', 'traceOnly'];

/** Undefined if an option asks for single runs, or unless all scenarios have the same variants. */
export function subjectsOf(
  sources: readonly PlanSource[],
  options: RunOptions,
): readonly Subject[] | undefined {
  const hasLog = options.report?.some(({ format }) => format === 'shiviz') === true;
  if (hasLog || OF_SINGLE_RUNS.some((name) => name in options)) return undefined;
  const subjects = sources.map((source) => {
    const { scenario: name, inputs, hasWarnings } = source;
    const { scenario, choices } = source.variant ?? { scenario: name, choices: [] };
    return {
      scenario,
      variant: variantTitle(choices),
      choices,
      name,
      plan: source.planOf('').plan,
      inputs,
      hasWarnings,
    };
  });
  const [scenarios = 0, variants = 0] = (['scenario', 'variant'] as const).map(
    (key) => uniqBy(subjects, (one) => one[key]).length,
  );
  return variants > 1 && scenarios * variants === subjects.length ? subjects : undefined;
}

export async function compareVariants(
  deps: CommandLineDeps,
  subjects: readonly Subject[],
  reports: readonly OpenReport[],
  flags: Flags,
): Promise<ExitStatus> {
  const {
    command,
    seeds,
    fails,
    strict = false,
    jobs = availableParallelism(),
    json,
    verbose = false,
  } = flags;
  const limits = { timeoutMs: Infinity, heapMb: DEFAULT_LIMITS.runMemory };
  const workers = jobs === 1 ? undefined : new RunsAhead(jobs, limits, flags.java?.forWorkers);
  const signal = deps.interruptSignal();
  try {
    const comparison = await withProgress(deps, 'comparing: the first runs', async ({ update }) => {
      const onRun = (done: number, planned: number): void =>
        update(() => `comparing: ${grouped(done)} of ${counted(planned, 'run')}`);
      return compare(subjects, { seeds, isStrict: strict, fails, workers, signal, onRun });
    });
    deps.stdout.write(
      json ? comparisonJson(comparison) : comparisonText(comparison, tableStyle(deps), verbose),
    );
    for (const { format, file } of reports) {
      file.write(reportOf(deps, format, comparison, command));
      file.close();
    }
    const failed = comparison.cells.filter(({ hasFailed }) => hasFailed);
    writeForGithub(deps, {
      title: `${command}: ${headlineOf(comparison)}`,
      text: answerOf(comparison),
      findings: failed.map(({ subject: { plan }, worst }) => findingsOfRecord({ plan, result: worst })[0]),
    });
    return failed.length > 0 ? ExitStatus.FAILED : ExitStatus.PASSED;
  } catch (error) {
    for (const { file } of reports) file.discard();
    if (signal.aborted) return ExitStatus.INTERRUPTED;
    throw error;
  } finally {
    await workers?.close();
  }
}

function reportOf(
  { pages }: CommandLineDeps,
  format: ReportFile['format'],
  comparison: Comparison,
  command: string,
): string {
  if (format === 'html') return overviewPage(pages.built(), comparisonOverview(comparison, command));
  if (format === 'json') return comparisonJson(comparison);
  if (format === 'csv') return comparisonCsv(comparison);
  if (format === 'junit') return junitOf(comparison);
  return `Report of Zabsim ${VERSION}\n\n${comparisonText(comparison, { columns: undefined, palette: PLAIN }, true)}`;
}

/** A suite for the worst run of each variant. */
function junitOf({ cells }: Comparison): string {
  let xml = '';
  const reporter = junitReporter((text) => (xml += text));
  for (const {
    subject: { plan, inputs },
    worst,
  } of cells)
    reporter.onRun({ plan, result: worst, inputs, timeline: new TimelineRecorder(plan).timeline() });
  reporter.end?.();
  return xml;
}
