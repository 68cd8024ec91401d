/** What a campaign has found, as `zabsim fuzz --json` prints it. */
import { z } from 'zod';
import { jsonIn } from '../../sim/kernel/errors.ts';
import type { ReportedError, ReportedFailure } from '../fuzz/campaign/report.ts';
import { UsageError } from '../io/errors.ts';
import { FILES, refuseInvalidByte } from '../io/node-files.ts';
import { CAMPAIGN, length, migrateCampaign } from './campaign.ts';
import { brokenPromise, regression } from './failures.ts';
import { migrateParts, tested } from './tested.ts';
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
  /** In a merged report whose shards had several builds: these builds. A report without one counts as `older`. */
  builds: texts.optional(),
  /** For a profile file: a hash of its content. */
  profileHash: optionalText,
  /** Loading your scenario gave a warning, which fails `--strict`. */
  hasWarnings: mark,
  /** The profile has `actions: 0`, and no run kind with faults of its own. */
  asksForNoFaults: mark,
  /** The rules that the profile has switched off. */
  ignoredRules: texts.optional(),
  /** For a campaign around your own scenario: what the runs have tested. */
  tested: tested.optional(),
  /** What this folder's campaigns have tested together. Missing without a journal, and in a merged report. */
  totals: totals.optional(),
  /** In a merged report of runs on real servers: the number of shards. */
  shards: count.optional(),
  /** The requested length of the campaign, for all shards together. */
  asked: length,
  /** The number that was given to `--only`. */
  only: count.optional(),
  /** No run has failed, but the campaign is red because something was not tested. */
  notShown: mark,
  /** The campaign is red only for a doubt or an advice, under `--strict`. */
  failsStrict: mark,
  /** Whether a signal has stopped the campaign. */
  interrupted: z.boolean(),
  /** Present if `--bail` has ended the campaign at a failure. */
  bailed: mark,
  /** The number of finished runs. */
  runs: count,
  /** The real time, including shrinking. A merged report has the time of the slowest shard. */
  seconds: z.number(),
  /** The rate of finished runs. */
  runsPerSecond: z.number(),
  /** The events of all runs. */
  events: z.number(),
  /** The virtual time of all runs. */
  virtualMs: z.number(),
  /** Counts, with zeros, of the runs with each pair or changed line, and of the faults of each kind. */
  coverage: counts,
  failures: listOf(objectOf<ReportedFailure>({ ...brokenPromise.shape, ...RUN, runs: count })),
  /** How many `runs` have left a promise not judged. The other fields describe the first of them. */
  notJudged: z.object({ runs: count, index: count, seed: text, why: text }).exactOptional(),
  /** The runs that ended with an error. */
  troubles: listOf(objectOf<ReportedError>(RUN)),
  /** One entry for each failure file of an earlier campaign, which was run again first. */
  remembered: listOf(regression),
});
export type CampaignReport = TypeOf<typeof report>;

/** Throws UsageError unless the file has a report. `summary` is the schema of its sum of the workers' notes. */
export function readReport(path: string, summary: z.ZodType): CampaignReport {
  const json = readText(path).trim();
  const read = migrateCampaign(jsonIn(json, migrateParts));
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
