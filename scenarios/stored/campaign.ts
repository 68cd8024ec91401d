/** What journals, reports and the folders of failures have in common. */
import { createHash } from 'node:crypto';
import { z } from 'zod';
import { REPAIRED } from '../../protocol/release/release.ts';
import { DEFAULT_VERSION } from '../../protocol/release/versions.ts';
import type { Sharded } from '../fuzz/campaign/shard.ts';
import type { Target } from '../fuzz/campaign/stored-fields.ts';
import { STRATEGIES } from '../fuzz/strategies.ts';
import { mark, objectOf, optionalText, text, type TypeOf, count, texts } from './fields.ts';
import { withoutUsualCpu } from './hashed-text.ts';
import { currentRelease } from './names.ts';
import { fuzzedScenario, scenarioDraws, type FuzzedScenario } from './tested.ts';

/** `--shard` takes six digits. */
const part = z.int().min(1).max(999_999);

/** The length of a campaign, all shards together. */
export const length = z.union([z.object({ runs: z.number() }), z.object({ timeMs: z.number() })]);
export type CampaignLength = TypeOf<typeof length>;

export const SUBJECT = { real: objectOf<Target>().optional(), around: fuzzedScenario.optional() };

/** The part of these that a worker of a queue gets. */
export const SUBJECT_DRAWS = {
  real: z.object({ paths: texts, releases: texts, rounds: count }).optional(),
  around: scenarioDraws.optional(),
};

export const CAMPAIGN = {
  /** The version of Zabsim. A resumed campaign has the version and the build that resumed it. */
  version: text,
  /** The build of Zabsim. Missing if the shards of the campaign had several builds. */
  build: optionalText,
  /** The seed of the campaign. */
  seed: text,
  /** The name or the path of the profile. */
  profile: text,
  /** The strategy that has ordered the events. */
  strategy: z.enum(STRATEGIES),
  /** The release that servers and clients run. Missing if it is that of your scenario. */
  release: optionalText,
  /** The ids of `--allow-known`, or `true` for all. `coverage` counts the excused runs as `allowed: ID`. */
  allowsKnown: z.literal(true).or(texts).optional(),
  /** Such as `{part: 1, of: 4}` for `--shard 1/4`. */
  shard: z.object({ part, of: part }).optional(),
  /** `true` in the report of a shard. */
  shardsTakeTurns: mark,
  ...SUBJECT,
};

/** The line with which `writeScenario` names the release. */
const RELEASE_LINE = /^release: (.*)\n/m;

const migratedFields = z.object({
  strategy: text,
  release: optionalText,
  around: z.object({ draws: z.object({ text }) }).optional(),
});

/** Brings the settings of a journal, or a report, to today's format. Anything else stays as it is. */
export function migrateCampaign(stored: unknown): unknown {
  const fields = migratedFields.safeParse(stored).data;
  if (fields === undefined) return stored;
  const { strategy, release, around } = fields;
  // Up to Zabsim 0.7.0, a campaign ran on the repaired model if neither it nor its scenario named a release.
  const isOfScenario = release === undefined && RELEASE_LINE.test(around?.draws.text ?? '');
  return {
    ...(stored as object),
    // The strategy `guided` chose the same runs.
    strategy: strategy === 'guided' ? 'random' : strategy,
    ...(!isOfScenario && { release: currentRelease(release) }),
  };
}

/**
 * The number of runs after which the assignment of runs to shards repeats. With three shards, earlier builds used a
 * cycle of four runs, and gave two to the first shard. Their campaigns keep that, or a run would be in two shards or in
 * none.
 */
export const cycleOf = ({ shard, shardsTakeTurns }: Sharded): number =>
  shard?.of === 3 && shardsTakeTurns !== true ? 4 : (shard?.of ?? 1);

const hashOf = (text: string): string =>
  createHash('sha256').update(withoutUsualCpu(text)).digest('hex').slice(0, 8);

/** The hash on the repaired model. Up to Zabsim 0.7.0 that had no line, and its journals and folders must still fit. */
const repairedHashOf = (text: string): string => hashOf(text.replace(RELEASE_LINE, ''));

/** The hash that identifies the scenario of a campaign, and names the folder of its failures. */
export const scenarioHashOf = (text: string): string =>
  RELEASE_LINE.exec(text)?.[1] === REPAIRED ? repairedHashOf(text) : hashOf(text);

/**
 * A further folder with failures of this scenario. Up to Zabsim 0.7.0, a command that now runs the default release ran
 * the repaired model.
 */
export const formerHashOf = ({ release, draws }: FuzzedScenario): string | undefined =>
  release === DEFAULT_VERSION ? repairedHashOf(draws.text) : undefined;
