/** Compares variants, for `zabsim run` and `zabsim downtime`, and writes the reports. */
import { uniqBy } from 'es-toolkit/array';
import type { PlanSource } from '../../scenarios/load/sources.ts';
import { availableParallelism } from 'node:os';
import type { Cell, Subject } from '../../scenarios/compare/cell.ts';
import { compare, type Comparison } from '../../scenarios/compare/compare.ts';
import { RunsAhead } from '../../scenarios/fuzz/kinds/runs-ahead.ts';
import { DefectFinder } from '../../scenarios/history/runs/defect-finder.ts';
import { budgetFor } from '../../scenarios/series/experiment.ts';
import { counted, grouped } from '../../sim/kernel/numbers.ts';
import { VERSION } from '../../sim/run/version.ts';
import { comparisonCsv, comparisonJson } from '../formats/comparison-rows.ts';
import type { JobReport } from '../formats/github.ts';
import { interruptedSuite, junitXml, runSuite } from '../formats/junit.ts';
import { comparisonOverview } from '../formats/overview/comparison-overview.ts';
import { overviewPage } from '../formats/page-file.ts';
import {
  answerOf,
  headlineOf,
  interruptionOf,
  objectionFindings,
} from '../text/commands/comparison-answer.ts';
import {
  type ComparisonReport,
  comparisonText,
  repeatOfWorst,
  worstFinding,
  worstOf,
} from '../text/commands/comparison-text.ts';
import { PLAIN } from '../text/layout/colours.ts';
import { printable } from '../text/layout/display-width.ts';
import { MAX_REPORTS } from '../text/run/reporter.ts';
import { despiteErrors } from './created-files.ts';
import type { CommandLineDeps } from './deps.ts';
import { type ExitStatus, STATUS_AFTER } from './exit-status.ts';
import { DEFAULT_LIMITS, type ReportFile } from './option-values.ts';
import type { OpenReport } from './outputs.ts';
import { withProgress } from './progress.ts';
import type { RunOptions } from './run-options.ts';
import { stderrStyle, tableStyle, writeForGithub } from './terminal-output.ts';

type Flags = Pick<RunOptions, 'seeds' | 'strict' | 'jobs' | 'java' | 'json' | 'verbose' | 'causes'> &
  Pick<ComparisonReport, 'command' | 'notes' | 'warnings'>;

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

/** Runs the comparison. Every output, including the exit status, is a view of its one result. */
export async function compareVariants(
  deps: CommandLineDeps,
  subjects: readonly Subject[],
  reports: readonly OpenReport[],
  flags: Flags,
): Promise<ExitStatus> {
  const { command, notes, warnings, json, verbose = false } = flags;
  try {
    const report = { ...(await compared(deps, subjects, flags)), command, notes, warnings };
    const writeFile =
      ({ format, file }: OpenReport) =>
      (): void => {
        file.write(reportOf(deps, format, report, verbose));
        file.close();
      };
    despiteErrors([
      () =>
        deps.stdout.write(json ? comparisonJson(report) : comparisonText(report, tableStyle(deps), verbose)),
      ...reports.map(writeFile),
      () => writeForGithub(deps, jobOf(report)),
    ]);
    if (json && verbose) deps.stderr.write(comparisonText(report, stderrStyle(deps), verbose));
    else if (json && report.end !== 'passed') deps.stderr.write(`${printable(headlineOf(report))}\n`);
    return STATUS_AFTER[report.end];
  } catch (error) {
    for (const { file } of reports) file.discard();
    throw error;
  }
}

async function compared(
  deps: CommandLineDeps,
  subjects: readonly Subject[],
  { seeds, strict = false, jobs = availableParallelism(), java, causes }: Flags,
): Promise<Comparison> {
  const limits = { timeoutMs: Infinity, heapMb: DEFAULT_LIMITS.runMemory };
  const workers = jobs === 1 ? undefined : new RunsAhead(jobs, limits, java?.forWorkers);
  const signal = deps.interruptSignal();
  try {
    return await withProgress(deps, 'comparing: the first runs', async ({ update }) => {
      const onRun = (done: number, planned: number): void =>
        update(() => `comparing: ${grouped(done)} of ${counted(planned, 'run')}`);
      const afterRuns = async (cells: readonly Cell[]): Promise<void> => {
        update(() => 'comparing: looking for the known defects behind broken promises');
        await blameDefects(cells, signal);
      };
      return compare(subjects, {
        seeds,
        isStrict: strict,
        workers,
        signal,
        onRun,
        ...(causes !== false && { afterRuns }),
      });
    });
  } finally {
    await workers?.close();
  }
}

/** Finds the known defects that have broken a promise in the worst runs, as `run` does for a single scenario. */
async function blameDefects(cells: readonly Cell[], signal: AbortSignal): Promise<void> {
  const defects = new DefectFinder(MAX_REPORTS, signal);
  for (const cell of cells.filter(({ haveRunsFailed }) => haveRunsFailed)) {
    const { scenario, seed, promises, events } = worstOf(cell);
    const run = { scenario, seed, promises, plan: cell.subject.plan, budget: budgetFor(events, true) };
    cell.explainWorst((await defects.explain(run)) ?? promises);
  }
}

const jobOf = (report: ComparisonReport): JobReport => ({
  title: `${report.command}: ${headlineOf(report)}`,
  text: [...answerOf(report), ...(report.warnings ?? [])],
  findings: [
    ...report.cells
      .filter(({ haveRunsFailed }) => haveRunsFailed)
      .map((cell) => ({
        ...worstFinding(cell),
        runs: `${cell.scenario}, ${cell.variant}`,
        repeat: repeatOfWorst(cell),
      })),
    ...objectionFindings(report),
  ],
});

function reportOf(
  { pages }: CommandLineDeps,
  format: ReportFile['format'],
  report: ComparisonReport,
  isVerbose: boolean,
): string {
  if (format === 'html') return overviewPage(pages.built(), comparisonOverview(report));
  if (format === 'json') return comparisonJson(report);
  if (format === 'csv') return comparisonCsv(report);
  if (format === 'junit') return junitOf(report);
  return `Report of Zabsim ${VERSION}\n\n${comparisonText(report, { columns: undefined, palette: PLAIN }, isVerbose)}`;
}

/** A suite for the worst run of each variant. */
const junitOf = (comparison: Comparison): string =>
  junitXml([
    ...comparison.cells.flatMap(({ subject: { plan, inputs }, worst }) =>
      worst === undefined ? [] : runSuite({ plan, result: worst, inputs }),
    ),
    ...(comparison.end === 'interrupted' ? [interruptedSuite(interruptionOf(comparison))] : []),
  ]);
