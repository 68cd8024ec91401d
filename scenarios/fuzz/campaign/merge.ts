import { dirname, join } from 'node:path';
import { FILES } from '../../io/node-files.ts';
import { cycleOf } from '../../stored/campaign.ts';
import { type CampaignReport, readReport } from '../../stored/report.ts';
import { defined } from '../../../protocol/assert.ts';
import { listed, sum } from '../../../sim/kernel/numbers.ts';
import { UsageError } from '../../io/errors.ts';
import { FailureGroups, joinNotJudged, type NotJudgedRuns } from './campaign-totals.ts';
import { isEarlier, runsPerSecond, type ReportedFailure } from './report.ts';
import { WHOLE } from './shard.ts';
import type { CampaignJudge } from './judge.ts';
import { notesOf } from './stored-fields.ts';
import { joinTested, addCounts } from './tested.ts';
import { localPath } from '../../io/files.ts';

interface ShardFile {
  readonly path: string;
  readonly report: CampaignReport;
}

/**
 * Combines the JSON reports of all shards into the report that the whole campaign would have given. Throws UsageError
 * if a file is not a report, or if the files are not exactly the shards of one campaign.
 */
export function mergeShards(paths: readonly string[], judge: CampaignJudge): CampaignReport {
  const shards = paths.map((path) => ({ path, report: readReport(path, judge.summary) }));
  for (const shard of shards) checkSameCampaign(shards, shard, judge);
  checkComplete(shards);
  checkSameTurns(shards);
  return mergedReport(
    shards.map(({ report }) => report),
    judge,
  );
}

/**
 * Finds a failure file of a merged report beside one of the shards' reports. A shard names its files relative to the
 * folder in which it ran, and its report was written there too.
 */
export function findFailureFile(reportPaths: readonly string[], file: string): string {
  const candidates = reportPaths.map((path) => localPath(join(dirname(path), file)));
  return candidates.find((path) => FILES.read(path) !== undefined) ?? file;
}

/** These fields must be the same in all shards. Version and build may differ, and `builds` then says so. */
const SAME_IN_ALL_SHARDS = [
  'seed',
  'asked',
  'profile',
  'strategy',
  'release',
  'only',
  'allowsKnown',
] as const;

function checkSameCampaign(
  [first]: readonly ShardFile[],
  { path, report }: ShardFile,
  judge: CampaignJudge,
): void {
  const different = (why: string) =>
    new UsageError(`${first?.path} and ${path} are of different campaigns: ${why}`);
  const difference = judge.differenceOf(first?.report ?? report, report);
  if (difference !== undefined) throw different(difference);
  for (const key of SAME_IN_ALL_SHARDS) {
    const one = valueText(first?.report[key]);
    const other = valueText(report[key]);
    if (one !== other) throw different(`${key} ${one} and ${other}`);
  }
  // Another build may fill the same file with other defaults.
  if (first?.report.build === report.build && first?.report.profileHash !== report.profileHash)
    throw different(`their profile files ${report.profile} differ`);
}

const valueText = (value: unknown): string => (value === undefined ? 'none' : JSON.stringify(value));

function checkComplete(shards: readonly ShardFile[]): void {
  const { of } = shards[0]?.report.shard ?? WHOLE;
  const seen = new Map<number, string>();
  for (const { path, report } of shards) {
    const shard = report.shard ?? WHOLE;
    if (shard.of !== of) throw new UsageError(`${path} is one of ${shard.of} shards, not of ${of}`);
    const before = seen.get(shard.part);
    if (before !== undefined)
      throw new UsageError(`${before} and ${path} are both shard ${shard.part}/${of}`);
    seen.set(shard.part, path);
  }
  const missing = Array.from({ length: of }, (_, index) => index + 1).filter((part) => !seen.has(part));
  const named = missing.slice(0, MAX_NAMED_SHARDS).map((part) => `${part}/${of}`);
  const more = missing.length > MAX_NAMED_SHARDS ? [`${missing.length - MAX_NAMED_SHARDS} more`] : [];
  if (missing.length > 0) throw new UsageError(`missing: shard ${listed([...named, ...more])}`);
}

