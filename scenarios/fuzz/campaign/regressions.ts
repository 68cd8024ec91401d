/** A regression is a failure file of an earlier campaign. Each campaign runs the regressions again first. */
import { basename } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { sum } from '../../../sim/kernel/numbers.ts';
import { isPromise } from '../../../sim/judge/checkers/promise-names.ts';
import type { RecordedPlan, RunPlan } from '../../../sim/model/plan/plan.ts';
import { BUILD_ID } from '../../io/build-id.ts';
import { FILES, type Files } from '../../io/node-files.ts';
import { hasOwnRepairs, OTHER_SEEDS } from '../../explain/replay/other-seeds.ts';
import { CUT_SHORT, isCutShort } from '../../stored/cut-short.ts';
import { adoptedPath, shortHash } from '../../stored/saved-names.ts';
import type { FuzzOutcome } from '../../stored/failures.ts';
import { runErrorOf } from './campaign-totals.ts';
import { type EarlierFile, fixedPathOf } from './earlier-files.ts';
import { tokenOf } from './failure-files.ts';
import type { CampaignOptions } from './options.ts';
import type { Regression } from './report.ts';
import type { GivenSettings } from './settings.ts';
import { recordedCodeOf, scenarioFileOf } from './stored-fields.ts';
import { joinTested } from './tested.ts';
import { untestedIn } from '../../../sim/model/trace/outcome.ts';
import { UsageError } from '../../io/errors.ts';
import { DISK } from '../../io/files.ts';
import { NEWEST } from '../../../protocol/release/versions.ts';
import { VERSION } from '../../../sim/run/version.ts';
import { hasStruck, idleInAll, ruleOf } from '../../explain/replay/recording.ts';

/**
 * Runs a plan in a worker, where a hang or crash does no harm. Returns undefined if the campaign is aborted. `left` is
 * the number of files that come after this one.
 */
type RunnerOfAll = (plan: RunPlan, seed: string, left: number) => Promise<FuzzOutcome | undefined>;
export type PlanRunner = (plan: RunPlan, seed: string) => Promise<FuzzOutcome | undefined>;

type Campaign = GivenSettings &
  Pick<CampaignOptions, 'judge' | 'inputsOf' | 'inputFiles' | 'edits'> & { readonly signal: AbortSignal };

/** Further seeds of all files together may take about a quarter of a campaign, or these events if that is more. */
const LEAST_EVENTS = 1_000_000;
const EVENTS = { ofRun: 3000, ofMs: 50 };

function eventsForOtherSeeds({ length = { runs: 0 } }: Campaign): number {
  const whole = 'runs' in length ? length.runs * EVENTS.ofRun : length.timeMs * EVENTS.ofMs;
  return Math.max(LEAST_EVENTS, whole / 4);
}

/**
 * Runs every failure file that was found with the same release. A fixed failure is moved to the folder `fixed`, where
 * it stays as a regression test, and back if it fails again. After an abort, the result has only the finished files.
 */
export async function runRegressions(
  files: Files,
  earlier: readonly EarlierFile[],
  campaign: Campaign,
  run: RunnerOfAll,
): Promise<readonly Regression[]> {
  const regressions: Regression[] = [];
  const events = eventsForOtherSeeds(campaign) / earlier.filter(({ fixedFrom }) => !fixedFrom).length;
  for (const [index, one] of earlier.entries()) {
    const runOne: PlanRunner = (plan, seed) => run(plan, seed, earlier.length - index - 1);
    const regression = await runRegression(files, { ...one, events }, campaign, runOne);
    if (regression === undefined) return regressions;
    if (regression === 'foreign') continue;
    const { file, fixedFrom } = one;
    const cameBack = regression.state === 'failing' && fixedFrom !== undefined;
    if (cameBack) files.move(file, fixedFrom);
    regressions.push(cameBack ? { ...regression, file: fixedFrom, cameBack } : regression);
  }
  return regressions;
}

