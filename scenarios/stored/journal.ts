/** The lines of a journal. */
import { z } from 'zod';
import { jsonIn } from '../../sim/kernel/errors.ts';
import type { Profile } from '../fuzz/generator/profiles.ts';
import { CAMPAIGN, length, migrateCampaign, SUBJECT } from './campaign.ts';
import { attribution, type FuzzOutcome, isOutcome, regression, savedFailure } from './failures.ts';
import { count, fits, listOf, objectOf, optionalText, text, type TypeOf } from './fields.ts';
import { migrateParts } from './tested.ts';

/**
 * The settings decide which runs a campaign makes. A campaign can be resumed only with the same settings, except for a
 * greater length.
 */
const settings = z.object({
  ...CAMPAIGN,
  /** The profile as it was when the campaign started, because its file can change. */
  profileContent: objectOf<Profile>(),
  length,
});
export type CampaignSettings = TypeOf<typeof settings>;

/** `ms` is how long the campaign had been running. */
const entry = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('started'), settings }),
  z.object({ kind: z.literal('resumed'), length, version: optionalText, build: optionalText, ...SUBJECT }),
  z.object({ kind: z.literal('retried'), failures: listOf(regression) }),
  z.object({ kind: z.literal('run'), ms: z.number(), outcome: objectOf<FuzzOutcome>() }),
  savedFailure.extend({
    kind: z.literal('saved'),
    ms: z.number(),
    promise: text,
    shape: text,
    origin: attribution.shape.origin,
    retrial: count.optional(),
  }),
]);
export type JournalEntry = TypeOf<typeof entry>;

const MAY_BE_OLD = /"(settings|promise)":|finds its servers"/;

/**
 * Reads a line that any release of Zabsim has written. Returns undefined if the line is cut off or damaged. `notes`
 * validates the fields that an add-on has added to the outcome of a run.
 */
export function entryIn(line: string, notes: z.ZodType): JournalEntry | undefined {
  // Few lines need a migration, and a reviver makes JSON.parse several times as slow.
  const read = line.includes('}') && jsonIn(line, MAY_BE_OLD.test(line) ? migrate : undefined);
  return fits(entry, read) && (read.kind !== 'run' || isOutcome(read.outcome, notes)) ? read : undefined;
}

/**
 * Zabsim 0.1.0 stored no shape for a broken promise of a run, and shapes of another kind for saved failures. Both get
 * their promise as their shape, because a resumed campaign would drop a saved failure that fits no run.
 */
function migrate(key: string, value: unknown): unknown {
  if (key === 'settings') return migrateCampaign(value);
  if (key === 'parts') return migrateParts(key, value);
  const { kind, promise, evidence, shape } = Object(value) as Readonly<Record<string, unknown>>;
  if (typeof promise !== 'string') return value;
  const isOld =
    kind === 'saved' ? String(shape).startsWith(`${promise} | `) : evidence && shape === undefined;
  return isOld ? { ...(value as object), shape: promise } : value;
}