/** A message names this many missing shards, which take about two lines. */
const MAX_NAMED_SHARDS = 20;

function checkSameTurns([first, ...others]: readonly ShardFile[]): void {
  const other = others.find(({ report }) => cycleOf(report) !== cycleOf(first?.report ?? report));
  if (other !== undefined)
    throw new UsageError(
      `${first?.path} and ${other.path} were started by builds that divide a campaign into three shards differently; run all three with the same build`,
    );
}

function mergedReport(reports: readonly CampaignReport[], judge: CampaignJudge): CampaignReport {
  const first = defined(reports[0], 'a report');
  const { version, build, seed, profile, profileHash, strategy, release, asked, only } = first;
  const notes = reports.flatMap((report) => notesOf(report) ?? []);
  const tested = reports.map((report) => report.tested).reduce(joinTested);
  const builds = [...new Set(reports.flatMap((report) => report.builds ?? report.build ?? 'older'))];
  const total = (field: 'runs' | 'events' | 'virtualMs'): number => sum(reports, (report) => report[field]);
  const runs = total('runs');
  const coverage = reports.map((report) => report.coverage).reduce(addCounts, new Map<string, number>());
  // The shards run at the same time, so the slowest decides how long it took.
  const seconds = Math.max(...reports.map((report) => report.seconds));
  const notJudged = reports
    .flatMap((report) => report.notJudged ?? [])
    .reduce<NotJudgedRuns | undefined>(joinNotJudged, undefined);
  return {
    version,
    ...(builds.length > 1 ? { builds } : build !== undefined && { build }),
    seed,
    profile,
    ...(profileHash !== undefined && builds.length === 1 && { profileHash }),
    ...(reports.some(({ asksForNoFaults }) => asksForNoFaults) && { asksForNoFaults: true }),
    ...(first.allowsKnown && { allowsKnown: first.allowsKnown }),
    ...(first.ignoredRules && { ignoredRules: first.ignoredRules }),
    strategy,
    ...(release !== undefined && { release }),
    ...(notes.length > 0 && { shards: first.shard?.of ?? first.shards }),
    ...judge.summarize(first, notes),
    ...(tested && { tested }),
    asked,
    ...(only !== undefined && { only }),
    interrupted: reports.some(({ interrupted }) => interrupted),
    ...(reports.some(({ bailed }) => bailed) && { bailed: true }),
    runs,
    seconds,
    runsPerSecond: runsPerSecond(runs, seconds),
    events: total('events'),
    virtualMs: total('virtualMs'),
    coverage: Object.fromEntries(coverage),
    ...(notJudged && { notJudged }),
    failures: mergedFailures(reports, judge),
    troubles: reports.flatMap(({ troubles }) => troubles).sort((a, b) => a.index - b.index),
    remembered: mergedRegressions(reports),
    ...(reports.some(({ hasWarnings }) => hasWarnings) && { hasWarnings: true }),
  };
}

/**
 * Every shard has run the same regressions. But if shards run in one folder, a later one also runs the files that an
 * earlier one has saved, and those failures are new for the campaign.
 */
function mergedRegressions(reports: readonly CampaignReport[]): CampaignReport['remembered'] {
  const newFiles = reports.flatMap((report) =>
    report.failures.flatMap((failure) => (isEarlier(failure, report) ? [] : [failure.file])),
  );
  const earlier = reports
    .flatMap(({ remembered }) => remembered)
    .filter(({ file }) => !newFiles.includes(file));
  return [...new Map(earlier.map((one) => [one.file, one])).values()];
}

function mergedFailures(
  reports: readonly CampaignReport[],
  judge: CampaignJudge,
): CampaignReport['failures'] {
  // With the judge, failures that have their own reruns stay apart, so that no shard's reruns replace another's.
  const groups = new FailureGroups<ReportedFailure>(judge);
  for (const failure of reports.flatMap(({ failures }) => failures)) groups.add(failure);
  return groups.sorted();
}
