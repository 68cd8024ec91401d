import { behaviourOf, type BehaviourName } from '../../protocol/release/behaviours.ts';
import { ISSUES, withoutDefects } from '../../protocol/release/release.ts';
import { orElse } from '../../sim/kernel/errors.ts';
import { knownRelease, releasesIn, unsimulatedDefectsOf } from '../../sim/plan/plan-release.ts';
import type { RunPlan } from '../../sim/plan/plan.ts';
import { JudgedRun } from '../../sim/run/judged-run.ts';
import { isBroken, type BrokenBy, type PromiseResult } from '../../sim/trace/result.ts';
import { issuesOf } from './defect-releases.ts';
import { canBreak, onlyDelays } from './possible-causes.ts';
import { drive } from '../io/drive-search.ts';
import { isRestart } from '../../sim/plan/fault-plan.ts';

/** A search yields a plan, and gets the result of a run of that plan with the seed that `seedFor` gives. */
export type Reruns<Found> = Generator<RerunPlan, Found, Rerun>;

/** A plan to run again. If `variant` is set, the run gets another seed than the failed run. */
type RerunPlan = RunPlan & { readonly variant?: number };

export const seedFor = ({ variant }: RerunPlan, seed: string): string =>
  variant === undefined ? seed : `${seed}/${variant}`;

/** The search tries this many other seeds to see whether a failure needs a defect. Each seed costs a run. */
const VARIANTS = 6;

export interface Rerun {
  readonly promises: readonly PromiseResult[];
  /** The defective behaviours that the run has looked up. The search skips runs that differ only in others. */
  readonly asked?: ReadonlySet<BehaviourName>;
}

/** The simulated defects of all releases that a plan runs, by their issues. */
export function knownDefectsOf(plan: RunPlan): readonly string[] {
  const issues = new Set(releasesIn(plan).map(knownRelease).flatMap(issuesOf));
  return ISSUES.filter((issue) => issues.has(issue));
}

export const defectsOfRealServers = (plan: RunPlan): readonly string[] => [
  ...knownDefectsOf(plan),
  ...unsimulatedDefectsOf(plan),
];

/** The defects that a further run can leave out. With real servers there are none. */
export const removableDefectsOf = (plan: RunPlan): readonly string[] =>
  plan.real === undefined ? knownDefectsOf(plan) : [];

/**
 * Finds out which known defects are responsible for the broken promises of a run: runs the same seed without all of
 * them, and then without each one that can cause such a failure. Returns the promises with `brokenBy`.
 *
 * `suspects`: only these defects are examined. It takes fewer runs, but a promise that they do not explain gets no
 * `brokenBy`.
 */
export function* explainBrokenPromises(
  plan: RunPlan,
  promises: readonly PromiseResult[],
  suspects?: readonly string[],
): Reruns<readonly PromiseResult[]> {
  const known = removableDefectsOf(plan);
  const defects = suspects === undefined ? known : known.filter((defect) => suspects.includes(defect));
  if (defects.length === 0) return promises;
  const search = new DefectSearch(plan, defects);
  const explained: PromiseResult[] = [];
  for (const promise of promises) {
    const brokenBy = isBroken(promise) ? yield* search.responsibleFor(promise) : undefined;
    const isUseful = brokenBy !== undefined && (suspects === undefined || brokenBy.defects.length > 0);
    explained.push(isUseful ? { ...promise, brokenBy } : promise);
  }
  return explained;
}

/**
 * Like `explainBrokenPromises`, but for one promise, and synchronous. Undefined if the release has no known defects, or
 * if one of the runs throws.
 */
export function responsibleFor(promise: string, plan: RunPlan, seed: string): BrokenBy | undefined {
  if (knownDefectsOf(plan).length === 0) return undefined;
  const run = (of: RerunPlan): Rerun => {
    const asked = new Set<BehaviourName>();
    const broken = new JudgedRun(of, seedFor(of, seed), { asked }).runUntilBroken(promise);
    return { promises: broken === undefined ? [] : [broken], asked };
  };
  return orElse(undefined, () => drive(explainBrokenPromises(plan, run(plan).promises), run)[0]?.brokenBy);
}

