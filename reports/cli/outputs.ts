import { PLAIN, type TextStyle } from '../text/layout/colours.ts';
import { textReporter, type Reporter, type Write } from '../text/run/reporter.ts';
import { githubReporter } from '../formats/github-reporter.ts';
import { runJson, seriesJson, type SeriesJson } from '../formats/json.ts';
import { junitReporter } from '../formats/junit.ts';
import { overviewReporter } from '../formats/overview/seeds-overview.ts';
import { overviewPage, pageReporter } from '../formats/page-file.ts';
import { VERSION } from '../../sim/run/version.ts';
import type { OutputFile } from '../../scenarios/io/whole-file.ts';
import { despiteErrors } from './created-files.ts';
import { earlyVerdict } from './early-verdict.ts';
import type { CommandLineDeps } from './deps.ts';
import type { ReportFile } from './option-values.ts';
import { stderrStyle, textStyle, writeForGithub } from './terminal-output.ts';
import { repeatOfRun } from '../text/run/run-token.ts';
import { findingsOfRecord, type RunRecord } from '../text/run/run-record.ts';
import { type RunsResult, RunsTally } from '../text/run/runs-result.ts';

/** The width of text in a file. */
const FILE_COLUMNS = 120;

export interface OutputOptions {
  readonly json?: boolean;
  /** The text report lists everything that was checked. */
  readonly verbose?: boolean;
  readonly timeline?: boolean;
  readonly strict?: boolean;
  /** The command makes several simulated runs, so its page is an overview. */
  readonly isOverview?: boolean | undefined;
  /** How many scenarios the command will run. */
  readonly scenarios?: number | undefined;
}

export interface OpenReport {
  readonly format: ReportFile['format'];
  readonly file: OutputFile;
}

export type TextReporter = (write: Write, style: TextStyle) => Reporter;

/** Takes the runs of a command. `end` completes the reports, and returns the result that they show. */
export type Outputs = Omit<RunsTally, 'end'> & {
  /** Announces the verdict of a run before the reruns that explain it, which may take long. */
  onVerdict(record: RunRecord): void;
  end(): RunsResult;
};

/** Passes each run to standard output, as text or JSON, and to every file of `--report`. */
export function openOutputs(
  deps: CommandLineDeps,
  { json = false, verbose = false, timeline = false, strict = false, isOverview, scenarios }: OutputOptions,
  reports: readonly OpenReport[],
  write: Write,
  forPeople: TextReporter = textReporter,
): Outputs {
  const inFile = ({ format, file }: OpenReport): readonly Reporter[] => {
    // The logs for ShiViz are written by traces.ts, and CSV by compare.ts.
    if (format === 'shiviz' || format === 'csv') return [];
    const writeFile: Write = (text) => file.write(text);
    const details = { verbose, timeline, isOverview };
    return [closing(file, reporterFor(deps, format, writeFile, details, forPeople))];
  };
  const style = { ...textStyle(deps), verbose, timeline };
  const hasUnshownDetails = json && (verbose || timeline) && !reports.some(({ format }) => format === 'text');
  const early = earlyVerdict(deps, write, json || isOverview === true || strict ? undefined : style);
  const reporters = [
    json ? jsonReporter(write) : forPeople(early.write, style),
    ...(hasUnshownDetails
      ? [forPeople((text) => deps.stderr.write(text), { ...style, ...stderrStyle(deps) })]
      : []),
    ...reports.flatMap(inFile),
    githubReporter((job) => writeForGithub(deps, job)),
  ];
  const tally = new RunsTally((how) => despiteErrors(reporters.map((reporter) => () => how(reporter))));
  return {
    beginScenario: (...scenario) => tally.beginScenario(...scenario),
    onVerdict: early.announce,
    onRun: (record) => tally.onRun(record),
    onExplained: (record) => tally.onExplained(record),
    onInterrupted: (run) => tally.onInterrupted(run),
    endScenario: (verdict) => tally.endScenario(verdict),
    end: () => tally.end(deps.interruptSignal().aborted, scenarios),
  };
}

const closing = (file: OutputFile, reporter: Reporter): Reporter => ({
  ...reporter,
  end(result) {
    reporter.end?.(result);
    file.close();
  },
});

/** Writes one object per run, each on one line. The last of many seeds waits for the verdict on all of them. */
function jsonReporter(write: Write): Reporter {
  let last: RunRecord | undefined;
  const writeRun = (record: RunRecord, series?: SeriesJson): void => {
    const { result, drawn, znode, real } = record;
    const repeat = result.verdict === 'kept' ? undefined : repeatOfRun(record, findingsOfRecord(record)[0]);
    write(runJson(result, drawn, znode, real, { replay: repeat?.command, series }));
  };
  return {
    onRun(record, { planned, isComplete }) {
      if (planned > 1 && isComplete) last = record;
      else writeRun(record);
    },
    endScenario(_verdict, summary) {
      if (last !== undefined) writeRun(last, seriesJson(summary));
      last = undefined;
    },
  };
}

function reporterFor(
  { pages }: CommandLineDeps,
  format: Exclude<ReportFile['format'], 'shiviz' | 'csv'>,
  write: Write,
  { isOverview, ...details }: Omit<OutputOptions, 'json'>,
  forPeople: TextReporter,
): Reporter {
  switch (format) {
    case 'html':
      return htmlReporter(write, pages.built(), isOverview);
    case 'text':
      write(`Report of Zabsim ${VERSION}\n\n`);
      return forPeople(write, { columns: FILE_COLUMNS, palette: PLAIN, ...details });
    case 'json':
      return jsonReporter(write);
    case 'junit':
      return junitReporter(write);
  }
}

const htmlReporter = (write: Write, page: string, isOverview = false): Reporter =>
  isOverview
    ? overviewReporter((overview) => write(overviewPage(page, overview)))
    : pageReporter(write, page);
