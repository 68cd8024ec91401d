import { isDeepStrictEqual } from 'node:util';
import { serversIn, JUDGE } from '../../../scenarios/fuzz/kinds/judge.ts';
import { findFailureFile, mergeShards } from '../../../scenarios/fuzz/campaign/merge.ts';
import { profileHashOf, readProfile } from '../../../scenarios/fuzz/campaign/settings.ts';
import { PROFILE, type Profile } from '../../../scenarios/fuzz/generator/profiles.ts';
import { BUILD_ID } from '../../../scenarios/io/build-id.ts';
import type { CampaignReport } from '../../../scenarios/stored/report.ts';
import { flagOf } from '../option-values.ts';
import { printable } from '../../text/layout/display-width.ts';
import { buildsText } from '../../text/campaign/input-findings.ts';
import type { CommandLineDeps } from '../deps.ts';
import type { ExitStatus } from '../exit-status.ts';
import { openReports, publish, type PublishOptions } from './publish.ts';
import { UsageError } from '../../../scenarios/io/errors.ts';
import { codeOf, repeatCommand } from '../../text/run/reproduce.ts';

/** `zabsim merge`: combines the reports of all shards into the report that the whole campaign would have given. */
export async function mergeReports(
  deps: CommandLineDeps,
  paths: readonly string[],
  options: PublishOptions,
): Promise<ExitStatus> {
  checkMergeFlags(options);
  const report = mergeShards(paths, options.addon?.judge ?? JUDGE);
  const classes = report.around?.draws.java?.classes;
  if (options.report !== undefined && classes !== undefined && classes !== options.java?.recorded.classes)
    throw new UsageError(
      '--report runs the Java clients again, so it needs the classes of the shards: --class-path or --maven',
    );
  if (options.java !== undefined && classes === undefined)
    throw new UsageError('the shards have no Java clients; leave --class-path and --maven out');
  if (
    options.report !== undefined &&
    !isDeepStrictEqual(serversIn(report.real), serversIn(options.builds?.campaign.real))
  ) {
    if (report.real === undefined) throw new UsageError('the shards are simulated; leave --real out');
    const command = repeatCommand('merge', codeOf(report), [...paths, '--report', `html=${options.report}`]);
    const remedy = `the real runs need the jars, JDK and properties of the shards: ${command}`;
    if (options.builds !== undefined) throw new UsageError(`--report: ${remedy}`);
    deps.stderr.write(`warning: the page shows simulated runs, because ${printable(remedy)}\n`);
  }
  const builds = buildsText(report);
  // Warn of shards from different builds only with --json, because the text report contains that warning.
  if (builds !== undefined && options.json === true) deps.stderr.write(`warning: ${printable(builds)}\n`);
  const profile = options.report === undefined ? PROFILE.default : await profileOf(report);
  return publish(deps, report, options, openReports(options), async (judged) => {
    const { campaignPage } = await import('./campaign-page.ts');
    const pathOf = (file: string): string => findFailureFile(paths, file);
    return campaignPage(deps, judged, { ...options, command: 'zabsim merge', profile, pathOf });
  });
}

/** These flags say how to make runs, and `merge` makes runs only for its page. */
const ONLY_WITH_REPORT = ['real', 'classPath', 'maven'];

export function checkMergeFlags(options: PublishOptions): void {
  const stray = ONLY_WITH_REPORT.find((name) => name in options);
  if (stray !== undefined && options.report === undefined)
    throw new UsageError(
      `${flagOf(stray)} can only be used with --report, because otherwise \`merge\` makes no runs`,
    );
}

/** The page generates runs again from their numbers, so it needs the profile exactly as the shards had it. */
async function profileOf({ profile: name, profileHash, build }: CampaignReport): Promise<Profile> {
  const profile = await readProfile(name);
  if (build === BUILD_ID && profileHash !== profileHashOf(name, profile))
    throw new UsageError(
      `--report: ${name} has changed since the shards ran; restore it, or leave --report out`,
    );
  return profile;
}