interface FinishedRun {
  readonly repaired: readonly string[];
  /** The defects that can influence this run. Another run is identical if it switches off the same ones of them. */
  readonly dependsOn: readonly string[];
  readonly promises: readonly PromiseResult[];
}

class DefectSearch {
  readonly #plan: RunPlan;
  readonly #defects: readonly string[];
  /** The runs made so far, which the searches for all promises share. */
  readonly #runs: FinishedRun[] = [];
  /** The runs with other seeds, by their variant and the defects that are repaired. */
  readonly #variants = new Map<string, readonly PromiseResult[]>();

  constructor(plan: RunPlan, defects: readonly string[]) {
    this.#plan = plan;
    this.#defects = defects;
  }

  /** The defects that have broken a promise. Undefined if only defects that cannot break it make a difference. */
  *responsibleFor(promise: PromiseResult): Reruns<BrokenBy | undefined> {
    if ((yield* this.#brokenWithout(this.#defects, promise)) !== undefined) return { defects: [] };
    const possible = this.#defects.filter((defect) => canBreak(defect, promise.name));
    // A defect that only delays rarely breaks a promise, so it is blamed only if nothing else explains the failure.
    for (const suspects of [possible.filter((defect) => !onlyDelays(defect)), possible])
      if (suspects.length > 0 && (yield* this.#brokenWithout(suspects, promise)) === undefined)
        return yield* this.#responsibleAmong(suspects, promise);
    return undefined;
  }

  /**
   * Narrows down `suspects`, the known defects without which the run keeps the promise, to those that are responsible.
   * All other defects stay switched on, to keep the timing.
   */
  *#responsibleAmong(suspects: readonly string[], promise: PromiseResult): Reruns<BrokenBy> {
    const needed: string[] = [];
    for (const defect of suspects)
      if ((yield* this.#brokenWithout([defect], promise)) === undefined) needed.push(defect);
    if (needed.length === 0) return { defects: yield* this.#smallestRepair(suspects, promise), how: 'each' };
    if (needed.length === 1) return yield* this.#aloneOrOthers(needed, suspects, promise);
    const sufficient: string[] = [];
    for (const defect of needed)
      if (yield* this.#breaksAlone(defect, suspects, promise)) sufficient.push(defect);
    const defects =
      sufficient.length === 1 ? sufficient : yield* this.#neededByAllSeeds(needed, suspects, promise);
    return defects.length === 1 ? { defects } : { defects, how: 'together' };
  }

  /**
   * Finds the cause of a failure that vanishes when one particular known defect is switched off, and with no other.
   * That defect may only have shifted the timing for several others, each of which does the harm. It is not blamed if
   * it does not break the promise alone, and other seeds break the promise without it.
   */
  *#aloneOrOthers(
    needed: readonly string[],
    suspects: readonly string[],
    promise: PromiseResult,
  ): Reruns<BrokenBy> {
    const others = suspects.filter((suspect) => !needed.includes(suspect));
    const isInnocent =
      others.length > 1 &&
      (yield* this.#brokenWithout(others, promise)) === undefined &&
      (yield* this.#recursWithout(needed, promise));
    return isInnocent
      ? { defects: yield* this.#smallestRepair(others, promise), how: 'each' }
      : { defects: needed };
  }

  /** Drops each defect that has only shifted the timing: with another seed, the others fail alike without it. */
  *#neededByAllSeeds(
    needed: readonly string[],
    suspects: readonly string[],
    promise: PromiseResult,
  ): Reruns<readonly string[]> {
    const causes: string[] = [];
    const recursWith = (defects: readonly string[]): Reruns<boolean> =>
      this.#recursWithout(
        suspects.filter((suspect) => !defects.includes(suspect)),
        promise,
      );
    for (const defect of needed)
      if (!(yield* recursWith(needed.filter((other) => other !== defect)))) causes.push(defect);
    // Each of two defects may be able to replace the other. Then both are blamed.
    const isAmbiguous = needed.length - causes.length > 1 && !(yield* recursWith(causes));
    return causes.length === 0 || isAmbiguous ? needed : causes;
  }

  /** Whether another seed breaks the promise in the same way, without these defects. */
  *#recursWithout(repaired: readonly string[], promise: PromiseResult): Reruns<boolean> {
    const plan = repairedPlan(this.#plan, repaired);
    for (let variant = 1; variant <= VARIANTS; variant++) {
      const key = `${variant} ${repaired.join()}`;
      const promises = this.#variants.get(key) ?? (yield { ...plan, variant }).promises;
      this.#variants.set(key, promises);
      if (promises.some((one) => isBroken(one) && one.shape === promise.shape)) return true;
    }
    return false;
  }

  /**
   * Whether this defect causes the same failure when the other candidates (`suspects`), or all other defects, are
   * switched off. Such a defect is the cause, and the failure needs the others only because they shift its timing.
   */
  *#breaksAlone(defect: string, suspects: readonly string[], promise: PromiseResult): Reruns<boolean> {
    for (const group of [suspects, this.#defects]) {
      const others = group.filter((other) => other !== defect);
      const broken = yield* this.#brokenWithout(others, promise);
      if (broken !== undefined && broken.shape === promise.shape) return true;
    }
    return false;
  }

  /** Several defects break the promise, each without the others. Returns those that must all be repaired to keep it. */
  *#smallestRepair(suspects: readonly string[], promise: PromiseResult): Reruns<readonly string[]> {
    let repaired = suspects;
    for (const defect of suspects) {
      const fewer = repaired.filter((other) => other !== defect);
      if ((yield* this.#brokenWithout(fewer, promise)) === undefined) repaired = fewer;
    }
    return repaired;
  }

  /** The promise in a run without these defects. Undefined if it was not broken. */
  *#brokenWithout(repaired: readonly string[], { name }: PromiseResult): Reruns<PromiseResult | undefined> {
    const promises = yield* this.#promisesWithout(repaired);
    return promises.find((promise) => promise.name === name && isBroken(promise));
  }

  *#promisesWithout(repaired: readonly string[]): Reruns<readonly PromiseResult[]> {
    const same = this.#runs.find((run) =>
      run.dependsOn.every((defect) => run.repaired.includes(defect) === repaired.includes(defect)),
    );
    if (same !== undefined) return same.promises;
    const { promises, asked = [] } = yield repairedPlan(this.#plan, repaired);
    const issues = [...asked].map((name) => behaviourOf(name).issue);
    // Every run looks up some behaviour. If none was collected, assume that the run depends on every defect.
    const dependsOn = issues.length > 0 ? issues : this.#defects;
    this.#runs.push({ repaired, dependsOn, promises });
    return promises;
  }
}

/** The same plan with releases that have no known defects except for these. */
export const withOnlyDefects = (plan: RunPlan, defects: readonly string[]): RunPlan =>
  repairedPlan(
    plan,
    knownDefectsOf(plan).filter((defect) => !defects.includes(defect)),
  );

/** The same plan with releases that do not have these defects. */
export const repairedPlan = (plan: RunPlan, defects: readonly string[]): RunPlan =>
  withReleases(plan, (name) => withoutDefects(name, defects));

/** Who runs a release that a plan names. `all`: the servers and clients that have none of their own. */
export type ReleaseOwner = 'all' | 'server' | 'client';

/** The same plan with another release for each one that it names. */
export function withReleases(plan: RunPlan, change: (name: string, owner: ReleaseOwner) => string): RunPlan {
  const changed = <Part extends { readonly release?: string | undefined }>(
    part: Part,
    owner: ReleaseOwner,
  ): Part => (part.release === undefined ? part : { ...part, release: change(part.release, owner) });
  const { serverReleases, clients, timeline } = plan;
  return {
    ...changed(plan, 'all'),
    ...(serverReleases !== undefined && {
      serverReleases: serverReleases.map((own) => changed(own, 'server')),
    }),
    clients: clients.map((client) =>
      client.library === undefined ? client : { ...client, library: changed(client.library, 'client') },
    ),
    timeline: timeline.map((entry) =>
      isRestart(entry.fault) ? { ...entry, fault: changed(entry.fault, 'server') } : entry,
    ),
  };
}
