/** Every campaign loads this file, so it imports nothing that makes runs. */
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { REPAIRED } from '../../../protocol/release/release.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { idsOf } from '../../../sim/model/trace/java-evidence.ts';
import { EXPECTATION } from '../../explain/replay/failures.ts';
import { repeatsCode } from '../../explain/replay/other-seeds.ts';
import type { Attribution } from '../../stored/failures.ts';
import type { FuzzedScenario } from '../../stored/tested.ts';
import type { CampaignJudge } from '../campaign/judge.ts';
import type { NotRun } from '../campaign/report.ts';
import { differentSetting, type GivenSettings } from '../campaign/settings.ts';
import {
  allows,
  buildWith,
  type CampaignSubject,
  subjectOf,
  type Target,
} from '../campaign/stored-fields.ts';
import type { Code } from '../queue/messages.ts';
import { UsageError } from '../../io/errors.ts';

/** Judges campaigns on simulated servers. It recognizes campaigns on real servers, but an add-on must judge those. */
export const JUDGE: CampaignJudge = {
  isExcused,
  fails: (failure, subject) => !isExcused(failure, subject),
  needsOwnTrial: () => false,
  subjectWith: (failure, { real, around }) => subjectOf({ real: buildWith(failure, real), around }),
  whyNotRun,
  lacksCode: (plan, { around }) => around === undefined && repeatsCode(plan),
  mayHideAnother: (failure, { around }) => isAllowed(failure, around),
  resumed,
  differenceOf,
  codeOf: ({ real, around }) => codeWith(around?.java, real),
  // Simulated runs have no notes.
  summarize: subjectOf,
  notes: z.never(),
  summary: z.never(),
};

/** Whether `--allow-known` excuses the failure as a known defect of the library of Java clients. */
export const isAllowed = (
  { libraryDefect }: Attribution,
  around: Pick<FuzzedScenario, 'allowsKnown'> | undefined,
): boolean => libraryDefect !== undefined && allows(around?.allowsKnown, idsOf(libraryDefect));

/** On simulated servers, a failure is `known` only if its run has passed without the allowed defects. */
function isExcused(failure: Attribution, { real, around }: CampaignSubject): boolean {
  return isAllowed(failure, around) || (real === undefined && failure.origin === 'known');
}

/** The real servers of a campaign without their paths, which differ between machines. */
export const serversIn = (real: Target | undefined): Code => real && [real.servers, real.baseline?.servers];

export const codeWith = (java: Code, real: Target | undefined): Code =>
  real === undefined ? java : [java, serversIn(real)];

/** Names a release so that real and simulated servers never match, as a failure of one means nothing for the other. */
const releaseText = (release: string | undefined, real?: object): string =>
  (release ?? REPAIRED) + (real === undefined ? '' : ' on real servers');

function whyNotRun(plan: RunPlan, { release, real, around }: GivenSettings): NotRun | undefined {
  const { recorded } = plan;
  const failedRelease = releaseText(plan.release, recorded?.real);
  if (failedRelease !== releaseText(around ? plan.release : release, real))
    return { state: 'otherRelease', release: failedRelease };
  if (around === undefined && (recorded?.java !== undefined || recorded?.promise === EXPECTATION))
    return { state: 'unusable', why: 'it belongs to a campaign around a scenario', isForeign: true };
  // With other values of `--property`, the servers may not reach the faulty code, so a pass would not show a fix.
  const properties = recorded?.real?.properties;
  if (isDeepStrictEqual(properties, real?.servers?.properties)) return undefined;
  const why = `its values of --property were ${properties?.join(', ') ?? 'none'}`;
  return { state: 'unusable', why, isForeign: true };
}

function resumed(started: CampaignSubject, given: CampaignSubject, isOfOtherBuild: boolean): CampaignSubject {
  const difference = differenceOfScenarios(started.around, given.around);
  if (difference !== undefined) throw new UsageError(`--resume: the campaign was started with ${difference}`);
  const before = identityOf(started.real);
  const now = identityOf(given.real);
  if (before === now) return subjectOf({ ...given, real: started.real });
  // Another build of Zabsim may give another hash to the same jars.
  if (isOfOtherBuild && identityOf(started.real, 'paths') === identityOf(given.real, 'paths'))
    return subjectOf(given);
  throw differentSetting('--real', before, now);
}

function differenceOf(one: CampaignSubject, other: CampaignSubject): string | undefined {
  const difference = differenceOfScenarios(one.around, other.around);
  if (difference !== undefined) return `one has ${difference}`;
  const first = identityOf(one.real);
  const second = identityOf(other.real);
  return first === second ? undefined : `real ${first} and ${second}`;
}

/** Returns a text that identifies the real servers. It must be equal in all shards, and when a campaign is resumed. */
function identityOf(real: Target | undefined, jarsBy: 'hash' | 'paths' = 'hash'): string {
  if (real === undefined) return 'none';
  const { baseline, allowsKnown } = real;
  const of = ({ servers, paths }: Target) => (jarsBy === 'paths' ? { ...servers, jars: paths } : servers);
  return JSON.stringify({ ...of(real), baseline: baseline && of(baseline), allowsKnown });
}

/** Names what two campaigns do not have in common. Paths may differ, because shards run on several machines. */
function differenceOfScenarios(
  one: FuzzedScenario | undefined,
  other: FuzzedScenario | undefined,
): string | undefined {
  const differs = (part: (around: FuzzedScenario) => unknown): boolean =>
    JSON.stringify(one && part(one)) !== JSON.stringify(other && part(other));
  if (differs(({ hash }) => hash)) return 'another scenario, --config or --release';
  if (differs(({ draws }) => draws.java)) return 'other classes or another JDK';
  if (differs(({ draws }) => draws.gaps === undefined)) return 'another --one-at-a-time';
  if (differs(({ draws }) => [draws.calmMs, draws.sessionsMs, draws.gaps]))
    return 'another --calm or other session timeouts';
  return differs(({ allowsKnown }) => allowsKnown) ? 'another --allow-known' : undefined;
}
