/**
 * The fields that journals, reports and messages have for campaigns on real servers, on a patch, or on a user's
 * scenario. Released files have these names. The rest of the engine only passes the fields on to a `CampaignJudge`.
 */
import { NEEDS_REAL_SERVERS } from '../../../sim/catalogues/call-faults.ts';
import type { RecordedClasses, RecordedServers, RunPlan } from '../../../sim/plan/plan.ts';
import type { LibraryDefect } from '../../../sim/trace/java-evidence.ts';
import type { PartOutcome } from '../../../sim/trace/outcome.ts';
import type { PromiseResult } from '../../../sim/trace/result.ts';
import type { ClientUsage } from '../added-faults/setting.ts';
import { type ObservedSteps, STEP_KINDS } from '../added-faults/steps.ts';
import type { Period } from '../generator/single-faults.ts';
import {
  isCount,
  isDuration,
  isText,
  listOf,
  objectWith,
  oneOf,
  optional,
  isObject,
  isFlag,
} from './json-checks.ts';
import type { Reliance } from '../../series/work.ts';
import { areParts } from './tested.ts';
import { UsageError } from '../../io/errors.ts';
import type { Profile } from '../generator/profiles.ts';

/** What a campaign tests. Both fields are missing if it simulates generated plans. */
export interface CampaignSubject {
  readonly real?: Target | undefined;
  /** The scenario to which the runs add faults. Profile and strategy then mean nothing. */
  readonly around?: FuzzedScenario | undefined;
}

/** The part of a `CampaignSubject` that a worker needs to generate the runs. */
export type SubjectDraws = Pick<CampaignSubject, 'real'> & { readonly around?: ScenarioDraws | undefined };

/** What a worker has noted about a run for the judge and the guide. A report has the sum in the same field. */
export interface Noted {
  readonly real?: object | undefined;
}

export const subjectOf = ({ real, around }: CampaignSubject): CampaignSubject => ({
  ...(real && { real }),
  ...(around && { around }),
});

export const subjectDrawsOf = ({ real, around }: CampaignSubject): SubjectDraws => ({
  ...(real && { real }),
  ...(around && { around: around.draws }),
});

export const notesOf = ({ real }: Noted): object | undefined => real;

/** The hashes and versions that a failure file records. */
export const recordedCodeOf = ({
  real,
  around,
}: CampaignSubject): Pick<NonNullable<RunPlan['recorded']>, 'real' | 'java'> => ({
  real: real?.servers,
  java: around?.draws.java,
});

/** Refuses a profile that only injects faults into method calls, unless real servers run in lockstep. */
export function checkCallsProfile(
  { real }: CampaignSubject,
  name: string,
  { calls }: Pick<Profile, 'calls'>,
): void {
  if (calls === 100 && real?.servers === undefined)
    throw new UsageError(`--profile ${name} needs --real and Java 25, because ${NEEDS_REAL_SERVERS}`);
}

export const needsJava = ({ real, around }: CampaignSubject): boolean =>
  (real ?? around?.draws.java) !== undefined;

/** The value of `--allow-known`: the ids of the known defects that do not fail a campaign, or true for all of them. */
export type KnownAllowed = true | readonly string[];

/** Whether a failure is excused that these known defects explain together. */
export const allows = (allowed: KnownAllowed | undefined, defects: readonly string[]): boolean =>
  allowed === true || (defects.length > 0 && defects.every((id) => allowed?.includes(id)));

/** The fields that identify the real servers of a campaign. The add-on `java` stores more in the same object. */
export interface Target {
  /** The paths of the servers' jars or classes, for the commands that a report prints. */
  readonly paths: readonly string[];
  /** The release, hash and JDK that a failure file records. Missing if the runs cannot be repeated. */
  readonly servers?: RecordedServers | undefined;
  /** Replaces `servers` if the servers run in real time. `release` is as their jar names it. */
  readonly realTime?:
    { readonly release: string; readonly properties?: readonly string[] | undefined } | undefined;
  /** The build without the patch. Runs are compared with it, and not with the simulator. */
  readonly baseline?: Target | undefined;
  /** Failures that these defects explain do not fail the campaign, and no run is compared with the simulator. */
  readonly allowsKnown?: KnownAllowed | undefined;
}

/** Returns the build that has this failure: the baseline if only that has failed, and otherwise `real`. */
export function buildWith({ origin }: Attribution, real: Target | undefined): Target | undefined {
  if (real === undefined) return undefined;
  return origin === 'baseline' ? { ...real, ...real.baseline } : real;
}

