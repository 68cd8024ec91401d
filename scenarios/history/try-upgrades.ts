/** Runs a failure on later releases, so that a report advises only an upgrade that was seen to help. */
import { factsOf, settingFor, versionIn, versionsWith } from '../../protocol/release/release.ts';
import { compareVersions, DEFAULT_VERSION, NEWEST } from '../../protocol/release/versions.ts';
import { orElse } from '../../sim/kernel/errors.ts';
import { atOnce } from '../../sim/kernel/sliced.ts';
import { knownRelease } from '../../sim/model/plan/plan-release.ts';
import type { PlannedRun, RunPlan } from '../../sim/model/plan/plan.ts';
import type { Rerun } from '../../sim/run/what-if.ts';
import type { BrokenBy, TriedUpgrade } from '../../sim/model/trace/broken-by.ts';
import { isBroken, type PromiseResult } from '../../sim/model/trace/result.ts';
import { drive } from '../io/drive-search.ts';
import { type Experiment, type Search, SEEDS, variantOf } from '../series/experiment.ts';
import { harmsUpgrades, issuesOf } from './defect-releases.ts';
import { releaseFlagOf, type ReleaseOwner, releasesOf, withReleases } from './plan-defects.ts';
import { responsibleFor, experimentOn, type JudgedPlan } from './responsible-defects.ts';
import { withTwins } from './twin.ts';
import { avoids, upgradeCandidates } from './upgrade-candidates.ts';
import { changesRelease, withFittingWorkaround } from './workarounds.ts';

/** The result of a run on a later release. A crash is no error, because the user has not asked for the run. */
export type UpgradeRun = Rerun & { readonly hasCrashed?: true };
export const CRASHED: UpgradeRun = { promises: [], hasCrashed: true };

type Trials<Found> = Search<UpgradeRun, Found>;

/** Whether known defects have broken the promise. A promise that a setting waives gets no advice on defects. */
export const needsAdvice = (promise: PromiseResult): promise is PromiseResult & { brokenBy: BrokenBy } =>
  promise.brokenBy?.defects[0] !== undefined && promise.givenUpBy === undefined;

/** Returns the promises with the workarounds that fit the plan. It takes no run. */
export const withWorkarounds = ({ plan, promises }: JudgedPlan): readonly PromiseResult[] =>
  promises.map((promise) => {
    if (!needsAdvice(promise)) return promise;
    const workarounds = withFittingWorkaround(promise.brokenBy.defects, plan);
    return { ...promise, brokenBy: { ...promise.brokenBy, workarounds } };
  });

/** Returns the promises with their workarounds, and with the results of the same run on later releases. */
export function* withAdvice(run: JudgedPlan): Trials<readonly PromiseResult[]> {
  const search = new UpgradeSearch(run);
  const advised: PromiseResult[] = [];
  for (const promise of withWorkarounds(run)) {
    if (needsAdvice(promise)) {
      const upgrades = yield* search.upgradesFor(promise.name, promise.brokenBy);
      advised.push({ ...promise, brokenBy: { ...promise.brokenBy, upgrades } });
    } else advised.push(promise);
  }
  return advised;
}

/**
 * Synchronously finds the defects that have broken one promise of a run. Returns that promise with its twin,
 * workarounds and upgrades, or undefined if the run doesn't list it.
 */
export function withDefectsAndAdvice(
  name: string,
  { plan, seed, promises }: JudgedPlan,
  runOf: (run: PlannedRun) => Rerun,
): PromiseResult | undefined {
  const brokenBy = responsibleFor(name, plan, seed);
  const explained = promises.map((one) => (one.name === name && brokenBy ? { ...one, brokenBy } : one));
  const compared = atOnce(withTwins({ plan, seed, promises: explained }));
  const advised = drive(withAdvice({ plan, seed, promises: compared }), (run) =>
    orElse(CRASHED, () => runOf({ plan: run.plan, seed: run.seed ?? seed })),
  );
  return advised.find((one) => one.name === name);
}

class UpgradeSearch {
  readonly #failed: JudgedPlan;
  readonly #experiment: Experiment<UpgradeRun>;

  constructor(failed: JudgedPlan) {
    this.#failed = failed;
    this.#experiment = experimentOn(failed);
  }

