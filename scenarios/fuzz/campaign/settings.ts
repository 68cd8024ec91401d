import { hash, randomInt } from 'node:crypto';
import type { CampaignLength } from '../../stored/campaign.ts';
import type { CampaignSettings } from '../../stored/journal.ts';
import { REPAIRED } from '../../../protocol/release/release.ts';
import { nearestWord } from '../../../sim/kernel/nearest-word.ts';
import { VERSION } from '../../../sim/run/version.ts';
import { BUILD_ID } from '../../io/build-id.ts';
import { BadInput, UsageError } from '../../io/errors.ts';
import { NO_ADDITIONS, PROFILE, PROFILES, type Profile } from '../generator/profiles.ts';
import { DEFAULT_STRATEGY, STRATEGIES, type StrategyName } from '../strategies.ts';
import type { CampaignJudge } from './judge.ts';
import type { Shard } from './shard.ts';
import {
  checkCallsProfile,
  type CampaignSubject,
  type KnownAllowed,
  scenarioTextOf,
  subjectDrawsOf,
  subjectOf,
} from './stored-fields.ts';
import type { Draws } from './worker-jobs.ts';

/** The settings as a user names them. A missing one has its default, or its value in the journal that is resumed. */
export interface GivenSettings extends CampaignSubject {
  readonly seed?: string | undefined;
  /** The name of a built-in profile, or the path of a file. */
  readonly profile?: string | undefined;
  readonly strategy?: string | undefined;
  readonly release?: string | undefined;
  readonly allowsKnown?: KnownAllowed | undefined;
  readonly shard?: Shard | undefined;
  readonly length?: CampaignLength | undefined;
}

export type CheckedSettings = Partial<Omit<CampaignSettings, 'version' | 'build'>>;

/** Looks the names up and reads the profile. Throws UsageError for an unknown name, and BadInput for a bad profile. */
export async function checkSettings(given: GivenSettings): Promise<CheckedSettings> {
  const { seed, profile, strategy, release, allowsKnown, shard, length } = given;
  if (release !== undefined) (await import('../../format/existing-release.ts')).existingRelease(release);
  const named = profile === undefined ? undefined : { profile, profileContent: await readProfile(profile) };
  if (named !== undefined) checkCallsProfile(given, named.profile, named.profileContent);
  return {
    ...(seed !== undefined && { seed }),
    ...named,
    ...(strategy !== undefined && { strategy: strategyNamed(strategy) }),
    ...(release !== undefined && { release }),
    ...(allowsKnown && { allowsKnown }),
    ...subjectOf(given),
    ...(shard !== undefined && { shard }),
    ...(length !== undefined && { length }),
  };
}

/** Finds a built-in profile by its name, or reads a profile from a file. */
export async function readProfile(name: string): Promise<Profile> {
  const builtIn = builtInProfile(name);
  if (builtIn !== undefined) return builtIn;
  if (!name.includes('/') && !/\.(yaml|yml|json)$/.test(name))
    throw new UsageError(`--profile: ${expectedOneOf([...PROFILES, CALLS], name, ', or a .yaml file')}`);
  const loaded = (await import('../profile-file.ts')).loadProfile(name);
  if (!loaded.ok) throw new BadInput(loaded.problems);
  return loaded.profile;
}

/** The profile whose faults hit method calls. It needs real servers, so it is not among the generator's `PROFILES`. */
const CALLS = 'calls';

function builtInProfile(name: string): Profile | undefined {
  if (name === CALLS) return { ...PROFILE.default, calls: 100 };
  const known = PROFILES.find((one) => one === name);
  return known && PROFILE[known];
}

/** Tells the versions of a profile file apart. Undefined for a built-in profile, which changes only with the build. */
export const profileHashOf = (name: string, content: Profile): string | undefined =>
  builtInProfile(name) === undefined ? hash('sha256', JSON.stringify(content)).slice(0, 8) : undefined;