/** All that decides a scenario's runs, besides the seed. It has no paths, so a queue's worker can safely accept it. */
export interface ScenarioDraws {
  /** The scenario as a file that needs no other file. */
  readonly text: string;
  /** The length of the fault-free period at the end, in which no faults are added. */
  readonly calmMs: number;
  /** The session timeout of each client. */
  readonly sessionsMs: readonly number[];
  readonly java?: RecordedClasses | undefined;
  /** Only with Java clients: whether each one uses ZooKeeper, and which other clients it talks to. */
  readonly habits?: readonly ClientUsage[] | undefined;
  /**
   * The steps that clients were seen to make, as targets for faults. Missing with `--one-at-a-time` or in old files.
   */
  readonly observations?: readonly ObservedSteps[] | undefined;
  /** Only with `--one-at-a-time`: the times in which the scenario has no failure of its own. */
  readonly gaps?: readonly Period[] | undefined;
}

export interface FuzzedScenario {
  readonly draws: ScenarioDraws;
  /** The hash of the scenario's text. */
  readonly hash: string;
  /** The release that the scenario runs. Reports of 0.6.0 and earlier lack it. */
  readonly release?: string | undefined;
  /** This field and the next five are as the user has given them. */
  readonly scenario: string;
  readonly config?: string | undefined;
  readonly classPath?: string | undefined;
  readonly maven?: readonly string[] | undefined;
  readonly calmMs?: number | undefined;
  readonly allowsKnown?: KnownAllowed | undefined;
  /** The checks that no run can test, because the scenario is too short. */
  readonly outOfReach: readonly PartOutcome[];
  /** Cautions about what else the runs cannot show. They do not fail the campaign. */
  readonly remarks?: readonly string[];
  /** The features that the code of Java clients relies on, such as watches, as seen in the run without added faults. */
  readonly reliance?: readonly Reliance[];
}

/** The two builds in a campaign with a baseline. */
export type Side = 'patch' | 'baseline';

/** What one run tells about the cause of a failure. */
export interface Attribution {
  /** Which builds had the failure in this run. Without a baseline: `known` if known defects explain it. */
  readonly origin?: Side | 'both' | 'known';
  /** The known defects of ZooKeeper that explain the failure. */
  readonly defects?: readonly string[];
  /** The known defect of the Java clients' library that explains the failure. */
  readonly libraryDefect?: LibraryDefect;
  readonly givenUpBy?: NonNullable<PromiseResult['givenUpBy']>;
}

/** For each build: with how many seeds it has run a shrunk scenario, and with how many of these it has failed. */
export type RerunCounts = Readonly<Record<Side, { readonly seeds: number; readonly failed: number }>>;

const areHabits = objectWith({
  name: isText,
  usesZooKeeper: isFlag,
  partners: listOf(isText),
});

const isStep = objectWith({
  event: isText,
  fields: isObject,
  kind: oneOf(STEP_KINDS),
  occurrences: listOf(objectWith({ count: isCount, atMs: isCount, idleMs: isCount })),
});

const isObservation = objectWith({ steps: listOf(isStep), sessionMs: isDuration, overlapMs: isDuration });

const areScenarioDraws = objectWith({
  text: isText,
  calmMs: isCount,
  sessionsMs: listOf(isDuration),
  java: optional(objectWith({ classes: isText, jdk: isText })),
  habits: optional(listOf(areHabits)),
  observations: optional(listOf(isObservation)),
  gaps: optional(listOf(objectWith({ fromMs: isCount, toMs: isCount }))),
});

const isAround = objectWith({
  draws: areScenarioDraws,
  hash: isText,
  release: optional(isText),
  scenario: isText,
  config: optional(isText),
  classPath: optional(isText),
  maven: optional(listOf(isText)),
  calmMs: optional(isCount),
  outOfReach: areParts,
  reliance: optional(listOf(isText)),
  remarks: optional(listOf(isText)),
});

export const SUBJECT = { around: optional(isAround) };

export const SUBJECT_DRAWS = {
  real: optional(objectWith({ paths: listOf(isText), releases: listOf(isText), rounds: isCount })),
  around: optional(areScenarioDraws),
};

const isTally = objectWith({ seeds: isCount, failed: isCount });
export const areReruns = objectWith({ patch: isTally, baseline: isTally });
export const isOrigin = oneOf(['patch', 'baseline', 'both', 'known']);

/** The text of the user's scenario. Undefined for a campaign that draws its scenarios. */
export const scenarioTextOf = ({ around }: CampaignSubject): string | undefined => around?.draws.text;