  /** Tries one release after the other, until one keeps the promise. */
  *upgradesFor(promise: string, brokenBy: BrokenBy): Trials<readonly TriedUpgrade[]> {
    const tried: TriedUpgrade[] = [];
    for (const release of candidatesFor(this.#failed.plan, brokenBy)) {
      const upgrade = yield* this.#tryRelease(release, promise, brokenBy.defects);
      tried.push(upgrade);
      if (upgrade.outcome === 'kept') break;
    }
    return tried;
  }

  *#tryRelease(release: string, promise: string, defects: readonly string[]): Trials<TriedUpgrade> {
    const plan = upgradedPlan(this.#failed.plan, defects, release);
    let seeds = 0;
    // Another release shifts the timing, so the seed of the failure may miss it there.
    for (let variant = 0; variant < SEEDS.some; variant++) {
      const seed = variantOf(this.#failed.seed, variant);
      const run = yield* this.#experiment.run({ key: JSON.stringify(releasesOf(plan)), plan }, variant);
      if (run === undefined || run.hasCrashed === true) return { release, outcome: 'undecided' };
      const broken = this.#brokenIn(run, promise, release);
      if (broken !== undefined) return { release, outcome: 'broken', seed, promise: broken };
      if (hasTested(run, promise)) seeds++;
      else if (seed === this.#failed.seed) return { release, outcome: 'undecided' };
    }
    const flag = releaseFlagOf(this.#failed.plan, plan);
    return { release, ...(flag !== undefined && { flag }), outcome: 'kept', seeds };
  }

  /** The promise that the upgraded run breaks: the same or a new one, as trading one failure for another is no help. */
  #brokenIn({ promises }: Rerun, promise: string, release: string): string | undefined {
    if (promises.some((one) => one.name === promise && isBroken(one))) return promise;
    return promises.find((one) => isBroken(one) && !this.#staysBroken(one.name, release))?.name;
  }

  /** Whether the failed run has broken this promise too, for a reason that the release does not remove. */
  #staysBroken(name: string, release: string): boolean {
    const before = this.#failed.promises.find((one) => one.name === name && isBroken(one));
    return before !== undefined && !(needsAdvice(before) && avoids(release, before.brokenBy));
  }
}

/** Whether a run has tested and kept the promise. A promise that can only warn is not listed when it was kept. */
function hasTested({ promises }: Rerun, name: string): boolean {
  const promise = promises.find((one) => one.name === name);
  return promise === undefined || (promise.kept && promise.notTested === undefined);
}

/** The releases to try. No server or client is moved to an older release than it has. */
function candidatesFor(plan: RunPlan, brokenBy: BrokenBy): readonly string[] {
  const { defects } = brokenBy;
  // A run that begins on the new release would leave out the upgrade that has failed.
  if (defects.some(harmsUpgrades) && changesRelease(plan)) return [];
  const versions = releasesOf(plan)
    .filter(({ name, owner }) => isAffected(name, owner, defects))
    .map(({ name }) => versionIn(name) ?? DEFAULT_VERSION);
  const present = versions.toSorted(compareVersions).at(-1) ?? DEFAULT_VERSION;
  const later = upgradeCandidates(brokenBy, present).filter((one) => compareVersions(one, present) > 0);
  if (later.length > 0) return later;
  // A release may have a defect only because its name adds the issue. Then a plain current release is enough.
  const plain = [DEFAULT_VERSION, NEWEST].filter((one) => compareVersions(one, present) >= 0);
  return plain.filter((one) => avoids(one, brokenBy)).slice(0, 1);
}

/** Replaces only the releases that have one of the defects, so that a mixed ensemble stays mixed. */
const upgradedPlan = (plan: RunPlan, defects: readonly string[], version: string): RunPlan =>
  withReleases(plan, (name, owner) =>
    isAffected(name, owner, defects) ? [version, ...chosenBySettings(name, version)].join(',') : name,
  );

/** The defects that the new version has because of a setting, since an upgrade keeps the settings. */
const chosenBySettings = (name: string, version: string): readonly string[] =>
  issuesOf(knownRelease(name)).filter(
    (issue) => settingFor(issue) !== undefined && versionsWith(issue).includes(version),
  );

function isAffected(name: string, owner: ReleaseOwner, defects: readonly string[]): boolean {
  const ownerOf = (issue: string): ReleaseOwner => (factsOf(issue).isOfClients ? 'client' : 'server');
  return issuesOf(knownRelease(name)).some(
    (issue) => defects.includes(issue) && ['all', ownerOf(issue)].includes(owner),
  );
}