async function runRegression(
  files: Files,
  { file, fixedFrom, isOfOtherText, base, events }: EarlierFile & { readonly events: number },
  campaign: Campaign,
  run: PlanRunner,
): Promise<Regression | 'foreign' | undefined> {
  const inputFiles = (await campaign.inputFiles?.()) ?? DISK;
  const loaded = (await import('../../format/loader.ts')).loadScenario(file, inputFiles);
  const { judge, edits } = campaign;
  // A file in the folder of another text may belong to another scenario, so it must not fail this campaign.
  const isOwn = () => !isOfOtherText || edits?.isNamedIn(FILES.read(file) ?? '', base) === true;
  const damaged = (why: string): Regression => ({
    file,
    state: 'unusable',
    why,
    ...(isOwn() && { isDamaged: true }),
  });
  const cutShort = isCutShort(file) ? damaged(CUT_SHORT) : undefined;
  if (!loaded.ok) return cutShort ?? damaged(loaded.problems[0]?.message ?? 'it cannot be read');
  const { recorded } = loaded.plan;
  if (recorded?.promise === undefined) return damaged('it records no run, so it is not a failure file');
  const { promise } = recorded;
  const owner = isOfOtherText ? edits?.ownerOf(loaded.plan, base) : 'own';
  if (owner === 'orphan' && !isAdopted(file, campaign)) return orphan(file, recorded, campaign);
  if (owner === 'foreign' || owner === undefined) return 'foreign';
  if (isOfOtherText && cutShort !== undefined) return cutShort;
  const plan = isOfOtherText && edits ? edits.today(loaded.plan) : loaded.plan;
  if (typeof plan === 'string') return { file, state: 'unusable', why: `it no longer applies: ${plan}` };
  const notRun = judge.whyNotRun(plan, campaign);
  if (notRun !== undefined) return fixedFrom === undefined ? { file, ...notRun } : 'foreign';
  const isSameBuild =
    !isOfOtherText &&
    Object.entries({ build: BUILD_ID, ...recordedCodeOf(campaign) }).every(([key, value]) =>
      isDeepStrictEqual(Reflect.get(recorded, key), value),
    );
  const lacksCode = judge.lacksCode(plan, campaign);
  // The user's code is only replayed from a recording, so a check of that code would fail even if the user fixed it.
  if (lacksCode && !isPromise(promise)) return needsCode(file, recorded.test ?? promise);
  const others = isSameBuild || lacksCode || fixedFrom !== undefined ? [] : OTHER_SEEDS;
  const earlier = { file, plan, recorded, promise, campaign };
  let allowed: Regression | undefined;
  const passed: FuzzOutcome[] = [];
  for (const seed of [recorded.seed, ...others]) {
    if (sum(passed.slice(1), (one) => one.events) > events) break;
    const outcome = await run(plan, seed);
    if (outcome === undefined) return undefined;
    if (outcome.isRefused) throw new UsageError(`in the run of ${file}, ${outcome.error}`);
    const failed = await failureIn(outcome, earlier);
    if (failed === undefined) passed.push(outcome);
    else if (!isSameBuild && failed.state === 'failing' && judge.mayHideAnother(failed, campaign))
      allowed ??= { ...failed, seed };
    else return { ...failed, ...(seed !== recorded.seed && { seed }) };
  }
  if (allowed !== undefined) return allowed;
  // A truncated file does not count as fixed, because its missing part may be what broke the promise.
  if (cutShort !== undefined) return cutShort;
  if (fixedFrom !== undefined) return { file, state: 'stillFixed' };
  // This build has recorded the failure, so the run cannot have passed because of a fix.
  if (isSameBuild) return damaged(whyChanged(promise));
  if (lacksCode) return needsCode(file, recorded.test ?? promise);
  const doubt = missingEvidence(earlier, passed) ?? (await onNewestRelease(earlier, passed.length, run));
  if (campaign.signal.aborted) return undefined;
  if (doubt !== undefined) return doubt;
  const movedTo = fixedPathOf(file);
  files.move(file, movedTo);
  return { file, state: 'fixed', promise, movedTo, otherSeeds: passed.length - 1 };
}

/** The name that gives an orphan to the campaign's scenario. */
const adoptedName = (file: string, { edits }: Campaign): string =>
  adoptedPath(file, shortHash(basename(scenarioFileOf(edits?.recorded))));

const isAdopted = (file: string, campaign: Campaign): boolean => file === adoptedName(file, campaign);

