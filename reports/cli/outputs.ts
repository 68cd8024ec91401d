import { PLAIN } from '../text/colours.ts';
import { textReporter, type Reporter, type Write } from '../reporter.ts';
import { githubReporter } from '../formats/github-reporter.ts';
import { runJson } from '../formats/json.ts';
import { junitXml, type Suite, runSuite } from '../formats/junit.ts';
import { pageReporter } from '../formats/page-file.ts';
import { VERSION } from '../../sim/run/version.ts';
import { createFile } from './created-files.ts';
import type { CommandLineDeps, OutputFile } from './deps.ts';
import type { ReportFile } from './option-values.ts';
import { textStyle, writeForGithub } from './terminal-output.ts';

/** The width of text in a file. */
const FILE_COLUMNS = 120;

export interface OutputOptions {
  readonly json?: boolean;
  /** The text report lists everything that was checked. */
  readonly verbose?: boolean;
  readonly report?: readonly ReportFile[];
}

/**
 * Passes each run to standard output, as text or JSON, and to every file of `--report`. Opens the files at once, so
 * that a path that can't be written is reported before the runs and not after them.
 */
export function openOutputs(deps: CommandLineDeps, options: OutputOptions, write: Write): Required<Reporter> {
  const { json = false, verbose = false, report = [] } = options;
  const files: OutputFile[] = [];
  const reporters = [
    json ? jsonReporter(write) : textReporter(write, { ...textStyle(deps), verbose }),
    ...report.flatMap(({ format, file: path }) => {
      // Traces writes the logs for ShiViz.
      if (format === 'shiviz') return [];
      const file = createFile(deps.files, { kind: format, path });
      files.push(file);
      return [reporterFor(deps, format, (text) => file.write(text), verbose)];
    }),
    githubReporter((job) => writeForGithub(deps, job)),
  ];
  const tell = (how: (reporter: Reporter) => void): void => reporters.forEach(how);
  return {
    beginScenario: (...scenario) => tell((reporter) => reporter.beginScenario?.(...scenario)),
    onRun: (record) => tell((reporter) => reporter.onRun(record)),
    onInterrupted: (run) => tell((reporter) => reporter.onInterrupted?.(run)),
    endScenario: () => tell((reporter) => reporter.endScenario?.()),
    end() {
      tell((reporter) => reporter.end?.());
      for (const file of files) file.close();
    },
  };
}

/** Writes one object per run, each on one line. */
const jsonReporter = (write: Write): Reporter => ({
  onRun: ({ result, drawn, znode }) => write(runJson(result, drawn, znode)),
});

function reporterFor(
  { pages }: CommandLineDeps,
  format: Exclude<ReportFile['format'], 'shiviz'>,
  write: Write,
  verbose: boolean,
): Reporter {
  const suites: Suite[] = [];
  switch (format) {
    case 'html':
      return pageReporter(write, pages.built());
    case 'text':
      write(`Report of Zabsim ${VERSION}\n\n`);
      return textReporter(write, { columns: FILE_COLUMNS, palette: PLAIN, verbose });
    case 'json':
      return jsonReporter(write);
    case 'junit':
      return {
        onRun: ({ result }) => void suites.push(runSuite(result)),
        end: () => write(junitXml(suites)),
      };
  }
}
