import { existingRelease } from '../../scenarios/format/existing-release.ts';
import type { Review } from '../../scenarios/format/zoo-cfg/objections.ts';
import type { Problem } from '../../scenarios/io/problem.ts';
import {
  type CheckedFile,
  checkFile,
  type CheckOptions,
  reviewOfFile,
} from '../../scenarios/load/check-file.ts';
import { isGreen } from '../../scenarios/series/green.ts';
import { checkedFileJson, reviewJson } from '../formats/command-json.ts';
import {
  checkedFilesText,
  checkedFileText,
  errorsText,
  reviewText,
  unknownReleaseText,
} from '../text/commands/check-text.ts';
import { problemsText } from '../text/commands/problem-text.ts';
import type { CommandLineDeps } from './deps.ts';
import { ExitStatus } from './exit-status.ts';
import { scenariosIn } from './load.ts';
import { deploymentsAmong } from '../../scenarios/format/loader.ts';

export interface CheckFlags extends CheckOptions {
  readonly json?: boolean;
  readonly strict?: boolean;
  /** The path of the team's statement. The add-on `deployments` reads it. */
  readonly statement?: string;
}

/** The result of `zabsim check` for one file. */
export interface FileReport {
  readonly name: string;
  /** The text or the JSON for standard output. */
  readonly output: string;
  readonly problems: readonly Problem[];
  readonly warnings: readonly Problem[];
  readonly review: Review;
  readonly isZooCfg?: boolean;
}

export function fileReport(name: string, checked: CheckedFile, flags: CheckFlags): FileReport {
  const review = reviewOfFile(checked, flags.exceptions);
  return {
    name,
    output: flags.json
      ? checkedFileJson(name, checked, reviewJson(review, flags.strict))
      : checkedFileText(name, checked),
    problems: checked.problems,
    warnings: checked.warnings,
    review,
    isZooCfg: checked.kind === 'zooCfg',
  };
}

/**
 * `zabsim check`: reads scenarios and zoo.cfg files and reports their mistakes, but runs nothing. An add-on passes
 * `checkAll` to say more about the deployments among the files.
 */
export async function checkFiles(
  deps: CommandLineDeps,
  given: readonly string[],
  flags: CheckFlags,
  checkAll?: (names: readonly string[]) => readonly FileReport[],
): Promise<ExitStatus> {
  const { stdout, stderr } = deps;
  const { release, json, strict } = flags;
  if (release !== undefined) existingRelease(release);
  const inputFiles = await deps.inputFiles();
  const names = scenariosIn(deps, given, {
    countsToo: (file) => deploymentsAmong([file], inputFiles).length > 0,
  });
  const reports =
    checkAll?.(names) ?? names.map((name) => fileReport(name, checkFile(name, flags, inputFiles), flags));
  for (const { name, output, problems, warnings, review } of reports) {
    const { unknownReleases = [], reasons } = review;
    if (!json) {
      // The output of --print is a file, so it gets no headline.
      ('print' in flags ? stderr : stdout).write(unknownReleaseText(name, unknownReleases));
      stderr.write(errorsText(problems, unknownReleases) + problemsText(warnings, 'warning', reasons));
    }
    stdout.write(output);
    if (!json) stderr.write(reviewText(name, review, flags));
  }
  if (reports.filter(({ isZooCfg }) => isZooCfg).length > 1 && !json)
    stderr.write(
      'note: each file was checked alone. To compare the files of one ensemble, join their names with commas.\n',
    );
  const wrong = reports.filter(
    ({ problems, review }) => problems.length > 0 && !review.unknownReleases,
  ).length;
  const red = reports.filter(({ review }) => !isGreen(review, strict)).length;
  if (reports.length > 1 && !json) stdout.write(checkedFilesText(reports.length, wrong, red));
  if (wrong > 0) return ExitStatus.USAGE;
  return red > 0 ? ExitStatus.FAILED : ExitStatus.PASSED;
}
