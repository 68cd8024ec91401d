import { PLAIN, type TextStyle } from '../text/layout/colours.ts';
import { textReporter, type Reporter, type Write } from '../text/run/reporter.ts';
import { githubReporter } from '../formats/github-reporter.ts';
import { runJson } from '../formats/json.ts';
import { junitReporter } from '../formats/junit.ts';
import { overviewReporter, pageReporter } from '../formats/page-file.ts';
import { VERSION } from '../../sim/run/version.ts';
import type { OutputFile } from '../../scenarios/io/whole-file.ts';
import { despiteErrors } from './created-files.ts';
import type { CommandLineDeps } from './deps.ts';
import type { ReportFile } from './option-values.ts';
import { textStyle, writeForGithub } from './terminal-output.ts';
import { repeatOfRun } from '../text/run/run-token.ts';
import { findingsOfRecord } from '../text/run/run-record.ts';

/** The width of text in a file. */
const FILE_COLUMNS = 120;

export interface OutputOptions {
  readonly json?: boolean;
  /** The text report lists everything that was checked. */
  readonly verbose?: boolean;
  readonly timeline?: boolean;
  /** The number of scenarios, set only if the command makes several simulated runs. The page is then an overview. */
  readonly overviewOf?: number | undefined;
}

export interface OpenReport {
  readonly format: ReportFile['format'];
  readonly file: OutputFile;
}

export type TextReporter = (write: Write, style: TextStyle) => Reporter;

/** Passes each run to standard output, as text or JSON, and to every file of `--report`. */
export function openOutputs(
  deps: CommandLineDeps,
  { json = false, verbose = false, timeline = false, overviewOf }: OutputOptions,
  reports: readonly OpenReport[],
  write: Write,
  forPeople: TextReporter = textReporter,
): Required<Reporter> {
  const inFile = ({ format, file }: OpenReport): readonly Reporter[] => {
    // The logs for ShiViz are written by traces.ts, and CSV by compare.ts.
    if (format === 'shiviz' || format === 'csv') return [];
    const writeFile: Write = (text) => file.write(text);
    const details = { verbose, timeline, overviewOf };
    return [closing(file, reporterFor(deps, format, writeFile, details, forPeople))];
  };
  const reporters = [
    json ? jsonReporter(write) : forPeople(write, { ...textStyle(deps), verbose, timeline }),
    ...reports.flatMap(inFile),
    githubReporter((job) => writeForGithub(deps, job)),
  ];
  const tell = (how: (reporter: Reporter) => void): void =>
    despiteErrors(reporters.map((reporter) => () => how(reporter)));
  return {
    beginScenario: (...scenario) => tell((reporter) => reporter.beginScenario?.(...scenario)),
    onRun: (record) => tell((reporter) => reporter.onRun(record)),
    onExplained: (record) => tell((reporter) => reporter.onExplained?.(record)),
    onInterrupted: (run) => tell((reporter) => reporter.onInterrupted?.(run)),
    endScenario: (verdict) => tell((reporter) => reporter.endScenario?.(verdict)),
    end: () => tell((reporter) => reporter.end?.()),
  };
}

const closing = (file: OutputFile, reporter: Reporter): Reporter => ({
  ...reporter,
  end() {
    reporter.end?.();
    file.close();
  },
});

/** Writes one object per run, each on one line. */
const jsonReporter = (write: Write): Reporter => ({
  onRun(record) {
    const { result, drawn, znode, real } = record;
    const repeat = result.verdict === 'kept' ? undefined : repeatOfRun(record, findingsOfRecord(record)[0]);
    write(runJson(result, drawn, znode, real, repeat?.command));
  },
});

function reporterFor(
  { pages }: CommandLineDeps,
  format: Exclude<ReportFile['format'], 'shiviz' | 'csv'>,
  write: Write,
  { overviewOf, ...details }: Omit<OutputOptions, 'json'>,
  forPeople: TextReporter,
): Reporter {
  switch (format) {
    case 'html':
      return overviewOf === undefined
        ? pageReporter(write, pages.built())
        : overviewReporter(write, pages.built(), overviewOf);
    case 'text':
      write(`Report of Zabsim ${VERSION}\n\n`);
      return forPeople(write, { columns: FILE_COLUMNS, palette: PLAIN, ...details });
    case 'json':
      return jsonReporter(write);
    case 'junit':
      return junitReporter(write);
  }
}
