/** A regression is a failure file of an earlier campaign. Each campaign runs the regressions again first. */
import { isDeepStrictEqual } from 'node:util';
import { isPromise } from '../../../sim/checkers/promise-names.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import { BUILD_ID } from '../../io/build-id.ts';
import type { Files } from '../../io/node-files.ts';
import { OTHER_SEEDS } from '../../explain/replay/other-seeds.ts';
import type { FuzzOutcome } from '../run-one.ts';
import { runErrorOf } from './campaign-totals.ts';
import { CUT_SHORT, isCutShort } from './failure-files.ts';
import type { CampaignJudge } from './judge.ts';
import type { Regression } from './report.ts';
import type { GivenSettings } from './settings.ts';
import { recordedCodeOf } from './stored-fields.ts';
import { joinTested, type Tested } from './tested.ts';
import { untestedIn } from '../../../sim/trace/outcome.ts';
import { UsageError } from '../../io/errors.ts';
import { joinPath } from '../../io/files.ts';

/** Runs a plan where it can do no harm. Returns undefined if the campaign is aborted. */
export type PlanRunner = (plan: RunPlan, seed: string) => Promise<FuzzOutcome | undefined>;

type Campaign = GivenSettings & { readonly judge: CampaignJudge };

/** The folder for fixed failures, inside the folder of failures. */
const FIXED_FOLDER = 'fixed';

/**
 * Runs every failure file of a folder that was found with the same release. A fixed failure is moved to
 * `FOLDER/fixed`, where it does not run again but can still become a test. After an abort, the result has only the
 * files that were finished.
 */
export async function runRegressions(
  files: Files,
  folder: string,
  campaign: Campaign,
  run: PlanRunner,
): Promise<readonly Regression[]> {
  const regressions: Regression[] = [];
  for (const name of files.list(folder).filter((file) => file.endsWith('.yaml'))) {
    const regression = await runRegression(files, folder, name, campaign, run);
    if (regression === undefined) break;
    regressions.push(regression);
  }
  return regressions;
}

async function runRegression(
  files: Files,
  folder: string,
  name: string,
  campaign: Campaign,
  run: PlanRunner,
): Promise<Regression | undefined> {
  const file = joinPath(folder, name);
  const loaded = (await import('../../format/loader.ts')).loadScenario(file);
  const cutShort = isCutShort(files, file)
    ? ({ file, state: 'unusable', why: CUT_SHORT } as const)
    : undefined;
  if (!loaded.ok)
    return cutShort ?? { file, state: 'unusable', why: loaded.problems[0]?.message ?? 'it cannot be read' };
  const { plan } = loaded;
  const { recorded } = plan;
  if (recorded?.promise === undefined)
    return { file, state: 'unusable', why: 'it records no run, so it is not a failure file' };
  const { promise } = recorded;
  const { judge } = campaign;
  const notRun = judge.whyNotRun(plan, campaign);
  if (notRun !== undefined) return { file, ...notRun };
  const isSameBuild = Object.entries({ build: BUILD_ID, ...recordedCodeOf(campaign) }).every(([key, value]) =>
    isDeepStrictEqual(Reflect.get(recorded, key), value),
  );
  const lacksCode = judge.lacksCode(plan, campaign);
  // Only the servers really run, so only they are judged. A recording breaks a check of the code after any repair.
  if (lacksCode && !isPromise(promise)) return needsCode(file, recorded.test ?? promise);
  const others = isSameBuild || lacksCode ? [] : OTHER_SEEDS;
  let allowed: Regression | undefined;
  let tested: Tested | undefined;
  for (const seed of [recorded.seed, ...others]) {
    const outcome = await run(plan, seed);
    if (outcome === undefined) return undefined;
    if (outcome.isRefused) throw new UsageError(`in the run of ${file}, ${outcome.error}`);
    tested = joinTested(tested, outcome.tested);
    const failed = failureIn(outcome, file, promise);
    if (!isSameBuild && failed?.state === 'failing' && judge.mayHideAnother(failed, campaign))
      allowed ??= { ...failed, seed };
    else if (failed !== undefined) return { ...failed, ...(seed !== recorded.seed && { seed }) };
  }
  if (allowed !== undefined) return allowed;
  // A file that is cut off is not fixed, because its missing part may have broken the promise.
  if (cutShort !== undefined) return cutShort;
  // The build that recorded a failure cannot have repaired it.
  if (isSameBuild) return { file, state: 'unusable', why: whyChanged(promise) };
  if (lacksCode) return needsCode(file, recorded.test ?? promise);
  // A client that had entered in the failure, and is now kept out, shows the repair.
  const untested = untestedIn(tested?.parts ?? [])
    .filter(({ lacks }) => lacks !== 'rival')
    .find((part) => [part.name, part.kind].includes(promise));
  if (untested !== undefined)
    return {
      file,
      state: 'unusable',
      why: `none of its runs has tested \`${untested.name}\`: ${untested.why}`,
    };
  const movedTo = joinPath(folder, FIXED_FOLDER, name);
  files.move(file, movedTo);
  return { file, state: 'fixed', promise, movedTo, otherSeeds: others.length };
}

const needsCode = (file: string, test: string): Regression => ({
  file,
  state: 'unusable',
  why: `it needs the code of its test: ${test}`,
});

const whyChanged = (promise: string): string =>
  `this build recorded it, but now the run keeps ${promise}. Either the file has been changed, or this is a defect of Zabsim; \`zabsim replay\` of the file says more`;

type FailedAgain = Extract<Regression, { readonly state: 'failing' | 'troubled' }>;

/** Undefined if the run has kept the promise. */
function failureIn(outcome: FuzzOutcome, file: string, promise: string): FailedAgain | undefined {
  const runError = runErrorOf(outcome);
  if (runError !== undefined) {
    const { kind, error } = runError;
    return { file, state: 'troubled', kind, ...(error !== undefined && { error }) };
  }
  const broken = outcome.broken.find((one) => one.promise === promise);
  return broken && { file, state: 'failing', ...broken };
}