function strategyNamed(name: string): StrategyName {
  const found = STRATEGIES.find((strategy) => strategy === name);
  if (found === undefined) throw new UsageError(`--strategy: ${expectedOneOf(STRATEGIES, name)}`);
  return found;
}

function expectedOneOf(words: readonly string[], word: string, others = ''): string {
  const nearest = nearestWord(word, words);
  const hint = nearest === undefined ? '' : ` (did you mean ${nearest}?)`;
  return `expected one of ${words.join(', ')}${others}, not ${word}${hint}`;
}

const DEFAULTS = { profile: 'default', profileContent: PROFILE.default, length: { runs: 1000 } };

/** `randomInt` accepts a range of less than 2^48. */
const randomSeed = (): string => String(randomInt(1, 2 ** 47));

export function newSettings(given: CheckedSettings, chooseSeed = randomSeed): CampaignSettings {
  const { seed = chooseSeed(), strategy = DEFAULT_STRATEGY, shard } = given;
  const turns = shard && ({ shardsTakeTurns: true } as const);
  const drawn = scenarioTextOf(given) === undefined && { release: REPAIRED };
  return { ...DEFAULTS, ...drawn, ...given, ...turns, version: VERSION, build: BUILD_ID, seed, strategy };
}

/**
 * The settings of a journal as this build uses them. The build that wrote the journal may have had another built-in
 * profile of the same name, or profiles with fewer keys.
 */
export const settingsForThisBuild = (stored: CampaignSettings): CampaignSettings => ({
  ...stored,
  profileContent: builtInProfile(stored.profile) ?? {
    ...PROFILE.default,
    ...NO_ADDITIONS,
    ...stored.profileContent,
  },
  version: VERSION,
  build: BUILD_ID,
});

const SAME_WHEN_RESUMED = ['seed', 'profile', 'strategy', 'release', 'allowsKnown', 'shard'] as const;

/**
 * Throws UsageError if a given setting differs from the one that the campaign was started with. Another build may have
 * filled the same profile file with other defaults, so its profile is not compared but replaced.
 */
export function resumedSettings(
  started: CampaignSettings,
  given: CheckedSettings,
  judge: CampaignJudge,
  isOfOtherBuild = false,
): CampaignSettings {
  const { profileContent = started.profileContent } = given;
  const subject = judge.resumed(started, given, isOfOtherBuild);
  for (const key of SAME_WHEN_RESUMED)
    if (given[key] !== undefined && !isSame(given[key], started[key]))
      throw differentSetting(key, started[key], given[key]);
  if (!isOfOtherBuild && !isSame(profileContent, started.profileContent))
    throw new UsageError(`--resume: the profile ${started.profile} has changed since the campaign started`);
  const { length = started.length } = given;
  if (!isAtLeast(length, started.length))
    throw differentSetting('length', lengthOption(started.length), lengthOption(length));
  return { ...started, ...subject, profileContent, length };
}

const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);

const isAtLeast = (length: CampaignLength, before: CampaignLength): boolean =>
  'runs' in before
    ? 'runs' in length && length.runs >= before.runs
    : 'timeMs' in length && length.timeMs >= before.timeMs;

const lengthOption = (length: CampaignLength): string =>
  'runs' in length ? `--runs ${length.runs}` : `--time ${length.timeMs}ms`;

export function differentSetting(name: string, started: unknown, given: unknown): UsageError {
  const shown = (value: unknown): string =>
    value === undefined ? 'none' : typeof value === 'string' ? value : JSON.stringify(value);
  return new UsageError(
    `--resume: the campaign was started with another ${name}: ${shown(started)}, not ${shown(given)}`,
  );
}

export function drawsOf(settings: CampaignSettings): Draws {
  const { profileContent: profile, strategy, seed, release, allowsKnown } = settings;
  return {
    profile,
    strategy,
    seed,
    ...(release !== undefined && { release }),
    ...(allowsKnown && { allowsKnown }),
    ...subjectDrawsOf(settings),
  };
}
