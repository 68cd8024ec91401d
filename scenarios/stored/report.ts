/** What a campaign has found, as `zabsim fuzz --json` prints it. */
import { z } from 'zod';
import { jsonIn } from '../../sim/kernel/errors.ts';
import type { ReportedError, ReportedFailure } from '../fuzz/campaign/report.ts';
import { UsageError } from '../io/errors.ts';
import { FILES, refuseInvalidByte } from '../io/node-files.ts';
import { CAMPAIGN, length, migrateCampaign } from './campaign.ts';
import { brokenPromise, regression } from './failures.ts';
import { tested } from './tested.ts';
import {
  count,
  counts,
  fits,
  listOf,
  mark,
  objectOf,
  optionalText,
  text,
  texts,
  type TypeOf,
} from './fields.ts';

const RUN = { index: count, seed: text, reproduce: text, file: optionalText };

/** What the campaigns of a folder have tested together, with this build and this version of their subject. */
const totals = z.object({
  campaigns: count,
  runs: count,
  virtualMs: z.number(),
  /** How many pairs some run has reached. */
  pairs: count,
  /** The days on which campaigns of any build first and last had each failure. */
  seen: listOf(z.object({ shape: text, first: text, last: text })),
});
export type Totals = TypeOf<typeof totals>;

const report = z.object({
  ...CAMPAIGN,
  /** Only if the shards of the campaign had several builds. A report without a build counts as `older`. */
  builds: texts.optional(),
  /** Present if the profile is meant for runs without faults, so that their absence leaves nothing untested. */
  asksForNoFaults: mark,
  /** The rules that the profile has switched off. */
  ignoredRules: texts.optional(),
  /** What the runs have tested. Only for a campaign that adds faults to a user's scenario. */
  tested: tested.optional(),
  /** Missing if the campaign had no journal, and in a merged report. */
  totals: totals.optional(),
  /** The number of merged shards. Only if their reports had notes, as those on real servers do. */
  shards: count.optional(),
  /** The length of the campaign, all shards together. */
  asked: length,
  /** The number of the only run that was made. */
  only: count.optional(),
  /** Nothing has failed, but the campaign is red because no run has tested something that the user asked for. */
  notShown: mark,
  /** The campaign is red only because it was strict, and Zabsim has a doubt or an advice. */
  failsStrict: mark,
  interrupted: z.boolean(),
  /** Present if `--bail` has ended the campaign at a failure. */
  bailed: mark,
  runs: count,
  seconds: z.number(),
  runsPerSecond: z.number(),
  events: z.number(),
  virtualMs: z.number(),
  /** How often runs reached each coverage point, including those that no run reached. */
  coverage: counts,
  failures: listOf(objectOf<ReportedFailure>({ ...brokenPromise.shape, ...RUN, runs: count })),
  /** Missing if every promise was judged in every run. */
  notJudged: z.object({ runs: count, index: count, seed: text, why: text }).exactOptional(),
  /** The errors: runs without a verdict, because of a defect of Zabsim. */
  troubles: listOf(objectOf<ReportedError>(RUN)),
  /** The regressions: failure files of earlier campaigns, which were run again first. */
  remembered: listOf(regression),
});
export type CampaignReport = TypeOf<typeof report>;

/** Throws UsageError unless the file has a report. `summary` is the schema of its sum of the workers' notes. */
export function readReport(path: string, summary: z.ZodType): CampaignReport {
  const json = readText(path).trim();
  const read = migrateCampaign(jsonIn(json));
  if (fits(report, read) && fits(summary.optional(), read.real)) return read;
  const again = 'its shard was killed, or its disk was full; `--resume` continues the shard';
  if (json === '') throw new UsageError(`${path} is empty: ${again}`);
  if (read === undefined && json.startsWith('{"version":') && !json.endsWith(']}'))
    throw new UsageError(`${path} is cut off: ${again}`);
  throw new UsageError(`${path} is not the output of \`zabsim fuzz --json\``);
}

/** A report has a few KiB, and about one more for each failure. A far larger file is something else. */
const MAX_REPORT_MIB = 32;

function readText(path: string): string {
  const pieces = FILES.pieces(path);
  if (pieces === undefined) throw new UsageError(`there is no file ${path}`);
  let text = '';
  for (const piece of pieces) {
    text += piece;
    if (text.length > MAX_REPORT_MIB * 2 ** 20)
      throw new UsageError(
        `${path} has more than ${MAX_REPORT_MIB} MiB, so it is not the output of \`zabsim fuzz --json\``,
      );
  }
  if (text.includes('\ufffd')) refuseInvalidByte(path, () => true);
  return text;
}