const orphan = (file: string, recorded: RecordedPlan, campaign: Campaign): Regression => ({
  file,
  state: 'unusable',
  why: `its scenario ${scenarioFileOf(recorded)} was renamed, moved or deleted`,
  adoptAs: adoptedName(file, campaign),
});

/** A failure file that belongs to this campaign. */
interface Earlier {
  readonly file: string;
  readonly plan: RunPlan;
  readonly recorded: RecordedPlan;
  readonly promise: string;
  readonly campaign: Campaign;
}

/** Says why passing runs prove no fix: they did not test the promise, or the recorded faults took no effect. */
function missingEvidence(
  { file, recorded, promise }: Earlier,
  passed: readonly FuzzOutcome[],
): Regression | undefined {
  const tested = passed.map((outcome) => outcome.tested).reduce(joinTested, undefined);
  // `lacks: 'rival'` means that a second client waited and never entered the critical section, which shows the fix.
  const untested = untestedIn(tested?.parts ?? [])
    .filter(({ lacks }) => lacks !== 'rival')
    .find((part) => [part.name, part.kind].includes(promise));
  if (untested !== undefined)
    return {
      file,
      state: 'unusable',
      why: `none of its runs has tested \`${untested.name}\`: ${untested.why}`,
    };
  const courses = passed.flatMap(({ course }) => course ?? []);
  if (courses.some((course) => hasStruck(course, recorded))) return undefined;
  return { file, state: 'notStruck', promise, idle: idleInAll(courses) };
}

/**
 * Reruns a failure on the newest real release, which still has the known defects that the repaired model lacks.
 * Returns undefined if the plan passes there too.
 */
async function onNewestRelease(
  { file, plan, recorded, promise, campaign }: Earlier,
  seeds: number,
  run: PlanRunner,
): Promise<Regression | undefined> {
  // A failure of the repaired model can only have been fixed by another build of Zabsim.
  if (!hasOwnRepairs(plan) || recorded.build === BUILD_ID) return undefined;
  for (const seed of [recorded.seed, ...OTHER_SEEDS].slice(0, seeds)) {
    const outcome = await run({ ...plan, release: NEWEST }, seed);
    if (outcome === undefined) return undefined;
    const broken = outcome.broken.find((one) => one.promise === promise);
    if (broken === undefined || (recorded.rule ?? ruleOf(broken)) !== ruleOf(broken)) continue;
    const { defectsOfNewest } = await import('../../explain/replay/judge-replay.ts');
    const { defects, how } = broken.brokenBy ?? {};
    const repaired = defects
      ? { release: NEWEST, defects, ...(how && { how }) }
      : await defectsOfNewest({ plan, seed }, recorded, campaign.signal);
    return { file, state: 'repairedByDefault', promise, seed, ...repaired };
  }
  return undefined;
}

const needsCode = (file: string, test: string): Regression => ({
  file,
  state: 'unusable',
  why: `it needs the code of its test: ${test}`,
  isForeign: true,
});

const whyChanged = (promise: string): string =>
  `this build recorded it, but now the run keeps ${promise}. Either the file has been changed, or this is a defect of Zabsim; \`zabsim replay\` of the file says more`;

type FailedAgain = Extract<Regression, { readonly state: 'failing' | 'troubled' }>;

/** Undefined if the run has kept the promise. */
async function failureIn(outcome: FuzzOutcome, earlier: Earlier): Promise<FailedAgain | undefined> {
  const { file, plan, promise, campaign } = earlier;
  const runError = runErrorOf(outcome);
  if (runError !== undefined) {
    const { kind, error } = runError;
    return { file, state: 'troubled', kind, ...(error !== undefined && { error }) };
  }
  const { seed, course } = outcome;
  const broken = outcome.broken.find((one) => one.promise === promise);
  if (broken === undefined || course === undefined) return broken && { file, state: 'failing', ...broken };
  // Make the repeat token from this run, which may differ from the run that the file has recorded.
  const { struck, fingerprint } = course;
  const run = { seed, promise, rule: ruleOf(broken), struck, version: VERSION, build: BUILD_ID, fingerprint };
  const recorded = { ...run, ...recordedCodeOf(campaign) };
  return { file, state: 'failing', ...broken, ...(await tokenOf({ ...plan, recorded }, campaign)) };
}
