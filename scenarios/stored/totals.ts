/** The lines of `totals.jsonl`, one for each campaign that has ended in a folder. */
import { z } from 'zod';
import { jsonIn } from '../../sim/kernel/errors.ts';
import { CAMPAIGN } from './campaign.ts';
import { count, text, texts } from './fields.ts';

/** A field that holds JSON in a string. */
const inJson = <Shape extends z.ZodType>(shape: Shape) => text.transform((json) => jsonIn(json)).pipe(shape);

const line = z.object({
  /** What was tested, in any version: `[[scenario or profile, zoo.cfg, real servers], release]`. */
  subject: inJson(z.tuple([z.tuple([text, text.nullable(), texts.nullable()]), text.nullable()])),
  /** The build of Zabsim, and the hashes of the inputs. Runs of another version prove nothing today. */
  version: text,
  /** `[seed, strategy, shard, …options]`. Campaigns that differ only in the shard have the same run for each number. */
  draws: inJson(z.tuple([text, text, CAMPAIGN.shard.unwrap().nullable()], z.unknown())),
  day: text,
  runs: count,
  virtualMs: z.number(),
  missingPairs: texts,
  /** The signatures of the failures that the campaign has seen. */
  failures: texts,
});
export type StoredTotalsLine = z.input<typeof line>;
export type TotalsLine = z.output<typeof line>;

/** Skips lines that are damaged or cut off. */
export const totalsLinesIn = (file: string): readonly TotalsLine[] =>
  file.split('\n').flatMap((one) => line.safeParse(jsonIn(one)).data ?? []);
