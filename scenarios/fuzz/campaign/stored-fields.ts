/**
 * The fields that journals, reports and messages have for campaigns on real servers, on a patch, or on a user's
 * scenario. Released files have these names. The rest of the engine only passes the fields on to a `CampaignJudge`.
 */
import { NEEDS_REAL_SERVERS } from '../../../sim/model/catalogues/call-faults.ts';
import type { RecordedServers, RunPlan } from '../../../sim/model/plan/plan.ts';
import type { Attribution } from '../../stored/failures.ts';
import type { FuzzedScenario, ScenarioDraws } from '../../stored/tested.ts';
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

/** What a failure file records of the user's scenario. */
export type RecordedScenario = Pick<NonNullable<RunPlan['recorded']>, 'around'>;

/** The path of the user's scenario, or an empty string for a generated plan. */
export const scenarioFileOf = ({ around }: RecordedScenario = {}): string => around?.scenario ?? '';

/**
 * Names what a campaign tests: `lasting` stays the same after an edit of the scenario or the code, `today` does not.
 * `options` are the given flags that change the runs of a seed.
 */
export const identityOf = (
  subject: CampaignSubject,
  profile: string,
): { lasting: unknown; today: unknown; options: readonly unknown[] } => {
  const { real, around } = subject;
  return {
    lasting: [around?.scenario ?? profile, around?.config, real?.paths],
    today: [around?.hash, recordedCodeOf(subject)],
    options: [around?.calmMs, around?.draws.gaps && 'oneAtATime'].filter((one) => one !== undefined),
  };
};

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

/** The two builds in a campaign with a baseline. */
export type Side = 'patch' | 'baseline';

/** The text of the user's scenario. Undefined for a campaign that draws its scenarios. */
export const scenarioTextOf = ({ around }: CampaignSubject): string | undefined => around?.draws.text;
