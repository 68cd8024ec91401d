import type { CampaignReport } from '../../../scenarios/stored/report.ts';
import { fuzzJob, fuzzJson, fuzzSuite } from '../../formats/fuzz-formats.ts';
import { fuzzText, hasDoubts } from '../../text/campaign/fuzz-text.ts';
import type { OutputFile } from '../../../scenarios/io/whole-file.ts';
import {
  checkDistinct,
  checkReplaceable,
  createFile,
  type CreatedFile,
  despiteErrors,
} from '../created-files.ts';
import type { CommandLineDeps } from '../deps.ts';
import { ExitStatus } from '../exit-status.ts';
import { stderrStyle, writeForGithub, textStyle } from '../terminal-output.ts';
import {
  campaignStatus,
  type CampaignStatus,
  countedOf,
  failedPartsIn,
  judgedCampaign,
} from '../../../scenarios/fuzz/kinds/verdict.ts';
import type { ShownCampaign } from '../../text/campaign/shown-campaign.ts';
import type { AddonOptions } from './campaign-addon.ts';

export interface PublishOptions extends AddonOptions {
  readonly json?: boolean;
  readonly strict?: boolean;
  readonly junit?: string;
  /** The file for the page with the overview. */
  readonly report?: string;
  /** Also lists the coverage: how often the runs reached each situation that Zabsim counts. */
  readonly verbose?: boolean;
}

/** The files that get a report besides standard output. */
export interface ReportFiles {
  readonly junit?: OutputFile;
  readonly page?: OutputFile;
}

/** Throws UsageError if a report would replace a file of the user, another report or the journal. */
export function checkPaths({ junit, report }: PublishOptions, journal?: string): void {
  const reports: readonly CreatedFile[] = [
    ...(junit === undefined ? [] : [{ kind: 'junit' as const, path: junit }]),
    ...(report === undefined ? [] : [{ kind: 'html' as const, path: report }]),
  ];
  checkDistinct(journal === undefined ? reports : [...reports, { kind: 'journal', path: journal }]);
  for (const one of reports) checkReplaceable(one);
}

/** Call this before the campaign, so that a path that cannot be written is reported before the runs. */
export function openReports(options: PublishOptions): ReportFiles {
  const { junit, report } = options;
  checkPaths(options);
  return {
    ...(junit !== undefined && { junit: createFile({ path: junit, kind: 'junit' }) }),
    ...(report !== undefined && { page: createFile({ path: report, kind: 'html' }) }),
  };
}

/**
 * Writes the report to standard output, to the files, and for GitHub if the command runs there. Returns the
 * exit status.
 */
export async function publish(
  deps: CommandLineDeps,
  found: CampaignReport,
  { json = false, verbose = false, strict = false, addon }: PublishOptions,
  { junit, page }: ReportFiles,
  pageText: (judged: ShownCampaign) => Promise<string>,
): Promise<ExitStatus> {
  const shown = addon?.withParts(found) ?? found;
  // From here on nothing is decided: each output and the exit status are functions of this one report.
  const report = judgedCampaign(shown, { isStrict: strict, hasDoubts: hasDoubts(shown) });
  const html = page && (await pageText(report));
  const xml = junit && (await import('../../formats/junit.ts')).junitXml([fuzzSuite(report)]);
  const text = json
    ? `${JSON.stringify(fuzzJson(report))}\n`
    : fuzzText(report, { ...textStyle(deps), verbose });
  const complete = (file: OutputFile | undefined, content = ''): void => {
    file?.write(content);
    file?.close();
  };
  despiteErrors([
    () => deps.stdout.write(text),
    () => deps.stderr.write(json && verbose ? fuzzText(report, { ...stderrStyle(deps), verbose }) : ''),
    () => complete(junit, xml),
    () => complete(page, html),
    () => writeForGithub(deps, fuzzJob(report)),
  ]);
  return exitStatusOf(report);
}

const EXIT_STATUS: Readonly<Record<CampaignStatus, ExitStatus>> = {
  passed: ExitStatus.PASSED,
  failed: ExitStatus.FAILED,
  notTested: ExitStatus.FAILED,
  error: ExitStatus.INTERNAL_ERROR,
  interrupted: ExitStatus.INTERRUPTED,
};

function exitStatusOf(report: ShownCampaign): ExitStatus {
  const status = campaignStatus(report);
  if (status !== 'error' || report.real === undefined) return EXIT_STATUS[status];
  // On real servers an error may come from the user's jars, so it isn't reported as a bug in Zabsim.
  const hasFailed = countedOf(report).failures.length + failedPartsIn(report).length > 0;
  return hasFailed ? ExitStatus.FAILED : ExitStatus.USAGE;
}
